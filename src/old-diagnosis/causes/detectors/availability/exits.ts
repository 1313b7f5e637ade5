import type { Signal } from '../../../../catalog/patterns/names.ts';
import { groupBy } from '../../../../common/collections.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import type { ExitDowntime } from '../../../lifecycle/downtime.ts';
import { isStarting } from '../../../lifecycle/lifecycle.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import { wasBusy } from '../../../lifecycle/node-log.ts';
import {
  AFTERMATH_MS,
  CLOCK_TOLERANCE_MS,
  LONG_TIMEOUT_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import {
  CONNECTION_CLOSED,
  LEADERLESS,
  TIMED_OUT,
  UNREACHABLE,
} from '../../../records/observations/signal-groups.ts';
import { spellsOf } from '../../../records/observations/spells.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { cite, citeAll, citeLine, type EvidenceLine, type Onset, WEIGHT } from '../detector.ts';

/** An unplanned exit with what the other nodes logged about it. */
export interface Exit {
  readonly downtime: ExitDowntime;
  /** Records of other nodes that name it as unreachable, in time order. */
  readonly reports: readonly Observation[];
  /** New errors of other nodes while it was down that name nobody. */
  readonly sideEffects: readonly Observation[];
  /** It exited by itself right after its own calls failed, so the fault may be in what it called. */
  readonly followsFailedCalls: boolean;
  /** The best estimate of when it exited. */
  readonly timeMs: number;
  readonly onset: Onset | undefined;
}

const SIDE_EFFECTS: readonly Signal[] = [
  ...UNREACHABLE,
  ...LEADERLESS,
  'replication-broken',
  'upstream-failed',
  'failover-started',
];

/** The unplanned exits of all nodes, in time order. */
export function exitsOf(timeline: ClusterTimeline): Exit[] {
  const losses = groupBy(
    timeline.outages.flatMap((outage) => outage.losses),
    ({ during }) => during,
  );
  return timeline.downtime
    .filter((downtime) => downtime.kind === 'exit')
    .map((downtime) => {
      const reports = sinceLastClosed(
        (losses.get(downtime) ?? [])
          .filter(({ subject }) => subject === downtime.node)
          .map(({ line }) => line),
      );
      const sideEffects = sideEffectsOf(timeline, downtime);
      const followsFailedCalls = exitsOnFailedCalls(timeline, downtime);
      return {
        downtime,
        reports,
        sideEffects,
        followsFailedCalls,
        ...timeOf(timeline, downtime, reports, sideEffects),
      };
    })
    .sort((a, b) => a.timeMs - b.timeMs);
}

/** The reports from the last spell with a closed connection on. A quiet node may still have run during earlier ones. */
function sinceLastClosed(reports: readonly Observation[]): readonly Observation[] {
  const isClosed = ({ signal }: Observation): boolean => CONNECTION_CLOSED.includes(signal);
  const [first] = spellsOf(reports, AFTERMATH_MS).findLast((spell) => spell.some(isClosed)) ?? [];
  return first === undefined ? reports : reports.filter(({ timeMs }) => timeMs >= first.timeMs);
}

function exitsOnFailedCalls(
  { observations, maintenance }: ClusterTimeline,
  { node, incarnation: { endLine } }: ExitDowntime,
): boolean {
  if (endLine === undefined) return false;
  const before = { observer: node, fromMs: endLine.timeMs - REACTION_MS, toMs: endLine.timeMs };
  const isStopped = (callee: Node): boolean =>
    !arePeers(callee, node) && isInMaintenance(maintenance, callee, endLine.timeMs, ['restart', 'shutdown']);
  return (
    observations.has([...TIMED_OUT, 'no-route', 'connect-unanswered'], before) ||
    observations
      .find(UNREACHABLE, { ...before, fromMs: endLine.timeMs - SETTLE_MS })
      .some(({ subjects }) => subjects.some(isStopped))
  );
}

function sideEffectsOf(
  { observations, maintenance }: ClusterTimeline,
  { node, startMs, endMs = startMs + AFTERMATH_MS }: ExitDowntime,
): Observation[] {
  const keyOf = ({ observer, signal }: Observation): string => `${observer.name} ${signal}`;
  const unnamed = (fromMs: number, toMs: number): Observation[] =>
    observations
      .find(SIDE_EFFECTS, { fromMs, toMs })
      .filter(
        ({ observer, subjects, untimed, timeMs }) =>
          observer !== node &&
          !untimed &&
          subjects.every(({ streams }) => streams.length === 0) &&
          ![observer, node].some((one) => isInMaintenance(maintenance, one, timeMs)),
      );
  const usual = new Set(unnamed(startMs - SETTLE_MS, startMs - CLOCK_TOLERANCE_MS).map(keyOf));
  return unnamed(startMs - SAME_MOMENT_MS / 2, endMs).filter((line) => !usual.has(keyOf(line)));
}

/**
 * Estimates when a process exited: at its exit line, or else between its last record and the first sign that it was
 * gone. Timeouts are logged late, so the end of a busy log is preferred unless the sign is a closed connection.
 */
function timeOf(
  timeline: ClusterTimeline,
  downtime: ExitDowntime,
  reports: readonly Observation[],
  sideEffects: readonly Observation[],
): Pick<Exit, 'timeMs' | 'onset'> {
  const {
    startMs,
    incarnation: { endLine, next },
  } = downtime;
  if (endLine && !endLine.untimed) return { timeMs: endLine.timeMs, onset: undefined };
  const isDown = ({ timeMs }: Observation): boolean => timeMs <= (next?.startMs ?? Infinity);
  const report = reports.find(isDown);
  // A failure detector names a node some time after the first errors.
  const leadsUp = ({ timeMs }: Observation): boolean =>
    !report || (timeMs < report.timeMs && timeMs > report.timeMs - TIMEOUT_MS);
  const sign = sideEffects.find((line) => isDown(line) && leadsUp(line)) ?? report;
  const latestMs = Math.max(startMs, sign?.timeMs ?? next?.startMs ?? startMs);
  if (sign?.signal === 'connection-reset') return { timeMs: latestMs, onset: undefined };
  const isPlausibleDelay = sign === undefined || latestMs - startMs <= LONG_TIMEOUT_MS;
  if (sign?.signal !== 'connection-refused' && isPlausibleDelay && wasServing(timeline, downtime))
    return { timeMs: startMs, onset: undefined };
  const onset = latestMs - startMs > TIMEOUT_MS ? { earliestMs: startMs, latestMs } : undefined;
  return { timeMs: sign ? latestMs : startMs, onset };
}

/** Whether the node was logging steadily until its last record. Even a quiet one logs much while it starts. */
function wasServing(timeline: ClusterTimeline, { node, startMs }: ExitDowntime): boolean {
  const activity = timeline.activity.get(node);
  return (
    activity !== undefined &&
    !isStarting(timeline, node, startMs - SETTLE_MS) &&
    wasBusy({ activity }, startMs)
  );
}

/** The lines around an exit: its last line, the restart, and what the others logged. */
export function citeExit({ downtime: { node, incarnation }, reports, sideEffects }: Exit): EvidenceLine[] {
  const { endLine, lastLine, next } = incarnation;
  const restart = next?.startLine && cite(next.startLine, WEIGHT.supporting, 'restart');
  return [
    ...(endLine ? [cite(endLine, WEIGHT.cause)] : citeLine(lastLine, node, WEIGHT.key, 'before-down')),
    ...(restart ? [restart] : []),
    ...citeAll(reports, WEIGHT.supporting),
    ...citeAll(sideEffects, reports.length > 0 ? WEIGHT.context : WEIGHT.supporting),
  ];
}

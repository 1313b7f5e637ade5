import { distinct } from '../../../../common/collections.ts';
import { overlap } from '../../../../common/interval.ts';
import { arePeers } from '../../../../system/node.ts';
import type { MaintenanceWindow } from '../../../lifecycle/maintenance.ts';
import {
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { CONNECTION_CLOSED, TIMED_OUT } from '../../../records/observations/signal-groups.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, WEIGHT } from '../detector.ts';
import { crashLoop, MIN_LOOP_EXITS, seriesOf, untimedCrashes } from './crash-loop.ts';
import { citeExit, type Exit, exitsOf } from './exits.ts';

/** Crashes and crash loops that a node's own log shows. */
export function crashCandidates(timeline: ClusterTimeline): Candidate[] {
  const timed = seriesOf(exitsOf(timeline)).flatMap((series) =>
    series.length >= MIN_LOOP_EXITS
      ? crashLoop(timeline, series)
      : series.map((exit) => crash(timeline, exit)),
  );
  return [...timed, ...untimedCrashes(timeline)];
}

function crash(timeline: ClusterTimeline, exit: Exit): Candidate {
  const { downtime, reports, sideEffects, timeMs, onset } = exit;
  const { node, incarnation, endMs } = downtime;
  const { ending, next } = incarnation;
  const recovery = recoveryLines(timeline, exit);
  const isNoticed = reports.length + sideEffects.length > 0;
  const mayBePlanned = ending === 'abrupt' && recovery.length === 0 && looksPlanned(timeline, exit);
  const witnesses = distinct(reports.map(({ observer }) => observer));
  const replacement = next?.node === node ? undefined : next?.node;
  const common = {
    pattern: 'node-crash' as const,
    culprits: [node],
    affected: witnesses,
    interval: { startMs: timeMs, endMs: endMs && Math.max(endMs, timeMs) },
    onset,
    evidence: [...citeExit(exit), ...citeAll(recovery, WEIGHT.key)],
  };
  const data = {
    witnesses,
    replacement,
    restarted: next !== undefined && !replacement,
    stillDown: next === undefined,
  };
  if (ending === 'failed-start')
    return { ...common, message: { id: 'failed-start', data }, features: { reported: reports.length > 0 } };
  return {
    ...common,
    message: {
      id: 'exited',
      data: {
        ...data,
        mayBePlanned,
        rebooted: timeline.observations.has(['machine-booted'], {
          observer: node,
          fromMs: downtime.startMs,
          toMs: endMs,
        }),
        precedesLog: precedesLog(timeline, exit),
        timedOut: onlyTimedOut(exit),
      },
    },
    features: {
      fatal: ending === 'fatal',
      recovery: recovery.length > 0,
      reported: reports.length > 0,
      closed: reports.some(({ signal }) => CONNECTION_CLOSED.includes(signal)),
      sideEffects: reports.length === 0 && sideEffects.length > 0,
      longDown:
        next !== undefined &&
        next.startMs - timeMs >= MIN_OUTAGE_MS &&
        (isNoticed || wasActive(timeline, exit)),
      replaced: replacement !== undefined,
      followsFailedCalls: exit.followsFailedCalls,
      // When a whole system is stopped, its last seconds are full of errors.
      atEndOfLogs: !next && !isNoticed && timeline.nodes.length > 1 && timeline.endMs - timeMs < REACTION_MS,
    },
    caveats: { mayBePlanned, ambiguous: replacement !== undefined || exit.followsFailedCalls },
  };
}

/** What the next incarnation logs about an unclean shutdown. */
function recoveryLines({ observations }: ClusterTimeline, { downtime }: Exit): Observation[] {
  const { node, startMs, endMs = startMs } = downtime;
  return observations.find(['unclean-shutdown-recovery'], {
    observer: node,
    fromMs: startMs,
    toMs: endMs + TIMEOUT_MS,
  });
}

/** Whether a restart may be intended, such as a short or unnoticed one. Some software logs nothing when stopped. */
function looksPlanned(timeline: ClusterTimeline, exit: Exit): boolean {
  const { node, incarnation } = exit.downtime;
  if (incarnation.next === undefined) return false;
  if (precedesLog(timeline, exit)) return true;
  const isNoticed = exit.reports.length + exit.sideEffects.length > 0;
  const neverLogsShutdown =
    timeline.observations.has(['stops-unannounced'], { observer: node }) &&
    timeline.nodes.some((other) => arePeers(node, other));
  return (
    incarnation.next.startMs - exit.timeMs < (isNoticed ? MIN_OUTAGE_MS : SETTLE_MS) ||
    (!isNoticed && !wasActive(timeline, exit)) ||
    (neverLogsShutdown && !onlyTimedOut(exit)) ||
    isAmidPlannedWork(timeline, exit)
  );
}

/** Whether the node's log begins only after the exit. */
function precedesLog({ activity }: ClusterTimeline, { downtime: { node, startMs } }: Exit): boolean {
  return startMs < (activity.get(node)?.firstMs ?? 0);
}

/** Whether a planned restart happened at that time, and no node of this cluster ever logs a shutdown. */
function isAmidPlannedWork(
  { maintenance, incarnations }: ClusterTimeline,
  { downtime, timeMs }: Exit,
): boolean {
  const { cluster } = downtime.node;
  const logsShutdowns = [...incarnations].some(
    ([node, own]) =>
      node.cluster === cluster && own.some(({ ending, endLine }) => ending === 'graceful' && endLine),
  );
  const isNear = (window: MaintenanceWindow): boolean =>
    window.kind === 'restart' && overlap(window, { startMs: timeMs, endMs: downtime.endMs }, SETTLE_MS);
  return !logsShutdowns && [...maintenance.values()].some((windows) => windows.some(isNear));
}

/** Whether it logged often enough for the gap in its log to show how long it was down. */
function wasActive({ activity }: ClusterTimeline, { downtime: { node, startMs } }: Exit): boolean {
  return (activity.get(node)?.count(startMs - SETTLE_MS, startMs - SAME_MOMENT_MS) ?? 0) > 1;
}

/** Whether peers saw a timeout before any closed connection. Then the process hung first, or its host was down. */
function onlyTimedOut({ reports }: Exit): boolean {
  const first = reports.find(
    ({ signal }) => TIMED_OUT.includes(signal) || CONNECTION_CLOSED.includes(signal),
  );
  return first !== undefined && TIMED_OUT.includes(first.signal);
}

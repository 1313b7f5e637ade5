import type { Signal } from '../../catalog/patterns/names.ts';
import { longestDurationMs } from '../../catalog/signals/captures.ts';
import { type Interval, lengthOf, overlap, type Period } from '../../common/interval.ts';
import type { Node } from '../../system/node.ts';
import { MIN_OUTAGE_MS, REACTION_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import type { Observation } from '../records/observations/observation.ts';
import type { Observed } from '../records/observations/observed.ts';
import type { Incarnation, Incarnations, Silences } from './incarnations.ts';
import { isInMaintenance, type Maintenance } from './maintenance.ts';
import type { Silence } from './silence.ts';

/** Unplanned time in which a node's own log shows that it did not run. It starts at the node's last record. */
export type Downtime = ExitDowntime | SilentDowntime;

/** The process ended without a graceful shutdown. It lasts until the next incarnation is ready. */
export interface ExitDowntime extends Interval {
  readonly kind: 'exit';
  readonly node: Node;
  readonly incarnation: Incarnation;
}

/** The process logged nothing for unusually long, and did not restart. */
export interface SilentDowntime extends Silence {
  readonly kind: 'silence';
  readonly node: Node;
  /** What it logged on resuming that shows lost time. */
  readonly onResume: readonly Observation[];
}

/** The signals with which a process reports that time passed without it. */
export const LOST_TIME: readonly Signal[] = [
  'pause-noted',
  'gc-pause',
  'heartbeat-late',
  'time-jump',
  'stale-leader',
];
/** The resolution of the times in a node's activity. */
export const BIN_MS = 250;

/** Finds the downtime of all nodes, in time order. */
export function downtimeOf(
  observed: Observed,
  incarnations: Incarnations,
  gaps: Silences,
  maintenance: Maintenance,
): Downtime[] {
  const silences = observed.nodes
    .flatMap((node) => silencesOf(observed, node, gaps.get(node) ?? []))
    .filter((silence) => !isRestartOrShutdown(silence, incarnations, maintenance));
  return [...exitsOf(incarnations), ...silences].sort((a, b) => a.startMs - b.startMs);
}

function exitsOf(incarnations: Incarnations): ExitDowntime[] {
  return [...incarnations.values()]
    .flat()
    .filter(({ ending }) => ending !== 'running' && ending !== 'graceful')
    .map((incarnation) => {
      const { node, endMs, next } = incarnation;
      return { kind: 'exit', node, incarnation, startMs: endMs, endMs: next?.readyMs ?? next?.startMs };
    });
}

/** The gaps in a node's log that are unusual, or that end with a report of lost time. */
function silencesOf(observed: Observed, node: Node, silences: readonly Silence[]): SilentDowntime[] {
  const reports = observed.observations.find(LOST_TIME, { observer: node }).filter(showsLostTime);
  const unusual = silences.map((silence): SilentDowntime => {
    const onResume = reports.filter(
      ({ timeMs }) => Math.abs(timeMs - (silence.endMs ?? Infinity)) <= SAME_MOMENT_MS,
    );
    return { ...silence, kind: 'silence', node, onResume };
  });
  const reported: SilentDowntime[] = [];
  for (const silence of reports.flatMap((report) => silenceBefore(observed, report))) {
    // Several threads report the same pause.
    const known = [...unusual, ...reported.slice(-1)];
    if (!known.some((other) => overlap(other, silence, -BIN_MS))) reported.push(silence);
  }
  return [...unusual, ...reported];
}

/** The duration that a record reports: lost time, a wait or a clock difference. */
export function reportedMs({ attrs, text }: Observation): number | undefined {
  return attrs.ms ?? longestDurationMs(text);
}

/** Whether a record reports lost time, and more of it than a busy machine causes now and then. */
export function showsLostTime(line: Observation): boolean {
  return LOST_TIME.includes(line.signal) && (reportedMs(line) ?? Infinity) >= SAME_MOMENT_MS;
}

/**
 * The silence that a report of lost time implies, if the node logged nothing in it. A moment at either end is ignored,
 * because other threads may resume earlier.
 */
function silenceBefore({ activity }: Observed, report: Observation): SilentDowntime[] {
  const { observer: node, timeMs: endMs, previous, untimed } = report;
  const startMs = endMs - (reportedMs(report) ?? endMs - (previous?.timeMs ?? endMs));
  if (untimed || endMs - startMs < REACTION_MS) return [];
  if (activity.get(node)?.count(startMs + SAME_MOMENT_MS, endMs - SAME_MOMENT_MS) !== 0) return [];
  const before = (previous?.timeMs ?? endMs) <= startMs + SAME_MOMENT_MS ? previous : undefined;
  const lines = { before, after: report, onResume: [report] };
  return [{ kind: 'silence', node, startMs, endMs, ...lines, surprise: 0, usualGapMs: 0, expected: 0 }];
}

/** Whether a gap in a node's log is the time between two incarnations or after the last, or planned downtime. */
function isRestartOrShutdown(
  { node, startMs, endMs = Infinity }: Interval & { readonly node: Node },
  incarnations: Incarnations,
  maintenance: Maintenance,
): boolean {
  const isInGap = (timeMs: number): boolean => timeMs > startMs && timeMs <= endMs + REACTION_MS;
  return (
    isInMaintenance(maintenance, node, startMs + SAME_MOMENT_MS, ['restart', 'shutdown']) ||
    (incarnations.get(node) ?? []).some(
      (one) =>
        (one.startLine !== undefined && isInGap(one.startMs)) ||
        (one.ending !== 'running' && Math.abs(one.endMs - startMs) <= SAME_MOMENT_MS),
    )
  );
}

/** A log with this many ordinary records, and this share of them, was not filtered to its errors. */
const ROUTINE = { records: 20, share: 0.1 };

/**
 * The gap in a node's log around a time, however usual it is for that log. Undefined unless it lasts `MIN_OUTAGE_MS`,
 * the node logged again, and no restart explains it.
 */
export function gapAround(
  system: Omit<Observed, 'facts'> & { incarnations: Incarnations; maintenance: Maintenance },
  node: Node,
  timeMs: number,
): Period | undefined {
  const { activity, logs, incarnations, maintenance } = system;
  const [own, counts] = [activity.get(node), logs.get(node)?.activity];
  const endMs = own?.firstAfter(timeMs);
  if (own === undefined || counts === undefined || endMs === undefined) return undefined;
  const lastMs = own.lastBefore(timeMs);
  const gap = { startMs: lastMs ?? Math.min(timeMs, system.startMs), endMs };
  // What precedes the first line of a truncated or rotated log is missing, not silent.
  const isRoutine =
    counts.total - counts.warnings - counts.errors >= Math.max(ROUTINE.records, counts.total * ROUTINE.share);
  const isRotated = lastMs === undefined && isRoutine && incarnations.get(node)?.[0]?.startLine === undefined;
  if (isRotated || gap.startMs < (own.tailedFromMs ?? -Infinity) || lengthOf(gap) < MIN_OUTAGE_MS)
    return undefined;
  return isRestartOrShutdown({ ...gap, node }, incarnations, maintenance) ? undefined : gap;
}

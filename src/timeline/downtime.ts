import { type FactOf, factsOf } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';
import { type Interval, overlap, REACTION_MS, SAME_MOMENT_MS } from '../evidence/time.ts';
import type { Excerpt } from '../facts/excerpt.ts';
import { longestDurationMs } from '../signals/durations.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import type { Incarnation, Incarnations } from './incarnations.ts';
import { isInMaintenance, type Maintenance } from './maintenance.ts';
import type { Observed } from './observed.ts';

/** Unplanned time in which a node's own log shows that it did not run. It starts at the node's last record. */
export type Downtime = ExitDowntime | SilentDowntime;

/** The process ended without a graceful shutdown. It lasts until the next incarnation is ready. */
export interface ExitDowntime extends Interval {
  readonly kind: 'exit';
  readonly node: Node;
  readonly incarnation: Incarnation;
}

/** The process logged nothing for unusually long, and did not restart. */
export interface SilentDowntime extends Interval {
  readonly kind: 'silence';
  readonly node: Node;
  /** The records on either side of the gap. */
  readonly before: Excerpt | undefined;
  readonly after: Excerpt | undefined;
  /** What it logged on resuming that shows lost time. */
  readonly onResume: readonly Observation[];
  /** How unusual the gap is for this log: 0 if not at all, 4 if it is ten times the longest usual one. */
  readonly surprise: number;
}

/** A process noticed that time passed without it. */
export const LOST_TIME: readonly string[] = [
  'pause-noted',
  'gc-pause',
  'heartbeat-late',
  'time-jump',
  'stale-leader',
];
/** A gap must be about three times the longest usual one. */
const MIN_SURPRISE = 2;

/** Finds the downtime of all nodes, in time order. */
export function downtimeOf(
  observed: Observed,
  incarnations: Incarnations,
  maintenance: Maintenance,
): Downtime[] {
  const gaps = groupBy(factsOf(observed, 'silence'), ({ node }) => node);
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
function silencesOf(observed: Observed, node: Node, gaps: readonly FactOf<'silence'>[]): SilentDowntime[] {
  const reports = observed.observations.find(LOST_TIME, { observer: node });
  const silences = gaps
    .map(({ startMs, endMs, before, after, surprise }): SilentDowntime => {
      const onResume = reports.filter(({ timeMs }) => Math.abs(timeMs - endMs) <= SAME_MOMENT_MS);
      return { kind: 'silence', node, startMs, endMs: after && endMs, before, after, onResume, surprise };
    })
    .filter(
      ({ surprise, startMs, endMs = observed.endMs }) =>
        surprise >= MIN_SURPRISE && endMs - startMs >= REACTION_MS,
    );
  let last: SilentDowntime | undefined;
  const reported: SilentDowntime[] = [];
  for (const report of reports) {
    const silence = reportedSilence(observed, report);
    if (silence === undefined || (last && overlap(last, silence, -1))) continue;
    if (silences.some((other) => overlap(other, silence, -1))) continue;
    reported.push(silence);
    last = silence;
  }
  return [...silences, ...reported];
}

/** The time that a record says was lost. */
export function reportedMs({ attrs, text }: Observation): number | undefined {
  return attrs.ms ?? longestDurationMs(text);
}

/** The time before a report of lost time, if the node logged nothing in it. */
function reportedSilence({ activity }: Observed, report: Observation): SilentDowntime | undefined {
  const { observer: node, timeMs: endMs, previous: before } = report;
  const startMs = endMs - (reportedMs(report) ?? endMs - (before?.timeMs ?? endMs));
  if (report.untimed || endMs - startMs < SAME_MOMENT_MS) return undefined;
  const [fromMs, toMs] = [startMs + SAME_MOMENT_MS, endMs - SAME_MOMENT_MS];
  if (fromMs < toMs && (activity.get(node)?.count(fromMs, toMs) ?? 0) > 0) return undefined;
  return { kind: 'silence', node, startMs, endMs, before, after: report, onResume: [report], surprise: 0 };
}

/** Whether a gap in a node's log is the time between two incarnations or after the last, or planned downtime. */
export function isRestartOrShutdown(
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

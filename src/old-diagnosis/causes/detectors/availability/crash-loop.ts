import { distinct, groupBy, maxBy } from '../../../../common/collections.ts';
import type { Incarnation } from '../../../lifecycle/incarnations.ts';
import {
  AFTERMATH_MS,
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  SETTLE_MS,
} from '../../../read/time-scales.ts';
import { isAfter, type Observation } from '../../../records/observations/observation.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, ramp, WEIGHT } from '../detector.ts';
import { citeExit, type Exit } from './exits.ts';

/** Exits of consecutive incarnations, in time order. */
export type Series = [Exit, ...Exit[]];

/** The fewest exits in a row that form a crash loop. Fewer are reported one by one. */
export const MIN_LOOP_EXITS = 3;
/** The highest weights for the lines of the first two exits. The first often only sets the loop off. */
const EXIT_WEIGHTS = [WEIGHT.key, WEIGHT.cause];

/** Groups exits that follow each other closely: of one node, or of pods that replaced each other. */
export function seriesOf(exits: readonly Exit[]): Series[] {
  const all: Series[] = [];
  const exitOf = new Map(exits.map((exit) => [exit.downtime.incarnation, exit]));
  const taken = new Set<Exit>();
  const after = ({ downtime: { incarnation } }: Exit): Exit | undefined =>
    incarnation.next && exitOf.get(incarnation.next);
  const startOf = ({ downtime }: Exit): number => downtime.incarnation.startMs;
  for (const first of exits.toSorted((a, b) => startOf(a) - startOf(b))) {
    if (taken.has(first)) continue;
    const series: Series = [first];
    for (let exit = after(first); exit && continues(series, exit); exit = after(exit)) {
      series.push(exit);
      taken.add(exit);
    }
    all.push(series);
  }
  return all;
}

function continues(series: Series, { downtime: { incarnation }, timeMs }: Exit): boolean {
  const { startMs, ending, next } = incarnation;
  const last = series.at(-1) ?? series[0];
  // A process that served for a while separates a loop of failed starts from the crashes before and after it.
  const neighbors = [series.length > 1 ? last.downtime.incarnation : undefined, next];
  const hasServed = timeMs - startMs >= QUIET_GAP_MS;
  if (hasServed && neighbors.some((other) => other && other.ending !== 'running' && isShortLived(other)))
    return false;
  // A supervisor waits longer each time before it restarts a process that fails at once.
  const failsAtOnce = ending !== 'abrupt' && timeMs - startMs < SETTLE_MS;
  return timeMs - last.timeMs < (failsAtOnce ? MAX_BACKOFF_MS : AFTERMATH_MS);
}

/** A series of exits as a crash loop. */
export function crashLoop(timeline: ClusterTimeline, series: Series): Candidate {
  const [first] = series;
  const last = series.at(-1) ?? first;
  const incarnations = series.map(({ downtime }) => downtime.incarnation);
  const { next } = last.downtime.incarnation;
  // Exit lines without timestamps all have the time of the record before them; peers report the last of these exits.
  const dated = series.find(({ downtime }) => downtime.endMs !== downtime.startMs) ?? first;
  const isOver = next !== undefined && hasOutlasted(timeline, next, series);
  // The first crash often hits a process that had been running, and only the starts after it belong to the loop.
  const starts = series.length - (isShortLived(first.downtime.incarnation) ? 0 : 1) + (next ? 1 : 0);
  const evidence = series.flatMap((exit, i) =>
    citeExit(exit).map((line) => ({
      ...line,
      weight: Math.min(line.weight, EXIT_WEIGHTS[i] ?? WEIGHT.context),
    })),
  );
  const followsFailedCalls = series.some((exit) => exit.followsFailedCalls);
  return {
    pattern: 'crash-loop',
    message: { id: 'restarts', data: { starts, crashes: series.length, lastCrash: last.timeMs, isOver } },
    culprits: distinct(incarnations.map(({ node }) => node)),
    affected: series.flatMap(({ reports }) => reports.map(({ observer }) => observer)),
    interval: {
      startMs: loopStartMs(dated),
      endMs: isOver ? last.downtime.endMs : undefined,
    },
    onset: dated.onset,
    evidence,
    features: {
      fatal: incarnations.some(({ ending }) => ending !== 'abrupt'),
      reported: series.some(({ reports, sideEffects }) => reports.length + sideEffects.length > 0),
      repeats: ramp(incarnations.filter(isShortLived).length, MIN_LOOP_EXITS - 1, 2 * MIN_LOOP_EXITS),
      followsFailedCalls,
    },
    caveats: { ambiguous: followsFailedCalls },
  };
}

/** When a loop began. An exit without a last line is dated just before the next start, as a loop restarts at once. */
function loopStartMs({ downtime: { incarnation }, timeMs, onset }: Exit): number {
  const restartMs = incarnation.endLine ? undefined : incarnation.next?.startMs;
  return Math.max(onset?.latestMs ?? timeMs, (restartMs ?? 0) - MIN_OUTAGE_MS);
}

function isShortLived({ startLine, startMs, endMs }: Incarnation): boolean {
  return startLine !== undefined && endMs - startMs < SETTLE_MS;
}

/** Whether the start after a loop succeeded: it got ready, or ran for longer than the loop took for a round. */
function hasOutlasted({ endMs }: ClusterTimeline, next: Incarnation, series: Series): boolean {
  const roundMs = (series.at(-1)?.timeMs ?? 0) - (series.at(-2)?.timeMs ?? 0);
  return next.ending !== 'running' || next.readyMs !== undefined || endMs - next.startMs > roundMs;
}

/** Crashes and loops from fatal errors in logs without timestamps, such as the early output of a container. */
export function untimedCrashes(timeline: ClusterTimeline): Candidate[] {
  const lines = timeline.observations
    .find(['crash-report', 'startup-failed'])
    .filter((line) => !timeline.activity.has(line.observer))
    .filter((line) => line.level === 'fatal' || endsStart(timeline, line));
  return [...groupBy(lines, ({ observer }) => observer)].map(([node, own]) => {
    const byTemplate = groupBy(own, ({ signal, templateId }) => `${signal} ${templateId}`);
    const repeats = maxBy(byTemplate.values(), ({ length }) => length) ?? [];
    const isLoop = repeats.length >= MIN_LOOP_EXITS;
    const timeMs = own[0]?.timeMs ?? 0;
    return {
      pattern: isLoop ? 'crash-loop' : 'node-crash',
      message: {
        id: 'untimed',
        data: { crashes: repeats.length, atStart: own[0]?.signal === 'startup-failed' },
      },
      culprits: [node],
      affected: [],
      // The process is gone, although without times there is no downtime.
      showsHarm: own.some((line) => endsStart(timeline, line)),
      interval: { startMs: timeMs, endMs: undefined },
      evidence: citeAll(isLoop ? repeats : own, WEIGHT.cause),
      features: {},
    };
  });
}

/** Whether a log ends with a startup error. A process that survived it would go on logging, or report that it is ready. */
function endsStart({ logs, observations }: ClusterTimeline, line: Observation): boolean {
  const { signal, level, observer } = line;
  if (signal !== 'startup-failed' || (level !== undefined && level !== 'error')) return false;
  const stats = logs.get(observer);
  return (
    stats?.clocks.at(-1)?.file === line.file &&
    line.line >= (stats.finalLines[0] ?? Infinity) &&
    !observations.find(['process-ready'], { observer }).some((ready) => isAfter(ready, line))
  );
}

/** Decides which line kinds are steady, from the test for a change, their runs, and the trouble that they come with. */

import { groupBy, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { contains, lengthOf, type Period, unionOf } from '../../common/interval.ts';
import { MAX_SHIFTS, MIN_FACTOR } from '../../common/statistics/change-test.ts';
import { median } from '../../common/statistics/quantile.ts';
import { type Behavior, type Bucket, behaviorOf } from '../../common/statistics/usual-rate.ts';
import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  SETTLE_MS,
} from '../read/time-scales.ts';
import { type ChangeInput, isAtLeast, type NodeLog, OUTAGE_ERRORS } from './change.ts';
import {
  countRecords,
  type LoggedKind,
  lastTimeOf,
  type NodeBucket,
  nodeBuckets,
  splitAtGaps,
} from './logged-kinds.ts';

/** The behavior of a line kind in one cluster. Its instances are pooled, since each logs only a part of the errors. */
interface Tested extends Behavior {
  readonly line: LoggedKind;
  readonly buckets: readonly NodeBucket[];
  /** It keeps coming back from the beginning of the log on. */
  readonly isHabit?: boolean;
}

export interface Judged extends Tested {
  /** The final verdict. Unlike `kind`, it also considers whether the line comes with other complaints. */
  readonly isSteady: boolean;
}

/** The fewest runs that can be a recurring pattern. Fewer are separate events. */
const MIN_CLUMPS = 4;
/** The most runs that a line has as separate changes. More are a habit, or one fault that comes and goes. */
export const MAX_RUNS = 12;
/** The largest share of the time that trouble may fill for a line's coinciding with it to count. */
const MAX_TROUBLED = 0.8;

export function judgeKinds(kinds: readonly LoggedKind[], input: ChangeInput): Judged[] {
  const watches = new Map(
    [...groupBy(input.nodes, ({ cluster }) => cluster)].map(([id, own]) => [id, watchOf(own)]),
  );
  // Complaints are a family of their own, so that many ordinary templates do not raise their limit.
  const families = tally(kinds.map(isOrdinary));
  const tested = kinds.flatMap((line) =>
    [...groupBy(line.writers, ({ node }) => node.cluster)].map(([cluster, writers]): Tested => {
      const buckets = nodeBuckets(writers);
      const { startMs, endMs } = watches.get(cluster) ?? input.span;
      // A quiet node was still watched for a while after its last line.
      const watch = { startMs, endMs: Math.min(input.span.endMs, endMs + AFTERMATH_MS) };
      const running = buckets.filter((bucket) => !isAtStartup(bucket));
      const runs = splitAtGaps(running, input.gapMs).map((run) => ({
        startMs: run[0]?.startMs ?? 0,
        endMs: lastTimeOf(run),
        count: countRecords(run),
      }));
      return byRuns(
        { line, buckets, ...behaviorOf(running, watch, families.get(isOrdinary(line)) ?? 1) },
        runs,
        watch,
      );
    }),
  );
  const isPartOfTrouble = troubleTest(tested, input);
  return tested.map((one) => ({
    ...one,
    isSteady: one.kind === 'steady' && (one.isHabit || !isPartOfTrouble(one)),
  }));
}

/**
 * Revises the behavior of a line by its runs. Very many, or a few short ones that are spread over the log, make it
 * steady. Errors that fill minutes are an outage, even if they are periodic.
 */
function byRuns(tested: Tested, runs: readonly Bucket[], watch: Period): Tested {
  const { line, kind, surges } = tested;
  const watchedMs = watch.endMs - watch.startMs;
  const isHabit = runs.length > MAX_RUNS && (runs[0]?.startMs ?? 0) - watch.startMs <= watchedMs / MAX_SHIFTS;
  if (!isHabit && (isOrdinary(line) || runs.length < MIN_CLUMPS || watchedMs < MAX_BACKOFF_MS)) return tested;
  const usual = { count: median(runs.map(({ count }) => count)), ms: median(runs.map(lengthOf)) };
  const isMany = usual.count >= OUTAGE_ERRORS && !isHabit;
  if (kind === 'steady') {
    if (usual.ms < AFTERMATH_MS)
      return { ...tested, isHabit, surges: surges.filter((one) => exceeds(one, usual)) };
    const isOutage =
      isMany && isAtLeast(line.severity, 'error') && sumBy(runs, lengthOf) * MIN_FACTOR <= watchedMs;
    return isOutage ? { ...tested, kind: 'new', surges: [] } : { ...tested, isHabit };
  }
  if (isMany && (usual.ms >= SETTLE_MS || usual.count >= MIN_FACTOR * OUTAGE_ERRORS)) return tested;
  const starts = runs.map(({ startMs }) => ({ startMs, endMs: startMs, count: 1 }));
  if (!isHabit && behaviorOf(starts, watch, 1).kind !== 'steady') return tested;
  const rate = (usual.count * runs.length) / watchedMs;
  const large = runs.filter((run) => exceeds(run, usual));
  return {
    ...tested,
    kind: 'steady',
    isHabit,
    surges: large.map((run) => ({ ...run, expected: rate * lengthOf(run) })),
  };
}

/** Whether a run is far larger or longer than the usual one. Clumps vary more than single lines do. */
function exceeds(run: Bucket, usual: { count: number; ms: number }): boolean {
  const isLong = lengthOf(run) >= Math.max(LONG_TIMEOUT_MS, MIN_FACTOR * usual.ms);
  if (usual.count <= 2) return run.count >= 2 * MIN_FACTOR || (isLong && run.count > usual.count);
  return (
    run.count >= Math.max(OUTAGE_ERRORS, (isLong ? 1 : MIN_FACTOR) * usual.count) ||
    (isLong && run.count >= MIN_FACTOR * usual.count)
  );
}

export function isOrdinary({ severity }: LoggedKind): boolean {
  return severity === 'plain';
}

export function watchOf(nodes: readonly NodeLog[]): Period {
  return {
    startMs: nodes.reduce((first, { startupEndMs = first }) => Math.min(first, startupEndMs), Infinity),
    endMs: nodes.reduce((last, { endMs = last }) => Math.max(last, endMs), -Infinity),
  };
}

export function isAtStartup({ node, endMs }: Pick<NodeBucket, 'node' | 'endMs'>): boolean {
  return endMs < (node.startupEndMs ?? -Infinity);
}

/**
 * Returns a test for whether a line is part of the trouble: nearly all its records fall into the periods in which
 * complaints are new or surge, and those leave much of the time free. Such a line may pass for steady by itself.
 */
function troubleTest(tested: readonly Tested[], { span, gapMs }: ChangeInput): (one: Tested) => boolean {
  const periods = tested
    .filter(({ line }) => !isOrdinary(line))
    .flatMap(({ kind, buckets, surges }): Bucket[][] =>
      kind !== 'new'
        ? surges.map((surge) => [surge])
        : splitAtGaps(
            buckets.filter((bucket) => !isAtStartup(bucket)),
            QUIET_GAP_MS,
          ),
    )
    .map((run) => ({
      startMs: (run[0]?.startMs ?? 0) - Math.max(MIN_OUTAGE_MS, gapMs / 8),
      endMs: lastTimeOf(run) + SETTLE_MS,
    }));
  const isTroubled = unionOf(periods);
  const probes = Array.from(
    { length: 100 },
    (_, i) => span.startMs + ((span.endMs - span.startMs) * i) / 100,
  );
  const troubled = probes.filter(isTroubled).length / probes.length;
  return ({ buckets, surges }) => {
    const usual = buckets.filter(
      (one) => !isAtStartup(one) && !surges.some((surge) => contains(surge, one.startMs)),
    );
    return (
      troubled <= MAX_TROUBLED &&
      usual.filter(({ startMs }) => !isTroubled(startMs)).length <=
        (usual.length * (1 - troubled)) / MIN_FACTOR
    );
  };
}

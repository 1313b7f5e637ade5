/** Judges each kind of line against its own normal: new, surging, stopped, steady, or part of start-up. */

import { distinct, groupBy, tally } from '../../common/collections.ts';
import { sum, sumBy } from '../../common/counting.ts';
import { median } from '../../common/statistics/quantile.ts';
import type { Interval } from '../evidence/time.ts';
import {
  AFTERMATH_MS,
  contains,
  LONG_TIMEOUT_MS,
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
  unionOf,
} from '../evidence/time.ts';
import { MAX_SHIFTS, MIN_FACTOR } from '../normal/change-test.ts';
import type { Behavior, Bucket, Watch } from '../normal/usual-rate.ts';
import { behaviorOf, findLulls } from '../normal/usual-rate.ts';
import type { Change, ChangeInput, NodeLog, Untested } from './change.ts';
import { isAtLeast, OUTAGE_ERRORS } from './change.ts';
import type { LineKind, NodeBucket } from './line-kinds.ts';
import { countRecords, lastTimeOf, nodeBuckets, splitAtGaps, wholeKind } from './line-kinds.ts';

/** What is known about a kind in one cluster. Instances share their requests, so each logs only a part of its errors. */
interface Judged extends Behavior {
  readonly line: LineKind;
  readonly buckets: readonly NodeBucket[];
  readonly watch: Watch;
}

interface Context extends ChangeInput {
  readonly requested: Interval;
}

const PER_MINUTE = 'lines/min';
/** In a log without timestamps, nothing is new among this many first records. */
const OPENING_RECORDS = 5;
/** A line is overdue after this many of its longest pauses. */
const OVERDUE_PAUSES = 2;
/** The runs of one line are split sooner than incidents are, since episodes can only join them. */
const RUN_GAP_SHARE = 0.7;
/** Without timestamps, a line is steady if it reaches over this share of its log. */
const THROUGHOUT_SHARE = 0.7;
const MIN_CLUMPS = 4;
const MAX_RUNS = 12;
const MAX_TROUBLED = 0.8;

/** The changes and the steady lines of each kind. Only records in the requested time are counted and quoted. */
export function lineChanges(
  kinds: readonly LineKind[],
  input: ChangeInput,
  requested: Interval,
): Map<LineKind, Change[]> {
  const context = { ...input, requested };
  const watches = new Map(
    [...groupBy(input.nodes, ({ cluster }) => cluster)].map(([id, own]) => [id, watchOf(own)]),
  );
  // Complaints are a family of their own, so that many ordinary templates do not raise their limit.
  const families = tally(kinds.map(isOrdinary));
  const judged = kinds.flatMap((line) =>
    [...groupBy(line.writers, ({ node }) => node.cluster)].map(([cluster, writers]): Judged => {
      const buckets = nodeBuckets(writers);
      const own = watches.get(cluster) ?? input.span;
      // A quiet node was still watched for a while after its last line.
      const watch = { ...own, endMs: Math.min(input.span.endMs, own.endMs + AFTERMATH_MS) };
      const running = buckets.filter((bucket) => !isAtStartup(bucket));
      const behavior = behaviorOf(running, watch, families.get(isOrdinary(line)) ?? 1);
      return {
        line,
        buckets,
        watch,
        ...(isOrdinary(line) ? behavior : byRuns(behavior, line, running, watch, input.gapMs)),
      };
    }),
  );
  const isPartOfTrouble = troubleTest(judged, input);
  const byKind = groupBy(judged, ({ line }) => line);
  const tried = sumBy(kinds, ({ writers }) => writers.length);
  return new Map(
    kinds.map((line) => {
      const own = byKind.get(line) ?? [];
      const steady = own.filter(
        (one) => (one.kind === 'steady' && !isPartOfTrouble(one)) || isHabit(one, input.gapMs),
      );
      const changes = [
        ...newRuns(
          line,
          own.filter((one) => !steady.includes(one)),
          context,
        ),
        ...steady.flatMap((one) => surgesOf(one, context)),
        ...steadyLines(line, steady, context),
        ...untimedLines(line),
        ...(isOrdinary(line) ? own.flatMap((one) => stopsOf(one, context, tried)) : []),
      ];
      return [line, changes];
    }),
  );
}

/**
 * Revises a complaint by what its runs are like. A few short ones that are spread over the log are clumps of noise. Errors
 * that fill minutes are an outage, even if it has a period.
 */
function byRuns(
  behavior: Behavior,
  { severity }: LineKind,
  buckets: readonly Bucket[],
  watch: Watch,
  gapMs: number,
): Behavior {
  const runs = splitAtGaps(buckets, gapMs).map((run) => ({
    startMs: run[0]?.startMs ?? 0,
    endMs: lastTimeOf(run),
    count: countRecords(run),
  }));
  if (runs.length < MIN_CLUMPS || watch.endMs - watch.startMs < MAX_BACKOFF_MS) return behavior;
  const durations = runs.map(({ startMs, endMs }) => endMs - startMs);
  const [count, durationMs] = [median(runs.map((run) => run.count)), median(durations)];
  const isNoClump = (run: Bucket): boolean =>
    run.count >= Math.max(count > 2 ? OUTAGE_ERRORS : 0, MIN_FACTOR * Math.max(2, count)) ||
    (run.count > count && run.endMs - run.startMs >= Math.max(LONG_TIMEOUT_MS, MIN_FACTOR * durationMs));
  if (behavior.kind === 'steady') {
    const isOutage = isAtLeast(severity, 'error') && count >= OUTAGE_ERRORS && durationMs >= AFTERMATH_MS;
    return isOutage && sum(durations) * MIN_FACTOR <= watch.endMs - watch.startMs
      ? { kind: 'new', surges: [] }
      : {
          ...behavior,
          surges: behavior.surges.filter((surge) => isNoClump(surge) || durationMs >= AFTERMATH_MS),
        };
  }
  const starts = runs.map(({ startMs }) => ({ startMs, endMs: startMs, count: 1 }));
  if ((count >= OUTAGE_ERRORS && durationMs >= SETTLE_MS) || behaviorOf(starts, watch, 1).kind !== 'steady')
    return behavior;
  return {
    kind: 'steady',
    surges: runs.filter(isNoClump).map((run) => ({
      ...run,
      expected: (count * runs.length * (run.endMs - run.startMs)) / (watch.endMs - watch.startMs),
    })),
  };
}

function isOrdinary({ severity }: LineKind): boolean {
  return severity === 'plain';
}

function watchOf(nodes: readonly NodeLog[]): Watch {
  return {
    startMs: nodes.reduce((first, { startupEndMs = first }) => Math.min(first, startupEndMs), Infinity),
    endMs: nodes.reduce((last, { endMs = last }) => Math.max(last, endMs), -Infinity),
  };
}

function followsRestart({ node: { restartsMs, startMs = 0, startupEndMs = 0 }, endMs }: NodeBucket): boolean {
  return restartsMs.some((ms) => endMs >= ms - SAME_MOMENT_MS && endMs - ms < startupEndMs - startMs);
}

function isAtStartup({ node, endMs }: NodeBucket): boolean {
  return endMs < (node.startupEndMs ?? -Infinity);
}

/**
 * A few scattered lines pass for steady by themselves. They are not if nearly all fall into the periods in which other
 * complaints are new, and those leave much of the time free.
 */
function troubleTest(judged: readonly Judged[], { span, gapMs }: ChangeInput): (one: Judged) => boolean {
  const periods = judged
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

/** What keeps coming back from the beginning of a log on is noise, however unevenly it comes. */
function isHabit({ buckets, watch }: Judged, gapMs: number): boolean {
  const waitMs = (buckets[0]?.startMs ?? watch.endMs) - watch.startMs;
  return (
    waitMs <= (watch.endMs - watch.startMs) / MAX_SHIFTS && splitAtGaps(buckets, gapMs).length > MAX_RUNS
  );
}

/** The runs of a line. Of too many, the closest are joined. */
function fewRuns(buckets: readonly NodeBucket[], gapMs: number, maxGapMs = Infinity): NodeBucket[][] {
  const runs = splitAtGaps(buckets, gapMs, maxGapMs);
  return runs.length > MAX_RUNS ? fewRuns(buckets, 2 * gapMs) : runs;
}

/** The requested part of some buckets as a change. */
function changeOf(line: LineKind, all: readonly NodeBucket[], { scan, requested, span }: Context): Change[] {
  const buckets = all.filter(({ startMs }) => contains(requested, startMs));
  const [first] = buckets;
  if (first === undefined) return [];
  const { startMs, series } = first;
  const endMs = lastTimeOf(buckets);
  const nodes = distinct(buckets.map(({ node }) => node));
  const pauseMs = buckets.reduce(
    (most, one, i) => Math.max(most, one.startMs - (buckets[i - 1] ?? one).endMs),
    0,
  );
  const next = scan.sampleFrom(series, startMs);
  return [
    {
      ...wholeKind(line),
      sample: (next.timeMs ?? endMs) <= endMs ? next : scan.sampleBefore(series, endMs),
      startMs,
      endMs,
      nodes: nodes.map(({ name }) => name),
      count: countRecords(buckets),
      isOngoing:
        Math.min(span.endMs, requested.endMs ?? Infinity) - endMs <=
        Math.max(
          REACTION_MS,
          OVERDUE_PAUSES * pauseMs,
          watchOf(nodes).endMs - endMs <= REACTION_MS ? collectionMs(span) : 0,
        ),
    },
  ];
}

/** Logs are collected one after the other, so one that ends this much before the rest may have gone on. */
function collectionMs({ startMs, endMs }: Watch): number {
  return Math.min(AFTERMATH_MS, (endMs - startMs) / 10);
}

/** One change for each period in which a line that is not steady occurs. */
function newRuns(line: LineKind, judged: readonly Judged[], context: Context): Change[] {
  const tested = new Set(
    judged.flatMap(({ kind, buckets, surges }) => (kind === 'new' || surges.length > 0 ? buckets : [])),
  );
  const all = judged.flatMap(({ buckets }) => buckets).sort((a, b) => a.startMs - b.startMs);
  // Lines that run on from start-up without a pause are one run, which is part of it only if it soon ends.
  const atStartup = new Set(
    [...groupBy(all, ({ node }) => node).values()].flatMap((own) => {
      const [run = []] = splitAtGaps(own, MIN_OUTAGE_MS, SETTLE_MS);
      const { startupEndMs = -Infinity, endMs = Infinity } = run[0]?.node ?? {};
      if (!run.some(isAtStartup)) return [];
      // A start that ends in a stack trace has failed.
      if (line.sample.trace && isAtLeast(line.severity, 'error') && lastTimeOf(own) >= endMs - REACTION_MS)
        return [];
      const isShort = lastTimeOf(run) < Math.min(startupEndMs + MIN_OUTAGE_MS, endMs - REACTION_MS);
      if (isShort || isOrdinary(line)) return run.concat(own.filter(isAtStartup));
      return run.every(isAtStartup) ? own.filter(isAtStartup) : [];
    }),
  );
  // A complaint that a node makes at every start is as little news after a restart.
  const habitual = new Set([...atStartup].map(({ node }) => node));
  if (!isOrdinary(line))
    for (const bucket of all) if (habitual.has(bucket.node) && followsRestart(bucket)) atStartup.add(bucket);
  const gapMs = context.gapMs * RUN_GAP_SHARE;
  const runsOf = (isStartup: boolean): Change[] =>
    fewRuns(
      all.filter((bucket) => atStartup.has(bucket) === isStartup),
      gapMs,
      // A line that comes with each of several incidents has no rhythm of its own.
      judged.every(({ kind }) => kind === 'steady') ? gapMs : Infinity,
    ).flatMap((run) =>
      changeOf(line, run, context).map((change): Change => {
        const isTested = change.count > 2 && run.some((bucket) => tested.has(bucket));
        const isRepeat = (change.startMs ?? 0) > (line.sample.timeMs ?? Infinity);
        return { ...change, isRepeat, untested: isStartup ? 'startup' : isTested ? undefined : 'rare' };
      }),
    );
  return [...runsOf(false), ...runsOf(true)];
}

function surgesOf({ line, buckets, surges }: Judged, context: Context): Change[] {
  return surges.flatMap((surge) => {
    const { startMs, endMs, count, expected } = surge;
    const [before, during] = [perMinute(expected, endMs - startMs), perMinute(count, endMs - startMs)];
    return changeOf(
      line,
      buckets.filter((bucket) => contains(surge, bucket.startMs)),
      context,
    ).map((change): Change => ({ ...change, change: 'surge', value: { field: PER_MINUTE, before, during } }));
  });
}

function steadyLines(line: LineKind, judged: readonly Judged[], context: Context): Change[] {
  if (isOrdinary(line)) return [];
  const usual = judged
    .flatMap(({ buckets, surges }) =>
      buckets.filter(({ startMs }) => !surges.some((one) => contains(one, startMs))),
    )
    .sort((a, b) => a.startMs - b.startMs);
  return changeOf(line, usual, context).map((change) => ({
    ...change,
    untested: 'steady',
  }));
}

/** Without timestamps the order of the records is the only clock. */
function untimedLines(line: LineKind): Change[] {
  const parts = line.writers.flatMap(({ series, node }) =>
    series.untimed ? { ...series.untimed, node } : [],
  );
  const [first] = parts;
  if (first === undefined) return [];
  const { firstOrdinal, lastOrdinal, count, node } = first;
  const marginRecords = Math.max(OPENING_RECORDS, (OVERDUE_PAUSES * (lastOrdinal - firstOrdinal)) / count);
  const isOngoing = node.count - lastOrdinal <= marginRecords;
  let untested: Untested = 'rare';
  if (
    count > 2 &&
    ((firstOrdinal <= marginRecords && isOngoing) ||
      lastOrdinal - firstOrdinal >= node.count * THROUGHOUT_SHARE)
  )
    untested = 'steady';
  else if (
    isOrdinary(line)
      ? firstOrdinal <= OPENING_RECORDS || node.startMs
      : lastOrdinal <= OPENING_RECORDS && !isOngoing && line.severity !== 'fatal'
  )
    untested = 'startup';
  const nodes = distinct(parts.map((part) => part.node.name));
  return [{ ...wholeKind(line), nodes, count: countRecords(parts), untested, isOngoing }];
}

/** The periods in which a node stopped logging a regular line. */
function stopsOf({ line, buckets }: Judged, { scan, requested }: Context, tried: number): Change[] {
  return [...groupBy(buckets, ({ node }) => node)].flatMap(([node, own]) => {
    const watch = watchOf([node]);
    return findLulls(own, watch, tried).flatMap((lull): Change[] => {
      const { startMs, endMs, count, expected } = lull;
      const earlier = own.filter((bucket) => bucket.endMs <= startMs);
      const last = earlier.at(-1);
      if (last === undefined || endMs - startMs < MIN_OUTAGE_MS || !contains(requested, startMs, TIMEOUT_MS))
        return [];
      if (behaviorOf(earlier, { startMs: watch.startMs, endMs: startMs }, tried).kind !== 'steady') return [];
      const isOngoing = endMs >= watch.endMs;
      const later = countRecords(own.filter((bucket) => bucket.startMs >= endMs));
      const value = {
        field: PER_MINUTE,
        before: perMinute(expected, endMs - startMs),
        during: perMinute(count, endMs - startMs),
        after: isOngoing ? undefined : perMinute(later, watch.endMs - endMs),
      };
      const sample = scan.sampleBefore(last.series, startMs);
      const period = { startMs, endMs: isOngoing ? undefined : endMs, isOngoing };
      return [
        {
          ...wholeKind(line),
          change: 'stopped',
          sample,
          ...period,
          nodes: [node.name],
          count: countRecords(earlier),
          value,
        },
      ];
    });
  });
}

function perMinute(count: number, ms: number): string {
  return String(Number(((count * 60_000) / Math.max(SAME_MOMENT_MS, ms)).toPrecision(2)));
}

/** Turns the behavior of each kind of line into changes: new, surging, stopped, steady, or part of start-up. */

import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { perMinute } from '../../common/format-numbers.ts';
import { contains, type Interval, lengthOf, type Period, spanOf } from '../../common/interval.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import { behaviorOf, findLulls } from '../../common/statistics/usual-rate.ts';
import {
  AFTERMATH_MS,
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../read/time-scales.ts';
import { type Change, type ChangeInput, isAtLeast, OUTAGE_ERRORS } from './change.ts';
import { isAtStartup, isOrdinary, type Judged, judgeKinds, MAX_RUNS, watchOf } from './line-behavior.ts';
import {
  countRecords,
  type LoggedKind,
  lastTimeOf,
  type NodeBucket,
  splitAtGaps,
  wholeKind,
} from './logged-kinds.ts';
import { PER_MINUTE } from './recount.ts';

interface Context extends ChangeInput {
  readonly requested: Interval;
}

/** In a log without timestamps, nothing is new among this many first records. */
const OPENING_RECORDS = 5;
/** A line is overdue after this many of its long pauses. */
const OVERDUE_PAUSES = 2;
/** The gap that ends a line's run, as a share of that between incidents. It is less, as episodes only join runs. */
const RUN_GAP_SHARE = 0.7;
/** Without timestamps, a line is steady if it reaches over this share of its log. */
const THROUGHOUT_SHARE = 0.7;

/** The changes and the steady lines of each kind. Only records in the requested time are counted and quoted. */
export function lineChanges(
  kinds: readonly LoggedKind[],
  input: ChangeInput,
  requested: Interval,
): Map<LoggedKind, Change[]> {
  const context = { ...input, requested };
  const byKind = groupBy(judgeKinds(kinds, input), ({ line }) => line);
  const tried = sumBy(kinds, ({ writers }) => writers.length);
  return new Map(
    kinds.map((line) => {
      const own = byKind.get(line) ?? [];
      const steady = own.filter(({ isSteady }) => isSteady);
      const changes = [
        ...newRuns(
          line,
          own.filter(({ isSteady }) => !isSteady),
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

function followsRestart({ node, endMs }: NodeBucket): boolean {
  return node.restarts.some((startup) => contains(startup, endMs, SAME_MOMENT_MS));
}

/** The runs of a line. Of too many, the closest are joined. */
function fewRuns(buckets: readonly NodeBucket[], gapMs: number, maxGapMs = Infinity): NodeBucket[][] {
  const runs = splitAtGaps(buckets, gapMs, maxGapMs);
  return runs.length > MAX_RUNS ? fewRuns(buckets, 2 * gapMs) : runs;
}

/** The fewest bursts that show a retry. */
const MIN_RETRIES = 3;

/** Joins the bursts of a complaint if they come as retries do: of about one size, with pauses of about one length. */
function joinRetries(runs: NodeBucket[][]): NodeBucket[][] {
  const pauses = runs.slice(1).map((run, i) => (run[0]?.startMs ?? 0) - lastTimeOf(runs[i] ?? []));
  const areAlike = (values: readonly number[]): boolean => Math.max(...values) <= 2 * Math.min(...values);
  const isRetried =
    runs.length >= MIN_RETRIES &&
    // Many errors that fill minutes are an outage of their own.
    !runs.every((run) => lengthOf(spanOf(run)) >= AFTERMATH_MS && countRecords(run) >= OUTAGE_ERRORS) &&
    // Single lines come this evenly by chance, unless they are close.
    Math.max(...pauses) <= (countRecords(runs[0] ?? []) > 2 ? MAX_BACKOFF_MS : 2 * AFTERMATH_MS) &&
    areAlike(pauses) &&
    areAlike(runs.map(countRecords));
  return isRetried ? [runs.flat()] : runs;
}

/** The requested part of some buckets as a change. */
function changeOf(
  line: LoggedKind,
  all: readonly NodeBucket[],
  { scan, requested, span }: Context,
): Change[] {
  const buckets = all.filter(({ startMs }) => contains(requested, startMs));
  const [first] = buckets;
  if (first === undefined) return [];
  const { startMs, series } = first;
  const endMs = lastTimeOf(buckets);
  const nodes = distinct(buckets.map(({ node }) => node));
  const pauseMs = quantile(
    buckets.map((one, i) => Math.max(0, one.startMs - (buckets[i - 1] ?? one).endMs)),
    0.9,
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

/** How much earlier than the rest a log may end although its node went on, since logs are collected one by one. */
function collectionMs({ startMs, endMs }: Period): number {
  return Math.min(AFTERMATH_MS, (endMs - startMs) / 10);
}

/** One change for each period in which a line that is not steady occurs. */
function newRuns(line: LoggedKind, judged: readonly Judged[], context: Context): Change[] {
  const tested = new Set(
    judged.flatMap(({ kind, buckets, surges }) => (kind === 'new' || surges.length > 0 ? buckets : [])),
  );
  const all = judged.flatMap(({ buckets }) => buckets).sort((a, b) => a.startMs - b.startMs);
  const atStartup = startupBuckets(line, all);
  const gapMs = context.gapMs * RUN_GAP_SHARE;
  // A line that comes with each of several incidents has no rhythm of its own.
  const isOfIncidents = judged.every(({ kind }) => kind === 'steady');
  const split = (buckets: readonly NodeBucket[]): NodeBucket[][] =>
    isOfIncidents || isOrdinary(line)
      ? fewRuns(buckets, gapMs, isOfIncidents ? gapMs : Infinity)
      : joinRetries(fewRuns(buckets, gapMs));
  const runsOf = (isStartup: boolean): Change[] =>
    split(all.filter((bucket) => atStartup.has(bucket) === isStartup)).flatMap((run) =>
      changeOf(line, run, context).map((change): Change => {
        const isTested = change.count > 2 && run.some((bucket) => tested.has(bucket));
        const isRepeat = (change.startMs ?? 0) > (line.sample.timeMs ?? Infinity);
        return { ...change, isRepeat, untested: isStartup ? 'startup' : isTested ? undefined : 'rare' };
      }),
    );
  return [...runsOf(false), ...runsOf(true)];
}

/** The buckets of a line, given in time order, that belong to a start of their node. */
function startupBuckets(line: LoggedKind, all: readonly NodeBucket[]): Set<NodeBucket> {
  // Lines that run on from start-up without a pause are one run, which is part of it only if it ends soon after
  // the node and those that started with it are ready.
  const atStartup = new Set(
    [...groupBy(all, ({ node }) => node).values()].flatMap((own) => {
      const [run = []] = splitAtGaps(own, MIN_OUTAGE_MS, SETTLE_MS);
      const { startupEndMs = -Infinity, formedMs = -Infinity, endMs = Infinity } = run[0]?.node ?? {};
      if (!run.some(isAtStartup)) return [];
      // A start that ends in a stack trace has failed.
      if (line.sample.trace && isAtLeast(line.severity, 'error') && lastTimeOf(own) >= endMs - REACTION_MS)
        return [];
      const isShort =
        lastTimeOf(run) < Math.min(Math.max(startupEndMs, formedMs) + MIN_OUTAGE_MS, endMs - REACTION_MS);
      if (isShort || isOrdinary(line)) return run.concat(own.filter(isAtStartup));
      return run.every(isAtStartup) ? own.filter(isAtStartup) : [];
    }),
  );
  // A complaint that a node makes at every start is as little news after a restart.
  const habitual = new Set([...atStartup].map(({ node }) => node));
  if (!isOrdinary(line))
    for (const bucket of all) if (habitual.has(bucket.node) && followsRestart(bucket)) atStartup.add(bucket);
  return atStartup;
}

function surgesOf({ line, buckets, surges }: Judged, context: Context): Change[] {
  return surges.flatMap((surge) => {
    const { startMs, endMs, count, expected } = surge;
    // The rates of the test. `recounter` replaces them with counted ones.
    const [before, during] = [perMinute(expected, endMs - startMs), perMinute(count, endMs - startMs)];
    return changeOf(
      line,
      buckets.filter((bucket) => contains(surge, bucket.startMs)),
      context,
    ).map((change): Change => ({ ...change, change: 'surge', value: { field: PER_MINUTE, before, during } }));
  });
}

function steadyLines(line: LoggedKind, judged: readonly Judged[], context: Context): Change[] {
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

/** One change for the records of a kind that have no timestamps, judged by their positions in the log. */
function untimedLines(line: LoggedKind): Change[] {
  const parts = line.writers.flatMap(({ series, node }) =>
    series.untimed ? { ...series.untimed, node } : [],
  );
  const [first] = parts;
  if (first === undefined) return [];
  const { firstOrdinal, lastOrdinal, count, node } = first;
  const marginRecords = Math.max(OPENING_RECORDS, (OVERDUE_PAUSES * (lastOrdinal - firstOrdinal)) / count);
  const isOngoing = node.count - lastOrdinal <= marginRecords;
  const isThroughout =
    (firstOrdinal <= marginRecords && isOngoing) ||
    lastOrdinal - firstOrdinal >= node.count * THROUGHOUT_SHARE;
  // In a log that has timestamps, the ordinary lines before the first one are a banner.
  const isOpening = isOrdinary(line)
    ? firstOrdinal <= OPENING_RECORDS || node.startMs !== undefined
    : lastOrdinal <= OPENING_RECORDS && !isOngoing && line.severity !== 'fatal';
  const untested = count > 2 && isThroughout ? 'steady' : isOpening ? 'startup' : 'rare';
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

      const value = {
        field: PER_MINUTE,
        before: perMinute(expected, endMs - startMs),
        during: perMinute(count, endMs - startMs),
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

/** Counts the lines of a change in the whole input. The tests find intervals; every printed number comes from here. */

import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { perMinute } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { contains, lengthOf, overlap, spanOf } from '../../common/interval.ts';
import { SAME_MOMENT_MS } from '../read/time-scales.ts';
import { evenly } from '../records/table/choose-rows.ts';
import { peersIn } from '../summary/named-peers.ts';
import { type Change, type ChangeInput, isComplaint } from './change.ts';
import type { LoggedKind, NodeBucket } from './logged-kinds.ts';
import { countRecords, lastTimeOf, nodeBuckets } from './logged-kinds.ts';

/** Counts a change, given all kinds of line. Undefined if its lines turn out to go on as they did before. */
export type Recount = (change: Change) => Change | undefined;

export const PER_MINUTE = 'lines/min';
/** A rate has risen if it grew by this factor. */
const MIN_RISE = 1.5;
/** A line was going on if it had this many records, and its last pause was at most this many usual ones. With more it is the usual work. */
const GOING_ON = { records: 5, pauses: 3, work: 50 };

/** The records of all spellings of a line on some nodes, split by the period of a change. */
interface Split extends Record<'earlier' | 'inside' | 'later', readonly NodeBucket[]> {
  /** When the first of these nodes began to log. */
  readonly watchedFromMs: number;
}

/** @param steady the families that occur all the time */
export function recounter(
  kinds: readonly LoggedKind[],
  { span, scan }: ChangeInput,
  steady: ReadonlySet<string | undefined> = new Set(),
): Recount {
  const families = groupBy(kinds, ({ family }): string | undefined => family);
  return (change) => {
    const { family, nodes, startMs, endMs, value } = change;
    const alike = families.get(family) ?? [];
    const writers = alike.flatMap((kind) => kind.writers.filter(({ node }) => nodes.includes(node.name)));
    if (writers.length === 0 || change.change === 'value') return change;
    const total = sumBy(writers, ({ series }) => series.count);
    if (startMs === undefined) return { ...change, count: total };
    const buckets = nodeBuckets(writers);
    const watchedFromMs = Math.min(...buckets.slice(0, 1).map(({ node }) => node.startMs ?? startMs));
    if (change.change === 'stopped') return withFall(change, buckets, startMs, endMs ?? span.endMs + 1);

    const split = { ...splitAt(buckets, { startMs, endMs: endMs ?? startMs }), watchedFromMs };
    const [first] = split.inside;
    if (first === undefined) return change;
    const count = countRecords(split.inside);
    const counted: Change = {
      ...change,
      startMs: first.startMs,
      endMs: lastTimeOf(split.inside),
      count,
      spellings: distinct(split.inside.map(({ series }) => series.kind)).length,
      ...otherPeersOf(change, split.inside, scan),
      ...(total > count && {
        whole: { startMs: (buckets[0] ?? first).startMs, endMs: lastTimeOf(buckets), count: total },
      }),
    };
    if (value?.field === PER_MINUTE) return withRise(counted, split, span, scan);
    const isOld = steady.has(family) || split.earlier.some(({ series }) => series.kind === first.series.kind);
    const isTold = change.untested === 'steady' || change.versusBaseline || change.isInTraces;
    const mayGo = isOld && !isTold && (change.severity === 'plain' || steady.has(family));
    return mayGo && goesOnAsBefore(split, change.severity === 'plain') ? undefined : counted;
  };
}

/** The records of a change that are read for the peers that they name. */
const PEER_SAMPLES = 24;

/** Errors that differ only in their peer are counted together. Finds the peers other than the quoted one. */
function otherPeersOf(
  change: Change,
  buckets: readonly NodeBucket[],
  scan: ChangeInput['scan'],
): Pick<Change, 'otherPeers'> {
  const quoted = isComplaint(change) && !change.untested ? peersIn(change.sample.message) : [];
  if (quoted.length === 0) return {};
  const period = spanOf(buckets);
  const records = distinct(buckets.map(({ series }) => series)).flatMap(({ samples, last }) =>
    [...samples.records, last].filter(({ atMs }) => contains(period, atMs)),
  );
  const named = evenly(records, PEER_SAMPLES).flatMap((record) => peersIn(scan.recordOf(record).message));
  const otherPeers = distinct(named).filter((peer) => !quoted.includes(peer));
  return otherPeers.length > 0 ? { otherPeers } : {};
}

/** Splits buckets at a period, which is widened to whole buckets so that its count is exact. */
function splitAt(buckets: readonly NodeBucket[], period: Period): Omit<Split, 'watchedFromMs'> {
  const inside = buckets.filter((bucket) => overlap(bucket, period));
  const covered = inside.length > 0 ? spanOf([period, ...inside]) : period;
  if (lengthOf(covered) > lengthOf(period)) return splitAt(buckets, covered);
  return {
    earlier: buckets.filter(({ endMs }) => endMs < period.startMs),
    inside,
    later: buckets.filter(({ startMs }) => startMs > period.endMs),
  };
}

/** @param mayResume whether a pause counts for nothing, as for a line of the usual work, whose stop is the change */
function goesOnAsBefore({ earlier, inside }: Split, mayResume: boolean): boolean {
  const count = countRecords(earlier);
  if (count < GOING_ON.records) return false;
  const [before, during] = [spanOf(earlier), spanOf(inside)];
  const pauseMs = lengthOf(before) / (count - 1);
  return (
    (during.startMs - before.endMs <= GOING_ON.pauses * pauseMs || (mayResume && count >= GOING_ON.work)) &&
    countRecords(inside) < MIN_RISE * (1 + lengthOf(during) / pauseMs)
  );
}

/** A surge with the rate of the time before it. One that opens its log is no rise: the rate fell after it. */
function withRise(
  change: Change,
  { earlier, inside, later, watchedFromMs }: Split,
  span: Period,
  scan: ChangeInput['scan'],
): Change | undefined {
  const period = spanOf(inside);
  const lengthMs = Math.max(SAME_MOMENT_MS, lengthOf(period));
  const during = perMinute(change.count, lengthMs);
  // An earlier surge raises the mean, so the time just before is tried too.
  for (const fromMs of [watchedFromMs, Math.max(watchedFromMs, period.startMs - lengthMs)]) {
    const count = countRecords(earlier.filter(({ endMs }) => endMs >= fromMs));
    const beforeMs = period.startMs - fromMs;
    if (MIN_RISE * (count + 1) <= (change.count * beforeMs) / lengthMs)
      return { ...change, value: { field: PER_MINUTE, before: perMinute(count, beforeMs), during } };
  }
  const { value, whole, ...plain } = change;
  if (change.severity !== 'plain') return { ...plain, ...(whole && { whole }), change: 'new' };
  const [next] = later;
  if (next === undefined) return undefined;
  const count = countRecords(later);
  return {
    ...plain,
    change: 'value',
    sample: scan.sampleFrom(next.series, next.startMs),
    startMs: next.startMs,
    endMs: lastTimeOf(later),
    count,
    isOngoing: true,
    value: { field: PER_MINUTE, before: during, during: perMinute(count, span.endMs - period.endMs) },
  };
}

/** A stop with the rates before, during and after it, over all its nodes and spellings. */
function withFall(change: Change, buckets: readonly NodeBucket[], startMs: number, endMs: number): Change {
  const earlier = buckets.filter((one) => one.startMs <= startMs);
  const later = buckets.filter((one) => one.startMs >= endMs);
  const rateOf = (some: readonly NodeBucket[]): string =>
    perMinute(countRecords(some), lengthOf(spanOf(some)));
  if (change.value?.field !== PER_MINUTE || earlier.length === 0) return change;
  const inside = countRecords(buckets) - countRecords(earlier) - countRecords(later);
  return {
    ...change,
    count: countRecords(earlier),
    value: {
      field: PER_MINUTE,
      before: rateOf(earlier),
      during: perMinute(inside, endMs - startMs),
      after: countRecords(later) > 1 ? rateOf(later) : undefined,
    },
  };
}

/** The word for a change as a reader would check it: `new` was never logged before, and `stopped` has no line left. */
export function literalWord({ change, whole, startMs = 0, value, ids }: Change): Change['change'] {
  // The steps of some ids changed, while their lines go on for the others.
  if (ids) return 'value';
  if (change === 'new' && whole !== undefined && whole.startMs < startMs) return 'surge';
  return change === 'stopped' && value !== undefined && value.during !== '0' ? 'value' : change;
}

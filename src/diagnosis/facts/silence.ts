import { type Bucket, findLulls, MOMENT_MS, type Watch } from '../../common/statistics/usual-rate.ts';
import type { Activity } from './activity.ts';
import type { SilenceFact } from './fact.ts';
import type { FileClock, Gap } from './file-clock.ts';

/** Up to this many of the longest gaps can be anomalies. The rest define the baseline. */
const MAX_UNUSUAL = 10;
/** A silence is at least this many times as long as the longest usual gap. */
const MIN_RATIO = 2.5;
/** A gap is tested against this many times its length on either side, so that a long log keeps its resolution. */
const CONTEXT = 20;
/** The time before a gap is divided into at least this many steps. */
const MIN_STEPS = 6;
/** A process that still logs after this time can fall silent, even if its start-up is not over. */
const BUSY_AFTER_MS = 30_000;

/**
 * Finds the gaps of a stream that are far longer than its others and are lulls in its logging, the longest first.
 * @param explained gaps that are clock steps
 * @param watch up to the end of all logs; a stream that stops earlier is silent until then
 */
export function findSilences(
  stream: string,
  clocks: readonly FileClock[],
  explained: ReadonlySet<Gap>,
  activity: Activity,
  watch: Watch,
): SilenceFact[] {
  const gaps = commonGaps(clocks, explained, watch.endMs);
  const watchedFromMs = clocks.reduce(
    (first, { minMs }) => Math.min(first, minMs + BUSY_AFTER_MS),
    watch.startMs,
  );
  const usualMs = longestUsualGap(gaps);
  return gaps.flatMap(({ fromMs, toMs, before, after }): SilenceFact | [] => {
    const gapMs = toMs - fromMs;
    if (before === undefined || gapMs < usualMs * MIN_RATIO) return [];
    const startMs = Math.max(watchedFromMs, fromMs - CONTEXT * gapMs);
    const endMs = Math.min(watch.endMs, toMs + CONTEXT * gapMs);
    const stepMs = Math.max(MOMENT_MS, Math.min(usualMs, (fromMs - startMs) / MIN_STEPS));
    const signs = signsOfLife(activity.timesBetween(startMs, endMs), startMs, stepMs);
    const lulls = findLulls(signs, { startMs, endMs }, 1);
    if (!lulls.some((lull) => lull.startMs <= fromMs && lull.endMs > fromMs + gapMs / 2)) return [];
    return {
      kind: 'silence',
      stream,
      startMs: fromMs,
      endMs: toMs,
      gapMs,
      typicalGapMs: (fromMs - startMs) / activity.timesBetween(startMs, fromMs).length,
      expected: (gapMs * activity.countBetween(startMs, fromMs)) / (fromMs - startMs),
      surprise: 4 * Math.log10(gapMs / usualMs),
      before,
      after,
      excerpts: after === undefined ? [before] : [before, after],
    };
  });
}

/** One event for each step of time with a record. How much a process logs at once says nothing about whether it runs. */
function signsOfLife(times: readonly number[], startMs: number, stepMs: number): Bucket[] {
  const steps = new Set(times.map((ms) => startMs + Math.floor((ms - startMs) / stepMs) * stepMs));
  return [...steps].map((ms) => ({ startMs: ms, endMs: ms, count: 1 }));
}

/** Intersects halves, because one file after the other would be quadratic in the number of files. */
function intersectAll(lists: readonly Gap[][]): Gap[] {
  if (lists.length <= 1) return lists[0] ?? [];
  const middle = lists.length >> 1;
  return intersect(intersectAll(lists.slice(0, middle)), intersectAll(lists.slice(middle)));
}

/** The gaps common to all files of a stream, longest first, including the one after the last record. */
function commonGaps(clocks: readonly FileClock[], explained: ReadonlySet<Gap>, endMs: number): Gap[] {
  const written = clocks.filter(({ records }) => records > 0);
  const common = intersectAll(written.map((clock) => gapsWithEdges(clock, explained)));
  const gaps: Gap[] = [];
  for (const gap of common) {
    if (gap.before === undefined) continue;
    const toMs = Math.min(gap.toMs, endMs);
    if (toMs > gap.fromMs) gaps.push({ ...gap, toMs });
  }
  return gaps.sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
}

/** The gaps of one file in time order, plus the time before its first record and after its last. */
function gapsWithEdges(clock: FileClock, explained: ReadonlySet<Gap>): Gap[] {
  const gaps = clock.gaps.filter((gap) => !explained.has(gap)).sort((a, b) => a.fromMs - b.fromMs);
  const { first, last } = clock;
  gaps.unshift({ fromMs: Number.NEGATIVE_INFINITY, toMs: clock.minMs, before: undefined, after: first });
  // If the clock was set back, the last record is not the latest, and the time after it is not a silence.
  if (last?.timeMs !== undefined && last.timeMs >= clock.maxMs) {
    gaps.push({ fromMs: clock.maxMs, toMs: Number.POSITIVE_INFINITY, before: last, after: undefined });
  }
  return gaps;
}

function intersect(left: readonly Gap[], right: readonly Gap[]): Gap[] {
  const common: Gap[] = [];
  let i = 0;
  let j = 0;
  for (;;) {
    const a = left[i];
    const b = right[j];
    if (a === undefined || b === undefined) return common;
    const from = a.fromMs >= b.fromMs ? a : b;
    const to = a.toMs <= b.toMs ? a : b;
    if (to.toMs > from.fromMs) {
      common.push({ fromMs: from.fromMs, toMs: to.toMs, before: from.before, after: to.after });
    }
    if (a.toMs <= b.toMs) i++;
    else j++;
  }
}

/**
 * The longest normal gap: the one below the largest ratio between consecutive lengths. `gaps` are sorted longest
 * first.
 */
function longestUsualGap(gaps: readonly Gap[]): number {
  const lengths = gaps.map((gap) => gap.toMs - gap.fromMs);
  let widest = 1.3;
  let usual = lengths[0] ?? 0;
  for (let i = 0; i < lengths.length && i < MAX_UNUSUAL; i++) {
    const next = Math.max(lengths[i + 1] ?? 0, 250);
    const ratio = (lengths[i] ?? 0) / next;
    if (ratio > widest) {
      widest = ratio;
      usual = next;
    }
  }
  return usual;
}

import { type Interval, lengthOf, type Period } from '../../common/interval.ts';
import { findLulls, MOMENT_MS } from '../../common/statistics/usual-rate.ts';
import type { Excerpt } from '../read/excerpt.ts';
import { MIN_OUTAGE_MS } from '../read/time-scales.ts';
import type { StreamStats } from '../records/pass/stream-stats.ts';
import { type FileClock, findClockSteps, type Gap } from '../summary/file-clock.ts';
import { MIN_WIDTH_MS } from '../summary/histogram.ts';

/** Up to this many of the longest gaps can be unusual. The rest count as usual. */
const MAX_UNUSUAL = 10;
/** A silence is at least this many times as long as the longest usual gap. */
const MIN_RATIO = 2.5;
/** A gap is tested against this many times its length on either side, so that a long log keeps its resolution. */
const CONTEXT = 20;
/** The time before a gap is divided into at least this many steps. */
const MIN_STEPS = 6;

/** A gap in a log. `endMs` is undefined if the node never logged again while others did. */
export interface Silence extends Interval {
  /** The records on either side of it. */
  readonly before: Excerpt | undefined;
  readonly after: Excerpt | undefined;
  /** How unusual it is for this log: 0 if not at all, 4 if it is ten times the longest usual gap. */
  readonly surprise: number;
  /** The usual time between two records, by which the process may have outlived its last one. */
  readonly usualGapMs: number;
  /** The number of records that the rate before it predicts for it. */
  readonly expected: number;
}

/**
 * The silences of a log, the longest first. This is the one rule for a gap that is unusual: it lasts `MIN_OUTAGE_MS`,
 * is far longer than the log's other gaps, and passes the test for a change.
 * @param watched from the end of its start-up to the end of all logs
 */
export function findSilences({ stream, clocks, activity }: StreamStats, watched: Period): Silence[] {
  const lastMs = activity.isCut ? (activity.lastMs ?? 0) : watched.endMs;
  const gaps = commonGaps(clocks, findClockSteps(stream, clocks).forward, lastMs);
  const usualMs = longestUsualGap(gaps);
  return gaps.flatMap((gap): Silence | [] => {
    const { before, after } = gap;
    const gapMs = lengthOf(gap);
    if (gapMs < Math.max(MIN_OUTAGE_MS, usualMs * MIN_RATIO)) return [];
    const startMs = Math.max(watched.startMs, gap.startMs - CONTEXT * gapMs);
    const around = { startMs, endMs: Math.min(lastMs, gap.endMs + CONTEXT * gapMs) };
    const lead = { startMs, endMs: gap.startMs };
    // How much a process logs at once says nothing about whether it runs, so each step with a record counts once.
    const stepMs = Math.max(MOMENT_MS, Math.min(usualMs, lengthOf(lead) / MIN_STEPS));
    const signs = activity.activeSteps(around, stepMs).map((ms) => ({ startMs: ms, endMs: ms, count: 1 }));
    const lulls = findLulls(signs, around, 1);
    if (!lulls.some((lull) => lull.startMs <= gap.startMs && lull.endMs > gap.startMs + gapMs / 2)) return [];
    return {
      startMs: gap.startMs,
      endMs: after && gap.endMs,
      before,
      after,
      surprise: 4 * Math.log10(gapMs / usualMs),
      usualGapMs: lengthOf(lead) / activity.activeSteps(lead, MIN_WIDTH_MS).length,
      expected: (gapMs * activity.countBetween(startMs, gap.startMs)) / lengthOf(lead),
    };
  });
}

/** The gaps common to all lists. It intersects halves, because one list after the other would take quadratic time. */
function intersectAll(lists: readonly Gap[][]): Gap[] {
  if (lists.length <= 1) return lists[0] ?? [];
  const middle = lists.length >> 1;
  return intersect(intersectAll(lists.slice(0, middle)), intersectAll(lists.slice(middle)));
}

/** The gaps common to all files of a stream, longest first, including the one after the last record. */
function commonGaps(clocks: readonly FileClock[], explained: ReadonlySet<Gap>, lastMs: number): Gap[] {
  const written = clocks.filter(({ records }) => records > 0);
  const common = intersectAll(written.map((clock) => gapsWithEdges(clock, explained)));
  const gaps: Gap[] = [];
  for (const gap of common) {
    if (gap.before === undefined) continue;
    const endMs = Math.min(gap.endMs, lastMs);
    if (endMs > gap.startMs) gaps.push({ ...gap, endMs });
  }
  return gaps.sort((a, b) => lengthOf(b) - lengthOf(a));
}

/** The gaps of one file in time order, plus the time before its first record and after its last. */
function gapsWithEdges(clock: FileClock, explained: ReadonlySet<Gap>): Gap[] {
  const gaps = clock.gaps.filter((gap) => !explained.has(gap)).sort((a, b) => a.startMs - b.startMs);
  const { first, last } = clock;
  gaps.unshift({ startMs: Number.NEGATIVE_INFINITY, endMs: clock.minMs, before: undefined, after: first });
  // If the clock was set back, the last record is not the latest, and the time after it is not a silence.
  if (last?.timeMs !== undefined && last.timeMs >= clock.maxMs) {
    gaps.push({ startMs: clock.maxMs, endMs: Number.POSITIVE_INFINITY, before: last, after: undefined });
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
    const from = a.startMs >= b.startMs ? a : b;
    const to = a.endMs <= b.endMs ? a : b;
    if (to.endMs > from.startMs) {
      common.push({ startMs: from.startMs, endMs: to.endMs, before: from.before, after: to.after });
    }
    if (a.endMs <= b.endMs) i++;
    else j++;
  }
}

/**
 * The longest normal gap: the one below the largest ratio between consecutive lengths. `gaps` are sorted longest
 * first.
 */
function longestUsualGap(gaps: readonly Gap[]): number {
  const lengths = gaps.map(lengthOf);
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

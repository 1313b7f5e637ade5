import type { Activity } from './activity.ts';
import type { SilenceFact } from './fact.ts';
import type { FileClock, Gap } from './file-clock.ts';

/** Only the most surprising silences of a stream are reported. */
const MAX_FACTS = 12;
const MIN_SURPRISE = 0.8;
const MAX_SURPRISE_AT_END = 5;
const LONG_RUN_MS = 60_000;
/** Up to this many of the longest gaps can be anomalies. The rest define the baseline. */
const MAX_UNUSUAL = 10;
/** Startup logging does not count toward the baseline rate. */
const STARTUP_MS = 3000;
/** A gap is compared with at least this much time before it. */
const MIN_PACE_WINDOW_MS = 20_000;

/**
 * Finds gaps that are much longer than usual in a stream that was logging steadily before.
 * @param explained gaps that are clock steps
 * @param endMs the end of all logs; a stream that stops earlier is silent until then
 */
export function findSilences(
  stream: string,
  clocks: readonly FileClock[],
  explained: ReadonlySet<Gap>,
  activity: Activity,
  endMs: number,
): SilenceFact[] {
  const gaps = commonGaps(clocks, explained, endMs);
  if (gaps.length === 0) return [];
  const longest = longestUsualGap(gaps);
  const times = timesInGaps(clocks);
  let perSecond: number | undefined;
  const facts: SilenceFact[] = [];
  for (const gap of gaps) {
    const gapMs = gap.toMs - gap.fromMs;
    if (gap.before === undefined || gapMs < longest * 1.5) break;
    const typicalGapMs = Math.min(...timesAround(times, gap).map(({ time }) => typicalGap(time, gapMs)));
    const surprise = scoreSurprise(gap, Math.max(longest, typicalGapMs), activity);
    if (surprise < MIN_SURPRISE) continue;
    perSecond ??= activity.usualPerSecond();
    const fact: SilenceFact = {
      kind: 'silence',
      stream,
      startMs: gap.fromMs,
      endMs: gap.toMs,
      gapMs,
      typicalGapMs,
      expected: (gapMs / 1000) * perSecond,
      surprise,
      before: gap.before,
      after: gap.after,
      excerpts: gap.after === undefined ? [gap.before] : [gap.before, gap.after],
    };
    facts.push(fact);
  }
  return facts.sort((a, b) => b.surprise - a.surprise).slice(0, MAX_FACTS);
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

/** A file with less than this share of the busiest file's records is ignored for the typical gap. */
const MIN_RECORD_SHARE = 0.05;

/** The time that one file spent in gaps of 2^i to 2^(i+1) ms, and its time range. */
interface FileTimes {
  time: Float64Array;
  minMs: number;
  maxMs: number;
}

function timesInGaps(clocks: readonly FileClock[]): FileTimes[] {
  const byFile = new Map<string, FileTimes>();
  const maxRecords = Math.max(...clocks.map(({ records }) => records));
  for (const { file, records, timeInGaps, minMs, maxMs } of clocks) {
    if (records < maxRecords * MIN_RECORD_SHARE) continue;
    const own = byFile.get(file) ?? { time: new Float64Array(40), minMs, maxMs };
    own.minMs = Math.min(own.minMs, minMs);
    own.maxMs = Math.max(own.maxMs, maxMs);
    for (let i = 0; i < own.time.length; i++) own.time[i] = (own.time[i] ?? 0) + (timeInGaps[i] ?? 0);
    byFile.set(file, own);
  }
  return [...byFile.values()];
}

/**
 * The files that span a gap; the busiest of them defines the typical gap. If none does, as in a rotated log, all
 * files are combined.
 */
function timesAround(times: readonly FileTimes[], { fromMs, toMs }: Gap): FileTimes[] {
  const around = times.filter(({ minMs, maxMs }) => minMs <= fromMs && maxMs >= toMs);
  if (around.length > 0) return around;
  const all: FileTimes = { time: new Float64Array(40), minMs: fromMs, maxMs: toMs };
  for (const { time } of times)
    for (let i = 0; i < time.length; i++) all.time[i] = (all.time[i] ?? 0) + (time[i] ?? 0);
  return [all];
}

/** The time-weighted median length of all other gaps in ms, accurate to half a power of two. */
function typicalGap(time: Float64Array, gapMs: number): number {
  const own = 31 - Math.clz32(Math.min(gapMs, 0x7fffffff));
  let all = 0;
  for (let i = 0; i < time.length; i++)
    all += i === own ? Math.max(0, (time[i] ?? 0) - gapMs) : (time[i] ?? 0);
  let below = 0;
  for (let i = 0; i < time.length; i++) {
    below += i === own ? Math.max(0, (time[i] ?? 0) - gapMs) : (time[i] ?? 0);
    if (below >= all / 2) return 1.5 * 2 ** i;
  }
  return gapMs;
}

/** Scores how much longer than usual a gap is, capped by how steadily the stream logged before it. */
function scoreSurprise(gap: Gap, usualMs: number, activity: Activity): number {
  const gapMs = gap.toMs - gap.fromMs;
  const longer = 4 * Math.log10(gapMs / usualMs);
  const earliest = (activity.firstMs ?? gap.fromMs) + STARTUP_MS;
  const from = Math.max(earliest, gap.fromMs - Math.max(4 * gapMs, MIN_PACE_WINDOW_MS));
  const before = activity.activeWindows(from, gap.fromMs, usualMs);
  if (before.busy < 3) return 0;
  const always = activity.activeWindows(earliest, activity.lastMs ?? gap.toMs, usualMs);
  const others = Math.max(
    1,
    always.all - Math.max(0, Math.min(gap.toMs, activity.lastMs ?? 0) - gap.fromMs) / usualMs,
  );
  const share = Math.min(before.busy / before.all, always.busy / others);
  const expected = (gapMs / usualMs) * share;
  const surprise = Math.min(longer, expected * 0.6);
  if (gap.after !== undefined) return surprise;
  // A stream that never resumes may be a finished job, especially if it ran only briefly.
  return Math.min(MAX_SURPRISE_AT_END, surprise) * Math.min(1, (gap.fromMs - earliest) / LONG_RUN_MS);
}

import { sum } from '../../common/counting.ts';
import { median, quantile } from '../../common/statistics/quantile.ts';
import { isProblem } from '../../logs/event.ts';
import type { Activity } from './activity.ts';
import type { BurstFact, RateDropFact } from './fact.ts';
import type { TemplateStats } from './template-stats.ts';

/** Anything shorter is a single batch of lines, not a burst. */
const MIN_BURST_MS = 2500;

const MIN_LOG_MS = 25_000;
const MIN_BASELINE_MS = 10_000;
const LONG_BASELINE_MS = 90_000;
const BRIDGE_MS = 5000;
const MIN_BURST = 10;
const TIMES_USUAL = 4;
const MAX_FACTS = 4;
const EXCERPTS = 6;
/** A rate drop is below this share of the baseline rate. */
const LOW = 0.3;
const MIN_DEFICIT = 8;
const MIN_DROP_MS = 3000;

/** A template's record counts in equal bins, from the start of the stream to its end. */
interface Rate {
  startMs: number;
  widthMs: number;
  counts: number[];
}

function toRate(template: TemplateStats, activity: Activity): Rate | undefined {
  const { firstMs, lastMs } = activity;
  if (firstMs === undefined || lastMs === undefined || lastMs - firstMs < MIN_LOG_MS) return undefined;
  const bins = template.rate;
  const first = bins.indexOf(firstMs);
  const last = bins.indexOf(lastMs);
  if (last - first > 4096) return undefined;
  const counts: number[] = [];
  for (let i = first; i <= last; i++) counts.push(bins.count(i));
  return { startMs: bins.startOf(first), widthMs: bins.widthMs, counts };
}

/**
 * Finds intervals in which a template is logged at many times its baseline rate. Startup, until `startedMs`, is
 * ignored.
 */
export function findBursts(
  stream: string,
  templateId: number,
  template: TemplateStats,
  activity: Activity,
  startedMs: number,
): BurstFact[] {
  if (template.count < MIN_BURST) return [];
  const rate = toRate(template, activity);
  if (rate === undefined) return [];
  const { counts, widthMs } = rate;
  // Errors that first appear after a long quiet period have a baseline of zero, however much of the log they fill.
  const isNew = isProblem(template.level) && counts.findIndex((n) => n > 0) * widthMs >= LONG_BASELINE_MS;
  const base = isNew ? 0 : lowMean(counts);
  const threshold = Math.max(1, TIMES_USUAL * base + Math.sqrt(base));
  const startup = Math.ceil((startedMs - rate.startMs) / widthMs);
  const atStart = Math.max(0, ...counts.slice(0, startup));
  const facts: BurstFact[] = [];
  for (const [from, to] of findRuns(counts, (n) => n >= threshold, Math.ceil(BRIDGE_MS / widthMs))) {
    const within = counts.slice(from, to);
    const count = sum(within);
    const peak = Math.max(...within);
    const outside = counts.length - within.length;
    if (count < MIN_BURST || from < startup || peak <= atStart * 1.5) continue;
    if (
      within.length * widthMs < MIN_BURST_MS ||
      from * widthMs < MIN_BASELINE_MS ||
      (outside < within.length / 2 && !isNew)
    )
      continue;
    const usual = base / widthMs;
    if (count / (within.length * widthMs) < TIMES_USUAL * usual) continue;
    const startMs = rate.startMs + from * widthMs;
    const endMs = rate.startMs + to * widthMs;
    const excerpts = template.linesBetween(startMs, endMs, EXCERPTS);
    facts.push({
      kind: 'burst',
      stream,
      templateId,
      startMs: excerpts[0]?.timeMs ?? startMs,
      endMs: Math.min(endMs, activity.lastMs ?? endMs),
      excerpts,
      count,
      usualPerMinute: usual * 60_000,
      level: template.level,
    });
  }
  return facts.sort((a, b) => b.count - a.count).slice(0, MAX_FACTS);
}

/** Finds intervals in which a steady template stops, or nearly stops, while its stream keeps logging. */
export function findRateDrops(
  stream: string,
  templateId: number,
  template: TemplateStats,
  activity: Activity,
): RateDropFact[] {
  if (template.count < 30) return [];
  const fine = toRate(template, activity);
  if (fine === undefined) return [];
  const rate = steadyRate(fine);
  if (rate === undefined) return [];
  const { counts, widthMs } = rate;
  const usual = median(counts);
  const facts: RateDropFact[] = [];
  for (const [from, to] of findRuns(counts, (n) => n < usual * LOW, 0)) {
    const startMs = rate.startMs + from * widthMs;
    const endMs = rate.startMs + to * widthMs;
    const count = sum(counts.slice(from, to));
    const expected = usual * (to - from);
    if (from < 3 || expected - count < MIN_DEFICIT || endMs - startMs < MIN_DROP_MS) continue;
    if (activity.countBetween(startMs, endMs) - count < 3) continue;
    facts.push({
      kind: 'rate-drop',
      stream,
      templateId,
      startMs,
      endMs,
      excerpts: [
        ...template.linesBetween(0, startMs - 1, Number.POSITIVE_INFINITY).slice(-1),
        ...template.linesBetween(startMs, endMs + 2 * widthMs, 2),
      ],
      count,
      expected,
    });
  }
  return facts.sort((a, b) => b.expected - a.expected).slice(0, MAX_FACTS);
}

/** Widens the bins until most hold at least 4 records. Undefined if the rate varies too much to be steady. */
function steadyRate(rate: Rate): Rate | undefined {
  let { counts, widthMs } = rate;
  while (isMostlyBelow(counts, 4)) {
    if (counts.length < 20) return undefined;
    const doubled: number[] = [];
    for (let i = 0; i + 1 < counts.length; i += 2) doubled.push((counts[i] ?? 0) + (counts[i + 1] ?? 0));
    counts = doubled;
    widthMs *= 2;
  }
  if (counts.length < 10 || quantile(counts, 0.9) > 2.5 * median(counts)) return undefined;
  return { startMs: rate.startMs, widthMs, counts: counts.slice(0, -1) };
}

/** Whether the median is below a limit, without sorting. */
function isMostlyBelow(counts: readonly number[], limit: number): boolean {
  let below = 0;
  for (let i = 0; i < counts.length; i++) if ((counts[i] ?? 0) < limit) below++;
  return below * 2 >= counts.length;
}

/** The mean of the lowest 70% of the counts, which is the rate without bursts. */
function lowMean(counts: readonly number[]): number {
  const sorted = new Uint32Array(counts).sort();
  const low = Math.max(1, Math.floor(sorted.length * 0.7));
  let total = 0;
  for (let i = 0; i < low; i++) total += sorted[i] ?? 0;
  return total / low;
}

/** The ranges [from, to) of counts that satisfy a predicate, joined across holes of up to `bridge` bins. */
function findRuns(
  counts: readonly number[],
  holds: (count: number) => boolean,
  bridge: number,
): [number, number][] {
  const runs: [number, number][] = [];
  for (let i = 0; i < counts.length; i++) {
    if (!holds(counts[i] ?? 0)) continue;
    const last = runs.at(-1);
    if (last !== undefined && i - last[1] <= bridge) last[1] = i + 1;
    else runs.push([i, i + 1]);
  }
  return runs;
}

import { median, quantile } from '../../../common/statistics/quantile.ts';
import { gaugeKind, isGaugeName } from '../../../logs/fields/names.ts';
import type { Excerpt } from '../excerpt.ts';
import { firstAndLast } from '../excerpt.ts';
import type { LatencyShiftFact, ValueShiftFact } from '../fact.ts';
import type { Column } from './column.ts';
import type { Series, SeriesBin } from './series.ts';

/** Ignored at the start of a stream, because the first requests of a process are slow. */
const WARM_UP_MS = 5000;
const MIN_BASELINE_BINS = 4;
const MIN_BASELINE_BINS_FOR_VALUES = 8;
const MIN_BASELINE_VALUES = 8;
/** The minimum number of bins to estimate a range. */
const MIN_BEGINNING_BINS = 8;
const MIN_SHIFTED_VALUES = 5;
const MIN_SHIFT_MS = 3000;
/** A shifted value is at least this multiple of the baseline. */
const TIMES_USUAL = 3;
const MIN_RISE = { duration: 30, number: 3 };
/** A value has dropped if it is below this share of the baseline. */
const FALL = 0.1;
/** If a larger share of bins are isolated outliers, the field is just noisy. */
const MAX_STRAY = 0.05;
const MAX_FACTS = 4;
const EXCERPTS = 6;

/**
 * Finds intervals in which a field is far outside its normal range, after a baseline period. `startMs` is the start
 * of the stream.
 */
export function findFieldShifts(
  stream: string,
  templateId: number,
  column: Column,
  startMs: number,
): (LatencyShiftFact | ValueShiftFact)[] {
  const { series } = column;
  if (series === undefined || column.role === 'sequence') return [];
  if (series.size < MIN_BASELINE_VALUES + MIN_SHIFTED_VALUES) return [];
  const bins = series.bins().filter((bin) => bin.startMs >= startMs + WARM_UP_MS);
  if (bins.length <= MIN_BASELINE_BINS) return [];
  const isDuration = column.role === 'duration';
  if (!isDuration && drifts(bins)) return [];
  if (isDuration && bins.every(({ middle }) => middle >= 0 && middle <= MIN_RISE.duration)) return [];
  const baselineBins = isDuration && gaugeKind(column.name) === undefined ? beforeStep(bins) : bins;
  const usual = baselineRange(baselineBins);
  const high = Math.max(
    TIMES_USUAL * usual.median,
    usual.median + 4 * (usual.high - usual.median),
    usual.median + (isDuration ? MIN_RISE.duration : MIN_RISE.number),
  );
  const facts: (LatencyShiftFact | ValueShiftFact)[] = [];
  for (const run of shiftedRuns(
    bins,
    (value) => value > high,
    isDuration ? MIN_BASELINE_BINS : MIN_BASELINE_BINS_FOR_VALUES,
  )) {
    const fact = { stream, templateId, field: column.label, ...describeRun(run, series) };
    const shifted = weightedMedian(run);
    const count = valuesIn(run);
    if (isDuration && isCommonFromStart(baselineBins, shifted)) continue;
    if (isDuration)
      facts.push({
        kind: 'latency-shift',
        ...fact,
        contrasts: firstAndLast(
          [
            series.lineLike(usual.median, 0, fact.startMs),
            series.lineLike(shifted, fact.startMs, fact.endMs),
          ],
          stream,
        ),
        usualMs: usual.median,
        shiftedMs: shifted,
        initialMs: run[0]?.middle ?? shifted,
        count,
      });
    else facts.push({ kind: 'value-shift', ...fact, from: usual.median, to: shifted });
  }
  if (!isDuration && !isGaugeName(column.name) && usual.median >= 3 && usual.low >= usual.median / 2) {
    for (const run of shiftedRuns(
      bins,
      (value) => value <= usual.median * FALL,
      MIN_BASELINE_BINS_FOR_VALUES,
    )) {
      const fact = { stream, templateId, field: column.label, ...describeRun(run, series) };
      facts.push({ kind: 'value-shift', ...fact, from: usual.median, to: weightedMedian(run) });
    }
  }
  return facts.slice(0, MAX_FACTS);
}

/** If the overall median is this multiple of the initial durations, the level has changed. */
const STEP = 8;

/**
 * The baseline bins: all of them, or only the initial ones if most lie far above those. An incident can fill nearly
 * all of a log.
 */
function beforeStep(bins: readonly SeriesBin[]): readonly SeriesBin[] {
  const opening = bins.slice(0, MIN_BEGINNING_BINS);
  const highest = Math.max(MIN_RISE.duration / TIMES_USUAL, ...opening.map(({ middle }) => middle));
  const step = bins.findIndex(({ middle }) => middle > highest * TIMES_USUAL);
  return step > 0 && weightedMedian(bins) > highest * STEP ? bins.slice(0, step) : bins;
}

/**
 * The baseline median and range, each the most conservative estimate from the entire series, its first third and,
 * for the upper bound, its first sixth. An incident may cover most of a short log but rarely its start, or the
 * start of a long log but not most of it.
 */
function baselineRange(bins: readonly SeriesBin[]): { median: number; high: number; low: number } {
  const early = bins.slice(0, Math.max(MIN_BASELINE_BINS, Math.ceil(bins.length / 3)));
  const all = bins.map((bin) => bin.middle);
  const first = early.map((bin) => bin.middle);
  const beginning = first.slice(0, Math.max(MIN_BEGINNING_BINS, Math.ceil(bins.length / 6)));
  return {
    median: Math.min(weightedMedian(early), weightedMedian(bins)),
    high: Math.min(quantile(beginning, 0.8), quantile(first, 0.8), quantile(all, 0.8)),
    low: Math.max(quantile(first, 0.1), quantile(all, 0.1)),
  };
}

/** A duration is common if this share of the initial bins reach it. */
const COMMON_SHARE = 0.3;

/**
 * Whether a duration was common from the start, as when a template mixes fast and slow operations in varying
 * proportions.
 */
function isCommonFromStart(bins: readonly SeriesBin[], value: number): boolean {
  const early = bins.slice(0, Math.max(MIN_BEGINNING_BINS, Math.ceil(bins.length / 6)));
  return (
    early.filter(({ min, max }) => max >= value && min * TIMES_USUAL <= value).length >=
    early.length * COMMON_SHARE
  );
}

/** The median of the bins' medians, weighted by their counts. */
function weightedMedian(bins: readonly SeriesBin[]): number {
  const all = valuesIn(bins);
  if (all === bins.length) return median(bins.map(({ middle }) => middle));
  const sorted = [...bins].sort((a, b) => a.middle - b.middle);
  let below = 0;
  for (const bin of sorted) {
    below += bin.count;
    if (2 * below >= all) return bin.middle;
  }
  return Number.NaN;
}

function valuesIn(bins: readonly SeriesBin[]): number {
  let values = 0;
  for (const bin of bins) values += bin.count;
  return values;
}

/** Finds runs of shifted bins, bridging small holes. A run needs enough values and a baseline before it. */
function shiftedRuns(
  bins: readonly SeriesBin[],
  shifted: (value: number) => boolean,
  minBaselineBins: number,
): SeriesBin[][] {
  const runs: SeriesBin[][] = [];
  let run: SeriesBin[] = [];
  let normalBins = 0;
  let normalValues = 0;
  let pause = 0;
  let shiftedBins = 0;
  for (const bin of bins) {
    if (shifted(bin.middle)) {
      shiftedBins++;
      if (normalBins >= minBaselineBins) run.push(bin);
      pause = 0;
      continue;
    }
    normalBins++;
    normalValues += bin.count;
    pause++;
    if (pause > 2 && run.length > 0) {
      runs.push(run);
      run = [];
    }
  }
  if (run.length > 0) runs.push(run);
  if (normalValues < MIN_BASELINE_VALUES) return [];
  const kept = runs.filter((bins) => {
    const lastedMs = (bins.at(-1)?.lastMs ?? 0) - (bins[0]?.firstMs ?? 0);
    return bins.length >= 2 && valuesIn(bins) >= MIN_SHIFTED_VALUES && lastedMs >= MIN_SHIFT_MS;
  });
  let stray = shiftedBins;
  for (const bins of kept) stray -= bins.length;
  return stray > Math.max(2, normalBins * MAX_STRAY) ? [] : kept;
}

function describeRun(
  run: readonly SeriesBin[],
  series: Series,
): { startMs: number; endMs: number; excerpts: Excerpt[] } {
  const startMs = run[0]?.firstMs ?? 0;
  const endMs = run.at(-1)?.lastMs ?? startMs;
  return { startMs, endMs, excerpts: series.linesBetween(startMs, endMs, EXCERPTS) };
}

/** Whether a value mostly moves in one direction, like a counter or a budget that is used up. */
function drifts(bins: readonly SeriesBin[]): boolean {
  let up = 0;
  let down = 0;
  for (let i = 1; i < bins.length; i++) {
    const step = (bins[i]?.middle ?? 0) - (bins[i - 1]?.middle ?? 0);
    if (step > 0) up++;
    else if (step < 0) down++;
  }
  return up + down >= bins.length * 0.6 && Math.max(up, down) >= 0.9 * (up + down);
}

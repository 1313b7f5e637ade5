import type { TimeBins } from '../facts/time-bins.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';

const BINS = 24;
/** Fewer records say nothing of a rate. */
const MIN_RECORDS = 16;
/** Of the bins that an even rate would fill, so many must be filled for it to be this system's calm. */
const MIN_FILLED_SHARE = 0.75;
/** A bin so many times above the usual one, and by so many records, is trouble all the same. */
const SURGE_FACTOR = 4;
const SURGE_RECORDS = 8;
/** What is always there is there in the first and in the last so many bins. */
const EDGE_BINS = 3;
/** What is there all the time in so short a log may as well be why somebody kept it. */
const MIN_SPAN_MS = 600_000;

/** A time range, ms since the epoch. */
interface Span {
  startMs: number;
  endMs: number;
}

/**
 * Parts one node's excerpts of signals into what belongs to the calm of this very system, stated all the time at
 * an even rate (failed logins from the internet, a probe that is always refused), and what stands out. `rates`: all
 * records of each signal over time, of which the excerpts are a sample.
 */
export function splitBaseline(
  excerpts: readonly SignalExcerpt[],
  rates: ReadonlyMap<string, readonly TimeBins[]>,
  canBeBaseline: (signal: string) => boolean,
  span: Span,
): { baseline: SignalExcerpt[]; notable: SignalExcerpt[] } {
  const baseline: SignalExcerpt[] = [];
  const notable: SignalExcerpt[] = [];
  const baselineBySignal = new Map<string, boolean[] | undefined>();
  for (const excerpt of excerpts) {
    if (!baselineBySignal.has(excerpt.signal)) {
      baselineBySignal.set(
        excerpt.signal,
        canBeBaseline(excerpt.signal) && !beginsLate(excerpts, excerpt.signal, span)
          ? baselineBins(rates.get(excerpt.signal) ?? [], span)
          : undefined,
      );
    }
    (baselineBySignal.get(excerpt.signal)?.[binOf(excerpt.timeMs, span)] ? baseline : notable).push(excerpt);
  }
  return { baseline, notable };
}

/** What a system always says it says so soon after its start. */
const STARTED_MS = 90_000;
const LATE_FACTOR = 3;

/** Whether a signal comes only after a calm far longer than any later one: an incident may fill most of a log. */
function beginsLate(excerpts: readonly SignalExcerpt[], signal: string, { startMs }: Span): boolean {
  const times = excerpts
    .flatMap((excerpt) => (excerpt.signal === signal ? (excerpt.timeMs ?? []) : []))
    .sort((a, b) => a - b);
  const longestMs = times.reduce((max, timeMs, i) => Math.max(max, timeMs - (times[i - 1] ?? timeMs)), 0);
  return (times[0] ?? startMs) - startMs > Math.max(STARTED_MS, longestMs * LATE_FACTOR);
}

/** Which bins hold no more than usual; undefined where the rate over the whole time is not even. */
function baselineBins(rates: readonly TimeBins[], span: Span): boolean[] | undefined {
  if (span.endMs - span.startMs < MIN_SPAN_MS) return undefined;
  const counts = new Array<number>(BINS).fill(0);
  let total = 0;
  for (const bins of rates) {
    for (let i = 0; i < bins.length; i++) {
      const n = bins.count(i);
      if (n === 0) continue;
      const bin = binOf(bins.startOf(i) + bins.widthMs / 2, span);
      counts[bin] = (counts[bin] ?? 0) + n;
      total += n;
    }
  }
  const filled = counts.filter((count) => count > 0).sort((a, b) => a - b);
  const usual = filled[filled.length >> 1] ?? 0;
  const evenTotal = Math.min(total, usual * BINS);
  const expected = BINS * (1 - (1 - 1 / BINS) ** evenTotal);
  const always =
    counts.slice(0, EDGE_BINS).some((count) => count > 0) &&
    counts.slice(-EDGE_BINS).some((count) => count > 0);
  if (
    !always ||
    total < MIN_RECORDS ||
    filled.length < expected * MIN_FILLED_SHARE ||
    filled.length < BINS / 2
  )
    return undefined;
  return counts.map((count) => count < Math.max(usual * SURGE_FACTOR, usual + SURGE_RECORDS));
}

function binOf(timeMs: number | undefined, span: Span): number {
  const share = ((timeMs ?? span.startMs) - span.startMs) / (span.endMs - span.startMs);
  return Math.min(BINS - 1, Math.max(0, Math.floor(share * BINS)));
}

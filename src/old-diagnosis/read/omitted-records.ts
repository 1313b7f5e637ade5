import { sumBy } from '../../common/counting.ts';
import { type Period, spanOf } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { SeriesCounts, StepCounts } from '../../input/captures/counts.ts';
import type { LogEvent, LogFile } from '../../logs/event.ts';
import { retain } from '../../logs/lazy-event.ts';
import { isPlausibleTime } from '../../logs/times/calendar.ts';
import { sourceOf } from './record-source.ts';

/** Omitted records of a reduced log. */
export interface OmittedRecords extends Bucket {
  /** A logged record of their template. If `isMixed`, a recent logged record of any template. */
  like: LogEvent;
  isMixed: boolean;
}

/** Receives the counts of the records that a reduced log omits, in time order with the records that it has. */
export interface OmittedSink {
  /** Takes the omitted records of one period. */
  addOmitted(file: string, source: string, all: readonly OmittedRecords[]): void;
  /**
   * Describes the next record.
   * @param isAfterOmitted records were omitted between the previous record and it
   * @param isSample it is from a period of which the log has only some records
   */
  expect(isAfterOmitted: boolean, isSample: boolean): void;
}

/** The omitted records of a bucket, or of a part of it between gaps. */
interface OmittedPart extends Period {
  cells: (Bucket & { series: SeriesCounts })[];
}

/** The stored time at the start of a line that `logEntry` wrote, to the millisecond. */
const STAMP = /^(?:\{"time":")?(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3})/;

/**
 * Merges the counts of a reduced log with its records, in time order. The counts are in the times that the source
 * stored. They are moved to the times that the records state, which may be in another zone or from a wrong clock.
 */
export class OmittedReplay {
  readonly #file: LogFile;
  readonly #range: Period;
  readonly #sink: OmittedSink;
  readonly #keep: (event: LogEvent) => void;
  readonly #periods: Iterator<OmittedPart, undefined>;
  readonly #seriesAt = new Map<number, SeriesCounts>();
  /** The latest record of each series, and of the file. */
  readonly #likes = new Map<SeriesCounts, LogEvent>();
  #latest: LogEvent | undefined;
  #pending: OmittedPart | undefined;
  /** The stored time of the latest record, and how far its own time is ahead of that. */
  #storedMs = Number.NEGATIVE_INFINITY;
  #aheadMs = 0;
  /** The own time of the latest record that directly followed another. Nothing that is omitted later precedes it. */
  #floorMs = Number.NEGATIVE_INFINITY;

  /**
   * @param range the requested time
   * @param keep takes the records
   */
  constructor(
    file: LogFile,
    steps: readonly StepCounts[],
    range: Period,
    sink: OmittedSink,
    keep: (event: LogEvent) => void,
  ) {
    this.#file = file;
    this.#range = range;
    this.#sink = sink;
    this.#keep = keep;
    let firstLine = 1;
    for (const step of steps) {
      for (const series of step.series)
        for (const line of series.lines) this.#seriesAt.set(firstLine + line, series);
      firstLine += step.lines;
    }
    this.#periods = periodsOf(steps);
    this.#pending = this.#periods.next().value;
  }

  /** Takes the next record of the file. */
  readonly add = (event: LogEvent): void => {
    const stampMs = Date.parse(`${STAMP.exec(event.raw)?.[1]}Z`);
    const storedMs = Number.isNaN(stampMs) ? (event.timeMs ?? this.#storedMs) : stampMs;
    const omittedUntilMs = this.#flush(storedMs);
    const nextMs = this.#pending?.startMs ?? Number.POSITIVE_INFINITY;
    const isAfterOmitted = omittedUntilMs > this.#storedMs || nextMs < storedMs;
    this.#sink.expect(isAfterOmitted, nextMs <= storedMs);
    if (event.timeMs !== undefined && isPlausibleTime(event.timeMs)) {
      this.#aheadMs = event.timeMs - storedMs;
      if (!isAfterOmitted) this.#floorMs = event.timeMs;
    }
    this.#storedMs = storedMs;
    const series = this.#seriesAt.get(event.line);
    if (series !== undefined || this.#latest === undefined) this.#latest = retain(event);
    if (series !== undefined && this.#latest !== undefined) this.#likes.set(series, this.#latest);
    this.#keep(event);
  };

  /** Passes on the remaining periods. Call it after the last record. */
  end(): void {
    this.#flush(Number.POSITIVE_INFINITY);
  }

  /** Passes on the periods that end before a stored time, and returns the end of the last. */
  #flush(beforeMs: number): number {
    let untilMs = Number.NEGATIVE_INFINITY;
    while (this.#pending !== undefined && this.#pending.endMs < beforeMs) {
      const records = this.#pending.cells.flatMap((cell) => this.#place(cell) ?? []);
      const [first] = records;
      if (first) this.#sink.addOmitted(this.#file.name, sourceOf(this.#file, first.like), records);
      untilMs = this.#pending.endMs;
      this.#pending = this.#periods.next().value;
    }
    return untilMs;
  }

  /**
   * Moves a cell to the records' own clock and clips it to the requested time. Undefined if nothing is left, or if its
   * series has no record, as when its rows only continue other records.
   */
  #place({ series, ...cell }: OmittedPart['cells'][number]): OmittedRecords | undefined {
    const isMixed = series.lines.length === 0;
    const like = isMixed ? this.#latest : this.#likes.get(series);
    const lastMs = cell.endMs + this.#aheadMs;
    const firstMs = Math.max(cell.startMs + this.#aheadMs, Math.min(this.#floorMs, lastMs));
    const [startMs, endMs] = [Math.max(firstMs, this.#range.startMs), Math.min(lastMs, this.#range.endMs)];
    if (like === undefined || endMs < startMs || !isPlausibleTime(startMs)) return undefined;
    const count =
      lastMs > firstMs ? Math.round((cell.count * (endMs - startMs)) / (lastMs - firstMs)) : cell.count;
    return count > 0 ? { startMs, endMs, count, like, isMixed } : undefined;
  }
}

/** The periods with omitted records in time order. Only those of one step are in memory. */
function* periodsOf(steps: readonly StepCounts[]): Generator<OmittedPart, undefined> {
  for (const step of steps) {
    const byBucket = new Map<number, { parts: Period[]; periods: OmittedPart[] }>();
    for (const series of step.series) {
      for (const [i, bucket] of series.buckets.entries()) {
        const known = byBucket.get(bucket) ?? { parts: betweenGaps(step, bucket), periods: [] };
        byBucket.set(bucket, known);
        divide(series, series.counts[i] ?? 0, known.parts, known.periods);
      }
    }
    for (const [, { periods }] of [...byBucket].sort(([a], [b]) => a - b)) yield* periods.filter(Boolean);
  }
  return undefined;
}

/** The parts of a bucket that lie outside the node's gaps. */
function betweenGaps({ startMs: stepMs, bucketMs, gaps }: StepCounts, bucket: number): Period[] {
  const parts: Period[] = [];
  let startMs = stepMs + bucket * bucketMs;
  const lastMs = startMs + bucketMs - 1;
  for (const [gapFromMs, gapToMs] of gaps) {
    if (gapToMs <= startMs || gapFromMs >= lastMs) continue;
    if (gapFromMs >= startMs) parts.push({ startMs, endMs: gapFromMs });
    startMs = gapToMs;
  }
  return startMs <= lastMs ? [...parts, { startMs, endMs: lastMs }] : parts;
}

/** Divides the count of a series among the parts of a bucket by their lengths, and adds it to the parts' periods. */
function divide(series: SeriesCounts, total: number, parts: readonly Period[], periods: OmittedPart[]): void {
  const own = parts.map((part) => {
    const [startMs, endMs] = [Math.max(part.startMs, series.firstMs), Math.min(part.endMs, series.lastMs)];
    return { startMs, endMs, length: Math.max(0, endMs - startMs + 1) };
  });
  let lengthLeft = sumBy(own, ({ length }) => length);
  let left = total;
  for (const [i, { startMs, endMs, length }] of own.entries()) {
    const count = length === 0 ? 0 : Math.round((left * length) / lengthLeft);
    left -= count;
    lengthLeft -= length;
    if (count === 0) continue;
    const cells = periods[i]?.cells ?? [];
    cells.push({ series, startMs, endMs, count });
    periods[i] = { ...spanOf([periods[i] ?? { startMs, endMs }, { startMs, endMs }]), cells };
  }
}

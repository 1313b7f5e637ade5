/**
 * Finds stray times: single records whose timestamp is far from those of the records around them, as when a
 * year is wrong. One such time would stretch the period that a log seems to cover. A candidate is a record
 * that is far from its neighbors, and all other records are "usual".
 */
import { formatTime } from '#common/iso';
import { counted } from '#common/plural';
import type { LogEvent, StrayTime } from '../event.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './calendar.ts';

/** The least distance of a stray time from its neighbor. Threads and buffers cause smaller ones. */
const MIN_DISTANCE_MS = MINUTE_MS;
/** A stray time is at least this many times farther from its neighbors than they are from each other. */
const STRAY_RATIO = 4;
/** The distance that indicates a wrong year. In a log that is in order, a shorter one may be a real silence. */
const WRONG_YEAR_MS = 300 * DAY_MS;
/** The distance that indicates a clock that was never set, or an overflow. No process is silent for so long. */
const WRONG_DECADE_MS = 10 * WRONG_YEAR_MS;
/** The number of ordinary records needed to tell which times are stray. */
const MIN_RECORDS = 4;
/**
 * With more than one stray time in this many records, none is reported, since such times are then normal for
 * the file.
 */
const RECORDS_PER_STRAY = 20;
const MAX_CANDIDATES = 64;
const MAX_WRITERS = 2_000;

export type TimedRecord = Pick<LogEvent, 'timeMs' | 'line' | 'origin'> & Partial<Pick<LogEvent, 'node'>>;

interface Candidate extends StrayTime {
  place: 'first' | 'middle' | 'last';
  writer: string | undefined;
}

/**
 * Collects a file's times in order and finds the stray ones. After a step of the clock, unlike after a stray
 * time, the next record stays near the new time.
 */
export class StrayTimes {
  readonly #latestMs: number;
  readonly #candidates: Candidate[] = [];
  /** The last record. It is judged when the next one arrives. */
  readonly #held: Omit<Candidate, 'place' | 'neighborMs'> = {
    line: 0,
    timeMs: Number.NaN,
    writer: undefined,
  };
  /** The records that are not candidates: their number, times and writers, and the directions of their long steps. */
  readonly #usual = {
    count: 0,
    firstMs: Number.NaN,
    lastMs: Number.NaN,
    fromMs: Infinity,
    toMs: -Infinity,
    rises: false,
    falls: false,
    writers: new Set<string | undefined>(),
  };

  /** @param latestMs the latest time at which the file can have been written */
  constructor(latestMs: number) {
    this.#latestMs = latestMs;
  }

  add(record: TimedRecord, timeMs: number): void {
    const { line, origin, node } = record;
    this.#judge(timeMs);
    const held = this.#held;
    held.line = line;
    held.timeMs = timeMs;
    held.writer = origin ?? node;
  }

  /** The stray times, or none if there are too many or the file is too short. Call it after the last record. */
  find(): StrayTime[] {
    this.#judge(Number.NaN);
    this.#held.timeMs = Number.NaN;
    const { count } = this.#usual;
    const strays = this.#candidates.filter((each) => this.#isRemote(each) || this.#breaksOrder(each));
    if (count < MIN_RECORDS || strays.length > Math.max(1, count / RECORDS_PER_STRAY)) return [];
    return strays.map(({ line, timeMs, neighborMs }) => ({ line, timeMs, neighborMs }));
  }

  /** Counts the held record as a candidate or as usual. A missing neighbor is NaN, which fails every comparison. */
  #judge(nextMs: number): void {
    const { timeMs, writer } = this.#held;
    if (Number.isNaN(timeMs)) return;
    const usual = this.#usual;
    const stepMs = timeMs - usual.lastMs;
    if (!(Math.abs(stepMs) <= MIN_DISTANCE_MS)) {
      if (this.#addCandidate(nextMs)) return;
      usual.rises ||= stepMs > 0;
      usual.falls ||= stepMs < 0;
    }
    if (usual.count++ === 0) usual.firstMs = timeMs;
    usual.lastMs = timeMs;
    if (timeMs < usual.fromMs) usual.fromMs = timeMs;
    if (timeMs > usual.toMs) usual.toMs = timeMs;
    if (writer !== undefined && usual.writers.size < MAX_WRITERS) usual.writers.add(writer);
  }

  /** Makes the held record a candidate if it is far from its neighbors. */
  #addCandidate(nextMs: number): boolean {
    const candidates = this.#candidates;
    const { timeMs } = this.#held;
    const previousMs = this.#usual.count > 0 ? this.#usual.lastMs : candidates[0]?.timeMs;
    const place = previousMs === undefined ? 'first' : Number.isNaN(nextMs) ? 'last' : 'middle';
    const neighborMs = previousMs ?? nextMs;
    const distanceMs = Math.abs(timeMs - neighborMs);
    const apartMs = place === 'middle' ? Math.abs(nextMs - neighborMs) : 0;
    if (!(distanceMs > Math.max(MIN_DISTANCE_MS, apartMs * STRAY_RATIO))) return false;
    // An unordered file has many candidates, so half of the room is reserved for those that are about a year
    // off or more.
    if (candidates.length >= (distanceMs > WRONG_YEAR_MS ? MAX_CANDIDATES : MAX_CANDIDATES / 2)) return false;
    // The first record became a candidate only because of its distance from this stray record, so it is usual
    // after all.
    if (place === 'middle' && this.#usual.count === 0) {
      candidates.pop();
      Object.assign(this.#usual, { count: 1, firstMs: neighborMs, lastMs: neighborMs });
    }
    candidates.push({ ...this.#held, neighborMs, place });
    return true;
  }

  /** Whether a time is too far outside the others to be true, in whatever order they are. */
  #isRemote({ timeMs, place }: Candidate): boolean {
    const { fromMs, toMs } = this.#usual;
    const outsideMs = Math.max(fromMs - timeMs, timeMs - toMs);
    if (timeMs > this.#latestMs && toMs <= this.#latestMs && outsideMs > DAY_MS) return true;
    if (!isLongLeap(outsideMs, toMs - fromMs)) return false;
    // A server may log its start and then nothing, until it fails or is stopped a year later.
    if (place !== 'middle' && toMs - fromMs < MINUTE_MS)
      return outsideMs > (timeMs > toMs ? WRONG_DECADE_MS : WRONG_YEAR_MS);
    return outsideMs > WRONG_YEAR_MS;
  }

  /** Whether a time is out of place in a file that is otherwise sorted. */
  #breaksOrder({ timeMs, neighborMs, place, writer }: Candidate): boolean {
    const { firstMs, lastMs, fromMs, toMs, rises, falls, writers } = this.#usual;
    const isAscending = lastMs >= firstMs;
    // A node whose records are all out of place has a wrong clock.
    if ((isAscending ? falls : rises) || (writer !== undefined && !writers.has(writer))) return false;
    const isAhead = timeMs > neighborMs;
    if (place === (isAhead === isAscending ? 'last' : 'first')) return false;
    // A last time within the range of the others is normal if excerpts were pasted one after the other.
    if (place === 'last' && timeMs >= fromMs && timeMs <= toMs) return false;
    // A record may be written long after the time that it gives, such as the start of a request.
    return isAhead || timeMs < fromMs - MIN_DISTANCE_MS;
  }
}

/** Whether a leap in time is so long, against the span of all other records, that it may lead to a stray time. */
function isLongLeap(leapMs: number, spanMs: number): boolean {
  return leapMs > Math.max(HOUR_MS, spanMs * STRAY_RATIO);
}

/** The times of consecutive records, without the stray ones. */
export function withoutStrays(times: readonly number[], latestMs: number): number[] {
  const finder = new StrayTimes(latestMs);
  for (const [line, timeMs] of times.entries()) finder.add({ line, timeMs }, timeMs);
  const strays = new Set(finder.find().map(({ line }) => line));
  return times.filter((_, line) => !strays.has(line));
}

/** A warning that names the first stray time of a file, if there is one. */
export function strayWarnings(name: string, strays: readonly StrayTime[]): string[] {
  const [first] = strays;
  if (first === undefined) return [];
  const others = strays.length > 1 ? `, like ${counted(strays.length - 1, 'more line')}` : '';
  const side = first.timeMs > first.neighborMs ? 'future' : 'past';
  return [
    `${name}: line ${first.line} has a stray timestamp (${formatTime(first.timeMs) ?? first.timeMs}, in the ${side} of the lines around it) and is sorted, filtered and shown on the page at the time of those${others}.`,
  ];
}

import { sumBy } from '../../common/counting.ts';
import type { LogEvent } from '../../logs/event.ts';
import { LazyEvent, type RecordLocation } from '../../logs/lazy-event.ts';
import type { RequestReader } from '../../logs/requests/served-request.ts';
import { isPlausibleTime } from '../facts/time-bins.ts';

/** A record that logs a request. It is not read until the sample is final. */
export interface SampledLine {
  readonly file: string;
  readonly record: LogEvent | RecordLocation;
  readonly read: RequestReader;
  /** Uniform from 0 to 1. A sample at some rate has the lines whose lot is below that rate. */
  readonly lot: number;
}

/** The request lines of one log stream. */
export interface SampledLog {
  readonly stream: string;
  /** The share of them that is in `lines`. */
  readonly rate: number;
  readonly lines: readonly SampledLine[];
}

interface OpenLog {
  seen: number;
  lines: SampledLine[];
}

/** Each kept line is parsed and goes through all tests, which costs as much as scanning dozens of others. */
const MAX_LINES = 20_000;
const SHRINK = 0.9;
/** Its multiples do not fall in step with a proxy that takes its servers in turn. */
const GOLDEN_RATIO = 0.618_033_988_75;

/**
 * A bounded sample of the request lines of all logs. Each log is sampled uniformly and has the same allowance, so a
 * quiet one stays whole beside a busy one. The result does not depend on how the logs take turns.
 */
export class RequestSample {
  readonly #logs = new Map<{ key: string }, OpenLog>();
  readonly #limit: number;
  #allowance: number;
  #used = 0;

  constructor(limit = MAX_LINES) {
    this.#limit = limit;
    this.#allowance = limit;
  }

  offer(stream: { key: string }, file: string, event: LogEvent, read: RequestReader): void {
    const { line, timeMs } = event;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    let log = this.#logs.get(stream);
    if (log === undefined) {
      log = { seen: 0, lines: [] };
      this.#logs.set(stream, log);
    }
    const lot = (log.seen++ * GOLDEN_RATIO) % 1;
    if (log.seen <= this.#allowance && ++this.#used > this.#limit) this.#shrink();
    if (lot >= this.#rateOf(log)) return;
    const record =
      event instanceof LazyEvent
        ? { source: event.source, start: event.start, end: event.end, line, timeMs }
        : event;
    if (log.lines.push({ file, record, read, lot }) * SHRINK > this.#allowance + 2) this.#thin(log);
  }

  /** Forgets the lines of a stream whose scan was replaced. */
  discard(stream: { key: string }): void {
    this.#used -= Math.min(this.#logs.get(stream)?.seen ?? 0, this.#allowance);
    this.#logs.delete(stream);
  }

  logs(): SampledLog[] {
    return [...this.#logs].map(([{ key }, log]) => {
      this.#thin(log);
      return { stream: key, rate: this.#rateOf(log), lines: log.lines };
    });
  }

  #rateOf({ seen }: OpenLog): number {
    return Math.min(1, this.#allowance / seen);
  }

  #thin(log: OpenLog): void {
    const rate = this.#rateOf(log);
    if (rate < 1) log.lines = log.lines.filter(({ lot }) => lot < rate);
  }

  #shrink(): void {
    this.#allowance = Math.ceil(this.#allowance * SHRINK) - 1 || 1;
    this.#used = sumBy(this.#logs.values(), ({ seen }) => Math.min(seen, this.#allowance));
    for (const log of this.#logs.values()) this.#thin(log);
  }
}

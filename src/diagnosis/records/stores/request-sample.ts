import { distinct } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { hasRest, LazyEvent, type RecordLocation } from '../../../logs/lazy-event.ts';
import type { RequestReader } from '../../../logs/requests/served-request.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';

/** A record that logs a request. It is not read until the sample is final. */
export interface SampledLine {
  readonly file: string;
  readonly record: LogEvent | RecordLocation;
  readonly read: RequestReader;
  /** Uniform from 0 to 1. A sample at some rate has the lines whose lot is below that rate. */
  readonly lot: number;
  /** The sampling rate and count of its log's lines with the same error status. Undefined if it has no error. */
  readonly errors: Pick<Stratum, 'rate' | 'seen'> | undefined;
}

/** The request lines of one log stream. */
export interface SampledLog {
  readonly stream: string;
  /** The share of them that is in `lines`. Lines with an error may have a higher one. */
  readonly rate: number;
  /** How many of them have no error. */
  readonly good: number;
  readonly lines: readonly SampledLine[];
}

/** The most lines kept. Each is parsed and goes through all tests, which costs as much as scanning dozens of others. */
const MAX_LINES = { any: 15_000, errors: 5_000 };
const ERROR_STATUS = /[^\d.,][45]\d\d\b/;
const SHRINK = 0.9;
/** The step between lots. Its multiples do not fall in step with a proxy that takes its servers in turn. */
const GOLDEN_RATIO = 0.618_033_988_75;

/**
 * A bounded sample of the request lines of all logs. Each log is sampled uniformly. Its lines with an error are also
 * sampled apart, by status, so that all of a rare error are kept.
 */
export class RequestSample {
  readonly #logs = new Map<{ key: string }, { any: Stratum; errors: Map<number, Stratum> }>();
  /** Whether the shape of a reader states an error without a status, as gRPC's codes and Envoy's flags do. */
  readonly #failsInWords = new WeakMap<RequestReader, boolean>();
  readonly #any: Allowance;
  readonly #errors: Allowance;

  constructor(limits = MAX_LINES) {
    this.#any = new Allowance(limits.any);
    this.#errors = new Allowance(limits.errors);
  }

  offer(stream: { key: string }, file: string, event: LogEvent, read: RequestReader): void {
    const { line, timeMs } = event;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    let log = this.#logs.get(stream);
    if (log === undefined) {
      log = { any: this.#any.open(), errors: new Map() };
      this.#logs.set(stream, log);
    }
    const status = this.#errorStatus(event, read);
    if (status !== undefined && !log.errors.has(status)) log.errors.set(status, this.#errors.open());
    const errors = status === undefined ? undefined : log.errors.get(status);
    const lot = (log.any.seen * GOLDEN_RATIO) % 1;
    const isKept = this.#any.count(log.any, lot);
    const isKeptError = errors !== undefined && this.#errors.count(errors, lot);
    if (!isKept && !isKeptError) return;
    const record =
      event instanceof LazyEvent
        ? { source: event.source, start: event.start, end: event.end, line, timeMs }
        : event;
    const sampled = { file, record, read, lot, errors };
    if (isKept) log.any.lines.push(sampled);
    if (isKeptError) errors.lines.push(sampled);
  }

  /** The status of a request that failed or was rejected. Most lines of an index need not be read for it. */
  #errorStatus(event: LogEvent, read: RequestReader): number | undefined {
    const isHidden = event instanceof LazyEvent && !hasRest(event) && !ERROR_STATUS.test(event.raw);
    if (isHidden && this.#failsInWords.get(read) === false) return undefined;
    const { status = 0, failure } = read(event) ?? {};
    const isError = failure !== undefined || status >= 400;
    if (isHidden && !this.#failsInWords.has(read)) this.#failsInWords.set(read, isError);
    return isError ? status : undefined;
  }

  /** Forgets the lines of a stream whose scan was replaced. */
  discard(stream: { key: string }): void {
    const log = this.#logs.get(stream);
    if (log === undefined) return;
    this.#any.close(log.any);
    for (const own of log.errors.values()) this.#errors.close(own);
    this.#logs.delete(stream);
  }

  logs(): SampledLog[] {
    return [...this.#logs].map(([{ key }, { any, errors }]) => ({
      stream: key,
      rate: any.rate,
      good: any.seen - sumBy(errors.values(), ({ seen }) => seen),
      lines: distinct([any, ...errors.values()].flatMap(thin)),
    }));
  }
}

/** Lines that are sampled at one rate. */
interface Stratum {
  seen: number;
  rate: number;
  lines: SampledLine[];
}

function thin(stratum: Stratum): SampledLine[] {
  if (stratum.rate < 1) stratum.lines = stratum.lines.filter(({ lot }) => lot < stratum.rate);
  return stratum.lines;
}

/** Divides a limit equally among strata, so a small one stays whole, in whatever order their lines arrive. */
class Allowance {
  readonly #strata = new Set<Stratum>();
  readonly #limit: number;
  #each: number;
  #used = 0;

  constructor(limit: number) {
    this.#limit = limit;
    this.#each = limit;
  }

  open(): Stratum {
    const stratum = { seen: 0, rate: 1, lines: [] };
    this.#strata.add(stratum);
    return stratum;
  }

  close(stratum: Stratum): void {
    this.#used -= Math.min(stratum.seen, this.#each);
    this.#strata.delete(stratum);
  }

  /** Counts a line, and tells whether to keep it. */
  count(stratum: Stratum, lot: number): boolean {
    if (++stratum.seen <= this.#each && ++this.#used > this.#limit && this.#each > 1) {
      this.#each = Math.ceil(this.#each * SHRINK) - 1;
      this.#used = sumBy(this.#strata, ({ seen }) => Math.min(seen, this.#each));
      for (const other of this.#strata) this.#fit(other);
    }
    this.#fit(stratum);
    return lot < stratum.rate;
  }

  #fit(stratum: Stratum): void {
    stratum.rate = Math.min(1, this.#each / stratum.seen);
    if (stratum.lines.length * SHRINK > this.#each + 2) thin(stratum);
  }
}

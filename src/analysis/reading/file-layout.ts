import { type LogEvent, recordKey } from '../../logs/event.ts';

/** A log that begins later than the one before it ends starts no earlier: only a clear step back tells of another. */
const BACK_MS = 2_000;
/** So many records must keep to the new time; a single old one is a late line. */
const CONFIRMING_RECORDS = 5;
/**
 * Logs of one system begin about the same time: within so many ms, or so great a part of what the one before covers. Where time
 * begins anew again and again, that alone speaks for several logs.
 */
const TOGETHER = { ms: 30_000, share: 0.1 };
const AGAIN = { ms: 60_000, share: 0.5 };
/** A step back that is no longer than so many times that of a late line is a run of them. */
const AS_LATE = 1.1;
/** A file out of order steps back all the time. */
const MAX_STEPS = 64;

/** Labels that come again after a step, one of which may be several replicas' own. */
const MAX_RECURRING = 1;

/** A step back in a file's times. */
interface Step {
  line: number;
  fromMs: number;
  toMs: number;
  /** The longest step forward before the next step back, or one of its size before it, ms. */
  forwardMs: number;
  /** Whether the records before and after it name one stream. */
  ofOne: boolean;
}

/**
 * Finds out whether a file holds several logs, one after the other, as `cat *.log` and `kubectl logs -l` write them: time
 * begins anew, about when it began first. A clock that was put back is put right again later, and what is merged already
 * names the same nodes again.
 */
export class JoinedLogs {
  readonly #steps: Step[] = [];
  /** Who speaks → how many steps back came before its first record. */
  readonly #streams = new Map<string, number>();
  readonly #recurring = new Set<string>();
  #firstMs: number | undefined;
  #lastMs = 0;
  /** The longest step forward so far, and the time that it left. */
  #leap = { ms: 0, fromMs: 0 };
  #lastNode: string | undefined;
  /** The longest step back of a late line: a proxy writes a request when it ends, with the time when it began. */
  #lateMs = 0;
  #pending: { step: Step; records: number } | undefined;

  see({ timeMs, line, node, origin }: Pick<LogEvent, 'timeMs' | 'line' | 'node' | 'origin'>): void {
    if (timeMs === undefined || origin !== undefined) return;
    this.#firstMs ??= timeMs;
    const stepMs = timeMs - this.#lastMs;
    const ofOne = node !== undefined && node === this.#lastNode;
    this.#lastMs = timeMs;
    this.#lastNode = node;
    if (this.#pending !== undefined) this.#settle(timeMs);
    else if (node !== undefined) this.#meet(node);
    if (stepMs > BACK_MS) {
      if (stepMs > this.#leap.ms && timeMs !== this.#firstMs)
        this.#leap = { ms: stepMs, fromMs: timeMs - stepMs };
      const last = this.#steps.at(-1);
      if (last !== undefined && stepMs > last.forwardMs) last.forwardMs = stepMs;
    } else if (stepMs < -BACK_MS && this.#pending === undefined)
      this.#pending = {
        step: { line, fromMs: timeMs - stepMs, toMs: timeMs, forwardMs: this.#leapBefore(timeMs), ofOne },
        records: 0,
      };
  }

  /** A clock that had leapt ahead comes back to a time well after the one that it left; another log begins before. */
  #leapBefore(timeMs: number): number {
    return timeMs > this.#leap.fromMs + BACK_MS ? this.#leap.ms : 0;
  }

  #meet(node: string): void {
    const steps = this.#streams.get(node);
    if (steps === undefined) this.#streams.set(node, this.#steps.length);
    else if (steps < this.#steps.length) this.#recurring.add(node);
  }

  #settle(timeMs: number): void {
    const { step, records } = this.#pending ?? {};
    if (step === undefined || records === undefined) return;
    if (timeMs >= step.fromMs - BACK_MS / 2) {
      this.#pending = undefined;
      this.#lateMs = Math.max(this.#lateMs, step.fromMs - step.toMs);
    } else if (records + 1 < CONFIRMING_RECORDS) this.#pending = { step, records: records + 1 };
    else {
      this.#pending = undefined;
      if (this.#steps.length < MAX_STEPS) this.#steps.push(step);
    }
  }

  /** The lines at which another log begins; none where the file holds one. */
  lines(): number[] {
    if (this.#steps.length >= MAX_STEPS || this.#recurring.size > MAX_RECURRING) return [];
    const firstMs = this.#firstMs ?? 0;
    const isUndone = ({ fromMs, toMs, forwardMs }: Step): boolean => forwardMs >= (fromMs - toMs) * 0.9;
    const steps = this.#steps
      .filter(({ fromMs, toMs }) => fromMs - toMs > this.#lateMs * AS_LATE)
      .filter((step) => !(step.ofOne || this.#steps.length === 1) || !isUndone(step));
    const near = steps.length > 1 ? AGAIN : TOGETHER;
    const isAnew = ({ fromMs, toMs }: Step): boolean =>
      Math.abs(toMs - firstMs) <= Math.max(near.ms, (fromMs - firstMs) * near.share);
    return steps.every(isAnew) ? steps.map(({ line }) => line) : [];
  }
}

/** So many records from the top of a file decide. */
const LOOKED_AT = 400;
const LEAST_PAIRS = 5;

/**
 * Finds out whether a file holds its records twice, each directly after itself: a logger with two handlers, two shippers for
 * one file. Most of what is said must come an even number of times; what a program repeats comes any number of times.
 */
export class DoubledRecords {
  #records = 0;
  #last = '';
  /** Records that share a line are no copies of each other. */
  #line = 0;
  /** How often the last record has come in a row. */
  #times = 0;
  #even = 0;
  #odd = 0;

  see(event: Pick<LogEvent, 'raw' | 'timeMs' | 'line'>): void {
    if (this.#records >= LOOKED_AT || event.timeMs === undefined || event.line === this.#line) return;
    this.#records++;
    this.#line = event.line;
    const record = recordKey(event);
    if (record !== this.#last && this.#times > 0) {
      if (this.#times % 2 === 0) this.#even++;
      else this.#odd++;
      this.#times = 0;
    }
    this.#last = record;
    this.#times++;
  }

  get isDoubled(): boolean {
    return this.#even >= LEAST_PAIRS && this.#even > 2 * this.#odd;
  }
}

import { type LogEvent, recordKey } from '../../logs/event.ts';

/** Only a step back in time of more than this can mark the start of another log. */
const MIN_STEP_MS = 2_000;
/** This many records must confirm a step. A single old record is a late line. */
const CONFIRMING_RECORDS = 5;
/**
 * A step back starts another log if it lands within `ms` of the file's first time, or within `share` of the previous
 * log's span. The tolerance is wider for repeated steps, which themselves suggest several logs.
 */
const SINGLE_RESTART = { ms: 30_000, share: 0.1 };
const REPEATED_RESTART = { ms: 60_000, share: 0.5 };
/** A step back of up to this multiple of the latest single line's delay is a run of late lines. */
const LATE_LINE_FACTOR = 1.1;
/** A file with this many steps back is unordered, not concatenated. */
const MAX_STEPS = 64;

/** The most node labels that may recur after a step in a concatenated file. Several replicas may share one. */
const MAX_RECURRING = 1;

/** A step back in a file's times. */
interface Step {
  line: number;
  fromMs: number;
  toMs: number;
  /** The longest step forward that may cancel it: the result of `#leapBefore`, or one before the next step back. */
  forwardMs: number;
  /** Whether the records on both sides of it name the same node. */
  isSameNode: boolean;
}

/**
 * Detects concatenated logs, as `cat *.log` and `kubectl logs -l` write them: time restarts near the first
 * timestamp. A stepped clock differs in that it is corrected later, and a merged log in that the same nodes recur.
 */
export class ConcatenationDetector {
  readonly #steps: Step[] = [];
  /** For each node, the number of steps back before its first record. */
  readonly #streams = new Map<string, number>();
  readonly #recurring = new Set<string>();
  #firstMs: number | undefined;
  #lastMs = 0;
  /** The longest step forward so far, and the time at which it started. */
  #leap = { ms: 0, fromMs: 0 };
  #lastNode: string | undefined;
  /** The longest step back of a late line: a proxy writes a request when it ends, with the time when it began. */
  #lateMs = 0;
  #pending: { step: Step; records: number } | undefined;

  add({ timeMs, line, node, origin }: Pick<LogEvent, 'timeMs' | 'line' | 'node' | 'origin'>): void {
    if (timeMs === undefined || origin !== undefined) return;
    this.#firstMs ??= timeMs;
    const stepMs = timeMs - this.#lastMs;
    const isSameNode = node !== undefined && node === this.#lastNode;
    this.#lastMs = timeMs;
    this.#lastNode = node;
    if (this.#pending !== undefined) this.#confirmStep(timeMs);
    else if (node !== undefined) this.#trackNode(node);
    if (stepMs > MIN_STEP_MS) {
      if (stepMs > this.#leap.ms && timeMs !== this.#firstMs)
        this.#leap = { ms: stepMs, fromMs: timeMs - stepMs };
      const last = this.#steps.at(-1);
      if (last !== undefined && stepMs > last.forwardMs) last.forwardMs = stepMs;
    } else if (stepMs < -MIN_STEP_MS && this.#pending === undefined)
      this.#pending = {
        step: {
          line,
          fromMs: timeMs - stepMs,
          toMs: timeMs,
          forwardMs: this.#leapBefore(timeMs),
          isSameNode,
        },
        records: 0,
      };
  }

  /**
   * The longest earlier step forward if a step back to `timeMs` lands well after its start, or else 0. A clock that
   * jumped ahead returns to such a time, while another log would start earlier.
   */
  #leapBefore(timeMs: number): number {
    return timeMs > this.#leap.fromMs + MIN_STEP_MS ? this.#leap.ms : 0;
  }

  #trackNode(node: string): void {
    const steps = this.#streams.get(node);
    if (steps === undefined) this.#streams.set(node, this.#steps.length);
    else if (steps < this.#steps.length) this.#recurring.add(node);
  }

  #confirmStep(timeMs: number): void {
    const { step, records } = this.#pending ?? {};
    if (step === undefined || records === undefined) return;
    if (timeMs >= step.fromMs - MIN_STEP_MS / 2) {
      this.#pending = undefined;
      this.#lateMs = Math.max(this.#lateMs, step.fromMs - step.toMs);
    } else if (records + 1 < CONFIRMING_RECORDS) this.#pending = { step, records: records + 1 };
    else {
      this.#pending = undefined;
      if (this.#steps.length < MAX_STEPS) this.#steps.push(step);
    }
  }

  /** The lines at which another log starts. Empty for a single log. */
  lines(): number[] {
    if (this.#steps.length >= MAX_STEPS || this.#recurring.size > MAX_RECURRING) return [];
    const firstMs = this.#firstMs ?? 0;
    const isUndone = ({ fromMs, toMs, forwardMs }: Step): boolean => forwardMs >= (fromMs - toMs) * 0.9;
    const steps = this.#steps
      .filter(({ fromMs, toMs }) => fromMs - toMs > this.#lateMs * LATE_LINE_FACTOR)
      .filter((step) => !(step.isSameNode || this.#steps.length === 1) || !isUndone(step));
    const near = steps.length > 1 ? REPEATED_RESTART : SINGLE_RESTART;
    const restartsTime = ({ fromMs, toMs }: Step): boolean =>
      Math.abs(toMs - firstMs) <= Math.max(near.ms, (fromMs - firstMs) * near.share);
    return steps.every(restartsTime) ? steps.map(({ line }) => line) : [];
  }
}

/** Only this many records at the start of a file are examined. */
const SAMPLE_RECORDS = 400;
const MIN_PAIRS = 5;

/**
 * Detects a file in which each record appears twice in a row, as from a logger with two handlers or two shippers.
 * Most records must appear an even number of times; a program's own repeats have any count.
 */
export class DuplicateDetector {
  #records = 0;
  #last = '';
  /** The line of the last record. Records on the same line are not copies of each other. */
  #line = 0;
  /** The number of consecutive occurrences of the last record. */
  #repeats = 0;
  #even = 0;
  #odd = 0;

  add(event: Pick<LogEvent, 'raw' | 'timeMs' | 'line'>): void {
    if (this.#records >= SAMPLE_RECORDS || event.timeMs === undefined || event.line === this.#line) return;
    this.#records++;
    this.#line = event.line;
    const record = recordKey(event);
    if (record !== this.#last && this.#repeats > 0) {
      if (this.#repeats % 2 === 0) this.#even++;
      else this.#odd++;
      this.#repeats = 0;
    }
    this.#last = record;
    this.#repeats++;
  }

  get isDoubled(): boolean {
    return this.#even >= MIN_PAIRS && this.#even > 2 * this.#odd;
  }
}

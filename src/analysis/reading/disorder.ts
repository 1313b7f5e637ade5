import type { LogEvent } from '../../logs/event.ts';

/** Threads write slightly out of order, which times given to the second turn into steps of one second. */
const MIN_STEP_MS = 1_000;
/** An access log may date a request by its start, so a line is late by as long as its request took. */
const MIN_ACCESS_LOG_STEP_MS = 30_000;
/** A node's clock may be stepped a few times: up to this many steps back, beyond the first of each stream. */
const MAX_REPEATED_CLOCK_STEPS = 3;
/** More steps than that mean disorder where they are this share of the records, or this many. */
const MIN_SHARE = 0.01;
const MANY_STEPS = 32;
/** Buffered writers leave many records late by less than this. */
const JITTER_MS = 10_000;
const MIN_JITTER_STEPS = 10;
/** A step this many times larger than the jitter is a step of the clock. */
const OUTLIER_RATIO = 5;
const LARGEST_KEPT = MAX_REPEATED_CLOCK_STEPS + 2;
const MAX_STREAMS = 2_000;

export type TimedRecord = Pick<LogEvent, 'timeMs' | 'line' | 'origin'> &
  Partial<Pick<LogEvent, 'node' | 'program' | 'format'>>;

/** The records of one program on one node. Formats are kept apart, since they may use different time zones. */
interface Stream {
  origin: string | undefined;
  program: string | undefined;
  format: string | undefined;
  lastMs: number;
}

/** The steps of a file's streams in one direction of time. */
class Steps {
  count = 0;
  firstLine = 0;
  readonly #streams = new Set<Stream>();
  /** Largest first. */
  readonly #largest: number[] = [];

  add(stream: Stream, sizeMs: number, line: number): void {
    if (this.count++ === 0) this.firstLine = line;
    this.#streams.add(stream);
    if (sizeMs <= (this.#largest[LARGEST_KEPT - 1] ?? 0)) return;
    this.#largest.push(sizeMs);
    this.#largest.sort((a, b) => b - a).splice(LARGEST_KEPT);
  }

  /** Whether there are too many for steps of a clock, in a file of `records` records. */
  isDisorder(records: number): boolean {
    const repeated = this.count - this.#streams.size;
    if (repeated <= MAX_REPEATED_CLOCK_STEPS) return false;
    const [largest = 0] = this.#largest;
    const usual = this.#largest.at(-1) ?? 0;
    // Sorting away the jitter would erase the clock step too.
    if (this.count >= MIN_JITTER_STEPS && usual < JITTER_MS && largest >= usual * OUTLIER_RATIO) return false;
    return this.count >= records * MIN_SHARE || repeated >= MANY_STEPS;
  }
}

/**
 * Counts how often time steps back and forward within each stream of a file. Steps between streams do not count: a merged
 * log of nodes whose clocks differ is in order for each of them.
 */
export class StreamSteps {
  readonly back = new Steps();
  readonly forward = new Steps();
  readonly #byNode = new Map<string | undefined, Stream[]>();
  #streams = 0;

  see(record: TimedRecord, timeMs: number): void {
    const stream = this.#streamOf(record, timeMs);
    if (stream === undefined) return;
    const stepMs = timeMs - stream.lastMs;
    stream.lastMs = timeMs;
    const minMs = record.format === 'access-log' ? MIN_ACCESS_LOG_STEP_MS : MIN_STEP_MS;
    if (stepMs < -minMs) this.back.add(stream, -stepMs, record.line);
    else if (stepMs > minMs) this.forward.add(stream, stepMs, record.line);
  }

  #streamOf({ node, origin, program, format }: TimedRecord, timeMs: number): Stream | undefined {
    const streams = this.#byNode.get(node) ?? [];
    for (const stream of streams)
      if (stream.program === program && stream.format === format && stream.origin === origin) return stream;
    if (this.#streams++ < MAX_STREAMS) {
      streams.push({ origin, program, format, lastMs: timeMs });
      this.#byNode.set(node, streams);
    }
    return undefined;
  }
}

import { counted, plural } from '../../common/plural.ts';
import type { StrayTime } from '../event.ts';
import { StrayTimes, type TimedRecord } from './stray-times.ts';
import { isDstTransition } from './zones.ts';

/** A step must exceed this. Threads write slightly out of order, which whole-second times turn into steps of 1 s. */
const MIN_STEP_MS = 1_000;
/** The most steps back, beyond the first of each stream, that always count as steps of a clock and not as disorder. */
const MAX_REPEATED_CLOCK_STEPS = 3;
/** More steps than that mean disorder where they are this share of the records, or this many. */
const MIN_SHARE = 0.01;
const MANY_STEPS = 32;
/** Steps under this size are jitter, as buffered writers cause it. */
const JITTER_MS = 10_000;
const MIN_JITTER_STEPS = 10;
/** A step this many times larger than the jitter is a step of the clock. */
const OUTLIER_RATIO = 5;
const LARGEST_KEPT = MAX_REPEATED_CLOCK_STEPS + 2;
const MAX_STREAMS = 2_000;

/** The records of one node from one source file. */
interface Stream {
  origin: string | undefined;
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
class StreamSteps {
  readonly back = new Steps();
  readonly forward = new Steps();
  readonly #byNode = new Map<string | undefined, Stream[]>();
  #streams = 0;

  add(record: TimedRecord, timeMs: number): void {
    const stream = this.#streamOf(record, timeMs);
    if (stream === undefined) return;
    const stepMs = timeMs - stream.lastMs;
    stream.lastMs = timeMs;
    if (stepMs < -MIN_STEP_MS) this.back.add(stream, -stepMs, record.line);
    else if (stepMs > MIN_STEP_MS) this.forward.add(stream, stepMs, record.line);
  }

  #streamOf({ node, origin }: TimedRecord, timeMs: number): Stream | undefined {
    const streams = this.#byNode.get(node) ?? [];
    for (const stream of streams) if (stream.origin === origin) return stream;
    if (this.#streams++ < MAX_STREAMS) {
      streams.push({ origin, lastMs: timeMs });
      this.#byNode.set(node, streams);
    }
    return undefined;
  }
}

/** A record this far in the future has a wrong clock or time zone. */
const FUTURE_MS = 86_400_000;
/** The number of records that a file without times needs for a warning. With fewer it may not be a log. */
const MIN_UNTIMED = 3;

/** Tracks the timestamps of one file's records, to detect and warn of unusual order. */
export class TimeOrder {
  readonly #latestMs: number;
  readonly #strays: StrayTimes;
  readonly #steps = new StreamSteps();
  #first = Number.NEGATIVE_INFINITY;
  #last = Number.NEGATIVE_INFINITY;
  #timed = 0;
  #untimed = 0;
  #down = 0;
  #up = 0;
  #future = 0;
  #firstFuture = 0;
  #dstLine: number | undefined;
  #origin: string | undefined;

  /** @param writtenMs when the file was last modified */
  constructor(nowMs: number = Date.now(), writtenMs: number = nowMs) {
    this.#strays = new StrayTimes(Math.min(nowMs, writtenMs) + FUTURE_MS);
    this.#latestMs = nowMs + FUTURE_MS;
  }

  add(record: TimedRecord): void {
    const { timeMs, line, origin } = record;
    if (timeMs === undefined) {
      this.#untimed += 1;
      return;
    }
    this.#steps.add(record, timeMs);
    this.#strays.add(record, timeMs);
    if (this.#timed++ === 0) this.#first = timeMs;
    // Each source file within a combined file has its own order.
    if (origin !== this.#origin) this.#last = timeMs;
    this.#origin = origin;
    if (timeMs > this.#latestMs && this.#future++ === 0) this.#firstFuture = line;
    if (isDstTransition(this.#last, timeMs)) this.#dstLine ??= line;
    else if (timeMs < this.#last) this.#down += 1;
    else if (timeMs > this.#last && this.#timed > 1) this.#up += 1;
    this.#last = timeMs;
  }

  /** The records with stray times. Call it after the last record. */
  findStrays(): StrayTime[] {
    return this.#strays.find();
  }

  /** Whether the file is ordered newest first. Threads and clock steps cause fewer steps back than forward. */
  get #isNewestFirst(): boolean {
    return this.#down > this.#up && this.#last < this.#first && !this.#steps.forward.isDisorder(this.#timed);
  }

  /** The first line at which a node's time steps back, unless the file is newest first. */
  get firstStepBack(): number | undefined {
    return this.#steps.back.count === 0 || this.#isNewestFirst ? undefined : this.#steps.back.firstLine;
  }

  /** Whether the records of its nodes are in neither ascending nor descending time order. */
  get #isUnordered(): boolean {
    return !this.#isNewestFirst && this.#steps.back.isDisorder(this.#timed);
  }

  /** Warns of missing and doubtful times. Each warning starts with the file's name. */
  timeWarnings(name: string): string[] {
    const found: string[] = [];
    if (this.#timed === 0 && this.#untimed >= MIN_UNTIMED) {
      found.push(
        `${name}: no record has a timestamp; file order is kept, but the records cannot be ordered against other files. Provide logs with timestamps if available.`,
      );
    }
    if (this.#future > 0) {
      found.push(
        `${name}: ${records(this.#future)} in the future, starting at line ${this.#firstFuture}: a clock, the year or "timezone" is wrong; set "until" to exclude ${plural(this.#future, 'it', 'them')}.`,
      );
    }
    if (this.#dstLine !== undefined && !this.#isUnordered) {
      found.push(
        `${name}: times jump by an hour at line ${this.#dstLine}, as local times do at a daylight saving change; findings within an hour of it may be artifacts. Set "timezone" (such as Europe/Berlin).`,
      );
    }
    return found;
  }
}

function records(count: number): string {
  return counted(count, 'record is', 'records are');
}

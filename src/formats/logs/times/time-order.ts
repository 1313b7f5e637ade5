/**
 * Checks the order of the timestamps in a log file, and warns of missing times, future times and daylight
 * saving changes. A stream is the records of one node in one source file. A step back is a time earlier than
 * the previous one of its stream. A stray time is a single timestamp far from its neighbors
 * (`stray-times.ts`).
 */
import { counted, plural } from '#common/plural';
import type { StrayTime } from '../event.ts';
import { StrayTimes, type TimedRecord } from './stray-times.ts';
import { isDstTransition } from './zones.ts';

/**
 * A step back must exceed this. Threads write slightly out of order, which whole-second times turn into steps
 * of 1 s.
 */
const MIN_STEP_MS = 1_000;
/** The most steps back, beyond the first of each stream, that count as steps of a clock. With more, the file is in no order. */
const MAX_CLOCK_STEPS = 3;
/** A file is newest first if its time falls this many times more often than it rises. */
const DOWN_PER_UP = 4;
const MAX_STREAMS = 2_000;
/** A record this far in the future has a wrong clock or time zone. */
const FUTURE_MS = 86_400_000;
/** The number of records that a file without times needs for a warning. With fewer it may not be a log. */
const MIN_UNTIMED = 3;

/** Tracks the timestamps of one file's records, to detect and warn of unusual order. */
export class TimeOrder {
  readonly #latestMs: number;
  readonly #strays: StrayTimes;
  /** The last time of each node in each source file. A merged log of nodes whose clocks differ is in order for each. */
  readonly #lastOfStreams = new Map<string | undefined, Map<string | undefined, number>>();
  #streams = 0;
  #stepsBack = 0;
  #firstStepBack: number | undefined;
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
    this.#noteStep(record, timeMs);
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

  #noteStep({ node, origin, line }: TimedRecord, timeMs: number): void {
    const lastOfNodes = this.#lastOfStreams.get(origin) ?? new Map<string | undefined, number>();
    const lastMs = lastOfNodes.get(node);
    if (lastMs === undefined && this.#streams++ >= MAX_STREAMS) return;
    this.#lastOfStreams.set(origin, lastOfNodes.set(node, timeMs));
    if (lastMs !== undefined && timeMs < lastMs - MIN_STEP_MS && this.#stepsBack++ === 0)
      this.#firstStepBack = line;
  }

  /** The records with stray times. Call it after the last record. */
  findStrays(): StrayTime[] {
    return this.#strays.find();
  }

  /** The first line at which a node's time steps back, unless the file is newest first. */
  get firstStepBack(): number | undefined {
    const isNewestFirst = this.#down > this.#up * DOWN_PER_UP && this.#last < this.#first;
    return isNewestFirst ? undefined : this.#firstStepBack;
  }

  /** Whether there are several records, and none has a time. */
  get isUntimed(): boolean {
    return this.#timed === 0 && this.#untimed >= MIN_UNTIMED;
  }

  /** Warns of missing and doubtful times. Each warning starts with the file's name. */
  timeWarnings(name: string): string[] {
    const found: string[] = [];
    if (this.isUntimed) {
      found.push(
        `${name}: no record has a timestamp; file order is kept, but the records cannot be ordered against other files. Provide logs with timestamps if available.`,
      );
    }
    if (this.#future > 0) {
      found.push(
        `${name}: ${records(this.#future)} in the future, starting at line ${this.#firstFuture}: a clock, the year or "timezone" is wrong; set "until" to exclude ${plural(this.#future, 'it', 'them')}.`,
      );
    }
    if (this.#dstLine !== undefined && this.#stepsBack <= MAX_CLOCK_STEPS + this.#streams) {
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

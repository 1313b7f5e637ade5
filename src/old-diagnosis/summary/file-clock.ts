import { lengthOf, type Period } from '../../common/interval.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { FileTiming, LogEvent } from '../../logs/event.ts';
import { hasMessageOnNextLine } from '../../logs/formats/records/open-record.ts';
import { HeldRecord } from '../../logs/lazy-event.ts';
import { isPlausibleTime } from '../../logs/times/calendar.ts';
import { STRAY_RATIO } from '../../logs/times/stray-times.ts';
import { isDstTransition } from '../../logs/times/zones.ts';
import { type Excerpt, excerptOf, firstAndLast } from '../read/excerpt.ts';
import type { FactBase } from '../read/fact.ts';

/** An interval without records. `after` is undefined if no record follows. */
export interface Gap extends Period {
  before: Excerpt | undefined;
  after: Excerpt | undefined;
}

/** A clock step that the following records confirm. It is negative if the clock was set back. */
export interface ClockJump {
  jumpMs: number;
  before: Excerpt;
  after: Excerpt;
}

const MAX_GAPS = 64;
const MAX_JUMPS = 64;
/** Shorter gaps are not stored. */
const MIN_GAP_MS = 400;
/** The smallest backward step that counts. Concurrent threads can write records out of order by less. */
const MIN_JUMP_MS = 1000;
/** The number of records that must follow the new time. A single old timestamp is only a late line. */
const CONFIRMING_RECORDS = 5;
const CONFIRMING_RECORDS_AT_END = 3;

interface LastRecord {
  timeMs: number;
  line: number;
  readonly raw: HeldRecord;
  /** Set if the record's first line is only a header. */
  message: Excerpt | undefined;
  format: string;
}

/** A backward step that later records have not confirmed yet. */
interface PendingJump {
  fromMs: number;
  toMs: number;
  before: Excerpt;
  after: Excerpt;
  records: number;
}

/** Tracks the timestamps of one file as it is read, and keeps its longest gaps and its clock steps. */
export class FileClock {
  readonly file: string;
  first: Excerpt | undefined;
  readonly #gaps: Gap[] = [];
  readonly #jumps: ClockJump[] = [];
  records = 0;
  #minMs = Number.POSITIVE_INFINITY;
  maxMs = Number.NEGATIVE_INFINITY;
  readonly #last: LastRecord = { timeMs: 0, line: 0, raw: new HeldRecord(), message: undefined, format: '' };
  /** The time of the record before the last. */
  #previousMs = 0;
  #minGapMs = MIN_GAP_MS;
  #pending: PendingJump | undefined;
  #otherFormatRecords = 0;
  #fileTiming: FileTiming | undefined;
  /** Records were omitted since the last one, so the time up to the next is not a gap. */
  isInterrupted = false;
  #hasSpans = false;

  constructor(file: string) {
    this.file = file;
  }

  add(event: LogEvent): void {
    const timeMs = event.timeMs;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    const { isInterrupted } = this;
    this.isInterrupted = false;
    this.records++;
    if (timeMs < this.#minMs) this.#minMs = timeMs;
    if (timeMs > this.maxMs) this.maxMs = timeMs;
    if (this.first === undefined) {
      this.first = excerptOf(this.file, event);
      this.#fileTiming = event.fileTiming;
      this.#setLast(timeMs, event);
      return;
    }
    if (this.#pending !== undefined) this.#checkPendingJump(timeMs);
    const step = timeMs - this.#last.timeMs;
    if (isDstTransition(this.#last.timeMs, timeMs)) {
      this.#setLast(timeMs, event);
      return;
    }
    if (step < 0) {
      if (step <= -MIN_JUMP_MS) this.#stepBack(timeMs, event);
      return;
    }
    if (step >= this.#minGapMs && !isInterrupted && this.#pending === undefined) this.#addGap(timeMs, event);
    this.#setLast(timeMs, event);
  }

  addOmitted({ count }: Bucket): void {
    this.records += count;
  }

  /** The last line with a timestamp. */
  get last(): Excerpt | undefined {
    return this.first === undefined ? undefined : this.#lastExcerpt();
  }

  /** The end of the silence before this file: its earliest record, minus any time before it that no file covers. */
  get minMs(): number {
    return this.#minMs - (this.#fileTiming?.uncoveredBeforeMs ?? 0);
  }

  /** Whether the file was read out of order or holds spans. The reader may know the former only at the file's end. */
  get #isUnordered(): boolean {
    return this.#hasSpans || this.#fileTiming?.isUnordered === true;
  }

  /** The longest gaps. Empty if the file was read out of order. */
  get gaps(): readonly Gap[] {
    return this.#isUnordered ? [] : this.#gaps;
  }

  /** The confirmed backward steps, including one at the end of the file. Empty if the file was read out of order. */
  confirmedJumps(): ClockJump[] {
    if (this.#isUnordered) return [];
    const pending = this.#pending;
    if (pending === undefined || pending.records < CONFIRMING_RECORDS_AT_END) return this.#jumps;
    return [
      ...this.#jumps,
      { jumpMs: pending.toMs - pending.fromMs, before: pending.before, after: pending.after },
    ];
  }

  #lastExcerpt(): Excerpt {
    const { line, timeMs, raw, message } = this.#last;
    return message ?? excerptOf(this.file, raw.at(line, timeMs));
  }

  #setLast(timeMs: number, event: LogEvent): void {
    const last = this.#last;
    this.#previousMs = last.timeMs;
    last.timeMs = timeMs;
    last.line = event.line;
    last.raw.hold(event);
    last.message = hasMessageOnNextLine(event) ? excerptOf(this.file, event) : undefined;
    last.format = event.format;
    this.#otherFormatRecords = 0;
  }

  /**
   * Handles a timestamp well before the last. A record in another format may use another time zone. Otherwise the
   * clock may have been set back.
   */
  #stepBack(timeMs: number, event: LogEvent): void {
    const last = this.#last;
    // A span is dated by its start and stored with its trace, so the order of spans says nothing about a clock.
    this.#hasSpans ||= event.fields?.operationName !== undefined && event.fields.spanID !== undefined;
    if (event.format !== last.format) {
      this.#otherFormatRecords++;
      if (this.#otherFormatRecords >= CONFIRMING_RECORDS) this.#setLast(timeMs, event);
      return;
    }
    // A single record that is ahead of both its neighbors is neither a step nor the end of a gap.
    const apartMs = this.records === 2 ? 0 : Math.abs(timeMs - this.#previousMs);
    if (this.#pending === undefined && apartMs * STRAY_RATIO < last.timeMs - timeMs) {
      const gap = this.#gaps.findIndex(({ endMs }) => endMs === last.timeMs);
      if (gap >= 0) this.#gaps.splice(gap, 1);
      this.#setLast(timeMs, event);
      return;
    }
    const before = this.#lastExcerpt();
    const after = excerptOf(this.file, event);
    if (this.#pending === undefined) {
      this.#pending = { fromMs: last.timeMs, toMs: timeMs, before, after, records: 1 };
      this.#setLast(timeMs, event);
    }
  }

  /** Checks whether the next record confirms the pending step or shows that it was only a late line. */
  #checkPendingJump(timeMs: number): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    const jumpMs = pending.toMs - pending.fromMs;
    const step = timeMs - this.#last.timeMs;
    if (step >= -jumpMs / 2 && timeMs >= pending.fromMs + jumpMs / 4) {
      this.#pending = undefined;
      this.#last.timeMs = pending.fromMs;
      return;
    }
    pending.records++;
    if (pending.records >= CONFIRMING_RECORDS) {
      if (this.#jumps.length < MAX_JUMPS)
        this.#jumps.push({ jumpMs, before: pending.before, after: pending.after });
      this.#pending = undefined;
    }
  }

  #addGap(timeMs: number, event: LogEvent): void {
    const last = this.#last;
    const gap: Gap = {
      startMs: last.timeMs,
      endMs: timeMs,
      before: this.#lastExcerpt(),
      after: excerptOf(this.file, event),
    };
    if (this.#gaps.length < MAX_GAPS) {
      this.#gaps.push(gap);
      return;
    }
    let shortest = 0;
    let shortestMs = Number.POSITIVE_INFINITY;
    let secondMs = Number.POSITIVE_INFINITY;
    for (let i = 0; i < this.#gaps.length; i++) {
      const kept = this.#gaps[i];
      if (kept === undefined) continue;
      const ms = lengthOf(kept);
      if (ms < shortestMs) {
        secondMs = shortestMs;
        shortestMs = ms;
        shortest = i;
      } else if (ms < secondMs) secondMs = ms;
    }
    if (timeMs - last.timeMs > shortestMs) this.#gaps[shortest] = gap;
    this.#minGapMs = Math.min(secondMs, Math.max(shortestMs, timeMs - last.timeMs));
  }
}

/** A stream's clock stepped back. `startMs` is the time before the step, `endMs` the earlier time after it. */
export interface TimeBackwardsFact extends FactBase {
  kind: 'time-backwards';
  /** Negative. */
  jumpMs: number;
}

/** A stream's clock stepped forward by about as much as it stepped back at another time. */
export interface TimeForwardsFact extends FactBase {
  kind: 'time-forwards';
  jumpMs: number;
}

/** The clock steps of a stream, and the gaps that are forward steps and not silences. */
export interface ClockSteps {
  facts: (TimeBackwardsFact | TimeForwardsFact)[];
  forward: ReadonlySet<Gap>;
}

/** A step may come with a restart, so the gap can be this much longer than the step that it undoes. */
const RESTART_MS = 30_000;

/**
 * Pairs each backward step with a gap, earlier or later in the file, that moves the clock forward by the same
 * amount.
 */
export function findClockSteps(stream: string, clocks: readonly FileClock[]): ClockSteps {
  const facts: ClockSteps['facts'] = [];
  const forward = new Set<Gap>();
  for (const clock of clocks) {
    for (const jump of clock.confirmedJumps()) {
      facts.push({
        kind: 'time-backwards',
        stream,
        startMs: jump.before.timeMs ?? 0,
        endMs: jump.after.timeMs ?? 0,
        jumpMs: jump.jumpMs,
        excerpts: [jump.before, jump.after],
        contrasts: firstAndLast([jump.before, jump.after], stream),
      });
      const gap = findUndoingGap(jump, clock.gaps, forward);
      if (gap?.before === undefined || gap.after === undefined) continue;
      forward.add(gap);
      facts.push({
        kind: 'time-forwards',
        stream,
        startMs: gap.startMs,
        endMs: gap.endMs,
        jumpMs: lengthOf(gap),
        excerpts: [gap.before, gap.after],
        contrasts: firstAndLast([gap.before, gap.after], stream),
      });
    }
  }
  return { facts, forward };
}

/** Finds a gap about as long as a backward step: the next one after the step, or else the last before it. */
function findUndoingGap(jump: ClockJump, gaps: readonly Gap[], taken: ReadonlySet<Gap>): Gap | undefined {
  const size = -jump.jumpMs;
  let best: Gap | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const gap of gaps) {
    const ms = lengthOf(gap);
    if (taken.has(gap) || gap.before === undefined || ms < size * 0.9 || ms > size * 1.2 + RESTART_MS)
      continue;
    if (ms > size * 3) continue;
    const lines = gap.before.line - jump.after.line;
    const distance = lines >= 0 ? lines : 1e9 - lines;
    if (distance < bestDistance) {
      best = gap;
      bestDistance = distance;
    }
  }
  return best;
}

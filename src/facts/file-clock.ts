import type { FileTiming, LogEvent } from '../logs/event.ts';
import { LazyLine } from '../logs/fast-path.ts';
import { hasMessageOnNextLine } from '../logs/formats/records/open-record.ts';
import { isDstTransition } from '../logs/times/zones.ts';
import { type Excerpt, excerptOf, firstAndLast, makeExcerpt } from './excerpt.ts';
import type { TimeBackwardsFact, TimeForwardsFact } from './fact.ts';
import { isPlausibleTime } from './time-bins.ts';

/** A stretch in which a file's stream wrote nothing; `after` is undefined while it lasts. */
export interface Gap {
  fromMs: number;
  toMs: number;
  before: Excerpt | undefined;
  after: Excerpt | undefined;
}

/** A step of the clock that the following records keep to. Negative: put back. */
export interface ClockJump {
  jumpMs: number;
  before: Excerpt;
  after: Excerpt;
}

const MAX_GAPS = 64;
const MAX_JUMPS = 64;
/** Shorter gaps are never worth keeping. */
const MIN_GAP_MS = 400;
/** Records of several threads may be written out of order by less than this. */
const MIN_JUMP_MS = 1000;
/** So many records must keep to the new time; a single old one is a late line. */
const CONFIRMING_RECORDS = 5;
const CONFIRMING_RECORDS_AT_END = 3;

interface LastRecord {
  timeMs: number;
  line: number;
  readonly raw: LazyLine;
  /** Where its first line is only a header. */
  message: Excerpt | undefined;
  format: string;
}

/** A step back that is not yet confirmed by the records after it. */
interface PendingJump {
  fromMs: number;
  toMs: number;
  before: Excerpt;
  after: Excerpt;
  records: number;
}

/** The order of time in one file (or one chunk of it): its longest gaps and the steps of its clock, as records stream by. */
export class FileClock {
  readonly file: string;
  first: Excerpt | undefined;
  readonly #gaps: Gap[] = [];
  readonly #jumps: ClockJump[] = [];
  records = 0;
  #minMs = Number.POSITIVE_INFINITY;
  maxMs = Number.NEGATIVE_INFINITY;
  /** Time spent in gaps of 2^i to 2^(i+1) ms, for the usual gap. */
  readonly timeInGaps = new Float64Array(40);
  readonly #last: LastRecord = { timeMs: 0, line: 0, raw: new LazyLine(), message: undefined, format: '' };
  #minGapMs = MIN_GAP_MS;
  #pending: PendingJump | undefined;
  #otherFormatRecords = 0;
  #fileTiming: FileTiming | undefined;

  constructor(file: string) {
    this.file = file;
  }

  add(event: LogEvent): void {
    const timeMs = event.timeMs;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    this.records++;
    if (timeMs < this.#minMs) this.#minMs = timeMs;
    if (timeMs > this.maxMs) this.maxMs = timeMs;
    if (this.first === undefined) {
      this.first = excerptOf(this.file, event);
      this.#fileTiming = event.fileTiming;
      this.#remember(timeMs, event);
      return;
    }
    if (this.#pending !== undefined) this.#checkPendingJump(timeMs);
    const step = timeMs - this.#last.timeMs;
    if (isDstTransition(this.#last.timeMs, timeMs)) {
      this.#remember(timeMs, event);
      return;
    }
    if (step < 0) {
      if (step <= -MIN_JUMP_MS) this.#stepBack(timeMs, event);
      return;
    }
    if (step > 0) {
      const power = 31 - Math.clz32(Math.min(step, 0x7fffffff));
      if (power >= 0) this.timeInGaps[power] = (this.timeInGaps[power] ?? 0) + step;
      if (step >= this.#minGapMs && this.#pending === undefined) this.#addGap(timeMs, event);
    }
    this.#remember(timeMs, event);
  }

  /** The last line that carries a time. */
  get last(): Excerpt | undefined {
    return this.first === undefined ? undefined : this.#lastExcerpt();
  }

  /** Where the silence before the strand ends: at its earliest record, less the time before its file that no file covers. */
  get minMs(): number {
    return this.#minMs - (this.#fileTiming?.uncoveredBeforeMs ?? 0);
  }

  /** The longest gaps; none in a file that was read out of order. */
  get gaps(): readonly Gap[] {
    return this.#fileTiming?.isUnordered === true ? [] : this.#gaps;
  }

  /** All confirmed steps back, the one at the end of the file included; none in a file that was read out of order. */
  confirmedJumps(): ClockJump[] {
    if (this.#fileTiming?.isUnordered === true) return [];
    const pending = this.#pending;
    if (pending === undefined || pending.records < CONFIRMING_RECORDS_AT_END) return this.#jumps;
    return [
      ...this.#jumps,
      { jumpMs: pending.toMs - pending.fromMs, before: pending.before, after: pending.after },
    ];
  }

  #lastExcerpt(): Excerpt {
    const { line, timeMs, raw, message } = this.#last;
    return makeExcerpt(this.file, message?.line ?? line, timeMs, message?.text ?? raw.text);
  }

  #remember(timeMs: number, event: LogEvent): void {
    const last = this.#last;
    last.timeMs = timeMs;
    last.line = event.line;
    last.raw.hold(event);
    last.message = hasMessageOnNextLine(event) ? excerptOf(this.file, event) : undefined;
    last.format = event.format;
    this.#otherFormatRecords = 0;
  }

  /** A time well before the last: a record of another format may count in another zone; else the clock was put back. */
  #stepBack(timeMs: number, event: LogEvent): void {
    const last = this.#last;
    if (event.format !== last.format) {
      this.#otherFormatRecords++;
      if (this.#otherFormatRecords >= CONFIRMING_RECORDS) this.#remember(timeMs, event);
      return;
    }
    const before = this.#lastExcerpt();
    const after = excerptOf(this.file, event);
    if (this.#pending === undefined) {
      this.#pending = { fromMs: last.timeMs, toMs: timeMs, before, after, records: 1 };
      this.#remember(timeMs, event);
    }
  }

  /** Looks whether a further record keeps to the new time, or the step back was a late line. */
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
      fromMs: last.timeMs,
      toMs: timeMs,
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
      const ms = kept.toMs - kept.fromMs;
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

/** Steps of a stream's clock, and the gaps that are no silence but the clock's other step. */
export interface ClockSteps {
  facts: (TimeBackwardsFact | TimeForwardsFact)[];
  /** Gaps explained by a step forward. */
  forward: ReadonlySet<Gap>;
}

/** A restart may come with the step; so much longer may the gap be than the step it undoes. */
const RESTART_MS = 30_000;

/** Pairs each step back with the gap, before or after it in the file, that puts the clock forward by as much. */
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
        startMs: gap.fromMs,
        endMs: gap.toMs,
        jumpMs: gap.toMs - gap.fromMs,
        excerpts: [gap.before, gap.after],
        contrasts: firstAndLast([gap.before, gap.after], stream),
      });
    }
  }
  return { facts, forward };
}

/** The gap that undoes a step back: as long or a little longer; the next one after it, else the last one before it. */
function findUndoingGap(jump: ClockJump, gaps: readonly Gap[], taken: ReadonlySet<Gap>): Gap | undefined {
  const size = -jump.jumpMs;
  let best: Gap | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const gap of gaps) {
    const ms = gap.toMs - gap.fromMs;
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

import type { LogEvent } from '../../logs/event.ts';
import { type FormatContext } from '../../logs/formats/format.ts';
import { digitsEnd, isDigit, isLetter, trimEnd } from '../../logs/formats/text/chars.ts';
import type { GlimpsedEvent, LineHead } from '../../logs/glimpsed-event.ts';
import { Literal, viewOf } from '../../logs/literal.ts';
import { ClockFace } from '../../logs/times/clock-face.ts';
import { codeAt } from '../../logs/times/code-at.ts';
import type { TimestampParser } from '../../logs/times/timestamp-parser.ts';

/** What a glimpse at a line tells. */
export type Glimpse = Pick<LogEvent, 'timeMs' | 'node' | 'pid'>;

/** The heads of a file and their clocks, by how they are written: thousands of shapes share some dozens. */
export interface KnownHeads {
  heads: Map<string, TextHead>;
  clocks: Map<string, ClockFace>;
}

/** A head that reaches further into the line is none. */
const MAX_HEAD = 200;
const MAX_HEADS = 4_096;
const MAX_PID_DIGITS = 10;

/** The head of a plain line: time and process may differ from line to line, all else of it may not. */
export class TextHead implements LineHead {
  readonly #before: Literal;
  readonly #clock: ClockFace;
  /** Between time and process, or up to the head's end. */
  readonly #middle: Literal;
  /** Behind the process; undefined where none is named. */
  readonly #tail: Literal | undefined;
  readonly #node: string | undefined;
  /** Spaces before the message; -1 where it is no plain end of the line. */
  readonly #spaces: number;

  private constructor(
    clock: ClockFace,
    before: string,
    middle: string,
    tail: string | undefined,
    node: string | undefined,
    spaces: number,
  ) {
    this.#spaces = spaces;
    this.#clock = clock;
    this.#before = new Literal(before);
    this.#middle = new Literal(middle);
    this.#tail = tail === undefined ? undefined : new Literal(tail);
    this.#node = node;
  }

  /** The head of a line that was read wholly; undefined where it does not say what the record says. */
  static of(event: LogEvent, { time }: FormatContext, known: KnownHeads): TextHead | undefined {
    const { raw, node, pid } = event;
    const start = startOfTime(event, time);
    if (start === undefined) return undefined;
    const timeEnd = time.end;
    const pidStart = pid === undefined ? timeEnd : startOfNumber(raw, pid, timeEnd);
    const pidEnd = pid === undefined ? timeEnd : digitsEnd(raw, pidStart);
    const nodeEnd = node === undefined ? pidEnd : raw.indexOf(node) + node.length + 1;
    // What follows the time and the node tells that they end there: `web-1` begins as `web-12` does.
    const end = Math.max(pidEnd, nodeEnd, timeEnd + 1);
    if (pidStart < 0 || (node !== undefined && !raw.includes(node)) || end > MAX_HEAD) return undefined;
    const written = raw.slice(start, timeEnd).replace(/\d/g, '0');
    const clock = known.clocks.get(written) ?? ClockFace.of(raw, start, time);
    if (clock === undefined) return undefined;
    if (known.clocks.size < MAX_HEADS) known.clocks.set(written, clock);
    const before = raw.slice(0, start);
    const middle = raw.slice(timeEnd, pid === undefined ? end : pidStart);
    const tail = pid === undefined ? undefined : raw.slice(pidEnd, end);
    const spaces = spacesBeforeMessage(event);
    const key = JSON.stringify([written, before, middle, tail, node, spaces]);
    const head = known.heads.get(key) ?? new TextHead(clock, before, middle, tail, node, spaces);
    if (known.heads.size < MAX_HEADS) known.heads.set(key, head);
    return head;
  }

  /** Reads another line of the shape, from `start` on; false, and nothing said, where that line is built otherwise. */
  read(bytes: Buffer, start: number, { time }: FormatContext, into: Glimpse): boolean {
    const before = this.#before;
    const timeAt = start + before.length;
    if (!standsAt(before, bytes, start)) return false;
    const middleAt = timeAt + this.#clock.length;
    if (!standsAt(this.#middle, bytes, middleAt)) return false;
    const timeMs = this.#clock.read(bytes, timeAt, time);
    if (Number.isNaN(timeMs)) return false;
    let pid: number | undefined;
    if (this.#tail !== undefined) {
      const from = middleAt + this.#middle.length;
      let at = from;
      pid = 0;
      for (let c = bytes[at] ?? 0; isDigit(c); c = bytes[++at] ?? 0) pid = pid * 10 + c - 48;
      if (at === from || at - from > MAX_PID_DIGITS || !standsAt(this.#tail, bytes, at)) return false;
    }
    into.timeMs = timeMs;
    into.node = this.#node;
    into.pid = pid;
    return true;
  }

  /** Whether the message of each line can be told, and there are no fields. */
  get tellsMessage(): boolean {
    return this.#spaces > 0;
  }

  messageOf({ raw }: GlimpsedEvent): string {
    let at = 0;
    for (let i = 0; i < this.#spaces; i++) at = raw.indexOf(' ', at) + 1;
    return trimEnd(raw.slice(at));
  }
}

/** How many spaces stand before the message; -1 where it does not follow one, where it is not all of the rest, or where fields were read. */
function spacesBeforeMessage({ raw, message, fields }: LogEvent): number {
  const text = trimEnd(raw);
  const start = text.length - message.length;
  // A list of values counts as one in a shape, however many spaces are in it.
  const head = raw.slice(0, start);
  if (fields !== undefined || !text.endsWith(message) || !head.endsWith(' ') || head.includes(', '))
    return -1;
  return head.split(' ').length - 1;
}

function standsAt(part: Literal, bytes: Buffer, at: number): boolean {
  if (part.length === 0) return true;
  return at + part.length <= bytes.length && part.standsAt(viewOf(bytes), at);
}

/** Where a line's time begins, `time.end` being its end. What else looks like a time leaves no trace in the parser. */
function startOfTime({ raw, timeMs }: LogEvent, time: TimestampParser): number | undefined {
  const { sawZoneless, sawYearless, sawDateless } = time;
  const last = Math.min(raw.length, MAX_HEAD);
  let inWord = false;
  for (let at = 0; at < last; at++) {
    const c = codeAt(raw, at);
    const isWord = isDigit(c) || isLetter(c);
    if (isWord && !inWord && time.readAt(raw, at)) {
      if (time.ms === timeMs && time.sawDateless === sawDateless) return at;
      Object.assign(time, { sawZoneless, sawYearless, sawDateless });
    }
    inWord = isWord;
  }
  return undefined;
}

/** Where a number stands by itself, or -1. */
function startOfNumber(text: string, value: number, from: number): number {
  const digits = String(value);
  for (let at = text.indexOf(digits, from); at >= 0; at = text.indexOf(digits, at + 1)) {
    if (!isDigit(codeAt(text, at - 1)) && digitsEnd(text, at) === at + digits.length) return at;
  }
  return -1;
}

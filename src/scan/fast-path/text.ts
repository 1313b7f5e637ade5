import type { LogEvent } from '../../logs/event.ts';
import type { FastPathParser } from '../../logs/fast-path.ts';
import { LazyEvent, type LineHead } from '../../logs/fast-path.ts';
import type { FormatContext } from '../../logs/formats/format.ts';
import { roleOfKey } from '../../logs/formats/json/keys.ts';
import { hasContinuationRules } from '../../logs/formats/records/open-record.ts';
import { digitsEnd, isDigit, isLetter, trimEnd } from '../../logs/formats/text/chars.ts';
import { Literal, viewOf } from '../../logs/text-search.ts';
import { codeAt } from '../../logs/times/code-at.ts';
import { TimestampLayout } from '../../logs/times/timestamp-layout.ts';
import type { TimestampParser } from '../../logs/times/timestamp-parser.ts';
import { type KeptTokens, shapeOfBytes } from '../../templates/shape.ts';
import { ShapeTable } from '../record-shape.ts';

/** A head is relied on once it told of so many records what reading them wholly did. */
const SURE = 4;
/** A shape whose head told otherwise so often is always read wholly. */
const MAX_FAILURES = 4;
const MAX_SHAPES = 100_000;
/** The heads of a shape are tried in turn. */
const MAX_STREAMS = 16;
/** Times less far apart are one; a fraction may be added up in another order. */
const SAME_MS = 0.01;

/** What is known of the lines of one shape by one stream: `web-1` and `web-2` write the same shapes. */
interface Known<K> {
  node: string | undefined;
  /** The same of the next stream. */
  next: Known<K> | undefined;
  kind: K;
  level: LogEvent['level'];
  format: string;
  program: string | undefined;
  head: TextHead | undefined;
  /** Records in a row of which the head told the truth. */
  right: number;
  wrong: number;
}

/**
 * Spares the work on plain lines of a long log that are like thousands before them. A line is known again by its shape; its
 * time, stream and process are read off its bytes where its like had them, and the rest only if something asks for it. A line
 * that is built otherwise is read wholly.
 */
export class TextGlimpses<K> implements FastPathParser {
  readonly #kept: KeptTokens;
  readonly #isEnough: (kind: K, node: string | undefined) => boolean;
  readonly #byShape = new ShapeTable<Known<K>>();
  #count = 0;
  readonly #heads: KnownHeads = { heads: new Map(), clocks: new Map() };
  /** Shapes of the latest two lines, by the lowest bit of the line's number: a record is handed on once the next begins. */
  readonly #shapes = new Float64Array(2);
  readonly #lines = [0, 0];
  readonly #seen: Glimpse = { timeMs: undefined, node: undefined, pid: undefined };
  readonly #probe: Glimpse = { timeMs: undefined, node: undefined, pid: undefined };
  #context: FormatContext | undefined;
  /** What `knows` found last, and where; what `read` gave last. */
  #found: Known<K> | undefined;
  readonly #at: Pick<LazyEvent, 'bytes' | 'start' | 'end' | 'line'> = {
    bytes: Buffer.alloc(0),
    start: 0,
    end: 0,
    line: 0,
  };
  readonly #event = new LazyEvent();
  #given: K | undefined;
  /** Line of the record that was learned last: several that share a line are never glimpsed at. */
  #learned = 0;

  /** `isEnough`: whether of the next record of a kind by that stream neither message nor fields are of interest. */
  constructor(kept: KeptTokens, isEnough: (kind: K, node: string | undefined) => boolean) {
    this.#kept = kept;
    this.#isEnough = isEnough;
  }

  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    const shape = shapeOfBytes(bytes, start, end, this.#kept);
    this.#shapes[line & 1] = shape;
    this.#lines[line & 1] = line;
    this.#context = context;
    let known = this.#byShape.get(shape);
    while (known && !(known.right >= SURE && known.head?.read(bytes, start, context, this.#seen)))
      known = known.next;
    if (known === undefined) return false;
    this.#found = known;
    const at = this.#at;
    at.bytes = bytes;
    at.start = start;
    at.end = end;
    at.line = line;
    return true;
  }

  read(): LazyEvent | undefined {
    const known = this.#found;
    const { timeMs, node, pid } = this.#seen;
    const head = known?.head;
    if (known === undefined || head === undefined) return undefined;
    if (!head.tellsMessage && !this.#isEnough(known.kind, node)) return undefined;
    const event = this.#event;
    const { bytes, start, end, line } = this.#at;
    event.moveTo(bytes, start, end, line);
    event.timeMs = timeMs;
    event.node = node;
    event.pid = pid;
    event.level = known.level;
    event.format = known.format;
    event.program = known.program;
    event.head = head;
    this.#given = known.kind;
    return event;
  }

  releaseBuffer(): void {
    this.#event.releaseBuffer();
  }

  /** The kind of a record that was glimpsed at; undefined for one that was read wholly. */
  kindOf(event: LogEvent): K | undefined {
    return event === this.#event ? this.#given : undefined;
  }

  /** Shape of a line, where it is one of the latest two and was asked about. */
  shapeOfLine(line: number): number | undefined {
    return this.#lines[line & 1] === line ? this.#shapes[line & 1] : undefined;
  }

  /** Takes in a record that was read wholly, and its kind. */
  learn(event: LogEvent, kind: K): void {
    const shape = this.shapeOfLine(event.line);
    const context = this.#context;
    if (shape === undefined || context === undefined) return;
    const known = this.#knownOf(shape, event, kind);
    if (known === undefined || known.wrong >= MAX_FAILURES) return;
    if (known.kind !== kind || event.line === this.#learned || !canBeGlimpsed(event)) {
      known.wrong = MAX_FAILURES;
      known.head = undefined;
    } else if (known.right < SURE) this.#check(known, event, context);
    this.#learned = event.line;
  }

  /** Finds or makes what is known of a shape by the stream of a record. */
  #knownOf(shape: number, { node, level, format, program }: LogEvent, kind: K): Known<K> | undefined {
    let last: Known<K> | undefined;
    let streams = 0;
    for (let known = this.#byShape.get(shape); known; known = known.next, streams++) {
      if (known.node === node) return known;
      last = known;
    }
    if (streams >= MAX_STREAMS || this.#count >= MAX_SHAPES) return undefined;
    this.#count++;
    const known = {
      node,
      next: undefined,
      kind,
      level,
      format,
      program,
      head: undefined,
      right: 0,
      wrong: 0,
    };
    if (last) last.next = known;
    else this.#byShape.add(shape, known);
    return known;
  }

  /** Holds a head against a record that was read wholly; one that does not tell the same gives way to the record's. */
  #check(known: Known<K>, event: LogEvent, context: FormatContext): void {
    if (known.head !== undefined && this.#tellsTruth(known, event, context)) {
      known.right++;
      return;
    }
    if (known.right > 0) known.wrong++;
    known.right = 0;
    known.level = event.level;
    known.format = event.format;
    known.program = event.program;
    known.head = TextHead.of(event, context, this.#heads);
    if (known.head === undefined) known.wrong++;
  }

  #tellsTruth({ head, level, format, program }: Known<K>, event: LogEvent, context: FormatContext): boolean {
    const seen = this.#probe;
    return (
      head?.read(Buffer.from(`${event.raw}\n`), 0, context, seen) === true &&
      Math.abs((seen.timeMs ?? 0) - (event.timeMs ?? 0)) < SAME_MS &&
      seen.node === event.node &&
      seen.pid === event.pid &&
      level === event.level &&
      program === event.program &&
      format === event.format
    );
  }
}

/** One line, with a time, in a format whose records do not go on in further lines, and no level in digits: those have no part in a shape. */
function canBeGlimpsed(event: LogEvent): boolean {
  return (
    event.rest === undefined &&
    event.origin === undefined &&
    event.timeMs !== undefined &&
    !hasContinuationRules(event.format) &&
    !mayTellLevelInDigits(event)
  );
}

function mayTellLevelInDigits({ fields = {} }: LogEvent): boolean {
  return Object.entries(fields).some(
    ([key, value]) =>
      (typeof value === 'object' && value !== null) ||
      (roleOfKey(key)?.role === 'level' && /^\d/.test(String(value))),
  );
}

/** What a glimpse at a line tells. */
export type Glimpse = Pick<LogEvent, 'timeMs' | 'node' | 'pid'>;

/** The heads of a file and their clocks, by how they are written: thousands of shapes share some dozens. */
export interface KnownHeads {
  heads: Map<string, TextHead>;
  clocks: Map<string, TimestampLayout>;
}

/** A head that reaches further into the line is none. */
const MAX_HEAD = 200;
const MAX_HEADS = 4_096;
const MAX_PID_DIGITS = 10;

/** The head of a plain line: time and process may differ from line to line, all else of it may not. */
export class TextHead implements LineHead {
  readonly #before: Literal;
  readonly #clock: TimestampLayout;
  /** Between time and process, or up to the head's end. */
  readonly #middle: Literal;
  /** Behind the process; undefined where none is named. */
  readonly #tail: Literal | undefined;
  readonly #node: string | undefined;
  /** Spaces before the message; -1 where it is no plain end of the line. */
  readonly #spaces: number;

  private constructor(
    clock: TimestampLayout,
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
    const clock = known.clocks.get(written) ?? TimestampLayout.of(raw, start, time);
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

  readMessage({ raw }: LazyEvent): string {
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
  return at + part.length <= bytes.length && part.matchesAt(viewOf(bytes), at);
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

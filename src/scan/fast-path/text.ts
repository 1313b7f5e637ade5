import { codeAt, digitsEnd, isDigit, isLetter, trimEnd } from '../../logs/chars.ts';
import type { LogEvent } from '../../logs/event.ts';
import type { FastPathParser } from '../../logs/fast-path.ts';
import { LazyEvent, type LineHead } from '../../logs/fast-path.ts';
import type { FormatContext } from '../../logs/formats/format.ts';
import { roleOfKey } from '../../logs/formats/json/keys.ts';
import { hasContinuationRules } from '../../logs/formats/records/open-record.ts';
import { Literal, viewOf } from '../../logs/text-search.ts';
import { TimestampLayout } from '../../logs/times/timestamp-layout.ts';
import type { TimestampParser } from '../../logs/times/timestamp-parser.ts';
import { type KeptTokens, shapeOfBytes } from '../../templates/shape.ts';
import { ShapeTable } from '../record-shape.ts';

/** A header is trusted after it agrees with the full parser on this many records. */
const MIN_CONFIRMATIONS = 4;
/** After this many disagreements, a shape is always fully parsed. */
const MAX_FAILURES = 4;
const MAX_SHAPES = 100_000;
/** Limits the headers of one shape, which are tried in turn. */
const MAX_STREAMS = 16;
/** Timestamps may differ by rounding, because the fraction is summed in another order. */
const TOLERANCE_MS = 0.01;

/** What is known about one shape in one stream. Streams such as `web-1` and `web-2` share their shapes. */
interface Entry<K> {
  node: string | undefined;
  /** The entry of the next stream with this shape. */
  next: Entry<K> | undefined;
  info: K;
  level: LogEvent['level'];
  format: string;
  program: string | undefined;
  head: TextHeader | undefined;
  /** Consecutive records on which the header agreed with the full parser. */
  confirmations: number;
  failures: number;
}

/**
 * Skips parsing for text lines of a known shape. Time, node and PID are read from the bytes at the offsets learned
 * from earlier lines, and the rest only on demand. A line with a different header is fully parsed.
 */
export class TextFastPath<K> implements FastPathParser {
  readonly #kept: KeptTokens;
  readonly #headerSuffices: (info: K, node: string | undefined) => boolean;
  readonly #byShape = new ShapeTable<Entry<K>>();
  #count = 0;
  readonly #heads: HeaderCache = { heads: new Map(), clocks: new Map() };
  /** The shapes of the last two lines, by line parity. A record is emitted only when the next one begins. */
  readonly #shapes = new Float64Array(2);
  readonly #lines = [0, 0];
  readonly #values: HeaderValues = { timeMs: undefined, node: undefined, pid: undefined };
  readonly #probe: HeaderValues = { timeMs: undefined, node: undefined, pid: undefined };
  #context: FormatContext | undefined;
  /** The last hit of `knows`. `#at` is its location. */
  #found: Entry<K> | undefined;
  readonly #at: Pick<LazyEvent, 'bytes' | 'start' | 'end' | 'line'> = {
    bytes: Buffer.alloc(0),
    start: 0,
    end: 0,
    line: 0,
  };
  readonly #event = new LazyEvent();
  #lastInfo: K | undefined;
  /** The line of the last learned record. Records that share a line never take the fast path. */
  #lastLearnedLine = 0;

  /** @param headerSuffices whether the message and fields of a node's next record of this shape are unneeded. */
  constructor(kept: KeptTokens, headerSuffices: (info: K, node: string | undefined) => boolean) {
    this.#kept = kept;
    this.#headerSuffices = headerSuffices;
  }

  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    const shape = shapeOfBytes(bytes, start, end, this.#kept);
    this.#shapes[line & 1] = shape;
    this.#lines[line & 1] = line;
    this.#context = context;
    let known = this.#byShape.get(shape);
    while (
      known &&
      !(known.confirmations >= MIN_CONFIRMATIONS && known.head?.read(bytes, start, context, this.#values))
    )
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
    const { timeMs, node, pid } = this.#values;
    const head = known?.head;
    if (known === undefined || head === undefined) return undefined;
    if (!head.locatesMessage && !this.#headerSuffices(known.info, node)) return undefined;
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
    this.#lastInfo = known.info;
    return event;
  }

  releaseBuffer(): void {
    this.#event.releaseBuffer();
  }

  /** The cached data for a fast-path record. Undefined for a fully parsed one. */
  infoFor(event: LogEvent): K | undefined {
    return event === this.#event ? this.#lastInfo : undefined;
  }

  /** The shape of a line, if it is one of the last two passed to `knows`. */
  shapeOfLine(line: number): number | undefined {
    return this.#lines[line & 1] === line ? this.#shapes[line & 1] : undefined;
  }

  /** Learns from a fully parsed record. */
  learn(event: LogEvent, info: K): void {
    const shape = this.shapeOfLine(event.line);
    const context = this.#context;
    if (shape === undefined || context === undefined) return;
    const known = this.#entryFor(shape, event, info);
    if (known === undefined || known.failures >= MAX_FAILURES) return;
    if (known.info !== info || event.line === this.#lastLearnedLine || !isEligible(event)) {
      known.failures = MAX_FAILURES;
      known.head = undefined;
    } else if (known.confirmations < MIN_CONFIRMATIONS) this.#check(known, event, context);
    this.#lastLearnedLine = event.line;
  }

  /** Finds or creates the entry for a shape in a record's stream. */
  #entryFor(shape: number, { node, level, format, program }: LogEvent, info: K): Entry<K> | undefined {
    let last: Entry<K> | undefined;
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
      info,
      level,
      format,
      program,
      head: undefined,
      confirmations: 0,
      failures: 0,
    };
    if (last) last.next = known;
    else this.#byShape.add(shape, known);
    return known;
  }

  /** Checks the header against a fully parsed record, and replaces it with the record's if they disagree. */
  #check(known: Entry<K>, event: LogEvent, context: FormatContext): void {
    if (known.head !== undefined && this.#agreesWithParser(known, event, context)) {
      known.confirmations++;
      return;
    }
    if (known.confirmations > 0) known.failures++;
    known.confirmations = 0;
    known.level = event.level;
    known.format = event.format;
    known.program = event.program;
    known.head = TextHeader.of(event, context, this.#heads);
    if (known.head === undefined) known.failures++;
  }

  #agreesWithParser(
    { head, level, format, program }: Entry<K>,
    event: LogEvent,
    context: FormatContext,
  ): boolean {
    const values = this.#probe;
    return (
      head?.read(Buffer.from(`${event.raw}\n`), 0, context, values) === true &&
      Math.abs((values.timeMs ?? 0) - (event.timeMs ?? 0)) < TOLERANCE_MS &&
      values.node === event.node &&
      values.pid === event.pid &&
      level === event.level &&
      program === event.program &&
      format === event.format
    );
  }
}

/** Requires a single timestamped line in a format without continuation rules. Shapes ignore numeric levels. */
function isEligible(event: LogEvent): boolean {
  return (
    event.rest === undefined &&
    event.origin === undefined &&
    event.timeMs !== undefined &&
    !hasContinuationRules(event.format) &&
    !mayHaveNumericLevel(event)
  );
}

function mayHaveNumericLevel({ fields = {} }: LogEvent): boolean {
  return Object.entries(fields).some(
    ([key, value]) =>
      (typeof value === 'object' && value !== null) ||
      (roleOfKey(key)?.role === 'level' && /^\d/.test(String(value))),
  );
}

type HeaderValues = Pick<LogEvent, 'timeMs' | 'node' | 'pid'>;

/** A file's headers and timestamp readers, by their layout. Thousands of shapes share a few dozen. */
interface HeaderCache {
  heads: Map<string, TextHeader>;
  clocks: Map<string, TimestampLayout>;
}

const MAX_HEADER_CHARS = 200;
const MAX_HEADERS = 4_096;
const MAX_PID_DIGITS = 10;

/** The header of a text line. Only the timestamp and the PID may vary between lines. */
class TextHeader implements LineHead {
  readonly #before: Literal;
  readonly #clock: TimestampLayout;
  /** The text between timestamp and PID, or up to the end of the header. */
  readonly #middle: Literal;
  /** The text after the PID. Undefined if there is no PID. */
  readonly #tail: Literal | undefined;
  readonly #node: string | undefined;
  /** The number of spaces before the message, or -1 if the message is not simply the rest of the line. */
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

  /** Derives the header from a fully parsed record. Undefined if its values cannot be located in the line. */
  static of(event: LogEvent, { time }: FormatContext, known: HeaderCache): TextHeader | undefined {
    const { raw, node, pid } = event;
    const start = startOfTime(event, time);
    if (start === undefined) return undefined;
    const timeEnd = time.end;
    const pidStart = pid === undefined ? timeEnd : startOfNumber(raw, pid, timeEnd);
    const pidEnd = pid === undefined ? timeEnd : digitsEnd(raw, pidStart);
    const nodeEnd = node === undefined ? pidEnd : raw.indexOf(node) + node.length + 1;
    // Include the character after the time and the node, because `web-1` is a prefix of `web-12`.
    const end = Math.max(pidEnd, nodeEnd, timeEnd + 1);
    if (pidStart < 0 || (node !== undefined && !raw.includes(node)) || end > MAX_HEADER_CHARS)
      return undefined;
    const written = raw.slice(start, timeEnd).replace(/\d/g, '0');
    const clock = known.clocks.get(written) ?? TimestampLayout.of(raw, start, time);
    if (clock === undefined) return undefined;
    if (known.clocks.size < MAX_HEADERS) known.clocks.set(written, clock);
    const before = raw.slice(0, start);
    const middle = raw.slice(timeEnd, pid === undefined ? end : pidStart);
    const tail = pid === undefined ? undefined : raw.slice(pidEnd, end);
    const spaces = spacesBeforeMessage(event);
    const key = JSON.stringify([written, before, middle, tail, node, spaces]);
    const head = known.heads.get(key) ?? new TextHeader(clock, before, middle, tail, node, spaces);
    if (known.heads.size < MAX_HEADERS) known.heads.set(key, head);
    return head;
  }

  /** Reads the header of the line at `start`. Returns false, leaving `into` unchanged, if the layout differs. */
  read(bytes: Buffer, start: number, { time }: FormatContext, into: HeaderValues): boolean {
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

  /** Whether the message can be located in every line, and there are no fields. */
  get locatesMessage(): boolean {
    return this.#spaces > 0;
  }

  readMessage({ raw }: LazyEvent): string {
    let at = 0;
    for (let i = 0; i < this.#spaces; i++) at = raw.indexOf(' ', at) + 1;
    return trimEnd(raw.slice(at));
  }
}

/** The number of spaces before the message. -1 unless it is the rest of the line after a space, without fields. */
function spacesBeforeMessage({ raw, message, fields }: LogEvent): number {
  const text = trimEnd(raw);
  const start = text.length - message.length;
  // A list counts as one value in a shape, however many spaces it contains.
  const head = raw.slice(0, start);
  if (fields !== undefined || !text.endsWith(message) || !head.endsWith(' ') || head.includes(', '))
    return -1;
  return head.split(' ').length - 1;
}

function standsAt(part: Literal, bytes: Buffer, at: number): boolean {
  if (part.length === 0) return true;
  return at + part.length <= bytes.length && part.matchesAt(viewOf(bytes), at);
}

/** The start of a line's timestamp; `time.end` is its end. Other candidates leave the parser's flags unchanged. */
function startOfTime({ raw, timeMs }: LogEvent, time: TimestampParser): number | undefined {
  const { sawZoneless, sawYearless, sawDateless } = time;
  const last = Math.min(raw.length, MAX_HEADER_CHARS);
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

/** The index of a number that is not part of a longer one, or -1. */
function startOfNumber(text: string, value: number, from: number): number {
  const digits = String(value);
  for (let at = text.indexOf(digits, from); at >= 0; at = text.indexOf(digits, at + 1)) {
    if (!isDigit(codeAt(text, at - 1)) && digitsEnd(text, at) === at + digits.length) return at;
  }
  return -1;
}

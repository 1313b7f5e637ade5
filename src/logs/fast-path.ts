import type { FileTiming, Level, LogEvent } from './event.ts';
import type { RawLineHandler } from './files/line-splitter.ts';
import { isPartialCriLine } from './formats/envelopes/partial-lines.ts';
import type { FormatContext } from './formats/format.ts';
import { JsonValues } from './formats/json/layouts.ts';
import { isObject } from './formats/json/parse.ts';
import type { RecordJoiner } from './formats/records/joiner.ts';

/** Parses only the log stream and the time of lines whose template is well known. */
export interface FastPathParser {
  /** Whether the line, UTF-8 in `[start, end)`, starts a record of a well-known template. */
  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean;
  /**
   * The record that `matches` last accepted, or undefined if it needs a full parse after all. Call it after the
   * previous record was delivered. The result is valid until the next call, and its line until `releaseBuffer`.
   */
  read(): LazyEvent | undefined;
  /** Must be called before the bytes are overwritten. */
  releaseBuffer(): void;
}

/** Decodes the parts of lines that share a layout. */
export interface LineHead {
  readMessage(event: LazyEvent): string;
  readFields?(event: LazyEvent): LogEvent['fields'];
  readField?(event: LazyEvent, key: string, sub?: string, last?: string): unknown;
}

/**
 * A record of which only the time, log stream and process were parsed. Its line is decoded on demand. One instance is
 * reused for all records of a file: copy any value to keep it, and keep the line with a `LazyLine`.
 */
export class LazyEvent implements LogEvent {
  line = 0;
  timeMs: number | undefined = undefined;
  level: Level | undefined = undefined;
  node: string | undefined = undefined;
  readonly component = undefined;
  program: string | undefined = undefined;
  pid: number | undefined = undefined;
  readonly rest = undefined;
  fileTiming: FileTiming | undefined = undefined;
  format = '';
  head: LineHead | undefined;
  /** The line is the UTF-8 in `bytes[start, end)`. */
  bytes: Buffer = Buffer.alloc(0);
  start = 0;
  end = 0;
  /** The positions of the values, if the line is JSON. */
  readonly values = new JsonValues();
  readonly #held: LazyLine[] = [];
  #raw: string | undefined;

  /** Reuses the instance for another line. */
  moveTo(bytes: Buffer, start: number, end: number, line: number): void {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    this.line = line;
    this.#raw = undefined;
  }

  get raw(): string {
    this.#raw ??= this.bytes.toString(undefined, this.start, this.end);
    return this.#raw;
  }

  get message(): string {
    return this.head?.readMessage(this) ?? this.raw;
  }

  get fields(): LogEvent['fields'] {
    return this.head?.readFields?.(this);
  }

  /** Must be called before `bytes` is overwritten. */
  releaseBuffer(): void {
    for (const text of this.#held) text.decode();
    this.#held.length = 0;
  }

  track(text: LazyLine): void {
    this.#held.push(text);
  }
}

/**
 * The field `key`, `key.sub` or `key.sub.last` of a structured record. A lazy event decodes only that field, and only
 * if it is a string or a number.
 */
export function getField(event: Pick<LogEvent, 'fields'>, key: string, sub?: string, last?: string): unknown {
  if (event instanceof LazyEvent) return event.head?.readField?.(event, key, sub, last);
  return child(child(event.fields?.[key], sub), last);
}

function child(value: unknown, key: string | undefined): unknown {
  if (key === undefined) return value;
  return isObject(value) ? value[key] : undefined;
}

/**
 * Holds the line of a record that is often replaced and rarely read. The line of a lazy event is decoded only when it
 * is read or its buffer is released.
 */
export class LazyLine {
  #text = '';
  #bytes: Buffer | undefined;
  #start = 0;
  #end = 0;

  hold(event: LogEvent): void {
    if (event instanceof LazyEvent) {
      if (this.#bytes === undefined) event.track(this);
      this.#bytes = event.bytes;
      this.#start = event.start;
      this.#end = event.end;
    } else {
      this.#text = event.raw;
      this.#bytes = undefined;
    }
  }

  get text(): string {
    this.decode();
    return this.#text;
  }

  decode(): void {
    if (this.#bytes === undefined) return;
    this.#text = this.#bytes.toString('utf8', this.#start, this.#end);
    this.#bytes = undefined;
  }
}

/**
 * Lets lines that the fast path accepts bypass decoding and joining. A record is delivered when the next one starts; if
 * continuation lines follow instead, it gets a full parse.
 */
export class FastPathFilter implements RawLineHandler {
  readonly #joiner: RecordJoiner;
  readonly #parser: FastPathParser;
  readonly #context: FormatContext;
  #pending: LazyEvent | undefined;

  constructor(joiner: RecordJoiner, parser: FastPathParser, context: FormatContext) {
    this.#joiner = joiner;
    this.#parser = parser;
    this.#context = context;
  }

  take(bytes: Buffer, start: number, end: number, line: number): boolean {
    const joiner = this.#joiner;
    const { heading, columns, margin } = this.#context;
    if (
      heading !== undefined ||
      columns !== undefined ||
      margin !== undefined ||
      isPartialCriLine(bytes, start, end) ||
      !this.#parser.matches(bytes, start, end, line, this.#context) ||
      !joiner.endsHere()
    ) {
      this.#parsePending();
      return false;
    }
    if (this.#pending !== undefined) joiner.add(this.#pending);
    this.#pending = this.#parser.read();
    return this.#pending !== undefined;
  }

  releaseBuffer(): void {
    this.#parsePending();
    this.#parser.releaseBuffer();
  }

  #parsePending(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    this.#pending = undefined;
    this.#joiner.push(pending.raw, pending.line);
  }
}

import type { FileTiming, Level, LogEvent } from './event.ts';
import type { RawLineHandler } from './files/line-splitter.ts';
import { isPartialCriLine } from './formats/envelopes/partial-lines.ts';
import type { FormatContext } from './formats/format.ts';
import { JsonValues } from './formats/json/layouts.ts';
import { isObject } from './formats/json/parse.ts';
import type { RecordJoiner } from './formats/records/joiner.ts';

/** Reads lines of kinds that are known well in short: who wrote them and when, and nothing else. */
export interface FastPathParser {
  /** Whether the line, UTF-8 in `[start, end)`, begins a record of a kind that is known well. */
  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean;
  /**
   * The record that `knows` last said yes to, or undefined where it must be read wholly after all. To be asked once the
   * record before it was handed on; it stands until the next question, and its line until `settle`.
   */
  read(): LazyEvent | undefined;
  /** To be called when the bytes are about to be overwritten. */
  releaseBuffer(): void;
}

/** What lines of one shape have in common. */
export interface LineHead {
  readMessage(event: LazyEvent): string;
  readFields?(event: LazyEvent): LogEvent['fields'];
  readField?(event: LazyEvent, key: string, sub?: string, last?: string): unknown;
}

/**
 * A record of which no more was read than time, stream and process; its line is decoded when somebody asks for it.
 * One object serves all records of a file: what is to be kept of it must be copied, its text by a `HeldText`.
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
  /** The line's place in the bytes at hand: UTF-8 from `start` up to `end`. */
  bytes: Buffer = Buffer.alloc(0);
  start = 0;
  end = 0;
  /** Where its values stand, if it is JSON. */
  readonly values = new JsonValues();
  readonly #held: LazyLine[] = [];
  #raw: string | undefined;

  /** Makes it the record of another line. */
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

  /** To be called when `bytes` are about to be overwritten. */
  releaseBuffer(): void {
    for (const text of this.#held) text.decode();
    this.#held.length = 0;
  }

  track(text: LazyLine): void {
    this.#held.push(text);
  }
}

/** A member of a structured record, or member `sub` of that, or `last` of that; of a glimpsed one no other is decoded, and only texts and numbers. */
export function getField(event: Pick<LogEvent, 'fields'>, key: string, sub?: string, last?: string): unknown {
  if (event instanceof LazyEvent) return event.head?.readField?.(event, key, sub, last);
  return below(below(event.fields?.[key], sub), last);
}

function below(value: unknown, key: string | undefined): unknown {
  if (key === undefined) return value;
  return isObject(value) ? value[key] : undefined;
}

/** The line of the latest record of some kind, which is seldom asked for: that of a glimpsed one is decoded only then, or when its bytes give way to others. */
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
 * Keeps from the joiner, and from being decoded, the lines of which a glimpse is enough. A record is handed on once the
 * next begins: should further lines belong to it, it is read wholly.
 */
export class FastPathFilter implements RawLineHandler {
  readonly #joiner: RecordJoiner;
  readonly #glimpser: FastPathParser;
  readonly #context: FormatContext;
  #waiting: LazyEvent | undefined;

  constructor(joiner: RecordJoiner, glimpser: FastPathParser, context: FormatContext) {
    this.#joiner = joiner;
    this.#glimpser = glimpser;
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
      !this.#glimpser.matches(bytes, start, end, line, this.#context) ||
      !joiner.endsHere()
    ) {
      this.#readWaiting();
      return false;
    }
    if (this.#waiting !== undefined) joiner.add(this.#waiting);
    this.#waiting = this.#glimpser.read();
    return this.#waiting !== undefined;
  }

  releaseBuffer(): void {
    this.#readWaiting();
    this.#glimpser.releaseBuffer();
  }

  #readWaiting(): void {
    const waiting = this.#waiting;
    if (waiting === undefined) return;
    this.#waiting = undefined;
    this.#joiner.push(waiting.raw, waiting.line);
  }
}

import type { FileTiming, Level, LogEvent } from './event.ts';
import { JsonValues } from './formats/json/layouts.ts';
import { isObject } from './formats/json/parse.ts';

/** What lines of one shape have in common. */
export interface LineHead {
  messageOf(event: GlimpsedEvent): string;
  fieldsOf?(event: GlimpsedEvent): LogEvent['fields'];
  memberOf?(event: GlimpsedEvent, key: string, sub?: string, last?: string): unknown;
}

/**
 * A record of which no more was read than time, stream and process; its line is decoded when somebody asks for it.
 * One object serves all records of a file: what is to be kept of it must be copied, its text by a `HeldText`.
 */
export class GlimpsedEvent implements LogEvent {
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
  readonly #held: HeldText[] = [];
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
    return this.head?.messageOf(this) ?? this.raw;
  }

  get fields(): LogEvent['fields'] {
    return this.head?.fieldsOf?.(this);
  }

  /** To be called when `bytes` are about to be overwritten. */
  settle(): void {
    for (const text of this.#held) text.settle();
    this.#held.length = 0;
  }

  holdFor(text: HeldText): void {
    this.#held.push(text);
  }
}

/** A member of a structured record, or member `sub` of that, or `last` of that; of a glimpsed one no other is decoded, and only texts and numbers. */
export function memberOf(event: Pick<LogEvent, 'fields'>, key: string, sub?: string, last?: string): unknown {
  if (event instanceof GlimpsedEvent) return event.head?.memberOf?.(event, key, sub, last);
  return below(below(event.fields?.[key], sub), last);
}

function below(value: unknown, key: string | undefined): unknown {
  if (key === undefined) return value;
  return isObject(value) ? value[key] : undefined;
}

/** The line of the latest record of some kind, which is seldom asked for: that of a glimpsed one is decoded only then, or when its bytes give way to others. */
export class HeldText {
  #text = '';
  #bytes: Buffer | undefined;
  #start = 0;
  #end = 0;

  hold(event: LogEvent): void {
    if (event instanceof GlimpsedEvent) {
      if (this.#bytes === undefined) event.holdFor(this);
      this.#bytes = event.bytes;
      this.#start = event.start;
      this.#end = event.end;
    } else {
      this.#text = event.raw;
      this.#bytes = undefined;
    }
  }

  get text(): string {
    this.settle();
    return this.#text;
  }

  settle(): void {
    if (this.#bytes === undefined) return;
    this.#text = this.#bytes.toString('utf8', this.#start, this.#end);
    this.#bytes = undefined;
  }
}

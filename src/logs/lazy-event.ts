import { isObject } from '../common/json.ts';
import type { FileTiming, Level, LogEvent } from './event.ts';

/** What many records have in common besides their shape: who wrote them, how severe they are, and their structure. */
export interface RecordLabel
  extends Pick<LogEvent, 'level' | 'node' | 'resource' | 'origin' | 'program' | 'format'> {
  hasRest: boolean;
  hasOwn: boolean;
  hasEnvelope: boolean;
  /** Whether the record is one JSON object whose members are its fields. */
  isPlainJson: boolean;
}

/** The label of a parsed record. */
export function labelOf(event: LogEvent): RecordLabel {
  const { level, node, resource, envelope, origin, program, format, rest, own, fields, raw } = event;
  return {
    level,
    node,
    resource,
    origin,
    program,
    format,
    hasRest: rest !== undefined,
    hasOwn: own !== undefined,
    hasEnvelope: envelope !== undefined,
    isPlainJson: fields !== undefined && rest === undefined && own === undefined && raw.startsWith('{'),
  };
}

/** The text of an indexed file. A record is addressed by its bytes, `[start, end)`. */
export interface RecordSource {
  firstLine(start: number, end: number): string;
  parse(start: number, end: number, line: number): LogEvent;
  /** Bytes that contain a record, and their position in the file. They are valid until the next call. */
  blockAround(start: number, end: number): { bytes: Buffer; offset: number };
  /** Announces that records are read in order from this byte on, so that they need not be read one by one. */
  seek(start: number): void;
  /** A string or number in a line of JSON, read without parsing. Null if the line must be parsed. */
  member(start: number, end: number, key: string, sub?: string, last?: string): unknown;
}

/** Where a record is, so that it can be parsed later instead of being kept. */
export interface RecordLocation extends Pick<LogEvent, 'line' | 'timeMs'> {
  source: RecordSource;
  start: number;
  end: number;
}

/** Parses the record at a location. Its time is the indexed one, which may depend on the records before it. */
export function parseAt({ source, start, end, line, timeMs }: RecordLocation): LogEvent {
  const event = source.parse(start, end, line);
  event.timeMs = timeMs;
  return event;
}

/**
 * A record from an index. Its time, shape and label are known, and its text is read and parsed only on demand. One
 * instance is reused for all records of a file: to keep a record, use `retain` or copy its location.
 */
export class LazyEvent implements LogEvent, RecordLocation {
  readonly source: RecordSource;
  start = 0;
  end = 0;
  line = 0;
  timeMs: number | undefined = undefined;
  pid: number | undefined = undefined;
  /** See `shapeOfRecord`. */
  shape = Number.NaN;
  label: RecordLabel;
  fileTiming: FileTiming | undefined = undefined;
  #raw: string | undefined;
  #parsed: LogEvent | undefined;

  constructor(source: RecordSource, label: RecordLabel) {
    this.source = source;
    this.label = label;
  }

  /** Reuses the instance for another record. */
  moveTo(start: number, end: number, line: number, label: RecordLabel): void {
    this.start = start;
    this.end = end;
    this.line = line;
    this.label = label;
    this.#raw = undefined;
    this.#parsed = undefined;
  }

  get level(): Level | undefined {
    return this.label.level;
  }

  get node(): string | undefined {
    return this.label.node;
  }

  get resource(): LogEvent['resource'] {
    return this.label.resource;
  }

  get origin(): string | undefined {
    return this.label.origin;
  }

  get program(): string | undefined {
    return this.label.program;
  }

  get format(): string {
    return this.label.format;
  }

  get raw(): string {
    this.#raw ??= this.#parsed?.raw ?? this.source.firstLine(this.start, this.end);
    return this.#raw;
  }

  get rest(): string[] | undefined {
    return this.label.hasRest ? this.parse().rest : undefined;
  }

  get own(): LogEvent['own'] {
    return this.label.hasOwn ? this.parse().own : undefined;
  }

  get component(): string | undefined {
    return this.parse().component;
  }

  get message(): string {
    return this.parse().message;
  }

  get fields(): LogEvent['fields'] {
    return this.parse().fields;
  }

  get envelope(): LogEvent['envelope'] {
    return this.label.hasEnvelope ? this.parse().envelope : undefined;
  }

  get isParsed(): boolean {
    return this.#parsed !== undefined;
  }

  /** The fully parsed record, which may be kept. */
  parse(): LogEvent {
    this.#parsed ??= parseAt(this);
    this.#parsed.fileTiming = this.fileTiming;
    return this.#parsed;
  }

  /** See `getField`. */
  field(key: string, sub?: string, last?: string): unknown {
    if (this.#parsed === undefined && this.label.isPlainJson) {
      const value = this.source.member(this.start, this.end, key, sub, last);
      if (value !== null) return value;
    }
    return child(child(this.fields?.[key], sub), last);
  }
}

/** A record that stays valid after the call that delivered it, and that can be copied with a spread. */
export function retain(event: LogEvent): LogEvent {
  return event instanceof LazyEvent ? event.parse() : event;
}

/** Whether a record has continuation lines. Never parses it. */
export function hasRest(event: LogEvent): boolean {
  return event instanceof LazyEvent ? event.label.hasRest : event.rest !== undefined;
}

/**
 * The field `key`, `key.sub` or `key.sub.last` of a structured record. A lazy event decodes only that field if it is a
 * string or a number.
 */
export function getField(event: Pick<LogEvent, 'fields'>, key: string, sub?: string, last?: string): unknown {
  if (event instanceof LazyEvent) return event.field(key, sub, last);
  return child(child(event.fields?.[key], sub), last);
}

function child(value: unknown, key: string | undefined): unknown {
  if (key === undefined) return value;
  return isObject(value) ? value[key] : undefined;
}

/** Holds a record that is often replaced and rarely read. That of an index is decoded on demand. */
export class HeldRecord {
  #record: Partial<LogEvent> | undefined;
  #source: RecordSource | undefined;
  #label: RecordLabel | undefined;
  #start = 0;
  #end = 0;

  hold(event: Partial<LogEvent>): void {
    if (event instanceof LazyEvent) {
      this.#record = undefined;
      this.#source = event.source;
      this.#label = event.label;
      this.#start = event.start;
      this.#end = event.end;
    } else this.#record = event;
  }

  /** Its first line. */
  get text(): string {
    return this.#record?.raw ?? this.#source?.firstLine(this.#start, this.#end) ?? '';
  }

  /** The record without its further lines, at the place that the holder knows. */
  at(
    line: number,
    timeMs: number | undefined,
  ): Partial<LogEvent> & Pick<LogEvent, 'line' | 'timeMs' | 'raw'> {
    const label = this.#label;
    if (this.#record !== undefined || this.#source === undefined || label === undefined)
      return { ...this.#record, line, timeMs, raw: this.text, rest: undefined };
    const event = new LazyEvent(this.#source, label);
    event.moveTo(this.#start, this.#end, line, label.hasRest ? { ...label, hasRest: false } : label);
    event.timeMs = timeMs;
    return event;
  }
}

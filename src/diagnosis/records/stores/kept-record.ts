import type { LogEvent } from '../../../logs/event.ts';
import type { Field } from '../../../logs/fields/attributes.ts';
import { type NamedValue, valuesInAttributes, valuesInText } from '../../../logs/fields/record-values.ts';
import { type SplitText, splitWords } from '../../../logs/fields/words.ts';
import { LazyEvent, parseAt, type RecordLocation } from '../../../logs/lazy-event.ts';
import { quotablePart, type RecordRef } from '../../read/excerpt.ts';

/** A field value: a number (durations in ms) or a word. */
export type Value = number | string | undefined;

/** The parts of a record that fields are read from. */
export type RecordData = Pick<LogEvent, 'line' | 'timeMs' | 'raw' | 'message' | 'fields' | 'component'> &
  Pick<RecordRef, 'content'>;

/**
 * A stored copy of a record. Storing the events themselves would make V8 treat them as long-lived and allocate all
 * later ones in the old generation, which doubles the time spent in garbage collection.
 */
export interface KeptRecord {
  event: RecordData;
  file: string;
  /** Its message, once `wordsOf` has split it. */
  split?: SplitText | undefined;
}

/** Copies a record for storage. If its first line is only a header, the second line is used. */
export function copyRecord(event: RecordData & RecordRef, file: string): KeptRecord {
  const { timeMs, message, fields, component } = event;
  const { line, raw, content } = quotablePart(event);
  return { event: { line, timeMs, raw, message, fields, component, content }, file, split: undefined };
}

/**
 * A record held for later use. An indexed one is stored as its location and parsed on first use. All holders share one
 * instance, so that it is parsed once and split into words once.
 */
export class HeldLine {
  readonly timeMs: number | undefined;
  #held: KeptRecord | (RecordLocation & Pick<KeptRecord, 'file'>);

  constructor(event: RecordData & RecordRef, file: string) {
    this.timeMs = event.timeMs;
    if (event instanceof LazyEvent && !event.isParsed) {
      const { source, start, end, line, timeMs } = event;
      this.#held = { source, start, end, line, timeMs, file };
    } else this.#held = copyRecord(event, file);
  }

  get record(): KeptRecord {
    const held = this.#held;
    if ('event' in held) return held;
    const record = copyRecord(parseAt(held), held.file);
    this.#held = record;
    return record;
  }
}

/** The words of a kept record's message, which is split once for all readers. */
export function wordsOf(record: KeptRecord): SplitText {
  record.split ??= splitWords(record.event.message);
  return record.split;
}

/** The numbers and words of a kept record: those of its attributes, then those in its message. */
export function keptValues(record: KeptRecord, attributes?: readonly Field[]): NamedValue[] {
  return [...valuesInAttributes(record.event, attributes), ...valuesInText(wordsOf(record))];
}

/** The values of a record that can identify or count something, by their last key: its words and plain integers. */
export function identifiersOf(record: KeptRecord): Map<string, Value> {
  const values = new Map<string, Value>();
  for (const { name, value, field } of keptValues(record)) {
    const key = field?.key ?? name;
    if (typeof value !== 'string') {
      if (value.unit === '' && Number.isSafeInteger(value.value)) values.set(key, value.value);
    } else if (typeof field?.value !== 'boolean') values.set(key, value);
  }
  return values;
}

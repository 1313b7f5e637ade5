import type { LogEvent } from '../../../logs/event.ts';
import type { Field } from '../../../logs/fields/attributes.ts';
import { type NamedValue, valuesInAttributes, valuesInText } from '../../../logs/fields/record-values.ts';
import { type SplitText, splitWords } from '../../../logs/fields/words.ts';
import { quotablePart, type RecordRef } from '../../read/excerpt.ts';

/** The parts of a record that fields are read from. */
export type RecordData = Pick<LogEvent, 'line' | 'timeMs' | 'raw' | 'message' | 'fields' | 'component'> &
  Pick<RecordRef, 'content'>;

/** A parsed record, with the parts that quoting it and reading its statement need. */
export interface KeptRecord {
  event: RecordData;
  file: string;
  /** Its message, once `wordsOf` has split it. */
  split?: SplitText | undefined;
}

/** Copies those parts of a record. If its first line is only a header, the second line is used. */
export function copyRecord(event: RecordData & RecordRef, file: string): KeptRecord {
  const { timeMs, message, fields, component } = event;
  const { line, raw, content } = quotablePart(event);
  return { event: { line, timeMs, raw, message, fields, component, content }, file, split: undefined };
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

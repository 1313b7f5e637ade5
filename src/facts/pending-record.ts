import { type LogEvent, lineNumberAt } from '../logs/event.ts';
import { hasMessageOnNextLine } from '../logs/formats/records/open-record.ts';
import type { Spot } from './excerpt.ts';

/** What is read of a record. */
export type Row = Pick<LogEvent, 'line' | 'timeMs' | 'raw' | 'message' | 'fields'>;

/**
 * A record that is kept until the columns are known. It is a copy of the event: were the events themselves kept, V8
 * would take them for long-lived and allocate all later ones in the old generation (twice the time in garbage collection).
 */
export interface Pending {
  event: Row;
  file: string;
}

/** A copy of a record, to be kept; of one whose first line is only a header, the second. */
export function pendingOf(event: Row & Spot, file: string): Pending {
  const { timeMs, message, fields } = event;
  const second = hasMessageOnNextLine(event) ? event.rest?.[0] : undefined;
  const [line, raw] = second === undefined ? [event.line, event.raw] : [lineNumberAt(event, 1), second];
  return { event: { line, timeMs, raw, message, fields }, file };
}

/**
 * Whether structured records of one kind tell something in the text of their messages as well as in their members:
 * `{"message":"A7: 40 -> 39","ride":"9f1c"}`. A text that is always the same has nothing to tell.
 */
export function tellsInText(records: readonly Pending[]): boolean {
  const [first] = records;
  return records.some(
    ({ event }) => event.message !== first?.event.message && event.message.length < event.raw.length,
  );
}

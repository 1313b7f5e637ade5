import { isObject } from '../../../common/json.ts';
import { parseQuantity, type Quantity } from '../../../common/quantity.ts';
import { type LogEvent, lineNumberAt } from '../../../logs/event.ts';
import { isClockName } from '../../../logs/fields/names.ts';
import { scanFields } from '../../../logs/fields/text-fields.ts';
import { hasMessageOnNextLine } from '../../../logs/formats/records/open-record.ts';
import type { RecordRef } from '../excerpt.ts';

/** A field value: a number (durations in ms) or a word. */
export type Value = number | string | undefined;

/** The parts of a record that fields are read from. */
export type RecordData = Pick<LogEvent, 'line' | 'timeMs' | 'raw' | 'message' | 'fields'>;

/**
 * A stored copy of a record. Storing the events themselves would make V8 treat them as long-lived and allocate all
 * later ones in the old generation, which doubles the time spent in garbage collection.
 */
export interface KeptRecord {
  event: RecordData;
  file: string;
}

/** Copies a record for storage. If its first line is only a header, the second line is used. */
export function copyRecord(event: RecordData & RecordRef, file: string): KeptRecord {
  const { timeMs, message, fields } = event;
  const second = hasMessageOnNextLine(event) ? event.rest?.[0] : undefined;
  const [line, raw] = second === undefined ? [event.line, event.raw] : [lineNumberAt(event, 1), second];
  return { event: { line, timeMs, raw, message, fields }, file };
}

/**
 * Whether the message text of structured records varies, and so may hold values too: `{"message":"A7: 40 ->
 * 39","ride":"9f1c"}`.
 */
export function hasVaryingText(records: readonly KeptRecord[]): boolean {
  const [first] = records;
  return records.some(
    ({ event }) => event.message !== first?.event.message && event.message.length < event.raw.length,
  );
}

/** Converts a raw field to a number, a word, or a quantity with a unit (`"312.3ms"`). */
export function toValue(raw: unknown): number | string | Quantity | undefined {
  if (typeof raw === 'number') return raw;
  if (typeof raw !== 'string' || raw === '' || raw.length > 200) return undefined;
  const first = raw.charCodeAt(0);
  if ((first >= 48 && first <= 57) || first === 45) return parseQuantity(raw) ?? raw;
  return raw;
}

/** The field name for the resource in a request path: `orders/7` in `/orders/7/items`. */
export const RESOURCE = 'resource';
const PATH_KEYS = ['url', 'uri', 'path'];
const IN_PATH = /\/([a-z_-]{2,40}\/(?!v\d+\b)[a-z_-]{0,20}\d[\w-]{0,40})/i;

/** A record's words and integers by name, from its fields, their nested fields and its message text. */
export function recordValues({ fields, message }: RecordData): Map<string, Value> {
  const values = new Map<string, Value>();
  const number = (name: string, value: number, unit = ''): void => {
    if (unit === '' && Number.isSafeInteger(value)) values.set(name, value);
  };
  let path: string | undefined;
  const member = (name: string, raw: unknown): void => {
    if (path === undefined && PATH_KEYS.includes(name)) path = String(raw ?? '');
    const value = raw === message ? undefined : toValue(raw);
    if (typeof value === 'string') values.set(name, value);
    else if (typeof value === 'number') number(name, value);
    else if (value !== undefined) number(name, value.value, value.unit);
  };
  for (const key in fields) {
    const raw = fields[key];
    if (!isObject(raw)) member(key, raw);
    else if (!isClockName(key)) for (const sub in raw) member(sub, raw[sub]);
  }
  const resource = path === undefined ? undefined : IN_PATH.exec(path)?.[1];
  if (resource !== undefined) values.set(RESOURCE, resource);
  scanFields(message, { number, word: (name, value) => values.set(name, value) });
  return values;
}

import type { Excerpt } from '../facts/excerpt.ts';
import type { Pending } from '../facts/pending-record.ts';
import { createEvent } from '../logs/formats/format.ts';
import { roleOfKey } from '../logs/formats/json/keys.ts';
import { eventsOfText } from '../logs/read-events.ts';
import { maskFields } from '../safety/mask-fields.ts';
import { isSecretField, maskSecrets } from '../safety/mask-secrets.ts';
import { REDACTED } from '../safety/redacted.ts';
import { type RecordSample, sampleOf } from '../scan/variants.ts';

const TRACE_KEY =
  /(?:^|\.)(?:(?:trace|span|parent_?span|correlation)[_.-]?(?:id|flags)|traceparent|@version|v|stream)$/i;
const TRACE_ID_IN_TEXT = /\b(?:trace|span)[_.-]?id[:=] ?[\da-f-]{8,40}\b,? ?/gi;
/** Keys of a header role up to this rank are header fields for sure; `status` or `peer_id` may say what happened. */
const HEADER_RANK = 13;
const MAX_DEPTH = 3;
const MAX_FIELDS = 40;
const MAX_VALUE_CHARS = 1_000;

/** What a record says, on one line: message, fields and continuation lines, without header, trace ids and stack frames. */
export function bodyOf(sample: RecordSample): string {
  const { message, trace, continuation } = sample;
  const first = trace === undefined ? message : (message.split('\n', 1)[0] ?? '');
  // In `DB_PASSWORD: x` the key has the form of a logger's name.
  const text = !first.includes(' ') && isSecretField(sample.component ?? '', first) ? REDACTED : first;
  const pairs = fieldsOf({ ...sample, fields: maskFields(sample.fields ?? {}) }).flatMap(([key, value]) => {
    const whole = String(value);
    const shown = whole.length > MAX_VALUE_CHARS ? maskSecrets(whole).slice(0, MAX_VALUE_CHARS) : whole;
    if ((trace !== undefined && shown.includes('\n')) || (shown.length > 12 && text.includes(shown.trim())))
      return [];
    const pair = pairOf(key, shown);
    return text.includes(pair) ? [] : [pair];
  });
  return [[text, ...pairs].join(' '), ...continuation].join(' | ').replace(TRACE_ID_IN_TEXT, '').trim();
}

/** `key=value`, with quotes around a value that has spaces. A secret is masked here, where its end is still known. */
export function pairOf(key: string, value: string): string {
  if (isSecretField(key, value)) return `${key}=${REDACTED}`;
  return `${key}=${/\s/.test(value) ? `"${value.replaceAll('"', "'")}"` : value}`;
}

/** The structured fields of a record that are not its header, nested ones under dotted keys. */
export function fieldsOf(
  record: Pick<RecordSample, 'fields' | 'message'> & Partial<Writer>,
): [string, string | number | boolean][] {
  const { fields, message } = record;
  const found: [string, string | number | boolean][] = [];
  const visit = (object: object, prefix: string, depth: number): void => {
    for (const [name, value] of Object.entries(object)) {
      const key = prefix + name;
      if (found.length >= MAX_FIELDS) return;
      if (
        value === null ||
        value === undefined ||
        value === '' ||
        value === message ||
        isHeader(key, value, record)
      )
        continue;
      if (typeof value !== 'object') found.push([key, value]);
      else if (depth < MAX_DEPTH) visit(value, `${key}.`, depth + 1);
    }
  };
  visit(fields ?? {}, '', 1);
  return found;
}

type Writer = Pick<RecordSample, 'node' | 'component'>;

/** `host=db2` is header only where it names the writer; otherwise it names whom the record is about. */
function isHeader(key: string, value: unknown, { node, component }: Partial<Writer>): boolean {
  const known = roleOfKey(key);
  if (known === undefined) return TRACE_KEY.test(key);
  if (known.role === 'node' || known.role === 'component') return value === node || value === component;
  return known.role !== 'message' && known.rank <= HEADER_RANK;
}

/** Parses a line again of which the scan kept only the text. */
export function sampleOfLine({ file, line, timeMs, text }: Excerpt): RecordSample {
  const event = eventsOfText(text).events[0] ?? createEvent('unknown', text, {});
  return sampleOf(file, { ...event, line, timeMs, raw: text });
}

/** The same of a record that the scan kept with its message and fields. */
export function sampleOfKept({ file, event: { line, timeMs, raw, message, fields } }: Pending): RecordSample {
  return { ...sampleOfLine({ file, line, timeMs, text: raw }), message, fields };
}

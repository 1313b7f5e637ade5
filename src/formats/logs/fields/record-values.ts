/**
 * Looks up the values of a log record by name, for the analysis and for queries. A value may be a JSON
 * member, a `key=value` pair, a table cell, a part of the header (such as the level), a number in the prose
 * of the message, or a member of the envelope that a collector put around the record.
 */

import { isObject, type JsonObject, membersOf } from '#common/json';
import { findUnit, parseQuantity } from '#common/quantity';
import type { LogEvent } from '../event.ts';
import { findMembers } from '../parsers/json/members.ts';
import { parseJsonLine } from '../parsers/json/parse.ts';
import { isWire, wireMessageOf } from '../parsers/wire.ts';
import { findLayout } from '../requests/access-logs.ts';
import { parseTarget } from '../requests/served-request.ts';
import { parseStackTrace } from '../stack-trace.ts';
import { errorTexts, flattenFields } from './attributes.ts';
import { getField } from './get-field.ts';
import { textPairs } from './text-pairs.ts';
import { findTraceIds } from './trace-ids.ts';

/** The value of a field as it is written. An object or array is given as its JSON text. */
export type FieldValue = string | number | boolean;

/** Where a name is looked for, in order. The first source that has it wins. */
const SOURCES: readonly ((record: RecordValues) => JsonObject | undefined)[] = [
  ({ cells }) => cells,
  // The log readers keep punctuation in the values of text lines (`a=1,`), so these pairs come first.
  ({ event }) => (isJsonRecord(event) || isWire(event) ? undefined : textPairs(ownLine(event))),
  ({ event }) => event.fields,
  ({ event: { envelope } }) =>
    envelope && {
      ...membersOf(envelope.resource),
      ...membersOf(envelope.stream),
      ...membersOf(envelope.attributes),
    },
  ({ event }) => event.envelope,
  ({ event }) => embeddedJson(event.message),
  ({ event }) => textPairs(event.message),
  ({ event }) => (isJsonRecord(event) ? undefined : requestFields(event)),
  ({ event: { level, component, pid, message, resource }, place: { node, file } }) => ({
    node,
    service: resource?.service,
    host: resource?.host,
    level,
    component,
    pid,
    message,
    file,
  }),
  ({ event }) => numbersInProse(event),
];
/**
 * The number of entries at the end of `SOURCES` whose names the record does not write itself: the header and
 * the prose.
 */
const DERIVED_SOURCES = 2;
const MAX_DEPTH = 8;

/** Looks up the values of a record by name, in its envelope and header too. Each source is read on first use. */
export class RecordValues {
  readonly event: LogEvent;
  readonly place: { node: string | undefined; file: string };
  /** Its row, if the file is a table. */
  readonly cells: JsonObject | undefined;
  readonly #sources: JsonObject[] = [];

  constructor(event: LogEvent, place: RecordValues['place'], cells?: JsonObject) {
    this.event = event;
    this.place = place;
    this.cells = cells;
  }

  /** A value by name, in any case, with dots for nesting (`http.status`). It is not masked. */
  get(name: string): FieldValue | undefined {
    for (let i = 0; i < SOURCES.length; i++) {
      const value = lookUp(this.#source(i), name, 0);
      if (typeof value === 'number') return exactNumber(this.event, name, value);
      if (typeof value === 'string' || typeof value === 'boolean') return value;
      if (value !== undefined && value !== null) return JSON.stringify(value);
    }
    if (name === 'exception') return parseStackTrace(this.event)?.cause ?? errorTexts(this.event).at(-1);
    if (name === 'trace_id') return findTraceIds(this.event)?.traceId;
    return name === 'span_id' ? findTraceIds(this.event)?.spanId : undefined;
  }

  /** All names, each in its shortest form. A bare number in prose is left out: any word may precede one. */
  names(): Set<string> {
    const names = new Set<string>();
    for (const i of SOURCES.keys())
      for (const { name, key, value } of flattenFields(this.#source(i))) {
        const isListed = this.#source(i) === this.event.envelope && names.has(key);
        if (!isListed && (i < SOURCES.length - 1 || typeof value === 'string')) names.add(name);
      }
    return names;
  }

  /** The values that the record itself names, without those of its header and the numbers in its prose. Not masked. */
  written(): Map<string, unknown> {
    const values = new Map<string, unknown>();
    for (let i = 0; i < SOURCES.length - DERIVED_SOURCES; i++) {
      const source = this.#source(i);
      for (const { name, key, value } of flattenFields(source)) {
        if (values.has(name) || (source === this.event.envelope && values.has(key))) continue;
        values.set(name, typeof value === 'number' ? exactNumber(this.event, name, value) : value);
      }
    }
    return values;
  }

  /** The numbers in its prose that have a unit, such as `took 2s`. Not masked. */
  measured(): [name: string, value: unknown][] {
    return Object.entries(this.#source(SOURCES.length - 1)).filter(([, value]) => typeof value === 'string');
  }

  #source(index: number): JsonObject {
    this.#sources[index] ??= SOURCES[index]?.(this) ?? {};
    return this.#sources[index];
  }
}

/** The string or number in a JSON record with exactly this name or path. */
export function jsonMember(event: LogEvent, name: string): FieldValue | undefined {
  if (!isJsonRecord(event)) return undefined;
  let value = getField(event, name);
  if (value === undefined && name.includes('.')) {
    const [key = '', sub, last, deeper] = name.split('.');
    if (deeper === undefined) value = getField(event, key, sub, last);
  }
  if (typeof value === 'number') return exactNumber(event, name, value);
  return typeof value === 'string' ? value : undefined;
}

/** The first line of a record as its program wrote it, without a collector's envelope. */
export function ownLine(event: LogEvent): string {
  return (event.own ?? event).raw;
}

/** Whether the program wrote the record as JSON. A JSON envelope around a line of text does not count. */
export function isJsonRecord(event: LogEvent): boolean {
  if (event.fields === undefined || event.own?.lacksFields === true) return false;
  return /json$|^(?:pino|bunyan|gelf)$|^otlp/.test(event.format) || ownLine(event).startsWith('{');
}

/** Whether a structured record has no message, so that the parser gave its whole text for one. */
export function hasNoMessage(event: LogEvent): boolean {
  const { fields, message } = event;
  if (fields === undefined || !(message.startsWith('{') || message === ownLine(event))) return false;
  return findMembers(fields).message === undefined;
}

const LONG_INTEGER = /"([^"]{1,100})": ?(-?\d{16,40})/g;

/** Parsing JSON rounds a 64-bit id, so such a number is taken from the line as text. */
export function exactNumber(event: LogEvent, name: string, value: number): number | string {
  if (Number.isSafeInteger(value) || !Number.isInteger(value)) return value;
  for (const [, key = '', digits = ''] of ownLine(event).matchAll(LONG_INTEGER))
    if (Number(digits) === value && name.toLowerCase().endsWith(key.toLowerCase())) return digits;
  return value;
}

function lookUp(container: unknown, path: string, depth: number): unknown {
  const object = typeof container === 'string' ? embeddedJson(container) : container;
  if (typeof object !== 'object' || object === null || depth > MAX_DEPTH) return undefined;
  const members = object as JsonObject;
  if (Object.hasOwn(members, path)) return members[path];
  const wanted = path.toLowerCase();
  for (const key in members) {
    // A key may itself contain dots, as in `{"log.origin": {"line": 7}}`.
    const isParent = path[key.length] === '.';
    if ((!isParent && key.length !== path.length) || !wanted.startsWith(key.toLowerCase())) continue;
    const value = isParent ? lookUp(members[key], path.slice(key.length + 1), depth + 1) : members[key];
    if (value !== undefined) return value;
  }
  return undefined;
}

/** The JSON object that ends a text: `request done {"status":500}`. */
function embeddedJson(text: string): JsonObject | undefined {
  const start = text.indexOf('{"');
  const value = start < 0 ? undefined : parseJsonLine(text.slice(start));
  return isObject(value) ? value : undefined;
}

/** What the combined log format has after the request: status, bytes, referrer and user agent. */
const COMBINED = /" \d{3} [\d-]{1,12} "([^"]{0,2000})" "([^"]{0,2000})"/;

/** The fields of a line from an access log, a proxy or an HTTP client. */
function requestFields(event: LogEvent): JsonObject | undefined {
  const message = wireMessageOf(event);
  const line = message?.operation ?? message?.words ?? ownLine(event);
  const [method, path] = parseTarget(line)?.split(' ') ?? [];
  if (method === undefined) return undefined;
  const { status, durationMs, upstream, service } = findLayout(line)?.(line) ?? {};
  const fields = { method, path, status, duration_ms: durationMs, upstream, service };
  if (event.format !== 'access-log') return fields;
  const [, referrer, agent] = COMBINED.exec(line) ?? [];
  const client = /^[\w.:-]{1,253}(?= \S{1,64} \S{1,64} \[)/.exec(line)?.[0];
  return { ...fields, client, referrer, user_agent: agent };
}

/** A word, a value that starts like a number, and the word after it. Addresses, URLs, paths and times do not match. */
const NAMED_NUMBER =
  /(?<![\w./@%+?&-])([a-z][a-z_.-]{0,63})(?<!\.)[ :=#"'([]{1,4}(-?\d[\w.%µμ]{0,30})(?<!\.)(?![\w/@%-]|[.:]\w)(?=(?: ([a-zµμ]{1,12})(?![\w=]))?)/gi;
const MAX_PROSE_CHARS = 600;

/** Numbers named by the word before them: `took 12 ms`, `duration: 3.5s`, `at term 7`. */
function numbersInProse({ message }: LogEvent): JsonObject {
  const numbers: JsonObject = Object.create(null);
  for (const [, name = '', digits = '', next = ''] of message
    .slice(0, MAX_PROSE_CHARS)
    .matchAll(NAMED_NUMBER)) {
    // In `shard 3 b`, the letter is no unit of bytes.
    const hasUnit = !/^b$/i.test(next) && Boolean(findUnit(next)?.unit);
    const quantity = (hasUnit ? parseQuantity(digits + next) : undefined) ?? parseQuantity(digits);
    if (quantity !== undefined)
      numbers[name] ??= quantity.unit === '' ? quantity.value : `${quantity.value}${quantity.unit}`;
  }
  return numbers;
}

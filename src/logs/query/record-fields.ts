import { isObject, type JsonObject } from '../../common/json.ts';
import { findUnit } from '../../common/quantity.ts';
import { cleanText } from '../../common/safety/clean-text.ts';
import { isSecretField, maskSecrets } from '../../common/safety/mask-secrets.ts';
import { MAX_QUOTE_CHARS, quoteLine } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import type { LogEvent, LogFile } from '../event.ts';
import { scanFields } from '../fields/text-fields.ts';
import { parseJsonLine } from '../formats/json/parse.ts';
import { continueCell, opensCell } from '../formats/tables/cells.ts';
import type { TableHeader } from '../formats/tables/columns.ts';
import { cellsOfRow } from '../formats/tables/rows.ts';
import { unquote } from '../formats/text/pairs.ts';
import { getField, LazyEvent, retain } from '../lazy-event.ts';
import { readTableHeader } from '../record-lines.ts';
import { findLayout } from '../requests/access-logs.ts';
import { parseTarget } from '../requests/served-request.ts';

/** The value of a field. An object or array is given as its JSON text. */
export type FieldValue = string | number | boolean;

type FieldSource = (record: QueryRecord) => JsonObject | undefined;

/** Where a field is looked for, in order. The first source that has the name wins. */
const SOURCES: readonly FieldSource[] = [
  ({ event, header }) => header && namedCells(event, header),
  // The log readers keep punctuation in the values of text lines (`a=1,`), so these pairs come first.
  ({ event }) => (isJsonRecord(event) ? undefined : textPairs(ownLine(event))),
  ({ event }) => event.fields,
  ({ event }) => embeddedJson(event.message),
  ({ event }) => textPairs(event.message),
  ({ event }) => (isJsonRecord(event) ? undefined : requestFields(event)),
  ({ event, file, node }) => {
    const { level, component, pid, message } = event;
    return { node, level, component, pid, message, file };
  },
  ({ event }) => numbersInProse(event.message),
];

const MAX_DEPTH = 8;

/** A log record during a query. Its fields are parsed on first use. A scan reuses one instance: see `retain`. */
export class QueryRecord {
  event: LogEvent;
  /** Relative to the root of the answer. */
  readonly file: string;
  node: string | undefined;
  readonly header: CsvHeader | undefined;
  #sources: JsonObject[] | undefined;

  constructor(event: LogEvent, file: string, node: string | undefined, header?: CsvHeader) {
    this.event = event;
    this.file = file;
    this.node = node;
    this.header = header;
  }

  /** Reuses the instance for another record of the same file. */
  moveTo(event: LogEvent, node: string | undefined): void {
    this.event = event;
    this.node = node;
    this.#sources = undefined;
  }

  /** A copy that stays valid when the scan moves on. */
  retain(): QueryRecord {
    return new QueryRecord(retain(this.event), this.file, this.node, this.header);
  }

  /** A field by name, in any case, with dots for nesting (`http.status`). Not masked: use `quote` to show it. */
  field(name: string): FieldValue | undefined {
    const member = this.header === undefined ? jsonMember(this.event, name) : undefined;
    if (typeof member === 'string') return member;
    if (typeof member === 'number') return exactNumber(this.event, name, member);
    for (let i = 0; i < SOURCES.length; i++) {
      const value = lookUp(this.#source(i), name, 0);
      if (typeof value === 'number') return exactNumber(this.event, name, value);
      if (typeof value === 'string' || typeof value === 'boolean') return value;
      if (value !== undefined && value !== null) return JSON.stringify(value);
    }
    return undefined;
  }

  /** The names of all fields. A bare number in prose is left out: any word may precede one. */
  fieldNames(): Set<string> {
    const names = new Set<string>();
    for (let i = 0; i < SOURCES.length - 1; i++) addNames(this.#source(i), '', names, 0);
    for (const [name, value] of Object.entries(this.#source(SOURCES.length - 1)))
      if (typeof value === 'string') names.add(name);
    return names;
  }

  /**
   * A value as an answer may show it. Out of context a secret looks like any other word, so the value is also
   * masked if its field name marks a secret, or if masking its line removes it (`Cookie: sid=...`).
   */
  quote(name: string, value: FieldValue, maxChars: number = MAX_QUOTE_CHARS): FieldValue {
    if (typeof value === 'boolean') return value;
    if (name.split('.').some((part) => isSecretField(part, value))) return REDACTED;
    const line = ownLine(this.event);
    if (typeof value === 'number') return isMaskedByContext(String(value), line) ? REDACTED : value;
    // In a JSON line the value may be escaped, and appear literally only in the message.
    if (isMaskedByContext(value, line.includes(value) ? line : this.event.message)) return REDACTED;
    return quoteLine(value, maxChars);
  }

  #source(index: number): JsonObject {
    this.#sources ??= [];
    this.#sources[index] ??= SOURCES[index]?.(this) ?? {};
    return this.#sources[index];
  }
}

/** The member of a JSON record with exactly this name or path. An indexed record is not parsed for it. */
function jsonMember(event: LogEvent, name: string): unknown {
  const isJson = (event instanceof LazyEvent && event.label.isPlainJson) || isJsonRecord(event);
  if (!isJson) return undefined;
  const value = getField(event, name);
  if (value !== undefined || !name.includes('.')) return value;
  const [key = '', sub, last, deeper] = name.split('.');
  return deeper === undefined ? getField(event, key, sub, last) : undefined;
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

/** Whether masking a line hides more of `part` than masking that part alone does. */
export function isMaskedByContext(part: string, line: string): boolean {
  if (!line.includes(part)) return false;
  const masked = mask(line);
  return masked !== line && !masked.includes(mask(part));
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

function addNames(object: JsonObject, prefix: string, names: Set<string>, depth: number): void {
  for (const [key, value] of Object.entries(object)) {
    if (isObject(value) && depth < MAX_DEPTH) addNames(value, `${prefix}${key}.`, names, depth + 1);
    else if (value !== undefined && value !== null) names.add(prefix + key);
  }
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
  const line = ownLine(event);
  const [method, path] = parseTarget(line)?.split(' ') ?? [];
  if (method === undefined) return undefined;
  const { status, durationMs, upstream, service } = findLayout(line)?.(line) ?? {};
  const fields = { method, path, status, duration_ms: durationMs, upstream, service };
  if (event.format !== 'access-log') return fields;
  const [, referrer, agent] = COMBINED.exec(line) ?? [];
  const client = /^[\w.:-]{1,253}(?= \S{1,64} \S{1,64} \[)/.exec(line)?.[0];
  return { ...fields, client, referrer, user_agent: agent };
}

/** Numbers named by the word before them: `took 12 ms`, `duration: 3.5s`, `at term 7`. */
function numbersInProse(message: string): JsonObject {
  const numbers: JsonObject = Object.create(null);
  scanFields(message, {
    number(label, value, unit) {
      const name = label.slice(label.lastIndexOf(' ') + 1);
      if (/^[a-z]/i.test(name)) numbers[name] ??= unit === '' ? value : `${value}${unit}`;
    },
    word() {},
  });
  return numbers;
}

function mask(text: string): string {
  return maskSecrets(cleanText(text));
}

/** The header row of a CSV or TSV file. */
export type CsvHeader = TableHeader;

/** Reads the header of a table. Undefined for other files, and for W3C logs, whose records carry their own fields. */
export async function readCsvHeader(file: LogFile): Promise<CsvHeader | undefined> {
  const header = await readTableHeader(file);
  return header?.kind === 'w3c' ? undefined : header;
}

/** The non-empty cells of a record by column name. The header row and the title rows above it have none. */
function namedCells(event: LogEvent, header: CsvHeader): Record<string, string> {
  if (event.line <= header.line) return {};
  const cells = cellsOfRow(firstRow(event, header), header);
  return Object.fromEntries(
    header.names.flatMap((name, i) => (name && cells[i]?.value ? [[name, cells[i].value]] : [])),
  );
}

/** The first row of a record. Its further lines may be rows of their own, such as the frames of a stack trace. */
function firstRow({ raw, rest = [] }: LogEvent, { separator }: CsvHeader): string {
  if (rest.length === 0 || !opensCell(raw, separator)) return raw;
  const last = rest.findIndex((line) => continueCell(line, separator) !== 'open');
  return [raw, ...rest.slice(0, last < 0 ? undefined : last + 1)].join('\n');
}

/** A key starts a word, so the parameters of a URL (`?status=1`) are not fields. */
const KEY = /(?<![^\s([{,;|:"'])([A-Za-z_@][\w.@/-]{0,63})=(?!=)/g;
const QUOTED = /"(?:[^"\\]|\\.){0,4000}"|'[^']{0,4000}'/y;
/** A separator with no space before the next pair: `a=1,b=2`. */
const NEXT_PAIR = /[,;|][A-Za-z_][\w.-]{0,63}=/y;
/** A unit written as a separate word: `took=12 ms`. */
const UNIT_WORD = / ([A-Za-z]{1,12})(?![\w=:-])/y;
const NUMBER = /^-?\d{1,15}(?:\.\d{1,15})?$/;
const MAX_VALUE_CHARS = 1000;
const MAX_PAIRS = 200;

/**
 * The `key=value` pairs anywhere in free text, including those in brackets: `Response(status=1, data={id=7})`.
 * Unlike in logfmt, the punctuation around a value is not part of it. The first of two equal keys wins.
 */
function textPairs(text: string): Record<string, string> {
  const pairs: Record<string, string> = Object.create(null);
  if (!text.includes('=')) return pairs;
  KEY.lastIndex = 0;
  for (let count = 0; count < MAX_PAIRS; count++) {
    const key = KEY.exec(text)?.[1];
    if (key === undefined) break;
    const start = KEY.lastIndex;
    const quoted = matchAt(QUOTED, text, start)?.[0];
    if (quoted !== undefined) {
      pairs[key] ??= quoted.startsWith('"') ? unquote(quoted) : quoted.slice(1, -1);
      KEY.lastIndex = start + quoted.length;
    } else pairs[key] ??= bareValue(text, start);
  }
  return pairs;
}

/** An unquoted value ends at a space outside its own brackets, at a bracket it did not open, or at the next pair. */
function bareValue(text: string, start: number): string {
  const limit = Math.min(text.length, start + MAX_VALUE_CHARS);
  let depth = 0;
  let end = start;
  for (; end < limit; end++) {
    const char = text.charAt(end);
    if ('([{'.includes(char)) depth++;
    else if (')]}'.includes(char)) {
      if (depth-- === 0) break;
    } else if (depth === 0 && (char <= ' ' || char === '"')) break;
    else if (depth === 0 && ',;|'.includes(char) && matchAt(NEXT_PAIR, text, end) !== null) break;
  }
  const value = text.slice(start, end);
  if (!NUMBER.test(value)) return value.replace(/[,;.:]$/, '');
  const unit = matchAt(UNIT_WORD, text, end)?.[1];
  return unit !== undefined && findUnit(unit) !== undefined ? value + unit : value;
}

function matchAt(sticky: RegExp, text: string, index: number): RegExpExecArray | null {
  sticky.lastIndex = index;
  return sticky.exec(text);
}

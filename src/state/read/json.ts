/** JSON and JSON lines, with exact numbers and the position of a syntax error. */

import { randomUUID } from 'node:crypto';
import { endOfValue, quoteNonFinite, replaceOutsideStrings } from '../../input/json/text.ts';
import { exactNumber, typedScalar } from '../scalars.ts';
import { isFields, MAX_DEPTH, MappingBuilder, setField, type Value } from '../value.ts';
import { splitDocuments } from './json-syntax.ts';
import { forEachLine } from './text.ts';

/** `JSON.parse` would round long numbers, so they pass through it as strings that start with this. */
const NUMBER_MARK = `${randomUUID().slice(0, 13)}:`;
/** Spelled out, because V8 skips ahead in the text only for patterns without a counted repetition. */
const MANY_DIGITS = new RegExp('[\\d.]'.repeat(16));
const LONG_NUMBER =
  /(?<![\w."+-])-?(?=[\d.]{16})(?:0|[1-9]\d{0,999})(?:\.\d{1,1000})?(?:[eE][+-]?\d{1,3})?(?![\w."])/g;

/** The value of a JSON text; undefined if it is malformed. */
export function tryJson(text: string): Value | undefined {
  const marked = markLongNumbers(text);
  let value: Value;
  try {
    value = JSON.parse(marked);
  } catch {
    const quoted = quoteNonFinite(text);
    return quoted === text ? undefined : tryJson(quoted);
  }
  return marked === text ? value : restoreNumbers(value, 0);
}

function markLongNumbers(text: string): string {
  if (!MANY_DIGITS.test(text)) return text;
  return replaceOutsideStrings(text, LONG_NUMBER, (digits) =>
    typeof exactNumber(digits) === 'number' ? digits : `"${NUMBER_MARK}${digits}"`,
  );
}

function restoreNumbers(value: Value, depth: number): Value {
  if (typeof value === 'string')
    return value.startsWith(NUMBER_MARK) ? exactNumber(value.slice(NUMBER_MARK.length)) : value;
  if (depth > MAX_DEPTH) return value;
  if (Array.isArray(value)) return value.map((item) => restoreNumbers(item, depth + 1));
  if (!isFields(value)) return value;
  for (const name of Object.keys(value)) {
    const member = value[name] ?? null;
    const restored = restoreNumbers(member, depth + 1);
    if (restored !== member) setField(value, name, restored);
  }
  return value;
}

/**
 * The values of a text that holds one or several JSON documents, as `jq` prints them.
 * @throws MalformedSnapshot
 */
export function parseJsonDocuments(text: string): Value[] {
  const value = parseLargeObject(text) ?? tryJson(text);
  if (value !== undefined) return [value];
  return parseLines(text) ?? splitDocuments(text).map((document) => tryJson(document) ?? null);
}

/** Objects beyond this size are parsed member by member. */
const LARGE_CHARS = 256 * 1024;
const MAX_LARGE_DEPTH = 8;
const NAME = /[ \t\r\n]*("[^"\\\0-\x1f]*(?:\\.[^"\\]*){0,100}")[ \t\r\n]*:[ \t\r\n]*/y;

/**
 * `JSON.parse` takes twice as long for an object with very many names as for its members one by one. The text is in
 * memory, so slicing it is faster than streaming it through `JsonReader`. Undefined if the text is small, or not one
 * valid object.
 */
function parseLargeObject(text: string): Value | undefined {
  let at = 0;
  const skipSpace = (): void => {
    while (isJsonSpace(text.charCodeAt(at))) at++;
  };
  const readObject = (depth: number): Value | undefined => {
    const builder = new MappingBuilder();
    do {
      NAME.lastIndex = at + 1;
      const quoted = NAME.exec(text)?.[1] ?? '';
      const name = quoted.includes('\\') || quoted === '' ? tryJson(quoted) : quoted.slice(1, -1);
      if (typeof name !== 'string') return undefined;
      at = NAME.lastIndex;
      const maySplit = text[at] === '{' && depth < MAX_LARGE_DEPTH;
      const end = endOfValue(text, at, maySplit ? at + LARGE_CHARS : text.length);
      const value =
        end === undefined ? (maySplit ? readObject(depth + 1) : undefined) : tryJson(text.slice(at, end));
      if (value === undefined) return undefined;
      builder.set(name, value);
      at = end ?? at;
      skipSpace();
    } while (text[at] === ',');
    return text[at++] === '}' ? builder.build() : undefined;
  };
  skipSpace();
  const value = text.length > LARGE_CHARS && text[at] === '{' ? readObject(0) : undefined;
  skipSpace();
  return at === text.length ? value : undefined;
}

function isJsonSpace(code: number): boolean {
  return code === 32 || code === 10 || code === 13 || code === 9;
}

/** Undefined unless each line that is not blank is a document. */
function parseLines(text: string): Value[] | undefined {
  const values: Value[] = [];
  let isValid = true;
  forEachLine(text, (line) => {
    if (line.trim() === '') return true;
    const value = tryJson(line);
    if (value === undefined) isValid = false;
    else values.push(value);
    return isValid;
  });
  return isValid ? values : undefined;
}

/** The value of a CSV cell or of the text after `=`: a number, a boolean, embedded JSON or the text itself. */
export function parseCell(text: string): Value {
  const first = text[0];
  if (first !== '{' && first !== '[') return typedScalar(text);
  const last = text.at(-1);
  const isJson =
    first === '{'
      ? /^\{\s*["}]/.test(text) && last === '}'
      : last === ']' && /^\[\s*[-\d"[\]{tfn]/.test(text);
  return (isJson ? tryJson(text) : undefined) ?? typedScalar(text);
}

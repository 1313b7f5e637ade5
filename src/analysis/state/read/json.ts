/**
 * Parses snapshots of state in JSON and JSON lines. Long numbers keep all their digits, so that different
 * values never compare as equal, and a syntax error is reported with its position.
 */

import { randomUUID } from 'node:crypto';
import { JsonReader } from '#formats/json/reader';
import { quoteNonFinite, replaceOutsideStrings } from '#formats/json/text';
import { exactNumber, typedScalar } from '../scalars.ts';
import { isFields, MAX_DEPTH, setField, type Value } from '../value.ts';
import { throwSyntaxError } from './json-syntax.ts';

/** `JSON.parse` would round long numbers, so they pass through it as strings that start with this. */
const NUMBER_MARK = `${randomUUID().slice(0, 13)}:`;
/**
 * Matches 16 digits, from which a float may round. The repetition is spelled out, because V8 skips ahead in
 * the text only for patterns without a counted repetition.
 */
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
  const whole = tryJson(text);
  if (whole !== undefined) return [whole];
  const documents: Value[] = [];
  const reader = new JsonReader<undefined>(
    {
      root: undefined,
      enter: () => undefined,
      value: (_place, _key, value) => documents.push(value as Value),
      leave: () => {},
      defect: () => throwSyntaxError(text),
    },
    { maxValueBytes: Infinity, parse: tryJson },
  );
  // The line feed ends a last word or string.
  reader.push(Buffer.from(`${text}\n`));
  reader.end();
  return documents;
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

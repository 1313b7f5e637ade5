/** JSON and JSON lines, with exact integers and the position of a syntax error. */
import { randomUUID } from 'node:crypto';
import { isFields, MAX_DEPTH, MappingBuilder, setField, typedScalar, type Value } from '../value.ts';
import { describePosition, forEachLine, MalformedSnapshot } from './text.ts';

/** `JSON.parse` would round long integers, so they pass through it as strings that start with this. */
const INTEGER_MARK = `${randomUUID().slice(0, 13)}:`;
/** Spelled out, because V8 skips ahead in the text only for patterns without a counted repetition. */
const MANY_DIGITS = new RegExp('\\d'.repeat(16));
const LONG_INTEGER = /(?<![\w."+-])-?[1-9]\d{15,99}(?:\.0{1,20})?(?![\w."])/g;

/** Python writes these, although JSON has no such numbers. */
const NOT_FINITE = /(?<![\w"-])(?:NaN|-?Infinity)(?![\w"])/g;

/** The value of a JSON text; undefined if it is malformed. */
export function tryJson(text: string): Value | undefined {
  const marked = markLongIntegers(text);
  let value: Value;
  try {
    value = JSON.parse(marked);
  } catch {
    const quoted = replaceOutsideStrings(text, NOT_FINITE, (word) => `"${word}"`);
    return quoted === text ? undefined : tryJson(quoted);
  }
  return marked === text ? value : restoreIntegers(value, 0);
}

function markLongIntegers(text: string): string {
  if (!MANY_DIGITS.test(text)) return text;
  return replaceOutsideStrings(text, LONG_INTEGER, (digits) =>
    Number.isSafeInteger(Number(digits)) ? digits : `"${INTEGER_MARK}${digits}"`,
  );
}

function replaceOutsideStrings(text: string, pattern: RegExp, replace: (match: string) => string): string {
  let stringEnd = 0;
  let nextQuote = text.indexOf('"');
  return text.replace(pattern, (match: string, at: number) => {
    while (nextQuote >= 0 && nextQuote < at) {
      stringEnd = endOfString(text, nextQuote);
      nextQuote = text.indexOf('"', stringEnd);
    }
    return at < stringEnd ? match : replace(match);
  });
}

/** The offset after the string that opens at `start`, or the end of the text. */
function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 34) return at + 1;
    if (code === 92) at++;
  }
  return text.length;
}

function restoreIntegers(value: Value, depth: number): Value {
  if (typeof value === 'string')
    return value.startsWith(INTEGER_MARK) ? typedScalar(value.slice(INTEGER_MARK.length)) : value;
  if (depth > MAX_DEPTH) return value;
  if (Array.isArray(value)) return value.map((item) => restoreIntegers(item, depth + 1));
  if (!isFields(value)) return value;
  for (const name of Object.keys(value)) {
    const member = value[name] ?? null;
    const restored = restoreIntegers(member, depth + 1);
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
 * `JSON.parse` takes twice as long for an object with very many names as for its members one by one. Undefined if the
 * text is small, or not one valid object.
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

/** The offset of the comma or bracket after a member's value; undefined if it is not before `limit`. */
function endOfValue(text: string, start: number, limit: number): number | undefined {
  let depth = 0;
  for (let at = start; at < limit && at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 34) at = endOfString(text, at) - 1;
    else if (code === 123 || code === 91) depth++;
    else if (code === 125 || code === 93 ? depth-- === 0 : code === 44 && depth === 0) return at;
  }
  return undefined;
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

const SPACE = /[ \t\r\n]*/y;
const LITERAL = /true|false|null|NaN|-?Infinity|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

/** Checks the syntax, because the errors of `JSON.parse` may have no position and may quote a secret. */
function splitDocuments(text: string): string[] {
  let at = 0;
  const fail = (expected: string): never => {
    const problem =
      at < text.length ? `expected ${expected}` : 'the text ends early; the file may be truncated';
    throw new MalformedSnapshot(`invalid JSON at ${describePosition(text, at)}: ${problem}`);
  };
  const take = (pattern: RegExp): boolean => {
    pattern.lastIndex = at;
    if (!pattern.test(text)) return false;
    at = pattern.lastIndex;
    return true;
  };
  const takeChar = (char: string): boolean => {
    take(SPACE);
    if (text[at] !== char) return false;
    at++;
    return true;
  };
  const takeString = (): boolean => {
    if (!takeChar('"')) return false;
    const string = text.slice(at - 1, endOfString(text, at - 1));
    if (tryJson(string) === undefined) {
      const hasEnd = at - 1 + string.length < text.length || string.trimEnd().includes('\n');
      at = hasEnd ? at - 1 : text.length;
      fail('a closed string with valid escapes');
    }
    at += string.length - 1;
    return true;
  };
  const takeValue = (depth: number): void => {
    if (depth > MAX_DEPTH) fail(`at most ${MAX_DEPTH} levels of nesting`);
    const close = (takeChar('{') && '}') || (takeChar('[') && ']');
    if (close === false) {
      if (!takeString() && !take(LITERAL)) fail('a value');
      return;
    }
    if (takeChar(close)) return;
    do {
      if (close === '}' && !takeString()) fail('a name in double quotes');
      if (close === '}' && !takeChar(':')) fail('a colon');
      takeValue(depth + 1);
    } while (takeChar(','));
    if (!takeChar(close)) fail(`a comma or ${close}`);
  };
  const documents: string[] = [];
  while (take(SPACE) && at < text.length) {
    const start = at;
    takeValue(0);
    documents.push(text.slice(start, at));
  }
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

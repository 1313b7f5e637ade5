/**
 * Finds the ends of JSON values in bytes, and decodes strings, numbers and literals, for the streaming reader
 * in `reader.ts`.
 */
import {
  BACKSLASH,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COLON,
  COMMA,
  OPEN_BRACE,
  OPEN_BRACKET,
  QUOTE,
  SPACE,
} from '#common/chars';
import { parseJson } from '#common/json';

/** The end of a number, a literal or any other text without quotes, or else the length. */
function endOfWord(bytes: Buffer, from: number): number {
  let at = from;
  for (; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0;
    if (byte <= SPACE || byte === COMMA || byte === QUOTE) break;
    if (byte === OPEN_BRACE || byte === CLOSE_BRACE || byte === OPEN_BRACKET || byte === CLOSE_BRACKET) break;
  }
  return at;
}

/** Whether JSON allows a value at this index, judged by the token before it. */
export function allowsValue(bytes: Buffer, index: number): boolean {
  let at = index - 1;
  while (at >= 0 && (bytes[at] ?? 0) <= SPACE) at--;
  return at < 0 || bytes[at] === COLON || bytes[at] === COMMA || bytes[at] === OPEN_BRACKET;
}

/** Follows one value across chunks. It checks no syntax. */
export class ValueScanner {
  /** The number of open objects and arrays. */
  depth = 0;
  isInString = false;
  isEscaped = false;
  isDone = false;
  #isWord = false;

  /** Starts a value, given its first byte. */
  begin(first: number): void {
    this.depth = first === OPEN_BRACE || first === OPEN_BRACKET ? 1 : 0;
    this.isInString = first === QUOTE;
    this.#isWord = this.depth === 0 && !this.isInString;
    this.isEscaped = this.isDone = false;
  }

  /** Returns the index after the value if it is done, else that of the next line feed, else the length. */
  advance(bytes: Buffer, from: number): number {
    if (this.#isWord) {
      const end = endOfWord(bytes, from);
      this.isDone = end < bytes.length;
      return end;
    }
    // This is the hot loop, and V8 is fastest with literal codes: 10 is a line feed, 34 a quote, 92 a
    // backslash, 91 and 93 are square brackets, and 123 and 125 are braces.
    const end = bytes.length;
    let { depth, isInString, isEscaped } = this;
    let at = from;
    for (; at < end; at++) {
      let byte = bytes[at] ?? 0;
      // Most of a document is plain text inside strings.
      if (isInString && !isEscaped) while (byte > 34 && byte !== 92 && at + 1 < end) byte = bytes[++at] ?? 0;
      if (byte === 10) break;
      if (isInString) {
        if (isEscaped) isEscaped = false;
        else if (byte === 92) isEscaped = true;
        else if (byte === 34) {
          isInString = false;
          if (depth === 0) break;
        }
      } else if (byte === 34) isInString = true;
      else if (byte === 123 || byte === 91) depth++;
      else if ((byte === 125 || byte === 93) && --depth === 0) break;
    }
    this.depth = depth;
    this.isInString = isInString;
    this.isEscaped = isEscaped;
    this.isDone = depth === 0 && !isInString;
    return this.isDone ? at + 1 : at;
  }
}

/** Whether the bytes at `from` are this ASCII text followed by a quote. */
function matchesString(text: string, bytes: Buffer, from: number): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) !== bytes[from + i]) return false;
  return bytes[from + text.length] === QUOTE;
}

const MAX_RECENT_CHARS = 32;
/**
 * A cache of short strings, by hash. Names and short values repeat, and a new string takes far longer to make
 * and to use as the name of a property.
 */
const recent: string[] = new Array<string>(1024).fill('');

/** The string whose quotes are at `start` and `end - 1`. Undefined if it is invalid. */
export function decodeString(bytes: Buffer, start: number, end: number): unknown {
  let hash = 0;
  for (let at = start + 1; at < end - 1; at++) {
    const byte = bytes[at] ?? 0;
    // Escapes, control characters and bytes beyond printable ASCII (126 is `~`) need the full parser.
    if (byte < SPACE || byte > 126 || byte === BACKSLASH)
      return parseJson(bytes.toString('utf8', start, end));
    hash = (hash * 31 + byte) & 0xffffff;
  }
  const slot = hash % recent.length;
  const known = recent[slot] ?? '';
  if (known.length === end - start - 2 && matchesString(known, bytes, start + 1)) return known;
  const text = bytes.toString('latin1', start + 1, end - 1);
  if (text.length <= MAX_RECENT_CHARS) recent[slot] = text;
  return text;
}

const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const LITERALS = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['null', null],
]);

/** A number or a literal, else undefined. `JSON.parse` would be slow to reject each word of a text log. */
export function parseWord(text: string): unknown {
  return NUMBER.test(text) ? Number(text) : LITERALS.get(text);
}

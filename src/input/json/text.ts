// Scans and repairs JSON that is already in memory as text.
import { elementsOf, membersOf } from '../../common/json.ts';

/** The offset after the string that opens at `start`, or the end of the text. */
export function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let before = at - 1;
    while (before > start && text.charCodeAt(before) === 92) before--;
    if ((at - before) % 2 === 1) return at + 1;
  }
  return text.length;
}

/** The offset of the comma or bracket after a member's value; undefined if it is not before `limit`. */
export function endOfValue(text: string, start: number, limit: number): number | undefined {
  let depth = 0;
  for (let at = start; at < limit && at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 34) at = endOfString(text, at) - 1;
    else if (code === 123 || code === 91) depth++;
    else if (code === 125 || code === 93 ? depth-- === 0 : code === 44 && depth === 0) return at;
  }
  return undefined;
}

/** Splits objects that follow each other without a separator. The last part is whatever remains. */
export function splitObjects(text: string): string[] {
  const parts: string[] = [];
  for (let start = 0; start < text.length; ) {
    let end = start;
    do end = endOfValue(text, end + 1, text.length) ?? text.length;
    while (text[end] === ',');
    parts.push(text.slice(start, end + 1));
    start = text.indexOf('{', end + 1);
    if (start < 0) break;
  }
  return parts;
}

const MAX_SEARCHED_DEPTH = 32;

/**
 * Finds the elements of some arrays in the valid JSON that they were parsed from.
 * @returns for each array, the offset of its opening bracket and of the comma or bracket after each element
 */
export function locateElements(
  text: string,
  root: unknown,
  arrays: ReadonlySet<unknown>,
): Map<unknown, number[]> {
  const borders = new Map<unknown, number[]>();
  const skipSpace = (from: number): number => {
    let at = from;
    while (text.charCodeAt(at) <= 32) at++;
    return at;
  };
  /** Returns the offset of the comma or bracket after the value. */
  const visit = (from: number, value: unknown, depth: number): number => {
    let at = skipSpace(from);
    const isArray = text[at] === '[';
    if (value === undefined || (!isArray && text[at] !== '{') || depth > MAX_SEARCHED_DEPTH)
      return endOfValue(text, at, text.length) ?? text.length;
    const own = [at];
    if (arrays.has(value)) borders.set(value, own);
    const elements = arrays.has(value) ? [] : elementsOf(value);
    do {
      at = skipSpace(at + 1);
      if (isArray) at = visit(at, elements[own.length - 1], depth + 1);
      else if (text[at] === '"') {
        const end = endOfString(text, at);
        const key = text.slice(at + 1, end - 1);
        at = visit(
          skipSpace(end) + 1,
          membersOf(value)[key.includes('\\') ? JSON.parse(`"${key}"`) : key],
          depth + 1,
        );
      }
      own.push(at);
    } while (text[at] === ',');
    return skipSpace(at + 1);
  };
  visit(0, root, 0);
  return borders;
}

/** @param pattern global, and without groups */
export function replaceOutsideStrings(
  text: string,
  pattern: RegExp,
  replace: (match: string) => string,
): string {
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

const NOT_FINITE = /(?<![\w"-])(?:NaN|-?Infinity)(?![\w"])/g;

/** Turns `NaN` and `Infinity` into strings. Python writes them, although JSON has no such numbers. */
export function quoteNonFinite(text: string): string {
  return replaceOutsideStrings(text, NOT_FINITE, (word) => `"${word}"`);
}

const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})?/g;

/** Repairs strings that were written without escaping: a control character becomes a space, a stray backslash stays. */
export function repairStrings(text: string): string {
  return text.replace(/[^ -\uffff]/g, ' ').replace(ESCAPE, (found) => (found === '\\' ? '\\\\' : found));
}

import {
  BACKSLASH,
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COMMA,
  codeAt,
  OPEN_BRACE,
  OPEN_BRACKET,
  QUOTE,
  SPACE,
} from '../../../common/chars.ts';
import { parseJson } from '../../../common/json.ts';
import { quoteNonFinite, replaceOutsideStrings } from '../../../input/json/text.ts';

/** Parses an object or an array, which may be followed by a comma. Undefined if it is invalid. */
export function parseJsonLine(text: string): unknown {
  let last = text.length - 1;
  while (last > 0 && (codeAt(text, last) <= SPACE || codeAt(text, last) === COMMA)) last--;
  const close = codeAt(text, last);
  if (close !== CLOSE_BRACE && close !== CLOSE_BRACKET) return undefined;
  return parseJson(last === text.length - 1 ? text : text.slice(0, last + 1));
}

const TRAILING_COMMA = /,(?= ?[}\]])/g;
const MAX_LOOSE_CHARS = 65_536;

/** Accepts the `NaN` and `Infinity` that Python writes, as strings, and trailing commas. */
export function parseLooseJson(text: string): unknown {
  if (text.length > MAX_LOOSE_CHARS || !text.endsWith('}')) return undefined;
  const strict = replaceOutsideStrings(quoteNonFinite(text), TRAILING_COMMA, () => '');
  return strict === text ? undefined : parseJsonLine(strict);
}

const MAX_DEPTH = 16;

/**
 * Closes and parses an object that ends inside a string, as when a collector truncates a long record, or
 * after a comma, as when Elasticsearch continues with a stack trace on the next lines.
 */
export function parseTruncatedJson(text: string): unknown {
  if (codeAt(text, 0) !== OPEN_BRACE) return undefined;
  const open: string[] = [];
  let inString = false;
  let at = 0;
  for (; at < text.length; at++) {
    const c = codeAt(text, at);
    if (inString) {
      if (c === BACKSLASH) at++;
      else if (c === QUOTE) inString = false;
    } else if (c === QUOTE) inString = true;
    else if (c === OPEN_BRACE) open.push('}');
    else if (c === OPEN_BRACKET) open.push(']');
    else if (c === CLOSE_BRACE || c === CLOSE_BRACKET) open.pop();
    if (open.length > MAX_DEPTH) return undefined;
  }
  if (!inString && !text.endsWith(',')) return undefined;
  // Truncation right after a backslash leaves half an escape.
  const complete = at > text.length || !inString ? text.slice(0, -1) : text;
  return parseJson(`${complete}${inString ? '"' : ''}${open.reverse().join('')}`);
}

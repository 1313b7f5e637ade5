import { parseJson } from '../../../common/json.ts';
import { quoteNonFinite, replaceOutsideStrings } from '../../../input/json/text.ts';

/** Parses an object or an array, which may be followed by a comma. Undefined if it is invalid. */
export function parseJsonLine(text: string): unknown {
  const trimmed = text.trimEnd();
  const json = trimmed.endsWith(',') ? trimmed.slice(0, -1).trimEnd() : trimmed;
  return json.endsWith('}') || json.endsWith(']') ? parseJson(json) : undefined;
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
  if (!text.startsWith('{')) return undefined;
  const open: string[] = [];
  let inString = false;
  let at = 0;
  for (; at < text.length; at++) {
    const c = text[at];
    if (inString) {
      if (c === '\\') at++;
      else if (c === '"') inString = false;
    } else if (c === '"') inString = true;
    else if (c === '{') open.push('}');
    else if (c === '[') open.push(']');
    else if (c === '}' || c === ']') open.pop();
    if (open.length > MAX_DEPTH) return undefined;
  }
  if (!inString && !text.endsWith(',')) return undefined;
  // Truncation right after a backslash leaves half an escape.
  const complete = at > text.length || !inString ? text.slice(0, -1) : text;
  return parseJson(`${complete}${inString ? '"' : ''}${open.reverse().join('')}`);
}

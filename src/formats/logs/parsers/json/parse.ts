/**
 * Parses the JSON of a log line, including the invalid forms that logs have: truncated records, trailing
 * commas and `NaN`.
 */
import { isObject, parseJson } from '#common/json';
import { quoteLongIds, quoteNonFinite, replaceOutsideStrings } from '../../../json/text.ts';
import type { FormatContext } from '../format.ts';

/** Values nested deeper than this are dropped, so that code that walks a record cannot overflow the stack. */
export const MAX_NESTING = 100;

/**
 * Parses an object or an array, which may be followed by a comma. Undefined if it is invalid.
 * @param context is told if values were left out because they are nested too deeply
 */
export function parseJsonLine(text: string, context?: FormatContext): unknown {
  const trimmed = text.trimEnd();
  const json = trimmed.endsWith(',') ? trimmed.slice(0, -1).trimEnd() : trimmed;
  const value = json.endsWith('}') || json.endsWith(']') ? parseJson(quoteLongIds(json)) : undefined;
  // Each level takes two brackets, so a shorter text cannot be nested too deeply.
  if (json.length > 2 * MAX_NESTING && prune(value, MAX_NESTING)) context?.losses?.add('nesting');
  return value;
}

/** Replaces what lies deeper than some levels. @returns whether there was anything */
function prune(value: unknown, levels: number): boolean {
  let isPruned = false;
  if (Array.isArray(value))
    for (let i = 0; i < value.length; i++) {
      if (typeof value[i] !== 'object' || value[i] === null) continue;
      if (levels === 1) value[i] = '…';
      isPruned = levels === 1 || prune(value[i], levels - 1) || isPruned;
    }
  else if (isObject(value))
    for (const key in value) {
      if (typeof value[key] !== 'object' || value[key] === null) continue;
      if (levels === 1) value[key] = '…';
      isPruned = levels === 1 || prune(value[key], levels - 1) || isPruned;
    }
  return isPruned;
}

const TRAILING_COMMA = /,(?= ?[}\]])/g;
const MAX_LOOSE_CHARS = 65_536;

/** Accepts the `NaN` and `Infinity` that Python writes, as strings, and trailing commas. */
export function parseLooseJson(text: string, context: FormatContext): unknown {
  if (text.length > MAX_LOOSE_CHARS || !text.endsWith('}')) return undefined;
  const strict = replaceOutsideStrings(quoteNonFinite(text), TRAILING_COMMA, () => '');
  return strict === text ? undefined : parseJsonLine(strict, context);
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

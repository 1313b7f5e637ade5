import {
  AT,
  COLON,
  COMMA,
  codeAt,
  DOT,
  EQUALS,
  isDigit,
  isLetter,
  isSpace,
  MINUS,
  QUOTE,
  SLASH,
  SPACE,
  UNDERSCORE,
} from '../../../common/chars.ts';
import type { JsonObject } from '../../../common/json.ts';
import { endOfString } from '../../../input/json/text.ts';

export function keyEndAt(text: string, pos: number): number {
  let at = pos;
  for (; at < pos + 64; at++) {
    const c = codeAt(text, at);
    if (
      !isLetter(c) &&
      !isDigit(c) &&
      c !== UNDERSCORE &&
      c !== MINUS &&
      c !== DOT &&
      c !== SLASH &&
      c !== AT
    )
      break;
  }
  return at;
}

/**
 * Parses `key=value` pairs from `pos` on. Quoted values may contain spaces and `\"`. Undefined unless most of
 * the text is pairs.
 */
export function logfmtFields(text: string, pos: number): JsonObject | undefined {
  const fields: JsonObject = {};
  let pairs = 0;
  let bare = 0;
  let at = pos;
  while (at < text.length) {
    while (isSpace(codeAt(text, at)) || codeAt(text, at) === COMMA) at++;
    if (at >= text.length) break;
    const keyEnd = keyEndAt(text, at);
    if (keyEnd > at && codeAt(text, keyEnd) === EQUALS) {
      const key = text.slice(at, keyEnd);
      const start = keyEnd + 1;
      const quoted = codeAt(text, start) === QUOTE;
      at = quoted ? endOfString(text, start) : valueEnd(text, start);
      // The logger writes its level first. A later one is the program's own, such as a level of compaction.
      if (key !== 'level' || fields.level === undefined)
        fields[key] = quoted ? unquote(text.slice(start, at)) : text.slice(start, at);
      pairs++;
    } else {
      bare++;
      at = valueEnd(text, Math.max(keyEnd, at + 1));
    }
  }
  if (pairs === 0 || bare > pairs) return undefined;
  return fields;
}

function valueEnd(text: string, pos: number): number {
  const end = text.indexOf(' ', pos);
  const stop = end < 0 ? text.length : end;
  const tab = text.indexOf('\t', pos);
  return tab >= 0 && tab < stop ? tab : stop;
}

/** The text inside double quotes, escapes resolved. */
export function unquote(quoted: string): string {
  if (!quoted.includes('\\')) return quoted.slice(1, quoted.endsWith('"') ? -1 : undefined);
  try {
    const value: unknown = JSON.parse(quoted);
    return typeof value === 'string' ? value : quoted;
  } catch {
    return quoted.slice(1, -1).replaceAll('\\"', '"');
  }
}

const isSeparator = (c: number): boolean => isSpace(c) || c === COMMA || c === COLON;

/**
 * Splits a message from the pairs after it, as hclog, klog and Rust's tracing write them: `text: key=value`
 * or `text key=value`.
 */
export function splitTrailingPairs(text: string): { message: string; fields: JsonObject | undefined } {
  const equals = text.indexOf('=');
  if (equals <= 0) return { message: text, fields: undefined };
  let start = equals;
  while (start > 0 && keyEndAt(text.charAt(start - 1), 0) === 1) start--;
  if (start === 0 || start === equals || codeAt(text, start - 1) !== SPACE)
    return { message: text, fields: undefined };
  let end = start - 1;
  while (end > 0 && isSeparator(codeAt(text, end - 1))) end--;
  const message = text.slice(0, end);
  const fields = logfmtFields(text, start);
  return fields && message ? { message, fields } : { message: text, fields: undefined };
}

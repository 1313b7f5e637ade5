/**
 * Parses the `key=value` pairs of logfmt, and separates a message from the pairs that a logger wrote after
 * it.
 */
import type { JsonObject } from '#common/json';
import { endOfString } from '../../../json/text.ts';

/** A message without the attributes that were written after it. */
export interface MessageParts {
  message: string;
  fields?: JsonObject | undefined;
}

/** A key with its value, or with the quote that opens it; or a bare word. */
const TOKEN = /([\w./@-]{1,64})=(?:"|([^ \t]*))|[^ \t,][^ \t]*/g;

/**
 * Parses `key=value` pairs from `pos` on. Quoted values may contain spaces and `\"`. Undefined unless most of
 * the text is pairs.
 */
export function logfmtFields(text: string, pos: number): JsonObject | undefined {
  const fields: JsonObject = {};
  let pairs = 0;
  let words = 0;
  TOKEN.lastIndex = pos;
  for (let token = TOKEN.exec(text); token !== null; token = TOKEN.exec(text)) {
    const [, key, plain] = token;
    if (key === undefined) {
      words++;
      continue;
    }
    pairs++;
    const quote = TOKEN.lastIndex - 1;
    if (plain === undefined) TOKEN.lastIndex = endOfString(text, quote);
    // The logger writes its level first. A later one is the program's own, such as a level of compaction.
    if (key !== 'level' || fields.level === undefined)
      fields[key] = plain ?? unquote(text.slice(quote, TOKEN.lastIndex));
  }
  return pairs === 0 || words > pairs ? undefined : fields;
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

/** Matches at an equals sign, and captures the separator and the key before it. */
const KEY_BEFORE = /(?<=([ \t,:]{0,200} )([\w./@-]{1,200}))=/y;

/** Splits a message from the pairs after it, as hclog and Rust's tracing write them: `text: key=value`. */
export function splitTrailingPairs(text: string): MessageParts {
  const equals = text.indexOf('=');
  KEY_BEFORE.lastIndex = equals;
  const [, separator = '', key] = KEY_BEFORE.exec(text) ?? [];
  if (key === undefined) return { message: text };
  const message = text.slice(0, equals - key.length - separator.length);
  const fields = logfmtFields(text, equals - key.length);
  return fields && message ? { message, fields } : { message: text };
}

/** Splits a quoted message from the pairs after it, as klog writes them: `"text" key=value`. */
export function splitQuotedMessage(text: string): MessageParts {
  if (!text.startsWith('"')) return { message: text };
  const end = endOfString(text, 0);
  return { message: unquote(text.slice(0, end)), fields: logfmtFields(text, end) };
}

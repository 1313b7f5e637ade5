/**
 * Masks the values in what a call addresses: a path, a statement or a command. Calls that differ only in their ids and
 * literals then count as one operation.
 */

const MAX_STATEMENT_CHARS = 160;

export const VARIABLE = /\b(?:\d{1,20}|[\da-f]{8,64}(?:-[\da-f]{4,12}){0,4})\b/g;

export const URL_PATH = /^(?:[a-z]{2,10}:\/\/[^/]{0,300})?(\/[^?#]{0,300})/;

const SQL = /^(?:select|insert|update|delete|merge|with|call|create|alter|drop|begin|commit|rollback) ?\b/i;

const COMMENT = /\/\*[^*]{0,300}(?:\*\/|$)/g;

/** A string, also one that was cut off, or a number that is no placeholder such as `$1`. */
const LITERAL = /'[^']{0,300}(?:'|$)|(?<![\w$:@.])\d[\d.]{0,30}/g;

const VALUE_LIST = /\b(IN|VALUES) ?\((?:[?$@:][\w]{0,9}|[, ()]){1,300}/gi;

/** A command of a key-value store, and the namespace of its key: `GET product:4`. */
const COMMAND = /^([\w.]{1,40})(?: ([A-Za-z][A-Za-z_-]{0,30}:))?/;

/** The path of a URL, with `*` for numbers and ids. */
export function maskPath(url: string): string {
  return (URL_PATH.exec(url)?.[1] ?? '/').replace(VARIABLE, '*');
}

/** A statement without its values, or a command with the namespace of its key. */
export function maskStatement(given: string): string {
  const text = given.replace(COMMENT, '').replace(/\s+/g, ' ').trim();
  if (SQL.test(text))
    return text.replace(LITERAL, '?').replace(VALUE_LIST, '$1 (…) ').slice(0, MAX_STATEMENT_CHARS).trim();
  const [, command = '', namespace] = COMMAND.exec(text) ?? [];
  return namespace === undefined ? command : `${command} ${namespace}*`;
}

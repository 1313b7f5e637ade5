/**
 * What all protocols hide, beside their logins. A request that names a secret has its values masked, and so has all that
 * answers it: rows, the text of an error, and copied data. Names, statuses, codes and counts stay.
 */

import { LRUCache } from 'lru-cache';
import { REDACTED } from '#common/safety/secrets/redaction';
import { isSecretName } from '#common/safety/secrets/secret-names';

const MAX_NAME_CHARS = 1_000;
/** `tokens` alone is usually a count. */
const KEY_ENDING =
  /(?<=secret|password|key|(?:access|api|auth|refresh|reset|session).?token)s$|[_-](?:\d{1,20}|resets?)$/i;
const PIN = /(?<![a-z])pin(?:[_-]?code)?$/i;
/** The same names come again and again, and the test is slow beside the rest of a message's way. */
const judged = new LRUCache<string, boolean>({ max: 2_000 });
/** Where the answers to secret requests go. They come on other connections than the request. */
const replyAddresses = new LRUCache<string, true>({ max: 2_000 });

/** Whether any part of a key, path, topic, column or field is named like a secret: `refresh_token:user:42`. */
export function namesSecret(name: string = ''): boolean {
  return name !== '' && name.length <= MAX_NAME_CHARS && name.split(/[\s:/.|#{}]/).some(isSecretKey);
}

/** In a key, the name may be that of a collection, or have a number: `/secrets/db`, `token_42`, `password_reset`. */
function isSecretKey(part: string): boolean {
  return isSecretPart(part) || isSecretPart(part.replace(KEY_ENDING, ''));
}

/** Notes the topic, subject or queue to which a broker's secret request is answered. */
export function noteReplyAddress(address: string | undefined): void {
  if (address && address.length <= MAX_NAME_CHARS) replyAddresses.set(address, true);
}

export function isReplyAddress(address: string): boolean {
  return replyAddresses.has(address);
}

/** Whether a parameter is the name of a secret, as in a table of settings. A sentence with such a word is none. */
export function isSecretParameter(value: string): boolean {
  return !value.includes(' ') && namesSecret(value);
}

/** Whether any identifier in a statement or a script is. */
export function mentionsSecret(code: string): boolean {
  return code.split(/[^\w-]+/).some(isSecretKey);
}

function isSecretPart(part: string): boolean {
  if (part.length < 3) return false;
  let isSecret = judged.get(part);
  if (isSecret === undefined) {
    isSecret = isSecretName(part) || PIN.test(part);
    if (part.length <= MAX_NAME_CHARS) judged.set(part, isSecret);
  }
  return isSecret;
}

/** Some values, or the mask in their place. */
export function veiled(isSecret: boolean | undefined, values: string): string {
  return isSecret && values !== '' ? REDACTED : values;
}

/** The values of a row, each masked if its column names a secret, or another value does, as in a table of settings. */
export function veiledByName(names: readonly string[], values: readonly string[]): string[] {
  const nameAt = values.findIndex((value, i) => !namesSecret(names[i]) && isSecretParameter(value));
  return values.map((value, i) => veiled(nameAt < 0 ? namesSecret(names[i]) : i !== nameAt, value));
}

/**
 * The text of an error or a notice. It may quote the values of its request, or a whole row with any column, so if the
 * request or the text itself names a secret, the text ends where its first quotation or value begins.
 */
export function errorWords(isSecret: boolean | undefined, text: string): string {
  const quote = isSecret || mentionsSecret(text) ? text.search(/['"`({[=]|: /) : -1;
  return quote < 0 ? text : `${text.slice(0, quote).trimEnd()} ${REDACTED}`.trimStart();
}

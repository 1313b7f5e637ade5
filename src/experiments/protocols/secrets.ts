/**
 * The masking rules that all protocols share, apart from logins. If a request names a secret, such as the key
 * `api_key`, its values are masked, and so is all that answers it: rows, the text of an error, and copied data.
 * Names, statuses, codes and counts stay. Masked values can also be learned, so that they are masked in the rest of
 * the run. The evidence for a learned value is `named` if it is surely the secret, and `near` if it only stood
 * beside a secret's name.
 */

import { LRUCache } from 'lru-cache';
import type { Evidence } from '#common/safety/known-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { isSecretName } from '#common/safety/secrets/secret-names';
import { runSecrets } from '../events/run-secrets.ts';

const MAX_NAME_CHARS = 1_000;
/**
 * An ending to remove before a name is tested: a plural, a number or `_reset`. Plain `tokens` keeps its plural, since
 * it is usually a count.
 */
const KEY_ENDING =
  /(?<=secret|password|key|(?:access|api|auth|refresh|reset|session).?token)s$|[_-](?:\d{1,20}|resets?)$/i;
/** Of a long payload, only the start is searched for secrets to learn. */
const LEARNED_CHARS = 4_000;
/** The column or member that has the value of a setting or of a stored secret. */
const VALUE_NAME = /^(?:\w{1,30}_)?(?:val(?:ue)?|data)(?: |$)/i;
const VALUE_MEMBER = /(?:^|[{,] ?"(?:value|data)" ?: ?)"((?:[^"\\]|\\.){1,4000})"/g;
const PIN = /(?<![a-z])pin(?:[_-]?code)?$/i;
/**
 * Caches whether a name is that of a secret. The same names recur, and the test is slow compared with forwarding a
 * message.
 */
const judged = new LRUCache<string, boolean>({ max: 2_000 });
/**
 * The addresses to which the answers to secret requests go. Those answers come on other connections than the request.
 */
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

/**
 * Whether a parameter is the name of a secret, as in a table of settings. A sentence with such a word does not count.
 */
export function isSecretParameter(value: string): boolean {
  return !value.includes(' ') && namesSecret(value);
}

/** Whether any identifier in a statement or a script is the name of a secret. */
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

/** `named` if a key or a field ends with the name of a secret, so that its value is that secret, as for `user:7:api_key`. */
export function evidenceOf(name: string = ''): Evidence {
  const parts = name.slice(-MAX_NAME_CHARS).split(/[\s:/.]/);
  return isSecretPart(parts.at(-1) ?? '') ? 'named' : 'near';
}

/** The values, or the mask in their place if `isSecret`. They are not learned, since most are harmless. */
export function concealed(isSecret: boolean | undefined, values: string): string {
  return isSecret && values !== '' ? REDACTED : values;
}

/** Like `concealed`, but a secret payload is also learned. */
export function veiled(isSecret: boolean | undefined, payload: string, evidence: Evidence = 'near'): string {
  if (isSecret) learnPayload(payload, evidence);
  return concealed(isSecret, payload);
}

/** Learns a payload that is one value, or else the secrets that it names. */
export function learnPayload(payload: string, evidence: Evidence): void {
  const [secrets, start] = [runSecrets(), payload.slice(0, LEARNED_CHARS)];
  if (!/^[[{"]|^\w{1,64}=[^=]/.test(start)) secrets.learn(payload, evidence);
  if (!/[ :=?"]/.test(start)) return;
  secrets.learnFrom(start);
  for (const [, value = ''] of start.matchAll(VALUE_MEMBER)) secrets.learn(value, evidence);
}

/** Learns the credential in a header, which is itself left out: `Authorization: Bearer X`, `X-Api-Key: X`. */
export function learnHeader(name: string, value: string): void {
  if (!isSecretPart(name) || name.endsWith('cookie')) return;
  const words = value.trim().split(' ');
  const [scheme = '', credential = ''] = [words[0], words.at(-1)];
  if (words.length <= 2) runSecrets().learn(credential, 'named');
  const login = /^basic$/i.test(scheme) ? Buffer.from(credential, 'base64').toString() : '';
  if (login.includes(':'))
    learnLogin(login.slice(0, login.indexOf(':')), login.slice(login.indexOf(':') + 1));
}

export function learnLogin(user: string, password: string): void {
  runSecrets().spare(user);
  runSecrets().learn(password, 'named');
}

/** Learns the values of the columns that name a secret, and the value of a setting that has such a name. */
export function learnRow(names: readonly string[], values: readonly string[]): void {
  const setting = values.find((value, i) => !namesSecret(names[i]) && isSecretParameter(value));
  for (const [i, value] of values.entries()) {
    const name = names[i] ?? '';
    if (namesSecret(name)) learnPayload(value, evidenceOf(name));
    else if (setting !== undefined && VALUE_NAME.test(name)) learnPayload(value, evidenceOf(setting));
  }
}

/** The values of a row, each masked if its column names a secret, or another value does, as in a table of settings. */
export function veiledByName(names: readonly string[], values: readonly string[]): string[] {
  const nameAt = values.findIndex((value, i) => !namesSecret(names[i]) && isSecretParameter(value));
  if (nameAt >= 0 || names.some(namesSecret)) learnRow(names, values);
  return values.map((value, i) => concealed(nameAt < 0 ? namesSecret(names[i]) : i !== nameAt, value));
}

/**
 * The text of an error or a notice. It may quote the values of its request, or a whole row with any column, so if the
 * request or the text itself names a secret, the text ends where its first quotation or value begins.
 */
export function errorWords(isSecret: boolean | undefined, text: string): string {
  const quote = isSecret || mentionsSecret(text) ? text.search(/['"`({[=]|: /) : -1;
  return quote < 0 ? text : `${text.slice(0, quote).trimEnd()} ${REDACTED}`.trimStart();
}

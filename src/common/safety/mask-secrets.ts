import { findClientPasswords, findStatementSecrets } from './secrets/commands.ts';
import { findHttpSecrets, findUserInfo } from './secrets/http.ts';
import { findNamedValues, isSecretField, isSecretName } from './secrets/named-values.ts';
import { REDACTED, redactSpans, type Span } from './secrets/redaction.ts';
import { findPrivateKeys, findVendorTokens } from './secrets/tokens.ts';

export { isSecretField, isSecretName };

const FINDERS: readonly ((text: string) => Span[])[] = [
  findPrivateKeys,
  findUserInfo,
  findVendorTokens,
  findHttpSecrets,
  findNamedValues,
  findClientPasswords,
  findStatementSecrets,
];

/** A color code, including those whose escape character is spelled out, as in JSON, shells and syslog. */
const COLOR = /(?:(?:\u001b|\\{1,4}(?:u001[bB]|x1[bB]|033|e)|#033|␛)\[|\u009b)[\d;:]{0,40}[mK]/g;

/** A mask changes the context of its neighbors, so masking is repeated until nothing changes. */
const MAX_PASSES = 6;

/**
 * Replaces passwords, tokens and private keys with `[REDACTED]` and keeps the key before them. Identifiers that an
 * investigation needs (trace ids, UUIDs, commit hashes, fencing tokens) stay. Color codes are ignored: a text with a
 * secret is returned without them, any other text unchanged.
 * Call it before truncating or splitting a text, since most secrets are recognized by their context. It is idempotent
 * and linear in the length of the text.
 */
export function maskSecrets(text: string): string {
  const plain = text.replace(COLOR, '');
  let masked = plain;
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const spans: Span[] = [];
    for (const find of FINDERS) for (const span of find(masked)) spans.push(span);
    const next = spans.length === 0 ? masked : redactSpans(masked, spans);
    if (next === masked) break;
    masked = next;
  }
  return masked === plain ? text : masked;
}

/** Deeper values are replaced as a whole, so that no input overflows the stack. */
const MAX_DEPTH = 200;
/** OTLP wraps a value in an object that names its type. */
const TYPED_VALUE = /^(?:string|int)_?value$/i;

/**
 * Copies a JSON object and masks values that are secret by position: under a secret's name (`{"password": 1234}`), in
 * such a name/value pair, or in an argument list. Secrets inside a string are left to {@link maskSecrets}.
 */
export function maskFields(object: object): Record<string, unknown> {
  return maskMembers(object, '', 0);
}

function maskMembers(object: object, parentKey: string, depth: number): Record<string, unknown> {
  const members: [string, unknown][] = Object.entries(object);
  const pairName = members.find(([key]) => /^(?:name|key)$/i.test(key))?.[1];
  const nameOf = (key: string): string => {
    if (typeof pairName === 'string' && /^value$/i.test(key)) return pairName;
    return TYPED_VALUE.test(key) ? parentKey : key;
  };
  return Object.fromEntries(members.map(([key, value]) => [key, maskValue(nameOf(key), value, depth + 1)]));
}

function maskValue(key: string, value: unknown, depth: number): unknown {
  if (typeof value === 'string' || typeof value === 'number')
    return isSecretField(key, value) ? REDACTED : value;
  if (typeof value !== 'object' || value === null) return value;
  if (depth > MAX_DEPTH) return REDACTED;
  if (!Array.isArray(value)) return maskMembers(value, key, depth);
  if (!isSecretName(key) && value.every((item) => typeof item === 'string')) return maskArguments(value);
  return value.map((item) => maskValue(key, item, depth + 1));
}

/** Masks arguments in the context of their neighbors: `["redis-cli", "-a", "x"]`. */
function maskArguments(items: readonly string[]): readonly unknown[] {
  if (!items.some((item) => item.startsWith('-'))) return items;
  const masked = maskSecrets(JSON.stringify(items));
  try {
    const parsed: unknown = JSON.parse(masked);
    if (Array.isArray(parsed)) return parsed;
  } catch {
    // A mask covered a quote of the list.
  }
  return [masked];
}

/** Removing shorter text would garble a message, and so give it away. */
const MIN_KNOWN_CHARS = 4;

/** Masks credentials whose values are known. */
export function removeSecrets(text: string, secrets: readonly string[]): string {
  return secrets
    .map((secret) => secret.trim())
    .filter((secret) => secret.length >= MIN_KNOWN_CHARS)
    .reduce((rest, secret) => rest.replaceAll(secret, '[REDACTED]'), text);
}

import { isSecretField, isSecretName, maskSecrets } from './mask-secrets.ts';
import { REDACTED } from './redacted.ts';

/** Deeper values are replaced as a whole, so that no input overflows the stack. */
const MAX_DEPTH = 200;
/** OTLP wraps a value in an object that names its type. */
const TYPED_VALUE = /^(?:string|int)_?value$/i;

/**
 * Copies a JSON object and masks what is a secret by its place: a value under a secret's name (`{"password": 1234}`),
 * the value of such a name/value pair, and a password in a list of arguments. Secrets inside a string are left to
 * {@link maskSecrets}.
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

/** Each argument is judged with its neighbours: `["redis-cli", "-a", "x"]`. */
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

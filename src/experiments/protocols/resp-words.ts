/**
 * Shows the commands and replies of Redis and Valkey as a line of text ("words"), without credentials and the values
 * of secret keys. To veil a value is to mask it and also learn it, so that it is masked elsewhere in the run. The
 * evidence for a learned value is `named` if it is surely the secret, and `near` if it only stood beside a secret's
 * name.
 */

import type { Evidence } from '#common/safety/known-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { keysOf } from './resp-meaning.ts';
import { errorWords, evidenceOf, learnLogin, learnPayload, namesSecret, veiled } from './secrets.ts';
import { joinWords, setOf } from './words.ts';

const SECRET_SETTING = /^(?:requirepass|masterauth|primaryauth|auth-pass|sentinel-pass|tls-[a-z-]*-pass)$/i;
/** Commands that need no masking, since their arguments are only names, positions and times. */
const WITHOUT_VALUES = setOf(
  'EXPIRE PEXPIRE EXPIREAT PEXPIREAT BLPOP BRPOP BZPOPMIN BZPOPMAX LMOVE BLMOVE BRPOPLPUSH LPOP RPOP LRANGE LINDEX',
  'GETEX GETRANGE HGET HMGET HDEL HEXISTS XREAD XREADGROUP SCAN PSUBSCRIBE PUNSUBSCRIBE JSON.GET',
);
const STRING_COMMANDS = setOf('GET SET SETNX GETSET GETDEL');
const REPLIES_WITH_NAMES = setOf('KEYS SCAN HKEYS RANDOMKEY TYPE PUBSUB');
/** A key that is a literal in a script: `redis.call('GET', 'api_key')`. */
const KEY_IN_SCRIPT = /call\( ?['"]\w{1,30}['"] ?, ?['"]([^'"]{1,200})/g;
/** The types of RESP for statuses and counts. */
const STATUS_TYPES = '+:#';
const MAX_FIELD_CHARS = 200;
const NIL = '(nil)';

/** A value of RESP, flattened. */
export interface Value {
  readonly type: string;
  /** The words of each of its strings and numbers. */
  readonly items: string[];
  /** For an aggregate, the type of each element and the index of its first item. */
  readonly elements: { readonly type: string; readonly from: number }[];
  hasError: boolean;
  /** For a command with the source of a script, its hash. */
  script?: string;
}

/** What the wording of a reply needs to know of its command. */
export interface Secrecy {
  readonly isSecret: boolean;
  readonly isLogin?: boolean;
  /** `named` if the reply is the secret itself, as for `GET api_key`. */
  readonly evidence?: Evidence;
  /** For a reply with an element for each key, field or queued command: `1` for each secret one, and `0` for others. */
  readonly elements?: string | undefined;
}

/** Whether an item is the name of a secret field. A sentence or a document is no name, whatever it mentions. */
function isSecretField(item: string = ''): boolean {
  return item.length <= MAX_FIELD_CHARS && !/[ "]/.test(item) && namesSecret(item);
}

/** The value of a field that is named like a secret is masked: `HSET user:1 password VALUE`. */
function withoutSecretFields(items: readonly string[]): string[] {
  return items.map((item, index) =>
    veiled(item !== NIL && isSecretField(items[index - 1]), item, evidenceOf(items[index - 1])),
  );
}

/** How many arguments of a command come before its credentials. Undefined if it has none. */
function countPublic(name: string, items: readonly string[]): number | undefined {
  const after = (pattern: RegExp): number | undefined =>
    items.findIndex((item) => pattern.test(item)) + 1 || undefined;
  if (name === 'AUTH') return 1;
  if (name === 'HELLO' || name === 'MIGRATE') return after(/^auth2?$/i);
  if (name === 'CONFIG' || name === 'SENTINEL') return after(SECRET_SETTING);
  return name === 'ACL' && items[1]?.toUpperCase() === 'SETUSER' ? 3 : undefined;
}

/** Learns the password in `AUTH [user] X`, `HELLO 3 AUTH user X`, `CONFIG SET requirepass X` and `ACL SETUSER user >X`. */
function learnCredentials(name: string, items: readonly string[], count: number): void {
  const [first = '', second = ''] = items.slice(count);
  const hasUser =
    name === 'AUTH' ? second !== '' : name === 'HELLO' || /^auth2$/i.test(items[count - 1] ?? '');
  if (name !== 'ACL') learnLogin(hasUser ? first : '', hasUser ? second : first);
  else for (const rule of items) if (rule.startsWith('>')) learnLogin(items[2] ?? '', rule.slice(1));
}

/** Masks the items from an index on, and learns the secrets among them. */
function veilFrom(items: readonly string[], count: number, evidence: Evidence = 'near'): readonly string[] {
  // Only `SET key value` and its like are sure to have the secret first. In a hash, that is the name of a field.
  for (const [i, item] of items.slice(count).entries()) learnPayload(item, i === 0 ? evidence : 'near');
  return cutAt(items, count);
}

function cutAt(items: readonly string[], count: number): readonly string[] {
  return count < items.length ? [...items.slice(0, count), REDACTED] : items;
}

/**
 * The arguments of a command as they may be shown, and what must be masked in its reply.
 * @param runsSecretScript whether it calls a script, loaded earlier, that names a secret
 */
export function maskCommand(
  items: readonly string[],
  runsSecretScript = false,
): Secrecy & { shown: readonly string[] } {
  const name = items[0]?.toUpperCase() ?? '';
  const count = countPublic(name, items) ?? items.length;
  if (count < items.length) {
    learnCredentials(name, items, count);
    return { shown: cutAt(items, count), isSecret: false, isLogin: true };
  }
  const keys = keysOf(items);
  if (name === 'MGET' || name === 'MSET' || name === 'MSETNX') {
    const elements = keys.map((key) => Number(namesSecret(key))).join('');
    const isValue = (index: number): boolean => name !== 'MGET' && elements[index / 2 - 1] === '1';
    const shown = items.map((item, index) => veiled(isValue(index), item, evidenceOf(items[index - 1])));
    return { shown, isSecret: elements.includes('1'), elements };
  }
  const scriptAt = name === 'SCRIPT' ? 2 : Number(name === 'EVAL' || name === 'EVAL_RO');
  const script = (scriptAt > 0 && items[scriptAt]) || '';
  const isSecretScript = script !== '' && script.matchAll(KEY_IN_SCRIPT).some(([, key]) => namesSecret(key));
  if (isSecretScript || runsSecretScript || keys.some(namesSecret)) {
    if (WITHOUT_VALUES.has(name)) return { shown: items, isSecret: true };
    // All that is stored under a secret's name is secret: `SETEX api_key 60 VALUE`.
    const lastKey = keys.length > 0 ? items.indexOf(keys.at(-1) ?? '', keys.length) : 2;
    const evidence = STRING_COMMANDS.has(name) ? evidenceOf(keys[0]) : 'near';
    const shown = veilFrom(items, lastKey + 1, evidence);
    return {
      shown: isSecretScript ? shown.with(scriptAt, errorWords(true, script)) : shown,
      isSecret: true,
      evidence,
    };
  }
  const fields = items.slice(2).map((item) => Number(isSecretField(item)));
  const isSecret = fields.includes(1) || (name === 'ACL' && /^genpass$/i.test(items[1] ?? ''));
  const shown = isSecret && !WITHOUT_VALUES.has(name) ? withoutSecretFields(items) : items;
  const evidence = isSecret && name === 'HGET' ? evidenceOf(items[2]) : 'near';
  return { shown, isSecret, evidence, elements: name === 'HMGET' ? fields.join('') : undefined };
}

/** Masks a line of MONITOR, such as `1700000000.1 [0 127.0.0.1:5000] "AUTH" "secret"`. */
export function monitorWords(line: string): string {
  const from = line.indexOf('] "') + 2;
  const quoted = line.slice(from).matchAll(/"((?:[^"\\]|\\.)*)"? ?/gy);
  const { shown } = maskCommand(Array.from(quoted, ([, item = '']) => item));
  return line.slice(0, from) + shown.map((item) => (item === REDACTED ? item : `"${item}"`)).join(' ');
}

/** What a server sends by itself: `message CHANNEL PAYLOAD`, or a confirmation or invalidation, which has only names. */
export function pushWords({ items }: Value): string {
  const [kind = ''] = items;
  if (!/^[ps]?message$/.test(kind))
    return joinWords(/subscribe$|^invalidate$/.test(kind) ? items : withoutSecretFields(items));
  const channelAt = kind === 'pmessage' ? 2 : 1;
  return joinWords(namesSecret(items[channelAt]) ? veilFrom(items, channelAt + 1) : items);
}

function valueWords(type: string, items: readonly string[], isSecret: boolean, evidence?: Evidence): string {
  if (type === '-' || type === '!') return errorWords(isSecret, joinWords(items));
  // A line without a type is from another protocol with the same commands.
  const isData = !STATUS_TYPES.includes(type) && items.some((item) => item !== NIL);
  return joinWords(isSecret && isData ? veilFrom(items, 0, evidence) : withoutSecretFields(items));
}

export function replyWords({ type, items, elements }: Value, name: string, secrecy: Secrecy): string {
  const { isSecret, isLogin = false, elements: flags, evidence } = secrecy;
  if (type === '-' || type === '!') return valueWords(type, items, isSecret || isLogin);
  if (name === 'CONFIG') {
    const isHidden = (setting = ''): boolean => SECRET_SETTING.test(setting) || isSecretField(setting);
    return joinWords(items.map((item, index) => veiled(isHidden(items[index - 1]), item)));
  }
  if (REPLIES_WITH_NAMES.has(name) || name === 'SCRIPT') return joinWords(items);
  if (elements.length === 0 || elements.length !== flags?.length)
    return valueWords(type, items, isSecret, evidence);
  return joinWords(
    elements.map(({ type, from }, index) =>
      valueWords(type, items.slice(from, elements[index + 1]?.from), flags[index] === '1'),
    ),
  );
}

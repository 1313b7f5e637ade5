/**
 * *Masks* secrets, which means replacing them with `[REDACTED]`, in text and in parsed JSON. Each *finder* in
 * `secrets/` recognizes one way in which secrets appear, and returns their ranges. A *pair* is an object such as
 * `{name: "DB_PASSWORD", value: "x"}`. A *holder* is a list or an object under a secret's name, such as
 * `credentials`.
 */

import { decodeBase64Text } from '../base64.ts';
import { isObject, membersOf } from '../json.ts';
import { detach } from '../shorten.ts';
import type { TextRange } from '../text-range.ts';
import { cleanText } from './clean-text.ts';
import { findCardNumbers, isCardField } from './secrets/cards.ts';
import { findClientPasswords, findStatementSecrets } from './secrets/commands.ts';
import { findCuedValues } from './secrets/cued-values.ts';
import { findEchoedValues } from './secrets/echoed-values.ts';
import { findHttpSecrets, findUserInfo } from './secrets/http.ts';
import { findSecretData, holdsSecretData } from './secrets/kubernetes.ts';
import { findNamedValues, isSecretField, isSecretName } from './secrets/named-values.ts';
import {
  findListedSecrets,
  findPairedSecrets,
  findValuesAboveNames,
  isSecretNeighbor,
  PAIR_NAME,
  PAIR_VALUE,
  pairName,
  TYPE_WRAPPER,
} from './secrets/neighbors.ts';
import { findNestedValues, isHolderName, isNestedSecret } from './secrets/nested-values.ts';
import { findPercentEncoded } from './secrets/percent-encoded.ts';
import { matchRanges, REDACTED, redactRanges } from './secrets/redaction.ts';
import { findBlockSecrets, isSecretName as isSecretColumn } from './secrets/secret-names.ts';
import { findRowSecrets } from './secrets/sql-rows.ts';
import { findPrivateKeys, findVendorTokens } from './secrets/tokens.ts';

export { isSecretField, isSecretName };

function findEchoes(text: string): TextRange[] {
  return findEchoedValues(text, isSecretColumn);
}

type Finder = (text: string) => TextRange[];

const PLAIN_FINDERS: readonly Finder[] = [
  findPrivateKeys,
  findUserInfo,
  findVendorTokens,
  findHttpSecrets,
  findNamedValues,
  findNestedValues,
  findEchoes,
  findCuedValues,
  findBlockSecrets,
  (text) => findRowSecrets(text, isSecretField),
  findClientPasswords,
  findStatementSecrets,
  findListedSecrets,
  findPairedSecrets,
  findValuesAboveNames,
  findSecretData,
  findCardNumbers,
  findListedArguments,
];
const FINDERS: readonly Finder[] = [
  ...PLAIN_FINDERS,
  findEncodedSecrets,
  (text) => findPercentEncoded(text, (decoded) => PLAIN_FINDERS.flatMap((find) => find(decoded))),
];

const BASE64_RUN = /(?<![A-Za-z\d+/])[A-Za-z\d+/]{16,}={0,2}/g;
/** How ASCII begins in base64. This spares decoding most names, paths and hashes. */
const ENCODED_ASCII = /^(?:[A-Za-f][A-HQ-Xg-nw-z0-3][ABEFIJMNQRUVYZcdghklopstwx014589].){3}/;

/**
 * Finds base64, whole or truncated, of a text that holds a secret. The recursion ends, since each decoding shortens
 * the text by a quarter.
 */
function findEncodedSecrets(text: string): TextRange[] {
  // All runs are collected first, because the recursive call would reset the position of `BASE64_RUN`.
  return matchRanges(text, BASE64_RUN, (run) => ENCODED_ASCII.test(run)).filter(({ start, end }) => {
    const decoded = decodeBase64Text(text.slice(start, end - ((end - start) % 4)));
    return decoded !== undefined && FINDERS.some((find) => find(decoded).length > 0);
  });
}

const OTLP_ITEM = /\{\s?"string_?[vV]alue":\s?"((?:[^"\\]|\\.){0,2000})"\s?\}/dg;
/** Items of one list have only a comma and a space between them. */
const ITEM_GAP = 2;

const BARE_ITEM = /(?<=\[|, )([^\s,[\]"']{1,500})(?=, |\])/dg;

/** Finds secrets among arguments as OTLP lists them, each in an object of its own, or as Java does, without quotes. */
function findListedArguments(text: string): TextRange[] {
  const isOtlp = text.includes('alue":"-') || text.includes('alue": "-');
  if (!isOtlp && !text.includes(', -')) return [];
  const lists: (TextRange & { item: string })[][] = [];
  let listEnd = -Infinity;
  for (const { 0: whole, 1: item = '', index, indices } of text.matchAll(isOtlp ? OTLP_ITEM : BARE_ITEM)) {
    if (index - listEnd > ITEM_GAP) lists.push([]);
    const [start = 0, end = 0] = indices?.[1] ?? [];
    lists.at(-1)?.push({ start, end, item });
    listEnd = index + whole.length;
  }
  return lists.flatMap((list) => {
    const masked = maskArguments(list.map(({ item }) => item));
    return list.filter(({ item }, i) => masked[i] !== item && !item.includes(REDACTED));
  });
}

/** A color code, including those whose escape character is spelled out, as in JSON, shells and syslog. */
const COLOR = /(?:(?:\u001b|\\{1,4}(?:u001[bB]|x1[bB]|033|e)|#033|␛)\[|\u009b)[\d;:]{0,40}[mK]/g;

/** A mask changes the context of its neighbors, so masking is repeated until nothing changes. */
const MAX_PASSES = 6;

/**
 * The limits, in characters, of the cache of masked texts. Building an answer and fitting it to its size mask the
 * same texts many times.
 */
const MAX_REMEMBERED = { each: 10_000, all: 2_000_000 };
/** The overhead that is counted for each entry of that cache. */
const ENTRY_CHARS = 50;
const remembered = new Map<string, string>();
let rememberedChars = 0;

/**
 * Replaces passwords, tokens, keys and card numbers with `[REDACTED]` and keeps the key before them. Identifiers that an
 * investigation needs (trace ids, UUIDs, commit hashes, fencing tokens) stay. Color codes are ignored: a text with a
 * secret is returned without them, any other text unchanged.
 * Call it before truncating or splitting a text, since most secrets are recognized by their context. It is idempotent
 * and linear in the length of the text.
 */
export function maskSecrets(text: string): string {
  if (text.length > MAX_REMEMBERED.each) return maskAnew(text);
  let masked = remembered.get(text);
  if (masked === undefined) {
    if (rememberedChars > MAX_REMEMBERED.all) remembered.clear();
    rememberedChars = (remembered.size === 0 ? 0 : rememberedChars) + text.length + ENTRY_CHARS;
    // A slice would keep its whole line in memory.
    const detached = detach(text);
    masked = maskAnew(detached);
    remembered.set(detached, masked);
  }
  return masked;
}

/** Where the secrets of a text are, as far as one pass finds them. The ranges may overlap. */
export function findSecrets(text: string): TextRange[] {
  const ranges: TextRange[] = [];
  for (const find of FINDERS) for (const range of find(text)) ranges.push(range);
  return ranges;
}

function maskAnew(text: string): string {
  const plain = text.replace(COLOR, '');
  let masked = plain;
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const ranges = findSecrets(masked);
    const next = ranges.length === 0 ? masked : redactRanges(masked, ranges);
    if (next === masked) break;
    masked = next;
  }
  return masked === plain ? text : masked;
}

/** Deeper values are replaced as a whole, so that no input overflows the stack. */
const MAX_DEPTH = 200;

/**
 * Copies a JSON object and masks values that are secret by position: at any depth under a secret's name (`{"password": 1234}`), in
 * such a name/value pair, after such a name in a list, or in a Kubernetes Secret. Secrets inside a string are left to
 * {@link maskSecrets}.
 */
export function maskFields(object: object): Record<string, unknown> {
  return maskMembers(object, '', 0);
}

/** @param listKind the `kind` of the Kubernetes list that the object is an item of */
function maskMembers(
  object: object,
  parentKey: string,
  depth: number,
  listKind?: unknown,
): Record<string, unknown> {
  const members: [string, unknown][] = Object.entries(object);
  const labels = members.flatMap(([key, value]) => {
    const label: unknown = Array.isArray(value) && /path$/i.test(key) ? value.at(-1) : value;
    return typeof label === 'string' && PAIR_NAME.test(key) ? pairName(label) : [];
  });
  const kind = 'kind' in object ? object.kind : listKind;
  const mask = (key: string, value: unknown): unknown => {
    if (holdsSecretData(kind, key) && isObject(value))
      return Object.fromEntries(Object.keys(value).map((name) => [name, REDACTED]));
    if (typeof value !== 'object' && isCardField(`${parentKey}.${key}`, String(value))) return REDACTED;
    if (labels.length > 0 && PAIR_VALUE.test(key)) {
      const isTelling = (name: string): boolean =>
        typeof value === 'object'
          ? isSecretName(name) || isHolderName(name)
          : isSecretField(name, String(value));
      const label = labels.find(isTelling) ?? labels[0] ?? '';
      return maskValue(label, value, depth + 1);
    }
    return maskValue(
      TYPE_WRAPPER.test(key) ? parentKey : key,
      value,
      depth + 1,
      key === 'items' ? kind : undefined,
    );
  };
  return Object.fromEntries(members.map(([key, value]) => [key, mask(key, value)]));
}

function maskValue(key: string, value: unknown, depth: number, listKind?: unknown): unknown {
  if (typeof value === 'string' || typeof value === 'number')
    return isSecretField(key, value) ? REDACTED : value;
  if (typeof value !== 'object' || value === null) return value;
  if (depth > MAX_DEPTH) return REDACTED;
  const inner = isHolderName(key) ? maskNested(key, '', value, depth) : value;
  if (!Array.isArray(inner)) return maskMembers(membersOf(inner), key, depth, listKind);
  const given = inner.every((item) => typeof item === 'string') ? maskArguments(inner) : inner;
  return given.map((item, i) =>
    typeof inner[i - 1] === 'string' &&
    typeof item !== 'object' &&
    isSecretNeighbor(inner[i - 1], String(item))
      ? REDACTED
      : maskValue(key, item, depth + 1, listKind),
  );
}

/** Copies a value under the name of a secret, with the secrets in it masked. */
function maskNested(holder: string, member: string, value: unknown, depth: number): unknown {
  if (typeof value !== 'object' || value === null)
    return isNestedSecret(holder, member, String(value)) ? REDACTED : value;
  if (depth > MAX_DEPTH) return REDACTED;
  if (Array.isArray(value)) return value.map((item) => maskNested(holder, member, item, depth + 1));
  // An inner holder is masked when `maskValue` gets to it.
  const mask = (key: string, item: unknown): unknown =>
    isHolderName(key) ? item : maskNested(holder, key, item, depth + 1);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mask(key, item)]));
}

/** Masks arguments in the context of their neighbors: `["redis-cli", "-a", "x"]`. */
export function maskArguments(items: readonly string[]): readonly string[] {
  if (!items.some((item) => item.startsWith('-') || /^auth$/i.test(item))) return items;
  const masked = maskSecrets(JSON.stringify(items));
  try {
    const parsed: unknown = JSON.parse(masked);
    if (Array.isArray(parsed)) return parsed.map(String);
  } catch {
    // A mask covered a quote of the list.
  }
  return [masked];
}

/** Masking a shorter secret would also hit parts of ordinary words, from which a reader could guess the secret. */
const MIN_KNOWN_CHARS = 4;

/** Masks credentials whose values are known. */
export function removeSecrets(text: string, secrets: readonly string[]): string {
  return secrets
    .map((secret) => secret.trim())
    .filter((secret) => secret.length >= MIN_KNOWN_CHARS)
    .reduce((rest, secret) => rest.replaceAll(secret, '[REDACTED]'), text);
}

/** Bounds the work for each finder. A quoted line has no room for more secrets than this. */
const MAX_REWRITTEN_SECRETS = 100;

/** Masks, in a flattened form of a record, the secrets that only the structure of the original reveals. */
export function maskRewritten(text: string, original: string): string {
  const ranges = [findSecretData, findPairedSecrets, findListedSecrets, findNestedValues, findEchoes].flatMap(
    (find) => find(original).slice(0, MAX_REWRITTEN_SECRETS),
  );
  const secrets = ranges.map(({ start, end }) => original.slice(start, end));
  return removeSecrets(
    text,
    secrets.sort((a, b) => b.length - a.length),
  );
}

/** Whether masking a line hides more of `part` than masking that part alone does. */
export function isMaskedByContext(part: string, line: string): boolean {
  if (!line.includes(part)) return false;
  const masked = maskSecrets(cleanText(line));
  return masked !== line && !masked.includes(maskSecrets(cleanText(part)));
}

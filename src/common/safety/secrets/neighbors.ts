/**
 * Finds secrets whose name is itself a value: the previous item of a list, as in `["password", "x"]`, or the other
 * member of a *pair*, as in `{"name": "DB_PASSWORD", "value": "x"}`.
 */

import { decodeBase64Text } from '../../base64.ts';
import type { TextRange } from '../../text-range.ts';
import { isSecretField } from './named-values.ts';
import { textAt } from './redaction.ts';
import { isSecretName } from './secret-names.ts';
import { endOfSecret, isPlaceholder, looksSecret, readValue, type WrittenValue } from './values.ts';

/** The members of a pair. Validators and JSON Patch call its name a path, a field or a property. */
export const PAIR_NAME =
  /^(?:(?:variable|parameter|option|setting|config)_?)?(?:name|key)$|^(?:path|param|(?:field|property)(?:_?(?:name|path))?)$/i;
export const PAIR_VALUE =
  /^(?:(?:variable|parameter|option|setting|config|field|rejected|invalid|attempted)_?)?value$|^setting$/i;

/** What follows `password` in a list of columns or of required fields. */
const FIELD_NAME =
  /^(?:[a-z]{1,20}(?:_[a-z]{1,20}){1,4}|[A-Z]{1,20}(?:_[A-Z]{1,20}){1,4}|[a-z]{0,20}(?:[nN]ame|Id|At)|id|user|login|e?mail|phone|address|roles?|salt|host|port|database|url|key|value|type|status|active|created|string|text)$/;

/** Whether an item of a list is a secret because of the item before it: `["user", "app", "password", "x"]`. */
export function isSecretNeighbor(name: string, item: string): boolean {
  if (!/^[\w./:][\w./:-]{0,200}$/.test(name) || FIELD_NAME.test(item) || isPlaceholder(item)) return false;
  if (/^(?:(?:proxy-)?authorization|(?:set-)?cookie)$/i.test(name)) return /[ =\d]/.test(item);
  if (!isSecretField(name, item)) return false;
  // `pass`, `token` and `secret` are also ordinary items: results, tags and kinds.
  return looksSecret(item) || !(isSecretName(item) || /^(?:pass|token|secret|credentials?)$/i.test(name));
}

/**
 * The name by which a pair is judged. Base64 is decoded, as in etcd's keys, and any path below a folder such as
 * `secrets/` becomes `secret`.
 */
export function pairName(written: string): string {
  const name = (isSecretName(written) ? undefined : decodeBase64Text(written)) ?? written;
  return /(?:^|\/)(?:secret|password|credential)s?\//i.test(name) ? 'secret' : name;
}

/** A quoted item and what parts it from the next: a comma, a space or redis-cli's numbering. */
const QUOTED_ITEM =
  /(?:^|[[({,)\]"'\n])\s{0,40}b?\\{0,7}["']([\w./:-]{2,200})(?=(\\{0,7}["'](?:,\s{0,40}|\s{1,40}\d{1,9}\) | )))/g;
/** The same in an array of OTLP. */
const TYPED_ITEM =
  /Value\\{0,7}": ?\\{0,7}"([\w./:-]{2,200})(?=(\\{0,7}" ?\}, ?\{ ?\\{0,7}"stringValue\\{0,7}": ?))/g;
/** A list without quotes, as Go, Java and YAML print it. */
const BARE_LIST = /\[[^[\]"'\n]{8,2000}\]|(?:^ {0,40}- [^\s"']{1,200}(?:\n|$)){2,200}/gm;
const NAME_HINT = /pass|pw|secret|token|[a-z_.-]key|auth|cookie|credential/i;

/** Finds secrets that follow their name in a list. */
export function findListedSecrets(text: string): TextRange[] {
  if (!NAME_HINT.test(text)) return [];
  const ranges: TextRange[] = [];
  const items = [...text.matchAll(QUOTED_ITEM), ...text.matchAll(TYPED_ITEM)].sort(
    (a, b) => a.index - b.index,
  );
  for (const { 0: item, 1: name = '', 2: gap = '', index } of items) {
    if (!NAME_HINT.test(name) || index < (ranges.at(-1)?.end ?? 0)) continue;
    const value = readValue(text, index + item.length + gap.length);
    const isItem = value.isQuoted
      ? !/^\\{0,7}["']:/.test(text.slice(value.end, value.end + 9))
      : gap.includes(',') && /^\d+$/.test(value.text);
    if (isItem && isSecretNeighbor(name, value.text)) ranges.push(value);
  }
  for (const list of text.matchAll(BARE_LIST)) {
    let name = '';
    for (const { 0: item, index } of list[0].matchAll(/[^\s,[\]-][^\s,[\]]*/g)) {
      // Without quotes this may be a sentence, in which `secret` and `token` precede a secret's name and not its
      // value.
      if (
        looksSecret(item) &&
        !/=[^=]/.test(item) &&
        !/^(?:pass|token|secret)$/i.test(name) &&
        isSecretNeighbor(name, item)
      )
        ranges.push({ start: list.index + index, end: list.index + index + item.length });
      name = item;
    }
  }
  return ranges;
}

/** A value up to the end of its line, and a name on the next. The line break may be escaped. */
const VALUE_ABOVE_NAME =
  /(?<!\S)value: (?=((?:[^\n\\]|\\{1,7}[^\n\\nr]){1,500})(?:\\{1,4}r)?(?:\n|\\{1,4}n) {1,80}(?:name|key): \\{0,7}["']?([\w./-]{1,200}))/g;

/** Finds the values of YAML pairs that have the name last. */
export function findValuesAboveNames(text: string): TextRange[] {
  if (!text.includes('value: ')) return [];
  return [...text.matchAll(VALUE_ABOVE_NAME)].flatMap(({ 0: key, 1: value = '', 2: name = '', index }) =>
    isSecretField(name, value) ? { start: index + key.length, end: index + key.length + value.length } : [],
  );
}

/** Node.js, Go, Java and logfmt print the names of members without quotes. */
const MEMBER_OR_BRACE = /[{}]|["'](\w{3,20})\\{0,7}["'] ?(?::|=>) ?|(?<![^{,(\s])(\w{3,20})(?:: ?|=)/g;
const QUOTED_NAME = /\\{0,7}["'][^\s"'\\]{1,400}(?=\\{0,7}["'])/y;
/** A name without quotes, or a path as a list, whose last item counts. */
const OTHER_NAME = /[\w./-]{1,200}|\[[\w\s"'\\,.-]{1,200}\]/y;
/** The most members of one object that may name its value. */
const MAX_NAMES = 16;
/** OTLP wraps a value in objects that name its type. */
export const TYPE_WRAPPER = /^(?:(?:string|int|bytes|array)_?value|values)$/i;

function nameAt(text: string, at: number): string {
  const quoted = textAt(QUOTED_NAME, text, at).replace(/^\\*["']/, '');
  return pairName(
    quoted ||
      (textAt(OTHER_NAME, text, at)
        .match(/[\w./-]+/g)
        ?.at(-1) ??
        ''),
  );
}

/** Finds the values of objects whose `name`, `key` or `path` is a secret's, in any order and among other members. */
export function findPairedSecrets(text: string): TextRange[] {
  if (!/(?:value|setting)\\{0,7}["']? ?[:=]/i.test(text)) return [];
  const ranges: TextRange[] = [];
  const open: { names: Map<string, string>; values: WrittenValue[]; wraps?: WrittenValue[] | undefined }[] = [
    { names: new Map(), values: [] },
  ];
  /** The end of the last unquoted value. No other value begins before it. */
  let readUntil = 0;
  const close = (): void => {
    const { names = [], values = [] } = open.pop() ?? {};
    for (const value of values)
      if (names.values().some((name) => isSecretField(name, value.text)))
        ranges.push({ start: value.start, end: endOfSecret(text, value) });
  };
  for (const { 0: token, 1: quoted, 2: bare = '', index } of text.matchAll(MEMBER_OR_BRACE)) {
    const member = quoted ?? bare;
    const object = open.at(-1);
    if (token === '{') open.push({ names: new Map(), values: [], wraps: object?.wraps });
    else if (token === '}') close();
    else if (object !== undefined) {
      const at = index + token.length;
      if (PAIR_NAME.test(member)) {
        // Without braces, a name that comes again begins the next pair.
        if (open.length === 1 && quoted === undefined && object.names.has(token)) {
          close();
          open.push({ names: new Map([[token, nameAt(text, at)]]), values: [] });
        } else if (object.names.size < MAX_NAMES) object.names.set(token, nameAt(text, at));
      }
      if (PAIR_VALUE.test(member)) object.wraps = object.values;
      if (PAIR_VALUE.test(member) || TYPE_WRAPPER.test(member)) {
        const value = at < readUntil ? undefined : readValue(text, at);
        if (value === undefined) continue;
        object.wraps?.push(value);
        if (!value.isQuoted && value.text !== '') readUntil = endOfSecret(text, value);
      }
    }
  }
  while (open.length > 0) close();
  return ranges;
}

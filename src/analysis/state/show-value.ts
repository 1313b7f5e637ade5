/** Values as an answer shows them: masked, short, and without losing null, empty values or long integers. */

import { counted } from '#common/plural';
import { maskFields } from '#common/safety/mask-secrets';
import { MAX_QUOTE_CHARS } from '#common/safety/quote-line';
import { sanitizeLine } from '#common/safety/safe-output';
import { REDACTED } from '#common/safety/secrets/redaction';
import { truncateText } from '#common/shorten';
import { enter, isSecretIn, type PathContext } from './secrecy.ts';
import { isCommandLine, isMapping, memberOf, namesOf, rowKeyOf, sizeOf, type Value } from './value.ts';

export interface ShownValue {
  value?: string | number | boolean | object;
  /** The node has nothing at this path. */
  missing?: boolean;
  /** `value` is JSON text, because answers hold no null, no empty value, no untyped list and no integer beyond 2^53. */
  as_json?: boolean;
  /** The size of the entire value, if `value` is a part of it. */
  shortened?: string;
}

/** Only the first 100,000 characters of a string are masked, so only these characters may be shown. */
const MAX_MASKED_CHARS = 100_000;
/** The characters shown before the first one that differs. */
const CONTEXT_CHARS = 40;
const MAX_PARTS = 40;

/** Shows the distinct values at a path. Long strings are shown from where they begin to differ. */
export function showValues(
  values: readonly (Value | undefined)[],
  around: PathContext,
  maxChars: number = MAX_QUOTE_CHARS,
): ShownValue[] {
  const texts = values.map((value) =>
    typeof value === 'string' && value !== '' ? maskString(value, around) : undefined,
  );
  const same = firstDifference(texts.filter((text) => text !== undefined));
  return values.map((value, i) => {
    const text = texts[i];
    if (value === undefined) return { missing: true };
    if (typeof value !== 'string' || !text) return showStructure(value, around, maxChars);
    if (text.length <= maxChars) return { value: text };
    const start = same < maxChars - CONTEXT_CHARS ? 0 : same - Math.min(CONTEXT_CHARS, maxChars >> 1);
    const part = start === 0 ? text : `…${text.slice(start).replace(/^[\udc00-\udfff]/, '')}`;
    return { value: truncateText(part, maxChars), shortened: counted(value.length, 'character') };
  });
}

function maskString(text: string, around: PathContext): string {
  const head = text.slice(0, MAX_MASKED_CHARS);
  return isSecretIn(around, head) ? REDACTED : sanitizeLine(head);
}

/** Where texts begin to differ. If masking made them equal, that is at a mask. */
function firstDifference([first = '', ...others]: readonly string[]): number {
  if (others.every((text) => text === first))
    return others.length === 0 ? 0 : Math.max(0, first.indexOf(REDACTED));
  let length = 0;
  while (length < first.length && others.every((text) => text[length] === first[length])) length++;
  return length;
}

function showStructure(root: Value, aroundRoot: PathContext, maxChars: number): ShownValue {
  let parts = 0;
  let isCut = false;
  let isPlain = true;
  const write = (value: Value, around: PathContext): string => {
    if (value === null || value === '' || typeof value === 'bigint') isPlain = false;
    if (typeof value === 'string') {
      const text = maskString(value.slice(0, maxChars * 4), around);
      isCut ||= text.length > maxChars;
      return JSON.stringify(truncateText(text, maxChars));
    }
    if (typeof value === 'boolean' || value === null) return String(value);
    if (typeof value !== 'object')
      return isSecretIn(around, String(value)) ? JSON.stringify(REDACTED) : String(value);
    const isList = Array.isArray(value) || rowKeyOf(value) !== undefined;
    const items: string[] = [];
    for (const [name, member] of membersOf(value)) {
      isCut ||= ++parts > MAX_PARTS;
      if (parts > MAX_PARTS) break;
      const text = write(member, enter(around, Array.isArray(value) ? items.length : name));
      items.push(isList ? text : `${JSON.stringify(sanitizeLine(name.slice(0, maxChars * 4)))}:${text}`);
    }
    if (items.length === 0) isPlain = false;
    return isList ? `[${items.join(',')}]` : `{${items.join(',')}}`;
  };
  const json = write(root, aroundRoot);
  if (isCut || json.length > maxChars) {
    const text = truncateText(sanitizeLine(isCut ? `${json.slice(0, -1)}…` : json), maxChars);
    return { value: text, as_json: true, shortened: describeSize(root) };
  }
  if (!isPlain || json.startsWith('[')) return { value: json, as_json: true };
  return { value: JSON.parse(json) };
}

function* membersOf(value: Value): Generator<[string, Value]> {
  if (isCommandLine(value)) for (const word of [maskFields({ value }).value].flat()) yield ['', String(word)];
  else if (Array.isArray(value)) for (const item of value) yield ['', item];
  else if (isMapping(value)) for (const name of namesOf(value)) yield [name, memberOf(value, name) ?? null];
}

function describeSize(value: Value): string {
  if (Array.isArray(value)) return counted(value.length, 'item');
  if (!isMapping(value)) return counted(String(value).length, 'character');
  return counted(sizeOf(value), rowKeyOf(value) === undefined ? 'field' : 'row');
}

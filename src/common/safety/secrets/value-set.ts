/**
 * Searches a text for the known values of secrets. A *form* is one way to write a value, such as with its white
 * space folded. A rolling hash of eight characters rules out most positions, and a binary search of the sorted
 * forms checks the rest.
 */

import { partitionPoint } from '../../binary-search.ts';
import { detach } from '../../shorten.ts';
import type { TextRange } from '../../text-range.ts';

/** A shorter value would turn up by chance. */
export const MIN_VALUE_CHARS = 8;
/**
 * A text that shares this many leading characters with a value counts as that value. This bounds how often any part
 * of a text is compared.
 */
const ENOUGH_CHARS = 96;
const FILTER_BITS = 20;

const MAY_BE_ESCAPED = /[%\\+]|''/;
/** The escapes of URLs, forms, JSON (also within JSON), Python's bytes, shells and SQL. */
const ESCAPE =
  /(?:%(?:25){0,2}[\da-f]{2}){1,64}|(?:\\{1,2}x[\da-f]{2}){1,64}|\\{1,16}(?:u[\da-f]{4}|[nrt])?|'\\''|''|\+/gi;

function unescaped(written: string): string {
  if (written[0] === '%') return Buffer.from(written.replace(/%(?:25(?=\w\w))*/g, ''), 'hex').toString();
  if (written[0] === "'") return "'";
  const rest = written.replaceAll('\\', '');
  if (/^x/i.test(rest)) return Buffer.from(rest.replace(/x/gi, ''), 'hex').toString();
  if (rest.length > 1) return String.fromCharCode(Number.parseInt(rest.slice(1), 16));
  // A plus sign, a line break and a tab all become a space.
  return rest === '' ? '' : ' ';
}

/** A text without its escapes: `a"b c` for `a\"b+c` and for `a%22b%20c`. */
export function withoutEscapes(text: string): string {
  return text.replace(ESCAPE, unescaped);
}

/** For each character of {@link withoutEscapes}, and for the end, its index in the text. */
function originsIn(text: string): number[] {
  const origins: number[] = [];
  let at = 0;
  for (const { 0: written, index } of text.matchAll(ESCAPE)) {
    while (at < index) origins.push(at++);
    const { length } = unescaped(written);
    for (let i = 0; i < length; i++) origins.push(index + Math.floor((i * written.length) / length));
    at += written.length;
  }
  while (at <= text.length) origins.push(at++);
  return origins;
}

/** Each character moves the earlier ones by four bits, so the hash depends only on the last eight. */
function roll(hash: number, code: number): number {
  return (hash << 4) ^ Math.imul(code, 0x9e_37_79_b1);
}

function slotOf(hash: number): number {
  return Math.imul(hash, 0x85_eb_ca_6b) >>> (32 - FILTER_BITS);
}

function sharedLength(value: string, text: string, start: number): number {
  let length = 0;
  while (length < value.length && value.charCodeAt(length) === text.charCodeAt(start + length)) length++;
  return length;
}

/** Finds any of many values in a text, also JSON-escaped, percent-encoded or cut short by `…`, in linear time. */
export class ValueSet {
  /** The ways in which the values are written, sorted. */
  readonly #forms: string[] = [];
  #longest = 0;
  /** By the hash of eight characters, whether a form may begin with them. */
  #filter: Uint8Array | undefined;

  add(value: string): void {
    const folded = value.replace(/\s+/g, ' ');
    // A file of unknown encoding is searched byte by byte.
    for (const form of new Set([
      value,
      folded,
      withoutEscapes(folded),
      Buffer.from(value).toString('latin1'),
    ]))
      if (form.length >= MIN_VALUE_CHARS) this.#addForm(detach(form));
  }

  find(text: string): TextRange[] {
    if (this.#forms.length === 0) return [];
    const ranges = this.#findForms(text);
    const escaped = MAY_BE_ESCAPED.test(text) ? this.#findForms(withoutEscapes(text)) : [];
    if (escaped.length === 0) return ranges;
    const origins = originsIn(text);
    for (const { start, end } of escaped) {
      const range = { start: origins[start] ?? 0, end: origins[end] ?? text.length };
      // The backslashes at its end escape what follows, such as a closing quote.
      while (range.end > range.start && text[range.end - 1] === '\\') range.end--;
      ranges.push(range);
    }
    return ranges;
  }

  #addForm(form: string): void {
    const at = this.#countUpTo(form);
    if (this.#forms[at - 1] === form) return;
    this.#forms.splice(at, 0, form);
    this.#longest = Math.max(this.#longest, form.length);
    let hash = 0;
    for (let i = 0; i < MIN_VALUE_CHARS; i++) hash = roll(hash, form.charCodeAt(i));
    this.#filter ??= new Uint8Array(2 ** FILTER_BITS);
    this.#filter[slotOf(hash)] = 1;
  }

  #countUpTo(text: string): number {
    return partitionPoint(this.#forms.length, (i) => (this.#forms[i] ?? '') <= text);
  }

  #findForms(text: string): TextRange[] {
    const [ranges, filter]: [TextRange[], Uint8Array | undefined] = [[], this.#filter];
    for (let at = 0, hash = 0, free = 0; at < text.length; at++) {
      hash = roll(hash, text.charCodeAt(at));
      const start = at + 1 - MIN_VALUE_CHARS;
      if (start < free || filter?.[slotOf(hash)] !== 1) continue;
      const end = start + this.#lengthAt(text, start);
      if (end === start || isInNumber(text, start, end)) continue;
      ranges.push({ start, end });
      // The next value may overlap this one.
      free = Math.max(start + 1, end - ENOUGH_CHARS / 2);
    }
    return ranges;
  }

  /**
   * The length of the match with a form at `start`, or 0. The forms that share the longest prefix with the text are
   * its two neighbors in sort order.
   */
  #lengthAt(text: string, start: number): number {
    for (let length = this.#longest; length >= MIN_VALUE_CHARS;) {
      const at = this.#countUpTo(text.slice(start, start + length));
      const [below = '', above = ''] = [this.#forms[at - 1], this.#forms[at]];
      const shared = sharedLength(below, text, start);
      const most = Math.max(shared, sharedLength(above, text, start));
      if (most >= ENOUGH_CHARS || (most >= MIN_VALUE_CHARS && isCutAt(text, start + most))) return most;
      if (shared === below.length) return shared;
      length = shared;
    }
    return 0;
  }
}

/** Whether `…` is at an index, as a character or as its bytes. */
function isCutAt(text: string, index: number): boolean {
  return text[index] === '…' || text.startsWith('\xe2\x80\xa6', index);
}

/** `12345678` is no secret as a part of a longer number, such as a time. */
function isInNumber(text: string, start: number, end: number): boolean {
  return /\d/.test(text.charAt(start - 1) + text.charAt(end)) && /^\d+$/.test(text.slice(start, end));
}

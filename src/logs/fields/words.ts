// Splits free text into words, for all readers of its values.

import { codeAt, EQUALS, GREATER, MINUS, SPACE } from '../../common/chars.ts';
import { findClocks } from './counter-lists.ts';

/**
 * A word or a mark, packed into a small integer so that it needs no allocation: ten bits each for its traits, its
 * start and its end. A word includes the punctuation in and around it: `-3.5`, `node1:2379`, `done.`.
 */
export type Word = number;

/** The traits of a word: the characters that it contains. */
export const HAS_DIGIT = 1;
export const HAS_LETTER = 2;
export const HAS_SLASH = 4;
export const HAS_COLON = 8;
export const HAS_DOT = 16;
/** The kinds of marks. The dash of an arrow also ends the word before it. A clock is a whole vector clock. */
export const IS_QUOTE = 32;
export const IS_ARROW = 64;
export const IS_CLOCK = 128;

/** The next word follows without a separator and begins with a sign, such as `?`, `$` or an ideograph: `/orders?id`. */
export const IS_CONTINUED = 256;

/** Classes of characters that are not traits. */
const SEPARATOR = 512;
const SIGN = 1024;
const SUBSTANCE = HAS_DIGIT | HAS_LETTER | HAS_SLASH;

export const has = (word: Word, traits: number): boolean => (word & traits) !== 0;
export const startOf = (word: Word): number => (word >> 10) & 1023;
export const endOf = (word: Word): number => word >> 20;
const toWord = (traits: number, start: number, end: number): Word =>
  (traits & 511) | (start << 10) | (end << 20);

/** A word together with the one that continues it. */
export function joinWords(first: Word, second: Word): Word {
  return toWord((first & ~IS_CONTINUED) | second, startOf(first), endOf(second));
}

/** The start of a text with its words. */
export interface SplitText {
  readonly text: string;
  readonly words: readonly Word[];
}

/** Longer texts are cut. An offset must fit in ten bits. */
export const MAX_TEXT = 600;
const RIGHT_ARROW = 0x2192;

const CLASSES = Uint16Array.from({ length: 0xc0 }, (_, code) => {
  const char = String.fromCharCode(code);
  if (char === '"' || char === "'") return SEPARATOR | IS_QUOTE;
  if (code <= SPACE || '=,;()[]{}<>|#'.includes(char)) return SEPARATOR;
  if (/\d/.test(char)) return HAS_DIGIT;
  if (/[\wµ]/.test(char)) return HAS_LETTER;
  return { '/': HAS_SLASH, ':': HAS_COLON, '.': HAS_DOT }[char] ?? ('@+%-'.includes(char) ? 0 : SIGN);
});

function classOf(code: number): number {
  if (code < 0xc0) return CLASSES[code] ?? 0;
  if (code < 0x2000) return HAS_LETTER;
  return code === RIGHT_ARROW ? SEPARATOR | IS_ARROW : SIGN;
}

/** The words of the text that is being split. They are copied once, since an array that grows is slow. */
const found: Word[] = [];
let count = 0;

/** Splits a text at spaces, brackets, quotes and `=,;|#`. */
export function splitWords(whole: string): SplitText {
  const text = whole.slice(0, MAX_TEXT);
  let from = 0;
  count = 0;
  for (const { start, end } of findClocks(text)) {
    addWords(text, from, start);
    found[count++] = toWord(IS_CLOCK, start, end);
    from = end;
  }
  addWords(text, from, text.length);
  return { text, words: found.slice(0, count) };
}

function addWords(text: string, from: number, to: number): void {
  let start = from;
  let traits = 0;
  for (let at = from; at < to; at++) {
    const code = text.charCodeAt(at);
    const charClass = classOf(code);
    if (charClass < SEPARATOR || (charClass === SIGN && !has(traits, SUBSTANCE))) {
      traits |= charClass;
      continue;
    }
    if (at > start) found[count++] = toWord(charClass === SIGN ? traits | IS_CONTINUED : traits, start, at);
    start = charClass === SIGN ? at : at + 1;
    traits = 0;
    if (has(charClass, IS_QUOTE | IS_ARROW)) found[count++] = toWord(charClass, at, at + 1);
    else if (code === GREATER && (codeAt(text, at - 1) === MINUS || codeAt(text, at - 1) === EQUALS))
      found[count++] = toWord(IS_ARROW, at - 1, at + 1);
  }
  if (to > start) found[count++] = toWord(traits, start, to);
}

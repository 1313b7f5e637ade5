/** Masks many lines quickly, for the searches and fields that must see only what an answer may show. */

import { maskHidden } from '#common/safety/safe-output';
import { Hash, HashMap } from './hashing.ts';

const MAX_SHAPES = 500_000;
const [DIGIT, HEX_LETTER] = [1, 2];
const PERCENT = 0x25;
const CLASSES = Uint8Array.from({ length: 128 }, (_, code) => {
  const character = String.fromCharCode(code);
  return /\d/.test(character) ? DIGIT : /[a-f]/.test(character) ? HEX_LETTER : 0;
});
/** The start of a possible card number. Its digits decide whether it is masked, so the shape of its line cannot. */
const CARD_START = /(?<![\d.])[2-6]\d{3}[ -]?\d{4}[\d -]{5}/;

/**
 * Masking takes many times as long as a search, and most lines have no secret. So masking is skipped for a line with
 * the same shape as an earlier line without secrets. Lines have the same shape if they have the same text, apart from
 * numbers and hexadecimal ids of the same length.
 */
export class LineMasker {
  readonly #harmless = new HashMap<true>();
  readonly #hash = new Hash();

  /** The text with its secrets masked. It is unchanged if it has none. */
  mask(text: string): string {
    const shape = this.#shapeOf(text);
    const isKnown = this.#harmless.get(shape) === true;
    if (isKnown && !CARD_START.test(text)) return text;
    const masked = maskHidden(text);
    if (masked === text && !isKnown && this.#harmless.size < MAX_SHAPES) this.#harmless.add(shape, true);
    return masked;
  }

  #shapeOf(text: string): Hash {
    const hash = this.#hash.start(text.length);
    for (let at = 0; at < text.length;) {
      const start = at;
      let seen = 0;
      for (let charClass = classAt(text, at); charClass !== 0; charClass = classAt(text, ++at))
        seen |= charClass;
      if ((seen & DIGIT) !== 0) hash.addInt(-4 * (at - start) - seen);
      else for (let i = start; i < at; i++) hash.addInt(text.charCodeAt(i));
      // The digits of a percent escape stand for punctuation.
      if (text.charCodeAt(at) === PERCENT)
        hash.addInt(text.charCodeAt(at + 1)).addInt(text.charCodeAt(at + 2));
      if (at < text.length) hash.addInt(text.charCodeAt(at++));
    }
    return hash;
  }
}

function classAt(text: string, at: number): number {
  const code = at < text.length ? text.charCodeAt(at) : 0;
  return code < CLASSES.length ? (CLASSES[code] ?? 0) : 0;
}

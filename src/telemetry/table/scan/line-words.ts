/**
 * Lists the words of a line that have no digit, and the keys of its JSON objects. Such words are normally fixed text of
 * the line's form. word-slots.ts chooses some of them, such as user names, to be slots instead.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

/** Later words are always fixed. */
const MAX_WORDS = 128;
/** A word, as line-scanner.ts delimits it. */
const WORD = /[\p{L}\d]+(?:[._-][\p{L}\d]+){0,20}/gu;
const LETTER_OR_DIGIT = /[\p{L}\d]/u;

export class LineWords {
  count = 0;
  /** For each word in the order of the line: where it ends, and its hash. */
  readonly ends = new Int32Array(MAX_WORDS);
  readonly hashes = new Int32Array(MAX_WORDS);
  /** The positions of the words that are slots, in ascending order. */
  chosen: readonly number[] = [];
  #next = 0;

  start(chosen: readonly number[]): this {
    this.chosen = chosen;
    this.count = this.#next = 0;
    return this;
  }

  /** Notes the next word, and returns whether it is a slot. */
  add(end: number, hash: number): boolean {
    if (this.count === MAX_WORDS) return false;
    const position = this.count++;
    this.ends[position] = end;
    this.hashes[position] = hash;
    if (this.chosen[this.#next] !== position) return false;
    this.#next++;
    return true;
  }
}

/** Replaces some words in a text, wherever no letter or digit adjoins them. */
export function replaceWords(text: string, words: readonly string[], replacement: string): string {
  let result = text;
  for (const word of words) {
    const [first = '', ...parts] = word === '' ? [result] : result.split(word);
    result = first;
    for (const part of parts) {
      const isWhole = !LETTER_OR_DIGIT.test((result.at(-1) ?? '') + part.charAt(0));
      result += (isWhole ? replacement : word) + part;
    }
  }
  return result;
}

/** The distinct words of a text that have no digit. */
export function plainWordsOf(text: string): string[] {
  return [...new Set(text.match(WORD))].filter((word) => !/\d/.test(word));
}

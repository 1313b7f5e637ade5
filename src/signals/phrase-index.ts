import { parsePhrase } from '../patterns/parse-phrase.ts';
import type { CanonicalLine } from './canonical-line.ts';
import { type CompiledPhrase, compilePhrase, type PhraseFinder } from './phrase-finder.ts';

/** A phrase of the catalogue and what it means where it stands. */
export interface PhraseUse {
  source: string;
  /** Type of the signal it speaks for. */
  signal: string;
  /** It cancels the signal instead of stating it. */
  cancels: boolean;
  anchor: string;
}

/** The same made ready for matching. */
export interface Rule extends CompiledPhrase, PhraseUse {}

/**
 * Some phrases, looked for all at once by their anchors. Of thousands of phrases a log holds the anchors of some dozens,
 * so each is made ready for matching when its anchor is first met.
 */
export class PhraseIndex {
  readonly #uses: readonly PhraseUse[];
  readonly #rules: (Rule | undefined)[];
  readonly #anchors: WordFinder;
  /** For each phrase, the number of the search that settled it. */
  readonly #settled: Uint32Array;
  #search = 0;

  constructor(uses: readonly PhraseUse[]) {
    this.#uses = uses;
    this.#rules = uses.map(() => undefined);
    this.#anchors = new WordFinder(uses.map(({ anchor }) => anchor));
    this.#settled = new Uint32Array(uses.length);
  }

  /** Calls `onFound` for each rule that stands in the line, while the finder holds its (leftmost) match. */
  search(line: CanonicalLine, finder: PhraseFinder, onFound: (rule: Rule) => void): void {
    this.#search++;
    this.#anchors.search(line.codes, line.length, (index, anchorEnd) => {
      if (this.#settled[index] === this.#search) return;
      const rule = this.#rules[index] ?? this.#makeRule(index);
      if (rule === undefined) return;
      const inHead = rule.anchorEnd !== undefined;
      const found = inHead ? finder.findAt(rule, anchorEnd - (rule.anchorEnd ?? 0)) : finder.find(rule);
      if (found || !inHead) this.#settled[index] = this.#search;
      if (found) onFound(rule);
    });
  }

  #makeRule(index: number): Rule | undefined {
    const use = this.#uses[index];
    if (use === undefined) return undefined;
    const { signal, cancels, anchor } = use;
    const rule = { signal, cancels, anchor, ...compilePhrase(parsePhrase(use.source)) };
    this.#rules[index] = rule;
    return rule;
  }
}

/** Is told the index of a word and where in the text it ends. */
type OnWord = (index: number, end: number) => void;

/** Longer words are known by their last eight characters, the others by their last three. */
const LONG = 8;
const SHORT = 3;

/**
 * Finds all of many words in a text in one pass. A hash of the last few characters is carried along the text (as Karp
 * and Rabin do, "Efficient randomized pattern-matching algorithms", 1987), and words are compared only where that of one
 * is met. An automaton is as fast, but takes ten times as long to make, which each start of the program would pay for.
 */
export class WordFinder {
  readonly #long: WordEnds;
  readonly #short: WordEnds;

  /** @param words in the form of the texts, each of three characters or more */
  constructor(words: readonly string[]) {
    this.#long = new WordEnds(words, LONG, Number.POSITIVE_INFINITY);
    this.#short = new WordEnds(words, SHORT, LONG - 1);
  }

  /** Reports each place where a word ends, from left to right; where several do, the longest first. */
  search(codes: Uint16Array, length: number, onWord: OnWord): void {
    const { bits: longBits, shift: longShift } = this.#long;
    const { bits: shortBits, shift: shortShift } = this.#short;
    let long = 0;
    let short = 0;
    for (let i = 0; i < length; i++) {
      const code = codes[i] ?? 0;
      long = (long << longShift) ^ code;
      short = (short << shortShift) ^ code;
      const longSlot = slotOf(long);
      if ((((longBits[longSlot >>> 5] ?? 0) >>> longSlot) & 1) !== 0)
        this.#long.report(longSlot, codes, i + 1, onWord);
      const shortSlot = slotOf(short);
      if ((((shortBits[shortSlot >>> 5] ?? 0) >>> shortSlot) & 1) !== 0)
        this.#short.report(shortSlot, codes, i + 1, onWord);
    }
  }
}

/** As many slots as keep most places of a text from meeting that of a word by chance. */
const SLOT_BITS = 18;
const LIST_BITS = 14;

/** Words of some lengths, by a hash of their last characters. */
class WordEnds {
  /** A code is shifted so far for each that follows: as many as count push it out of 32 bits. */
  readonly shift: number;
  /** One for each slot: whether it has words. */
  readonly bits = new Int32Array(1 << (SLOT_BITS - 5));
  readonly #words: readonly string[];
  /** Lists of words, longest first: for each word the one after it, then for some slots together the first; 0 for none. */
  readonly #next: Int32Array;

  constructor(words: readonly string[], minLength: number, maxLength: number) {
    this.shift = Math.ceil(32 / minLength);
    this.#words = words;
    const next = new Int32Array(words.length + 1 + (1 << LIST_BITS));
    this.#next = next;
    for (let number = words.length; number > 0; number--) {
      const word = words[number - 1] ?? '';
      if (word.length < minLength || word.length > maxLength) continue;
      let hash = 0;
      for (let i = word.length - minLength; i < word.length; i++)
        hash = (hash << this.shift) ^ word.charCodeAt(i);
      const slot = slotOf(hash);
      this.bits[slot >>> 5] = (this.bits[slot >>> 5] ?? 0) | (1 << slot);
      let before = this.#listOf(slot);
      while (this.#lengthOf(next[before] ?? 0) > word.length) before = next[before] ?? 0;
      next[number] = next[before] ?? 0;
      next[before] = number;
    }
  }

  /** Reports the words of a slot that end at a place. */
  report(slot: number, codes: Uint16Array, end: number, onWord: OnWord): void {
    const next = this.#next;
    for (let number = next[this.#listOf(slot)] ?? 0; number !== 0; number = next[number] ?? 0) {
      if (endsWith(codes, end, this.#words[number - 1] ?? '')) onWord(number - 1, end);
    }
  }

  #listOf(slot: number): number {
    return this.#words.length + 1 + (slot >>> (SLOT_BITS - LIST_BITS));
  }

  #lengthOf(number: number): number {
    return this.#words[number - 1]?.length ?? 0;
  }
}

function slotOf(hash: number): number {
  return Math.imul(hash, 0x9e3779b1) >>> (32 - SLOT_BITS);
}

function endsWith(codes: Uint16Array, end: number, word: string): boolean {
  const start = end - word.length;
  if (start < 0) return false;
  for (let i = 0; i < word.length; i++) if (codes[start + i] !== word.charCodeAt(i)) return false;
  return true;
}

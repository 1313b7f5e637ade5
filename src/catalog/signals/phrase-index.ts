/**
 * Finds which of the catalog's thousands of *phrases* (patterns of log text) a line matches, without trying each.
 * One pass finds their *anchors*, the literals that every match must contain, and only those phrases are tried. A
 * *signal* is the event that a phrase reports, and a *rule* is a compiled phrase with its signal.
 */

import type { Signal } from '../patterns/names.ts';
import { parsePhrase } from '../patterns/phrase.ts';
import type { CanonicalLine } from './canonical-line.ts';
import { type CompiledPhrase, compilePhrase, type PhraseFinder } from './phrase-finder.ts';

/** A phrase of the catalog and its effect on a signal. */
export interface PhraseUse {
  source: string;
  signal: Signal;
  /** A match cancels the signal (`unless`). */
  cancels: boolean;
  anchor: string;
}

export interface IndexedPhrase extends CompiledPhrase, PhraseUse {}

/**
 * Searches a line for many phrases at once by their anchors. A log contains the anchors of only a few dozen of the
 * thousands of phrases, so each phrase is compiled when its anchor is first found.
 */
export class PhraseIndex {
  readonly #uses: readonly PhraseUse[];
  readonly #rules: (IndexedPhrase | undefined)[];
  readonly #anchors: WordFinder;
  /**
   * For each phrase, the number of the last search that met its anchor. `#triedTo` has the position up to which
   * that search tried the phrase, or Infinity after a match.
   */
  readonly #searches: Uint32Array;
  readonly #triedTo: Float64Array;
  #search = 0;

  constructor(uses: readonly PhraseUse[]) {
    this.#uses = uses;
    this.#rules = uses.map(() => undefined);
    this.#anchors = new WordFinder(uses.map(({ anchor }) => anchor));
    this.#searches = new Uint32Array(uses.length);
    this.#triedTo = new Float64Array(uses.length);
  }

  /** Calls `onFound` for each rule that matches the line, while `finder` holds its leftmost match. */
  search(line: CanonicalLine, finder: PhraseFinder, onFound: (rule: IndexedPhrase) => void): void {
    this.#search++;
    this.#anchors.search(line.codes, line.length, (index, anchorEnd) => {
      const triedTo = this.#searches[index] === this.#search ? (this.#triedTo[index] ?? 0) : 0;
      if (triedTo === Infinity) return;
      const rule = this.#rules[index] ?? this.#makeRule(index);
      if (rule === undefined) return;
      // Only the text near an anchor is tried, since a long line may have the anchors of thousands of phrases.
      const found =
        rule.anchorEnd === undefined
          ? finder.findIn(rule, Math.max(triedTo, anchorEnd - rule.maxChars), anchorEnd)
          : finder.findAt(rule, anchorEnd - rule.anchorEnd);
      this.#searches[index] = this.#search;
      this.#triedTo[index] = found ? Infinity : anchorEnd;
      if (found) onFound(rule);
    });
  }

  #makeRule(index: number): IndexedPhrase | undefined {
    const use = this.#uses[index];
    if (use === undefined) return undefined;
    const { signal, cancels, anchor } = use;
    const rule = { signal, cancels, anchor, ...compilePhrase(parsePhrase(use.source)) };
    this.#rules[index] = rule;
    return rule;
  }
}

/** Receives the index of a word and the position where it ends. */
type OnWord = (index: number, end: number) => void;

/** Long words are hashed by their last eight characters, the others by their last three. */
const LONG = 8;
const SHORT = 3;

/**
 * Finds many words in one pass over a text. It keeps a rolling hash of the last few characters (Karp and Rabin,
 * "Efficient randomized pattern-matching algorithms", 1987) and compares words only on a hash hit. An automaton is
 * as fast, but takes ten times as long to build, which would slow down every program start.
 */
export class WordFinder {
  readonly #long: WordEnds;
  readonly #short: WordEnds;

  /** @param words normalized like the texts, each at least three characters long */
  constructor(words: readonly string[]) {
    this.#long = new WordEnds(words, LONG, Number.POSITIVE_INFINITY);
    this.#short = new WordEnds(words, SHORT, LONG - 1);
  }

  /** Reports each occurrence from left to right. Of words that end at the same position, the longest is first. */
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
        this.#long.report(long, codes, i + 1, onWord);
      const shortSlot = slotOf(short);
      if ((((shortBits[shortSlot >>> 5] ?? 0) >>> shortSlot) & 1) !== 0)
        this.#short.report(short, codes, i + 1, onWord);
    }
  }
}

/** Enough slots to make false hits rare. */
const SLOT_BITS = 18;
const LIST_BITS = 14;

/** The words in a range of lengths, indexed by a hash of their last characters. */
class WordEnds {
  /** The shift per character, chosen so that a code leaves the 32-bit hash when it leaves the window. */
  readonly shift: number;
  /** One bit per slot, set if it has words. */
  readonly bits = new Int32Array(1 << (SLOT_BITS - 5));
  readonly #words: readonly string[];
  /**
   * Linked lists of words, longest first: the successor of each word, then the head for each group of slots. 0
   * ends a list.
   */
  readonly #next: Int32Array;
  /** The hash of each word. Comparing hashes first skips most words of a list without reading their text. */
  readonly #hashes: Int32Array;

  constructor(words: readonly string[], minLength: number, maxLength: number) {
    this.shift = Math.ceil(32 / minLength);
    this.#words = words;
    const next = new Int32Array(words.length + 1 + (1 << LIST_BITS));
    this.#next = next;
    this.#hashes = new Int32Array(words.length + 1);
    for (let number = words.length; number > 0; number--) {
      const word = words[number - 1] ?? '';
      if (word.length < minLength || word.length > maxLength) continue;
      let hash = 0;
      for (let i = word.length - minLength; i < word.length; i++)
        hash = (hash << this.shift) ^ word.charCodeAt(i);
      this.#hashes[number] = hash;
      const slot = slotOf(hash);
      this.bits[slot >>> 5] = (this.bits[slot >>> 5] ?? 0) | (1 << slot);
      let before = this.#listOf(slot);
      while (this.#lengthOf(next[before] ?? 0) > word.length) before = next[before] ?? 0;
      next[number] = next[before] ?? 0;
      next[before] = number;
    }
  }

  /** Reports the words that end at `end`, where the text has this hash. */
  report(hash: number, codes: Uint16Array, end: number, onWord: OnWord): void {
    const next = this.#next;
    for (let number = next[this.#listOf(slotOf(hash))] ?? 0; number !== 0; number = next[number] ?? 0) {
      if (this.#hashes[number] === hash && endsWith(codes, end, this.#words[number - 1] ?? ''))
        onWord(number - 1, end);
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

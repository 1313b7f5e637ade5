/**
 * Turns words without digits into slots once they make too many forms: user names, names in paths, and JSON keys. Lines
 * that differ only in such words are a family. The words at a position that keeps giving a family new forms are slots
 * from then on. A word that changes what its line reports, such as `failed`, is said to tell, and stays fixed.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { MANY_WORDINGS, variablePositions } from '#common/variable-positions';
import { type Hash, HashMap } from '../hashing.ts';
import type { LineScanner } from './line-scanner.ts';
import { MAX_SLOTS } from './scan-codes.ts';
import { mayTell, tellingWords } from './telling-words.ts';

interface Family {
  /** The positions of its variable words, in ascending order. */
  positions: readonly number[];
  /** The hashes of the words of each form that the family has made since `positions` last changed. */
  forms: number[][];
}

/** A log with fewer forms keeps all its words. */
const MIN_FORMS = 500;
/** A family is examined each time that it has made this many more forms. */
const STEP = 32;
/** The caches stop growing at this size. */
const MAX_CACHED = 500_000;
/** The size of `#harmless`: the largest prime below 2^16. */
const CACHED_WORDS = 65_521;

export class WordSlots {
  readonly #scanner: LineScanner;
  /** The hashes of the lines that have a form. Their words stay as they are. */
  readonly #known = new HashMap<true>();
  readonly #families = new HashMap<Family>();
  /** The values of recent words that tell nothing. */
  readonly #harmless = new Float64Array(CACHED_WORDS);

  constructor(scanner: LineScanner) {
    this.#scanner = scanner;
  }

  /** Scans the scanned line again with its variable words as slots, if it has any. Returns whether it did. */
  apply(): boolean {
    const scanner = this.#scanner;
    if (this.#known.get(scanner.hash) !== undefined) return false;
    const family = this.#known.size < MIN_FORMS ? undefined : this.#familyOf(scanner.skeleton);
    const isVariable = family !== undefined && this.#vary(family.positions);
    if (family !== undefined && !isVariable) scanner.scanWords([]);
    if (this.#known.size >= MAX_CACHED || this.#known.get(scanner.hash) !== undefined) return isVariable;
    this.#known.add(scanner.hash, true);
    // A new form that is due to a word that must stay fixed is not counted, since more slots would not prevent it.
    if (family !== undefined && (isVariable || family.positions.length === 0)) this.#addForm(family);
    return isVariable;
  }

  #familyOf(skeleton: Hash): Family | undefined {
    const families = this.#families;
    const isFull = families.size >= MAX_CACHED;
    return (
      families.get(skeleton) ?? (isFull ? undefined : families.add(skeleton, { positions: [], forms: [] }))
    );
  }

  #addForm(family: Family): void {
    const { hashes, count } = this.#scanner.words;
    const words = [...hashes.subarray(0, count)];
    for (const position of family.positions) words[position] = 0;
    if (family.forms.push(words) % STEP !== 0) return;
    const found = variablePositions(family.forms);
    if (found.length > 0) family.positions = [...family.positions, ...found].sort((a, b) => a - b);
    if (found.length > 0 || family.forms.length >= MANY_WORDINGS) family.forms = [];
  }

  /** Makes the words at some positions slots, except those that tell something. Returns whether there were any. */
  #vary(positions: readonly number[]): boolean {
    const scanner = this.#scanner;
    if (positions.length === 0 || scanner.slots + positions.length >= MAX_SLOTS) return false;
    scanner.scanWords(positions);
    const { wordSlots, values } = scanner;
    if (wordSlots.length < positions.length) return false;
    let doubtful: { position: number; text: string; isKey: boolean }[] | undefined;
    for (let i = 0; i < wordSlots.length; i++) {
      const [slot, position] = [wordSlots[i] ?? 0, positions[i] ?? 0];
      const isKey = scanner.isKey(position);
      const value = (values[slot] ?? 0) + Number(isKey);
      const cell = (value >>> 0) % CACHED_WORDS;
      if (this.#harmless[cell] === value) continue;
      const text = scanner.textOf(slot);
      if (!mayTell(text, isKey)) this.#harmless[cell] = value;
      else doubtful = [...(doubtful ?? []), { position, text, isKey }];
    }
    const telling = doubtful ? tellingWords(scanner.lineWith([], String), doubtful) : [];
    if (telling.length > 0)
      scanner.scanWords(positions.filter((at) => !telling.some(({ position }) => position === at)));
    return wordSlots.length > 0;
  }
}

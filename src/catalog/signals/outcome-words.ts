/**
 * Looks up the words of a name or a value in the lists under `outcomes` in `patterns/words.yaml`. An *outcome* is a
 * value that says how something went, such as `failed=3`. An *entry* is one item of a list, and may have several
 * words.
 */

import { once } from '#common/once';
import { wordsOfName } from '#formats/logs/fields/names';
import { loadCatalog } from '../patterns/load-catalog.ts';
import type { WordsEntry } from '../patterns/word-schema.ts';

type WordList = keyof WordsEntry['outcomes'];

/** No entry of a list has more words than this. */
const MAX_WORDS = 3;

const lists = once(
  () => new Map(Object.entries(loadCatalog().words.outcomes).map(([list, words]) => [list, new Set(words)])),
);

/** A name or a value as its words. */
export class Words {
  readonly all: readonly string[];

  constructor(text: string) {
    this.all = wordsOfName(text);
  }

  is(list: WordList): boolean {
    return this.#isEntry(list, 0, this.all.length);
  }

  startsWith(list: WordList): boolean {
    return this.#hasAt(list, 0);
  }

  endsWith(list: WordList): boolean {
    const { length } = this.all;
    return this.all.slice(-MAX_WORDS).some((_, i) => this.#isEntry(list, length - 1 - i, length));
  }

  has(list: WordList): boolean {
    return this.all.some((_, from) => this.#hasAt(list, from));
  }

  #hasAt(list: WordList, from: number): boolean {
    return this.all.slice(from, from + MAX_WORDS).some((_, i) => this.#isEntry(list, from, from + i + 1));
  }

  #isEntry(list: WordList, from: number, to: number): boolean {
    return lists().get(list)?.has(this.all.slice(from, to).join(' ')) === true;
  }
}

/** The entries of some lists as the alternatives of a regular expression, the longest first. */
export function alternativesOf(...names: readonly WordList[]): string {
  const entries = names.flatMap((list) => loadCatalog().words.outcomes[list] ?? []);
  return entries.sort((a, b) => b.length - a.length).join('|');
}

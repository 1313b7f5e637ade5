import { parsePhrase } from '../patterns/parse-phrase.ts';
import type { CanonicalLine } from './canonical-line.ts';
import { type CompiledPhrase, compilePhrase } from './compiled-phrase.ts';
import type { PhraseFinder } from './phrase-finder.ts';
import { WordFinder } from './word-finder.ts';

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

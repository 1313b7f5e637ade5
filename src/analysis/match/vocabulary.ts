/**
 * Maps words to concepts, so that a description matches the catalog's symptoms in other words too. A concept,
 * such as `#lost`, stands for a list of synonyms. A term is one of those synonyms, of one or more words, and
 * is looked up by its stems.
 */

import type { WordsEntry } from '#catalog/patterns/word-schema';

/** Inflectional, then derivational suffixes, each with the minimum length of the remaining stem. */
const ENDINGS: readonly (readonly (readonly [ending: string, minLength: number])[])[] = [
  [
    ['ing', 3],
    ['ies', 3],
    ['ed', 3],
    ['es', 3],
    ['s', 3],
  ],
  [
    ['ation', 4],
    ['ion', 4],
    ['ly', 4],
    ['er', 5],
    ['e', 3],
  ],
];

/** Replacements of suffixes. All others are removed. */
const REPLACED: Readonly<Record<string, string>> = { ies: 'y', ation: 'at' };

/**
 * Stems an English word, so that `duplicates`, `duplicated` and `duplication` are equal. A much shorter variant of
 * Porter (1980); irregular forms are listed in the vocabulary.
 * @param word lowercase letters and digits
 */
export function stem(word: string): string {
  let base = word;
  for (const endings of ENDINGS) {
    for (const [ending, minLength] of endings) {
      if (!base.endsWith(ending) || base.length - ending.length < minLength) continue;
      if (ending === 's' && /(?:ss|us|is)$/.test(base)) break;
      base = undouble(base.slice(0, -ending.length) + (REPLACED[ending] ?? ''));
      break;
    }
  }
  return base.length > 3 && base.endsWith('y') ? `${base.slice(0, -1)}i` : base;
}

/** Reduces `dropp` (from `dropped`) to `drop`. Words such as `full` and `miss` keep both letters. */
function undouble(base: string): string {
  return /([bdgmnprt])\1$/.test(base) && base.length > 3 ? base.slice(0, -1) : base;
}

/** The meaning of a word or a sequence of words. */
interface Term {
  /** How many words it is made of. */
  length: number;
  concepts: readonly string[];
  /** Whether the vocabulary has it. */
  known: boolean;
}

/** Words that may appear between the words of a term. */
const SKIPPABLE: ReadonlySet<string> = new Set(
  'a an the it its as is are was were be been being am their his her our my your'.split(' ').map(stem),
);
/** Maximum span of a multi-word term, including skipped words. */
const MAX_LOOSE_WORDS = 7;

/** Looks up the catalog's vocabulary by stem. */
export class Vocabulary {
  /** Concepts that identify a failure or an ordinary topic by themselves. */
  readonly standalone: ReadonlySet<string>;
  readonly #fillers: ReadonlySet<string>;
  readonly #terms = new Map<string, string[]>();
  /** Concepts that a negated word stands for: `not reach` is `unreachable`. */
  readonly #opposites = new Map<string, string[]>();
  /** Multi-word terms, keyed without their skippable words. */
  readonly #loose = new Map<string, string[]>();
  readonly #looseStarts = new Set<string>();
  readonly #negators = new Set<string>();
  readonly #requests: ReadonlySet<string>;
  /** The length in words of the longest term, opposite or negator that starts with a stem. Most stems start none. */
  readonly #longest = new Map<string, number>();
  readonly #maxTermWords: number;

  constructor(words: WordsEntry) {
    this.standalone = new Set(words.telling.map((concept) => `#${concept}`));
    this.#fillers = new Set(words.fillers.map(stemAll));
    this.#requests = new Set(words.requests);
    for (const negator of words.negators) this.#negators.add(stemAll(negator));
    for (const [concept, terms] of Object.entries(words.concepts)) {
      for (const term of terms) {
        const opposite = term.startsWith('not ');
        const key = stemAll(opposite ? term.slice(4) : term);
        const table = opposite ? this.#opposites : this.#terms;
        const known = table.get(key);
        if (known === undefined) table.set(key, [`#${concept}`]);
        else if (!known.includes(`#${concept}`)) known.push(`#${concept}`);
        const loose = key.split(' ').filter((word) => !SKIPPABLE.has(word));
        if (opposite || loose.length < 2) continue;
        this.#loose.set(loose.join(' '), table.get(key) ?? []);
        this.#looseStarts.add(loose[0] ?? '');
      }
    }
    for (const key of [...this.#terms.keys(), ...this.#opposites.keys(), ...this.#negators]) {
      const stems = key.split(' ');
      const first = stems[0] ?? '';
      this.#longest.set(first, Math.max(this.#longest.get(first) ?? 0, stems.length));
    }
    this.#maxTermWords = Math.max(1, ...this.#longest.values());
  }

  /** The longest term that starts at a word. An unknown word is its own concept. */
  termAt(stems: readonly string[], at: number): Term {
    for (let length = this.#longestAt(stems, at); length > 0; length--) {
      const concepts = this.#terms.get(stems.slice(at, at + length).join(' '));
      if (concepts !== undefined) return { length, concepts, known: true };
    }
    return this.#looseTermAt(stems, at) ?? { length: 1, concepts: [stems[at] ?? ''], known: false };
  }

  #longestAt(stems: readonly string[], at: number): number {
    return Math.min(this.#longest.get(stems[at] ?? '') ?? 0, stems.length - at);
  }

  /** Like `termAt`, but skips articles and similar words: `mark it as unreachable`. */
  #looseTermAt(stems: readonly string[], at: number): Term | undefined {
    if (!this.#looseStarts.has(stems[at] ?? '')) return undefined;
    let key = '';
    let found: Term | undefined;
    for (
      let i = at, words = 0;
      i < stems.length && words < this.#maxTermWords && i - at < MAX_LOOSE_WORDS;
      i++
    ) {
      const each = stems[i] ?? '';
      if (SKIPPABLE.has(each)) continue;
      key = key === '' ? each : `${key} ${each}`;
      words += 1;
      const concepts = words > 1 ? this.#loose.get(key) : undefined;
      if (concepts !== undefined) found = { length: i - at + 1, concepts, known: true };
    }
    return found;
  }

  /** The length in words of the negator that starts here, or 0. */
  negatorAt(stems: readonly string[], at: number): number {
    for (let length = this.#longestAt(stems, at); length > 0; length--) {
      if (this.#negators.has(stems.slice(at, at + length).join(' '))) return length;
    }
    return 0;
  }

  /** The concepts of a term when it is negated. */
  oppositeAt(stems: readonly string[], at: number, length: number): readonly string[] {
    return this.#opposites.get(stems.slice(at, at + length).join(' ')) ?? [];
  }

  /** Whether a sentence that starts with these unstemmed words requests a change. */
  opensRequest([first = '', second = '']: readonly string[]): boolean {
    return this.#requests.has(first) || this.#requests.has(`${first} ${second}`);
  }

  isFiller(stemmed: string): boolean {
    return this.#fillers.has(stemmed);
  }
}

function stemAll(words: string): string {
  return words.split(' ').map(stem).join(' ');
}

/**
 * Measures how much a text's words resemble each subject, so that a description can be ranked even if no
 * symptom phrase matches. A subject is a failure pattern or an ordinary topic (one that is no failure). Fits
 * are scaled to units of information, the scale of the evidence in `evidence.ts`.
 */

import type { Catalog } from '#catalog/patterns/catalog';
import { tally } from '#common/collections';
import { increment, sum } from '#common/counting';
import { readText } from './read-text.ts';
import { stem, type Vocabulary } from './vocabulary.ts';

/** Dirichlet priors: the number of words from the overall distribution that are mixed into each subject's. */
const DESCRIPTION_SMOOTHING = 100;
const ACCOUNT_SMOOTHING = 300;
/** Damps the fit of texts with fewer terms than this. */
const BRIEF_TEXT = 60;
/** Units of information per nat, for the catalog's descriptions and for its sample user reports (`accounts`). */
const DESCRIPTION_WEIGHT = 2.2;
const ACCOUNT_WEIGHT = 1.3;

/** How often each term occurs in the texts of a pattern, or of an ordinary subject. */
interface SubjectTerms {
  id: string;
  terms: string[];
  counts: number[];
}

/** Plain data, so that the build can store it. */
export type TermCounts = Record<'descriptions' | 'accounts', SubjectTerms[]>;

interface WordCounts {
  counts: ReadonlyMap<string, number>;
  total: number;
}

/**
 * Scores how closely a text's words resemble each subject: naive Bayes with Dirichlet smoothing (Zhai and Lafferty
 * 2001). It works without matching phrases or vocabulary words.
 */
export class WordFit {
  readonly #vocabulary: Vocabulary;
  readonly #descriptions: WordModel;
  readonly #accounts: WordModel;

  constructor({ descriptions, accounts }: TermCounts, vocabulary: Vocabulary) {
    this.#vocabulary = vocabulary;
    this.#descriptions = new WordModel(descriptions, DESCRIPTION_SMOOTHING);
    this.#accounts = new WordModel(accounts, ACCOUNT_SMOOTHING);
  }

  /** Each subject's fit relative to the best one, in units of information: 0 or less. */
  fit(text: string): Map<string, number> {
    const words = extractTerms(text, this.#vocabulary);
    const described = this.#descriptions.fit(words);
    const reported = this.#accounts.fit(words);
    const fits = new Map<string, number>();
    for (const [id, nats] of described)
      fits.set(id, DESCRIPTION_WEIGHT * nats + ACCOUNT_WEIGHT * (reported.get(id) ?? 0));
    const best = Math.max(...fits.values());
    for (const [id, fit] of fits) fits.set(id, fit - best);
    return fits;
  }
}

/** A bag-of-words model of each subject's texts. */
class WordModel {
  readonly #patterns = new Map<string, WordCounts>();
  /** Each word's relative frequency, averaged over the subjects. */
  readonly #shares = new Map<string, number>();

  readonly #smoothing: number;

  constructor(subjects: readonly SubjectTerms[], smoothing: number) {
    this.#smoothing = smoothing;
    for (const { id, terms, counts } of subjects)
      this.#patterns.set(id, {
        counts: new Map(terms.map((term, i) => [term, counts[i] ?? 0])),
        total: sum(counts),
      });
    for (const { counts, total } of this.#patterns.values()) {
      for (const [word, count] of counts) {
        const share = count / total / this.#patterns.size;
        increment(this.#shares, word, share);
      }
    }
  }

  /**
   * The log-likelihood ratio of the words under each subject against the average. It is divided by the square root
   * of their number, because the words of a long text are not independent.
   */
  fit(words: ReadonlySet<string>): Map<string, number> {
    const known: [word: string, share: number][] = [];
    for (const word of words) {
      const share = this.#shares.get(word);
      if (share !== undefined) known.push([word, share]);
    }
    const fits = new Map<string, number>();
    for (const [id, { counts, total }] of this.#patterns) {
      let nats = 0;
      for (const [word, share] of known)
        nats += Math.log(((counts.get(word) ?? 0) / share + this.#smoothing) / (total + this.#smoothing));
      fits.set(id, nats / Math.sqrt(BRIEF_TEXT + known.length));
    }
    return fits;
  }
}

/** Reads all texts of a catalog, which takes about a second. */
export function countTerms(
  { patterns, ordinary }: Pick<Catalog, 'patterns' | 'ordinary'>,
  vocabulary: Vocabulary,
): TermCounts {
  const distinctions = new Map<string, string[]>();
  for (const { confusable } of patterns.values())
    for (const { pattern, tell } of confusable) distinctions.getOrInsert(pattern, []).push(tell);
  const descriptions = new Map<string, readonly string[]>();
  const accounts = new Map<string, readonly string[]>();
  for (const [id, entry] of patterns) {
    const { title, summary, aliases, symptoms, expects, collect, mitigations, verify, incidents } = entry;
    const sentences = [title, summary, ...aliases, ...symptoms, ...expects, ...collect, ...mitigations];
    const titles = incidents.map((incident) => incident.title);
    descriptions.set(id, [...sentences, ...verify, ...titles, ...(distinctions.get(id) ?? [])]);
    accounts.set(id, entry.accounts);
  }
  for (const { id, summary, symptoms, accounts: topicAccounts } of ordinary) {
    descriptions.set(id, [summary, ...symptoms]);
    accounts.set(id, topicAccounts);
  }
  const count = ([id, texts]: [string, readonly string[]]): SubjectTerms => {
    const counts = tally(texts.flatMap((text) => [...extractTerms(text, vocabulary)]));
    return { id, terms: [...counts.keys()], counts: [...counts.values()] };
  };
  return { descriptions: Array.from(descriptions, count), accounts: Array.from(accounts, count) };
}

/** The distinct stems and concepts of a text, and the bigrams of each. */
function extractTerms(text: string, vocabulary: Vocabulary): Set<string> {
  const words = new Set<string>();
  let last = '';
  for (const [word] of text.toLowerCase().matchAll(/\p{L}+/gu)) {
    const wordStem = stem(word);
    words.add(wordStem);
    if (last !== '' && last !== wordStem) words.add(`${last} ${wordStem}`);
    last = wordStem;
  }
  for (const { units } of readText(text, vocabulary)) {
    let before: readonly string[] = [];
    for (const { features } of units) {
      for (const feature of features) {
        words.add(`=${feature}`);
        for (const other of before) if (other !== feature) words.add(`${other}=${feature}`);
      }
      before = features;
    }
  }
  return words;
}

/**
 * Finds the catalog's symptom phrases in a user's description. A subject is a failure pattern or an ordinary
 * topic. A unit is a word or term of a phrase, and its features are its concepts (groups of synonyms) or its
 * stem. The information of a feature is higher the fewer subjects use it.
 */

import type { PatternEntry } from '#catalog/patterns/pattern-schema';
import type { OrdinaryEntry } from '#catalog/patterns/word-schema';
import { maxBy, tally } from '#common/collections';
import { increment, sum, sumBy } from '#common/counting';
import { readText, type Sentence, type WordUnit } from './read-text.ts';
import type { Vocabulary } from './vocabulary.ts';

/** A failure pattern, or an ordinary topic that is not a failure. */
interface Subject {
  id: string;
  ordinary: boolean;
}

interface ParsedPhrase {
  text: string;
  /** Whether it is a title or alias, whose words must be adjacent to count in full. */
  name: boolean;
  units: readonly WordUnit[];
}

interface SymptomPhrase extends ParsedPhrase {
  subject: Subject;
  /** The information of each unit, and their sum. */
  weights: readonly number[];
  total: number;
}

/** A catalog phrase that was found in a text. */
export interface PhraseMatch {
  subject: string;
  phrase: string;
  weight: number;
  /** The matched features, with their information. */
  matched: ReadonlyMap<string, number>;
  /** The sentence that contains most of the phrase. */
  sentence: Sentence;
}

/** The share of a phrase's information that must match. */
const MIN_COVERAGE = 0.45;
/** A match's weight rises linearly from zero at this coverage. */
const ZERO_WEIGHT_COVERAGE = 0.3;
/** Discounts for a phrase that is spread over two adjacent sentences, or over the whole text. */
const ADJACENT_FACTOR = 0.85;
const WHOLE_TEXT_FACTOR = 0.6;
/** Longer texts are not matched as a whole. */
const MAX_WHOLE_TEXT_SENTENCES = 14;
/** A subject with this many occurrences of a feature adds one half to its document frequency. */
const HALF_SATURATION_COUNT = 1;
/** Bounds of a feature's affinity to a subject, and the lift at which the affinity is 1. */
const MIN_AFFINITY = 0.6;
const MAX_AFFINITY = 1.3;
const NEUTRAL_LIFT = 1.5;
/** A word outside the vocabulary is less informative than its rarity in the catalog suggests. */
const UNKNOWN_WORD_FACTOR = 0.6;
/** Discount for a name whose words are not adjacent. */
const SCATTERED_NAME_FACTOR = 0.3;
/** A change request describes failures that could happen. Discounts for it, and for a text that opens with one. */
const REQUEST_FACTOR = 0.35;
const AFTER_REQUEST_FACTOR = 0.7;
/** Discount for a one-word match, unless the word names a failure by itself. */
const SINGLE_WORD_FACTOR = 0.35;

/**
 * Finds the catalog's symptom phrases in text by concept: a phrase matches if its concepts occur close together.
 * Each concept is weighted by its inverse document frequency over the subjects (Spärck Jones 1972).
 */
export class SymptomIndex {
  readonly #phrases: SymptomPhrase[] = [];
  /** Phrases and their units, by feature. */
  readonly #postings = new Map<string, { phrase: number; unit: number }[]>();
  readonly #frequencies = new Map<string, number>();
  readonly #words = new Map<string, ReadonlyMap<string, number>>();
  /** Occurrences of each feature in the phrases of patterns, and their total. */
  readonly #counts = new Map<string, number>();
  #total = 0;
  /** How many features the phrases of each pattern have. */
  readonly #sizes = new Map<string, number>();
  readonly #subjectCount: number;
  readonly #standalone: ReadonlySet<string>;

  constructor(patterns: Iterable<PatternEntry>, ordinary: readonly OrdinaryEntry[], vocabulary: Vocabulary) {
    const documents: { subject: Subject; phrases: ParsedPhrase[] }[] = [];
    for (const { id, title, aliases, symptoms } of patterns) {
      const phrases = parsePhrases([title, ...aliases], symptoms, vocabulary);
      documents.push({ subject: { id, ordinary: false }, phrases });
    }
    for (const { id, symptoms } of ordinary)
      documents.push({ subject: { id, ordinary: true }, phrases: parsePhrases([], symptoms, vocabulary) });
    this.#subjectCount = documents.length;
    this.#standalone = vocabulary.standalone;
    for (const { subject, phrases } of documents) this.#count(subject, phrases);
    for (const { subject, phrases } of documents)
      for (const phrase of phrases) this.#addPhrase(subject, phrase);
  }

  #count({ id, ordinary }: Subject, phrases: readonly ParsedPhrase[]): void {
    const features = phrases.flatMap(({ units }) => units.flatMap((unit) => unit.features));
    const counts = tally(features);
    for (const [feature, count] of counts) {
      increment(this.#frequencies, feature, count / (count + HALF_SATURATION_COUNT));
      if (!ordinary) increment(this.#counts, feature, count);
    }
    if (ordinary) return;
    this.#words.set(id, counts);
    this.#sizes.set(id, features.length);
    this.#total += features.length;
  }

  #addPhrase(subject: Subject, { text, name, units }: ParsedPhrase): void {
    const index = this.#phrases.length;
    const weights = units.map((unit) =>
      Math.max(
        ...unit.features.map((feature) => this.information(feature) * this.#affinity(subject, feature)),
      ),
    );
    const total = sum(weights);
    this.#phrases.push({ subject, text, name, units, weights, total });
    for (const [at, unit] of units.entries()) {
      for (const feature of unit.features) {
        this.#postings.getOrInsert(feature, []).push({ phrase: index, unit: at });
      }
    }
  }

  /**
   * How characteristic a feature is of a subject: the bounded square root of its rate there over its overall rate.
   * In "slow queries after a node left", `slow` is what indicates a latency spike.
   */
  #affinity({ id }: Subject, feature: string): number {
    const words = this.#words.get(id);
    const count = this.#counts.get(feature);
    if (words === undefined || count === undefined) return 1;
    const rate = (words.get(feature) ?? 0) / (this.#sizes.get(id) ?? 1);
    const lift = Math.sqrt((rate * this.#total) / count);
    return Math.min(MAX_AFFINITY, Math.max(MIN_AFFINITY, lift / NEUTRAL_LIFT));
  }

  /** The inverse document frequency of a feature over the subjects. */
  information(feature: string): number {
    const frequency = this.#frequencies.get(feature) ?? 0;
    const idf = Math.log(1 + (this.#subjectCount - frequency + 0.5) / (frequency + 0.5));
    return feature.includes('#') ? idf : idf * UNKNOWN_WORD_FACTOR;
  }

  /** Finds the phrases in a text and returns the best match of each. */
  match(sentences: readonly Sentence[]): PhraseMatch[] {
    const contextFactor = sentences[0]?.isRequest ? AFTER_REQUEST_FACTOR : 1;
    const best = new Map<number, PhraseMatch>();
    const scan = (window: readonly Sentence[], factor: number): void => {
      for (const [index, match] of this.#matchWindow(window, factor, contextFactor)) {
        const known = best.get(index);
        if (known === undefined || known.weight < match.weight) best.set(index, match);
      }
    };
    for (const [at, sentence] of sentences.entries()) {
      scan([sentence], 1);
      const next = sentences[at + 1];
      if (next !== undefined) scan([sentence, next], ADJACENT_FACTOR);
    }
    if (sentences.length > 2 && sentences.length <= MAX_WHOLE_TEXT_SENTENCES)
      scan(sentences, WHOLE_TEXT_FACTOR);
    return [...best.values()];
  }

  #matchWindow(window: readonly Sentence[], factor: number, contextFactor: number): Map<number, PhraseMatch> {
    const matched = new Map<number, Map<number, string>>();
    for (const sentence of window) {
      for (const feature of sentence.features) {
        for (const { phrase, unit } of this.#postings.get(feature) ?? []) {
          const units = matched.get(phrase);
          if (units === undefined) matched.set(phrase, new Map([[unit, feature]]));
          else units.set(unit, feature);
        }
      }
    }
    const matches = new Map<number, PhraseMatch>();
    for (const [index, units] of matched) {
      const phrase = this.#phrases[index];
      if (phrase === undefined) continue;
      const weighted = [...units].map(([unit, feature]): [string, number] => [
        feature,
        phrase.weights[unit] ?? 0,
      ]);
      const features = new Map(weighted);
      const information = sumBy(weighted, ([, weight]) => weight);
      const coverage = information / phrase.total;
      const alone = units.size === 1 && !this.#standalone.has(features.keys().next().value ?? '');
      if (coverage < MIN_COVERAGE || (alone && phrase.units.length > 1)) continue;
      const weight =
        information *
        ((coverage - ZERO_WEIGHT_COVERAGE) / (1 - ZERO_WEIGHT_COVERAGE)) *
        factor *
        (alone ? SINGLE_WORD_FACTOR : 1) *
        (phrase.name && !isContiguous(phrase.units, window) ? SCATTERED_NAME_FACTOR : 1);
      const sentence = maxBy(window, (each) =>
        sumBy(features, ([feature, held]) => (each.features.has(feature) ? held : 0)),
      );
      if (sentence !== undefined)
        matches.set(index, {
          subject: phrase.subject.id,
          phrase: phrase.text,
          weight: phrase.subject.ordinary
            ? weight
            : weight * (sentence.isRequest ? REQUEST_FACTOR : contextFactor),
          matched: features,
          sentence,
        });
    }
    return matches;
  }
}

function parsePhrases(
  names: readonly string[],
  symptoms: readonly string[],
  vocabulary: Vocabulary,
): ParsedPhrase[] {
  return [...new Set([...names, ...symptoms])].map((text) => ({
    text,
    name: names.includes(text),
    units: distinct(readText(text, vocabulary).flatMap(({ units }) => units)),
  }));
}

/** Whether the words of a name are adjacent, in any order, in one of the sentences. */
function isContiguous(name: readonly WordUnit[], window: readonly Sentence[]): boolean {
  const wanted = new Set(name.flatMap(({ features }) => features));
  for (const { units } of window) {
    let run = 0;
    for (const { features } of units) {
      run = features.some((feature) => wanted.has(feature)) ? run + 1 : 0;
      if (run >= name.length) return true;
    }
  }
  return false;
}

/** Removes units with the same features, so that a concept that a phrase repeats needs only one match. */
function distinct(units: readonly WordUnit[]): WordUnit[] {
  return [...new Map(units.map((unit) => [unit.features.join(' '), unit])).values()];
}

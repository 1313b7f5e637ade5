import type { Catalogue } from '../patterns/catalog.ts';
import { loadCatalogue } from '../patterns/load-catalog.ts';
import { SignalMatcher } from '../signals/signal-matcher.ts';
import { type SignalWeights, weighSignals } from './evidence.ts';
import { SymptomIndex } from './symptom-index.ts';
import { Vocabulary } from './vocabulary.ts';
import { WordFit } from './word-fit.ts';

/** The catalog with the indexes that match it against text. */
export interface Matcher {
  catalogue: Catalogue;
  vocabulary: Vocabulary;
  symptoms: SymptomIndex;
  words: WordFit;
  signals: SignalMatcher;
  signalWeights: SignalWeights;
}

/** Takes a few hundred milliseconds, so the result should be reused. */
export function createMatcher(catalogue: Catalogue): Matcher {
  const vocabulary = new Vocabulary(catalogue.words);
  return {
    catalogue,
    vocabulary,
    symptoms: new SymptomIndex(catalogue.patterns.values(), catalogue.ordinary, vocabulary),
    words: new WordFit(catalogue, vocabulary),
    signals: new SignalMatcher(catalogue),
    signalWeights: weighSignals(catalogue),
  };
}

let loaded: Matcher | undefined;

/** The matcher for the built-in catalog, created on first use. */
export function loadMatcher(): Matcher {
  loaded ??= createMatcher(loadCatalogue());
  return loaded;
}

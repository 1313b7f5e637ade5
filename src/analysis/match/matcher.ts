/**
 * Builds and caches the indexes with which `match_failure_pattern` compares text with the catalog of failure
 * patterns.
 */

import { existsSync, readFileSync } from 'node:fs';
import type { Catalog } from '#catalog/patterns/catalog';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { SignalMatcher } from '#catalog/signals/signal-matcher';
import { builtFile } from '#common/package-files';
import { DescriptionReader } from './description.ts';
import { type SignalWeights, weighSignals } from './evidence.ts';
import { SymptomIndex } from './symptom-index.ts';
import { Vocabulary } from './vocabulary.ts';
import { countTerms, type TermCounts, WordFit } from './word-fit.ts';

/** The catalog with the indexes that match it against text. */
export interface Matcher {
  catalog: Catalog;
  vocabulary: Vocabulary;
  descriptions: DescriptionReader;
  symptoms: SymptomIndex;
  words: WordFit;
  signals: SignalMatcher;
  signalWeights: SignalWeights;
}

/** Takes a few hundred milliseconds, so the result should be reused. */
export function createMatcher(catalog: Catalog, terms?: TermCounts): Matcher {
  const vocabulary = new Vocabulary(catalog.words);
  return {
    catalog,
    vocabulary,
    descriptions: new DescriptionReader(catalog.words),
    symptoms: new SymptomIndex(catalog.patterns.values(), catalog.ordinary, vocabulary),
    words: new WordFit(terms ?? countTerms(catalog, vocabulary), vocabulary),
    signals: new SignalMatcher(catalog),
    signalWeights: weighSignals(catalog),
  };
}

/** Where the build stores the terms of the built-in catalog. A run from source counts them. */
export const COMPILED_TERMS: URL = builtFile('terms.json');

let loaded: Matcher | undefined;

/** The matcher for the built-in catalog, created on first use. */
export function loadMatcher(): Matcher {
  loaded ??= createMatcher(
    loadCatalog(),
    existsSync(COMPILED_TERMS) ? JSON.parse(readFileSync(COMPILED_TERMS, 'utf8')) : undefined,
  );
  return loaded;
}

import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { parsePhrase, phraseAnchor } from '#catalog/patterns/phrase';
import { matchingPhrases } from '#catalog/patterns/phrase-summary';
import { checkReferences, readCatalog } from '#catalog/patterns/read-catalog';
import { CanonicalLine } from '#catalog/signals/canonical-line';
import { PhraseFinder } from '#catalog/signals/phrase-finder';
import { PhraseIndex } from '#catalog/signals/phrase-index';
import { SignalMatcher } from '#catalog/signals/signal-matcher';
import { explainMiss } from '../signals/explain-miss.ts';
import { recordOf } from '../signals/signals-fixture.ts';

const catalog = readCatalog(fileURLToPath(new URL('../../../patterns', import.meta.url)));
const matcher = new SignalMatcher(catalog);

it('has no dangling references', () => {
  expect(checkReferences(catalog)).toEqual([]);
});

it('finds each literal phrase in its own text', () => {
  const literal = [...catalog.signals.values()]
    .flatMap((entry) => matchingPhrases(entry).map((source) => ({ source, signal: entry.signal })))
    .filter(({ source }) => !/[\\.<]/.test(source));
  const index = new PhraseIndex(
    literal.map((use) => ({ ...use, cancels: false, anchor: phraseAnchor(parsePhrase(use.source)) })),
  );
  const line = new CanonicalLine();
  const finder = new PhraseFinder(line);
  const missed = literal.filter(({ source, signal }) => {
    let isFound = false;
    line.fill(`(${source})`);
    index.search(line, finder, (rule) => {
      isFound ||= rule.signal === signal && rule.source === source;
    });
    return !isFound;
  });
  expect(missed).toEqual([]);
});

describe.each([...catalog.signals.values()])('signal $signal', (entry) => {
  const stated = (text: string) =>
    matcher.match(recordOf(text)).find(({ signal }) => signal === entry.signal);

  it('matches its positive cases', () => {
    const missed = entry.cases.says.filter((text) => stated(text) === undefined);
    expect(missed.map((text) => `${text}\n  ${explainMiss(entry, recordOf(text))}`)).toEqual([]);
  });

  it('does not match its near misses', () => {
    const found = entry.cases.silent.filter((text) => stated(text) !== undefined);
    expect(found.map((text) => `${text}\n  ${explainMiss(entry, recordOf(text))}`)).toEqual([]);
  });
});

import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { checkReferences, readCatalog } from '../../../src/catalog/patterns/read-catalog.ts';
import type { Rule } from '../../../src/catalog/signals/phrase-index.ts';
import { SignalMatcher } from '../../../src/catalog/signals/signal-matcher.ts';
import { explainMiss } from '../signals/explain-miss.ts';
import { recordOf } from '../signals/signals-fixture.ts';

const catalog = readCatalog(fileURLToPath(new URL('../../../patterns', import.meta.url)));
const matcher = new SignalMatcher(catalog);

it('has no dangling references', () => {
  expect(checkReferences(catalog)).toEqual([]);
});

it('gives the same matches on a rematch', () => {
  const records = [...catalog.signals.values()].flatMap(({ cases }) => cases.says.map(recordOf));
  for (const record of records) {
    const found: Rule[] = [];
    const matches = matcher.match(record, found);
    expect(matcher.rematch(record, found)).toEqual(matches);
  }
});

it('matches each literal phrase against its own text', () => {
  const missed = [...catalog.signals.values()].flatMap(({ signal, phrases }) =>
    Object.values(phrases)
      .flat()
      .filter((phrase) => {
        const found: Rule[] = [];
        matcher.match(recordOf(`(${phrase})`), found);
        return (
          !/[\\.<]/.test(phrase) && !found.some((rule) => rule.signal === signal && rule.source === phrase)
        );
      }),
  );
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

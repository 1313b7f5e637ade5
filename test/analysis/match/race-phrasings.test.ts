import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { matchPatterns } from '#analysis/match/match-patterns';
import { createMatcher } from '#analysis/match/matcher';
import { readCatalog } from '#catalog/patterns/read-catalog';

const matcher = createMatcher(readCatalog(fileURLToPath(new URL('../../../patterns', import.meta.url))));

/** Model-written and model-labelled sentences: the pattern or `none`, a tab, and the sentence. */
const PHRASINGS = readFileSync(new URL('race-phrasings.tsv', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => {
    const [truth, symptoms = ''] = line.trim().split('\t');
    const { verdict, matches } = matchPatterns(matcher, { symptoms, limit: 1, max_bytes: 16_000 });
    return { truth, symptoms, found: verdict === 'none' ? 'none' : matches?.[0]?.pattern };
  });

it('ranks the right race first for three in four descriptions', () => {
  const races = PHRASINGS.filter(({ truth }) => truth !== 'none');
  const missed = races.filter(({ truth, found }) => found !== truth).map(({ symptoms }) => symptoms);
  expect(races).toHaveLength(30);
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(races.length / 4);
});

it('matches no ordinary sentence that shares words with a race', () => {
  const ordinary = PHRASINGS.filter(({ truth }) => truth === 'none');
  expect(ordinary).toHaveLength(10);
  expect(ordinary.filter(({ found }) => found !== 'none')).toEqual([]);
});

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { startServer } from '../../app/start-server.ts';
import { fencedBlocks } from '../../fenced-blocks.ts';
import { at, threeSignals } from './fixtures.ts';

const RECIPES = ['SKILL.md', 'docs/sql.md']
  .flatMap((name) => fencedBlocks(readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8')))
  .filter(({ info, lines }) => info === 'sql' && lines[0].startsWith('-- '))
  .flatMap(({ lines }) => lines.join('\n').split(/\n(?=-- )/));

const EXPECTED = {
  'ids that started and never finished': [['job-4', at(4), 'w2']],
  'p95 by worker': [
    ['w2', 900],
    ['w1', 300],
  ],
  'tokens by agent': [
    ['coder', 4000, 50],
    ['planner', 300, 30],
  ],
  'error rate by two attributes': [
    ['/code', 'eu', 2, 0.5],
    ['/plan', 'us', 2, 0],
  ],
  'a metric over time': [
    [at(0), 'broker', 20],
    [at(60), 'broker', 2000],
  ],
  'what failed traces logged': [['w2', '<*> started', 1]],
};

it('the skill and the manual have the recipes that are tested', () => {
  expect(RECIPES.map((recipe) => recipe.split('\n')[0].slice(3)).sort()).toEqual(
    Object.keys(EXPECTED).sort(),
  );
});

it.each(Object.entries(EXPECTED))('the recipe for %s works', async (name, rows) => {
  const { call } = await startServer(threeSignals());
  const sql = RECIPES.find((recipe) => recipe.startsWith(`-- ${name}\n`));
  expect((await call('query_sql', { paths: ['.'], sql })).structuredContent?.rows).toEqual(rows);
});

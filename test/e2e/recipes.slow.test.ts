import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { documented, expectRecipeWorks, RECIPES, recordRecipe } from './recipes.ts';

it('gives each recipe a sentence of its own', () => {
  const recipes = readdirSync(RECIPES).filter((name) => name !== 'README.md');
  expect(new Set(recipes.map((recipe) => documented(recipe).sentence)).size).toBe(recipes.length);
});

describe('the recipe for state divergence', () => {
  it('passes without a partition', () => {
    const { status, printed } = recordRecipe('divergence', [], { safe: false });
    expect(printed).toContain('all replicas have agent-3');
    expect(status).toBe(0);
  });

  it('diverges after a partition', () => expectRecipeWorks('divergence', { safe: false }));

  it('reconciles with the safe setting', () => expectRecipeWorks('divergence', { safe: true }));
});

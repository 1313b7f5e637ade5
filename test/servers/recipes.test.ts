import { join } from 'node:path';
import { describe, it } from 'vitest';
import { expectRecipeWorks } from '../e2e/recipes.ts';
import { fromConda, fromDebian } from './support/install.ts';

const PROGRAMS = {
  etcd: () => join(fromConda('etcd'), 'bin'),
  valkey: () => join(fromConda('valkey-server'), 'bin'),
  nats: () => join(fromDebian(['nats-server']), 'usr/sbin'),
  postgres: () => join(fromConda('postgresql'), 'bin'),
};

describe.each(Object.entries(PROGRAMS))('the recipe for %s, in a partition', (recipe, install) => {
  it('has its bug', () => expectRecipeWorks(recipe, { safe: false, bin: install() }));

  it('passes with the safe setting', () => expectRecipeWorks(recipe, { safe: true, bin: install() }));
});

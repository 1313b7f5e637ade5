import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compare, repeated } from './recorded-runs.ts';

const output = (name: string): string =>
  readFileSync(new URL(`runner-output/recorded/${name}.log`, import.meta.url), 'utf8');

it.each<[string, string, RegExp]>([
  ['mocha', 'mocha-fix', /^Gone/],
  ['mocha', 'mocha-list-fix', /^Gone/],
  ['mocha-dot', 'mocha-dot-fix', /^Gone/],
  ['mocha-terminal', 'mocha-fix', /^Gone/],
  ['mocha', 'mocha-skip', /^Not exercised.*sells once", was skipped/],
  ['mocha', 'mocha-list-skip', /^Not exercised.*sells once", was skipped/],
  ['mocha-dot', 'mocha-dot-skip', /^Not exercised.*skipped 2 tests, before 1/],
  ['mocha', 'mocha-only', /^Not exercised.*is not among those that passed/],
  ['mocha', 'mocha-rename', /^Not exercised.*is not among those that passed/],
  ['mocha', 'mocha-empty', /^Not exercised/],
  ['ava', 'ava-fix', /^Gone/],
  ['ava', 'ava-skip', /^Not exercised.*"sells once", was skipped/],
  ['ava', 'ava-failing', /^Not exercised.*"sells once", was skipped/],
  ['ava', 'ava-rename', /^Not exercised.*is not among those that passed/],
  ['ava', 'ava-only', /^Not exercised.*is not among those that passed/],
  ['nextest', 'nextest-fix', /^Gone/],
  ['nextest-verbose', 'nextest-fix-output', /^Gone/],
  ['nextest-terminal', 'nextest-fix', /^Gone/],
  ['nextest', 'nextest-skip', /^Not exercised.*sells_once", is not among those that passed/],
])('judges %s against %s', async (before, after, verdict) => {
  const runs = [
    repeated('before', 'FFFFFF', { output: output(before) }),
    repeated('after', '......', { output: output(after) }),
  ];
  expect((await compare(runs)).verdict).toMatch(verdict);
});

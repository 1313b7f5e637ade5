import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectRaceUnder, IMPORTS, REQUIRES, ROOT } from './runners.ts';

describe('race names the lines of a test', () => {
  it('under node --test', () =>
    expectRaceUnder(
      ['--test'],
      'n.test.mjs',
      `${IMPORTS} import { test } from 'node:test'; const TIMEOUT = undefined;`,
    ));

  it('that uses require', () =>
    expectRaceUnder(
      ['--test'],
      'n.test.cjs',
      `${REQUIRES} const { test } = require('node:test'); const TIMEOUT = undefined;`,
    ));

  it.each(['forks', 'threads'])('in TypeScript, under Vitest with %s', (pool) =>
    expectRaceUnder(
      [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', `--pool=${pool}`],
      'n.test.ts',
      `${IMPORTS} import { test } from 'vitest'; const TIMEOUT: number = 120_000;`,
    ),
  );
});

it('the test of the worked example fails until its fix', () => {
  const run = (FIXED) =>
    execFileSync(process.execPath, ['--test', 'sessions/agents-claim-work/claim.test.mjs'], {
      cwd: ROOT,
      env: { ...process.env, FIXED },
      encoding: 'utf8',
    });
  expect(() => run('')).toThrow(
    expect.objectContaining({ stdout: expect.stringContaining("Again: schedule: 'ada:1 ben ada'") }),
  );
  expect(run('1')).toContain('Passed: all 14 orders');
});

it('importing the library loads none of its tools', () => {
  const script = `const loaded = [];
process.getBuiltinModule('module').registerHooks({ resolve: (name, context, next) => (loaded.push(name), next(name, context)) });
await import('./dist/index.js');
console.log(loaded.filter((name) => !/^(?:node:|\\.)/.test(name)).join());`;
  expect(
    execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd: ROOT, encoding: 'utf8' }),
  ).toBe('\n');
});

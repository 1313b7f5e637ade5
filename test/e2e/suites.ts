// Small suites for each test runner, and what must hold for all of them. The built modules alone find the preloads.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import type { Run } from '#experiments/run';
import type { SystemSpec } from '#experiments/system/spec';
import { Experiment } from '../../dist/experiments/experiment.js';
import { perform } from '../../dist/experiments/run.js';
import { commandAlone, commandOfFile } from '../../dist/experiments/suite/commands.js';
import { withShard } from '../../dist/experiments/suite/shard.js';
import { isSuiteRun } from '../../dist/experiments/suite/suite-run.js';
import { NO_SYSTEM } from '../../dist/experiments/system/spec.js';
import { openWorkspace } from '../../dist/experiments/system/workspace.js';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

export type Files = Record<string, string>;

/** A project whose `npm test` runs the script. @param modules its `node_modules` */
export function project(script: string, files: Files, modules?: string): string {
  const folder = temporaryFolder({ 'package.json': JSON.stringify({ scripts: { test: script } }), ...files });
  if (modules) symlinkSync(modules, join(folder, 'node_modules'));
  for (const name of Object.keys(process.env)) if (name.startsWith('VITEST')) vi.stubEnv(name, undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

interface Settings extends Partial<SystemSpec> {
  shard?: string;
  failsWith?: string;
  times?: number;
}

/** The last of some runs of `npm test`. */
export async function runSuite(folder: string, { shard, failsWith, times = 1, ...given }: Settings = {}) {
  const spec = {
    ...NO_SYSTEM,
    command: { run: ['npm', 'test'], folder },
    instrument: true,
    timeoutMs: 120_000,
    ...given,
  };
  const out = join(temporaryFolder(), 'out');
  const workspace = openWorkspace(shard ? withShard(spec, shard) : spec, { out, isRepeated: true, say() {} });
  let last: Run | undefined;
  function* steps() {
    for (let i = 0; i < times; i++)
      last = yield* perform({ faults: [], services: 'any', group: '', needsEvents: true });
  }
  await new Experiment(workspace, { steps, progress: '' }, { failsWith, digits: 2 }).advance();
  return last as Run;
}

/** The tests that have run since the last call. */
export function takeRan(folder: string): string[] {
  const path = join(folder, 'ran');
  const ran = existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n') : [];
  rmSync(path, { force: true });
  return ran.sort();
}

/**
 * Three files with four tests. `a1` fails if the script has set `SHOP`, and `a2` has a title that begins like that of `a1`.
 * @param head declares `describe` and `it`
 */
export function nodeSuite(head: string, pathOf: (name: string) => string): Files {
  const start = `${head}
const ran = (id) => process.getBuiltinModule('fs').appendFileSync('ran', id + '\\n');\n`;
  return {
    [pathOf('a')]: `${start}describe('the shop', () => {
  it('sells (once)', () => { ran('a1'); if (process.env.SHOP === 'on sale') throw new Error('sold 2 times'); });
  it('sells (once) more', () => { ran('a2'); });
});`,
    [pathOf('b')]: `${start}it('sells (once)', () => { ran('b'); });`,
    [pathOf('c')]: `${start}it('counts', () => { ran('c'); });`,
  };
}

export function pythonSuite(): Files {
  const start = `import os, unittest
def ran(id):
    with open("ran", "a") as file: print(id, file=file)
class Shop(unittest.TestCase):\n`;
  return {
    'tests/__init__.py': '',
    'tests/test_a.py': `${start}    def test_sells(self): ran("a1"); assert os.environ.get("SHOP") != "on sale", "sold 2 times"
    def test_sells_more(self): ran("a2")`,
    'tests/test_b.py': `${start}    def test_sells(self): ran("b")`,
    'tests/test_c.py': `${start}    def test_counts(self): ran("c")`,
  };
}

export const VARIABLES = "SHOP='on sale' API_TOKEN=hunter2-Zq81x";

/** The script must begin with `VARIABLES`. @returns the words for the test alone */
export async function expectParts(folder: string): Promise<string> {
  const run = await runSuite(folder);
  expect(takeRan(folder)).toEqual(['a1', 'a2', 'b', 'c']);
  // unittest names no file, so one is all that is certain.
  expect([run.tally.tests, isSuiteRun({ ...run, failure: undefined })]).toEqual([4, true]);
  const [test, ...others] = run.failedTests;
  expect([test?.line, others]).toEqual([expect.stringContaining('sold 2 times'), []]);
  if (test === undefined) return '';
  const ranBy = (words: readonly string[] | string = []) => {
    const { status, stdout, stderr } = spawnSync(words[0] ?? '', [...words.slice(1)], { encoding: 'utf8' });
    expect([status, stdout + stderr], String(words)).toEqual([1, expect.stringContaining('sold 2 times')]);
    return takeRan(folder);
  };
  const alone = commandAlone(test, run)?.run;
  expect(ranBy(alone), String(alone)).toEqual(['a1']);
  expect(ranBy(commandOfFile(test, run)?.run)).toEqual(['a1', 'a2']);
  expect(String(alone)).not.toMatch(/hunter2|npm_|\.dsdebug|INIT_CWD|PYENV/);
  return String(alone);
}

/** Four shares of three files have each test once, and those that have none say so. */
export async function expectShares(folder: string): Promise<void> {
  const shares: string[][] = [];
  for (const index of [1, 2, 3, 4]) {
    const run = await runSuite(folder, { shard: `${index}/4` });
    const ran = takeRan(folder);
    expect(run.isEmptyShare).toBe(ran.length === 0);
    expect(ran.includes('a1')).toBe(ran.includes('a2'));
    shares.push(ran);
  }
  expect(shares.flat().sort()).toEqual(['a1', 'a2', 'b', 'c']);
  expect(shares.filter((ran) => ran.length > 0).length).toBeGreaterThan(1);
}

export const LISTEN = "process.getBuiltinModule('net').createServer().listen(0, '127.0.0.1');";
export const HUNG = 'did not end after a test had failed';

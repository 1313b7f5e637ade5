/**
 * Builds the command that runs one test or one file of a suite, from the way the suite's runner was started. The
 * command stands alone: it changes to the runner's folder, and sets the variables that the project's script had set.
 */

import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { pathOperand, shellQuote } from '#common/safety/command-line';
import { maskSecrets } from '#common/safety/mask-secrets';
import { maskSetting } from '#common/safety/mask-settings';
import { runSecrets } from '../events/run-secrets.ts';
import type { RunnerLaunch, RunnerName } from '../events/runner-launch.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import type { FailedTest, Run } from '../run.ts';
import type { CommandSpec } from '../system/spec.ts';
import { SELECTIONS } from './selections.ts';

/** The runners that write each format of `patterns/runners.yaml`. */
const WRITERS: Readonly<Record<string, readonly RunnerName[]>> = {
  'node --test': ['node'],
  TAP: ['node', 'tap'],
  Vitest: ['vitest'],
  Jest: ['jest'],
  Mocha: ['mocha'],
  AVA: ['ava'],
  pytest: ['pytest'],
  unittest: ['unittest'],
  'go test': ['go'],
};
/**
 * Variables to leave out: shells, package and version managers, coverage tools and `dsdebug` set them for themselves.
 */
const FOREIGN_NAMES = new Set(
  '_ PATH PWD OLDPWD SHLVL INIT_CWD PROJECT_CWD NODE COLOR EDITOR LC_CTYPE NODE_V8_COVERAGE UV MAKEFLAGS MAKELEVEL MFLAGS'.split(
    ' ',
  ),
);
const FOREIGN_STARTS =
  /^(?:npm|pnpm|yarn|berry|corepack|nyc|dsdebug|node_run|node_preload|uv_run|_?pyenv|_{0,2}mise|asdf|_?volta|nodenv|_)_/i;

type SuiteRun = Pick<Run, 'runners' | 'tally'>;

/** The command for one test. Undefined if no preload saw its runner start, or the runner's report says too little. */
export function commandAlone(test: FailedTest, run: SuiteRun): CommandSpec | undefined {
  // A file that failed outside its tests goes by its own name.
  return commandOf(test, run, test.name !== test.file);
}

/** The command for a test's whole file, for a test that depends on others in that file. */
export function commandOfFile(test: FailedTest, run: SuiteRun): CommandSpec | undefined {
  return commandOf(test, run, false);
}

function commandOf(
  test: FailedTest,
  { runners, tally }: SuiteRun,
  isAlone: boolean,
): CommandSpec | undefined {
  const launches = runners.filter(({ runner }) => WRITERS[test.runner]?.includes(runner));
  // A script usually ends with the runner that has failed.
  const launch = launches.findLast((one) => fileOf(test, one)) ?? launches.at(-1);
  if (launch === undefined) return undefined;
  const { runner, folder, localPrograms } = launch;
  const selection = { launch, test, file: fileOf(test, launch), isAlone, hasCoverage: tally.hasCoverage };
  const [runtime, ...rest] = SELECTIONS[runner](selection) ?? [];
  if (runtime === undefined) return undefined;
  const args = rest.map((word) => (launch.program.includes(word) ? fromFolder(word, folder) : word));
  const assignments = Object.entries(launch.variables).flatMap(([name, value]) => {
    const isForeign = FOREIGN_NAMES.has(name) || FOREIGN_STARTS.test(name);
    return isForeign || maskSetting(name, value) !== value || hasSecret(value) ? [] : `${name}=${value}`;
  });
  if (hasSecret(launch.args.filter((word) => args.includes(word)).join(' '))) return undefined;
  const words = [
    ...(assignments.length > 0 ? ['env', ...assignments] : []),
    shortest(runtime, folder),
    ...args,
  ];
  const home = relative('.', folder);
  const steps = [
    ...(home === '' ? [] : [`cd ${shellQuote(pathOperand(home))}`]),
    ...(localPrograms ? [`export PATH="$PWD"/${shellQuote(relative(folder, localPrograms))}:"$PATH"`] : []),
  ];
  return {
    run: steps.length === 0 ? words : ['sh', '-c', [...steps, words.map(shellQuote).join(' ')].join(' && ')],
  };
}

function hasSecret(text: string): boolean {
  return runSecrets().hide(maskSecrets(text)) !== text;
}

/**
 * The test's file, relative to the runner's folder. The runner may have printed it relative to that folder, to a folder
 * above it, or to a folder among its arguments.
 */
function fileOf({ file }: FailedTest, { folder, args }: RunnerLaunch): string | undefined {
  if (file === undefined) return undefined;
  const roots: string[] = [];
  for (let root = folder; root !== dirname(root); root = dirname(root)) roots.push(root);
  const given = args.map((word) => resolve(folder, word.slice(word.indexOf('=') + 1)));
  const path = [...roots, ...given].map((root) => resolve(root, file)).find((one) => existsSync(one));
  return path && relative(folder, path);
}

/** `./.venv/bin/python` for a file of the project. */
function fromFolder(word: string, folder: string): string {
  const path = isAbsolute(word) ? relative(folder, word) : '..';
  return path.startsWith('..') ? word : `./${path}`;
}

/**
 * The runtime's bare name if `PATH` leads to it, and otherwise its path. The Python of a virtual environment keeps its
 * path, since the name alone may start the same program outside that environment.
 */
function shortest(runtime: string, folder: string): string {
  const name = basename(runtime);
  const found = (process.env.PATH ?? '')
    .split(delimiter)
    .filter((entry) => !entry.includes('node_modules'))
    .map((entry) => join(entry, name))
    .find((path) => existsSync(path));
  const isOnPath = found === runtime || orUndefined(() => realpathSync(found ?? '')) === runtime;
  return isOnPath && !existsSync(join(dirname(runtime), '../pyvenv.cfg'))
    ? name
    : fromFolder(runtime, folder);
}

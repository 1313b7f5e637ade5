/**
 * Recognizes a test runner by its command line. Both the `dsdebug` process and the preload for Node.js use this file.
 */

import type { RunnerLaunch, RunnerName } from '../events/runner-launch.ts';

/**
 * Holds a shard, such as `2/4`. The first runner that sees the variable runs that share of its files, and hides the
 * variable from its tests. `shard.py` reads the variable too.
 */
export const SHARD_VARIABLE = 'DSDEBUG_SHARD';

/** How the path of each runner's script ends. */
const SCRIPTS: readonly (readonly [RunnerName, RegExp])[] = [
  ['vitest', /\/(?:\.bin\/vitest|vitest\/vitest\.mjs)$/],
  ['jest', /\/(?:\.bin\/jest|jest(?:-cli)?\/bin\/jest(?:\.js)?)$/],
  ['mocha', /\/(?:\.bin\/_?mocha|mocha\/bin\/_?mocha(?:\.js)?)$/],
  ['ava', /\/(?:\.bin\/ava|ava\/entrypoints\/cli\.m?js)$/],
  ['tap', /\/(?:\.bin\/tap|tap\/dist\/esm\/run\.mjs)$/],
];

type Words = Pick<RunnerLaunch, 'runner' | 'program' | 'args'>;

/** @param argv begins with the runtime @param options the options of Node.js itself */
export function nodeRunnerIn(argv: readonly string[], options: readonly string[]): Words | undefined {
  const [runtime = '', script = '', ...args] = argv;
  if (options.includes('--test'))
    return { runner: 'node', program: [runtime, ...options], args: argv.slice(1) };
  const [runner] = SCRIPTS.find(([, end]) => end.test(script.slice(-100))) ?? [];
  return runner && { runner, program: [runtime, ...options, script], args };
}

/** `coverage run -m pytest` counts as pytest alone. */
export function pythonRunnerIn(argv: readonly string[], interpreter: string): Words | undefined {
  const first = argv.findIndex(
    (word, at) => at > 0 && !word.startsWith('-') && !['-W', '-X'].includes(argv[at - 1] ?? ''),
  );
  const nameAt = (at: number): string | undefined => argv[at]?.split('/').at(-1);
  const at = nameAt(first) === 'coverage' ? argv.indexOf('-m', first) + 1 : first;
  const name = nameAt(at);
  const runner = name === 'unittest' ? name : name === 'pytest' || name === 'py.test' ? 'pytest' : undefined;
  if (runner === undefined) return undefined;
  const options = argv.slice(1, first).filter((word) => word !== '-m');
  // Only with `-m` is the working folder on the path of modules.
  const start = argv[at - 1] === '-m' ? ['-m', runner] : argv.slice(at, at + 1);
  return { runner, program: [interpreter, ...options, ...start], args: argv.slice(at + 1) };
}

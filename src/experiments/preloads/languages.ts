/**
 * Describes the languages that have a preload, and how each loads it. Both the `dsdebug` process and the preload for
 * Node.js use this file. A preload is the module that dsdebug loads into each Node.js and Python process to report and
 * delay its operations.
 */

import { basename } from 'node:path';

export interface Language {
  readonly name: string;
  /** The oldest runtime that can have the preload. */
  readonly oldest: string;
  /** `programs` matches the runtime's file names. `launchers` lists the programs that get a launcher script. */
  readonly programs: RegExp;
  readonly launchers: readonly string[];
  /** Options with which the runtime runs no user code itself, such as `--version` or `node --run`. */
  readonly idleOptions: readonly string[];
  /** The variable that loads the preload, the separator of its entries, and the entry that `dsdebug` adds. */
  readonly variable: string;
  readonly separator: string;
  load(folder: string): string;
  /** Matches the assigned values in a shell line before which the preload's entry can safely be inserted. */
  readonly values: RegExp;
  /** Path prefixes of the packages that run, compile or measure tests. Their own operations are not reported. */
  readonly tools: string;
}

export const NODE: Language = {
  name: 'Node.js',
  oldest: 'Node.js 22.3',
  programs: /^node(?:js)?$/,
  launchers: ['node'],
  idleOptions: ['-h', '--help', '--version', '-v', '--run'],
  variable: 'NODE_OPTIONS',
  separator: ' ',
  load: (folder) => `--require ${JSON.stringify(`${folder}/node.cjs`)}`,
  // A value that begins with `$NODE_OPTIONS` already contains the preload.
  values: /^(?!"?\$\{?NODE_OPTIONS)/,
  tools: `@vitest/ @jest/ @babel/ @swc/ @swc-node/ @istanbuljs/ @cspotcode/ @tapjs/ jest- istanbul- babel- vitest/ vite/
    vite-node/ tinypool/ jest/ mocha/ ava/ tap/ c8/ nyc/ tsx/ ts-node/ ts-jest/ jiti/ esbuild/ rolldown/ pirates/
    source-map-support/ v8-compile-cache/`,
};

export const PYTHON: Language = {
  name: 'Python',
  oldest: 'CPython 3.10',
  programs: /^(?:python|pypy)(?:\d[\d.]{0,6}t?)?$/,
  launchers: [
    'python',
    'python3',
    'pytest',
    ...[10, 11, 12, 13, 14, 15, 16].map((minor) => `python3.${minor}`),
  ],
  idleOptions: ['-h', '--help', '--version', '-V', '-VV'],
  variable: 'PYTHONPATH',
  separator: ':',
  load: (folder) => `${folder}/python`,
  // An empty value would leave a trailing `:`, which adds the working folder to the module path.
  values: /^["']?(?:[\w./~]|\$\{?PWD\b|\$\(pwd\))/,
  tools: '_pytest/ pytest_cov/ xdist/ execnet/ coverage/',
};

export const LANGUAGES: readonly Language[] = [NODE, PYTHON];

/** Returns the language of a runtime such as `/usr/bin/python3`, or undefined for any other program. */
export function languageOf(file: string): Language | undefined {
  return LANGUAGES.find(({ programs }) => programs.test(basename(file)));
}

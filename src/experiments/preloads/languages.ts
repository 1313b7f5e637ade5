/** The languages that have a preload. The core and the preload for Node.js share this file. */

import { basename } from 'node:path';

export interface Language {
  readonly name: string;
  /** The oldest runtime that can have the preload. */
  readonly oldest: string;
  /** The names of its runtime, and the programs that get a launcher. */
  readonly programs: RegExp;
  readonly launchers: readonly string[];
  /** With these, its runtime only tells about itself, or starts another program. */
  readonly idleOptions: readonly string[];
  /** The variable that loads the preload, what separates its parts, and our part for the folder of the preloads. */
  readonly variable: string;
  readonly separator: string;
  load(folder: string): string;
  /** The values that can have our part in front of them in a shell line. */
  readonly values: RegExp;
  /** The starts of the packages that run, compile or measure tests. What they do for themselves is no event. */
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
  // `$NODE_OPTIONS` has ours already.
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
  // An empty value would add the working folder.
  values: /^["']?(?:[\w./~]|\$\{?PWD\b|\$\(pwd\))/,
  tools: '_pytest/ pytest_cov/ xdist/ execnet/ coverage/',
};

export const LANGUAGES: readonly Language[] = [NODE, PYTHON];

/** Undefined if the file is no runtime. */
export function languageOf(file: string): Language | undefined {
  return LANGUAGES.find(({ programs }) => programs.test(basename(file)));
}

/**
 * Works out from the command line of Node.js or Python whether the preload can load, and works around `python -I`.
 * `launcher.sh` makes the same decisions. A preload is the module that dsdebug loads into each Node.js and Python
 * process to report and delay its operations.
 */

import { type Language, languageOf, PYTHON } from './languages.ts';
import type { Preload } from './settings.ts';

const PERMISSION = '--permission';
const EVAL_OPTIONS = ['-e', '-p', '-pe', '--eval', '--print'];
/** The script that loads the preload into an isolated Python (see `withStarter`), relative to the preloads' folder. */
export const STARTER = '/python/isolated.py';
/**
 * Matches a group of Python's options: flags without a value, then perhaps an option with its value, as in `-Impip`.
 */
const PYTHON_OPTIONS = /^-([bBdEiIOPqRsSuv]*)(?:([cmWX])(.*))?$/s;

/**
 * Whether Node.js would fail to start with a preload. Under `--permission`, a script may read its preloads, but code
 * that is given with `-e` or `-p` may not.
 */
export function refusesPreload(words: readonly string[]): boolean {
  return (
    words.includes(PERMISSION) && words.some((word) => EVAL_OPTIONS.includes(word.split('=', 1)[0] ?? ''))
  );
}

/** Names the kind of option that keeps a runtime from loading its preload, or the preload from reaching `dsdebug`. */
export function obstacleOf(
  language: Language,
  words: readonly string[],
): 'permission' | 'isolated' | undefined {
  if (language === PYTHON) {
    const program = splitIsolated(words)?.program;
    return program && !program[0]?.endsWith(STARTER) && runsProgram(words) ? 'isolated' : undefined;
  }
  const isForbidden = refusesPreload(words) || (words.includes(PERMISSION) && !words.includes('--allow-net'));
  return isForbidden ? 'permission' : undefined;
}

/** False if the runtime only prints its help or version, or starts a script of `package.json`. */
export function runsProgram([file = '', ...words]: readonly string[]): boolean {
  const others = languageOf(file)?.idleOptions ?? [];
  const end = words.findIndex((word) => !word.startsWith('-'));
  return !words
    .slice(0, end < 0 ? undefined : end)
    .some((word) => others.includes(word.split('=', 1)[0] ?? ''));
}

/**
 * Splits the command of an isolated Python, which ignores `PYTHONPATH` or `sitecustomize` because of `-I`, `-E` or
 * `-S`. `python -Im pip` becomes `python -I` and `-m pip`.
 */
function splitIsolated(argv: readonly string[]): { options: string[]; program: string[] } | undefined {
  const [options, program] = [argv.slice(0, 1), argv.slice(1)];
  let flags = '';
  while (program[0] !== '-') {
    const [word, letters = '', option, value] = PYTHON_OPTIONS.exec(program[0] ?? '') ?? [];
    if (word === undefined) break;
    flags += letters;
    if (option === 'c' || option === 'm') {
      program.splice(0, 1, `-${option}`, ...(value ? [value] : []));
      if (letters) options.push(`-${letters}`);
      break;
    }
    options.push(...program.splice(0, option && !value ? 2 : 1));
  }
  return /[IES]/.test(flags) ? { options, program } : undefined;
}

/**
 * Inserts the starter, `isolated.py`, into an isolated Python's command. The starter loads the preload and then runs
 * the program.
 */
export function withStarter(
  file: string,
  argv: readonly string[],
  { home, code }: Preload,
): readonly string[] {
  const { options = [], program = [] } = (languageOf(file) === PYTHON && splitIsolated(argv)) || {};
  const [starter, first = '-'] = [home + STARTER, program[0]];
  const isKnown = first === '-c' || first === '-m' ? program.length > 1 : !first.startsWith('-');
  return isKnown && first !== starter ? [...options, starter, code, ...program] : argv;
}

/** The commands that the answer of a search prints. Each runs as printed in a new shell, whatever listens on the usual port. */

import { existsSync } from 'node:fs';
import { delimiter, dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatFault } from '#common/fault';
import { packageFile } from '#common/package-files';
import { pathOperand, shellQuote } from '#common/safety/command-line';
import type { Fault } from '../faults/actions.ts';
import { REPEATS } from '../strategies/repeat.ts';
import type { SystemSpec } from '../system/spec.ts';

const PROGRAM = 'dsdebug';
const LOCAL_PROGRAMS = join('node_modules', '.bin');

/** What the runs of a failure need beside its faults. */
interface Conditions {
  /** Whether each needs new services. */
  readonly isFresh: boolean;
  /** The search's own time limit, if that turned a hang into the failure. */
  readonly timeoutMs?: number | undefined;
  /** The words that run one test of a suite alone. */
  readonly command?: readonly string[] | undefined;
}

export interface CommandLines {
  /** Runs the system under some faults. */
  commandOf(faults: readonly Fault[], conditions: Conditions): string;
  /** Goes on with the search. */
  readonly resumeCommand: string;
}

export interface Wording {
  /** The words of `dsdebug record` before the faults, and those after them. */
  readonly options: readonly string[];
  readonly operands: readonly string[];
  /** The folder that the commands must run in, and whether the user's shell is there. */
  readonly cwd: string;
  readonly isInCwd: boolean;
}

/** @param folder the folder of the search */
export function commandLines(spec: SystemSpec, folder: string, wording: Wording): CommandLines {
  const { options, operands, cwd, isInCwd } = wording;
  const program = programWords(cwd, process.env.PATH ?? '');
  const start = (isInCwd ? '' : `cd ${shellQuote(cwd)} && `) + activation(process.env);
  const lineOf = (...words: string[]): string => start + [...program, ...words].map(shellQuote).join(' ');
  return {
    commandOf: (faults, { isFresh, timeoutMs, command }) =>
      lineOf(
        'record',
        ...options,
        ...(spec.instrument && !options.includes('--instrument') ? ['--instrument'] : []),
        ...(isFresh && !spec.fresh ? ['--fresh'] : []),
        ...(timeoutMs && spec.timeoutMs === undefined ? ['--timeout', String(timeoutMs / 1_000)] : []),
        ...['--repeat', String(REPEATS)],
        ...faults.flatMap((fault) => ['--fault', formatFault(fault)]),
        ...(command ? ['--', ...command] : operands),
      ),
    resumeCommand: lineOf('provoke', '--resume', pathOperand(folder)),
  };
}

/** A new shell has no active virtual environment, and would find another `pytest` or none. */
export function activation({ VIRTUAL_ENV, CONDA_PREFIX, PATH = '' }: NodeJS.ProcessEnv): string {
  const active = [VIRTUAL_ENV, CONDA_PREFIX].flatMap((prefix) => (prefix ? join(prefix, 'bin') : []));
  const folders = active.filter((folder) => PATH.split(delimiter).includes(folder));
  return folders.length === 0 ? '' : `PATH=${shellQuote(folders.join(delimiter))}:"$PATH" `;
}

/** A value that looks like an option must be joined to its own: `--fails-with=--force`. */
export function optionWords(name: string, value: string): string[] {
  return value.startsWith('--') ? [`--${name}=${value}`] : [`--${name}`, value];
}

/**
 * How a new shell starts this program. The folders that `npx` and `npm run` add to PATH are gone there. `npx` is named only
 * for a project that has the program, since it would otherwise download a package of that name.
 */
export function programWords(cwd: string, path: string): string[] {
  const isIn = (folder: string): boolean => existsSync(join(folder, PROGRAM));
  const lasting = path.split(delimiter).filter((folder) => folder && !folder.includes(sep + LOCAL_PROGRAMS));
  if (lasting.some(isIn)) return [PROGRAM];
  for (let folder = cwd; folder !== dirname(folder); folder = dirname(folder))
    if (isIn(join(folder, LOCAL_PROGRAMS))) return ['npx', PROGRAM];
  return ['node', fileURLToPath(packageFile('dist/cli.js'))];
}

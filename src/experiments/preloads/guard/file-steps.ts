/**
 * Works out which paths a file operation may destroy (empty, replace, move or remove) or fill with data. Operations
 * have their names from Node.js and Python.
 */

import { globSync, realpathSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { wordsOf } from '#formats/files/program-name';
import { orUndefined } from '../../machine/or-undefined.ts';
import { truncates, writes } from '../policy.ts';
import type { ReportOf } from '../protocol.ts';
import { realEntry, statsOf } from './copies.ts';

const REMOVES = new Set(['unlink', 'remove', 'rm', 'rmdir', 'rmtree']);
const MOVES = new Set(['rename', 'replace']);
const EMPTIES = new Set(['truncate', 'ftruncate']);
const OVERWRITES = new Set(['writeFile', 'copyFile', 'copyfile', 'cp']);
const ADDS = new Set(['write', 'writev', 'appendFile']);
/** The programs without a preload that destroy the files which their operands name. */
const DESTROYERS = new Set(['rm', 'rmdir', 'unlink', 'mv', 'cp', 'truncate']);

/** The effect of one operation. Symbolic links are resolved, so a file has one path however a program reaches it. */
export interface FileStep {
  /** The paths that the operation removes, moves, replaces or empties, with everything below them. */
  readonly destroys: readonly string[];
  /** The path that the operation writes to, or moves a file to. */
  readonly target?: string;
  /** For a move, the path that is moved to `target`. */
  readonly source?: string;
  /** Whether the target is incomplete while the call is under way. */
  readonly fills?: boolean;
}

export function stepOf(report: ReportOf<'file'>): FileStep | undefined {
  const { operation, paths } = report;
  const [first, last] = [paths[0], paths.at(-1)];
  if (!writes(report) || first === undefined || last === undefined) return undefined;
  if (REMOVES.has(operation)) return { destroys: [realEntry(first)] };
  if (MOVES.has(operation)) {
    const [source, target] = [realEntry(first), realEntry(last)];
    return { destroys: [source, target], source, target };
  }
  const fills = OVERWRITES.has(operation) || ADDS.has(operation);
  const isDestructive = truncates(report) || EMPTIES.has(operation) || OVERWRITES.has(operation);
  if (!fills && !isDestructive && operation !== 'open') return undefined;
  const target = orUndefined(() => realpathSync.native(last)) ?? realEntry(last);
  return { destroys: isDestructive ? [target] : [], target, fills };
}

/**
 * Like `stepOf`, for a start of `rm`, `mv` and the like, also in a plain shell line such as `mv a.json a.bak && rm -r
 * data`.
 * @param folderOf gives the working folder of the parent process
 */
export function stepOfProgram(
  { argv }: Pick<ReportOf<'run'>, 'argv'>,
  folderOf: () => string | undefined,
): FileStep | undefined {
  const [file = '', option, line = ''] = argv;
  const isShell = basename(file).endsWith('sh') && option === '-c';
  const commands = isShell ? line.split(/[;&|\n]/).map(wordsOf) : [argv];
  const known = commands.filter(([program = '']) => DESTROYERS.has(basename(program)));
  const cwd = known.length > 0 ? folderOf() : undefined;
  if (cwd === undefined) return undefined;
  const steps = known.map(([program = '', ...words]): FileStep => {
    const paths = words
      .filter((word) => !word.startsWith('-'))
      .flatMap((word) =>
        isShell && word.includes('*') ? (orUndefined(() => globSync(word, { cwd })) ?? []) : word,
      )
      .map((word) => realEntry(resolve(cwd, word)));
    const [name, [source], target] = [basename(program), paths, paths.at(-1)];
    if ((name !== 'mv' && name !== 'cp') || source === undefined || target === undefined)
      return { destroys: paths };
    const [sources, isInto] = [paths.slice(0, -1), statsOf(target)?.isDirectory() === true];
    const replaced = isInto ? sources.map((one) => join(target, basename(one))) : [target];
    if (name === 'cp') return { destroys: replaced };
    return { destroys: [...sources, ...replaced], source, target: replaced[0] ?? target };
  });
  return { ...steps[0], destroys: steps.flatMap(({ destroys }) => destroys) };
}

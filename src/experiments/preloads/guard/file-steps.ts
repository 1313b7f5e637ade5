/** Says which paths a file operation may destroy or fill, by the names that Node.js and Python have for it. */

import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { attempt } from '../../machine/attempt.ts';
import type { ReportOf } from '../protocol.ts';

const REMOVES = new Set(['unlink', 'remove', 'rm', 'rmdir', 'rmtree']);
const MOVES = new Set(['rename', 'replace']);
const EMPTIES = new Set(['truncate', 'ftruncate']);
const OVERWRITES = new Set(['writeFile', 'copyFile', 'copyfile', 'cp']);
const ADDS = new Set(['write', 'writev', 'appendFile']);

/** Its paths are real ones, so a file has one name however a program reaches it. */
export interface FileStep {
  /** The paths that it removes, moves, replaces or empties, with all that is below them. */
  readonly destroys: readonly string[];
  /** The path that it writes to, or that a file is moved to. */
  readonly target?: string;
  /** Set if it moves this path to the target. */
  readonly source?: string;
  /** Whether the target is incomplete while the call is under way. */
  readonly fills?: boolean;
}

export function stepOf({ operation, paths, writes, truncates }: ReportOf<'file'>): FileStep | undefined {
  const [first, last] = [paths[0], paths.at(-1)];
  if (!writes || first === undefined || last === undefined) return undefined;
  if (REMOVES.has(operation)) return { destroys: [realEntry(first)] };
  if (MOVES.has(operation)) {
    const [source, target] = [realEntry(first), realEntry(last)];
    return { destroys: [source, target], source, target };
  }
  const fills = OVERWRITES.has(operation) || ADDS.has(operation);
  const isDestructive = truncates === true || EMPTIES.has(operation) || OVERWRITES.has(operation);
  if (!fills && !isDestructive && operation !== 'open') return undefined;
  const target = attempt(() => realpathSync.native(last)) ?? realEntry(last);
  return { destroys: isDestructive ? [target] : [], target, fills };
}

/** Resolves the links in the folders of a path, but not a link that is its last part. */
export function realEntry(path: string): string {
  return attempt(() => join(realpathSync.native(dirname(path)), basename(path))) ?? path;
}

/** Turns thrown values into short texts, and groups the warnings about files that could not be read. */

import { andMore } from './shorten.ts';

/** The code of a system error (`ENOENT`), if it is one. */
export function errorCode(error: unknown): string | undefined {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : undefined;
}

/** The message of an error, or whatever else was thrown as text. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The reason for a failure. Known system errors are worded without the path, so that they can be grouped. */
export function errorReason(error: unknown): string {
  switch (errorCode(error)) {
    case 'EACCES':
    case 'EPERM':
      return 'permission denied';
    case 'ENOENT':
      return 'it no longer exists';
    case 'ELOOP':
      return 'its symbolic links form a loop';
    case 'EMFILE':
    case 'ENFILE':
      return 'too many files are open';
    case 'ENOSPC':
      return 'the disk is full';
    case 'EBADF':
      return 'it is not open';
    case 'EIO':
      return 'disk I/O error';
    default:
      return errorMessage(error);
  }
}

const PATHS_SHOWN = 3;

/** Groups warnings by problem, so that a thousand files with the same problem produce one line. */
export class GroupedWarnings {
  readonly #groups = new Map<string, { count: number; paths: string[] }>();

  /** How many paths that may hold logs were not read. */
  unread = 0;
  /** The first reason that was noted for each path, with or without a warning. */
  readonly reasons = new Map<string, string>();

  /** Notes that a path could not be read. */
  add(problem: string, path: string): void {
    this.unread++;
    this.addSkipped(problem, path);
  }

  /** Notes why a path was skipped, where that deserves no warning. */
  addQuietly(reason: string, path: string): void {
    this.reasons.getOrInsert(path, reason);
  }

  /**
   * Notes that a path was skipped because it holds nothing useful.
   * @param reason the problem as a short phrase about this one path
   */
  addSkipped(problem: string, path: string, reason: string = problem): void {
    this.addQuietly(reason, path);
    const group = this.#groups.get(problem);
    if (group === undefined) this.#groups.set(problem, { count: 1, paths: [path] });
    else if (++group.count <= PATHS_SHOWN) group.paths.push(path);
  }

  /** One line per problem: `a.log, b.log, c.log and 17 more: problem`. `nameOf` formats the paths. */
  lines(nameOf: (path: string) => string): string[] {
    return Array.from(this.#groups, ([problem, { count, paths }]) => {
      return `${paths.map(nameOf).join(', ')}${andMore(count - paths.length)}: ${problem}`;
    });
  }
}

/** The code of a system error (`ENOENT`), if it is one. */
export function errorCode(error: unknown): string | undefined {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : undefined;
}

/** Why something failed, in words that hold no path, so that equal reasons are equal. */
export function reasonOf(error: unknown): string {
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
      return error instanceof Error ? error.message : String(error);
  }
}

const PATHS_SHOWN = 3;

/** Warnings gathered by what is wrong, so that a thousand files with one problem give one line. */
export class GroupedWarnings {
  readonly #groups = new Map<string, { count: number; paths: string[] }>();

  /** How many paths that may hold logs were not read. */
  unread = 0;

  /** Notes that a path could not be read. */
  add(problem: string, path: string): void {
    this.unread++;
    this.addSkipped(problem, path);
  }

  /** Notes that a path was left out because nothing would be learnt from it. */
  addSkipped(problem: string, path: string): void {
    const group = this.#groups.get(problem);
    if (group === undefined) this.#groups.set(problem, { count: 1, paths: [path] });
    else if (++group.count <= PATHS_SHOWN) group.paths.push(path);
  }

  /** One line a problem, `a.log, b.log, c.log and 17 more: problem`, the paths as `nameOf` gives them. */
  lines(nameOf: (path: string) => string): string[] {
    return Array.from(this.#groups, ([problem, { count, paths }]) => {
      const more = count > paths.length ? ` and ${count - paths.length} more` : '';
      return `${paths.map(nameOf).join(', ')}${more}: ${problem}`;
    });
  }
}

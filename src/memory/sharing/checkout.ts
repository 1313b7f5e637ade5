/**
 * Finds the git repository and branch of a folder, for sharing memories through git. They are read from `.git`, because
 * git itself may not be installed.
 */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { soleItem } from '#common/collections';

interface Checkout {
  /** The top folder. For a linked worktree, the top folder of the main worktree. */
  repository: string;
  /** A hash of what is checked out. */
  branch: string;
}

export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 24);
}

/** The git checkout that a folder is in. */
export function findCheckout(folder: string): Checkout | undefined {
  const dotGit = join(folder, '.git');
  const linked = readSmallFile(dotGit)?.replace('gitdir:', '').trim();
  const git = resolve(folder, linked ?? '.git');
  const head = readSmallFile(join(git, 'HEAD'));
  if (head === undefined) return dirname(folder) === folder ? undefined : findCheckout(dirname(folder));
  const common = readSmallFile(join(git, 'commondir'))?.trim();
  return { repository: common ? dirname(resolve(git, common)) : folder, branch: digest(head) };
}

/**
 * Identifies, without revealing its path, the project that some folders belong to: their only repository, else their
 * only folder. Undefined if that is ambiguous.
 */
export function originOf(roots: readonly string[]): string | undefined {
  const repositories = roots.flatMap((root) => findCheckout(root)?.repository ?? []);
  const folder = soleItem(repositories.length > 0 ? repositories : roots);
  return folder && digest(folder);
}

const MAX_BYTES = 4096;

function readSmallFile(path: string): string | undefined {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats?.isFile() && stats.size <= MAX_BYTES ? readFileSync(path, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}

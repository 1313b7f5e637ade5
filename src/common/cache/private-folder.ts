/**
 * Checks and creates folders that only the current user may use, so that no other user can read or plant files
 * there.
 */

import { chmodSync, lstatSync, mkdirSync, type Stats, unlinkSync } from 'node:fs';

/**
 * The status of a folder of this user. Undefined if it does not exist.
 * @throws if it is a link, not a folder, or another user's
 */
export function ownFolder(path: string): Stats | undefined {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (stats.isSymbolicLink()) throw new Error(`${path} is a link`);
  if (!stats.isDirectory()) throw new Error(`${path} is not a folder`);
  // Windows has no user ids, and its cache folder is private by default.
  if (stats.uid !== (process.getuid?.() ?? stats.uid)) throw new Error(`${path} belongs to another user`);
  return stats;
}

/** Creates a folder that only this user can enter, or restricts an existing one. @throws like `ownFolder` */
export function makePrivateFolder(path: string): void {
  const stats = ownFolder(path);
  if (stats === undefined) mkdirSync(path, { recursive: true, mode: 0o700 });
  else if ((stats.mode & 0o077) !== 0) chmodSync(path, 0o700);
}

/** Removes a file that other processes may remove too. */
export function removeQuietly(path: string): void {
  try {
    unlinkSync(path);
  } catch {
    // Another process removed it first, or it was never created.
  }
}

/** Makes private copies of files, links and folders, so that the file guard can restore what a delay has damaged. */

import { hash } from 'node:crypto';
import fs, { type Stats } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { sumBy } from '#common/counting';
import { MIB } from '#common/quantity';
import { orUndefined } from '../../machine/or-undefined.ts';

/** The most that one run keeps. */
export const MAX_COPIES = { bytes: 64 * MIB, entries: 2_000 };
const MAX_HASHED_BYTES = MIB;

export interface TemporaryFolder extends Disposable {
  readonly path: string;
}

export interface Copy {
  readonly stats: Stats;
  /** Where a file's copy is, or what a link points to. A folder is saved without its content. */
  readonly content: string;
}

export class Copies implements Disposable {
  readonly #newFolder: () => TemporaryFolder;
  #folder: TemporaryFolder | undefined;
  #room = { ...MAX_COPIES };
  #count = 0;

  constructor(newFolder: () => TemporaryFolder) {
    this.#newFolder = newFolder;
  }

  /** Whether all these entries fit into what is left of `MAX_COPIES`. */
  fits(all: readonly Stats[]): boolean {
    return all.length <= this.#room.entries && sumBy(all, bytesOf) <= this.#room.bytes;
  }

  /** Saves a path. Returns undefined if the path cannot be read, or the disk is full. */
  save(path: string, stats: Stats): Copy | undefined {
    const content = orUndefined(() =>
      stats.isFile() ? this.#copy(path) : stats.isSymbolicLink() ? fs.readlinkSync(path) : '',
    );
    if (content === undefined) return undefined;
    this.reserve(stats);
    return { stats, content };
  }

  /** Counts an entry against `MAX_COPIES`, without copying it. */
  reserve(stats: Stats): void {
    this.#room.entries--;
    this.#room.bytes -= bytesOf(stats);
  }

  discard({ stats, content }: Copy): void {
    if (stats.isFile()) orUndefined(() => fs.rmSync(content));
    this.#room.entries++;
    this.#room.bytes += bytesOf(stats);
  }

  /** Discards all copies. New ones can be made afterward. */
  [Symbol.dispose](): void {
    this.#folder?.[Symbol.dispose]();
    this.#folder = undefined;
    this.#room = { ...MAX_COPIES };
  }

  #copy(path: string): string {
    this.#folder ??= this.#newFolder();
    const folder = join(this.#folder.path, 'copies');
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    const copy = join(folder, String(++this.#count));
    fs.copyFileSync(path, copy, fs.constants.COPYFILE_FICLONE);
    return copy;
  }
}

/**
 * Restores a path from its copy. An existing file is written in place, so its other hard links get the content too.
 * @param movedTo where the file was last moved. If the file is still there unchanged, it is moved back.
 * @throws if something else is in the way, or the disk refuses
 */
export function putBack(path: string, { stats, content }: Copy, movedTo: string | undefined): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  if (realEntry(path) !== path) throw new Error('a link has taken the place of its folder');
  const moved = movedTo === undefined ? undefined : statsOf(movedTo);
  const isIntact = moved?.isDirectory() ? moved.ino === stats.ino : versionOf(moved) === versionOf(stats);
  if (movedTo !== undefined && isIntact) {
    fs.renameSync(movedTo, path);
    return;
  }
  if (stats.isDirectory()) fs.mkdirSync(path);
  else {
    if (!stats.isFile() || !statsOf(path)?.isFile()) fs.rmSync(path, { force: true });
    if (stats.isFile()) fs.copyFileSync(content, path);
    else fs.symlinkSync(content, path);
  }
  // Only root may give a file away.
  orUndefined(() => fs.lchownSync(path, stats.uid, stats.gid));
  if (!stats.isSymbolicLink()) fs.chmodSync(path, stats.mode);
  orUndefined(() => fs.lutimesSync(path, stats.atimeMs / 1_000, stats.mtimeMs / 1_000));
}

/** Undefined unless there is a file, a link or a folder. */
export function statsOf(path: string): Stats | undefined {
  const stats = orUndefined(() => fs.lstatSync(path, { throwIfNoEntry: false }));
  return stats?.isFile() || stats?.isDirectory() || stats?.isSymbolicLink() ? stats : undefined;
}

/** Resolves the links in the folders of a path, but not a link that is its last part. */
export function realEntry(path: string): string {
  return orUndefined(() => join(fs.realpathSync.native(dirname(path)), basename(path))) ?? path;
}

/** Returns a text that changes whenever the file is written or replaced. */
export function versionOf(stats: Stats | undefined): string | undefined {
  return stats && `${stats.dev} ${stats.ino} ${stats.size} ${stats.mtimeMs}`;
}

/** Returns a text that is equal for files of equal content. Files over 1 MiB are compared only by size. */
export function fingerprintOf(path: string, stats: Stats): string | undefined {
  if (!stats.isFile()) return orUndefined(() => fs.readlinkSync(path));
  return stats.size > MAX_HASHED_BYTES
    ? String(stats.size)
    : orUndefined(() => hash('sha256', fs.readFileSync(path)));
}

function bytesOf(stats: Stats): number {
  return stats.isFile() ? stats.size : 0;
}

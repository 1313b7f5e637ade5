/**
 * Detects whether log files have changed since an earlier call, so that results can be reused, or extended if
 * the files have only grown.
 */
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { errorReason, GroupedWarnings } from '#common/errors';
import type { RunContext } from '#common/run-context';
import { type Collected, collectPaths } from '../files/collect-paths.ts';
import { fileVersion, type Located, readPart } from '../files/content.ts';
import { streamName } from '../files/open-inputs.ts';
import { DEFAULT_MAX_FILES } from './find-files.ts';
import { tryReading } from './parsers/probe/file-ends.ts';

/** The state of a file on disk. */
export interface FileStamp {
  /** Changes when the file is replaced or modified. */
  version: string;
  inode: number;
  bytes: number;
  /** A digest of its last bytes. */
  tail?: string | undefined;
}

/** Digests of the state of all files under some paths. */
export interface FileVersions {
  /** By path. */
  stamps: ReadonlyMap<string, FileStamp>;
  /** A digest of names, sizes and modification times. It survives reboots and restores from a backup. */
  stable: string;
  /** A digest that changes with any file, even if its mtime is set back. Undefined if a change could go unnoticed. */
  exact: string | undefined;
}

/** The longest timestamp step of a coarse file system. A second write within one step leaves no trace. */
const COARSE_CLOCK_MS = 2000;
const TAIL_BYTES = 4_096;

/**
 * The versions of the files that an analysis of `paths` would find. It opens none of them. Undefined if a path is
 * pasted text or a pipe.
 * @throws UserError if a path is missing or outside the allowed folders.
 */
export async function fileVersions(
  paths: readonly string[],
  { baseFolder, mayRead, signal }: RunContext,
): Promise<FileVersions | undefined> {
  if (paths.some((path) => streamName(path) !== undefined)) return undefined;
  const problems = new GroupedWarnings();
  const options = { baseFolder, mayRead, signal, problems, maxFiles: DEFAULT_MAX_FILES };
  return digestVersions(await collectPaths(paths, options), problems);
}

/** Whether the same files are there, and none has shrunk or been replaced. */
export function hasOnlyGrown(then: FileVersions, now: FileVersions): boolean {
  const isGrown = ([path, { inode, bytes, version }]: [string, FileStamp]): boolean => {
    const before = then.stamps.get(path);
    return before?.inode === inode && (before.bytes < bytes || before.version === version);
  };
  return then.stamps.size === now.stamps.size && [...now.stamps].every(isGrown);
}

/** The stamps of all files, with the tails of the logs, by which later calls see whether they were only appended to. */
export function stampTails(versions: FileVersions, logs: readonly Located[]): Map<string, FileStamp> {
  const stamps = new Map(versions.stamps);
  for (const file of logs) {
    const stamp = stamps.get(file.path);
    if (stamp !== undefined) stamps.set(file.path, { ...stamp, tail: tailAt(file, stamp.bytes) });
  }
  return stamps;
}

/** Whether a file still has the stamped tail at the same offset, so that it has at most been appended to. */
export function stillHolds(file: Located, { bytes, tail }: FileStamp): boolean {
  return tail !== undefined && tailAt(file, bytes) === tail;
}

function tailAt(file: Located, end: number): string | undefined {
  const length = Math.min(end, TAIL_BYTES);
  return tryReading(file, (content) =>
    createHash('sha256')
      .update(readPart(content, end - length, length))
      .digest('base64url'),
  );
}

function digestVersions(
  { candidates, isOverLimit, empty }: Collected,
  problems: GroupedWarnings,
): FileVersions {
  const stable = createHash('sha256');
  const exact = createHash('sha256').update(JSON.stringify([isOverLimit, empty, problems.lines(String)]));
  const stamps = new Map<string, FileStamp>();
  let isSettled = true;
  for (const { path, realPath } of [...candidates.values()].sort((a, b) => (a.path < b.path ? -1 : 1))) {
    try {
      const stats = statSync(realPath);
      const { size, mtimeMs, ctimeMs, ino } = stats;
      const version = fileVersion(stats);
      stamps.set(path, { version, inode: ino, bytes: size });
      stable.update(`${path}\0${size}:${mtimeMs}\0`);
      exact.update(`${path}\0${version}\0`);
      // A change time in whole multiples of 10 ms suggests a coarse clock, which could hide another write.
      if (ctimeMs % 10 === 0 && Date.now() - ctimeMs < COARSE_CLOCK_MS) isSettled = false;
    } catch (error) {
      stable.update(`${path}\0${errorReason(error)}\0`);
      isSettled = false;
    }
  }
  return {
    stamps,
    stable: stable.digest('hex'),
    exact: isSettled ? exact.digest('hex') : undefined,
  };
}

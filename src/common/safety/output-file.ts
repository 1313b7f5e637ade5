/**
 * Writes files safely. A file is replaced atomically. An *output* is a report that `dsdebug` writes. It starts with
 * a hash of its content, so that a later call overwrites only an unchanged report and never a user's own file.
 */

import { createHash, randomBytes } from 'node:crypto';
import { closeSync, fsyncSync, openSync, renameSync, rmSync, write } from 'node:fs';
import { lstat, open, readFile, realpath } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { errorCode, errorMessage } from '../errors.ts';
import { UserError } from '../user-error.ts';

/** The first line of an output holds the SHA-256 of everything after it. */
const MARKER = /^<!-- dsdebug report sha256:([0-9a-f]{64}) -->\r?\n/;
const MAX_MARKER_BYTES = 128;

/** Restrictions on the name and location of an output file. */
export interface OutputRules {
  /** The parameter that names it, for error messages. */
  parameter: string;
  endings: readonly string[];
  /** Folder that relative paths are resolved against. */
  baseFolder: string;
  /** Whether a real path is allowed; absent on the command line. */
  mayRead?: (realPath: string) => boolean;
}

/**
 * Resolves and validates an output path. It must have one of the endings, be in an existing, allowed folder, and hold
 * either no file or an unchanged earlier output. Throws a `UserError` otherwise.
 */
export async function checkOutputPath(path: string, rules: OutputRules): Promise<string> {
  const { parameter, endings, baseFolder, mayRead } = rules;
  const target = resolve(baseFolder, path);
  if (!endings.includes(extname(target).toLowerCase())) {
    throw new UserError(`"${parameter}" must end in ${endings.join(' or ')}: "${path}"`);
  }
  const folder = await realpath(dirname(target)).catch(() => undefined);
  if (folder === undefined) {
    throw new UserError(
      `the folder of "${parameter}" does not exist: ${dirname(target)}; create it or choose another path`,
    );
  }
  const real = await realpath(target).catch(() => join(folder, basename(target)));
  if (mayRead && !mayRead(real)) {
    throw new UserError(
      `"${parameter}" is outside the allowed folders: ${target}; start the server with this folder, or write under ${baseFolder}`,
    );
  }
  await checkReplaceable(real, parameter);
  return real;
}

/**
 * Writes an output atomically to a path that {@link checkOutputPath} returned. The target is checked again, because it
 * may have changed while the output was computed. Throws a `UserError` if it has, or if the write fails.
 */
export async function writeOutput(path: string, body: string, parameter: string): Promise<void> {
  const hash = createHash('sha256').update(body).digest('hex');
  const folder = dirname(path);
  if ((await realpath(folder).catch(() => undefined)) !== folder) {
    throw new UserError(
      `the folder of "${parameter}" was moved or replaced during the call: ${folder}; try again`,
    );
  }
  await checkReplaceable(path, parameter);
  try {
    const mode = (await lstat(path).catch(() => undefined))?.mode ?? 0o666;
    await replaceFile(path, (fd) => writeAll(fd, `<!-- dsdebug report sha256:${hash} -->\n${body}`), mode);
  } catch (error) {
    throw new UserError(`cannot write "${parameter}" ${path}: ${errorMessage(error)}; choose another path`);
  }
}

/** The content of an output. Undefined if it is gone, was replaced or was edited. */
export async function readOutput(path: string): Promise<string | undefined> {
  if ((await reasonToKeep(path).catch(String)) !== undefined) return undefined;
  return readFile(path, 'utf8').catch(() => undefined);
}

async function checkReplaceable(path: string, parameter: string): Promise<void> {
  const reason = await reasonToKeep(path).catch(
    (error) => `a file that cannot be checked (${errorMessage(error)})`,
  );
  if (reason === undefined) return;
  throw new UserError(
    `"${parameter}" points to ${reason}, so it was not overwritten: ${path}; move or delete it, or choose another path`,
  );
}

/** Describes what is at a path if it must not be replaced; undefined for nothing, or for an unchanged output. */
async function reasonToKeep(path: string): Promise<string | undefined> {
  const found = await lstat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
  if (found === undefined) return undefined;
  if (!found.isFile()) return 'something that is not a regular file';
  await using file = await open(path, 'r');
  const { buffer, bytesRead } = await file.read(Buffer.alloc(MAX_MARKER_BYTES), 0, MAX_MARKER_BYTES, 0);
  const [marker, expected] = MARKER.exec(buffer.toString('latin1', 0, bytesRead)) ?? [];
  if (marker === undefined) return 'a file that is not a dsdebug report';
  const hash = createHash('sha256');
  for await (const chunk of file.createReadStream({ start: marker.length, autoClose: false }))
    hash.update(chunk);
  return hash.digest('hex') === expected ? undefined : 'a report that was edited after it was written';
}

/** How long to wait for the reader of a full, non-blocking pipe. */
const PIPE_WAIT_MS = 2;

const writeSome = promisify(write);

let cleanupSignals: readonly NodeJS.Signals[] = [];

/** Makes {@link replaceFile} handle signals. Only the command line calls this: a library does not own the process. */
export function cleanUpOnSignals(): void {
  cleanupSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
}

let onTemporaryFile: ((path: string, exists: boolean) => void) | undefined;

/**
 * Makes {@link replaceFile} announce its temporary files. A worker thread gets no signals and may be terminated at any
 * point, so its parent has to remove them.
 */
export function watchTemporaryFiles(listener: (path: string, exists: boolean) => void): void {
  onTemporaryFile = listener;
}

/** Writes all of a text to a file descriptor, or throws: a single write may store only a part and report no error. */
export async function writeAll(fd: number, text: string): Promise<void> {
  const bytes = Buffer.from(text);
  for (let offset = 0; offset < bytes.length;) {
    try {
      offset += (await writeSome(fd, bytes, offset)).bytesWritten;
    } catch (error) {
      if (errorCode(error) !== 'EAGAIN') throw error;
      await sleep(PIPE_WAIT_MS);
    }
  }
}

/**
 * Creates or replaces a file atomically, by default private to the user: `fill` writes a temporary file, which is flushed to disk and
 * renamed. If anything throws or a signal ends the process, the target is unchanged and the temporary file is removed.
 */
export async function replaceFile<T>(
  path: string,
  fill: (fd: number) => Promise<T>,
  mode: number = 0o600,
): Promise<T> {
  const temporary = join(dirname(path), `.dsdebug-${randomBytes(6).toString('hex')}.part`);
  const onSignal = (signal: NodeJS.Signals): void => {
    rmSync(temporary, { force: true });
    process.kill(process.pid, signal);
  };
  onTemporaryFile?.(temporary, true);
  const fd = openSync(temporary, 'wx', mode);
  for (const signal of cleanupSignals) process.once(signal, onSignal);
  try {
    const result = await fill(fd)
      .then((value) => {
        fsyncSync(fd);
        return value;
      })
      .finally(() => closeSync(fd));
    renameSync(temporary, path);
    syncFolder(dirname(path));
    return result;
  } finally {
    rmSync(temporary, { force: true });
    onTemporaryFile?.(temporary, false);
    for (const signal of cleanupSignals) process.off(signal, onSignal);
  }
}

/** Makes a rename durable where the platform can flush a folder. */
function syncFolder(folder: string): void {
  let fd: number | undefined;
  try {
    fd = openSync(folder, 'r');
    fsyncSync(fd);
  } catch {
    // Windows and some network file systems cannot; the file is complete either way.
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}

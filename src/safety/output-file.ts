import { createHash } from 'node:crypto';
import { lstat, open, realpath } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { UserError } from '../logs/user-error.ts';
import { replaceFile, writeAll } from './write-whole.ts';

/** The first line of an output holds the SHA-256 of everything after it. Earlier versions wrote no hash. */
const MARKER = /^<!-- dsdebug report(?: sha256:([0-9a-f]{64}))? -->\r?\n/;
const MAX_MARKER_BYTES = 128;

/** What an output may be called and where it may stand. */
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
 * Where an output may be written: an absolute path with one of the endings, in a folder that exists and is allowed, that
 * holds no file yet or an unchanged earlier output. Throws a `UserError` otherwise.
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
    throw new UserError(`cannot write "${parameter}" ${path}: ${messageOf(error)}; choose another path`);
  }
}

async function checkReplaceable(path: string, parameter: string): Promise<void> {
  const reason = await reasonToKeep(path).catch(
    (error) => `a file that cannot be checked (${messageOf(error)})`,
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
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(MAX_MARKER_BYTES), 0, MAX_MARKER_BYTES, 0);
    const [marker, expected] = MARKER.exec(buffer.toString('latin1', 0, bytesRead)) ?? [];
    if (marker === undefined) return 'a file that is not a dsdebug report';
    if (expected === undefined)
      return 'a report from an older version, which has no checksum to show whether it was edited';
    const hash = createHash('sha256');
    for await (const chunk of file.createReadStream({ start: marker.length, autoClose: false }))
      hash.update(chunk);
    return hash.digest('hex') === expected ? undefined : 'a report that was edited after it was written';
  } finally {
    await file.close();
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

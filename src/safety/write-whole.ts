import { randomBytes } from 'node:crypto';
import { closeSync, fsyncSync, openSync, renameSync, rmSync, write } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

/** How long to wait for the reader of a full, non-blocking pipe. */
const PIPE_WAIT_MS = 2;

const writeSome = promisify(write);

let cleanupSignals: readonly NodeJS.Signals[] = [];

/** Makes {@link replaceFile} handle signals. Only the command line calls this: a library does not own the process. */
export function cleanUpOnSignals(): void {
  cleanupSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
}

/** Writes all of a text to a file descriptor, or throws: a single write may store only a part and report no error. */
export async function writeAll(fd: number, text: string): Promise<void> {
  const bytes = Buffer.from(text);
  for (let offset = 0; offset < bytes.length; ) {
    try {
      offset += (await writeSome(fd, bytes, offset)).bytesWritten;
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EAGAIN')) throw error;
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

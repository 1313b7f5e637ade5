/** Whether a process runs, and which files it has open. */

import { constants, lstatSync, readdirSync, readlinkSync } from 'node:fs';
import { errorCode } from '#common/errors';
import { orUndefined } from './or-undefined.ts';
import { statOf } from './proc-files.ts';

/** Whether a process has ended. Only on Linux does that include a zombie, which its parent has not waited for yet. */
export function hasEnded(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    return errorCode(error) === 'ESRCH';
  }
  return statOf(pid)?.isZombie ?? false;
}

/**
 * The real paths of the files that a process has open for writing. Undefined without Linux's `/proc`, and for a
 * process that has ended.
 */
export function filesWrittenBy(pid: number): Set<string> | undefined {
  const links = orUndefined(() => readdirSync(`/proc/${pid}/fd`))?.map((fd) => `/proc/${pid}/fd/${fd}`);
  // A link has the permissions of its descriptor.
  const paths = links?.flatMap(
    (link) => orUndefined(() => (lstatSync(link).mode & constants.S_IWUSR ? readlinkSync(link) : [])) ?? [],
  );
  // A process that is ending loses all its descriptors at once, and so seems to have closed its files.
  return paths && orUndefined(() => readdirSync(`/proc/${pid}/fd`).length) ? new Set(paths) : undefined;
}

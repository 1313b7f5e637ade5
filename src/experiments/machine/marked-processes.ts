/**
 * Finds the descendants of a command on Linux and macOS: by their process group, and by a mark that they inherit. The
 * mark is a random id. It finds daemons that have left the group, so that they can be ended too.
 */

import { openSync, readdirSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { orUndefined } from './or-undefined.ts';
import { readProc, readProcLink, statOf } from './proc-files.ts';
import { outputNow } from './programs.ts';

/** Descendants inherit this variable, which identifies those that leave the process group. */
export const MARK = 'DSDEBUG_RECORDING';
/**
 * A daemon that sets its title overwrites its environment, so descendants also inherit an open file that has the mark as
 * its name. Shell scripts use the descriptors up to 9.
 */
export const MARK_FD = 19;
/** The option with which the `ps` of both macOS and Linux adds the environment to each command line. */
export const WITH_ENVIRONMENT = 'eww';

/**
 * Opens a file named after the mark, and deletes it at once. Undefined without `/proc` or a temporary folder; the
 * variable is then the only mark.
 */
export function openMarker(mark: string): number | undefined {
  if (statOf('self') === undefined) return undefined;
  const path = join(tmpdir(), mark);
  return orUndefined(() => {
    const fd = openSync(path, 'wx', 0o600);
    unlinkSync(path);
    return fd;
  });
}

/** Whether a process has the mark, as an open file or in its environment. Needs Linux's `/proc`. */
export function isMarked(pid: string, mark: string): boolean {
  const hasMarker = readProcLink(`${pid}/fd/${MARK_FD}`)?.includes(mark);
  return hasMarker || readProc(`${pid}/environ`).includes(`${MARK}=${mark}`);
}

/**
 * A process that is older than this one cannot be a descendant. Its id is skipped for this long, after which the id
 * may have been reused.
 */
const OLDER_MS = 2_000;
const older = { pids: new Set<string>(), untilMs: 0 };

/**
 * The live processes that are in a group or carry a mark. Undefined without `/proc` and `ps`.
 * @param among if given, only these need to be looked at
 */
export function findDescendants(
  group: number,
  mark: string,
  among?: readonly number[],
): number[] | undefined {
  const sinceTicks = statOf('self')?.startTicks;
  if (sinceTicks === undefined) return findWithPs(group, mark);
  if (performance.now() > older.untilMs)
    Object.assign(older, { pids: new Set(), untilMs: performance.now() + OLDER_MS });
  return (among?.map(String) ?? readdirSync('/proc'))
    .filter((name) => {
      const stat = /^\d+$/.test(name) && !older.pids.has(name) ? statOf(name) : undefined;
      if (stat && stat.startTicks < sinceTicks) older.pids.add(name);
      if (stat === undefined || stat.isZombie || stat.startTicks < sinceTicks) return false;
      return stat.group === group || isMarked(name, mark);
    })
    .map(Number);
}

function findWithPs(group: number, mark: string): number[] | undefined {
  const columns = ['pid=', 'pgid=', 'stat=', 'command='].flatMap((column) => ['-o', column]);
  return outputNow('ps', [`ax${WITH_ENVIRONMENT}`, ...columns])
    ?.split('\n')
    .flatMap((row) => {
      const [pid, own, state = ''] = row.trim().split(/ +/, 3);
      const isOurs = Number(own) === group || row.includes(`${MARK}=${mark}`);
      return isOurs && Number(pid) > 0 && !state.startsWith('Z') ? Number(pid) : [];
    });
}

/** Reads the command line and the start time of processes, from Linux's `/proc` or else from `ps`. */

import { readProc, statOf } from './proc-files.ts';
import { outputNow } from './programs.ts';

const TICK_MS = 10;
/** The seconds in each field of the elapsed time that `ps` prints, `[[DD-]HH:]MM:SS`, from the right. */
const SECONDS = [1, 60, 3_600, 86_400];

export interface ProcessStart {
  readonly words: readonly string[];
  /** By `performance.now()`. Without `/proc`, it is up to a second early. */
  readonly startMs: number;
}

/** Processes that have ended are left out. */
export function startsOf(pids: readonly number[]): ProcessStart[] {
  const [uptime, nowMs] = [readProc('uptime'), performance.now()];
  if (uptime !== '')
    return pids.flatMap((pid) => {
      const stat = statOf(pid);
      if (stat === undefined || stat.isZombie) return [];
      const ageMs = 1_000 * Number.parseFloat(uptime) - TICK_MS * stat.startTicks;
      return { words: readProc(`${pid}/cmdline`).split(/[\0 ]/), startMs: nowMs - ageMs };
    });
  const table = outputNow('ps', ['-o', 'etime=', '-o', 'command=', '-p', pids.join(',')]) ?? '';
  return table.split('\n').flatMap((row) => {
    const [age = '', ...words] = row.split(' ').filter(Boolean);
    const parts = age.split(/[-:]/).reverse();
    const seconds = parts.reduce((sum, part, at) => sum + Number(part) * (SECONDS[at] ?? 0), 1);
    return words.length === 0 ? [] : { words, startMs: nowMs - 1_000 * seconds };
  });
}

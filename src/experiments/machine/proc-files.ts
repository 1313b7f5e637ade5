/** Reads Linux's `/proc`. A process that has ended has no files there, and other systems have none at all. */

import { readFileSync, readlinkSync } from 'node:fs';
import { orUndefined } from './or-undefined.ts';

/** `PF_FORKNOEXEC`: the process is still a copy of its parent. */
const FORKED = 0x40;
const TICK_MS = 10;

interface Stat {
  readonly isZombie: boolean;
  readonly parent: number;
  readonly group: number;
  readonly isForked: boolean;
  readonly startTicks: number;
  readonly isThread: boolean;
  /** The processor time of the children that the process has waited for, including their descendants. */
  readonly childrenMs: number;
}

/** The text of a file, or an empty text if it cannot be read. @param path below `/proc` */
export function readProc(path: string): string {
  return orUndefined(() => readFileSync(`/proc/${path}`, 'utf8')) ?? '';
}

export function readProcLink(path: string): string | undefined {
  return orUndefined(() => readlinkSync(`/proc/${path}`));
}

export function statOf(pid: number | string): Stat | undefined {
  const text = readProc(`${pid}/stat`);
  if (text === '') return undefined;
  // The fields follow the program's name, which is in parentheses and may hold anything.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return {
    isZombie: fields[0] === 'Z',
    parent: Number(fields[1]),
    group: Number(fields[2]),
    isForked: (Number(fields[6]) & FORKED) !== 0,
    startTicks: Number(fields[19]),
    // A thread sends its parent no signal when it ends.
    isThread: fields[35] === '-1',
    childrenMs: TICK_MS * (Number(fields[13]) + Number(fields[14])),
  };
}

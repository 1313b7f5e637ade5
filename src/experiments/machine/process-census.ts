/**
 * Notices the processes that start on Linux, also those that live for only a few milliseconds. It follows the
 * members, which are the processes of a command and their children, and reports each program that a member runs.
 */

import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { programName, UNNAMED } from '#formats/files/program-name';
import type { ProcessSample } from '../events/source.ts';
import { orUndefined } from './or-undefined.ts';
import { readProc, readProcLink, statOf } from './proc-files.ts';

/** The most new process ids that one update examines. A machine that starts more processes is too busy to follow. */
const MAX_NEW = 500;
/** A process is looked at again for this long, since a shell or a launcher may become another program. */
const YOUNG_MS = 1_000;

export class ProcessCensus {
  readonly #onProcessSample: (sample: ProcessSample) => void;
  readonly #listMembers: () => readonly number[];
  /** The program that each member runs, and when that program was first seen. */
  readonly #members = new Map<number, { program: string; sinceMs: number }>();
  #lastPid = lastPid();

  /**
   * @param listMembers the processes of interest, to which their children are added
   * @param onProcessSample gets each program that a member runs
   */
  constructor(listMembers: () => readonly number[], onProcessSample: (sample: ProcessSample) => void) {
    this.#listMembers = listMembers;
    this.#onProcessSample = onProcessSample;
  }

  /** Looks at all members, and returns them. Listing them is slow. */
  refresh(): readonly number[] {
    const pids = this.#listMembers();
    for (const pid of pids) this.#look(pid);
    return pids;
  }

  /**
   * Looks at new processes and young members. This is cheap, since the kernel hands out ids in order and tells the
   * latest.
   */
  update(): void {
    const [from, to] = [this.#lastPid, lastPid()];
    this.#lastPid = to;
    for (const [pid, { sinceMs }] of this.#members)
      if (performance.now() < sinceMs + YOUNG_MS) this.#look(pid);
    for (let pid = Math.max(from, to - MAX_NEW) + 1; pid <= to; pid++) {
      const stat = statOf(pid);
      if (stat === undefined || stat.isThread) continue;
      if (stat.parent === process.pid) this.refresh();
      else if (this.#members.has(stat.parent)) this.#look(pid);
    }
  }

  #look(pid: number): void {
    const known = this.#members.getOrInsert(pid, { program: '', sinceMs: performance.now() });
    const stat = statOf(pid);
    if (stat === undefined) this.#members.delete(pid);
    if (stat === undefined || stat.isForked) return;
    const [file, line] = [readProcLink(`${pid}/exe`), readProc(`${pid}/cmdline`)];
    if (file === undefined || line === '' || known.program === file + line) return;
    const [environment, uid] = [readProc(`${pid}/environ`), orUndefined(() => statSync(`/proc/${pid}`).uid)];
    // While a process ends or starts another program, the files just read may describe different programs.
    if (readProcLink(`${pid}/exe`) !== file || readProc(`${pid}/cmdline`) !== line) return;
    this.#members.set(pid, { program: file + line, sinceMs: performance.now() });
    const pairs = environment
      .split('\0')
      .map((pair) => [pair.split('=', 1)[0], pair.slice(pair.indexOf('=') + 1)]);
    this.#onProcessSample({
      pid,
      file,
      argv: line.split('\0').slice(0, -1),
      env: Object.fromEntries(pairs),
      uid,
    });
  }
}

export function nameOfSample(sample: ProcessSample | undefined): string {
  const name = programName(sample?.argv ?? []);
  return name === UNNAMED && sample ? basename(sample.file) : name;
}

function lastPid(): number {
  return Number(readProc('loadavg').split(' ')[4] ?? 0);
}

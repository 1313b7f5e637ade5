import type { Logs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

/** The lines of a task that starts at `takenS` and, if `doneS` is given, finishes then. */
export function task(id: string, takenS: number, doneS?: number): string {
  const taken = `${takenS} info "picked up" "task":"${id}"`;
  return doneS === undefined ? taken : `${taken}\n${doneS} info "wrapped" "task":"${id}"`;
}

/** A worker's routine load: a one-second task every two seconds. */
export function tasks(worker: number, fromS: number, toS: number): string {
  const seconds = Array.from({ length: (toS - fromS) / 2 }, (_, i) => fromS + 2 * i);
  return seconds.map((s) => task(`t${worker}x${(s * 7919) % 1009}`, s, s + 1)).join('\n');
}

/** The first lines of a process. */
export function starts(second: number): string {
  return `${second} info "service starting"\n${second + 0.1} info "listening"`;
}

/** Two minutes of three workers that log heartbeats. `overrides` replaces a worker's routine tasks. */
export function workers(overrides: Record<number, string[]>): Logs {
  return Object.fromEntries(
    [1, 2, 3].map((i) => [
      `packer${i}.log`,
      service(`packer${i}`)(
        starts(0),
        every(5, 4, 120, 'info "pulse"'),
        ...(overrides[i] ?? [tasks(i, 2, 120)]),
      ),
    ]),
  );
}

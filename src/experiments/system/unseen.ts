/** Finds the connections of a run that pass neither a tap nor a preload, as those of C drivers, Go and Java do, and the programs without their preload. */

import { readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { programName } from '#formats/files/program-name';
import type { Unseen } from '../events/unseen.ts';
import { attempt } from '../machine/attempt.ts';
import { ESTABLISHED, LISTENING, listSocketsNow, socketsOf } from '../machine/sockets.ts';
import { lostVariable } from '../preloads/environment.ts';
import { PERMISSION } from '../preloads/permission.ts';

const SAMPLE_MS = 25;

/** What is known of the processes and ports of a system. */
export interface WatchedSystem {
  readonly isInstrumented: boolean;
  pids(): readonly number[];
  /** Undefined for one that has only the name of its program. */
  nameOf(pid: number): string | undefined;
  hasPreload(pid: number): boolean;
  /** Whether the connection is recorded, or leads to a port of the recorder. */
  isSeen(localPort: number, remotePort: number): boolean;
}

/**
 * Samples `/proc`, so it finds nothing on other systems, and may miss a short connection.
 * @returns a function that ends this, and gives those that led to a port of this machine
 */
export function watchConnections(system: WatchedSystem): () => Unseen[] {
  const found = new Map<string, { from: string; port: number; localPort: number }>();
  const lost = new Map<number, Unseen>();
  const sample = (): void => {
    for (const pid of system.isInstrumented ? system.pids() : []) {
      const program = withoutPreload(pid);
      if (program) lost.set(pid, program);
    }
    const rows = listSocketsNow();
    const listening = new Set(rows.flatMap(({ state, localPort }) => (state === LISTENING ? localPort : [])));
    const open = rows.filter(
      ({ state, localPort, remotePort, inode }) =>
        state === ESTABLISHED &&
        listening.has(remotePort) &&
        !found.has(inode) &&
        !system.isSeen(localPort, remotePort),
    );
    for (const pid of open.length > 0 ? system.pids() : []) {
      const inodes = new Set(socketsOf(pid));
      for (const { inode, localPort, remotePort } of open)
        if (inodes.has(inode))
          found.set(inode, { from: system.nameOf(pid) ?? scriptOf(pid), port: remotePort, localPort });
    }
    // A sample may take longer than the interval, and the run must go on between two.
    timer?.refresh();
  };
  const timer = process.platform === 'linux' ? setTimeout(sample, SAMPLE_MS) : undefined;
  return () => {
    clearTimeout(timer);
    // A preload reports a connection just after it is made.
    const unseen = found.values().filter(({ localPort, port }) => !system.isSeen(localPort, port));
    const programs = lost.entries().filter(([pid]) => !system.hasPreload(pid));
    return [
      ...new Map(programs.map(([, program]) => [program.from, program])).values(),
      ...new Map(unseen.map(({ from, port }) => [`${from} ${port}`, { from, port }])).values(),
    ];
  };
}

/** A program under `--permission` is only a suspect, since it may be allowed to reach us. */
function withoutPreload(pid: number): Unseen | undefined {
  const program = basename(attempt(() => readlinkSync(`/proc/${pid}/exe`)) ?? '');
  const environment = attempt(() => readFileSync(`/proc/${pid}/environ`, 'utf8'));
  const options = environment?.split('\0').find((pair) => pair.startsWith('NODE_OPTIONS='));
  if (program === 'node' && (argvOf(pid).includes(PERMISSION) || options?.includes(PERMISSION)))
    return { from: scriptOf(pid), variable: 'NODE_OPTIONS', isForbidden: true };
  const variable = environment && lostVariable(program, environment);
  return variable ? { from: scriptOf(pid), variable } : undefined;
}

function scriptOf(pid: number): string {
  return programName(argvOf(pid));
}

function argvOf(pid: number): string[] {
  return attempt(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'))?.split('\0') ?? [];
}

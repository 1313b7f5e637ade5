/** Finds what the sources of a system did not see of a run, such as the connections of C drivers, Go and Java. */

import { basename } from 'node:path';
import { distinct, firstOfEach } from '#common/collections';
import type { ProcessSample, Source } from '../events/source.ts';
import { nameOfSample, ProcessCensus } from '../machine/process-census.ts';
import type { Run } from '../run.ts';
import { UnseenConnections } from './unseen-connections.ts';

const PROCESSES_MS = 2;
const SOCKETS_MS = 25;
/** Common programs that open no connections. */
const OFFLINE = new Set(
  'sh dash env sleep make cat cp mv rm mkdir mktemp touch grep sed dirname basename readlink'.split(' '),
);

export type OutOfSight = Pick<Run, 'unseen' | 'programs'>;
export const ALL_SEEN: OutOfSight = { unseen: [], programs: [] };

/** What is known of the processes and ports of a system. */
export interface WatchedSystem {
  readonly sources: readonly Source[];
  pids(): readonly number[];
  /** Undefined for a process that is known only by the name of its program. */
  nameOf(pid: number): string | undefined;
  /** Whether a tap or the receiver of telemetry has this port. */
  isOurs(port: number): boolean;
}

/**
 * Samples processes every 2 ms and sockets every 25 ms through `/proc`. Without Linux, only what the sources know is
 * found.
 * @returns a function that ends the sampling, and gives the result
 */
export function watchUnseen({ sources, pids, nameOf, isOurs }: WatchedSystem): () => OutOfSight {
  const programs: ProcessSample[] = [];
  if (process.platform !== 'linux')
    return () => ({
      unseen: sources.flatMap((source) => source.unseen({ programs, connections: [] })),
      programs: [],
    });
  const census = new ProcessCensus(pids, (sample) => programs.push(sample));
  census.refresh();
  const services = new Set(programs.map(({ pid }) => pid));
  const links = new UnseenConnections(
    (localPort, port) => isOurs(port) || sources.some((source) => source.hasConnection?.(localPort)),
  );
  const senderOf = (pid: number): string =>
    nameOf(pid) ?? nameOfSample(programs.findLast((one) => one.pid === pid));
  // The timer restarts after each sample, since a sample may outlast the interval and the run must go on in between.
  const every = (ms: number, sample: () => void): NodeJS.Timeout => {
    const timer = setTimeout(() => {
      sample();
      timer.refresh();
    }, ms);
    return timer;
  };
  const timers = [
    every(PROCESSES_MS, () => census.update()),
    every(SOCKETS_MS, () => links.sample(census.refresh(), senderOf)),
  ];
  return () => {
    for (const timer of timers) clearTimeout(timer);
    const senders = [...new Map(programs.map((one) => [one.pid, one])).values()].filter(
      ({ pid, file }) =>
        !services.has(pid) &&
        !links.servers.has(pid) &&
        !OFFLINE.has(basename(file)) &&
        !sources.some((source) => source.watches?.(file)),
    );
    const connections = [...links.sampled, ...links.findShort(senders.map(nameOfSample))];
    const all = sources.flatMap((source) => source.unseen({ programs, connections }));
    const others = programs.filter(({ file }) => !sources.some((source) => source.watches?.(file)));
    return {
      unseen: firstOfEach(all, (one) => JSON.stringify(one)),
      programs: distinct(others.map(({ file }) => basename(file))),
    };
  };
}

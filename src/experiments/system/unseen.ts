/** Finds the connections of a run that pass neither a tap nor a preload, as those of C drivers, Go and Java do, and the programs without their preload. */

import { basename } from 'node:path';
import { programName, UNNAMED } from '#formats/files/program-name';
import type { Unseen, UnseenProgram } from '../events/unseen.ts';
import { ProcessCensus, type Sighting } from '../machine/process-census.ts';
import { obstacleOf, runsProgram, STARTER, variableOf } from '../preloads/runtimes.ts';
import { loadsPreload } from '../preloads/settings.ts';
import { UnseenConnections } from './unseen-connections.ts';

const PROCESSES_MS = 2;
const SOCKETS_MS = 25;
/** Common programs that open no connections. */
const OFFLINE = new Set(
  'sh dash env sleep make cat cp mv rm mkdir mktemp touch grep sed dirname basename readlink'.split(' '),
);

/** What is known of the processes and ports of a system. */
export interface WatchedSystem {
  readonly isInstrumented: boolean;
  pids(): readonly number[];
  /** Undefined for one that has only the name of its program. */
  nameOf(pid: number): string | undefined;
  hasPreload(pid: number): boolean;
  /** The programs of which the preloads know that they have none. */
  unwatched(): readonly UnseenProgram[];
  /** The port of the tap that leads to a port. */
  tapOf(port: number): number | undefined;
  /** Whether the connection is recorded, or is the recorder's own. */
  isSeen(localPort: number, remotePort: number): boolean;
}

/**
 * Samples `/proc`, so on other systems it finds only what the preloads know.
 * @returns a function that ends this, and gives the programs, and the connections that led to a port of this machine
 */
export function watchConnections(system: WatchedSystem): () => Unseen[] {
  if (process.platform !== 'linux') return () => [...system.unwatched()];
  const sightings = new Map<number, Sighting>();
  /** Only the first sight of a runtime counts, since a process that sets its title overwrites its environment. */
  const lost = new Map<number, UnseenProgram | undefined>();
  const census = new ProcessCensus(system.pids, (sighting) => {
    sightings.set(sighting.pid, sighting);
    if (system.isInstrumented && variableOf(sighting.file))
      lost.getOrInsert(sighting.pid, withoutPreload(sighting));
  });
  census.refresh();
  const services = new Set(sightings.keys());
  const connections = new UnseenConnections(system.isSeen);
  const senderOf = (pid: number): string => system.nameOf(pid) ?? nameOf(sightings.get(pid));
  // A sample may take longer than the interval, and the run must go on between two.
  const every = (ms: number, sample: () => void): NodeJS.Timeout => {
    const timer = setTimeout(() => {
      sample();
      timer.refresh();
    }, ms);
    return timer;
  };
  const timers = [
    every(PROCESSES_MS, () => census.update()),
    every(SOCKETS_MS, () => connections.sample(census.refresh(), senderOf)),
  ];
  return () => {
    for (const timer of timers) clearTimeout(timer);
    const programs = [...lost].flatMap(([pid, program]) =>
      program && !system.hasPreload(pid) ? program : [],
    );
    const senders = [...sightings.values()].filter(
      ({ pid, file }) =>
        !services.has(pid) &&
        !connections.servers.has(pid) &&
        !OFFLINE.has(basename(file)) &&
        !(system.isInstrumented && variableOf(file)),
    );
    const links = [...connections.sampled, ...connections.findShort(senders.map(nameOf))].map((link) => {
      const tap = system.tapOf(link.port);
      return tap === undefined ? link : { ...link, tap };
    });
    const all = [...system.unwatched(), ...programs, ...links];
    return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
  };
}

/** Undefined if nothing keeps its preload from loading. */
function withoutPreload(sighting: Sighting): UnseenProgram | undefined {
  const { file, argv, env, uid } = sighting;
  const variable = variableOf(file);
  if (variable === undefined || !runsProgram([file, ...argv.slice(1)])) return undefined;
  const [program, value] = [{ from: nameOf(sighting), variable }, env[variable] ?? ''];
  const cause = obstacleOf(variable, variable === 'NODE_OPTIONS' ? [...argv, ...value.split(' ')] : argv);
  if (cause) return { ...program, cause };
  if (uid && uid !== process.geteuid?.()) return { ...program, cause: 'user' };
  if (loadsPreload(variable, value) || argv.some((word) => word.endsWith(STARTER))) return undefined;
  return value === '' ? { ...program, cause: 'removed' } : program;
}

function nameOf(sighting: Sighting | undefined): string {
  const name = programName(sighting?.argv ?? []);
  return name === UNNAMED && sighting ? basename(sighting.file) : name;
}

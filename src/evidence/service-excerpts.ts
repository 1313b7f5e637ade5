import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { isMachineProgram, isOverseer, SYSTEMD } from '../scan/programs.ts';
import { allFactsOf, type StreamScan } from '../scan/stream-scan.ts';
import { isUnworded } from '../scan/unworded-excerpt.ts';
import { ALONE } from './beside-of.ts';
import { neighboursOf } from './neighbours-of.ts';
import { ofServiceUnit } from './of-service-unit.ts';

// Which of a node's logs and records are those of its service, where its machine or pod runs other programs too.

/** What befalls all programs of a machine alike, whichever of them tells it. */
const OF_ALL = new Set([
  'no-space',
  'disk-error',
  'out-of-memory',
  'oom-killed',
  'link-down',
  'planned-maintenance',
  'machine-booted',
  'time-jump',
  'clock-set-back',
  'clock-difference',
]);
const LEAST_RECORDS = 8;
/** So many mean gaps without a record are a silence. */
const TICKS = 3;
/** Logs are fetched one after the other. */
const FETCHED_MS = 10_000;

/** Those of a node's logs that are its service's; all where it has only the machine's. `allEndMs`: when the logs of all nodes end. */
export function serviceLogs(streams: readonly StreamScan[], allEndMs: number): readonly StreamScan[] {
  const neighbours = neighboursOf(streams);
  const own = streams.filter((log) => !log.programs.areOfMachine && !neighbours.fill(log));
  const written = own.filter(({ isSpokenFor }) => !isSpokenFor);
  if (written.length === 0) return streams;
  const tells = ({ source }: StreamScan): boolean =>
    written.some((log) => log.source === source && log.rates.size > 0);
  const endMs = Math.max(allEndMs - FETCHED_MS, ...written.map(({ facts }) => facts.activity.lastMs ?? 0));
  return written.some(tells) ? own.filter((log) => tells(log) || !ticksOn(log, endMs)) : own;
}

/**
 * Whether a log has no gap until the logs end, no complaint and no address: an agent or a sidecar writes so, whatever
 * becomes of the service.
 */
function ticksOn({ facts: { activity }, hints }: StreamScan, endMs: number): boolean {
  const { firstMs = 0, lastMs = 0, timed, errors, warnings } = activity;
  if (timed < LEAST_RECORDS || errors + warnings > 0 || hints.addresses.size > 0) return false;
  const { busy, all } = activity.busyStretches(firstMs, endMs, (TICKS * (lastMs - firstMs)) / timed);
  return all > 0 && busy === all;
}

/**
 * What the logs of a node state, without what the other programs of its machine say of themselves: that sshd starts, or
 * loses a caller, is nothing that the service did.
 */
export function serviceExcerpts(
  streams: readonly StreamScan[],
  allEndMs: number,
  beside = ALONE,
): SignalExcerpt[] {
  const ofService = serviceLogs(streams, allEndMs);
  const neighbours = neighboursOf(streams);
  const own = streams.flatMap((stream) => {
    const isOwn = ownTest(stream, ofService.includes(stream));
    return stream.excerpts.all().flatMap((seen) => {
      if (OF_ALL.has(seen.signal) || isOverseen(seen)) return seen;
      if (neighbours.writerOf(seen) !== undefined)
        return isUnworded(seen.signal) ? [] : { ...seen, isOfNeighbour: true };
      return isOwn(seen) ? seen : [];
    });
  });
  const overseen = beside.logs.flatMap(({ excerpts }) => excerpts.all().filter(isOverseen));
  const kept = [...own, ...overseen].filter((seen) => beside.whose(processIn(seen)) !== 'other');
  if (!kept.some(({ program }) => program === SYSTEMD)) return kept;
  const all = [...streams, ...beside.logs];
  const endMs = Math.max(...all.flatMap(allFactsOf).map(({ activity }) => activity.lastMs ?? 0));
  const isOfService = ofServiceUnit(all, ofService, kept, endMs, beside);
  const planned = kept.filter(
    ({ signal, program }) => signal === 'planned-maintenance' && program === SYSTEMD,
  );
  // A machine that is shut down stops whatever it runs.
  const isShutdown = ({ file, line }: SignalExcerpt): boolean =>
    planned.some((seen) => seen.file === file && seen.line === line);
  return kept.filter((seen) => {
    // Logins and timers come again all day, each with a process of its own.
    if (isUnworded(seen.signal)) return seen.program === 'kernel' || !isMachineProgram(seen.program);
    return seen.program !== SYSTEMD || OF_ALL.has(seen.signal) || isShutdown(seen) || isOfService(seen);
  });
}

/** Whether a record that is no neighbour's is the service's. Its launcher may write in the log of the machine. */
function ownTest(
  { programs, bystanding }: StreamScan,
  isOfService: boolean,
): (seen: SignalExcerpt) => boolean {
  if (isOfService) {
    const tags = bystanding === undefined ? new Set() : programs.bystanders();
    return ({ program = '' }) => !tags.has(program);
  }
  const residents = programs.areOfWholeMachine && !programs.areOfMachine ? programs.residents : [];
  return ({ program, signal }) =>
    !isUnworded(signal) && residents.some((voice) => voice === programs.voiceOf(program));
}

/** The kernel and systemd tell what becomes of it. */
function isOverseen({ signal, program }: SignalExcerpt): boolean {
  return isOverseer(program) && !isUnworded(signal);
}

/** `Killed process 812 (etcd)`, `etcd[812]: segfault`, `etcd.service: A process of this unit has been killed`. */
const PROCESS =
  /process \d{1,8} \(([^)]{1,40})\)|(?:kernel|systemd\[1\]): (?:\[[ \d.]{3,20}\] )?([\w@.-]{1,80})[[:]/;

/** The process or unit that the kernel or systemd speaks of; empty for any other record. */
function processIn(seen: SignalExcerpt): string {
  const [, killed, first] = (isOverseen(seen) && PROCESS.exec(seen.text)) || [];
  return killed ?? first ?? '';
}

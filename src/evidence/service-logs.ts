import { readUnitMessage, type UnitEvent } from '../logs/formats/text/systemd.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { isStructuralSignal, NEW_PROCESS } from '../scan/excerpts.ts';
import { isSupervisor, isSystemProgram, SYSTEMD } from '../scan/programs.ts';
import { factCollectors, type StreamScan } from '../scan/stream-scan.ts';
import type { SystemdUnits } from '../scan/systemd-units.ts';
import { groupBy } from '../statistics/collections.ts';
import { ALONE, type ColocatedServers, findNeighbors, serviceWords } from './colocated.ts';

// Which of a node's logs and records are those of its service, where its machine or pod runs other programs too.

/** What befalls all programs of a machine alike, whichever of them tells it. */
const MACHINE_WIDE = new Set([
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
const MIN_RECORDS = 8;
/** So many mean gaps without a record are a silence. */
const SILENCE_GAPS = 3;
/** Logs are fetched one after the other. */
const FETCH_DELAY_MS = 10_000;

/** Those of a node's logs that are its service's; all where it has only the machine's. `allEndMs`: when the logs of all nodes end. */
export function serviceLogs(streams: readonly StreamScan[], allEndMs: number): readonly StreamScan[] {
  const neighbors = findNeighbors(streams);
  const own = streams.filter((log) => !log.programs.isSystemOnly && !neighbors.isNeighborLog(log));
  const written = own.filter(({ isStatusStream }) => !isStatusStream);
  if (written.length === 0) return streams;
  const hasSignals = ({ source }: StreamScan): boolean =>
    written.some((log) => log.source === source && log.rates.size > 0);
  const endMs = Math.max(
    allEndMs - FETCH_DELAY_MS,
    ...written.map(({ facts }) => facts.activity.lastMs ?? 0),
  );
  return written.some(hasSignals) ? own.filter((log) => hasSignals(log) || !isHeartbeatLog(log, endMs)) : own;
}

/**
 * Whether a log has no gap until the logs end, no complaint and no address: an agent or a sidecar writes so, whatever
 * becomes of the service.
 */
function isHeartbeatLog({ facts: { activity }, hints }: StreamScan, endMs: number): boolean {
  const { firstMs = 0, lastMs = 0, timed, errors, warnings } = activity;
  if (timed < MIN_RECORDS || errors + warnings > 0 || hints.addresses.size > 0) return false;
  const { busy, all } = activity.busyStretches(firstMs, endMs, (SILENCE_GAPS * (lastMs - firstMs)) / timed);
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
  const service = serviceLogs(streams, allEndMs);
  const neighbors = findNeighbors(streams);
  const own = streams.flatMap((stream) => {
    const isOwn = serviceRecordTest(stream, service.includes(stream));
    return stream.excerpts.all().flatMap((excerpt) => {
      if (MACHINE_WIDE.has(excerpt.signal) || isSystemReport(excerpt)) return excerpt;
      if (neighbors.writerOf(excerpt) !== undefined)
        return isStructuralSignal(excerpt.signal) ? [] : { ...excerpt, isColocated: true };
      return isOwn(excerpt) ? excerpt : [];
    });
  });
  const systemReports = beside.logs.flatMap(({ excerpts }) => excerpts.all().filter(isSystemReport));
  const kept = [...own, ...systemReports].filter((excerpt) => beside.ownerOf(processIn(excerpt)) !== 'other');
  if (!kept.some(({ program }) => program === SYSTEMD)) return kept;
  const all = [...streams, ...beside.logs];
  const endMs = Math.max(...all.flatMap(factCollectors).map(({ activity }) => activity.lastMs ?? 0));
  const isService = serviceUnitTest(all, service, kept, endMs, beside);
  const planned = kept.filter(
    ({ signal, program }) => signal === 'planned-maintenance' && program === SYSTEMD,
  );
  // A machine that is shut down stops whatever it runs.
  const isShutdown = ({ file, line }: SignalExcerpt): boolean =>
    planned.some((excerpt) => excerpt.file === file && excerpt.line === line);
  return kept.filter((excerpt) => {
    // Logins and timers come again all day, each with a process of its own.
    if (isStructuralSignal(excerpt.signal))
      return excerpt.program === 'kernel' || !isSystemProgram(excerpt.program);
    return (
      excerpt.program !== SYSTEMD ||
      MACHINE_WIDE.has(excerpt.signal) ||
      isShutdown(excerpt) ||
      isService(excerpt)
    );
  });
}

/** Whether a record that is no neighbour's is the service's. Its launcher may write in the log of the machine. */
function serviceRecordTest(
  { programs, colocatedFacts }: StreamScan,
  isService: boolean,
): (excerpt: SignalExcerpt) => boolean {
  if (isService) {
    const tags = colocatedFacts === undefined ? new Set() : programs.bystanders();
    return ({ program = '' }) => !tags.has(program);
  }
  const residents = programs.isHostLog && !programs.isSystemOnly ? programs.residents : [];
  return ({ program, signal }) =>
    !isStructuralSignal(signal) && residents.some((resident) => resident === programs.statsFor(program));
}

/** The kernel and systemd tell what becomes of it. */
function isSystemReport({ signal, program }: SignalExcerpt): boolean {
  return isSupervisor(program) && !isStructuralSignal(signal);
}

/** `Killed process 812 (etcd)`, `etcd[812]: segfault`, `etcd.service: A process of this unit has been killed`. */
const PROCESS =
  /process \d{1,8} \(([^)]{1,40})\)|(?:kernel|systemd\[1\]): (?:\[[ \d.]{3,20}\] )?([\w@.-]{1,80})[[:]/;

/** The process or unit that the kernel or systemd speaks of; empty for any other record. */
function processIn(excerpt: SignalExcerpt): string {
  const [, killed, first] = (isSystemReport(excerpt) && PROCESS.exec(excerpt.text)) || [];
  return killed ?? first ?? '';
}

/** Units that come with a distribution; some fail every day. */
const STOCK_UNITS =
  /fwupd|motd|apt-daily|logrotate|man-db|snapd|user@\d|session-\w{1,12}\.scope|fstrim|e2scrub|sysstat|certbot|ua-timer|packagekit|unattended-upgr|dnf-makecache/;
const MIN_LETTERS = 4;
const ROUTINE_EVENTS = new Set<UnitEvent | undefined>(['started', 'stopping']);
const START_SIGNALS = new Set(['process-started', NEW_PROCESS]);
/** Times to the second, and last words that come after the report of an end. */
const MOMENT_MS = 1_000;
/** A unit that is restarted by itself is mostly back so soon. */
const RESTART_MS = 5_000;

/**
 * A test of whether what systemd says of a unit is said of a node's service, and not of another one on its machine.
 * `all`: the logs of the node; `logs`: those that are the service's; `stated`: what all of its logs state; `endMs`: when they end.
 */
export function serviceUnitTest(
  all: readonly StreamScan[],
  logs: readonly StreamScan[],
  excerpts: readonly SignalExcerpt[],
  endMs: number,
  beside: ColocatedServers,
): (excerpt: SignalExcerpt) => boolean {
  const words = logs.flatMap(({ source, programs }) => [source, ...programs.services]).flatMap(serviceWords);
  const singleUnitLogs = new Set(logs.flatMap(({ key, programs }) => (programs.isSingleUnit ? key : [])));
  const hasService = logs.some(
    ({ programs, colocatedFacts }) => colocatedFacts !== undefined || !programs.isSystemOnly,
  );
  const unitsOf = ({ stream }: SignalExcerpt): SystemdUnits | undefined =>
    all.find(({ key }) => key === stream)?.programs.units;
  const unitOf = (excerpt: SignalExcerpt): string => {
    const unit = readUnitMessage(messageOf(excerpt))?.unit ?? '';
    return unitsOf(excerpt)?.nameOf(unit) ?? unit;
  };
  const ending = unitsEndingWith(logs, excerpts, endMs, unitOf);
  return (excerpt) => {
    const reported = messageOf(excerpt).toLowerCase();
    // It listens on sockets of its own.
    if (STOCK_UNITS.test(reported) || excerpt.signal === 'process-ready') return false;
    // What follows the name of a unit is the same for all: `Main process exited, code=exited, status=1`.
    const unit = unitOf(excerpt);
    const named = unit.toLowerCase() || reported;
    if (beside.ownerOf(unit) === 'other') return false;
    const units = unitsOf(excerpt);
    const event = readUnitMessage(messageOf(excerpt))?.event;
    // Some workers end after so many jobs, and systemd counts their restarts like those after a crash.
    if (event === 'restarting' && units?.alwaysSucceeds(unit)) return false;
    if (singleUnitLogs.has(excerpt.stream)) return true;
    const onlyFails = units?.onlyFails(unit) === true;
    const isJob = units?.isJob(unit) === true;
    // A daemon is called like its unit, with a letter more.
    const isInUnitName = (word: string): boolean =>
      named.includes(word.length > MIN_LETTERS ? word.replace(/d$/, '') : word);
    if (beside.ownerOf(unit) === 'own' || words.some(isInUnitName)) return onlyFails || !isJob;
    if (isJob || (hasService && onlyFails)) return false;
    // Some unit or other is started and stopped every day; one that fails is worth telling where no service has a log.
    return !ROUTINE_EVENTS.has(event) && (!hasService || ending.has(unit));
  };
}

/** The units of which most ends are those of the service, whatever they are called. */
function unitsEndingWith(
  logs: readonly StreamScan[],
  excerpts: readonly SignalExcerpt[],
  endMs: number,
  unitOf: (excerpt: SignalExcerpt) => string,
): Set<string> {
  const starts = excerpts.filter(({ signal, program }) => START_SIGNALS.has(signal) && program !== SYSTEMD);
  const lastMs = Math.max(...logs.map(({ facts }) => facts.activity.lastMs ?? 0));
  // The service would have written again.
  const isStartedAfter = (end: SignalExcerpt): boolean =>
    excerpts.some(
      (excerpt) =>
        excerpt.signal === 'unit-started' &&
        (excerpt.timeMs ?? 0) >= (end.timeMs ?? 0) &&
        unitOf(excerpt) === unitOf(end),
    );
  // Logs that are fetched end at one time, too.
  const endsLog = (excerpt: SignalExcerpt): boolean => {
    const { timeMs = 0 } = excerpt;
    return Math.abs(timeMs - lastMs) <= MOMENT_MS && endMs > timeMs + RESTART_MS && !isStartedAfter(excerpt);
  };
  const endsService = (excerpt: SignalExcerpt): boolean =>
    endsLog(excerpt) || starts.some((start) => isJustBefore(excerpt, start));
  const reported = excerpts.filter(
    (excerpt) => excerpt.program === SYSTEMD && excerpt.signal !== 'unit-started' && unitOf(excerpt) !== '',
  );
  return new Set(
    [...groupBy(reported, unitOf)].flatMap(([unit, own]) =>
      own.filter(endsService).length * 2 > own.length ? unit : [],
    ),
  );
}

/** Without the header of syslog, which names the machine. */
function messageOf({ text }: SignalExcerpt): string {
  return text.split(/ systemd(?:\[\d{1,8}\])?: /).at(-1) ?? text;
}

/** Whether the service wrote nothing from a record on until it started anew, and either came close to it. */
function isJustBefore({ timeMs = 0 }: SignalExcerpt, start: SignalExcerpt): boolean {
  const sinceLastMs = timeMs - (start.previous?.timeMs ?? Number.POSITIVE_INFINITY);
  const untilStartMs = (start.timeMs ?? 0) - timeMs;
  return (
    sinceLastMs >= -MOMENT_MS && untilStartMs >= 0 && (sinceLastMs <= MOMENT_MS || untilStartMs <= RESTART_MS)
  );
}

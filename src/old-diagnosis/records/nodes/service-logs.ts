import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../../common/collections.ts';
import { readUnitMessage, type UnitEvent } from '../../../logs/formats/text/systemd.ts';
import { capturedIn, products } from '../../../system/products.ts';
import { SAME_MOMENT_MS } from '../../read/time-scales.ts';
import { isStructuralSignal } from '../pass/excerpts.ts';
import { isSupervisor, isSystemProgram, SYSTEMD } from '../pass/programs.ts';
import { type StreamScan, statsOf } from '../pass/stream-scan.ts';
import type { SystemdUnits } from '../pass/systemd-units.ts';
import type { SignalExcerpt } from '../stores/excerpt-log.ts';
import { ALONE, type ColocatedServers, findNeighbors, serviceWords } from './colocated.ts';
import { placeOf, placesOf } from './evidence.ts';

// Separates a service's logs and records from those of the other programs on its machine or in its pod.

/** Signals that affect every program on a machine, whichever one logs them. */
const MACHINE_WIDE: ReadonlySet<Signal> = new Set([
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
/** A gap of this many mean intervals is a silence. */
const SILENCE_GAPS = 3;
/** Logs are collected one after another, so their ends differ by up to this much. */
const FETCH_DELAY_MS = 10_000;

/**
 * The logs of a node's service, or all its logs if it has only system logs. `allEndMs` is the end of all nodes' logs.
 */
export function serviceLogs(streams: readonly StreamScan[], allEndMs: number): readonly StreamScan[] {
  const neighbors = findNeighbors(streams);
  const own = streams.filter((log) => !log.programs.isSystemOnly && !neighbors.isNeighborLog(log));
  if (own.length === 0) return streams;
  const withSignals = new Set(own.flatMap(({ source, signals }) => (signals.size > 0 ? source : [])));
  const hasSignals = ({ source }: StreamScan): boolean => withSignals.has(source);
  const endMs = Math.max(allEndMs - FETCH_DELAY_MS, ...own.map(({ stats }) => stats.activity.lastMs ?? 0));
  return own.some(hasSignals) ? own.filter((log) => hasSignals(log) || !isHeartbeatLog(log, endMs)) : own;
}

/**
 * Whether a log runs to the end with no gap, error or address. Agents and sidecars log like that whatever happens to
 * the service.
 */
function isHeartbeatLog({ stats: { activity }, hints }: StreamScan, endMs: number): boolean {
  const { firstMs = 0, lastMs = 0, timed, errors, warnings } = activity;
  if (timed < MIN_RECORDS || errors + warnings > 0 || hints.addresses.size > 0) return false;
  const stepMs = Math.max(SAME_MOMENT_MS, (SILENCE_GAPS * (lastMs - firstMs)) / timed);
  const steps = Math.floor((endMs - firstMs) / stepMs);
  return (
    steps > 0 &&
    activity.activeSteps({ startMs: firstMs, endMs: firstMs + steps * stepMs - 1 }, stepMs).length === steps
  );
}

/**
 * A node's excerpts, without what other programs on its machine log about themselves. That sshd starts or loses a
 * client is not an event of the service.
 * @param service the result of `serviceLogs`
 */
export function serviceExcerpts(
  streams: readonly StreamScan[],
  service: readonly StreamScan[],
  beside = ALONE,
): SignalExcerpt[] {
  const isServiceLog = new Set(service);
  const neighbors = findNeighbors(streams);
  const own = streams.flatMap((stream) => {
    const isOwn = serviceRecordTest(stream, isServiceLog.has(stream));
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
  const endMs = Math.max(...all.flatMap(statsOf).map(({ activity }) => activity.lastMs ?? 0));
  const isService = serviceUnitTest(all, service, kept, endMs, beside);
  const planned = placesOf(
    kept.filter(({ signal, program }) => signal === 'planned-maintenance' && program === SYSTEMD),
  );
  // A machine shutdown stops every unit.
  const isShutdown = (excerpt: SignalExcerpt): boolean => planned.has(placeOf(excerpt));
  return kept.filter((excerpt) => {
    // Logins and timers start new processes all day.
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

/** Tests whether a record that is not a neighbor's belongs to the service. Its launcher may write to the system log. */
function serviceRecordTest(
  { programs, colocatedStats }: StreamScan,
  isService: boolean,
): (excerpt: SignalExcerpt) => boolean {
  if (isService) {
    const tags = colocatedStats === undefined ? new Set() : programs.colocated();
    return ({ program = '' }) => !tags.has(program);
  }
  const residents = programs.isHostLog && !programs.isSystemOnly ? programs.applications : [];
  return ({ program, signal }) =>
    !isStructuralSignal(signal) && residents.some((resident) => resident === programs.statsFor(program));
}

/** Whether a record is a signal from the kernel or systemd, which report what happens to the service. */
function isSystemReport({ signal, program }: SignalExcerpt): boolean {
  return isSupervisor(program) && !isStructuralSignal(signal);
}

/** The process or unit that a kernel or systemd record is about. Empty for other records. */
function processIn(excerpt: SignalExcerpt): string {
  return isSystemReport(excerpt) ? (capturedIn(excerpt.text, 'process')[0] ?? '') : '';
}

const MIN_LETTERS = 4;
const ROUTINE_EVENTS = new Set<UnitEvent | undefined>(['started', 'stopping']);
const START_SIGNALS: ReadonlySet<Signal> = new Set(['process-started', 'new-process']);
/** An automatic restart usually takes less than this. */
const RESTART_MS = 5_000;

/**
 * Tests whether a systemd record is about a node's service and not about another unit on its machine.
 * @param all all logs of the machine
 * @param logs those of the service
 * @param endMs the end of all logs of the machine
 */
function serviceUnitTest(
  all: readonly StreamScan[],
  logs: readonly StreamScan[],
  excerpts: readonly SignalExcerpt[],
  endMs: number,
  beside: ColocatedServers,
): (excerpt: SignalExcerpt) => boolean {
  const words = distinct(
    logs.flatMap(({ source, programs }) => [source, ...programs.services]).flatMap(serviceWords),
  );
  const singleUnitLogs = new Set(logs.flatMap(({ key, programs }) => (programs.isSingleUnit ? key : [])));
  const hasService = logs.some(
    ({ programs, colocatedStats }) => colocatedStats !== undefined || !programs.isSystemOnly,
  );
  const unitsByStream = new Map(all.map(({ key, programs }) => [key, programs.units]));
  const unitsOf = ({ stream }: SignalExcerpt): SystemdUnits | undefined => unitsByStream.get(stream);
  const unitOf = (excerpt: SignalExcerpt): string => {
    const unit = readUnitMessage(messageOf(excerpt))?.unit ?? '';
    return unitsOf(excerpt)?.nameOf(unit) ?? unit;
  };
  const ending = unitsEndingWith(logs, excerpts, endMs, unitOf);
  return (excerpt) => {
    const reported = messageOf(excerpt).toLowerCase();
    // systemd's `process-ready` lines are about its own sockets.
    if (products().isStockUnit(reported) || excerpt.signal === 'process-ready') return false;
    // Match only the unit's name. The rest is the same for all units: `Main process exited, code=exited, status=1`.
    const unit = unitOf(excerpt);
    const named = unit.toLowerCase() || reported;
    if (beside.ownerOf(unit) === 'other') return false;
    const units = unitsOf(excerpt);
    const event = readUnitMessage(messageOf(excerpt))?.event;
    // Some workers exit after a number of jobs, and systemd counts those restarts like restarts after a crash.
    if (event === 'restarting' && units?.alwaysSucceeds(unit)) return false;
    if (singleUnitLogs.has(excerpt.stream)) return true;
    const onlyFails = units?.onlyFails(unit) === true;
    const isJob = units?.isJob(unit) === true;
    // A daemon is often named like its unit plus `d`.
    const isInUnitName = (word: string): boolean =>
      named.includes(word.length > MIN_LETTERS ? word.replace(/d$/, '') : word);
    if (beside.ownerOf(unit) === 'own' || words.some(isInUnitName)) return onlyFails || !isJob;
    if (isJob || (hasService && onlyFails)) return false;
    // Unrelated units start and stop every day. A failing one matters if no service has a log.
    return !ROUTINE_EVENTS.has(event) && (!hasService || ending.has(unit));
  };
}

/** The units whose exits mostly coincide with those of the service, whatever their names. */
function unitsEndingWith(
  logs: readonly StreamScan[],
  excerpts: readonly SignalExcerpt[],
  endMs: number,
  unitOf: (excerpt: SignalExcerpt) => string,
): Set<string> {
  const starts = excerpts.filter(({ signal, program }) => START_SIGNALS.has(signal) && program !== SYSTEMD);
  const lastMs = Math.max(...logs.map(({ stats }) => stats.activity.lastMs ?? 0));
  // If this unit were the service, it would have logged again after the start.
  const isStartedAfter = (end: SignalExcerpt): boolean =>
    excerpts.some(
      (excerpt) =>
        excerpt.signal === 'unit-started' &&
        (excerpt.timeMs ?? 0) >= (end.timeMs ?? 0) &&
        unitOf(excerpt) === unitOf(end),
    );
  // A log also ends when it is collected, so the other logs must go on.
  const endsLog = (excerpt: SignalExcerpt): boolean => {
    const { timeMs = 0 } = excerpt;
    return (
      Math.abs(timeMs - lastMs) <= SAME_MOMENT_MS && endMs > timeMs + RESTART_MS && !isStartedAfter(excerpt)
    );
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

/** The message without the syslog header, which has the machine's name. */
function messageOf({ text }: SignalExcerpt): string {
  return text.split(/ systemd(?:\[\d{1,8}\])?: /).at(-1) ?? text;
}

/** Whether a record falls in the gap before a start of the service, close to either end of that gap. */
function isJustBefore({ timeMs = 0 }: SignalExcerpt, start: SignalExcerpt): boolean {
  const sinceLastMs = timeMs - (start.previous?.timeMs ?? Number.POSITIVE_INFINITY);
  const untilStartMs = (start.timeMs ?? 0) - timeMs;
  return (
    sinceLastMs >= -SAME_MOMENT_MS &&
    untilStartMs >= 0 &&
    (sinceLastMs <= SAME_MOMENT_MS || untilStartMs <= RESTART_MS)
  );
}

import { readUnitMessage, type UnitEvent } from '../logs/formats/text/systemd.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { SYSTEMD } from '../scan/programs.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import type { Units } from '../scan/units.ts';
import { NEW_PROCESS } from '../scan/unworded-excerpt.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Beside } from './beside-of.ts';
import { serviceWords } from './service-words.ts';

/** Units that come with a distribution; some fail every day. */
const CHORES =
  /fwupd|motd|apt-daily|logrotate|man-db|snapd|user@\d|session-\w{1,12}\.scope|fstrim|e2scrub|sysstat|certbot|ua-timer|packagekit|unattended-upgr|dnf-makecache/;
const LEAST_LETTERS = 4;
const EVERYDAY = new Set<UnitEvent | undefined>(['started', 'stopping']);
const BEGINNINGS = new Set(['process-started', NEW_PROCESS]);
/** Times to the second, and last words that come after the report of an end. */
const MOMENT_MS = 1_000;
/** A unit that is restarted by itself is mostly back so soon. */
const RESTART_MS = 5_000;

/**
 * A test of whether what systemd says of a unit is said of a node's service, and not of another one on its machine.
 * `all`: the logs of the node; `logs`: those that are the service's; `stated`: what all of its logs state; `endMs`: when they end.
 */
export function ofServiceUnit(
  all: readonly StreamScan[],
  logs: readonly StreamScan[],
  stated: readonly SignalExcerpt[],
  endMs: number,
  beside: Beside,
): (seen: SignalExcerpt) => boolean {
  const words = logs.flatMap(({ source, programs }) => [source, ...programs.services]).flatMap(serviceWords);
  const ofOneUnit = new Set(logs.flatMap(({ key, programs }) => (programs.areOfOneUnit ? key : [])));
  const hasService = logs.some(
    ({ programs, bystanding }) => bystanding !== undefined || !programs.areOfMachine,
  );
  const unitsOf = ({ stream }: SignalExcerpt): Units | undefined =>
    all.find(({ key }) => key === stream)?.programs.units;
  const unitOf = (seen: SignalExcerpt): string => {
    const unit = readUnitMessage(messageOf(seen))?.unit ?? '';
    return unitsOf(seen)?.nameOf(unit) ?? unit;
  };
  const ending = unitsEndingWith(logs, stated, endMs, unitOf);
  return (seen) => {
    const told = messageOf(seen).toLowerCase();
    // It listens on sockets of its own.
    if (CHORES.test(told) || seen.signal === 'process-ready') return false;
    // What follows the name of a unit is the same for all: `Main process exited, code=exited, status=1`.
    const unit = unitOf(seen);
    const named = unit.toLowerCase() || told;
    if (beside.whose(unit) === 'other') return false;
    const units = unitsOf(seen);
    const event = readUnitMessage(messageOf(seen))?.event;
    // Some workers end after so many jobs, and systemd counts their restarts like those after a crash.
    if (event === 'restarting' && units?.endsWell(unit)) return false;
    if (ofOneUnit.has(seen.stream)) return true;
    const onlyFails = units?.onlyFails(unit) === true;
    const isJob = units?.isJob(unit) === true;
    // A daemon is called like its unit, with a letter more.
    const isNamesake = (word: string): boolean =>
      named.includes(word.length > LEAST_LETTERS ? word.replace(/d$/, '') : word);
    if (beside.whose(unit) === 'own' || words.some(isNamesake)) return onlyFails || !isJob;
    if (isJob || (hasService && onlyFails)) return false;
    // Some unit or other is started and stopped every day; one that fails is worth telling where no service has a log.
    return !EVERYDAY.has(event) && (!hasService || ending.has(unit));
  };
}

/** The units of which most ends are those of the service, whatever they are called. */
function unitsEndingWith(
  logs: readonly StreamScan[],
  stated: readonly SignalExcerpt[],
  endMs: number,
  unitOf: (seen: SignalExcerpt) => string,
): Set<string> {
  const starts = stated.filter(({ signal, program }) => BEGINNINGS.has(signal) && program !== SYSTEMD);
  const lastMs = Math.max(...logs.map(({ facts }) => facts.activity.lastMs ?? 0));
  // The service would have written again.
  const isStartedAfter = (end: SignalExcerpt): boolean =>
    stated.some(
      (seen) =>
        seen.signal === 'unit-started' &&
        (seen.timeMs ?? 0) >= (end.timeMs ?? 0) &&
        unitOf(seen) === unitOf(end),
    );
  // Logs that are fetched end at one time, too.
  const isLastWord = (seen: SignalExcerpt): boolean => {
    const { timeMs = 0 } = seen;
    return Math.abs(timeMs - lastMs) <= MOMENT_MS && endMs > timeMs + RESTART_MS && !isStartedAfter(seen);
  };
  const endsIt = (seen: SignalExcerpt): boolean =>
    isLastWord(seen) || starts.some((start) => isJustBefore(seen, start));
  const told = stated.filter(
    (seen) => seen.program === SYSTEMD && seen.signal !== 'unit-started' && unitOf(seen) !== '',
  );
  return new Set(
    [...groupBy(told, unitOf)].flatMap(([unit, own]) =>
      own.filter(endsIt).length * 2 > own.length ? unit : [],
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

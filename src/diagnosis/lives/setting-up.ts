import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { isAfter, type NodeActivity, type Observation, observationsOf } from '../case.ts';
import { deathCryIn } from './death-cry.ts';
import { HAS_RUN } from './has-run.ts';

// A process tells of its settings, its versions and its machine before it serves. On a busy machine that takes its time.

/** The log's own beginning. */
const OPENING_MS = 5_000;
/** A process that ended is back after some seconds. */
const BACK_AT_ONCE_MS = 3_000;
const PREAMBLE_MS = 20_000;
const SLOW_START_MS = 60_000;
const PREAMBLE_RECORDS = 20;
/** What a process that has begun says before it serves may be more than what stands before a log's first banner. */
const SETTINGS_RECORDS = 400;

/** Whether what the log holds before its first banner belongs to that start. */
export function isPreamble(
  own: readonly Observation[],
  activity: NodeActivity,
  banner: Observation,
): boolean {
  if (ranBefore(own, banner) || workedBefore(own, activity, banner)) return false;
  return (
    banner.timeMs - activity.firstMs < OPENING_MS || isSettingUp(own, activity, activity.firstMs, banner)
  );
}

/** Whether a log says what it began with time and again, for some seconds, before its first banner: that is work. */
function workedBefore(own: readonly Observation[], { firstMs }: NodeActivity, banner: Observation): boolean {
  const between = { fromMs: firstMs + BACK_AT_ONCE_MS, toMs: banner.timeMs - BACK_AT_ONCE_MS / 3 };
  return observationsOf({ observations: own }, [FIRST_LINES_AGAIN], between).length > 1;
}

/**
 * Tells whether a banner is of a kind that the log opens with. That of a slow first start stands later, but before the
 * word that the process is ready: it counts when both come again. A helper that is started anew says the first alone.
 */
export function firstBannerTest(
  lines: readonly Observation[],
  firstMs: number,
): (banner: Observation) => boolean {
  const kindsBefore = (ms: number): Set<number> =>
    new Set(lines.filter(({ timeMs }) => timeMs < ms).map(({ templateId }) => templateId));
  const ready = lines.find(({ signal }) => signal === 'process-ready');
  const readyMs = ready !== undefined && ready.timeMs - firstMs < SLOW_START_MS ? ready.timeMs : firstMs;
  const [opening, slow] = [kindsBefore(firstMs + OPENING_MS), kindsBefore(readyMs)];
  const isReadyAfter = (ms: number): boolean =>
    lines.some(
      ({ signal, timeMs }) => signal === 'process-ready' && timeMs >= ms && timeMs - ms < SLOW_START_MS,
    );
  return ({ templateId, timeMs }) =>
    opening.has(templateId) || (timeMs > readyMs && slow.has(templateId) && isReadyAfter(timeMs));
}

/** Whether a log tells of a life before a line that looks like a start: then it does not begin with that start. */
export function ranBefore(own: readonly Observation[], start: Observation): boolean {
  const [first] = observationsOf(
    { observations: own },
    ['connection-refused', 'panic', 'process-killed', ...HAS_RUN],
    {
      toMs: start.timeMs,
    },
  ).filter((seen) => !seen.untimed && isAfter(start, seen));
  // Who is refused first has come up before the others.
  return first !== undefined && first.signal !== 'connection-refused';
}

/** The starts without those that only go on with the one before. `begins`: the log begins with the first of them. */
export function withoutSettingUp(
  own: readonly Observation[],
  activity: NodeActivity,
  starts: readonly Observation[],
  begins: boolean,
): Observation[] {
  const kept: Observation[] = [];
  for (const start of starts) {
    const last = kept.at(-1);
    const isFirst = begins && kept.length === 1;
    const goesOn =
      last !== undefined &&
      ((isOfOpening(start, activity) && !diedBetween(own, last, start)) ||
        (isFirst
          ? isSettingUp(own, activity, activity.firstMs, start)
          : isSameStart(own, activity, last, start)));
    if (!goesOn) kept.push(start);
  }
  return kept;
}

/**
 * Whether a log says so soon what it began with, or that it listens, that it is still of that start: a server of several parts
 * says it for each.
 */
function isOfOpening({ signal, timeMs, previous }: Observation, { firstMs }: NodeActivity): boolean {
  const soonMs = signal === FIRST_LINES_AGAIN ? OPENING_MS : signal === 'process-ready' ? PREAMBLE_MS : 0;
  return timeMs - firstMs < soonMs && timeMs - (previous?.timeMs ?? firstMs) < BACK_AT_ONCE_MS;
}

/** Whether a process cried out between two starts: however young it was, the second is another. */
function diedBetween(own: readonly Observation[], last: Observation, next: Observation): boolean {
  return deathCryIn(own, { fromMs: last.timeMs + 1, toMs: next.timeMs }) !== undefined;
}

/** Whether a log holds nothing since a time but some plain lines: software that tells of its settings twice begins once. */
function isSettingUp(
  own: readonly Observation[],
  activity: NodeActivity,
  sinceMs: number,
  { timeMs }: Observation,
  mostRecords = PREAMBLE_RECORDS,
): boolean {
  return (
    timeMs - sinceMs < PREAMBLE_MS &&
    activity.count(sinceMs, timeMs - 1) <= mostRecords &&
    own.every(
      (seen) =>
        seen.timeMs < sinceMs ||
        seen.timeMs >= timeMs ||
        (seen.tone === 'neutral' && seen.signal !== 'process-stopping'),
    )
  );
}

/** Whether a banner of other words follows one of a process that has not served yet. One that died would begin alike. */
function isSameStart(
  own: readonly Observation[],
  activity: NodeActivity,
  last: Observation,
  next: Observation,
): boolean {
  if (last.templateId === next.templateId || (last.pid !== undefined && last.pid !== next.pid)) return false;
  const span = { fromMs: last.timeMs, toMs: next.timeMs - 1 };
  const served = observationsOf({ observations: own }, ['process-ready'], span).length > 0;
  return !served && isSettingUp(own, activity, last.timeMs, next, SETTINGS_RECORDS);
}

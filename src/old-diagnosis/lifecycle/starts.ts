import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import {
  LONG_TIMEOUT_MS,
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  SLOW_START_MS,
  SUSTAINED_MS,
  TIMEOUT_MS,
} from '../read/time-scales.ts';
import { placeOf, placesOf } from '../records/nodes/evidence.ts';
import { isAfter, type Observation } from '../records/observations/observation.ts';
import {
  EXIT_SIGNALS,
  FATAL_SIGNALS,
  gapBefore,
  MIN_GAP_MS,
  type ProcessLog,
  type Start,
  wasBusy,
} from './node-log.ts';
import {
  type Burst,
  EXPLICIT_START,
  exitBefore,
  exitsBetween,
  repeatsFirstStart,
  startAt,
  startupBursts,
} from './start-lines.ts';

const BANNER = 'process-started';
/** The signals of a process that resumes after a pause. A new one has no connection or role to lose yet. */
const RESUME_SIGNALS: readonly Signal[] = [
  'pause-noted',
  'connection-timeout',
  'connection-reset',
  'leader-stepped-down',
];

/**
 * The points for each sign of a restart. No single sign proves one: a component can log a banner, and a process that
 * resumes or rejoins its cluster can repeat the first lines of its log.
 */
const POINTS = {
  banner: 3,
  ready: 1,
  unitStarted: 2,
  /** For each template that the log also begins with. */
  firstLine: 1,
  repeatsFirstStart: 1,
  /** The log begins with a start, and these lines have neither its first line nor a banner. */
  unlikeFirstStart: -2,
  /** Routine logging stops for long, and then the log's very first line recurs. */
  interruptsRoutine: 1.5,

  newProcess: 1.5,
  otherPid: 1,
  samePid: -3,
  gap: 1,
  longGap: 0.5,
  exitBefore: 2,
  resumes: -2.5,
  unreachable: 1,
  refused: 1,
};
const POINTS_NEEDED = 4;
/** The signs that no job or component within a process gives. */
const OF_PROCESS: readonly (keyof typeof POINTS)[] = [
  'unitStarted',
  'repeatsFirstStart',
  'newProcess',
  'otherPid',
  'exitBefore',
  'unreachable',
];
/** The number of templates that are kept as the first lines of a log. */
const WHOLE_OPENING = 3;
/** Process ids up to this do not identify a process, because every start in a container gets the same small ids. */
const MAX_REUSED_PID = 10;
/** Process ids at most `apart` apart are workers of one pool, except below `min`, where a successor's is close too. */
const SIBLING_PIDS = { apart: 32, min: 1_000 };
/** A log can have this many records before the banner of its first start. */
const MAX_PREAMBLE_RECORDS = 40;

type Signs = Partial<Record<keyof typeof POINTS, number | boolean>>;

/** Finds the starts that a node's own log shows, in time order. */
export function startsOf(log: ProcessLog): Start[] {
  const bursts = startupBursts(log);
  const opening = bursts.find((burst) => opensLog(log, burst));
  const signature = opening && signatureOf(log, opening);
  const starts = opening ? [firstStart(log, opening)] : [];
  let current = opening;
  let rejected: Burst | undefined;
  for (const burst of bursts.slice(opening ? bursts.indexOf(opening) + 1 : 0)) {
    if (current && continuesStart(log, current, burst)) current = [...current, ...burst];
    else if (isReload(log, burst) || !isRestart(log, burst, signature, current)) rejected = burst;
    else {
      starts.push(earliestStart(log, burst, rejected));
      [current, rejected] = [burst, undefined];
    }
  }
  return starts;
}

function withSignal(burst: Burst, signal: Signal): Observation[] {
  return burst.filter((line) => line.signal === signal);
}

function has(burst: Burst, signal: Signal): boolean {
  return burst.some((line) => line.signal === signal);
}

function templatesOf(lines: readonly Observation[]): Set<number> {
  return new Set(lines.map(({ templateId }) => templateId));
}

function hasOtherPid({ pid, previousPid = pid }: Observation): boolean {
  return pid !== undefined && pid !== previousPid;
}

/**
 * Whether a line is from a worker or a child of the process before it, not from its successor: that process logs again
 * later, or the two were forked together. Their ids are then close, while a successor gets a later one.
 */
function isWorker({ stats }: ProcessLog, { pid = 0, previousPid = 0, timeMs }: Observation): boolean {
  if (Math.min(pid, previousPid) <= MAX_REUSED_PID) return false;
  const isSibling = Math.abs(pid - previousPid) <= SIBLING_PIDS.apart && pid >= SIBLING_PIDS.min;
  return isSibling || (stats.takeoversMs.get(previousPid) ?? 0) > timeMs;
}

/** Whether a burst belongs to a start with which the log begins. */
function opensLog(log: ProcessLog, burst: Burst): boolean {
  const { firstMs, count } = log.activity;
  const [first] = burst;
  const sinceMs = first.timeMs - firstMs;
  if (sinceMs >= SETTLE_MS) return isSlowFirstStart(log, burst);
  const isStart = has(burst, BANNER) || has(burst, 'process-ready');
  const followsPreamble =
    count(firstMs, first.timeMs - 1) <= MAX_PREAMBLE_RECORDS &&
    (first.signal !== 'first-lines-again' || has(burst, BANNER));
  const hasRun = log
    .lines([...EXIT_SIGNALS, 'leader-stepped-down'], firstMs, first.timeMs)
    .some((line) => !line.untimed && isAfter(first, line));
  return isStart && (sinceMs < MIN_OUTAGE_MS || followsPreamble) && !hasRun;
}

/**
 * Whether a late ready line ends the start with which a log begins: the log has only a few lines before it, none of its
 * first lines recurs, and peers that failed to reach the node did so from the beginning.
 */
function isSlowFirstStart(log: ProcessLog, burst: Burst): boolean {
  const { firstMs, count } = log.activity;
  const [{ timeMs }] = burst;
  const [report] = log.reports(firstMs - MAX_BACKOFF_MS, timeMs);
  return (
    burst.every(({ signal }) => signal === 'process-ready') &&
    timeMs - firstMs <= MAX_BACKOFF_MS &&
    count(firstMs, timeMs) <= MAX_PREAMBLE_RECORDS &&
    log.lines([...EXIT_SIGNALS, ...EXPLICIT_START, 'first-lines-again'], firstMs, timeMs - 1).length === 0 &&
    (report?.timeMs ?? firstMs) - firstMs < SETTLE_MS
  );
}

/**
 * The start with which a log begins. It gets a `previousMs` if the first thing that peers report before it is a lost
 * connection, which shows an earlier run that the log does not hold.
 */
function firstStart({ activity: { firstMs }, reports }: ProcessLog, opening: Burst): Start {
  const earlier = reports(firstMs - MAX_BACKOFF_MS, firstMs - REACTION_MS);
  const earliest = earlier.filter((line) => line.timeMs <= (earlier[0]?.timeMs ?? 0) + SAME_MOMENT_MS);
  const refused = placesOf(earliest.filter(({ signal }) => signal === 'connection-refused'));
  const lost = earliest.find(
    (line) => line.signal === 'connection-reset' && !line.untimed && !refused.has(placeOf(line)),
  );
  return { timeMs: firstMs, line: withSignal(opening, BANNER)[0] ?? opening[0], previousMs: lost?.timeMs };
}

/** The first lines of the node's files, up to a start. */
function firstLinesOf(log: ProcessLog, start: Burst): Observation[] {
  return log.lines(['first-lines'], log.activity.firstMs, start[0].timeMs + REACTION_MS);
}

/** The templates that identify the first start: each stream's first line, and the explicit start lines. */
function signatureOf(log: ProcessLog, opening: Burst): Set<number> {
  const byStream = groupBy(firstLinesOf(log, opening), ({ stream }) => stream);
  const stated = opening.filter(({ signal }) => EXPLICIT_START.includes(signal));
  return templatesOf([...[...byStream.values()].flatMap((lines) => lines[0] ?? []), ...stated]);
}

/** Whether a burst continues a slow start, or a start of several programs. A restart would repeat the beginning. */
function continuesStart(log: ProcessLog, start: Burst, burst: Burst): boolean {
  const [first] = burst;
  const sinceMs = first.timeMs - start[0].timeMs;
  const becomesReady =
    !has(start, 'process-ready') && burst.every(({ signal }) => signal === 'process-ready');
  if (sinceMs > (becomesReady ? MAX_BACKOFF_MS : SLOW_START_MS) || exitsBetween(log, start[0], first))
    return false;
  if (sinceMs < SAME_MOMENT_MS) return true;
  const readyMs = withSignal(start, 'process-ready').at(-1)?.timeMs ?? first.timeMs;
  const beginning = templatesOf(
    has(start, BANNER) ? withSignal(start, BANNER) : [start[0], ...firstLinesOf(log, start)],
  );
  const gapMs = gapBefore(startAt(log, first));
  const followsDowntime =
    has(burst, BANNER) && gapMs > SETTLE_MS && log.reports(first.timeMs - gapMs, first.timeMs).length > 0;
  const beginsAgain =
    burst.some(({ templateId }) => beginning.has(templateId)) ||
    (has(burst, 'first-lines-again') && (hasOtherPid(first) || followsDowntime));
  return first.timeMs - readyMs <= SUSTAINED_MS && !beginsAgain;
}

/** Whether a burst belongs to a configuration reload, in which a process may log all that it logs at a start. */
function isReload(log: ProcessLog, [first]: Burst): boolean {
  const reload = log
    .lines(['config-reloaded'], first.timeMs - REACTION_MS, first.timeMs)
    .findLast((line) => !isAfter(line, first));
  if (reload === undefined || log.lines(FATAL_SIGNALS, reload.timeMs, first.timeMs).length > 0) return false;
  // A new process may report loading its configuration before its banner.
  const hadRun = exitBefore(log, reload, reload.timeMs - LONG_TIMEOUT_MS) === undefined;
  return hadRun && log.reports(reload.timeMs - MIN_OUTAGE_MS, first.timeMs).length === 0;
}

/**
 * Whether a burst shows a new process. It needs enough points, and a sign that concerns the whole process: jobs and
 * components log "starting" too, and in an idle log a gap precedes every line. A banner is such a sign only if more
 * lines of a start come with it, if the first start had it too or, where that start is unknown, if steady logging broke
 * off before it. The whole opening of the log is one if it returns after such a break.
 */
function isRestart(
  log: ProcessLog,
  burst: Burst,
  signature: ReadonlySet<number> | undefined,
  lastStart: Burst | undefined,
): boolean {
  const signs = { ...signsInLines(log, burst, signature), ...signsAround(log, burst, lastStart) };
  if (pointsOf(signs) < POINTS_NEEDED) return false;
  if (OF_PROCESS.some((sign) => signs[sign])) return true;
  const banners = templatesOf(withSignal(burst, BANNER));
  const isKnown = [...banners].some((id) => signature?.has(id));
  const brokeOff = signs.longGap && wasBusy(log, startAt(log, burst[0]).previousMs ?? 0);
  const firstLines = Number(signs.firstLine);
  if (banners.size === 0) return Boolean(brokeOff) && firstLines >= WHOLE_OPENING;
  return Boolean(signs.ready || firstLines > 1 || banners.size > 1 || isKnown || (brokeOff && !signature));
}

function pointsOf(signs: Signs): number {
  const points: Readonly<Record<string, number>> = POINTS;
  return Object.entries(signs).reduce((sum, [sign, value]) => sum + (points[sign] ?? 0) * Number(value), 0);
}

/** What the lines of a burst show by themselves. */
function signsInLines(log: ProcessLog, burst: Burst, signature: ReadonlySet<number> | undefined): Signs {
  const firstLines = withSignal(burst, 'first-lines-again');
  const banner = has(burst, BANNER);
  return {
    banner,
    ready: has(burst, 'process-ready'),
    unitStarted: has(burst, 'unit-started'),
    firstLine: templatesOf(firstLines).size,
    repeatsFirstStart: firstLines.some((line) => repeatsFirstStart(log, line)),
    unlikeFirstStart:
      signature !== undefined && !banner && !burst.some(({ templateId }) => signature.has(templateId)),
    newProcess: withSignal(burst, 'new-process').some((line) => !isWorker(log, line)),
    otherPid: firstLines.some((line) => hasOtherPid(line) && !isWorker(log, line)),
  };
}

/** What the gap before a burst shows, and the signs that depend on it. */
function signsAround(log: ProcessLog, burst: Burst, lastStart: Burst | undefined): Signs {
  const [first] = burst;
  const { timeMs, previousMs = timeMs } = startAt(log, first);
  const gapMs = timeMs - previousMs;
  const gap = gapMs >= MIN_GAP_MS;
  const reports = gap ? [...log.reports(previousMs, timeMs), ...log.refusals(previousMs, timeMs)] : [];
  const exit = exitBefore(log, first, previousMs - MIN_OUTAGE_MS);
  const withPid = burst.filter(({ pid = 0 }) => pid > MAX_REUSED_PID);
  const losses = log.lines(
    RESUME_SIGNALS,
    Math.max(previousMs + 1, timeMs - MIN_GAP_MS),
    first.timeMs + SAME_MOMENT_MS,
  );

  return {
    gap,
    longGap: gapMs >= MIN_OUTAGE_MS,
    interruptsRoutine:
      gapMs >= TIMEOUT_MS &&
      withSignal(burst, 'first-lines-again').some(({ previousEnd }) => previousEnd === 'routine'),
    samePid: !exit && withPid.length > 0 && withPid.every(({ pid }) => pid === withPid[0]?.previousPid),
    exitBefore:
      first.previousEnd === 'shutdown' || (exit !== undefined && !(lastStart && isAfter(lastStart[0], exit))),
    resumes: losses.length > 0 && !has(burst, BANNER),
    unreachable: reports.length > 0,
    refused: reports.some(({ signal }) => signal === 'connection-refused'),
  };
}

/**
 * The start that a burst shows, moved back to the rejected burst just before it if that follows a longer gap. A slow
 * process logs a few weak signs of its start some seconds before the strong ones.
 */
function earliestStart(log: ProcessLog, burst: Burst, before: Burst | undefined): Start {
  const start = startAt(log, burst[0]);
  if (!before || start.timeMs - before[0].timeMs > TIMEOUT_MS || exitsBetween(log, before[0], burst[0]))
    return start;
  const earlier = startAt(log, before[0]);
  return gapBefore(earlier) > Math.max(TIMEOUT_MS, gapBefore(start)) ? earlier : start;
}

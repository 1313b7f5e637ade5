import { placeOf, placesOf } from '../evidence/evidence.ts';
import { isAfter, type Observation } from '../evidence/observation.ts';
import {
  MAX_BACKOFF_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  STARTUP_MS,
  SUSTAINED_MS,
  TIMEOUT_MS,
} from '../evidence/time.ts';
import { FIRST_LINES, FIRST_LINES_AGAIN, NEW_PROCESS, START_TOLD } from '../scan/unworded-excerpt.ts';
import { groupBy } from '../statistics/collections.ts';
import { EXIT_SIGNALS, MIN_GAP_MS, type NodeLog, type Start } from './node-log.ts';

/** Consecutive startup lines, in time order. */
type Burst = [Observation, ...Observation[]];

/** These state a start in known words. */
const STATED = ['process-started', 'process-ready', 'unit-started', 'unclean-shutdown-recovery'];
/** These suggest one: the first lines of the log recur, or keywords match. */
const SUGGESTED = [FIRST_LINES_AGAIN, START_TOLD];
/** A process that resumes after a pause logs these. A new one has no connection or role to lose yet. */
const RESUME_SIGNALS = ['pause-noted', 'connection-timeout', 'connection-reset', 'leader-stepped-down'];

/** No single sign proves a restart: a component can log a banner, and a log can begin with a routine line. */
const POINTS = {
  banner: 3,
  ready: 1,
  recovery: 1,
  unitStarted: 2,
  newProcess: 1.5,
  otherPid: 1,
  repeatsFirstStart: 1,
  /** Routine logging stops for long, and the log's very first line follows. */
  interruptsRoutine: 1.5,
  samePid: -3,
  /** For each template that the log also begins with. */
  firstLine: 1,
  /** For each startup step that keywords suggest. */
  keywordStep: 0.5,
  /** The log begins with a start, and these lines repeat neither its first line nor a banner. */
  unlikeFirstStart: -2,
  wasRunning: -2.5,
  gap: 1,
  longGap: 0.5,
  exitBefore: 2,
  refused: 1,
  unreachable: 1,
};
const POINTS_NEEDED = 4;
/** Keywords alone count for at most this many steps, and the lower number is enough to suggest a start. */
const KEYWORD_STEPS = { max: 6, enough: 2 };

/** In a container, every start gets the same small process ids. */
const MAX_REUSED_PID = 10;
/** A log can have this many records before the banner of its first start. */
const MAX_PREAMBLE_RECORDS = 40;
/** A template that recurs more often is routine, unless most occurrences have another sign of a start. */
const MAX_RARE_REPEATS = 2;

/** Finds the starts that a node's own log shows, in time order. */
export function startsOf(log: NodeLog): Start[] {
  const bursts = burstsOf(log);
  const opening = bursts.find((burst) => opensLog(log, burst));
  const starts: Start[] = [];
  if (opening) {
    const line = opening.find(({ signal }) => signal === 'process-started') ?? opening[0];
    starts.push({ timeMs: log.activity.firstMs, line, previousMs: lostBeforeLog(log) });
  }
  let current = opening && ([...opening] as Burst);
  const signature = opening ? signatureOf(log, opening) : undefined;
  let rejected: Burst | undefined;
  for (const burst of bursts.slice(opening ? bursts.indexOf(opening) + 1 : 0)) {
    if (current && continuesStart(log, current, burst)) current.push(...burst);
    else if (pointsOf(log, burst, current?.[0], signature) < POINTS_NEEDED) rejected = burst;
    else {
      starts.push(earliestStart(log, burst, rejected));
      [current, rejected] = [[...burst], undefined];
    }
  }
  return starts;
}

/** A log may hold only the latest run. A connection that a peer lost before it begins shows that there was an earlier one. */
function lostBeforeLog({ activity: { firstMs }, reports }: NodeLog): number | undefined {
  const earlier = reports(firstMs - MAX_BACKOFF_MS, firstMs - REACTION_MS);
  const refused = placesOf(earlier.filter(({ signal }) => signal === 'connection-refused'));
  const first = earlier.filter((line) => line.timeMs <= (earlier[0]?.timeMs ?? 0) + SAME_MOMENT_MS);
  return first.find(
    (line) => line.signal === 'connection-reset' && !line.untimed && !refused.has(placeOf(line)),
  )?.timeMs;
}

/** A slow process logs a few weak signs of its start some seconds before the strong ones. The longer gap is the downtime. */
function earliestStart(log: NodeLog, burst: Burst, before: Burst | undefined): Start {
  const start = startAt(log, burst[0]);
  if (!before || start.timeMs - before[0].timeMs > TIMEOUT_MS || exitsBetween(log, before[0], burst[0]))
    return start;
  const earlier = startAt(log, before[0]);
  return gapOf(earlier) > Math.max(TIMEOUT_MS, gapOf(start)) ? earlier : start;
}

/** The templates by which a restart is recognized: those that the first start begins with, and its ready lines. */
function signatureOf(log: NodeLog, opening: Burst): Set<number> {
  const firstLines = log.lines([FIRST_LINES], log.activity.firstMs, opening[0].timeMs + REACTION_MS);
  const firstOfFile = [...groupBy(firstLines, ({ stream }) => stream).values()].flatMap(
    (lines) => lines[0] ?? [],
  );
  const stated = opening.filter(({ signal }) => STATED.includes(signal));
  return new Set([...firstOfFile, ...stated].map(({ templateId }) => templateId));
}

function burstsOf(log: NodeLog): Burst[] {
  const bursts: Burst[] = [];
  for (const line of startupLines(log)) {
    const burst = bursts.at(-1);
    if (burst && belongsTo(log, burst, line)) burst.push(line);
    else bursts.push([line]);
  }
  return bursts;
}

/** The lines that may belong to a start, without those that a log merely happens to begin with. */
function startupLines(log: NodeLog): Observation[] {
  const shutdowns = placesOf(log.lines(['process-stopping']));
  const lines = log
    .hints([...STATED, ...SUGGESTED, NEW_PROCESS])
    .filter(
      (line) => (line.match === 'phrase' || line.signal === START_TOLD) && !shutdowns.has(placeOf(line)),
    );
  const routine = new Set<Observation>();
  const suggested = lines.filter(({ signal }) => SUGGESTED.includes(signal));
  for (const same of groupBy(suggested, ({ signal, templateId }) => `${signal} ${templateId}`).values()) {
    const alone = same.filter((line) => !hasOtherSign(log, line));
    const isRoutine = alone.length > MAX_RARE_REPEATS && alone.length * 2 >= same.length;
    for (const line of isRoutine ? same : []) routine.add(line);
  }
  return lines.filter((line) => !routine.has(line));
}

function hasOtherSign(log: NodeLog, line: Observation): boolean {
  const { timeMs } = line;
  if (log.lines(STATED, timeMs - REACTION_MS, timeMs + REACTION_MS).length > 0) return true;
  const { previousMs = timeMs } = startAt(log, line);
  if (timeMs - previousMs < MIN_GAP_MS) return false;
  return (
    repeatsFirstStart(log, line) ||
    keywordSteps(log.hints([START_TOLD], timeMs - SAME_MOMENT_MS, timeMs + SAME_MOMENT_MS)) >=
      KEYWORD_STEPS.enough ||
    exitBefore(log, line, previousMs - REACTION_MS) !== undefined ||
    (timeMs - previousMs >= REACTION_MS && log.reports(previousMs, timeMs).length > 0)
  );
}

/** Whether a line's template opened its file, just before a banner or a ready line. */
function repeatsFirstStart(log: NodeLog, { templateId, file }: Observation): boolean {
  const first = log
    .lines([FIRST_LINES], log.activity.firstMs, log.activity.firstMs + SETTLE_MS)
    .find((line) => line.templateId === templateId && line.file === file);
  return (
    first !== undefined &&
    log
      .lines(STATED, first.timeMs, first.timeMs + REACTION_MS)
      .some((line) => line.file === file && isAfter(line, first))
  );
}

function belongsTo(log: NodeLog, burst: Burst, line: Observation): boolean {
  const last = burst.at(-1) ?? burst[0];
  if (placeOf(last) === placeOf(line)) return true;
  if (line.timeMs - last.timeMs > REACTION_MS || line.timeMs - burst[0].timeMs > SETTLE_MS) return false;
  const isRepeat = burst.some(({ templateId }) => templateId === line.templateId);
  const gapMs = line.timeMs - (line.previous?.timeMs ?? line.timeMs);
  if (isRepeat && gapMs > (line.timeMs % 1_000 === 0 ? SAME_MOMENT_MS : 2 * MIN_GAP_MS)) return false;
  return !exitsBetween(log, last, line);
}

/** The last exit line from a time up to a line. An error that other records follow at once was survived. */
function exitBefore(log: NodeLog, line: Observation, fromMs: number): Observation | undefined {
  const isExit = ({ signal, untimed, timeMs, subjects }: Observation): boolean =>
    signal === 'process-stopping' ||
    (subjects.length === 0 && (signal !== 'startup-failed' || untimed || line.timeMs - timeMs >= MIN_GAP_MS));
  return log
    .lines(EXIT_SIGNALS, fromMs, line.timeMs)
    .findLast((exit) => !isAfter(exit, line) && placeOf(exit) !== placeOf(line) && isExit(exit));
}

function exitsBetween(log: NodeLog, first: Observation, last: Observation): boolean {
  const exit = exitBefore(log, last, first.timeMs);
  return exit !== undefined && (isAfter(exit, first) || placeOf(exit) === placeOf(first));
}

/** Whether a burst belongs to a start with which the log begins. */
function opensLog(log: NodeLog, burst: Burst): boolean {
  const { firstMs, count } = log.activity;
  const [first] = burst;
  const sinceMs = first.timeMs - firstMs;
  const isEarly =
    sinceMs < MIN_OUTAGE_MS ||
    (sinceMs < SETTLE_MS &&
      count(firstMs, first.timeMs - 1) <= MAX_PREAMBLE_RECORDS &&
      (first.signal !== FIRST_LINES_AGAIN || has(burst, 'process-started')));
  const isStart =
    has(burst, 'process-started') ||
    has(burst, 'process-ready') ||
    keywordSteps(burst) >= KEYWORD_STEPS.enough;
  const hasRun = (): boolean =>
    log
      .lines([...EXIT_SIGNALS, 'leader-stepped-down'], firstMs, first.timeMs)
      .some((line) => !line.untimed && isAfter(first, line));
  return isEarly && isStart && !hasRun();
}

/** A slow start, or a start of several programs, logs in several bursts. A restart would repeat the beginning. */
function continuesStart(log: NodeLog, start: Burst, burst: Burst): boolean {
  const [first] = burst;
  const sinceMs = first.timeMs - start[0].timeMs;
  if (sinceMs > STARTUP_MS || exitsBetween(log, start[0], first)) return false;
  if (sinceMs < SAME_MOMENT_MS) return true;
  const readyMs = start.findLast(({ signal }) => signal === 'process-ready')?.timeMs ?? first.timeMs;
  const banners = start.filter(({ signal }) => signal === 'process-started');
  const beginning =
    banners.length > 0
      ? banners
      : [start[0], ...log.lines([FIRST_LINES], log.activity.firstMs, start[0].timeMs + REACTION_MS)];
  const templates = new Set(beginning.map(({ templateId }) => templateId));
  const isRepeated = burst.some(({ templateId }) => templates.has(templateId));
  const wasAway =
    has(burst, FIRST_LINES_AGAIN) &&
    (hasNewPid(first) || (gapOf(startAt(log, first)) > SETTLE_MS && has(burst, 'process-started')));
  return first.timeMs - readyMs <= SUSTAINED_MS && !isRepeated && !wasAway;
}

function gapOf({ timeMs, previousMs = timeMs }: Start): number {
  return timeMs - previousMs;
}

function pointsOf(
  log: NodeLog,
  burst: Burst,
  lastStart: Observation | undefined,
  signature: ReadonlySet<number> | undefined,
): number {
  const [first] = burst;
  const { timeMs, previousMs = timeMs } = startAt(log, first);
  const hasGap = timeMs - previousMs >= MIN_GAP_MS;
  const reports = hasGap ? log.reports(previousMs, timeMs) : [];
  const exit = exitBefore(log, first, previousMs - MIN_OUTAGE_MS);
  const withPid = burst.filter(({ pid = 0 }) => pid > MAX_REUSED_PID);
  const firstLines = burst.filter(({ signal }) => signal === FIRST_LINES_AGAIN);
  const signs: [keyof typeof POINTS, number | boolean][] = [
    ['banner', has(burst, 'process-started')],
    ['ready', has(burst, 'process-ready')],
    ['recovery', has(burst, 'unclean-shutdown-recovery')],
    ['unitStarted', has(burst, 'unit-started')],
    ['newProcess', has(burst, NEW_PROCESS)],
    ['otherPid', firstLines.some(hasNewPid)],
    ['repeatsFirstStart', firstLines.some((line) => repeatsFirstStart(log, line))],
    [
      'interruptsRoutine',
      firstLines.some(({ before }) => before === 'talk') && timeMs - previousMs >= TIMEOUT_MS,
    ],
    ['samePid', !exit && withPid.length > 0 && withPid.every(({ pid }) => pid === withPid[0]?.previousPid)],
    ['firstLine', new Set(firstLines.map(({ templateId }) => templateId)).size],
    [
      'keywordStep',
      hasGap || exit?.signal === 'process-stopping' ? Math.min(KEYWORD_STEPS.max, keywordSteps(burst)) : 0,
    ],
    [
      'unlikeFirstStart',
      signature !== undefined &&
        !has(burst, 'process-started') &&
        !burst.some(({ templateId }) => signature.has(templateId)),
    ],
    [
      'wasRunning',
      !has(burst, 'process-started') &&
        log
          .lines(RESUME_SIGNALS, timeMs - MIN_GAP_MS, first.timeMs + SAME_MOMENT_MS)
          .some((line) => line.timeMs > previousMs),
    ],
    ['gap', hasGap],
    ['longGap', timeMs - previousMs >= MIN_OUTAGE_MS],
    [
      'exitBefore',
      (exit !== undefined && !(lastStart && isAfter(lastStart, exit))) || first.before === 'farewell',
    ],
    ['refused', isRefused(reports)],
    ['unreachable', reports.length > 0],
  ];
  return signs.reduce((sum, [sign, value]) => sum + POINTS[sign] * Number(value), 0);
}

function has(burst: Burst, signal: string): boolean {
  return burst.some((line) => line.signal === signal);
}

function hasNewPid({ pid, previousPid = pid }: Observation): boolean {
  return pid !== undefined && pid !== previousPid;
}

function isRefused(reports: readonly Observation[]): boolean {
  return reports.some(({ signal }) => signal === 'connection-refused');
}

function keywordSteps(burst: readonly Observation[]): number {
  return new Set(burst.filter(({ signal }) => signal === START_TOLD).map(({ step }) => step)).size;
}

/** A start at the end of the gap before a line. A few records of the new process may precede the first known one. */
function startAt(log: NodeLog, line: Observation): Start {
  const { activity } = log;
  const { timeMs } = line;
  const inSameFile = Math.min(timeMs, line.previous?.timeMs ?? timeMs);
  const exit = exitBefore(log, line, timeMs - REACTION_MS);
  if (exit)
    return {
      line,
      timeMs,
      previousMs: Math.max(exit.timeMs, line.previous?.timeMs === undefined ? 0 : inSameFile),
    };
  if (timeMs - inSameFile >= MIN_GAP_MS) {
    // A launcher logs only its starts, while the server that it runs has a file of its own.
    const inAnyFile = activity.lastBefore(timeMs - SAME_MOMENT_MS) ?? inSameFile;
    const wentOn = inAnyFile > inSameFile + REACTION_MS && inAnyFile < timeMs - REACTION_MS;
    return { line, timeMs, previousMs: wentOn ? inAnyFile : inSameFile };
  }
  for (let atMs = timeMs - SAME_MOMENT_MS; atMs >= timeMs - REACTION_MS; atMs -= SAME_MOMENT_MS) {
    const previousMs = activity.lastBefore(atMs);
    if (previousMs !== undefined && previousMs < atMs - SAME_MOMENT_MS / 2)
      return { line, timeMs: Math.min(timeMs, activity.firstAfter(atMs) ?? timeMs), previousMs };
  }
  return { line, timeMs, previousMs: inSameFile };
}

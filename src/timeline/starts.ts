import type { NodeActivity } from '../evidence/evidence.ts';
import { isAfter, isStatusReport, type Observation } from '../evidence/observation.ts';
import { UNREACHABLE } from '../evidence/signal-groups.ts';
import {
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  STARTUP_MS,
  SUSTAINED_MS,
} from '../evidence/time.ts';
import {
  CRASH_REPORT,
  FIRST_LINES_AGAIN,
  NEW_PROCESS,
  START_TOLD,
} from '../scan/unworded-excerpt.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';

/** The start of a process. */
export interface Start {
  readonly timeMs: number;
  /** The first line that shows it. */
  readonly line: Observation;
  /** The time of the node's last record before it; undefined if its log begins with this start. */
  readonly previousMs: number | undefined;
}

/** Consecutive startup lines, in time order. */
type Burst = [Observation, ...Observation[]];

interface NodeLog {
  readonly observed: Observed;
  readonly node: Node;
  readonly activity: NodeActivity;
}

const STARTUP_SIGNALS = [
  'process-started',
  'process-ready',
  'unclean-shutdown-recovery',
  FIRST_LINES_AGAIN,
  NEW_PROCESS,
  START_TOLD,
];
const EXIT_SIGNALS = [
  'process-stopping',
  'panic',
  'startup-failed',
  'process-killed',
  'oom-killed',
  CRASH_REPORT,
];
/** Only a process that has been running for a while logs these. */
const RUNNING_SIGNALS = [
  ...EXIT_SIGNALS,
  'connection-timeout',
  'connection-reset',
  'member-left',
  'pause-noted',
  'leader-stepped-down',
  'leader-lost',
  'replication-broken',
];

/** No single sign proves a restart: a component can log a banner, and a log can begin with a routine line. */
const POINTS = {
  banner: 3,
  ready: 1,
  recovery: 1,
  newPid: 3,
  samePid: -3,
  /** For each template that the log also begins with. */
  firstLine: 1,
  /** For each startup step that keywords suggest. */
  keywordStep: 0.5,
  gap: 1,
  longGap: 0.5,
  exitBefore: 2,
  refused: 2,
  unreachable: 1,
};
const POINTS_NEEDED = 4;
const MAX_KEYWORD_STEPS = 6;
/** A restart leaves at least this gap in a log. */
const MIN_GAP_MS = 300;
/** In a container, every start gets the same small process ids. */
const MAX_REUSED_PID = 10;
/** A log can have this many records before the banner of its first start. */
const MAX_PREAMBLE_RECORDS = 20;

/** Finds the starts in a node's own log, in time order. */
export function startsOf(observed: Observed, node: Node, activity: NodeActivity): Start[] {
  const log = { observed, node, activity };
  const starts: Start[] = [];
  let previous: Burst | undefined;
  for (const burst of burstsOf(log)) {
    if (previous === undefined && opensLog(log, burst)) {
      starts.push({ timeMs: activity.firstMs, line: keyLineOf(burst), previousMs: undefined });
      previous = burst;
    } else if (
      !(previous && continuesStart(log, previous, burst)) &&
      pointsOf(log, burst, previous) >= POINTS_NEEDED
    ) {
      starts.push({ ...gapBefore(log, burst[0]), line: burst[0] });
      previous = burst;
    }
  }
  return starts;
}

function ownLines(
  { observed, node }: NodeLog,
  signals: readonly string[],
  fromMs?: number,
  toMs?: number,
): Observation[] {
  return observed.observations
    .find(signals, { observer: node, fromMs, toMs, keywords: true, baseline: true })
    .filter((line) => !isStatusReport(line) && (line.match === 'phrase' || line.signal === START_TOLD));
}

function burstsOf(log: NodeLog): Burst[] {
  const bursts: Burst[] = [];
  for (const line of withoutRoutineLines(ownLines(log, STARTUP_SIGNALS))) {
    const burst = bursts.at(-1);
    if (burst && belongsTo(log, burst, line)) burst.push(line);
    else bursts.push([line]);
  }
  return bursts;
}

/** A log that was rotated begins with routine lines. They recur without a gap before them or a startup line nearby. */
function withoutRoutineLines(lines: readonly Observation[]): Observation[] {
  const isInferred = ({ signal }: Observation): boolean =>
    signal === FIRST_LINES_AGAIN || signal === START_TOLD;
  const slotOf = ({ timeMs }: Observation): number => Math.floor(timeMs / REACTION_MS);
  const startSlots = new Set(lines.filter((line) => !isInferred(line)).map(slotOf));
  const routine = new Set<number>();
  for (const [templateId, repeats] of groupBy(lines.filter(isInferred), (line) => line.templateId)) {
    const slots = [...new Set(repeats.map(slotOf))];
    const alone = slots.filter((slot) => ![slot - 1, slot, slot + 1].some((near) => startSlots.has(near)));
    if (alone.length > 12) routine.add(templateId);
  }
  return lines.filter((line) => !isInferred(line) || !routine.has(line.templateId));
}

function belongsTo(log: NodeLog, burst: Burst, line: Observation): boolean {
  const last = burst.at(-1) ?? burst[0];
  if (last.file === line.file && last.line === line.line) return true;
  if (line.timeMs - last.timeMs > REACTION_MS || line.timeMs - burst[0].timeMs > SETTLE_MS) return false;
  const isRepeat = burst.some(({ templateId }) => templateId === line.templateId);
  if (isRepeat && gapMsOf(line) > SAME_MOMENT_MS * 0.9) return false;
  return !(isRepeat && exitsBetween(log, burst[0], line));
}

function gapMsOf({ timeMs, previous }: Observation): number {
  return timeMs - (previous?.timeMs ?? timeMs);
}

function exitsBetween(log: NodeLog, first: Observation, last: Observation): boolean {
  return ownLines(log, EXIT_SIGNALS, first.timeMs, last.timeMs).some(
    (exit) => !isAfter(first, exit) && isAfter(last, exit),
  );
}

function keyLineOf(burst: Burst): Observation {
  return burst.find(({ signal }) => signal === 'process-started') ?? burst[0];
}

/** Whether a burst belongs to a start with which the log begins. */
function opensLog(log: NodeLog, burst: Burst): boolean {
  const { firstMs, count } = log.activity;
  const [first] = burst;
  const sinceMs = first.timeMs - firstMs;
  const isEarly =
    sinceMs < MIN_OUTAGE_MS ||
    (sinceMs < SETTLE_MS && count(firstMs, first.timeMs - 1) <= MAX_PREAMBLE_RECORDS);
  const isStart = has(burst, 'process-started') || has(burst, 'process-ready') || keywordSteps(burst) >= 2;
  return (
    isEarly &&
    isStart &&
    !ownLines(log, RUNNING_SIGNALS, firstMs, first.timeMs).some(
      (line) => !line.untimed && isAfter(first, line),
    )
  );
}

/** A slow start, or one of several programs, logs in several bursts. A restart would repeat the first one. */
function continuesStart(log: NodeLog, start: Burst, burst: Burst): boolean {
  const sinceMs = burst[0].timeMs - start[0].timeMs;
  if (
    sinceMs > (has(start, 'process-ready') ? SUSTAINED_MS : STARTUP_MS) ||
    exitsBetween(log, start[0], burst[0])
  )
    return false;
  const templates = new Set(start.map(({ templateId }) => templateId));
  const isFirstLine = start[0].timeMs - log.activity.firstMs < SETTLE_MS && has(burst, FIRST_LINES_AGAIN);
  return (
    !isFirstLine &&
    !burst.some(({ templateId, signal }) => signal !== START_TOLD && templates.has(templateId))
  );
}

function pointsOf(log: NodeLog, burst: Burst, previous: Burst | undefined): number {
  const [first] = burst;
  const { timeMs, previousMs = timeMs } = gapBefore(log, first);
  const reports = log.observed.observations
    .find(UNREACHABLE, { subject: log.node, fromMs: previousMs, toMs: timeMs + SAME_MOMENT_MS })
    .filter(({ observer }) => observer !== log.node);
  const exit = ownLines(log, EXIT_SIGNALS, previousMs - MIN_OUTAGE_MS, first.timeMs).findLast((line) =>
    isAfter(first, line),
  );
  const withPid = burst.filter(({ pid }) => pid !== undefined && pid > MAX_REUSED_PID);
  const signs: Record<keyof typeof POINTS, number | boolean> = {
    banner: has(burst, 'process-started'),
    ready: has(burst, 'process-ready'),
    recovery: has(burst, 'unclean-shutdown-recovery'),
    newPid: has(burst, NEW_PROCESS),
    samePid: withPid.length > 0 && withPid.every(({ pid }) => pid === withPid[0]?.previousPid),
    firstLine: new Set(
      burst.filter(({ signal }) => signal === FIRST_LINES_AGAIN).map((line) => line.templateId),
    ).size,
    keywordStep: Math.min(MAX_KEYWORD_STEPS, keywordSteps(burst)),
    gap: timeMs - previousMs >= MIN_GAP_MS,
    longGap: timeMs - previousMs >= MIN_OUTAGE_MS,
    exitBefore:
      (exit !== undefined && (previous === undefined || !isAfter(previous[0], exit))) ||
      first.before === 'farewell',
    refused: reports.some(({ signal }) => signal === 'connection-refused'),
    unreachable: reports.length > 0,
  };
  return Object.entries(POINTS).reduce(
    (sum, [sign, points]) => sum + points * Number(signs[sign as keyof typeof POINTS]),
    0,
  );
}

function has(burst: Burst, signal: string): boolean {
  return burst.some((line) => line.signal === signal);
}

function keywordSteps(burst: Burst): number {
  return new Set(burst.filter(({ signal }) => signal === START_TOLD).map(({ step }) => step)).size;
}

/** The gap in the node's logs that ends with a start. A few lines of the new process may precede its first startup line. */
function gapBefore({ activity }: NodeLog, line: Observation): Pick<Start, 'timeMs' | 'previousMs'> {
  const { timeMs } = line;
  const inSameLog = line.previous?.timeMs;
  const inAnyLog = activity.lastBefore(timeMs - SAME_MOMENT_MS);
  if (inSameLog !== undefined && inSameLog <= timeMs - MIN_GAP_MS) {
    const wentOn =
      inAnyLog !== undefined && inAnyLog > inSameLog + REACTION_MS && inAnyLog < timeMs - REACTION_MS;
    return { timeMs, previousMs: wentOn ? inAnyLog : inSameLog };
  }
  for (let backMs = SAME_MOMENT_MS; backMs <= REACTION_MS; backMs += SAME_MOMENT_MS) {
    const previousMs = activity.lastBefore(timeMs - backMs);
    if (previousMs !== undefined && previousMs < timeMs - backMs - SAME_MOMENT_MS / 2)
      return { timeMs: Math.min(timeMs, activity.firstAfter(timeMs - backMs) ?? timeMs), previousMs };
  }
  return { timeMs, previousMs: Math.min(timeMs, inSameLog ?? timeMs) };
}

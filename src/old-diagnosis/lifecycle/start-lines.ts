import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { REACTION_MS, SAME_MOMENT_MS, SETTLE_MS } from '../read/time-scales.ts';
import { placeOf, placesOf } from '../records/nodes/evidence.ts';
import { isAfter, type Observation } from '../records/observations/observation.ts';
import { EXIT_SIGNALS, gapBefore, MIN_GAP_MS, type ProcessLog, type Start } from './node-log.ts';

/** Consecutive lines that may belong to one start, in time order. */
export type Burst = readonly [Observation, ...Observation[]];

/** Phrases that report a start explicitly. */
export const EXPLICIT_START: readonly Signal[] = [
  'process-started',
  'process-ready',
  'unit-started',
  'unclean-shutdown-recovery',
];
/** A template that recurs more often is routine, unless most occurrences have another sign of a start. */
const MAX_RARE_REPEATS = 2;

/** Groups the lines of a log that look like a start. */
export function startupBursts(log: ProcessLog): Burst[] {
  const bursts: [Observation, ...Observation[]][] = [];
  for (const line of startupLines(log)) {
    const burst = bursts.at(-1);
    if (burst && belongsTo(log, burst, line)) burst.push(line);
    else bursts.push([line]);
  }
  return bursts;
}

/**
 * The lines that may show a start. Templates that open the log but recur routinely are left out, because a rotated log
 * begins with routine lines.
 */
function startupLines(log: ProcessLog): Observation[] {
  const shutdowns = placesOf(log.lines(['process-stopping']));
  const lines = log
    .lines([...EXPLICIT_START, 'first-lines-again', 'new-process'])
    .filter((line) => !shutdowns.has(placeOf(line)));
  const suggested = lines.filter(({ signal }) => signal === 'first-lines-again');
  const isRoutine = (same: readonly Observation[]): boolean => {
    const alone = same.filter((line) => !hasOtherSign(log, line)).length;
    return alone > MAX_RARE_REPEATS && alone * 2 >= same.length;
  };
  const byTemplate = groupBy(suggested, ({ templateId }) => templateId);
  const routine = new Set([...byTemplate.values()].filter(isRoutine).flat());
  return lines.filter((line) => !routine.has(line));
}

function hasOtherSign(log: ProcessLog, line: Observation): boolean {
  const { timeMs } = line;
  if (log.lines(EXPLICIT_START, timeMs - REACTION_MS, timeMs + REACTION_MS).length > 0) return true;
  const gapMs = gapBefore(startAt(log, line));
  if (gapMs < MIN_GAP_MS) return false;
  return (
    repeatsFirstStart(log, line) ||
    exitBefore(log, line, timeMs - gapMs - REACTION_MS) !== undefined ||
    (gapMs >= REACTION_MS && log.reports(timeMs - gapMs, timeMs).length > 0)
  );
}

function belongsTo(log: ProcessLog, burst: Burst, line: Observation): boolean {
  const last = burst.at(-1) ?? burst[0];
  if (placeOf(last) === placeOf(line)) return true;
  if (line.timeMs - last.timeMs > REACTION_MS || line.timeMs - burst[0].timeMs > SETTLE_MS) return false;
  // Timestamps to the second leave a gap of a second between lines that follow each other at once.
  const maxGapMs = line.timeMs % 1_000 === 0 ? SAME_MOMENT_MS : 2 * MIN_GAP_MS;
  const followsGap = line.timeMs - (line.previous?.timeMs ?? line.timeMs) > maxGapMs;
  if (followsGap && burst.some(({ templateId }) => templateId === line.templateId)) return false;
  return !exitsBetween(log, last, line);
}

/** Whether the file begins with a line's template, shortly followed by a banner or a ready line. */
export function repeatsFirstStart(log: ProcessLog, { templateId, file }: Observation): boolean {
  const { firstMs } = log.activity;
  const firstLines = log.lines(['first-lines'], firstMs, firstMs + SETTLE_MS);
  const first = firstLines.find((line) => line.templateId === templateId && line.file === file);
  if (first === undefined) return false;
  const stated = log.lines(EXPLICIT_START, first.timeMs, first.timeMs + REACTION_MS);
  return stated.some((line) => line.file === file && isAfter(line, first));
}

/** The last exit line between `fromMs` and `line`. A startup error just before `line` was survived, and is skipped. */
export function exitBefore(log: ProcessLog, line: Observation, fromMs: number): Observation | undefined {
  const wasSurvived = ({ signal, untimed, timeMs }: Observation): boolean =>
    signal === 'startup-failed' && !untimed && line.timeMs - timeMs < MIN_GAP_MS;
  const isExit = (exit: Observation): boolean =>
    exit.signal === 'process-stopping' || (exit.subjects.length === 0 && !wasSurvived(exit));
  return log
    .lines(EXIT_SIGNALS, fromMs, line.timeMs)
    .findLast((exit) => !isAfter(exit, line) && placeOf(exit) !== placeOf(line) && isExit(exit));
}

/** Whether the process logged an exit between two lines. */
export function exitsBetween(log: ProcessLog, first: Observation, last: Observation): boolean {
  const exit = exitBefore(log, last, first.timeMs);
  return exit !== undefined && (isAfter(exit, first) || placeOf(exit) === placeOf(first));
}

/** The start that a line would belong to: at the end of the gap before it. */
export function startAt(log: ProcessLog, line: Observation): Start {
  const { activity } = log;
  const { timeMs } = line;
  const inSameFile = Math.min(timeMs, line.previous?.timeMs ?? timeMs);
  const exit = exitBefore(log, line, timeMs - REACTION_MS);
  if (exit) {
    const previousMs = line.previous?.timeMs === undefined ? exit.timeMs : Math.max(exit.timeMs, inSameFile);
    return { line, timeMs, previousMs };
  }
  if (timeMs - inSameFile >= MIN_GAP_MS) {
    // A launcher logs only its starts, while the server that it runs has a file of its own.
    const inAnyFile = activity.lastBefore(timeMs - SAME_MOMENT_MS) ?? inSameFile;
    const wentOn = inAnyFile > inSameFile + REACTION_MS && inAnyFile < timeMs - REACTION_MS;
    return { line, timeMs, previousMs: wentOn ? inAnyFile : inSameFile };
  }
  // A few records of the new process may precede the first known one.
  for (let atMs = timeMs - SAME_MOMENT_MS; atMs >= timeMs - REACTION_MS; atMs -= SAME_MOMENT_MS) {
    const previousMs = activity.lastBefore(atMs);
    if (previousMs !== undefined && previousMs < atMs - SAME_MOMENT_MS / 2)
      return { line, timeMs: Math.min(timeMs, activity.firstAfter(atMs) ?? timeMs), previousMs };
  }
  return { line, timeMs, previousMs: inSameFile };
}

import type { NodeActivity, Observation } from '../case.ts';

/** Threads of one process overtake each other by so much on their way into a log. */
export const OVERTAKEN_MS = 1_000;
/** All logs of a node that are silent for so long before a start were those of the life before. */
const ALL_SILENT_MS = 2_500;

/**
 * Time of a node's last record before a start. That of another thread of the new process may stand between; and a launcher
 * writes nothing but its starts, while the server that it started has a log of its own. `sinceMs`: when the life before began.
 */
export function lastRecordBefore(
  activity: NodeActivity,
  { timeMs, previous }: Observation,
  sinceMs: number,
): number {
  const inAnyLog = activity.lastBefore(timeMs - OVERTAKEN_MS);
  const inItsLog = previous?.timeMs;
  if (inItsLog === undefined || inItsLog > timeMs) return inAnyLog ?? timeMs;
  const wentOn = inItsLog >= sinceMs && inAnyLog !== undefined && inAnyLog > inItsLog + ALL_SILENT_MS;
  return wentOn && inAnyLog < timeMs - ALL_SILENT_MS ? inAnyLog : inItsLog;
}

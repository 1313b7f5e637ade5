import { maxBy } from '../../common/collections.ts';
import { MINUTE_MS } from '../../logs/times/calendar.ts';
import type { Change } from './change.ts';
import { isAtLeast } from './record-text.ts';

/** A burst has at least this many records in a minute. */
const MIN_BURST_RECORDS = 10;
/** New errors are routine if there are this many, and some first appear in each of this many equal parts of the logs. */
const TRICKLE = { errors: 20, parts: 6 };

/** Whether a change is an error or an exception that is new or surges. */
export function isNewError({ change, routine, severity }: Change): boolean {
  return (
    routine === undefined && (change === 'new' || change === 'surge') && isAtLeast(severity, 'exception')
  );
}

/** Whether a change is a new error that repeats quickly. */
export function isErrorBurst(change: Change): boolean {
  return isNewError(change) && recordsPerMinute(change) >= MIN_BURST_RECORDS;
}

/**
 * Finds when the trouble began: at the first new warning or error. A busy system logs some rare error for the first time
 * all day long, which dates nothing. There it began with the densest burst, and the rare errors are marked as strays.
 * @returns an infinite `onsetMs` if nothing is new
 */
export function findOnset(
  changes: readonly Change[],
  logs: { startMs: number; endMs: number },
): { onsetMs: number; changes: readonly Change[] } {
  const errors = changes.filter(isNewError);
  const partOf = ({ startMs = logs.startMs }: Change): number =>
    Math.floor((TRICKLE.parts * (startMs - logs.startMs)) / (logs.endMs - logs.startMs + 1));
  const isTrickle = errors.length >= TRICKLE.errors && new Set(errors.map(partOf)).size >= TRICKLE.parts;
  const densest = isTrickle ? maxBy(errors.filter(isErrorBurst), recordsPerMinute) : undefined;
  if (densest?.startMs === undefined) return { onsetMs: firstProblemMs(changes), changes };
  const isStray = (change: Change): boolean =>
    isNewError(change) && change.severity !== 'fatal' && !isErrorBurst(change);
  return {
    onsetMs: densest.startMs,
    changes: changes.map((change) => (isStray(change) ? { ...change, isStray: true } : change)),
  };
}

function firstProblemMs(changes: readonly Change[]): number {
  return changes.reduce(
    (first, { routine, severity, startMs = first }) =>
      routine === undefined && isAtLeast(severity, 'warning') ? Math.min(first, startMs) : first,
    Number.POSITIVE_INFINITY,
  );
}

/** The mean rate of a change, or its count if it lasts less than a minute. 0 without timestamps. */
function recordsPerMinute({ count, startMs, endMs }: Change): number {
  if (startMs === undefined || endMs === undefined) return 0;
  return count / Math.max(1, (endMs - startMs) / MINUTE_MS);
}

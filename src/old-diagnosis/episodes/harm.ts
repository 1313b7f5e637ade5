/** Rates the harm that the changes of an episode show, whatever the cause. */

import { sumBy } from '../../common/counting.ts';
import { contains } from '../../common/interval.ts';
import { MIN_FACTOR } from '../../common/statistics/change-test.ts';
import type { Problem } from '../../requests/series.ts';
import type { RequestGroup } from '../changes/change.ts';
import { type Change, isAtLeast, isError, isErrorBurst, OUTAGE_ERRORS } from '../changes/change.ts';
import { isBrokenWork } from '../changes/id-changes.ts';
import { countRecords } from '../changes/logged-kinds.ts';
import { AFTERMATH_MS, SAME_MOMENT_MS, SETTLE_MS, TIMEOUT_MS } from '../read/time-scales.ts';

/** `high`: work kept failing, or a process died. `medium`: errors passed the test, or a node was missed. */
export type Harm = 'high' | 'medium' | 'low';

/** More of a usual error, or errors that passed no test, are an outage only from this count or on this many nodes. */
const UNDOUBTED = { errors: 100, nodes: 5 };

/** Whether a steady error is at least half as frequent as the work of its nodes. */
export function hitsMostWork(change: Change): boolean {
  return (isError(change) || change.requests !== undefined) && (change.share ?? 0) >= 0.5;
}

export function steadyHarm(changes: readonly Change[]): Harm {
  // A log of little but errors does not show how much succeeds.
  const isOutage = ({ severity, count, share = 0, startMs = 0, endMs = 0 }: Change): boolean =>
    isAtLeast(severity, 'error') &&
    share <= MIN_FACTOR &&
    count >= Math.max(OUTAGE_ERRORS, (endMs - startMs) / TIMEOUT_MS);
  if (changes.filter(hitsMostWork).some(isOutage)) return 'high';
  return changes.some(isError) ? 'medium' : 'low';
}

/** A slow request counts as harm if it takes this much longer, because a user notices that. */
const NOTICEABLE_MS = 500;

/** Rates the harm of bad requests, mainly by how many failed or were slow at their entry points. */
export function requestHarm(faults: readonly Change[], isOngoing: boolean): Harm {
  const problemOf = ({ problem }: RequestGroup): Problem => (problem === 'calls' ? 'slow' : problem);
  const felt = (problem: Problem): number =>
    sumBy(
      faults.flatMap(({ requests }) => (requests && problemOf(requests) === problem ? requests.reaches : [])),
      ({ suffered, tookMs, usualMs }) =>
        problem !== 'slow' || tookMs - usualMs >= NOTICEABLE_MS ? suffered : 0,
    );
  if (felt('failed') >= (isOngoing ? OUTAGE_ERRORS : UNDOUBTED.errors)) return 'high';
  if (isOngoing && felt('slow') >= UNDOUBTED.errors) return 'high';
  const isMany = faults.some(
    ({ count, requests }) => count >= (requests?.problem === 'slow' ? UNDOUBTED.errors : OUTAGE_ERRORS),
  );
  return felt('failed') + felt('slow') > 0 || isMany ? 'medium' : 'low';
}

/**
 * Rates the harm of an episode by its errors, node events and stopped work.
 * @param suspect the node that stopped logging just before others complained
 */
export function harmOf(changes: readonly Change[], suspect: Change | undefined, isOngoing: boolean): Harm {
  const hasDied = changes.some(({ event }) => event === 'exited');
  if (!hasDied && isOrderlyRestart(changes, suspect)) return 'low';
  const bursts = changes.filter(isBurst);
  if (countRecords(bursts.filter((one) => isLasting(one) && !liesInRestarts(one, changes))) >= OUTAGE_ERRORS)
    return 'high';
  if (hasDied) return isOngoing && changes.some(isError) ? 'high' : 'medium';
  const hasCeased = changes.some((one) => one.traffic?.count === 0 || (isBrokenWork(one) && one.isOngoing));
  return bursts.length > 0 || hasCeased || suspect !== undefined || changes.some(isFinal) ? 'medium' : 'low';
}

/** Whether errors passed the test, or are many although untested: the test counts errors at one moment as one event. */
function isBurst(change: Change): boolean {
  return (
    isErrorBurst(change) || (isError(change) && change.untested === 'rare' && change.count >= OUTAGE_ERRORS)
  );
}

function isLasting(burst: Change): boolean {
  const { severity, count, untested, change, templateId, nodes, isOngoing, startMs = 0, endMs = 0 } = burst;
  const isNewFailure = untested === undefined && (change === 'new' || templateId === undefined);
  const isClear = isNewFailure || count >= UNDOUBTED.errors || nodes.length >= UNDOUBTED.nodes;
  return isAtLeast(severity, 'error') && (isOngoing || (isClear && endMs - startMs >= TIMEOUT_MS));
}

/** Whether errors begin and end around orderly shutdowns from which the nodes came back. */
function liesInRestarts(
  { startMs: firstMs = 0, endMs: lastMs = 0 }: Change,
  changes: readonly Change[],
): boolean {
  return [firstMs, lastMs].every((ms) =>
    changes.some(
      ({ event, startMs = 0, endMs }) =>
        event === 'shutdown' && endMs !== undefined && contains({ startMs, endMs }, ms, SETTLE_MS),
    ),
  );
}

/** Whether a change is a fatal error, or an error with a stack trace that lasts to the end of the logs. */
function isFinal({ severity, isOngoing, sample }: Change): boolean {
  return severity === 'fatal' || (severity === 'error' && isOngoing === true && sample.trace !== undefined);
}

/** Whether changes show only an orderly restart: no error precedes the shutdown, and all errors soon end. */
function isOrderlyRestart(changes: readonly Change[], suspect: Change | undefined): boolean {
  if ((suspect ?? changes.find(({ event }) => event))?.event !== 'shutdown') return false;
  const shutdowns = changes.filter(({ event }) => event === 'shutdown');
  return changes.filter(isError).every((error) => {
    const { startMs: firstMs = 0, endMs: lastMs = 0, isOngoing, count } = error;
    // A time to the second may be up to a second early.
    const latestMs = firstMs + (firstMs % SAME_MOMENT_MS === 0 ? SAME_MOMENT_MS : 0);
    if (latestMs < (shutdowns[0]?.startMs ?? 0) || (isOngoing && count > 2)) return false;
    return (
      !isBurst(error) || shutdowns.some(({ startMs = 0, endMs = startMs }) => lastMs <= endMs + AFTERMATH_MS)
    );
  });
}

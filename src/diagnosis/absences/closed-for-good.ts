import type { Node } from '../../nodes/node-directory.ts';
import { type Case, isAfter, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { CLOSED, WAITED } from '../signal-groups.ts';
import { cutOffWords } from './absences.ts';

const AFTER_MS = 60_000;
const CLOCKS_MS = 500;
const LISTENS_MS = 1_500;
const STARTING_MS = 5_000;
const AT_LEAST = 2;

/**
 * Whether the system of a node closed its sockets behind its last record: others find them reset or refused, which a
 * lost link and a process that stands still do not bring about, and nobody reaches the node again. `servesSinceMs`: when
 * it began to listen; it was refused before that.
 */
export function isClosedForGood(input: Case, node: Node, lastMs: number, servesSinceMs: number): boolean {
  const fromMs = Math.max(lastMs - CLOCKS_MS, servesSinceMs);
  const told = observationsAbout(input, node).filter(
    ({ observer, timeMs }) => observer !== node && timeMs >= fromMs,
  );
  const lookups = told.filter(({ signal }) => signal === 'dns-failure');
  const reset = told.filter(
    (seen) =>
      CLOSED.includes(seen.signal) && seen.timeMs <= lastMs + AFTER_MS && !hasNoAddress(lookups, seen),
  );
  const closed =
    reset.length > 0 || cutOffWords(input, node, lastMs - AFTER_MS, lastMs).length > 0
      ? reset
      : lostAtOnce(told, lastMs);
  const [first] = closed;
  // Refusals that are over before its last record, or with its first, are of a process that was still starting.
  const upMs = Math.max(lastMs, (input.activity.get(node)?.firstMs ?? 0) + LISTENS_MS);
  if (first === undefined || closed.every(({ timeMs }) => timeMs < upMs)) return false;
  if (isOfStart(input, node, lastMs, closed)) return false;
  const refused = closed.filter(({ signal }) => signal === 'connection-refused').length;
  // Who waits for an answer afterwards had a connection.
  if (refused === 0 && told.some((seen) => seen.signal === 'read-unanswered' && isAfter(seen, first)))
    return false;
  if (refused < AT_LEAST && new Set(closed.map(({ observer }) => observer)).size < AT_LEAST) return false;
  return !observationsAbout(input, node).some(
    (seen) =>
      (seen.signal === 'peer-reachable' || seen.signal === 'connection-established') && isAfter(seen, first),
  );
}

/** Whether the log ends with the words of a start, and the refusals with them: one that had died would be refused again. */
function isOfStart(input: Case, observer: Node, lastMs: number, closed: readonly Observation[]): boolean {
  return (
    observationsOf(input, ['process-started'], { observer, fromMs: lastMs - STARTING_MS }).length > 0 &&
    closed.every(({ signal, timeMs }) => signal === 'connection-refused' && timeMs <= lastMs + CLOCKS_MS)
  );
}

/** Whether a witness could not even look up the node's name by then: it knows nothing of its sockets. */
function hasNoAddress(lookups: readonly Observation[], { observer, timeMs }: Observation): boolean {
  return lookups.some((failed) => failed.observer === observer && failed.timeMs <= timeMs);
}

/** What others say of losing a node within a moment of its last record: no timeout is so quick. */
function lostAtOnce(told: readonly Observation[], lastMs: number): Observation[] {
  if (told.some(({ signal }) => signal === 'no-route' || WAITED.includes(signal))) return [];
  return told.filter(
    ({ signal, timeMs }) => signal === 'peer-unreachable' && timeMs > lastMs && timeMs <= lastMs + CLOCKS_MS,
  );
}

import type { Node } from '../../nodes/node-directory.ts';
import {
  type Case,
  type Observation,
  observationsAbout,
  observationsOf,
  placeOf,
  placesOf,
} from '../case.ts';
import type { Span } from '../span.ts';
import { MISSING } from './long-silences.ts';

/** Connections that an operator has ended, and idle ones that a server has. */
const NO_LOSS = new Set(['planned-maintenance', 'connection-probe']);
/** One that wakes may answer so long before it writes. */
const ANSWERS_BEFORE_MS = 10_000;

/** What others say of missing a node in its silence. What they have taken back well before its end is of another trouble. */
export function missedIn(input: Case, node: Node, { fromMs, toMs }: Span): Observation[] {
  // Who is missed only in the very second in which it speaks again, as some clocks tell, was not missed in its silence.
  const endMs = toMs % 1_000 === 0 ? toMs - 1 : toMs;
  const told = observationsAbout(input, node).filter(
    ({ observer, timeMs }) => observer !== node && timeMs >= fromMs && timeMs <= endMs,
  );
  const planned = placesOf(told.filter(({ signal }) => NO_LOSS.has(signal)));
  const reached = told.filter(
    ({ signal, timeMs }) => signal === 'peer-reachable' && timeMs < toMs - ANSWERS_BEFORE_MS,
  );
  const isTakenBack = (seen: Observation): boolean =>
    reached.some(({ observer, timeMs }) => observer === seen.observer && timeMs > seen.timeMs);
  return told.filter(
    (seen) =>
      MISSING.has(seen.signal) &&
      !planned.has(placeOf(seen)) &&
      !isTakenBack(seen) &&
      !isOnWaking(input, seen),
  );
}

const WAKING_MS = 1_000;

/** Who says that it has just stood still itself has heard nobody, and misses all. */
function isOnWaking(input: Case, { observer, timeMs }: Observation): boolean {
  const then = { observer, fromMs: timeMs - WAKING_MS, toMs: timeMs + WAKING_MS };
  return observationsOf(input, ['pause-noted'], then).length > 0;
}

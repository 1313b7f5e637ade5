import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf } from '../case.ts';

// Lines that a log began with and that come again before a banner: the beginning of that start, or mere talk.

/** A start takes no longer from its first line to its banner. */
export const CHATTER_MS = 20_000;

/**
 * Whether a line may be of the start that a later one tells of: shortly before it, with no goodbye between, and not
 * written before others began to miss the node.
 */
export function leadsUpTo(
  own: readonly Observation[],
  seen: Observation,
  start: Observation,
  complaints: readonly Observation[],
): boolean {
  const between = { fromMs: seen.timeMs + 1, toMs: start.timeMs };
  const missed = complaints.find(({ timeMs }) => timeMs >= (seen.previous?.timeMs ?? 0));
  return (
    start.timeMs - seen.timeMs < CHATTER_MS &&
    observationsOf({ observations: own }, ['process-stopping'], between).length === 0 &&
    !(missed && missed.timeMs > seen.timeMs + NOTICED_MS && missed.timeMs < start.timeMs)
  );
}

/** A short absence is noticed only so much later. */
const NOTICED_MS = 3_000;

/** Whether another program of the node said goodbye between two lines: the first is talk of its supervisor, and no part of its start. */
export function otherStopped(own: readonly Observation[], talk: Observation, seen: Observation): boolean {
  const between = { fromMs: talk.timeMs + 1, toMs: seen.timeMs - 1 };
  return (
    talk.signal === FIRST_LINES_AGAIN &&
    observationsOf({ observations: own }, ['process-stopping'], between).some(
      ({ file }) => file !== talk.file,
    )
  );
}

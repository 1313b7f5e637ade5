import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { takenToMean } from './taken-to-mean.ts';

const TIMED_OUT = 'connection-timeout';
const AT_ONCE_MS = 500;

/**
 * A node that gives up a connection without a word of whose it is, just when one other gives that node up, means this one:
 * both ends of a cut link wait equally long.
 */
export function nameOtherEnd(input: Case): Case {
  const named = (seen: Observation): Observation => {
    if (seen.signal !== TIMED_OUT || seen.subjects.length > 0 || seen.untimed) return seen;
    const moment = { fromMs: seen.timeMs - AT_ONCE_MS, toMs: seen.timeMs + AT_ONCE_MS };
    const told = observationsOf(input, [TIMED_OUT], moment).filter(({ subjects }) =>
      subjects.includes(seen.observer),
    );
    const [other, ...more] = distinct(told.map(({ observer }) => observer));
    // A caller that gives up a service tells nothing of whom that service waits for.
    if (other?.cluster !== seen.observer.cluster || more.length > 0) return seen;
    return takenToMean(seen, other);
  };
  return { ...input, observations: input.observations.map(named) };
}

import { type Case, type Observation, observationsOf } from '../case.ts';
import { takenToMean } from './taken-to-mean.ts';

/** A refused call for votes was made just before; clocks of two nodes differ by a little. */
const JUST_BEFORE_MS = 1_000;

/**
 * Refused votes of which the record does not say whose: those of the only member of the same software that was calling
 * for votes just then.
 */
export function nameCandidates(input: Case): Case {
  const unnamed = observationsOf(input, ['vote-refused']).some(({ subjects }) => subjects.length === 0);
  const calls = unnamed ? observationsOf(input, ['election-started']) : [];
  if (calls.length === 0) return input;
  const name = (seen: Observation): Observation => {
    if (seen.signal !== 'vote-refused' || seen.subjects.length > 0) return seen;
    const near = calls.filter(
      ({ observer, timeMs }) =>
        observer.cluster === seen.observer.cluster && Math.abs(timeMs - seen.timeMs) <= JUST_BEFORE_MS,
    );
    const [candidate, ...others] = new Set(near.map(({ observer }) => observer));
    if (candidate === undefined || candidate === seen.observer || others.length > 0) return seen;
    return takenToMean(seen, candidate);
  };
  return { ...input, observations: input.observations.map(name) };
}

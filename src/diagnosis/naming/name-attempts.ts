import { groupBy } from '../../statistics/group-by.ts';
import { type Case, isAfter, type Observation, observationsOf } from '../case.ts';

/** What comes of an attempt to connect that fails. */
const FAILED = ['connection-refused', 'connection-timeout', 'no-route'];
/** An attempt is given up so long after it began. */
const TRIES_FOR_MS = 15_000;

/**
 * Connections that fail without a name: the one that the same node had just begun (`Connecting to kv-2:2181`, then
 * `Connection refused`), in the record before or where it tries no other about that time.
 */
export function nameAttempts(input: Case): Case {
  const attempts = observationsOf(input, ['connection-attempt']).filter(
    ({ subjects }) => subjects.length === 1,
  );
  if (attempts.length === 0) return input;
  const byObserver = groupBy(attempts, ({ observer }) => observer);
  const name = (seen: Observation): Observation => {
    if (seen.subjects.length > 0 || !FAILED.includes(seen.signal)) return seen;
    const near = (byObserver.get(seen.observer) ?? []).filter(
      (attempt) => isAfter(seen, attempt) && seen.timeMs - attempt.timeMs <= TRIES_FOR_MS,
    );
    const last = near.at(-1);
    const isNext = last?.file === seen.file && seen.position - last.position === 1;
    const [called, ...others] = new Set((isNext ? [last] : near).flatMap(({ subjects }) => subjects));
    if (called === undefined || others.length > 0) return seen;
    return { ...seen, subjects: [called], named: [seen.observer, called] };
  };
  return { ...input, observations: input.observations.map(name) };
}

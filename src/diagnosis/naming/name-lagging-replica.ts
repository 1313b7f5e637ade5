import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, placeOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';

/** What a source says of a replica as well as a replica of itself: without a name it is taken for the stream's own. */
const OF_COPIES = new Set(['replication-lag', 'replication-broken']);

/** A record that tells of trouble with a copy means the one other node that another of its phrases names. */
export function nameLaggingReplica(input: Case): Case {
  const naming = groupBy(
    input.observations.filter(({ subjects, tone }) => subjects.length > 0 && tone === 'bad'),
    placeOf,
  );
  const name = (seen: Observation): Observation => {
    if (seen.subjects.length > 0 || !OF_COPIES.has(seen.signal)) return seen;
    const subjects = distinct(naming.get(placeOf(seen))?.flatMap((other) => other.subjects) ?? []);
    return subjects.length === 1 ? { ...seen, subjects, named: distinct(seen.named, subjects) } : seen;
  };
  return { ...input, observations: input.observations.map(name) };
}

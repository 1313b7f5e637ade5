import { type Case, type Observation, observationsOf } from '../case.ts';

/**
 * Good news of "the primary" means its successor, where the old one has written nothing since a fellow took over and the
 * record does not name it: a replica need not say whom it follows now.
 */
export function nameSuccessor(input: Case): Case {
  const promotions = observationsOf(input, ['role-primary']).filter(({ subjects }) => subjects.length === 0);
  if (promotions.length === 0) return input;
  const name = (seen: Observation): Observation => {
    const [old, ...more] = seen.subjects;
    if (seen.tone !== 'good' || old === undefined || more.length > 0) return seen;
    const lastMs = input.activity.get(old)?.lastMs ?? Number.POSITIVE_INFINITY;
    if (lastMs >= seen.timeMs) return seen;
    const heir = promotions.findLast(
      ({ observer, timeMs }) => timeMs > lastMs && timeMs <= seen.timeMs && observer.cluster === old.cluster,
    )?.observer;
    if (heir === undefined || input.directory.mentionedIn(seen.text, seen.observer).includes(old))
      return seen;
    return { ...seen, subjects: heir === seen.observer ? [] : [heir], named: [heir] };
  };
  return { ...input, observations: input.observations.map(name) };
}

import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';
import { neededIn } from '../excerpt.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { countOf, episodesOf } from '../stated-fault.ts';
import { duration } from '../wording.ts';

/** A deployment of many members, one after the other, costs its group some rebalances; a loop goes on and on. */
const AT_LEAST = 20;
const CALM_MS = 60_000;

/** A group of consumers or workers that is rebalanced again and again, and so does little else. */
export function restlessGroup(model: ClusterModel): Hypothesis[] {
  const groups = groupBy(
    observationsOf(model.input, ['group-rebalanced']),
    ({ observer, attrs }) => `${observer.name} ${attrs.word ?? ''}`,
  );
  const needed = neededIn(model.input, AT_LEAST);
  return [...groups.values()]
    .flatMap((group) => episodesOf(group, CALM_MS))
    .filter((episode) => countOf(episode) >= needed)
    .flatMap((episode) => loopOf(model, episode) ?? []);
}

function loopOf(model: ClusterModel, episode: readonly Observation[]): Hypothesis | undefined {
  const first = episode[0];
  const last = episode.at(-1);
  if (!first || !last) return undefined;
  const count = countOf(episode);
  const group = first.attrs.word === undefined ? 'a group' : `group ${first.attrs.word}`;
  return {
    pattern: 'membership-flapping',
    culprits: [first.observer],
    nodes: [first.observer],
    startMs: first.timeMs,
    endMs: last.timeMs < model.input.endMs - CALM_MS ? last.timeMs : undefined,
    title: `${group} was rebalanced ${count} times in ${duration(last.timeMs - first.timeMs)}`,
    summary: `${first.observer.name} reports that members of ${group} repeatedly joined or left; none of them works during a rebalance.`,
    proofs: [...episode.slice(0, 5), last].map((seen) => proofOf(seen, 4)),
    support: count,
    strength: Math.min(0.85, 0.5 + 0.07 * Math.log2(1 + count)),
  };
}

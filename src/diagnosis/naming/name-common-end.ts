import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { episodesOf } from '../stated-fault.ts';
import { takenToMean } from './taken-to-mean.ts';

const TOGETHER_MS = 1_000;
const OTHERS = 3;

/**
 * Connections that time out at one moment, of which no record says with whom: each has two ends, and both tell of it.
 * Where one node loses as many as all others together, and each of these one, it is the other end of them all.
 */
export function nameCommonEnd(input: Case): Case {
  const nameless = observationsOf(input, ['connection-timeout']).filter(
    ({ subjects }) => subjects.length === 0,
  );
  const ends = new Map<Observation, Node>();
  for (const group of episodesOf(nameless, TOGETHER_MS)) {
    const end = commonEnd(group);
    if (end) for (const seen of group) if (seen.observer !== end) ends.set(seen, end);
  }
  if (ends.size === 0) return input;
  return { ...input, observations: input.observations.map((seen) => takenToMean(seen, ends.get(seen))) };
}

function commonEnd(group: readonly Observation[]): Node | undefined {
  const lost = new Map<Node, number>();
  for (const { observer, templateId } of group) {
    const same = group.filter((seen) => seen.observer === observer && seen.templateId === templateId);
    lost.set(observer, Math.max(lost.get(observer) ?? 0, same.length));
  }
  const others = [...lost.values()].filter((times) => times === 1).length;
  const [end, ...more] = [...lost].filter(([, times]) => times > 1);
  return others >= OTHERS && end?.[1] === others && more.length === 0 ? end[0] : undefined;
}

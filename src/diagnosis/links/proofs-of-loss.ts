import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Proof, proofOf } from '../hypothesis.ts';
import type { Edge } from './reachability.ts';

/** Each node's first word of each that it lost. The first of either side weighs most: the two are what shows a cut. */
export function proofsOfLoss(edges: readonly Edge[], cut: readonly Node[]): Proof[] {
  const [opening] = edges;
  const isOpposite = ({ observer }: Edge): boolean =>
    opening !== undefined &&
    (cut.includes(opening.subject) ? cut.includes(observer) : !cut.includes(observer)) &&
    observer !== opening.observer;
  const answer = edges.find(isOpposite);
  const pairs = groupBy(edges, ({ observer, subject }) => `${observer.name} ${subject.name}`);
  return [...pairs.values()].flatMap(([edge]) =>
    edge ? proofOf(edge.seen, edge === opening ? 5.2 : edge === answer ? 4.6 : 3) : [],
  );
}

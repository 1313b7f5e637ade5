import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, isReported, type Observation, observationsBy } from '../case.ts';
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

/** Who wakes is missed a little longer: what it writes in the rest of a loss does not show that it ran. */
export const SURELY_AWAY = 0.75;

/** A line that one of those who are missed wrote meanwhile, where none of them tells of the loss itself. */
export function proofOfRunning(input: Case, edges: readonly Edge[], cut: readonly Node[]): Proof[] {
  if (edges.some(({ observer }) => cut.includes(observer))) return [];
  const [fromMs, toMs] = [edges[0]?.timeMs ?? 0, edges.at(-1)?.timeMs ?? 0];
  const seen = cut
    .flatMap((node) => observationsBy(input, node))
    .findLast(
      (one) =>
        !one.untimed &&
        !isReported(one) &&
        one.timeMs > fromMs &&
        one.timeMs < fromMs + (toMs - fromMs) * SURELY_AWAY,
    );
  return seen ? [{ ...proofOf(seen, 4.5), note: 'still running' }] : [];
}

/** What is said so soon after a return is of the loss before it. */
const AT_ONCE_MS = 1_000;

/** One return after which the same node tells of the loss again, and that loss. */
export function proofsOfFlap(edges: readonly Edge[], recovered: readonly Observation[]): Proof[] {
  for (const back of recovered) {
    const own = edges.filter(
      ({ observer, subject }) => observer === back.observer && (back.subjects[0] ?? subject) === subject,
    );
    const again = own.find(({ timeMs }) => timeMs > back.timeMs + AT_ONCE_MS);
    if (again === undefined || (own[0]?.timeMs ?? 0) > back.timeMs - AT_ONCE_MS) continue;
    return [
      { ...proofOf(back, 5.1), note: 'reachable again' },
      { ...proofOf(again.seen, 6), note: 'unreachable again' },
    ];
  }
  return [];
}

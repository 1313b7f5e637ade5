import type { Node } from '../../nodes/node-directory.ts';
import { factsOf, observationsOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { clock, duration } from '../wording.ts';

/** What is shared in a moment is copied: one member takes over another's data. */
const LASTING_MS = 5_000;
/** Whoever takes a task up later than that does it again, not as well. */
const TOGETHER_MS = 10_000;

/** Workers of one kind that had each task alone, and for a time both have it. */
export function doubleClaims({ input, isExcused }: ClusterModel): Hypothesis[] {
  const facts = factsOf(input, 'shared-id').flatMap((fact) => {
    const other = input.nodes.find(({ name }) => name === fact.other);
    if (other === undefined || fact.endMs - fact.startMs < LASTING_MS || fact.apartMs > TOGETHER_MS)
      return [];
    const pair = [fact.node, other];
    // Replicas are meant to do what their primary does.
    const isMeant = (node: Node): boolean =>
      isExcused(node, fact.startMs) ||
      observationsOf(input, ['role-replica', 'role-primary']).some(
        (seen) => seen.observer.family === node.family,
      );
    return pair.some(isMeant) ? [] : [{ fact, pair }];
  });
  return facts.map(({ fact, pair }) => {
    const together = facts.filter(
      (each) => each.fact.startMs <= fact.endMs && each.fact.endMs >= fact.startMs,
    );
    const workers = distinct(...together.map((each) => each.pair));
    return {
      ...factBase(fact, Math.min(0.8, 0.6 + 0.01 * fact.ids)),
      pattern: 'task-double-claim',
      culprits: workers,
      nodes: workers,
      title: `${listNames(workers)} did the same tasks`,
      summary: `From ${clock(fact.startMs)} to ${clock(fact.endMs)} ${listNames(pair)} both logged ${fact.ids} values of ${fact.field || 'an id'}, usually ${duration(fact.apartMs)} apart; before, each came at one of them alone.`,
      proofs: fact.sightings.map((sighting, i) => ({
        ...sighting,
        node: pair[i % 2] ?? fact.node,
        weight: 4,
      })),
      support: fact.ids * 2,
    };
  });
}

import { type Case, factsOf, type NodeFact } from '../case.ts';
import { overlap } from '../hypothesis.ts';

/** Whether messages come late to the node of a fact in its time, and to none of its fellows: else their common queue is long. */
export function isLateAlone(input: Case, fact: NodeFact): boolean {
  const late = factsOf(input, 'late-transfer').filter(
    (each) => each.node.cluster === fact.node.cluster && overlap(each, fact, 0),
  );
  return late.length > 0 && late.every(({ node }) => node === fact.node);
}

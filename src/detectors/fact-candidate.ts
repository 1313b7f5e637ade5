import type { NodeFact } from '../evidence/evidence.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import { type Candidate, citeFact, WEIGHT } from './detector.ts';

/** Labels for the two lines of a pair. The later one is followed by a reference to the earlier line. */
export type PairNotes = readonly [earlier: string, later: string];

/** What a candidate takes from a structural fact. The culprit is the node whose log shows the fact. */
export function fromFact(
  fact: NodeFact,
  notes?: PairNotes,
): Pick<Candidate, 'culprits' | 'affected' | 'interval' | 'evidence' | 'pairs'> {
  return {
    culprits: [fact.node],
    affected: [],
    interval: { startMs: fact.startMs, endMs: fact.endMs },
    evidence: citeFact(fact, WEIGHT.key),
    pairs: notes && labeledPairs(fact, notes),
  };
}

/** The pairs of a fact. The later line refers to the earlier one, which a short answer may leave out. */
export function labeledPairs(
  { contrasts = [] }: NodeFact,
  notes: PairNotes,
): NonNullable<Candidate['pairs']> {
  return contrasts.map(([earlier, later]) => {
    const where = earlier.file === later.file ? '' : ` of ${earlier.stream}`;
    return [
      { ...earlier, note: notes[0] },
      { ...later, note: `${notes[1]} line ${earlier.line}${where}` },
    ];
  });
}

/** The nodes with some names. Facts refer to other nodes by name. */
export function nodesNamed({ nodes }: ClusterTimeline, names: readonly (string | undefined)[]): Node[] {
  const wanted = new Set(names);
  return nodes.filter(({ name }) => wanted.has(name));
}

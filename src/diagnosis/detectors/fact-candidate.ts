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
  { contrasts = [] }: Pick<NodeFact, 'contrasts'>,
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

const MAX_LISTED_IDS = 3;
/** Titles and summaries must not contain free text from a log. */
const PLAIN_ID = /^[\w:./@-]{1,64}$/;

/** `job-1, job-2, job-3 and 4 more`. Empty if none of the ids is a single token. */
export function listIds(ids: readonly string[]): string {
  const all = [...new Set(ids)];
  const listed = all.filter((id) => PLAIN_ID.test(id)).slice(0, MAX_LISTED_IDS);
  const more = all.length - listed.length;
  return listed.join(', ') + (more > 0 && listed.length > 0 ? ` and ${more} more` : '');
}

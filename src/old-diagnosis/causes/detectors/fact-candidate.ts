import { overlap, type Period } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import { type Change, isErrorBurst } from '../../changes/change.ts';
import type { StreamExcerpt } from '../../read/excerpt.ts';
import type { ClusterTimeline, NodeFact } from '../timeline/timeline.ts';
import { type Candidate, citeFact, citeLine, type EvidenceLine, type Pair, WEIGHT } from './detector.ts';
import type { Note, PairKind } from './note.ts';

/** What a candidate takes from a structural fact. The culprit is the node whose log shows the fact. */
export function fromFact(
  fact: NodeFact,
  kind?: PairKind,
): Pick<Candidate, 'culprits' | 'affected' | 'interval' | 'evidence' | 'pairs'> {
  return {
    culprits: [fact.node],
    affected: [],
    interval: { startMs: fact.startMs, endMs: fact.endMs },
    evidence: citeFact(fact, WEIGHT.key),
    pairs: kind && pairsOf(fact, kind),
  };
}

/** The pairs of lines that show a fact. */
export function pairsOf({ contrasts = [] }: Pick<NodeFact, 'contrasts'>, kind: PairKind): Pair[] {
  return contrasts.map((lines) => ({ kind, lines }));
}

/** The nodes with the given names. Facts refer to other nodes by name. */
export function nodesNamed({ nodes }: ClusterTimeline, names: readonly (string | undefined)[]): Node[] {
  const wanted = new Set(names);
  return nodes.filter(({ name }) => wanted.has(name));
}

/** The new errors of a node that begin or go on in a period. */
export function errorsDuring({ changes }: ClusterTimeline, { name }: Node, period: Period): Change[] {
  return changes.filter(
    (one) =>
      isErrorBurst(one) &&
      one.nodes.includes(name) &&
      overlap({ startMs: one.startMs ?? Infinity, endMs: one.endMs }, period),
  );
}

/** The line of a change as evidence. */
export function citeChange(
  timeline: ClusterTimeline,
  { nodes, sample }: Change,
  weight: number,
): EvidenceLine[] {
  return citeStreamLine(timeline, { ...sample.quote, stream: nodes[0] ?? '' }, weight);
}

/** A line as evidence of the node that its `stream` names; none if that node is unknown. */
export function citeStreamLine(
  timeline: ClusterTimeline,
  { stream, ...line }: StreamExcerpt,
  weight: number,
  note?: Note,
): EvidenceLine[] {
  return nodesNamed(timeline, [stream]).flatMap((node) => citeLine(line, node, weight, note));
}

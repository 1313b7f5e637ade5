import { type FactOf, factsOf, type NodeFact } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';
import type { PairKind } from '../facts/note.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import { type Candidate, citeFact, type Pair, WEIGHT } from './detector.ts';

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

/** The sequence numbers and the versions that arrived out of order. */
export function reorderings(timeline: ClusterTimeline): FactOf<'out-of-order'>[] {
  return [timeline, timeline.coordination()].flatMap((source) => factsOf(source, 'out-of-order'));
}

/** The nodes with some names. Facts refer to other nodes by name. */
export function nodesNamed({ nodes }: ClusterTimeline, names: readonly (string | undefined)[]): Node[] {
  const wanted = new Set(names);
  return nodes.filter(({ name }) => wanted.has(name));
}

/** A sample of the errors that a node logged at the time of a fact, in time order. */
export function errorsDuring(
  { observations }: ClusterTimeline,
  observer: Node,
  { startMs, endMs }: Pick<NodeFact, 'startMs' | 'endMs'>,
): Observation[] {
  return observations
    .find('any', { observer, fromMs: startMs, toMs: endMs, keywords: true })
    .filter(({ level }) => level === 'error');
}

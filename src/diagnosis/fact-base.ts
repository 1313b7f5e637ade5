import type { NodeFact } from './case.ts';
import type { Hypothesis } from './hypothesis.ts';
import { notedContrasts } from './noted-contrasts.ts';

/** What a hypothesis takes over from a structural fact. */
export function factBase(
  fact: NodeFact,
  strength: number,
): Omit<Hypothesis, 'pattern' | 'title' | 'summary'> {
  return {
    culprits: [fact.node],
    nodes: [fact.node],
    startMs: fact.startMs,
    endMs: fact.endMs,
    proofs: fact.excerpts.map((excerpt) => ({ ...excerpt, node: fact.node, weight: 4 })),
    contrasts: notedContrasts(fact),
    support: fact.excerpts.length,
    strength,
  };
}

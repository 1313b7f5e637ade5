import { type ClusterEvidence, factsOf } from '../evidence/evidence.ts';
import type { Node } from '../topology/node.ts';
import type { NodeSummary } from './finding.ts';
import { iso } from './iso.ts';

const LEAST_MS = 5_000;
const SURPRISING = 1;
const AT_ONCE_MS = 1_000;
/** A histogram may place a record a little before its time. */
const SLACK_MS = 50;

/** The longest time in which a node wrote nothing against its habit, and how it went on: no line of a log shows that. */
export function silenceOf(input: ClusterEvidence, node: Node): NodeSummary['silence'] {
  const [longest, ...others] = factsOf(input, 'silence')
    .filter(
      (fact) => fact.node === node && fact.gapMs >= LEAST_MS && fact.surprise >= SURPRISING && fact.after,
    )
    .sort((a, b) => b.gapMs - a.gapMs);
  if (longest === undefined) return undefined;
  const { startMs, endMs, expected } = longest;
  return {
    start: iso(startMs),
    end: iso(endMs),
    lines_expected: Math.round(expected),
    lines_in_next_second: input.activity.get(node)?.count(endMs - SLACK_MS, endMs + AT_ONCE_MS) ?? 0,
    ...(others.length > 0 && { others: others.length }),
  };
}

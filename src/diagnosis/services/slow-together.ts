import type { LatencyShiftFact } from '../../facts/fact.ts';
import { familyOf } from '../../nodes/family-of.ts';
import type { Case, NodeFact } from '../case.ts';
import { dependenciesOf } from '../dependencies.ts';
import { distinct, type Hypothesis, listNames } from '../hypothesis.ts';

/** Each instance comes upon it with its next requests. */
const SAME_TIME_MS = 10_000;
/** One that is more than so many times as slow as another has a trouble of its own. */
const ALIKE = 2;

/**
 * A slowness that was laid at one instance of a service, laid at all where each became as slow in the same work at the same
 * time, and none waits for another: which of them was a moment earlier is chance.
 */
export function slowTogether(
  input: Case,
  slow: Hypothesis,
  first: NodeFact & LatencyShiftFact,
  group: readonly (NodeFact & LatencyShiftFact)[],
): Hypothesis {
  const { node, templateId, startMs, shiftedMs } = first;
  if (node.kind !== undefined || slow.culprits.some((culprit) => culprit !== node)) return slow;
  const alike = group.filter(
    (fact) =>
      fact.templateId === templateId &&
      fact.node.cluster === node.cluster &&
      // Services that merely log alike may call each other.
      familyOf(fact.node.name) === familyOf(node.name) &&
      Math.abs(fact.startMs - startMs) <= SAME_TIME_MS &&
      Math.max(fact.shiftedMs / shiftedMs, shiftedMs / fact.shiftedMs) <= ALIKE,
  );
  const culprits = distinct(
    [node],
    alike.map((fact) => fact.node),
  );
  const { dependsOn } = dependenciesOf(input);
  const isOfAll = input.nodes.every((other) => other.cluster !== node.cluster || culprits.includes(other));
  if (
    culprits.length < 2 ||
    !isOfAll ||
    culprits.some((one) => culprits.some((other) => dependsOn(one, other)))
  )
    return slow;
  const who = listNames(culprits);
  const move = `find what ${who} all wait for from <time> on (a database, a cache, another service), and add its log`;
  return {
    ...slow,
    culprits,
    title: `${who} became slow together`,
    summary: `${slow.summary} All instances were affected, which points to something they share.`,
    firstMove: { lasting: move, over: move },
  };
}

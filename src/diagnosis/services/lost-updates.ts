import type { SameBeforeFact } from '../../facts/fact.ts';
import { isIdName } from '../../facts/field-role.ts';
import { counted } from '../../logs/plural.ts';
import { factsOf, type NodeFact } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';

/** Updates that start from a value which another has changed meanwhile. */
export function lostUpdates(model: ClusterModel): Hypothesis[] {
  return factsOf(model.input, 'same-before')
    .filter(
      (fact) =>
        fact.clashes >= 2 &&
        !beganAnew(model, fact) &&
        !isToldTwice(model, fact) &&
        !isRolledBack(model, fact),
    )
    .map((fact) => {
      const base = factBase(fact, Math.min(0.94, 0.8 + 0.02 * fact.clashes));
      const proofs = base.proofs.map((proof, i) => ({
        ...proof,
        node: model.input.nodes.find(({ name }) => name === fact.writers?.[i]) ?? fact.node,
      }));
      const nodes = distinct(proofs.map(({ node }) => node));
      return {
        ...base,
        proofs,
        nodes,
        culprits: nodes,
        pattern: 'lost-update',
        title: `updates on ${listNames(nodes)} overwrite each other`,
        summary: `In ${counted(fact.clashes, 'case')}, two updates${fact.keyField ? ` of one ${fact.keyField}` : ''} started from the same value${fact.beforeField && ` ("${fact.beforeField}")`}, so one of the two was lost.`,
        support: fact.clashes,
        // Load and delays only bring to light that nothing guards the update.
        standsAlone: true,
      };
    });
}

/** Whether about as many of its requests failed meanwhile: what these logged as done was undone, and the next began from the same value. */
function isRolledBack({ input }: ClusterModel, fact: NodeFact & SameBeforeFact): boolean {
  return factsOf(input, 'bad-requests').some(
    (bad) =>
      bad.node === fact.node &&
      bad.trouble === 'error' &&
      overlap(bad, fact, 0) &&
      bad.count >= fact.clashes / 2,
  );
}

/** Whether the same version comes again because its message does. */
function isToldTwice(
  { input }: ClusterModel,
  { node, templateId, beforeField, afterField, clashes }: NodeFact & SameBeforeFact,
): boolean {
  return (
    beforeField === afterField &&
    factsOf(input, 'duplicate').some(
      (fact) =>
        fact.node === node && fact.templateId === templateId && isIdName(fact.field) && fact.extra >= clashes,
    )
  );
}

/**
 * Whether each clash has one update before a restart and one after it: what a process keeps in memory begins anew with
 * the next one.
 */
function beganAnew({ lives }: ClusterModel, { node, excerpts }: NodeFact): boolean {
  const times = excerpts.flatMap(({ timeMs }) => timeMs ?? []).sort((a, b) => a - b);
  const before = times[times.length / 2 - 1];
  const after = times[times.length / 2];
  if (before === undefined || after === undefined) return false;
  return (lives.get(node) ?? []).slice(1).some(({ startMs }) => startMs > before && startMs <= after);
}

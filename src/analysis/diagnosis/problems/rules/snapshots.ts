/**
 * The rule for state snapshots: broken objects, such as Kubernetes pods, and hangs in thread dumps. These
 * facts already have a catalog pattern and a certainty. The rule adds the harm, the confidence and the
 * component at fault, for `judge.ts`.
 */

import { distinct } from '#common/collections';
import { quoteEvidence } from '#common/safety/quote-line';
import type { ObjectProblem } from '../../../objects/problem.ts';
import { suspectName } from '../../../objects/problem-names.ts';
import type { FactOf, Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import type { Problem } from '../problem.ts';
import { CONFIDENCE, problemOf } from '../problem.ts';

/**
 * The harm, by certainty. A stated hang gets the full harm, since a deadlock lies deeper than the probes that
 * fail because of it. A likely hang gets the least, since a queue of threads may have its cause elsewhere.
 */
const HARM = { object: { stated: 1, likely: 0.8 }, hang: { stated: 1, likely: 0.7 } };

/** An object whose trouble follows from another object is not a problem of its own. */
export function snapshotProblems(observed: Observed): Problem[] {
  const roots = factsOf(observed, 'object').filter(({ problem }) => !problem.cause);
  const servicesOf = ({ culprits }: ObjectProblem): string[] =>
    culprits.map((name) => observed.run.loaded.inputs.map.serviceOf(name));
  return [
    ...factsOf(observed, 'hang').map((fact) =>
      ofProblem(fact, false, { name: fact.process.name, suffering: [] }),
    ),
    ...roots.map((fact, deeper) => {
      const services = servicesOf(fact.problem);
      const suffering = distinct(fact.effects.flatMap(servicesOf)).filter((name) => !services.includes(name));
      return { ...ofProblem(fact, fact.isCited, { name: suspectName(fact.problem), suffering }), deeper };
    }),
  ];
}

/** @param isCited whether a complaint at the end of the logs names the object */
function ofProblem(
  fact: FactOf<'object' | 'hang'>,
  isCited: boolean,
  component: Problem['component'],
): Problem {
  const { pattern, certainty, evidence, endMs } = fact.problem;
  const isFirm = certainty === 'stated' || certainty === 'likely';
  // The snapshot is one source. The second source is the platform's stated reason, or an error that names the
  // object.
  const isAgreed = certainty === 'stated' || isCited;
  return problemOf(fact, {
    pattern,
    harm: isFirm ? HARM[fact.type][isAgreed ? 'stated' : 'likely'] : 0,
    severity: isFirm ? 'high' : 'low',
    confidence: CONFIDENCE[isFirm ? (isAgreed ? 'agreed' : 'stated') : 'lead'],
    culprits: fact.nodes,
    isLasting: endMs === undefined,
    evidence: evidence.map(({ file, line, text }) => ({ file, line, text: quoteEvidence(text) })),
    role: isFirm || isCited ? undefined : 'risk',
    component,
  });
}

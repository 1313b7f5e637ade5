/** The problems of objects and dumps, which come with their pattern. */

import { distinct } from '#common/collections';
import { quoteEvidence } from '#common/safety/quote-line';
import type { ObjectProblem } from '../../../objects/problem.ts';
import { suspectName } from '../../../objects/problem-names.ts';
import type { FactOf, Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import type { Problem } from '../problem.ts';
import { CONFIDENCE, problemOf } from '../problem.ts';

/** By certainty. A deadlock is deeper than the probes that fail because of it, and a queue may have its cause elsewhere. */
const HARM = { object: { stated: 1, likely: 0.8 }, hang: { stated: 1, likely: 0.7 } };

/** An object that a deeper one explains is no problem of its own. */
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

/** @param isCited whether a complaint at the end of the logs names it */
function ofProblem(
  fact: FactOf<'object' | 'hang'>,
  isCited: boolean,
  component: Problem['component'],
): Problem {
  const { pattern, certainty, evidence, endMs } = fact.problem;
  const isFirm = certainty === 'stated' || certainty === 'likely';
  // The state is one source. The platform's reason is another, and so is an error that names the object.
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

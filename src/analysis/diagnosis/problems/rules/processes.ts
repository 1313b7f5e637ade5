/**
 * Two rules for `judge.ts`. `serviceExits` makes a crash of each service that the recorder saw end with an
 * error. `agentProblems` makes a problem of each failure that the traces of an AI agent show.
 */

import type { AgentProblem } from '../../../traces/survey-agents.ts';
import type { Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import type { Problem } from '../problem.ts';
import { problemOf } from '../problem.ts';

/** Higher than the harm of any outage that is only inferred from logs, which is at most 0.9. */
const EXIT_HARM = 0.95;
/** The harm by type of problem. A call that is still pending has no entry, since the run may not be over. */
const AGENT_HARM: Partial<Record<AgentProblem['type'], number>> = {
  failed: 0.7,
  repeated: 0.6,
  'no-result': 0.5,
  'failing-tool': 0.3,
};

export function serviceExits(observed: Observed): Problem[] {
  return factsOf(observed, 'service-exit').map((fact) =>
    problemOf(fact, {
      pattern: 'node-crash',
      harm: EXIT_HARM,
      severity: 'high',
      culprits: fact.nodes,
      isLasting: true,
      evidence: fact.row === undefined ? [] : [fact.row],
      evidenceCount: 1,
      component: { name: fact.nodes.join(), suffering: [] },
    }),
  );
}

export function agentProblems(observed: Observed): Problem[] {
  return factsOf(observed, 'agent-problem').flatMap((fact) => {
    const harm = AGENT_HARM[fact.problem.type];
    return harm ? problemOf(fact, { harm }) : [];
  });
}

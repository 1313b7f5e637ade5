/**
 * Turns the spans of AI agents into facts: how much work the agents did, and what went wrong with their
 * calls.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import type { Period } from '#common/interval';
import type { Span } from '#telemetry/spans/span';
import type { SpanStore } from '#telemetry/spans/span-store';
import { buildTree } from '#telemetry/spans/tree';
import type { AgentProblem, AgentReport } from '../../traces/survey-agents.ts';
import { AgentSurvey } from '../../traces/survey-agents.ts';
import type { FactBase, Observations } from '../run/observations.ts';
import { UNPLACED } from '../run/observations.ts';

export type AgentFact = FactBase &
  (
    | { readonly type: 'agent-problem'; readonly problem: AgentProblem }
    | { readonly type: 'agent-work'; readonly agents: AgentReport['agents']; readonly count: number }
  );

/** The problems of the traces that overlap a period or have no times, the worst first, and then the amount of work. */
export function observeAgents(store: SpanStore, { startMs, endMs }: Period): Observations<AgentFact> {
  const survey = new AgentSurvey();
  const isInPeriod = ({ startUs, durationUs }: Span): boolean =>
    !(startUs / 1000 > endMs || (startUs + (durationUs || 0)) / 1000 < startMs);
  for (const number of store.hasSteps ? store.traceNumbers() : []) {
    const spans = store.getSpans(number);
    if (spans.some(isInPeriod)) survey.add(buildTree(spans));
  }
  const { agents = [], problems = [] } = survey.report() ?? {};
  const facts = problems.map((problem): AgentFact => {
    const { agent, file, line } = problem;
    return { type: 'agent-problem', problem, place: { file, line }, period: undefined, nodes: [agent] };
  });
  const nodes = distinct(agents.map(({ agent }) => agent));
  const count =
    nodes.filter((name) => !survey.subagents.has(name)).length +
    sumBy(survey.subagents.values(), (started) => started);
  return {
    facts: agents.length > 0 ? [...facts, { ...UNPLACED, type: 'agent-work', agents, count, nodes }] : facts,
  };
}

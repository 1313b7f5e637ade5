/** What the runs of agents in the spans did, and what went wrong with their calls. */

import { distinct } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { counted } from '../../../common/plural.ts';
import { type AgentProblem, type AgentReport, AgentSurvey } from '../../../traces/agents/survey-agents.ts';
import type { Span } from '../../../traces/span.ts';
import type { SpanStore } from '../../../traces/span-store.ts';
import { buildTree } from '../../../traces/tree.ts';
import type { Statement } from '../../run/statement.ts';

/** A call that is pending where the record ends is no failure, since the run may not be over. */
const HARM: Partial<Record<AgentProblem['type'], number>> = {
  failed: 0.7,
  repeated: 0.6,
  'no-result': 0.5,
  'failing-tool': 0.3,
};

/** The agents of the traces that overlap a period or have no times. Undefined if there are none. */
export function surveyAgents(store: SpanStore, { startMs, endMs }: Period): AgentReport | undefined {
  const survey = new AgentSurvey();
  const isInPeriod = ({ startUs, durationUs }: Span): boolean =>
    !(startUs / 1000 > endMs || (startUs + (durationUs || 0)) / 1000 < startMs);
  for (const number of store.hasSteps ? store.traceNumbers() : []) {
    const spans = store.getSpans(number);
    if (spans.some(isInPeriod)) survey.add(buildTree(spans));
  }
  return survey.report();
}

/** The problems, the gravest first, and then the amount of work. A tool's result is left out, since it is no evidence. */
export function describeAgents({ agents, problems }: AgentReport): Statement[] {
  const told = problems.map(({ type, agent, summary, file, line }): Statement => {
    const harm = HARM[type];
    return {
      topic: 'agents',
      text: summary,
      place: { file, line },
      period: undefined,
      nodes: [agent],
      failure: harm === undefined ? undefined : { sentence: summary, harm },
    };
  });
  const names = distinct(agents.map(({ agent }) => agent));
  const tokens = sumBy(agents, (row) => row.input_tokens + row.output_tokens);
  const calls = sumBy(agents, (row) => row.tool_calls);
  const text = `${counted(names.length, 'agent')} made ${counted(calls, 'tool call')}${tokens > 0 ? ` and used ${counted(tokens, 'token')}` : ''}`;
  return [...told, { topic: 'agents', text, place: undefined, period: undefined, nodes: names }];
}

/** What an analysis says about runs of agents. */

import { distinct } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { counted } from '../../../common/plural.ts';
import type { AgentReport } from '../../../traces/agents/survey-agents.ts';
import type { NextStep } from '../types.ts';

const PROBLEMS_TOLD = 2;

/** The gravest problems of the agents, or else what they did. */
export function describeAgents({ agents, problems }: AgentReport): { text: string; hasFault: boolean } {
  const told = problems.slice(0, PROBLEMS_TOLD).map(({ summary }) => `${summary}.`);
  const more = problems.length - told.length;
  if (more > 0) told.push(`${counted(more, 'more problem')} of agents.`);
  const tokens = sumBy(agents, (row) => row.input_tokens + row.output_tokens);
  const names = distinct(agents.map(({ agent }) => agent));
  const calls = sumBy(agents, (row) => row.tool_calls);
  const work = `${counted(names.length, 'agent')} made ${counted(calls, 'tool call')}${tokens > 0 ? ` and used ${counted(tokens, 'token')}` : ''}.`;
  const hasFault = problems.some(({ type }) => type !== 'pending');
  return { text: (hasFault ? told : [work, ...told]).join(' '), hasFault };
}

/** The call that shows the run with the gravest problem. */
export function agentSteps(report: AgentReport | undefined, paths: readonly string[]): NextStep[] {
  return (report?.problems ?? []).slice(0, 1).map(({ trace_id }) => ({
    tool: 'reconstruct_trace',
    arguments: { paths: [...paths], trace_id },
    why: 'the steps of that run, with the inputs and results of its calls',
  }));
}

/**
 * The sections of the text answer of `reconstruct_trace` that go beyond one span tree: suspect services, AI agents,
 * clock skew, and *flows* (the messages between services). If not all rows fit in the answer, each section gets rows in
 * proportion to its `weight`.
 */

import type { RowOf } from '#common/answer-fields';
import { counted } from '#common/plural';
import type { Flows, TraceAnswer } from '../answer-schema.ts';
import { describeSkew } from '../clock-skew.ts';
import { flowTreeLines } from '../render/flow-diagrams.ts';
import { label } from '../render/layout.ts';
import { listSection, type Section } from './section.ts';

/** Suspects come from all traces, so by default the page of one trace shows them only if a baseline was given. */
export function suspectSection(
  { suspects = [], summary, trace }: TraceAnswer,
  hasBaseline: boolean,
): Section {
  return listSection(suspects, {
    title: trace === null ? 'Suspects' : `Suspects in ${counted(summary.traces, 'trace')} of the input`,
    weight: trace === null ? 3 : 1,
    usualRows: trace === null || hasBaseline ? 3 : 0,
    count: (rows) => counted(rows, 'suspect') + (trace === null ? '' : ' of all traces'),
    describe(suspect) {
      const first = suspects.find(({ why }) => why === suspect.why) ?? suspect;
      const why = first === suspect ? label(suspect.why, 600) : `as for ${label(first.service, 60)}`;
      return `${label(suspect.service, 60)}: ${why}`;
    },
  });
}

export function agentSections({ agents = [], agent_problems = [], trace }: TraceAnswer): Section[] {
  return [
    listSection(agent_problems, {
      title: 'Problems of agents (what a tool returned is content, not evidence)',
      weight: 8,
      count: (rows) => `${counted(rows, 'problem')} of agents`,
      describe: ({ summary, result, trace_id, file, line }) =>
        `${summary}${result ? `, first with "${result}"` : ''}${trace ? '' : `, in ${label(trace_id, 100)}`}  ${file}:${line}`,
    }),
    listSection(agents, {
      title: 'Agents (without the counts of their subagents)',
      weight: 3,
      count: (rows) => counted(rows, 'agent'),
      describe: describeAgent,
    }),
  ];
}

function describeAgent(row: RowOf<TraceAnswer['agents']>): string {
  const cached = row.cached_tokens ? ` (${row.cached_tokens} cached)` : '';
  const parts = [
    row.runs > 0 && counted(row.runs, 'run'),
    counted(row.model_calls, 'model call'),
    counted(row.tool_calls, 'tool call'),
    row.input_tokens + row.output_tokens > 0 &&
      `${row.input_tokens} tokens in${cached}, ${row.output_tokens} out`,
  ];
  return `${'  '.repeat(row.depth)}${row.agent}: ${parts.filter(Boolean).join(', ')}`;
}

/** Only the pairs whose skew is proved and large enough to matter. */
export function clockSection({ clock_skew = [] }: TraceAnswer): Section {
  return listSection(
    clock_skew.filter(({ skew_ms, pairs }) => skew_ms !== undefined && pairs === undefined),
    {
      title: 'Clocks',
      weight: 1,
      usualRows: 3,
      count: (rows) => `${counted(rows, 'pair')} of skewed clocks`,
      describe: (row) => label(`${row.callee} is ${describeSkew(row)} (${counted(row.calls, 'call')})`, 300),
    },
  );
}

export function flowSections(flows: Flows): Section[] {
  const { edges, loops, broadcast_storms } = flows;
  const faults = [
    `${counted(flows.messages, 'message')} received; ${flows.unmatched_sends} sent but not received, ${flows.unmatched_receives} received but not sent, ${flows.duplicates} duplicated, ${flows.reordered} reordered`,
    ...loops.map(
      ({ services, traces }) => `Loop in ${counted(traces, 'trace')}: ${label(services.join(' -> '), 300)}`,
    ),
    ...broadcast_storms.map(
      ({ service, operation, messages, trace_id }) =>
        `${label(`${service} ${operation}`, 120)} sent ${messages} messages in ${label(trace_id, 100)}`,
    ),
  ];
  return [
    {
      title: 'Flows (! has failures)',
      weight: 6,
      rows: edges.length,
      lines: (count) => flowTreeLines(edges.slice(0, count)),
      leftOut: (count) => (count < edges.length ? counted(edges.length - count, 'flow') : undefined),
    },
    listSection(faults, {
      title: 'Messages',
      weight: 2,
      count: (rows) => `${counted(rows, 'row')} about messages`,
      describe: String,
    }),
  ];
}

import { jsonBytes } from '../common/safety/safe-output.ts';
import { shareSpace, type WeightedList } from '../common/size/choose-rows.ts';
import { fitToSize, MAX_ANSWER_BYTES } from '../common/size/fit-to-size.ts';
import type { TraceAnswer } from './answer.ts';
import type { ExecutionAnswer } from './causality/answer.ts';
import type { Reconstruction } from './reconstruct-traces.ts';

/** Bytes reserved for each omission. */
const OMISSION_BYTES = 260;
const MAX_WARNINGS = 12;

interface FittedList extends WeightedList {
  /** The full count, if `items` is already truncated. */
  total?: number;
}

/**
 * Truncates an answer to `maxBytes`. Each list keeps its most important items in their original order. Omissions
 * report how much is missing and the call that shows it.
 */
export function fitAnswer(
  found: Pick<Reconstruction, 'answer' | 'described'>,
  maxBytes: number,
  call: Record<string, unknown>,
): TraceAnswer {
  const { described } = found;
  const answer = limitServices(found.answer, Math.max(3, Math.floor(maxBytes / 600)));
  const { trace, flows } = answer;
  const lists: FittedList[] = [];
  const add = (name: string, items: readonly unknown[] | undefined, weight: number): void => {
    if (items !== undefined && items.length > 0) lists.push({ name, items, weight });
  };
  if (trace !== null && described !== undefined) {
    const { detail, tree, path, rowsByWeight, sectionsByWeight } = described;
    lists.push(
      { name: 'spans', items: detail.spans, total: tree.spans.length, weight: 10, priority: rowsByWeight },
      {
        name: 'sections of the critical path',
        items: detail.critical_path,
        total: path.length,
        weight: 6,
        priority: sectionsByWeight,
      },
    );
  }
  add('anomalies', trace?.anomalies, 4);
  add('bottlenecks', trace?.bottlenecks, 2);
  add('traces', answer.traces, 8);
  add('suspects', answer.suspects, 3);
  add('pairs of services and their clock skew', answer.clock_skew, 1.5);
  add('edges between services', flows?.edges, 4);
  add('warnings', answer.warnings?.slice(0, MAX_WARNINGS), 1.5);
  for (const [i, execution] of listExecutions(answer).entries()) {
    add(`hosts ${i}`, execution.by_host, 1);
    add(`violations ${i}`, execution.violations, 3);
    add(`gaps ${i}`, execution.gaps, 2);
  }
  const bare = applySelection(answer, new Map(lists.map(({ name }) => [name, []])));
  const margin = lists.length * OMISSION_BYTES + jsonBytes(call) * 2;
  const see = { tool: 'reconstruct_trace', arguments: followUpCall(maxBytes, call, answer) };
  return fitToSize(maxBytes, {
    caps: { listBytes: Math.max(1, maxBytes - jsonBytes(bare) - margin) },
    reductions: [{ shrink: 'listBytes', to: 1 }],
    build({ listBytes }, omitted) {
      const chosen = shareSpace(lists, listBytes);
      for (const { name, items, total = items.length } of lists)
        omitted.count(name.replace(/ \d+$/, ''), total - (chosen.get(name)?.length ?? 0));
      omitted.count('warnings', (answer.warnings?.length ?? 0) - MAX_WARNINGS);
      return applySelection(answer, chosen);
    },
    // One follow-up call covers all lists, so it is given once.
    followUp: (_, index) => (index === 0 ? see : undefined),
    measure: jsonBytes,
  });
}

/** Replaces the tail of long service lists with a count. */
function limitServices(answer: TraceAnswer, max: number): TraceAnswer {
  const limit = (services: readonly string[]): string[] =>
    services.length <= max + 1
      ? [...services]
      : [...services.slice(0, max), `and ${services.length - max} more`];
  return {
    ...answer,
    trace: answer.trace && { ...answer.trace, services: limit(answer.trace.services) },
    ...(answer.traces && { traces: answer.traces.map((row) => ({ ...row, services: limit(row.services) })) }),
  };
}

function listExecutions({ causality }: TraceAnswer): ExecutionAnswer[] {
  if (causality === undefined) return [];
  return 'executions' in causality ? causality.executions : [causality];
}

/** Keeps the chosen items of each list. Lists without an entry are unchanged. */
function applySelection(answer: TraceAnswer, chosen: ReadonlyMap<string, number[]>): TraceAnswer {
  const pick = <Item>(name: string, items: readonly Item[]): Item[] => {
    const indexes = chosen.get(name);
    if (indexes === undefined) return [...items];
    return indexes.flatMap((i) => items[i] ?? []);
  };
  const { trace, flows, causality } = answer;
  const fitted: TraceAnswer = { ...answer };
  if (trace !== null)
    fitted.trace = {
      ...trace,
      spans: pick('spans', trace.spans),
      critical_path: pick('sections of the critical path', trace.critical_path),
      anomalies: pick('anomalies', trace.anomalies),
      bottlenecks: pick('bottlenecks', trace.bottlenecks),
    };
  if (answer.traces) fitted.traces = pick('traces', answer.traces);
  if (answer.suspects) fitted.suspects = pick('suspects', answer.suspects);
  if (answer.clock_skew)
    fitted.clock_skew = pick('pairs of services and their clock skew', answer.clock_skew);
  if (answer.warnings) fitted.warnings = pick('warnings', answer.warnings);
  if (flows) fitted.flows = { ...flows, edges: pick('edges between services', flows.edges) };
  if (causality !== undefined) {
    const truncate = (execution: ExecutionAnswer, i: number): ExecutionAnswer => ({
      ...execution,
      by_host: pick(`hosts ${i}`, execution.by_host),
      ...(execution.violations && { violations: pick(`violations ${i}`, execution.violations) }),
      ...(execution.gaps && { gaps: pick(`gaps ${i}`, execution.gaps) }),
    });
    fitted.causality =
      'executions' in causality
        ? { ...causality, executions: causality.executions.map(truncate) }
        : truncate(causality, 0);
  }
  return fitted;
}

function followUpCall(
  maxBytes: number,
  call: Record<string, unknown>,
  full: TraceAnswer,
): Record<string, unknown> {
  if (maxBytes < MAX_ANSWER_BYTES) return { ...call, max_bytes: MAX_ANSWER_BYTES };
  // The answer is already at its maximum size. Only a diagram file can hold everything.
  const id = full.traces?.[0]?.trace_id;
  return { ...call, ...(id !== undefined && { trace_id: id }), visualize: 'html' };
}

/**
 * Shortens the structured answer of `reconstruct_trace` to `max_bytes`. Each list in the answer has a *weight*, which
 * sets its share of the space.
 */

import { jsonBytes } from '#common/safety/safe-output';
import { shareSpace, type WeightedList } from '#common/size/choose-rows';
import { fitToSize, MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { ExecutionAnswer, TraceAnswer } from './answer-schema.ts';
import type { Reconstruction } from './reconstruct-traces.ts';
import { detailSpans, keySpans, listLogs } from './span-details.ts';

const MAX_WARNINGS = 12;
/** One service name is listed for each `SERVICE_BYTES` of `max_bytes`, and one log line for each `LOG_BYTES`. */
const SERVICE_BYTES = 600;
const LOG_BYTES = 800;
/** The share of `max_bytes` for the attributes of one span. */
const ATTRIBUTE_SHARE = 1 / 16;
const MIN_ATTRIBUTE_BYTES = 300;
const LOG_LINES = 'log lines of the trace';

interface FittedList<Item = unknown> extends WeightedList {
  items: readonly Item[];
  /** The full count, if `items` is already truncated. */
  total?: number;
}

/** Returns the items of a list that stay. A trailing number in the name tells lists of one kind apart. */
type Select = <Item>(list: FittedList<Item>) => Item[];

/**
 * Truncates an answer to `maxBytes`. Each list keeps its most important items in their original order. If one item of
 * each is too much, the lists with the least weight go. Omissions report how much is missing and the call that shows it.
 */
export function fitAnswer(
  found: Reconstruction,
  maxBytes: number,
  call: Record<string, unknown>,
): TraceAnswer {
  const answer = limitServices(found.answer, Math.max(3, Math.floor(maxBytes / SERVICE_BYTES)));
  const selectTrace = traceSelector(found, maxBytes);
  const lists: FittedList[] = [];
  const collect: Select = (list) => {
    if (list.items.length > 0) lists.push(list);
    return [...list.items];
  };
  selectLists(answer, collect);
  selectTrace(collect);
  lists.sort((a, b) => b.weight - a.weight);
  const see = { tool: 'reconstruct_trace', arguments: followUpCall(maxBytes, call, answer) };
  const { paths, analysis_id, timezone } = call;
  const seeLogs = {
    tool: 'query_logs',
    arguments: { paths, analysis_id, trace_id: answer.trace?.trace_id, timezone },
  };
  return fitToSize(maxBytes, {
    // Rows are chosen by their size before repeats are removed, so they may add up to more than the limit.
    caps: { listBytes: 2 * maxBytes, lists: lists.length, hasCalls: true, hasDiagram: true },
    reductions: [
      { shrink: 'listBytes', to: 1 },
      { shrink: 'lists', to: 3 },
      { hasDiagram: false },
      { shrink: 'lists', to: 2 },
      { hasCalls: false },
      { lists: 1 },
    ],
    build(caps, omitted) {
      const chosen = shareSpace(lists.slice(0, caps.lists), caps.listBytes);
      const select: Select = ({ name, items, total = items.length }) => {
        const kept = (chosen.get(name) ?? []).flatMap((i) => items[i] ?? []);
        omitted.count(name.replace(/ \d+$/, ''), total - kept.length);
        return kept;
      };
      const { omittedDetails = 0, ...traceLists } = selectTrace(select) ?? {};
      omitted.count('attributes and events', omittedDetails);
      const fitted = selectLists(answer, select);
      fitted.trace &&= { ...fitted.trace, ...traceLists };
      if (!caps.hasDiagram && fitted.visualization?.text !== undefined) {
        fitted.visualization = { ...fitted.visualization, text: '' };
        omitted.add({ what: 'the diagram' });
      }
      if (!caps.hasCalls && fitted.omissions)
        fitted.omissions = fitted.omissions.map(({ see, ...rest }) => rest);
      // One follow-up call covers all lists but the logs, so it is given once.
      const first = omitted.items.find(({ what }) => what !== LOG_LINES);
      const logs = omitted.items.find(({ what }) => what === LOG_LINES);
      if (caps.hasCalls && first) first.see = see;
      if (caps.hasCalls && logs && (caps.lists === lists.length || !first)) logs.see = seeLogs;
      return fitted;
    },
    measure: jsonBytes,
    lastResorts: ({ root, summary }) =>
      [root, '…'].map((shown) => ({
        root: shown,
        summary,
        trace: null,
        omissions: [{ what: 'everything else (raise "max_bytes")' }],
      })),
  });
}

type TraceLists = Partial<NonNullable<TraceAnswer['trace']>> & { omittedDetails: number };

/** Returns a function that selects from the lists of the requested trace, if there is one. */
function traceSelector(
  { answer, described, annotations, loaded }: Reconstruction,
  maxBytes: number,
): (select: Select) => TraceLists | undefined {
  if (answer.trace === null || described === undefined) return () => undefined;
  const { detail, tree, path, rowsByWeight, sectionsByWeight } = described;
  const partBytes = Math.max(MIN_ATTRIBUTE_BYTES, maxBytes * ATTRIBUTE_SHARE);
  const key = keySpans(described);
  const details = key.flatMap((node, at) =>
    detailSpans(tree, [node], annotations, partBytes).rows.map((row) => ({ at, row })),
  );
  const logs = listLogs(tree, key, loaded.records, maxBytes / LOG_BYTES);
  return (select) => {
    const spans = select({
      name: 'spans',
      items: detail.spans,
      total: tree.nodes.length,
      weight: 10,
      priority: rowsByWeight,
    });
    const detailed = select({ name: 'spans with details', items: details, weight: 7 }).flatMap(
      ({ at }) => key[at] ?? [],
    );
    const { rows, omitted } = detailSpans(tree, detailed, annotations, partBytes);
    return {
      spans,
      span_details: rows,
      omittedDetails: omitted,
      logs: select({ name: LOG_LINES, weight: 5, ...logs }),
      critical_path: select({
        name: 'sections of the critical path',
        items: detail.critical_path,
        total: path.length,
        weight: 6,
        priority: sectionsByWeight,
      }),
      anomalies: select({ name: 'anomalies', items: detail.anomalies, weight: 4 }),
      bottlenecks: select({ name: 'bottlenecks', items: detail.bottlenecks, weight: 2 }),
      ...(detail.adjusted_skew && {
        adjusted_skew: select({ name: 'adjusted clocks', items: detail.adjusted_skew, weight: 1 }),
      }),
    };
  };
}

/** Selects from the lists outside the trace. */
function selectLists(answer: TraceAnswer, select: Select): TraceAnswer {
  const pick = <Item>(name: string, items: readonly Item[], weight: number): Item[] =>
    select({ name, items, weight });
  const { traces, suspects, clock_skew, warnings, flows, causality } = answer;
  const fitted = { ...answer };
  if (traces) fitted.traces = pick('traces', traces, 12);
  if (suspects) fitted.suspects = pick('suspects', suspects, 3);
  if (answer.agents) fitted.agents = pick('agents', answer.agents, 11);
  if (answer.agent_problems) fitted.agent_problems = pick('problems of agents', answer.agent_problems, 11);
  if (clock_skew) fitted.clock_skew = pick('pairs of services and their clock skew', clock_skew, 1.5);
  if (warnings)
    fitted.warnings = select({
      name: 'warnings',
      items: warnings.slice(0, MAX_WARNINGS),
      total: warnings.length,
      weight: 1.5,
    });
  if (flows)
    fitted.flows = {
      ...flows,
      edges: pick('edges between services', flows.edges, 4),
      loops: pick('loops', flows.loops, 1),
      broadcast_storms: pick('broadcast storms', flows.broadcast_storms, 1),
    };
  const truncate = (execution: ExecutionAnswer, i: number): ExecutionAnswer => ({
    ...execution,
    by_host: pick(`hosts ${i}`, execution.by_host, 1),
    ...(execution.violations && { violations: pick(`violations ${i}`, execution.violations, 3) }),
    ...(execution.gaps && { gaps: pick(`gaps ${i}`, execution.gaps, 2) }),
  });
  if (causality === undefined) return fitted;
  if (!('executions' in causality)) return { ...fitted, causality: truncate(causality, 0) };
  const all = causality.executions;
  const executions = pick('executions', all, 8).map((execution) =>
    truncate(execution, all.indexOf(execution)),
  );
  const [differences] = pick('differences', causality.differences ? [causality.differences] : [], 2);
  return { ...fitted, causality: { executions, ...(differences && { differences }) } };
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

/** The call that shows more than an answer of some size. */
export function followUpCall(
  maxBytes: number,
  call: Record<string, unknown>,
  full: TraceAnswer,
): Record<string, unknown> {
  if (maxBytes < MAX_ANSWER_BYTES) return { ...call, max_bytes: MAX_ANSWER_BYTES };
  // The answer is already at its maximum size. Only a diagram file can hold everything.
  const id = full.traces?.[0]?.trace_id;
  return { ...call, ...(id !== undefined && { trace_id: id }), visualize: 'html' };
}

import { jsonBytes } from '../common/safety/safe-output.ts';
import type { Omission, TraceAnswer } from './answer.ts';
import type { ExecutionAnswer } from './causality/answer.ts';
import type { Reconstruction } from './reconstruct-traces.ts';

/** Bytes reserved for each omission. */
const OMISSION_BYTES = 260;
/** The upper limit of `max_bytes`. */
const MAX_BYTES = 40_000;
const MAX_WARNINGS = 12;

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
  let room = maxBytes - jsonBytes(bare) - margin;
  for (;;) {
    const chosen = fitLists(lists, Math.max(room, 1));
    const fitted = addOmissions(applySelection(answer, chosen), lists, chosen, answer, maxBytes, call);
    const excess = jsonBytes(fitted) - maxBytes;
    if (excess <= 0 || room <= 1) return fitted;
    room = Math.max(1, room - excess - 50);
  }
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

function addOmissions(
  fitted: TraceAnswer,
  lists: readonly FittedList[],
  chosen: ReadonlyMap<string, number[]>,
  full: TraceAnswer,
  maxBytes: number,
  call: Record<string, unknown>,
): TraceAnswer {
  const omissions: Omission[] = [...(full.omissions ?? [])];
  const left = new Map<string, number>();
  for (const { name, items, total } of lists) {
    const plain = name.replace(/ \d+$/, '');
    const count = (total ?? items.length) - (chosen.get(name)?.length ?? 0);
    if (count > 0) left.set(plain, (left.get(plain) ?? 0) + count);
  }
  const more = (full.warnings?.length ?? 0) - MAX_WARNINGS;
  if (more > 0) left.set('warnings', (left.get('warnings') ?? 0) + more);
  const see = { tool: 'reconstruct_trace', arguments: followUpCall(maxBytes, call, full) };
  let first = true;
  for (const [what, count] of left) {
    // One follow-up call covers all lists, so it is given once.
    omissions.push({ what, count, ...(first && { see }) });
    first = false;
  }
  if (omissions.length === 0) return fitted;
  return { ...fitted, omissions };
}

function followUpCall(
  maxBytes: number,
  call: Record<string, unknown>,
  full: TraceAnswer,
): Record<string, unknown> {
  if (maxBytes < MAX_BYTES) return { ...call, max_bytes: MAX_BYTES };
  // The answer is already at its maximum size. Only a diagram file can hold everything.
  const id = full.traces?.[0]?.trace_id;
  return { ...call, ...(id !== undefined && { trace_id: id }), visualize: 'html' };
}

/** A list that may be truncated. */
interface FittedList {
  name: string;
  items: readonly unknown[];
  /** The full count, if `items` is already truncated. */
  total?: number;
  /** Item indexes, most important first. Defaults to list order. */
  priority?: readonly number[];
  /** Its relative share of the space. */
  weight: number;
}

/**
 * Chooses the items that fit into `maxBytes`, as ascending indexes per list. Space is divided by weight, and what
 * a list does not need goes to the others. Every list keeps at least one item.
 */
export function fitLists(lists: readonly FittedList[], maxBytes: number): Map<string, number[]> {
  const needs = lists.map((list) => list.items.reduce((sum: number, item) => sum + jsonBytes(item) + 1, 0));
  const shares = allocateBytes(
    needs,
    lists.map((list) => list.weight),
    maxBytes,
  );
  return new Map(lists.map((list, i) => [list.name, chooseItems(list, shares[i] ?? 0, needs[i] ?? 0)]));
}

function allocateBytes(needs: readonly number[], weights: readonly number[], room: number): number[] {
  const shares = needs.map(() => 0);
  const open = new Set(needs.keys());
  let left = room;
  for (;;) {
    const total = [...open].reduce((sum, i) => sum + (weights[i] ?? 0), 0);
    const satisfied = [...open].filter((i) => (needs[i] ?? 0) <= (left * (weights[i] ?? 0)) / total);
    if (satisfied.length === 0) {
      for (const i of open) shares[i] = (left * (weights[i] ?? 0)) / total;
      return shares;
    }
    for (const i of satisfied) {
      shares[i] = needs[i] ?? 0;
      open.delete(i);
    }
    left = room - shares.reduce((sum, one, i) => sum + (open.has(i) ? 0 : one), 0);
    if (open.size === 0) return shares;
  }
}

function chooseItems(list: FittedList, room: number, need: number): number[] {
  const all = list.items.map((_, i) => i);
  if (need <= room) return all;
  const chosen: number[] = [];
  let left = room;
  for (const i of list.priority ?? all) {
    const bytes = jsonBytes(list.items[i]) + 1;
    if (bytes > left && chosen.length > 0) {
      if (left < 80) break;
      continue;
    }
    chosen.push(i);
    left -= bytes;
  }
  return chosen.sort((a, b) => a - b);
}

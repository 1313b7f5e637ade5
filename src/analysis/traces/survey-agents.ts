/**
 * Summarizes the AI agents in some traces: the tree of agents and subagents with their token counts, and the problems
 * of their calls. A *step* is a span of an agent: a run, a model call, a tool call, or a *handoff* to another agent. A
 * *digest* identifies a call's input and result. A *conversation* is a transcript or an MCP log.
 */

import type { z } from 'zod';
import type { agentFields, RowOf } from '#common/answer-fields';
import { increment } from '#common/counting';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { UNNAMED_SUBAGENT } from '#telemetry/spans/agents/step';
import type { AgentStep, Span } from '#telemetry/spans/span';
import { hasFailedChild, type SpanNode, type TraceTree } from '#telemetry/spans/tree';

/** The types of problem, the worst first. `pending` is no problem if the run is still going on. */
const TYPES = ['failed', 'repeated', 'no-result', 'failing-tool', 'pending'] as const;

type AgentRow = RowOf<z.output<typeof agentFields.agents>>;
export type AgentProblem = RowOf<z.output<typeof agentFields.agent_problems>>;

export interface AgentReport {
  /** In preorder. */
  agents: AgentRow[];
  problems: AgentProblem[];
}

/** The fewest identical calls that count as a loop. Two may just be a retry. */
const MIN_REPEATS = 3;
const MAX_DEPTH = 20;
const NAME_CHARS = 80;
const MESSAGE_CHARS = 160;

type AgentSpan = Span & { step: AgentStep };

interface AgentNode {
  row: AgentRow;
  children: Map<string, AgentNode>;
}

const isStep = (span: Span | undefined): span is AgentSpan => span?.step !== undefined;
const toolKey = ({ service, step }: AgentSpan): string => `${service}\n${step.name}`;

export class AgentSurvey {
  readonly #roots = new Map<string, AgentNode>();
  readonly #found = new Map<string, { type: AgentProblem['type']; first: AgentSpan; count: number }>();
  /** How many subagents of each type were started. They share a row, but each is an agent of its own. */
  readonly subagents = new Map<string, number>();
  readonly #calls = new Map<string, number>();

  add(tree: TraceTree): void {
    if (!tree.nodes.some(({ span }) => isStep(span))) return;
    /** The agent of each span, and the position of the span of its run. */
    const owners = new Map<SpanNode | undefined, { agent?: AgentNode; run: number }>();
    const calls: { span: AgentSpan; run: number }[] = [];
    for (const [position, node] of tree.nodes.entries()) {
      const { span, parent } = node;
      const outer = owners.get(parent) ?? { run: -1 };
      owners.set(node, outer);
      if (!isStep(span)) continue;
      const { role, inputTokens, outputTokens, cachedTokens } = span.step;
      const same = outer.agent?.row.agent === span.service ? outer.agent : undefined;
      const agent = same ?? this.#nodeOf(span.service, outer.agent);
      if (role === 'agent' || same === undefined) owners.set(node, { agent, run: position });
      const { row } = agent;
      const isDelegated =
        outer.agent !== undefined && (same === undefined || parent?.span.step?.role === 'tool');
      if (role === 'agent' && (isDelegated || span.service === UNNAMED_SUBAGENT))
        increment(this.subagents, span.service);
      const { callee } = span.step;
      if (callee && !node.children.some((child) => child.span.step?.role === 'agent'))
        increment(this.subagents, callee);
      row.runs += Number(role === 'agent');
      row.model_calls += Number(role === 'model');
      row.tool_calls += Number(role === 'tool');
      row.input_tokens += inputTokens;
      row.output_tokens += outputTokens;
      if (cachedTokens > 0) row.cached_tokens = (row.cached_tokens ?? 0) + cachedTokens;
      if (role === 'tool' || role === 'handoff') calls.push({ span, run: outer.run });
      if (role === 'tool') this.#addCall(withExecution(span, node), parent?.span);
      else if (span.error && !span.step.isExecution && !isPropagated(node)) this.#note('failed', span);
    }
    this.#findRepeats(calls.sort((a, b) => a.span.startUs - b.span.startUs || 0));
  }

  #nodeOf(agent: string, outer: AgentNode | undefined): AgentNode {
    if (outer !== undefined && outer.row.depth >= MAX_DEPTH) return outer;
    const siblings = outer?.children ?? this.#roots;
    const place = outer ? { parent: outer.row.agent, depth: outer.row.depth + 1 } : { depth: 0 };
    const node = siblings.getOrInsertComputed(agent, () => ({
      row: { agent, ...place, runs: 0, model_calls: 0, tool_calls: 0, input_tokens: 0, output_tokens: 0 },
      children: new Map(),
    }));
    return node;
  }

  #addCall(span: AgentSpan, parent: Span | undefined): void {
    this.#calls.set(toolKey(span), (this.#calls.get(toolKey(span)) ?? 0) + 1);
    const isOpen = !span.step.isConversation && !span.error && Number.isNaN(span.durationUs);
    const state =
      span.step.state ?? (isOpen && (Number.isFinite(parent?.durationUs) ? 'unanswered' : 'pending'));
    if (state) this.#note(state === 'pending' ? 'pending' : 'no-result', span);
    else if (span.error) this.#note('failing-tool', span);
  }

  /**
   * Finds *streaks*: identical calls with no progress in between. A tool call with a new input or result is progress,
   * and ends the streak of its run and that of the trace's handoffs.
   */
  #findRepeats(calls: readonly { span: AgentSpan; run: number }[]): void {
    const HANDOFFS = -2;
    const seen = new Set<string>();
    const streaks = new Map<number, Map<string, AgentSpan[]>>();
    const endStreak = (run: number): void => {
      for (const alike of streaks.get(run)?.values() ?? [])
        if (alike[0] && alike.length >= MIN_REPEATS) this.#note('repeated', alike[0], alike.length);
      streaks.delete(run);
    };
    for (const { span, run } of calls) {
      const { role, digest, state } = span.step;
      const owner = role === 'handoff' ? HANDOFFS : run;
      const key = `${owner}\n${toolKey(span)}\n${digest}`;
      const isComparable = role === 'handoff' || (digest !== undefined && state === undefined);
      if (role === 'tool' && !(isComparable && seen.has(key))) {
        if (isComparable && !span.error && isPolled(span, streaks.get(run))) streaks.delete(run);
        for (const ended of [run, HANDOFFS]) endStreak(ended);
      }
      if (!isComparable) continue;
      seen.add(key);
      const streak = streaks.getOrInsertComputed(owner, () => new Map<string, AgentSpan[]>());
      streak.getOrInsert(key, []).push(span);
    }
    for (const run of [...streaks.keys()]) endStreak(run);
  }

  /** Records a problem. The count of `repeated` is its longest streak, and that of other types is their total. */
  #note(type: AgentProblem['type'], first: AgentSpan, count = 1): void {
    const key = `${type}\n${toolKey(first)}`;
    const known = this.#found.get(key);
    if (known && type !== 'repeated') known.count += count;
    else if (count > (known?.count ?? 0)) this.#found.set(key, { type, first, count });
  }

  /** Undefined if no trace had a step. */
  report(): AgentReport | undefined {
    if (this.#roots.size === 0) return undefined;
    const flatten = ({ row, children }: AgentNode): AgentRow[] => [
      {
        ...row,
        agent: quoteLine(row.agent, NAME_CHARS),
        ...(row.parent && { parent: quoteLine(row.parent, NAME_CHARS) }),
      },
      ...[...children.values()].flatMap(flatten),
    ];
    const problems = [...this.#found.values()]
      .sort((a, b) => TYPES.indexOf(a.type) - TYPES.indexOf(b.type) || b.count - a.count)
      .map(({ type, first, count }) => ({
        type,
        agent: quoteLine(first.service, NAME_CHARS),
        count,
        summary: summarize(type, first, count, this.#calls.get(toolKey(first)) ?? count),
        trace_id: first.traceId,
        span_id: first.spanId,
        file: first.step.file,
        line: first.step.line,
        ...(first.step.role === 'tool' &&
          !first.step.state &&
          first.message && { result: quoteLine(first.message, MESSAGE_CHARS) }),
      }));
    return { agents: [...this.#roots.values()].flatMap(flatten), problems };
  }
}

/** Whether the streak repeated this call before its result changed. Such repeats are polling, not a loop. */
function isPolled(call: AgentSpan, streak: ReadonlyMap<string, readonly AgentSpan[]> | undefined): boolean {
  const { name, inputDigest } = call.step;
  const isSameCall = ({ step }: AgentSpan): boolean => step.name === name && step.inputDigest === inputDigest;
  return streak?.values().some((alike) => alike.length > 1 && alike.slice(0, 1).some(isSameCall)) ?? false;
}

/** A tool call with the error of its execution, if the execution is a separate child span. */
function withExecution(call: AgentSpan, { children }: SpanNode): AgentSpan {
  const failed = children.find(({ span }) => span.error && span.step?.isExecution);
  return failed ? { ...call, error: true, message: failed.span.message } : call;
}

/**
 * Whether a step's error came from a child. In a conversation, the child must have the same message, because a run may
 * fail for its own reason after a tool has failed.
 */
function isPropagated(node: SpanNode): boolean {
  const { step, message } = node.span;
  return step?.isConversation
    ? node.children.some(({ span }) => span.message === message)
    : hasFailedChild(node);
}

function summarize(type: AgentProblem['type'], span: AgentSpan, count: number, calls: number): string {
  const [agent, name] = [span.service, span.step.name].map((text) => quoteLine(text, NAME_CHARS));
  const what = `${counted(count, 'call')} of ${name}`;
  switch (type) {
    case 'failed': {
      const times = count > 1 ? ` ${count} times` : '';
      const reason = span.message ? ` ("${quoteLine(span.message, MESSAGE_CHARS)}")` : '';
      return `${agent}: ${span.step.role === 'agent' ? 'the run' : name} failed${times}${reason}`;
    }
    case 'repeated':
      return span.step.role === 'handoff'
        ? `${agent}: ${name} ${count} times in one run, with no new tool result in between`
        : `${agent}: ${what} with the same input and result, and nothing new in between`;
    case 'no-result':
      return `${agent}: ${what} got no result${span.step.state && span.message ? ` (${quoteLine(span.message, MESSAGE_CHARS)})` : ''}`;
    case 'failing-tool':
      return `${agent}: ${count} of ${counted(calls, 'call')} of ${name} failed`;
    case 'pending':
      return `${agent}: ${what} had no result yet where the record ends (still running, or stopped there)`;
  }
}

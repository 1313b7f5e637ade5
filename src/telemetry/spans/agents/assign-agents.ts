/**
 * Attributes each step in a trace of AI agents to its agent, and makes sure that tokens are counted once. A run is the
 * span of one agent's work on one prompt.
 *
 * A step is a span that stands for one action of an AI agent, such as a model call or a tool call.
 */

import { partitionPoint } from '#common/binary-search';
import type { Span } from '../span.ts';
import { buildTree, hasEnded, type SpanNode } from '../tree.ts';
import { CACHED_TOKENS, INPUT_TOKENS, OUTPUT_TOKENS } from './step.ts';

export const TOKEN_NAMES: ReadonlySet<string> = new Set([INPUT_TOKENS, OUTPUT_TOKENS, CACHED_TOKENS]);

/**
 * Makes the nearest agent the service of each step of a trace, and removes token counts that only total those of the
 * steps below or repeat those of the same response. Modifies the spans.
 */
export function assignAgents(given: Span[]): Span[] {
  if (!given.some(({ step }) => step !== undefined)) return given;
  const { nodes } = buildTree(given);
  const spans = nodes.map(({ span }) => span);
  const owners = findOwners(spans);
  const agents = new Map<SpanNode | undefined, string | undefined>();
  for (const node of nodes) {
    const { span, parent } = node;
    const agent = span.step?.agent ?? owners.get(span)?.step?.agent ?? agents.get(parent);
    agents.set(node, span.step?.callee ?? agent);
    if (span.step === undefined) continue;
    // The phases of a call belong to the caller, also if the call starts a subagent.
    const caller = span.step.role === 'other' && parent?.span.step?.callee ? parent.span : undefined;
    span.service = caller?.service ?? agent ?? span.service;
  }
  const totals = new Set<SpanNode | undefined>();
  const owning = new Set(
    [...owners].flatMap(([call, owner]) => (call.step?.role === 'model' && hasTokens(call) ? owner : [])),
  );
  const byResponse = new Map<string, Span>();
  for (const node of nodes.toReversed()) {
    const { span, parent } = node;
    const { step, details } = span;
    if (owning.has(span)) totals.add(node);
    if (step?.role === 'model' && step.responseId !== undefined && hasTokens(span) && !totals.has(node)) {
      // Two instrumentations may record one call. A stub of a model may give all its responses one id.
      const twin = byResponse.get(step.responseId);
      if (twin && isTwin(span, twin)) totals.add(node);
      else byResponse.set(step.responseId, span);
    }
    // What a tool spends is not part of its caller's usage.
    if (step?.role !== 'tool' && (totals.has(node) || hasTokens(span))) totals.add(parent);
    if (step === undefined || !totals.has(node)) continue;
    const role = step.role === 'model' ? 'other' : step.role;
    span.step = { ...step, role, inputTokens: 0, outputTokens: 0, cachedTokens: 0 };
    if (details !== undefined)
      span.details = {
        ...details,
        attributes: details.attributes.filter(({ name }) => !TOKEN_NAMES.has(name)),
      };
  }
  // The tree drops duplicate spans. A duplicate gets the same service, so that it is still recognized as one.
  const services = new Map(spans.flatMap(({ spanId, service, step }) => (step ? [[spanId, service]] : [])));
  for (const span of given)
    if (span.step || !hasEnded(span)) span.service = services.get(span.spanId) ?? span.service;
  return given;
}

const hasTokens = ({ step }: Span): boolean => Boolean(step?.inputTokens || step?.outputTokens);

const encloses = (outer: Span, inner: Span): boolean =>
  outer.startUs <= inner.startUs && inner.startUs + inner.durationUs <= outer.startUs + outer.durationUs;

const isTwin = (a: Span, b: Span): boolean =>
  a.step?.inputTokens === b.step?.inputTokens && (encloses(a, b) || encloses(b, a));

/**
 * Finds the run of each call that is a sibling of its run and not a child, as when a framework does not make the run's
 * span current. A sibling call with the run's response id reveals this. The run then also gets the other sibling calls
 * that lie within its time and within no other run's.
 */
function findOwners(spans: readonly Span[]): Map<Span, Span> {
  const owners = new Map<Span, Span>();
  for (const siblings of Map.groupBy(spans, ({ parentId }) => parentId).values()) {
    const runs = siblings.filter(({ step }) => step?.role === 'agent').sort((a, b) => a.startUs - b.startUs);
    const byResponse = new Map(runs.map((run) => [run.step?.responseId, run]));
    const calls = siblings.filter(({ step }) => step?.role === 'model' || step?.role === 'tool');
    const detached = new Set<Span>();
    for (const call of calls) {
      const run = call.step?.responseId === undefined ? undefined : byResponse.get(call.step.responseId);
      if (run === undefined || !encloses(run, call)) continue;
      owners.set(call, run);
      detached.add(run);
    }
    for (const call of detached.size > 0 ? calls : []) {
      const begun = partitionPoint(runs.length, (i) => (runs[i]?.startUs ?? 0) <= call.startUs);
      const [run, earlier] = [runs[begun - 1], runs[begun - 2]];
      const isSole = run && encloses(run, call) && !(earlier && encloses(earlier, call));
      if (isSole && detached.has(run) && !owners.has(call)) owners.set(call, run);
    }
  }
  return owners;
}

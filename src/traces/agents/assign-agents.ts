import type { Span } from '../span.ts';
import { buildTree } from '../tree.ts';
import { CACHED_TOKENS, INPUT_TOKENS, OUTPUT_TOKENS } from './step.ts';

export const TOKEN_NAMES: ReadonlySet<string> = new Set([INPUT_TOKENS, OUTPUT_TOKENS, CACHED_TOKENS]);

/**
 * Makes the nearest agent the service of each step of a trace, and removes token counts that only total those of the
 * steps below. Modifies the spans.
 */
export function assignAgents(given: Span[]): Span[] {
  if (!given.some(({ step }) => step !== undefined)) return given;
  const { spans, parent, order } = buildTree(given);
  const agents: (string | undefined)[] = [];
  for (const at of order) {
    const span = spans[at];
    const above = parent[at] ?? -1;
    const agent = span?.step?.agent ?? agents[above];
    agents[at] = span?.step?.callee ?? agent;
    if (span?.step === undefined) continue;
    // The phases of a call belong to the caller, also if the call starts a subagent.
    const caller = span.step.role === 'other' && spans[above]?.step?.callee ? spans[above] : undefined;
    span.service = caller?.service ?? agent ?? span.service;
  }
  const totals = new Set<number>();
  for (const at of order.toReversed()) {
    const span = spans[at];
    if (span === undefined) continue;
    const { step, details } = span;
    // What a tool spends is not part of its caller's usage.
    if (step?.role !== 'tool' && (totals.has(at) || step?.inputTokens || step?.outputTokens))
      totals.add(parent[at] ?? -1);
    if (step === undefined || !totals.has(at)) continue;
    const role = step.role === 'model' ? 'other' : step.role;
    span.step = { ...step, role, inputTokens: 0, outputTokens: 0, cachedTokens: 0 };
    if (details !== undefined)
      span.details = {
        ...details,
        attributes: details.attributes.filter(({ name }) => !TOKEN_NAMES.has(name)),
      };
  }
  // A copy of a span must stay equal to it.
  const services = new Map(spans.map(({ spanId, service }) => [spanId, service]));
  for (const span of given) if (span.step) span.service = services.get(span.spanId) ?? span.service;
  return given;
}

/**
 * Removes the duplicate steps of forked agent sessions. A fork begins with a copy of its parent's steps, which happened
 * only once. A draft is a span that is being built, and a run is an agent's work on one prompt.
 *
 * A step is a span that stands for one action of an AI agent, such as a model call or a tool call.
 */

import { sumBy } from '#common/counting';
import { isOpen, type SpanDraft } from './conversation.ts';

/**
 * The drafts without the copies, and without the runs that have nothing else. A fork does not always name its parent, so
 * a step stays in the session that has the subagents, or else in the one that ends first.
 */
export function withoutCopies(drafts: readonly SpanDraft[]): SpanDraft[] {
  const sessions = Array.from(Map.groupBy(drafts, ({ traceId }) => traceId).values(), (members) => {
    const [root] = members;
    const subagents = sumBy(members, ({ operation, parentSpanId }) =>
      Number(operation === 'invoke_agent' && parentSpanId !== root?.spanId),
    );
    return { members, subagents, endMs: root?.endMs || 0 };
  }).sort((a, b) => b.subagents - a.subagents || a.endMs - b.endMs);
  const originals = new Map<string | undefined, SpanDraft>();
  const copies = new Set<SpanDraft>();
  for (const { members } of sessions) {
    for (const draft of members) {
      const original = originals.get(draft.identity);
      if (original === undefined) continue;
      copies.add(draft);
      // A session may be forked while a call runs.
      if (isOpen(original))
        Object.assign(original, { attributes: draft.attributes, endMs: draft.endMs, error: draft.error });
    }
    for (const draft of members)
      if (draft.identity && !copies.has(draft)) originals.set(draft.identity, draft);
    const children = Map.groupBy(members, ({ parentSpanId }) => parentSpanId);
    for (const run of members)
      if (run.operation === 'invoke_agent' && children.get(run.spanId)?.every((step) => copies.has(step)))
        copies.add(run);
    for (const { spanId } of members.filter((draft) => copies.has(draft)))
      for (const child of children.get(spanId) ?? []) child.parentSpanId = members[0]?.spanId;
  }
  return drafts.filter((draft) => !copies.has(draft));
}

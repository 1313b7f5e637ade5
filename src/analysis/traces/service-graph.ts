/**
 * Adds the *unanswered* calls, those without a receiving span, to the *flows* (the message counts between services).
 * Without them, a service that is down would be missing from the service map.
 */

import type { Span } from '#telemetry/spans/span';
import { callerOf, type SpanNode, type TraceTree } from '#telemetry/spans/tree';
import type { Flows } from './answer-schema.ts';

/** Stands for the receiver of a failed call that no span names. */
const UNKNOWN_PEER = '(unknown service)';

/** Whether a span is a call that has no receiving span, and is not a wrapper around another call. */
export function isUnanswered({ span: { kind, service }, children }: SpanNode): boolean {
  if (kind !== 'client' && kind !== 'producer') return false;
  return children.every(({ span }) => span.service === service && span.kind === 'internal');
}

/**
 * Finds the receivers of the calls without a receiving span: those to a service that is down, and those to one that is
 * not traced, such as a database.
 */
export class ServiceGraph {
  /** The service that answers each kind of call; null if several do. */
  readonly #receivers = new Map<string, string | null>();
  readonly #traced = new Set<string>();
  readonly #unanswered = new Map<string, { span: Span; calls: number; errors: number }>();

  add(tree: TraceTree): void {
    for (const node of tree.nodes) {
      const [{ span }, caller] = [node, callerOf(node)];
      this.#traced.add(span.service);
      if (caller !== undefined) {
        const key = callKey(caller.span);
        const known = this.#receivers.get(key);
        this.#receivers.set(key, known === undefined || known === span.service ? span.service : null);
      }
      if (!isUnanswered(node)) continue;
      const key = callKey(span);
      const counts = this.#unanswered.get(key) ?? { span, calls: 0, errors: 0 };
      counts.calls += 1;
      if (span.error) counts.errors += 1;
      this.#unanswered.set(key, counts);
    }
  }

  /** The service that answers such calls elsewhere, or else the one that the span's attributes name. */
  receiverOf(span: Span): string {
    return this.#receivers.get(callKey(span)) ?? span.peer ?? UNKNOWN_PEER;
  }

  /** The flows with the unanswered calls. Edges with failures come first, then the busiest. */
  complete(flows: Flows): Flows {
    const edges = new Map(flows.edges.map((edge) => [`${edge.from}\n${edge.to}`, { ...edge }]));
    let unmatched = flows.unmatched_sends;
    for (const [key, { span, calls, errors }] of this.#unanswered) {
      const [from, to] = [span.service, this.receiverOf(span)];
      if (this.#traced.has(to) || this.#receivers.has(key)) unmatched += calls;
      const count = to === UNKNOWN_PEER ? errors : calls;
      if (to === from || count === 0) continue;
      const edge = edges.get(`${from}\n${to}`) ?? { from, to, count: 0, errors: 0 };
      edge.count += count;
      edge.errors += errors;
      edge.unanswered = (edge.unanswered ?? 0) + count;
      edges.set(`${from}\n${to}`, edge);
    }
    const sorted = [...edges.values()].sort((a, b) => b.errors - a.errors || b.count - a.count);
    return { ...flows, edges: sorted, unmatched_sends: unmatched };
  }
}

function callKey({ service, operation, peer }: Span): string {
  return `${service}\n${operation}\n${peer ?? ''}`;
}

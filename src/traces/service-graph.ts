import type { Flows } from './flows.ts';
import type { Span } from './span.ts';
import type { TraceTree } from './tree.ts';

/** Stands for the receiver of a failed call that no span names. */
const UNKNOWN_PEER = '(unknown service)';

/** The calls from one service to another. `count` and `errors` cover those that the receiver recorded. */
export type ServiceEdge = Flows['edges'][number] & { unanswered: number; unansweredErrors: number };

/** Whether a span is a call that has no receiving span, and is not a wrapper around another call. */
export function isUnanswered({ spans, childFrom, childList }: TraceTree, at: number): boolean {
  const span = spans[at];
  if (span?.kind !== 'client' && span?.kind !== 'producer') return false;
  for (let c = childFrom[at] ?? 0; c < (childFrom[at + 1] ?? 0); c++) {
    const child = spans[childList[c] ?? 0];
    if (child?.service !== span.service || child.kind !== 'internal') return false;
  }
  return true;
}

/**
 * Who calls whom, for diagrams. It adds to the flows the calls without a receiving span: those to a service that is
 * down, and those to one that is not traced, such as a database.
 */
export class ServiceGraph {
  /** The service that answers each kind of call; null if several do. */
  readonly #receivers = new Map<string, string | null>();
  readonly #unanswered = new Map<string, { span: Span; calls: number; errors: number }>();

  add(tree: TraceTree): void {
    for (const [at, span] of tree.spans.entries()) {
      const caller = tree.spans[tree.parent[at] ?? -1];
      if (caller !== undefined && caller.service !== span.service) {
        const key = callKey(caller);
        const known = this.#receivers.get(key);
        this.#receivers.set(key, known === undefined || known === span.service ? span.service : null);
      }
      if (!isUnanswered(tree, at)) continue;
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

  /** The edges of `flows` with the unanswered calls. Those with failures come first, then the busiest. */
  edges(flows: Flows): ServiceEdge[] {
    const none = { unanswered: 0, unansweredErrors: 0 };
    const edges = new Map(flows.edges.map((edge) => [`${edge.from}\n${edge.to}`, { ...edge, ...none }]));
    for (const { span, calls, errors } of this.#unanswered.values()) {
      const [from, to] = [span.service, this.receiverOf(span)];
      if (to === from || (to === UNKNOWN_PEER && errors === 0)) continue;
      const edge = edges.get(`${from}\n${to}`) ?? { from, to, count: 0, errors: 0, ...none };
      edge.unanswered += to === UNKNOWN_PEER ? errors : calls;
      edge.unansweredErrors += errors;
      edges.set(`${from}\n${to}`, edge);
    }
    return [...edges.values()].sort((a, b) => failedCalls(b) - failedCalls(a) || allCalls(b) - allCalls(a));
  }
}

export const allCalls = (edge: ServiceEdge): number => edge.count + edge.unanswered;
export const failedCalls = (edge: ServiceEdge): number => edge.errors + edge.unansweredErrors;

function callKey({ service, operation, peer }: Span): string {
  return `${service}\n${operation}\n${peer ?? ''}`;
}

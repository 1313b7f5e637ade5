/**
 * Counts the *flows* of `reconstruct_trace`: the messages between services over all traces, with their latencies,
 * loops, duplicates and reorderings. An *edge* is a pair of a sending and a receiving service.
 */

import { increment, sumBy } from '#common/counting';
import { quantileOfSorted, sortedCopy } from '#common/statistics/quantile';
import type { LoggedMessage } from '#telemetry/spans/readers/log-messages';
import { callerOf, durationUs, type SpanNode, type TraceTree } from '#telemetry/spans/tree';
import type { Flows } from './answer-schema.ts';
import { Reservoir } from './reservoir.ts';

/** Messages sent by one span that count as a broadcast storm. */
const STORM_MESSAGES = 50;
const MAX_LOOPS = 10;
const MAX_LOOP_LENGTH = 20;
/** Messages per edge that are checked for reordering. */
const MAX_ORDERED_MESSAGES = 10_000;
const MAX_STORMS = 10;

interface EdgeTotals {
  from: string;
  to: string;
  count: number;
  errors: number;
  ms: Reservoir;
  /** Send and receive times of asynchronous messages. */
  deliveries: { sentUs: number; receivedUs: number }[];
}

/** Aggregates the received messages of traces incrementally. `ServiceGraph` adds the unanswered calls. */
export class FlowCounter {
  #unmatchedReceives = 0;
  /** Messages that were logged as sent but never as received. */
  #unmatchedSends = 0;
  #duplicates = 0;
  readonly #edges = new Map<string, EdgeTotals>();
  readonly #loops = new Map<string, { services: string[]; traces: number }>();
  readonly #storms: Flows['broadcast_storms'] = [];

  add(tree: TraceTree): void {
    this.#countEdges(tree);
    this.#findLoops(tree);
  }

  #countEdges(tree: TraceTree): void {
    const sent = new Map<SpanNode, number>();
    for (const node of tree.nodes) {
      const { kind, service, error } = node.span;
      if (node.isOrphan && (kind === 'server' || kind === 'consumer')) this.#unmatchedReceives += 1;
      this.#duplicates += countDuplicates(node);
      const caller = callerOf(node);
      if (caller === undefined) continue;
      // Each message has a client span of its own, so the sender is the span above that.
      increment(sent, caller.parent && !callerOf(caller) ? caller.parent : caller);
      const edge = this.#count(caller.span.service, service);
      if (error || caller.span.error) edge.errors += 1;
      // Use the caller's duration if it waited for this call alone, otherwise the callee's.
      edge.ms.add(durationUs(caller.children.length === 1 && kind !== 'consumer' ? caller : node) / 1000);
      if (kind === 'consumer' && edge.deliveries.length < MAX_ORDERED_MESSAGES)
        edge.deliveries.push({ sentUs: caller.startUs, receivedUs: node.startUs });
    }
    for (const [{ span }, messages] of sent) {
      if (messages < STORM_MESSAGES || this.#storms.length >= MAX_STORMS) continue;
      this.#storms.push({
        service: span.service,
        operation: span.operation,
        messages,
        trace_id: span.traceId,
      });
    }
  }

  /** Adds the messages found in log records. */
  addLogged(messages: Iterable<LoggedMessage>): void {
    for (const { from, to, sentMs, receivedMs } of messages) {
      if (receivedMs.length === 0) this.#unmatchedSends += 1;
      else if (Number.isNaN(sentMs)) this.#unmatchedReceives += 1;
      this.#duplicates += Math.max(0, receivedMs.length - 1);
      const [first] = receivedMs;
      if (from === undefined || to === undefined || first === undefined) continue;
      const edge = this.#count(from, to);
      if (Number.isNaN(sentMs) || Number.isNaN(first)) continue;
      edge.ms.add(first - sentMs);
      if (edge.deliveries.length < MAX_ORDERED_MESSAGES)
        edge.deliveries.push({ sentUs: sentMs * 1000, receivedUs: first * 1000 });
    }
  }

  /** Counts a message, and returns its edge. */
  #count(from: string, to: string): EdgeTotals {
    const key = `${from}\n${to}`;
    const edge = this.#edges.getOrInsertComputed(key, () => ({
      from,
      to,
      count: 0,
      errors: 0,
      ms: new Reservoir(),
      deliveries: [],
    }));
    edge.count += 1;
    return edge;
  }

  /** Finds calls to a service that is already on the call stack. */
  #findLoops(tree: TraceTree): void {
    /** The spans above the current one at which the service changes. */
    const stack: SpanNode[] = [];
    const onStack = new Map<string, number>();
    const reported = new Set<string>();
    for (const node of tree.nodes) {
      for (let top = stack.at(-1); top !== undefined && top.depth >= node.depth; top = stack.at(-1)) {
        increment(onStack, top.span.service, -1);
        stack.pop();
      }
      const [from, to] = [node.parent?.span.service, node.span.service];
      if (from === to) continue;
      if (onStack.get(to) && !reported.has(`${from}\n${to}`)) {
        reported.add(`${from}\n${to}`);
        const cycle = [...stack.slice(stack.findLastIndex(({ span }) => span.service === to)), node];
        const services = cycle.slice(0, MAX_LOOP_LENGTH).map(({ span }) => span.service);
        const key = services.join('\n');
        this.#loops.set(key, { services, traces: (this.#loops.get(key)?.traces ?? 0) + 1 });
      }
      stack.push(node);
      increment(onStack, to);
    }
  }

  /** The totals, busiest edges first. */
  flows(): Flows {
    const edges = [...this.#edges.values()].sort((a, b) => b.count - a.count);
    return {
      messages: sumBy(edges, ({ count }) => count),
      edges: edges.map(({ from, to, count, errors, ms }) => {
        const values = sortedCopy(ms.values);
        const at = (p: number): number => Math.round(quantileOfSorted(values, p) * 1000) / 1000;
        const times = values.length === 0 ? {} : { p50_ms: at(0.5), p95_ms: at(0.95), p99_ms: at(0.99) };
        return { from, to, count, errors, ...times };
      }),
      loops: [...this.#loops.values()].sort((a, b) => b.traces - a.traces).slice(0, MAX_LOOPS),
      broadcast_storms: this.#storms.sort((a, b) => b.messages - a.messages),
      unmatched_sends: this.#unmatchedSends,
      unmatched_receives: this.#unmatchedReceives,
      duplicates: this.#duplicates,
      reordered: sumBy(edges, ({ deliveries }) => inversions(deliveries)),
    };
  }
}

/** Counts the repeated deliveries of a producer's message to the same consumer. */
function countDuplicates({ span: { kind }, children }: SpanNode): number {
  if (kind !== 'producer') return 0;
  const consumers = children.flatMap(({ span }) =>
    span.kind === 'consumer' ? `${span.service}\n${span.operation}` : [],
  );
  return consumers.length - new Set(consumers).size;
}

/** Counts the messages that were received before one that was sent earlier. */
function inversions(deliveries: readonly { sentUs: number; receivedUs: number }[]): number {
  let count = 0;
  let latest = Number.NEGATIVE_INFINITY;
  for (const { receivedUs } of [...deliveries].sort((a, b) => a.sentUs - b.sentUs)) {
    if (receivedUs < latest) count += 1;
    else latest = receivedUs;
  }
  return count;
}

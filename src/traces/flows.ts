import { increment, sumBy } from '../common/counting.ts';
import { quantileOfSorted, sortedCopy } from '../common/statistics/quantile.ts';
import type { LoggedMessage } from './readers/log-messages.ts';
import { Sample } from './statistics.ts';
import { children, durationUs, type TraceTree } from './tree.ts';

export interface ServiceEdge {
  from: string;
  to: string;
  count: number;
  errors: number;
  /** The part of `count` that the receiver did not record. */
  unanswered?: number;
  /** Call latency or message transit time. Absent without timestamps. */
  p50_ms?: number;
  p95_ms?: number;
  p99_ms?: number;
}

/** Messages between services over many traces. */
export interface Flows {
  /** Those that the receiver recorded. */
  messages: number;
  edges: ServiceEdge[];
  /** Services that call each other in a cycle within one trace. */
  loops: { services: string[]; traces: number }[];
  /** Single spans that send very many messages. */
  broadcast_storms: { service: string; operation: string; messages: number; trace_id: string }[];
  /** Sends without a receiving span, although the receiver has spans elsewhere. */
  unmatched_sends: number;
  /** Receives whose sender is missing. */
  unmatched_receives: number;
  /** Repeated deliveries of a message to the same consumer. */
  duplicates: number;
  /** Messages received in a different order than they were sent. */
  reordered: number;
}

/** Messages sent by one span that count as a broadcast storm. */
const STORM_MESSAGES = 50;
const MAX_LOOPS = 10;
/** Messages per edge that are checked for reordering. */
const MAX_ORDERED_MESSAGES = 10_000;
const MAX_STORMS = 10;

interface Edge {
  from: string;
  to: string;
  count: number;
  errors: number;
  ms: Sample;
  /** Send and receive times of asynchronous messages. */
  deliveries: { sentUs: number; receivedUs: number }[];
}

/** Aggregates the received messages of traces incrementally. `ServiceGraph` adds the unanswered calls. */
export class FlowCounter {
  #messages = 0;
  #unmatchedReceives = 0;
  /** Messages that were logged as sent but never as received. */
  #unmatchedSends = 0;
  #duplicates = 0;
  readonly #edges = new Map<string, Edge>();
  readonly #loops = new Map<string, { services: string[]; traces: number }>();
  readonly #storms: Flows['broadcast_storms'] = [];

  add(tree: TraceTree): void {
    this.#countEdges(tree);
    this.#findLoops(tree);
  }

  #countEdges(tree: TraceTree): void {
    const { spans, parent, startUs, childFrom } = tree;
    const orphans = new Set(tree.orphans);
    const sent = new Map<number, number>();
    for (let at = 0; at < spans.length; at++) {
      const span = spans[at];
      if (span === undefined) continue;
      const above = parent[at] ?? -1;
      const caller = spans[above];
      if (caller !== undefined && caller.service !== span.service) {
        this.#messages += 1;
        const sender =
          spans[parent[above] ?? -1]?.service === caller.service ? (parent[above] ?? above) : above;
        increment(sent, sender);
        const edge = this.#edge(caller.service, span.service);
        edge.count += 1;
        if (span.error || caller.error) edge.errors += 1;
        // Use the caller's duration if it waited for this call alone, otherwise the callee's.
        const single = (childFrom[above + 1] ?? 0) - (childFrom[above] ?? 0) === 1;
        const timed = single && span.kind !== 'consumer' ? above : at;
        edge.ms.add(durationUs(tree, timed) / 1000);
        if (span.kind === 'consumer' && edge.deliveries.length < MAX_ORDERED_MESSAGES)
          edge.deliveries.push({ sentUs: startUs[above] ?? 0, receivedUs: startUs[at] ?? 0 });
      }
      if (orphans.has(at) && (span.kind === 'server' || span.kind === 'consumer'))
        this.#unmatchedReceives += 1;
      this.#duplicates += countDuplicates(tree, at);
    }
    for (const [at, messages] of sent) {
      const span = spans[at];
      if (messages < STORM_MESSAGES || span === undefined || this.#storms.length >= MAX_STORMS) continue;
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
      this.#messages += 1;
      const edge = this.#edge(from, to);
      edge.count += 1;
      if (Number.isNaN(sentMs) || Number.isNaN(first)) continue;
      edge.ms.add(first - sentMs);
      if (edge.deliveries.length < MAX_ORDERED_MESSAGES)
        edge.deliveries.push({ sentUs: sentMs * 1000, receivedUs: first * 1000 });
    }
  }

  #edge(from: string, to: string): Edge {
    const key = `${from}\n${to}`;
    let edge = this.#edges.get(key);
    if (edge === undefined) {
      edge = { from, to, count: 0, errors: 0, ms: new Sample(), deliveries: [] };
      this.#edges.set(key, edge);
    }
    return edge;
  }

  /** Finds calls to a service that is already on the call stack. */
  #findLoops(tree: TraceTree): void {
    const { spans, order, depth, parent } = tree;
    const path: string[] = [];
    const onPath = new Map<string, number>();
    const reported = new Set<string>();
    for (const at of order) {
      const level = depth[at] ?? 0;
      while (path.length > level) {
        const left = path.pop() ?? '';
        onPath.set(left, (onPath.get(left) ?? 1) - 1);
      }
      const service = spans[at]?.service ?? '';
      const from = spans[parent[at] ?? -1]?.service;
      if (from !== undefined && from !== service && (onPath.get(service) ?? 0) > 0) {
        const key = `${from}\n${service}`;
        if (!reported.has(key)) {
          reported.add(key);
          this.#addLoop(path, service);
        }
      }
      path.push(service);
      increment(onPath, service);
    }
  }

  #addLoop(path: readonly string[], service: string): void {
    const cycle: string[] = [];
    for (let i = path.length - 1; i >= 0 && path[i] !== service; i--)
      if (cycle.at(-1) !== path[i]) cycle.push(path[i] ?? '');
    const services = [service, ...cycle.reverse(), service].slice(0, 20);
    const key = services.join('\n');
    const known = this.#loops.get(key);
    if (known === undefined) this.#loops.set(key, { services, traces: 1 });
    else known.traces += 1;
  }

  /** The totals, busiest edges first. */
  flows(): Flows {
    const edges = [...this.#edges.values()].sort((a, b) => b.count - a.count);
    return {
      messages: this.#messages,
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
function countDuplicates(tree: TraceTree, at: number): number {
  if (tree.spans[at]?.kind !== 'producer') return 0;
  const consumers = [...children(tree, at)].flatMap((child) => {
    const span = tree.spans[child];
    return span?.kind === 'consumer' ? `${span.service}\n${span.operation}` : [];
  });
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

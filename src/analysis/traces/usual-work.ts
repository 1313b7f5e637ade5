/**
 * Learns how long each operation usually takes over many traces, so that a slow span in one trace can be recognized. A
 * span's *own time* is the part of its duration that its children do not cover.
 */

import { median, quantile } from '#common/statistics/quantile';
import { durationUs, type SpanNode, selfUs, type TraceTree } from '#telemetry/spans/tree';
import { Reservoir } from './reservoir.ts';

/** Bounds memory if every span has a unique name. Further operations are ignored. */
const MAX_OPERATIONS = 20_000;
/** Fewer samples give no reliable median and deviation. */
const MIN_SAMPLES = 10;
/** Scales the median absolute deviation to the standard deviation of a normal distribution. */
const MAD_TO_SIGMA = 1.4826;

/** The own time of an operation over many traces. */
interface UsualTime {
  medianMs: number;
  /** The 95th percentile, or four deviations above the median if that is more. */
  limitMs: number;
  count: number;
}

/** The own times of operations over many traces, against which the spans of one trace are judged. */
export class UsualWork {
  readonly services = new Set<string>();
  readonly #times = new Map<string, Reservoir>();

  add(tree: TraceTree): void {
    for (const node of tree.nodes) {
      this.services.add(node.span.service);
      const call = classifyCall(node);
      const key = workKey(node, call);
      if (this.#times.size < MAX_OPERATIONS && !this.#times.has(key)) this.#times.set(key, new Reservoir());
      this.#times.get(key)?.add(call.gapMs ?? ownUs(node) / 1000);
    }
  }

  /** The usual time of spans with the same operation and callee; undefined if there are too few. */
  timeOf(node: SpanNode): UsualTime | undefined {
    const values = this.#times.get(workKey(node, classifyCall(node)))?.values ?? [];
    if (values.length < MIN_SAMPLES) return undefined;
    const medianMs = median(values);
    const deviation = MAD_TO_SIGMA * median(values.map((ms) => Math.abs(ms - medianMs)));
    const limitMs = Math.max(quantile(values, 0.95), medianMs + 4 * deviation);
    return { medianMs, limitMs, count: values.length };
  }
}

function workKey({ span }: SpanNode, { callee = '' }: OutgoingCall): string {
  return `${span.service}\n${span.operation}\n${callee}`;
}

/** A span viewed as a call to another service. */
interface OutgoingCall {
  callee: string | undefined;
  /** The time that the callee's span does not cover. */
  gapMs: number | undefined;
  /** The callee recorded no span. */
  unanswered: boolean;
}

const NO_CALL: OutgoingCall = { callee: undefined, gapMs: undefined, unanswered: false };

/** A span is a call if its only child is in another service, or if it is a client or producer without children. */
export function classifyCall(node: SpanNode): OutgoingCall {
  const { span, children } = node;
  const [child] = children;
  if (child === undefined) {
    const calls = span.kind === 'client' || span.kind === 'producer';
    return calls ? { callee: span.peer, gapMs: undefined, unanswered: true } : NO_CALL;
  }
  if (children.length > 1 || child.span.service === span.service) return NO_CALL;
  const gapMs = Math.max(0, durationUs(node) - durationUs(child)) / 1000;
  return { callee: child.span.service, gapMs, unanswered: false };
}

/**
 * The self time of a span. Instrumentation that loses its context records a child as a sibling. So if a leaf
 * overlaps the next sibling of its service and that sibling has children, the overlap counts as the sibling's.
 */
export function ownUs(node: SpanNode): number {
  const { span, children, next } = node;
  if (children.length > 0 || !next?.children.length || next.span.service !== span.service)
    return selfUs(node);
  return durationUs(node) - Math.max(0, Math.min(node.endUs, next.endUs) - next.startUs);
}

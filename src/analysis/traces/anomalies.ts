import { firstOfEach } from '#common/collections';
import { highestFirst, sumBy } from '#common/counting';
import { duration } from '#common/format-numbers';
import { counted } from '#common/plural';
import {
  durationUs,
  hasFailedChild,
  isAsyncChild,
  type SpanNode,
  type TraceTree,
} from '#telemetry/spans/tree';
import type { TraceAnomaly } from './answer-schema.ts';
import { criticalTimes, type PathSection } from './critical-path.ts';
import { classifyCall, type UsualWork } from './usual-work.ts';

/** Span ids listed per anomaly. */
const MAX_IDS = 5;
const MAX_PER_TYPE = 4;
/** Shorter delays are not reported. */
const MIN_SLOW_US = 5000;
const MIN_REPEATS = 5;
const MIN_FAN_OUT = 10;

/** Spans may overlap their parent by this much, since exporters round times. */
const TOLERANCE_US = 1000;

/** The anomalies of a trace, most severe first. */
export function findAnomalies(
  tree: TraceTree,
  usual: UsualWork,
  path: readonly PathSection[],
): TraceAnomaly[] {
  const found = [
    ...errorOrigins(tree),
    ...slowSpans(usual, path),
    ...missingSpans(tree, usual),
    ...tree.nodes.flatMap((node) => outsideParent(node) ?? []),
    ...tree.nodes.flatMap(repeatedCalls),
  ];
  const order = { high: 0, medium: 1, low: 2 };
  const sorted = found.sort((a, b) => order[a.severity] - order[b.severity]);
  return firstOfEach(sorted, ({ type }) => type, MAX_PER_TYPE);
}

/** A score in 0..1 that combines the anomalies, weighted by severity, with the slowdown relative to the median. */
export function anomalyScore(anomalies: readonly TraceAnomaly[], slowdown: number): number {
  const weight = { high: 0.5, medium: 0.2, low: 0.05 };
  let normal = 1;
  for (const { severity } of anomalies) normal *= 1 - weight[severity];
  normal *= 1 / (1 + Math.max(0, Math.log2(Math.max(1, slowdown)) / 3));
  return Math.round((1 - normal) * 100) / 100;
}

/** The fields of an anomaly that say where it is. The service is that of the first span. */
function locate(nodes: readonly SpanNode[]): Pick<TraceAnomaly, 'span_ids' | 'service'> {
  const span_ids = nodes.slice(0, MAX_IDS).map(({ span }) => span.spanId);
  return { span_ids, service: nodes[0]?.span.service ?? '' };
}

const nameOf = ({ span }: SpanNode): string => `${span.service} ${span.operation}`;

/** Errors of spans that have no failed child, grouped by operation and message. Propagated errors are only counted. */
function errorOrigins(tree: TraceTree): TraceAnomaly[] {
  const failed = tree.nodes.filter(({ span }) => span.error);
  const origins = failed.filter((node) => !hasFailedChild(node));
  const summarize = (node: SpanNode): string => {
    const { unanswered, callee } = classifyCall(node);
    const where = unanswered && callee !== undefined ? `, calling ${callee}` : '';
    return `${nameOf(node)} failed${where}; none of its child spans failed`;
  };
  const propagated = failed.length - origins.length;
  const groups = Map.groupBy(origins, (node) => `${summarize(node)}\n${node.span.message}`);
  return [...groups.values()].flatMap((group, i): TraceAnomaly | [] => {
    const [first] = group;
    if (first === undefined) return [];
    const above = i === 0 && propagated > 0 ? ` (propagated by ${counted(propagated, 'ancestor span')})` : '';
    return {
      type: 'error-origin',
      severity: 'high',
      ...locate(group),
      summary: summarize(first) + (group.length > 1 ? ` (${group.length} times)` : ''),
      evidence: (first.span.message ?? 'the span has error status but no message') + above,
    };
  });
}

/** The spans with a twentieth of the critical path or more whose own time is above the usual, longest first. */
function slowSpans(usual: UsualWork, path: readonly PathSection[]): TraceAnomaly[] {
  const totalUs = sumBy(path, durationUs);
  const long = [...criticalTimes(path)].filter(([, us]) => us >= Math.max(totalUs * 0.05, MIN_SLOW_US));
  return highestFirst(long).flatMap(([node, us]): TraceAnomaly | [] => {
    const { callee, gapMs: ownMs = us / 1000, unanswered } = classifyCall(node);
    const known = usual.timeOf(node);
    if (known === undefined || ownMs <= known.limitMs) return [];
    const between = unanswered
      ? ` calling ${callee}, which recorded no span`
      : ` before and after ${callee} handled the call`;
    return {
      type: 'slow',
      severity: us > totalUs * 0.25 ? 'high' : 'medium',
      ...locate([node]),
      summary: `${nameOf(node)} spent ${duration(ownMs)} of self time${callee === undefined ? '' : between}, ${Math.round((us / totalUs) * 100)}% of the trace`,
      evidence: `usually ${duration(known.medianMs)} (median of ${known.count}), at most ${duration(known.limitMs)}`,
    };
  });
}

/** Parents that are not in the trace, and successful calls to a traced service that recorded no span. */
function missingSpans(tree: TraceTree, usual: UsualWork): TraceAnomaly[] {
  const found: TraceAnomaly[] = [];
  const orphans = tree.roots.filter(({ isOrphan }) => isOrphan);
  if (orphans[0] !== undefined)
    found.push({
      type: 'missing-span',
      severity: 'medium',
      ...locate(orphans),
      summary: `${counted(orphans.length, 'span has', 'spans have')} a parent that is not in the trace`,
      evidence: `parent ${orphans[0].span.parentId} of ${nameOf(orphans[0])} was not exported, not sampled, or is in a file that was not provided`,
    });
  for (const node of tree.nodes) {
    const { span } = node;
    const { unanswered, callee } = classifyCall(node);
    if (!unanswered || span.error || callee === undefined || !usual.services.has(callee)) continue;
    found.push({
      type: 'missing-span',
      severity: 'low',
      span_ids: [span.spanId],
      service: callee,
      summary: `${span.service} called ${callee} (${span.operation}), which recorded no span`,
      evidence: `${callee} has spans in other traces`,
    });
  }
  return found;
}

/** The anomaly of a span that starts before its caller or ends after its parent. */
function outsideParent(node: SpanNode): TraceAnomaly | undefined {
  const { span, parent, startUs, endUs } = node;
  if (parent === undefined) return undefined;
  if (startUs < parent.startUs - TOLERANCE_US && span.service !== parent.span.service)
    return {
      type: 'clock-skew',
      severity: 'low',
      ...locate([node]),
      summary: `${nameOf(node)} starts ${duration((parent.startUs - startUs) / 1000)} before its caller ${parent.span.service}`,
      evidence: 'a span cannot start before its caller, so the clocks differ',
    };
  if (endUs <= parent.endUs + TOLERANCE_US) return undefined;
  if (parent.span.error && !span.error && !isAsyncChild(node))
    return {
      type: 'cut-short',
      severity: 'high',
      span_ids: [parent.span.spanId, span.spanId],
      service: span.service,
      summary: `${parent.span.service} gave up on ${nameOf(node)} after ${duration(durationUs(parent) / 1000)}; the callee finished ${duration((endUs - parent.endUs) / 1000)} later`,
      evidence: parent.span.message ?? 'the caller failed, the callee did not',
    };
  const [when, lateUs] = startUs >= parent.endUs ? ['starts after', startUs] : ['outlasts', endUs];
  return {
    type: 'late-async',
    severity: 'low',
    ...locate([node]),
    summary: `${nameOf(node)} ${when} its parent ${parent.span.operation} by ${duration((lateUs - parent.endUs) / 1000)}: the parent did not wait for it, so the time after the parent ends is not on the critical path`,
    evidence: isAsyncChild(node)
      ? 'asynchronous handoff (consumer or follows-from)'
      : "it runs outside its parent's time range",
  };
}

/** Repeated operations under one parent: retries, N+1 calls and fan-outs. */
function repeatedCalls(parent: SpanNode): TraceAnomaly[] {
  if (parent.children.length < 2) return [];
  return [...Map.groupBy(parent.children, nameOf).values()].flatMap(
    (calls) => classifyRepeats(parent, calls) ?? [],
  );
}

function classifyRepeats({ span: caller }: SpanNode, calls: readonly SpanNode[]): TraceAnomaly | undefined {
  const [first] = calls;
  // An agent calls a model and the same tools many times. Its repeats are judged by their input and result.
  if (calls.length < 2 || first === undefined || first.span.step) return undefined;
  const endedBeforeNext = calls.filter(({ endUs }, i) => (calls[i + 1]?.startUs ?? -Infinity) >= endUs - 1);
  const retried = endedBeforeNext.filter(({ span }) => span.error).length;
  const took = duration(sumBy(calls, durationUs) / 1000);
  const place = { ...locate(calls), service: caller.service };
  const repeats = `${nameOf(first)} ${calls.length} times`;
  if (retried > 0)
    return {
      type: 'retry',
      severity: 'medium',
      ...place,
      summary: `${caller.operation} tried ${repeats}; the last attempt ${calls.at(-1)?.span.error ? 'failed' : 'succeeded'}`,
      evidence: `${counted(retried, 'retry')} after a failure; all attempts together took ${took}`,
    };
  if (calls.length >= MIN_REPEATS && endedBeforeNext.length >= (calls.length - 1) * 0.8)
    return {
      type: 'n-plus-1',
      severity: calls.length >= 4 * MIN_REPEATS ? 'medium' : 'low',
      ...place,
      summary: `${caller.operation} calls ${repeats} sequentially`,
      evidence: `${took} in total; batching or parallelizing the calls would save most of it`,
    };
  if (calls.length < MIN_FAN_OUT) return undefined;
  return {
    type: 'fan-out',
    severity: 'low',
    ...place,
    summary: `${caller.operation} calls ${repeats} in parallel`,
    evidence: `${took} in total; the caller waits for the slowest`,
  };
}

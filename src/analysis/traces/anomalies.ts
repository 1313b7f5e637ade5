/**
 * Finds what is unusual in one trace: where errors began, slow or missing spans, spans outside their parent's time,
 * retries, N+1 calls and fan-outs. The *critical path* is the chain of spans that the trace waited for. `UsualWork` has
 * the typical times of each operation over all traces.
 */

import { firstOfEach, maxBy } from '#common/collections';
import { highestFirst, sumBy } from '#common/counting';
import { duration } from '#common/format-numbers';
import { counted } from '#common/plural';
import { isAfter, orderOf, precisionUs } from '#telemetry/spans/precision';
import {
  callerOf,
  durationUs,
  hasFailedChild,
  isAsyncChild,
  type SpanNode,
  type TraceTree,
} from '#telemetry/spans/tree';
import type { TraceAnomaly } from './answer-schema.ts';
import { offsetBounds, TOLERANCE_US } from './clock-skew.ts';
import { criticalTimes, type PathSection } from './critical-path.ts';
import { isSurvived, passesErrorOn } from './error-flow.ts';
import { classifyCall, type UsualWork } from './usual-work.ts';

/** Span ids listed per anomaly. */
const MAX_IDS = 5;
const MAX_PER_TYPE = 4;
/** Shorter delays are not reported. */
const MIN_SLOW_US = 5000;
/** The fewest sequential calls of one operation, not counting retries, that are reported as N+1 calls. */
const MIN_REPEATS = 5;
/** The fewest parallel calls of one operation that are reported as a fan-out. A few parallel calls are normal. */
const MIN_FAN_OUT = 10;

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
  // Without any anomaly, twice the median scores 0.25, and 8 times the median scores 0.5.
  normal *= 1 / (1 + Math.max(0, Math.log2(Math.max(1, slowdown)) / 3));
  return Math.round((1 - normal) * 100) / 100;
}

/** The fields of an anomaly that say where it is. The service is that of the first span. */
function locate(nodes: readonly SpanNode[]): Pick<TraceAnomaly, 'span_ids' | 'service'> {
  const span_ids = nodes.slice(0, MAX_IDS).map(({ span }) => span.spanId);
  return { span_ids, service: nodes[0]?.span.service ?? '' };
}

const nameOf = ({ span }: SpanNode): string => `${span.service} ${span.operation}`;

/**
 * The errors that began in a span and not in its child, grouped by operation and message. Propagated errors are only
 * counted.
 */
function errorOrigins(tree: TraceTree): TraceAnomaly[] {
  const failed = tree.nodes.filter(({ span }) => span.error);
  const origins = failed.filter((node) => !passesErrorOn(node));
  const summarize = (node: SpanNode): string => {
    const { unanswered, callee } = classifyCall(node);
    const where = unanswered && callee !== undefined ? `, calling ${callee}` : '';
    const below = hasFailedChild(node)
      ? 'it had gone on after a failed child span'
      : 'none of its child spans failed';
    return `${nameOf(node)} failed${where}; ${below}`;
  };
  const groups = Map.groupBy(origins, (node) => `${summarize(node)}\n${node.span.message}`);
  return [...groups.values()].slice(0, MAX_PER_TYPE).flatMap((group): TraceAnomaly | [] => {
    const [first] = group;
    if (first === undefined) return [];
    const propagated = failedAbove(group).size;
    const above = propagated > 0 ? ` (propagated by ${counted(propagated, 'ancestor span')})` : '';
    return {
      type: 'error-origin',
      severity: 'high',
      ...locate(group),
      summary: summarize(first) + (group.length > 1 ? ` (${group.length} times)` : ''),
      evidence: (first.span.message ?? 'the span has error status but no message') + above,
    };
  });
}

/** The ancestors to which the errors of `nodes` propagated. */
function failedAbove(nodes: readonly SpanNode[]): Set<SpanNode> {
  const above = new Set<SpanNode>();
  for (const first of nodes)
    for (
      let node = first;
      node.parent?.span.error && !above.has(node.parent) && !isSurvived(node);
      node = node.parent
    )
      above.add(node.parent);
  return above;
}

/**
 * The spans that take at least 5% of the critical path and whose own time is above the usual, longest first. A span
 * with over a quarter of the path has high severity.
 */
function slowSpans(usual: UsualWork, path: readonly PathSection[]): TraceAnomaly[] {
  const totalUs = sumBy(path, durationUs);
  const long = [...criticalTimes(path)].filter(([, us]) => us >= Math.max(totalUs * 0.05, MIN_SLOW_US));
  return highestFirst(long).flatMap(([node, us]): TraceAnomaly | [] => {
    const { callee, gapMs: ownMs = us / 1000, unanswered } = classifyCall(node);
    const known = usual.timeOf(node);
    if (known === undefined || ownMs <= known.limitMs) return [];
    const between = unanswered
      ? ` calling ${callee}, which recorded no span for it`
      : ` before and after ${callee} handled the call`;
    return {
      type: 'slow',
      severity: us > totalUs * 0.25 ? 'high' : 'medium',
      ...locate([node]),
      summary: `${nameOf(node)} spent ${duration(ownMs)} of self time${callee === undefined ? '' : between}, ${Math.round((us / totalUs) * 100)}% of the critical path`,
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
      summary: `${span.service} called ${callee} (${span.operation}), which recorded no span for it`,
      evidence: `${callee} has spans in other traces`,
    });
  }
  return found;
}

/** The anomaly of a span that starts before its caller or ends after its parent. */
function outsideParent(node: SpanNode): TraceAnomaly | undefined {
  const { span, parent, startUs, endUs } = node;
  if (parent === undefined) return undefined;
  const isRemote = callerOf(node) !== undefined;
  if (isRemote && offsetBounds(node, parent).high < -TOLERANCE_US)
    return {
      type: 'clock-skew',
      severity: 'low',
      ...locate([node]),
      summary: `${nameOf(node)} starts ${duration((parent.startUs - startUs) / 1000)} before its caller ${parent.span.service}`,
      evidence: 'a span cannot start before its caller, so the clocks differ',
    };
  if (endUs <= parent.endUs + Math.max(TOLERANCE_US, precisionUs([parent, node]))) return undefined;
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
    summary: `${nameOf(node)} ${when} its parent ${parent.span.operation} by ${duration((lateUs - parent.endUs) / 1000)}; the time after the parent ends is not on the critical path`,
    evidence: isAsyncChild(node)
      ? 'asynchronous handoff (consumer or follows-from)'
      : `the parent did not wait for it${isRemote ? ', or their clocks differ' : ''}`,
  };
}

/** Repeated operations under one parent: retries, N+1 calls and fan-outs. */
function repeatedCalls(parent: SpanNode): TraceAnomaly[] {
  if (parent.children.length < 2) return [];
  return [...Map.groupBy(parent.children, nameOf).values()].flatMap(
    // An AI agent normally repeats its model and tool calls. `AgentSurvey` judges those by input and result.
    (calls) => (calls.length < 2 || calls[0]?.span.step ? [] : classifyRepeats(parent, calls)),
  );
}

function classifyRepeats(parent: SpanNode, calls: readonly SpanNode[]): TraceAnomaly[] {
  const describe = (some: readonly SpanNode[], verb: string) => ({
    place: { ...locate(some), service: parent.span.service },
    repeats: `${parent.span.operation} ${verb} ${some[0] && nameOf(some[0])} ${some.length} times`,
    took: duration(sumBy(some, durationUs) / 1000),
  });
  const found: TraceAnomaly[] = [];
  const tasks = groupAttempts(calls);
  const attempts = maxBy(tasks, ({ length }) => length) ?? [];
  if (attempts.length > 1) {
    const { place, repeats, took } = describe(attempts, 'tried');
    found.push({
      type: 'retry',
      severity: 'medium',
      ...place,
      summary: `${repeats}; the last attempt ${attempts.at(-1)?.span.error ? 'failed' : 'succeeded'}`,
      evidence: `${counted(attempts.length - 1, 'retry')} after a failure; all attempts together took ${took}`,
    });
  }
  if (tasks.length < MIN_REPEATS) return found;
  const order = orderOf(calls, parent);
  const { place, repeats, took } = describe(calls, 'calls');
  if (order === 'sequential')
    found.push({
      type: 'n-plus-1',
      // Twenty or more sequential calls are worth batching more urgently than five.
      severity: calls.length >= 4 * MIN_REPEATS ? 'medium' : 'low',
      ...place,
      summary: `${repeats} sequentially`,
      evidence: `${took} in total; batching or parallelizing the calls would save most of it`,
    });
  else if (order === 'parallel' && calls.length >= MIN_FAN_OUT)
    found.push({
      type: 'fan-out',
      severity: 'low',
      ...place,
      summary: `${repeats} in parallel`,
      evidence: `${took} in total; the caller waits for the slowest`,
    });
  return found;
}

/** Groups the calls of one operation into tasks. A call that follows a failed call is a retry in the same task. */
function groupAttempts(calls: readonly SpanNode[]): SpanNode[][] {
  const tasks: SpanNode[][] = [];
  for (const [i, call] of calls.entries()) {
    const before = calls[i - 1];
    if (before?.span.error && isAfter(call, before)) tasks.at(-1)?.push(call);
    else tasks.push([call]);
  }
  return tasks;
}

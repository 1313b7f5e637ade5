import { firstOfEach, groupBy, memoize } from '../common/collections.ts';
import { increment, sum, sumBy } from '../common/counting.ts';
import { duration } from '../common/format-numbers.ts';
import { counted } from '../common/plural.ts';
import { quantileOfSorted, sortedCopy } from '../common/statistics/quantile.ts';
import { isAsyncChild, type PathSection } from './critical-path.ts';
import { classifyCall, hasFailedChild, type Profile } from './profile.ts';
import { robustDeviation } from './statistics.ts';
import { children, durationUs, type TraceTree } from './tree.ts';

/** Something unusual in one trace. */
export interface Anomaly {
  type:
    | 'error-origin'
    | 'slow'
    | 'cut-short'
    | 'retry'
    | 'n-plus-1'
    | 'fan-out'
    | 'missing-span'
    | 'late-async'
    | 'clock-skew';
  severity: 'high' | 'medium' | 'low';
  span_ids: string[];
  service: string;
  summary: string;
  evidence: string;
}

/** Span ids listed per anomaly. */
const MAX_IDS = 5;
const MAX_PER_TYPE = 4;
/** Samples needed for a baseline. */
const MIN_BASELINE_SAMPLES = 10;
/** Shorter delays are not reported. */
const MIN_SLOW_US = 5000;
const MIN_REPEATS = 5;
const MIN_FAN_OUT = 10;

/** The anomalies of a trace, most severe first. `profile` is the baseline for its operations. */
export function findAnomalies(tree: TraceTree, profile: Profile, path: readonly PathSection[]): Anomaly[] {
  const found = [
    ...errorOrigins(tree),
    ...slowSpans(tree, profile, path),
    ...edgeAnomalies(tree, profile),
    ...repeatedCalls(tree),
  ];
  const order = { high: 0, medium: 1, low: 2 };
  const sorted = found.sort((a, b) => order[a.severity] - order[b.severity]);
  return firstOfEach(sorted, ({ type }) => type, MAX_PER_TYPE);
}

/** A score in 0..1 that combines the anomalies, weighted by severity, with the slowdown relative to the median. */
export function anomalyScore(anomalies: readonly Anomaly[], slowdown: number): number {
  const weight = { high: 0.5, medium: 0.2, low: 0.05 };
  let normal = 1;
  for (const { severity } of anomalies) normal *= 1 - weight[severity];
  normal *= 1 / (1 + Math.max(0, Math.log2(Math.max(1, slowdown)) / 3));
  return Math.round((1 - normal) * 100) / 100;
}

/**
 * Errors of spans that have no failed child, grouped by operation and message. Propagated errors are only counted.
 */
function errorOrigins(tree: TraceTree): Anomaly[] {
  const failed = [...tree.order].filter((at) => tree.spans[at]?.error);
  const origins = failed.flatMap((at) => {
    const span = tree.spans[at];
    if (span === undefined || hasFailedChild(tree, at)) return [];
    const call = classifyCall(tree, at);
    const where = call.unanswered && call.callee !== undefined ? `, calling ${call.callee}` : '';
    const summary = `${span.service} ${span.operation} failed${where}; none of its child spans failed`;
    return { span, summary, evidence: span.message ?? 'the span has error status but no message' };
  });
  const groups = groupBy(origins, ({ summary, evidence }) => `${summary}\n${evidence}`);
  const anomalies = [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map(
      ({ span, summary, evidence }): Anomaly => ({
        type: 'error-origin',
        severity: 'high',
        span_ids: group.slice(0, MAX_IDS).map((origin) => origin.span.spanId),
        service: span.service,
        summary: group.length > 1 ? `${summary} (${group.length} times)` : summary,
        evidence,
      }),
    ),
  );
  const propagated = failed.length - origins.length;
  const first = anomalies[0];
  if (first !== undefined && propagated > 0)
    first.evidence += ` (propagated by ${counted(propagated, 'ancestor span')})`;
  return anomalies;
}

function slowSpans(tree: TraceTree, profile: Profile, path: readonly PathSection[]): Anomaly[] {
  const critical = new Map<number, number>();
  for (const { span, startUs, endUs } of path) increment(critical, span, endUs - startUs);
  const total = sum([...critical.values()]);
  const baselineOf = memoize((key: string) => baselineLatency(profile, key));
  const found: (Anomaly & { us: number })[] = [];
  for (const [at, us] of critical) {
    const span = tree.spans[at];
    if (span === undefined || us < total * 0.05 || us < MIN_SLOW_US) continue;
    const { callee, gapMs, unanswered } = classifyCall(tree, at);
    const known = baselineOf(`${span.service}\n${span.operation}\n${callee ?? ''}`);
    const ownMs = gapMs ?? us / 1000;
    if (known === undefined || ownMs <= known.limit) continue;
    const between =
      callee === undefined
        ? ''
        : unanswered
          ? ` calling ${callee}, which recorded no span`
          : ` before and after ${callee} handled the call`;
    found.push({
      type: 'slow',
      severity: us > total * 0.25 ? 'high' : 'medium',
      span_ids: [span.spanId],
      service: span.service,
      summary: `${span.service} ${span.operation} spent ${duration(ownMs)} of self time${between}, ${Math.round((us / total) * 100)}% of the trace`,
      evidence: `usually ${duration(known.median)} (median of ${known.count}), at most ${duration(known.limit)}`,
      us,
    });
  }
  return found.sort((a, b) => b.us - a.us).map(({ us, ...anomaly }) => anomaly);
}

function baselineLatency(
  profile: Profile,
  key: string,
): { limit: number; median: number; count: number } | undefined {
  const values = profile.work.get(key)?.values;
  if (values === undefined || values.length < MIN_BASELINE_SAMPLES) return undefined;
  const ordered = sortedCopy(values);
  const median = quantileOfSorted(ordered, 0.5);
  return {
    median,
    limit: Math.max(quantileOfSorted(ordered, 0.95), median + 4 * robustDeviation(ordered, median)),
    count: values.length,
  };
}

/** Anomalies between a span and its parent or callee. */
function edgeAnomalies(tree: TraceTree, profile: Profile): Anomaly[] {
  const found: Anomaly[] = [];
  const { spans, parent, startUs, endUs } = tree;
  if (tree.orphans.length > 0) {
    const first = spans[tree.orphans[0] ?? 0];
    found.push({
      type: 'missing-span',
      severity: 'medium',
      span_ids: tree.orphans.slice(0, MAX_IDS).map((at) => spans[at]?.spanId ?? ''),
      service: first?.service ?? '',
      summary: `${counted(tree.orphans.length, 'span has', 'spans have')} a parent that is not in the trace`,
      evidence: `parent ${first?.parentId} of ${first?.service} ${first?.operation} was not exported, not sampled, or is in a file that was not provided`,
    });
  }
  for (let at = 0; at < spans.length; at++) {
    const span = spans[at];
    const above = spans[parent[at] ?? -1];
    if (span === undefined) continue;
    const call = classifyCall(tree, at);
    if (call.unanswered && !span.error) {
      const answered = call.callee !== undefined && profile.services.has(call.callee);
      if (answered) {
        found.push({
          type: 'missing-span',
          severity: 'low',
          span_ids: [span.spanId],
          service: call.callee ?? '',
          summary: `${span.service} called ${call.callee} (${span.operation}), which recorded no span`,
          evidence: `${call.callee} has spans in other traces`,
        });
      }
    }
    if (above === undefined) continue;
    const [start, end] = [startUs[at] ?? 0, endUs[at] ?? 0];
    const [from, to] = [startUs[parent[at] ?? 0] ?? 0, endUs[parent[at] ?? 0] ?? 0];
    const names = `${span.service} ${span.operation}`;
    if (start < from - 1000 && span.service !== above.service) {
      found.push({
        type: 'clock-skew',
        severity: 'low',
        span_ids: [span.spanId],
        service: span.service,
        summary: `${names} starts ${duration((from - start) / 1000)} before its caller ${above.service}`,
        evidence: 'a span cannot start before its caller, so the clocks differ',
      });
    } else if (above.error && !span.error && end > to + 1000 && !isAsyncChild(tree, at)) {
      found.push({
        type: 'cut-short',
        severity: 'high',
        span_ids: [above.spanId, span.spanId],
        service: span.service,
        summary: `${above.service} gave up on ${names} after ${duration((to - from) / 1000)}; the callee finished ${duration((end - to) / 1000)} later`,
        evidence: above.message ?? 'the caller failed, the callee did not',
      });
    } else if (end > to + 1000) {
      const when = start >= to ? 'starts after' : 'outlasts';
      const ms = duration((start >= to ? start - to : end - to) / 1000);
      found.push({
        type: 'late-async',
        severity: 'low',
        span_ids: [span.spanId],
        service: span.service,
        summary: `${names} ${when} its parent ${above.operation} by ${ms}: the parent did not wait for it, so the time after the parent ends is not on the critical path`,
        evidence: isAsyncChild(tree, at)
          ? 'asynchronous handoff (consumer or follows-from)'
          : "it runs outside its parent's time range",
      });
    }
  }
  return found;
}

/** Repeated operations under one parent: retries, N+1 calls and fan-outs. */
function repeatedCalls(tree: TraceTree): Anomaly[] {
  const found: Anomaly[] = [];
  for (const at of tree.order) {
    const from = tree.childFrom[at] ?? 0;
    if ((tree.childFrom[at + 1] ?? 0) - from < 2) continue;
    const groups = groupBy(children(tree, at), (child) => {
      const span = tree.spans[child];
      return `${span?.service}\n${span?.operation}`;
    });
    for (const group of groups.values()) {
      const anomaly = classifyRepeats(tree, at, group);
      if (anomaly !== undefined) found.push(anomaly);
    }
  }
  return found;
}

function classifyRepeats(tree: TraceTree, parent: number, group: readonly number[]): Anomaly | undefined {
  const above = tree.spans[parent];
  const first = tree.spans[group[0] ?? 0];
  // An agent calls a model and the same tools many times. Its repeats are judged by their input and result.
  if (group.length < 2 || above === undefined || first === undefined || first.step) return undefined;
  let serial = 0;
  let retried = 0;
  for (let i = 1; i < group.length; i++) {
    const [before, now] = [group[i - 1] ?? 0, group[i] ?? 0];
    const follows = (tree.startUs[now] ?? 0) >= (tree.endUs[before] ?? 0) - 1;
    if (follows) serial += 1;
    if (follows && tree.spans[before]?.error === true) retried += 1;
  }
  const took = sumBy(group, (at) => durationUs(tree, at)) / 1000;
  const base = {
    span_ids: group.slice(0, MAX_IDS).map((at) => tree.spans[at]?.spanId ?? ''),
    service: above.service,
  };
  const name = `${first.service} ${first.operation}`;
  if (retried > 0) {
    const last = tree.spans[group.at(-1) ?? 0];
    return {
      ...base,
      type: 'retry',
      severity: 'medium',
      summary: `${above.operation} tried ${name} ${group.length} times; the last attempt ${last?.error === true ? 'failed' : 'succeeded'}`,
      evidence: `${counted(retried, 'retry')} after a failure; all attempts together took ${duration(took)}`,
    };
  }
  if (group.length >= MIN_REPEATS && serial >= (group.length - 1) * 0.8)
    return {
      ...base,
      type: 'n-plus-1',
      severity: group.length >= 4 * MIN_REPEATS ? 'medium' : 'low',
      summary: `${above.operation} calls ${name} ${group.length} times sequentially`,
      evidence: `${duration(took)} in total; batching or parallelizing the calls would save most of it`,
    };
  if (group.length < MIN_FAN_OUT) return undefined;
  return {
    ...base,
    type: 'fan-out',
    severity: 'low',
    summary: `${above.operation} calls ${name} ${group.length} times in parallel`,
    evidence: `${duration(took)} in total; the caller waits for the slowest`,
  };
}

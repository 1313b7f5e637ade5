/** All tests on a set of traces. */

import type { Period } from '#common/interval';
import { median } from '#common/statistics/quantile';
import { inOrder, type Operation, type Request, type Trace } from '#telemetry/requests/request';
import { type BadRequests, findBadRequests } from './bad-requests.ts';
import { hostFinder, type NodeNamer, nodeNamer } from './peers/nodes.ts';
import { findRollouts, type Rollout } from './rollouts.ts';
import { type Usual, usualDurations } from './series.ts';

export interface RequestSurvey {
  readonly requests: readonly Request[];
  /** The requests that have no parent. */
  readonly entries: readonly Request[];
  /** Each list in order. */
  readonly byOperation: ReadonlyMap<Operation, readonly Request[]>;
  /** The requests that call another service or a server. */
  readonly calls: readonly Request[];
  /** The time of the requests, without those of a baseline. */
  readonly span: Period;
  readonly usual: Usual;
  readonly problems: readonly BadRequests[];
  readonly rollouts: readonly Rollout[];
  readonly nodeOf: NodeNamer;
  /** The name of the host with an IP address, as the spans state it. */
  hostAt(address: string): string | undefined;
}

/** A request this many times further from the middle than most has a wrong time. */
const STRAY_FACTOR = 20;

/** @param hasTime whether to begin another family of tests */
export function surveyRequests(traces: readonly Trace[], hasTime: () => boolean = () => true): RequestSurvey {
  const requests = traces.flatMap((trace) => trace.requests);
  const span = spanOf(requests.flatMap(({ timeMs, trace }) => (trace.isBaseline ? [] : timeMs)));
  const cut = cutOff(requests, span);
  const byOperation = Map.groupBy(
    cut.size > 0 ? requests.filter(({ trace }) => !cut.has(trace)) : requests,
    ({ operation }) => operation,
  );
  for (const operationRequests of byOperation.values()) operationRequests.sort(inOrder);
  const usual = usualDurations(byOperation);
  return {
    requests,
    entries: requests.filter(({ parent }) => !parent),
    byOperation,
    calls: requests.filter(({ callee }) => callee !== undefined),
    span,
    usual,
    problems: findBadRequests(byOperation, usual, hasTime),
    rollouts: findRollouts(requests),
    nodeOf: nodeNamer(requests),
    hostAt: hostFinder(requests),
  };
}

/** Each process exports its spans in batches, at most this far apart. */
export const EXPORT_LAG_MS = 10_000;

/** The last traces that lack the spans of a callee which answered. They had not been exported yet. */
function cutOff(requests: readonly Request[], { endMs }: Period): Set<Trace> {
  const traced = new Set(
    requests.flatMap(({ parent, operation }) =>
      parent?.callee === operation.service ? operation.service : [],
    ),
  );
  const isCut = ({ timeMs, isUnanswered, callee = '', outcome, status }: Request): boolean =>
    isUnanswered &&
    timeMs > endMs - EXPORT_LAG_MS &&
    traced.has(callee) &&
    (outcome !== 'failed' || status >= 400);
  return new Set(requests.filter(isCut).map(({ trace }) => trace));
}

function spanOf(times: readonly number[]): Period {
  const middleMs = median(times);
  const reachMs = STRAY_FACTOR * median(times.map((timeMs) => Math.abs(timeMs - middleMs))) + 86_400_000;
  const span = { startMs: Infinity, endMs: -Infinity };
  for (const timeMs of times) {
    if (Math.abs(timeMs - middleMs) > reachMs) continue;
    span.startMs = Math.min(span.startMs, timeMs);
    span.endMs = Math.max(span.endMs, timeMs);
  }
  return span;
}

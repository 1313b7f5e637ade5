/** All tests on a set of traces. */

import { groupBy } from '../common/collections.ts';
import { median } from '../common/statistics/quantile.ts';
import type { Watch } from '../common/statistics/usual-rate.ts';
import { type BadRequests, findBadRequests } from './bad-requests.ts';
import { inOrder, type Operation, type Request, type Trace } from './request.ts';
import { findRollouts, type Rollout } from './rollouts.ts';
import { kindOf, type Usual, usualDurations } from './series.ts';
import { findTrafficShifts, type TrafficShift } from './traffic.ts';

export interface RequestSurvey {
  readonly requests: readonly Request[];
  /** Each list in order. */
  readonly byOperation: ReadonlyMap<Operation, readonly Request[]>;
  /** The time of the requests, without those of a baseline. */
  readonly span: Watch;
  readonly usual: Usual;
  readonly faults: readonly BadRequests[];
  readonly traffic: readonly TrafficShift[];
  readonly rollouts: readonly Rollout[];
  /** The failures that are part of no fault, by service and text, each list in order. */
  readonly otherErrors: readonly (readonly Request[])[];
}

/** A request this many times further from the middle than most has a wrong time. */
const STRAY_FACTOR = 20;

/** @param hasTime whether to begin another family of tests */
export function surveyRequests(traces: readonly Trace[], hasTime: () => boolean = () => true): RequestSurvey {
  const requests = traces.flatMap((trace) => trace.requests);
  const byOperation = groupBy(requests, ({ operation }) => operation);
  for (const own of byOperation.values()) own.sort(inOrder);
  const usual = usualDurations(byOperation);
  const span = spanOf(requests.flatMap(({ timeMs, trace }) => (trace.isBaseline ? [] : timeMs)));
  const faults = findBadRequests(byOperation, usual, hasTime);
  const told = new Set(faults.flatMap(({ origins }) => origins));
  const failed = requests.filter(
    (one) => one.outcome === 'failed' && one.error !== undefined && !told.has(one),
  );
  const kinds = groupBy(failed.sort(inOrder), (one) => `${one.operation.service} ${kindOf(one)}`);
  return {
    requests,
    byOperation,
    span,
    usual,
    faults,
    traffic: hasTime() ? findTrafficShifts(byOperation, span) : [],
    rollouts: findRollouts(requests),
    otherErrors: [...kinds.values()],
  };
}

function spanOf(times: readonly number[]): Watch {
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

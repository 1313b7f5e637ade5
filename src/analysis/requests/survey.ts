/** All tests on a set of traces. */

import { countBelow, partitionPoint } from '#common/binary-search';
import { numbersFrom } from '#common/collections';
import type { Interval, Period } from '#common/interval';
import { once } from '#common/once';
import { median } from '#common/statistics/quantile';
import { inOrder, type Operation, type Request, type Trace } from '#telemetry/requests/request';
import { type BadRequests, findBadRequests } from './bad-requests.ts';
import { hostFinder, type NodeNamer, nodeNamer } from './peers/nodes.ts';
import { findRollouts, type Rollout } from './rollouts.ts';
import { type Usual, usualDurations } from './series.ts';
import { weightOf } from './weights.ts';

export interface RequestSurvey {
  readonly requests: readonly Request[];
  /** The requests that have no parent. */
  readonly entries: readonly Request[];
  /** Each list in order. */
  readonly byOperation: ReadonlyMap<Operation, readonly Request[]>;
  /** The time of the requests, without those of a baseline. */
  readonly span: Period;
  readonly usual: Usual;
  readonly problems: readonly BadRequests[];
  readonly rollouts: readonly Rollout[];
  readonly nodeOf: NodeNamer;
  /** The requests that call a service or a server, and those with which a service calls any. */
  callsTo(callee: string): readonly Request[];
  callsFrom(service: string): readonly Request[];
  /** The number of entries in a period or at any time, without those of a baseline. */
  countEntries(period: Interval | undefined): number;
  /** The name of the host with an IP address, as the spans state it. */
  hostAt(address: string): string | undefined;
}

/** A request this many times further from the middle than most has a wrong time. */
const STRAY_FACTOR = 20;

/** @param hasTime whether to begin another family of tests */
export function surveyRequests(traces: readonly Trace[], hasTime: () => boolean = () => true): RequestSurvey {
  const requests = traces.flatMap((trace) => trace.requests);
  const span = spanOf(requests.filter(({ trace }) => !trace.isBaseline));
  const cut = cutOff(requests, span);
  const byOperation = Map.groupBy(
    cut.size > 0 ? requests.filter(({ trace }) => !cut.has(trace)) : requests,
    ({ operation }) => operation,
  );
  for (const operationRequests of byOperation.values()) operationRequests.sort(inOrder);
  const usual = usualDurations(byOperation);
  const entries = requests.filter(({ parent }) => !parent);
  const calls = requests.filter(({ callee }) => callee !== undefined);
  return {
    requests,
    entries,
    byOperation,
    callsTo: finderOf(calls, ({ callee }) => callee),
    callsFrom: finderOf(calls, ({ operation }) => operation.service),
    countEntries: counterOf(entries),
    span,
    usual,
    problems: findBadRequests(byOperation, usual, hasTime),
    rollouts: findRollouts(requests),
    nodeOf: nodeNamer(requests),
    hostAt: hostFinder(requests),
  };
}

function finderOf(
  requests: readonly Request[],
  nameOf: (request: Request) => string | undefined,
): (name: string) => readonly Request[] {
  const byName = once(() => Map.groupBy(requests, nameOf));
  return (name) => byName().get(name) ?? [];
}

/** Each problem asks for a count, so none walks the requests. */
function counterOf(requests: readonly Request[]): RequestSurvey['countEntries'] {
  const index = once(() => {
    const current = requests.filter(({ trace }) => !trace.isBaseline).sort(inOrder);
    const totals = [0];
    for (const request of current) totals.push((totals.at(-1) ?? 0) + weightOf(request));
    return { times: numbersFrom(current, ({ timeMs }) => timeMs), totals };
  });
  return (period) => {
    const { times, totals } = index();
    const { startMs = -Infinity, endMs = Infinity } = period ?? {};
    const end = partitionPoint(times.length, (i) => (times[i] ?? 0) <= endMs);
    return Math.round((totals[end] ?? 0) - (totals[countBelow(times, startMs)] ?? 0));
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

function spanOf(requests: readonly Request[]): Period {
  const times = numbersFrom(requests, ({ timeMs }) => timeMs);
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

/**
 * The entry point of the request analysis. A *survey* holds the requests of a set of traces, their usual durations, the
 * periods of bad requests (`bad-requests.ts`) and some indexes. The diagnosis and `reconstruct_trace` build a survey
 * and pass it to `table/`, `peers/`, `problems/` and `failed-spans.ts`.
 *
 * A *request* is a span, or a log line that reports a request. The *baseline* is the traces of a healthy run, which
 * only show what is normal.
 */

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
  /** The requests of each operation, in time order with the baseline first. */
  readonly byOperation: ReadonlyMap<Operation, readonly Request[]>;
  /** The time of the requests, without those of a baseline. */
  readonly span: Period;
  readonly usual: Usual;
  readonly problems: readonly BadRequests[];
  readonly rollouts: readonly Rollout[];
  readonly nodeOf: NodeNamer;
  /** The requests that call a service or a server. `callsFrom` gives the calls that a service makes. */
  callsTo(callee: string): readonly Request[];
  callsFrom(service: string): readonly Request[];
  /** The number of entries in a period or at any time, without those of a baseline. */
  countEntries(period: Interval | undefined): number;
  /** The name of the host with an IP address, as the spans state it. */
  hostAt(address: string): string | undefined;
}

/**
 * A timestamp is taken to be wrong, and left out of `span`, if its distance from the median time exceeds this multiple
 * of the median distance, plus one day. For an hour of steady traffic, that is 20 × 15 min + 24 h = 29 h.
 */
const STRAY_FACTOR = 20;

/** @param hasTime whether the time budget allows another family of tests */
export function surveyRequests(traces: readonly Trace[], hasTime: () => boolean = () => true): RequestSurvey {
  const requests = traces.flatMap((trace) => trace.requests);
  const span = spanOf(requests.filter(({ trace }) => !trace.isBaseline));
  const cut = incompleteTraces(requests, span);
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

/** Builds `countEntries` on prefix sums, since every problem asks for a count. */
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

/** The longest time between a process's batches of exported spans. The last 10 s of an input may be incomplete. */
export const EXPORT_LAG_MS = 10_000;

/**
 * The traces at the end of the input that lack the spans of a callee that answered, because those spans had not been
 * exported yet. These traces are not tested.
 */
function incompleteTraces(requests: readonly Request[], { endMs }: Period): Set<Trace> {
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

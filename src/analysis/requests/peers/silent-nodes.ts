/** Nodes that are called and record no spans, and nodes whose spans end while those of others go on. */

import { countBelow } from '#common/binary-search';
import { memoize, numbersFrom } from '#common/collections';
import { once } from '#common/once';
import { quantile } from '#common/statistics/quantile';
import { inOrder, isServed, type Request } from '#telemetry/requests/request';
import { hostOf } from '#telemetry/system/address';
import { peerNamedBy } from '../failed-spans.ts';
import { MIN_BAD } from '../series.ts';
import { EXPORT_LAG_MS, type RequestSurvey } from '../survey.ts';
import { hasExamples, isSampled } from '../weights.ts';
import { familyOfName } from './names.ts';
import { type NodeNamer, unplacedTest } from './nodes.ts';

export interface SilentNode {
  /** Not masked. */
  readonly node: string;
  readonly service: string;
  /** In time order. Empty if it has none. */
  readonly spans: readonly Request[];
  /** The spans of others that call it or name it in an error, from its last span on. */
  readonly calls: readonly Request[];
  /** The failed ones among those, and among its own last spans. */
  readonly failures: readonly Request[];
  /** The number of later spans on each node that does the same work. */
  readonly peers: readonly number[];
  /** The start of the last span of any node. */
  readonly endMs: number;
}

type Silence = Omit<SilentNode, 'endMs'>;

/** The spans of one node. */
interface Reporter {
  readonly node: string;
  readonly service: string;
  readonly spans: readonly Request[];
  readonly times: Float64Array;
  /** The starts of the requests that came to it from outside. */
  readonly visits: Float64Array;
  readonly endMs: number;
}

/** A node is missed once this many requests were to be expected, after this many times its longest earlier pause. */
const MISSED = { requests: 10, pauses: 4 };
/** Half of its peers must have had that many. The others may have stopped with it. */
const QUIETEST_PEERS = 0.5;
/** A new replica that starts later than this before the end of another may have replaced it. */
const HANDOVER_MS = 60_000;
const MAX_EXAMINED = 50;
const STORAGE = /^(?:db|messaging)\./;

/** Those that failed spans point to come first. A sample of the spans shows no absence. */
export function findSilentNodes(survey: RequestSurvey): SilentNode[] {
  const { requests, nodeOf, hostAt } = survey;
  if (hasExamples(requests) || isSampled(requests)) return [];
  const current = requests.filter(({ trace }) => !trace.isBaseline).sort(inOrder);
  const isOfAny = unplacedTest(current, nodeOf);
  const reporters = [...Map.groupBy(current, nodeOf)].flatMap(([node, spans]) =>
    isOfAny(node) ? [] : reporterOf(node, spans, nodeOf),
  );
  const names = new Map(
    reporters.flatMap(({ node, service }) => [service, node].map((name) => [name.toLowerCase(), name])),
  );
  const resolve = memoize((peer: string) => {
    const host = hostAt(hostOf(peer)) ?? hostOf(peer);
    return names.get(peer.toLowerCase()) ?? names.get(host.toLowerCase()) ?? peer;
  });
  const isCall = ({ isUnanswered, outcome, error, callee }: Request): boolean =>
    isUnanswered || (outcome === 'failed' && (error !== undefined || callee === undefined));
  const calls = Map.groupBy(current.filter(isCall), (call) => {
    const peer = peerNamedBy(call);
    return peer && resolve(peer);
  });
  const families = Map.groupBy(reporters, ({ service }) => familyOfName(service));
  const entries = timesOf(current.filter(({ parent }) => !parent));
  const stopped = reporters
    .filter(
      ({ spans, visits, endMs }) =>
        survey.span.endMs - endMs >
        Math.max(unendedSpan(spans) ? 0 : EXPORT_LAG_MS, MISSED.pauses * longestPause(visits)),
    )
    .sort(
      (a, b) => Number(hasFailed(b.spans)) - Number(hasFailed(a.spans)) || b.spans.length - a.spans.length,
    )
    .slice(0, MAX_EXAMINED)
    .flatMap((reporter) => {
      const family = families.get(familyOfName(reporter.service)) ?? [];
      return stopOf(reporter, family, calls.get(reporter.node) ?? [], entries) ?? [];
    });
  const isExpected = once(() => expectsSpans(survey, families));
  const absent = [...calls].flatMap(([node, all]): Silence | [] =>
    node === undefined || names.has(node.toLowerCase()) || all.length < MIN_BAD || !isExpected()(node, all)
      ? []
      : { node, service: node, spans: [], calls: all, failures: all.filter(isFailed), peers: [] },
  );
  return [...stopped, ...absent]
    .map((silence) => ({ ...silence, endMs: survey.span.endMs }))
    .sort((a, b) => b.failures.length - a.failures.length);
}

/** The last of a node's spans, if it never ended. No export that is still to come explains the silence after it. */
export function unendedSpan(spans: readonly Request[]): Request | undefined {
  const last = spans.at(-1);
  return last && Number.isNaN(last.durationMs) ? last : undefined;
}

const isFailed = ({ outcome }: Request): boolean => outcome === 'failed';
const timesOf = (spans: readonly Request[]): Float64Array => numbersFrom(spans, ({ timeMs }) => timeMs);
const hasFailed = (spans: readonly Request[]): boolean => spans.some(isFailed);

function reporterOf(node: string, spans: readonly Request[], nodeOf: NodeNamer): Reporter {
  const isVisit = ({ parent }: Request): boolean => parent === undefined || nodeOf(parent) !== node;
  return {
    node,
    service: spans[0]?.operation.service ?? node,
    spans,
    times: timesOf(spans),
    visits: timesOf(spans.filter(isVisit)),
    endMs: spans.reduce((end, { timeMs, durationMs }) => Math.max(end, timeMs + (durationMs || 0)), 0),
  };
}

function longestPause(times: Float64Array): number {
  return times.reduce((longest, timeMs, i) => Math.max(longest, timeMs - (times[i - 1] ?? timeMs)), 0);
}

/** @param entries the starts of all traces */
function stopOf(
  reporter: Reporter,
  family: readonly Reporter[],
  allCalls: readonly Request[],
  entries: Float64Array,
): Silence | undefined {
  const { node, service, spans, times, visits, endMs } = reporter;
  const [firstMs = 0, lastMs = 0] = [times[0], times.at(-1)];
  const after = (some: Float64Array, timeMs: number): number => some.length - countBelow(some, timeMs + 1e-3);
  const calls = allCalls.filter(({ timeMs, durationMs }) => timeMs + (durationMs || 0) >= lastMs);
  const last = spans.filter(({ timeMs, error }) => timeMs >= lastMs - EXPORT_LAG_MS && error !== undefined);
  const failures = [...last, ...calls].filter(isFailed);
  const peers = family.filter((peer) => peer !== reporter);
  const isReplaced = peers.some(
    ({ times: [startMs = 0] }) => startMs > Math.max(firstMs + EXPORT_LAG_MS, lastMs - HANDOVER_MS),
  );
  if (isReplaced && failures.length === 0) return undefined;
  // A program that nothing calls, such as a job, ends when its work is done.
  const isCalled = spans.some((span) => span.parent && isServed(span));
  const ownShare = visits.length / Math.max(1, after(entries, firstMs) - after(entries, lastMs));
  const expected =
    peers.length > 0
      ? quantile(
          peers.map((peer) => after(peer.visits, endMs)),
          QUIETEST_PEERS,
        )
      : Number(isCalled) * Math.min(visits.length, ownShare * after(entries, endMs));
  if (expected < MISSED.requests && calls.length < MISSED.requests) return undefined;
  return { node, service, spans, calls, failures, peers: peers.map((peer) => after(peer.times, lastMs)) };
}

/**
 * Tells whether a callee should have spans: it has some in the baseline, nodes like it have some, or it gave no answer
 * to any call. A database or a broker has none.
 */
function expectsSpans(
  { requests }: RequestSurvey,
  families: ReadonlyMap<string, unknown>,
): (callee: string, calls: readonly Request[]) => boolean {
  const usual = new Set(
    requests.flatMap(({ trace, operation }) => (trace.isBaseline ? operation.service : [])),
  );
  const answered = new Set(
    requests.flatMap((request) => (request.parent && isServed(request) ? request.parent.operation.name : [])),
  );
  const untraced = new Set(
    requests.flatMap(({ outcome, children, operation }) =>
      outcome === 'ok' && children.length === 0 ? operation : [],
    ),
  );
  return (callee, calls) => {
    if (calls.some(({ attributes }) => attributes.some(({ name }) => STORAGE.test(name)))) return false;
    const family = familyOfName(callee);
    if (usual.has(callee) || (family !== '' && families.has(family))) return true;
    // An operation that succeeds without a span below it calls something that has none.
    const isCall = calls.some(
      (call) =>
        answered.has(call.operation.name) || (call.callee !== undefined && !untraced.has(call.operation)),
    );
    return isCall && calls.every((call) => isFailed(call) && !(call.status >= 400));
  };
}

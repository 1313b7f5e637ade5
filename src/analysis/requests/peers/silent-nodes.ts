/**
 * Finds the silent nodes in the spans of a survey, for the diagnosis and `reconstruct_trace`. A node is *silent* if its
 * spans end while those of others go on, or if it is called and has no spans although it should have some. A crashed or
 * partitioned node looks like this.
 */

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
import { type NodeNamer, replicatedServiceTest } from './nodes.ts';

export interface SilentNode {
  /** Not masked. */
  readonly node: string;
  readonly service: string;
  /** The node's own spans, in time order. May be empty. */
  readonly spans: readonly Request[];
  /** The spans of other nodes that call this node or name it in an error, from its last span on. */
  readonly calls: readonly Request[];
  /** The failed spans among `calls` and among the node's own last spans. */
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
  /** The start times of the requests that came to the node from outside. */
  readonly visits: Float64Array;
  readonly endMs: number;
}

/**
 * A node has stopped if it missed `requests` expected requests or calls, and its silence is longer than `pauses` times
 * its longest gap between requests. With a longest gap of 5 s, the silence must exceed 20 s.
 */
const MIN_SILENCE = { requests: 10, pauses: 4 };
/**
 * The quantile of the peers' later request counts that is expected of a node. Some peers may have stopped with the
 * node, so this is the median: peers with 0, 12 and 40 later requests make 12 expected.
 */
const PEER_QUANTILE = 0.5;
/**
 * A new replica may have replaced a node if it starts after the node's last span, or less than this time before. For a
 * last span at 14:05:00, that is any start after 14:04:00. A replaced node is reported only with failures.
 */
const HANDOVER_MS = 60_000;
/** The most nodes that are examined for a stop. Nodes with failed spans come first, then the busiest. */
const MAX_EXAMINED = 50;
const STORAGE = /^(?:db|messaging)\./;

/** The silent nodes, those with the most failures first. Empty for sampled spans, in which a gap proves nothing. */
export function findSilentNodes(survey: RequestSurvey): SilentNode[] {
  const { requests, nodeOf, hostAt } = survey;
  if (hasExamples(requests) || isSampled(requests)) return [];
  const current = requests.filter(({ trace }) => !trace.isBaseline).sort(inOrder);
  const isReplicated = replicatedServiceTest(current, nodeOf);
  const reporters = [...Map.groupBy(current, nodeOf)].flatMap(([node, spans]) =>
    isReplicated(node) ? [] : reporterOf(node, spans, nodeOf),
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
        Math.max(unendedSpan(spans) ? 0 : EXPORT_LAG_MS, MIN_SILENCE.pauses * longestPause(visits)),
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

/** The last span of a node, if that span never ended. A late export cannot explain the silence after such a span. */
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

/**
 * The silence of a node whose spans end early. Undefined if the node was replaced or missed too few requests.
 * @param entries the start times of all traces
 */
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
          PEER_QUANTILE,
        )
      : Number(isCalled) * Math.min(visits.length, ownShare * after(entries, endMs));
  if (expected < MIN_SILENCE.requests && calls.length < MIN_SILENCE.requests) return undefined;
  return { node, service, spans, calls, failures, peers: peers.map((peer) => after(peer.times, lastMs)) };
}

/**
 * Returns a test of whether a callee should have spans: it has some in the baseline, nodes of its family have some, or
 * it answered no call. A database or a message broker is never expected to have spans.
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
    // If an operation succeeds without a child span, its callee is not traced.
    const isCall = calls.some(
      (call) =>
        answered.has(call.operation.name) || (call.callee !== undefined && !untraced.has(call.operation)),
    );
    return isCall && calls.every((call) => isFailed(call) && !(call.status >= 400));
  };
}

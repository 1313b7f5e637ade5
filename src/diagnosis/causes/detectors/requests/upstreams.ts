import type { PatternWith } from '../../../../catalog/patterns/names.ts';
import { distinct, groupBy, maxBy } from '../../../../common/collections.ts';
import { lengthOf, overlap, spanOf } from '../../../../common/interval.ts';
import { serviceCalled } from '../../../../system/names.ts';
import { listNames, type Node } from '../../../../system/node.ts';
import { factsOf } from '../../../read/fact.ts';
import { QUIET_GAP_MS, SETTLE_MS } from '../../../read/time-scales.ts';
import { upstreamsOf } from '../../timeline/dependencies.ts';
import type { ClusterTimeline, FactOf } from '../../timeline/timeline.ts';
import {
  type Candidate,
  citeFact,
  type Detector,
  type MessageData,
  type Phrase,
  term,
  WEIGHT,
} from '../detector.ts';
import {
  type AccessFact,
  groupConcurrent,
  intervalOf,
  isLasting,
  isPlanned,
  loadFactor,
  logsDuring,
  namesUpstream,
  totalOf,
  worstRoute,
} from './symptoms.ts';

type BadRequests = FactOf<'bad-requests'>;
type Outcome = BadRequests['problem'];

/** The patterns that fit each outcome of a forwarded request, the most typical first. */
const UPSTREAM_PATTERNS: Readonly<Partial<Record<Outcome, readonly PatternWith<'upstream'>[]>>> = {
  refused: ['node-crash', 'cascading-failure'],
  'none-healthy': ['node-crash', 'network-partition', 'cascading-failure'],
  unreachable: ['network-partition', 'node-crash'],
  timeout: ['latency-spike', 'process-pause', 'network-partition'],
  overflow: ['connection-exhaustion'],
  error: ['cascading-failure'],
  slow: ['latency-spike'],
};
const ROUTE_PATTERNS: Readonly<Partial<Record<Outcome, PatternWith<'route'>>>> = {
  error: 'cascading-failure',
  timeout: 'latency-spike',
  slow: 'latency-spike',
};
/** The pattern for each 4xx status that a fault of the server can cause. Any scanner causes the others. */
const REJECTION_PATTERNS: Readonly<Record<number, PatternWith<'rejected-requests'>>> = {
  401: 'tls-auth-failure',
  403: 'tls-auth-failure',
  429: 'limit-reached',
};

/** Failures below this share of the requests get the `rare` feature. */
const RARE_SHARE = 0.08;
const MIN_ROUTE_FAILURES = { count: 15, share: 0.5 };
const MIN_REJECTIONS = { count: 20, share: 0.7 };
/** Rejections are ignored above this many times the normal load, which suggests a crawler or password guessing. */
const SURGE_FACTOR = 2;
const MAX_NAMES = 3;

/** Backends and routes that fail, time out or are slow, and servers that reject their clients, from access logs. */
export const upstreams: Detector = {
  id: 'upstreams',
  patterns: distinct(Object.values(UPSTREAM_PATTERNS).flat(), Object.values(REJECTION_PATTERNS)),
  exclusive: true,
  detect: (timeline) => [...failingUpstreams(timeline), ...failingRoutes(timeline), ...rejections(timeline)],
};

function failingUpstreams(timeline: ClusterTimeline): Candidate[] {
  const facts = factsOf(timeline, 'bad-requests').filter(
    (fact) =>
      fact.problem !== 'rejected' && isLasting(fact) && !isPlanned(timeline, serversOf(timeline, fact), fact),
  );
  return groupConcurrent(facts).flatMap((group) => {
    const source = sourceOf(timeline, group);
    return source ? upstreamCandidates(timeline, source, group) : [];
  });
}

/** Whether a fact is about another server: the log names one, or the problem is a gateway failure. */
function isAboutUpstream(fact: BadRequests): boolean {
  return namesUpstream(fact) || (fact.problem !== 'error' && fact.problem !== 'slow');
}

/** The report closest to the fault. Undefined if the backends log the failed requests themselves, which says more. */
function sourceOf(timeline: ClusterTimeline, group: readonly BadRequests[]): BadRequests | undefined {
  const reporters = new Set(group.map(({ node }) => node));
  const isPassedOn = (fact: BadRequests): boolean =>
    namesUpstream(fact)
      ? upstreamsOf(timeline, fact).some((node) => node !== fact.node && reporters.has(node))
      : reporters.size > 1;
  const deepest = group.filter((fact) => isAboutUpstream(fact) && !isPassedOn(fact));
  // Requests that got no response say more than the errors and delays that come with them.
  const unanswered = deepest.filter(({ problem }) => problem !== 'error' && problem !== 'slow');
  return maxBy(unanswered.length > 0 ? unanswered : deepest, ({ count }) => count);
}

function upstreamCandidates(
  timeline: ClusterTimeline,
  source: BadRequests,
  group: readonly BadRequests[],
): Candidate[] {
  const culprits = upstreamsOf(timeline, source);
  const upstream = upstreamOf(source, culprits);
  const key = upstreamKey(timeline, source);
  const same = group.filter((fact) => upstreamKey(timeline, fact) === key);
  const keptLogging = culprits.length > 0 && culprits.every((node) => logsDuring(timeline, node, source));
  return (UPSTREAM_PATTERNS[source.problem] ?? []).map((pattern, rank) => ({
    pattern,
    message: {
      id: 'upstream',
      data: {
        ...describe(source),
        ...worstRoute(timeline, source),
        upstream: upstream ?? term('unnamed-server'),
      },
    },
    culprits,
    affected: group.map(({ node }) => node),
    interval: intervalOf(timeline, spanOf(same)),
    evidence: group.flatMap((fact) => citeFact(fact, fact === source ? WEIGHT.key : WEIGHT.supporting)),
    support: totalOf(group),
    features: {
      typical: rank === 0,
      named: upstream !== undefined,
      rare: source.count < source.among * RARE_SHARE,
      keptLogging,
    },
    caveats: { nonspecific: true },
  }));
}

/** The backend by its nodes, otherwise as the access log spells it. */
function upstreamOf(fact: AccessFact, nodes: readonly Node[]): readonly Node[] | Phrase | undefined {
  return nodes.length > 0 ? nodes : serverList(loggedNames(fact));
}

function loggedNames({ service, servers, healthyServers }: AccessFact): readonly string[] {
  const called = healthyServers.length === 0 && serviceCalled(service);
  return called ? [called] : servers;
}

/** A key that is equal for facts whose backends a message would name alike. */
function upstreamKey(timeline: ClusterTimeline, fact: AccessFact): string {
  const names = loggedNames(fact);
  const listed = names.slice(0, MAX_NAMES).join() + (names.length > MAX_NAMES ? '+' : '');
  return listNames(upstreamsOf(timeline, fact)) || listed;
}

function serverList(names: readonly string[]): Phrase | undefined {
  if (names.length === 0) return undefined;
  return { phrase: 'servers', names: names.slice(0, MAX_NAMES), hasMore: names.length > MAX_NAMES };
}

/** The nodes that served the requests: the upstreams if the log names any, otherwise its writer. */
function serversOf(timeline: ClusterTimeline, fact: AccessFact): Node[] {
  return namesUpstream(fact) ? upstreamsOf(timeline, fact) : [fact.node];
}

/** The numbers of a fact, and a flag for its outcome that selects the sentences. */
function describe(fact: AccessFact): MessageData {
  const { node, problem, count, among, retried, status, tookMs, usualMs, healthyServers } = fact;
  return {
    [problem === 'none-healthy' ? 'noneHealthy' : problem]: true,
    reporter: node,
    count,
    among,
    status,
    tookMs,
    usualMs,
    retried: retried || undefined,
    healthy: serverList(healthyServers),
  };
}

/** A route whose requests mostly fail or are slow while other routes are served normally. */
function failingRoutes(timeline: ClusterTimeline): Candidate[] {
  const facts = factsOf(timeline, 'bad-route').filter(
    (fact) =>
      isMostOfRoute(fact) &&
      !isServiceWide(timeline, fact) &&
      !isPlanned(timeline, serversOf(timeline, fact), fact),
  );
  return [...groupBy(facts, ({ route }) => route).values()].flatMap(groupConcurrent).flatMap((group) => {
    const worst = maxBy(group, ({ count }) => count);
    const pattern = worst && ROUTE_PATTERNS[worst.problem];
    if (worst === undefined || pattern === undefined) return [];
    const servers = distinct(group.flatMap((fact) => serversOf(timeline, fact)));

    return {
      pattern,
      message: {
        id: 'route',
        data: { ...describe(worst), route: worst.route, otherRoutes: worst.healthyRoutes },
      },
      culprits: servers.filter(({ kind }) => kind !== 'proxy'),
      affected: group.map(({ node }) => node),
      interval: intervalOf(timeline, spanOf(group)),
      evidence: group.flatMap((fact) => citeFact(fact, fact === worst ? WEIGHT.key : WEIGHT.context)),
      support: worst.count,
      features: {},
      caveats: { nonspecific: true },
    };
  });
}

/** Whether a route's problem shows in the totals of its service. It is then reported for the service. */
function isServiceWide(timeline: ClusterTimeline, route: AccessFact): boolean {
  return factsOf(timeline, 'bad-requests').some(
    (fact) => fact.node === route.node && overlap(fact, route) && lengthOf(fact) >= lengthOf(route) / 2,
  );
}

/** Whether most requests of a route fail for a while. Those beyond the usual number may be one client's retries. */
function isMostOfRoute(fact: FactOf<'bad-route'>): boolean {
  const usual = Math.min(fact.among, fact.expected);
  const failed = fact.count - (fact.among - usual);
  return (
    fact.healthyRoutes > 0 &&
    lengthOf(fact) >= SETTLE_MS &&
    failed >= Math.max(MIN_ROUTE_FAILURES.count, usual * MIN_ROUTE_FAILURES.share)
  );
}

/** A server that rejects most of its normal traffic as unauthorized or rate-limited. */
function rejections(timeline: ClusterTimeline): Candidate[] {
  return factsOf(timeline, 'bad-requests').flatMap((fact) => {
    const pattern = fact.problem === 'rejected' ? REJECTION_PATTERNS[fact.status] : undefined;
    const isMost = fact.count >= Math.max(MIN_REJECTIONS.count, fact.among * MIN_REJECTIONS.share);
    if (pattern === undefined || !isMost || lengthOf(fact) < QUIET_GAP_MS) return [];
    if ((loadFactor(timeline, fact.node, fact) ?? Infinity) > SURGE_FACTOR) return [];
    const culprits = serversOf(timeline, fact);
    return {
      pattern,
      message: { id: 'rejected-requests', data: { ...describe(fact), server: upstreamOf(fact, culprits) } },
      culprits,
      affected: [fact.node],
      interval: intervalOf(timeline, fact),
      evidence: citeFact(fact, WEIGHT.key),
      support: fact.count,
      features: {},
    };
  });
}

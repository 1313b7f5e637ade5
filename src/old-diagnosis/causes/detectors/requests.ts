/** Names the first suspect of each group of concurrent rows with the patterns that fit its rows. */

import type { PatternWith, Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, maxBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { lengthOf, type Period, sharedMs, spanOf } from '../../../common/interval.ts';
import { rankSuspects, type Topology } from '../../../requests/suspects.ts';
import { arePeers, hasOwnLog, type Node } from '../../../system/node.ts';
import { MIN_OUTAGE_MS, QUIET_GAP_MS } from '../../read/time-scales.ts';
import { PEER_SUSPECTED, TIMED_OUT } from '../../records/observations/signal-groups.ts';
import { lineCount } from '../../records/observations/spells.ts';
import { describeSighting, MIN_SLOWDOWN, NOTICEABLE_MS } from '../../records/requests/sighting.ts';
import { dependsOn } from '../timeline/dependencies.ts';
import { groupConcurrent, intervalOf, lineFactor, loadFactor, perSecond } from '../timeline/periods.ts';
import { isStore, NOT_CONNECTED } from '../timeline/rows/line-rows.ts';
import type { LogRow } from '../timeline/rows/rows.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { type Candidate, citeAll, citeLine, type Detector, ramp, term, WEIGHT } from './detector.ts';
import { pairsOf } from './fact-candidate.ts';

type Kind = LogRow['kind'];
type Rows = readonly LogRow[];

/** The patterns that fit each outcome of a forwarded request, the most typical first. */
const UPSTREAM_PATTERNS: Readonly<Partial<Record<Kind, readonly PatternWith<'upstream'>[]>>> = {
  refused: ['node-crash', 'cascading-failure'],
  'none-healthy': ['node-crash', 'network-partition', 'cascading-failure'],
  unreachable: ['network-partition', 'node-crash'],
  timeout: ['latency-spike', 'process-pause', 'network-partition'],
  overflow: ['connection-exhaustion'],
  error: ['cascading-failure'],
  slow: ['latency-spike'],
};
/** The pattern for each 4xx status that a fault of the server can cause. Any scanner causes the others. */
const REJECTION_PATTERNS: Readonly<Record<number, PatternWith<'rejected-requests'>>> = {
  401: 'tls-auth-failure',
  403: 'tls-auth-failure',
  429: 'limit-reached',
};
/** Failures below this share of the requests get the `rare` feature. */
const RARE_SHARE = 0.08;
/** A node's rate of records relative to its normal. A caller that logs `storm` times as much repeats its requests. */
const LOAD = { high: 2.5, storm: 5 };
const MIN_STORM = { lines: 60, perSecond: 10 };
const MIN_CONNECTION_FAILURES = 3;

export const requests: Detector = {
  id: 'requests',
  patterns: distinct(Object.values(UPSTREAM_PATTERNS).flat(), Object.values(REJECTION_PATTERNS), [
    'retry-storm',
    'throughput-collapse',
  ]),
  exclusive: true,
  detect: (timeline) =>
    groupConcurrent(timeline.rows).flatMap((group) => {
      const episode = spanOf(group);
      const [first] = rankSuspects(group, topologyOf(timeline, group), { endMs: episode.endMs, episode });
      const own = group.filter((row) => first?.reasons.includes(row));
      return [...groupBy(own, familyOf)].flatMap(([family, rows]) => name(timeline, group, family, rows));
    }),
};

/**
 * The calls between the services of some rows. Where the logs show none, they are assumed to go down the tiers:
 * proxies, nodes that nobody is known to call, those that are called, and stores.
 */
function topologyOf({ dependencies }: ClusterTimeline, rows: Rows): Topology {
  const services = groupBy(rows, ({ service }) => service);
  const nodesOf = memoize((service: string) =>
    distinct(
      services.get(service)?.flatMap(({ nodes, writers }) => (nodes.length > 0 ? nodes : writers)) ?? [],
    ),
  );
  const called = new Set([...dependencies.values()].flatMap((callees) => [...callees]));
  const tierOf = (node: Node): number =>
    node.kind === 'proxy' ? 0 : isStore(node) ? 3 : called.has(node) ? 2 : 1;
  const calls = (a: Node, b: Node): boolean => dependsOn(dependencies, a, b);
  const linked = (test: typeof calls): Topology['calleesOf'] =>
    memoize((service: string) =>
      [...services.keys()].filter(
        (other) => other !== service && nodesOf(service).some((a) => nodesOf(other).some((b) => test(a, b))),
      ),
    );
  return {
    calleesOf: linked((a, b) => calls(a, b) || (tierOf(a) < tierOf(b) && !calls(b, a))),
    callersOf: linked((a, b) => calls(b, a)),
    hostsOf: () => [],
    shareOn: () => 0,
  };
}

type Family = 'rejected' | 'route' | 'upstream' | 'slow' | 'load' | 'errors' | 'pool';

/** The rows of one family are named together. */
function familyOf({ kind, measure, requests }: LogRow): Family {
  if (kind === 'rejected') return kind;
  if (requests?.isOfRoute || requests?.isForwarded) return requests.isOfRoute ? 'route' : 'upstream';
  return measure === 'time' ? 'slow' : measure === 'errors' || measure === 'pool' ? measure : 'load';
}

/** How much a kind says about its cause, from 0 to 2. Requests that got no response say most. */
function telling({ kind, times, requests }: LogRow): number {
  if (requests === undefined) return times || kind === 'overload' ? 1 : 0;
  return kind === 'none-healthy' ? 1.5 : kind === 'error' || kind === 'slow' ? 1 : 2;
}

function totalOf(rows: Rows, ...kinds: Kind[]): number {
  return sumBy(rows, ({ kind, count }) => (kinds.includes(kind) ? count : 0));
}

/** The candidates for some rows of a group's first suspect. The culprits are its instances with comparable harm. */
function name(timeline: ClusterTimeline, group: Rows, family: Family, own: Rows): Candidate[] {
  const worst = own.filter(({ harm }) => own.every((other) => 2 * harm >= other.harm));
  const culprits = distinct(worst.flatMap(({ nodes }) => nodes));
  const rows = own.filter((row) => row.nodes.every((node) => culprits.includes(node)));
  const lead = maxBy(rows, (row) => telling(row) + row.harm / 2);
  if (lead === undefined) return [];
  const { kind, count, nodes, writers, requests } = lead;
  const period = spanOf(rows.map((row) => ({ ...row, startMs: row.loggedFromMs ?? row.startMs })));
  const affected = distinct(group.flatMap((row) => [...row.nodes, ...row.writers]));
  const evidence = distinct([lead], rows, group).flatMap((row) => {
    const weight = rows.includes(row) ? WEIGHT.key : WEIGHT.supporting;
    const quoted = row.excerpts?.flatMap((line) => citeLine(line, row.writers[0], weight));
    return quoted ?? citeAll(row.observations ?? [], weight);
  });
  const load = loadFactor(timeline, nodes[0] ?? writers[0], period) ?? 1;
  // Retries and rejections are logged as errors, so a storm shows only in all lines.
  const lineRise = lineFactor(timeline, nodes[0] ?? writers[0], period) ?? 1;
  const storm = totalOf(group, 'retries', 'overload');
  const rate = perSecond(family === 'load' ? storm : count, period);
  const features = featuresOf(timeline, {
    group,
    rows,
    lead,
    culprits,
    affected,
    period,
    lineRise,
    rate,
    family,
  });
  const isOfWriter = writers.every((node) => nodes.includes(node));
  const data = {
    [kind === 'none-healthy' ? 'noneHealthy' : kind]: true,
    finding: describeSighting(lead),
    reporter: writers,
    upstream: culprits.length > 0 ? culprits : term('unnamed-server'),
    route: requests?.route,
    status: requests?.status,
    rate: Math.round(rate),
    load: load >= LOAD.high && Math.round(load),
    lineRise: Math.round(lineRise),
    unknownCallee: isOfWriter && (kind === 'failed-calls' || kind === 'timeouts'),
    noLog: !culprits.some(hasOwnLog),
    healthy: timeline.nodes.filter(
      (node) => culprits.some((one) => arePeers(node, one)) && !affected.includes(node),
    ),
  };
  const support = sumBy(group, (row) => row.count);
  const common = { culprits, affected, interval: intervalOf(timeline, period), evidence, support, features };
  const as = <Id extends string>(id: Id, nonspecific = true) => ({
    ...common,
    message: { id, data },
    caveats: { nonspecific },
  });
  const isStorm = (lines: number): boolean => lines >= MIN_STORM.lines && rate >= MIN_STORM.perSecond;
  // A server logs a failure for each request that it gets, so there the repeats are those of its clients.
  if (data.unknownCallee && isStorm(count) && lineRise >= LOAD.storm && !timeline.serving.has(writers[0]))
    return [{ ...as('no-backoff'), pattern: 'retry-storm' }];
  switch (family) {
    case 'rejected': {
      const pattern = REJECTION_PATTERNS[requests?.status ?? 0];
      return pattern ? [{ ...as('rejected-requests', false), pattern }] : [];
    }
    case 'route':
      return [
        {
          ...as('route'),
          pattern: kind === 'slow' || kind === 'timeout' ? 'latency-spike' : 'cascading-failure',
        },
      ];
    case 'upstream':
      return (UPSTREAM_PATTERNS[kind] ?? []).map((pattern, rank) => ({
        ...as('upstream'),
        pattern,
        features: { ...features, typical: rank === 0 },
      }));
    case 'slow': {
      // Any fault of a callee makes its callers wait. Only the culprit's own log can show that it worked, but slowly.
      const { slowOperations, heldWorkers, slowdown, callersWait, stopped } = features;
      const isSlowItself = slowOperations > 0 || heldWorkers || (slowdown > 0 && callersWait);
      const pairs = pairsOf({ contrasts: rows.find((row) => row.contrasts)?.contrasts ?? [] }, 'slowdown');
      return [{ ...as('slow', !isSlowItself || stopped), pattern: 'latency-spike', pairs }];
    }
    case 'errors':
      // A node that is only out of reach is left to the detector of availability, unless its callers fail in turn.
      return totalOf(group, 'error', 'failed-calls') > 0
        ? [{ ...as('errors'), pattern: 'cascading-failure' }]
        : [];
    case 'load':
      return [
        ...(isStorm(storm)
          ? [{ ...as('retries', features.unreachable), pattern: 'retry-storm' as const }]
          : []),
        ...(kind === 'overload' ? [{ ...as('overload'), pattern: 'throughput-collapse' as const }] : []),
      ];
    case 'pool':
      // The detector of limits names a pool from the lines themselves.
      return [];
  }
}

/** The rows that are named, with the most telling one, and what their candidates have in common. */
interface Named extends Record<'group' | 'rows', Rows>, Record<'culprits' | 'affected', readonly Node[]> {
  readonly lead: LogRow;
  readonly family: Family;
  readonly period: Period;
  /** The culprit's rate of lines relative to its normal, and the lines per second. */
  readonly lineRise: number;
  readonly rate: number;
}

/** The features of all findings. Each pattern's YAML weighs some of them. */
function featuresOf(
  timeline: ClusterTimeline,
  { group, rows, lead, family, culprits, affected, period, lineRise, rate }: Named,
) {
  const { observations, dependencies, activity, downtime } = timeline;
  const { startMs, endMs } = period;
  const involving = (signals: readonly Signal[]): number =>
    lineCount(
      observations
        .find(signals, { fromMs: startMs, toMs: endMs })
        .filter(({ observer, subjects }) => [observer, ...subjects].some((node) => culprits.includes(node))),
    );
  const count = Math.max(totalOf(rows, 'error'), totalOf(rows, 'failed-calls', 'unreached'));
  // Retries put no load on a server that they do not reach, and a slow server still accepts connections.
  const leastUnreached =
    family === 'load' ? totalOf(group, 'retries', 'overload') / 4 : MIN_CONNECTION_FAILURES;
  // The middle third of the period is well away from its uncertain ends.
  const thirdMs = lengthOf(period) / 3;
  const wasDown = (node: Node): boolean =>
    downtime.some((down) => down.node === node && 2 * sharedMs(down, period) >= lengthOf(period));
  return {
    errors: ramp(count, 10, 50),
    slowdown: ramp(lead.times ? lead.times.during - lead.times.before : 0, MIN_SLOWDOWN.ms, NOTICEABLE_MS),
    // Errors that are timeouts point to slowness or to a lost connection.
    timeouts:
      family === 'errors' ? 2 * involving(TIMED_OUT) >= count : ramp(totalOf(group, 'timeouts'), 2, 100),
    slowOperations: ramp(totalOf(rows, 'slow-operations'), 4, 50),
    heldWorkers: totalOf(rows, 'held-workers') > 0,
    rejections: ramp(totalOf(group, 'overload'), 10, 100),
    retries: totalOf(group, 'retries') > 0,
    rate: ramp(rate, MIN_STORM.perSecond / 2, 50),
    loadRose: lineRise >= LOAD.high,
    severalCallers: rows.some(({ writers }) => writers.length > 1),
    callersWait: affected.some((node) => culprits.some((one) => dependsOn(dependencies, node, one))),
    propagates: affected.length > culprits.length,
    named: culprits.length > 0,
    rare: lead.count < (lead.requests?.among ?? 0) * RARE_SHARE,
    sustained: ramp(lengthOf(period), MIN_OUTAGE_MS, QUIET_GAP_MS),
    keptLogging: culprits.some((node) => activity.get(node)?.count(startMs + thirdMs, endMs - thirdMs)),
    stopped: culprits.every(wasDown),
    unreachable: involving([...NOT_CONNECTED, ...PEER_SUSPECTED]) >= leastUnreached,
  };
}

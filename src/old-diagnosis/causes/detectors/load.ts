import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { lengthOf, overlap, type Period } from '../../../common/interval.ts';
import { keepStart } from '../../../common/shorten.ts';
import { gaugeKind, isProgressName, isWaitName } from '../../../logs/fields/names.ts';
import { arePeers, type Node } from '../../../system/node.ts';
import { factsOf } from '../../read/fact.ts';
import { SUSTAINED_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { lineCount } from '../../records/observations/spells.ts';
import { deepestOf } from '../timeline/dependencies.ts';
import { groupConcurrent, intervalOf, isPlanned, loadFactor, perSecond } from '../timeline/periods.ts';
import type { ClusterTimeline, FactOf } from '../timeline/timeline.ts';
import { type Candidate, citeAll, citeFact, type Detector, ramp, WEIGHT } from './detector.ts';
import { statedFaults } from './stated-fault.ts';

/** The signals of requests that wait for a busy key or shard. */
const CONTENTION: readonly Signal[] = [
  'slow-operation',
  'request-timeout',
  'lock-wait',
  'deadlock',
  'conflict',
  'overload',
  'pool-exhausted',
];

/** A backlog or a leak reaches at least this size, and this many times its earlier size. */
const MIN_GROWTH = { size: 20, factor: 4 };
/** A node's rate of records relative to its normal. */
const LOAD = { idle: 0.2, low: 0.6, raised: 1.5, high: 2.5 };
const MAX_KEY_LENGTH = 40;

/** Load that exceeds capacity: growing backlogs, leaked handles and hot spots. */
export const load: Detector = {
  id: 'load',
  patterns: ['throughput-collapse', 'hot-spot', 'connection-exhaustion'],
  detect: (timeline) => [backlogs, leaks, hotKeys, hotNodes, hotShards].flatMap((find) => find(timeline)),
};

/** The nodes that also slowed down, or all if none did. */
function slowAmong(nodes: readonly Node[], slowdowns: readonly { node: Node }[]): readonly Node[] {
  const slow = nodes.filter((one) => slowdowns.some(({ node }) => node === one));
  return slow.length > 0 ? slow : nodes;
}

function growthOf(timeline: ClusterTimeline, gauge: 'backlog' | 'handles'): FactOf<'growth'>[] {
  return factsOf(timeline, 'growth').filter(
    ({ field, from, to }) =>
      gaugeKind(field) === gauge && to >= Math.max(MIN_GROWTH.size, from * MIN_GROWTH.factor),
  );
}

/** Growing backlog gauges, blamed on the nodes that slowed. One that drains counts only with an unplanned slowdown. */
function backlogs(timeline: ClusterTimeline): Candidate[] {
  const drops = factsOf(timeline, 'value-shift')
    .filter(({ field, from, to }) => to < from && isProgressName(field))
    .filter((drop) => lengthOf(drop) >= TIMEOUT_MS);
  return growthOf(timeline, 'backlog').flatMap((backlog) => {
    const { node, field, from, to, fellBack, startMs, endMs } = backlog;
    const concurrent = drops.filter((drop) => overlap(drop, backlog));
    const slowed = distinct(
      timeline.nodes.filter((one) => (loadFactor(timeline, one, backlog) ?? 1) < LOAD.low),
      concurrent.map((drop) => drop.node),
    );
    if (fellBack && slowed.every((one) => isPlanned(timeline, [one], backlog))) return [];
    // Later stages also do less, for lack of input, but each item takes them no longer.
    const slowdowns = slowdownsDuring(timeline, backlog).filter((fact) => !isWaitName(fact.field));
    const bottleneck = slowAmong(slowed, slowdowns);
    const signs = [...slowdowns, ...concurrent].filter((fact) => bottleneck.includes(fact.node));
    return {
      pattern: 'throughput-collapse',
      message: { id: 'backlog', data: { reporter: node, field, from, to } },
      culprits: bottleneck.length > 0 ? bottleneck : [node],
      affected: [node, ...slowed],
      interval: { startMs, endMs: fellBack ? endMs : undefined },
      evidence: [
        ...citeFact(backlog, WEIGHT.key),
        ...signs.flatMap((fact) => citeFact(fact, WEIGHT.supporting)),
      ],
      features: { lessWork: slowed.length > 0 },
      caveats: { nonspecific: true },
    };
  });
}

/** Open connections or files that grow in number although the load does not. */
function leaks(timeline: ClusterTimeline): Candidate[] {
  return growthOf(timeline, 'handles').flatMap((growth) => {
    const { node, field, from, to } = growth;
    const factors = timeline.nodes.flatMap((one) => loadFactor(timeline, one, growth) ?? []);
    if (factors.length === 0 || factors.some((factor) => factor > LOAD.raised)) return [];
    return {
      pattern: 'connection-exhaustion',
      message: { id: 'growing-handles', data: { field, from, to } },
      culprits: [node],
      affected: [],
      interval: intervalOf(timeline, growth),
      evidence: citeFact(growth, WEIGHT.key),
      features: {},
      caveats: { nonspecific: true },
    };
  });
}

function slowdownsDuring(timeline: ClusterTimeline, period: Period): FactOf<'latency-shift'>[] {
  return factsOf(timeline, 'latency-shift').filter((fact) => overlap(fact, period));
}

/** One key that takes most of the load for a while. That is a fault only if requests suffer from it. */
function hotKeys(timeline: ClusterTimeline): Candidate[] {
  // The value that most error lines share is what fails, not what is in demand.
  const errorTemplates = new Set(
    timeline.observations.all.flatMap(({ tone, signal, templateId }) =>
      tone === 'bad' && !CONTENTION.includes(signal) ? templateId : [],
    ),
  );
  const facts = factsOf(timeline, 'hot-key').filter(({ templateId }) => !errorTemplates.has(templateId));
  return [...groupBy(facts, ({ value }) => value).values()].flatMap(groupConcurrent).flatMap((group) => {
    const busiest = maxBy(group, ({ count }) => count);
    if (busiest === undefined) return [];
    const { node, field, value, share, usualShare, count, startMs, endMs } = busiest;
    const slowdowns = slowdownsDuring(timeline, busiest);
    const contention = timeline.observations.find(CONTENTION, { fromMs: startMs, toMs: endMs });
    const reporters = distinct(group.map((fact) => fact.node));
    const slow = distinct(slowdowns.map((fact) => fact.node));
    const shard = timeline.nodes.find(({ name }) => name.toLowerCase() === value.toLowerCase());
    const overloaded = slowAmong(deepestOf(timeline.dependencies, reporters), slowdowns);
    const key = keepStart(value, MAX_KEY_LENGTH);
    return {
      pattern: 'hot-spot',
      message: { id: 'key', data: { reporter: node, field, key, share, usualShare, count, slow } },
      culprits: shard ? [shard] : overloaded,
      affected: [...reporters, ...slow],
      interval: intervalOf(timeline, busiest),
      evidence: [
        ...group.flatMap((fact) => citeFact(fact, fact === busiest ? WEIGHT.key : WEIGHT.context)),
        ...slowdowns.flatMap((fact) => citeFact(fact, WEIGHT.context)),
        ...citeAll(contention, WEIGHT.supporting),
      ],
      support: count,
      features: {
        contention: slowdowns.length > 0 || lineCount(contention) >= 3,
        // Rare records are no load, whatever they have in common.
        traffic: ramp(perSecond(count, busiest), 0.2, 2),
      },
    };
  });
}

/** An instance that slows down under several times its normal load, while the load of its peers is normal. */
function hotNodes(timeline: ClusterTimeline): Candidate[] {
  return factsOf(timeline, 'latency-shift').flatMap((fact) => {
    const { node, startMs, endMs, usualMs, shiftedMs, count } = fact;
    const factor = loadFactor(timeline, node, fact) ?? 0;
    if (lengthOf(fact) < SUSTAINED_MS || factor < LOAD.high) return [];
    const peers = timeline.nodes.filter((one) => arePeers(one, node));
    const isNormal = (peer: Node): boolean => {
      const own = loadFactor(timeline, peer, fact) ?? 0;
      return own >= LOAD.idle && own <= LOAD.raised;
    };
    if (peers.length === 0 || !peers.every(isNormal)) return [];
    const repeated = timeline.observations.find(['request-timeout', 'retry', 'retries-exhausted'], {
      fromMs: startMs,
      toMs: endMs,
    });
    return {
      pattern: 'hot-spot',
      message: { id: 'node', data: { factor: Math.round(factor), usualMs, slowMs: shiftedMs, peers } },
      culprits: [node],
      affected: [],
      interval: intervalOf(timeline, fact),
      evidence: citeFact(fact, WEIGHT.key),
      support: count,
      // If its callers retry, it has more load because it is slow.
      features: { retried: lineCount(repeated) > count / 5 },
    };
  });
}

/** A system that reports a hot shard itself. */
function hotShards(timeline: ClusterTimeline): Candidate[] {
  return statedFaults(timeline, {
    pattern: 'hot-spot',
    message: 'reported',
    signals: ['hot-shard'],
    culprit: 'observer',
    minLines: 2,
  });
}

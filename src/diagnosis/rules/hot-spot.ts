import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { factsOf, type NodeFact, observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { onePerRecord } from '../complaints.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { isSlow, shareOfUsualWork } from '../links/usual-rate.ts';
import { countOf } from '../stated-fault.ts';
import { clock, duration } from '../wording.ts';

/** What a crowd at one key looks like to those who wait in it. */
const CROWDED = [
  'slow-operation',
  'request-timeout',
  'deadlock',
  'conflict',
  'overload',
  'pool-exhausted',
  'hot-shard',
  'retries-exhausted',
];

/** One key that takes most of the load for a time, where it is usually spread; a fault where somebody suffers from it. */
export function hotSpot(model: ClusterModel): Hypothesis[] {
  const groups: HotKey[][] = [];
  const failures = kindsOfFailure(model);
  const facts = factsOf(model.input, 'hot-key').filter(
    (fact) => !failures.has(fact.templateId) && !isTriedAgain(model, fact, failures),
  );
  for (const fact of facts.sort((a, b) => a.startMs - b.startMs)) {
    const group = groups.find(([first]) => first !== undefined && isSameKey(first, fact));
    if (group === undefined) groups.push([fact]);
    else group.push(fact);
  }
  return [...groups.flatMap((group) => crowdAt(model, group)), ...crowdedNodes(model)];
}

const FEW_RETRIES = 0.2;
const BUSIER = 2.5;
/** A fellow with less to do has dropped out; with more, the load has risen for all. */
const AS_USUAL = [0.2, 1.3] as const;
const LASTING_MS = 10_000;

/** Where no record names a key: one of several alike nodes does many times its usual work and slows down, the others do not. */
function crowdedNodes(model: ClusterModel): Hypothesis[] {
  return factsOf(model.input, 'latency-shift').flatMap((fact) => {
    const { node, startMs, endMs } = fact;
    const fellows = model.input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
    const workOf = (each: Node): number => shareOfUsualWork(model, each, startMs, endMs) ?? 0;
    const isAsUsual = (each: Node): boolean =>
      workOf(each) >= AS_USUAL[0] && workOf(each) <= AS_USUAL[1] && !isSlow(model, each, startMs, endMs);
    if (endMs - startMs < LASTING_MS || fellows.length === 0) return [];
    // What its callers give up comes again: then it has more to do because it is slow.
    const givenUp = observationsOf(model.input, ['request-timeout', 'retry'], {
      fromMs: startMs,
      toMs: endMs,
    });
    if (countOf(givenUp) > fact.count * FEW_RETRIES) return [];
    if (workOf(node) < BUSIER || !fellows.every(isAsUsual)) return [];
    return {
      ...factBase(fact, 0.68),
      pattern: 'hot-spot',
      title: `${node.name} takes most of the load`,
      summary: `From ${clock(startMs)} to ${clock(endMs)}, ${node.name} logged ${workOf(node).toFixed(1)} times its normal workload, each operation taking ${duration(fact.shiftedMs)} instead of ${duration(fact.usualMs)}; load on ${listNames(fellows)} did not rise.`,
      support: fact.count,
    };
  });
}

/** Kinds of records that tell of another trouble: what most of them have in common fails, and is no load. */
function kindsOfFailure({ input }: ClusterModel): Set<number> {
  const failures = input.observations.filter(
    ({ tone, signal }) => tone === 'bad' && !CROWDED.includes(signal),
  );
  return new Set(failures.map(({ templateId }) => templateId));
}

/** Whether its node fails about as often as the key comes: it takes up the same work again and again. */
function isTriedAgain({ input }: ClusterModel, key: HotKey, failures: ReadonlySet<number>): boolean {
  const errors = onePerRecord(observationsBy(input, key.node)).filter(
    ({ templateId, level, timeMs }) =>
      failures.has(templateId) && level === 'error' && timeMs >= key.startMs && timeMs <= key.endMs,
  );
  return countOf(errors) >= key.count * key.share * MOSTLY;
}

const MOSTLY = 0.8;

/** A value is quoted, and no longer than it takes to know it again. */
const MAX_VALUE = 40;

type HotKey = NodeFact & { kind: 'hot-key' };

/** Whether two nodes saw the same crowd. */
function isSameKey(first: HotKey, other: HotKey): boolean {
  return first.value === other.value && other.startMs <= first.endMs;
}

/** Records that come more seldom are no load, whatever they have in common: logins, say. */
const SPARSE_MS = 2_000;

/** Whether the records of a key tell of a crowd themselves, as those of a log of slow queries: they stand for many. */
function isOfCrowd({ input }: ClusterModel, { templateId }: HotKey): boolean {
  return observationsOf(input, CROWDED).some((seen) => seen.templateId === templateId);
}

function crowdAt(model: ClusterModel, group: readonly HotKey[]): Hypothesis[] {
  const [fact] = group;
  if (fact === undefined) return [];
  const span = { fromMs: fact.startMs - 1_000, toMs: fact.endMs + 5_000 };
  const crowd = observationsOf(model.input, CROWDED, span).filter((seen) => seen.tone === 'bad');
  const slowed = factsOf(model.input, 'latency-shift').filter(
    (slow) => slow.startMs < fact.endMs && slow.endMs > fact.startMs,
  );
  const isLoad = fact.endMs - fact.startMs <= fact.count * SPARSE_MS || isOfCrowd(model, fact);
  const suffers = isLoad && (crowd.length >= 3 || slowed.length > 0);
  const base = factBase(fact, suffers ? 0.7 + Math.min(0.15, fact.share * 0.2 - 0.05) : 0.4);
  const nodes = distinct(group.map(({ node }) => node));
  const suffering = nodes.filter((node) => slowed.some((slow) => slow.node === node));
  const shard = shardNamed(model, fact.value);
  const key = `${fact.field} "${fact.value.length > MAX_VALUE ? `${fact.value.slice(0, MAX_VALUE)}…` : fact.value}"`;
  return [
    {
      ...base,
      pattern: 'hot-spot',
      culprits: shard === undefined ? mostCalled(model, suffering.length > 0 ? suffering : nodes) : [shard],
      nodes: shard === undefined ? nodes : distinct([shard], nodes),
      title: `${key} takes most of the load`,
      summary: `${Math.round(fact.share * 100)}% of ${counted(fact.count, 'line')} on ${fact.node.name} from ${clock(fact.startMs)} to ${clock(fact.endMs)} have ${key}, normally ${Math.round(fact.usualShare * 100)}%${slowed.length > 0 ? `; meanwhile ${listNames(distinct(slowed.map(({ node }) => node)))} became slow` : ''}.`,
      proofs: [
        ...base.proofs,
        ...group.slice(1).flatMap((other) => factBase(other, 0).proofs.slice(0, 2)),
        ...crowd.slice(0, 3).map((seen) => proofOf(seen, 3)),
      ],
      support: fact.count,
      ...(!suffers && { background: true }),
    },
  ];
}

/** The node that a key is named after: its value is the name of one that speaks (`shard "stock2"`). */
function shardNamed({ input }: ClusterModel, value: string): Node | undefined {
  const named = input.nodes.find((node) => node.name.toLowerCase() === value.toLowerCase());
  return named !== undefined && named.streams.length > 0 ? named : undefined;
}

/** Of nodes that all see the crowd, the one that the others name: they call it. Where none does, any may be it. */
function mostCalled(model: ClusterModel, nodes: readonly Node[]): Node[] {
  const named = (node: Node): number =>
    observationsAbout(model.input, node).filter(
      ({ observer }) => observer !== node && nodes.includes(observer),
    ).length;
  const [most] = [...nodes].sort((a, b) => named(b) - named(a));
  return most !== undefined && named(most) > 0 ? [most] : [...nodes];
}

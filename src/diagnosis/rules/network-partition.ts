import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { cutOffWords } from '../absences/absences.ts';
import { goneSilent, isGoneSince } from '../absences/gone-silent.ts';
import { refusalsOfLiving } from '../absences/refusals-of-living.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { isUnheardMember } from '../is-unheard-member.ts';
import { narrowToLink } from '../links/broken-link.ts';
import { callersTestimony } from '../links/callers-testimony.ts';
import { coverOf } from '../links/cover.ts';
import { endOfWaiting } from '../links/end-of-waiting.ts';
import { bunchesOf, flapsOf } from '../links/flaps.ts';
import { forebodings } from '../links/forebodings.ts';
import { lostBothWays } from '../links/lost-both-ways.ts';
import { outcastOf } from '../links/outcast.ts';
import { partitionStrength } from '../links/partition-strength.ts';
import { proofOfRunning, proofsOfFlap, proofsOfLoss } from '../links/proofs-of-loss.ts';
import type { Edge, Outage } from '../links/reachability.ts';
import { recoveriesOf, returnsTold } from '../links/recoveries.ts';
import { sidesOf } from '../links/sides.ts';
import { isSurvivor } from '../links/survivor.ts';
import { tellLoss } from '../links/tell-loss.ts';
import { tellSides } from '../links/tell-sides.ts';
import { isToldBack } from '../links/told-back.ts';
import { unlessConnected } from '../links/unless-connected.ts';
import { unlessStalled } from '../links/unless-stalled.ts';
import { OTHER_SIDE, unreachableNode } from '../links/unreachable-node.ts';
import { withSilence } from '../links/with-silence.ts';
import { withoutAnswered } from '../links/without-answered.ts';
import { withoutForwarded } from '../links/without-forwarded.ts';
import { withoutHearsay } from '../links/without-hearsay.ts';
import { looksDead, withoutRefused } from '../links/without-refused.ts';
import { withoutReminders } from '../links/without-reminders.ts';
import { withoutWaiters } from '../links/without-waiters.ts';
import { wasRunning } from '../lives/openings.ts';
import { oncePerModel } from '../once-per-model.ts';

const FLAPS = 3;
const OVER_AFTER_MS = 20_000;
/** A connection that is made again at once was closed, not cut. */
const AT_ONCE_MS = 500;
/** Connections that all end at one blow, and are never spoken of again, were closed: the timers of a cut run out one by one. */
const ONE_BLOW_MS = 100;
const CLOSED_AT_ONE_BLOW = 0.45;
/** A node that is cut off may find out some seconds after the others lost it. */
const NOTICED_LATER_MS = 15_000;
/** One refused connection is no death. */
const REFUSALS = 2;

/**
 * Nodes that could not reach each other while their processes lived: a partition; one that leaves and comes back
 * again and again is flapping; one that refuses connections and says nothing itself is taken to be dead.
 */
export const networkPartition = oncePerModel((model) =>
  model.outages.flatMap((outage) => explain(model, withoutReminders(model, outage))),
);

function explain(model: ClusterModel, whole: Outage): Hypothesis[] {
  const waits = placesOf(
    observationsOf(model.input, ['request-timeout'], { fromMs: whole.startMs, toMs: whole.endMs }),
  );
  const outage = endOfWaiting(withoutAnswered(model, withoutForwarded(model, withoutHearsay(whole))), waits);
  const lost = withoutWaiters(outage);
  const sides = sidesOf(lost.edges);
  const parted = sides.length > 0 ? sides.slice(1).flat() : outcastOf(model, lost, coverOf(lost));
  const deadSide = sides.find((side) => side.every((node) => looksDead(model, outage, node)));
  const cover = deadSide ?? withoutRefused(model, outage, parted);
  const dead: Node[] = [];
  const cut: Node[] = [];
  for (const node of cover) {
    if (looksDead(model, outage, node)) dead.push(node);
    else if (!isSurvivor(model, node, outage)) cut.push(node);
  }
  const found: Hypothesis[] = [];
  if (cut.length > 0) {
    const edges = outage.edges.filter((edge) => cut.includes(edge.observer) || cut.includes(edge.subject));
    const partition = partitionOf(model, edges, cut);
    if (partition && isOneSided(model, edges, cut))
      found.push(
        ...cut.map((node) =>
          goneSilent(model.input, node, testimoniesOf(edges, node), Math.min(partition.strength, UNDECIDED)),
        ),
      );
    else if (partition)
      found.push(
        sides.length > 0 && dead.length === 0
          ? tellSides(model, partition, sides)
          : narrowToLink(
              model,
              withSilence(model, unlessConnected(model, unlessStalled(partition, lost.edges), edges), edges),
              lost.edges,
            ),
      );
  }
  for (const node of dead) {
    const lines = new Set(
      outage.edges.filter((edge) => edge.subject === node).map((edge) => placeOf(edge.seen)),
    );
    if (lines.size >= REFUSALS && !isNotYetUp(model, outage, node) && !runsOn(model, outage, node))
      found.push(unreachableNode(model, withoutLater(outage, dead, node), node));
  }
  return found;
}

/** An outage without the dead nodes that are missed only after one: members that are away in turn end each in their own time. */
function withoutLater(outage: Outage, dead: readonly Node[], node: Node): Outage {
  const lastMs = testimoniesOf(outage.edges, node).at(-1)?.timeMs ?? outage.endMs;
  const later = dead.filter((other) => (testimoniesOf(outage.edges, other)[0]?.timeMs ?? 0) > lastMs);
  return { ...outage, edges: outage.edges.filter(({ subject }) => !later.includes(subject)) };
}

/** Silence and complaints do not tell a death from a standstill. */
const UNDECIDED = 0.7;

/**
 * Whether fellows miss nodes that say nothing to the end of the logs, and nobody speaks of the network. Cut off, these would
 * have missed their fellows too.
 */
function isOneSided({ input }: ClusterModel, edges: readonly Edge[], cut: readonly Node[]): boolean {
  return cut.every((node) => {
    const told = testimoniesOf(edges, node);
    return (
      told.some(({ observer }) => observer.cluster === node.cluster) &&
      isGoneSince(input, node, told[0]?.timeMs ?? 0)
    );
  });
}

function testimoniesOf(edges: readonly Edge[], node: Node): Observation[] {
  return edges.flatMap(({ subject, seen }) => (subject === node ? seen : []));
}

/** Whether a node that refuses is known to have run all the while. */
function runsOn({ input, lives }: ClusterModel, { edges }: Outage, node: Node): boolean {
  const refusals = placesOf((lives.get(node) ?? []).flatMap((life) => refusalsOfLiving(input, life)));
  return edges.some(({ seen }) => refusals.has(placeOf(seen)));
}

const STARTING_MS = 20_000;
const FIRST_WORD_MS = 1_000;

/**
 * Whether all that was refused was so before a node's first record, while the system starts: its callers were up sooner.
 * One without a log was not yet up where it is refused from the first moment on, soon no more, and not again for long.
 */
function isNotYetUp({ input }: ClusterModel, { startMs, endMs }: Outage, node: Node): boolean {
  const firstMs = input.activity.get(node)?.firstMs;
  if (firstMs === undefined)
    return (
      startMs <= input.startMs + FIRST_WORD_MS &&
      endMs <= input.startMs + STARTING_MS &&
      input.endMs >= endMs + STARTING_MS
    );
  if (firstMs - startMs > STARTING_MS && wasRunning(input, firstMs)) return false;
  return endMs <= firstMs + FIRST_WORD_MS && startMs <= input.startMs + STARTING_MS;
}

function partitionOf(
  model: ClusterModel,
  edges: readonly Edge[],
  cut: readonly Node[],
): Hypothesis | undefined {
  const first = edges[0];
  const last = edges.at(-1);
  if (!first || !last) return undefined;
  const early = forebodings(model, edges);
  const startMs = Math.min(onsetOf(edges), early[0]?.timeMs ?? Number.POSITIVE_INFINITY);
  const recovered = recoveriesOf(model, edges, cut, startMs);
  const returns = Math.max(
    ...cut.map((node) => flapsOf(edges, returnsTold(model, edges, recovered, node), node)),
    ...cut.map((node) => bunchesOf(model.input, edges, node)),
  );
  const endMs = recovered.at(-1)?.timeMs;
  const isClosed = !edges.some(({ seen }) => WAITED_IN_VAIN.has(seen.signal));
  if (isClosed && endMs !== undefined && endMs >= last.timeMs && endMs - startMs < AT_ONCE_MS)
    return undefined;
  // Times to the second do not tell a moment.
  const isMoment =
    isClosed && endMs === undefined && last.timeMs - startMs < ONE_BLOW_MS && startMs % 1_000 !== 0;
  const own = cut.flatMap((node) => cutOffWords(model.input, node, startMs, last.timeMs + NOTICED_LATER_MS));
  const witnesses = distinct(edges.map((edge) => edge.observer));
  const named = observationsOf(model.input, ['partition-detected'], {
    fromMs: startMs - 5_000,
    toMs: last.timeMs + 60_000,
  });
  const pair =
    cut.length === 2 && edges.every((edge) => cut.includes(edge.observer) && cut.includes(edge.subject));
  const flapping = returns >= FLAPS;
  const backMs = endMs !== undefined && endMs >= last.timeMs ? endMs : undefined;
  const partition: Hypothesis = {
    pattern: flapping ? 'membership-flapping' : 'network-partition',
    culprits: [...cut],
    nodes: distinct(
      cut,
      witnesses,
      edges.map((edge) => edge.subject),
    ),
    startMs,
    endMs: backMs ?? endOfTrouble(model.input, edges, OVER_AFTER_MS),
    ...tellLoss(model.input, { edges, cut, startMs, endMs: backMs, isPair: pair, isRepeated: flapping }),
    ...(flapping && { title: `${listNames(cut)} dropped out and rejoined ${counted(returns, 'time')}` }),
    proofs: [
      ...named.slice(0, 2).map((seen, i) => proofOf(seen, i === 0 ? 5 : 3)),
      ...proofsOfLoss(edges, cut),
      ...proofOfRunning(model.input, edges, cut),
      ...early.slice(0, 2).map((seen) => proofOf(seen, 3.5)),
      ...own
        .filter((seen) => TELLING.includes(seen.signal))
        .slice(0, 2)
        .map((seen) => proofOf(seen, 4)),
      ...(flapping ? proofsOfFlap(edges, recovered) : []),
      ...recovered.slice(-1).map((seen) => proofOf(seen, 2)),
      proofOf(last.seen, 1.5),
    ],
    ...(pair && { partial: true }),
    support: edges.length + own.length + named.length,
    strength: Math.min(
      1,
      partitionStrength(edges, cut, own, named, flapping) +
        (cut.every((node) => isUnheardMember(model.input, node)) ? OTHER_SIDE : 0) +
        (isToldBack(edges, recovered) ? TOLD_BACK : 0) +
        (cut.length === 1 && cut[0] === lostBothWays(model, edges)
          ? LOST_BOTH_WAYS
          : callersTestimony(model, edges, cut)),
    ),
  };
  return isMoment && model.input.endMs - last.timeMs > OVER_AFTER_MS
    ? { ...partition, strength: Math.min(partition.strength, CLOSED_AT_ONE_BLOW) }
    : partition;
}

/** Requests that time out say little of the network by themselves; here they say as much as connections. */
const LOST_BOTH_WAYS = 0.3;

/** A loss of which one that told of it also tells the end was one, however seldom it looked. */
const TOLD_BACK = 0.15;

const TELLING = ['quorum-lost', 'leader-stepped-down', 'partition-detected', 'no-route'];

const WAITED_IN_VAIN = new Set(['request-timeout', 'connection-timeout', 'no-route', 'partition-detected']);
const WAITED = new Set(['request-timeout', 'connection-timeout', 'peer-unreachable']);

/** What was waited for in vain began before it was logged. */
function onsetOf(edges: readonly Edge[]): number {
  let onsetMs = Number.POSITIVE_INFINITY;
  for (const edge of edges) {
    const waitedMs = WAITED.has(edge.seen.signal) ? Math.min(edge.seen.attrs.ms ?? 0, 60_000) : 0;
    onsetMs = Math.min(onsetMs, edge.timeMs - waitedMs);
  }
  return onsetMs;
}

import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, isDead, listNames, proofOf } from '../hypothesis.ts';
import { UNREST } from '../signal-groups.ts';
import { clock } from '../wording.ts';

const TOGETHER_MS = 30_000;
const EPISODE_MS = 60_000;
/** Who is not cut off hears of a new leader sooner. */
const TOO_LONG_MS = 10_000;
/** One that has just found its leader turns clients away until it has caught up. */
const SETTLING_MS = 200;
/** What tells that a member has a leader: to name one, or to copy from one. */
const HAS_LEADER = [
  'leader-elected',
  'role-primary',
  'role-replica',
  'quorum-regained',
  'replication-resumed',
];

/**
 * A member that has no quorum, or looks for a leader in vain, while the others choose one or keep theirs is cut off from them, even where
 * no line says who could not be reached: with no more than half of the votes nobody chooses, so the others are many and it
 * is alone.
 */
export function leftBehind(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const seen of observationsOf(model.input, ['quorum-lost', 'leader-lost'])) {
    const node = seen.observer;
    if (seen.signal === 'leader-lost' && !looksInVain(model, seen)) continue;
    const last = found.findLast((other) => other.culprits[0] === node);
    if (last && seen.timeMs - last.startMs < EPISODE_MS) continue;
    if (model.isExcused(node, seen.timeMs) || isAway(model, node, seen.timeMs)) continue;
    const chosen = choiceOf(model, seen);
    const shown = chosen.length > 0 ? chosen : keptLeader(model, seen);
    if (shown.length > 0) found.push(cutOff(model, seen, shown));
  }
  return found;
}

/** Whether a member misses a leader again some time later, and hears of none in between. */
function looksInVain({ input }: ClusterModel, { observer, timeMs }: Observation): boolean {
  const later = { observer, fromMs: timeMs + TOO_LONG_MS, toMs: timeMs + EPISODE_MS };
  const again = observationsOf(input, ['leader-lost'], later)[0];
  const between = { observer, fromMs: timeMs - SETTLING_MS, toMs: again?.timeMs ?? timeMs };
  return again !== undefined && observationsOf(input, HAS_LEADER, between).length === 0;
}

/** What the others say of a leader whom they chose meanwhile; nothing where another of them is without one or without a quorum too. */
function choiceOf(model: ClusterModel, lost: Observation): Observation[] {
  const span = { fromMs: lost.timeMs - TOGETHER_MS, toMs: lost.timeMs + TOGETHER_MS };
  const isFellow = (node: Node): boolean => node !== lost.observer && node.cluster === lost.observer.cluster;
  const others = observationsOf(model.input, ['quorum-lost', 'leader-lost'], span).filter(
    (seen) => isFellow(seen.observer) && (seen.signal === 'quorum-lost' || looksInVain(model, seen)),
  );
  if (others.length > 0 || isNeeded(model, lost)) return [];
  return observationsOf(model.input, ['leader-elected', 'role-primary'], span).filter(
    (seen) =>
      isFellow(seen.observer) &&
      !isDead(model, seen.observer, lost.timeMs) &&
      !model.isExcused(seen.observer, lost.timeMs) &&
      !seen.subjects.includes(lost.observer) &&
      !model.isForming(seen.observer, seen.timeMs),
  );
}

/** Whether so many fellows are dead that the rest are no majority without it: whoever was chosen, was with its vote. */
function isNeeded(model: ClusterModel, { observer, timeMs }: Observation): boolean {
  const members = model.input.nodes.filter(({ cluster: family }) => family === observer.cluster);
  const dead = members.filter((node) => isDead(model, node, timeMs)).length;
  return dead > 0 && (members.length - dead - 1) * 2 <= members.length;
}

/** What two or more fellows said of the leader that they still have: none of them misses one, or is away, meanwhile. */
function keptLeader(model: ClusterModel, { signal, observer, timeMs }: Observation): Observation[] {
  const isFellow = (node: Node): boolean => node !== observer && node.cluster === observer.cluster;
  const reign = model.leadership.reigns.findLast(
    ({ leader, startMs }) => startMs <= timeMs && leader.cluster === observer.cluster,
  );
  if (signal !== 'leader-lost' || reign === undefined || reign.leader === observer) return [];
  const span = { fromMs: timeMs - TOO_LONG_MS, toMs: timeMs + TOO_LONG_MS };
  if (observationsOf(model.input, UNREST, span).some((seen) => isFellow(seen.observer))) return [];
  const told = reign.seen.filter((seen) => isFellow(seen.observer) && seen.timeMs <= timeMs);
  const fellows = distinct(told.map((seen) => seen.observer));
  const areThere = fellows.every((node) => !isAway(model, node, timeMs) && !model.isExcused(node, timeMs));
  return fellows.length >= 2 && areThere ? told : [];
}

function isAway(model: ClusterModel, node: Node, timeMs: number): boolean {
  return [...model.crashes, ...model.pauses].some(
    (absence) =>
      absence.node === node &&
      timeMs >= absence.fromMs - TOGETHER_MS &&
      timeMs <= (absence.toMs ?? Number.POSITIVE_INFINITY) + TOGETHER_MS,
  );
}

function cutOff(model: ClusterModel, lost: Observation, chosen: readonly Observation[]): Hypothesis {
  const node = lost.observer;
  const others = distinct(chosen.map((seen) => seen.observer));
  const missing = lost.signal === 'quorum-lost' ? 'quorum' : 'leader';
  const choice = chosen.find(
    (seen) => seen.timeMs >= lost.timeMs - TOGETHER_MS && !model.isForming(seen.observer, seen.timeMs),
  );
  const startMs = Math.min(lost.timeMs, choice?.timeMs ?? lost.timeMs);
  const later = { observer: node, fromMs: lost.timeMs + 1, toMs: lost.timeMs + EPISODE_MS };
  // One that is alone may choose itself.
  const back =
    observationsOf(model.input, ['quorum-regained'], later)[0] ??
    observationsOf(model.input, ['leader-elected', 'role-primary'], later)[0];
  return {
    pattern: 'network-partition',
    culprits: [node],
    nodes: distinct([node], others),
    startMs,
    endMs: back?.timeMs,
    title: `${node.name} was partitioned`,
    summary: `${node.name} had no ${missing} at ${clock(lost.timeMs)} while ${listNames(others)} ${choice ? 'elected a' : 'kept their'} leader, so it was isolated. No line shows which links failed.`,
    proofs: [
      proofOf(lost, 5),
      ...chosen.slice(0, 3).map((seen) => proofOf(seen, 4)),
      ...(back ? [proofOf(back, 2)] : []),
    ],
    support: 1 + chosen.length,
    strength: 0.6,
  };
}

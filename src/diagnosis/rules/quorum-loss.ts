import { plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import type { Absence } from '../absences/absences.ts';
import { allAtOnce } from '../absences/all-at-once.ts';
import { observationsAbout, observationsOf } from '../case.ts';
import {
  type ClusterModel,
  distinct,
  type Hypothesis,
  listNames,
  type Proof,
  proofOf,
} from '../hypothesis.ts';
import { electoratesOf, VOTING } from '../leaders/electorates.ts';
import { goesOn, isSaidLost, TOGETHER_MS } from '../leaders/goes-on.ts';
import { leaderlessAfter } from '../leaders/leaderless.ts';
import { listSides } from '../links/tell-sides.ts';
import { UNREST } from '../signal-groups.ts';
import { clock, duration } from '../wording.ts';
import { networkPartition } from './network-partition.ts';
import { nodeCrash } from './node-crash.ts';
import { processPause } from './process-pause.ts';

const LIKELY = 0.55;
const FATES: Record<string, string> = {
  'node-crash': 'down',
  'network-partition': 'partitioned',
  'process-pause': 'paused',
};

/** Half or more of the members of one kind dead, cut off or standing still at one time: too few are left to decide. */
export function quorumLoss(model: ClusterModel): Hypothesis[] {
  const losses = lossesOf(model);
  const whole = losses.filter(({ pattern, partial }) => pattern in FATES && !partial);
  const counted = [...countLosses(model, groupsOf(whole)), ...countLosses(model, pausedTogether(model))];
  const told = counted.flatMap(({ absorbs = [] }) => absorbs);
  return [
    ...counted,
    ...losses.filter((loss) => !told.includes(loss)).flatMap((loss) => leaderless(model, loss)),
  ];
}

function lossesOf(model: ClusterModel): Hypothesis[] {
  const losses = [...nodeCrash(model), ...networkPartition(model)].filter(
    ({ pattern, strength }) => pattern !== 'crash-loop' && strength >= LIKELY,
  );
  return losses.sort((a, b) => a.startMs - b.startMs);
}

/** Processes that stand still at the same moment; one after the other, each leaves the rest a majority. */
function pausedTogether(model: ClusterModel): Hypothesis[][] {
  const pauses = processPause(model).filter(({ strength }) => strength >= LIKELY);
  const areTogether = (a: Hypothesis, b: Hypothesis): boolean =>
    pausesOf(model, a).some((one) => pausesOf(model, b).some((other) => sharedMs(one, other) >= SHARED_MS));
  const groups = pauses.map((first) =>
    pauses.filter((other) => other === first || areTogether(first, other)),
  );
  return groups.filter((group) => group.length > 1);
}

const SHARED_MS = 3_000;

function pausesOf({ pauses }: ClusterModel, { culprits, startMs, endMs }: Hypothesis): Absence[] {
  // A quiet node's silence begins long before its pause.
  return pauses
    .filter(
      ({ node, fromMs, toMs }) =>
        culprits.includes(node) && fromMs <= (endMs ?? fromMs) && (toMs ?? startMs) >= startMs,
    )
    .map((pause) => ({ ...pause, fromMs: Math.max(pause.fromMs, startMs) }));
}

function sharedMs(a: Absence, b: Absence): number {
  const end = ({ toMs }: Absence): number => toMs ?? Number.POSITIVE_INFINITY;
  return Math.min(end(a), end(b)) - Math.max(a.fromMs, b.fromMs);
}

/** After the loss of a few, those who should be a majority find no leader: more are gone than the lines tell. */
function leaderless(model: ClusterModel, loss: Hypothesis): Hypothesis[] {
  return electoratesOf(model, loss.endMs).flatMap((members) => {
    if (members.length < 3 || !loss.culprits.some((node) => members.includes(node))) return [];
    const without = leaderlessAfter(model, loss, members);
    if (without === undefined) return [];
    const { fromMs, toMs, seen } = without;
    return [
      {
        ...loss,
        pattern: 'quorum-loss',
        nodes: distinct(loss.nodes, members),
        startMs: Math.min(loss.startMs, fromMs),
        endMs: toMs,
        title: `quorum lost: no leader for ${duration(toMs - fromMs)}`,
        summary: `From ${clock(fromMs)} to ${clock(toMs)}, ${listNames(members)} could not elect a leader. Had only ${listNames(loss.culprits)} been lost, the others would have elected one.`,
        proofs: [...seen.slice(0, 4).map((one) => proofOf(one, 4)), ...mostTelling(loss.proofs)],
        absorbs: [loss],
        support: seen.length + loss.support,
        strength: 0.9,
      },
    ];
  });
}

function countLosses(model: ClusterModel, groups: readonly Hypothesis[][]): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const group of groups) {
    const gone = distinct(group.flatMap((loss) => loss.culprits));
    const dead = distinct(
      group.filter((loss) => loss.pattern === 'node-crash').flatMap((loss) => loss.culprits),
    );
    const untilMs = Math.max(...group.map(({ endMs }) => endMs ?? model.input.endMs));
    for (const members of electoratesOf(model, untilMs)) {
      // Where members died, those who only lost them are the survivors.
      const all = members.every((node) => gone.includes(node));
      const goneHere = (all && dead.length > 0 ? dead : gone).filter((node) => members.includes(node));
      if (members.length < 3 || goneHere.length < 2 || goesOn(model, group, members, goneHere)) continue;
      if (goneHere.length < members.length / 2 && !isSaidLost(model, group, members, goneHere)) continue;
      if (
        group.every(({ pattern }) => pattern === 'network-partition') &&
        observationsOf(model.input, [...VOTING, 'quorum-lost']).length === 0
      )
        continue;
      const lost = hypothesisOf(model, group, goneHere, members);
      const together = allAtOnce(model, lost, group, members);
      if (together || decidesAnything(model, group, members))
        found.push(together ?? unlessRestarted(lost, group, members));
    }
  }
  return found;
}

/** All members went in turn and came back, each as it would have on purpose: that may have been a restart of the whole. */
function unlessRestarted(
  lost: Hypothesis,
  group: readonly Hypothesis[],
  members: readonly Node[],
): Hypothesis {
  if (lost.culprits.length < members.length || !group.every((loss) => loss.mayBeBenign)) return lost;
  const summary = `${lost.summary} A planned restart of the whole cluster looks the same; ask whether this was one.`;
  return { ...lost, summary, undecided: true, mayBeBenign: true };
}

/** Workers that stand still together, or die and are missed by nobody, are no quorum: nothing says that they are servers, or have a leader. */
function decidesAnything(
  model: ClusterModel,
  group: readonly Hypothesis[],
  members: readonly Node[],
): boolean {
  const areKnown = members.some((node) => isSpokenOf(model, node));
  return (
    (areKnown && group.some(({ pattern }) => pattern !== 'process-pause')) ||
    members.some(({ kind }) => kind !== undefined) ||
    observationsOf(model.input, [...VOTING, ...UNREST]).some(({ observer }) => members.includes(observer))
  );
}

const UNLESS_NO_VOTES =
  'too many if a majority is required. No line mentions voting; if the nodes serve independently, these are only simultaneous failures';

function hypothesisOf(
  model: ClusterModel,
  group: readonly Hypothesis[],
  gone: Node[],
  members: readonly Node[],
): Hypothesis {
  const startMs = Math.min(...group.map((loss) => loss.startMs));
  const ends = group.map((loss) => loss.endMs ?? Number.POSITIVE_INFINITY);
  const endMs = Math.min(...ends);
  const span = { fromMs: startMs - 1_000, toMs: Math.min(endMs, model.input.endMs) };
  const words = observationsOf(model.input, UNREST, span);
  // Where somebody of the same software is never spoken of, it may be a client: then the members are not counted.
  // Nor where most are left: not all of them have a vote.
  const isWhole =
    gone.length * 2 >= members.length &&
    members.every((node) => gone.includes(node) || isSpokenOf(model, node));
  const died = group.some((loss) => loss.pattern === 'node-crash');
  const named = words.filter(
    (seen) => seen.signal === 'quorum-lost' || seen.signal === 'leader-stepped-down',
  );
  const votes = words.length > 0 || observationsOf(model.input, VOTING).length > 0;
  const sides = group.length === 1 ? group[0]?.sides : undefined;
  return {
    pattern: 'quorum-loss',
    culprits: gone,
    nodes: distinct(gone, members),
    startMs,
    endMs: Number.isFinite(endMs) ? endMs : undefined,
    title: sides
      ? `quorum lost: none of ${sides.length} partitioned groups has a majority`
      : `quorum lost: ${listNames(gone)} unavailable${isWhole ? `, ${members.length - gone.length} of ${members.length} left` : ''}`,
    summary: `From ${clock(startMs)} on, ${isWhole ? `${gone.length} of ${members.length} members (${listNames(gone)})` : listNames(gone)} ${plural(gone.length, 'was', 'were')} ${distinct(group.map(({ pattern }) => FATES[pattern])).join(' or ')}, ${votes ? 'leaving no quorum' : UNLESS_NO_VOTES}.${sides ? ` ${listSides(sides)}` : ''}`,
    proofs: [
      ...[...named.slice(0, 3), ...words.slice(0, 4)].map((seen, i) => proofOf(seen, i < 2 ? 4 : 2.5)),
      ...group.flatMap((loss) => mostTelling(loss.proofs)),
    ],
    undecided: !votes,
    absorbs: group.filter((loss) => loss.culprits.every((node) => gone.includes(node))),
    support: words.length + group.reduce((sum, loss) => sum + loss.support, 0),
    strength: Math.min(
      0.97,
      (died || words.length > 0 ? 0.8 : 0.55) + (named.length > 0 ? 0.1 : 0) + (words.length > 2 ? 0.07 : 0),
    ),
  };
}

const PROOFS_EACH = 3;

function mostTelling(proofs: readonly Proof[]): Proof[] {
  return [...proofs].sort((a, b) => b.weight - a.weight).slice(0, PROOFS_EACH);
}

/** Whether another node ever speaks of it; of clients of the same software nobody does. */
function isSpokenOf({ input }: ClusterModel, node: Node): boolean {
  return observationsAbout(input, node).some(({ observer }) => observer !== node);
}

/** Losses that begin together, each while an earlier one lasts. */
function groupsOf(losses: readonly Hypothesis[]): Hypothesis[][] {
  const groups: Hypothesis[][] = [];
  for (const loss of losses) {
    const last = groups.at(-1);
    const isMeanwhile = last?.some(
      (other) => isGoneBefore(loss, other.endMs) && isGoneBefore(other, loss.endMs),
    );
    if (last?.[0] && isMeanwhile && loss.startMs - last[0].startMs <= TOGETHER_MS) last.push(loss);
    else groups.push([loss]);
  }
  return groups;
}

/** Whether a loss had surely begun before a time: a quiet process may have lived long after its last record. */
function isGoneBefore({ startMs, onset }: Hypothesis, timeMs: number | undefined): boolean {
  return timeMs === undefined || (onset?.latestMs ?? startMs) < timeMs;
}

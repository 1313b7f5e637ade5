import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import type { Reign } from './leadership.ts';

/** Late complaints of a node that has just come back stop within so long. */
const AFTER_MS = 5_000;
const GAVE_UP = ['leader-stepped-down', 'leader-lost', 'role-replica', 'quorum-lost', 'process-stopping'];

/**
 * A member that makes itself leader while it is out of reach and the others keep theirs: it was most likely
 * told to form a cluster of its own. Terms fence nobody then, for each side counts its own.
 */
export function leadersAlone(model: ClusterModel): Hypothesis[] {
  const { reigns } = model.leadership;
  return reigns.flatMap((reign, i) => {
    const other = reigns
      .slice(0, i)
      .findLast(({ leader }) => leader !== reign.leader && leader.family === reign.leader.family);
    return other ? besideOther(model, reign, other) : [];
  });
}

function besideOther({ input, outages }: ClusterModel, reign: Reign, other: Reign): Hypothesis[] {
  const { leader, startMs, seen } = reign;
  if (seen.some(({ observer }) => observer !== leader)) return [];
  const missed = outages.flatMap(({ edges }) => edges).filter(({ subject }) => subject === leader);
  const since = missed.filter(({ timeMs }) => timeMs > startMs + AFTER_MS);
  // Where only the two miss each other, either may be the one that is cut off.
  if (distinct(since.map((edge) => edge.seen.observer)).length < 2) return [];
  const later = since.find((edge) => edge.seen.observer === other.leader);
  if (later === undefined || !missed.some(({ timeMs }) => timeMs < startMs - AFTER_MS)) return [];
  const gaveUp = (one: Reign): boolean =>
    observationsOf(input, GAVE_UP, { observer: one.leader, fromMs: one.startMs + 1_000, toMs: later.timeMs })
      .length > 0;
  if (gaveUp(reign) || gaveUp(other)) return [];
  const nodes = distinct([leader, other.leader]);
  return [
    {
      pattern: 'split-brain',
      culprits: [leader],
      nodes,
      startMs,
      endMs: observationsOf(input, GAVE_UP, { observer: leader, fromMs: later.timeMs })[0]?.timeMs,
      title: `${leader.name} made itself leader beside ${other.leader.name}`,
      summary: `${leader.name} took the lead at ${clock(startMs)} while it was out of reach, with nobody following: ask whether it was forced to form a cluster of its own. ${listNames(nodes)} both led from then on.`,
      proofs: [
        ...[...seen.slice(0, 1), ...other.seen.slice(0, 1)].map((one) => proofOf(one, 5)),
        proofOf(later.seen, 4),
      ],
      support: seen.length + missed.length,
      standsAlone: true,
      strength: 0.9,
    },
  ];
}

import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Edge } from '../links/reachability.ts';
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
      .findLast(({ leader }) => leader !== reign.leader && leader.cluster === reign.leader.cluster);
    return other ? besideOther(model, reign, other) : [];
  });
}

function besideOther({ input, outages }: ClusterModel, reign: Reign, other: Reign): Hypothesis[] {
  const { leader, startMs, seen } = reign;
  if (seen.some(({ observer }) => observer !== leader)) return [];
  const edges = outages.flatMap((outage) => outage.edges);
  const missed = edges.filter(({ subject }) => subject === leader);
  const since = missed.filter(({ timeMs }) => timeMs > startMs + AFTER_MS);
  // The two sides of a cut miss each other: it is alone where more miss it than miss the other.
  const ofOther = edges.filter(({ subject, timeMs }) => subject === other.leader && timeMs > startMs);
  if (witnessesIn(since) <= Math.max(1, witnessesIn(ofOther))) return [];
  const later = since.find((edge) => edge.observer === other.leader);
  if (later === undefined || !missed.some(({ timeMs }) => timeMs < startMs - AFTER_MS)) return [];
  const gaveUp = (one: Reign): boolean =>
    observationsOf(input, GAVE_UP, { observer: one.leader, fromMs: one.startMs + 1_000, toMs: later.timeMs })
      .length > 0;
  if (gaveUp(reign) || gaveUp(other)) return [];
  const nodes = [leader, other.leader];
  return [
    {
      pattern: 'split-brain',
      culprits: [leader],
      nodes,
      startMs,
      endMs: observationsOf(input, GAVE_UP, { observer: leader, fromMs: later.timeMs })[0]?.timeMs,
      title: `${leader.name} made itself leader alongside ${other.leader.name}`,
      summary: `${leader.name} became leader at ${clock(startMs)} while unreachable and without followers; ask whether it was forced to form a new cluster. ${listNames(nodes)} were both leaders from then on.`,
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

function witnessesIn(edges: readonly Edge[]): number {
  return distinct(edges.map(({ observer }) => observer)).length;
}

import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsBy, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { leadersAlone } from '../leaders/leader-alone.ts';
import type { Reign } from '../leaders/leadership.ts';
import { lostFellows } from '../leaders/lost-fellows.ts';
import { rivalLeaders } from '../leaders/rival-leaders.ts';
import { unseatedLeaders } from '../leaders/unseated-leader.ts';
import { groupOf } from '../leaders/without-shards.ts';
import { clock, duration } from '../wording.ts';

const HANDOVER_MS = 5_000;
/** A new leader that gives way again while the old one never did: both led. */
const YIELD_MS = 120_000;
const RESIGNED = [
  'leader-stepped-down',
  'role-replica',
  'process-stopping',
  'leader-lost',
  'leadership-transferred',
  'quorum-lost',
];

/** Two nodes lead at once: a new one is chosen while the old one, alive, has not laid down its office. */
export function splitBrain(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  const { reigns } = model.leadership;
  reigns.forEach((reign, i) => {
    const before = reigns
      .slice(0, i)
      .findLast((other) => other.leader !== reign.leader && other.leader.cluster === reign.leader.cluster);
    if (!before || !areOfOneGroup(before, reign)) return;
    const deposed = before.leader;
    if (!isAlive(model, deposed, reign.startMs)) return;
    const resigned = resignationOf(model, before, reign);
    const untilMs = resigned?.timeMs ?? model.input.endMs;
    if (untilMs - reign.startMs < HANDOVER_MS) return;
    const harm = harmOf(model, deposed, reign.leader, reign.startMs, untilMs);
    const lost = model.outages
      .flatMap((outage) => outage.edges)
      .filter(
        (edge) =>
          edge.subject === deposed &&
          edge.timeMs > reign.startMs - 60_000 &&
          edge.timeMs < reign.startMs - 50,
      )
      .map((edge) => edge.seen);
    const yielded = observationsOf(model.input, ['role-replica'], {
      observer: reign.leader,
      fromMs: reign.startMs + HANDOVER_MS,
      toMs: reign.startMs + YIELD_MS,
    })[0];
    const contested =
      yielded !== undefined &&
      yielded.timeMs < untilMs &&
      // Members that each begin alone, or lead a group each, all take a lead as the cluster forms.
      !model.isForming(reign.leader, reign.startMs) &&
      reign.seen.some((seen) => seen.signal === 'role-primary');
    if (lost.length === 0 && !contested) return;
    if (isFenced(model, before, reign) || (harm.length === 0 && areOfTwoPrograms(model, before, reign)))
      return;
    const isUnfit =
      tookNoWrites(model, deposed, reign.startMs) ||
      (harm.length === 0 && (wasOutvoted(model, reign) || lostFellows(model.input, reign).length > 0));
    const doubleMs = (lost.length === 0 && yielded ? yielded.timeMs : untilMs) - reign.startMs;
    found.push({
      pattern: 'split-brain',
      culprits: lost.length > 0 ? [deposed] : [reign.leader],
      nodes: [deposed, reign.leader],
      startMs: reign.startMs,
      endMs: lost.length === 0 ? yielded?.timeMs : resigned ? untilMs : undefined,
      title: `${deposed.name} and ${reign.leader.name} were both leader for ${duration(doubleMs)}`,
      summary: `${reign.leader.name} became leader at ${clock(reign.startMs)} while ${deposed.name} was still running; the old leader ${resigned ? `stepped down only at ${clock(untilMs)}` : 'never stepped down in these logs'}.`,
      proofs: [
        ...reign.seen.slice(0, 2).map((seen) => proofOf(seen, 5)),
        ...(resigned ? [proofOf(resigned, 5)] : []),
        ...before.seen
          .slice(0, 1)
          .map((seen) => ({ ...proofOf(seen, resigned ? 3.5 : 5), note: `${deposed.name} is leader` })),
        ...lost.slice(0, 2).map((seen) => proofOf(seen, 3)),
        ...harm.slice(0, 3).map((seen) => proofOf(seen, 4)),
      ],
      support: reign.seen.length + harm.length + lost.length + 1,
      standsAlone: !isUnfit,
      strength: isUnfit ? 0.6 : harm.length > 0 ? 0.97 : 0.8,
    });
  });
  const alone = leadersAlone(model);
  const others = found.filter(({ startMs }) => !alone.some((one) => one.startMs === startMs));
  const all = [...alone, ...others, ...unseatedLeaders(model)];
  return all.length > 0 ? all : rivalLeaders(model);
}

const UNFIT = ['blocked-by-command', 'device-failed', 'disk-error', 'no-space'];
const UNFIT_MS = 15_000;

/** Whether a leader was replaced because it could take no writes: it is a second leader in name alone. */
function tookNoWrites({ input }: ClusterModel, observer: Node, timeMs: number): boolean {
  const span = { observer, fromMs: timeMs - UNFIT_MS, toMs: timeMs + HANDOVER_MS };
  return observationsOf(input, UNFIT, span).length > 0;
}

const VOTED_MS = 15_000;

/** Whether the members themselves elected the new leader: then the old one has no majority left to commit with. */
function wasOutvoted({ input }: ClusterModel, { leader, startMs }: Reign): boolean {
  const before = { observer: leader, fromMs: startMs - VOTED_MS, toMs: startMs };
  return observationsOf(input, ['election-started'], before).length > 0;
}

/** Where a leader lays down its office, or names its successor as the leader. */
function resignationOf(
  { input }: ClusterModel,
  { leader, startMs }: Reign,
  next: Reign,
): Observation | undefined {
  return observationsOf(input, [...RESIGNED, 'leader-elected'], {
    observer: leader,
    fromMs: startMs + 1,
  }).find((seen) =>
    seen.signal === 'leader-elected' ? next.seen.includes(seen) : seen.timeMs > startMs + 500,
  );
}

/**
 * Terms tell which of two leaders counts: the older one can no longer commit (Raft, Ongaro and Ousterhout 2014). One term is
 * won twice only in two groups, or by members that each begin alone and join later; old news of it may come at any time.
 */
function isFenced({ isForming }: ClusterModel, before: Reign, reign: Reign): boolean {
  if (before.term === undefined || reign.term === undefined) return false;
  const isWon = reign.seen.some(({ observer }) => observer === reign.leader);
  return before.term !== reign.term || !isWon || isForming(reign.leader, reign.startMs);
}

/** Whether two claim the same office: the leader of a queue is no rival of the leader of the cluster. */
function areOfOneGroup(before: Reign, reign: Reign): boolean {
  return reign.seen.some((seen) => before.seen.some((other) => groupOf(other) === groupOf(seen)));
}

/** Whether a machine runs several programs that each choose a leader, a log each, and the two lead in different ones. */
function areOfTwoPrograms({ input }: ClusterModel, before: Reign, reign: Reign): boolean {
  const programsOf = (seen: readonly Observation[]): Set<string> =>
    new Set(seen.map(({ file }) => file.slice(file.lastIndexOf('/') + 1)));
  const [old, now] = [programsOf(before.seen), programsOf(reign.seen)];
  const runs = programsOf(observationsBy(input, reign.leader));
  return [...old].every((program) => runs.has(program) && !now.has(program));
}

/** Writes that were thrown away, histories that differ, when the deposed leader comes back to the new one. */
function harmOf(
  model: ClusterModel,
  deposed: Node,
  leader: Node,
  fromMs: number,
  untilMs: number,
): Observation[] {
  const span = { fromMs, toMs: untilMs + 60_000 };
  return observationsOf(model.input, ['writes-discarded', 'replication-diverged'], span).filter(
    (seen) => seen.observer === deposed || seen.observer === leader || seen.subjects.includes(deposed),
  );
}

/** A node that writes nothing more from then on may be dead; its own records show that it lives. */
function isAlive(model: ClusterModel, node: Node, timeMs: number): boolean {
  if ((model.input.activity.get(node)?.lastMs ?? 0) <= timeMs) return false;
  return ![...model.crashes, ...model.pauses].some(
    (absence) =>
      absence.node === node &&
      absence.fromMs - 15_000 <= timeMs &&
      timeMs <= (absence.toMs ?? Number.POSITIVE_INFINITY) + 2_000,
  );
}

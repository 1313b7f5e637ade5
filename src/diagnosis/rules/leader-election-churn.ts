import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import {
  type ClusterModel,
  distinct,
  type Hypothesis,
  isDead,
  listNames,
  overlap,
  proofOf,
} from '../hypothesis.ts';
import type { Reign } from '../leaders/leadership.ts';
import { lostLeader } from '../leaders/lost-leader.ts';
import { clock, duration } from '../wording.ts';
import { networkPartition } from './network-partition.ts';
import { processPause } from './process-pause.ts';
import { quorumLoss } from './quorum-loss.ts';

const CALM_MS = 45_000;
const AT_LEAST = 4;

/**
 * Leaders that follow each other without lasting: at least four changes, each within 45 s of the last, planned ones not
 * counted. Three are enough where each time the one who led was lost, or where several were that lived on.
 */
export function leaderElectionChurn(model: ClusterModel): Hypothesis[] {
  const byFamily = groupBy(model.leadership.reigns, ({ leader }) => leader.cluster);
  return [...byFamily.values()].flatMap((reigns) => {
    const lost = new Map(reigns.map((reign, i) => [reign, lostLeader(model, reigns[i - 1], reign)]));
    const changes = reigns.filter((reign, i) => (i > 0 || lost.get(reign)) && !isPlanned(model, reign));
    return runsOf(changes).flatMap((run) => {
      const living = run.flatMap((reign) => {
        const leader = lost.get(reign);
        return leader && !isDead(model, leader, reign.startMs) ? leader : [];
      });
      const inTurn = areInTurn(model, living, run.length);
      const isOfLosses = inTurn || run.every((reign) => lost.get(reign));
      if (run.length < (isOfLosses ? AT_LEAST - 1 : AT_LEAST)) return [];
      const found = churn(run);
      const absorbs = lostInTurn(model, found, reigns);
      const startMs = Math.min(found.startMs, ...absorbs.map(({ startMs }) => startMs));
      return withPauses(model, {
        ...found,
        absorbs,
        startMs,
        ...(inTurn && { inTurn, culprits: distinct(living) }),
      });
    });
  });
}

/** Whether several leaders were `lost` in a run of changes, and not merely one before another began to come and go. */
function areInTurn(model: ClusterModel, lost: readonly Node[], changes: number): boolean {
  const flapping = networkPartition(model).flatMap(({ pattern, culprits }) =>
    pattern === 'membership-flapping' ? culprits : [],
  );
  const steady = lost.filter((leader) => !flapping.includes(leader));
  return distinct(lost).length > 1 && steady.length > 1 && (lost.length > 2 || changes < AT_LEAST);
}

const LIKELY = 0.55;
const OF_LEADERS =
  'find what stalls whichever member is leader (garbage collection, CPU limit, disk syncs under leader load): several were paused in turn';

/** Where several leaders stood still in turn, the pause of none is the whole fault: it befalls whoever leads. */
function withPauses(model: ClusterModel, found: Hypothesis): Hypothesis {
  const pauses = processPause(model).filter(
    (pause) =>
      pause.strength >= LIKELY &&
      overlap(pause, found, 0) &&
      pause.culprits.every((node) => found.culprits.includes(node)),
  );
  const paused = distinct(...pauses.map(({ culprits }) => culprits));
  if (paused.length < 2) return found;
  return {
    ...found,
    startMs: Math.min(found.startMs, ...pauses.map(({ startMs }) => startMs)),
    summary: `${found.summary} ${listNames(paused)} were paused in turn.`,
    firstMove: { lasting: OF_LEADERS, over: OF_LEADERS },
    strength: Math.max(found.strength, ...pauses.map(({ strength }) => strength)),
  };
}

const NOTICED_MS = 15_000;

/** What tells of several leaders as if they had been lost together: each election between shows that a majority was there. */
function lostInTurn(model: ClusterModel, churn: Hypothesis, reigns: readonly Reign[]): Hypothesis[] {
  const first = reigns.findLast(({ startMs }) => startMs < churn.startMs)?.leader;
  const isLeader = (node: Node): boolean => node === first || churn.culprits.includes(node);
  const spansAll = ({ startMs, endMs = Number.POSITIVE_INFINITY }: Hypothesis): boolean =>
    startMs >= churn.startMs - CALM_MS &&
    startMs <= churn.startMs + NOTICED_MS &&
    endMs >= (churn.endMs ?? endMs) - NOTICED_MS;
  return [...networkPartition(model), ...quorumLoss(model)].filter(
    (loss) =>
      loss.culprits.length > 1 &&
      loss.culprits.every(isLeader) &&
      (spansAll(loss) || (overlap(loss, churn, 0) && reigns.some((reign) => isWonAmid(reign, loss)))),
  );
}

/** Losses are told from some seconds before an election, and until some after. */
const BORDER_MS = 5_000;

/** Whether one that is told as gone takes the lead meanwhile. */
function isWonAmid({ leader, startMs }: Reign, loss: Hypothesis): boolean {
  return (
    loss.culprits.includes(leader) &&
    startMs > loss.startMs + BORDER_MS &&
    startMs < (loss.endMs ?? startMs) - BORDER_MS
  );
}

/** Runs of changes that follow each other closely. */
function runsOf(changes: readonly Reign[]): Reign[][] {
  const runs: Reign[][] = [];
  for (const change of changes) {
    const run = runs.at(-1);
    if (run && change.startMs - (run.at(-1)?.startMs ?? 0) <= CALM_MS) run.push(change);
    else runs.push([change]);
  }
  return runs;
}

function churn(run: readonly Reign[]): Hypothesis {
  const leaders = distinct(run.map((reign) => reign.leader));
  const startMs = run[0]?.startMs ?? 0;
  const endMs = run.at(-1)?.startMs ?? startMs;
  return {
    pattern: 'leader-election-churn',
    culprits: leaders,
    nodes: distinct(
      leaders,
      run.flatMap((reign) => reign.seen.map((seen) => seen.observer)),
    ),
    startMs,
    endMs,
    title: `leadership changed ${counted(run.length, 'time')} in ${duration(endMs - startMs)}`,
    summary: `Between ${clock(startMs)} and ${clock(endMs)}, ${listNames(leaders)} became leader in turn, each only briefly.`,
    proofs: run
      .flatMap((reign) => reign.seen.slice(0, 1))
      .slice(0, 8)
      .map((seen) => proofOf(seen, 4)),
    support: run.length,
    strength: Math.min(0.95, 0.6 + 0.06 * run.length),
  };
}

/** While the cluster forms, or when the old leader was stopped in an orderly way. */
function isPlanned(model: ClusterModel, reign: Reign): boolean {
  if (model.isExcused(reign.leader, reign.startMs)) return true;
  const before = model.leadership.reigns.findLast(
    (other) => other.startMs < reign.startMs && other.leader.cluster === reign.leader.cluster,
  )?.leader;
  return before !== undefined && model.isExcused(before, reign.startMs);
}

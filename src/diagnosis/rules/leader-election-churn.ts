import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import type { Reign } from '../leaders/leadership.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { clock, duration } from '../wording.ts';
import { networkPartition } from './network-partition.ts';
import { processPause } from './process-pause.ts';
import { quorumLoss } from './quorum-loss.ts';

const CALM_MS = 45_000;
const AT_LEAST = 4;
const SOON_MS = 5_000;

/**
 * Leaders that follow each other without lasting: at least four changes, each within 45 s of the last, planned ones not
 * counted. Three are enough where each time the one who led was lost.
 */
export function leaderElectionChurn(model: ClusterModel): Hypothesis[] {
  const byFamily = groupBy(model.leadership.reigns, ({ leader }) => leader.family);
  return [...byFamily.values()].flatMap((reigns) => {
    const changes = reigns.filter((reign, i) => i > 0 && !isPlanned(model, reign));
    const followsLoss = (reign: Reign): boolean => wasLost(model, reigns[reigns.indexOf(reign) - 1], reign);
    return runsOf(changes)
      .filter((run) => run.length >= AT_LEAST || (run.length === AT_LEAST - 1 && run.every(followsLoss)))
      .map(churn)
      .map((found) => {
        const absorbs = lostInTurn(model, found, reigns);
        return {
          ...found,
          absorbs,
          startMs: Math.min(found.startMs, ...absorbs.map(({ startMs }) => startMs)),
        };
      })
      .map((found) => withPauses(model, found));
  });
}

const LIKELY = 0.55;
const OF_LEADERS =
  'find what stops whichever member leads (garbage collection, CPU limit, disk syncs under the load of a leader): several stood still in turn';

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
    summary: `${found.summary} ${listNames(paused)} stood still in turn.`,
    firstMove: { lasting: OF_LEADERS, over: OF_LEADERS },
    strength: Math.max(found.strength, ...pauses.map(({ strength }) => strength)),
  };
}

/** Whether a leader stood still when another took its place, or was missed by two. */
function wasLost({ input, pauses }: ClusterModel, before: Reign | undefined, next: Reign): boolean {
  if (before === undefined || before.leader === next.leader) return false;
  const { leader, startMs } = before;
  const missed = observationsOf(input, UNREACHABLE, { fromMs: startMs, toMs: next.startMs + SOON_MS }).filter(
    ({ subjects, observer }) => subjects.includes(leader) && observer.family === leader.family,
  );
  return (
    distinct(missed.map(({ observer }) => observer)).length > 1 ||
    pauses.some(
      ({ node, fromMs, toMs = fromMs }) => node === leader && fromMs <= next.startMs && toMs > startMs,
    )
  );
}

const NOTICED_MS = 15_000;

/** What tells of several leaders as if they had been lost together: each election between shows that a majority was there. */
function lostInTurn(model: ClusterModel, churn: Hypothesis, reigns: readonly Reign[]): Hypothesis[] {
  const first = reigns.findLast(({ startMs }) => startMs < churn.startMs)?.leader;
  const isLeader = (node: Node): boolean => node === first || churn.culprits.includes(node);
  return [...networkPartition(model), ...quorumLoss(model)].filter(
    ({ culprits, startMs, endMs = Number.POSITIVE_INFINITY }) =>
      culprits.length > 1 &&
      culprits.every(isLeader) &&
      startMs >= churn.startMs - CALM_MS &&
      startMs <= churn.startMs + NOTICED_MS &&
      endMs >= (churn.endMs ?? endMs) - NOTICED_MS,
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
    title: `leadership changed ${run.length} times in ${duration(endMs - startMs)}`,
    summary: `Between ${clock(startMs)} and ${clock(endMs)} ${listNames(leaders)} took the lead in turn, none of them for long.`,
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
    (other) => other.startMs < reign.startMs && other.leader.family === reign.leader.family,
  )?.leader;
  return before !== undefined && model.isExcused(before, reign.startMs);
}

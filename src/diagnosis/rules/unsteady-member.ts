import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsAbout, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, isDead, listNames, proofOf } from '../hypothesis.ts';
import { GIVEN_UP } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

const BACK = ['peer-reachable', 'member-joined'];
/** Of one that has a log here, connections tell as much; of others they may be those of any client. */
const MEMBER_LOST = new Set([...GIVEN_UP, 'connection-timeout']);
const MEMBER_BACK = new Set([...BACK, 'connection-established']);
const OTHER_LOST = new Set(GIVEN_UP);
const OTHER_BACK = new Set(BACK);
const LOSSES = 3;
const CALM_MS = 10_000;
/** Losses no further apart are one link that comes and goes, and that says more than each of its cuts. */
const BRISK_MS = 60_000;
const BRISK = 0.18;
/** Two losses further apart than this are two stories. */
const APART_MS = 3_600_000;

/**
 * A member that others lose and find again, with calm between: each loss alone is too short and too weakly told to be a
 * partition.
 */
export function unsteadyMember(model: ClusterModel): Hypothesis[] {
  return model.input.directory.nodes
    .filter((node) => !hasLog(model, node) || outagesOf(model, node) >= LOSSES || isOnlyLost(model, node))
    .flatMap((node) => seriesOf(model, node).flatMap((series) => flapping(model, node, series) ?? []));
}

const hasLog = ({ input }: ClusterModel, node: Node): boolean => input.activity.has(node);

/** How many outages are of this node alone. */
function outagesOf({ outages }: ClusterModel, node: Node): number {
  return outages.filter(({ edges }) =>
    edges.every(({ observer, subject }) => observer === node || subject === node),
  ).length;
}

/** Whether a node is missed and misses nobody, as a server behind a balancer: the testimony of one end is all there is. */
function isOnlyLost({ outages }: ClusterModel, node: Node): boolean {
  const edges = outages.flatMap(({ edges }) => edges);
  return (
    edges.length > 0 &&
    edges.every(({ observer, subject }) => subject === node && observer.cluster !== node.cluster)
  );
}

/** Losses with a return between, as one observer tells them: `[lost, back, lost, back, lost]`. */
function seriesOf(model: ClusterModel, node: Node): Observation[][] {
  const lost = hasLog(model, node) ? MEMBER_LOST : OTHER_LOST;
  const found = hasLog(model, node) ? MEMBER_BACK : OTHER_BACK;
  const byObserver = new Map<Node, Observation[][]>();
  for (const seen of observationsAbout(model.input, node)) {
    const isLost = lost.has(seen.signal);
    if ((!isLost && !found.has(seen.signal)) || model.isExcused(seen.observer, seen.timeMs)) continue;
    if (isLost && (model.isExcused(node, seen.timeMs) || isDead(model, node, seen.timeMs))) continue;
    const all = byObserver.get(seen.observer) ?? [];
    byObserver.set(seen.observer, all);
    const last = all.at(-1)?.at(-1);
    if (last === undefined || seen.timeMs - last.timeMs > APART_MS) {
      if (isLost) all.push([seen]);
    } else if (lost.has(last.signal) !== isLost) all.at(-1)?.push(seen);
  }
  return [...byObserver.values()].flat().map(briskOrWhole);
}

/** The stretch in which most of the losses follow each other briskly, where there is one: a loss long before or after is another story. */
function briskOrWhole(series: Observation[]): Observation[] {
  const losses = series.filter(({ signal }) => MEMBER_LOST.has(signal));
  const brisk = episodesOf(losses, BRISK_MS).find(
    ({ length }) => length >= LOSSES && length * 2 > losses.length,
  );
  // Each loss with the return after it.
  return brisk
    ? series.filter((seen, i) => brisk.some((loss) => loss === seen || loss === series[i - 1]))
    : series;
}

const SAME_LOSS_MS = 3_000;
const WITNESSES = 2;

/** Whether several others give up the one that gives up a node just then: who is cut off misses everybody. */
function isMissedItself({ input }: ClusterModel, { observer, timeMs }: Observation, node: Node): boolean {
  const near = { fromMs: timeMs - SAME_LOSS_MS, toMs: timeMs + SAME_LOSS_MS };
  const told = observationsOf(input, GIVEN_UP, near).filter(
    (seen) => seen.observer !== node && seen.subjects[0] === observer,
  );
  return distinct(told.map((seen) => seen.observer)).length >= WITNESSES;
}

function flapping(model: ClusterModel, node: Node, series: readonly Observation[]): Hypothesis | undefined {
  const losses = series.filter(({ signal }) => MEMBER_LOST.has(signal));
  const first = series[0];
  const last = series.at(-1);
  if (!first || !last || losses.length < LOSSES) return undefined;
  if (losses.every((seen) => isMissedItself(model, seen, node))) return undefined;
  // Losses in quick turn are one outage, which others weigh from both ends.
  const isMember = hasLog(model, node) || node.cluster === first.observer.cluster;
  if (isMember && episodesOf(losses, CALM_MS).length < LOSSES) return undefined;
  const isBrisk = hasLog(model, node) && episodesOf(losses, BRISK_MS).length === 1;
  return {
    pattern: 'membership-flapping',
    culprits: [node],
    nodes: distinct(
      [node],
      series.map(({ observer }) => observer),
    ),
    startMs: first.timeMs,
    endMs: last.timeMs,
    title: `${node.name} became unreachable ${losses.length} times`,
    summary: `${listNames([first.observer])} lost contact with ${node.name} ${losses.length} times from ${clock(first.timeMs)} to ${clock(last.timeMs)} and reconnected in between.${hasLog(model, node) ? '' : ' Its own log was not provided.'}`,
    proofs: series.slice(0, 8).map((seen) => proofOf(seen, MEMBER_LOST.has(seen.signal) ? 4 : 3)),
    support: series.length,
    strength: Math.min(0.85, 0.5 + 0.05 * (losses.length - 1) + (isBrisk ? BRISK : 0)),
  };
}

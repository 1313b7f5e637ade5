import type { Node } from '../../nodes/node-directory.ts';
import type { ClusterModel } from '../hypothesis.ts';
import type { Life } from './lives.ts';
import { beginsJustBefore, mayBeChange, restartsBefore, SOON_MS } from './lone-restart.ts';
import { podReleases } from './pod-releases.ts';

/** The planned starts with which something new may have come to the instances of one service. */
export interface Rollout {
  /** In order of time; never empty. */
  starts: Life[];
  nodes: Node[];
}

/** The instances of a service get a release within so long of each other. */
const STEPS_MS = 120_000;

/** The lives of a node that followed an orderly stop. */
export function plannedStarts(lives: ClusterModel['lives'], node: Node): Life[] {
  return (lives.get(node) ?? []).filter((_, i, all) => all[i - 1]?.ending === 'orderly');
}

/**
 * The rollout of which one start lies just before a time, where no other service had one then: those who complain of a release
 * are seldom the ones that got it.
 */
export function rolloutBefore(lives: ClusterModel['lives'], timeMs: number): Rollout | undefined {
  const pods = podReleases(lives).filter((release) =>
    release.pods.some((life) => life.startMs <= timeMs && beginsJustBefore(life, timeMs)),
  );
  const restarts = restartsBefore(lives, timeMs);
  const [first] = restarts;
  if (first === undefined) return pods.length === 1 ? rolloutOf(pods[0]?.pods ?? []) : undefined;
  const { cluster: family } = first.node;
  const isClear = pods.length === 0 && restarts.every(({ node }) => node.cluster === family);
  if (!isClear || !mayBeChange(lives, first)) return undefined;
  const apartMs = ({ startMs }: Life): number => Math.abs(startMs - first.startMs);
  const nearest = (node: Node): Life[] =>
    plannedStarts(lives, node)
      .filter((life) => apartMs(life) <= STEPS_MS)
      .sort((a, b) => apartMs(a) - apartMs(b))
      .slice(0, 1);
  return rolloutOf([...lives.keys()].filter((node) => node.cluster === family).flatMap(nearest));
}

function rolloutOf(lives: readonly Life[]): Rollout {
  const starts = lives.toSorted((a, b) => a.startMs - b.startMs);
  return { starts, nodes: starts.map(({ node }) => node) };
}

/** Whether all that a rollout started was stopped in order again, and just then a trouble was last seen. */
export function endsWithRollback({ starts }: Rollout, lastMs: number): boolean {
  const endsMs = starts.map(({ endMs }) => endMs);
  return (
    starts.every(({ ending }) => ending === 'orderly') &&
    lastMs >= Math.min(...endsMs) - SOON_MS &&
    lastMs <= Math.max(...endsMs) + SOON_MS
  );
}

/** `, from version 4.1.0 to 4.4.0`, where the banners of some starts tell that; else nothing. */
export function versionsTold(starts: readonly Life[]): string {
  const version = starts.find(({ newVersion }) => newVersion)?.newVersion;
  return version === undefined ? '' : `, from version ${version.from} to ${version.to}`;
}

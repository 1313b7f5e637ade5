import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsAbout, observationsBy } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { plannedStarts } from '../lives/rollouts.ts';

/** Trouble is put down to a planned restart for so long; what goes on beyond it was brought by it. */
const EXCUSED_MS = 15_000;
const SETTLING_MS = 1_000;
const CALM_MS = 5_000;
const AT_LEAST = 3;

/**
 * A fault that a new release brings begins with its start, though the first complaints were put down to the restart: they
 * go on from when the node was ready until the fault is told, without calm between.
 */
export function sinceRelease(model: ClusterModel, fault: Hypothesis): Hypothesis {
  for (const node of fault.culprits) {
    const release = plannedStarts(model.lives, node).findLast(({ startMs }) => startMs < fault.startMs);
    if (release === undefined) continue;
    const readyMs = Math.max(release.readyMs ?? release.startMs, release.startMs);
    if (fault.startMs - readyMs > EXCUSED_MS) continue;
    if (isTroubled(model, node, readyMs + SETTLING_MS, fault.startMs))
      return { ...fault, startMs: release.startMs };
  }
  return fault;
}

/** Whether a node and those who speak of it complain all the time between two times. */
function isTroubled({ input }: ClusterModel, node: Node, fromMs: number, toMs: number): boolean {
  const isBad = ({ tone, timeMs }: Observation): boolean =>
    tone === 'bad' && timeMs >= fromMs && timeMs <= toMs;
  const times = [...observationsBy(input, node), ...observationsAbout(input, node)]
    .filter(isBad)
    .map(({ timeMs }) => timeMs)
    .sort((a, b) => a - b);
  let lastMs = fromMs;
  for (const timeMs of times) {
    if (timeMs - lastMs > CALM_MS) return false;
    lastMs = timeMs;
  }
  return times.length >= AT_LEAST && toMs - lastMs <= CALM_MS;
}

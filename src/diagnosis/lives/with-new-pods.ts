import type { Node } from '../../nodes/node-directory.ts';
import { FIRST_LINES } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf } from '../case.ts';

const STARTING_MS = 15_000;

/** The starts of a node, and the first line of each of its later pods whose start is in words that nobody knows. */
export function withNewPods(node: Node, own: readonly Observation[], starts: Observation[]): Observation[] {
  const unknown = (node.podsBeganMs ?? []).slice(1).flatMap((fromMs, i, all) => {
    const toMs = Math.min(fromMs + STARTING_MS, (all[i + 1] ?? Number.POSITIVE_INFINITY) - 1);
    if (starts.some(({ timeMs }) => timeMs >= fromMs && timeMs <= toMs)) return [];
    return observationsOf({ observations: own }, [FIRST_LINES], { fromMs, toMs }).slice(0, 1);
  });
  return [...starts, ...unknown].sort((a, b) => a.timeMs - b.timeMs);
}

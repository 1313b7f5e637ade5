import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { beginsAmid } from '../lives/opening-start.ts';

const PLANNED = ['planned-maintenance', 'leadership-transferred'];
const AT_ONCE_MS = 2_000;
const SETTLING_MS = 12_000;

/** A test of whether a record is of no planned work: while a member joins, restarts or hands over, the others say much of it. */
export function unplannedTest(
  { input, isExcused, handovers }: ClusterModel,
  unworded: readonly Observation[],
): (seen: Observation) => boolean {
  const plans = [input, { observations: unworded }].flatMap((said) => observationsOf(said, PLANNED));
  const momentsMs = [...plans.map(({ timeMs }) => timeMs), ...handovers.map(({ fromMs }) => fromMs)];
  const isNew = (node: Node, timeMs: number): boolean =>
    !beginsAmid(input, node) &&
    Math.abs(timeMs - (input.activity.get(node)?.firstMs ?? Number.NEGATIVE_INFINITY)) < SETTLING_MS;
  return ({ timeMs, level, subjects }) =>
    !input.nodes.some((node) => isExcused(node, timeMs)) &&
    (isProblem(level) ||
      !(
        subjects.some((node) => isNew(node, timeMs)) ||
        momentsMs.some((ms) => Math.abs(timeMs - ms) <= AT_ONCE_MS)
      ));
}

import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { HEARD } from './link-testimony.ts';

const TOGETHER_MS = 6_000;

/**
 * Moments at which a link that was lost is whole again, though nobody says so: a node is heard by others, and hears
 * them. Over a link that is cut in one direction only one of the two comes about.
 */
export function heardBothWays({ input }: ClusterModel, node: Node, span: Span): Observation[] {
  const hears = observationsOf(input, ['accusation-heard'], { observer: node, ...span });
  return observationsOf(input, ['accusation-heard', ...HEARD], span).filter(
    ({ observer, subjects, timeMs }) =>
      observer !== node &&
      subjects[0] === node &&
      hears.some((other) => Math.abs(other.timeMs - timeMs) <= TOGETHER_MS),
  );
}

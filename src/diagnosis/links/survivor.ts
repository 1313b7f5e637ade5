import type { Node } from '../../nodes/node-directory.ts';
import type { ClusterModel } from '../hypothesis.ts';
import type { Outage } from './reachability.ts';

const FELLOWS = 2;

/** Whether half or more of a node's fellows were dead when others lost it: it turned them away, for it could not decide alone. */
export function isSurvivor(
  { input, crashes }: Pick<ClusterModel, 'input' | 'crashes'>,
  node: Node,
  { startMs, endMs }: Pick<Outage, 'startMs' | 'endMs'>,
): boolean {
  const fellows = input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
  const dead = fellows.filter((fellow) =>
    crashes.some(
      ({ node: gone, fromMs, toMs = input.endMs }) =>
        gone === fellow && fromMs <= startMs && toMs >= Math.min(endMs, startMs),
    ),
  );
  return fellows.length >= FELLOWS && dead.length * 2 >= fellows.length + 1;
}

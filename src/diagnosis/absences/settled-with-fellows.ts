import type { Node } from '../../nodes/node-directory.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { BORDER_MS } from './silent-nodes.ts';

const FORMED_MS = 30_000;

/**
 * Whether a node fell silent soon after its start, and its fellows with it until it was missed: the talk of a cluster that
 * forms was over, and its last record does not date what befell it.
 */
export function settledWithFellows(
  { input, lives }: ClusterModel,
  node: Node,
  silentMs: number,
  missedMs: number,
): boolean {
  const life = lives.get(node)?.findLast(({ startMs }) => startMs <= silentMs);
  if (life?.startBy === undefined || silentMs - life.startMs > FORMED_MS) return false;
  const fellows = input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
  return (
    fellows.length > 0 &&
    fellows.every(
      (other) => input.activity.get(other)?.count(silentMs + 2 * BORDER_MS, missedMs - BORDER_MS) === 0,
    )
  );
}

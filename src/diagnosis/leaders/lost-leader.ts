import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Reign } from './leadership.ts';

const SOON_MS = 5_000;
/** A failover follows the loss of a leader within so long. */
const FAILOVER_MS = 15_000;

/**
 * The leader whose loss a reign followed: it stood still when the next took its place, was missed by two, or found no
 * quorum. Where the logs do not tell who led `before`, that is a fellow that was lost just then. Undefined where
 * the lead passed on for another reason.
 */
export function lostLeader(model: ClusterModel, before: Reign | undefined, next: Reign): Node | undefined {
  if (before !== undefined)
    return before.leader !== next.leader && isLost(model, before.leader, before.startMs, next)
      ? before.leader
      : undefined;
  const sinceMs = next.startMs - FAILOVER_MS;
  return model.input.nodes.find(
    (node) =>
      node !== next.leader &&
      node.cluster === next.leader.cluster &&
      !model.isExcused(node, next.startMs - SOON_MS) &&
      isLost(model, node, sinceMs, next),
  );
}

function isLost({ input, pauses }: ClusterModel, leader: Node, sinceMs: number, next: Reign): boolean {
  const span = { fromMs: sinceMs, toMs: next.startMs + SOON_MS };
  const missed = observationsOf(input, UNREACHABLE, span).filter(
    ({ subjects, observer }) => subjects.includes(leader) && observer.cluster === leader.cluster,
  );
  return (
    distinct(missed.map(({ observer }) => observer)).length > 1 ||
    observationsOf(input, ['quorum-lost'], { ...span, observer: leader }).length > 0 ||
    pauses.some(
      ({ node, fromMs, toMs = fromMs }) => node === leader && fromMs <= next.startMs && toMs > sinceMs,
    )
  );
}

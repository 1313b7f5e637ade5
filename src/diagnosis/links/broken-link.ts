import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { clock, duration } from '../wording.ts';
import { cutPair, pairLeftApart } from './cut-pair.ts';
import { amongMembers } from './link-testimony.ts';
import { heardByLost, heardByThird, leftOutOfLists } from './one-way-link.ts';
import { pairBeforeHangUp } from './pair-before-hang-up.ts';
import { partedAtWork } from './parted-at-work.ts';
import type { Edge } from './reachability.ts';

/** Both ends tell of one loss within this: that is not how long it lasted. */
const MOMENT_MS = 1_000;

/**
 * A partition in which somebody still reaches those who lost each other is told as one of that link alone: a pair cut
 * from each other, or one direction. Others stay as they are.
 */
export function narrowToLink(model: ClusterModel, partition: Hypothesis, edges: readonly Edge[]): Hypothesis {
  if (partition.pattern !== 'network-partition') return partition;
  const links = amongMembers(edges);
  const found =
    heardByLost(model, links) ??
    cutPair(model, links, partition) ??
    pairLeftApart(model, links) ??
    pairBeforeHangUp(model, links) ??
    heardByThird(model, links) ??
    leftOutOfLists(model, links, partition) ??
    partedAtWork(model, edges) ??
    // Clients wait in vain for a member that waits for its fellow.
    cutPair(
      model,
      links.filter(({ observer, subject }) => observer.cluster === subject.cluster),
      partition,
    );
  if (found === undefined) return partition;
  const { ends, seers, kept, shown, strength = 0 } = found;
  const { startMs, endMs } = partition;
  const lasted =
    endMs !== undefined && endMs - startMs > MOMENT_MS ? ` for ${duration(endMs - startMs)}` : ' on';
  const who = listNames(ends);
  const whom = ends.length > 1 ? 'each other' : 'the others';
  return {
    ...partition,
    pattern: 'asymmetric-partition',
    culprits: ends,
    nodes: distinct(ends, seers, partition.nodes),
    partial: true,
    strength: Math.max(partition.strength, strength),
    title: `${who} lost contact with ${whom} while ${listNames(seers)} ${kept}`,
    summary: `From ${clock(startMs)}${lasted}, ${who} had no connection to ${whom}. ${listNames(seers)} ${kept}, so only some links failed and no node was isolated.`,
    firstMove: undefined,
    undecided: false,
    // That a link was there before tells less than the loss; that it carried something meanwhile tells more.
    proofs: [
      ...partition.proofs,
      ...shown
        .slice(0, 3)
        .map((one, i) =>
          one.timeMs < startMs
            ? { ...proofOf(one, i === 0 ? 2.8 : 1), note: 'earlier connection that stayed up' }
            : proofOf(one, 3.5),
        ),
    ],
  };
}

import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { cutOffCaller, isFellow } from './cut-off-caller.ts';
import { lostMinority, OUTCAST_WORDS } from './lost-minority.ts';
import type { Outage } from './reachability.ts';
import { unroutedEnd } from './unrouted-end.ts';

/** Of two that lost each other, the one that lost the cluster with it, where only one did. */
export function outcastOf(model: ClusterModel, outage: Outage, cover: Node[]): Node[] {
  const caller = cutOffCaller(model, outage, cover);
  if (caller !== undefined) return [caller];
  const span = { fromMs: outage.startMs - 2_000, toMs: outage.endMs + 2_000 };
  const losses = (node: Node): number =>
    observationsOf(model.input, OUTCAST_WORDS, { ...span, observer: node }).length;
  const [node, ...others] = cover;
  if (node !== undefined && others.length === 0) {
    if (isRefusing(outage, node)) return cover;
    const minority = lostMinority(model.input, node, span);
    if (minority.length > 0) return minority;
    const partner = partnerOf(outage, node);
    if (partner === undefined) return cover;
    if (isFellow(node, partner) && unroutedEnd(model.input, [node, partner], span) === partner)
      return [partner];
    // One without a log cannot say that it lost the cluster: the partner's fellows tell whether it is alone in that.
    const rest =
      node.streams.length > 0 ? [node] : model.input.nodes.filter((each) => isFellow(each, partner));
    return rest.length > 0 && rest.every((each) => losses(partner) > FAR_MORE * losses(each))
      ? [partner]
      : cover;
  }
  if (cover.length !== 2) return cover;
  const lost = cover.filter((one) => losses(one) > 0);
  if (lost.length === 1) return lost;
  const unrouted = unroutedEnd(model.input, cover, span);
  return unrouted ? [unrouted] : cover;
}

/** Whether a node's machine answers that nobody listens there: who is told so is not cut off from it. */
function isRefusing({ edges }: Outage, node: Node): boolean {
  return edges.some(({ subject, seen }) => subject === node && seen.signal === 'connection-refused');
}

const MOSTLY = 0.7;
const FAR_MORE = 2;

/** Whom a node lost and who lost it, where that is nearly always the same one. */
function partnerOf({ edges }: Outage, node: Node): Node | undefined {
  const own = edges.filter(({ observer, subject }) => observer === node || subject === node);
  const ends = own.map(({ observer, subject }) => (observer === node ? subject : observer));
  return distinct(ends).find((other) => ends.filter((end) => end === other).length >= own.length * MOSTLY);
}

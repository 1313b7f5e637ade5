import type { Node } from '../../nodes/node-directory.ts';
import type { Case, NodeActivity, Observation } from '../case.ts';
import type { Span } from '../span.ts';

/** Of the silence of both, so much at either end may be that of one alone. */
const ALONE = 0.1;
/** Who seldom writes tells nothing by its silence. */
const AT_WORK = 5;

/** Whether another that does the same work was as silent, and nobody missed it: there was nothing to do. */
export function restedWithFellow(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  missed: readonly Observation[],
): boolean {
  // Members look after each other whether or not there is work.
  if (missed.some(({ observer }) => observer.cluster === node.cluster)) return false;
  const aloneMs = (toMs - fromMs) * ALONE;
  return input.nodes.some((fellow) => {
    const activity = input.activity.get(fellow);
    return (
      activity !== undefined &&
      fellow !== node &&
      fellow.cluster === node.cluster &&
      activity.count(fromMs + aloneMs, toMs - aloneMs) === 0 &&
      wasAtWork(activity, 2 * fromMs - toMs, fromMs)
    );
  });
}

/** Whether a node wrote all through a time: what it says as it starts is no work. */
function wasAtWork(activity: NodeActivity, fromMs: number, toMs: number): boolean {
  const thirdMs = (toMs - fromMs) / 3;
  return (
    activity.count(fromMs, toMs) >= AT_WORK &&
    [0, 1, 2].every((i) => activity.count(fromMs + i * thirdMs, fromMs + (i + 1) * thirdMs) > 0)
  );
}

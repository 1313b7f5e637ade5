/**
 * Decides whether a failed span passed on the error of a failed child, or failed for a reason of its own. This is how
 * the origin of an error is found. In the second case, the parent *survived* the child's failure.
 */

import { durationUs, isAsyncChild, type SpanNode } from '#telemetry/spans/tree';
import { addsNothing, sharesText } from '../requests/error-messages.ts';

/** A span may take this long to clean up and answer after a failure, or half of its duration if that is longer. */
const CLEAN_UP_US = 50_000;

/**
 * Whether a span failed, and its parent went on and later failed for another reason, as after a cache miss. The two
 * failures count as linked if their messages share text, or if the parent ends soon after the child. An early end is
 * not enough if the parent has a message of its own and made a later call that succeeded.
 */
export function isSurvived(child: SpanNode): boolean {
  const { parent } = child;
  if (!child.span.error || !parent?.span.error) return false;
  // The only child of a call is its answer, however long that took to arrive.
  if (parent.span.kind === 'client' && parent.children.length === 1) return false;
  const { message: ours = '' } = parent.span;
  const { message: theirs = '', service, operation } = child.span;
  if (sharesText(ours, theirs)) return false;
  // The child's clock may be behind, so assume that the child started no earlier than its parent.
  const endUs = Math.max(child.startUs, parent.startUs) + durationUs(child);
  if (parent.endUs - endUs > Math.max(CLEAN_UP_US, durationUs(parent) / 2)) return true;
  return lastSuccessUs(parent) >= endUs && !addsNothing(ours, `${service} ${operation}`);
}

/** Whether a failed span has a failed child that it did not survive. */
export function passesErrorOn({ children }: SpanNode): boolean {
  return children.some((child) => child.span.error && !isSurvived(child));
}

const lastSuccesses = new WeakMap<SpanNode, number>();

/** The start of the last successful child that the parent waited for. */
function lastSuccessUs(parent: SpanNode): number {
  return lastSuccesses.getOrInsertComputed(
    parent,
    ({ children }) =>
      children.findLast((child) => !child.span.error && !isAsyncChild(child))?.startUs ?? -Infinity,
  );
}

import type { Node } from '../../nodes/node-directory.ts';
import type { Case, Observation } from '../case.ts';
import type { Span } from '../span.ts';
import { awaitedConnection } from './awaited-connection.ts';
import { gaveUpTogether, gaveUpWithFellow } from './gave-up-together.ts';
import { lostOthersBefore } from './lost-others-before.ts';
import { isMissedByOutcast, timedOutEachOther } from './missed-by-fellow.ts';
import { isMissedByOne } from './missed-by-one.ts';
import { neighbourLostAll } from './neighbour-lost-all.ts';
import {
  isStillAlone,
  isStillMissed,
  isUnconnected,
  saidItLostAll,
  triedMeanwhile,
  waitedThrough,
} from './silent-nodes.ts';
import { isBackOnlyLater, isGivenUpLater, isStillApart } from './still-apart.ts';

/**
 * Whether what both sides say of a node's silence fits a cut link better than a process that stood still.
 * @param missed the records in which others miss it, in the order of time.
 */
export function wasCutOff(input: Case, node: Node, span: Span, missed: Observation[]): boolean {
  return [isOfLinks, outlastsSilence, ranMeanwhile].some((holds) => holds(input, node, span, missed));
}

/** Who misses whom, and in which words, is as where links fail: a process that stands still is lost to all, and alone. */
function isOfLinks(input: Case, node: Node, span: Span, missed: Observation[]): boolean {
  return [timedOutEachOther, isMissedByOutcast, isUnconnected, isMissedByOne, neighbourLostAll].some(
    (holds) => holds(input, node, span, missed),
  );
}

/** The trouble goes on when the node writes again: a pause is over with its first line. */
function outlastsSilence(input: Case, node: Node, span: Span, missed: Observation[]): boolean {
  return (
    [isStillMissed, isStillAlone].some((holds) => holds(input, node, span.toMs)) ||
    [isStillApart, isGivenUpLater, isBackOnlyLater].some((holds) => holds(input, node, span, missed))
  );
}

/** What the node says shows that its timers ran, or that it had lost the others itself. */
function ranMeanwhile(input: Case, node: Node, span: Span, [first]: Observation[]): boolean {
  return (
    triedMeanwhile(input, node, span.toMs) ||
    [waitedThrough, awaitedConnection, lostOthersBefore, gaveUpTogether, gaveUpWithFellow].some((holds) =>
      holds(input, node, span),
    ) ||
    (first !== undefined && saidItLostAll(input, node, Math.min(span.fromMs, first.timeMs), first.timeMs))
  );
}

import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import type { Span } from '../span.ts';
import { MISSING } from './long-silences.ts';

const JUST_BEFORE_MS = 2_000;
const MISSED_NEAR_MS = 5_000;
const AT_LEAST = 2;

/**
 * Whether the last that a node said before its silence is that it had lost others, of which several missed it about then, or one timed out: a
 * process that stands still complains when it wakes, one that is cut off as soon as they do.
 */
export function lostOthersBefore(input: Case, node: Node, { fromMs }: Span): boolean {
  const own = observationsOf(input, [...MISSING], {
    observer: node,
    fromMs: fromMs - JUST_BEFORE_MS,
    toMs: fromMs,
  });
  const lost = new Set(own.flatMap(({ subjects }) => subjects));
  const mutual = observationsAbout(input, node).filter(
    ({ observer, signal, timeMs }) =>
      lost.has(observer) && MISSING.has(signal) && Math.abs(timeMs - fromMs) <= MISSED_NEAR_MS,
  );
  if (mutual.some(({ signal }) => signal === 'connection-timeout')) return true;
  // One without a log cannot say so.
  const unheard = mutual.length > 0 ? [...lost].filter(({ streams }) => streams.length === 0) : [];
  return new Set([...mutual.map(({ observer }) => observer), ...unheard]).size >= AT_LEAST;
}

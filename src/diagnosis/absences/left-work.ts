import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsBy } from '../case.ts';
import type { Span } from '../span.ts';
import { isBetweenTicks } from './is-between-ticks.ts';

const SURE = 3;
/** Records that the node would have written at its usual rate. */
const MISSING = 10;
const BEFORE_MS = 30_000;
const AFTER_MS = 3_000;
/** Fellows take over: what they write more than usual is so much of what the node writes. */
const TAKEN_OVER = 0.3;
/** Who hands its work over says so. */
const HANDED_OVER = ['leader-stepped-down', 'role-replica', 'leader-elected', 'process-stopping'];

/**
 * Whether a node of several that share their work fell silent against its habit, the others did its part, and it came back
 * without a word of trouble: nobody calls a worker, so that nobody misses it. One that is cut off complains of what it
 * fetches its work from; one that is idle has idle fellows.
 */
export function leftItsWork(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  silence: SilenceFact | undefined,
): boolean {
  if (silence === undefined || silence.surprise < SURE || silence.expected < MISSING) return false;
  if (isBetweenTicks(input, node, silence)) return false;
  const says = observationsBy(input, node).some(
    ({ tone, signal, timeMs }) =>
      (tone === 'bad' || HANDED_OVER.includes(signal)) &&
      timeMs >= fromMs - AFTER_MS &&
      timeMs <= toMs + AFTER_MS,
  );
  if (says) return false;
  let more = 0;
  for (const fellow of input.nodes) {
    if (fellow === node || fellow.family !== node.family) continue;
    const activity = input.activity.get(fellow);
    if (activity === undefined) continue;
    const sinceMs = Math.max(activity.firstMs, fromMs - BEFORE_MS);
    const usual = sinceMs < fromMs ? activity.count(sinceMs, fromMs) / (fromMs - sinceMs) : 0;
    more += activity.count(fromMs, toMs) / (toMs - fromMs) - usual;
  }
  return more >= (silence.expected / silence.gapMs) * TAKEN_OVER;
}

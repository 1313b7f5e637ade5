import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsBy } from '../case.ts';
import type { Span } from '../span.ts';
import { isBetweenTicks } from './is-between-ticks.ts';
import { standIns } from './stand-ins.ts';

const SURE = 3;
/** Records that the node would have written at its usual rate. */
const MISSING = 10;
const AFTER_MS = 3_000;
/** A queue gives one of its workers nothing for some seconds by chance, and each task is several records. */
const LEAST_MS = 8_000;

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
  if (toMs - fromMs < LEAST_MS || isBetweenTicks(input, node, silence)) return false;
  const complains = observationsBy(input, node).some(
    ({ tone, timeMs }) => tone === 'bad' && timeMs >= fromMs - AFTER_MS && timeMs <= toMs + AFTER_MS,
  );
  return !complains && standIns(input, node, { fromMs, toMs }).length > 0;
}

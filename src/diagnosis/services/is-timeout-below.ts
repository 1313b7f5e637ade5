import type { LatencyShiftFact } from '../../facts/fact.ts';
import { toldMs } from '../absences/told-duration.ts';
import { type Case, type NodeFact, observationsOf } from '../case.ts';
import { countOf } from '../stated-fault.ts';

const AT_LEAST = 5;
/** What a service adds to the time that it waits. */
const OWN_SHARE = 0.1;
const BORDER_MS = 1_000;

/**
 * Whether what a node times takes just as long as another service, meanwhile, says that it waited in vain: the node calls that
 * service, and its durations tell no more than those timeouts do.
 */
export function isTimeoutBelow(input: Case, fact: NodeFact & LatencyShiftFact): boolean {
  const { node, startMs, endMs, shiftedMs } = fact;
  const waits = observationsOf(input, ['request-timeout'], { fromMs: startMs - BORDER_MS, toMs: endMs });
  if (waits.some(({ observer, subjects }) => observer === node || subjects.includes(node))) return false;
  const asLong = waits.filter((seen) => {
    const moreMs = shiftedMs - (toldMs(seen) ?? 0);
    return seen.observer.cluster !== node.cluster && moreMs >= 0 && moreMs <= shiftedMs * OWN_SHARE;
  });
  return countOf(asLong) >= Math.max(AT_LEAST, fact.count / 2);
}

import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf } from '../case.ts';
import type { Absence } from './absences.ts';
import { PAUSE_WORDS } from './long-silences.ts';

const LEAST_MS = 8_000;
/** Processes that are woken as one write within so long of each other. */
const SAME_INSTANT_MS = 500;
/** What a timer that has run out makes a process say. */
const OVERDUE = ['connection-timeout', ...PAUSE_WORDS];

/**
 * Pauses of those who stood still with one that says it did: they wrote nothing for as long, and their timers run out in
 * the very instant in which it wakes. Had they been running, they would have missed it long before.
 */
export function wokeTogether(input: Case, pauses: readonly Absence[]): Absence[] {
  const found: Absence[] = [];
  for (const pause of pauses) {
    const { fromMs, toMs = fromMs, waking } = pause;
    if (toMs - fromMs < LEAST_MS || !waking.some(({ signal }) => PAUSE_WORDS.includes(signal))) continue;
    const isKnown = (node: Node): boolean =>
      [...pauses, ...found].some(
        (one) => one.node === node && one.fromMs < toMs && (one.toMs ?? toMs) > fromMs,
      );
    for (const node of input.nodes.filter((one) => !isKnown(one))) {
      const instant = { observer: node, fromMs: toMs - SAME_INSTANT_MS, toMs: toMs + SAME_INSTANT_MS };
      const overdue = observationsOf(input, OVERDUE, instant);
      const wrote = input.activity.get(node)?.count(fromMs + SAME_INSTANT_MS, instant.fromMs);
      if (overdue.length > 0 && wrote === 0)
        found.push({ ...pause, node, silence: undefined, waking: overdue });
    }
  }
  return found;
}

import type { Node } from '../../nodes/node-directory.ts';
import { STARTS } from '../../signals/starts.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsBy } from '../case.ts';
import { ranBefore } from './setting-up.ts';
import { isOnlyOfStart, STARTING_MS, startWordsOf } from './start-words.ts';

// Whether logs open with a start. Those of a test do; those of an incident were mostly fetched by time, long after.

/** What is said more often later on is everyday talk. */
const FEW_STARTS = 6;
/** Members that are started together have their first words within so long. */
const TOGETHER_MS = 3_000;

const known = new WeakMap<readonly Observation[], Observation[]>();

/** The words of a start with which a node's log opens, before it says anything that only a running process does. */
export function openingWordsOf(input: Case, node: Node): readonly Observation[] {
  const own = observationsBy(input, node);
  const toMs = (input.activity.get(node)?.firstMs ?? input.startMs) + STARTING_MS;
  const words =
    known.get(own) ?? rareUntil(startWordsOf(input, node), toMs).filter((word) => !ranBefore(own, word));
  known.set(own, words);
  return words;
}

function rareUntil(words: readonly Observation[], toMs: number): Observation[] {
  const later = groupBy(
    words.filter(({ timeMs }) => timeMs > toMs),
    ({ templateId }) => templateId,
  );
  return words.filter(
    ({ signal, timeMs, templateId }) =>
      timeMs <= toMs && (STARTS.includes(signal) || (later.get(templateId)?.length ?? 0) <= FEW_STARTS),
  );
}

/** Whether anything among the first words of a log speaks for a start. */
export function mayOpenWithStart(input: Case, node: Node): boolean {
  return openingWordsOf(input, node).some(isOnlyOfStart);
}

/**
 * Whether a system had been running before a time, and was not just coming up: there are logs that begin before it, and none
 * of them like a start; nor do several do so in the first moment.
 */
export function wasRunning(input: Case, timeMs: number): boolean {
  const earlier = [...input.activity].filter(([, { firstMs }]) => firstMs < timeMs);
  const startsAtOnce = [...input.activity].filter(
    ([node, { firstMs }]) => firstMs < input.startMs + TOGETHER_MS && mayOpenWithStart(input, node),
  );
  return (
    earlier.length > 0 && startsAtOnce.length < 2 && !earlier.some(([node]) => mayOpenWithStart(input, node))
  );
}

/** Whether a node's log opens while its system has been running: it was quiet until then, or is new. */
export function opensLate(input: Case, node: Node): boolean {
  return wasRunning(input, (input.activity.get(node)?.firstMs ?? 0) - TOGETHER_MS);
}

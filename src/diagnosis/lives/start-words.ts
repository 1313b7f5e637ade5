import type { Node } from '../../nodes/node-directory.ts';
import { START_LIKE, START_TOLD } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { byTime, type Case, type Observation, observationsOf } from '../case.ts';

/** A process has said the first words of its start within so long. */
export const STARTING_MS = 8_000;

/** The records of a node that tell of a start, in known words or by single ones, in order of time. */
export function startWordsOf(input: Case, observer: Node): Observation[] {
  const unworded = { observations: input.unworded?.() ?? [] };
  return [
    ...observationsOf(input, [...STARTS, 'unclean-shutdown-recovery'], { observer }),
    ...observationsOf(unworded, [START_TOLD, START_LIKE], { observer }),
  ].sort(byTime);
}

/** Whether a process would hardly write such a record but at its start. */
export function isOnlyOfStart({ signal }: Observation): boolean {
  return signal !== START_LIKE;
}

/** What a known banner weighs. */
export const SURE_START = 10;
const A_STEP = 2;
const MOST_FURTHER = 4;

/**
 * How much some such records say. Who wakes or is elected starts a part anew; a whole process starts many, and tells its
 * version, its settings and its ports. Each such step counts once, and further kinds of records count little.
 */
export function weightOfStart(words: readonly Observation[]): number {
  const kinds = new Set(words.map(({ templateId }) => templateId)).size;
  const steps = new Set(words.filter(isOnlyOfStart).map(({ step, signal }) => step ?? signal)).size;
  const banner = words.some(({ signal }) => signal === 'process-started') ? SURE_START : 0;
  return banner + steps * A_STEP + Math.min(Math.max(0, kinds - steps), MOST_FURTHER);
}

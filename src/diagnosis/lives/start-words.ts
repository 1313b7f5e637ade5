import type { Node } from '../../nodes/node-directory.ts';
import { START_LIKE, START_TOLD } from '../../scan/unworded-sighting.ts';
import { STARTS } from '../../signals/starts.ts';
import { byTime, type Case, type Observation, observationsOf } from '../case.ts';

/** The records of a node that tell of a start, in known words or by single ones, in order of time. */
export function startWordsOf(input: Case, observer: Node): Observation[] {
  return [
    ...observationsOf(input, [...STARTS, 'unclean-shutdown-recovery'], { observer }),
    ...observationsOf({ observations: input.unworded?.() ?? [] }, [START_TOLD, START_LIKE], { observer }),
  ].sort(byTime);
}

/** Whether a process would hardly write such a record but at its start. */
export function isOnlyOfStart({ signal }: Observation): boolean {
  return signal !== START_LIKE;
}

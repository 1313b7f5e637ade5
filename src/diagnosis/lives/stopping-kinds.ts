import { isProblem } from '../../logs/is-problem.ts';
import { FIRST_LINES } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { type Observation, observationsOf } from '../case.ts';
import { GAP_MS, SURE_FIRST } from './first-lines-again.ts';

/**
 * The templates that a log begins with and that are of a stop: a quiet server writes nothing until it is told to end, and says
 * the same the next time. An error before a goodbye may be all that a start in vain says. `own`: what a node states.
 */
export function stoppingKinds(own: readonly Observation[]): number[] {
  const turns = observationsOf({ observations: own }, [...STARTS, 'startup-failed', 'process-stopping']);
  return observationsOf({ observations: own }, [FIRST_LINES]).flatMap(
    ({ file, position, timeMs, level, templateId }) => {
      const turn = turns.find((seen) => seen.file === file);
      if (turn?.signal !== 'process-stopping' || isProblem(level)) return [];
      const isOfStop =
        position < turn.position ? turn.position - position < SURE_FIRST : timeMs - turn.timeMs < GAP_MS;
      return isOfStop ? templateId : [];
    },
  );
}

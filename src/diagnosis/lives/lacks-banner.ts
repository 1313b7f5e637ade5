import { isProblem } from '../../logs/is-problem.ts';
import { FIRST_LINES, FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf } from '../case.ts';
import { firstKindsIn, SURE_FIRST } from './first-lines-again.ts';

/**
 * Whether a few of the first lines of a process come again, but neither its very first nor its banner: a new one would have
 * passed these on its way. An error may be all that a start in vain says. `opening`: the words of a start that the log begins with.
 */
export function lacksBanner(
  own: readonly Observation[],
  cluster: readonly Observation[],
  opening: readonly Observation[],
): boolean {
  const isPlain = cluster.every(({ signal, level }) => signal === FIRST_LINES_AGAIN && !isProblem(level));
  const banner = opening.find(({ signal }) => signal === 'process-started');
  if (banner === undefined || !isPlain || firstKindsIn(cluster) >= SURE_FIRST) return false;
  const firsts = observationsOf({ observations: own }, [FIRST_LINES]).filter(({ pid }) => pid === banner.pid);
  const veryFirst = firsts.find(({ file }) => file === banner.file);
  return cluster.every(
    ({ templateId }) =>
      templateId !== veryFirst?.templateId && firsts.some((first) => first.templateId === templateId),
  );
}

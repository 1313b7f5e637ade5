import { FIRST_LINES, FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { isReported, type Observation } from '../case.ts';

const OF_STARTS = new Set([...STARTS, FIRST_LINES, FIRST_LINES_AGAIN]);

/**
 * What is told of a node without the starts that Kubernetes tells. It dates them by ages that are rounded to minutes or hours,
 * and a program's first line may come long after: beside its own log each would be one start more.
 */
export function withoutReportedStarts(own: readonly Observation[]): readonly Observation[] {
  return own[0]?.observer.statusStreams?.length
    ? own.filter((seen) => !isReported(seen) || !OF_STARTS.has(seen.signal))
    : own;
}

import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';

const MANY_STARTS = 5;
/** Starts that are spread over so much of a node's time are its everyday. */
const MOST_OF_TIME = 0.5;
const LEADS_TO_END = ['panic', 'startup-failed'];

/**
 * What a node states, without the logs of programs that it runs for each piece of work: their banners come again and again
 * over most of its time or several at once, none tells of a bad end, and in another log a program has been started far less often.
 */
export function withoutJobLogs(own: readonly Observation[], spanMs: number): readonly Observation[] {
  const banners = groupBy(observationsOf({ observations: own }, ['process-started']), ({ file }) => file);
  const fewest = Math.min(...[...banners.values()].map(countOf));
  const failing = new Set(observationsOf({ observations: own }, LEADS_TO_END).map(({ file }) => file));
  const isOfJobs = (starts: readonly Observation[]): boolean =>
    countOf(starts) >= MANY_STARTS + fewest &&
    (areSideBySide(starts) ||
      (starts.at(-1)?.timeMs ?? 0) - (starts[0]?.timeMs ?? 0) >= spanMs * MOST_OF_TIME);
  const ofJobs = new Set(
    [...banners].flatMap(([file, starts]) => (isOfJobs(starts) && !failing.has(file) ? file : [])),
  );
  return ofJobs.size === 0 ? own : own.filter(({ file }) => !ofJobs.has(file));
}

/** How often the most frequent banner stands in a log. */
function countOf(starts: readonly Observation[]): number {
  const kinds = [...groupBy(starts, ({ templateId }) => templateId).values()];
  return Math.max(...kinds.map((kind) => kind.reduce((sum, { weight }) => sum + weight, 0)));
}

function areSideBySide(starts: readonly Observation[]): boolean {
  return new Set(starts.map(({ templateId, timeMs }) => `${templateId} ${timeMs}`)).size < starts.length;
}

import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';

const MANY_STARTS = 5;
/** Starts that are spread over so much of a node's time are its everyday. */
const MOST_OF_TIME = 0.5;
/** Nobody restarts a server so often, on and on. */
const EVERY_MS = 120_000;
const BAD_ENDS = ['panic', 'startup-failed', 'unclean-shutdown-recovery'];

/**
 * What a node states, without the logs of programs that it runs for each piece of work: they start far more often than
 * another of its programs. A node that refuses others as often is in a crash loop.
 * @param spanMs from its first record to its last
 * @param complaints what others say ill of it
 */
export function withoutJobLogs(
  own: readonly Observation[],
  spanMs: number,
  complaints: readonly Observation[],
): readonly Observation[] {
  if (observationsOf({ observations: complaints }, ['connection-refused']).length >= MANY_STARTS) return own;
  const logs = [...groupBy(own, ({ file }) => file)];
  const starts = logs.map(([, said]) => startsIn(said));
  const many = MANY_STARTS + Math.min(...starts.filter((count) => count > 0));
  const ofJobs = new Set(
    logs.flatMap(([file, said], i) =>
      (starts[i] ?? 0) >= many && isOfJobs(said, spanMs) ? unnumbered(file) : [],
    ),
  );
  return ofJobs.size === 0 ? own : own.filter(({ file }) => !ofJobs.has(unnumbered(file)));
}

/** A program may have a log for each slot, and few jobs in some. */
function unnumbered(file: string): string {
  return file.replace(/\d{1,9}$/, '');
}

/** Whether a program starts often, over most of the time or several times at once, and never ends badly. */
function isOfJobs(observations: readonly Observation[], spanMs: number): boolean {
  const starts = observationsOf({ observations }, ['process-started']);
  const areSideBySide =
    new Set(starts.map((seen) => `${seen.templateId} ${seen.timeMs}`)).size < starts.length;
  const overMs = (starts.at(-1)?.timeMs ?? 0) - (starts[0]?.timeMs ?? 0);
  return (
    (areSideBySide || overMs >= spanMs * MOST_OF_TIME) &&
    overMs <= startsIn(observations) * EVERY_MS &&
    observationsOf({ observations }, BAD_ENDS).length === 0
  );
}

/** How often the most frequent banner stands in a log. */
function startsIn(observations: readonly Observation[]): number {
  const kinds = groupBy(
    observationsOf({ observations }, ['process-started']),
    ({ templateId }) => templateId,
  );
  return Math.max(0, ...[...kinds.values()].map((kind) => kind.reduce((sum, { weight }) => sum + weight, 0)));
}

import { groupBy, maxBy } from '../../common/collections.ts';
import { REACTION_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import { isAfter, type Observation } from '../records/observations/observation.ts';
import { EXIT_SIGNALS, linesOf, type ProcessLog, type Run, SAME_PROCESS_MS, type Start } from './node-log.ts';

/** The same exit line must occur this often to show starts that left no other trace. */
const MIN_REPEATS = { timed: 3, untimed: 2 };
/** A start that fails within moments logs at most this many records. */
const MAX_RECORDS = 8;

/**
 * Finds the starts within a run that failed before they logged a banner. A process exits only once, so an exit line
 * that repeats, or a startup error after a shutdown, is from another process.
 */
export function failedStartsIn(run: Run): Start[] {
  const ready = linesOf(run, ['process-ready']).at(-1);
  const exits = linesOf(run, EXIT_SIGNALS).filter(
    (line) => line.subjects.length === 0 && !(ready && isAfter(ready, line)),
  );
  const repeats = repeatedExits(run.log, exits);
  const failures = repeats.length > 0 ? repeats : failureAfterShutdown(exits);
  const [first] = failures;
  if (first === undefined) return [];
  const shutdown = exits.findLast((exit) => isShutdown(exit) && isAfter(first, exit));
  const hasExited =
    shutdown !== undefined || exits.some((exit) => exit.signal === first.signal && isAfter(first, exit));
  const isOwnExit = !hasExited && (first.untimed || first.timeMs - run.startMs < REACTION_MS);
  const starts = failures.map((line, i): Start => {
    const earliestMs = (failures[i - 1] ?? shutdown)?.timeMs ?? run.startMs;
    const lastRecordMs = line.untimed
      ? line.timeMs
      : run.log.activity.lastBefore(line.timeMs - SAME_PROCESS_MS);
    return {
      line,
      timeMs: line.timeMs,
      previousMs: Math.max(earliestMs, lastRecordMs ?? 0),
      exitsAtOnce: true,
    };
  });
  return starts.slice(isOwnExit ? 1 : 0);
}

function isShutdown({ signal }: Observation): boolean {
  return signal === 'process-stopping';
}

function failureAfterShutdown(exits: readonly Observation[]): Observation[] {
  const shutdown = exits.find(isShutdown);
  const isLater = (line: Observation): boolean =>
    shutdown !== undefined &&
    isAfter(line, shutdown) &&
    (line.untimed || line.head !== undefined || line.timeMs - shutdown.timeMs >= SAME_MOMENT_MS);
  return exits.filter((line) => line.signal === 'startup-failed' && isLater(line)).slice(0, 1);
}

/** The longest series of exit lines with one template. An error is preferred to the shutdown that follows it. */
function repeatedExits(log: ProcessLog, exits: readonly Observation[]): Observation[] {
  const series = [...groupBy(exits, ({ signal, templateId }) => `${signal} ${templateId}`).values()]
    .map((same) => same.filter((line, i) => isAnotherExit(same[i - 1], line)))
    .filter(
      (same) =>
        same.length >= MIN_REPEATS[same[0]?.untimed ? 'untimed' : 'timed'] &&
        same.every((line, i) => isSilentBetween(log, same[i - 1] ?? line, line)),
    );
  const errors = series.filter((same) => !same.some(isShutdown));
  return maxBy(errors.length > 0 ? errors : series, ({ length }) => length) ?? [];
}

function isAnotherExit(before: Observation | undefined, line: Observation): boolean {
  if (before === undefined) return true;
  if (isShutdown(line) && line.pid === before.pid) return false;
  if (line.untimed) return line.level === 'fatal' || line.head === undefined;
  return line.timeMs - before.timeMs >= SAME_PROCESS_MS;
}

/** Whether the log is nearly silent between two exit lines. A process that survived the first would go on logging. */
function isSilentBetween(
  { activity }: ProcessLog,
  { timeMs: fromMs }: Observation,
  { timeMs: toMs, untimed }: Observation,
): boolean {
  const stepMs = toMs - fromMs;
  if (untimed) return stepMs < SAME_PROCESS_MS;
  if (stepMs < REACTION_MS) return activity.count(fromMs + 1, toMs) <= MAX_RECORDS;
  return activity.count(fromMs + stepMs / 3, fromMs + stepMs / 2) === 0;
}

import { type Case, caseWith, type Observation, observationsOf } from '../case.ts';

/** A timer may be so late in a process that runs, and other threads may write in the last moment. */
const SLACK_MS = 1_000;

/**
 * Adds that a process lost time where it gives up waiting only after more than the timeout of its session, and wrote nothing
 * meanwhile: its timer would have fired in time, had it been running.
 */
export function tellLateTimeouts(input: Case): Case {
  const agreed = observationsOf(input, ['timeout-agreed']);
  if (agreed.length === 0) return input;
  const isLate = ({ observer, timeMs, attrs: { ms = 0 } }: Observation): boolean => {
    const limits = agreed.flatMap((seen) => (seen.observer === observer ? (seen.attrs.ms ?? []) : []));
    const limitMs = Math.max(...limits);
    const wrote = input.activity.get(observer)?.count(timeMs - ms + limitMs / 2, timeMs - SLACK_MS);
    return limits.length > 0 && ms > limitMs + 2 * SLACK_MS && wrote === 0;
  };
  const late = observationsOf(input, ['connection-timeout'])
    .filter(isLate)
    .map((seen): Observation => ({ ...seen, signal: 'pause-noted', subjects: [], named: [] }));
  return caseWith(input, late);
}

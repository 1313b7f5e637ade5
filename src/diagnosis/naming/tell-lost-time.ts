import { TIME_TOLD } from '../../scan/unworded-excerpt.ts';
import { MISSING } from '../absences/long-silences.ts';
import { type Case, caseWith, factsOf, type Observation, observationsOf } from '../case.ts';

/** Other threads may write in the last moment before the words. */
const SLACK_MS = 1_500;
/** Of the time that is told so much must be silence: it counts from the last tick, and records may follow that. */
const SILENT_SHARE = 0.75;
/** People set timeouts to multiples of this, and a timer that fires in time is so little late. */
const ROUND_MS = 5_000;
const LATE_MS = 250;

/**
 * Adds that a process lost time where it says so in words that are not known (`long loop detected (28.04s)`): it breaks a
 * silence by telling of a timer and a time as long as that, which it has measured. The silence is against its habit, or
 * others missed it. One that is cut off tells of its timeouts, which are round figures, and of whom it waited for.
 */
export function tellLostTime(input: Case): Case {
  const unworded = { observations: input.unworded?.() ?? [] };
  const isLost = ({ observer, subjects, timeMs, attrs: { ms = 0 } }: Observation): boolean => {
    if (ms % ROUND_MS < LATE_MS || subjects.length > 0) return false;
    const span = { fromMs: timeMs - ms * SILENT_SHARE, toMs: timeMs - SLACK_MS };
    if (input.activity.get(observer)?.count(span.fromMs, span.toMs) !== 0) return false;
    return (
      factsOf(input, 'silence').some(
        ({ node, endMs }) => node === observer && Math.abs(endMs - timeMs) <= SLACK_MS,
      ) ||
      [input, unworded]
        .flatMap((said) => observationsOf(said, [...MISSING], span))
        .some((seen) => seen.subjects.includes(observer))
    );
  };
  const lost = observationsOf(unworded, [TIME_TOLD]).filter(isLost);
  return caseWith(
    input,
    lost.map((seen) => ({ ...seen, signal: 'pause-noted', tone: 'bad' })),
  );
}

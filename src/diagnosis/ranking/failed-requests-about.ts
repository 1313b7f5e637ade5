import { type Case, factsOf } from '../case.ts';
import { type Hypothesis, overlap } from '../hypothesis.ts';

/** A cause may be told of before requests fail, and no more while they do. */
const NEAR_MS = 45_000;

/** How many requests failed about the time of a fault, by the access log that shows most. */
export function failedRequestsAbout(systems: readonly Case[], fault: Hypothesis): number {
  return systems
    .flatMap((input) => [...factsOf(input, 'bad-requests'), ...factsOf(input, 'bad-route')])
    .filter((bad) => bad.trouble !== 'slow' && bad.trouble !== 'rejected' && overlap(bad, fault, NEAR_MS))
    .reduce((most, { count, retried }) => Math.max(most, count - retried), 0);
}

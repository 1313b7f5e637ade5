import { type Case, factsOf } from '../case.ts';
import { type Hypothesis, overlap } from '../hypothesis.ts';

const MANY = 20;
/** A cause may be told of before requests fail, and no more while they do. */
const NEAR_MS = 45_000;

/** Whether many requests failed about the time of a fault, by an access log: it is the one that somebody was called for. */
export function isFelt(input: Case, fault: Hypothesis): boolean {
  return [...factsOf(input, 'bad-requests'), ...factsOf(input, 'bad-route')].some(
    (bad) =>
      bad.trouble !== 'slow' &&
      bad.trouble !== 'rejected' &&
      bad.count - bad.retried >= MANY &&
      overlap(bad, fault, NEAR_MS),
  );
}

import { expect, it } from 'vitest';
import { edgesOf, outagesOf } from '../../../src/diagnosis/links/reachability.ts';
import { withoutHearsay } from '../../../src/diagnosis/links/without-hearsay.ts';
import { caseWith, says, stream } from '../observe.ts';

const [driver, first, second] = [stream('driver'), stream('worker1'), stream('worker2')];
const never = (): boolean => false;
const TIMED_OUT = 'Connecting to worker1/10.0.0.1:7000 timed out (15000 ms)';

/** Who still complains of whom when a worker times out and the driver of its task writes `report`. */
function complaints(report: string): string[] {
  const input = caseWith(
    [driver, first, second],
    [
      says(50, second, 'request-timeout', [first], { text: TIMED_OUT }),
      says(51, driver, 'request-timeout', [first, second], { text: report }),
    ],
  );
  return outagesOf(edgesOf(input, never, never)).flatMap((outage) =>
    withoutHearsay(outage).edges.map(({ observer, subject }) => `${observer.name} ${subject.name}`),
  );
}

it('leaves out a complaint that another gives word for word, with the name of who made it', () => {
  expect(complaints(TIMED_OUT)).toEqual(['worker2 worker1']);
});
it('keeps a complaint of its own', () => {
  expect(complaints('no answer from worker1, asked worker2')).toContain('driver worker1');
});

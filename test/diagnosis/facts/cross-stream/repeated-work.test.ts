import { describe, expect, it } from 'vitest';
import { crossStreamFacts } from '../../../../src/diagnosis/facts/cross-stream/compare-streams.ts';
import type { RepeatedErrorFact } from '../../../../src/diagnosis/facts/fact.ts';
import { collect, every, ofKind, record } from '../record.ts';

/** A worker completes an item every half second. From 20 s to 40 s it also fails on the ids from `failing`. */
function worker(failing: (i: number) => string, done = (i: number) => `w-${i}`): RepeatedErrorFact[] {
  const events = [
    ...every(0.5, 0, 60, (seconds, i) => record(seconds, 'work done', { jobId: done(i) })),
    ...every(0.2, 20, 40, (seconds, i) => ({
      ...record(seconds, 'work failed, put back', { jobId: failing(i) }),
      level: 'error' as const,
    })),
  ].sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
  return ofKind('repeated-error', crossStreamFacts([collect(events, 'worker')]));
}

describe('work items that fail repeatedly', () => {
  it('are reported if other items succeed', () => {
    const [fact, ...more] = worker((i) => `bad-${i % 3}`);
    expect(more).toEqual([]);
    expect(fact).toMatchObject({ stream: 'worker', times: 100 });
    expect(fact?.excerpts).toHaveLength(3);
  });
  it('are reported if there is only one', () => {
    expect(worker(() => 'bad-7')).toMatchObject([{ times: 100 }]);
  });
  it.each([
    ['each is abandoned after a few failures', (i: number) => `bad-${Math.floor(i / 5)}`],
    ['they eventually succeed', (i: number) => `w-${100 + (i % 3)}`],
  ])('are not reported if %s', (_, failing) => {
    expect(worker(failing)).toEqual([]);
  });
  it('are not reported if no other item succeeds', () => {
    expect(
      worker(
        (i) => `bad-${i % 3}`,
        (i) => (i < 30 ? `w-${i}` : ''),
      ),
    ).toEqual([]);
  });
});

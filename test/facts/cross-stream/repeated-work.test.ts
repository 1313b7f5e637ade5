import { describe, expect, it } from 'vitest';
import { crossStreamFacts } from '../../../src/facts/cross-stream/compare-streams.ts';
import type { RepeatedErrorFact } from '../../../src/facts/fact.ts';
import { collect, every, ofKind, record } from '../record.ts';

/** A worker does a piece of work each half second and, from 20 s to 40 s, fails at the one that `failing` names. */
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

describe('pieces of work that fail again and again', () => {
  it('are told where others of their kind go through', () => {
    const [fact, ...more] = worker((i) => `bad-${i % 3}`);
    expect(more).toEqual([]);
    expect(fact).toMatchObject({ stream: 'worker', times: 100 });
    expect(fact?.excerpts).toHaveLength(3);
  });
  it('are told where it is a single one', () => {
    expect(worker(() => 'bad-7')).toMatchObject([{ times: 100 }]);
  });
  it.each([
    ['each fails a few times and is given up', (i: number) => `bad-${Math.floor(i / 5)}`],
    ['they go through in the end', (i: number) => `w-${100 + (i % 3)}`],
  ])('are none where %s', (_, failing) => {
    expect(worker(failing)).toEqual([]);
  });
  it('are none where nothing else of their kind goes through', () => {
    expect(
      worker(
        (i) => `bad-${i % 3}`,
        (i) => (i < 30 ? `w-${i}` : ''),
      ),
    ).toEqual([]);
  });
});

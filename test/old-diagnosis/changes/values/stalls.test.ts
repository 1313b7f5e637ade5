import { describe, expect, it } from 'vitest';
import { every, factsOf, record } from '../../record.ts';

describe('no progress', () => {
  const attempt = (completed: (i: number) => number) => (seconds: number, i: number) =>
    record(seconds, 'lock is held, retrying', { attempts: i + 1, completed: completed(i) });

  it('reports attempts that grow while nothing gets done', () => {
    const [fact, ...others] = factsOf(
      'no-progress',
      every(
        0.5,
        0,
        25,
        attempt(() => 0),
      ),
    );
    expect(others).toEqual([]);
    expect(fact).toMatchObject({ field: 'attempts', stuck: 'completed' });
  });

  it('ignores counters that both grow, and a constant failure count', () => {
    expect(
      factsOf(
        'no-progress',
        every(
          0.5,
          0,
          25,
          attempt((i) => i),
        ),
      ),
    ).toEqual([]);
    const stats = (seconds: number, i: number) => record(seconds, 'stats', { ok: 30 * i, failed: 0 });
    expect(factsOf('no-progress', every(5, 0, 200, stats))).toEqual([]);
  });

  it('ignores an unnamed number', () => {
    const filed = (unit: string) => (seconds: number, i: number) =>
      record(seconds, `filed, tries: ${i + 30}, ${unit}${Math.min(i, 60)} articles`, {});
    expect(factsOf('no-progress', every(0.5, 0, 60, filed('')))).toEqual([]);
    expect(factsOf('no-progress', every(0.5, 0, 60, filed('done: ')))).toHaveLength(1);
  });

  it.each([
    ['the numbers of tasks', (i: number) => `task ${i + 1} changed to done 5`],
    ['a number without a name', (i: number) => `tx: complete 0 0 ${i + 1}`],
  ])('ignores a constant code next to %s', (_, text) => {
    expect(
      factsOf(
        'no-progress',
        every(0.5, 0, 60, (seconds, i) => record(seconds, text(i), {})),
      ),
    ).toEqual([]);
  });

  it('ignores a counter that was reset and is catching up with the other', () => {
    const copied = (total: (i: number) => number, applied: (i: number) => number) =>
      every(0.7, 0, 60, (seconds, i) =>
        record(seconds, 'changes copied', { total: total(i), applied: applied(i) }),
      );
    const restarted = copied(
      (i) => (i < 50 ? 20 * i : 20 * (i - 50)),
      (i) => 20 * Math.min(i, 49),
    );
    expect(factsOf('no-progress', restarted)).toEqual([]);
    const idle = copied(
      (i) => (i < 50 ? 20 * i : 20 * (i - 50)),
      (i) => (i < 50 ? 18 + (i % 5) : 0),
    );
    expect(factsOf('no-progress', idle)).toEqual([]);
    const stuck = copied(
      (i) => 20 * i,
      (i) => 20 * Math.min(i, 49),
    );
    expect(factsOf('no-progress', stuck)).toMatchObject([{ field: 'total', stuck: 'applied' }]);
  });
});

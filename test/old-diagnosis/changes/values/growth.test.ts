import { describe, expect, it } from 'vitest';
import { every, factsOf, noise, record } from '../../record.ts';

describe('growth', () => {
  const memory = (mb: (i: number) => number) => (seconds: number, i: number) =>
    record(seconds, 'runtime metrics', { heapUsedMb: mb(i), uptimeSec: seconds });

  it('reports memory that only grows, and its fall', () => {
    const events = [
      ...every(
        5,
        0,
        90,
        memory((i) => 10 + 6 * i),
      ),
      ...every(
        5,
        90,
        120,
        memory(() => 10),
      ),
    ];
    const [fact, ...others] = factsOf('growth', events);
    expect(others).toEqual([]);
    expect(fact).toMatchObject({ field: 'heapUsedMb', to: 112, fellBack: true });
    expect(fact?.perMinute).toBeCloseTo(72, 0);
  });

  it('starts where the gauge begins to rise, not where it creeps', () => {
    const events = every(
      5,
      0,
      120,
      memory((i) => (i < 8 ? 10 + 0.1 * i : 10 + 6 * (i - 7))),
    );
    const [fact] = factsOf('growth', events);
    expect(fact?.startMs).toBe(events[7]?.timeMs);
  });

  it('ignores noise', () => {
    const bytes = (seconds: number, i: number) =>
      record(seconds, 'sent', { bytes: Math.floor(1e6 * noise(i * i)) });
    expect(factsOf('growth', every(5, 0, 600, bytes))).toEqual([]);
    expect(factsOf('value-shift', every(5, 0, 600, bytes))).toEqual([]);
  });

  it('ignores a sawtooth, a single jump and counters', () => {
    expect(
      factsOf(
        'growth',
        every(
          5,
          0,
          200,
          memory((i) => 10 + 8 * (i % 5)),
        ),
      ),
    ).toEqual([]);
    expect(
      factsOf(
        'growth',
        every(
          5,
          0,
          200,
          memory((i) => (i < 20 ? 10 : 80)),
        ),
      ),
    ).toEqual([]);
    const counter = (seconds: number, i: number) => record(seconds, 'stats', { requests: 10 * i });
    expect(factsOf('growth', every(5, 0, 200, counter))).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';
import { every, factsOf, noise, record } from '../../record.ts';

describe('latency shifts', () => {
  const request = (ms: number) => (seconds: number, i: number) =>
    record(seconds, 'request completed', { durationMs: ms * (0.8 + 0.4 * noise(i)), status: 200 });

  it('reports durations that are temporarily longer', () => {
    const events = [
      ...every(0.2, 0, 40, request(30)),
      ...every(0.2, 40, 60, request(900)),
      ...every(0.2, 60, 90, request(30)),
    ];
    const [fact, ...others] = factsOf('latency-shift', events);
    expect(others).toEqual([]);
    expect(fact?.field).toBe('durationMs');
    expect(fact?.usualMs).toBeCloseTo(30, -1);
    expect(fact?.shiftedMs).toBeGreaterThan(600);
    expect(fact?.excerpts.length).toBeGreaterThan(0);
  });

  it('reads durations with their unit out of text', () => {
    const at = (text: (i: number) => string) => (seconds: number, i: number) => record(seconds, text(i));
    const events = [
      ...every(
        0.2,
        0,
        40,
        at((i) => `GET /items/${i} took ${20 + (i % 7)}ms`),
      ),
      ...every(
        0.2,
        40,
        60,
        at((i) => `GET /items/${i} took 1.${i % 9}s`),
      ),
    ];
    const [fact] = factsOf('latency-shift', events);
    expect(fact?.shiftedMs).toBeGreaterThan(1000);
  });

  it('ignores noise, slow first requests and a log that is slow throughout', () => {
    expect(factsOf('latency-shift', every(0.2, 0, 90, request(30)))).toEqual([]);
    expect(
      factsOf('latency-shift', [...every(0.2, 0, 4, request(900)), ...every(0.2, 4, 60, request(30))]),
    ).toEqual([]);
    expect(factsOf('latency-shift', every(0.2, 0, 90, request(900)))).toEqual([]);
  });
});

describe('value shifts', () => {
  const stats = (waiting: number, rps: number) => (seconds: number, i: number) =>
    record(seconds, 'pool stats', { waiting: waiting + (i % 2), rps: rps + noise(i) });

  it('reports a queue that fills and a rate that collapses', () => {
    const events = [...every(1, 0, 60, stats(0, 50)), ...every(1, 60, 90, stats(40, 0))];
    const facts = factsOf('value-shift', events);
    expect(facts.map((fact) => fact.field).sort()).toEqual(['rps', 'waiting']);
  });

  it('does not take a rate per second for a duration', () => {
    const served = (rate: number) => (seconds: number, i: number) =>
      record(seconds, 'load', { requests_per_sec: rate + noise(i) });
    const events = [...every(1, 0, 60, served(100)), ...every(1, 60, 90, served(2_000))];
    expect(factsOf('latency-shift', events)).toEqual([]);
    expect(factsOf('value-shift', events)).toHaveLength(1);
  });

  it('ignores values in their usual range', () => {
    expect(factsOf('value-shift', every(1, 0, 90, stats(5, 50)))).toEqual([]);
  });
});

describe('a hot key', () => {
  const routed = (key: (n: number) => string | number) =>
    every(0.1, 0, 120, (seconds, i) =>
      record(seconds, 'routed', {
        shard: key(seconds > 60 && seconds < 90 && i % 10 > 0 ? 2 : Math.floor(3 * noise(i))),
      }),
    );

  it.each([(n: number) => `s${n}`, (n: number) => n])(
    'is found among only three, by name or by number',
    (key) => {
      expect(factsOf('hot-key', routed(key))).toMatchObject([{ field: 'shard', value: String(key(2)) }]);
    },
  );
});

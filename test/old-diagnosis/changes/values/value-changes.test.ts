import { describe, expect, it } from 'vitest';
import type { Change } from '../../../../src/old-diagnosis/changes/change.ts';
import { tablesOf } from '../../../../src/old-diagnosis/changes/values/columns.ts';
import { valuesIn } from '../../../../src/old-diagnosis/changes/values/value-changes.ts';
import { collect, every, record, START_MS } from '../../record.ts';

type Random = () => number;
type Line = (i: number) => string;

/** Mulberry32. */
function seeded(seed: number): Random {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), state | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

const normal = (random: Random): number =>
  Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
const logNormal = (random: Random, sigma: number): number =>
  Math.round(40 * Math.exp(sigma * normal(random)));

/** The changes in a log with one line a second. */
function changesOf(count: number, line: Line, startupSeconds = 5): Change[] {
  const collector = collect(every(1, 0, count, (seconds, i) => record(seconds, line(i))));
  const templates = new Map([...collector.templates].map(([id, stats]) => [id, [stats]]));
  return valuesIn(tablesOf({ name: 'a', startupEndMs: START_MS + startupSeconds * 1000, templates })).changes;
}

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

function summed(name: string, start: number, step: () => number): Line {
  let value = start;
  return () => {
    value = Math.abs(value + step());
    return `stats ${name}=${Math.round(value)}`;
  };
}

describe('stationary values', () => {
  it.each<[string, (random: Random) => Line]>([
    ['log-normal durations', (r) => () => `request took ${logNormal(r, 1.5)}ms`],
    ['Pareto durations', (r) => () => `request took ${Math.round(20 / (1 - r()))}ms`],
    ['fast and slow operations', (r) => () => `request took ${r() < 0.2 ? 2000 : 10}ms`],
    ['amounts', (r) => () => `query rows=${logNormal(r, 2)}`],
    ['rare states', (r) => () => `request zone=z${r() < 0.03 ? 2 : 1} status=${r() < 0.01 ? 404 : 200}`],
    ['a counter', (r) => summed('sent', 0, () => r() * 50)],
    ['a slow counter', (r) => summed('sent', 0, () => Number(r() < 0.3))],
    ['ids', (r) => (i) => `stored user=${Math.floor(r() * 1e6)} batch=b${Math.floor(i / 8)}`],
    [
      'dates and clocks',
      () => (i) => `tick on=2026-03-0${i < 30 ? 1 : 2} hour=${i < 30 ? 23 : 0} sec=${i % 60}`,
    ],
    ['sizes at random', (r) => () => `claimed memory ${Math.round(1_000 + r() * 9_000)} MB`],
    ['a random walk', (r) => summed('balance', 30, () => 5 * normal(r))],
  ])('give no change in 19 of 20 runs: %s', (_name, make) => {
    const noisy = SEEDS.filter(
      (seed) => changesOf([60, 200, 600, 2500][seed % 4] ?? 0, make(seeded(seed))).length > 0,
    );
    expect(noisy.length).toBeLessThanOrEqual(SEEDS.length / 20);
  });
});

describe('planted changes', () => {
  it.each<[string, (random: Random, isFault: boolean) => string]>([
    ['a level', (r, isFault) => `request took ${logNormal(r, 0.7) * (isFault ? 10 : 1)}ms`],
    ['a slow tail', (r, isFault) => `request took ${isFault && r() < 0.25 ? 60_000 : logNormal(r, 1)}ms`],
    ['a fall', (r, isFault) => `query rows=${isFault ? 0 : logNormal(r, 0.3)}`],
    ['a state', (r, isFault) => `request status=${isFault ? 503 : r() < 0.01 ? 404 : 200}`],
  ])('are found in 19 of 20 runs: %s', (_name, line) => {
    const missed = SEEDS.filter((seed) => {
      const random = seeded(seed);
      const [first, second] = changesOf(600, (i) => line(random, i >= 300 && i < 380));
      return second !== undefined || Math.abs((first?.startMs ?? 0) - START_MS - 300_000) > 40_000;
    });
    expect(missed.length).toBeLessThanOrEqual(SEEDS.length / 20);
  });

  it('describe and quote the slow values late in a log', () => {
    const random = seeded(1);
    const ms = (i: number) => (i > 8000 && i < 9000 && random() < 0.25 ? 60_000 : logNormal(random, 1));
    expect(changesOf(10_000, (i) => `request took ${ms(i)}ms`)).toMatchObject([
      { severity: 'warning', value: { during: '60000ms' }, sample: { message: 'request took 60000ms' } },
    ]);
  });

  it.each([0, 1, 2, 3])('include every fourth request of a long log, from %i on', (turn) => {
    const ms = (i: number) => (i >= 4000 && i < 4400 && i % 4 === turn ? 60_000 : 20);
    expect(changesOf(5000, (i) => `request took ${ms(i)}ms`)).toMatchObject([{ severity: 'warning' }]);
  });

  it('include a short slowdown in a long log, with its exact start and count', () => {
    const ms = (i: number) => (i >= 70_000 && i < 70_030 ? 5_000 : 20 + (i % 7));
    expect(changesOf(100_000, (i) => `request took ${ms(i)}ms`)).toMatchObject([
      { startMs: START_MS + 70_000_000, count: 30 },
    ]);
  });

  it.each([30, 1500])('include a constant that departs once in %i records', (count) => {
    const line = (other: number) => (i: number) => `generated ${i === count - 7 ? other : 8} items`;
    expect(changesOf(count, line(0))).toMatchObject([{ count: 1, value: { before: '8', during: '0' } }]);
    expect(changesOf(count, line(7))).toEqual([]);
  });

  it('include a gauge that grows', () => {
    expect(changesOf(200, (i) => `stats heap=${100 + 5 * i}`)).toMatchObject([{ value: { field: 'heap' } }]);
  });

  it('are plain if nobody would notice the delay', () => {
    expect(changesOf(100, (i) => `request took ${i < 60 ? 5 : 90}ms`)).toMatchObject([{ severity: 'plain' }]);
  });

  it('give one row for the fields that change together, and none for the recovery', () => {
    const line = (i: number) =>
      i > 20 && i < 370 ? 'query rows=9000 took 800ms' : 'query rows=10 took 20ms';
    expect(changesOf(400, line)).toMatchObject([{ value: { during: '800ms', after: '20ms' } }]);
  });

  it('do not count during start-up', () => {
    const line = (i: number) => `request took ${i > 20 && i < 40 ? 900 : 20}ms`;
    expect(changesOf(200, line)).toHaveLength(1);
    expect(changesOf(200, line, 45)).toEqual([]);
  });

  it('mask a secret', () => {
    expect(changesOf(100, (i) => `check Cookie: sid=sword${i < 60 ? 1 : 2}fish`)).toMatchObject([
      { value: { before: '[REDACTED]', during: '[REDACTED]' } },
    ]);
  });
});

it('takes a shift that recurs all through a log for a phase, and not one that begins to recur', () => {
  const slowFrom = (from: number) => (i: number) => `sync took ${i >= from && i % 200 >= 170 ? 900 : 10}ms`;
  expect(changesOf(4_000, slowFrom(0))).toEqual([]);
  expect(changesOf(4_000, slowFrom(2_000))).not.toEqual([]);
});

import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findLevelChange, toSubject } from '#analysis/metrics/detect/anomalies';
import { toSignal } from '#telemetry/series/signal';
import { generate, series, timeOf } from './synthetic.ts';

/** A test's own timeout cannot interrupt a loop that never yields. A call takes about a millisecond. */
const WATCHDOG_MS = 60_000;

function detect(name, values, baseline, since) {
  const signalOf = (points) => toSignal(series(name, points));
  const subject = toSubject(
    signalOf(values),
    { sinceMs: since && timeOf(since) },
    baseline && signalOf(baseline),
  );
  const run = () => findLevelChange(subject, 1);
  return runInNewContext('run()', { run }, { timeout: WATCHDOG_MS });
}

const plateaus = (runs) => runs.flatMap(([length, level]) => generate(length, () => level));

it('ends on plateaus that lie on both sides of the baseline', () => {
  const values = plateaus([
    [1, 115],
    [9, 41],
    [8, 260],
    [24, 40],
  ]);
  const baseline = plateaus([
    [6, 130],
    [7, 85],
    [24, 93],
  ]);
  expect(() => detect('heap_bytes', values, baseline, undefined)).not.toThrow();
});

it('ends on any series, with a change that lies within it', async () => {
  const level = fc.oneof(
    { arbitrary: fc.integer({ min: -5, max: 300 }), weight: 12 },
    { arbitrary: fc.double(), weight: 1 },
  );
  const stretch = fc
    .tuple(fc.integer({ min: 1, max: 25 }), level, fc.constantFrom(0, 0, 0, 1, 20, -7))
    .map(([length, first, slope]) => generate(length, (i) => first + slope * i));
  const values = fc
    .tuple(fc.array(stretch, { minLength: 1, maxLength: 6 }), fc.constantFrom(1, 1, 4))
    .map(([parts, repeats]) => generate(repeats, () => parts).flat(2));
  const name = fc.constantFrom('heap_bytes', 'requests_total', 'success_percent', 'restarts');
  const optional = (arbitrary) => fc.option(arbitrary, { nil: undefined, freq: 2 });
  await fc.assert(
    fc.property(name, values, optional(values), optional(fc.nat(60)), (metric, points, baseline, since) => {
      const { start = timeOf(0), end = start } = detect(metric, points, baseline, since) ?? {};
      expect(start).toBeGreaterThanOrEqual(timeOf(0));
      expect(end).toBeGreaterThanOrEqual(start);
      expect(end).toBeLessThan(timeOf(points.length));
    }),
    { seed: 1, numRuns: 1500, endOnFailure: true },
  );
});

import { describe, expect, it } from 'vitest';
import { Distribution, type ValueBudget } from '../../../src/logs/query/field-stats.ts';

function filled(budget: ValueBudget, from: number, to: number): Distribution {
  const distribution = new Distribution(budget);
  for (let value = from; value <= to; value++) distribution.add(value);
  return distribution;
}

describe('Distribution', () => {
  it('is exact within its budget', () => {
    expect(filled({ remaining: 100 }, 1, 100).row()).toEqual({
      count: 100,
      p50: 50,
      p95: 95,
      p99: 99,
      max: 100,
    });
  });

  it('estimates percentiles within 1% beyond its budget, for negative values too', () => {
    const budget = { remaining: 1000 };
    const row = filled(budget, -59_999, 40_000).row();
    expect(row).toMatchObject({ count: 100_000, max: 40_000, approximate: true });
    expect(Math.abs((row?.p50 ?? 0) / -10_000 - 1)).toBeLessThan(0.01);
    expect(Math.abs((row?.p99 ?? 0) / 39_000 - 1)).toBeLessThan(0.01);
    expect(budget.remaining).toBe(1000);
  });

  it('merges exact and estimated values', () => {
    const budget = { remaining: 100 };
    const low = filled(budget, 1, 50);
    low.merge(filled(budget, 51, 1000));
    expect(low.row()).toMatchObject({ count: 1000, max: 1000, approximate: true });
    expect(Math.abs((low.row()?.p50 ?? 0) / 500 - 1)).toBeLessThan(0.01);
  });
});

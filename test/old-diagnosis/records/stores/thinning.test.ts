import { describe, expect, it } from 'vitest';
import { thinFairly } from '../../../../src/old-diagnosis/records/stores/thinning.ts';

interface Line {
  signal: string;
  templateId: number;
  placedMs: number | undefined;
  weight: number;
}

/** Records at even intervals. */
function series(count: number, fromMs = 0, stepMs = 1_000, rest: Partial<Line> = {}): Line[] {
  return Array.from({ length: count }, (_, i) => ({
    signal: 'retry',
    templateId: 1,
    placedMs: fromMs + i * stepMs,
    weight: 1,
    ...rest,
  }));
}

const thin = (lines: Line[], limit: number): Line[] => thinFairly([lines], limit).flat();
const timesOf = (lines: Line[]): unknown[] => lines.map(({ placedMs }) => placedMs);
const weightOf = (lines: Line[]): number => lines.reduce((sum, { weight }) => sum + weight, 0);

describe('thinning', () => {
  it('changes nothing within the limit', () => {
    const lists = [series(90), series(10)];
    expect(thinFairly(lists, 100)).toEqual(lists);
  });
  it('keeps short lists complete and shares the rest equally', () => {
    const [long, short, longer] = thinFairly([series(1_000), series(20), series(5_000)], 420);
    expect(short).toHaveLength(20);
    for (const kept of [long, longer]) expect(Math.abs((kept?.length ?? 0) - 200)).toBeLessThan(40);
    expect([long, short, longer].flat().length).toBeLessThanOrEqual(420);
  });
  it('keeps the rate of a surge and of the time around it', () => {
    const kept = thin([...series(1_000), ...series(1_000, 500_001, 10)], 100);
    const between = (fromMs: number, toMs: number): number =>
      weightOf(kept.filter(({ placedMs = 0 }) => placedMs >= fromMs && placedMs < toMs));
    expect(weightOf(kept)).toBe(2_000);
    expect(between(0, 500_000) / 500).toBeCloseTo(1, 0);
    expect(between(500_000, 510_000) / 1_000).toBeCloseTo(1, 0);
  });
  it('keeps the records on both sides of a long gap', () => {
    const kept = thin([...series(500), ...series(500, 2_000_000)], 20);
    expect(timesOf(kept)).toEqual(expect.arrayContaining([0, 499_000, 2_000_000, 2_499_000]));
  });
  it('keeps a rare template among many frequent ones of its signal', () => {
    const frequent = Array.from({ length: 50 }, (_, i) => series(30, 0, 1_000, { templateId: i })).flat();
    const kept = thin([...frequent, ...series(1, 15_500, 0, { templateId: 99 })], 20);
    expect(kept.length).toBeLessThanOrEqual(20);
    expect(kept.filter(({ templateId }) => templateId === 99)).toHaveLength(1);
  });
  it('keeps the first and the last record of each signal, whatever the limit', () => {
    const kept = thin([...series(100), ...series(3, 5_000, 1_000, { signal: 'panic' })], 0);
    expect(timesOf(kept)).toEqual([0, 99_000, 5_000, 7_000]);
  });
  it('spaces records without timestamps by count', () => {
    const kept = thin(series(1_000, 0, 0, { placedMs: undefined }), 21);
    expect(Math.max(...kept.map(({ weight }) => weight))).toBeLessThanOrEqual(60);
  });
});

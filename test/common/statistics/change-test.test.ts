import { describe, expect, it } from 'vitest';
import { coarsen, findShifts, type Shift } from '#common/statistics/change-test';
import { type Arrivals, shareOfRuns } from './arrivals.ts';

const TRIALS = 3000;

/** The shifts of trials that are events with the chance `usual`, and with `during` from 2000 to 2300. */
function shiftsOf(a: Arrivals, usual: number, during: number, direction: 'rise' | 'fall'): Shift[] {
  const trials = Array.from({ length: TRIALS }, (_, i) => ({ from: i, to: i + 1, count: 1 }));
  const events = trials.filter(({ from }) => a.next() < (from >= 2000 && from < 2300 ? during : usual));
  return findShifts({ cells: coarsen(events, 1), length: TRIALS }, direction, 5);
}

describe('findShifts on a share', () => {
  it.each([0.002, 0.02, 0.2, 0.9])('finds nothing in a constant share of %d', (share) => {
    for (const direction of ['rise', 'fall'] as const)
      expect(shareOfRuns((a) => shiftsOf(a, share, share, direction).length === 0)).toBeGreaterThanOrEqual(
        0.95,
      );
  });

  it.each([
    ['rise', 0, 0.05],
    ['rise', 0.02, 0.25],
    ['rise', 0.2, 1],
    ['fall', 0.5, 0.05],
    ['fall', 1, 0],
  ] as const)('finds a %s from %d to %d', (direction, usual, during) => {
    const found = shareOfRuns((a) => {
      const shifts = shiftsOf(a, usual, during, direction);
      return (
        shifts.length === 1 && shifts.every(({ from, to }) => from < 2150 && to > 2150 && to - from < 400)
      );
    });
    expect(found).toBeGreaterThanOrEqual(0.9);
  });
});

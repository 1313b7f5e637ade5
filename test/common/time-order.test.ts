import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { inTimeOrder, nextPause } from '#common/time-order';

const timesOf = (list) => ({
  time: Float64Array.from(list),
  isWrittenBefore: (row, other) => row < other,
  timeOf: (row) => list[row] ?? Number.NaN,
});

describe('rows in time order', () => {
  it('keep the order of their files where times are equal, and end with those that have none', async () => {
    const time = fc.oneof(fc.integer({ min: -2, max: 6 }), fc.constant(Number.NaN));
    await fc.assert(
      fc.property(fc.array(time, { maxLength: 60 }), (list) => {
        const keyOf = (row) => (Number.isNaN(list[row]) ? 99 : list[row]);
        const rows = [...list.keys()];
        expect([...inTimeOrder(timesOf(list), Int32Array.from(rows).reverse())]).toEqual(
          rows.sort((a, b) => keyOf(a) - keyOf(b)),
        );
      }),
    );
  });

  it('have a pause after each row that no other follows in time, and after the last', () => {
    const [times, rows] = [timesOf([0, 1, 6, 7, 8]), Int32Array.of(0, 1, 2, 3, 4)];
    expect([0, 2].map((from) => nextPause(times, rows, from, 5))).toEqual([1, 4]);
  });
});

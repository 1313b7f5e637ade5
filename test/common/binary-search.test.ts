import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { countBelow, partitionPoint } from '#common/binary-search';

describe('binary search', () => {
  it('finds every boundary, and tests only valid indexes', () => {
    for (let length = 0; length < 20; length++)
      for (let boundary = 0; boundary <= length; boundary++) {
        const found = partitionPoint(length, (i) => {
          expect(i >= 0 && i < length).toBe(true);
          return i < boundary;
        });
        expect(found).toBe(boundary);
      }
  });

  it('counts the smaller values, also among equal ones', async () => {
    const small = fc.integer({ min: -5, max: 5 });
    await fc.assert(
      fc.property(fc.array(small), small, (values, value) => {
        expect(countBelow(Float64Array.from(values).sort(), value)).toBe(
          values.filter((one) => one < value).length,
        );
      }),
    );
  });
});

import { describe, expect, it } from 'vitest';
import { leadingRows, shareSpace } from '#common/size/choose-rows';

describe('leadingRows', () => {
  it('counts each row as JSON with its comma', () => {
    const take = (maxBytes: number) => leadingRows(['é', 'b', 'c'], maxBytes, (item) => item);
    expect([-1, 4, 5, 8, 9, 13].map((maxBytes) => take(maxBytes).length)).toEqual([0, 0, 1, 1, 2, 3]);
  });

  it('makes no row after the first that does not fit', () => {
    const made: number[] = [];
    const rows = leadingRows([1, 50, 1], 20, (length) => {
      made.push(length);
      return 'x'.repeat(length);
    });
    expect(rows).toEqual(['x']);
    expect(made).toEqual([1, 50]);
  });
});

describe('lists that share a byte budget', () => {
  const items = (count: number): string[] => Array.from({ length: count }, () => 'x'.repeat(8));

  it('give what one does not need to the others', () => {
    const chosen = shareSpace(
      [
        { name: 'short', items: items(2), weight: 1 },
        { name: 'long', items: items(100), weight: 1 },
      ],
      22 + 110,
    );
    expect(chosen.get('short')).toHaveLength(2);
    expect(chosen.get('long')).toHaveLength(10);
  });

  it('keep the most important items, and at least one', () => {
    const list = { name: 'a', items: items(5), weight: 1, priority: [3, 1, 0, 2, 4] };
    expect(shareSpace([list], 22).get('a')).toEqual([1, 3]);
    expect(shareSpace([list], 1).get('a')).toEqual([3]);
  });
});

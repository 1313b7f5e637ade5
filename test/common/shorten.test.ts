import { describe, expect, it } from 'vitest';
import { keepStart, listAndCount, listFirst, truncateText } from '#common/shorten';

describe('shortening', () => {
  it('counts the ellipsis toward the limit of truncateText', () => {
    expect([4, 3, 1, 0].map((chars) => truncateText('abcd', chars))).toEqual(['abcd', 'ab…', '…', '…']);
  });

  it('adds the ellipsis to what keepStart keeps', () => {
    expect([4, 3, 0].map((chars) => keepStart('abcd', chars))).toEqual(['abcd', 'abc…', '…']);
  });

  it('never splits a surrogate pair', () => {
    expect([keepStart('a😀bc', 2), keepStart('a😀bc', 3)]).toEqual(['a…', 'a😀…']);
    expect(truncateText('a😀bc', 3)).toBe('a…');
  });

  it('marks a list only if items are missing', () => {
    expect(listFirst([1, 2], 2)).toBe('1, 2');
    expect(listFirst(['a', 'b', 'c'], 2, (name) => `'${name}'`)).toBe("'a', 'b', ...");
  });
});

describe('listAndCount', () => {
  it.each([
    [[], ''],
    [['a', 'b'], 'a, b'],
    [['a', 'b', 'c'], 'a, b and 1 more'],
  ])('lists %j', (items, text) => expect(listAndCount(items, 2)).toBe(text));
});

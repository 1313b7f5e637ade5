import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IdSet } from '../../../../src/diagnosis/facts/fields/id-set.ts';

function setOf(records) {
  const set = new IdSet();
  for (const [hash, timeMs] of records) set.add(hash, { line: 1, timeMs, raw: `id ${hash}` }, 'a.log');
  return set;
}

const timesOf = ({ ids }) =>
  [...ids.values()]
    .map(({ hash, count, firstMs, againMs, lastMs }) => [hash, count, firstMs, againMs, lastMs])
    .sort(([a], [b]) => a - b);

const records = fc
  .array(fc.tuple(fc.integer({ min: 0, max: 200 }), fc.integer({ min: 0, max: 1e12 })), { maxLength: 400 })
  .map((some) => some.sort(([, a], [, b]) => a - b));

describe('IdSet', () => {
  it('keeps the count and the first, second and last time of each id', () => {
    const set = setOf([
      [5, 10],
      [6, 20],
      [5, 30],
      [5, 40],
    ]);
    expect(timesOf(set)).toEqual([
      [5, 3, 10, 30, 40],
      [6, 1, 20, Infinity, 20],
    ]);
  });

  it('keeps a sample of very many ids, each with all its repeats', () => {
    const once = Array.from({ length: 20_000 }, (_, i) => [i, i]);
    const set = setOf([...once, ...once]);
    expect(set.total).toBe(40_000);
    expect([...set.ids.keys()]).toEqual(once.flatMap(([hash]) => (hash % 8 === 0 ? hash : [])));
    expect(new Set([...set.ids.values()].map(({ count }) => count))).toEqual(new Set([2]));
  });

  it('merges to the set of all records', () => {
    fc.assert(
      fc.property(records, records, (ours, theirs) => {
        const merged = setOf(ours);
        merged.merge(setOf(theirs));
        expect(timesOf(merged)).toEqual(timesOf(setOf([...ours, ...theirs].sort(([, a], [, b]) => a - b))));
      }),
    );
  });
});

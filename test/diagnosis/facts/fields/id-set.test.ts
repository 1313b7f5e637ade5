import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type IdEntry, IdTable } from '../../../../src/diagnosis/facts/fields/id-set.ts';

/** A simple reference implementation. */
function reference(records: readonly (readonly [number, number])[], mask: number): [number, IdEntry][] {
  const entries = new Map<number, IdEntry>();
  for (const [hash, timeMs] of records) {
    if ((hash & mask) !== 0) continue;
    const entry = entries.get(hash);
    if (entry === undefined)
      entries.set(hash, {
        count: 1,
        firstMs: timeMs,
        againMs: Number.POSITIVE_INFINITY,
        lastMs: timeMs,
        excerpt: undefined,
      });
    else {
      entry.count++;
      entry.againMs = Math.min(entry.againMs, timeMs);
      entry.lastMs = Math.max(entry.lastMs, timeMs);
    }
  }
  return [...entries];
}

function tableOf(records: readonly (readonly [number, number])[]): IdTable {
  const table = new IdTable();
  for (const [hash, timeMs] of records) {
    const index = table.indexOf(hash);
    if (index < 0) table.append(hash, timeMs);
    else table.repeat(index, timeMs);
  }
  return table;
}

const records = fc.array(fc.tuple(fc.integer({ min: 0, max: 200 }), fc.integer({ min: 0, max: 1e12 })), {
  maxLength: 400,
});

describe('IdTable', () => {
  it('keeps the first, second and last time of each id, in insertion order', () => {
    fc.assert(
      fc.property(records, (given) => {
        expect([...tableOf(given)]).toEqual(reference(given, 0));
      }),
    );
  });

  it('drops exactly the ids that match a mask', () => {
    fc.assert(
      fc.property(records, fc.constantFrom(1, 3, 7), (given, mask) => {
        const table = tableOf(given);
        table.applyMask(mask);
        expect([...table]).toEqual(reference(given, mask));
        for (const [hash] of given) expect(table.has(hash)).toBe((hash & mask) === 0);
      }),
    );
  });

  it('merges tables in any order', () => {
    const byHash = (table: IdTable) => [...table].sort((a, b) => a[0] - b[0]);
    fc.assert(
      fc.property(records, records, (ours, theirs) => {
        const there = tableOf(ours);
        for (const [hash, entry] of tableOf(theirs)) there.join(hash, entry);
        const back = tableOf(theirs);
        for (const [hash, entry] of tableOf(ours)) back.join(hash, entry);
        expect(byHash(there)).toEqual(byHash(back));
      }),
    );
  });

  it('does not contain an id that was never added', () => {
    const table = tableOf([[5, 1000]]);
    expect(table.has(6)).toBe(false);
    expect(table.get(6)).toBeUndefined();
  });
});

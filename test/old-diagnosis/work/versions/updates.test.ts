import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../../src/logs/event.ts';
import { RecordTable } from '../../../../src/old-diagnosis/records/table/record-table.ts';
import { sourcesOf } from '../../../../src/old-diagnosis/records/table/sources.ts';
import { lostUpdates } from '../../../../src/old-diagnosis/work/versions/updates.ts';
import { collect, every, record } from '../../record.ts';

/** The lost updates in the logs of some instances. */
function lostIn(...logs: LogEvent[][]) {
  const table = new RecordTable();
  return lostUpdates(sourcesOf(logs.map((events, i) => collect(events, `s${i}`, `s${i}.log`, table))));
}

/** Parcels taken in, one a half second; `onShelf` gives the count after the nth. */
const shelf = (onShelf: (n: number) => number, parcel = (n: number) => `p-${n}`): LogEvent[] =>
  Array.from({ length: 120 }, (_, i) =>
    record((i + 1) / 2, 'took parcel in', { parcel: parcel(i + 1), on_shelf: onShelf(i + 1) }),
  );
const isLost = (n: number): boolean => n > 60 && n <= 90 && n % 3 === 0;
/** Every third of those between 60 and 90 leaves the count where it was. */
const lossy = (n: number): number =>
  n - Array.from({ length: n }, (_, i) => i + 1).filter((each) => isLost(each)).length;

describe('a count that increases by one with each item', () => {
  it('shows lost updates if it stays the same for different items', () => {
    const [fact] = lostIn(shelf(lossy));
    expect(fact).toMatchObject({ afterField: 'on_shelf', conflicts: 10 });
    expect(fact?.excerpts[0]?.timeMs).toBe(record(31, '').timeMs);
  });
  it('shows nothing if it continues or is reset', () => {
    expect(lostIn(shelf((n) => n))).toEqual([]);
    expect(lostIn(shelf((n) => (n > 70 ? n - 70 : n)))).toEqual([]);
  });
  it('shows nothing if it is capped or counts only distinct items', () => {
    expect(lostIn(shelf((n) => Math.min(n, 80)))).toEqual([]);
    expect(lostIn(shelf((n) => (n < 60 ? n : 60 + Math.floor((n - 60) / 3))))).toEqual([]);
  });
  it('shows nothing if it rises and falls, or if an item is logged twice', () => {
    expect(lostIn(shelf((n) => (n < 30 ? n : 30 - (Math.floor(n / 2) % 5))))).toEqual([]);
    const same = (n: number): string => `p-${lossy(n)}`;
    expect(lostIn(shelf(lossy, same))).toEqual([]);
  });
});

describe('lost updates', () => {
  /** Updates of four items. At the `stale` steps the writer does not see the previous update. */
  function updates(stale: (i: number) => boolean): LogEvent[] {
    const stock = new Map<string, number>();
    return every(0.2, 0, 60, (seconds, i) => {
      const sku = `sku-${i % 4}`;
      const now = stock.get(sku) ?? 500;
      const before = stale(i) ? now + 1 : now;
      stock.set(sku, before - 1);
      return record(seconds, 'stock reserved', {
        sku,
        qtyBefore: before,
        qtyAfter: before - 1,
        amount: i % 3,
      });
    });
  }

  it('reports two updates that start from the same value', () => {
    const [fact, ...others] = lostIn(updates((i) => i > 150 && i < 200 && i % 10 === 0));
    expect(others).toEqual([]);
    expect(fact).toMatchObject({
      keyField: 'sku',
      beforeField: 'qtyBefore',
      afterField: 'qtyAfter',
      conflicts: 4,
    });
  });

  it('reports them from the message text of structured records', () => {
    const texts = updates((i) => i > 150 && i < 200 && i % 10 === 0).map((event, i) => {
      const { sku, qtyBefore, qtyAfter } = event.fields ?? {};
      const message = `${sku}: ${qtyBefore} -> ${qtyAfter}`;
      return { ...event, message, raw: `{"message":"${message}"}`, fields: { message, order: `o-${i}` } };
    });
    expect(lostIn(texts)).toMatchObject([{ conflicts: 4 }]);
  });

  it('reports them across instances that share the value', () => {
    const instances = (all: LogEvent[]) => [0, 1, 2].map((own) => all.filter((_, i) => i % 3 === own));
    expect(lostIn(...instances(updates((i) => i > 150 && i < 200 && i % 10 === 0)))).toMatchObject([
      { conflicts: 4 },
    ]);
    expect(lostIn(...instances(updates(() => false)))).toEqual([]);
  });

  it('ignores updates that each start from the previous result', () => {
    expect(lostIn(updates(() => false))).toEqual([]);
  });
});

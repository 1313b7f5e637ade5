import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../src/logs/event.ts';
import { factsOf, record } from '../record.ts';

/** Parcels taken in, one a half second; `onShelf` gives the count after the nth. */
const shelf = (onShelf: (n: number) => number, parcel = (n: number) => `p-${n}`): LogEvent[] =>
  Array.from({ length: 120 }, (_, i) =>
    record((i + 1) / 2, 'took parcel in', { parcel: parcel(i + 1), on_shelf: onShelf(i + 1) }),
  );
const isLost = (n: number): boolean => n > 60 && n <= 90 && n % 3 === 0;
/** Every third of those between 60 and 90 leaves the count where it was. */
const lossy = (n: number): number =>
  n - Array.from({ length: n }, (_, i) => i + 1).filter((each) => isLost(each)).length;

describe('a count that goes up by one with each thing', () => {
  it('tells lost updates where for a time it stands still over another thing', () => {
    const [fact] = factsOf('same-before', shelf(lossy));
    expect(fact).toMatchObject({ afterField: 'on_shelf', conflicts: 10 });
    expect(fact?.excerpts[0]?.timeMs).toBe(record(31.5, '').timeMs);
  });
  it('stays quiet where it goes on, or begins anew', () => {
    expect(
      factsOf(
        'same-before',
        shelf((n) => n),
      ),
    ).toEqual([]);
    expect(
      factsOf(
        'same-before',
        shelf((n) => (n > 70 ? n - 70 : n)),
      ),
    ).toEqual([]);
  });
  it('stays quiet where it has a limit, or counts only what is new, to the end', () => {
    expect(
      factsOf(
        'same-before',
        shelf((n) => Math.min(n, 80)),
      ),
    ).toEqual([]);
    expect(
      factsOf(
        'same-before',
        shelf((n) => (n < 60 ? n : 60 + Math.floor((n - 60) / 3))),
      ),
    ).toEqual([]);
  });
  it('stays quiet where it rises and falls, and where one thing is told twice', () => {
    expect(
      factsOf(
        'same-before',
        shelf((n) => (n < 30 ? n : 30 - (Math.floor(n / 2) % 5))),
      ),
    ).toEqual([]);
    const same = (n: number): string => `p-${lossy(n)}`;
    expect(factsOf('same-before', shelf(lossy, same))).toEqual([]);
  });
});

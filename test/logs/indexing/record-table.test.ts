import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  Interner,
  packTable,
  pidAt,
  type RecordTable,
  TableBuilder,
  unpackTable,
} from '../../../src/logs/indexing/record-table.ts';

interface Row {
  bytes: number;
  lines: number;
  timeMs: number;
  pid: number | undefined;
  shape: number;
  label: number;
}

const START_MS = Date.UTC(2026, 0, 1);
/** Values on both sides of the limits of the column types. */
const offset = fc.constantFrom(0, 1, 255, 256, 65_535, 65_536, 2 ** 32 - 1, 2 ** 32);
const hash = fc.oneof(fc.nat(3), fc.maxSafeNat());
const time = fc.constantFrom(
  offset.map((ms) => START_MS + ms),
  offset.map((ms) => -ms - 1),
  fc.oneof(fc.constant(Number.NaN), fc.double({ min: START_MS, max: 2 * START_MS })),
);
const rows = time.chain((timeMs) =>
  fc.array<Row>(
    fc.record({
      bytes: fc.constantFrom(1, 256, 257, 70_000),
      lines: fc.constantFrom(1, 2, 300),
      timeMs,
      pid: fc.option(offset, { nil: undefined }),
      shape: hash,
      label: hash,
    }),
  ),
);

const [builder, shapes, labels] = [new TableBuilder(), new Interner(), new Interner()];

function tableOf(all: readonly Row[]): RecordTable {
  builder.reset();
  let [start, line] = [0, 0];
  for (const row of all) {
    builder.add(start, line, { ...row, shape: shapes.of(row.shape), label: labels.of(row.label) });
    start += row.bytes;
    line += row.lines;
  }
  return builder.finish(start);
}

function expectRoundTrip(all: readonly Row[]): void {
  const table = tableOf(all);
  // The cache returns bytes in the middle of a buffer.
  const unpacked = unpackTable(new Uint8Array([...new Uint8Array(8), ...packTable(table)]).subarray(8));
  expect(unpacked).toEqual(table);
  const read = all.map(({ lines }, i) => ({
    bytes: (unpacked.starts[i + 1] ?? 0) - (unpacked.starts[i] ?? 0),
    lines,
    timeMs: unpacked.times[i],
    pid: pidAt(unpacked, i),
    shape: unpacked.shapeHashes[unpacked.shapes[i] ?? -1],
    label: unpacked.labelHashes[unpacked.labels[i] ?? -1],
  }));
  expect(read).toEqual(all);
}

describe('a packed table', () => {
  const ordinary = (count: number): Row[] =>
    Array.from({ length: count }, (_, i) => ({
      bytes: 80 + (i % 90),
      lines: 1,
      timeMs: START_MS + 7 * i,
      pid: 812,
      shape: i % 400,
      label: i % 3,
    }));

  it('has the rows that were added', () => {
    fc.assert(fc.property(rows, expectRoundTrip), { numRuns: 200 });
  });

  it.each([1_023, 1_024, 2_049])('has all of %i rows, for which the builder grows', (count) => {
    expectRoundTrip(ordinary(count));
  });

  it('takes about ten bytes for an ordinary row', () => {
    expect(packTable(tableOf(ordinary(20_000))).length / 20_000).toBeLessThan(11);
  });
});

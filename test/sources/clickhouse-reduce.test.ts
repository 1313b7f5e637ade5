import { describe, expect, it } from 'vitest';
import { reduceSizes } from '#sources/kinds/clickhouse/reduce';
import { chooseRecords, type NodeCounts, type TemplateCounts } from '#sources/kinds/clickhouse/reduce-choice';

const BUCKETS = 200;
const BUCKET_MS = 30_000;
const ROW_BYTES = 100;

function histogram(countAt: (bucket: number) => number) {
  const all = Array.from({ length: BUCKETS }, (_, bucket) => [bucket, countAt(bucket)] as const);
  const counts = new Map(all.filter(([, count]) => count > 0));
  const records = [...counts.values()].reduce((sum, count) => sum + count, 0);
  const [firstMs, lastMs] = [
    Math.min(...counts.keys()) * BUCKET_MS,
    (Math.max(...counts.keys()) + 1) * BUCKET_MS - 1,
  ];
  return { records, bytes: records * ROW_BYTES, firstMs, lastMs, counts };
}

function node(name: string, perBucket: number, gaps: [number, number][] = []): NodeCounts {
  const usual = Array.from({ length: 11 }, (_, i): [number, number] => [i * 1000, i * 1000 + 500]);
  return { ...histogram(() => perBucket), name, hash: 0, gaps: [...gaps, ...usual] };
}

function series(of: NodeCounts, countAt: (bucket: number) => number, isProblem = false): TemplateCounts {
  const counts = histogram(countAt);
  return { ...counts, hash: 0, node: of, isProblem, ends: [], all: counts.records <= 50 ? [1] : [] };
}

function choose(nodes: NodeCounts[], all: TemplateCounts[], bytes = 500_000) {
  const counts = { nodes, series: all, bucketMs: BUCKET_MS, buckets: BUCKETS };
  const { rare, windows } = chooseRecords(counts, { bytes, rowOverhead: 0 });
  return {
    rare,
    windows: windows.map(({ from, to, nodes: own }) => [from, to, ...own.map(({ name }) => name)]),
  };
}

describe('the choice of records', () => {
  const [a, b] = [node('a', 100), node('b', 100)];

  it('takes no window from steady logs, even with a constant warning', () => {
    const steady = [series(a, (bucket) => 90 + (bucket % 7) * 3), series(b, () => 5, true)];
    expect(choose([a, b], steady)).toEqual({ rare: new Set(), windows: [] });
  });

  it('takes a rare error, and the time around it from every node', () => {
    const error = series(a, (bucket) => (bucket === 100 ? 2 : 0), true);
    expect(choose([a, b], [error])).toEqual({ rare: new Set([error]), windows: [[96, 102, 'a', 'b']] });
  });

  it.each([
    ['surges', 1_000],
    ['stops', 0],
  ])('takes the time in which a template %s', (_name, count) => {
    expect(choose([a], [series(a, (bucket) => (bucket === 50 ? count : 60))]).windows).toEqual([
      [46, 52, 'a'],
    ]);
  });

  it('takes both ends of a silence', () => {
    const silent = node('a', 100, [[50 * BUCKET_MS, 150 * BUCKET_MS]]);
    expect(choose([silent], []).windows).toEqual([
      [46, 52, 'a'],
      [146, 152, 'a'],
    ]);
  });

  it('keeps only the silences if the ends of all gaps do not fit', () => {
    const silent = node('silent', 100, [[60_000, 90_000]]);
    const counts = { nodes: [a, silent], series: [], bucketMs: BUCKET_MS, buckets: BUCKETS };
    const lengths = (bytes: number) =>
      [...chooseRecords(counts, { bytes, rowOverhead: 0 }).gaps.values()].map(({ length }) => length);
    expect(lengths(100_000)).toEqual([11, 12]);
    expect(lengths(1_000)).toEqual([0, 1]);
  });

  it('takes a quiet node in full, and leaves out a neighbor that exceeds the budget', () => {
    const error = series(a, (bucket) => (bucket === 100 ? 2 : 0), true);
    expect(choose([a, node('quiet', 1), node('flood', 100_000)], [error]).windows).toEqual([
      [0, BUCKETS, 'quiet'],
      [96, 102, 'a'],
    ]);
  });
});

describe('the sizes of a reduction', () => {
  it.each(['0', '-1', 'many'])('refuses %s', (value) => {
    expect(() => reduceSizes({ reduce_above_mb: value })).toThrow(
      /reduce_above_mb must be a positive number/,
    );
  });
});

import { describe, expect, it } from 'vitest';
import { adjustSkew, SkewMeter, significantSkew, skewedServices } from '#analysis/traces/clock-skew';
import { type ShortSpan, treeOf } from './fixtures.ts';

const caller = { id: 'a', kind: 'client', at: 10_000, for: 100_000 } as const;
const server = { id: 'b', parent: 'a', kind: 'server', service: 'db' } as const;

function measured(...traces: ShortSpan[][]): ReturnType<SkewMeter['rows']> {
  const meter = new SkewMeter();
  for (const spans of traces) meter.add(treeOf(...spans));
  return meter.rows();
}

/** The adjusted starts, in input order. */
function adjusted(...spans: ShortSpan[]): number[] | string {
  const tree = treeOf(...spans);
  const { shifts, refused } = adjustSkew(tree);
  const starts = new Map(
    tree.nodes.map((node) => [node.span.spanId, node.startUs + (shifts?.get(node) ?? 0)]),
  );
  return refused ?? spans.flatMap(({ id }) => starts.get(id) ?? []);
}

describe('clock skew', () => {
  it('is bounded by the span of the caller, and reported if the bounds exclude zero', () => {
    const behind: ShortSpan = {
      id: 'b',
      parent: 'a',
      kind: 'server',
      service: 'db',
      at: -40_000,
      for: 60_000,
    };
    expect(measured([caller, behind])).toEqual([
      { caller: 'shop', callee: 'db', calls: 1, min_ms: -160, max_ms: -49, skew_ms: -49 },
    ]);
  });

  it('is narrowed by further calls', () => {
    const first: ShortSpan = { id: 'b', parent: 'a', kind: 'server', service: 'db', at: 30_000, for: 60_000 };
    const second: ShortSpan = { ...first, at: 15_000, for: 90_000 };
    expect(measured([caller, first], [caller, second])).toEqual([
      { caller: 'shop', callee: 'db', calls: 2, min_ms: -90, max_ms: 6 },
    ]);
  });

  it('is marked as varying if no constant offset fits all calls', () => {
    const right: ShortSpan = { id: 'b', parent: 'a', kind: 'server', service: 'db', at: 20_000, for: 60_000 };
    expect(measured([caller, right], [caller, { ...right, at: -900_000 }])[0]).toMatchObject({
      varies: true,
    });
  });

  it.each([
    [
      'work that outlasts a caller that gave up',
      [
        { ...caller, error: true },
        { id: 'b', parent: 'a', service: 'db', at: 20_000, for: 300_000 },
      ],
    ],
    ['work that ends late', [caller, { id: 'b', parent: 'a', service: 'db', at: 10_000, for: 200_000 }]],
    ['work that starts late', [caller, { id: 'b', parent: 'a', service: 'db', at: 2_100_000, for: 10_000 }]],
    ['a server that works on after its answer', [caller, { ...server, at: 90_000, for: 90_000 }]],
    ['one server that starts after its answer', [caller, { ...server, at: 900_000, for: 9_000 }]],
    ['a consumer that was polling', [caller, { ...server, kind: 'consumer', at: -900_000, for: 950_000 }]],
    [
      'a start in whole seconds',
      [
        { ...caller, at: 7_900_000 },
        { ...server, at: 7_000_000, for: 5_000 },
      ],
    ],
    [
      'a caller from log lines',
      [
        { ...caller, fromLog: true },
        { ...server, at: 0, for: 5 },
      ],
    ],
    ['a child of the same service', [caller, { id: 'b', parent: 'a', at: 0, for: 5 }]],
    ['log lines', [caller, { id: 'b', parent: 'a', service: 'db', fromLog: true, at: 0, for: 5 }]],
  ] as [string, ShortSpan[]][])('is not inferred from %s', (_name, spans) => {
    expect(measured(spans).every((row) => row.skew_ms === undefined)).toBe(true);
  });

  it('has no lower bound if the client failed', () => {
    expect(
      measured([
        { ...caller, error: true },
        { ...server, at: 90_500, for: 9_000 },
      ]),
    ).toEqual([{ caller: 'shop', callee: 'db', calls: 1, max_ms: 80.5 }]);
  });

  it('is proved by servers that start after their answer, if one offset fits them all', () => {
    const late = (at: number): ShortSpan[] => [caller, { ...server, at, for: 50_000 }];
    expect(skewedServices(measured(late(2_012_500), late(2_015_500), late(2_013_500)))).toEqual([
      { service: 'db', description: 'its clock is at least 1,895 ms ahead of shop' },
    ]);
    expect(measured(late(2_012_500), late(7_012_500))).toEqual([
      { caller: 'shop', callee: 'db', calls: 2, max_ms: 2002.5 },
    ]);
  });

  it('blames the service that disagrees with its peers', () => {
    const row = { calls: 9, min_ms: 0, max_ms: 0 };
    const rows = [
      { ...row, caller: 'orders', callee: 'bank', skew_ms: -47_000 },
      { ...row, caller: 'orders', callee: 'stock' },
    ];
    expect(skewedServices(rows)).toEqual([
      { service: 'bank', description: expect.stringContaining('at least 47,000 ms behind orders') },
    ]);
    expect(skewedServices([{ ...row, caller: 'a', callee: 'b', skew_ms: 2 }])).toEqual([]);
  });
});

describe('adjusting clocks', () => {
  it('leaves a span alone that fits, or that runs on the same machine', () => {
    expect(adjusted(caller, { id: 'b', parent: 'a', service: 'db', at: 20_000, for: 50_000 })).toEqual([
      10_000, 20_000,
    ]);
    expect(adjusted(caller, { id: 'b', parent: 'a', at: 0, for: 50_000 })).toEqual([10_000, 0]);
  });

  it('centers a span that starts before its parent, and moves its descendants too', () => {
    expect(
      adjusted(
        caller,
        { id: 'b', parent: 'a', service: 'db', at: 0, for: 50_000 },
        { id: 'c', parent: 'b', service: 'db', at: 10_000, for: 20_000 },
      ),
    ).toEqual([10_000, 35_000, 45_000]);
  });

  it("moves a span that is longer than its parent to its parent's start at the most", () => {
    const parent = { ...caller, kind: 'internal' } as const;
    expect(adjusted(parent, { id: 'b', parent: 'a', service: 'db', at: 0, for: 150_000 })).toEqual([
      10_000, 10_000,
    ]);
    expect(adjusted(parent, { id: 'b', parent: 'a', service: 'db', at: 20_000, for: 150_000 })).toEqual([
      10_000, 20_000,
    ]);
  });

  it('leaves a server that only ends late', () => {
    expect(
      adjusted(caller, { id: 'b', parent: 'a', kind: 'server', service: 'db', at: 90_000, for: 50_000 }),
    ).toEqual([10_000, 90_000]);
  });

  it('leaves work that only starts late', () => {
    expect(adjusted(caller, { id: 'b', parent: 'a', service: 'db', at: 900_000, for: 50_000 })).toEqual([
      10_000, 900_000,
    ]);
  });

  it('is refused where the root is missing or there are several', () => {
    expect(adjusted({ id: 'b', parent: 'gone', at: 0, for: 5 })).toContain('missing');
    expect(adjusted({ id: 'a', at: 0, for: 5 }, { id: 'b', at: 0, for: 5 })).toContain('2 roots');
  });
});

describe('the skew in an answer', () => {
  const row = (callee: string, skew_ms?: number) => ({
    caller: 'web',
    callee,
    calls: 9,
    min_ms: (skew_ms ?? 0) - 0.5,
    max_ms: skew_ms ?? 3,
    skew_ms,
  });
  const rows = [row('db', 2), row('cache', -1.5), row('mail')];
  const trace = (duration_ms: number) => [{ services: ['web', 'db', 'cache'], duration_ms }];

  it('takes one row if it is negligible', () => {
    expect(significantSkew(rows, trace(900), false)).toEqual([{ ...rows[0], pairs: 3 }]);
    expect(significantSkew(rows.slice(2), [], false)).toEqual([{ ...rows[2], pairs: 1 }]);
  });

  it('lists the pairs where it is large, large for a listed trace, or corrected', () => {
    expect(significantSkew([row('pay', -400), ...rows], trace(900), false)).toEqual([row('pay', -400)]);
    expect(significantSkew(rows, trace(8), false)).toEqual(rows.slice(0, 2));
    expect(significantSkew(rows, trace(900), true)).toEqual(rows.slice(0, 2));
  });
});

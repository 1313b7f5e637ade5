import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { criticalPath, findBottlenecks } from '#analysis/traces/critical-path';
import { buildTree, type TraceTree } from '#telemetry/spans/tree';
import { type ShortSpan, span, treeOf } from './fixtures.ts';

/** The path as `id from-to`, in time order. */
function pathOf(...spans: ShortSpan[]): string[] {
  const tree = treeOf(...spans);
  return criticalPath(tree).map((part) => `${part.node.span.spanId} ${part.startUs}-${part.endUs}`);
}

/** In each diagram, time runs from left to right and `#` marks the critical path. */
describe('the critical path', () => {
  const cases: { shows: string; spans: ShortSpan[]; path: string[] }[] = [
    {
      // a ##------##----##
      // b   ######
      // c           ####
      shows: 'sequential children, and the parent between them',
      spans: [
        { id: 'a', at: 0, for: 16 },
        { id: 'b', parent: 'a', at: 2, for: 6 },
        { id: 'c', parent: 'a', at: 10, for: 4 },
      ],
      path: ['a 0-2', 'b 2-8', 'a 8-10', 'c 10-14', 'a 14-16'],
    },
    {
      // a #---------#
      // b  ----
      // c  #########
      shows: 'the parallel child that ends last',
      spans: [
        { id: 'a', at: 0, for: 11 },
        { id: 'b', parent: 'a', at: 1, for: 4 },
        { id: 'c', parent: 'a', at: 1, for: 9 },
      ],
      path: ['a 0-1', 'c 1-10', 'a 10-11'],
    },
    {
      // a --------
      // b ####
      // c     ####
      shows: 'siblings that touch',
      spans: [
        { id: 'a', at: 0, for: 8 },
        { id: 'b', parent: 'a', at: 0, for: 4 },
        { id: 'c', parent: 'a', at: 4, for: 4 },
      ],
      path: ['b 0-4', 'c 4-8'],
    },
    {
      //      a --------
      // b ---###
      //             c ##----
      shows: 'children clipped to their parent',
      spans: [
        { id: 'a', at: 10, for: 8 },
        { id: 'b', parent: 'a', at: 7, for: 6 },
        { id: 'c', parent: 'a', at: 16, for: 9 },
      ],
      path: ['b 10-13', 'a 13-16', 'c 16-18'],
    },
    {
      shows: 'no children outside their parent, nor their descendants',
      spans: [
        { id: 'a', at: 10, for: 8 },
        { id: 'b', parent: 'a', at: 1, for: 9 },
        { id: 'c', parent: 'a', at: 18, for: 9 },
        { id: 'd', parent: 'c', at: 12, for: 2 },
      ],
      path: ['a 10-18'],
    },
    {
      shows: 'no asynchronous children',
      spans: [
        { id: 'a', at: 0, for: 8 },
        { id: 'b', parent: 'a', follows: true, at: 2, for: 3 },
        { id: 'p', parent: 'a', kind: 'producer', at: 5, for: 2 },
        { id: 'c', parent: 'p', kind: 'consumer', service: 'mail', at: 6, for: 1 },
      ],
      path: ['a 0-5', 'p 5-7', 'a 7-8'],
    },
    {
      shows: 'a path for each root',
      spans: [
        { id: 'a', at: 0, for: 8 },
        { id: 'b', at: 12, for: 3 },
      ],
      path: ['a 0-8', 'b 12-15'],
    },
    {
      shows: 'a further root only where no earlier one runs',
      spans: [
        { id: 'a', at: 0, for: 8 },
        { id: 'inside', at: 2, for: 4 },
        { id: 'b', at: 6, for: 9 },
      ],
      path: ['a 0-8', 'b 8-15'],
    },
    {
      shows: 'each of the calls in a row whose starts are cut to milliseconds',
      spans: [
        { id: 'a', at: 5000, for: 1500 },
        { id: 'b', parent: 'a', at: 5000, for: 400 },
        { id: 'c', parent: 'a', at: 5000, for: 700 },
        { id: 'd', parent: 'a', at: 6000, for: 400 },
      ],
      path: ['b 5000-5400', 'c 5400-6100', 'd 6100-6500'],
    },
    {
      shows: 'the path of an orphan if there is no root',
      spans: [
        { id: 'b', parent: 'gone', at: 4, for: 8 },
        { id: 'c', parent: 'b', at: 6, for: 2 },
      ],
      path: ['b 4-6', 'c 6-8', 'b 8-12'],
    },
    {
      shows: 'only the root if there is also an orphan',
      spans: [
        { id: 'a', at: 0, for: 8 },
        { id: 'b', parent: 'gone', at: 2, for: 4 },
      ],
      path: ['a 0-8'],
    },
    {
      shows: 'the parent where children take no time',
      spans: [
        { id: 'a', at: 0, for: 8 },
        { id: 'b', parent: 'a', at: 4, for: 0 },
        { id: 'c', parent: 'a', at: 4, for: 0 },
      ],
      path: ['a 0-4', 'a 4-8'],
    },
  ];

  it.each(cases)('shows $shows', ({ spans, path }) => {
    expect(pathOf(...spans)).toEqual(path);
  });

  it('is empty for no spans and for a trace that takes no time', () => {
    expect(pathOf()).toEqual([]);
    expect(pathOf({ id: 'a', at: 5, for: 0 })).toEqual([]);
  });

  it("sums to the root's duration without overlap, whatever the trace", async () => {
    const anySpan = fc.record({
      parent: fc.nat(),
      at: fc.integer({ min: -50, max: 150 }),
      us: fc.integer({ min: 0, max: 120 }),
      kind: fc.constantFrom('internal', 'client', 'consumer'),
    });
    await fc.assert(
      fc.property(fc.array(anySpan, { maxLength: 40 }), (drawn) => {
        const spans = drawn.map(({ parent, at, us, kind }, i) =>
          span({ id: `n${i + 1}`, parent: `n${parent % (i + 1)}`, at, for: us, kind: kind as 'client' }),
        );
        const path = criticalPath(buildTree([span({ id: 'n0', at: 0, for: 100 }), ...spans]));
        expect(path.reduce((sum, part) => sum + part.endUs - part.startUs, 0)).toBe(100);
        for (const [i, part] of path.entries()) expect(part.startUs).toBe(i === 0 ? 0 : path[i - 1]?.endUs);
      }),
    );
  });

  it('handles 100,000 nested, sequential and parallel spans', () => {
    const count = 100_000;
    const root = span({ id: 'r', at: 0, for: count * 10 });
    const row = Array.from({ length: count }, (_, i) =>
      span({ id: `n${i}`, parent: 'r', at: i * 10, for: 10 }),
    );
    expect(criticalPath(buildTree([root, ...row]))).toHaveLength(count);
    const beside = Array.from({ length: count }, (_, i) =>
      span({ id: `n${i}`, parent: 'r', at: 0, for: i + 1 }),
    );
    expect(criticalPath(buildTree([root, ...beside]))).toHaveLength(2);
    const chain = Array.from({ length: count }, (_, i) =>
      span({ id: `n${i}`, ...(i > 0 && { parent: `n${i - 1}` }), at: i, for: 2 * (count - i) }),
    );
    expect(criticalPath(buildTree(chain))).toHaveLength(2 * count - 1);
  });
});

const bottlenecks = (tree: TraceTree): string[] =>
  findBottlenecks(tree, criticalPath(tree)).map(
    ({ operation, critical_ms, share, saves_ms }) => `${operation}: ${critical_ms} ${share} ${saves_ms}`,
  );

describe('bottlenecks', () => {
  it('are the operations on the critical path, longest first, with their savings', () => {
    const tree = treeOf(
      { id: 'root', at: 0, for: 10_000 },
      { id: 'a', parent: 'root', at: 1000, for: 6000 },
      { id: 'b', parent: 'root', at: 7000, for: 2000 },
    );
    expect(bottlenecks(tree)).toEqual(['op a: 6 0.6 6', 'op root: 2 0.2 2', 'op b: 2 0.2 2']);
  });

  it('save no more than parallel work allows', () => {
    const tree = treeOf(
      { id: 'root', at: 0, for: 10_000 },
      { id: 'long', parent: 'root', at: 0, for: 10_000 },
      { id: 'other', parent: 'root', at: 0, for: 9000 },
    );
    expect(bottlenecks(tree)).toEqual(['op long: 10 1 1']);
  });

  it('count the slack of parallel work once for all sections of an operation', () => {
    const tree = treeOf(
      { id: 'root', at: 0, for: 10_000 },
      { id: 'call', parent: 'root', at: 0, for: 10_000 },
      { id: 'server', parent: 'call', at: 4000, for: 1000 },
      { id: 'other', parent: 'root', at: 0, for: 8000 },
    );
    expect(bottlenecks(tree)[0]).toBe('op call: 9 0.9 2');
  });

  it.each<[string, Partial<ShortSpan>, number]>([
    ['a handler that waits for the call', {}, 9],
    ['another call', { kind: 'client' }, 0.1],
    ['another service', { service: 'db' }, 0.1],
    ['work that ends much earlier', { for: 7000 }, 3],
  ])('tell a wrapper from parallel work: %s', (_, sibling, saves) => {
    const tree = treeOf(
      { id: 'root', at: 0, for: 10_000 },
      { id: 'sibling', parent: 'root', at: 0, for: 9900, ...sibling },
      { id: 'call', parent: 'root', kind: 'client', at: 1000, for: 9000 },
    );
    expect(bottlenecks(tree)[0]).toBe(`op call: 9 0.9 ${saves}`);
  });

  it('save what a brute-force replay of the trace saves', async () => {
    const anySpan = fc.record({
      parent: fc.nat(),
      at: fc.integer({ min: -10, max: 100 }),
      for: fc.integer({ min: 0, max: 80 }),
      operation: fc.constantFrom('a', 'b', 'c'),
      follows: fc.constantFrom(false, false, false, true),
    });
    await fc.assert(
      fc.property(fc.array(anySpan, { maxLength: 14 }), (drawn) => {
        const root = { id: 'n0', at: 0, for: 100, operation: 'a', follows: false, parent: undefined };
        const spans = [
          root,
          ...drawn.map((one, i) => ({ ...one, id: `n${i + 1}`, parent: `n${one.parent % (i + 1)}` })),
        ];
        const duration = (one: (typeof spans)[number], from: number, to: number, free: string): number => {
          const inner = spans
            .filter(({ parent, follows }) => parent === one.id && !follows)
            .map((child) => ({
              child,
              from: Math.max(from, child.at),
              to: Math.min(to, child.at + child.for),
            }))
            .filter((part) => part.to > part.from);
          const reached = (time: number): number => {
            const before = inner.filter((part) => part.to <= time);
            const gap = time - Math.max(from, ...before.map((part) => part.to));
            const ends = before.map(
              (part) => reached(part.from) + duration(part.child, part.from, part.to, free),
            );
            return Math.max(0, ...ends) + (one.operation === free ? 0 : gap);
          };
          return reached(to);
        };
        const tree = treeOf(...spans.map((one) => ({ ...one, kind: 'server' as const })));
        for (const { operation, saves_ms, critical_ms } of findBottlenecks(tree, criticalPath(tree))) {
          expect(saves_ms).toBe((100 - duration(root, 0, 100, operation)) / 1000);
          expect(saves_ms).toBeLessThanOrEqual(critical_ms);
        }
      }),
      { numRuns: 500 },
    );
  });

  it('group spans by operation', () => {
    const tree = treeOf(
      { id: 'root', operation: 'get', at: 0, for: 4000 },
      { id: 'a', parent: 'root', operation: 'query', at: 0, for: 2000 },
      { id: 'b', parent: 'root', operation: 'query', at: 2000, for: 2000 },
    );
    expect(bottlenecks(tree)).toEqual(['query: 4 1 4']);
  });

  it('are found in a chain of 100,000 calls of one operation', () => {
    const count = 100_000;
    const chain = Array.from({ length: count }, (_, i) =>
      span({
        id: `n${i}`,
        operation: 'again',
        ...(i > 0 && { parent: `n${i - 1}` }),
        at: i,
        for: 2 * (count - i),
      }),
    );
    const tree = buildTree(chain);
    expect(findBottlenecks(tree, criticalPath(tree))[0]?.critical_ms).toBe(200);
  });

  it('are empty for a trace of zero duration', () => {
    expect(bottlenecks(treeOf({ id: 'root', at: 5, for: 0 }))).toEqual([]);
  });
});

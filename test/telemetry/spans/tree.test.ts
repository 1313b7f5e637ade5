import { describe, expect, it } from 'vitest';
import { buildTree, selfUs } from '#telemetry/spans/tree';
import { answerOf, span, treeOf } from '../../analysis/traces/fixtures.ts';

describe('the tree of a trace', () => {
  it('puts parents before their children, children by their start, without a warning', () => {
    const tree = treeOf(
      { id: 'b', parent: 'a', at: 50, for: 10 },
      { id: 'a', at: 0, for: 100 },
      { id: 'c', parent: 'a', at: 10, for: 10 },
      { id: 'd', parent: 'b', at: 51, for: 2 },
    );
    expect(tree.nodes.map(({ span }) => span.spanId)).toEqual(['a', 'c', 'b', 'd']);
    expect(tree.nodes.map(({ depth }) => depth)).toEqual([0, 1, 1, 2]);
    expect(tree.warnings).toEqual([]);
  });

  it('finds a parent whose id is written in another way', () => {
    const tree = treeOf({ id: '00AB', at: 0, for: 9 }, { id: 'c', parent: '0xab', at: 1, for: 2 });
    expect(tree.roots).toHaveLength(1);
  });

  it('treats orphans as roots after the real root, with a warning', () => {
    const tree = treeOf({ id: 'b', parent: 'gone', at: 0, for: 5 }, { id: 'a', at: 10, for: 9 });
    expect(tree.roots.map(({ span }) => span.spanId)).toEqual(['a', 'b']);
    expect(tree.roots.map(({ isOrphan }) => isOrphan)).toEqual([false, true]);
    expect(tree.warnings.join()).toContain('not in the trace');
  });

  it('breaks a cycle of parents at the earliest span', () => {
    const tree = treeOf(
      { id: 'x', parent: 'z', at: 30, for: 5 },
      { id: 'y', parent: 'x', at: 10, for: 5 },
      { id: 'z', parent: 'y', at: 20, for: 5 },
    );
    expect(tree.roots.map(({ span }) => span.spanId)).toEqual(['y']);
    expect(tree.nodes).toHaveLength(3);
    expect(tree.warnings.join()).toContain('reference cycle');
  });

  it('treats a span that is its own parent as a root', () => {
    const tree = treeOf({ id: 'x', parent: 'x', at: 1, for: 5 });
    expect(tree.roots).toEqual(tree.nodes);
    expect(tree.warnings).toHaveLength(1);
  });

  it('counts exact copies once and keeps different spans of one id', () => {
    const copies = treeOf({ id: 'a', at: 0, for: 5 }, { id: 'a', at: 0, for: 5 });
    expect(copies.nodes).toHaveLength(1);
    const clash = treeOf({ id: 'a', at: 0, for: 5 }, { id: 'a', at: 2, for: 5 });
    expect(clash.nodes).toHaveLength(2);
    expect(clash.warnings.join()).toContain('different spans');
  });

  it("puts the server's half of a shared span under the client's, and its children under the server", () => {
    const tree = treeOf(
      { id: '2', kind: 'server', service: 'stock', shared: true, at: 12, for: 6 },
      { id: '2', kind: 'client', at: 10, for: 10 },
      { id: '3', parent: '2', service: 'stock', at: 13, for: 2 },
    );
    expect(tree.nodes.map(({ span, depth }) => `${span.service} ${depth}`)).toEqual([
      'shop 0',
      'stock 1',
      'stock 2',
    ]);
  });

  it('starts untimed spans with their parent and clamps negative durations', () => {
    const tree = treeOf(
      { id: 'a', at: 40, for: 9 },
      { id: 'b', parent: 'a' },
      { id: 'c', parent: 'b', at: 44, for: -3 },
    );
    expect(tree.nodes.map(({ startUs }) => startUs)).toEqual([40, 40, 44]);
    expect(tree.nodes.map(({ endUs }) => endUs)).toEqual([49, 40, 44]);
    expect(tree.warnings).toHaveLength(2);
  });

  it('does not modify its input', () => {
    const spans = [span({ id: 'a', parent: 'b' }), span({ id: 'b', parent: 'a', at: 3, for: -1 })];
    const before = structuredClone(spans);
    buildTree(spans);
    expect(spans).toEqual(before);
  });

  it('handles a chain of 100,000 spans', () => {
    const count = 100_000;
    const chain = Array.from({ length: count }, (_, i) =>
      span({ id: `n${i}`, ...(i > 0 && { parent: `n${i - 1}` }), at: i, for: 2 * (count - i) }),
    );
    expect(buildTree(chain).nodes.at(-1)?.depth).toBe(count - 1);
  });

  it('handles a chain of 100,000 spans without timestamps', () => {
    const chain = Array.from({ length: 100_000 }, (_, i) =>
      span({ id: `c${i}`, ...(i > 0 && { parent: `c${i - 1}` }), ...(i === 0 && { at: 70, for: 9 }) }),
    );
    const tree = buildTree(chain.reverse());
    expect(tree.nodes.every(({ startUs }) => startUs === 70)).toBe(true);
  });

  it('is empty for no spans', () => {
    expect(buildTree([]).nodes).toHaveLength(0);
  });
});

describe('self time', () => {
  it('is what no child covers, overlapping children counted once', () => {
    const tree = treeOf(
      { id: 'a', at: 0, for: 100 },
      { id: 'b', parent: 'a', at: 10, for: 30 },
      { id: 'c', parent: 'a', at: 20, for: 30 },
      { id: 'd', parent: 'a', at: 90, for: 50 },
    );
    expect(tree.nodes.map(selfUs)).toEqual([50, 30, 30, 50]);
  });
});

const timestamp = 1_700_000_000_000_000;
const part = (service: string | undefined, members: object): object => ({
  traceId: 'ab',
  id: '1',
  ...(service !== undefined && { localEndpoint: { serviceName: service } }),
  ...members,
});
const base = (service: string, members: object = {}): object =>
  part(service, { name: 'get', kind: 'CLIENT', timestamp, duration: 9000, ...members });
const LATE_ERROR = { tags: { error: 'refused' } };
const SHARED = { kind: 'SERVER', shared: true, timestamp: timestamp + 1000, duration: 5000 };

async function spanRows(spans: object[]): Promise<string[] | undefined> {
  const { trace } = await answerOf({ 'a.json': spans }, { trace_id: 'ab' });
  return trace?.spans.map((row) => `${row.service} ${row.kind} ${row.duration_ms} ${row.status}`);
}

describe('Zipkin records with one id', () => {
  it.each([
    ['a late tag', [base('web'), part('web', LATE_ERROR)], ['web client 9 error']],
    ['a late tag without an endpoint', [base('web'), part(undefined, LATE_ERROR)], ['web client 9 error']],
    [
      'a flushed start and a duration',
      [part('web', { name: 'get', kind: 'CLIENT', timestamp }), part('web', { duration: 9000 })],
      ['web client 9 ok'],
    ],
    ['a copy with an error', [base('web'), base('web', LATE_ERROR)], ['web client 9 error']],
    [
      "a late tag for the server's side",
      [base('web'), base('db', SHARED), part('db', LATE_ERROR)],
      ['web client 9 ok', 'db server 5 error'],
    ],
    [
      'a late tag for a service that called itself',
      [base('web'), base('web', SHARED), part('web', { ...LATE_ERROR, shared: true })],
      ['web client 9 ok', 'web server 5 error'],
    ],
  ])('are merged in either order: %s', async (_name, spans, rows) => {
    expect(await spanRows(spans)).toEqual(rows);
    expect(await spanRows([...spans].reverse())).toEqual(rows);
  });

  it.each([
    ['another service', part('db', LATE_ERROR)],
    ['another start', part('web', { timestamp: timestamp + 5 })],
    ['the other side of the call', part('web', { shared: true })],
  ])('stay apart with %s', async (_name, other) => {
    expect(await spanRows([base('web'), other])).toHaveLength(2);
  });

  it('count as one span, also across files', async () => {
    const answer = await answerOf({ 'a.json': [base('web')], 'b.json': [part('web', LATE_ERROR)] });
    expect(answer.summary).toMatchObject({ spans: 1, formats: [{ format: 'zipkin', spans: 1 }] });
    expect(answer.traces).toMatchObject([{ spans: 1, errors: 1 }]);
    expect(answer.warnings).toBeUndefined();
  });
});

import { describe, expect, it } from 'vitest';
import { anomalyScore, findAnomalies } from '#analysis/traces/anomalies';
import type { TraceAnomaly } from '#analysis/traces/answer-schema';
import { criticalPath } from '#analysis/traces/critical-path';
import { UsualWork } from '#analysis/traces/usual-work';
import { type ShortSpan, treeOf } from './fixtures.ts';

const MS = 1000;

/** The anomalies of a trace, given the `usual` traces as a baseline. */
function found(spans: ShortSpan[], usual: ShortSpan[][] = []): string[] {
  const work = new UsualWork();
  for (const trace of usual) work.add(treeOf(...trace));
  const tree = treeOf(...spans);
  return findAnomalies(tree, work, criticalPath(tree)).map(
    ({ type, span_ids }) => `${type} ${span_ids.join(',')}`,
  );
}

const root: ShortSpan = { id: 'a', at: 0, for: 1000 * MS };
const times = (count: number, spanOf: (i: number) => ShortSpan): ShortSpan[] =>
  Array.from({ length: count }, (_, i) => spanOf(i));

describe('anomalies of a trace', () => {
  it('name the deepest error and not the spans that propagate it', () => {
    expect(
      found([
        { ...root, error: true, for: 30 * MS },
        { id: 'b', parent: 'a', error: true, at: 0, for: 10 * MS },
        { id: 'c', parent: 'b', error: true, service: 'db', at: 0, for: 5 * MS },
        { id: 'd', parent: 'a', at: 20 * MS, for: 5 * MS },
      ]),
    ).toEqual(['error-origin c']);
  });

  it('name a span that went on long after its child had failed', () => {
    expect(
      found([
        { ...root, error: true },
        { id: 'b', parent: 'a', error: true, service: 'db', at: 0, for: MS },
      ]),
    ).toEqual(['error-origin a', 'error-origin b']);
  });

  it('group equal errors', () => {
    const failed = times(3, (i) => ({
      id: `f${i}`,
      parent: 'a',
      operation: 'get',
      error: true,
      message: 'no',
      at: i,
      for: 10 * MS,
    }));
    expect(found([root, ...failed])).toEqual(['error-origin f0,f1,f2']);
  });

  it('report a span that is slow relative to its baseline only', () => {
    const trace = (us: number): ShortSpan[] => [
      { id: 'a', operation: 'get', at: 0, for: us + 10 * MS },
      { id: 'b', parent: 'a', operation: 'load', service: 'db', at: 5 * MS, for: us },
    ];
    const usual = times(20, (i) => ({ id: 'a', operation: 'get', at: 0, for: (20 + (i % 3)) * MS })).map(
      (one) => [one, ...trace(10 * MS).slice(1)],
    );
    expect(found(trace(900 * MS), usual)).toEqual(['slow b']);
    expect(found(trace(10 * MS), usual)).toEqual([]);
  });

  it('report a callee that continued after its caller gave up', () => {
    expect(
      found([
        { ...root, for: 100 * MS, kind: 'client', error: true },
        { id: 'b', parent: 'a', kind: 'server', service: 'db', at: 1 * MS, for: 900 * MS },
      ]).sort(),
    ).toEqual(['cut-short a,b', 'error-origin a']);
  });

  it('report retries, N+1 calls and fan-outs', () => {
    const tries = times(3, (i) => ({
      id: `t${i}`,
      parent: 'a',
      operation: 'pay',
      error: i < 2,
      at: i * 10 * MS,
      for: 9 * MS,
    }));
    expect(found([root, ...tries])).toContain('retry t0,t1,t2');
    const items = times(6, (i) => ({
      id: `q${i}`,
      parent: 'a',
      operation: 'select',
      at: i * 10 * MS,
      for: 9 * MS,
    }));
    expect(found([root, ...items])).toEqual(['n-plus-1 q0,q1,q2,q3,q4']);
    const wide = times(12, (i) => ({
      id: `w${i}`,
      parent: 'a',
      operation: 'shard',
      at: 0,
      for: (9 + i) * MS,
    }));
    expect(found([root, ...wide])).toEqual(['fan-out w0,w1,w2,w3,w4']);
  });

  it('count only the attempts of a retry among the calls of its operation', () => {
    const calls = times(8, (i) => ({
      id: `q${i}`,
      parent: 'a',
      operation: 'select',
      error: i === 3,
      at: i * 10 * MS,
      for: 9 * MS,
    }));
    expect(found([root, ...calls])).toEqual(['error-origin q3', 'retry q3,q4', 'n-plus-1 q0,q1,q2,q3,q4']);
  });

  it('give no order to calls whose starts are too coarse, unless their parent has no room for a row', () => {
    const calls = times(12, (i) => ({
      id: `q${i}`,
      parent: 'a',
      operation: 'get',
      at: 7000 * MS,
      for: 9500,
    }));
    const trace = (ms: number): ShortSpan[] => [{ id: 'a', at: 7000 * MS, for: ms * MS }, ...calls];
    expect(found(trace(130))).toEqual([]);
    expect(treeOf(...trace(130)).warnings).toEqual([expect.stringContaining('whole seconds')]);
    expect(found(trace(12))).toEqual(['fan-out q0,q1,q2,q3,q4']);
  });

  it('count for each error only the spans that passed it on', () => {
    const tree = treeOf(
      { ...root, error: true, for: 2 * MS },
      { id: 'b', parent: 'a', error: true, at: 0, for: MS },
      { id: 'c', parent: 'a', error: true, at: 0, for: MS },
      { id: 'd', parent: 'c', error: true, at: 0, for: MS },
    );
    expect(findAnomalies(tree, new UsualWork(), []).map(({ evidence }) => evidence)).toEqual([
      expect.stringContaining('by 1 ancestor span)'),
      expect.stringContaining('by 2 ancestor spans)'),
    ]);
  });

  it('ignore a few repeated calls', () => {
    expect(
      found([
        root,
        ...times(4, (i) => ({ id: `q${i}`, parent: 'a', operation: 'select', at: i * 10 * MS, for: 9 * MS })),
      ]),
    ).toEqual([]);
  });

  it('report orphans, and calls to a traced service that recorded no span', () => {
    expect(found([root, { id: 'o', parent: 'gone', at: 0, for: 5 }])).toEqual(['missing-span o']);
    const call: ShortSpan[] = [root, { id: 'c', parent: 'a', kind: 'client', peer: 'bank', at: 0, for: 9 }];
    expect(found(call)).toEqual([]);
    expect(found(call, [[{ id: 'x', service: 'bank', at: 0, for: 1 }]])).toEqual(['missing-span c']);
  });

  it('report asynchronous work, and a callee that starts before its caller', () => {
    const late: ShortSpan = {
      id: 'm',
      parent: 'a',
      kind: 'consumer',
      service: 'mail',
      at: 1500 * MS,
      for: 10 * MS,
    };
    expect(found([root, late])).toEqual(['late-async m']);
    expect(found([root, { id: 'e', parent: 'a', service: 'db', at: -50 * MS, for: 10 * MS }])).toEqual([
      'clock-skew e',
    ]);
  });
});

describe('the score of a trace', () => {
  it('grows with anomalies and with time, and is 0 for an ordinary trace', () => {
    const high: TraceAnomaly = {
      type: 'slow',
      severity: 'high',
      span_ids: [],
      service: '',
      summary: '',
      evidence: '',
    };
    expect(anomalyScore([], 1)).toBe(0);
    expect(anomalyScore([], 8)).toBe(0.5);
    expect(anomalyScore([high], 1)).toBe(0.5);
    expect(anomalyScore([high, high], 8)).toBeGreaterThan(anomalyScore([high], 8));
  });
});

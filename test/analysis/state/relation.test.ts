import { describe, expect, it } from 'vitest';
import { compare, outline } from './compare-files.ts';

describe('versions', () => {
  it.each([
    ['a vector clock', { vectorClock: { a: 1, b: 2 } }, { vectorClock: { b: 2, a: 2 } }],
    ['a clock that lacks a component', { vclock: { a: 1 } }, { vclock: { a: 1, b: 1 } }],
    ['an empty clock', { clock: {} }, { clock: { a: 1 } }],
    ['a clock as an array', { vc: [1, 2] }, { vc: [1, 2, 1] }],
    [
      'a clock as pairs',
      {
        vv: [
          ['b', 1],
          ['a', 1],
        ],
      },
      {
        vv: [
          ['a', 1],
          ['b', 2],
        ],
      },
    ],
    ['a clock as rows', { clock: [{ id: 'a', counter: 1 }] }, { clock: [{ id: 'a', counter: 2 }] }],
    ['a clock as text', { version_vector: 'a:9, b:1' }, { version_vector: '{b=1;a=10}' }],
    ['a clock as JSON text', { clock: '{"a":1}' }, { clock: { a: 2 } }],
    ['a GTID set', { gtid_executed: '3e11-fa47:1-9' }, { gtid_executed: '3e11-fa47:1-12' }],
    ['a version', { version: 9 }, { version: 10 }],
    ['a version as text', { resourceVersion: '9' }, { resourceVersion: '10' }],
    ['a revision in a header', { header: { revision: 1 } }, { header: { revision: 2 } }],
    ['a term and an index', { term: 1, index: 5 }, { term: 2, index: 7 }],
    ['a log position as an object', { version: { term: 2, index: 5 } }, { version: { term: 2, index: 6 } }],
    ['an epoch and an offset that restarts', { epoch: 1, offset: 90 }, { epoch: 2, offset: 3 }],
    ['a sequence number', { seq: 1 }, { seq: 2 }],
    ['an LSN', { lsn: '0/FF000000' }, { lsn: '1/0A' }],
    ['a zxid', { zxid: '0x9' }, { zxid: '0x100000001' }],
    ['a revision with a hash', { _rev: '9-ff' }, { _rev: '10-ab' }],
    ['a hybrid logical clock', { hlc: { wall: 5, logical: 9 } }, { hlc: { wall: 6, logical: 0 } }],
    ['a clock beside a schema version', { version: 1, clock: { a: 1 } }, { version: 1, clock: { a: 2 } }],
  ])('reports lag by %s, and a broken merge where it is equal', async (_, older, newer) => {
    const lag = await compare([
      { ...older, x: 1 },
      { ...newer, x: 2 },
    ]);
    expect([lag.verdict, ...outline(lag)]).toEqual(['lagging', 'x behind a']);
    const merge = await compare([
      { ...newer, x: 1 },
      { ...newer, x: 2 },
    ]);
    expect([merge.verdict, ...outline(merge)]).toEqual(['diverged', 'x same-version']);
  });

  it.each([
    [{ clock: { a: 2, b: 1 } }, { clock: { a: 1, b: 2 } }],
    [{ clock: { a: 1 } }, { clock: { b: 1 } }],
    [
      { term: 1, index: 9 },
      { term: 2, index: 7 },
    ],
    [{ version: { counter: 2, node: 'a' } }, { version: { counter: 2, node: 'b' } }],
    [{ _rev: '2-ab' }, { _rev: '2-cd' }],
  ])('reports concurrent updates for %j and %j', async (a, b) => {
    const answer = await compare([
      { ...a, x: 1 },
      { ...b, x: 2 },
    ]);
    expect([answer.verdict, ...outline(answer)]).toEqual(['diverged', 'x concurrent']);
  });

  it.each([
    {},
    { version: '1.2.3' },
    { version: { major: 1, minor: 2 } },
    { schema_version: 3 },
    { index: 4 },
    { term: 4 },
    { clock: '2026-11-02T10:00:00Z' },
  ])('finds no version in %j', async (fields) => {
    const answer = await compare([
      { ...fields, x: 1 },
      { ...fields, x: 2 },
    ]);
    expect([answer.verdict, ...outline(answer)]).toEqual(['diverged', 'x unknown']);
  });

  it('does not order counters of different meanings, and compares them as data', async () => {
    const answer = await compare([
      { revision: null, seq: 1 },
      { revision: 1, seq: 1 },
    ]);
    expect(outline(answer)).toEqual(['revision unknown']);
  });

  it('takes a missing component for zero', async () => {
    expect((await compare([{ clock: { a: 1 } }, { clock: { a: 1, b: 0 } }])).verdict).toBe('equal');
  });

  it('orders versions beyond 2^53', async () => {
    const answer = await compare(['{"seq":9007199254740993,"x":1}', '{"seq":9007199254740992,"x":2}']);
    expect(outline(answer)).toEqual(['x behind b']);
  });

  it('reports lag, not divergence, when only the versions differ', async () => {
    const answer = await compare([
      { clock: { a: 2, b: 1 }, x: 1 },
      { clock: { a: 1, b: 2 }, x: 1 },
    ]);
    expect([answer.verdict, ...outline(answer)]).toEqual(['lagging', 'clock behind a b']);
    expect(answer.summary).toMatch(/^The data is the same/);
  });

  it('does not take a commit index ahead of the applied index for a broken merge', async () => {
    const answer = await compare([
      { applied_index: 5, commit_index: 5 },
      { applied_index: 5, commit_index: 6 },
    ]);
    expect(outline(answer)).toEqual(['commit_index behind a']);
  });
});

describe('relations', () => {
  it('judges by the nearest version and lists the most telling difference first', async () => {
    const answer = await compare([
      {
        revision: 7,
        n: 1,
        kv: { p: { v: 1, clock: { a: 1 } }, q: { v: 1, version: 3 }, r: { v: 2, version: 2 } },
      },
      {
        revision: 8,
        n: 2,
        kv: { p: { v: 2, clock: { b: 1 } }, q: { v: 2, version: 3 }, r: { v: 1, version: 1 } },
      },
    ]);
    expect(outline(answer)).toEqual([
      'kv.q.v same-version',
      'kv.p.v concurrent',
      'n behind a',
      'kv.r.v behind b',
    ]);
    expect(answer.totals).toEqual({ 'same-version': 1, concurrent: 1, behind: 2 });
  });

  it('finds a broken merge between two nodes while a third lags', async () => {
    const answer = await compare([
      { rev: 2, x: 'p' },
      { rev: 2, x: 'q' },
      { rev: 1, x: 'p' },
    ]);
    expect(outline(answer)).toEqual(['x same-version c']);
    expect(answer.groups).toEqual([['a'], ['b'], ['c']]);
  });

  it('finds a broken merge inside a section that a third node lacks', async () => {
    const kv = (v) => ({ p: { v, version: 1 } });
    const answer = await compare([{ rev: 2, kv: kv(1) }, { rev: 3, kv: kv(2) }, { rev: 1 }]);
    expect(outline(answer)).toEqual(['kv.p.v same-version', 'kv behind c']);
  });

  it('names the minority, and puts the largest group first', async () => {
    const answer = await compare([
      { rev: 2, x: 0 },
      { rev: 2, x: 1 },
      { rev: 2, x: 1 },
    ]);
    expect(answer.groups).toEqual([['b', 'c'], ['a']]);
    expect(answer.summary).toMatch(/^a differs from the other 2 nodes: 1 difference under equal versions/);
  });

  it.each([
    ['an older snapshot', { rev: 1 }, { rev: 2, k: 1 }, 'k behind a'],
    ['a newer snapshot, which deleted it', { rev: 2 }, { rev: 1, k: 1 }, 'k behind b'],
    ['an equal snapshot', { rev: 2 }, { rev: 2, k: { v: 1, version: 1 } }, 'k same-version'],
    ['a snapshot without a version', {}, { k: 1 }, 'k unknown'],
    ['a node, if the entry has a version', {}, { k: { v: 1, version: 1 } }, 'k behind a'],
    [
      'a concurrent snapshot that has not seen it',
      { vc: { a: 1 } },
      { vc: { b: 1 }, k: { vc: { b: 1 } } },
      'k behind a',
    ],
    [
      'a concurrent snapshot that has seen it',
      { vc: { a: 1, b: 1 } },
      { vc: { b: 2 }, k: { vc: { b: 1 } } },
      'k concurrent',
    ],
    ['an equal snapshot, if it is a tombstone', { rev: 2 }, { rev: 2, k: { deleted: true } }, 'k behind'],
    [
      'an equal snapshot, if it is not deleted',
      { rev: 2 },
      { rev: 2, k: { deleted: false } },
      'k same-version',
    ],
  ])('judges an entry that is missing from %s', async (_, a, b, expected) => {
    const answer = await compare([a, b]);
    expect(outline(answer)[0]).toBe(expected);
    expect(answer.differences[0].values[0]).toMatchObject({ nodes: ['a'], missing: true });
  });

  it('does not order entries by wall-clock time', async () => {
    const answer = await compare([{ k: { v: 1, ts: 1798906490 } }, { k: { v: 2, ts: 1798906495 } }]);
    expect(outline(answer)).toEqual(['k unknown']);
  });

  it('reports conflicting entries of a log even if one node is behind', async () => {
    const answer = await compare([
      {
        term: 2,
        commit_index: 2,
        log: [
          { index: 1, term: 1, cmd: 'x' },
          { index: 2, term: 1, cmd: 'y' },
        ],
      },
      {
        term: 2,
        commit_index: 3,
        log: [
          { index: 1, term: 1, cmd: 'x' },
          { index: 2, term: 2, cmd: 'z' },
          { index: 3, term: 2, cmd: 'w' },
        ],
      },
    ]);
    expect(outline(answer)).toEqual(['log[index=2].cmd concurrent', 'log[index=3] behind a']);
  });
});

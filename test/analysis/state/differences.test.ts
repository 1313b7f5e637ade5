import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { OrderedMembers } from '#analysis/state/members';
import { share } from '#analysis/state/share';
import { canonicalText, LargeMapping } from '#analysis/state/value';
import { compare, compareFiles, outline } from './compare-files.ts';

const paths = ({ differences = [] }) => differences.map(({ path }) => path);
const many = (count, make) => Array.from({ length: count }, (_, i) => make(i));

describe('values', () => {
  it.each([
    ['{"a":1,"b":2}', '{"b":2,"a":1}'],
    ['{"a":1}', '{"a":1.0}'],
    ['{"a":0}', '{"a":-0}'],
    ['{"a":1e21}', '{"a":1000000000000000000000}'],
    ['{"a":"\\u00e9"}', '{"a":"é"}'],
    ['{"a":"x 12345678901234567890 \\" y"}', '{ "a": "x 12345678901234567890 \\u0022 y" }'],
    ['[{"id":1,"v":1},{"id":2,"v":2}]', '[{"id":2,"v":2},{"id":1,"v":1}]'],
  ])('finds no difference between %s and %s', async (a, b) => {
    expect(await compare([a, b])).toMatchObject({ verdict: 'equal', groups: [['a', 'b']] });
  });

  it.each([
    ['{"k":null}', '{}', 'k', [{ value: 'null', as_json: true }, { missing: true }]],
    [
      '{"k":""}',
      '{"k":[]}',
      'k',
      [
        { value: '""', as_json: true },
        { value: '[]', as_json: true },
      ],
    ],
    ['{"k":1}', '{"k":"1"}', 'k', [{ value: 1 }, { value: '1' }]],
    ['{"k":false}', '{"k":0}', 'k', [{ value: false }, { value: 0 }]],
    [
      '{"k":9007199254740993}',
      '{"k":9007199254740992}',
      'k',
      [{ value: '9007199254740993' }, { value: '9007199254740992' }],
    ],
    ['{"a.b":1,"a":{"b":1}}', '{"a.b":2,"a":{"b":1}}', '["a.b"]', [{ value: 1 }, { value: 2 }]],
    ['{"__proto__":{"k":1}}', '{"__proto__":{"k":2}}', '__proto__.k', [{ value: 1 }, { value: 2 }]],
    ['{"constructor":1}', '{}', 'constructor', [{ value: 1 }, { missing: true }]],
    ['{"k":{"":1}}', '{"k":{"":2}}', 'k[""]', [{ value: 1 }, { value: 2 }]],
  ])('tells %s from %s', async (a, b, path, values) => {
    expect((await compare([a, b])).differences).toMatchObject([{ path, values }]);
  });

  it.each([
    [{ k: 'é' }, { k: 'e\u0301' }, /look alike/],
    [{ password: 'hunter2' }, { password: 'hunter3' }, /look alike/],
    [[{ id: 1 }], [{ ID: 1 }], /no id field in common/],
    [{ k: 'a' }, { k: 'b' }, /^$/],
  ])('explains a difference between %j and %j only if it is hard to see', async (a, b, note) => {
    expect((await compare([a, b])).differences[0].note ?? '').toMatch(note);
  });

  it('compares objects of any size', async () => {
    const object = (count) => Object.fromEntries(many(count, (i) => [`k${i}`, { n: i }]));
    const answer = await compare([object(64), object(65), { ...object(66), k3: { n: 0 } }, object(65)]);
    expect(paths(answer)).toEqual(['k3.n', 'k64', 'k65']);
    expect(answer.groups).toEqual([['b', 'd'], ['a'], ['c']]);
  });

  it('groups exactly the nodes whose snapshots are equal', async () => {
    const name = fc.constantFrom('a', 'b', 'version', 'seq', 'term', 'commit_index', 'meta', 'deleted');
    const { tree } = fc.letrec((tie) => ({
      tree: fc.dictionary(name, tie('value'), { maxKeys: 3 }),
      value: fc.oneof(
        { maxDepth: 2 },
        fc.constantFrom(1, 2, 'x', null),
        tie('tree'),
        fc.array(fc.constantFrom('x', 'y', {}), { maxLength: 2 }),
      ),
    }));
    for (const [base, ...changes] of await fc.sample(fc.array(tree, { minLength: 3, maxLength: 3 }), {
      numRuns: 60,
      seed: 1,
    })) {
      const snapshots = [base, ...changes.map((change) => ({ ...change, ...base, ...change })), base];
      const texts = snapshots.map(canonicalText);
      const answer = await compare(snapshots);
      expect(answer.groups.length, texts.join('\n')).toBe(new Set(texts).size);
      expect(answer.verdict === 'equal').toBe(answer.groups.length === 1);
    }
  });

  it('makes trees identical exactly if they are equal, and changes none', async () => {
    const entries = (value) => fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c'), value), { maxLength: 3 });
    const leaf = fc.constantFrom(1, 2, null);
    const inner = fc.oneof(leaf, fc.array(leaf, { maxLength: 2 }), entries(leaf).map(Object.fromEntries));
    await fc.assert(
      fc.property(fc.array(entries(inner), { minLength: 2, maxLength: 8 }), (all) => {
        const trees = all.map((members) => new LargeMapping(new OrderedMembers(structuredClone(members))));
        const texts = trees.map(canonicalText);
        const shared = [];
        for (const tree of trees) shared.push(share(tree, shared));
        expect(shared.map(canonicalText)).toEqual(texts);
        expect(shared.map((tree) => shared.indexOf(tree))).toEqual(texts.map((text) => texts.indexOf(text)));
      }),
      { numRuns: 500, seed: 1 },
    );
  });
});

describe('lists', () => {
  it.each(['id', '_id', 'key', 'name', 'task_id', 'orderId'])('matches rows by %s', async (id) => {
    const answer = await compare([
      {
        rows: [
          { [id]: 'p', v: 1 },
          { [id]: 'q', v: 2 },
        ],
      },
      {
        rows: [
          { [id]: 'q', v: 3 },
          { [id]: 'p', v: 1 },
        ],
      },
    ]);
    expect(paths(answer)).toEqual([`rows[${id}=q].v`]);
    expect(answer.inferred_keys).toEqual([id]);
  });

  it('matches rows by several given fields, which may be nested', async () => {
    const row = (zone, n, v) => ({ at: { zone }, n, v });
    const answer = await compare(
      [
        [row('eu', 1, 1), row('us', 1, 1)],
        [row('us', 1, 2), row('eu', 1, 1)],
      ],
      { key: 'at.zone, n' },
    );
    expect(paths(answer)).toEqual(['[at.zone,n=us,1].v']);
    expect(answer.warnings).toBeUndefined();
  });

  it('compares rows without an id by position, and suggests a key', async () => {
    const answer = await compare(
      [
        [{ p: 1 }, { p: 2 }],
        [{ p: 1 }, { p: 3 }],
      ],
      { key: 'nope' },
    );
    expect(paths(answer)).toEqual(['[1].p']);
    expect(answer.warnings).toEqual([
      expect.stringMatching(/no list has .* nope/),
      expect.stringMatching(/by position/),
    ]);
  });

  it('lists the rows that an empty list lacks', async () => {
    expect(paths(await compare([{ l: [] }, { l: [{ id: 1 }, { id: 2 }] }]))).toEqual(['l[id=1]', 'l[id=2]']);
  });

  it('reports a row that one node has twice', async () => {
    const answer = await compare([
      [{ id: 1 }, { id: 2 }],
      [{ id: 2 }, { id: 1 }, { id: 2 }],
    ]);
    expect(paths(answer)).toEqual(['[id=2#2]']);
    expect(answer.warnings).toEqual([expect.stringMatching(/^b.json: several rows have id=2/)]);
  });

  it.each([
    [['x', 'y'], ['y', 'x'], 'l', /another order/],
    [many(20, String), many(23, String), 'l[20:23]', /prefixes/],
    [many(20, String), many(20, String).toSpliced(5, 1), 'l[5:6]', /^$/],
    [many(20, String), many(20, String).with(7, 'x'), 'l[7]', /^$/],
  ])('reports one difference for lists without ids (%#)', async (a, b, path, note) => {
    const answer = await compare([{ l: a }, { l: b }]);
    expect(paths(answer)).toEqual([path]);
    expect(answer.differences[0].note ?? '').toMatch(note);
  });
});

describe('fields that are not data', () => {
  it('ignores the name of the node and the time of the snapshot', async () => {
    const answer = await compare([
      { nodeId: 'n1', timestamp: '2026-11-02T10:00:00Z', meta: { host: 'h1', taken_at: 1 }, x: 1 },
      { nodeId: 'n2', timestamp: '2026-11-02T10:00:01Z', meta: { host: 'h2', taken_at: 2 }, x: 1 },
    ]);
    expect(answer).toMatchObject({ verdict: 'equal', nodes: ['n1', 'n2'], files: ['a.json', 'b.json'] });
    expect(answer.ignored.toSorted()).toEqual(['meta.host', 'meta.taken_at', 'nodeId', 'timestamp']);
  });

  it.each([
    [{ leader: 'a' }, { leader: 'b' }, 'leader'],
    [{ owner: 'a' }, { owner: 'b' }, 'owner'],
    [{ task: { node: 'a' } }, { task: { node: 'b' } }, 'task.node'],
    [{ id: 'job-7', node: 'worker-1' }, { id: 'job-7', node: 'worker-2' }, 'node'],
    [{ job_id: 7, node_id: 'w1', tags: [] }, { job_id: 7, node_id: 'w2', tags: [] }, 'node_id'],
    [{ id: 'job-7', status: { node: 'w1' } }, { id: 'job-7', status: { node: 'w2' } }, 'status.node'],
    [{ id: 'job-7', node: 'worker-1' }, { id: 'job-7' }, 'node'],
    [{ node: 'worker-1', state: 'running' }, { node: 'worker-2', state: 'running' }, 'node'],
    [{ name: 'Alice' }, { name: 'Bob' }, 'name'],
    [{ time: 5 }, { time: 6 }, 'time'],
    [{ replicas: 2 }, { replicas: 3 }, 'replicas'],
    [{ lease: { timestamp: 1798906490 } }, { lease: { timestamp: 1798906491 } }, 'lease.timestamp'],
  ])('compares %j as data', async (a, b, path) => {
    const answer = await compare([a, b]);
    expect(paths(answer)).toEqual([path]);
    expect(answer.ignored).toBeUndefined();
  });

  it.each([
    [{ id: 'doc', node: 'a' }, { id: 'doc', node: 'b' }, 'node'],
    [{ id: 'doc', my_node: 'n1' }, { id: 'doc', my_node: 'n2' }, 'my_node'],
    [{ node: 'n1', jobs: { x: 1 } }, { node: 'n2', jobs: { x: 1 } }, 'node'],
  ])('ignores the own node in %j', async (a, b, path) => {
    expect(await compare([a, b])).toMatchObject({ verdict: 'equal', ignored: [path] });
  });

  it('compares a column of nodes that the paths do not name', async () => {
    const answer = await compareFiles({ 'a.csv': 'id,node\n1,w1\n2,w1\n', 'b.csv': 'id,node\n1,w2\n2,w2\n' });
    expect(paths(answer)).toEqual(['[id=1].node', '[id=2].node']);
  });

  it('ignores an id that is in the name of the file', async () => {
    const answer = await compareFiles({ 'n1.json': { id: 1 }, 'n2.json': { id: 2 } });
    expect(answer).toMatchObject({ verdict: 'equal', nodes: ['n1', 'n2'], ignored: ['id'] });
  });

  it('ignores a column that names the node, unless any file shows that it is data', async () => {
    const files = { 'n1.csv': 'id,node\n1,n1\n2,n1\n', 'n2.csv': 'id,node\n1,n2\n2,n2\n' };
    expect(await compareFiles(files)).toMatchObject({
      verdict: 'equal',
      nodes: ['n1', 'n2'],
      ignored: ['[*].node'],
    });
    for (const third of ['id,node\n1,n1\n2,n2\n', files['n1.csv']]) {
      const answer = await compareFiles({ ...files, 'n3.csv': third });
      expect(paths(answer)).toEqual(['[id=1].node', '[id=2].node']);
      expect(answer.differences[0].values).toMatchObject([
        { nodes: ['n1', 'n3'], value: 'n1' },
        { value: 'n2' },
      ]);
    }
  });

  it.each([
    [
      ['n10.json', 'n2.json'],
      ['n2', 'n10'],
    ],
    [
      ['n1/state.json', 'n2/state.json'],
      ['n1', 'n2'],
    ],
    [
      ['n1/data/state.json', 'n2/data/state.json'],
      ['n1', 'n2'],
    ],
    [
      ['n.json', 'n.yaml'],
      ['n.json', 'n.yaml'],
    ],
  ])('names the nodes of %j by their paths when a field does not tell them apart', async (files, nodes) => {
    const answer = await compareFiles(Object.fromEntries(files.map((file) => [file, { node: 'same' }])));
    expect(answer.nodes).toEqual(nodes);
  });
});

describe('ignore', () => {
  const snapshot = (n) => ({ users: [{ id: 7, seen: n }], cache: { 'db.example': { hits: n } } });
  const [seen, hits] = ['users[id=7].seen', 'cache["db.example"].hits'];

  it.each([
    ...[seen, 'seen', '*.seen', '**.seen', 'users[*].seen', 'users.*.seen', 'users[7]', '$.users', 'us*'].map(
      (pattern) => [pattern, hits],
    ),
    ...[hits, 'cache.**', 'cache.*', 'cache.db.example.hits', 'cache.db.*.hits'].map((pattern) => [
      pattern,
      seen,
    ]),
  ])('skips %s', async (pattern, left) => {
    const answer = await compare([snapshot(1), snapshot(2)], { ignore: [pattern] });
    expect(paths(answer)).toEqual([left]);
    expect(answer.ignored).toEqual([pattern]);
  });

  it.each(['see', '$.seen', 'users.seen', 'users[id=8]', 'users[name=7]'])(
    'warns that %s matches nothing',
    async (pattern) => {
      const answer = await compare([snapshot(1), snapshot(2)], { ignore: [pattern] });
      expect(outline(answer)).toHaveLength(2);
      expect(answer.warnings).toEqual([expect.stringContaining(`${pattern} matches nothing`)]);
    },
  );

  it('rejects a malformed pattern', async () => {
    await expect(compare([{}, {}], { ignore: ['a[b'] })).rejects.toThrow(/malformed path: a\[b/);
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compare, compareFiles, outline } from './compare-files.ts';

const pair = (extension, a, b, args = {}) =>
  compareFiles({ [`a.${extension}`]: a, [`b.${extension}`]: b }, args);
const SAME = 'Both snapshots hold the same state.';

describe('values that are almost equal', () => {
  it.each([
    ['csv', '3,18\n', '3,22\n', '[0].column_2'],
    ['csv', '18\n', '22\n', '[0].column_1'],
    ['csv', 'ann,admin\n', 'ann,guest\n', '[0].column_2'],
    ['csv', '1,\n2,x\n', '1,""\n2,x\n', '[column_1=1].column_2'],
    ['csv', 'ann,x\nbob,y\n', 'bob,y\nann,z\n', '[column_1=ann].column_2'],
    ['csv', 'id,v\n', 'id,v\n1,x\n', '[id=1]'],
    ['csv', 'id,v\n1,1.000000000000000001\n', 'id,v\n1,1.000000000000000002\n', '[id=1].v'],
    ['csv', 'id,v\n1,x \n', 'id,v\n1,x\n', '[id=1].v'],
    ['csv', 'id,v\n1,"x\r\ny"\n', 'id,v\n1,"x\ny"\n', '[id=1].v'],
    ['tsv', 'id\tv\n1\tNULL\n', 'id\tv\n1\t\n', '[id=1].v'],
    ['json', '{"v":123456789.123456789}', '{"v":123456789.123456788}', 'v'],
    ['yaml', 'tag: 1.10\n', 'tag: 1.1\n', 'tag'],
    ['yaml', 'zip: &z 01234\n', 'zip: 1234\n', 'zip'],
    ['env', 'TAG=1.10\n', 'TAG=1.1\n', 'TAG'],
  ])('tells them apart in %s: %j, %j', async (extension, a, b, path) => {
    expect(outline(await pair(extension, a, b))).toEqual([`${path} unknown`]);
  });

  it.each([
    ['csv', 'id,v\n1,1.10\n2,\n', '\ufeffid,v\r\n2,\r\n1,1.10\r\n\r\n'],
    ['csv', '3,18\n', '3,18'],
    ['json', '{"a":1.000000000000000001,"b":2}', '{\n "b": 2,\n "a": 1.000000000000000001\n}'],
  ])('has no reservation if %s differs only in layout (%#)', async (extension, a, b) => {
    expect((await pair(extension, a, b)).summary).toBe(SAME);
  });
});

describe('a difference that a rule hides', () => {
  it.each([
    ['json', '{\n"v":1.10}', '{"v":1.1}', 'a.json (line 2) and b.json (line 1) differ'],
    ['json', '{"node":"a","v":1,"v":3}', '{"node":"b","v":2,"v":3}', '(line 1)'],
    ['ini', 'peer=x\npeer=z\n', 'peer=y\npeer=z\n', '(line 1)'],
    ['yaml', 'v: !Ref x\n', 'v: !Sub x\n', '(line 1)'],
    ['csv', 'id,v\n,\n1,x\n', 'id,v\n1,x\n', 'a.csv and b.csv differ'],
  ])('is reported for %s (%#)', async (extension, a, b, where) => {
    expect(await pair(extension, a, b)).toMatchObject({
      verdict: 'equal',
      summary: expect.stringContaining('how the files are written'),
      warnings: [expect.stringContaining(where)],
    });
  });

  it.each([
    [{ 'a.json': { node: 'x' }, 'b.json': { node: 'y' } }, /Not counted: node, which differs[^;]*$/],
    [{ 'a.json': { tag: 1.1 }, 'b.yaml': 'tag: 1.10' }, /spelling of numbers \(as in tag\)/],
    [{ 'a.json': [{ id: 1, v: '' }], 'b.csv': 'id,v\n1,\n' }, /null against "" or no field \(as in v\)/],
    [{ 'a.txt': 'x\n1\ny\n2\n', 'b.txt': 'y\n2\nx\n1\n' }, /order of the name\/value pairs/],
  ])('is named in the summary (%#)', async (files, summary) => {
    expect(await compareFiles(files)).toMatchObject({
      verdict: 'equal',
      summary: expect.stringMatching(summary),
    });
  });

  it('includes what the caller ignored', async () => {
    expect((await compare([{ v: 1 }, { v: 2 }], { ignore: ['v'] })).summary).toContain(
      'the paths in "ignore"',
    );
  });
});

describe('a changed value', () => {
  const ALIKE = [
    ['1.1', '1.10', '1.100000000000000001', '01.1', '+1.1', '-1.1'],
    ['1', '1.0', '01', '1e+0', '0x1', 'v1', '1 ', ' 1', '+1'],
    ['0', '-0', '0.0', '1e-400', '2e-400'],
    ['9007199254740992', '9007199254740993', '9007199254740992.5'],
    [null, '', ' ', 'null', 'NULL', '\\N', '#', '---'],
    ['true', 'TRUE', 'True'],
    ['a', 'b', 'A', 'a ', '"a"', 'a,b', 'a;b', '1,5', '1.5'],
    ['2026-11-02T10:00:00Z', '2026-11-02T10:00:01Z'],
  ];
  const isNumeral = (value) => /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]\d+)?$/.test(value);
  const json = (value) => (isNumeral(value) ? value : JSON.stringify(value));
  const word = (value) =>
    /^[+-]?\w[\w.+-]*$/.test(value) && value !== 'null' ? value : JSON.stringify(value);
  const cell = (value) =>
    value === null ? '' : /^$|[",;]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value;
  const object = (row) => `{${row.map(([name, value]) => `"${name}":${json(value)}`)}}`;
  const line = (row, delimiter) => `${row.map(([, value]) => cell(value)).join(delimiter)}\n`;
  const table = (delimiter) => (row) =>
    `${row.map(([name]) => name).join(delimiter)}\n${line(row, delimiter)}`;

  it.each([
    ['JSON', 'json', object],
    ['JSON lines', 'jsonl', (row) => `${object(row)}\n{"id":"z"}\n`],
    ['YAML', 'yaml', (row) => row.map(([name, value]) => `${name}: ${word(value)}\n`).join('')],
    ['key=value', 'env', (row) => row.map(([name, value]) => `${name}=${word(value)}\n`).join('')],
    ['CSV', 'csv', table(',')],
    ['CSV with semicolons', 'csv', table(';')],
    ['TSV', 'tsv', table('\t')],
    ['one line of CSV', 'csv', (row) => line(row, ',')],
    ['CSV without a header', 'csv', (row) => `${line(row, ',')}${row.map(() => 'z')}\n`],
    [
      'plain lines',
      'txt',
      (row) =>
        row
          .flat()
          .map((item) => `${item ?? '(nil)'}\n`)
          .join(''),
    ],
    [
      'numbered lines',
      'txt',
      (row) =>
        row
          .flat()
          .map((item, i) => `${i + 1}) ${item === null ? '(nil)' : JSON.stringify(item)}\n`)
          .join(''),
    ],
  ])('is never silently equal in %s', async (_, extension, write) => {
    const names = fc.shuffledSubarray(['id', 'host', 'node', 'user', 'ts', 'version', 'offset', 'note'], {
      minLength: 2,
      maxLength: 3,
    });
    const change = fc
      .constantFrom(...ALIKE)
      .chain((values) => fc.shuffledSubarray(values, { minLength: 2, maxLength: 2 }));
    await fc.assert(
      fc.asyncProperty(
        names,
        fc.nat(),
        change,
        fc.constantFrom('x', '7'),
        async (fields, at, values, filler) => {
          const [a, b] = values.map((value) =>
            write(fields.map((name, i) => [name, i === at % fields.length ? value : filler])),
          );
          const { verdict, summary } = await pair(extension, a, b);
          expect(verdict !== 'equal' || summary.includes('Not counted'), `${a}\n${b}`).toBe(true);
        },
      ),
      { seed: 1, numRuns: 100 },
    );
  });
});

describe('a field that may name the node', () => {
  const clock = { 11: 1, 22: 1 };

  it.each([
    [
      { user: 'a', clientID: 11, clock },
      { user: 'b', clientID: 22, clock },
    ],
    [
      { clientID: 11, clock },
      { clientID: 33, clock },
    ],
    [{ host: 'a.internal:80' }, { host: 'b.internal:80' }],
    [
      { node: 'x', pod: 'x' },
      { node: 'y', pod: 'y' },
    ],
  ])('is no difference in %j', async (...snapshots) => {
    const { verdict, warnings } = await compare(snapshots);
    expect([verdict, warnings]).toEqual(['equal', undefined]);
  });

  it.each([
    [{ host: 'db-old' }, { host: 'db-new' }],
    [
      { hostname: 'db-old', port: 1 },
      { hostname: 'db-new', port: 1 },
    ],
    [{ user: 'app' }, { user: 'root' }],
    [
      { client_id: 'web', clock },
      { client_id: 'ios', clock },
    ],
    [{ node: 'b' }, { node: 'a' }],
    [{ node: 'x' }, { node: 'x' }, { node: 'y' }],
    [
      { leader: 11, clock },
      { leader: 22, clock },
    ],
  ])('is data in %j', async (...snapshots) => {
    expect((await compare(snapshots)).verdict).toBe('diverged');
  });
});

describe('objects with uids', () => {
  const object = (name, uid, version) => ({
    metadata: { name, uid, resourceVersion: String(version) },
    image: version,
  });

  it('lag only if the uids are equal', async () => {
    const answer = await compare([object('x', 'u', 1), object('x', 'v', 2)]);
    expect(outline(answer)).toEqual(['image unknown', 'metadata unknown']);
    expect(answer.summary).toContain('different uids');
    expect(outline(await compare([object('x', 'u', 1), object('x', 'u', 2)]))).toEqual(['image behind a']);
    expect(
      outline(
        await compare([
          { uid: 1000, version: 1 },
          { uid: 1001, version: 2 },
        ]),
      ),
    ).toEqual(['uid behind a']);
  });

  it.each([
    ['u', 'behind a'],
    ['v', 'unknown'],
  ])('are awaited only within one cluster (%s)', async (uid, relation) => {
    const answer = await compare([[object('x', 'u', 1)], [object('x', uid, 1), object('y', 'w', 2)]]);
    expect(outline(answer)).toContain(`[metadata.name=y] ${relation}`);
  });
});

describe('inferred keys', () => {
  it.each([
    ['topic,partition,offset,consumer_id\nt,0,7,c\nt,1,50,d\n', 'topic,partition'],
    ['topic,partition,offset,v\nt,0,10,7\nt,0,50,1\n', 'topic,partition,offset'],
    ['order_id,line,sku\n1,1,s7\n1,2,s9\n', 'order_id,line'],
    ['standby,lsn\nx,7\ny,50\n', 'standby'],
    ['op,seq,v\nx,1,7\ny,2,1\nz,3,1\n', 'seq'],
    ['name,shard\nx,7\ny,1\n', 'name'],
    ['region,day,n\neu,mon,7\neu,tue,1\n', 'region,day'],
    ['rows,digest\n7,x\n', undefined],
  ])('hold no value: %j', async (text, key) => {
    const answer = await pair('csv', text, text.replace('7', '8'));
    expect(answer.inferred_keys?.[0]).toBe(key);
    expect(answer.differences).toHaveLength(1);
  });
});

import { gzipSync } from 'node:zlib';
import { dump } from 'js-yaml';
import { create } from 'tar';
import { describe, expect, it } from 'vitest';
import { parseJsonDocuments } from '#analysis/state/read/json';
import { canonicalText } from '#analysis/state/value';
import { compareState } from '#index';
import { compareFiles, outline, writeFiles } from './compare-files.ts';

const ROWS = [
  { id: 'p', qty: 1.5, version: 2 },
  { id: 'q', qty: 7, version: 1 },
];
const BY_ID = { p: { qty: 1.5, version: 2 }, q: { qty: 7, version: 1 } };
const CSV = 'id,qty,version\nq,7,1\np,1.50,2\n';
const JSON_LINES = ROWS.map((row) => JSON.stringify(row)).join('\n');

describe('formats', () => {
  it.each([
    ['b.jsonl', JSON_LINES, ROWS],
    ['b.json', ROWS.map((row) => JSON.stringify(row, null, 2)).join('\n'), ROWS],
    ['b.jsonl', `{"node":"b","taken_at":1}\n${JSON_LINES}`, { node: 'a', items: ROWS }],
    ['b.yaml', dump(ROWS), ROWS],
    ['b.yaml', 'p: !item {<<: &d {version: 2}, qty: 1.5}\nq: {<<: *d, qty: 7, version: 1}', BY_ID],
    ['b.csv', CSV, ROWS],
    ['b.csv', CSV, BY_ID],
    ['b.csv', CSV, { node: 'a', items: ROWS }],
    ['b.csv', CSV, { items: BY_ID }],
    ['b.csv', 'key,value\np,1\nq,7\n', { p: 1, q: '7' }],
    ['b.csv', '\ufeffsep=;\r\nStock;;\r\n\r\nid;qty;version\r\n"p";1,5;2\r\n;;\r\nq; 7 ;1\r\n', ROWS],
    ['b.csv', 'id,qty,version\r\n"q",7,"1"\np,1.5,"2"\r\n', ROWS],
    [
      'b.json',
      '{"p": NaN, "q": [-Infinity, "a NaN b"], "r": 7}',
      { p: 'NaN', q: ['-Infinity', 'a NaN b'], r: 7 },
    ],
    ['b.tsv', CSV.replaceAll(',', '\t'), ROWS],
    ['b.txt', ' id | qty | version\n----+-----+--------\n p  | 1.5 | 2\n q  |   7 | 1\n(2 rows)\n', ROWS],
    ['b.properties', '# stock\np.qty=1.5\np.version = 2\nq.qty="7"\nq.version=1\n', BY_ID],
    ['b.properties', 'p.qty=7\n', { 'p.qty': 7 }],
    ['b.txt', '[p]\nqty=1.5\nversion=2\n[q]\nqty=7\nversion=1\n', BY_ID],
    ['b.txt', 'id=p qty=1.5 version=2\nid=q qty=7 version=1\n', ROWS],
    ['b.txt', '# Replication\r\nrole:master\r\npeers:7\r\n', { role: 'master', peers: 7 }],
    ['b', dump(BY_ID), BY_ID],
    ['b', JSON.stringify(BY_ID), BY_ID],
    ['b', CSV, ROWS],
  ])('reads %s (%#) like JSON, and notices a changed value', async (name, text, json) => {
    expect(await compareFiles({ 'a.json': json, [name]: text })).toMatchObject({ verdict: 'equal' });
    const changed = await compareFiles({ 'a.json': json, [name]: text.replace('7', '8') });
    expect(changed.differences).toMatchObject([{ values: [{ value: 7 }, { value: 8 }] }]);
  });

  it('does not compare a file that is not UTF-8, in which different bytes would look alike', async () => {
    const csv = (value: string): Buffer => Buffer.from(`id,v\n1,caf${value}\n`, 'latin1');
    const baseFolder = writeFiles({ 'a.csv': csv('e'), 'b.csv': csv('é'), 'c.csv': csv('e') });
    const { warnings } = await compareState({ paths: ['.'] }, { baseFolder });
    expect(warnings?.join()).toMatch(/b\.csv.*not valid UTF-8/);
  });

  it('reads UTF-16, compressed files and archives, and keeps identical files apart', async () => {
    const text = `id,v\n${Array.from({ length: 100 }, (_, i) => `${i},é${i}\n`).join('')}`;
    const folder = writeFiles({
      'a.csv': text,
      'b.csv': text,
      'c.csv': Buffer.from(`\ufeff${text}`, 'utf16le'),
      'd.csv': `\ufeff${text}`,
      'e.csv.gz': gzipSync(text),
    });
    const files = ['a.csv', 'b.csv', 'c.csv', 'd.csv', 'e.csv.gz'];
    await create({ cwd: folder, file: `${folder}/all.tgz`, gzip: true }, files);
    for (const paths of [files, ['all.tgz']]) {
      const answer = await compareState({ paths }, { baseFolder: folder });
      expect(answer).toMatchObject({ verdict: 'equal', groups: [['a', 'b', 'c', 'd', 'e']] });
    }
  });

  it.each([
    ['csv', 'id,n\n1,9007199254740993\n', 'id,n\n1,9007199254740992\n', '[id=1].n unknown'],
    ['yaml', 'n: 9007199254740993\n', 'n: 9007199254740992\n', 'n unknown'],
    ['csv', 'id,zip\n1,007\n', 'id,zip\n1,7\n', '[id=1].zip unknown'],
    ['csv', 'id,v,clock\n1,x,"{""a"":1}"\n', 'id,v,clock\n1,y,"{""a"":2}"\n', '[id=1].v behind a'],
    ['env', 'vclock.a=2\nx=1\n', 'vclock.b=1\nx=2\n', 'x concurrent'],
    ['ini', 'a=1\na.b=1\n', 'a.b=1\na=2\n', 'a unknown'],
    ['ini', 'peer.10.0.0.1=up\n', 'peer.10.0.0.1=down\n', 'peer["10.0.0.1"] unknown'],
  ])('finds the difference in %s files (%#)', async (extension, a, b, expected) => {
    expect(outline(await compareFiles({ [`a.${extension}`]: a, [`b.${extension}`]: b }))).toEqual([expected]);
  });
});

describe('large JSON objects', () => {
  const members = Array.from({ length: 9000 }, (_, i) => [
    `k"${i}`,
    { text: '},"\\', list: [i, {}], n: null },
  ]);
  const items = Object.fromEntries(members);
  const text = JSON.stringify({ a: 1, items, rows: members, z: {} }, null, 1);

  it('reads them as JSON.parse does', () => {
    const [value] = parseJsonDocuments(text);
    expect(canonicalText(value)).toBe(canonicalText(JSON.parse(text)));
  });

  it.each([
    `${text}}`,
    text.slice(0, -1),
    text.replace('"z": {}', '"z": {},'),
    text.replace('"a": 1,', '"a": 1'),
  ])('rejects a malformed one (%#)', (broken) =>
    expect(() => parseJsonDocuments(broken)).toThrow(/invalid JSON at line/),
  );
});

describe('unusable snapshots', () => {
  const bomb = Array.from({ length: 12 }, (_, i) => `k${i + 1}: &k${i + 1} [${`*k${i},`.repeat(9)}]`).join(
    '\n',
  );

  it.each([
    ['c.json', '{\n "x": 1,\n "y": oops\n}', /invalid JSON at line 3, column 7: expected a value/],
    ['c.json', '{"x": [1, "tw', /line 1, column 14: .*truncated/],
    ['c.jsonl', '{"x":1}\n{"x" 2}\n', /line 2, column 6: expected a colon/],
    ['c.json', `${'['.repeat(5000)}${']'.repeat(5000)}`, /nested more than 200 levels/],
    ['c.json', '5', /a single value/],
    ['c.json', '', /it is empty/],
    ['c.yaml', 'x: 1\n y: [\n', /invalid YAML at line 2/],
    ['c.yaml', `k0: &k0 1\n${bomb}`, /aliases/],
    ['c.yaml', 'a: &a\n  b: *a\n', /aliases refer to themselves/],
    ['c.csv', 'id,v\n1,2\n2,3\n3\n', /line 4: 1 cell where the header has 2/],
    ['c.csv', 'id,v\n1,2\n2,"3\n', /line 3: a quoted cell/],
    ['c.env', 'x=1\nstray\n', /line 2: expected a key/],
    ['c.json.gz', gzipSync('{"x":1}').subarray(0, 20), /truncated or corrupt/],
    ['c.txt', 'Just a note.\n', /expected JSON/],
  ])('names %s (%#) and compares the others', async (name, content, reason) => {
    const answer = await compareFiles({ 'a.json': { x: 1 }, 'b.json': { x: 1 }, [name]: content });
    expect(answer).toMatchObject({ verdict: 'equal', nodes: ['a', 'b'] });
    expect(answer.summary).toContain('1 file could not be used');
    expect(answer.warnings).toEqual([expect.stringMatching(reason)]);
    expect(answer.warnings[0].startsWith(`${name}: `)).toBe(true);
  });

  it('does not let an unusable file relax the comparison of the others', async () => {
    const answer = await compareFiles({ 'a.json': { x: 1 }, 'b.json': { x: '1' }, 'c.env': 'stray' });
    expect(outline(answer)).toEqual(['x unknown']);
  });

  it('needs two usable snapshots', async () => {
    await expect(compareFiles({ 'a.json': {}, 'b.json': '{' })).rejects.toThrow(
      /At least two snapshots .* only a.json is usable\. b.json: .*line 1/,
    );
  });

  it('skips logs and notes in a folder, and warns of several files for each node', async () => {
    const files = ['n1/x.json', 'n1/y.json', 'n2/x.json', 'n2/y.json', 'n1/app.log'];
    const answer = await compareFiles(Object.fromEntries(files.map((file) => [file, {}])));
    expect(answer.warnings).toEqual([
      expect.stringMatching(/^n1\/app.log: .*skipped/),
      expect.stringContaining('*/x.json'),
    ]);
  });
});

import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { tally } from '#common/collections';
import { KeptTables } from '#telemetry/kept-tables';
import { describeKind, kindsOf } from '#telemetry/table/kinds';
import { TABLE_LIMITS } from '#telemetry/table/table';
import { runQuery } from '../../analysis/query/run-query.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { readTable } from './read-table.ts';

const START_MS = Date.parse('2026-03-01T10:00:00Z');
const at = (seconds) => new Date(START_MS + seconds * 1000).toISOString();
const lines = (count, line) => Array.from({ length: count }, (_, i) => `${line(i)}\n`).join('');
const word = (i) =>
  [...i.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26))).join('');

async function kindsIn(text) {
  const { loaded, table, rows } = await readTable({ 'api.log': text });
  return Object.fromEntries(tally(rows.map((row) => describeKind(kindsOf(loaded)[table.form[row]]))));
}

describe('the rows of a table', () => {
  it('hold numbers as they are, and the same hash for an id in text and in JSON', async () => {
    const { table } = await readTable({
      'a.log': lines(100, (i) => `${at(i)} INFO order o-${i} took ${i}.5ms at offset ${2 ** 40 + i}`),
      'b.log': lines(100, (i) =>
        JSON.stringify({ time: at(i), level: 'info', msg: 'paid', order: `o-${i}` }),
      ),
    });
    const valuesOf = (row) => table.formOf(row).slots.map((_, position) => table.valueAt(row, position));
    expect(table.formOf(70).isScanned).toBe(true);
    expect(valuesOf(70)).toEqual([valuesOf(170)[0], 70.5, 2 ** 40 + 70]);
    expect(valuesOf(171)).not.toEqual(valuesOf(170));
    expect(table.formOf(170).slots).toMatchObject([{ member: 'order', isNumber: false }]);
  });

  it.each([
    ['gzip', (text) => gzipSync(text)],
    ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
    ['a byte order mark', (text) => `\ufeff${text}`],
    ['no last line feed', (text) => text.trimEnd()],
  ])('are the same across chunks for a file with %s', async (_, convert) => {
    const text = lines(
      30_000,
      (i) => `${at(i)} ${i % 7 ? `INFO café ${i} served` : `ERROR failed\n\tat a.B.c(B.java:${i})`}`,
    );
    const { table, access } = await readTable({ 'a.log': convert(text) });
    expect(table.rows).toBe(30_000);
    expect(access.reader.event(0)).toMatchObject({
      raw: `${at(0)} ERROR failed`,
      rest: ['\tat a.B.c(B.java:0)'],
    });
    expect(access.reader.event(29_999)).toMatchObject({
      message: 'café 29999 served',
      timeMs: START_MS + 29_999_000,
    });
  });

  it('place a record with a stray time among its neighbors, and report it', async () => {
    const { table, access, warnings } = await readTable({
      'a.log': lines(200, (i) => `${at(i === 90 ? -86_400 * 400 : i)} INFO tick`),
    });
    expect(table.timeOf(90)).toBe(table.timeOf(89));
    expect(access.reader.event(90).timeMs).toBe(START_MS - 86_400_000 * 400);
    expect(warnings.join()).toContain('line 91');
  });

  it('mask a secret that only the line before reveals, in any record', async () => {
    const pair = (i) => [`- --password`, `- Zq7vKp2mXw9Lr4Tn${i}`, 'ready'][i % 3];
    const { access, rows } = await readTable({ 'a.log': lines(120, (i) => `${at(i)} stdout F ${pair(i)}`) });
    expect(rows.map((row) => JSON.stringify(access.reader.event(row))).join()).not.toContain('Zq7v');
  });
});

describe('a kind', () => {
  it.each([
    ['level', (i) => `${at(i)} ${i % 2 ? 'INFO' : 'WARN'} request ${i} done`],
    ['numeric level', (i) => `<${i % 2 ? 14 : 11}>Mar  1 10:00:00 web app: request ${i} done`],
    ['level in a letter', (i) => `${i % 2 ? 'I' : 'E'}0301 10:00:00.000000 7 a.go:1] request ${i} done`],
    ['colored level', (i) => `${at(i)} \u001b[3${i % 2 ? '2mINFO' : '1mERROR'}\u001b[0m request ${i} done`],
    ['labeled status', (i) => `${at(i)} INFO request ${i} done, status ${i % 2 ? 200 : 503}`],
    ['status of a request line', (i) => `${at(i)} INFO GET /orders/${i} ${i % 2 ? 200 : 503} 5.120 ms - 20`],
    [
      'status member',
      (i) => JSON.stringify({ time: at(i), level: 30, msg: 'done', status: i % 2 ? 200 : 503 }),
    ],
    [
      'error member',
      (i) =>
        JSON.stringify({ time: at(i), level: 50, msg: 'failed', err: i % 2 ? 'disk full' : 'timed out' }),
    ],
    [
      'deepest cause',
      (i) =>
        `${at(i)} ERROR failed\na.Wrapped3Exception: x\n\tat a.B.c(B.java:1)\nCaused by: a.${i % 2 ? 'S3' : 'Ec2'}Exception: id ${i}`,
    ],
  ])('keeps apart lines that differ in their %s', async (_, line) => {
    expect(Object.values(await kindsIn(lines(200, line)))).toEqual([100, 100]);
  });

  it.each([
    ['numbers like a status', (i) => `${at(i)} INFO sent ${400 + i} bytes`],
    ['successful statuses', (i) => `${at(i)} INFO request done, status ${i % 2 ? 200 : 304}`],
    ['attributes', (i) => JSON.stringify({ time: at(i), level: 'info', msg: 'login', user: word(i) })],
  ])('joins lines that differ in %s', async (_, line) => {
    expect(Object.values(await kindsIn(lines(200, line)))).toEqual([200]);
  });

  it('is the keys and the few-valued strings of a record without a message', async () => {
    const record = (i) =>
      JSON.stringify({ time: at(i), job: `j${word(i)}`, phase: i % 4 ? 'run' : 'abort', size: i });
    expect(await kindsIn(lines(200, record))).toEqual({
      'phase=run job=<*> size=<*>': 150,
      'phase=abort job=<*> size=<*>': 50,
    });
  });

  it.each([
    [(i) => `db-${i % 4 ? 3 : 1}`, 'db-3 150x, db-1 50x'],
    [(i) => `db-${i % 5}`, undefined],
    [() => 'db-1', undefined],
  ])('counts a word that has two to four values (%#)', async (host, words) => {
    const baseFolder = temporaryFolder({
      'a.log': lines(200, (i) => `${at(i)} WARN heartbeat h${i} to ${host(i)} failed`),
    });
    const { groups } = await runQuery({ paths: ['.'], group_by: 'kind' }, { baseFolder });
    expect(groups.map((group) => [group.count, group.words])).toEqual([[200, words]]);
  });
});

describe('the limits', () => {
  const text = lines(3_000, (i) => `${at(i)} ${i % 10 ? 'INFO' : 'ERROR'} user ${word(i)} left size=${i}`);
  const query = (request, tableLimits, files = { 'a.log': text }) =>
    runQuery({ paths: ['.'], ...request }, { baseFolder: temporaryFolder(files), tableLimits });

  it('on forms leaves counts and searches exact, and makes templates partial', async () => {
    const limits = { rows: 1e6, forms: 100 };
    const errors = await query({ levels: ['error'], where: ['size>=2000'], text: 'left' }, limits);
    expect([errors.total, errors.notice]).toEqual([100, undefined]);
    expect((await query({ template: `user ${word(2_999)} left <*>` }, limits)).total).toBe(1);
    const { notice, groups } = await query({ group_by: 'template' }, limits);
    expect(notice).toMatch(/^Partial: the logs have more than 100 different lines/);
    expect(groups[0].key).toBe('(other)');
    expect(groups.reduce((sum, { count }) => sum + count, 0)).toBe(3_000);
  });

  it('on rows makes the result partial, and names the files that are missing', async () => {
    const files = { 'a.log': text, 'b.log': `${at(0)} INFO late\n` };
    const { notice, groups } = await query({ group_by: 'file' }, { rows: 1_000, forms: 1e5 }, files);
    expect(notice).toMatch(/^Partial: the limit of 1,?000 records was reached, so b\.log was not read/);
    expect(groups[1]).toMatchObject({ key: 'b.log', skipped: 'not read' });
  });
});

describe('the kept tables', () => {
  /** Asking for a table that is gone adds one, so each is asked of a cache of its own. */
  async function isKept(sizes, wanted) {
    const tables = new KeptTables();
    const use = (key, bytes) =>
      tables.use(
        `${key}`,
        () => ({ bytes }),
        async (kept) => kept.bytes,
      );
    for (const [key, bytes] of sizes.entries()) await use(key, bytes);
    return (await use(wanted, 0)) > 0;
  }
  const keptAfter = (sizes) => Promise.all(sizes.map((_, key) => isKept(sizes, key)));

  it('are at most four', async () => {
    expect(await keptAfter([1, 1, 1, 1, 1])).toEqual([false, true, true, true, true]);
  });

  it('take at most a gibibyte, except for the last', async () => {
    expect(await keptAfter([1, 2 ** 29, 2 ** 29])).toEqual([false, true, true]);
    expect(await keptAfter([1, 2 ** 31])).toEqual([false, true]);
  });
});

describe('an input beyond the limit on records', () => {
  const line = '2026-01-01T00:00:00Z INFO started and then ran for a while\n';
  const read = (files) => readTable(files, { tableLimits: { ...TABLE_LIMITS, rows: 50_000 } });

  it.each([
    ['one file', { 'a.log': line.repeat(90_000) }],
    ['several', Object.fromEntries([1, 2, 3, 4].map((i) => [`n${i}.log`, line.repeat(13_000)]))],
  ])('is refused before it is read, in %s', async (_, files) => {
    await expect(read(files)).rejects.toThrow('more than 50000 records');
  });

  it('is not mistaken for one that only begins with short lines', async () => {
    const { table } = await read({
      'a.log': line.repeat(20_000) + line.replace('\n', `${' and on'.repeat(60)}\n`).repeat(9_000),
    });
    expect(table.rows).toBe(29_000);
  });
});

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { jsonBytes } from '#common/safety/safe-output';
import { startServer } from '../../app/start-server.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { ask, at, ENDLESS, jsonLines, rowsOf, START_MS, threeSignals } from './fixtures.ts';

const COUNT = 'SELECT count(*) FROM logs';
const numbers = (count: number): string =>
  `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ${count})`;

describe('a query', () => {
  it.each([
    [
      `SELECT attr('{"a.b":7}', 'a.b') || '', attr('{"a":[1]}', 'a'), attr('{}', 'toString'), attr(NULL, 'a')`,
      ['7', '[1]', 'NULL', 'NULL'],
    ],
    ["SELECT 'Ab' REGEXP '(?i)^a', 'Ab' REGEXP '^a', NULL REGEXP 'a'", [1, 0, 'NULL']],
    [
      "SELECT regexp_extract('id=42', '=(\\d+)'), regexp_extract('id=42', '=\\d'), regexp_extract('id', '\\d')",
      ['42', '=4', 'NULL'],
    ],
    ["SELECT printf('%.5000c', 'a') || '!' REGEXP '^(a+)+$'", [0]],
    [
      `${numbers(100)} SELECT percentile(i, 95), percentile(i, 0), percentile('x', 50) FROM n`,
      [95, 1, 'NULL'],
    ],
    [
      `SELECT bucket(${START_MS + 61_000}, '1m'), bucket('${at(7)}', '5s'), bucket(NULL, '1s')`,
      [at(60), at(5), 'NULL'],
    ],
    [
      "SELECT NULL, '', 9007199254740993, x'0a', 1e999, 1 AS a, 2 AS a",
      ['NULL', "''", '9007199254740993', "x'0a'", 'Infinity', 1, 2],
    ],
    [
      "SELECT -9007199254740993, 9007199254740991, x'', regexp_extract('a€😀', '€(.)'), regexp_extract('a', '(b?)')",
      ['-9007199254740993', 9007199254740991, "x''", '😀', "''"],
    ],
    ["SELECT abs(unixepoch() - unixepoch('now')), unixepoch() > unixepoch('2026-01-01')", [0, 1]],
    [
      `${numbers(1000)} SELECT group_concat(p) FROM (SELECT percentile(-i, 50) AS p FROM n GROUP BY i % 2)`,
      ['-502.0,-501.0'],
    ],
    ["/* ; */ SELECT ';', 'it''s' AS \"a;b\"; -- ; done", [';', "it's"]],
  ])('computes %s', async (sql, row) => {
    expect(await rowsOf(threeSignals(), sql)).toEqual([row]);
  });

  it.each([
    ['SELECT mesage FROM logs', /Did you mean message\? Columns: logs\(time, ms, .*attr\(attrs, 'mesage'\)/],
    ['SELECT * FROM traces', /no such table: traces.*logs\(.*spans\(.*metrics\(/],
    ['SELECT p95(ms) FROM logs', /no such function.*percentile\(x, 95\)/],
    ["SELECT 'a' REGEXP '(?=a)'", /RE2 syntax/],
    ["SELECT 'a' REGEXP printf('%.30000c', 'a')", /pattern is too long/],
    ["SELECT attr(hex(zeroblob(5000001)), 'a')", /at most 10 million characters/],
    ['SELECT bucket(1, 60)', /duration.*5s/],
    ['SELECT percentile(ms, 101) FROM logs', /from 0 to 100/],
  ])('explains what is wrong with %s', async (sql, message) => {
    await expect(ask(threeSignals(), sql)).rejects.toThrow(message);
  });

  it('reads back text of any script and length, from many pages', async () => {
    const records = Array.from({ length: 300 }, (_, i) => ({
      time: at(i),
      msg: `é€😀 ${'ж '.repeat(9 * i)}end`,
    }));
    const sql = 'SELECT sum(length(message)), count(DISTINCT message), min(substr(message, 1, 3)) FROM logs';
    const chars = records.reduce((sum, { msg }) => sum + [...msg].length, 0);
    expect(await rowsOf(temporaryFolder({ 'a.log': jsonLines(records) }), sql)).toEqual([
      [chars, 300, 'é€😀'],
    ]);
  });

  it('says why it may have found nothing', async () => {
    const { hint } = await ask(threeSignals(), "SELECT * FROM logs WHERE attr(attrs, 'jobid') = 4", {
      nodes: ['w2'],
    });
    expect(hint).toMatch(/no rows.*attribute 'jobid'.*logs has 3 rows.*within "nodes"/);
    expect((await ask(threeSignals(), "SELECT attr(attrs, 'duration_ms') FROM logs")).hint).toBe('');
  });

  it('cannot write, attach, configure or load anything', async () => {
    const folder = threeSignals();
    const target = join(temporaryFolder(), 'out.db');
    for (const sql of [
      'DELETE FROM spans',
      'WITH a AS (SELECT 1) DELETE FROM spans',
      'WITH a AS (SELECT 1) DELETE FROM spans RETURNING name',
      'WITH a AS (SELECT 1) UPDATE sqlite_dbpage SET data = zeroblob(32768)',
      'CREATE TEMP TABLE t (a)',
      `ATTACH '${target}' AS other`,
      `SELECT 1; ATTACH '${target}' AS other`,
      `/* SELECT */ VACUUM INTO '${target}'`,
      '-- SELECT\nPRAGMA query_only = OFF',
    ])
      await expect(ask(folder, sql), sql).rejects.toThrow(/must be one SELECT/);
    await expect(ask(folder, `SELECT load_extension('${target}')`)).rejects.toThrow(
      /not authorized|no such function/,
    );
    expect(existsSync(target)).toBe(false);
    expect(await rowsOf(folder, 'SELECT count(*) FROM spans')).toEqual([[4]]);
  });
});

describe('a runaway query', () => {
  it.each([
    `${numbers(-1)} SELECT randomblob(100000) AS b FROM n ORDER BY b`,
    `${numbers(-1)} SELECT group_concat(hex(zeroblob(9000))) FROM n`,
    `${numbers(-1)} SELECT json_group_array(hex(zeroblob(9000))) FROM n`,
    `${numbers(-1)} SELECT percentile(i, 50) FROM n`,
    "SELECT attr(printf('%.9000000c', '['), 'a')",
  ])('is stopped at the memory limit: %s', async (sql) => {
    const folder = threeSignals();
    await expect(ask(folder, sql, {}, { sqlLimits: { maxMemoryBytes: 32 * 2 ** 20 } })).rejects.toThrow(
      /memory limit of 32 MiB/,
    );
    expect(await rowsOf(folder, COUNT)).toEqual([[9]]);
  });

  it('is stopped at the time budget', async () => {
    const folder = threeSignals();
    await ask(folder, COUNT);
    await expect(ask(folder, ENDLESS, {}, { deadlineMs: performance.now() + 300 })).rejects.toThrow(
      /time budget/,
    );
    expect(await rowsOf(folder, COUNT)).toEqual([[9]]);
  });

  it('holds up no other query, and ends when it is canceled', async () => {
    const folder = threeSignals();
    const controller = new AbortController();
    const running = ask(folder, ENDLESS, {}, { signal: controller.signal });
    expect(await rowsOf(folder, COUNT)).toEqual([[9]]);
    controller.abort(new Error('canceled'));
    await expect(running).rejects.toThrow('canceled');
  });
});

describe('an answer', () => {
  it('fits 8 KB and names the call for the next rows', async () => {
    const { call } = await startServer(threeSignals());
    const sql = `${numbers(5000)} SELECT i, 'row' FROM n -- all`;
    const first = (await call('query_sql', { paths: ['.'], sql })).structuredContent;
    expect(jsonBytes(first)).toBeLessThanOrEqual(8000);
    expect(first.omissions).toMatchObject([{ what: 'further rows', count: 5000 - first.rows.length }]);
    const next = (await call('query_sql', first.omissions[0].see.arguments)).structuredContent;
    expect(next.rows[0]).toEqual([first.rows.length + 1, 'row']);
  });

  it('stops counting the rows of an endless result', async () => {
    const { omissions } = await ask(threeSignals(), `${numbers(-1)} SELECT i FROM n`);
    expect(omissions).toMatchObject([{ what: 'further rows (at least this many)' }]);
  });

  it('says that it shortened a value, and cleans it', async () => {
    const { rows, omissions } = await ask(threeSignals(), "SELECT printf('%.900c', 'x'), 'a' || char(10, 7)");
    expect(rows).toEqual([[`${'x'.repeat(299)}…`, 'a↵␇']]);
    expect(omissions).toMatchObject([{ what: expect.stringContaining('long values'), count: 1 }]);
  });

  it.each([2000, 8000])('describes many attributes in %d bytes', async (max_bytes) => {
    const fields = Object.fromEntries(
      Array.from({ length: 900 }, (_, i) => [`attribute_${i}`, `value ${i}`]),
    );
    const { call } = await startServer(
      temporaryFolder({ 'a.log': jsonLines([{ time: at(0), msg: 'hello', ...fields }]) }),
    );
    const answer = (await call('query_sql', { paths: ['.'], max_bytes })).structuredContent;
    expect(jsonBytes(answer)).toBeLessThanOrEqual(max_bytes);
    if (max_bytes === 8000) expect(answer.hint).toMatch(/More attributes of logs: .*attribute_140/);
    expect(answer.omissions).toContainEqual(expect.objectContaining({ what: 'attributes of logs' }));
  });
});

import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { TABLE_NAMES, TABLES } from '#analysis/sql/tables';
import { runCommand } from '../../app/run-command.ts';
import { startServer } from '../../app/start-server.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { ask, at, jsonLines, otlpExport, rowsOf, START_MS, threeSignals, traceId } from './fixtures.ts';

const COUNTS =
  'SELECT (SELECT count(*) FROM logs), (SELECT count(*) FROM spans), (SELECT count(*) FROM metrics)';

describe('the tables', () => {
  it('hold each signal of a folder', async () => {
    const folder = threeSignals();
    const answers = await Promise.all(
      TABLE_NAMES.map((table) => ask(folder, `SELECT * FROM ${table} ORDER BY ms DESC LIMIT 1`)),
    );
    expect(answers.map(({ columns }) => columns)).toEqual(Object.values(TABLES));
    expect(answers.map(({ rows }) => rows[0])).toEqual([
      [
        at(5.5),
        START_MS + 5500,
        'w1',
        'w1',
        'info',
        'NULL',
        'job-5 finished',
        '<*> finished',
        'NULL',
        'w1.log',
        6,
        '{"duration_ms":200}',
      ],
      [
        at(4),
        START_MS + 4000,
        250,
        'coder',
        'coder-0',
        'chat',
        'server',
        1,
        'timed out',
        traceId(4),
        'bbbbbbbbbbbbbbb4',
        'NULL',
        expect.stringContaining('"k8s.pod.name":"coder-0"'),
      ],
      [at(90), START_MS + 90_000, 'queue_depth', 'broker', 'broker', 2000, expect.any(String)],
    ]);
  });

  it('have the pairs and the stack trace of a text record', async () => {
    const log = `${at(0)} ERROR request failed status=503 took=1.5s\njava.io.IOException: reset\n\tat a.B.c(B.java:1)\n`;
    const sql =
      "SELECT attr(attrs, 'status'), percentile(attr(attrs, 'took'), 50), message LIKE '%IOException%' FROM logs";
    expect(await rowsOf(temporaryFolder({ 'a.log': log }), sql)).toEqual([[503, 1500, 1]]);
  });

  it('have every attribute of a span, and each span once', async () => {
    const attributes = Object.fromEntries(Array.from({ length: 200 }, (_, i) => [`key.${i}`, i]));
    const exported = otlpExport('api', [
      { id: 1, attributes: { ...attributes, long: 'word '.repeat(2000) } },
    ]);
    const folder = temporaryFolder({ 'spans.jsonl': jsonLines([exported, exported]) });
    const answer = await ask(
      folder,
      "SELECT attr(attrs, 'key.199'), length(attr(attrs, 'long')) > 9990 FROM spans",
    );
    expect(answer).toMatchObject({ rows: [[199, 1]], warnings: ['1 copy of spans left out.'] });
  });

  it('take the spans out of a file that has logs too', async () => {
    const records = [{ time: at(0), level: 'info', msg: 'listening' }, otlpExport('api', [{ id: 1 }])];
    expect(await rowsOf(temporaryFolder({ 'all.jsonl': jsonLines(records) }), COUNTS)).toEqual([[1, 1, 0]]);
  });

  it.each([
    [{}, [9, 4, 4]],
    [{ since: at(3), until: at(30) }, [5, 2, 1]],
    [{ nodes: ['W2', 'coder'] }, [3, 2, 0]],
  ])('are limited by %j', async (scope, counts) => {
    expect(await rowsOf(threeSignals(), COUNTS, scope)).toEqual([counts]);
  });

  it('warn of a node that has no rows', async () => {
    const { warnings } = await ask(threeSignals(), COUNTS, {
      nodes: ['w1', 'W2', 'coder-0', 'broker', 'w9'],
    });
    expect(warnings).toEqual(['"nodes": no row is from w9.']);
  });

  it('hold all inputs of an analysis', async () => {
    const { call } = await startServer(threeSignals());
    const { analysis_id } = (await call('analyze_logs', { paths: ['.'] })).structuredContent;
    expect((await call('query_sql', { analysis_id, sql: COUNTS })).structuredContent.rows).toEqual([
      [9, 4, 4],
    ]);
  });

  it('are described without a query', async () => {
    expect(await rowsOf(threeSignals())).toEqual(
      expect.arrayContaining([
        ['logs', 'time', 9, 9, `${at(1)} to ${at(5.5)}`],
        ['logs', 'node', 9, 2, "'w1' (6), 'w2' (3)"],
        ['spans', "attr(attrs, 'cloud.region')", 4, 2, "'us' (2), 'eu' (2)"],
      ]),
    );
  });

  it('are loaded once, and again when a file changes or appears', async () => {
    const folder = threeSignals();
    const file = async () =>
      (await rowsOf(folder, "SELECT file FROM pragma_database_list WHERE name = 'main'"))[0];
    // Files with a round change time are not trusted at first.
    await expect
      .poll(async () => new Set([...(await file()), ...(await file())]).size === 1, { timeout: 60_000 })
      .toBe(true);
    appendFileSync(join(folder, 'w1.log'), jsonLines([{ time: at(9), level: 'info', msg: 'idle' }]));
    expect(await rowsOf(folder, COUNTS)).toEqual([[10, 4, 4]]);
    writeFileSync(join(folder, 'w3.log'), `${at(9)} INFO idle\n`);
    expect(await rowsOf(folder, COUNTS)).toEqual([[11, 4, 4]]);
  });

  it.each([{ maxRows: 5 }, { maxRows: 11 }, { maxRows: 15 }, { maxChars: 900 }])(
    'refuse input beyond %j, and take a part',
    async (sqlLimits) => {
      const folder = threeSignals();
      const sql = COUNTS.replaceAll('*', 'attrs');
      await expect(ask(folder, sql, {}, { sqlLimits })).rejects.toThrow(
        /too large for SQL.*"since", "until" or "nodes"/,
      );
      expect(await rowsOf(folder, sql, { nodes: ['w2'] }, { sqlLimits })).toEqual([[3, 0, 0]]);
    },
  );

  it('are not queried if the time budget ends the load', async () => {
    await expect(ask(threeSignals(), COUNTS, {}, { deadlineMs: 0 })).rejects.toThrow(/time budget/);
  });

  it('are read by the command, with the query as a flag or an operand', async () => {
    const cwd = threeSignals();
    for (const args of [
      ['--logs', '.', '--sql', COUNTS],
      [COUNTS, '.'],
    ])
      expect(JSON.parse((await runCommand(['sql', ...args, '--json'], { cwd })).stdout).rows).toEqual([
        [9, 4, 4],
      ]);
  });
});

describe('secrets', () => {
  const SECRET = 'hunter2Xq9v';
  const record = (fields: object): string =>
    jsonLines([{ time: at(0), level: 'info', msg: 'connect', ...fields }]);

  it.each([
    ['a pair', 'a.log', `${at(0)} INFO login user=bob password=${SECRET}\n`],
    ['a URL', 'a.log', `${at(0)} INFO dial postgres://bob:${SECRET}@db/app\n`],
    [
      'a stack trace',
      'a.log',
      `${at(0)} ERROR failed\njava.io.IOException: password=${SECRET}\n\tat a.B.c(B.java:1)\n`,
    ],
    ['a colored line', 'a.log', `${at(0)} INFO login \u001b[3mpassword\u001b[0m=${SECRET}\n`],
    ['a cookie', 'a.log', `${at(0)} INFO got Cookie: theme=dark; sid=${SECRET}\n`],
    ['a nested member', 'a.log', record({ db: { password: SECRET } })],
    ['a name and value', 'a.log', record({ env: { name: 'DB_PASSWORD', value: SECRET } })],
    ['a list', 'a.log', record({ argv: ['redis-cli', '-a', SECRET] })],
    ['escaped JSON', 'a.log', record({ msg: `body {"api_key":"${SECRET}"}` })],
    ['a column', 'a.csv', `time,level,message,password\n${at(0)},info,user logged in,${SECRET}\n`],
    [
      'a span',
      's.jsonl',
      jsonLines([
        otlpExport('api', [{ id: 1, attributes: { 'db.password': SECRET, url: `https://a:${SECRET}@b/` } }]),
      ]),
    ],
    ['a label', 'm.prom', `# TYPE up gauge\nup{dsn="mysql://bob:${SECRET}@db"} 1 ${START_MS}\n`],
  ])('in %s are masked in the tables', async (_, name, content) => {
    const texts = TABLE_NAMES.map((table) => `SELECT json_array(${TABLES[table]}) AS t FROM ${table}`);
    const sql = `SELECT max(instr(t, '${SECRET.slice(0, 6)}')), max(instr(t, '[REDACTED]')) > 0 FROM (${texts.join(' UNION ALL ')})`;
    expect(await rowsOf(temporaryFolder({ [name]: content }), sql)).toEqual([[0, 1]]);
  });
});

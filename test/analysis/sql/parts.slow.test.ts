import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { keysIn, partsFor } from '#analysis/sql/load/parts';
import { RecordPipeline } from '#telemetry/table/scan/record-pipeline';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { ask, at, jsonLines, otlpExport, rowsOf, threeSignals } from './fixtures.ts';

const SECRET = 'hunterXqv';
const BY_LEVEL = 'SELECT node, level, count(*) FROM logs GROUP BY 1, 2';

/** Whether a query reads the files. */
async function loads(folder: string, sql?: string): Promise<boolean> {
  const onProgress = vi.fn();
  await ask(folder, sql, {}, { onProgress });
  return onProgress.mock.calls.length > 0;
}

/** Waits until loads are reused. Files with a round change time are not trusted at first. */
async function settled(folder: string): Promise<string> {
  await expect.poll(() => loads(folder, 'SELECT count(*) FROM metrics'), { timeout: 60_000 }).toBe(false);
  return folder;
}

describe('the text of logs', () => {
  it.each([
    'SELECT Message FROM logs',
    'SELECT 1 FROM logs WHERE "component" = 1',
    "SELECT l.'message' FROM logs l",
    'SELECT 1 FROM logs a JOIN logs b USING (message)',
    'SELECT * FROM logs',
    'SELECT * FROM logs LIMIT 1001',
    'SELECT * FROM logs LIMIT -1',
    'SELECT * FROM logs LIMIT 5000, 5',
    'SELECT * FROM logs ORDER BY ms LIMIT 5',
    'SELECT DISTINCT message FROM logs LIMIT 5',
    'SELECT max(message) FROM logs LIMIT 5',
    'SELECT DISTINCT*/* all */FROM[logs]',
    'SELECT l.*, 1 FROM logs l',
    'SELECT "l" . * FROM logs l',
    'WITH a AS (SELECT * FROM logs) SELECT 1 FROM a',
    'SELECT * FROM (logs)',
    'SELECT * FROM (SELECT 1) JOIN logs',
    'SELECT * FROM (SELECT 1) "limit", logs',
    'SELECT * FROM (SELECT * FROM logs) LIMIT 1',
    'SELECT count(*) FROM logs NATURAL JOIN spans',
    'SELECT (1,2,3,4,5,6,7,8,9,10,11,12) IN logs',
    'SELECT 1 FROM spans, log_records',
    `SELECT ${'('.repeat(9000)}1${')'.repeat(9000)} FROM logs`,
    undefined,
  ])('is loaded for statement %#', (sql) => {
    expect(partsFor(sql)).toContain('log text');
  });

  it.each([
    BY_LEVEL,
    'SELECT time, ms, service, template, file, line FROM logs',
    'SELECT ms * 2, line*line FROM logs',
    "SELECT '*', 1 FROM logs WHERE level IN ('warn') AND node IN (SELECT node FROM spans)",
    `SELECT * FROM (${BY_LEVEL}) LIMIT -1 OFFSET 9`,
    'SELECT * FROM spans',
    'SELECT attrs FROM metrics',
  ])('is not loaded for %s', (sql) => {
    expect(partsFor(sql)).not.toContain('log text');
  });

  it('is not read again, unless the query reads it', async () => {
    const records = Array.from({ length: 2000 }, (_, i) => ({ time: at(i), msg: `job ${i} done` }));
    const folder = temporaryFolder({ 'a.log': jsonLines(records) });
    const parse = vi.spyOn(RecordPipeline.prototype, 'parseAgain');
    onTestFinished(() => parse.mockRestore());
    const sql = 'SELECT template, count(*), max(line), max(time) FROM logs GROUP BY 1';
    expect(await rowsOf(folder, sql)).toEqual([['job <*> done', 2000, 2000, at(1999)]]);
    expect(parse.mock.calls.length).toBe(0);
    expect(await rowsOf(folder, 'SELECT count(DISTINCT message) FROM logs')).toEqual([[2000]]);
    expect(parse.mock.calls.length).toBeLessThan(10);
  });

  it('is read only for the first rows, if the query looks at no others', async () => {
    const records = Array.from({ length: 3000 }, (_, i) => ({ time: at(i), msg: `job ${i} done`, job: i }));
    const folder = await settled(temporaryFolder({ 'a.log': jsonLines(records) }));
    const parse = vi.spyOn(RecordPipeline.prototype, 'parseAgain');
    onTestFinished(() => parse.mockRestore());
    const first = await rowsOf(folder, 'SELECT * FROM logs LIMIT 5');
    expect(parse.mock.calls.length).toBeLessThan(1100);
    expect(await rowsOf(folder, 'SELECT count(message), count(attrs) FROM logs')).toEqual([[3000, 3000]]);
    expect(await rowsOf(folder, 'SELECT * FROM logs WHERE line <= 5')).toEqual(first);
  });

  const WORDS = [
    '7',
    '12ms',
    'ab12',
    '欧1',
    ' 5 ',
    '',
    '4111111111111111',
    `ghp_${'a1B2'.repeat(9)}`,
    'a\\n1',
  ];

  it.each<[string, (word: string, time: string) => string]>([
    ['text', (w, t) => `${t} INFO [pool-${w}] ${w} was sent to ${w}`],
    ['JSON', (w, t) => `{"time":"${t}","id":"${w}","msg":"sent ${w}","to":"${w}"}`],
    ['JSON whose message is one word', (w, t) => `{"time":"${t}","msg":"${w}"}`],
    ['pairs', (w, t) => `time=${t} level=info msg="sent ${w}" to=${w}`],
    ['an envelope', (w, t) => `${t} stdout F {"msg":"sent ${w}","to":"${w}"}`],
    ['a line with a secret', (w, t) => `{"time":"${t}","msg":"sent x${w}y","password":"x${w}y"}`],
  ])('is the same with and without parsing, in %s', async (_, line) => {
    const lines = Array.from({ length: 400 }, (_, i) => `${line(WORDS[i % WORDS.length], at(i))}\n`);
    const folder = temporaryFolder({ 'a.log': lines.join('') });
    const select = (where: string) =>
      rowsOf(folder, `SELECT hex(message), count(*), sum(line) FROM logs ${where} GROUP BY 1`);
    expect(await select('')).toEqual(await select("WHERE component IS NOT 'none'"));
  });
});

describe('an attribute that a query names', () => {
  it.each([
    ["SELECT attr(attrs, 'a'), ATTR( l.attrs,'b.c' ), attr(attrs, 'a') FROM logs l", ['a', 'b.c']],
    ['SELECT message FROM logs', []],
    ["SELECT attr(attrs, 'a'), attrs FROM logs", undefined],
    ["SELECT attr(attrs, 'a' || 'b') FROM logs", undefined],
    ["SELECT attr(attrs, 'it''s') FROM logs", undefined],
    ['SELECT attr(attrs, node) FROM spans', undefined],
    ["SELECT * FROM logs WHERE attr(attrs, 'a')", undefined],
  ])('is all that is loaded for %s', (sql, keys) => {
    expect(keysIn(partsFor(sql))).toEqual(keys);
  });

  const VALUES = ['7', '1.10', '1.5', '007', '-3', '12ms', 'eu', 'ab12', '欧', '亚', '', 'true', 'done'];
  const LITERALS = ['7', '1.10', '-3', '1e3', '12345678901234567890', 'null', 'false', '[1,2]', '{"x":1}'];
  const lines = (values: string[], line: (value: string, time: string) => string): string =>
    Array.from({ length: 400 }, (_, i) => `${line(values[i % values.length], at(i))}\n`).join('');

  it.each([
    [
      'JSON strings',
      ['v', 'n.v'],
      lines(VALUES, (v, t) => `{"time":"${t}","msg":"done","v":"${v}","n":{"v":"${v}"}}`),
    ],
    ['JSON literals', ['v'], lines(LITERALS, (v, t) => `{"time":"${t}","msg":"done p99=3","v":${v}}`)],
    ['pairs', ['v', 'n.v'], lines(VALUES, (v, t) => `${t} INFO done v=${v} n.v="${v} x" p99=${v}`)],
    [
      'a sentence',
      ['took'],
      lines(['2s', '12ms', '1.50ms', '7', '3 s', '2x'], (v, t) => `${t} INFO job took ${v}`),
    ],
    ['JSON after a header', ['v'], lines(VALUES, (v, t) => `${t} INFO done {"v":"${v}"}`)],
    [
      'requests',
      ['status'],
      lines(['200', '503', '7'], (v, t) => `${t} INFO "GET /a/${v} HTTP/1.1" ${v} 12`),
    ],
    ['a table', ['v'], `time,message,v\n${lines(VALUES, (v, t) => `${t},done,${v}`)}`],
    [
      'pairs that are secret by their name',
      ['value'],
      lines(
        ['color', 'DB_PASSWORD'],
        (v, t) => `{"time":"${t}","msg":"set","name":"${v}","value":"${SECRET}"}`,
      ),
    ],
    [
      'secrets among ids',
      ['v', 'password'],
      lines(
        ['ab12', 'ab13', `ghp_${'a1B2'.repeat(9)}`],
        (v, t) => `{"time":"${t}","msg":"done","v":"${v}","password":"${SECRET}"}`,
      ),
    ],
    [
      'cards among numbers',
      ['v'],
      lines(['4111111111111112', '4111111111111111'], (v, t) => `${t} INFO paid v=${v}`),
    ],
  ])('has the values of a full load, in %s', async (_, keys, text) => {
    const folder = temporaryFolder({ 'a.log': text });
    const select = (suffix: string) => {
      const values = keys.map((key) => `quote(attr(attrs, '${key}'${suffix}))`).join(' || ');
      return rowsOf(folder, `SELECT hex(${values}), count(*), sum(line) FROM logs GROUP BY 1`);
    };
    expect(await select('')).toEqual(await select(" || ''"));
  });

  it('may be a number in a sentence, if that has a unit', async () => {
    const folder = temporaryFolder({ 'a.log': `${at(0)} INFO the vote took 2s at term 7\n` });
    expect(await rowsOf(folder, "SELECT attr(attrs, 'took'), attr(attrs, 'term') FROM logs")).toEqual([
      [2000, 'NULL'],
    ]);
  });

  it('is read without parsing each record', async () => {
    const records = Array.from({ length: 2000 }, (_, i) => ({ time: at(i), msg: 'done', took: i / 8 }));
    const folder = temporaryFolder({ 'a.log': jsonLines(records) });
    const parse = vi.spyOn(RecordPipeline.prototype, 'parseAgain');
    onTestFinished(() => parse.mockRestore());
    expect(await rowsOf(folder, "SELECT sum(attr(attrs, 'took')) FROM logs")).toEqual([[249_875]]);
    expect(parse.mock.calls.length).toBeLessThan(100);
  });
});

describe('a load', () => {
  it('serves queries that need less, and no others', async () => {
    const folder = await settled(threeSignals());
    const steps = [
      [BY_LEVEL, true],
      ['SELECT max(time) FROM logs', false],
      ['SELECT message FROM logs', true],
      ['SELECT component FROM logs', true],
      ['SELECT name FROM spans', true],
      ['SELECT attrs FROM spans', true],
      ["SELECT attr(attrs, 'http.route') FROM spans", false],
      [BY_LEVEL, false],
      [undefined, true],
      ['SELECT * FROM logs, spans, metrics', false],
    ] as const;
    for (const [sql, isLoaded] of steps) expect(await loads(folder, sql), sql).toBe(isLoaded);
  });

  it('meets the limits with what the query uses, whatever came before', async () => {
    const folder = await settled(threeSignals());
    const count = (from: string, maxChars = 1000) =>
      rowsOf(folder, `SELECT count(*) FROM ${from}`, {}, { sqlLimits: { maxRows: 9, maxChars } });
    for (let round = 0; round < 2; round++) {
      expect([await count('logs'), await count('spans')]).toEqual([[[9]], [[4]]]);
      expect(await count('logs', 300)).toEqual([[9]]);
      await expect(count('logs, spans')).rejects.toThrow('too large');
      await expect(count('logs WHERE message > attrs', 300)).rejects.toThrow('too large');
    }
  });

  it('of an empty table is followed by a count of the others', async () => {
    const { hint } = await ask(threeSignals(), 'SELECT count(*) FROM spans', { nodes: ['w2'] });
    expect(hint).toContain('logs has 3 rows, spans has 0 rows, metrics has 0 rows');
  });
});

describe('the answer', () => {
  /** Secrets, a stack trace, a copy of a span, a damaged file, and attributes that differ between the tables. */
  function awkwardInput(): string {
    const folder = threeSignals();
    const lines = ['12345', SECRET, 'ab12cd34ef', '67890'].map(
      (word, i) => `${at(i)} WARN login password=${word} took=1.5s node=x${i}\n`,
    );
    const trace = `${at(7)} ERROR failed token=${SECRET}\njava.io.IOException: reset\n\tat a.B.c(B.java:1)\n`;
    writeFileSync(join(folder, 'text.log'), `${lines.join('')}${trace}2026-03-01 10:00:09 INFO no zone\n`);
    const spans = otlpExport(
      'api',
      Array.from({ length: 12 }, (_, i) => ({ id: 10 + i, attributes: { took: 'long' } })),
    );
    appendFileSync(join(folder, 'spans.jsonl'), `${jsonLines([spans, spans])}{"resourceSpans":[{"scope`);
    return folder;
  }

  it.each([
    ['SELECT time, ms, service, node, level, template, file, line FROM logs', {}],
    [BY_LEVEL, { nodes: ['w1', 'coder', 'w9'], since: at(2) }],
    ["SELECT count(*) FROM logs WHERE node = 'w9'", {}],
    ["SELECT attr(attrs, 'took') FROM logs WHERE level = 'warn'", {}],
    ['SELECT line FROM logs WHERE line > 99', {}],
    ['SELECT service, node, name, duration_ms, error, trace_id FROM spans', {}],
    ['SELECT name FROM spans', { nodes: ['w1'] }],
    ['SELECT name, value FROM metrics', {}],
    ['SELECT count(*) FROM logs NATURAL JOIN logs', {}],
  ])('to %s with %j is the same after everything was loaded', async (sql, args) => {
    const folder = await settled(awkwardInput());
    const first = await ask(folder, sql, args);
    await ask(folder, undefined, args);
    expect(await ask(folder, sql, args)).toEqual(first);
  });

  it('has masked templates without the text', async () => {
    const sql = `SELECT max(instr(template, '${SECRET}')), max(instr(template, 'password=<*>')) > 0 FROM logs`;
    expect(await rowsOf(awkwardInput(), sql)).toEqual([[0, 1]]);
  });
});

import { readdirSync, rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { ask, at, jsonLines, otlpExport, rowsOf, START_MS } from './fixtures.ts';

const folder = (): string =>
  temporaryFolder({
    'a.log': jsonLines(
      [
        ['ERROR', '1.5s', '1.1', '9.50', '007', 500],
        ['WARNING', '900ms', '1.10', '10.25', '010', 200],
        ['INFO', '12ms', '1.9', '2.00', '123', 200],
        ['INFO', '-', '1.9', '3.10', '124', 200],
      ].map(([level, took, api, price, shelf, status], i) => ({
        ...{ time: at(i * 60), level, msg: `served in ${i * 300}`, took, api, price, shelf },
        http: { status },
      })),
    ),
  });

describe('a comparison', () => {
  it.each([
    ["time > '2026-03-01 10:01:00'", 2],
    ["'2026-03-01T11:01:00+01:00' <= l.time", 3],
    ["time NOT BETWEEN '2026-03-01 10:01' AND '2026-03-01 10:02'", 2],
    ["time IN ('2026-03-01 10:01:00', '2026-03-01T10:02:00Z')", 2],
    ["time > datetime((SELECT max(time) FROM logs), '-90 seconds')", 2],
    ["datetime(time) >= '2026-03-01T10:03:00Z'", 1],
    ["bucket(ms, '2m') = '2026-03-01 10:02:00'", 2],
    ["time LIKE '2026-03-01 10:01%'", 1],
    ["date(time) = '2026-03-01' AND time(time) > '10:02:00'", 1],
    [`time >= ${START_MS + 60_000} AND ms < '2026-03-01 10:02:00'`, 1],
    ["attr(attrs, 'took') > 400", 2],
    ["attr(attrs, 'took') >= '1s'", 1],
    ["attr(attrs, 'took') = '12ms'", 1],
    ["json_extract(attrs, '$.took') BETWEEN 10 AND 1000", 2],
    ["regexp_extract(message, '\\d+') > 400", 2],
    ["attr(attrs, 'http.status') = '500'", 1],
    ["attr(attrs, 'api') IN ('1.1', '1.9')", 3],
    ["attr(attrs, 'api') = '1.10' AND attr(attrs, 'shelf') = '010'", 1],
    ["attrs ->> 'took' > 400", 2],
    ["level >= 'warning'", 2],
    ["level = 'ERROR' OR level IN ('Warning')", 2],
    ["message <> 'time > ''2026-03-01 10:01:00'' '", 4],
  ])('%s holds for %i rows', async (condition, count) => {
    expect(await rowsOf(folder(), `SELECT count(*) FROM logs l WHERE ${condition}`)).toEqual([[count]]);
  });

  it('knows the aliases of a time', async () => {
    const sql =
      "SELECT count(*) FROM (SELECT lag(time) OVER (ORDER BY ms) AS t FROM logs) WHERE t >= '2026-03-01 10:01:00'";
    expect(await rowsOf(folder(), sql)).toEqual([[2]]);
  });
});

it.each([
  [
    "SELECT count(*) FROM (SELECT time t, attr(attrs, 'took') k FROM logs) WHERE t < '2026-03-01 10:01:00' AND k > '1s'",
    [1],
  ],
  [
    "SELECT avg(attrs ->> 'took'), max(regexp_extract(message, '\\d+')), sum(attr(attrs, 'took')) FROM logs",
    [804, 900, 2412],
  ],
])('%s gives numbers', async (sql, row) => {
  const { rows, columns } = await ask(folder(), sql);
  expect(rows).toEqual([row]);
  expect(sql).toContain(columns[0]);
});

it('measures are numbers, and labels are not', async () => {
  const sql =
    "SELECT attr(attrs, 'took'), attr(attrs, 'price'), attr(attrs, 'api'), attr(attrs, 'shelf') FROM logs LIMIT 1 OFFSET 1";
  expect(await ask(folder(), sql)).toMatchObject({
    rows: [[900, 10.25, '1.10', '010']],
    hint: "'took' is in ms.",
  });
  expect(await rowsOf(folder(), "SELECT max(attr(attrs, 'price')) FROM logs")).toEqual([[10.25]]);
});

it.each([
  ["SELECT count(*) FROM logs WHERE level = 'fatal'", "level holds 'info' (2), "],
  [
    "SELECT 1 FROM logs WHERE json_extract(attrs, '$.http.status') = 500",
    "attr(attrs, 'http.status') holds 200 (3), 500 (1)",
  ],
  ["SELECT count(*) FROM logs WHERE time > '10:01'", 'not a date'],
  ['SELECT percentile(ms, 0.95) FROM logs', 'You may mean 95.'],
])('%s gets a hint', async (sql, hint) => {
  expect((await ask(folder(), sql)).hint).toContain(hint);
});

it.each([
  ['ms::int', 'CAST(x AS INTEGER)'],
  ["message ILIKE 'a'", 'Write LIKE'],
  ['percentile_cont(0.5) WITHIN GROUP (ORDER BY ms)', 'percentile(x, 95)'],
])('%s gets its replacement', async (expression, advice) => {
  await expect(ask(folder(), `SELECT ${expression} FROM logs`)).rejects.toThrow(advice);
});

it('a kept load has no name, and outlasts its temporary folder', async () => {
  const [logs, scratch] = [folder(), temporaryFolder()];
  vi.stubEnv('TMPDIR', scratch);
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 60_000 });
  onTestFinished(() => void vi.unstubAllEnvs().useRealTimers());
  await ask(logs, 'SELECT 1');
  expect(readdirSync(scratch)).toEqual([]);
  rmSync(scratch, { recursive: true });
  expect(await rowsOf(logs, 'SELECT count(*) FROM logs')).toEqual([[4]]);
});

it.each([
  ['--password', 'Zq22xK7vPw9mTb4Lr'],
  ['sshpass', '-p', 'Zq22xK7vPw9mTb4Lr'],
  ['redis-cli', '-a', 'Zq22xK7vPw9mTb4Lr'],
])('the arguments %s %s are masked in every signal', async (...args) => {
  const spans = otlpExport('api', [{ id: 1, failed: true }]);
  const { resource } = spans.resourceSpans[0];
  const values = args.map((stringValue) => ({ stringValue }));
  const attributes = [{ key: 'process.command_args', value: { arrayValue: { values } } }];
  resource.attributes.push(...attributes);
  const timeUnixNano = `${START_MS}000000`;
  const logRecords = [{ timeUnixNano, severityText: 'ERROR', body: { stringValue: 'failed' }, attributes }];
  const metrics = [{ name: 'load', gauge: { dataPoints: [{ timeUnixNano, asDouble: 1, attributes }] } }];
  const cwd = temporaryFolder({
    'spans.json': JSON.stringify(spans),
    'logs.json': JSON.stringify({ resourceLogs: [{ resource, scopeLogs: [{ logRecords }] }] }),
    'metrics.json': JSON.stringify({ resourceMetrics: [{ resource, scopeMetrics: [{ metrics }] }] }),
    'app.log': jsonLines([{ time: at(0), level: 'error', msg: `gave up on [${args.join(', ')}]`, args }]),
  });
  const cells =
    'SELECT attrs FROM logs UNION ALL SELECT attrs FROM spans UNION ALL SELECT attrs FROM metrics';
  for (const command of [
    ['sql', '.', '--sql', `SELECT count(*), sum(instr(attrs, 'Zq22')) FROM (${cells})`],
    ['trace', '.', '--trace-id', spans.resourceSpans[0].scopeSpans[0].spans[0].traceId],
    ['query', '.'],
    ['query', '.', '--fields', 'args,process.command_args'],
    ['metrics', 'metrics.json'],
    ['analyze', '.', '--detail', 'full'],
  ]) {
    const { stdout } = await runCommand([...command, '--json'], { cwd });
    expect(stdout, command[0]).toMatch(command[0] === 'sql' ? '[[4,0]]' : /^\{/);
    expect(stdout).not.toContain('xK7vPw');
  }
});

import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { QueryAnswer } from '#analysis/query/answer-schema';
import { runCommand } from '../run-command.ts';
import { openServer, type RunningServer, textOf } from '../start-server.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'query-')));
let server: RunningServer;

/** One request per second for 100 s; the nth takes n ms, and every tenth fails on pg3. */
const REQUESTS = Array.from({ length: 100 }, (_, i) =>
  JSON.stringify({
    time: new Date(Date.UTC(2026, 10, 2, 10, 0, i)).toISOString(),
    level: i % 10 === 9 ? 'error' : 'info',
    msg: 'request done',
    http: { status: i % 10 === 9 ? 503 : 200 },
    db: i % 10 === 9 ? 'pg3' : 'pg1',
    took: `${i + 1}ms`,
    size: i,
    api_key: `hunter${i}`,
  }),
);

const WORKER = [
  '2026-11-02 10:00:00.000 INFO [main] app.Worker - heartbeat sent',
  '2026-11-02 10:00:01.000 ERROR [main] app.Worker - job 7 failed',
  'java.lang.IllegalStateException: cannot commit',
  '\tat app.Worker.commit(Worker.java:10)',
  'Caused by: java.net.SocketException: Broken pipe',
  '2026-11-02 10:00:02.000 INFO [main] app.Worker - heartbeat sent',
  '2026-11-02 10:00:03.000 INFO [main] app.Worker - job 8 finished, took=1.5s',
  `2026-11-02 10:00:04.000 INFO [main] app.Worker - state ${'x '.repeat(900)}needle`,
  '2026-11-03 00:00:05.000 INFO [main] app.Worker - heartbeat sent',
];

beforeAll(async () => {
  mkdirSync(join(folder, 'logs'));
  writeFileSync(join(folder, 'logs', 'api.log'), `${REQUESTS.join('\n')}\n`);
  writeFileSync(join(folder, 'logs', 'worker.log'), `${WORKER.join('\n')}\n`);
  const rows = [
    'time,Zone,message,password',
    '2026-11-02T10:00:00Z,"eu, ""west""",up,hunter2',
    '2026-11-02T10:00:01Z,us,down,hunter3',
  ];
  writeFileSync(join(folder, 'export.csv.gz'), gzipSync(`${rows.join('\n')}\n`));
  writeFileSync(
    join(folder, 'plain.csv'),
    'time,host,wait_s\n2026-11-02T10:00:00Z,pg3,0.5\n2026-11-02T10:00:01Z,pg1,2\n',
  );
  server = await openServer(folder);
});

afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true, force: true });
});

async function query(args: Record<string, unknown>): Promise<Partial<QueryAnswer> & { markdown: string }> {
  const result = await server.call('query_logs', { paths: ['logs'], format: 'records', ...args });
  expect(result.isError, textOf(result)).not.toBe(true);
  expect(JSON.stringify(result)).not.toContain('hunter');
  return { ...result.structuredContent, markdown: textOf(result) };
}

function counts({ groups }: Partial<QueryAnswer>): [string, number][] | undefined {
  return groups?.map(({ key, count }) => [key, count]);
}

describe('query_logs', () => {
  it('describes every parameter', async () => {
    const { tools } = await server.client.listTools();
    const properties = tools.find(({ name }) => name === 'query_logs')?.inputSchema.properties ?? {};
    expect(Object.keys(properties)).toContain('where');
    for (const schema of Object.values(properties))
      expect(schema).toMatchObject({ type: expect.any(String), description: expect.any(String) });
  });

  it.each([
    [{ where: ['http.status>=500'] }, 10],
    [{ where: ['db=pg3', 'took>50ms'] }, 5],
    [{ where: 'took>1s' }, 1],
    [{ where: ['db!=pg3'] }, 90],
    [{ exclude: ['REQUEST DONE', '/heart.eat/'] }, 3],
    [{ exclude: ['job <*> failed', '/api/health'] }, 105],
    [{ paths: ['export.csv.gz'], where: ['zone=eu, "west"'], fields: ['password'] }, 1],
    [{ paths: ['plain.csv'], where: ['wait_s<600ms', 'host=pg3'] }, 1],
  ])('filters by %j', async (args, total) => {
    expect((await query(args)).total).toBe(total);
  });

  it('summarizes a field in one unit, overall and by group', async () => {
    const overall = await query({ stats: 'took' });
    expect(overall.stats).toEqual({
      field: 'took',
      unit: 'ms',
      count: 101,
      p50: 51,
      p95: 96,
      p99: 100,
      max: 1500,
    });
    expect(overall.records).toBeUndefined();
    expect(overall.markdown).toContain('field=took, unit=ms, count=101, p50=51, p95=96, p99=100, max=1500');
    const grouped = await query({ stats: 'took', group_by: 'field:db' });
    expect(counts(grouped)).toEqual([
      ['pg1', 90],
      ['pg3', 10],
      ['(no value)', 6],
    ]);
    expect(grouped.groups?.[1]?.stats).toEqual({ count: 10, p50: 50, p95: 100, p99: 100, max: 100 });
    expect(grouped.markdown).toContain('count=10, p50=50, p95=100, p99=100, max=100');
  });

  it('counts by time bucket and pages through the groups', async () => {
    const args = { nodes: ['api'], group_by: 'time', bucket: '40s', limit: 2 };
    const first = await query(args);
    expect(counts(first)).toEqual([
      ['2026-11-02T10:00:00.000Z', 40],
      ['2026-11-02T10:00:40.000Z', 40],
    ]);
    const second = await query(first.omissions?.[0]?.see?.arguments ?? {});
    expect(counts(second)).toEqual([['2026-11-02T10:01:20.000Z', 20]]);
    expect(second.next_cursor).toBeUndefined();
  });

  it('shows only the fields asked for, and names those that do not exist', async () => {
    const { records, warnings, markdown } = await query({
      levels: ['error'],
      nodes: ['api'],
      fields: ['http.status', 'api_key', 'tok'],
    });
    expect(records?.[0]).toEqual({
      file: 'api.log',
      line: 10,
      time: '2026-11-02T10:00:09.000Z',
      node: 'api',
      level: 'error',
      fields: { 'http.status': 503, api_key: '[REDACTED]' },
    });
    expect(markdown).toContain('http.status=503, api_key=[REDACTED]');
    expect(warnings?.join()).toContain("'tok' (did you mean 'took'?)");
  });

  it('masks secrets in group keys and in example values', async () => {
    expect(counts(await query({ nodes: ['api'], group_by: 'field:api_key' }))).toEqual([['[REDACTED]', 100]]);
    expect(counts(await query({ paths: ['export.csv.gz'], group_by: 'field:password' }))).toEqual([
      ['[REDACTED]', 2],
    ]);
    expect((await query({ where: ['api_key=x'] })).hint).toContain('values such as [REDACTED]');
  });

  it('gives short lines with repeats folded', async () => {
    const { lines, date, total, records, markdown } = await query({
      nodes: ['worker'],
      exclude: ['needle'],
      format: 'lines',
    });
    expect(lines).toEqual([
      'worker.log:1 10:00:00.000 info heartbeat sent (x3, last 2026-11-03T00:00:05.000Z)',
      'worker.log:2 10:00:01.000 error job 7 failed (+3 lines)',
      'worker.log:7 10:00:03.000 info job 8 finished, took=1.5s',
    ]);
    expect({ date, total, records }).toEqual({ date: '2026-11-02', total: 5, records: undefined });
    expect(markdown).toContain(lines?.join('\n'));
    expect(markdown).toContain('date: 2026-11-02');
    expect(
      (await query({ nodes: ['api'], fields: ['db'], levels: ['error'], format: 'lines' })).lines,
    ).toEqual(['api.log:10 10:00:09.000 error db=pg3 (x10, last 10:01:39.000)']);
    const around = { file: 'worker.log', line: 2, before: 0, after: 1 };
    expect((await query({ around, format: 'lines' })).lines).toEqual([
      '2: 2026-11-02 10:00:01.000 ERROR [main] app.Worker - job 7 failed',
      '3: java.lang.IllegalStateException: cannot commit',
    ]);
  });

  it('pages through lines within the size limit, in fewer bytes than the log', async () => {
    const { lines: all = [] } = await query({ format: 'lines', limit: 500, max_bytes: 40_000 });
    expect(JSON.stringify(all).length).toBeLessThan([...REQUESTS, ...WORKER].join('\n').length);
    const paged: string[] = [];
    let cursor: string | undefined;
    do {
      const { markdown, ...page } = await query({ format: 'lines', max_bytes: 2000, cursor });
      expect(Buffer.byteLength(JSON.stringify(page))).toBeLessThanOrEqual(2000);
      paged.push(...(page.lines ?? []));
      cursor = page.next_cursor;
    } while (cursor !== undefined);
    expect(paged).toEqual(all);
  });

  it.each(['broken PIPE', '/Socket\\w+/'])(
    'shows the line of a stack trace that matches %s',
    async (text) => {
      const cause = 'Caused by: java.net.SocketException: Broken pipe';
      const { records, markdown } = await query({ text });
      expect(records).toMatchObject([{ line: 2, more_lines: 3, matches: [{ line: 5, text: cause }] }]);
      expect(markdown).toContain(`line: 5; text: ${cause}`);
      expect((await query({ text, format: 'lines' })).lines?.[0]).toContain(`| line 5: ${cause}`);
    },
  );

  it('shows a match beyond the quoted start of a long line, and no match twice', async () => {
    expect((await query({ text: '/need.e/' })).records?.[0]?.matches?.[0]?.text).toMatch(/^….{290,} needle$/);
    expect((await query({ text: 'job 7' })).records?.[0]?.matches).toBeUndefined();
  });

  it('warns of a missing time zone unless one is given', async () => {
    const since = '2026-11-02T10:00:01Z';
    for (const range of [{}, { since }])
      expect((await query(range)).warnings?.join()).toContain('worker.log: timestamps have no time zone');
    expect((await query({ since, timezone: 'UTC' })).warnings).toBeUndefined();
  });

  it('warns when it has to assume a unit', async () => {
    expect((await query({ where: ['size>90ms'] })).warnings?.join()).toContain('were read as ms');
  });

  it.each([
    { where: ['status>=500'] },
    { group_by: 'field:status' },
    { stats: 'status' },
    { fields: ['status'] },
  ])('names the fields that exist for %j', async (args) => {
    const { hint, records, groups, markdown } = await query(args);
    expect(hint).toMatch(/'status' \(did you mean 'http.status'\?\)\. Fields found: .*\btook\b/);
    expect(markdown).toContain(hint);
    expect(records ?? groups).toBeUndefined();
  });

  it('explains why a field of words has no statistics', async () => {
    expect((await query({ stats: 'db' })).hint).toBe(
      `"stats" needs numbers. Field 'db' has values such as pg1, pg3.`,
    );
  });

  it.each([
    [{ where: ['status'] }, 'status>=500'],
    [{ group_by: 'status' }, 'field:NAME'],
    [{ group_by: 'time', bucket: '5' }, 'with a unit'],
    [{ group_by: 'node', bucket: '5s' }, 'requires "group_by" to be time'],
    [{ group_by: 'node', cursor: '0_0_1_0' }, 'earlier answer'],
    [{ stats: 'took', fields: ['db'] }, 'leave one out'],
    [{ exclude: ['/(a/'] }, '"exclude" is not a valid RE2 regular expression'],
    [{ around: { file: 'api.log', line: 1 }, where: ['a=1'] }, 'leave out "where"'],
  ])('refuses %j', async (args, reason) => {
    const result = await server.call('query_logs', { paths: ['logs'], format: 'records', ...args });
    expect(result.isError).toBe(true);
    expect(textOf(result)).toContain(reason);
  });
});

describe('dsdebug query', () => {
  const run = (...args: string[]) => runCommand(['query', 'logs', ...args], { cwd: folder });

  it('filters, groups and summarizes', async () => {
    const filters = ['--where', 'http.status>=500', '--where', 'took>10ms'];
    const { stdout } = await run(
      ...filters,
      '--group-by',
      'time',
      '--bucket',
      '1m',
      '--stats',
      'took',
      '--json',
    );
    expect(JSON.parse(stdout).groups).toMatchObject([
      { count: 5, stats: { max: 60 } },
      { count: 4, stats: { max: 100 } },
    ]);
  });

  it('prints selected fields as lines, and keeps a comma in a text to exclude', async () => {
    const { stdout } = await run(
      '--exclude',
      'finished, took',
      '--exclude',
      'pg1',
      '--fields',
      'db,took',
      '--format',
      'lines',
    );
    expect(stdout).toContain('total: 15');
    expect(stdout).toContain('api.log:10 10:00:09.000 error db=pg3 took=10ms\n');
  });

  it('ends with status 2 on a malformed condition', async () => {
    expect(await run('--where', 'took>slow')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('needs a number'),
    });
  });
});

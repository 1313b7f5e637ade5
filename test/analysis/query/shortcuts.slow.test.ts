import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import type { QueryAnswer } from '#analysis/query/answer-schema';
import type { QueryArguments } from '#analysis/query/arguments';
import { ByteSearch } from '#analysis/query/byte-search';
import { iso } from '#common/iso';
import { KeptTables } from '#telemetry/kept-tables';
import { RecordPipeline } from '#telemetry/table/scan/record-pipeline';
import { Shortcuts } from '#telemetry/table/scan/shortcuts';
import { TableScan } from '#telemetry/table/scan/table-scan';
import { LOGS, PLAIN_LOG, RECORDS, START_MS, STEP_MS, traceAt } from './generated-logs.ts';
import { runQuery } from './run-query.ts';

type Query = Partial<QueryArguments>;

const folder = mkdtempSync(join(tmpdir(), 'shortcuts-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => vi.restoreAllMocks());

function write(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return name;
}

const paths = Object.entries(LOGS).map(([name, text]) => write(name, text));
const at = (record: number): number => START_MS + record * STEP_MS;
const WINDOW = { since: iso(at(2_000)), until: iso(at(2_050)) };

function query(request: Query, context = {}): Promise<QueryAnswer> {
  return runQuery({ paths, limit: 20, ...request }, { baseFolder: folder, ...context });
}

/** The tables that were scanned with shortcuts, and without them. Most queries are about the same files. */
const [scannedTables, parsedTables] = [new KeptTables(), new KeptTables()];

/** The answer, which must equal the one for which every record is parsed. */
async function bothWays(request: Query, context?: object): Promise<QueryAnswer> {
  const answer = await query(request, context ?? { tables: scannedTables });
  const spies = [
    vi.spyOn(Shortcuts.prototype, 'read').mockReturnValue(false),
    vi.spyOn(ByteSearch.prototype, 'mayMatch').mockReturnValue(true),
  ];
  const parsed = await query(request, context ? {} : { tables: parsedTables }).finally(() =>
    spies.map((spy) => spy.mockRestore()),
  );
  expect(answer).toEqual(parsed);
  return answer;
}

describe('a query on a table with shortcuts', () => {
  it.each<Query>([
    {},
    { levels: ['error', 'warn'], nodes: ['API-1', 'store'] },
    WINDOW,
    { ...WINDOW, nodes: ['api-0', 'nobody'] },
    { since: iso(at(3_990)), timezone: 'Europe/Berlin' },
    { text: 'CONNECTION refused by 10.0.1.' },
    { text: '/request 1\\d+ served|Walrus/' },
    { text: '/lease (?:renewed|lost) for (orders|BILLING)$/i', format: 'lines' },
    { text: 'B.java', format: 'lines' },
    { trace_id: traceAt(1_234).toUpperCase().replace(/^.{8}/, '$&-') },
    { template: 'request <*> served in <*> ms' },
    { template: 'request <*>5 served in 1<*>' },
    { template: 'peers <*>, <*> are up' },
    { template: 'flushed segment s…', exclude: ['size=3', '/s1\\d\\d /'] },
    { exclude: ['lease renewed for <*>', 'served'], group_by: 'template' },
    { group_by: 'template', limit: 50 },
    { group_by: 'kind', limit: 50 },
    { format: 'lines', limit: 200, max_bytes: 40_000 },
    { format: 'lines', text: 'lease' },
    { group_by: 'node' },
    { group_by: 'level', ...WINDOW },
    { group_by: 'time', bucket: '30s', stats: 'took_ms' },
    { group_by: 'field:http.status', where: ['TOOK_MS>50'] },
    { where: ['size>=30kB'], fields: ['size', 'node', 'nothing'] },
  ])('finds the same as without them: %j', async (request) => {
    const { total, next_cursor } = await bothWays(request);
    expect(total).toBeGreaterThan(0);
    if (next_cursor !== undefined) await bothWays({ ...request, cursor: next_cursor });
  });

  it.each([
    ['api.jsonl', 'zebra'],
    ['api.jsonl', 'giraffe'],
    ['api.jsonl', '/var/otter said "no"\tthen'],
    ['api.jsonl', 'café'],
    ['api.jsonl', '超时'],
    ['api.jsonl', '连接'],
    ['api.jsonl', 'koala'],
    ['api.jsonl', '/wasp/i'],
    ['api.jsonl', '700000'],
    ['api.jsonl', 'purge /badger'],
    ['store.log', 'walrus'],
    ['store.log', 'panther'],
    ['store.log', 'lemur seen twice'],
    ['store.log', 'value: "[REDACTED]"'],
    ['pod.log', 'penguin'],
    ['pod.log', 'flamingo'],
  ])('finds text in %s that parsing reveals: %s', async (name, text) => {
    expect((await bothWays({ paths: [name], text })).total).toBeGreaterThan(0);
  });

  it.each<Query>([
    { text: 'unicorn' },
    { levels: ['warn'], ...WINDOW, nodes: ['store'], text: 'unicorn' },
    { since: iso(at(2 * RECORDS)) },
    { until: iso(at(100)), where: ['http.state=1'] },
    { template: 'lease lost <*>', group_by: 'node' },
  ])('explains an empty result in the same way: %j', async (request) => {
    expect((await bothWays(request)).hint).toContain('No match in');
  });

  it('follows a file that grew, was rotated and was deleted', async () => {
    const path = join(folder, write('live.log', PLAIN_LOG));
    const [request, context] = [{ paths: ['live.log'], text: 'request 15 ' }, { tables: new KeptTables() }];
    expect((await bothWays(request, context)).total).toBe(1);
    appendFileSync(path, PLAIN_LOG);
    expect((await bothWays(request, context)).total).toBe(2);
    renameSync(path, `${path}.1`);
    write('live.log', LOGS['store.log']);
    expect((await bothWays(request, context)).total).toBe(1);
    rmSync(path);
    await expect(query(request, context)).rejects.toThrow('No such file');
  });

  it('reads a compressed file, and reports one that is cut off', async () => {
    const bytes = gzipSync(LOGS['store.log']);
    await bothWays({ paths: [write('whole.log.gz', bytes)], text: 'walrus' });
    const cut = { paths: [write('cut.log.gz', bytes.subarray(0, bytes.length - 500))] };
    expect((await bothWays({ ...cut, text: 'walrus' })).warnings?.join()).toContain('truncated or corrupt');
  });
});

describe('a query on a field', () => {
  const time = (i: number): string => iso(at(i));
  const json = (members: string) => (i: number) =>
    `{"ts":"${time(i)}","level":"info","msg":"done",${members}}`;
  const text = (message: string) => (i: number) => `${time(i)} INFO [main] a.B - ${message}`;
  const docker = (line: (i: number) => string) => (i: number) =>
    JSON.stringify({ log: `${line(i)}\n`, stream: 'stdout', time: time(i) });
  const access = (request: string) => (i: number) =>
    `10.0.0.1 - - [06/May/2024:10:00:00 +0000] "${request}" 200 ${i} "-" "curl"`;
  const plain = json('"n":1');
  let files = 0;

  /** The usual records have the shape of the odd ones, wherever the format allows that. */
  it.each<[string, (i: number) => string, (i: number) => string]>([
    ['depth', plain, json(String.raw`"d\u0065pth":7`)],
    ['DEPTH', plain, json('"Depth":7')],
    ['größe', plain, json(String.raw`"gr\u00f6\u00dfe":7`)],
    ['io/wait', plain, json(String.raw`"io\/wait":7`)],
    ['queue.depth', plain, json('"queue":{"depth":7}')],
    ['queue.depth', plain, json('"queue.depth":7')],
    ['queue.depth', plain, json(String.raw`"queue":"{\"depth\":7}"`)],
    ['items.10', plain, json('"items":[1,1,1,1,1,1,1,1,1,1,7]')],
    ['items.length', plain, json('"items":[1]')],
    ['trace_id', json('"url":"a"'), json(`"traceId":"${traceAt(1)}"`)],
    ['exception', plain, json('"err":"no space left"')],
    ['pid', plain, json('"process_id":7')],
    ['depth', text('done'), text('done depth=7')],
    ['depth', text('done'), text('done de\u001b[1mpth=7')],
    ['took', text('done'), text('took 7 ms')],
    ['path', text('GET 7'), text('GET /7')],
    ['bytes', text('done'), access('GET /a HTTP/1.1')],
    ['status', text('done'), access('-')],
    ['user_agent', text('done'), access('GET /a HTTP/1.1')],
    ['method', docker(text('done')), docker(access('GET /a HTTP/1.1'))],
    ['depth', docker(plain), docker(json('"depth":7'))],
    ['stream', text('done'), docker(text('done'))],
  ])('finds %s in the same records as without shortcuts (%#)', async (name, usual, odd) => {
    const lines = Array.from({ length: 600 }, (_, i) => (i % 100 === 99 ? odd : usual)(i));
    const paths = [write(`field-${files++}.log`, `${lines.join('\n')}\n`)];
    expect((await bothWays({ paths, where: [`${name}!=nothing`] })).total).toBe(6);
    await bothWays({ paths, group_by: `field:${name}`, stats: name });
  });
});

describe('the work of a query on a kept table', () => {
  const plain = [write('plain.jsonl', PLAIN_LOG)];

  /** The number of records that are parsed. */
  async function workOf(request: Query): Promise<number> {
    const context = { tables: new KeptTables() };
    await query({ paths: request.paths ?? plain, limit: 1 }, context);
    const scanned = vi.spyOn(TableScan.prototype, 'run');
    const parsed = vi.spyOn(RecordPipeline.prototype, 'parseAgain');
    await query({ paths: plain, limit: 5, ...request }, context);
    expect(scanned).not.toHaveBeenCalled();
    return parsed.mock.calls.length;
  }

  it.each<[Query, number]>([
    [{ text: 'unicorn' }, 0],
    [{ text: '/uni(corn|verse)s? \\d+/' }, 0],
    [{ group_by: 'node', levels: ['info'] }, 0],
    [{ group_by: 'time', bucket: '1s', nodes: ['api-1'] }, 0],
    [{ group_by: 'template' }, 0],
    [{ trace_id: traceAt(3_000) }, 2],
    [{ text: 'connection refused' }, 20],
    [{ template: 'request <*> served in <*> ms' }, 5],
    [{ format: 'lines' }, RECORDS / 5],
    [{ where: ['http.status>=500'], stats: 'took_ms' }, RECORDS / 20],
    [{ where: ['depth!=3'] }, RECORDS / 20],
    [{ group_by: 'field:queue.depth' }, RECORDS / 20],
    [{ paths: ['store.log'], stats: 'size' }, RECORDS / 10],
  ])('is to parse few records: %j', async (request, most) => {
    expect(await workOf(request)).toBeLessThanOrEqual(most);
  });
});

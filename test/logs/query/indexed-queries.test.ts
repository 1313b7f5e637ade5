import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { iso } from '../../../src/common/iso.ts';
import type { LogFile } from '../../../src/logs/event.ts';
import { findFiles } from '../../../src/logs/find-files.ts';
import { FORMATS } from '../../../src/logs/formats/registry.ts';
import { FileIndex } from '../../../src/logs/indexing/file-index.ts';
import type { IndexOptions } from '../../../src/logs/indexing/index-files.ts';
import { IndexedText } from '../../../src/logs/indexing/indexed-text.ts';
import type { QueryAnswer } from '../../../src/logs/query/answer-schema.ts';
import type { QueryArguments } from '../../../src/logs/query/arguments.ts';
import { QueryRecord } from '../../../src/logs/query/record-fields.ts';
import { eventsOfText } from '../../../src/logs/read-events.ts';
import type { StoredAnalysis } from '../../../src/old-diagnosis/answer/analysis-store.ts';
import { sourceOf } from '../../../src/old-diagnosis/read/record-source.ts';
import { LOGS, PLAIN_LOG, RECORDS, START_MS, STEP_MS, traceAt } from './generated-logs.ts';
import { runQuery } from './run-query.ts';

type Query = Partial<QueryArguments>;

const folder = mkdtempSync(join(tmpdir(), 'indexed-queries-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => vi.restoreAllMocks());

function write(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return name;
}

const paths = Object.entries(LOGS).map(([name, text]) => write(name, text));
const at = (record: number): number => START_MS + record * STEP_MS;
const WINDOW = { since: iso(at(2_000)), until: iso(at(2_050)) };

function query(request: Query, indexing: Partial<IndexOptions> = {}): Promise<QueryAnswer> {
  return runQuery(
    { paths, limit: 20, ...request },
    { baseFolder: folder, indexing: { minBytes: 0, threads: 0, ...indexing } },
  );
}

/** The answer through the index, which must equal the one without it. */
async function bothWays(request: Query): Promise<QueryAnswer> {
  const answer = await query(request);
  expect(answer).toEqual(await query(request, { minBytes: Number.POSITIVE_INFINITY }));
  return answer;
}

async function analysisOf(name: string, changes: Partial<LogFile> = {}): Promise<StoredAnalysis> {
  const { root, files } = await findFiles([name], { baseFolder: folder });
  return {
    id: 'a1',
    root,
    files: files.map((file) => ({ ...file, ...changes })),
    resolveNode: (file, event) => event.node ?? sourceOf(file, event),
  };
}

describe('a query through the index', () => {
  it('has an index of several blocks for each generated log', async () => {
    const tables = vi.spyOn(FileIndex.prototype, 'table');
    await query({});
    const indexes = new Set(tables.mock.contexts as FileIndex[]);
    expect([...indexes].map(({ blocks }) => blocks.length > 1)).toEqual(paths.map(() => true));
  });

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
    { group_by: 'node' },
    { group_by: 'level', ...WINDOW },
    { group_by: 'time', bucket: '30s', stats: 'took_ms' },
    { group_by: 'field:http.status', where: ['TOOK_MS>50'] },
    { where: ['size>=30kB'], fields: ['size', 'node', 'nothing'] },
  ])('finds the same as without it: %j', async (request) => {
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

  it.each<[string, Partial<LogFile>]>([
    ['store.log', { clockAheadMs: 150_000 }],
    ['store.log', { joins: [1_000, 2_060] }],
    ['store.log', { repeatedLines: 2_040 }],
    ['store.log', { newestFirst: true }],
    ['doubled.log', { isDoubled: true }],
  ])('applies what an analysis found out about %s: %j', async (name, changes) => {
    const from = await analysisOf(name, changes);
    for (const request of [{ group_by: 'node' } as const, WINDOW, { until: iso(at(1_000)), text: 'lease' }])
      await bothWays({ from, ...request });
  });

  it('follows a file that grew, was rotated and was deleted', async () => {
    const path = join(folder, write('live.log', PLAIN_LOG));
    const request = { from: await analysisOf('live.log'), text: 'request 15 ' };
    expect((await bothWays(request)).total).toBe(1);
    appendFileSync(path, PLAIN_LOG);
    expect((await bothWays(request)).total).toBe(2);
    renameSync(path, `${path}.1`);
    write('live.log', LOGS['store.log']);
    expect((await bothWays(request)).total).toBe(1);
    rmSync(path);
    expect((await bothWays(request)).warnings?.[0]).toContain('could not be read');
  });

  it('reads a compressed file, and reports one that is cut off', async () => {
    const bytes = gzipSync(LOGS['store.log']);
    await bothWays({ paths: [write('whole.log.gz', bytes)], text: 'walrus' });
    const from = { paths: [write('cut.log.gz', bytes.subarray(0, bytes.length - 500))] };
    expect((await bothWays({ from, text: 'walrus' })).warnings?.join()).toContain('truncated or corrupt');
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
  ])('finds %s in the same records as without the index (%#)', async (name, usual, odd) => {
    const lines = Array.from({ length: 600 }, (_, i) => (i % 100 === 99 ? odd : usual)(i));
    const paths = [write(`field-${files++}.log`, `${lines.join('\n')}\n`)];
    expect((await bothWays({ paths, where: [`${name}!=nothing`] })).total).toBe(6);
    await bothWays({ paths, group_by: `field:${name}`, stats: name });
  });

  it('finds each field of the samples of each format', async () => {
    for (const { samples } of FORMATS) {
      const lines = samples.map((sample) => `${sample.text}\n`.repeat(3)).join('');
      const names = eventsOfText(lines).events.flatMap((event) => [
        ...new QueryRecord(event, 'file', undefined).fieldNames(),
      ]);
      const paths = [write(`field-${files++}.log`, lines)];
      for (const name of new Set(names)) await bothWays({ paths, group_by: `field:${name}` });
    }
  });
});

describe('the work of a query', () => {
  const from = { paths: [write('plain.jsonl', PLAIN_LOG)] };
  /** Three nodes at four levels. */
  const LABELS = 12;
  const MAX_SHAPES = 20;

  async function workOf(request: Query): Promise<{ parsed: number; tables: number }> {
    await query({ from: request.from ?? from, limit: 1 });
    const parsed = vi.spyOn(IndexedText.prototype, 'parseAll');
    const tables = vi.spyOn(FileIndex.prototype, 'table');
    const kept = (): never => expect.unreachable('the vocabulary is needed only for indexing');
    await query({ from, limit: 5, ...request }, { kept });
    return { parsed: parsed.mock.calls.length, tables: tables.mock.calls.length };
  }

  it.each<[Query, number]>([
    [{ text: 'unicorn' }, 0],
    [{ text: '/uni(corn|verse)s? \\d+/' }, 0],
    [{ group_by: 'node', levels: ['info'] }, 0],
    [{ group_by: 'time', bucket: '1s', nodes: ['api-1'] }, 0],
    [{ trace_id: traceAt(3_000) }, 1],
    [{ text: 'connection refused' }, 5],
    [{ group_by: 'template' }, MAX_SHAPES],
    [{ template: 'request <*> served in <*> ms' }, MAX_SHAPES],
    // The first values of a field are parsed for examples.
    [{ where: ['http.status>=500'], stats: 'took_ms' }, 250],
    // Until a field is found, every 50th record is parsed for the names that exist.
    [{ where: ['depth!=3'] }, MAX_SHAPES + RECORDS / 50],
    [{ group_by: 'field:queue.depth' }, MAX_SHAPES + RECORDS / 50],
    [{ stats: 'duration_ms' }, MAX_SHAPES + RECORDS / 50],
  ])('is one parsed record per label, and few more: %j', async (request, more) => {
    expect((await workOf(request)).parsed).toBeLessThanOrEqual(LABELS + more);
  });

  it.each(['size', 'status'])('spares the lines of text that lack the field %s', async (name) => {
    const { parsed } = await workOf({ from: { paths: ['store.log'] }, group_by: `field:${name}` });
    expect(parsed).toBeLessThan(RECORDS / 4);
  });

  it('is one block for a short time range', async () => {
    expect((await workOf(WINDOW)).tables).toBe(1);
  });

  it('is one block for the lines around a distant one', async () => {
    const long = { paths: [write('long.log', LOGS['store.log'].repeat(6))] };
    const around = (line: number): Query => ({
      from: long,
      around: { file: 'long.log', line, before: 9, after: 9 },
    });
    expect((await workOf(around(22_000))).tables).toBe(1);
    for (const line of [20_310, 22_000, 24_085, 30_000]) await bothWays(around(line));
  });
});

describe('an index that the deadline left incomplete', () => {
  it('gives a partial answer, which its cursor completes', async () => {
    const request = { paths: [write('partial.jsonl', PLAIN_LOG)], limit: 20 };
    expect((await query(request, { deadlineMs: 0 })).total).toBe(RECORDS);
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const onShare = (_: LogFile, share: number): void => void (share > 0 && clock.mockReturnValue(2));
    const some = await query(request, { deadlineMs: 1, onShare });
    expect(some.total).toBeGreaterThan(0);
    expect(some.omissions?.[0]).toMatchObject({
      what: expect.stringContaining(`from partial.jsonl line ${some.total + 1} on:`),
      see: { tool: 'query_logs', arguments: request },
    });
    const rest = some.omissions[0].see.arguments;
    expect((await query(rest, { deadlineMs: 0 })).total).toBe(RECORDS - some.total);
    expect((await bothWays(rest)).total).toBe(RECORDS - some.total);
    expect((await bothWays(request)).total).toBe(RECORDS);
  });
});

import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { MAX_OBJECTS } from '#experiments/recording/receiver/export-body';
import { Receiver } from '#experiments/recording/receiver/receiver';
import { MAX_BODY_BYTES } from '#experiments/recording/receiver/refusal';

import { exportOf, field, log, span } from '../../formats/otlp/messages.ts';
import { startReceiver } from './start-receiver.ts';

const JSON_TYPE = { 'content-type': 'application/json; charset=utf-8' };
const PROTOBUF = { 'content-type': 'application/x-protobuf' };
const GZIP = { ...PROTOBUF, 'content-encoding': 'gzip' };
const SPANS = exportOf([span(1), span(2)]);

async function start(isRepeated = false) {
  const started = await startReceiver(isRepeated);
  const { endpoint } = started;
  const post = (
    headers: Record<string, string>,
    body: Buffer | string,
    path = '/v1/traces',
    method = 'POST',
  ) => fetch(endpoint + path, { method, headers, body: new Uint8Array(Buffer.from(body)) });
  return { ...started, post };
}

describe('the receiver', () => {
  it('has written an export when it answers, in the encoding of the request', async () => {
    const { out, receiver, post } = await start();
    const answer = await post(GZIP, gzipSync(SPANS));
    expect([answer.status, answer.headers.get('content-type'), await answer.text()]).toEqual([
      200,
      PROTOBUF['content-type'],
      '',
    ]);
    const text =
      '{"resourceSpans":\r\n[{"scopeSpans":[{"spans":[{"endTimeUnixNano":1700000000000000001}]}]}]}';
    expect(await (await post(JSON_TYPE, text)).json()).toEqual({});
    const lines = readFileSync(join(out, 'traces.jsonl'), 'utf8').split('\n');
    expect(lines).toEqual([expect.stringContaining('0202020202020202'), text.replace('\r\n', ''), '']);
    expect(receiver.counts.traces).toBe(3);
  });

  it('accepts an empty export and writes nothing', async () => {
    const { out, post } = await start();
    expect([(await post(PROTOBUF, '')).status, (await post(JSON_TYPE, '{}')).status]).toEqual([200, 200]);
    expect(readdirSync(out)).toEqual([]);
  });

  const LARGE = Buffer.alloc(MAX_BODY_BYTES + 1);
  const EMPTY_SPANS = field(1, field(2, Buffer.alloc(2 * MAX_OBJECTS, field(2))));
  const EMPTY_JSON = `{"resourceSpans":[{"scopeSpans":[{"spans":[${'{},'.repeat(MAX_OBJECTS)}{}]}]}]}`;
  it.each<[string, number, Record<string, string>, Buffer | string, string?, string?]>([
    ['ends inside a field', 400, PROTOBUF, SPANS.subarray(0, -3)],
    ['wrong type', 400, PROTOBUF, exportOf([log('up')])],
    ['invalid JSON', 400, JSON_TYPE, '{"resourceSpans":['],
    ['must be a list', 400, JSON_TYPE, '{"resourceSpans":3}'],
    ['it holds logs', 400, JSON_TYPE, '{"resourceLogs":[]}'],
    ['not valid gzip', 400, GZIP, SPANS],
    ['web pages', 403, { ...JSON_TYPE, origin: 'http://example.com' }, '{}'],
    ['unknown path', 404, PROTOBUF, SPANS, '/v1/traces/x'],
    ['Use POST', 405, PROTOBUF, SPANS, '/v1/traces', 'PUT'],
    ['the body exceeds the limit of 16 MiB', 413, PROTOBUF, LARGE],
    ['unpacked body exceeds', 413, GZIP, gzipSync(LARGE)],
    ['1,000,000 objects', 413, GZIP, gzipSync(EMPTY_SPANS)],
    ['limit of 1,000,000 objects', 413, JSON_TYPE, EMPTY_JSON],
    ['Content-Type', 415, { 'content-type': 'text/plain' }, '{}'],
    ['Content-Encoding', 415, { ...PROTOBUF, 'content-encoding': 'br' }, SPANS],
  ])('says "%s" with status %i, and goes on', async (message, status, ...request) => {
    const { out, problems, folders, post } = await start();
    const answer = await post(...request);
    expect(folders.base.hasLostExports).toBe(![403, 405].includes(status));
    expect([answer.status, await answer.text()]).toEqual([status, expect.stringContaining(message)]);
    expect(answer.headers.has('access-control-allow-origin')).toBe(false);
    expect([problems, readdirSync(out)]).toEqual([[expect.stringContaining(message)], []]);
    expect((await post(PROTOBUF, SPANS)).status).toBe(200);
  });

  it('does not count the braces in a string as objects', async () => {
    const { post } = await start();
    const body = JSON.stringify({ note: `"${'{'.repeat(2 * MAX_OBJECTS)}` });
    expect((await post(JSON_TYPE, body)).status).toBe(200);
  });

  /** Sends the start of a body, and waits for the status. */
  async function statusOfUnfinished(endpoint: string, start: Buffer, headers = {}): Promise<number> {
    const sender = request(`${endpoint}/v1/traces`, { method: 'POST', headers: { ...PROTOBUF, ...headers } });
    sender.write(start);
    const [response] = await once(sender, 'response');
    sender.on('error', () => {});
    return response.statusCode;
  }

  it('refuses a body that is too large before it ends', async () => {
    const { endpoint } = await start();
    expect(await statusOfUnfinished(endpoint, SPANS, { 'content-length': LARGE.length })).toBe(413);
    expect(await statusOfUnfinished(endpoint, LARGE)).toBe(413);
  });

  it('asks for a retry when too much arrives at once', async () => {
    const { endpoint } = await start();
    const senders = Array.from({ length: 5 }, () => statusOfUnfinished(endpoint, LARGE.subarray(1)));
    expect(await Promise.race(senders)).toBe(429);
  });

  it('frees the room of a body that has ended', async () => {
    const { post } = await start();
    const body = '{}'.padEnd(MAX_BODY_BYTES);
    for (let i = 0; i < 5; i++) expect((await post(JSON_TYPE, body)).status).toBe(200);
  });

  it('asks for a retry when it cannot write', async () => {
    const { out, folders, receiver, post } = await start();
    mkdirSync(join(out, 'traces.jsonl'));
    const answer = await post(PROTOBUF, SPANS);
    expect([answer.status, answer.headers.get('retry-after')]).toEqual([503, '5']);
    expect([folders.base.hasFailedWrite, receiver.counts.traces]).toEqual([true, 0]);
  });

  it('reports a sender that uses TLS', async () => {
    const { endpoint, problems, folders } = await start();
    await once(connect(Number(new URL(endpoint).port), '127.0.0.1'), 'error');
    expect([problems, folders.base.hasLostExports]).toEqual([[expect.stringContaining('TLS')], true]);
  });

  it('puts each span of a late export into the run in which it began', async () => {
    const { out, folders, post } = await start(true);
    onTestFinished(() => void vi.useRealTimers());
    const startMs = Date.now();
    for (const run of [1, 2]) {
      vi.setSystemTime(startMs + run * 1_000);
      const folder = folders.startRun();
      folder.begin(['test']);
      if (run === 2) break;
      folder.finish({});
      folder.moveTo(join(out, 'run-1'));
    }
    const times = { before: startMs + 500, first: startMs + 1_500, second: startMs + 2_500, frozen: 1_000 };
    const spans = Object.entries(times).map(([name, ms]) => ({ name, startTimeUnixNano: `${ms}000000` }));
    const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'api' } }] };
    await post(JSON_TYPE, JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans }] }] }));
    const saved = (folder: string) => JSON.parse(readFileSync(join(out, folder, 'traces.jsonl'), 'utf8'));
    expect(['services', 'run-1', 'unfinished'].map(saved)).toEqual(
      [[spans[0]], [spans[1]], spans.slice(2)].map((own) => ({
        resourceSpans: [{ resource, scopeSpans: [{ spans: own }] }],
      })),
    );
  });

  it('names a port that is in use', async () => {
    const { endpoint, folders } = await start();
    const second = new Receiver(folders, () => {}).listen('127.0.0.1', Number(new URL(endpoint).port));
    await expect(second).rejects.toThrow(/is in use.*--port 0/);
  });
});

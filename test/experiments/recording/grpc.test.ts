import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { connect, constants } from 'node:http2';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MAX_BODY_BYTES } from '#experiments/recording/receiver/refusal';
import { exportOf, log, span } from '../../formats/otlp/messages.ts';
import { startReceiver } from './start-receiver.ts';

const SPANS = exportOf([span(1), span(2)]);
const LARGE = Buffer.alloc(MAX_BODY_BYTES + 1);
const GZIP = { 'grpc-encoding': 'gzip' };

function frame(message: Buffer, flag = 0): Buffer {
  const prefix = Buffer.of(flag, 0, 0, 0, 0);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

async function start() {
  const started = await startReceiver();
  const session = connect(started.endpoint, { maxSessionMemory: 200 }).on('error', () => {});
  onTestFinished(() => session.destroy());
  const open = (headers = {}) =>
    session
      .request({
        ':method': 'POST',
        ':path': '/opentelemetry.proto.collector.trace.v1.TraceService/Export',
        'content-type': 'application/grpc',
        ...headers,
      })
      .on('error', () => {});
  const statusOf = async (stream: ReturnType<typeof open>) => {
    const [trailers] = await once(stream.resume(), 'trailers');
    return [Number(trailers['grpc-status']), decodeURI(trailers['grpc-message'] ?? '')];
  };
  const call = (body: Buffer, headers = {}) => statusOf(open(headers).end(body));
  return { ...started, open, statusOf, call };
}

describe('the receiver, over gRPC', () => {
  it('has written an export when it answers, beside HTTP on the same port', async () => {
    const { out, endpoint, receiver, call } = await start();
    expect(await call(frame(SPANS))).toEqual([0, '']);
    expect(readFileSync(join(out, 'traces.jsonl'), 'utf8')).toContain('0202020202020202');
    expect(await call(frame(gzipSync(SPANS), 1), GZIP)).toEqual([0, '']);
    // Compression is chosen for each message.
    expect(await call(frame(SPANS), GZIP)).toEqual([0, '']);
    const headers = { 'content-type': 'application/x-protobuf' };
    await fetch(`${endpoint}/v1/traces`, { method: 'POST', headers, body: new Uint8Array(SPANS) });
    expect(receiver.counts.traces).toBe(8);
  });

  it.each<[string, number, Buffer, object?]>([
    ['ends inside a field', 3, frame(SPANS.subarray(0, -3))],
    ['wrong type', 3, frame(exportOf([log('up')]))],
    ['exactly one whole message', 3, frame(SPANS).subarray(0, -3)],
    ['one whole message', 3, Buffer.concat([frame(SPANS), frame(SPANS)])],
    ['not valid gzip', 3, frame(SPANS, 1), GZIP],
    ['the body exceeds the limit of 16 MiB', 8, frame(LARGE)],
    ['unpacked body exceeds', 8, frame(gzipSync(LARGE), 1), GZIP],
    ['grpc-encoding', 12, frame(SPANS, 1), { 'grpc-encoding': 'snappy' }],
    ['Content-Type', 12, frame(SPANS), { 'content-type': 'application/grpc+json' }],
    ['unknown method', 12, frame(SPANS), { ':path': '/grpc.health.v1.Health/Check' }],
  ])('says "%s" with code %i, and goes on', async (message, code, ...request) => {
    const { out, problems, folders, call } = await start();
    expect(await call(...request)).toEqual([code, expect.stringContaining(message)]);
    expect(folders.base.hasLostExports).toBe(message !== 'unknown method');
    expect([problems, readdirSync(out)]).toEqual([[expect.stringContaining(message)], []]);
    expect(await call(frame(SPANS))).toEqual([0, '']);
  });

  it('refuses a message that is too large by its prefix', async () => {
    const { open, statusOf } = await start();
    const stream = open();
    stream.write(frame(LARGE).subarray(0, 100));
    expect((await statusOf(stream))[0]).toBe(8);
  });

  it('answers UNAVAILABLE when too much arrives at once, and when it cannot write', async () => {
    const { out, open, statusOf, call } = await start();
    mkdirSync(join(out, 'traces.jsonl'));
    expect(await call(frame(SPANS))).toEqual([14, expect.stringContaining('cannot write')]);
    const unfinished = frame(LARGE.subarray(1)).subarray(0, -1);
    const streams = Array.from({ length: 5 }, () => open());
    const answers = streams.map(statusOf);
    for (const stream of streams) stream.write(unfinished);
    expect(await Promise.race(answers)).toEqual([14, expect.stringContaining('Retry')]);
  });

  it('counts a call that is canceled inside its message as lost', async () => {
    const { open, folders } = await start();
    const stream = open();
    stream.write(frame(SPANS).subarray(0, 9), () => stream.close(constants.NGHTTP2_CANCEL));
    await vi.waitUntil(() => folders.base.hasLostExports, 60_000);
    expect(folders.base.isEmpty).toBe(true);
  });
});

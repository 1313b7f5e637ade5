// Jaeger with its memory store. Spans are loaded through the Zipkin endpoint, the only one that takes JSON.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { fromConda } from './install.ts';
import { freePort, serverFolder, startServer } from './process.ts';

/** By default each of these listens on all interfaces. */
const LISTENERS = [
  'admin.http.host-port',
  'collector.grpc-server.host-port',
  'collector.http-server.host-port',
  'collector.zipkin.host-port',
  'http-server.host-port',
  'processor.jaeger-binary.server-host-port',
  'processor.jaeger-compact.server-host-port',
  'processor.zipkin-compact.server-host-port',
  'query.grpc-server.host-port',
  'query.http-server.host-port',
];

export interface ZipkinSpan {
  traceId: string;
  id: string;
  parentId?: string;
  name: string;
  kind?: string;
  timestamp: number;
  duration: number;
  localEndpoint: { serviceName: string };
  tags?: Record<string, string>;
}

export async function startJaeger(spans: ZipkinSpan[]) {
  const address: Record<string, string> = {};
  for (const flag of LISTENERS) address[flag] = `127.0.0.1:${await freePort()}`;
  const folder = serverFolder('jaeger');
  const url = `http://${address['query.http-server.host-port']}`;
  const server = await startServer({
    program: join(fromConda('jaeger-all-in-one'), 'bin/jaeger-all-in-one'),
    args: [
      ...LISTENERS.map((flag) => `--${flag}=${address[flag]}`),
      `--reporter.grpc.host-port=${address['collector.grpc-server.host-port']}`,
      `--collector.queue-size=${spans.length + 1}`,
    ],
    // Otherwise it sends traces of its own to the default port.
    env: { JAEGER_DISABLED: 'true' },
    folder,
    // Its api/v3 is a gateway to gRPC, which connects a second later.
    ready: `${url}/api/v3/services`,
  });
  const kill = async () => {
    await server.kill();
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    await load(spans, address['collector.zipkin.host-port'], address['admin.http.host-port']);
  } catch (error) {
    await kill();
    throw error;
  }
  return { url, kill };
}

/** The collector stores spans after it has answered, so this waits for its counters. */
async function load(spans: ZipkinSpan[], zipkin: string, admin: string) {
  const loaded = await fetch(`http://${zipkin}/api/v2/spans`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(spans),
  });
  expect(loaded.status, await loaded.text()).toBe(202);
  await vi.waitFor(
    async () => {
      const metrics = await (await fetch(`http://${admin}/metrics`)).text();
      const saved = [...metrics.matchAll(/^jaeger_spans_saved_by_svc_total\{.*\} (\d+)$/gm)];
      expect(saved.reduce((sum, [, count]) => sum + Number(count), 0)).toBe(spans.length);
    },
    { timeout: 120_000, interval: 200 },
  );
}

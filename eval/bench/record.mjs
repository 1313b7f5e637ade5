// Measures `dsdebug record`: spans per second and peak memory, over HTTP in both encodings and over gRPC, for two lengths of a run.
// The batches are those of the OpenTelemetry SDK, captured once and sent again over two connections.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { Agent, createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Client, credentials } from '@grpc/grpc-js';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';

const BATCH_SPANS = 512;
const CHECKPOINTS = [500, 2_000];
const GRPC_METHOD = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

async function captureBatch(Exporter) {
  let batch;
  const server = createServer(async (incoming, response) => {
    batch = { type: incoming.headers['content-type'], body: await buffer(incoming) };
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const exporter = new Exporter({ url: `http://127.0.0.1:${server.address().port}/v1/traces` });
  const provider = new TracerProvider({ spanProcessors: [new BatchSpanProcessor({ exporter })] });
  for (let i = 0; i < BATCH_SPANS; i++) {
    const attributes = {
      'http.request.method': 'GET',
      'http.route': '/orders/:id',
      'url.path': `/orders/${i}`,
      'http.response.status_code': 200,
      'server.address': 'orders',
      'server.port': 8080,
    };
    provider.getTracer('bench').startSpan('GET /orders/:id', { attributes }).end();
  }
  await provider.forceFlush();
  await provider.shutdown();
  server.close();
  server.closeAllConnections();
  return batch;
}

/** Each sender has a connection of its own, and returns once an export is acknowledged. */
function httpSender(endpoint, { type, body }) {
  const agent = new Agent({ keepAlive: true });
  return {
    async send() {
      const post = request(`${endpoint}/v1/traces`, {
        method: 'POST',
        agent,
        headers: { 'content-type': type },
      });
      const [response] = await once(post.end(body), 'response');
      const answer = await buffer(response);
      if (response.statusCode !== 200) throw new Error(`${response.statusCode}: ${answer}`);
    },
    close: () => agent.destroy(),
  };
}

function grpcSender(endpoint, { body }) {
  const options = { 'grpc.use_local_subchannel_pool': 1 };
  const client = new Client(new URL(endpoint).host, credentials.createInsecure(), options);
  const call = promisify(client.makeUnaryRequest.bind(client));
  const asIs = (bytes) => bytes;
  return { send: () => call(GRPC_METHOD, asIs, asIs, body), close: () => client.close() };
}

async function measure(name, batch, connect) {
  const out = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
  const recorder = fork(CLI, ['record', '--out', out, '--port', '0'], {
    execArgv: ['--import', new URL('report-usage.mjs', import.meta.url).href],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const senders = [];
  try {
    const [endpoint] = /http:\S+/.exec(await once(recorder.stderr, 'data'));
    senders.push(connect(endpoint, batch), connect(endpoint, batch));
    let sent = 0;
    const sendUntil = async (sender, batches) => {
      while (sent < batches) {
        sent++;
        await sender.send();
      }
    };
    const startMs = performance.now();
    for (const batches of CHECKPOINTS) {
      await Promise.all(senders.map((sender) => sendUntil(sender, batches)));
      const seconds = (performance.now() - startMs) / 1_000;
      recorder.send('usage');
      const [{ cpuS, peakMib }] = await once(recorder, 'message');
      const spans = sent * BATCH_SPANS;
      process.stdout.write(
        `${name}: ${spans} spans, ${Math.round(spans / seconds)} per second, ${Math.round(spans / cpuS)} per CPU second, peak ${Math.round(peakMib)} MiB\n`,
      );
    }
  } finally {
    for (const sender of senders) sender.close();
    recorder.kill('SIGINT');
    await once(recorder, 'exit');
    rmSync(out, { recursive: true });
  }
}

const protobuf = await captureBatch(ProtobufExporter);
await measure('HTTP, protobuf', protobuf, httpSender);
await measure('HTTP, JSON', await captureBatch(JsonExporter), httpSender);
await measure('gRPC', protobuf, grpcSender);

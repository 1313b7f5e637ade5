// A service with the OpenTelemetry SDK, configured only by the environment. It handles ten requests, of which three
// fail, and prints each log record that it exports. Usage: sdk-program.mjs http|proto|grpc [crash]
import { resourceFromAttributes } from '@opentelemetry/resources';
import { BatchLogRecordProcessor, LoggerProvider } from '@opentelemetry/sdk-logs';
import { MeterProvider, PeriodicExportingMetricReader } from '@opentelemetry/sdk-metrics';
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';

const [encoding, ending] = process.argv.slice(2);
const [{ OTLPTraceExporter }, { OTLPLogExporter }, { OTLPMetricExporter }] = await Promise.all(
  {
    proto: () => [
      import('@opentelemetry/exporter-trace-otlp-proto'),
      import('@opentelemetry/exporter-logs-otlp-proto'),
      import('@opentelemetry/exporter-metrics-otlp-proto'),
    ],
    http: () => [
      import('@opentelemetry/exporter-trace-otlp-http'),
      import('@opentelemetry/exporter-logs-otlp-http'),
      import('@opentelemetry/exporter-metrics-otlp-http'),
    ],
    grpc: () => [
      import('@opentelemetry/exporter-trace-otlp-grpc'),
      import('@opentelemetry/exporter-logs-otlp-grpc'),
      import('@opentelemetry/exporter-metrics-otlp-grpc'),
    ],
  }[encoding](),
);
const resource = resourceFromAttributes({ 'service.name': 'stock' });
const traces = new TracerProvider({
  resource,
  spanProcessors: [new BatchSpanProcessor({ exporter: new OTLPTraceExporter() })],
});
const logs = new LoggerProvider({
  resource,
  processors: [new BatchLogRecordProcessor({ exporter: new OTLPLogExporter() })],
});
const metrics = new MeterProvider({
  resource,
  readers: [new PeriodicExportingMetricReader({ exporter: new OTLPMetricExporter() })],
});
const requests = metrics.getMeter('test').createCounter('requests');
const latency = metrics.getMeter('test').createHistogram('latency');

for (let i = 0; i < 10; i++) {
  const [level, msg] = i < 7 ? ['info', 'lookup done'] : ['error', 'lookup failed'];
  const attributes = { item: i, delta: -i, ratio: 0.5, cached: false, tags: ['é', 'b'] };
  const span = traces.getTracer('test').startSpan('GET /stock', { kind: 1, attributes });
  if (level === 'error') span.setStatus({ code: 2, message: msg });
  span.end();
  const time = Date.now();
  logs.getLogger('test').emit({ timestamp: time, severityText: level, body: msg });
  process.stdout.write(`${JSON.stringify({ level, time, msg })}\n`);
  requests.add(1);
  latency.record(i);
}
await Promise.all([traces.shutdown(), logs.shutdown(), metrics.shutdown()]);
if (ending === 'crash') throw new Error('stock table missing');

// One hour of a shop's spans and logs, as the file exporter of the OpenTelemetry Collector writes them.
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { encodeExport } from './encode-otlp.mjs';
import { routineMessages } from './log-messages.mjs';
import { createRandom } from './random.mjs';

export const FAILING_SERVICE = 'payments';
const CALLS = {
  frontend: ['catalog', 'cart', 'checkout'],
  catalog: ['search'],
  checkout: ['inventory', 'shipping', FAILING_SERVICE],
};
/** About the size of one request's spans and records. */
const REQUEST_BYTES = 8_950;
const REQUESTS_PER_BATCH = 20;
const [SERVER, CLIENT, ERROR] = [2, 3, 2];

const nanos = (ms) => `${Math.floor(ms * 1000)}000`;
const attributes = (values) =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
  }));

/** The folders of the same exports: a JSON file for each signal, one JSON file for both, and protobuf. */
export const OTLP_FOLDERS = { json: 'otlp', mixed: 'otlp-mixed', protobuf: 'otlp-protobuf' };

/** Writes about `bytes` of JSON, or as many exports, to each of those folders. Returns the counts of their items. */
export function writeOtlp(folder, bytes, { startMs, spanMs, isFaultAt }) {
  const random = createRandom(20_260_116);
  const routineMessage = routineMessages(random);
  const pending = { spans: new Map(), logRecords: new Map() };
  const counts = { spans: 0, logRecords: 0 };
  const add = (kind, service, item) => {
    if (!pending[kind].has(service)) pending[kind].set(service, []);
    pending[kind].get(service).push(item);
    counts[kind]++;
  };

  function addSpan(service, kind, callee, ids, fromMs, { endMs, isFailed }) {
    add('spans', service, {
      ...ids,
      name: `POST /${callee}`,
      kind,
      startTimeUnixNano: nanos(fromMs),
      endTimeUnixNano: nanos(endMs),
      attributes: attributes({
        'http.request.method': 'POST',
        'http.route': `/${callee}`,
        'http.response.status_code': isFailed ? 500 : 200,
      }),
      status: isFailed ? { code: ERROR } : {},
    });
  }

  function serve(service, traceId, parentSpanId, fromMs) {
    const spanId = random.hex(16);
    const outcome = { endMs: fromMs + 1 + 8 * random.fraction(), isFailed: false };
    for (const callee of CALLS[service] ?? []) {
      const ids = { traceId, spanId: random.hex(16), parentSpanId: spanId };
      const called = serve(callee, traceId, ids.spanId, outcome.endMs);
      addSpan(service, CLIENT, callee, ids, outcome.endMs, called);
      outcome.endMs = called.endMs + 0.2;
      outcome.isFailed ||= called.isFailed;
    }
    const isCause = service === FAILING_SERVICE && isFaultAt(fromMs);
    outcome.isFailed ||= isCause;
    const { level, text } = isCause
      ? { level: 'error', text: `Could not record payment ${random.below(1e6)}: no space left on device` }
      : routineMessage();
    add('logRecords', service, {
      timeUnixNano: nanos(outcome.endMs),
      severityText: level.toUpperCase(),
      body: { stringValue: text },
      attributes: attributes({ 'tenant.id': `t-${random.below(20)}` }),
      traceId,
      spanId,
    });
    addSpan(service, SERVER, service, { traceId, spanId, parentSpanId }, fromMs, outcome);
    return outcome;
  }

  function flush(file, signal, kind) {
    const resources = Array.from(pending[kind], ([service, items]) => ({
      resource: { attributes: attributes({ 'service.name': service }) },
      [`scope${signal}`]: [{ scope: { name: 'http' }, [kind]: items }],
    }));
    const request = { [`resource${signal}`]: resources };
    const line = `${JSON.stringify(request)}\n`;
    appendFileSync(join(folder, OTLP_FOLDERS.json, `${file}.jsonl`), line);
    appendFileSync(join(folder, OTLP_FOLDERS.mixed, 'signals.jsonl'), line);
    appendFileSync(join(folder, OTLP_FOLDERS.protobuf, `${file}.pb`), encodeExport(request));
    pending[kind].clear();
  }

  for (const name of Object.values(OTLP_FOLDERS)) mkdirSync(join(folder, name));
  const requests = Math.ceil(bytes / REQUEST_BYTES);
  for (let i = 1; i <= requests; i++) {
    serve('frontend', random.hex(32), undefined, startMs + (i / requests) * spanMs);
    if (i % REQUESTS_PER_BATCH !== 0 && i < requests) continue;
    flush('traces', 'Spans', 'spans');
    flush('logs', 'Logs', 'logRecords');
  }
  return counts;
}

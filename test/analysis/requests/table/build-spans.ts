// Builds OTLP spans of a small system, one trace a second.

export const START_MS = Date.parse('2026-11-02T14:00:00Z');
export const KIND = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 };

const attributesOf = (values) =>
  Object.entries(values).map(([key, value]) => ({ key, value: { stringValue: `${value}` } }));
const nanos = (ms) => `${BigInt(Math.round(ms * 1_000)) * 1_000n}`;

/** A span of `service`: `ms` is its own time, `waitMs` passes before it starts, and its `parts` run in turn. */
export const span = (service, name, kind, more = {}) => ({ service, name, kind, ms: 3, parts: [], ...more });

/** A server span with a route, as the HTTP instrumentation records it. */
export const serve = (service, path, more = {}) =>
  span(service, `GET ${path}`, KIND.server, {
    ...more,
    attributes: { 'http.response.status_code': more.status ?? 200, ...more.attributes },
  });

/** A client span that is only called `GET`. `ms` is the time on the way. */
export const call = (from, server, more = {}) =>
  span(from, 'GET', KIND.client, {
    ms: 1,
    parts: [server],
    error: server.status >= 400 ? '' : undefined,
    ...more,
    attributes: {
      'url.path': server.name.slice('GET '.length),
      'server.address': server.service,
      'http.response.status_code': server.status ?? 200,
    },
  });

export const query = (from, text, more = {}) =>
  span(from, 'pg.query:SELECT', KIND.client, {
    attributes: { 'db.query.text': text, 'server.address': 'db', 'server.port': 5432 },
    ...more,
  });

/** `count` traces. `rootOf` gets the number of a trace and whether it is in the second half. */
export function spansOf(count, rootOf) {
  const resourceSpans = [];
  for (let i = 0; i < count; i++) {
    let ids = 0;
    const add = (one, parentSpanId, startMs) => {
      const spanId = `${++ids}`.padStart(16, 'b');
      const ms = one.ms * (1 + (i % 5) / 50);
      let endMs = startMs + ms / 2;
      for (const part of one.parts) {
        if (part.waitMs === undefined) endMs = add(part, spanId, endMs);
        else add(part, spanId, endMs + ms + part.waitMs);
      }
      endMs += ms / 2;
      const made = {
        traceId: `${i + 1}`.padStart(32, 'a'),
        spanId,
        parentSpanId,
        name: one.name,
        kind: one.kind,
        startTimeUnixNano: nanos(startMs),
        endTimeUnixNano: nanos(endMs),
        attributes: attributesOf(one.attributes ?? {}),
        status: one.error === undefined ? {} : { code: 2, message: one.error },
      };
      const resource = { attributes: attributesOf({ 'service.name': one.service, ...one.resource }) };
      resourceSpans.push({ resource, scopeSpans: [{ spans: [made] }] });
      return endMs;
    };
    add(rootOf(i, i >= count / 2), undefined, START_MS + i * 1_000);
  }
  return JSON.stringify({ resourceSpans });
}

/** JSON log lines, one a second. `fieldsOf` may return nothing. */
export function linesOf(count, fieldsOf) {
  return Array.from({ length: count }, (_, i) => {
    const fields = fieldsOf(i, i >= count / 2);
    const time = new Date(START_MS + i * 1_000 + 2).toISOString();
    return fields ? `${JSON.stringify({ time, level: 'info', ...fields })}\n` : '';
  }).join('');
}

// Tempo's HTTP API as its documentation describes it. Of TraceQL it knows only the service name.
import { serve } from './harness.ts';

const base64 = (hex: string) => Buffer.from(hex, 'hex').toString('base64');
const nanos = (ms: number) => `${BigInt(ms) * 1_000_000n}`;

/** A trace with ids in base64. Each span is the child of the one before. */
export function otlpTrace(id: string, spans: { startMs: number; service?: string; more?: object }[]) {
  const spanId = (index: number) => base64(`${id.slice(-14)}0${index + 1}`);
  return {
    resourceSpans: spans.map(({ startMs, service = 'api', more }, index) => ({
      resource: { attributes: [{ key: 'service.name', value: { stringValue: service } }] },
      scopeSpans: [
        {
          scope: { name: 'http' },
          spans: [
            {
              traceId: base64(id),
              spanId: spanId(index),
              ...(index > 0 && { parentSpanId: spanId(index - 1) }),
              name: 'GET /',
              kind: 'SPAN_KIND_SERVER',
              startTimeUnixNano: nanos(startMs),
              endTimeUnixNano: nanos(startMs + 5),
              ...more,
            },
          ],
        },
      ],
    })),
  };
}

type Trace = ReturnType<typeof otlpTrace>;

/** `intercept` may answer a request in place of the stand-in. */
export async function startTempo(
  traces: Map<string, Trace>,
  intercept: Parameters<typeof serve>[0] = () => undefined,
) {
  const servicesOf = ({ resourceSpans }: Trace) =>
    resourceSpans.map(
      ({ resource }) => resource.attributes.find(({ key }) => key === 'service.name').value.stringValue,
    );
  const secondsOf = ({ resourceSpans }: Trace, key: string) =>
    resourceSpans.flatMap(({ scopeSpans }) =>
      scopeSpans.flatMap(({ spans }) => spans.map((span) => Number(span[key]) / 1e9)),
    );
  return serve(async (request, response) => {
    const given = await intercept(request, response);
    if (given !== undefined) return given;
    const { pathname, searchParams } = request.url;
    const [, version, id] = /^\/api(\/v2)?\/traces\/(\w+)$/.exec(pathname) ?? [];
    if (version) return { trace: traces.get(id) ?? {} };
    if (id)
      return traces.has(id) ? { batches: traces.get(id)?.resourceSpans } : response.writeHead(404).end();
    if (pathname === '/api/v2/search/tags')
      return { scopes: [{ name: 'resource', tags: ['service.name', 'a b'] }] };
    if (pathname.endsWith('/values')) {
      const values = pathname.includes('service.name')
        ? new Set([...traces.values()].flatMap(servicesOf))
        : [];
      return { tagValues: [...values].map((value) => ({ type: 'string', value })) };
    }
    const [start, end, limit] = ['start', 'end', 'limit'].map((name) => Number(searchParams.get(name)));
    if (!(Number.isInteger(start) && Number.isInteger(end) && start < end))
      return response.writeHead(400).end('bad range');
    const service = /service\.name ?= ?"(.*)"/.exec(searchParams.get('q') ?? '')?.[1];
    const found = [...traces]
      .filter(([, trace]) => service === undefined || servicesOf(trace).includes(service))
      .map(([traceID, trace]) => ({
        traceID: traceID.replace(/^0+/, ''),
        from: Math.min(...secondsOf(trace, 'startTimeUnixNano')),
        to: Math.max(...secondsOf(trace, 'endTimeUnixNano')),
      }))
      .filter(({ from, to }) => from <= end && to >= start)
      .map(({ traceID, from, to }) => ({
        traceID,
        startTimeUnixNano: nanos(Math.floor(from * 1000)),
        durationMs: Math.round((to - from) * 1000),
      }));
    return {
      ...(found.length > 0 && { traces: found.slice(-limit).reverse() }),
      metrics: { totalJobs: 4, completedJobs: found.length >= limit ? 1 : 4 },
    };
  });
}

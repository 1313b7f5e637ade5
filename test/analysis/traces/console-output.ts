import { inspect } from 'node:util';

/** What the console exporters print for one request: `web` calls `db`, which fails. */

export const TRACE_ID = 'ab'.repeat(16);
const START_MS = Date.parse('2026-11-02T10:00:00Z');
const ROOT_ID = '00000000000000a1';
const SPANS = [
  {
    name: 'query',
    service: 'db',
    id: '00000000000000a2',
    parent: ROOT_ID,
    from: 100,
    to: 900,
    error: `can't lock "t"`,
  },
  { name: 'GET /cart', service: 'web', id: ROOT_ID, from: 0, to: 1_000 },
];
const iso = (ms) => new Date(START_MS + ms).toISOString().replace('Z', '250Z');

const python = ({ name, service, id, parent, from, to, error }) => ({
  name,
  context: { trace_id: `0x${TRACE_ID}`, span_id: `0x${id}`, trace_state: '[]' },
  kind: 'SpanKind.SERVER',
  parent_id: parent ? `0x${parent}` : null,
  start_time: iso(from),
  end_time: iso(to),
  status: { status_code: error ? 'ERROR' : 'UNSET', description: error },
  attributes: {},
  events: [],
  links: [],
  resource: { attributes: { 'service.name': service }, schema_url: '' },
});

const go = ({ name, service, id, parent, from, to, error }) => ({
  Name: name,
  SpanContext: { TraceID: TRACE_ID, SpanID: id },
  Parent: { SpanID: parent ?? '0'.repeat(16) },
  SpanKind: 2,
  StartTime: iso(from),
  EndTime: iso(to),
  Attributes: null,
  Status: { Code: error ? 'Error' : 'Unset', Description: error ?? '' },
  Resource: [{ Key: 'service.name', Value: { Type: 'STRING', Value: service } }],
});

const node = ({ name, service, id, parent, from, to, error }) => ({
  resource: { attributes: { 'service.name': service, 'process.command_args': Array(120).fill('-v') } },
  instrumentationScope: { name: 'shop', version: undefined },
  traceId: TRACE_ID,
  parentSpanContext: parent && { traceId: TRACE_ID, spanId: parent, traceState: new Map([['a', 'b']]) },
  name,
  id,
  kind: 1,
  timestamp: (START_MS + from) * 1_000 + 250,
  duration: (to - from) * 1_000,
  attributes: {},
  status: { code: error ? 2 : 0, message: error },
  events: [
    {
      name: 'note',
      attributes: { stack: '    at run (/app/a.js:1:2)\n'.repeat(5), deep: [[1]] },
      time: [START_MS / 1e3, 5],
    },
  ],
  links: [],
});

/** The text of each span, by exporter. */
export const CONSOLE_SPANS = {
  Python: SPANS.map((span) => `${JSON.stringify(python(span), null, 4)}\n`),
  'Python on one line': SPANS.map((span) => `${JSON.stringify(python(span))}\n`),
  Go: SPANS.map((span) => `${JSON.stringify(go(span), null, '\t')}\n`),
  'Node.js': SPANS.map((span) => `${inspect(node(span), { depth: 3 })}\n`),
};

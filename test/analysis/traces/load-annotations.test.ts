import { describe, expect, it } from 'vitest';
import { loadAnnotations } from '#analysis/traces/load-annotations';
import { readAnnotations } from '#telemetry/spans/readers/span-annotations';
import { reconstruct } from './fixtures.ts';

const START_US = 1_700_000_000_000_000;
const TRACE = '4bf92f3577b34da6a3ce929d0e0e4736';
const SPAN = '00f067aa0ba902b7';
const text = (key: string, stringValue: string) => ({ key, value: { stringValue } });

/** The annotations of each span of the trace, in tree order. */
async function load(files: Record<string, unknown>, context = {}) {
  const found = await reconstruct(files, { trace_id: TRACE });
  const { tree } = found.described;
  const spans = tree.nodes.map(({ span }) => span);
  await loadAnnotations(found, spans, { baseFolder: '.', ...context });
  return { spans: spans.map((span) => found.annotations.get(span)), warning: found.answer.warnings?.[0] };
}

const otlp = (traceId: string, user: string) => ({
  resourceSpans: [
    {
      scopeSpans: [
        {
          spans: [
            {
              traceId,
              spanId: SPAN,
              name: 'get',
              startTimeUnixNano: `${START_US}000`,
              endTimeUnixNano: `${START_US + 900}000`,
              attributes: [text('user', user)],
              events: [{ name: 'retry', timeUnixNano: `${START_US + 5}000`, attributes: [text('n', '2')] }],
            },
          ],
        },
      ],
      resource: { attributes: [text('service.name', user)] },
    },
  ],
});
const jaeger = {
  traceID: TRACE,
  spanID: SPAN,
  operationName: 'get',
  startTime: START_US,
  duration: 900,
  tags: [{ key: 'user', type: 'string', value: 'ann' }],
  logs: [
    {
      timestamp: START_US + 5,
      fields: [
        { key: 'event', value: 'retry' },
        { key: 'n', value: 2 },
      ],
    },
  ],
};
const PROCESS = { serviceName: 'ann', tags: [{ key: 'service.name', value: 'ann' }] };

describe('loadAnnotations', () => {
  it.each([
    ['OTLP', [otlp('ab', 'bob'), otlp(TRACE, 'ann')].map((one) => JSON.stringify(one)).join('\n')],
    ['Jaeger', { data: [{ spans: [{ ...jaeger, processID: 'p1' }], processes: { p1: PROCESS } }] }],
    ['an Elasticsearch dump', { _source: { ...jaeger, process: PROCESS } }],
  ])('reads the attributes, events and resource of a span from %s', async (_, file) => {
    expect(await load({ 'a.json': file })).toEqual({
      spans: [
        {
          attributes: [['user', 'ann']],
          events: [{ timeUs: START_US + 5, name: 'retry', attributes: [['n', '2']] }],
          resource: [['service.name', 'ann']],
          omitted: 0,
        },
      ],
    });
  });

  it('keeps the two sides of a Zipkin call apart, and merges a late part', async () => {
    const side = (kind: string, serviceName: string, more: object) => ({
      traceId: TRACE,
      id: SPAN,
      kind,
      localEndpoint: { serviceName },
      ...more,
    });
    const timed = { name: 'get', timestamp: START_US, duration: 9 };
    const { spans } = await load({
      'a.json': [
        side('CLIENT', 'web', {
          ...timed,
          tags: { a: '1' },
          annotations: [{ timestamp: START_US, value: 'ws' }],
        }),
        side('SERVER', 'db', { ...timed, shared: true, tags: { b: '2' } }),
      ],
      'b.json': [side('CLIENT', 'web', { tags: { c: '3' } })],
    });
    expect(spans.map(({ attributes }) => Object.fromEntries(attributes))).toEqual([
      { a: '1', c: '3' },
      { b: '2' },
    ]);
    expect(spans.map(({ events }) => events.map(({ name }) => name))).toEqual([['ws'], []]);
  });

  it('says so when the time budget has run out', async () => {
    const { spans, warning } = await load({ 'a.json': otlp(TRACE, 'ann') }, { deadlineMs: 0 });
    expect(spans).toEqual([undefined]);
    expect(warning).toMatch(/1 of 1 span were not read: the time budget ran out/);
  });
});

describe('readAnnotations', () => {
  const SECRET = 'hunter2Xy9abcQ7';
  const list = (...values: object[]) => ({ arrayValue: { values } });

  it.each([
    ['db.password', { stringValue: SECRET }],
    ['http.request.header.authorization', list({ stringValue: `Bearer ${SECRET}` })],
    ['http.request.header.cookie', list({ stringValue: `sid=${SECRET}` })],
    ['http.request.header.x-api-key', list({ stringValue: SECRET })],
    ['url.full', { stringValue: `https://a.example/?access_token=${SECRET}` }],
    ['db.connection_string', { stringValue: `postgres://app:${SECRET}@db/shop` }],
    ['login', { kvlistValue: { values: [text('password', SECRET)] } }],
    ['body', { stringValue: `{"password":"${SECRET}"}` }],
  ])('masks the secret in %s', (key, value) => {
    const attributes = [{ key, value }];
    const json = JSON.stringify(readAnnotations({ attributes, events: [{ name: 'x', attributes }] }));
    expect(json).not.toContain(SECRET);
    expect(json).toContain('[REDACTED]');
  });

  it.each([
    ['db.statement', { stringValue: 'SELECT 1' }, 'SELECT 1'],
    ['gen_ai.usage.input_tokens', { intValue: '1200' }, '1200'],
    ['cache.hit', { boolValue: false }, 'false'],
    ['ratio', { double_value: 0 }, '0'],
    ['regions', list({ stringValue: 'eu' }), 'eu'],
    ['empty', {}, ''],
    ['__proto__', { stringValue: 'x' }, 'x'],
  ])('keeps %s', (key, value, shown) => {
    expect(readAnnotations({ attributes: [{ key, value }] }).attributes).toEqual([[key, shown]]);
  });

  it('bounds the number, length and depth of values', () => {
    const deep = JSON.parse(`${'{"a":'.repeat(2000)}1${'}'.repeat(2000)}`);
    const many = Object.fromEntries(Array.from({ length: 200 }, (_, i) => [`k${i}`, 'v']));
    const { attributes, omitted } = readAnnotations({ tags: { long: 'so '.repeat(9000), deep, ...many } });
    expect([attributes.length, omitted]).toEqual([128, 74]);
    expect(attributes[0][1]).toMatch(/^.{1999}…$/);
    expect(attributes[1][1]).toBe('…');
  });
});

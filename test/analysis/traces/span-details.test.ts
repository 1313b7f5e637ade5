import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { callTrace } from './fixtures.ts';

const TRACE = '4bf92f3577b34da6a3ce929d0e0e4736';
const START_US = 1_700_000_000_000_000;
const id = (n: number): string => `${n}`.padStart(16, 'a');
const list = (values: object) =>
  Object.entries(values).map(([key, stringValue]) => ({ key, value: { stringValue } }));

/** One line of an OTLP export. Span `n` starts after `n` ms. */
function span(
  n: number,
  parent: number,
  service: string,
  ms: number,
  { attributes = {}, resource = {}, ...rest }: Record<string, object> = {},
): string {
  const one = {
    traceId: TRACE,
    spanId: id(n),
    ...(parent > 0 && { parentSpanId: id(parent) }),
    name: `op ${n}`,
    startTimeUnixNano: `${START_US + n * 1000}000`,
    endTimeUnixNano: `${START_US + (n + ms) * 1000}000`,
    attributes: list(attributes),
    ...rest,
  };
  const process = { attributes: list({ 'service.name': service, ...resource }) };
  return JSON.stringify({ resourceSpans: [{ resource: process, scopeSpans: [{ spans: [one] }] }] });
}

const log = (msg: string, fields: object = {}): string =>
  JSON.stringify({
    time: '2023-11-14T22:13:20.005Z',
    level: 'info',
    service: 'web',
    msg,
    trace_id: TRACE,
    ...fields,
  });

const show = (spans: string[], logs: string[] = [], args: object = {}) =>
  callTrace({ 'a.json': spans.join('\n'), 'b.log': logs.join('\n') }, { trace_id: TRACE, ...args });

const FAILED = { status: { code: 2 } };

describe('the details of a trace', () => {
  it('cover the root, the slow and the failed spans, and no others', async () => {
    const own = (n: number) => ({ attributes: { n: `${n}` } });
    const { data, text } = await show([
      span(1, 0, 'web', 100, own(1)),
      span(2, 1, 'web', 1, own(2)),
      span(3, 1, 'pay', 1, { ...own(3), ...FAILED }),
      span(4, 1, 'db', 90, own(4)),
    ]);
    expect(data.trace.span_details.map(({ attributes }) => attributes.n)).toEqual(['1', '3', '4']);
    expect(text).toContain(`${id(3)} | pay     | op 3      | n=3`);
    expect(data.omissions).toBeUndefined();
  });

  it('give the values of ancestors and resources once, unless they differ', async () => {
    const on = (pod: string, code: string) => ({
      ...FAILED,
      attributes: { tenant: 'acme', code },
      resource: {
        'telemetry.sdk.name': 'otel',
        'k8s.pod.name': pod,
        'service.instance.id': pod,
        'service.version': '2.1',
      },
    });
    const { data } = await show([
      span(1, 0, 'web', 9, on('web-1', '200')),
      span(2, 1, 'web', 7, on('web-1', '500')),
      span(3, 2, 'web', 5, on('web-2', '200')),
    ]);
    expect(data.trace.span_details.map(({ attributes, resource }) => [attributes, resource])).toEqual([
      [
        { tenant: 'acme', code: '200' },
        { 'service.version': '2.1', 'k8s.pod.name': 'web-1' },
      ],
      [{ code: '500' }, undefined],
      [{ code: '200' }, { 'k8s.pod.name': 'web-2' }],
    ]);
  });

  it('give an exception at its deepest span, with the innermost cause of a long stack trace', async () => {
    const stack = [
      'shop.PayException: charge failed',
      ...Array.from({ length: 200 }, (_, i) => `\tat shop.Layer${i}.call(Layer.java:1)`),
      'Caused by: java.net.ConnectException: refused, password=hunter2Xy9abcQ7',
      '\tat java.net.Socket.connect(Socket.java:5)',
      '\tat shop.Pool.open(Pool.java:42)',
    ].join('\n');
    const attributes = list({ 'exception.message': 'charge failed', 'exception.stacktrace': stack });
    const thrown = { ...FAILED, events: [{ name: 'exception', attributes }] };
    const { data, text } = await show([span(1, 0, 'web', 9, thrown), span(2, 1, 'web', 5, thrown)]);
    expect(data.trace.span_details).toMatchObject([{ span_id: id(2) }]);
    expect(data.trace.span_details[0].events[0].attributes).toEqual({
      'exception.message': 'charge failed',
      'exception.stacktrace.cause': 'java.net.ConnectException: refused, password=[REDACTED]',
      'exception.stacktrace.frame': 'shop.Pool.open(Pool.java:42)',
    });
    expect(text).toContain('exception.message: charge failed');
  });

  it('list the log lines of the trace, also without a span id, and count repeats', async () => {
    const retry = log('retry', { span_id: id(1) });
    const { data, text } = await show(
      [span(1, 0, 'web', 9)],
      [retry, retry, log('no span'), log('other', { trace_id: 'ab'.repeat(16) })],
    );
    const common = { time: '2023-11-14T22:13:20.005Z', service: 'web', file: 'b.log' };
    expect(data.trace.logs).toEqual([
      { ...common, span_id: id(1), message: 'retry', count: 2, line: 1 },
      { ...common, message: 'no span', line: 3 },
    ]);
    expect(text).toMatch(/no span .* b\.log:3$/m);
  });

  it('are on the page too, except the log lines of spans that it lacks', async () => {
    const logs = [
      log('of-the-span', { span_id: id(1) }),
      log('of-no-span'),
      log('elsewhere', { span_id: id(7) }),
    ];
    const spans = [span(1, 0, 'web', 9, { attributes: { tenant: 'acme' } })];
    const { data, written } = await show(spans, logs, { visualize: 'html' });
    const page = readFileSync(written, 'utf8');
    for (const text of ['acme', 'of-the-span', 'of-no-span']) expect(page).toContain(text);
    expect(page).not.toContain('b.log:3');
    expect(data.trace.span_details).toMatchObject([{ attributes: { tenant: 'acme' } }]);
  });

  it('keep the deepest failure and the error lines if space is short, and report the rest', async () => {
    const many = (n: number) =>
      Object.fromEntries(Array.from({ length: 60 }, (_, i) => [`k${n}.${i}`, 'v'.repeat(40)]));
    const chain = Array.from({ length: 30 }, (_, i) =>
      span(i + 1, i, 'web', 90 - 2 * i, { ...FAILED, attributes: many(i) }),
    );
    const logs = [
      ...Array.from({ length: 99 }, (_, i) => log(`step ${i}`)),
      log('gave up', { level: 'error' }),
    ];
    const { data } = await show(chain, logs, { max_bytes: 4000 });
    expect(data.trace.span_details.at(-1).span_id).toBe(id(30));
    expect(data.trace.logs.at(-1).message).toBe('gave up');
    expect(data.omissions).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ what: 'attributes and events' }),
        {
          what: 'log lines of the trace',
          count: 100 - data.trace.logs.length,
          see: { tool: 'query_logs', arguments: { paths: ['.'], trace_id: TRACE } },
        },
      ]),
    );
  });
});

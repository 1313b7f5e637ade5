import { describe, expect, it } from 'vitest';
import { answerOf } from '../../../analysis/traces/fixtures.ts';
import { jaeger, jsonLines, logRecords, otlp, otlpLog, TRACE_ID, tempo, zipkin } from './sample-exports.ts';

async function formatsOf(body: unknown): Promise<Record<string, number>> {
  const { summary } = await answerOf({ 'a.json': body });
  return Object.fromEntries(summary.formats.map(({ format, spans }) => [format, spans]));
}

const otherTrace = (records: object[]): object[] => records.map((one) => ({ ...one, trace_id: 'c0ffee00' }));

describe('the format of a trace file', () => {
  it.each([
    ['a Zipkin tag named message', zipkin({ message: 'x', level: 'y', spans: [] }), 'zipkin'],
    ['a first span of 200 KB', zipkin({ sql: 'x'.repeat(200_000) }), 'zipkin'],
    ['a first span of 2 MB in nested lists', [zipkin({ sql: 'x'.repeat(2_000_000) })], 'zipkin'],
    ['two spaces after each colon', JSON.stringify(jaeger()).replaceAll('":', '":  '), 'jaeger'],
    ['line breaks without indentation', JSON.stringify(jaeger(), null, 1).replace(/^ +/gm, ''), 'jaeger'],
    ['100 KB of other fields first', { note: 'x'.repeat(100_000), ...jaeger() }, 'jaeger'],
    ['100 KB of blank lines first', '\n'.repeat(100_000) + JSON.stringify(tempo()), 'otlp'],
    ['status codes as text', JSON.stringify(otlp()).replace('"code":2', '"code":"2"'), 'otlp'],
    ['a byte order mark', `\ufeff${JSON.stringify(otlp())}`, 'otlp'],
    ['UTF-16', Buffer.from(`\ufeff${JSON.stringify(otlp())}`, 'utf16le'), 'otlp'],
  ])('is recognized with %s', async (_name, body, format) => {
    const { summary, traces, warnings } = await answerOf({ 'a.json': body });
    expect(summary.formats).toEqual([{ format, spans: 3 }]);
    expect(traces).toMatchObject([
      { services: ['gateway', 'orders', 'zahlung-ü'], duration_ms: 120, errors: 1 },
    ]);
    expect(warnings).toBeUndefined();
  });

  it.each([
    { data: [] },
    { spans: [] },
    { batches: [] },
    { spans: [{ name: 'request', traceId: TRACE_ID, spanId: '1' }] },
    { payload: { resourceSpans: [], startTimeUnixNano: '1' } },
    { traceId: TRACE_ID, id: '7', duration: 5 },
  ])('is a log when its records hold %j', async (extra) => {
    expect(await formatsOf(jsonLines(logRecords(extra)))).toEqual({ log: 3 });
  });

  it.each([
    ['OTLP logs', otlpLog('')],
    ['OTLP metrics', { resourceMetrics: [{ scopeMetrics: [{ metrics: [{ name: 'up' }] }] }] }],
    ['other log records', { time: '2026-11-03T12:00:00Z', level: 'info', msg: 'started' }],
  ])('includes spans after any amount of %s', async (_name, document) => {
    expect(await formatsOf(jsonLines([...Array(1200).fill(document), otlp()]))).toEqual({ otlp: 3 });
  });

  it.each(['```json', '// export', '# export'])('is recognized below the line %s', async (line) => {
    expect(await formatsOf(`${line}\n${JSON.stringify(jaeger(), null, 2)}`)).toEqual({ jaeger: 3 });
  });

  it('includes both logs and spans, in either order', async () => {
    const documents = [otlpLog('c0ffee00'), otlp()];
    expect(await formatsOf(jsonLines(documents))).toEqual({ otlp: 3, log: 1 });
    expect(await formatsOf(jsonLines(documents.reverse()))).toEqual({ otlp: 3, log: 1 });
    expect(await formatsOf(jsonLines([...otherTrace(logRecords()), ...zipkin()]))).toEqual({
      zipkin: 3,
      log: 3,
    });
  });

  it('includes spans between the lines of a text log, without calling those lines broken', async () => {
    const { summary, warnings } = await answerOf({ 'a.log': `starting\n${jsonLines(zipkin())}stopping\n` });
    expect(summary.formats).toEqual([{ format: 'zipkin', spans: 3 }]);
    expect(warnings).toBeUndefined();
  });

  it('is a log when a container runtime wrapped the lines', async () => {
    const lines = zipkin().map((span) => ({
      log: `${JSON.stringify(span)}\n`,
      stream: 'stdout',
      time: '2026-11-03T12:00:00Z',
    }));
    expect(await formatsOf(jsonLines(lines))).toHaveProperty('log');
  });
});

describe('a Tempo response', () => {
  it.each(['PARTIAL', 'partial', 1])(
    'with the status %s gives a warning with its message',
    async (status) => {
      const { warnings } = await answerOf({
        'a.json': { trace: otlp(), status, message: 'Trace is too large' },
      });
      expect(warnings).toEqual([expect.stringMatching(/^a\.json: .*PARTIAL.*Trace is too large/)]);
    },
  );

  it('that is complete gives none', async () => {
    const { warnings } = await answerOf({
      'a.json': { trace: otlp({ status: 'PARTIAL' }), status: 'COMPLETE' },
    });
    expect(warnings).toBeUndefined();
  });
});

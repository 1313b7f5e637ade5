import { afterEach, describe, expect, it, vi } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { analyzeLogs } from '#index';
import { SpanSplitter } from '#telemetry/spans/readers/span-splitter';
import { temporaryFolder } from '../files/temporary-folder.ts';

const nanos = (i) => `${1_772_359_200 + i}000000000`;
const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'cart' } }] };
const logs = (i) =>
  JSON.stringify({
    resourceLogs: [
      {
        resource,
        scopeLogs: [{ logRecords: [{ timeUnixNano: nanos(i), body: { stringValue: `record-${i}.` } }] }],
      },
    ],
  });
const spans = (i) => {
  const ids = { traceId: `${i + 1}`.padStart(32, 'a'), spanId: 'cd'.repeat(8), traceState: `span-${i}.` };
  const span = { ...ids, name: 'GET /', startTimeUnixNano: nanos(i), endTimeUnixNano: nanos(i + 1) };
  return JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: [span] }] }] });
};
const metrics = (i) => {
  const gauge = { dataPoints: [{ timeUnixNano: nanos(i), asDouble: i }] };
  const metric = { name: 'queue', description: `metric-${i}.`, gauge };
  return JSON.stringify({ resourceMetrics: [{ resource, scopeMetrics: [{ metrics: [metric] }] }] });
};

function spansIn(text) {
  const found = [];
  const splitter = new SpanSplitter(
    { element: (span) => found.push(span), open: () => 0, close() {} },
    false,
  );
  splitter.push(Buffer.from(text));
  splitter.end();
  return { count: found.length, broken: splitter.broken };
}

afterEach(() => vi.restoreAllMocks());

it('counts a record once if a plain log beside the export has it too', async () => {
  const all = Array.from({ length: 600 }, (_, i) => i);
  const folder = temporaryFolder({
    'logs.jsonl': all.map((i) => `${logs(i)}\n`).join(''),
    'output.log': all
      .map((i) => `${new Date((1_772_359_200 + i) * 1000).toISOString()} INFO record-${i}.\n`)
      .join(''),
  });
  expect((await analyzeLogs({ paths: [folder] })).summary.events).toBe(600);
});

describe('a file with all signals of OTLP', () => {
  it('is read as logs, spans and metrics', async () => {
    const lines = Array.from({ length: 600 }, (_, i) => [logs(i), spans(i), metrics(i)]).flat();
    const folder = temporaryFolder({ 'signals.jsonl': `${lines.join('\n')}\n` });
    const { summary } = await analyzeLogs({ paths: [folder] });
    expect(summary).toMatchObject({ events: 600, spans: 600, unparsed_lines: 0 });
    expect(summary.series).toBeGreaterThan(0);
  });

  it.each([
    ['in the same object', `${spans(0).slice(0, -1)},${logs(0).slice(1)}`],
    ['in the next object', spans(0) + logs(0)],
    ['as a plain record', `${metrics(0)}{"time":"2026-03-01T10:00:00Z","msg":"record-0.","tags":[]}`],
  ])('keeps a record that follows another signal %s', (_, line) => {
    expect(eventsOfText(line).events.map(({ message }) => message)).toEqual(['record-0.']);
  });

  it('keeps spans that follow logs in the same object', () => {
    expect(spansIn(`${logs(0).slice(0, -1)},${spans(0).slice(1)}`)).toEqual({ count: 1, broken: 0 });
  });

  it('keeps the spans after an export of logs that is cut off anywhere', () => {
    for (let length = 20; length < logs(0).length; length++)
      expect(spansIn([logs(0).slice(0, length), spans(0), spans(1)].join('\n'))).toEqual({
        count: 2,
        broken: 1,
      });
  });
});

import { expect, it } from 'vitest';
import { isSpanDocument } from '#telemetry/spans/readers/span-layout';
import { TableSpans } from '#telemetry/spans/readers/table-spans';

const ids = { trace_id: '37', span_id: '92' };
const times = { start_timestamp: '2024-04-23T10:00:00.000Z', end_timestamp: '2024-04-23T10:00:00.003Z' };

it.each([
  { id: 'a', attributes: { ...ids, ...times, resource_name: 'GET /', status: 'error' } },
  { traceId: '37', spanId: '92', name: 'GET /', start: 1713866400000, end: 1713866400003, error: true },
])('reads %j as a span', (value) => {
  expect(isSpanDocument(value)).toBe(true);
  expect(new TableSpans(() => {}, 'UTC', Date.now()).convertObject(value)).toMatchObject({
    spanId: '92',
    name: 'GET /',
    endTimeUnixNano: '1713866400003000000',
    status: { code: 2 },
  });
});

it.each([
  { ...ids, ...times, level: 'info' },
  { ...ids, ...times, message: 'done' },
  { ...ids, time: times.start_timestamp, duration: 3, endpoint: '/cart' },
  { ...ids, time: times.start_timestamp, duration: 3, span_name: 'get', parent_id: '1', msg: 'done' },
  { TraceId: '37', SpanId: '92', Timestamp: times.start_timestamp, SeverityText: 'INFO', Body: 'done' },
])('leaves %j to the log reader', (value) => {
  expect(isSpanDocument(value)).toBe(false);
});

import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { findFiles } from '#formats/logs/find-files';
import { findTelemetry } from '#telemetry/classify';
import { AttributeTable } from '#telemetry/requests/attributes';
import { SpanReader } from '#telemetry/spans/read-spans';
import { SpanStore } from '#telemetry/spans/span-store';
import { runQuery } from '../../../analysis/query/run-query.ts';
import { callTrace } from '../../../analysis/traces/fixtures.ts';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';
import { read } from '../../series/read/read.ts';

const US = Date.UTC(2026, 0, 1, 10) * 1000;
const HEADER = 'trace_id,span_id,parent_id,service,name,start_time,duration_ms';

async function load(content: string | Buffer, timezone?: string) {
  const baseFolder = temporaryFolder({ [Buffer.isBuffer(content) ? 't.csv.gz' : 't.csv']: content });
  const store = new SpanStore(undefined, 100, new AttributeTable());
  const found = await findFiles(['.'], { baseFolder });
  const reader = new SpanReader(store, timezone);
  await reader.read(found.files, { baseFolder });
  const { warnings, spanFiles } = reader.finish();
  return { spans: store.traceNumbers().flatMap((number) => store.getSpans(number)), warnings, spanFiles };
}

describe('spans in a table', () => {
  it.each([
    [';', '1.200,5'],
    [',', '"1,200.5"'],
    [',', '1.2005E+03'],
    [',', '1.2005e3'],
    [',', '12005E-4 s'],
    [';', '1,2005E+03'],
  ])('have the duration that a spreadsheet saves between %s as %s', async (delimiter, duration) => {
    const start = `${HEADER}\na1,b1,,cart,get,${US},`.replaceAll(',', delimiter);
    expect((await load(`${start}${duration}\n`)).spans).toMatchObject([{ durationUs: 1_200_500 }]);
  });

  it.each([
    [
      'start and end',
      'TraceID,SpanID,StartTimeUnixNano,EndTimeUnixNano,Duration',
      `${US}000,${US + 2500}000,2500`,
      '',
    ],
    [
      'Jaeger',
      'traceID,spanID,time,startTimeMillis,startTime,duration',
      `10:00,${US / 1000},${US},2500`,
      'microseconds',
    ],
    ['Zipkin', 'traceId,id,timestamp,duration', `${US},2500`, 'microseconds'],
    [
      'ClickHouse',
      '"TraceId","SpanId","Timestamp","Duration"',
      '"2026-01-01 10:00:00.000000000",2500000',
      'nanoseconds',
    ],
    ['milliseconds', 'trace.id,span.id,timestamp,duration', `${US / 1000},2.5`, 'milliseconds'],
    [
      'a unit in the name',
      'Trace ID,Span ID,Start time,Duration (s)',
      '2026-01-01T11:00:00+01:00,0.0025',
      '',
    ],
    ['a unit in the cell', 'trace_id,span_id,start,duration', `${US / 1e6},2.5 ms`, ''],
  ])('reads the times of %s', async (_, header, times, guess) => {
    const { spans, warnings } = await load(`${header}\nab,01,${times}\n`);
    expect(spans).toMatchObject([{ traceId: 'ab', spanId: '01', startUs: US, durationUs: 2500 }]);
    expect(warnings).toEqual(guess ? [expect.stringContaining(`read as ${guess}`)] : []);
  });

  it('reads gzipped TSV with a byte order mark, in a time zone', async () => {
    const text = `\ufeff${HEADER}\r\nab,1,,web,GET,2026-01-01 11:00:00,5\r\n`.replaceAll(',', '\t');
    expect((await load(gzipSync(text), 'Europe/Paris')).spans).toMatchObject([
      { startUs: US, service: 'web' },
    ]);
  });

  it('knows the spellings of no parent', async () => {
    const rows = ['root', '0', '', '-1', 'NULL', '10'].map(
      (parent, i) => `ab,${i + 1},${parent},web,GET,${US},5`,
    );
    const { spans } = await load([HEADER, ...rows].join('\n'));
    expect(spans.map(({ parentId }) => parentId)).toEqual([...Array(5).fill(undefined), '10']);
  });

  it.each([
    ['status', ['Error', 'STATUS_CODE_ERROR', '2', '14', '503'], ['Unset', 'Ok', '0', '1', '200', '']],
    ['error', ['true', '1', 'timeout'], ['false', '0', '']],
  ])('reads failures from %s', async (column, failed, fine) => {
    const rows = [...failed, ...fine].map((cell, i) => `ab,${i + 1},,web,GET,${US},5,${cell}`);
    const { spans } = await load([`${HEADER},${column}`, ...rows].join('\n'));
    expect(spans.map(({ error }) => error)).toEqual([...failed.map(() => true), ...fine.map(() => false)]);
  });

  it('takes the service from the pod, and keeps the place and the other columns', async () => {
    const text = `TraceID,SpanID,PodName,SpanKind,Start,DurationMs,Status,StatusMessage,tenant,SpanAttributes
ab,1,cart-7f9c8d6b5-x2k4q,Client,${US},5,Error,"no
answer",acme,"{'peer.service':'db'}"
ab,2,cart-7f9c8d6b5-x2k4q,Server,${US},5,,,,"{""a"":1}"
`;
    const [first, second] = (await load(text)).spans;
    expect(first).toMatchObject({
      service: 'cart',
      host: 'cart-7f9c8d6b5-x2k4q',
      kind: 'client',
      peer: 'db',
      message: 'no\nanswer',
    });
    expect(first.details.attributes).toContainEqual(
      expect.objectContaining({ name: 'tenant', value: 'acme' }),
    );
    expect(first.details.resource.map(({ name }) => name)).toContain('k8s.pod.name');
    expect(second.details).toMatchObject({ file: 't.csv', line: 4 });
    const { data } = await callTrace({ 't.csv': text }, { trace_id: 'ab' });
    expect(JSON.stringify(data)).toContain('acme');
  });

  it('warns of bad rows and reads the rest', async () => {
    const rows = [
      `ab,1,,web,GET,${US},5`,
      HEADER,
      'ab,2,,web',
      `,3,,web,GET,${US},5`,
      'ab,4,,web,GET,soon,5',
    ];
    const { spans, warnings, spanFiles } = await load([HEADER, ...rows].join('\n'));
    expect(spans).toHaveLength(2);
    expect(spanFiles[0].isDamaged).toBe(true);
    expect(warnings).toEqual([
      't.csv: 1 row does not fit the header (skipped)',
      't.csv: 1 span has no date or epoch number as a start',
      't.csv: 1 row has no trace id or span id (skipped)',
    ]);
  });

  it('is neither a log nor metrics, and a log with ids is no table of spans', async () => {
    const spans = `${HEADER}\nab,1,,web,GET,${US},5\nab,2,1,db,SELECT,${US},4\n`;
    const baseFolder = temporaryFolder({
      'spans.csv': spans,
      'pods.csv': 'Timestamp,PodName,TraceID,SpanID,Log\n2026-01-01T10:00:00Z,web,ab,1,cart is empty\n',
      'requests.csv': 'time,trace_id,span_id,duration_ms,message\n2026-01-01T10:00:00Z,ab,1,5,request done\n',
    });
    const { others } = await findTelemetry(['.'], { baseFolder });
    expect(others).toMatchObject([{ kind: 'spans', name: 'spans.csv' }]);
    await expect(runQuery({ paths: ['spans.csv'] }, { baseFolder })).rejects.toThrow('Use reconstruct_trace');
    await expect(read(spans)).rejects.toThrow('holds traces');
  });
});

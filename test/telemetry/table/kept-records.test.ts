import { truncateSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { RecordPipeline } from '#telemetry/table/scan/record-pipeline';
import { at, logOf } from './compare-readings.ts';
import { parseEveryLine } from './parse-every-line.ts';
import { readTable } from './read-table.ts';

const text = (key, stringValue) => ({ key, value: { stringValue } });
const nanos = (second) => `${Date.parse(at(second))}000000`;

function otlpBatch(first, body) {
  const resourceLogs = ['cart', 'größe'].map((service, side) => ({
    // The members of an object may come in any order.
    scopeLogs: [
      {
        logRecords: Array.from({ length: 20 }, (_, i) => ({
          timeUnixNano: nanos(first + 20 * side + i),
          severityText: i % 7 ? 'INFO' : 'ERROR',
          body: { stringValue: body(first + 20 * side + i) },
          attributes: [text('order', `o-${i}`)],
        })),
        scope: { name: `${service}.logger` },
      },
    ],
    resource: { attributes: [text('service.name', service)] },
  }));
  return JSON.stringify({ resourceLogs });
}

const entries = (first, entry) => Array.from({ length: 40 }, (_, i) => entry(first + i));
const BATCHES = {
  OTLP: (first) => otlpBatch(first, (i) => `saved 注文 ${i}`),
  'OTLP with whole lines as bodies': (first) => otlpBatch(first, (i) => `${at(i)} WARN pool: ${i} waiting`),
  'an array': (first) =>
    JSON.stringify(entries(first, (i) => ({ time: at(i), level: 'info', msg: `é ${i}` }))),
  'a list in an envelope': (first) =>
    JSON.stringify({
      host: `db-${first}`,
      events: entries(first, (i) => ({ timestamp: at(i), message: `row ${i}` })),
    }),
  'a list of lines': (first) =>
    JSON.stringify({ lines: entries(first, (i) => `${at(i)} INFO said "hi" ${i}`) }),
};

function spyOnParsing() {
  const parse = vi.spyOn(RecordPipeline.prototype, 'parseAgain');
  onTestFinished(() => parse.mockRestore());
  return parse.mock.calls;
}

const contentOf = ({ message, raw, component, fields, envelope, format, line }) => ({
  message,
  raw,
  component,
  fields,
  envelope,
  format,
  line,
});

describe('a record of a batch', () => {
  it.each(Object.entries(BATCHES))('is read without the others of it in %s', async (_, batch) => {
    const { table, access, rows } = await readTable({ 'a.log': logOf(30, (i) => batch(40 * i)) });
    const expected = await parseEveryLine(table.files[0].log);
    const parsed = spyOnParsing();
    const records = rows.toReversed().map((row) => contentOf(access.reader.event(row)));
    expect(records.toReversed()).toEqual(expected.map(contentOf));
    expect(records).toHaveLength(1200);
    expect(parsed).toHaveLength(0);
  });

  it.each([
    ['a byte order mark and CRLF', (log) => `\ufeff${log.replaceAll('\n', '\r\n')}`],
    ['indented lines', (log) => log.replace(/^\{/gm, '  {')],
    ['color codes', (log) => log.replaceAll('saved', '\\u001b[1msaved')],
    [
      'a byte that is no UTF-8',
      (log) => Buffer.from(Buffer.from(log).toString('latin1').replace('o-3', 'o\xff'), 'latin1'),
    ],
  ])('is the right one in a file with %s', async (_, convert) => {
    const { access, rows } = await readTable({ 'a.log': convert(logOf(5, (i) => BATCHES.OTLP(40 * i))) });
    expect(rows.map((row) => access.reader.event(row).message)).toEqual(
      Array.from({ length: 200 }, (_, i) => `saved 注文 ${i}`),
    );
  });

  it('keeps a form of its own if only its message differs', async () => {
    const body = (i) => ['cart.add', 'cart.remove', 'checkout.start'][i % 3];
    const { table, rows } = await readTable({ 'a.log': logOf(5, (i) => otlpBatch(40 * i, body)) });
    expect(rows.map((row) => table.formOf(row).message)).toEqual(rows.map(body));
  });

  it('is still its row’s after the copies of other records were dropped', async () => {
    const { table, access, rows } = await readTable({
      'a-cart.log': logOf(20, (i) => `${at(i)} ${i % 7 ? 'INFO' : 'ERROR'} saved 注文 ${i}`),
      'b-export.jsonl': logOf(5, (i) => BATCHES.OTLP(40 * i)),
    });
    expect(table.files[0].copies).toHaveLength(20);
    expect(rows.map((row) => access.reader.event(row).message)).toEqual(rows.map((i) => `saved 注文 ${i}`));
  });
});

describe('the first record of a form', () => {
  it('is not parsed or read again', async () => {
    const line = (i) => `${at(i)} INFO ${i < 100 ? 'started' : 'finished'} job ${i}`;
    const { table, access } = await readTable({ 'a.log': logOf(200, line) });
    truncateSync(table.files[0].log.path);
    expect(access.sampleOf(150)).toBe(100);
    expect(access.reader.event(100)).toMatchObject({
      raw: line(100),
      line: 101,
      message: 'finished job 100',
    });
  });

  it('has the lines that continue it', async () => {
    const line = (i) =>
      i === 100 ? [`${at(i)} ERROR save failed`, '\tat a.B.c(B.java:7)'] : `${at(i)} INFO ok ${i}`;
    const { access } = await readTable({ 'a.log': logOf(200, line) });
    expect(access.reader.event(100).rest).toEqual(['\tat a.B.c(B.java:7)']);
    expect(access.reader.event(101).message).toBe('ok 101');
  });
});

describe('JSON records with the same members', () => {
  it('have their own times, wherever their messages put them among the slots', async () => {
    const msg = (i) => ['idle', `took ${i} ms`, `job ${i} due at ${at(9000 + i)}`][i % 3];
    const { table, rows } = await readTable({
      'a.log': logOf(300, (i) =>
        JSON.stringify({ level: i % 2 ? 'info' : 'warn', msg: msg(i), time: at(i) }),
      ),
    });
    expect(rows.map((row) => table.timeOf(row))).toEqual(rows.map((i) => Date.parse(at(i))));
  });
});

import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { findFiles } from '#formats/logs/find-files';
import { inferDateOrders } from '#formats/logs/times/date-orders';
import type { DateOrder } from '#formats/logs/times/numeric-date';
import { readRecords } from '../read-records.ts';

const root = mkdtempSync(join(tmpdir(), 'date-order-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const nowMs = Date.UTC(2026, 11, 20);
const log = (...times: string[]): string => times.map((time) => `${time} INFO flushed a segment\n`).join('');

/** The distinct dates of the first file, and the warnings about them. */
async function read(texts: Record<string, string | Buffer>, given?: DateOrder) {
  const folder = mkdtempSync(join(root, 'logs-'));
  for (const [name, text] of Object.entries(texts)) {
    writeFileSync(join(folder, name), name.endsWith('.gz') ? gzipSync(text) : text);
    utimesSync(join(folder, name), nowMs / 1000, nowMs / 1000);
  }
  const found = await findFiles([folder], { baseFolder: folder });
  const files = await inferDateOrders(found.files, given, { nowMs });
  const file = files.find(({ name }) => name === Object.keys(texts)[0]);
  if (file === undefined) throw new Error('file not found');
  const dates = new Set<string>();
  const { warnings } = await readRecords(
    file,
    ({ timeMs }) => {
      if (timeMs !== undefined) dates.add(new Date(timeMs).toISOString().slice(0, 10));
    },
    { timezone: 'UTC', nowMs },
  );
  return { dates: [...dates].join(' '), warnings };
}

describe('the date order of a file', () => {
  it.each([
    ['a day above 12', log('12/11/2026 23:59:58', '13/11/2026 00:00:02'), '2026-11-12 2026-11-13'],
    [
      'a day above 12 in second place',
      log('11-12-2026 10:00:00', '11-13-2026 10:00:00'),
      '2026-11-12 2026-11-13',
    ],
    ['continuity, day first', log('03/11/2026 23:59:58', '04/11/2026 00:00:02'), '2026-11-03 2026-11-04'],
    ['continuity, month first', log('03/11/2026 23:59:58', '03/12/2026 00:00:02'), '2026-03-11 2026-03-12'],
    ['two-digit years', log('12/11/26 23:59:58', '13/11/26 00:00:02'), '2026-11-12 2026-11-13'],
    ['a recent year in front', log('26/11/03 10:00:00'), '2026-11-03'],
    ['dots', log('03.11.26 10:00:00'), '2026-11-03'],
    ['dots with the month first', log('11.12.2026 10:00:00', '11.13.2026 10:00:00'), '2026-11-12 2026-11-13'],
    ['a date after the time', log('23:59:58 12/11/2026', '00:00:02 13/11/2026'), '2026-11-12 2026-11-13'],
    ['equal day and month', log('05/05/2026 10:00:00'), '2026-05-05'],
    ['the header of Spark', '15/10/17 10:00:00 INFO executor.Executor: Running task\n', '2015-10-17'],
    ['the header of Akka', '[INFO] [03/11/2026 10:00:00.123] [main] [akka.Cluster] Started\n', '2026-03-11'],
    ['the header of Suricata', '3/11/2026 -- 10:00:00 - <Notice> - engine started\n', '2026-11-03'],
    [
      'JSON members',
      '{"time":"12\\/11\\/2026 10:00:00","msg":"a"}\n{"time":"13\\/11\\/2026 10:00:00","msg":"b"}\n',
      '2026-11-12 2026-11-13',
    ],
  ])('is decided without a warning by %s', async (_, text, dates) => {
    expect(await read({ 'a.log': text })).toEqual({ dates, warnings: [] });
  });

  const long = ['01/10/2026', '15/10/2026', '02/11/2026']
    .map((date) => log(`${date} 10:00:00`).repeat(2000))
    .join('');
  it.each([
    ['a.log', long],
    ['a.log.gz', long],
    ['utf16.log', Buffer.from(`\ufeff${long}`, 'utf16le')],
  ])('is decided by the middle of %s', async (name, text) => {
    expect(await read({ [name]: text })).toEqual({ dates: '2026-10-01 2026-10-15 2026-11-02', warnings: [] });
  });

  it.each([
    ['one date', log('03/11/2026 10:00:00'), '2026-03-11', 'month-first'],
    ['a two-digit year', log('03/11/26 10:00:00'), '2026-03-11', 'month-first'],
    ['days apart', log('03/11/2026 10:00:00', '06/11/2026 10:00:00'), '2026-11-03 2026-11-06', 'day-first'],
    [
      'a date in a message',
      '03/11/2026 10:00:00 INFO due 25/12/2026 10:00:00\n',
      '2026-03-11',
      'month-first',
    ],
  ])('is a guess with a warning for %s', async (_, text, dates, order) => {
    const warning = expect.stringMatching(
      new RegExp(`^a.log: .*swapped.* were read as ${order}.*date_order`),
    );
    expect(await read({ 'a.log': text })).toEqual({ dates, warnings: [warning] });
  });

  it.each([
    ['the same layout', log('25/10/2026 10:00:00')],
    ['ISO dates of the same day', log('2026-11-03T09:00:00Z')],
  ])('follows another file with %s', async (_, other) => {
    const texts = { 'a.log': log('03/11/2026 10:00:00'), 'b.log': other };
    expect(await read(texts)).toEqual({ dates: '2026-11-03', warnings: [] });
  });

  it('is the same guess for all files of one layout', async () => {
    const texts = { 'a.log': log('03/11/2026 10:00:00'), 'b.log': log('05/11/2026 10:00:00') };
    expect(await read(texts)).toEqual({
      dates: '2026-11-03',
      warnings: [expect.stringContaining('swapped')],
    });
  });

  it('is the given one, unless the dates are invalid in it', async () => {
    expect(await read({ 'a.log': log('03/11/2026 10:00:00') }, 'day-first')).toEqual({
      dates: '2026-11-03',
      warnings: [],
    });
    expect(await read({ 'a.log': log('11/12/2026 10:00:00', '11/13/2026 10:00:00') }, 'day-first')).toEqual({
      dates: '2026-11-12 2026-11-13',
      warnings: ['a.log: its dates are not valid as day-first and were read as month-first.'],
    });
  });

  it('warns of a file that mixes orders', async () => {
    const { dates, warnings } = await read({ 'a.log': log('13/11/2026 10:00:00', '11/14/2026 10:00:00') });
    expect(dates).toBe('2026-11-13 2026-11-14');
    expect(warnings.join()).toContain('differ in layout or order');
  });

  it('stays quiet about numeric dates in messages', async () => {
    const text = '2026-11-03T10:00:00Z INFO licence ends 03/11/2027 10:00:00\n';
    expect(await read({ 'a.log': text })).toEqual({ dates: '2026-11-03', warnings: [] });
  });
});

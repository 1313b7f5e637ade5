import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { analyzeLogsTool } from '#app/tools/analyze-logs';
import type { ToolSpec } from '#app/tools/define-tool';
import { queryLogsTool } from '#app/tools/query-logs';
import { dropEmpty } from '#common/safety/safe-output';
import { expectValidAnswer } from './valid-answer.ts';

const folder = mkdtempSync(join(tmpdir(), 'time-options-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const context = { baseFolder: folder, analyses: createAnalysisStore() };

function write(name: string, times: readonly string[]): string[] {
  const text = times.map((time, i) => `${time} INFO flushed segment ${i}\n`).join('');
  mkdirSync(join(folder, name, '..'), { recursive: true });
  writeFileSync(join(folder, name), name.endsWith('.gz') ? gzipSync(text) : text);
  return [name];
}

/** ISO times a minute apart. */
const minutes = (start: string | number, count: number): string[] =>
  Array.from({ length: count }, (_, i) => new Date(new Date(start).getTime() + i * 60_000).toISOString());

const common = {
  warnings: z.array(z.string()).default([]),
  omissions: z.array(z.looseObject({})).default([]),
};
const ANALYSIS = z.object({
  ...common,
  analysis_id: z.string(),
  verdict: z.string(),
  summary: z.object({ start: z.string(), end: z.string() }),
});
const QUERY = z.object({
  ...common,
  total: z.number(),
  records: z.array(z.object({ time: z.string() })),
  next_cursor: z.string().optional(),
  hint: z.string().optional(),
});

async function run(tool: ToolSpec, args: object): Promise<object> {
  const { data } = await tool.handler(tool.input.parse(args), context);
  expectValidAnswer(tool.name, dropEmpty(data));
  return data;
}

const analyze = async (args: object) => ANALYSIS.parse(await run(analyzeLogsTool, args));
const query = async (args: object) => QUERY.parse(await run(queryLogsTool, args));

describe('date_order', () => {
  const paths = write('order.log', ['03/11/2025 13:00:00', '03/11/2025 13:00:05']);

  it('reaches the baseline and queries by analysis_id', async () => {
    const baseline_paths = write('good/order.log', ['02/11/2025 13:00:00']);
    const { summary, warnings, analysis_id } = await analyze({
      paths,
      baseline_paths,
      date_order: 'day-first',
    });
    expect(summary.start).toBe('2025-11-03T13:00:00.000Z');
    expect(warnings.join()).not.toContain('swapped');
    expect((await query({ analysis_id })).records[0]?.time).toBe(summary.start);
    const around = { file: 'order.log', line: 1 };
    expect((await query({ analysis_id, around })).records[0]?.time).toBe(summary.start);
  });

  it('is named in the warning, and corrects the guess in a query', async () => {
    const { warnings, analysis_id } = await analyze({ paths });
    expect(warnings.join()).toMatch(/were read as month-first.*date_order/);
    for (const from of [{ analysis_id }, { paths }])
      expect((await query({ ...from, date_order: 'day-first' })).records[0]?.time).toContain('2025-11-03');
  });
});

describe('12-hour clocks in a long log', () => {
  it.each([' p.m.', '\u202fPM'])('keeps %j on every line', async (half) => {
    const times = minutes('2025-11-03T01:00:00Z', 600).map(
      (time) => `2025-11-03, ${time.slice(11, 19)}${half}`,
    );
    const { summary } = await analyze({
      paths: write(
        'pm.log',
        times.flatMap((time) => Array(10).fill(time)),
      ),
    });
    expect(summary).toEqual({ start: '2025-11-03T13:00:00.000Z', end: '2025-11-03T22:59:00.000Z' });
  });
});

describe('a time of day in since and until', () => {
  const oneDay = write('day.log', minutes('2025-11-03T12:00:00Z', 120));
  // From 12:00 on the 3rd to 11:59 on the 7th.
  const days = minutes('2025-11-03T12:00:00Z', 4 * 1440);

  it.each([
    [{ since: '13:00', until: '13:04' }, '2025-11-03T13:00', 5],
    [{ since: '1pm' }, '2025-11-03T13:00', 60],
    [{ since: '14:00', timezone: 'Europe/Berlin' }, '2025-11-03T13:00', 60],
    [{ since: '13:00Z', timezone: 'Europe/Berlin' }, '2025-11-03T13:00', 60],
    [{ since: '09:00' }, '2025-11-03T12:00', 120],
    [{ until: '12:00:30' }, '2025-11-03T12:00', 1],
  ])('is on the day of the logs: %j', async (range, first, total) => {
    const answer = await query({ paths: oneDay, ...range });
    expect([answer.records[0]?.time.slice(0, 16), answer.total, answer.warnings]).toEqual([first, total, []]);
  });

  it.each([
    ['days.log', { since: '13:00', until: '13:05' }, '2025-11-06T13:00', '2025-11-06T13:05'],
    ['days.log.gz', { since: '11:00' }, '2025-11-07T11:00', '2025-11-07T11:59'],
    ['days.log', { since: '23:50', until: '00:10' }, '2025-11-06T23:50', '2025-11-07T00:10'],
  ])('is on the latest day of %s that has it, with a warning: %j', async (name, range, start, end) => {
    const { verdict, warnings } = await analyze({ paths: write(name, days), ...range });
    const records = (Date.parse(`${end}Z`) - Date.parse(`${start}Z`)) / 60_000 + 1;
    expect(verdict).toContain(`No failure found in ${records} records since ${start}`);
    expect(warnings.join()).toContain(`"since" ${range.since} was read as ${start}`);
  });

  it('refuses swapped times, and logs without times', async () => {
    await expect(query({ paths: oneDay, since: '13:05', until: '13:00' })).rejects.toThrow(/swap/);
    await expect(query({ paths: write('bare.log', ['x']), since: '13:00' })).rejects.toThrow(
      /have no timestamp/,
    );
  });
});

describe('the verdict on a calm time', () => {
  it.each([
    ['12:30', '12:39', /^No change in 10 records since .* until .*: 1 error occurs throughout/],
    ['12:31', '12:39', /^No failure found in 9 records since .* until .*: no errors or warnings/],
  ])('counts only the records from %s to %s', async (since, until, verdict) => {
    const lines = minutes('2025-11-03T12:00:00Z', 300).map(
      (time, i) => `${time} ${i % 10 === 0 ? 'ERROR coupon is unknown' : 'INFO saved'}\n`,
    );
    writeFileSync(join(folder, 'noise.log'), lines.join(''));
    expect((await analyze({ paths: ['noise.log'], since, until })).verdict).toMatch(verdict);
  });
});

describe('a relative time in since', () => {
  it('says when the logs begin and end if they are older', async () => {
    const paths = write('old.log', minutes('2020-11-03T12:00:00Z', 3));
    const span = 'from 2020-11-03T12:00:00.000Z to 2020-11-03T12:02:00.000Z';
    await expect(analyze({ paths, since: '1h' })).rejects.toThrow(span);
    expect((await query({ paths, since: '1h' })).hint).toContain(span);
  });

  it('becomes absolute in suggested calls and in the cursor', async () => {
    const paths = write('recent.log', minutes(Date.now() - 30 * 60_000, 20));
    const first = await query({ paths, since: '1h', limit: 5 });
    expect(JSON.stringify(first.omissions)).toMatch(/"since":"\d{4}-/);
    // The cursor keeps its absolute range as the clock advances.
    const second = await query({ paths, since: '1s', limit: 5, cursor: first.next_cursor });
    expect([second.total, second.records.length]).toEqual([20, 5]);
  });

  it('becomes absolute in the calls that an analysis suggests', async () => {
    const times = minutes(Date.now() - 30 * 60_000, 20);
    const lines = times.map(
      (time, i) => `${time} ${i < 15 ? 'INFO saved' : 'ERROR write failed: No space left on device'}\n`,
    );
    writeFileSync(join(folder, 'full.log'), lines.join(''));
    const { omissions } = await analyze({ paths: ['full.log'], since: '1h', check: ['consensus'] });
    expect(JSON.stringify(omissions)).toMatch(/"since":"\d{4}-/);
  });
});

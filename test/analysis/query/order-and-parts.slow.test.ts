import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { sumBy } from '#common/counting';
import { KeptTables } from '#telemetry/kept-tables';
import { FileScan } from '#telemetry/table/scan/file-scan';
import { textOf } from '../../common/text-of.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { EXPORTS, numberOf, upTo } from './exports.ts';
import { runQuery } from './run-query.ts';

afterEach(() => vi.restoreAllMocks());

/** A deadline so long past that each call reads one chunk, and tests one batch of rows. */
const NO_TIME = { deadlineMs: -60_000 };

function query(request, context) {
  return runQuery({ paths: ['.'], max_bytes: 1e6, ...request }, context);
}

/** All answers along `next_cursor`. */
async function follow(request, context) {
  const answers = [];
  do {
    answers.push(await query({ ...request, cursor: answers.at(-1)?.next_cursor }, context));
    expect(answers.length).toBeLessThan(40);
  } while (answers.at(-1).next_cursor !== undefined);
  return answers;
}

/** The context of a server that has read a folder, and has no time for the next call. */
async function afterReading(files) {
  const context = { baseFolder: temporaryFolder(files), tables: new KeptTables() };
  await query({}, context);
  return { ...context, ...NO_TIME };
}

describe.each(Object.entries(EXPORTS))('%s', (name, write) => {
  it('is listed in time order across pages', async () => {
    const context = { baseFolder: temporaryFolder({ [name]: write(upTo(60)) }) };
    for (const request of [{}, { format: 'lines' }]) {
      const answers = await follow({ limit: 17, ...request }, context);
      expect(answers.flatMap(({ lines, records }) => lines ?? records).map(numberOf)).toEqual(upTo(60));
      expect(answers.filter(({ notice }) => notice)).toEqual([]);
    }
  });

  it('shows each record once if the budget cuts the query', async () => {
    const context = await afterReading({
      [name]: write(upTo(3_000)),
      'z.log': EXPORTS['plain.log']([3_007]),
    });
    const rowsOf = (answers) =>
      answers.flatMap(({ records }) => records).sort((a, b) => numberOf(a) - numberOf(b));
    const parts = await follow({ text: '7 packed', limit: 90 }, context);
    expect(parts[0].notice).toMatch(/^Partial/);
    expect(rowsOf(parts)).toHaveLength(301);
    const { baseFolder } = context;
    expect(rowsOf(parts)).toEqual(rowsOf(await follow({ text: '7 packed', limit: 500 }, { baseFolder })));
  });
});

describe('a query that the time budget cuts', () => {
  const setUp = (name = 'plain.log') => afterReading({ 'a.log': EXPORTS[name](upTo(3_000)) });

  it('says so first, and suggests the call for the rest', async () => {
    const context = await setUp();
    const cut = await query({ text: '#2990' }, context);
    expect(textOf(cut)).toMatch(/^Partial: the time budget ran out at a\.log:2049\./);
    expect(cut.hint).not.toContain('Change or remove');
    const rest = await runQuery(cut.omissions[0].see.arguments, context);
    expect(rest).toMatchObject({ total: 1, notice: expect.stringMatching(/^Continued from a\.log:2049/) });
    expect(rest.next_cursor).toBeUndefined();
  });

  it.each(['plain.log', 'newest-first.log'])('has counts that add up: %s', async (name) => {
    const parts = await follow({ group_by: 'level' }, await setUp(name));
    expect(parts).toHaveLength(2);
    expect(
      sumBy(
        parts.flatMap(({ groups }) => groups),
        ({ count }) => count,
      ),
    ).toBe(3_000);
  });

  it('continues in a file that has grown, but not in one that was replaced', async () => {
    const { baseFolder, ...context } = await setUp();
    const rest = (await query({}, { baseFolder, ...context })).omissions[0].see.arguments;
    appendFileSync(join(baseFolder, 'a.log'), EXPORTS['plain.log']([3_000]));
    expect((await runQuery(rest, { baseFolder })).total).toBe(3_001 - 2_048);
    writeFileSync(join(baseFolder, 'a.log'), EXPORTS['plain.log'](upTo(4_000).slice(500)));
    await expect(runQuery(rest, { baseFolder })).rejects.toThrow('they were rotated');
  });

  it.each(['p', 'part:a:0_1_0', 'r1-2_p0'])('refuses the cursor %s', async (cursor) => {
    await expect(query({ cursor }, await setUp())).rejects.toThrow('must come from an earlier answer');
  });
});

describe('a reading that the time budget cuts', () => {
  const RECORDS = 60_000;
  const setUp = () => ({
    baseFolder: temporaryFolder({
      'a.log': EXPORTS['plain.log'](upTo(RECORDS)),
      'b.log': EXPORTS['plain.log']([7]),
    }),
    tables: new KeptTables(),
  });
  const countOnce = (context) =>
    query({ group_by: 'level' }, { ...context, deadlineMs: performance.now() - 1 });

  it('goes on in the next call, and reads no byte twice', async () => {
    const context = setUp();
    const pushed = vi.spyOn(FileScan.prototype, 'push');
    const first = await countOnce(context);
    expect(first.notice).toMatch(
      /^Partial: the time budget ran out, so a\.log, b\.log were not read to the end/,
    );
    expect(first.omissions[0].see).toEqual({
      tool: 'query_logs',
      arguments: { paths: ['.'], group_by: 'level' },
    });
    expect(first.total).toBeLessThan(RECORDS);
    const second = await countOnce(context);
    expect(second.total).toBeGreaterThan(first.total);
    const last = await query({ group_by: 'level' }, context);
    expect(last).toMatchObject({ total: RECORDS + 1 });
    expect(last.notice).toBeUndefined();
    const offsets = pushed.mock.calls.map(([, offset]) => offset).slice(0, -1);
    expect(offsets).toEqual([...new Set(offsets)].sort((a, b) => a - b));
  });

  it('goes on although the log is being written, and starts over if it is replaced', async () => {
    const context = setUp();
    const path = join(context.baseFolder, 'a.log');
    const first = await countOnce(context);
    appendFileSync(path, EXPORTS['plain.log']([RECORDS]));
    expect((await countOnce(context)).total).toBeGreaterThan(first.total);
    writeFileSync(path, EXPORTS['plain.log']([1, 2]));
    expect((await query({}, context)).total).toBe(3);
  });
});

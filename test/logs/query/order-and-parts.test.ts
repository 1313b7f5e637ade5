import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { sumBy } from '../../../src/common/counting.ts';
import { PLAIN_STYLE } from '../../../src/common/safety/markup.ts';
import { DataProfile } from '../../../src/logs/query/empty-result.ts';
import { renderRecords } from '../../../src/logs/query/render.ts';
import { TimestampParser } from '../../../src/logs/times/timestamp-parser.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { EXPORTS, numberOf, upTo } from './exports.ts';
import { runQuery } from './run-query.ts';

afterEach(() => vi.restoreAllMocks());

/** Runs a query whose time budget ends after some records. */
async function queryWithin(records, request, context) {
  const read = vi.spyOn(DataProfile.prototype, 'add');
  const clock = vi
    .spyOn(performance, 'now')
    .mockImplementation(() => (read.mock.calls.length < records ? 0 : 2));
  try {
    return await runQuery({ paths: ['.'], max_bytes: 1e6, ...request }, { ...context, deadlineMs: 1 });
  } finally {
    read.mockRestore();
    clock.mockRestore();
  }
}

/** All answers along `next_cursor`. The calls take turns with the budgets. */
async function follow(request, context, budgets = [Infinity]) {
  const answers = [];
  do {
    const cursor = answers.at(-1)?.next_cursor;
    answers.push(
      await queryWithin(budgets[answers.length % budgets.length], { ...request, cursor }, context),
    );
    expect(answers.length).toBeLessThan(40);
  } while (answers.at(-1).next_cursor !== undefined);
  return answers;
}

describe.each(Object.entries(EXPORTS))('%s', (name, write) => {
  it('is listed in time order across pages, by path and by analysis', async () => {
    const context = { baseFolder: temporaryFolder({ [name]: write(upTo(60)) }) };
    const { stored } = await analyzeLogs({ paths: ['.'] }, context);
    for (const request of [{}, { format: 'lines' }, { from: stored }]) {
      const answers = await follow({ limit: 17, ...request }, context);
      expect(answers.flatMap(({ lines, records }) => lines ?? records).map(numberOf)).toEqual(upTo(60));
      expect(answers.filter(({ notice }) => notice)).toEqual([]);
    }
  });

  it.each([0, Infinity])(
    'shows each record once if budgets cut it (index from %d bytes)',
    async (minBytes) => {
      const baseFolder = temporaryFolder({
        [name]: write(upTo(3_000)),
        'z.log': EXPORTS['plain.log']([3_007]),
      });
      const context = { baseFolder, indexing: { minBytes, threads: 0 } };
      const rowsOf = (answers) =>
        answers.flatMap(({ records }) => records).sort((a, b) => numberOf(a) - numberOf(b));
      const parts = await follow({ text: '7 packed', limit: 90 }, context, [2_000, 500, 0]);
      expect(parts[0].notice).toMatch(/^Partial/);
      expect(rowsOf(parts)).toHaveLength(301);
      expect(rowsOf(parts)).toEqual(rowsOf(await follow({ text: '7 packed', limit: 500 }, context)));
    },
  );
});

describe('a query that the time budget cuts', () => {
  const setUp = (name = 'plain.log') => ({
    baseFolder: temporaryFolder({ 'a.log': EXPORTS[name](upTo(3_000)) }),
  });

  it('says so first, and its suggested call parses little but the rest', async () => {
    const context = setUp();
    const cut = await queryWithin(2_900, { text: '#2990' }, context);
    expect(JSON.stringify(cut)).toMatch(
      /^\{"notice":"Partial: the time budget ran out at a\.log line 2900\./,
    );
    expect(renderRecords(cut, PLAIN_STYLE)).toMatch(/^Partial: the time budget/);
    expect(cut.hint).not.toContain('Change or remove');
    const parsed = vi.spyOn(TimestampParser.prototype, 'readAt');
    await runQuery({ paths: ['.'], text: '#2990' }, context);
    const whole = parsed.mock.calls.length;
    parsed.mockClear();
    const rest = await runQuery(cut.omissions[0].see.arguments, context);
    expect(rest).toMatchObject({
      total: 1,
      notice: expect.stringMatching(/^Continued from a\.log line 2900/),
    });
    expect(rest.next_cursor).toBeUndefined();
    expect(parsed.mock.calls.length).toBeLessThan(whole - 2_000);
  });

  it.each(['plain.log', 'newest-first.log'])(
    'has counts that add up, even with no time at all: %s',
    async (name) => {
      const context = setUp(name);
      const { stored: from } = await analyzeLogs({ paths: ['.'] }, context);
      const parts = await follow({ from, group_by: 'level' }, context, [0]);
      expect(parts.length).toBeGreaterThan(2);
      expect(
        sumBy(
          parts.flatMap(({ groups = [] }) => groups),
          ({ count }) => count,
        ),
      ).toBe(3_000);
    },
  );

  it('continues in a file that has grown, but not in one that was replaced', async () => {
    const context = setUp();
    const rest = (await queryWithin(1_000, {}, context)).omissions[0].see.arguments;
    appendFileSync(join(context.baseFolder, 'a.log'), EXPORTS['plain.log']([3_000]));
    expect((await runQuery(rest, context)).total).toBe(2_001);
    writeFileSync(join(context.baseFolder, 'a.log'), EXPORTS['plain.log']([3_001]));
    await expect(runQuery(rest, context)).rejects.toThrow('they were rotated');
  });

  it('skips a file in which it cannot get further, and says so', async () => {
    const context = setUp();
    const rest = (await queryWithin(1_000, {}, context)).omissions[0].see.arguments;
    const answer = await runQuery(rest, { ...context, deadlineMs: -60_000 });
    expect(answer.notice).toMatch(/^Partial: a\.log could not be read completely/);
    expect(answer.next_cursor).toBeUndefined();
  });

  it.each(['part:', 'part:a:0_1_0', 'part:a:0_1_0:0_9_0', 'part:a:x:end'])(
    'refuses the cursor %s',
    (cursor) =>
      expect(runQuery({ paths: ['.'], cursor }, setUp())).rejects.toThrow('must come from an earlier answer'),
  );
});

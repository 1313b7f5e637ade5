import { describe, expect, it } from 'vitest';
import { TABLE_LIMITS } from '#telemetry/table/table';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

/** A word without digits for each number, since a word with digits would not tell two kinds apart. */
const wordOf = (number: number) =>
  [...(number + 4096).toString(16)]
    .map((digit) => `${'bcdfghjklmnprstv'[Number.parseInt(digit, 16)]}o`)
    .join('');
/** Routine of more kinds than a page could list. */
const routine = (second: number) => `INFO ${[0, 100, 200].map((i) => wordOf((second % 90) + i)).join(' ')}`;
const apiWith = (linesAt: (second: number) => string | false | (string | false)[]) => ({
  'api.log': logOf(900, (second) => [routine(second), linesAt(second)].flat()),
});
const pageWith = async (line: string, args: object = {}) =>
  (
    await diagnoseFiles(
      apiWith((second) => second === 600 && line),
      args,
    )
  ).page;
const prose = (words: number) => Array.from({ length: words }, (_, i) => wordOf(1000 + i)).join(' ');
const ALL_CLEAR = /^No (?:failure|incident|change)/;

describe('a quote', () => {
  it('of up to 600 characters is whole', async () => {
    const message = `${prose(30)} the counter wrapped around ${prose(33)}`;
    expect(message).toHaveLength(593);
    expect(await pageWith(`ERROR ${message}`)).toContain(`error: ${message}  api.log:602`);
  });

  it('that is longer loses its end, and not its middle', async () => {
    const message = prose(100);
    const [, quote = ''] = /error: (.*)… {2}api\.log/.exec(await pageWith(`ERROR ${message}`)) ?? [];
    expect(quote.length).toBeGreaterThan(580);
    expect(message.startsWith(quote)).toBe(true);
  });

  it('that is longer loses its fields before its words', async () => {
    const page = await pageWith(`ERROR ${prose(50)} is sealed payload=${'x'.repeat(200)} shard=4`);
    expect(page).toContain(`${prose(50)} is sealed … shard=4`);
  });

  it('has no function of a frame of Go', async () => {
    const frames = ['acme/store.(*Log).Append', '\t/src/store/log.go:88', 'main.main', '\t/src/main.go:9'];
    const page = await pageWith(['ERROR ledger is sealed', ...frames].join('\n'));
    expect(page).toContain('error: ledger is sealed at log.go:88  api.log');
  });
});

describe('a line without a header after an ordinary record', () => {
  const ticks = Array.from({ length: 60 }, (_, i) => `[tick] queued=${i}`);

  it.each([
    'thread feed java.lang.OutOfMemoryError: Java heap space',
    'write: No space left on device',
    'reader java.io.EOFException',
    'fatal error: all goroutines are asleep - deadlock!',
  ])('leads the verdict if it is "%s", and is cited by its own number', async (line) => {
    const page = await pageWith(['INFO first client', ...ticks, line].join('\n'));
    expect(page.split('\n')[0]).toContain(line);
    expect(page).toContain(`${line}  api.log:663`);
  });

  it.each([
    '[tick] 0 failed',
    '  retry.on.error = true',
    '  errors.log.enable = false',
    'GET /errors 200',
    '== Errors ==',
  ])('is no failure if it is "%s"', async (line) => {
    const page = await pageWith(['INFO first client', ...ticks, line].join('\n'));
    expect(page).toMatch(/^No failure/);
    expect(page).not.toContain('Left out');
  });

  it('is quoted with the other failures of its record', async () => {
    const page = await pageWith('INFO first client\nupload failed\n[tick]\nmail was refused');
    expect(page).toContain('first client | upload failed | mail was refused  api.log:603');
  });
});

describe('the closing line', () => {
  it('counts a debug line that is worded as a failure, and gives its place', async () => {
    expect(await pageWith('DEBUG lookup failed')).toContain(
      'Left out: 1 other line worded as a failure (api.log:602).',
    );
  });

  it.each([
    ['peer refused the call', /Left out: 1 other line worded as a failure \(api\.log:201\)/],
    ['peer took the call', /api\.log$/],
  ])('goes by the member of each JSON record, such as "%s"', async (odd, expected) => {
    const lines = Array.from({ length: 300 }, (_, i) =>
      JSON.stringify({
        time: timeAt(i),
        level: 'info',
        msg: 'synced',
        id: `r${i}`,
        note: i === 200 ? odd : 'none',
      }),
    );
    expect((await diagnoseFiles({ 'api.log': `${lines.join('\n')}\n` })).page.trimEnd()).toMatch(expected);
  });
});

describe('a limit', () => {
  const tableLimits = { ...TABLE_LIMITS, forms: 100 };
  const users = (last: string) => ({
    'api.log': logOf(300, (second) => (second < 280 ? `user ${wordOf(second)} logged in` : last)),
  });

  it('on different lines gives no all-clear', async () => {
    const { verdict } = await diagnoseFiles(users('bye'), {}, { tableLimits });
    expect(verdict).toMatch(/^Partial result: the limit of 100 different lines was reached, so \d+ records/);
  });

  it('on different lines leaves room for a later failure', async () => {
    const { verdict } = await diagnoseFiles(users('write: No space left on device'), {}, { tableLimits });
    expect(verdict).toMatch(/^Partial result: .*No space left on device/);
  });

  it('on different lines is not mentioned below it', async () => {
    expect((await diagnoseFiles(users('bye'))).verdict).toMatch(/^Undecided: in 300 records, no errors/);
  });

  it.each([
    [10_001, /^Partial result: only 10,?000 lines of the record at api\.log:602 were read/],
    [10_000, ALL_CLEAR],
  ])('on the lines of a record decides on one with %i further lines', async (count, expected) => {
    expect(await pageWith(`INFO table${'\n  row'.repeat(count)}`)).toMatch(expected);
  });
});

describe('one row', () => {
  const rowsWith = async (lines: string[], text: string) => {
    const { page } = await diagnoseFiles(apiWith((second) => lines[second - 600] ?? false));
    return page.split('\n').filter((row) => /^\d/.test(row) && row.includes(text));
  };
  const failed = (cause: string) =>
    `ERROR the nightly export of the ledger to the archive stopped\njava.io.IOException: ${cause}\n\tat acme.Export.run(Export.java:5)`;

  it('stands for errors whose causes only repeat a part', async () => {
    const lines = [1, 2, 3].map((count) => failed(Array(count).fill('context canceled').join('; ')));
    expect(await rowsWith(lines, 'nightly')).toEqual([expect.stringContaining('(and 2 similar lines)')]);
  });

  it('does not stand for errors with different causes', async () => {
    const lines = ['disk is full', 'peer is gone', 'quota is used up'].map(failed);
    expect(await rowsWith(lines, 'nightly')).toHaveLength(3);
  });
});

describe('a log that ends early', () => {
  const lastRows = async (linesAt: (second: number) => string | false) => {
    const { page } = await diagnoseFiles({
      ...apiWith((second) => second >= 600 && second < 620 && 'ERROR ledger is sealed'),
      'db.log': logOf(900, linesAt),
    });
    const [, section = ''] = page.split('Last lines of logs that end early\n');
    return section.split('\n').filter((row) => /db\.log:\d+$/.test(row));
  };

  it('has its last lines on the page', async () => {
    const rows = await lastRows((second) => second <= 500 && (second % 50 ? 'INFO served' : 'INFO flushing'));
    expect(rows).toEqual(['08:08:19: served  db.log:500', '08:08:20: flushing  db.log:501']);
  });

  it('has one if it logged nothing but its start', async () => {
    const { page } = await diagnoseFiles({
      ...apiWith((second) => second >= 600 && second < 620 && 'ERROR ledger is sealed'),
      'db.log': logOf(1, () => [0, 1, 2, 3, 4, 5].map((i) => `INFO ${wordOf(500 + i)}`)),
    });
    expect(page.match(/db\.log:\d+/g)).toEqual(['db.log:6']);
  });

  it('is none that goes on, or that always waits so long', async () => {
    expect(await lastRows(() => 'INFO served')).toEqual([]);
    expect(await lastRows((second) => second % 100 === 0 && 'INFO served')).toEqual([]);
  });
});

it('a page with more errors than room has nearly 8,000 bytes', async () => {
  const files = apiWith(
    (second) =>
      second >= 600 && second < 800 && `ERROR ${[0, 1, 2, 3].map((i) => wordOf(4 * second + i)).join(' ')}`,
  );
  const { context: _, ...sent } = await diagnoseFiles(files, { format: 'text' });
  expect(JSON.stringify(sent).length).toBeGreaterThan(7_500);
  expect(JSON.stringify(sent).length).toBeLessThanOrEqual(8_000);
});

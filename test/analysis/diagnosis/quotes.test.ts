import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const pasted = (lines: readonly string[], args = {}) =>
  diagnoseFiles({}, { text: lines.join('\n'), ...args });
const allLines = (page: string) =>
  page
    .slice(page.indexOf('All lines'))
    .split('\n')
    .filter((row) => / {2}\S+:\d+$/.test(row));

const PANIC = "thread 'main' panicked at src/main.rs:4:5:";
/** Failures as programs print them, each with its reason. */
const REPORTS: [string, string[]][] = [
  [
    'ValueError: bad',
    [
      'Traceback (most recent call last):',
      '  File "a.py", line 3, in <module>',
      '    go()',
      'ValueError: bad',
    ],
  ],
  [
    'TypeError: no port',
    [
      '/app/x.js:3',
      '  foo.bar();',
      '      ^',
      '',
      'TypeError: no port',
      '    at run (/app/x.js:3:7)',
      '',
      'Node.js v26.0.0',
    ],
  ],
  [
    'no port',
    [PANIC, 'no port', 'note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace'],
  ],
  [
    'assertion failed | left: 1',
    [
      PANIC,
      'assertion failed',
      '  left: 1',
      'stack backtrace:',
      '   0: rust_begin_unwind',
      '   1: app::main',
    ],
  ],
  [
    'a.c:3:5: error: expected ; before x',
    ['a.c:3:5: error: expected ; before x', '    3 |   int x', '      |       ^'],
  ],
  [
    'error[E0308]: mismatched types',
    [
      'error[E0308]: mismatched types',
      '  --> src/main.rs:14:9',
      '   |',
      '14 |     go("a");',
      '   |        ^^^ not a number',
    ],
  ],
];

describe('a quote that is too long', () => {
  const rowOf = async (message: string) =>
    (await diagnoseFiles({ 'api.log': logOf(200, (s) => (s === 190 ? `ERROR ${message}` : 'INFO tick')) }))
      .changes[0].text;
  const long = 'x'.repeat(600);

  it.each([
    [`sync stopped a=1 members=[${long}, 1, 0] b=2`, 'sync stopped a=1 … b=2'],
    [`sync stopped a=1 plan=Plan(id=${long}, size=2) b=2`, 'sync stopped a=1 … b=2'],
    [`sync stopped state=not ready a=${long} b=2`, 'sync stopped state=not ready … b=2'],
    [`sync trace_id=4bf92f3577b34da6 stopped`, 'sync … stopped'],
  ])('loses whole fields, and marks their place: %#', async (message, quote) => {
    expect(await rowOf(message)).toBe(quote);
  });

  it('keeps the blanks of a line that fits', async () => {
    expect(await rowOf('FATAL:  no  quorum')).toContain('no  quorum');
  });
});

describe('the verdict', () => {
  const PYTHON = ['  File "/app/run.py", line 12, in main', '    sock.bind(addr)', '    ^^^^^^^^^^^^^^^'];
  const JAVA = ['\tat a.Store.fail(Store.java:30)', '\tat a.Main.run(Main.java:4)', '\t... 12 more'];
  const prefixed = (lines: readonly string[]) =>
    lines.map((line) => `(Worker_1 pid=11) ERROR 11-03 08:00:01 [run.py:40] ${line}`);

  it.each([
    [[...PYTHON, 'OSError: port is taken']],
    [[...PYTHON.slice(1), 'OSError: port is taken']],
    [[...PYTHON.slice(2), 'OSError: port is taken']],
    [[...PYTHON.slice(0, 2), 'OSError: port is taken']],
    [[...JAVA, 'Caused by: java.net.BindException: port is taken']],
  ])('quotes the error of an excerpt that starts within a stack trace: %j', async (lines) => {
    const { verdict } = await pasted(prefixed(lines));
    expect(verdict).toMatch(/^The log has "[\w .:]*port is taken"/);
  });

  it.each(REPORTS)('quotes %j without source code or hints', async (reason, lines) => {
    expect((await pasted(lines)).verdict).toContain(`${reason}"`);
  });

  it.each([
    ['errno=11', 'errno=28', 700],
    ['errno=28', 'errno=11', 410],
    ['dropped=2', 'dropped=900', 700],
    ['on db-1', 'on db-2', 410],
  ])('quotes the usual %s, and not the one %s', async (usual, rare, at) => {
    const log = logOf(900, (s) =>
      s > 400 && s % 10 === 0 ? `ERROR write failed ${s === at ? rare : usual}` : 'INFO tick',
    );
    const { verdict, page } = await diagnoseFiles({ 'api.log': log });
    expect(verdict).toContain(`49 lines like "write failed ${usual}"`);
    expect(page).toMatch(new RegExp(`${rare.split(/[= ]/)[1]} (?:in 1|1x)`));
  });

  it('quotes no frame of an excerpt that has nothing else', async () => {
    expect((await pasted(prefixed(JAVA))).verdict).toMatch(
      /^The log has part of a stack trace without its error/,
    );
  });

  it('takes no sentence for a frame', async () => {
    const { verdict } = await pasted([
      `${timeAt(0)} ERROR at least one replica is down (db-2)`,
      `${timeAt(1)} ERROR gave up`,
    ]);
    expect(verdict).toContain('"at least one replica is down (db-2)"');
  });

  it('has no frame of a record that is one line of JSON', async () => {
    const msg = ['IllegalStateException: port is taken', ...JAVA].join('\n');
    const { verdict } = await pasted([JSON.stringify({ time: timeAt(0), level: 'error', msg })]);
    expect(verdict).toContain('port is taken');
    expect(verdict).not.toContain('.java');
  });

  it.each([
    [['ci.BuildException: port is taken', ...JAVA]],
    [['Traceback (most recent call last):', ...PYTHON, 'OSError: port is taken']],
    [['build.groovy: 12: port is taken', '   listen 80', '   ^']],
    [
      [
        'panic: port is taken',
        'main.listen(0x50)',
        '\t/app/main.go:12 +0x1d',
        'main.main()',
        '\t/app/main.go:4 +0x2e',
      ],
    ],
  ])('quotes why a job failed: %j', async (lines) => {
    const { verdict } = await pasted(['Started by user builder', ...lines, 'Finished: FAILURE']);
    expect(verdict).toMatch(/^The job failed after printing "[^"]*port is taken"/);
  });
});

describe('a small input', () => {
  it.each([
    ['.010', '.250'],
    ['.000120', '.000135'],
    ['.123456781', '.123456789'],
  ])('keeps the times %s and %s', async (...fractions) => {
    const { page } = await pasted(
      fractions.map((fraction) => `2026-11-03T08:00:00${fraction}Z INFO retrying`),
    );
    expect(allLines(page)).toEqual(
      fractions.map((fraction, i) => `08:00:00${fraction}: retrying  pasted:${i + 1}`),
    );
  });

  it('keeps the milliseconds of a numeric time', async () => {
    const { page } = await pasted([
      JSON.stringify({ time: Date.parse(timeAt(0.25)), level: 30, msg: 'ready' }),
    ]);
    expect(allLines(page)).toEqual(['08:00:00.250: ready  pasted:1']);
  });

  it('keeps the order of a file whose clock steps back, and merges files by time', async () => {
    const log = (...steps: [number, string][]) =>
      steps.map(([s, text]) => `${timeAt(s)} INFO ${text}\n`).join('');
    const { page } = await diagnoseFiles({
      'a.log': log([1, 'lock'], [4, 'write'], [3, 'unlock'], [6, 'lock']),
      'b.log': log([2, 'lock'], [5, 'read']),
    });
    expect(allLines(page).map((row) => row.split('  ')[1])).toEqual([
      'a.log:1',
      'b.log:1',
      'a.log:2',
      'a.log:3',
      'b.log:2',
      'a.log:4',
    ]);
  });

  it('keeps threads that differ, and every line of a record', async () => {
    const { page } = await pasted([
      `${timeAt(0)} INFO [pool-1] Ledger - locked`,
      `${timeAt(1)} ERROR [pool-2] Ledger - not locked`,
      '\tat a.Ledger.lock(Ledger.java:30)',
    ]);
    expect(allLines(page)).toEqual([
      '08:00:00: [pool-1] Ledger - locked  pasted:1',
      '08:00:01 error: [pool-2] Ledger - not locked | at a.Ledger.lock(Ledger.java:30)  pasted:2',
    ]);
  });

  it.each([
    ...REPORTS.map(([, lines]) => [lines]),
    [['terminate called after throwing an instance of Late', '  what():  no port']],
    [['sst: [ERROR] parent has ended (20261103 08:00:00.674)', 'kill: no such process']],
  ])('has every line of %j', async (lines) => {
    const rows = allLines((await pasted(lines)).page).join('\n');
    expect(lines.filter((line) => !rows.includes(line.trim()))).toEqual([]);
  });

  it.each([
    ['sst: [ERROR] parent has ended (20261103 08:00:00.674)', 'parent has ended'],
    ['sst: [ERROR] 2026-11-03 08:00:00.674', '"kill: no such process"'],
  ])('has the message of %j in its verdict', async (line, message) => {
    expect((await pasted([line, 'kill: no such process'])).verdict).toContain(message);
  });

  it('shows every reading of a series', async () => {
    const { page } = await diagnoseFiles({ 'a.log': logOf(90, (s) => `INFO depth ${s}`) });
    expect(allLines(page)).toHaveLength(90);
  });

  it('folds a long stretch of equal lines in its place', async () => {
    const { page } = await diagnoseFiles({ 'a.log': logOf(42, (s) => `INFO ${s === 40 ? 'woke' : 'idle'}`) });
    expect(allLines(page)).toEqual([
      '08:00:00-08:00:39 40x: idle  a.log:1',
      '08:00:40: woke  a.log:41',
      '08:00:41: idle  a.log:42',
    ]);
  });

  it('is folded if it does not fit', async () => {
    const files = { 'a.log': logOf(90, (s) => `INFO ${s % 2 ? 'lock taken' : 'cache is warm'}`) };
    const { page } = await diagnoseFiles(files, { format: 'text', max_bytes: 2000 });
    expect(allLines(page).map((row) => /\d+x/.exec(row)?.[0])).toEqual(['45x', '45x']);
  });
});

describe('a row of folded lines', () => {
  const rowOf = async (lineAt: (s: number) => string) => {
    const log = Array.from({ length: 300 }, (_, s) => `${lineAt(s)}\n`).join('');
    const { page } = await diagnoseFiles({ 'api.log': `${log}${timeAt(301)} ERROR gave up\n` });
    return /^.* 300x.*$/m.exec(page)?.[0];
  };

  it.each([
    [
      (s: number) =>
        `${timeAt(s)} [INFO]  client.runner: Task event: task=sync type=${s % 2 ? 'Terminated msg="Exit Code: 0"' : 'Started msg="Task started"'} failed=false`,
      'Terminated',
    ],
    [
      (s: number) =>
        JSON.stringify({
          time: timeAt(s),
          level: 'info',
          msg: 'event',
          id: s,
          role: s === 7 ? 'leader' : 'follower',
        }),
      'role=leader',
    ],
    [(s: number) => `${timeAt(s)} INFO queue has ${s} items`, 'has 299'],
    [(s: number) => `${timeAt(s)} INFO ${s % 2 ? 'db-2 follows db-1' : 'db-1 follows db-2'}`, 'follows db-1'],
  ])('names a value that differs: %#', async (lineAt, value) => {
    expect(await rowOf(lineAt)).toContain(value);
  });

  it('names none if the lines are equal', async () => {
    expect(await rowOf((s) => `${timeAt(s)} INFO queue has 7 items`)).toMatch(/items {2}api.log:1$/);
  });

  it('names no secret', async () => {
    expect(await rowOf((s) => `${timeAt(s)} INFO login password=Zq${s}sample9Value3`)).not.toContain(
      'sample',
    );
  });
});

describe('the count of a word of the symptom', () => {
  it.each([
    [
      'invoices hang',
      'altering table invoices',
      'POST /invoices 201',
      '"invoices" is in 62 lines, 2 of them shown',
    ],
    ['ord-7 is lost', 'shipped ord-7', 'packed ord-70', '"ord-7" is in 62 lines, 2 of them shown'],
    [
      'ord-7 is lost',
      'shipped ord-7',
      'packed ORD-70',
      '"ord-7" is in 62 lines (ignoring case), 2 of them shown',
    ],
    ['ord-7 is lost', 'shipped ord-7', 'packed ord-8', '"ord-7" is in 2 lines\n'],
  ])('is that of grep: %s, %s, %s', async (symptom, named, other, heading) => {
    const log = logOf(400, (s) => [
      `INFO beat ${s}`,
      s < 60 && `INFO ${other}`,
      s % 150 === 149 && `INFO ${named}`,
    ]);
    expect((await diagnoseFiles({ 'api.log': log }, { symptom })).page).toContain(heading);
  });

  it.each([
    ['  waits for ord-7', '"ord-7" is in 4 lines of 2 records\n'],
    ['  waits for ORD-7\n  holds ord-70', '"ord-7" is in 6 lines of 2 records (ignoring case)\n'],
    ['  waits for ord-8', '"ord-7" is in 2 lines\n'],
  ])('includes the further lines of a record: %j', async (rest, heading) => {
    const log = logOf(400, (s) => (s % 150 === 149 ? `INFO shipped ord-7\n${rest}` : `INFO beat ${s}`));
    expect((await diagnoseFiles({ 'api.log': log }, { symptom: 'ord-7 is lost' })).page).toContain(heading);
  });
});

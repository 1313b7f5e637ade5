import { describe, expect, it } from 'vitest';
import { cleanText } from '#common/safety/clean-text';
import { readFile } from './read-file.ts';

const START_MS = Date.parse('2024-01-15T10:30:00Z');
const iso = (second) => new Date(START_MS + second * 1_000).toISOString();
const NOTE = '\u001b[8mha:////4Kx+vQ==\u001b[0m';

/** For each service: a first line of its own, and how it stamps a line. */
const SERVICES = {
  github: ['##[group]Run npm test', (s, text) => `${iso(s).slice(0, -1)}0000Z ${text}`],
  gh: ['Run npm test', (s, text) => `build\tTest\t${iso(s).slice(0, -1)}0000Z ${text}`],
  gitlab: ['$ npm test', (s, text) => `${iso(s).slice(0, -1)}000Z 01O ${text}`],
  jenkins: [`${NOTE}[Pipeline] sh`, (s, text) => `[${iso(s)}] ${text}`],
  'jenkins with the time of day': ['Started by timer', (s, text) => `${iso(s).slice(11, 19)}  ${text}`],
  buildkite: ['~~~ Running commands', (s, text) => `\u001b_bk;t=${START_MS + s * 1_000}\u0007${text}`],
};

describe.each(Object.entries(SERVICES))('the log of a job on %s', (_, [first, stamp]) => {
  const read = async (lines, step = 1) => {
    const text = [first, ...lines].map((line, i) => `${stamp(i * step, line)}\n`).join('');
    return (await readFile(text)).events.slice(1);
  };

  it('keeps a date that a line only mentions in its message', async () => {
    const lines = [
      'commitDate: Mon Jan 15 2024 10:29:08 GMT+0000 (Coordinated Universal Time)',
      'built_at: 2024-01-15 10:30:02 from the main branch',
      'expires 2024-01-15 18:00:00 unless renewed',
    ];
    const events = await read(lines);
    expect(events.map(({ message }) => message)).toEqual(lines);
    expect(events.map(({ timeMs = 0 }) => timeMs % 60_000)).toEqual([1_000, 2_000, 3_000]);
  });

  it('has each line as it was written, with its time', async () => {
    const lines = [
      '--- FAIL: TestPay (0.01s)',
      '[INFO] Building',
      'ok  pkg/a 0.1s',
      'tests',
      '  ✓ adds',
      '  ✓ pays',
    ];
    const events = await read(lines, 2);
    expect(events.map(({ own }) => own?.raw)).toEqual(lines);
    expect(events.map(({ timeMs }) => timeMs % 60_000)).toEqual([2, 4, 6, 8, 10, 12].map((s) => s * 1_000));
  });

  it('does not join the plain lines of a burst to a record', async () => {
    expect(await read(['[INFO] Building', 'Tests run: 3', 'done'], 0)).toHaveLength(3);
  });

  it('has a record for each failure, with its stack trace', async () => {
    const failure = (n) => [
      `  ${n}) case:`,
      '     Error: connect ECONNREFUSED',
      '      at connect (net.js:1:2)',
    ];
    const events = await read(['INFO starting', ...failure(1), ...failure(2)]);
    const errors = events.filter(({ level }) => level === 'error');
    expect(errors.map(({ line, own }) => [line, own?.rest])).toEqual([
      [4, ['      at connect (net.js:1:2)']],
      [7, ['      at connect (net.js:1:2)']],
    ]);
  });

  it('has an exception with frames as one error', async () => {
    const events = await read([
      'connecting',
      'a.FooException: x',
      '\tat a.B.c(B.java:1)',
      'Finished: FAILURE',
    ]);
    expect(events.map(({ level, rest }) => [level, rest?.length]).slice(0, 2)).toEqual([
      [undefined, undefined],
      ['error', 1],
    ]);
    expect(events).toHaveLength(3);
  });

  it('keeps a Python traceback whole', async () => {
    const trace = [
      'Traceback (most recent call last):',
      '  File "a.py", line 1, in f',
      '    g()',
      'KeyError: 3',
    ];
    const events = await read([...trace, 'done'], 0);
    expect(events.map(({ message }) => message)).toEqual(['KeyError: 3', 'done']);
  });
});

describe('what CI services add', () => {
  it("drops GitLab's section markers, and joins the parts of a line", async () => {
    const lines = [
      '00O ready',
      '00O section_start:1705314600:step_script[collapsed=true]\r\u001b[0K',
      '00O+\u001b[0KExecuting',
      '01O test_pay ',
      '01O+FAILED',
    ];
    const { events } = await readFile(lines.map((line) => `2024-01-15T10:30:00.000000Z ${line}\n`).join(''));
    expect(events.map(({ own }) => [own?.raw, ...(own?.rest ?? [])])).toEqual([
      ['ready'],
      ['Executing'],
      ['test_pay', 'FAILED'],
    ]);
  });

  it('is not quoted', () => {
    expect(cleanText(`\u001b_bk;t=${START_MS}\u0007Started by ${NOTE}admin`)).toBe('Started by admin');
  });

  it("is not seen in a program's own timestamps", async () => {
    const { events } = await readFile(`[${iso(0)}] INFO up\n${iso(1).slice(0, -1)}0000Z WARN slow\n`);
    expect(events.map(({ message, own }) => [message, own])).toEqual([
      ['up', undefined],
      ['slow', undefined],
    ]);
  });
});

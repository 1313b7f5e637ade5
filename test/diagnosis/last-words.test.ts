import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { etcd, every, log4j, postgres } from './write-log.ts';

const start = (s: number): string =>
  `${s} info "starting an etcd server" "name":"etcd1"\n${s + 0.5} info "ready to serve client requests"`;
const work = (from: number, to: number): string => every(1, from, to, 'info "applied request" "index":#');
const crashAfter = (level: string) =>
  diagnoseLogs({
    'etcd1.log': etcd(
      start(0),
      work(1, 60),
      `60 ${level} "failed to commit tx" "error":"no space left on device"`,
      start(85),
      work(86, 120),
    ),
  }).find(({ pattern }) => pattern === 'node-crash');

describe('the last record before a crash', () => {
  it('is its first evidence where it is fatal', () => {
    const crash = crashAfter('fatal');
    expect(crash?.summary).toMatch(/^etcd1 crashed/);
    expect(crash?.evidence[0]?.text).toContain('failed to commit tx');
  });

  it('is no goodbye where it is a mere error', () => {
    expect(crashAfter('error')?.summary).toMatch(/^etcd1 stopped without logging a shutdown/);
  });
});

describe('a server that recovers from the death of one of its processes', () => {
  it('has no line of its recovery quoted as the last before its end', () => {
    const [crash] = diagnoseLogs({
      'db1.log': postgres(30)(
        `0 LOG:  starting PostgreSQL 15.4 on x86_64
         0.3 LOG:  database system is ready to accept connections
         60 LOG:  server process (PID 58) was terminated by signal 9: Killed
         60.01 LOG:  terminating any other active server processes
         60.02 LOG:  all server processes terminated; reinitializing
         60.05 LOG:  redo done at 0/3000060
         60.1 LOG:  database system is ready to accept connections`,
        every(3, 2, 120, 'LOG:  checkpoint complete: wrote # buffers'),
      ),
    });
    expect(crash?.evidence[0]?.text).toContain('signal 9');
    expect(crash?.evidence.map(({ note }) => note)).not.toContain('last line before exit');
  });
});

describe('a crash report', () => {
  it('is quoted by its error, not by the place of the throw', () => {
    const report =
      "/app/shop.js:3\n  throw err;\n  ^\n\nError: Cannot find module 'pg'\n    at main (/app/shop.js:3:9)\n";
    expect(diagnoseLogs({ 'shop.log': report })[0]?.evidence).toMatchObject([
      { line: 5, text: "Error: Cannot find module 'pg'" },
    ]);
  });
});

describe('the only log at hand', () => {
  const PYTHON = (top: string, error = "KeyError: 'queue'"): string =>
    `Traceback (most recent call last):\n  File "/app/main.py", line 9, in ${top}\n    run()\n${error}\n`;
  const REPORTS = [
    ['Python', PYTHON('<module>')],
    [
      'Node.js',
      '/app/main.js:1\nnull.x\n     ^\n\nTypeError: Cannot read properties of null\n    at /app/main.js:1:6\n',
    ],
    ['Ruby', "/app/main.rb:3:in `fetch': key not found (KeyError)\n\tfrom /app/main.rb:3:in `<main>'\n"],
    ['Go', 'panic: index out of range\n\ngoroutine 1 [running]:\nmain.main()\n'],
    ['a shell', 'Killed\n'],
  ];
  const jobs = (last = 'INFO job done'): string =>
    log4j(every(1, 0, 90, 'INFO processed job #'), `90 ${last}`);
  const causesOf = (text: string) =>
    diagnoseLogs({ 'worker.log': text }).filter(({ role }) => role === 'root-cause');

  it.each(REPORTS)('tells of a crash at its last record where it ends in the report of %s', (_, report) => {
    expect(causesOf(jobs() + report)).toMatchObject([
      { pattern: 'node-crash', start: '2026-11-20T10:01:30.000Z' },
    ]);
  });

  it.each(REPORTS.slice(0, -1))(
    'tells of a crash loop where each start ends in the report of %s',
    (_, report) => {
      const tries = [0, 12, 35, 78, 160].map((s) =>
        log4j(`${s} INFO loading settings\n${s} INFO reading queue`),
      );
      expect(causesOf(tries.join(report) + report)).toMatchObject([{ pattern: 'crash-loop' }]);
    },
  );

  it.each([
    ['a trace that a handler printed', jobs() + PYTHON('handle')],
    ['the trace of an error that was logged', jobs('ERROR job failed') + PYTHON('<module>')],
    ['an interrupt from the keyboard', jobs() + PYTHON('<module>', 'KeyboardInterrupt')],
    ['a sentence that begins like a word of the shell', `${jobs()}Killed 3 idle sessions\n`],
  ])('tells of none where it ends in %s', (_, text) => {
    expect(causesOf(text)).toEqual([]);
  });
});

describe('a container that Compose says has exited', () => {
  const lines = (name: string, fromS: number, toS: number): string =>
    log4j(every(1, fromS, toS, 'INFO processed job #')).replace(/^(?=.)/gm, `${name}  | `);
  const foundWith = (code: number) =>
    diagnoseLogs({
      'all.log': `${lines('api-1', 0, 60)}api-1 exited with code ${code}\n${lines('db-1', 0, 90)}`,
    });

  it('has crashed where its code is that of an error', () => {
    expect(foundWith(1)[0]).toMatchObject({ pattern: 'node-crash', culprits: ['api-1'] });
  });

  it.each([0, 143])('has not where it is %i', (code) => {
    expect(foundWith(code).filter(({ role }) => role === 'root-cause')).toEqual([]);
  });
});

describe('a full heap that a runtime tells without a time', () => {
  const HEAP = 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory\n';

  it('is dated by the death that it brought about', () => {
    const [first] = diagnoseLogs({
      'stock.log': log4j(every(1, 0, 60, 'INFO reserved item #')) + HEAP,
      'shop.log': log4j(
        every(1, 0, 120, 'INFO order # taken'),
        every(2, 60, 120, 'ERROR connect ECONNREFUSED stock:8080'),
      ),
    });
    expect(first).toMatchObject({
      pattern: 'memory-exhaustion',
      start: expect.stringMatching(/T10:0(0:59|1:00)/),
    });
  });

  it('has no time where nothing else has one', () => {
    expect(diagnoseLogs({ 'stock.log': HEAP })[0]?.start).toBeUndefined();
  });
});

import { describe, expect, it } from 'vitest';
import { eventsOfText } from '../../../src/logs/read-events.ts';

const HEADER = '2024-01-15 10:30:45,123 ERROR [main] com.example.App: failed';
const shape = (text: string) =>
  eventsOfText(text).events.map((event) => [event.line, event.rest?.length ?? 0]);

describe('records of several lines', () => {
  it('join a Java stack trace with its cause', () => {
    const text = `${HEADER}\njava.io.IOException: x\n\tat a.B.c(B.java:1)\nCaused by: java.lang.Error: y\n\t... 1 more\n${HEADER}`;
    expect(shape(text)).toEqual([
      [1, 4],
      [6, 0],
    ]);
  });

  it('join what was printed at once, by a journal that tells the time to the second', () => {
    const journal = (second: number, text: string) => `2024-01-15T10:30:${second}+0000 db1 app[7]: ${text}`;
    const lines = [journal(45, HEADER), journal(45, 'with these settings'), journal(47, 'cache warmed')];
    expect(shape(lines.join('\n'))).toEqual([
      [1, 1],
      [3, 0],
    ]);
  });

  it('join a stack trace of which each line bears the time of its container', () => {
    const stamp = '2024-01-15T10:30:45.123456789Z ';
    const lines = (header: string) =>
      `${header}\njava.net.UnknownHostException: db-2\n\tat a.B.c(B.java:1)\n${header}`
        .split('\n')
        .map((line) => stamp + line)
        .join('\n');
    const joined = [
      [1, 2],
      [4, 0],
    ];
    expect(shape(lines(HEADER))).toEqual(joined);
    expect(shape(lines('[2024-01-15T10:30:45,123][WARN ][o.e.n.Node] [db-1] gave up'))).toEqual(joined);
  });

  it('join lines in no known format to the record before', () => {
    expect(shape(`${HEADER}\nfree text\n{ pretty: 1,\n}\n${HEADER}`)).toEqual([
      [1, 3],
      [5, 0],
    ]);
  });

  it('keep blank lines inside, so that line numbers hold', () => {
    const [event] = eventsOfText(
      'panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:17 +0x1d',
    ).events;
    expect(event?.rest).toEqual(['', 'goroutine 1 [running]:', 'main.main()', '\t/app/main.go:17 +0x1d']);
  });

  it('end where a line of another known format begins', () => {
    const text = `${HEADER}\n{"level":"info","time":1705314645123,"msg":"hello"}\nE0115 10:30:45.123456       1 a.go:1] boom`;
    expect(eventsOfText(text).events.map((event) => event.format)).toEqual(['text', 'json', 'klog']);
  });

  it('end where a stack trace follows JSON, which holds its own, or a trace that ended with its error', () => {
    const trace = 'Traceback (most recent call last):\n  File "a.py", line 1\nKeyError: 7';
    expect(shape(`{"ts":1705314645,"msg":"bye"}\n${trace}\n${trace}`)).toEqual([
      [1, 0],
      [2, 2],
      [5, 2],
    ]);
    const chained = `${trace}\n\nDuring handling of the above exception, another exception occurred:\n\n${trace}`;
    expect(shape(`{"ts":1705314645,"msg":"bye"}\n${chained}`)).toEqual([
      [1, 0],
      [2, 8],
    ]);
    expect(shape(`${HEADER}\n${trace}`)).toEqual([[1, 3]]);
  });

  it('end where Python dies once more, whatever the words of its error', () => {
    const trace =
      'Traceback (most recent call last):\n  File "a.py", line 1\nValidationError: 1 error\n  not a number';
    expect(shape(`${HEADER}\n${trace}\n${trace}\n${trace}`)).toEqual([
      [1, 4],
      [6, 3],
      [10, 3],
    ]);
    expect(shape(`${HEADER}\n${trace}\n\nDuring handling of the above exception:\n\n${trace}`)).toEqual([
      [1, 11],
    ]);
  });

  it('end where a process that was started again dies again', () => {
    const death = "thread 'main' (7) panicked at src/main.rs:63:70:\ncurve: Invalid\nstack backtrace:";
    expect(shape(`${HEADER}\n${death}\n\n${death}`)).toEqual([
      [1, 0],
      [2, 3],
      [6, 2],
    ]);
    expect(shape('panic: a [recovered]\n\tpanic: a\n[signal SIGSEGV: x]')).toEqual([[1, 2]]);
  });

  it('hold a bounded number of lines; what is beyond becomes a record of its own', () => {
    const { events, report } = eventsOfText(`${HEADER}\n${'noise\n'.repeat(250)}`);
    expect(events[0]?.rest).toHaveLength(200);
    expect(events.map((event) => [event.line, event.format])).toEqual([
      [1, 'text'],
      [202, 'unknown'],
    ]);
    expect(report.lines).toBe(251);
  });

  it('keep apart what process after process says word for word before it can write a header', () => {
    const said = 'Error parsing /srv/hub.json: invalid character';
    expect(shape(`${HEADER}\n${said}\n${said}\n${said}`)).toEqual([
      [1, 1],
      [3, 0],
      [4, 0],
    ]);
    expect(shape(`${HEADER}\n}\n}\n}`)).toEqual([[1, 3]]);
  });

  it('keep a crash of the process apart from the record before it', () => {
    const text = `${HEADER}\npanic: runtime error: index out of range\n\ngoroutine 1 [running]:\nmain.main()`;
    expect(eventsOfText(text).events.map((event) => event.level)).toEqual(['error', 'fatal']);
  });

  it('join the exception that a container prints behind its message, but no other line without a header', () => {
    const line = (log: string, i: number) =>
      JSON.stringify({ log, stream: 'stdout', time: `2024-01-15T10:30:45.${i < 3 ? 5 : 9}Z` });
    const inner = [HEADER, 'java.io.IOException: x', '\tat a.B.c(B.java:1)', 'Listening on port 80'];
    expect(shape(inner.map(line).join('\n'))).toEqual([
      [1, 2],
      [4, 0],
    ]);
  });

  it('join only frames of the same container', () => {
    const text =
      'web-1  | 2024-01-15T10:30:45Z ERROR boom\nweb-1  |     at f (x.js:1:2)\ndb-1   |     at g (y.js:1:2)';
    expect(eventsOfText(text).events.map((event) => event.node)).toEqual(['web-1', 'db-1']);
  });

  it('give several records for one line of an export', () => {
    const records = [1, 2, 3].map((n) => ({
      timeUnixNano: `170531464512345678${n}`,
      body: { stringValue: `m${n}` },
    }));
    const { events } = eventsOfText(
      JSON.stringify({ resourceLogs: [{ scopeLogs: [{ logRecords: records }] }] }),
    );
    expect(events.map((event) => [event.line, event.message])).toEqual([
      [1, 'm1'],
      [1, 'm2'],
      [1, 'm3'],
    ]);
  });

  it('lose their colours but not their raw text', () => {
    const raw = '\u001b[2m2024-01-15T10:30:45Z\u001b[0m \u001b[31mERROR\u001b[0m app: boom';
    expect(eventsOfText(raw).events[0]).toMatchObject({ level: 'error', raw });
  });

  it('take their message from the next line where the first has none', () => {
    const text =
      '2024-01-15T10:30:45.123456+00:00\nORA-00600: internal error\n2024-01-15T10:30:46.123456+00:00\nSecond';
    expect(eventsOfText(text).events.map((event) => event.message)).toEqual([
      'ORA-00600: internal error',
      'Second',
    ]);
  });
});

import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';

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

  it('join the lines of one write in a journal with whole-second timestamps', () => {
    const journal = (second: number, text: string) => `2024-01-15T10:30:${second}+0000 db1 app[7]: ${text}`;
    const lines = [journal(45, HEADER), journal(45, 'with these settings'), journal(47, 'cache warmed')];
    expect(shape(lines.join('\n'))).toEqual([
      [1, 1],
      [3, 0],
    ]);
  });

  it('join a stack trace with a container timestamp on each line', () => {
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

  it('keep blank lines inside, so that line numbers stay correct', () => {
    const [event] = eventsOfText(
      'panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:17 +0x1d',
    ).events;
    expect(event?.rest).toEqual(['', 'goroutine 1 [running]:', 'main.main()', '\t/app/main.go:17 +0x1d']);
  });

  it('end where a line of another known format begins', () => {
    const text = `${HEADER}\n{"level":"info","time":1705314645123,"msg":"hello"}\nE0115 10:30:45.123456       1 a.go:1] boom`;
    expect(eventsOfText(text).events.map((event) => event.format)).toEqual(['text', 'json', 'klog']);
  });

  it('do not take a stack trace after a JSON record or a finished trace', () => {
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

  it('end at the next Python crash, whatever its error is called', () => {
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

  it('end where a restarted process crashes again', () => {
    const panic = "thread 'main' (7) panicked at src/main.rs:63:70:\ncurve: Invalid\nstack backtrace:";
    expect(shape(`${HEADER}\n${panic}\n\n${panic}`)).toEqual([
      [1, 0],
      [2, 3],
      [6, 2],
    ]);
    expect(shape('panic: a [recovered]\n\tpanic: a\n[signal SIGSEGV: x]')).toEqual([[1, 2]]);
  });

  it('have a line limit, after which a new record starts', () => {
    const { events, report } = eventsOfText(`${HEADER}\n${'noise\n'.repeat(250)}`);
    expect(events[0]?.rest).toHaveLength(200);
    expect(events.slice(0, 2).map((event) => [event.line, event.format])).toEqual([
      [1, 'text'],
      [202, 'unknown'],
    ]);
    expect(report.lines).toBe(251);
  });

  it('keep apart identical lines that successive processes print without a header', () => {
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

  it('join the exception that a container prints after its message, but no other line without a header', () => {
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

  it('lose their colors but not their raw text', () => {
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

const first = (text: string) => eventsOfText(text).events[0];

describe('lines without a header', () => {
  it.each([
    ['a sentence with the word error', 'an error occurred in the payment service'],
    ['a title with the word Warning inside', 'See the Warning in chapter two'],
    ['a broken JSON object', '{"level":"error","msg":"boo'],
    ['a brace of text', '{ not json }'],
    ['pairs that tell no time and no level', 'a=1 b=2 c=3'],
    ['one pair', 'key=value junk'],
    ['a bracketed word', '[something] happened'],
    ['a path', '/usr/bin/env node'],
    ['a number', '12345 bottles'],
    ['an address', '10.0.0.1 is up'],
    ['a ruler', '-----------------'],
    ['a shell prompt', '$ ls -la'],
  ])('takes %s for an unknown record without level and time', (_, text) => {
    expect(first(text)).toMatchObject({
      format: 'unknown',
      level: undefined,
      timeMs: undefined,
      message: text,
    });
  });

  it('makes each line of a file without headers a record, except indented ones', () => {
    const { events, report } = eventsOfText('one\ntwo\n  more of two\nthree\n');
    expect(events.map((event) => [event.line, event.message, event.rest])).toEqual([
      [1, 'one', undefined],
      [2, 'two', ['  more of two']],
      [4, 'three', undefined],
    ]);
    expect(report).toMatchObject({ lines: 4, events: 3, unparsed: 3 });
  });
});

describe('levels', () => {
  it.each([
    ['a word inside the sentence', '2024-01-15 10:30:45 connection error while reading', undefined],
    [
      'a word that begins the sentence in small letters',
      '2024-01-15 10:30:45 error handling was improved',
      undefined,
    ],
    ['a status code', '10.0.0.1 - - [15/Jan/2024:10:30:45 +0000] "GET / HTTP/1.1" 500 12', undefined],
    ['a numeric status in JSON', '{"time":"2024-01-15T10:30:45Z","status":500,"msg":"request"}', undefined],
    [
      'a type in JSON that is no level',
      '{"time":"2024-01-15T10:30:45Z","type":"server","msg":"request"}',
      undefined,
    ],
    ['a shouted word', '2024-01-15 10:30:45 ERROR while reading', 'error'],
    ['a word before a colon', '2024-01-15 10:30:45 warning: disk nearly full', 'warn'],
  ])('of %s', (_, text, level) => {
    expect(first(text)?.level).toBe(level);
  });
});

describe('nodes', () => {
  it.each([
    ['a version under the key node', '{"time":"2024-01-15T10:30:45Z","node":"v20.1.0","msg":"up"}'],
    ['an empty host', '{"time":"2024-01-15T10:30:45Z","host":"","msg":"up"}'],
    ['a thread in brackets', '2024-01-15 10:30:45,123 INFO [main] com.example.App: up'],
    ['a peer in the message', '2024-01-15 10:30:45,123 INFO raft: lost peer node-3'],
  ])('are not found in %s', (_, text) => {
    expect(first(text)?.node).toBeUndefined();
  });

  it('names a service on its machine', () => {
    expect(
      first('{"time":"2024-01-15T10:30:45Z","service":"orders","hostname":"web1","msg":"up"}')?.node,
    ).toBe('orders@web1');
    expect(first('{"time":"2024-01-15T10:30:45Z","service":"orders","msg":"up"}')?.node).toBe('orders');
  });
});

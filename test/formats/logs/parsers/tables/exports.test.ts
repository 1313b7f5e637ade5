import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { diagnoseFiles } from '../../../../analysis/diagnosis/diagnose-files.ts';
import { runQuery } from '../../../../analysis/query/run-query.ts';
import { runCommand } from '../../../../app/run-command.ts';
import { temporaryFolder } from '../../../files/temporary-folder.ts';
import { expectSamples } from '../expect-samples.ts';
import { readFile } from '../read-file.ts';

const at = (second: number): string => new Date(Date.UTC(2024, 0, 15, 10, 0, second, 250)).toISOString();
const quote = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;

function recordsOf(text: string) {
  return eventsOfText(text).events.map(({ timeMs, node, level, message, rest = [] }) => ({
    time: timeMs === undefined ? undefined : new Date(timeMs).toISOString(),
    node,
    level,
    message,
    lines: 1 + rest.length,
  }));
}

async function query(text: string, fields?: string[], name = 'export.csv') {
  const request = { paths: [name], limit: 20 };
  return runQuery(
    { ...request, ...(fields && { fields }) },
    { baseFolder: temporaryFolder({ [name]: text }) },
  );
}

describe('an exported table', () => {
  const boom = { time: at(1), node: 'db1', level: 'error', message: 'boom', lines: 1 };

  it.each([
    ['a sep= line', `sep=;\nDate;Host;Status;Content\n${at(1)};db1;error;boom`],
    [
      'a title with a time',
      `Log export;;;\n${at(9)};;;\n;;;\nDate;Host;Status;Content\n${at(1)};db1;error;boom`,
    ],
    ['names with spaces and notes', `Time (UTC),Host Name,Log Level,Log Message\n${at(1)},db1,error,boom`],
    ["CloudWatch's names", `@timestamp,@message,@logStream\n${at(1)},[error] boom,db1`],
    ['date and time columns', 'Time;Date;Host;Level;Message\n10:00:01.250;2024-01-15;db1;error;boom'],
    ['a date at midnight', 'date,time,host,level,msg\n2024-01-15 00:00:00,10:00:01.250,db1,error,boom'],
    ['a duration named time', `Date,Time,Host,Level,Message\n${at(1)},0.5,db1,error,boom`],
    [
      'Markdown rules',
      `| time | host | level | message |\n|---|---|---|---|\n| ${at(1)} | db1 | error | boom |`,
    ],
    ['a code fence', `\`\`\`csv\ntime,host,level,message\n${at(1)},db1,error,boom\n\`\`\``],
    ['an unquoted separator', `time|message|host|level\n${at(1)}|a | b|db1|error`, 'a | b'],
    ['quotes inside a cell', `time\thost\tlevel\tmessage\n${at(1)}\tdb1\terror\t"GET /" 5"`, '"GET /" 5"'],
    ['a repeated header', `time,host,level,message\n${at(1)},db1,error,boom\ntime,host,level,message`],
  ])('is read with %s', (_, text, message = 'boom') => {
    expect(recordsOf(text)).toEqual([{ ...boom, message }]);
  });

  it('does not take row numbers for a margin', () => {
    const rows = [1, 2].map((i) => `${i}\t${at(1)}\tdb1\terror\tboom`);
    expect(recordsOf(['id\ttime\thost\tlevel\tmessage', ...rows].join('\n'))).toEqual([boom, boom]);
  });

  it('does not take an HTTP status for a level', () => {
    expect(recordsOf(`Date,Status,Message\n${at(1)},200,done`)[0]?.level).toBeUndefined();
  });

  it.each(['fine', '"fine, too"'])('keeps the row with %s after a truncated one', (cell) => {
    const text = `time,host,message\n${at(1)},a,"cut o\n${at(2)},b,${cell}`;
    expect(recordsOf(text).map(({ node }) => node)).toEqual(['a', 'b']);
  });

  it('is not found inside a log that prints a header', () => {
    const text = `${at(1)} INFO writing report\ntime,message\n${at(2)} INFO done, bye`;
    expect(recordsOf(text).map(({ message }) => message)).toEqual(['writing report', 'done, bye']);
  });

  it('gives the same analysis with semicolons as with commas', async () => {
    const rows = Array.from({ length: 60 }, (_, i) => {
      const isFull = i >= 40 && i % 2 === 0;
      const text = isFull ? 'error,write failed: No space left on device' : `info,flushed segment ${i}`;
      return `${at(60 - i)},db${i % 2},${text}`;
    });
    const clean = ['Date,Host,Status,Content', ...rows, ''].join('\n');
    const expected = await diagnoseFiles({ 'a.csv': clean });
    const actual = await diagnoseFiles({ 'a.csv': clean.replaceAll(',', ';') });
    expect(actual.summary).toEqual(expected.summary);
    expect(actual.changes[0]).toMatchObject({
      nodes: ['db0'],
      text: expect.stringContaining('No space left'),
    });
  });

  it('gives its cells to queries', async () => {
    const text = `Report\n\n Time ; Zone ; Message\n${at(1)}; "eu; west" ;boom\n${at(2)};us;"\tat f (a.js:1)"`;
    expect((await query(text, ['zone'])).records?.map(({ fields }) => fields)).toEqual([
      { zone: 'eu; west' },
    ]);
  });

  it('keeps rows of several lines intact', async () => {
    const rows = Array.from({ length: 40 }, (_, i) => `${at(i)};"boom\n\tat f\n";db${i};hunter2`);
    const text = ['Title', 'time;message;host;password', ...rows].join('\n');
    expect((await readFile(text)).events).toHaveLength(40);
  });
});

describe('a table without a known column of messages', () => {
  it.each([
    ['a.txt', `Zeit;Rechner;Meldung\n${at(1)};db1;boom`, 'meldung'],
    ['a.csv', `Title\ntime,details\n${at(1)},boom`, 'details'],
  ])('has a record of named cells for each row of %s', async (name, text, column) => {
    const answer = await query(text, undefined, name);
    expect(answer).toMatchObject({ total: 1, records: [{ time: at(1) }] });
    const cwd = temporaryFolder({ [name]: text });
    const { stdout } = await runCommand(['query', '.', '--format', 'lines'], { cwd });
    expect(stdout).toContain(`${column}=boom`);
    expect(answer.warnings).toBeUndefined();
  });

  it.each([
    ['prose', `Ready, steady, go\nRed, green, blue\n${at(1)} INFO up`],
    ['a log with tabs', 'INFO client\t:invoke\t:read\tnil\nINFO client\t:ok\t:read\t3\n'],
  ])('is not assumed for %s', async (_, text) => {
    const { report } = await readFile(text);
    expect(report.warnings).toEqual([]);
  });
});

describe('a secret column', () => {
  it.each(['password', 'API Key', 'accessToken', 'DB_PASS', 'client.secret'])(
    'is masked if named %s',
    async (name) => {
      for (const other of ['message', 'details']) {
        const answer = await query(`time,${name},${other}\n${at(1)},"hunter2, 3",boom`);
        expect(answer.records?.at(-1)?.text).toBe(`${at(1)},[REDACTED],boom`);
      }
    },
  );

  it.each(['token_count', 'tokens', 'bypass', 'key', 'password_changed'])('is not %s', (name) => {
    expect(eventsOfText(`time,${name},message\n${at(1)},17,boom`).events[0]?.raw).toContain(',17,');
  });

  it('is masked over several lines and after unquoted separators', () => {
    const { events } = eventsOfText(
      `time,message,secret\n${at(1)},a,"hunter2\nhunter3"\n${at(2)},b,c,hunter4`,
    );
    expect(JSON.stringify(events)).not.toContain('hunter');
    expect(events).toMatchObject([
      { line: 2, message: 'a' },
      { line: 4, message: 'b,c' },
    ]);
  });
});

describe('properties of the table reader', () => {
  const RUNS = { seed: 74_021, numRuns: 400 };
  const SEPARATORS = [',', ';', '\t', '|'];

  it('never throws, and numbers its records in order', async () => {
    const piece = fc.constantFrom(
      ...SEPARATORS,
      '"',
      '""',
      '\n',
      ' ',
      '{',
      'time',
      'message',
      'x',
      at(1),
      '-',
    );
    const header = fc.constantFrom(
      '',
      'time,message,token\n',
      'sep=;\na;b;pwd\n',
      '#Fields: date time cs(Cookie)\n',
    );
    await fc.assert(
      fc.property(header, fc.array(piece, { maxLength: 80, size: 'max' }), (first, pieces) => {
        const { events, report } = eventsOfText(first + pieces.join(''));
        const lines = events.map(({ line }) => line);
        expect(lines).toEqual(lines.toSorted((a, b) => a - b));
        expect(lines.at(-1) ?? 0).toBeLessThanOrEqual(report.lines);
      }),
      RUNS,
    );
  });

  it.each(['"', '",', 'a","b\n', ' ', '\n'])('finishes a long run of %j', (piece) => {
    const { events } = eventsOfText(`time,message\n${at(1)},"${piece.repeat(30_000)}\n${at(2)},"last"`);
    expect(events.at(-1)?.message).toBe('last');
  });

  it('gives the same records for harmless changes of form', async () => {
    const word = fc.constantFrom('disk', 'a,b', 'c;d', 'e|f', 'say "hi"', 'é', 'g\th', 'two\nlines');
    const row = fc.tuple(
      fc.nat(59).map(at),
      fc.constantFrom('db1', 'db2'),
      fc.constantFrom('info', 'warn', 'error'),
      fc.array(word, { minLength: 1, maxLength: 4 }).map((words) => `got ${words.join(' ')}`),
    );
    const form = fc.record({
      separator: fc.constantFrom(...SEPARATORS),
      order: fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
      above: fc.subarray(['Log export', '', 'Query: host=db*']),
      padding: fc.constantFrom('', ' ', '   '),
      lineEnd: fc.constantFrom('\n', '\r\n'),
      isDeclared: fc.boolean(),
      isUpperCase: fc.boolean(),
      quotesAll: fc.boolean(),
      hasEmptyRows: fc.boolean(),
      endsWithSeparator: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(row, { minLength: 1, maxLength: 5 }), form, (rows, style) => {
        const { separator, padding } = style;
        const cellOf = (text = ''): string =>
          padding +
          (style.quotesAll || /["\n]/.test(text) || text.includes(separator) ? quote(text) : text) +
          padding;
        const names = ['Date', 'Host', 'Status', 'Content'].map((name) =>
          style.isUpperCase ? name.toUpperCase() : name,
        );
        const lines = [names, ...rows].flatMap((cells) => [
          style.order.map((i) => cellOf(cells[i])).join(separator) +
            (style.endsWithSeparator ? separator : ''),
          ...(style.hasEmptyRows ? ['', separator.repeat(3)] : []),
        ]);
        const text = [...(style.isDeclared ? [`sep=${separator}`] : []), ...style.above, ...lines].join(
          style.lineEnd,
        );
        expect(recordsOf(text)).toEqual(
          rows.map(([time, node, level, message]) => {
            const parts = message.split('\n');
            return { time, node, level, message: parts[0], lines: parts.length };
          }),
        );
      }),
      RUNS,
    );
  });
});

const TIME = '2024-01-15T10:30:45.123Z';
const LOGGED = '2024-01-15 10:30:45,123 ERROR boom, again';

expectSamples('tables that log stores export', [
  {
    name: 'kibana',
    text: `"@timestamp","kubernetes.pod.name",message\n"Jan 15, 2024 @ 10:30:45.123","db-1","{""level"":""error"",""msg"":""boom""}"`,
    time: TIME,
    level: 'error',
    node: 'db-1',
    message: 'boom',
  },
  {
    name: 'datadog',
    text: `Date,Host,Service,Message\n"${TIME}","db-1","shop","${LOGGED}"`,
    time: TIME,
    level: 'error',
    node: 'shop@db-1',
    message: 'boom, again',
  },
  {
    name: 'splunk',
    text: `"_raw","_time",host\n"${LOGGED}","2024-01-15T10:30:46.000+0000",db-1`,
    time: TIME,
    level: 'error',
    node: 'db-1',
    message: 'boom, again',
  },
  {
    name: 'grafana',
    text: `"Time","Line","tsNs","labels"\n"1705314645123","it broke","1705314645123000000","{""pod"":""db-1""}"`,
    time: TIME,
    node: 'db-1',
    message: 'it broke',
  },
  {
    name: 'parted by tabs',
    text: `timestamp\thostname\tmessage\n${TIME}\tdb-1\tit broke, twice`,
    time: TIME,
    node: 'db-1',
    message: 'it broke, twice',
  },
]);

describe('a table of records', () => {
  const heading = 'timestamp,host,message';
  const trace = `${heading}\n${TIME},a,"boom\n\tat f (a.js:1)\n\tat g (a.js:2)"\n${TIME},b,fine`;

  it('keeps the lines of one row together, each with its number', () => {
    const [first, second] = eventsOfText(trace).events;
    expect(first).toMatchObject({ line: 2, node: 'a', message: 'boom' });
    expect(first?.rest).toHaveLength(2);
    expect(second).toMatchObject({ line: 5, node: 'b', message: 'fine' });
  });

  it('may end in the middle of a row', () => {
    expect(eventsOfText(`${heading}\n${TIME},a,"cut o`).events).toMatchObject([
      { line: 2, message: 'cut o' },
    ]);
  });

  it.each([
    ['a first line that names no time', 'id,host,message'],
    ['a first line that names no text', 'timestamp,host,id'],
    ['a sentence', 'At the time, the host sent a message'],
  ])('does not begin with %s', (_, first) => {
    const [event] = eventsOfText(`${first}\n${TIME} INFO fine`).events;
    expect(event?.line).toBe(1);
  });
});

describe('java.util.logging in an export of CloudWatch', () => {
  const HEADER = 'Jul 20, 2023 6:37:38 PM com.example.Config <init>';

  it.each([
    ['two rows', [`${HEADER}\n`, 'SEVERE: boom\n'], [{ level: 'error', message: 'boom' }]],
    ['two rows without line feeds', [HEADER, 'SEVERE: boom'], [{ level: 'error', message: 'boom' }]],
    ['one row', [`${HEADER}\nSEVERE: boom\n`], [{ level: 'error', message: 'boom' }]],
    [
      'a header alone',
      [`${HEADER}\n`, '2023-07-20 18:37:38 INFO done\n'],
      [{ message: 'com.example.Config <init>' }, { message: 'done' }],
    ],
  ])('is read from %s', async (_, messages, expected) => {
    const rows = messages.map((message) => `1689878258497,"${message}"\n`);
    const { events } = await readFile(`timestamp,message\n${rows.join('')}`);
    expect(events).toMatchObject(expected);
  });
});

it('quotes the message of java.util.logging once', async () => {
  const rows = ['Jul 20, 2023 6:37:38 PM com.example.Config load', 'SEVERE: no settings'].map(
    (message) => `1689878258497,"${message}\n"\n`,
  );
  const { verdict } = await diagnoseFiles({ 'a.csv': `timestamp,message\n${rows.join('')}` });
  expect(verdict).toContain('"no settings"');
});

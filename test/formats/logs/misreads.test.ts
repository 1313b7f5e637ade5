import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { at, logOf } from '../../telemetry/table/compare-readings.ts';
import { readFile } from './parsers/read-file.ts';

const clock = (second: number) => at(second).slice(11, 23);
const recordsOf = async (text: string) => (await readFile(text)).events;

describe('the level of a line', () => {
  it.each([
    ['|-INFO in shop.Setup@5a1c - Propagating ERROR level on Logger[shop]', 'info'],
    ['|-WARN in shop.Setup - the ERROR appender is unused', 'warn'],
    ['|-ERROR in shop.Setup - no INFO appender', 'error'],
    ['{INFO} ERROR counter reset', 'info'],
    ['INFO> filter ERROR added', 'info'],
    ['(info) threshold ERROR set', 'info'],
    ['Propagating ERROR level to the children', undefined],
    ['Set the root logger to ERROR for now', undefined],
    ['Found 0 ERROR lines', undefined],
    ['No ERROR found', undefined],
    ['app.INFO ERROR counter reset', 'info'],
    ['billing.DEBUG retry ERROR handler added', 'debug'],
    ['severity=INFO ERROR counter reset', 'info'],
    ['lvl=warn ERROR budget nearly spent', 'warn'],
    ['health summary: 0 WARN, 0 ERROR', undefined],
    ['scan done: 0 FATAL; 0 ERROR; 3 WARN in 2 s', undefined],
    ['counted 2 ERROR and 5 WARN today', undefined],
    ['worker 12 ERROR 3 retries failed', 'error'],
    ['worker 12 ERROR, 3 retries failed', 'error'],
    ['shop.Info ERROR boom', 'error'],
    ['logging.ERROR is the threshold', undefined],
    ['main ERROR Unable to find the appender', 'error'],
    ['tank ERROR level too low', 'error'],
    ['Billing worker ERROR events lost', 'error'],
    ['mode=DEBUG worker ERROR boom', 'error'],
    ['USER_INFO worker ERROR boom', 'error'],
    ['request ended with ERROR: no route', 'error'],
  ])('in %j is %s', (text, level) => {
    expect(eventsOfText(`2026-03-01 00:00:05,120 ${text}`).events[0]?.level).toBe(level);
  });
});

describe('first lines with only a time of day', () => {
  const early = (label: string) => logOf(5, (i) => `${label}${clock(i)} INFO setting up part ${i}`);
  const dated = (label: string, from = 10, step = 1) =>
    logOf(9, (i) => `${label}${at(from + i * step)} INFO renewed lease ${i}`);

  it.each([
    ['Compose', 'admin-1  | '],
    ['kubectl', '[pod/registry-admin-7d9f8c6b5d-x2x9k/registry-admin] '],
    ['mpirun', '[1,0]<stdout>:'],
  ])('get the date of the later lines behind a label of %s', async (_, label) => {
    expect((await recordsOf(early(label) + dated(label)))[0]?.timeMs).toBe(Date.parse(at(0)));
  });

  it('get the date of a time since the epoch', async () => {
    const json = `admin-1  | {"level":30,"time":${Date.parse(at(9))},"msg":"ready"}\n`;
    expect((await recordsOf(early('admin-1  | ') + json))[0]?.timeMs).toBe(Date.parse(at(0)));
  });

  it('get the date of their own writer, if the line above them is days later', async () => {
    const records = await recordsOf(
      dated('store-1  | ', 0, 40_000) + early('admin-1  | ') + dated('admin-1  | '),
    );
    expect(records[9]).toMatchObject({ node: 'admin-1', timeMs: Date.parse(at(0)) });
  });

  it('follow the line above them if their writer has no dated line', async () => {
    const records = await recordsOf(dated('store-1  | ', 0, 43_200) + early('admin-1  | '));
    expect(records[9]?.timeMs).toBe(Date.parse(at(4 * 86_400)));
  });

  it('are said to have no date', async () => {
    const { report } = await readFile(early('admin-1  | ') + dated('admin-1  | '));
    expect(report.warnings.join()).toContain('timestamps have no date');
  });
});

describe('a stack trace', () => {
  const STACKS = {
    Java: [
      'java.lang.IllegalStateException: pool is empty',
      '\tat shop.Pool.get(Pool.java:10)',
      'Caused by: java.io.IOException: reset',
      '\tat shop.Link.read(Link.java:22)',
      '\t... 1 more',
    ],
    Python: [
      'Traceback (most recent call last):',
      '  File "pool.py", line 3, in get',
      '    take()',
      'KeyError: 7',
    ],
    'Node.js': ['TypeError: pool is not a function', '    at get (/srv/pool.js:3:9)'],
  };
  const entries = (stack: string[], count = 30) =>
    Array.from({ length: count }, (_, i) =>
      i === 10 ? [`${at(i)} ERROR charge failed`, ...stack] : [`${at(i)} INFO order ${i} saved`],
    );
  const withStacks = async (lines: string[]) =>
    (await recordsOf(`${lines.join('\n')}\n`)).flatMap(({ message, rest }) =>
      rest ? { message, rest } : [],
    );

  describe.each(Object.entries(STACKS))('of %s', (_, rest) => {
    const expected = [{ message: 'charge failed', rest }];

    it('stays with its error if the lines of the file are reversed', async () => {
      expect(await withStacks(entries(rest).flat().reverse())).toEqual(expected);
    });

    it('stays with its error if the records of the file are reversed', async () => {
      expect(await withStacks(entries(rest).reverse().flat())).toEqual(expected);
    });

    it.each(['INFO [t2] order saved', 'DEBUG [t2] shop.ErrorPages - batch done failed=0 trace_id=7f'])(
      'is a record of its own below %j',
      async (line) => {
        const records = await recordsOf(
          [`${at(0)} ERROR charge failed`, `${at(0)} ${line}`, ...rest].join('\n'),
        );
        expect(records.slice(1)).toMatchObject([
          { rest: undefined },
          { level: 'error', timeMs: Date.parse(at(0)), raw: rest[0], rest: rest.slice(1) },
        ]);
      },
    );

    it.each(['INFO retrying the charge', 'DEBUG connection closed by the peer', 'WARN order saved'])(
      'continues %j',
      async (line) => {
        expect(await recordsOf([`${at(0)} ${line}`, ...rest].join('\n'))).toMatchObject([{ rest }]);
      },
    );
  });

  it('has no time below another one', async () => {
    const records = await recordsOf([`${at(0)} INFO order saved`, ...STACKS.Java, ...STACKS.Java].join('\n'));
    expect(records.map(({ timeMs }) => timeMs)).toEqual([Date.parse(at(0)), Date.parse(at(0)), undefined]);
  });

  it('continues an info line that has its message', async () => {
    expect(await recordsOf([`${at(0)} INFO pool is empty`, ...STACKS.Java].join('\n'))).toHaveLength(1);
  });

  it('stays with its error far down in a file of reversed records', async () => {
    const rest = STACKS.Java;
    expect(await withStacks(entries(rest, 25_000).reverse().flat())).toEqual([
      { message: 'charge failed', rest },
    ]);
  });
});

describe("a JVM's log", () => {
  const gcLog = (uptime: (i: number) => string) =>
    logOf(
      40,
      (i) => `${i < 5 ? `[0.${i}00s]` : uptime(i)}[info][gc] GC(${i}) Pause Young 30M->9M(64M) 2,118ms`,
    );

  it.each([',581s', '581ms', '581000000ns'])(
    'has a record for each line with an uptime that ends in %s',
    async (end) => {
      const { events, report } = await readFile(gcLog((i) => `[${i}${end}]`));
      expect(events.map(({ level }) => level)).toEqual(Array(40).fill('info'));
      expect(report.misread).toBeUndefined();
    },
  );

  it('is reported as not understood if lines with a level in brackets were joined', async () => {
    expect((await readFile(gcLog((i) => `@${i} ticks`))).report.misread).toBeDefined();
  });
});

describe("MySQL's slow log", () => {
  const entry = (set = `SET timestamp=${Date.parse(at(5)) / 1_000};\n`) =>
    `# User@Host: shop[shop] @ app []\n# Query_time: 2.0\n${set}select 1;\n`;

  it.each([
    ['a local time', `# Time: 260301  8:00:05\n${entry()}${entry()}`],
    [
      'an id before the timestamp',
      `# Time: 260228 19:00:05\n${entry(`SET insert_id=7,timestamp=${Date.parse(at(5)) / 1_000};\n`)}${entry()}`,
    ],
  ])('has one clock with %s', async (_, text) => {
    const { events, report } = await readFile(text);
    const record = { timeMs: Date.parse(at(5)), message: 'Query_time: 2.0 select 1;' };
    expect(events).toMatchObject([record, record]);
    expect(report.warnings).toEqual([]);
  });

  it('keeps a time with a zone, which has a fraction', async () => {
    const [record] = await recordsOf(`# Time: 2026-03-01T02:00:07.250000+02:00\n${entry()}`);
    expect(record?.timeMs).toBe(Date.parse(at(7.25)));
  });

  it('takes the local time, with a warning, if there is no other', async () => {
    const { events, report } = await readFile(`# Time: 260301  8:00:05\n${entry('')}`);
    expect(events[0]?.timeMs).toBe(Date.parse(at(8 * 3_600 + 5)));
    expect(report.warnings.join()).toContain('no time zone');
  });
});

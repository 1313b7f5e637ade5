import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { at, BORDER, compareReadings, logOf } from './compare-readings.ts';

const json = JSON.stringify;
const HOLE = '\0'.repeat(300);
const clock = (i: number): string => at(i).slice(11, 19);
const plain = (i: number): string => `${at(i)} INFO shop: order ${i} packed`;
const PYTHON = [
  'Traceback (most recent call last):',
  '  File "/srv/a.py", line 12, in f',
  '    g()',
  "KeyError: 'size'",
];
const JAVA = ['java.io.IOException: closed', '\tat com.mill.Stone.turn(Stone.java:12)', '\t... 3 more'];

/** Entries of a log by kind, with one character per byte. */
const ENTRIES = {
  plain,
  error: (i) => `${at(i)} ERROR shop: order ${i} failed`,
  syslog: (i) => `Mar  1 ${clock(i)} web-${i % 3} shop[${100 + (i % 4)}]: order ${i} sent`,
  klog: (i) => `${'IWE'[i % 3]}0301 ${clock(i)}.000123 ${i % 5} pod.go:12] synced ${i}`,
  logfmt: (i) => `ts=${at(i)} level=info host=db${i % 2} msg="row ${i} written"`,
  access: (i) =>
    `10.0.0.${i % 9} - - [01/Mar/2026:${clock(i)} +0000] "GET /a/${i} HTTP/1.1" ${[200, 404, 503][i % 3]} 12`,
  json: (i) =>
    json({
      time: at(i),
      level: i % 5 ? 'info' : 'warn',
      host: `db${i % 2}`,
      pid: i % 3,
      msg: `job ${i} ran`,
    }),
  anonymousJson: (i) => json({ time: at(i), level: 'info', msg: `job ${i} ran` }),
  docker: (i) => json({ log: `${plain(i)}\n`, stream: 'stdout', time: at(i) }),
  prettyJson: (i) => json({ time: at(i), level: 'error', msg: 'lost', env: { name: 'x' } }, null, 2),
  prettyList: (i) =>
    json({ items: [i, i].map((n) => ({ time: at(n), level: 'info', msg: 'listed' })) }, null, 2),
  batch: (i) => json([i, i].map((n) => ({ time: at(n), level: 'info', msg: 'batched' }))),
  cri: (i) => `${at(i)} stdout F ${plain(i)}`,
  bareCri: (i) => `${at(i - 1)} stdout F and more`,
  partialCri: (i) =>
    [`${at(i)} stdout P ${plain(i)}`, `${at(i)} stderr F ${plain(i)}`, `${at(i)} stdout F ${plain(i)}`].join(
      '\n',
    ),
  java: () => JAVA.join('\n'),
  python: () => PYTHON.join('\n'),
  javaWithHeaders: (i) => JAVA.map((text) => `${at(i - 1)} ERROR shop: ${text}`).join('\n'),
  pythonWithHeaders: (i) => PYTHON.map((text) => `${at(i - 1)} ERROR shop: ${text}`).join('\n'),
  panic: () => 'panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:12 +0x1d',
  unknown: () => 'the same words without any header, again',
  dump: (i) => `SELECT a${i} FROM orders`,
  blank: () => '',
  colored: (i) => `${at(i)} \u001b[31mERROR\u001b[0m shop: order ${i} failed`,
  crlf: (i) => `${plain(i)}\r`,
  multibyte: (i) => `${plain(i)} gr\xc3\xb6\xc3\x9fe`,
  invalid: (i) => `${plain(i)} gr\xf6\xdfe`,
  hole: (i) => `${plain(i).slice(0, 30)}${HOLE}${plain(i)}`,
  nul: (i) => `${plain(i)}\0`,
} satisfies Record<string, (i: number) => string>;
type Kind = keyof typeof ENTRIES;
const KINDS = Object.keys(ENTRIES) as Kind[];

/** Long lines that take exactly so many bytes. They bring what follows to the end of the first block cheaply. */
function filler(bytes: number): string {
  const line = (length: number): string => `${`${at(0)} INFO shop: padded`.padEnd(length - 1, '.')}\n`;
  return line(2_000).repeat(Math.floor(bytes / 2_000) - 1) + line(2_000 + (bytes % 2_000));
}

const entriesOf = (kinds: readonly Kind[]): string =>
  logOf(kinds.length, (i) => ENTRIES[kinds[i] ?? 'plain'](i + 1));
const bytesOf = (text: string): Buffer => Buffer.from(text, 'latin1');

/** A few kinds in runs, so that each is repeated often enough to be learned. */
const mixture = fc.uniqueArray(fc.constantFrom(...KINDS), { minLength: 1, maxLength: 5 }).chain((kinds) =>
  fc.array(fc.tuple(fc.constantFrom(...kinds), fc.integer({ min: 1, max: 6 })), {
    minLength: 1,
    maxLength: 30,
    size: 'max',
  }),
);
const textOf = (runs: [Kind, number][]): string =>
  entriesOf(runs.flatMap(([kind, count]) => Array(count).fill(kind)));

describe('an index gives the records of a sequential reading', () => {
  it('for any mixture of formats', async () => {
    const file = fc.record({ hasMark: fc.boolean(), isFinished: fc.boolean(), isCompressed: fc.boolean() });
    await fc.assert(
      fc.asyncProperty(mixture, file, async (runs, { hasMark, isFinished, isCompressed }) => {
        const text = `${hasMark ? '\xef\xbb\xbf' : ''}${textOf(runs)}${logOf(40, plain)}${textOf(runs)}`;
        const bytes = bytesOf(isFinished ? text : text.slice(0, -3));
        await compareReadings(isCompressed ? gzipSync(bytes) : bytes, {
          name: isCompressed ? 'a.log.gz' : 'a.log',
        });
      }),
      { numRuns: 80, seed: 1 },
    );
  });

  it('for any mixture across the border of two blocks', async () => {
    await fc.assert(
      fc.asyncProperty(mixture, fc.integer({ min: 0, max: 100 }), async (runs, percent) => {
        const text = textOf(runs);
        const before = filler(BORDER - Math.floor((text.length * percent) / 100));
        const { blocks } = await compareReadings(bytesOf(before + text + logOf(3, plain)));
        expect(blocks).toBeGreaterThan(0);
      }),
      { numRuns: 30, seed: 1 },
    );
  });

  it.each(KINDS)('if the border is in a run of the kind %s', async (kind) => {
    const text = entriesOf(Array(200).fill(kind));
    await compareReadings(bytesOf(filler(BORDER - Math.floor(text.length * 0.7)) + text + logOf(3, plain)));
  });

  it.each(KINDS)('if the file starts with the kind %s', async (kind) => {
    await compareReadings(bytesOf(entriesOf([kind, kind]) + logOf(100, plain)));
  });

  it.each([
    ['without a header', (text: string) => text],
    ['with only an envelope', (text: string) => `${at(1)} stdout F ${text}`],
  ])('if the border is in a long record whose further lines are %s', async (_, wrap) => {
    const record = logOf(150, (i) => wrap(i === 0 ? plain(1) : `${'column '.repeat(9)}${i} is selected`));
    const { records } = await compareReadings(filler(BORDER - 8_000) + record + logOf(9, plain));
    expect(records.at(-10)?.rest).toHaveLength(149);
  });

  it('if a block starts with several records on one line, after a line with only an envelope', async () => {
    const text = entriesOf(['bareCri', 'bareCri', 'batch', 'bareCri', 'batch', 'batch', 'batch']);
    await compareReadings(filler(BORDER - Math.floor(text.length * 0.6)) + text + logOf(3, plain));
  });

  it('for a log whose lines have only an envelope', async () => {
    const text = logOf(3_000, (i) => `${at(i)} stdout F order ${i} packed`);
    expect((await compareReadings(text)).blocks).toBe(2);
  });

  it('for a record that is longer than a block', async () => {
    const frames = logOf(8_000, (i) => `\tat com.mill.Stone.turn(Stone.java:${i})`);
    const { blocks } = await compareReadings(logOf(100, plain) + frames + logOf(8_000, plain));
    expect(blocks).toBeGreaterThan(1);
  });

  it('for overlong lines', async () => {
    const long = [`${plain(0)} ${'x'.repeat(70_000)}`, json({ time: at(0), msg: 'x'.repeat(70_000) })];
    const { report, blocks } = await compareReadings(
      logOf(3_000, plain) + logOf(4, () => long) + logOf(9, plain),
    );
    expect(blocks).toBeGreaterThan(1);
    expect(report.warnings).toEqual([expect.stringMatching(/4 lines \(first: line 3001\) are truncated/)]);
  });

  it('for CRLF line endings, which skip the parsers too', async () => {
    const text = logOf(2_000, (i) => [plain(i), ENTRIES.json(i)]).replaceAll('\n', '\r\n');
    expect((await compareReadings(text)).matchedShare).toBeGreaterThan(0.95);
  });

  it('if the first JSON record, which decides whether services are nodes, is far from the start', async () => {
    const named = (i: number): string => json({ time: at(i), level: 'info', service: 'shop', msg: 'sold' });
    const text = filler(20_000) + logOf(3, ENTRIES.anonymousJson) + filler(BORDER) + logOf(50, named);
    await compareReadings(text);
  });
});

describe('times without a zone or a year', () => {
  const timezone = 'Europe/Berlin';
  /** Some hours of local times around a change of daylight saving time. */
  function around(
    change: string,
    [before, after]: [number, number],
    count: number,
    lineOf: (time: string, i: number) => string,
  ) {
    return logOf(count, (i) => {
      const sinceMs = Math.round((i / count - 0.5) * 4 * 3_600_000);
      const local = new Date(Date.parse(change) + sinceMs + (sinceMs < 0 ? before : after) * 3_600_000);
      return lineOf(local.toISOString().slice(0, 23).replace('T', ' '), i);
    });
  }
  const WRITERS: Record<string, (time: string, i: number) => string> = {
    text: (time, i) => `${time} INFO order ${i} packed`,
    JSON: (time, i) => json({ time, level: 'info', msg: `order ${i} packed` }),
    'text with traces': (time, i) =>
      `${time} ${['INFO', 'WARN'][i % 2]} order ${i} packed${i % 7 ? '' : `\n${JAVA[1]}`}`,
  };

  describe.each(Object.entries(WRITERS))('in %s', (_, lineOf) => {
    it.each([3_000, 4_500])('follow the end of daylight saving time in %i records', async (count) => {
      const text = around('2025-10-26T01:00:00Z', [2, 1], count, lineOf);
      const { records, blocks } = await compareReadings(text, { timezone });
      expect(blocks).toBeGreaterThan(0);
      const times = records.map(({ timeMs = 0 }) => timeMs);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
    });

    it('follow its start', async () => {
      const text = around('2026-03-29T01:00:00Z', [1, 2], 3_000, lineOf);
      expect((await compareReadings(text, { timezone })).matchedShare).toBeGreaterThan(0.5);
    });
  });

  it('follow the turn of the year', async () => {
    const lineOf = (i: number) =>
      `${i < 3_500 ? 'Dec 31' : 'Jan  1'} ${clock(i)} web1 shop[7]: order ${i} sent`;
    const { records, matchedShare } = await compareReadings(logOf(4_000, lineOf));
    expect(matchedShare).toBeGreaterThan(0.95);
    expect([0, -1].map((i) => new Date(records.at(i)?.timeMs ?? 0).getUTCFullYear())).toEqual([2025, 2026]);
  });
});

describe('a file is read in sequence as a whole', () => {
  const SEQUENTIAL: Record<string, Buffer> = {
    'a W3C log': bytesOf(
      `#Fields: date time cs-method cs-uri-stem sc-status\n${logOf(50, (i) => `2026-03-01 ${clock(i)} GET /a 200`)}`,
    ),
    'UTF-16': Buffer.from(`\ufeff${logOf(50, plain)}`, 'utf16le'),
    'times without a date': bytesOf(logOf(50, (i) => `${clock(i)}.000 INFO order ${i} packed`)),
    'section headings': bytesOf(`==> web1.log <==\n${logOf(50, plain)}`),
  };

  describe.each(Object.entries(SEQUENTIAL))('with %s', (_, bytes) => {
    it('at its start', async () => {
      expect((await compareReadings(bytes)).blocks).toBe(0);
    });

    it('in a later block', async () => {
      expect((await compareReadings(Buffer.concat([bytesOf(filler(2 * BORDER)), bytes]))).blocks).toBe(0);
    });
  });

  it.each([
    ['a table', `time,level,message\n${logOf(50, (i) => `${at(i)},INFO,order ${i} packed`)}`],
    ['lines that end in a carriage return', logOf(50, plain).replaceAll('\n', '\r')],
    ['a code fence', `\`\`\`\n${logOf(50, plain)}\`\`\`\n`],
    ['line numbers in its margin', logOf(50, (i) => `${String(i + 1).padStart(6)}\t${plain(i)}`)],
  ])('with %s', async (_, text) => {
    expect((await compareReadings(text)).blocks).toBe(0);
  });
});

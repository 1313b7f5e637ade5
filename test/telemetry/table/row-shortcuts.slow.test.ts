import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { RowShortcuts } from '#telemetry/table/scan/row-shortcuts';
import { at, logOf } from './compare-readings.ts';
import { expectAgreement } from './expect-agreement.ts';
import { readTable } from './read-table.ts';

afterEach(() => void vi.restoreAllMocks());

const quoted = (cell) => (/[",\n]|^\s/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
const csvOf = (names, count, cellsOf) => `${names}\n${logOf(count, (i) => cellsOf(i).map(quoted).join(','))}`;
const clock = (second) => at(second).slice(0, 23).replace('T', ' ');

/** All that the table holds of each row. Forms are numbered in the order of their first rows. */
function contentOf({ table, rows }) {
  const numbers = new Map();
  return rows.map((row) => {
    const { id, slots, ...form } = table.formOf(row);
    const { node, resource, program } = table.streamOf(row);
    const values = slots.map(({ member }, position) => [member, table.valueAt(row, position)]);
    const place = [table.line[row], table.offset[row], table.timeOf(row).toFixed(2)];
    return JSON.stringify([
      place,
      numbers.getOrInsert(id, numbers.size),
      form,
      node,
      resource,
      program,
      values,
    ]);
  });
}

/** Checks that a table is read as by the parsers alone, and returns the share of its rows that skipped them. */
async function shareOfShortcuts(text) {
  const spy = vi.spyOn(RowShortcuts.prototype, 'read');
  const read = await readTable({ 'sample.log': text });
  const share = spy.mock.results.filter(({ value }) => value).length / read.rows.length;
  spy.mockReturnValue(false);
  const parsed = await readTable({ 'sample.log': text });
  spy.mockRestore();
  expect(contentOf(read)).toEqual(contentOf(parsed));
  expect(read.warnings).toEqual(parsed.warnings);
  await expectAgreement(text);
  return share;
}

const LEVELS = ['INFO', 'INFO', 'WARN', 'INFO', 'ERROR'];
const SHAPES = {
  'plain messages': [
    'time,level,service,message',
    (i) => [at(i), LEVELS[i % 5], 'api', `served ${i} in ${i % 9}ms`],
  ],
  'the newest row first': ['time,level,message', (i) => [at(-i), LEVELS[i % 5], `served ${i}`]],
  'commas and quotes': [
    'time,message,host',
    (i) => [at(i), `user "u${i}" has ${i % 3}, not 4`, `web-${i % 7}`],
  ],
  'attributes and ids': [
    'time,level,request_id,user,duration_ms,http_status,error,message',
    (i) => [
      ...[at(i), 'info', `f${i}a`, i % 4 ? 'Ada, "the first"' : '', `${i % 50}`, i % 9 ? '200' : '503'],
      ...[i % 9 ? '' : `no route to db-${i % 2}`, 'request done'],
    ],
  ],
  'a secret column': ['time,level,password,message', (i) => [at(i), 'info', `hunter${i}`, `login ${i}`]],
  'whole lines': [
    '@timestamp,@logStream,@message',
    (i) => [at(i + 0.3), `s${i % 2}`, `${clock(i)} ${LEVELS[i % 5]} job ${i}`],
  ],
  'lines in local time and whole seconds': [
    'time,pod,log',
    (i) => [at(i + 0.25), 'db-0', `${clock(i + 7_200).slice(0, 19)} INFO job ${i}`],
  ],
  'JSON that names its writer': [
    'time,message',
    (i) => [
      at(i),
      JSON.stringify({ level: i % 7 ? 30 : 50, time: at(i), hostname: `web-${i % 3}`, msg: `job ${i}` }),
    ],
  ],
  'access lines': [
    'time,message',
    (i) => [
      at(i),
      `10.0.0.${i % 9} - - [01/Mar/2026:00:00:00 +0000] "GET /a/${i} HTTP/1.1" ${i % 8 ? 200 : 502} 7`.replace(
        '00:00:00',
        at(i).slice(11, 19),
      ),
    ],
  ],
  "Kibana's times": [
    '@timestamp,message',
    (i) => [`Mar 1, 2026 @ ${at(i).slice(11, 23)}`, `INFO served ${i}`],
  ],
  'times since the epoch': [
    'message,timestamp',
    (i) => [`served ${i % 2 ? 'café' : 'tea'} ${i}`, `${Date.parse(at(7.5 * i))}`],
  ],
  'a date and a time': [
    'date,time,level,content',
    (i) => ['2026-03-01', at(i).slice(11, 19), 'INFO', `served ${i}`],
  ],
};

describe('the rows of a table', () => {
  it.each(Object.entries(SHAPES))('skip the parsers and are read alike: %s', async (_, [names, cellsOf]) => {
    expect(await shareOfShortcuts(csvOf(names, 700, cellsOf))).toBeGreaterThan(0.6);
  });

  it.each(['time,level,message', 'time,level,message,step', 'time,message,step'])(
    'stay apart below a message that begins with a level: %s',
    async (names) => {
      const cellsOf = (i) => {
        const message = i % 10 === 5 ? 'ERROR IN CONTACTING RM' : `renewed lease ${i}`;
        const row = { time: at(i / 100), level: LEVELS[i % 5], message, step: `s${i}` };
        return names.split(',').map((name) => row[name]);
      };
      const text = csvOf(names, 400, cellsOf);
      await shareOfShortcuts(text);
      expect((await readTable({ 'sample.log': text })).rows).toHaveLength(400);
    },
  );

  it('are left to the parsers if a cell has an envelope of its own', async () => {
    const cellsOf = (i) => [
      at(i),
      JSON.stringify({ log: `INFO served ${i}\n`, stream: 'stdout', time: at(i) }),
    ];
    expect(await shareOfShortcuts(csvOf('time,message', 300, cellsOf))).toBe(0);
  });

  it('are read alike among line breaks, stack traces and damaged rows', async () => {
    const row =
      (message, level = 'INFO') =>
      (time, host) =>
        [time, level, host, message].map(quoted).join(',');
    const rowsOf = [
      row('served 7'),
      row('served 8, "slowly"', ''),
      row('served 9', 'ERROR'),
      row('boom\na.FooException: x\n\tat a.B.c(B.java:1)', 'ERROR'),
      (time, host) => row(`said:\n${time},INFO,${host},served 7\n"done"`)(time, host),
      (time, host) => row(`${time} WARN pool has 3 left`)(time, host),
      row('a.FooException: x'),
      row('\tat a.B.c(B.java:1)'),
      row('  indented'),
      row(''),
      (time, host) => `${time},INFO,${host},served 1, 2 and 3`,
      (time, host) => `${time},INFO,${host},"never closed`,
      (time, host) => `${time},INFO,${host},served 7\r`,
      (time) => `${time},INFO`,
      () => 'time,level,host,message',
      () => 'a line of its own',
      () => '',
    ];
    const run = fc.record({
      write: fc.constantFrom(...rowsOf),
      count: fc.integer({ min: 1, max: 4 }),
      stepMs: fc.constantFrom(0, 50, 2_000),
      host: fc.constantFrom('web-1', 'web-2'),
    });
    const agrees = async (runs, hasOneHost) => {
      let second = 210;
      const lines = [...runs, ...runs].flatMap(({ write, count, stepMs, host }) =>
        Array.from({ length: count }, () => {
          second += stepMs / 1_000;
          return write(at(second), hasOneHost ? 'web-1' : host);
        }),
      );
      const head = csvOf('time,level,host,message', 210, (i) => [at(i), 'INFO', 'web-1', `served ${i}`]);
      await shareOfShortcuts(`${head}${lines.join('\n')}\n`);
    };
    await fc.assert(fc.asyncProperty(fc.array(run, { minLength: 4, maxLength: 16 }), fc.boolean(), agrees), {
      seed: 1,
      numRuns: 40,
      endOnFailure: true,
    });
  });
});

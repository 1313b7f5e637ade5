import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { queryLogs } from '#index';
import { RecordPipeline } from '#telemetry/table/scan/record-pipeline';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { ask } from '../spans/agents/fixtures.ts';
import { at, logOf } from './compare-readings.ts';
import { expectAgreement } from './expect-agreement.ts';
import { readTable } from './read-table.ts';

const FRAMES = ['\tat a.B.c(B.java:1)', '\tat a.B.d(B.java:9)'];
const java = (i: number, exception = 'a.OddException') => [
  `${at(i)} ERROR request ${i} failed`,
  `${exception}: id ${i}`,
  ...FRAMES,
];
const TRACEBACK = ['Traceback (most recent call last):', '  File "a.py", line 1, in f', '    g()'];
const RECORDS = {
  Java: (i) => [...java(i), 'Caused by: a.BarException: y', '\t... 3 more'],
  Python: (i) => [`${at(i)} ERROR job ${i} failed`, ...TRACEBACK, `KeyError: ${i}`],
  'a trace below a routine line': (i) => [`${at(i)} INFO served ${i}`, ...TRACEBACK, `KeyError: ${i}`],
  'a trace below JSON': (i) => [
    JSON.stringify({ time: at(i), level: 'info', msg: `served ${i}` }),
    `Error: no order ${i}`,
    '    at f (/app/a.js:1:2)',
  ],
  'a trace in a container': (i) =>
    [`ERROR request ${i} failed`, ...java(i).slice(1)].map((line) => `${at(i)} stdout F ${line}`),
  'lines without a header': (i) => [`worker-${i % 3}: item ${i} done`],
  'details without a header': (i) => [`item ${i}`, `    size ${i}`],
  'output below a header': (i) => [`${at(i)} INFO run ${i}`, `copied ${i} files`, `kept ${i} files`],
};

/** The share of a log's lines that the scan gives to the parsers. */
async function parsedShare(log: string) {
  using push = vi.spyOn(RecordPipeline.prototype, 'push');
  await readTable({ 'a.log': log });
  return push.mock.calls.length / log.split('\n').length;
}

describe('lines that repeat', () => {
  it.each(Object.entries(RECORDS))('skip the parsers, and give the same records: %s', async (_, record) => {
    const log = logOf(1_000, record);
    const { table, access, rows } = await expectAgreement(log);
    for (const row of rows) {
      const values = access.scanAgain(row);
      const { slots } = table.formOf(row);
      expect(slots.map((_, position) => table.valueAt(row, position))).toEqual(
        slots.map(({ index }) => values[index]),
      );
    }
    expect(await parsedShare(log)).toBeLessThan(0.1);
  });

  it('give the same records in any order and length', async () => {
    const record = fc.tuple(fc.constantFrom(...Object.values(RECORDS)), fc.integer({ min: 1, max: 6 }));
    const agrees = async (records) => {
      const lines = (i: number) =>
        records.flatMap(([linesOf, length], k) => linesOf(i * 10 + k).slice(0, length));
      await expectAgreement(logOf(25, lines));
    };
    await fc.assert(fc.asyncProperty(fc.array(record, { minLength: 1, maxLength: 6 }), agrees), {
      seed: 1,
      numRuns: 150,
    });
  });

  it('are read across the chunks of a long file, with blank lines', async () => {
    const { table } = await readTable({ 'a.log': logOf(15_000, (i) => java(i).toSpliced(1, 0, '')) });
    expect(table.rows).toBe(15_000);
  });

  it('do not join a trace that a container wrote later', async () => {
    const record = (i: number) =>
      [`ERROR job ${i} failed`, ...TRACEBACK, `KeyError: ${i}`].map(
        (line, k) => `${at(10 * i + (k > 0 && i === 90 ? 5 : 0))} stdout F ${line}`,
      );
    expect((await expectAgreement(logOf(100, record))).table.rows).toBe(101);
  });

  it('keep exceptions apart that differ in a digit of their class', async () => {
    const { table, rows } = await readTable({
      'a.log': logOf(100, (i) => java(i, i === 90 ? 'a.S3Exception' : 'a.H2Exception')),
    });
    expect(rows.filter((row) => table.formOf(row).exception?.startsWith('a.S3Exception'))).toEqual([90]);
  });

  it('show a failure in the one that has it', async () => {
    const record = (i: number) => [`${at(i)} INFO run ${i}`, `summary ${i === 90 ? 4 : 0} failed`];
    expect((await ask('analyze_logs', { 'a.log': logOf(100, record) })).text).toContain('summary 4 failed');
  });

  it('are all counted for the peer that their further lines name', async () => {
    const record = (i: number) => [
      `${at(i)} ERROR request ${i} failed`,
      `Error: connect ECONNREFUSED 10.0.0.${1 + Number(i % 4 === 0)}:5432`,
      '    at f (/app/a.js:1:2)',
    ];
    const { text } = await ask('analyze_logs', { 'api.log': logOf(4_000, record) });
    expect(text).toMatch(/10\.0\.0\.1:5432 \(refused\) 3,?000 times/);
    expect(text).toMatch(/10\.0\.0\.2:5432 \(refused\) 1,?000 times/);
  });
});

describe('a secret that spans lines stays masked', () => {
  const secret = (i: number) => `hunter${i}Zx9Qw`;
  it.each([
    [
      'in a pair below a header',
      (i) => [
        `${at(i)} INFO env`,
        `  - name: ${i < 90 ? 'DB1_HOST' : 'DB1_PASSWORD'}`,
        `    value: ${secret(i)}`,
      ],
    ],
    [
      'in a key without headers',
      (i) => [`loading key ${i}`, ...(i < 90 ? [] : ['-----BEGIN PRIVATE KEY-----']), secret(i), 'loaded'],
    ],
    [
      'in a key below a stack trace',
      (i) => [...java(i), ...(i < 90 ? [] : ['-----BEGIN PRIVATE KEY-----']), secret(i)],
    ],
    [
      'in a block',
      (i) => [`${at(i)} INFO settings`, `${i < 90 ? 'db1_note' : 'db1_password'}: |`, `  ${secret(i)}`],
    ],
  ])('%s', async (_, record) => {
    const paths = [temporaryFolder({ 'a.log': logOf(100, record) })];
    expect((await queryLogs({ paths, text: secret(80) })).total).toBe(1);
    for (const i of [90, 95, 99]) expect((await queryLogs({ paths, text: secret(i) })).total).toBe(0);
  });
});

describe('a log whose newest record comes first', () => {
  const line = (i: number) => `${at(40_000 - i)} INFO served ${i} to a client that had asked for it`;

  it('skips the parsers if each line is a record', async () => {
    expect(await parsedShare(logOf(1_000, line))).toBeLessThan(0.1);
  });

  it.each([
    ['without', []],
    ['with', ['a.OddException: x', ...FRAMES]],
  ])('has the older lines before its leading error, %s a trace', async (_, trace) => {
    const record = (i: number) =>
      i === 500 ? [`${at(i)} ERROR payment failed`, ...trace] : `${at(i)} INFO step ${i} done`;
    const log = `${logOf(1_000, record).trim().split('\n').reverse().join('\n')}\n`;
    const { text } = await ask('analyze_logs', { 'a.log': log });
    expect(text).toContain('step 499 done');
    expect(text).not.toContain('step 501 done');
  });

  it('keeps the order of the records of one second', async () => {
    const log = logOf(1_000, (i) => `${at(1_000 - Math.floor(i / 2))} ERROR job ${1_000 - i} failed`);
    expect((await ask('analyze_logs', { 'a.log': log })).text).toContain(
      'job 1 failed (another has "job 1000")  a.log:1000',
    );
  });

  it('joins an upside-down trace that comes after a mebibyte of such lines', async () => {
    const log = logOf(30_000, (i) => (i === 29_000 ? java(40_000 - i).reverse() : line(i)));
    const { table, rows } = await readTable({ 'a.log': log });
    expect(rows.map((row) => table.formOf(row)).filter(({ exception }) => exception)).toMatchObject([
      { level: 'error' },
    ]);
    expect(table.rows).toBe(30_000);
  });
});

// Which part of JSON is the record, and which time it has.
import { describe, expect, it } from 'vitest';
import { analyzeLogs, queryLogs, querySql } from '#index';
import { temporaryFolder } from '../files/temporary-folder.ts';

const iso = (second: number) => new Date(Date.UTC(2026, 10, 3, 8, 0, second)).toISOString();
const jsonLines = (objects) => objects.map((object) => `${JSON.stringify(object)}\n`).join('');
const repeat = (count: number, make) => Array.from({ length: count }, (_, i) => make(i));

async function read(text: string, name = 'app.log', args = {}) {
  const paths = [temporaryFolder({ [name]: text })];
  const { records = [], warnings = [] } = await queryLogs({ paths, limit: 200, max_bytes: 40_000, ...args });
  return { paths, records, warnings, levels: records.map(({ level }) => level) };
}

describe('an object inside a record', () => {
  it.each([
    ['record', (level) => ({ record: { error_severity: level, message: 'no slots left' } })],
    ['entry', (level) => ({ entry: { level, msg: 'no slots left', time: iso(0) } })],
    ['an inner payload', (level) => ({ data: { payload: { severity: level, message: 'no slots left' } } })],
  ])('is the record if it has a level and a message: %s', async (_, inner) => {
    const wrap = (level) => ({ level: 'info', ts: iso(0), msg: 'forwarded', ...inner(level) });
    const { levels, paths } = await read(jsonLines(['INFO', 'FATAL', 'INFO', 'WARNING'].map(wrap)));
    expect(levels).toEqual(['info', 'fatal', 'info', 'warn']);
    expect((await querySql({ paths, sql: 'SELECT DISTINCT message FROM logs' })).rows).toEqual([
      ['no slots left'],
    ]);
  });

  it.each([
    ['its error', { level: 'warn', err: { severity: 'ERROR', message: 'duplicate key' } }],
    [
      'what a graver record is about',
      { level: 'error', alert: { severity: 'info', message: 'all is well' } },
    ],
    ['data without a level', { level: 'info', reply: { status: 'error', message: 'try again' } }],
  ])('is not the record if it is %s', async (_, members) => {
    const { paths } = await read(jsonLines([{ time: iso(0), msg: 'send failed', ...members }]));
    const { rows } = await querySql({ paths, sql: 'SELECT level, message FROM logs' });
    expect(rows).toEqual([[members.level, 'send failed']]);
  });
});

it('reads the record deep inside an envelope that has only a time', async () => {
  const wrap = (level, i) => ({ ts: iso(i), host: 'h1', event: { data: { level, msg: 'db refused' } } });
  expect((await read(jsonLines(['info', 'error'].map(wrap)))).records).toMatchObject([
    { level: 'info', time: iso(0) },
    { level: 'error', time: iso(1) },
  ]);
});

it('reads both of two lettered replicas whose logs are equal, and a copy once', async () => {
  const text = repeat(20, (i) => `${iso(i).replace('000Z', '125Z')} ERROR db refused\n`).join('');
  const totalOf = async (other) =>
    (await queryLogs({ paths: [temporaryFolder({ 'web-a.log': text, [other]: text })] })).total;
  expect([await totalOf('web-b.log'), await totalOf('web-a copy.log')]).toEqual([40, 20]);
});

describe('the name of a level beats its number', () => {
  it.each([
    ['level_name', [100, 400, 600], (members) => members],
    ['levelLabel', [5, 1, 0], (members) => members],
    ['severity_name', [10, 40, 50], (attributes) => ({ attributes })],
  ])('under %s', async (key, numbers, place) => {
    const record = (name, i) => ({
      time: iso(i),
      message: 'done',
      ...place({ level: numbers[i], [key]: name }),
    });
    const { levels } = await read(jsonLines(['DEBUG', 'ERROR', 'EMERGENCY'].map(record)));
    expect(levels).toEqual(['debug', 'error', 'fatal']);
  });

  it('but a word under another key does not', async () => {
    const { levels } = await read(jsonLines([{ level: 50, time: iso(0), msg: 'bad mode', mode: 'debug' }]));
    expect(levels).toEqual(['error']);
  });
});

describe('what stands beside a list', () => {
  const steps = repeat(5, (i) => ({ name: `step-${i}`, cached: i < 3 }));
  const logs = repeat(5, (i) => ({ time: iso(i), level: 'info', msg: 'working' }));

  it.each([
    ['a crash', { stack: { message: 'Error: lease was lost' }, steps }, 'lease was lost'],
    ['an error after the logs', { job: 7, logs, error: 'out of memory' }, 'out of memory'],
    ['a shorter list', { steps, errors: [{ message: 'no such image' }] }, 'no such image'],
    ['a status', { status: 'FAILED', steps }, 'FAILED'],
  ])('is a record: %s', async (_, document, words) => {
    for (const indent of [0, 2]) {
      const { records, paths } = await read(`${JSON.stringify(document, null, indent)}\n`, 'report.json');
      expect(records).toHaveLength(6);
      expect((await analyzeLogs({ paths, format: 'text' })).page).toContain(words);
    }
  });

  it('is none if it only labels the list', async () => {
    const document = { status: 'success', took: 3, nextToken: 'f/123', logs };
    expect((await read(JSON.stringify(document, null, 2), 'export.json')).records).toHaveLength(5);
  });
});

it.each([
  ['objects', `${'{"a":'.repeat(20_000)}1${'}'.repeat(20_000)}`],
  ['lists', `${'['.repeat(20_000)}${']'.repeat(20_000)}`],
])('reads a record with %s nested without end, and says what it left out', async (_, value) => {
  const usual = jsonLines(repeat(9, (i) => ({ time: iso(i), level: 'info', msg: 'ok' })));
  const deep = `{"time":"${iso(9)}","level":"error","msg":"bad input","x":${value}}\n`;
  const { paths, warnings } = await read(usual + deep);
  expect(warnings.join()).toContain('nested more than 100 deep');
  expect((await analyzeLogs({ paths })).verdict).toContain('bad input');
});

describe('a time of day', () => {
  const clock = (time) => `${time}.100 [main] INFO shop.Setup - found a bean\n`;
  const dated = (time) => `${time}.200 INFO 25 --- [main] shop.App : ready\n`;
  const timesOf = async (text, args?) =>
    (await read(text, 'app.log', args)).records.map(({ time }) => time?.slice(0, 19));

  it('gets the date of the lines around it, also across midnight', async () => {
    const text =
      clock('23:59:58') + dated('2021-03-14 00:00:01') + dated('2021-03-20 10:00:00') + clock('10:00:05');
    expect(await timesOf(text)).toEqual([
      '2021-03-13T23:59:58',
      '2021-03-14T00:00:01',
      '2021-03-20T10:00:00',
      '2021-03-20T10:00:05',
    ]);
  });

  it('gets that of a line far from both ends of the file', async () => {
    const many = clock('19:27:10').repeat(1_000);
    const times = await timesOf(many + dated('2021-03-13 19:27:10') + many, { limit: 1 });
    expect(times).toEqual(['2021-03-13T19:27:10']);
  });
});

it.each(['1970-01-01T00:00:00.000Z', '2066-01-01T00:00:00.000Z'])(
  'a stray time of %s orders nothing',
  async (stray) => {
    const line = (i) =>
      i === 25
        ? `${stray} ERROR cannot rotate`
        : `${iso(i)} ${i === 20 ? 'ERROR disk is full' : 'INFO tick'}`;
    const { paths, records } = await read(`${repeat(40, line).join('\n')}\n`, 'app.log', {
      levels: ['error'],
    });
    expect(records.map(({ time }) => time)).toEqual([iso(20), stray]);
    expect((await analyzeLogs({ paths })).summary).toMatchObject({ start: iso(0), end: iso(39) });
  },
);

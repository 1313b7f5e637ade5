import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { at, compareReadings, logOf } from '../../../../telemetry/table/compare-readings.ts';

const FIRST = '2026-03-01 00:00:00,000 INFO started';
const TIME = '2026-03-01 00:00:05';
const BAR = ' 45%|####5     | 45/100 [1:00:11<2:02:00,  1.2it/s]';
const read = (...lines) => eventsOfText(lines.join('\n'), { nowMs: Date.parse(at(60)) }).events;

describe('a line with a timestamp', () => {
  const STARTS = [
    ['77:01 Mar 00:00:05.000 {peer:5} vote refused', undefined],
    [`.${TIME},000 - WARN  [main] - vote refused`, 'warn'],
    [`shard=4 replica=2 ${TIME} vote refused`, undefined],
    [`(worker/3) #12 ${TIME} vote refused`, undefined],
    [`T-0x7f3a @ Sun Mar  1 00:00:05 2026 vote refused`, undefined],
    [`<error> core [${TIME}] vote refused`, 'error'],
    [`[api] {"time":"${at(5)}","level":"error","msg":"vote refused"}`, 'error'],
    ['..W0301 00:00:05.000000 7 loop.go:9] vote refused', 'warn'],
    [`waiting for the server....${TIME} UTC [48] FATAL:  vote refused`, 'fatal'],
    [`${TIME} level=warn msg="vote refused"`, 'warn'],
    [`${at(5)} {"level":"warn","msg":"vote refused"}`, 'warn'],
    [`${TIME},000:app:ERROR:vote refused`, 'error'],
    [`${TIME} (WARN) vote refused`, 'warn'],
    [`${TIME} set to (WARN) after vote refused`, undefined],
    [`E ${TIME} vote refused`, 'error'],
    [`web1,${TIME},ERROR,vote refused`, 'error'],
    [`Billing\tq7\t01/Mar/2026:00:00:05 +0000\tWARN\tvote refused`, 'warn'],
    [`Order Service ${TIME} [FATAL] vote refused`, 'fatal'],
    [`Billing worker ${TIME} ERROR vote refused`, 'error'],
    [`   db7 ${TIME} ERROR vote refused`, 'error'],
    [`\r${BAR}\r${BAR}${TIME},000 - ERROR - vote refused`, 'error'],
    [`Epoch 3:${BAR}W0301 00:00:05.000000 7 loop.py:9] vote refused`, 'warn'],
    [`\r${BAR}{"time":"${at(5)}","level":"error","msg":"vote refused"}`, 'error'],
    [`12/50 [=====>......] - ETA: 3s - loss: 0.4312${TIME} ERROR vote refused`, 'error'],
    [`Downloading 3 of 9\r      \r[${TIME}] WARN vote refused`, 'warn'],
  ];

  it.each(STARTS)('starts a record: %j', (line, level) => {
    expect(read(FIRST, line)[1]).toMatchObject({
      timeMs: Date.parse(at(5)),
      level,
      raw: line,
      message: expect.stringMatching(/vote refused$/),
    });
  });

  it.each([
    `io.shop.TokenException: expired at ${TIME} for user ann`,
    `ValueError: bad range [${TIME}, later]`,
    'Date: Sun, 01 Mar 2026 00:00:05 GMT',
    'Last login: Sun Mar  1 00:00:05 2026 from gateway',
    `VALUES (1, '${TIME}', 'ERROR in the form')`,
    `| 7 | ${TIME} | ERROR | shipped |`,
    `  started: ${TIME} after a retry`,
    `deadline=${TIME} was missed`,
    `7,${TIME},shipped`,
    `body {"time":"${at(5)}","total":3}`,
    'offset 1772323205000 is out of range',
    `test_dates[${at(5)}-valid]`,
    'Elapsed 00:00:05 in total',
    'link/ether 02:42:10:11:00:05 ERROR state',
    `\r${BAR}`,
  ])('continues a record if the time is a value: %j', (line) => {
    expect(read(`${FIRST} with these values:`, line)).toHaveLength(1);
  });

  it('is read alike by the table', async () => {
    const { records } = await compareReadings(
      logOf(4_000, (i) => STARTS[i % STARTS.length][0].replace('00:00:05', at(i).slice(11, 19))),
    );
    expect(records.map(({ timeMs }) => timeMs)).toEqual(
      Array.from({ length: 4_000 }, (_, i) => Date.parse(at(i))),
    );
  });
});

describe('a timestamp without a year', () => {
  const log = (date) =>
    `7:M ${date} 23:59:00.000 * ready\n${'7:01 Jan 00:00:05.000 vote refused\n'.repeat(900)}`;
  it.each([
    ['takes it from the dated lines', log('31 Dec 2019'), 2020],
    ['does so in a compressed file', gzipSync(log('31 Dec 2019')), 2020],
    ['ignores a date of another season', log('12 Jul 2019'), 2026],
    ['ignores a clock that was not set', log('01 Jan 1970'), 2026],
  ])('%s', async (_, content, year) => {
    const { records } = await compareReadings(content);
    expect(new Date(records.at(-1).timeMs).getUTCFullYear()).toBe(year);
  });
});

it.each([
  ['2026-03-01T02:00:05.000000+02:00 mail shop[811] ERROR boom', { node: 'mail', pid: 811, level: 'error' }],
  ['Mar  1 00:00:05 mail shop[811] boom', { node: 'mail', program: 'shop', message: 'boom' }],
  [`${at(5)} read item[3] twice`, { node: undefined, message: 'read item[3] twice' }],
  [
    'CI / test (os=mac)\tUNKNOWN STEP\t\ufeff2026-03-01T00:00:05.0000000Z ^[[31mboom^[[0m',
    { node: 'CI / test (os=mac)', message: 'boom' },
  ],
  ['2026-03-01T00:00:05.0000000Z Build Date: 2025-02-13T00:28:41Z', { node: undefined }],
  ['2026-03-01T00:00:05.0000000Z (backup/7) 2025-02-13 00:28:41 restored', { level: undefined }],
  ['2026-03-01T00:00:05.0000000Z test_levels[error]', { level: undefined }],
  [`INFO\tapi\t${at(5)} boom`, { node: undefined, level: 'info' }],
  [`${at(5)} {} level=error msg=boom`, { level: 'error', message: 'boom' }],
  [`${at(5)} {pod="db-0", route="/{id} x"}            WARN: boom`, { node: 'db-0', level: 'warn' }],
])('reads the envelope of %j', (line, expected) => {
  expect(read(line)).toMatchObject([{ timeMs: Date.parse(at(5)), ...expected }]);
});

it('finds the level after the name of a program', () => {
  expect(read('srun: error: task 3', 'no error so far').map(({ level }) => level)).toEqual([
    'error',
    undefined,
  ]);
});

it.each([
  ['logcli', `${at(5)} {pod="db-0"}      `],
  ['gh', 'db-0\tRun\t2026-03-01T00:00:05.0000000Z '],
])('joins a stack trace in the output of %s', async (_, prefix) => {
  const lines = [
    `${TIME} ERROR failed`,
    'Traceback (most recent call last):',
    '  File "a.py", line 1, in f',
    '    g()',
    'KeyError: 7',
    `${TIME} INFO next`,
  ];
  const { records } = await compareReadings(logOf(500, () => lines.map((line) => prefix + line)));
  expect(records).toHaveLength(1_000);
  expect(records.at(-2)).toMatchObject({ node: 'db-0', own: { rest: lines.slice(1, 5) } });
});

import { describe, expect, it } from 'vitest';
import { RecordValues } from '#formats/logs/fields/record-values';
import { findHeader } from '#formats/logs/parsers/tables/header';
import { eventsOfText } from '#formats/logs/text-events';
import { respellNumber } from '#formats/tables/numbers';
import { readFile } from './read-file.ts';

const TIME = '2026-03-01T10:00:00.000Z';
const first = (text: string) => eventsOfText(text).events[0];

describe('the node', () => {
  it.each([
    [`${TIME} START RequestId: 8f507cfc Version: $LATEST`, undefined],
    ['Mar  1 10:00:00 END RequestId: 8f507cfc', undefined],
    [`${TIME} BEGIN 2026-03-01 10:00:00 backup`, undefined],
    ['START | nightly backup', undefined],
    [`${TIME} NAS sshd[12]: accepted`, 'NAS'],
    [`${TIME} START-1 sshd[12]: accepted`, 'START-1'],
  ])('of %s is %s', (line, node) => {
    expect(first(line)?.node).toBe(node);
  });

  it.each([
    ['"{""log"":""saved"",""kubernetes"":{""pod_name"":""cart-0""}}"', 'cart-0'],
    ['saved', 'stream-7'],
  ])('of the message %s in a log stream is %s', (message, node) => {
    expect(first(`@timestamp,@message,@logStream\n${TIME},${message},stream-7\n`)?.node).toBe(node);
  });
});

it.each([
  ['10:00:00 - My Proxy:ERROR: no route', 'error'],
  ['the key is cache:ERROR:count', undefined],
])('the level of %s is %s', (text, level) => {
  expect(first(`${TIME} ${text}`)?.level).toBe(level);
});

it('pairs behind a text header are fields', () => {
  const [event] = eventsOfText(`${TIME} INFO [api] served status=503 took=12ms`).events;
  expect(event && new RecordValues(event, { node: undefined, file: 'a.log' }).get('status')).toBe('503');
});

it('the first line of journalctl gives the year', async () => {
  const { events } = await readFile(
    '-- Logs begin at Sat 2019-07-13 23:23:33 UTC, end at Wed 2020-01-08 18:21:51 UTC. --\n' +
      'Dec 31 17:29:44 host1 app[7]: tick\nJan 08 17:29:44 host1 app[7]: tick\n',
  );
  expect(events.flatMap(({ timeMs }) => timeMs ?? [])).toEqual(
    ['2019-12-31T17:29:44Z', '2020-01-08T17:29:44Z'].map(Date.parse),
  );
});

it.each(['', `${TIME} `])('an indented traceback in a build step is one error, behind %j', (stamp) => {
  const lines = [
    '#9 0.100 building',
    '#9 1.515     Traceback (most recent call last):',
    '#9 1.515       File "setup.py", line 11, in read',
    '#9 1.515         raise OSError(message)',
    '#9 1.515     OSError: no such file',
    '#9 ERROR: exit code: 1',
  ];
  expect(eventsOfText(lines.map((line) => `${stamp}${line}\n`).join('')).events).toMatchObject([
    { level: undefined, message: 'building' },
    { level: 'error', message: 'OSError: no such file' },
    { level: 'error', line: 6 },
  ]);
});

describe('a table', () => {
  it.each([
    ['1,200.5', ',', '1200.5'],
    ['-12,000', '\t', '-12000'],
    ['1.200,5', ';', '1200.5'],
    ['1 200,5', ';', '1200.5'],
    ['0,125', ';', '0.125'],
    ['0,125', ',', '0,125'],
    ['80,443,22', ',', '80,443,22'],
    ['502 200', ',', '502 200'],
    ['10.100.200.250', ';', '10.100.200.250'],
  ])('has %s, between %j, as %s', (value, separator, plain) => {
    expect(respellNumber(value, separator)).toBe(plain);
  });

  it('may leave its last column unnamed if that holds messages', () => {
    const headerOf = (last: string) =>
      findHeader(['Level,Date and Time,Source', `Error,20/11/2026 09:05:00,Disk,${last}`], 'System.csv');
    expect(headerOf('The device is not ready.')).toMatchObject({ kind: 'export', message: 3, times: [1] });
    expect(headerOf('7031')?.kind).toBe('data');
  });
});

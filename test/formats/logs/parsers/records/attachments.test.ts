import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { readFile } from '../read-file.ts';

const count = (lines: readonly string[]): number => eventsOfText(`${lines.join('\n')}\n`).events.length;
const pg = (pid: number, text: string): string => `2024-04-23 10:00:00.000 UTC [${pid}] ${text}`;
const ERROR = pg(8, 'ERROR:  deadlock detected');
const TEXT = '2024-04-23 10:00:00 ERROR request was rejected:';

describe.each(['', 'db-1  | '])('behind the prefix %j', (prefix) => {
  it.each([
    [ERROR, pg(8, 'DETAIL:  waits'), pg(8, 'HINT:  see the log'), pg(8, 'STATEMENT:  SELECT 1')],
    [TEXT, '{"status":"error","message":"bad field"}'],
    [TEXT, '{"id":7,"createdAt":"2020-01-01T00:00:00Z"}'],
  ])('%s takes %s', (...lines) => {
    expect(count(lines.map((line) => prefix + line))).toBe(1);
  });

  it.each([
    [ERROR, pg(9, 'DETAIL:  waits')],
    [ERROR, pg(8, 'LOG:  statement: SELECT 1')],
    [TEXT, '{"level":"info","msg":"stored"}'],
    [TEXT, '{"time":"2024-04-23T10:00:01Z","msg":"stored"}'],
    ['{"level":"info","msg":"stored"}', '{"id":7}'],
  ])('%s does not take %s', (...lines) => {
    expect(count(lines.map((line) => prefix + line))).toBe(2);
  });
});

it('joins the numbered lines that PostgreSQL writes to syslog', () => {
  const line = (text: string): string => `Apr 23 10:00:00 db1 postgres[11]: ${text}`;
  expect(
    count(['[5-1] ERROR:  no such table', '[5-2] STATEMENT:  SELECT 1', '[6-1] LOG:  done'].map(line)),
  ).toBe(2);
});

describe('a line without a year', () => {
  const start = 'Apr 23 10:00:00 lb1 haproxy[1]: Proxy web started.\n';
  const dated = (day: string): string => `Apr 23 10:00:10 lb1 app[7]: ${day}T10:00:10Z INFO stored\n`;
  const yearOf = async (text: string): Promise<number> =>
    new Date((await readFile(text)).events[0]?.timeMs ?? 0).getUTCFullYear();

  it.each([3, 40])('takes it from a dated line between %i others', async (others) => {
    expect(await yearOf(start.repeat(others) + dated('2021-04-23') + start.repeat(others))).toBe(2021);
  });

  it('ignores a date in another season', async () => {
    expect(await yearOf(start.repeat(3) + dated('2021-11-02'))).toBe(await yearOf(start.repeat(3)));
  });
});

import { describe, expect, it } from 'vitest';
import { type Logs, modelOf, nodeNamed } from '../diagnose-logs.ts';
import { every, log4j, phpFpm, postgres, redis } from '../write-log.ts';

// Logs that begin amid a life: their first lines do not show what a start looks like.

function endingsOf(logs: Logs): string[] {
  const { lives, input } = modelOf(logs);
  return (lives.get(nodeNamed(input, 'n1')) ?? []).map(({ ending }) => ending);
}

const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'INFO [shop] priced article #');
const around = (...lines: string[]): string[] =>
  endingsOf({ 'n1.log': log4j(work(0, 60), ...lines, work(63, 120)) });

describe('an application with one line for its start', () => {
  const SIGTERM = '60 INFO [shop] Received SIGTERM, shutting down';
  const LISTENS = 'INFO [shop] listening on port 8000';

  it('is restarted where it listens after a goodbye and a silence', () =>
    expect(around(SIGTERM, `62 ${LISTENS}`)).toEqual(['orderly', 'running']));

  it('is restarted where neither line is in known words', () =>
    expect(around('60 INFO [shop] Shutting down', '62 INFO [shop] Starting shop-1, prompt seven')).toEqual([
      'orderly',
      'running',
    ]));

  it('has died where the same line later comes without a goodbye', () =>
    expect(around(SIGTERM, `62 ${LISTENS}`, `123 ${LISTENS}`, work(124, 150))).toEqual([
      'orderly',
      'unclean',
      'running',
    ]));

  it('is not restarted where it only opens a port', () =>
    expect(around(`62 ${LISTENS}`)).toEqual(['running']));

  it('is not restarted where a part of it ends', () =>
    expect(
      around(
        '60 INFO [shop] Shutting down the nightly price import',
        '62 INFO [shop] Starting the next import',
      ),
    ).toEqual(['running']));

  it('is not restarted by words that it has at other times too', () =>
    expect(
      around(
        '20 INFO [shop] Starting the import',
        '60 INFO [shop] Stopped',
        '62 INFO [shop] Starting the import',
      ),
    ).toEqual(['running']));
});

describe('a bare goodbye as the last line before a banner', () => {
  const backAt = (second: number): string[] =>
    endingsOf({
      'n1.log': log4j(
        every(5, 30, 55, 'INFO [shop] priced article #'),
        '60 INFO [shop] Shutting down',
        `${second} INFO [shop] Starting shop version 2.8.0`,
      ),
    });

  it('is one where the banner comes at once', () => expect(backAt(62)).toEqual(['orderly', 'running']));
  it('may be of a thread where that comes much later', () =>
    expect(backAt(100)).toEqual(['unclean', 'running']));
});

describe('a quiet server', () => {
  const saves = (second: number): string =>
    `${second} M * 1 changes in 60 seconds. Saving...\n${second}.01 M * Background saving started by pid 90\n${second}.1 M * Background saving terminated with success`;
  const STARTS = 'M # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo';

  it('is not restarted by the chore that its log begins with', () =>
    expect(endingsOf({ 'n1.log': redis(812)(saves(0), saves(61), saves(122)) })).toEqual(['running']));

  it('is restarted by its banner', () =>
    expect(endingsOf({ 'n1.log': redis(812)(saves(0)) + redis(950)(`50 ${STARTS}`, saves(122)) })).toEqual([
      'unclean',
      'running',
    ]));

  it('lives on beside a second process that finds its port taken', () => {
    const second = redis(950)(
      `50 ${STARTS}`,
      '50.01 M # Could not create server TCP listening socket *:6379: bind: Address already in use',
    );
    const later = redis(812)('70 M # Connection with replica 10.0.0.2:6379 lost.');
    expect(endingsOf({ 'n1.log': redis(812)(saves(0)) + second + later })).toEqual(['running']);
  });

  it('is not started by a child that answers to its stop', () => {
    const stop =
      postgres(31)('10.2 LOG:  received fast shutdown request') +
      postgres(33)('10.21 LOG:  shutting down') +
      postgres(31)('10.3 LOG:  database system is shut down');
    const start = postgres(61)(
      '40.2 LOG:  starting PostgreSQL 15.20 on x86_64',
      '40.3 LOG:  database system is ready to accept connections',
    );
    expect(endingsOf({ 'n1.log': stop + start })).toEqual(['orderly', 'running']);
  });

  it('is not started by the words of the stop that its log begins with', () => {
    const restart = (second: number): string =>
      `${second} NOTICE: Terminating ...\n${second}.1 NOTICE: exiting, bye-bye!\n${second + 1} NOTICE: fpm is running, pid ${second}`;
    expect(endingsOf({ 'n1.log': phpFpm(restart(20), restart(45)) })).toEqual([
      'orderly',
      'orderly',
      'running',
    ]);
  });
});

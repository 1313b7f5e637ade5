import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { atSecond, every, log4j } from '../../../synthetic/write-log.ts';

const start = (second: number): string => `
  ${second} INFO Starting server version 3.1.0
  ${second + 2} INFO ready to accept connections`;
const server = (...blocks: string[]): string =>
  log4j(start(0), every(1, 3, 1_200, 'INFO handled request #'), ...blocks);

const COLLECTOR_DOWN = 'WARN export to collector:4317 failed: Connection refused';
const SHORTAGE = 'WARN huge pages: cannot allocate memory';

interface Case {
  name: string;
  logs: Logs;
  signal: string;
}

const steady: Case[] = [
  {
    name: 'an outsider that is refused from start to end',
    logs: { 'app.log': server(every(5, 4, 1_200, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },
  {
    name: 'failed logins from start to end',
    logs: { 'app.log': server(every(5, 4, 1_200, 'WARN authentication failed for user admin')) },
    signal: 'auth-failure',
  },
  {
    name: 'rejections of ever-changing addresses',
    logs: {
      'app.log': server(every(10, 4, 1_200, (n) => `WARN authentication failed for 10.9.0.${n}:4100`)),
    },
    signal: 'auth-failure',
  },
];

const fresh: Case[] = [
  {
    name: 'an error that begins midway',
    logs: { 'app.log': server(every(5, 600, 1_200, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },
  {
    name: 'an error that ends midway',
    logs: { 'app.log': server(every(5, 4, 600, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },

  {
    name: 'the only error of a short log',
    logs: {
      'app.log': log4j(
        start(0),
        every(1, 3, 120, 'INFO handled request #'),
        every(5, 4, 120, COLLECTOR_DOWN),
      ),
    },
    signal: 'connection-refused',
  },
];

/** The distinct values of `isSteady` among the observations of a signal. */
function flagsOf({ logs, signal }: Case): boolean[] {
  const found = timelineOf(logs).observations.find([signal], { steady: true });
  return [...new Set(found.map(({ isSteady }) => isSteady))];
}

describe('steady noise', () => {
  it.each(steady)('includes $name', (one) => expect(flagsOf(one)).toEqual([true]));
  it.each(fresh)('excludes $name', (one) => expect(flagsOf(one)).toEqual([false]));

  it('excludes the time in which a steady error surges', () => {
    const logs = {
      'app.log': server(every(10, 4, 1_200, COLLECTOR_DOWN), every(0.2, 650, 680, COLLECTOR_DOWN)),
    };
    const fresh = timelineOf(logs).observations.find(['connection-refused']);
    expect(fresh.length).toBeGreaterThan(20);
    expect(fresh.every(({ timeMs }) => timeMs > atSecond(630) && timeMs < atSecond(700))).toBe(true);
  });

  it.each([SHORTAGE, COLLECTOR_DOWN])('has no alarm for what every member logs at its start: %s', (text) => {
    const findings = diagnoseLogs({ 'kv1.log': server(`1 ${text}`), 'kv2.log': server(`1.1 ${text}`) });
    expect(findings.filter(({ severity }) => severity === 'high' || severity === 'critical')).toEqual([]);
  });
});

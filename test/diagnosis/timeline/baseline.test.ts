import { describe, expect, it } from 'vitest';
import { type Logs, timelineOf } from '../../synthetic/diagnose-logs.ts';
import { every, log4j } from '../../synthetic/write-log.ts';

const start = (second: number): string => `
  ${second} INFO Starting server version 3.1.0
  ${second + 2} INFO ready to accept connections`;
const server = (...blocks: string[]): string =>
  log4j(start(0), every(1, 3, 120, 'INFO handled request #'), ...blocks);

const COLLECTOR_DOWN = 'WARN export to collector:4317 failed: Connection refused';
const SHORTAGE = 'WARN huge pages: cannot allocate memory';
const reset = (port: number): string => `WARN 10.0.0.99:${port}: Connection reset by peer`;

interface Case {
  name: string;
  logs: Logs;
  signal: string;
}

const baseline: Case[] = [
  {
    name: 'an outsider that is refused from start to end',
    logs: { 'app.log': server(every(5, 4, 120, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },
  {
    name: 'failed logins from start to end',
    logs: { 'app.log': server(every(5, 4, 120, 'WARN authentication failed for user admin')) },
    signal: 'auth-failure',
  },
  {
    name: 'a client that hangs up from a new port each time',
    logs: { 'app.log': server(every(2, 50, 70, (n) => reset(40_000 + n))) },
    signal: 'connection-reset',
  },
  {
    name: 'advice that every member prints at its start',
    logs: { 'kv1.log': server(`1 ${SHORTAGE}`), 'kv2.log': server(`1 ${SHORTAGE}`) },
    signal: 'out-of-memory',
  },
  {
    name: 'one attempt to reach an outsider at each start',
    logs: { 'kv1.log': server(`1 ${COLLECTOR_DOWN}`), 'kv2.log': server(`1 ${COLLECTOR_DOWN}`) },
    signal: 'connection-refused',
  },
];

const fresh: Case[] = [
  {
    name: 'an error that begins midway',
    logs: { 'app.log': server(every(5, 60, 120, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },
  {
    name: 'an error that ends midway',
    logs: { 'app.log': server(every(5, 4, 60, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },
  {
    name: 'an error that surges',
    logs: { 'app.log': server(every(10, 4, 120, COLLECTOR_DOWN), every(0.2, 65, 75, COLLECTOR_DOWN)) },
    signal: 'connection-refused',
  },
  {
    name: 'a member that is refused from start to end',
    logs: { 'kv1.log': server(every(5, 4, 120, 'WARN kv2:7000: Connection refused')), 'kv2.log': server() },
    signal: 'connection-refused',
  },
  {
    name: 'resets on the same port of an address',
    logs: { 'app.log': server(every(2, 50, 70, reset(5432))) },
    signal: 'connection-reset',
  },
  {
    name: 'a shortage that recurs after the start',
    logs: { 'kv1.log': server(`1 ${SHORTAGE}`, `60 ${SHORTAGE}`), 'kv2.log': server(`1 ${SHORTAGE}`) },
    signal: 'out-of-memory',
  },
];

/** The distinct values of `isBaseline` among the observations of a signal. */
function flagsOf({ logs, signal }: Case): boolean[] {
  const found = timelineOf(logs).observations.find([signal], { baseline: true, keywords: true });
  return [...new Set(found.map(({ isBaseline }) => isBaseline))];
}

describe('baseline noise', () => {
  it.each(baseline)('includes $name', (one) => expect(flagsOf(one)).toEqual([true]));
  it.each(fresh)('excludes $name', (one) => expect(flagsOf(one)).toEqual([false]));
});

// Applications behind Apache httpd, in the words of its mod_proxy; the logs are written for this test.
import { expect, it } from 'vitest';
import { describeRule } from './describe-rule.ts';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, log4j, postgres } from './write-log.ts';

const EXPIRED = '(70007)The timeout specified has expired:';
const UNCONNECTED = `ERROR ${EXPIRED} AH00957: http: attempt to connect to 10.0.0.8:3000 (app2:3000) failed`;
const UNANSWERED = `ERROR ${EXPIRED} AH01102: error reading status line from remote server app2:3000`;
const work = (fromS: number, toS: number): string => every(0.4, fromS, toS, 'INFO visit # booked');

/** app2 writes nothing from 60 to 90. */
const silent = (...complaints: string[]): Logs => ({
  'www.log': log4j(every(2, 0, 150, 'INFO certificate # served'), ...complaints),
  'app1.log': log4j(work(0, 150)),
  'app2.log': log4j(work(0, 60), work(90, 150)),
});

describeRule('a busy server that falls silent behind a proxy', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'it takes no connection from the first call on',
      pattern: 'network-partition',
      culprits: ['app2'],
      startS: 60,
      withinS: 1,
      logs: silent(every(1, 63, 88, UNCONNECTED)),
    },
  ],
  quiet: [{ name: 'it takes connections, and does not answer', logs: silent(every(1, 63, 88, UNANSWERED)) }],
});

it('sends nobody to the process of a server that took no connection', () => {
  const [finding] = diagnoseLogs(silent(every(1, 63, 88, UNCONNECTED)));
  expect(finding?.recommendations?.[0]).toContain('took app2 off the network');
});

it('does not say that it took no connection where it took them until its queue was full', () => {
  const [finding] = diagnoseLogs(silent(every(1, 63, 80, UNANSWERED), every(1, 80, 88, UNCONNECTED)));
  expect(finding?.title).toBe('app2 did not respond');
});

const nginx = (what: string): Logs => ({
  ...silent(
    ...['app1', 'app2', 'app3'].map((app) =>
      every(
        1,
        63,
        88,
        `ERROR upstream timed out (110: Connection timed out) while ${what} upstream, upstream: "http://${app}:3000/"`,
      ),
    ),
  ),
  'app2.log': log4j(work(0, 150)),
});

it('tells a cut of a proxy that gets no connection to its servers, and none where they all take them', () => {
  const cutOff = (what: string): string[] =>
    diagnoseLogs(nginx(what))
      .filter(({ pattern, severity }) => pattern === 'network-partition' && severity !== 'low')
      .flatMap(({ culprits }) => culprits);
  expect(cutOff('connecting to')).toEqual(['www']);
  expect(cutOff('reading response header from')).not.toContain('www');
});

const LOCKED =
  'LOG:  process 49 still waiting for RowExclusiveLock on relation 16392 of database 16385 after 1000.085 ms';
const ONCE = '76 ERROR Worker 7 has no heartbeat (15 seconds), restarting';
const held = every(2, 76, 84, 'ERROR Worker # has no heartbeat (15 seconds), restarting');
const stack = (lockedFromS: number): Logs => ({
  'db.log': postgres(49)(
    '0 LOG:  starting PostgreSQL 16.2',
    every(0.7, lockedFromS, lockedFromS + 18, LOCKED),
  ),
  'app1.log': log4j(work(0, 150), held),
  'app2.log': log4j(work(0, 150), held),
});

describeRule('workers that are held on several instances', {
  patterns: ['latency-spike'],
  fires: [
    {
      name: 'statements queue before a lock just then',
      pattern: 'latency-spike',
      culprits: ['db'],
      startS: 60,
      logs: stack(60),
    },
    {
      name: 'the statements queued long before',
      pattern: 'latency-spike',
      culprits: [],
      startS: 61,
      logs: stack(15),
    },
  ],
  quiet: [
    {
      name: 'one worker of each is replaced',
      logs: { 'app1.log': log4j(work(0, 150), ONCE), 'app2.log': log4j(work(0, 150), ONCE) },
    },
  ],
});

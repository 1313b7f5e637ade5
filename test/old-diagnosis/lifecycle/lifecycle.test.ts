import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs, nodeNamed, timelineOf } from '../../synthetic/diagnose-logs.ts';
import { refusedBy, server, start, work } from '../../synthetic/restarts.ts';
import { atSecond, every, log4j, syslog } from '../../synthetic/write-log.ts';
import { analyzeFiles } from '../analyze-files.ts';

function livesOf(logs: Logs) {
  const timeline = timelineOf(logs);
  return timeline.incarnations.get(nodeNamed(timeline, 'db1')) ?? [];
}

/** Requests of one process, each with the two lines that the log also begins with. */
const served = (pid: number, fromS: number, toS: number): string =>
  [
    every(1, fromS, toS, `mill[${pid}]: accepted a connection`),
    every(1, fromS + 0.1, toS, `mill[${pid}]: chose a version for it`),
  ].join('\n');

describe('one process', () => {
  it.each<[string, Logs]>([
    [
      'loads for long while a caller is refused',
      {
        'db1.log': log4j(
          '0 INFO reading settings',
          '3 INFO loading weights',
          '45 INFO ready to accept connections',
          work(46, 120),
        ),
        'web.log': log4j(start(0), refusedBy('db1', 2, 45), work(46, 120)),
      },
    ],
    ['is idle for minutes', { 'db1.log': server(20, work(400, 420)), 'web.log': log4j(start(0)) }],
    [
      'starts a job after an idle time',
      { 'db1.log': server(20, '200 INFO Starting backup service', work(201, 220)) },
    ],
    [
      'hands requests to another worker of its pool',
      { 'db1.log': syslog('db1')(served(4_012, 0, 30), served(4_011, 45, 80)) },
    ],
  ])('%s', (_, logs) => {
    expect(livesOf(logs).map(({ ending }) => ending)).toEqual(['running']);
    expect(diagnoseLogs(logs).map(({ pattern }) => pattern)).not.toContain('node-crash');
  });

  it('reloads its configuration and stops its old workers', () => {
    const reload = `
      60 INFO signal 1 (SIGHUP) received from 88, reconfiguring
      60.1 INFO start worker processes
      60.2 INFO gracefully shutting down`;
    const [only, ...others] = livesOf({ 'db1.log': server(120, reload) });
    expect(others).toEqual([]);
    expect(only?.ending).toBe('running');
    expect(only?.reloads.map(({ timeMs }) => timeMs)).toEqual([atSecond(60)]);
  });
});

describe('a shutdown', () => {
  const stops = (s: number): string => `${s} INFO Shutting down\n${s + 0.1} INFO waiting for 3 open streams`;

  it('counts although more lines follow', () => {
    const [first] = livesOf({ 'db1.log': server(50, stops(50), start(60), work(62, 120)) });
    expect(first).toMatchObject({ ending: 'graceful', endLine: { timeMs: atSecond(50) } });
  });

  it('counts after a long drain if peers then lose the node', () => {
    const logs = {
      'db1.log': server(50, '50 INFO Shutting down', every(4, 51, 120, 'INFO closed stream #')),
      'web.log': log4j(start(0), work(2, 200), refusedBy('db1', 121, 200)),
    };
    expect(livesOf(logs)).toMatchObject([{ ending: 'graceful', endLine: { timeMs: atSecond(50) } }]);
  });

  it('counts right after a reload if peers then lose the node', () => {
    const logs = {
      'db1.log': server(
        50,
        '50 INFO signal 1 (SIGHUP) received from 88, reconfiguring',
        '52 INFO Shutting down',
      ),
      'web.log': log4j(start(0), work(2, 100), refusedBy('db1', 53, 100)),
    };
    expect(livesOf(logs)).toMatchObject([{ ending: 'graceful' }]);
  });

  it('of a component is not that of the process', () => {
    const [first] = livesOf({
      'db1.log': server(50, '50 INFO Shutting down the report cache', start(60), work(62, 120)),
    });
    expect(first?.endLine).toBeUndefined();
  });

  it('that a failed liveness probe forces is a fault', () => {
    const kills = [100, 180, 260];
    const logs = {
      'db1.log': log4j(
        start(0),
        work(2, 100),
        ...kills.flatMap((s) => [stops(s + 0.2), start(s + 15), work(s + 17, s + 80)]),
      ),
      'kubelet.log': log4j(
        ...kills.map((s) => `${s} INFO Container db1 failed liveness probe, will be restarted`),
      ),
    };
    expect(livesOf(logs).map(({ killedBy }) => killedBy?.timeMs)).toEqual([
      ...kills.map(atSecond),
      undefined,
    ]);
    expect(diagnoseLogs(logs)[0]).toMatchObject({
      pattern: 'crash-loop',
      culprits: ['db1'],
      title: expect.stringContaining('liveness probe'),
    });
  });
});

it('takes the word of a supervisor for a crash that no peer notices', () => {
  const logs = {
    'db1.log': server(100),
    'supervisord.log': log4j(
      "0 INFO spawned: 'db1' with pid 41",
      '100.5 INFO exited: db1 (terminated by SIGKILL; not expected)',
    ),
    'web.log': server(200),
  };
  expect(diagnoseLogs(logs)[0]).toMatchObject({ pattern: 'node-crash', culprits: ['db1'] });
});

it('finds no incident in the refusals of a caller during a slow first start', async () => {
  const { findings, episodes } = await analyzeFiles({
    'db1.log': log4j(
      '0 INFO Starting server version 3.1.0',
      '70 INFO ready to accept connections',
      work(71, 600),
    ),
    'web.log': log4j(work(0.5, 600), refusedBy('db1', 2, 70)),
  });
  expect([findings, episodes]).toEqual([[], []]);
});

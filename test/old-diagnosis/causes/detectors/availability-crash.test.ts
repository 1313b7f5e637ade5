import { describe, expect, it } from 'vitest';
import { availability } from '../../../../src/old-diagnosis/causes/detectors/availability/availability.ts';
import { crashCandidates } from '../../../../src/old-diagnosis/causes/detectors/availability/crash.ts';
import { type Logs, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import {
  refusedBy,
  restarted,
  server,
  shutdown,
  start,
  TRACEBACK,
  work,
} from '../../../synthetic/restarts.ts';
import { every, log4j } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const PANIC = 'ERROR panic: runtime error: index out of range';
const BAD_CONFIG = 'ERROR failed to start server: invalid configuration';
const crash = { pattern: 'node-crash', culprits: ['db1'], startS: 50 };
const loop = { pattern: 'crash-loop', culprits: ['db1'], startS: 50 };
const patterns = ['node-crash', 'crash-loop'];

/** The log of db1 beside that of a peer that it refuses from second 50 on. */
const withPeer = (log: string, untilS = 70): Logs => ({
  'db1.log': log,
  'db2.log': server(150, refusedBy('db1', 50, untilS)),
});
const panicsAtStart = (s: number): string => `${s} INFO Starting server version 3.1.0\n${s + 0.5} ${PANIC}`;
const THREE_FAILED_STARTS = [55, 63, 71].map(panicsAtStart).join('\n');

describeDetector(availability, {
  fires: [
    {
      name: 'a restart without a shutdown while a peer is refused',
      ...crash,
      logs: withPeer(restarted(50, 70)),
    },
    { name: 'a panic of a lone server', ...crash, logs: { 'db1.log': server(50, `50 ${PANIC}`) } },
    {
      name: 'a busy server that is gone for long and starts again',
      ...crash,
      logs: { 'db1.log': restarted(50, 80) },
    },
    {
      name: 'a quiet server, dated by its peer',
      ...crash,
      withinS: 1,
      logs: withPeer(log4j(start(0), start(70), work(72, 150))),
    },
    {
      name: 'a log that begins only with the restart',
      ...crash,
      logs: {
        'db1.log': log4j(start(70), work(72, 150)),
        'db2.log': server(
          150,
          '50 WARN connection to db1:7000 failed: Connection reset by peer',
          refusedBy('db1', 51, 70),
        ),
      },
    },
    {
      name: 'a pod that is replaced after it fell silent',
      ...crash,
      culprits: ['shop-7f9c8d6b5-x2k4q'],
      logs: {
        'shop-7f9c8d6b5-x2k4q.log': server(50),
        'shop-7f9c8d6b5-b7d2m.log': server(150),
        'shop-7f9c8d6b5-t5w8z.log': log4j(start(70), work(72, 150)),
      },
    },
    {
      name: 'a start that fails after a planned stop',
      ...crash,
      logs: withPeer(
        server(50, shutdown(50), '55 INFO Starting server version 3.1.0', `55.5 ${BAD_CONFIG}`),
        150,
      ),
    },
    {
      name: 'a traceback in a log without timestamps',
      ...crash,
      startS: undefined,
      logs: { 'db1.log': TRACEBACK },
    },
    {
      name: 'a container whose output ends with a startup error',
      ...crash,
      startS: undefined,
      logs: { 'db1.log': 'Configuring\n/entrypoint.sh: line 4: DB_HOST: unbound variable\n' },
    },
    { name: 'a panic at every start', ...loop, logs: withPeer(restarted(50, 80, THREE_FAILED_STARTS), 80) },
    {
      name: 'starts that log only why they fail',
      ...loop,
      logs: withPeer(restarted(50, 90, shutdown(50), every(8, 55, 80, BAD_CONFIG)), 90),
    },
    {
      name: 'panics with a growing backoff',
      ...loop,
      logs: { 'db1.log': server(50, `50 ${PANIC}`, ...[60, 140, 300].map(panicsAtStart)) },
    },
    {
      name: 'the same traceback again and again',
      ...loop,
      startS: undefined,
      logs: { 'db1.log': TRACEBACK.repeat(3) },
    },
  ],
  quiet: [
    ...['listening on 0.0.0.0:80', 'one job done\nqueue is empty\nsleeping now'].map((after) => ({
      name: `a startup error without timestamps before ${JSON.stringify(after)}`,
      patterns,
      logs: { 'db1.log': `could not bind [::]:80\n${after}\n` },
    })),
    { name: 'a graceful restart', healthy: true, logs: withPeer(restarted(50, 70, shutdown(50))) },
    { name: 'a graceful shutdown', healthy: true, logs: withPeer(server(50, shutdown(50)), 150) },
    {
      name: 'a rolling restart without shutdown lines',
      healthy: true,
      logs: {
        'db1.log': restarted(40, 48, refusedBy('db2', 60, 68)),
        'db2.log': restarted(60, 68, refusedBy('db3', 80, 88)),
        'db3.log': restarted(80, 88, refusedBy('db1', 40, 48)),
      },
    },
    { name: 'a quick restart without a shutdown line', healthy: true, logs: withPeer(restarted(50, 52), 52) },
    {
      name: 'an upgrade without a shutdown line',
      healthy: true,
      logs: withPeer(server(50, start(58, '3.2.0'), work(60, 150)), 58),
    },
    { name: 'a panic that the server survives', patterns, logs: { 'db1.log': server(150, `50 ${PANIC}`) } },
    { name: 'a gap without a restart', patterns, logs: { 'db1.log': server(50, work(80, 150)) } },
    {
      name: 'a panic in the last moment of all logs',
      patterns,
      logs: { 'db1.log': server(100, `100 ${PANIC}`), 'db2.log': server(100) },
    },
    { name: 'two crashes', patterns: ['crash-loop'], logs: withPeer(restarted(50, 70, panicsAtStart(55))) },
    {
      name: 'tracebacks that a handler caught',
      healthy: true,
      logs: { 'db1.log': TRACEBACK.replace('<module>', 'handle').repeat(3) },
    },
  ],
});

describe('crashCandidates', () => {
  const candidateOf = (logs: Logs) => crashCandidates(timelineOf(logs))[0];

  it.each([
    [
      'whose last start succeeds',
      restarted(50, 80, shutdown(50), THREE_FAILED_STARTS),
      { starts: 4, crashes: 3, isOver: true },
    ],
    ['that goes on', server(50, shutdown(50), THREE_FAILED_STARTS), { starts: 3, crashes: 3, isOver: false }],
    [
      'that a crash sets off',
      restarted(50, 80, `50 ${PANIC}`, THREE_FAILED_STARTS),
      { starts: 4, crashes: 4, isOver: true },
    ],
  ])('counts the starts and crashes of a loop %s', (_, log, data) => {
    expect(candidateOf({ 'db1.log': log })?.message.data).toMatchObject(data);
  });

  it.each([
    ['a quick restart', restarted(50, 52), true],
    ['a long outage', restarted(50, 70), false],
    ['a quick restart after a panic', restarted(50, 52, `50 ${PANIC}`), false],
  ])('judges whether %s may have been planned', (_, log, mayBePlanned) => {
    expect(candidateOf(withPeer(log, 52))?.caveats).toMatchObject({ mayBePlanned });
  });
});

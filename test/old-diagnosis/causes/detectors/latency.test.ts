import { expect, it } from 'vitest';
import { requests } from '../../../../src/old-diagnosis/causes/detectors/requests.ts';
import { diagnoseLogs, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, gunicorn, log4j, postgres, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const served = (fromS: number, toS: number, ms: number, stepS = 0.5): string =>
  every(stepS, fromS, toS, (n) => `info "request completed" "status":200,"durationMs":${ms + (n % 7)}`);

/** A service whose requests take `slowMs` instead of `usualMs` from second 100 to 140. */
const app = (name: string, usualMs: number, slowMs = usualMs, ...more: string[]): Logs => ({
  [`${name}.log`]: service(name)(
    served(0, 100, usualMs),
    served(100, 140, slowMs),
    served(140, 240, usualMs),
    ...more,
  ),
});

const underLoad = (ms: number): Logs => ({
  'shop.log': service('shop')(served(0, 100, 30), served(100, 140, ms, 0.05), served(140, 240, 30)),
});

const timeouts = (callee: string, fromS: number, toS: number): string =>
  every(1, fromS, toS, `warn "no answer from ${callee}: request timed out" "basket":"b-#"`);
const prices = { 'prices.log': log4j(every(0.5, 0, 240, 'INFO price # quoted')) };

/** An application server that kills a worker every six seconds from second 50 to `toS`. */
const killingWorkers = (toS: number): Logs => ({
  'app1.log': gunicorn(
    every(1, 1, 120, '[11] [INFO] request # served'),
    every(6, 50, toS, (n) => `[11] [CRITICAL] WORKER TIMEOUT (pid:${12 + n})`),
  ),
});

const slowStatements = (ms: number): string =>
  every(0.5, 100, 140, `LOG:  duration: ${ms}.# ms  statement: select * from entries where id = #`);
const database = (...lines: string[]): Logs => ({
  'db.log': postgres(40)('0 LOG:  starting PostgreSQL 16.2', ...lines),
});

const spike = (name: string, logs: Logs, culprits: string[], startS = 100) => ({
  name,
  logs,
  pattern: 'latency-spike',
  culprits,
  startS,
});

describeDetector(requests, {
  fires: [
    spike(
      'one service takes many times as long as usual',
      { ...app('search', 30, 1_400), ...app('cart', 20) },
      ['search'],
    ),
    spike(
      'of several slow services, the one that is normally fastest',
      { ...app('gateway', 90, 1_500), ...app('orders', 60, 1_470), ...app('stock', 10, 1_420) },
      ['stock'],
    ),
    spike(
      'of several slow services, the one that the other waits for',
      { ...app('gateway', 10, 900, timeouts('stock', 101, 140)), ...app('stock', 50, 1_900) },
      ['stock'],
    ),
    spike(
      'instances that slow down alike',
      { ...app('shop-1', 30, 1_800), ...app('shop-2', 30, 1_700), ...app('shop-3', 30) },
      ['shop-1', 'shop-2'],
    ),
    spike(
      'an instance that is far slower than the others',
      { ...app('shop-1', 31, 300), ...app('shop-2', 32, 1_800), ...app('shop-3', 30, 300) },
      ['shop-2'],
    ),
    spike(
      'a database logs slow statements while its callers slow down',
      { ...app('shop', 30, 2_100), ...database(slowStatements(2_000)) },
      ['db'],
    ),
    {
      ...spike(
        'a caller times out on a service that logs no durations',
        { ...app('shop', 30, 30, timeouts('prices', 100, 140)), ...prices },
        ['prices'],
      ),
      first: false,
    },
    spike('requests hold one worker after the other', killingWorkers(85), ['app1'], 50),
    spike('a service slows down under ten times its load', underLoad(1_800), ['shop']),
  ],
  quiet: [
    { name: 'durations are steady', logs: app('shop', 30), healthy: true },
    { name: 'durations double', logs: app('shop', 30, 60) },
    { name: 'the load grows and durations do not', logs: underLoad(30) },
    {
      name: 'the first requests after a start are slow',
      logs: {
        'shop.log': service('shop')('0 info "service starting"', served(1, 4, 900), served(4, 110, 30)),
      },
    },
    {
      name: 'a few requests time out',
      logs: { ...app('shop', 30, 30, timeouts('prices', 100, 105)), ...prices },
    },
    {
      name: 'a caller times out all the time',
      logs: { ...app('shop', 30, 30, timeouts('prices', 2, 240)), ...prices },
    },
    { name: 'one worker times out', logs: killingWorkers(52) },
    {
      name: 'a database logs every statement with its duration',
      logs: { ...app('shop', 30), ...database(slowStatements(4)) },
    },
  ],
});

it('mentions the load that came with a slowdown', () => {
  expect(diagnoseLogs(underLoad(1_800))[0]?.title).toContain('load');
});

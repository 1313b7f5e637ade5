// What single words add to what is known without them; the logs are written for the tests.
import { describeRule } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every, service } from '../write-log.ts';

const took = (ms: number) => (n: number) => `info "request done" "durationMs":${ms + (n % 7)}`;
const slowShop = (said: string): Logs => ({
  'shop.log': service('shop')(
    every(0.25, 0, 60, took(10)),
    every(0.25, 60, 90, took(1500)),
    every(0.25, 90, 160, took(10)),
    said,
  ),
});
const BUSY = '"all 8 handlers occupied"';

describeRule('a reason in unknown words for a symptom that convinces', {
  patterns: ['connection-exhaustion'],
  fires: [
    {
      name: 'it begins with the slowness',
      pattern: 'connection-exhaustion',
      startS: 60,
      logs: slowShop(every(1, 60, 90, `warn ${BUSY}`)),
    },
    { name: 'the slowness has no such words', pattern: 'latency-spike', startS: 60, logs: slowShop('') },
  ],
  quiet: [
    { name: 'it begins long after the slowness', logs: slowShop(every(1, 75, 90, `warn ${BUSY}`)) },
    { name: 'it is told as news', logs: slowShop(every(1, 60, 90, `info ${BUSY}`)) },
  ],
});

const spool = (record: string, toS = 80): Logs => ({ 'spool.log': app('spool', every(3, 50, toS, record)) });
const throwing = (error: string, toS = 80): Logs => ({
  'spool.log': [...Array(100).keys()]
    .map((s) => {
      const time = `2026-11-20 10:0${Math.floor(s / 60)}:${String(s % 60).padStart(2, '0')},000`;
      return s >= 50 && s < toS && s % 3 === 0
        ? `${time} ERROR sheet not taken\n${error}\n\tat org.spool.Tray.put(Tray.java:12)\n`
        : `${time} INFO sheet taken\n`;
    })
    .join(''),
});
const full = { pattern: 'disk-full', culprits: ['spool'], startS: 50 };

describeRule('where the words of a reason stand', {
  patterns: ['disk-full'],
  fires: [
    {
      name: 'in the message of an error object',
      ...full,
      logs: spool('error "sheet not taken" "err":{"message":"volume depleted"}'),
    },
    {
      name: 'in the error of a stack trace',
      ...full,
      logs: throwing('org.spool.TrayException: volume depleted'),
    },
    {
      name: 'beside known words of any failure',
      ...full,
      logs: spool('error "request timed out: volume depleted"'),
    },
  ],
  quiet: [
    {
      name: 'in another member of an error object',
      logs: spool('error "sheet not taken" "err":{"sheet":"volume depleted"}'),
    },
    {
      name: 'in one error object alone',
      logs: spool('error "sheet not taken" "err":{"message":"volume depleted"}', 52),
    },
    { name: 'in one stack trace alone', logs: throwing('org.spool.TrayException: volume depleted', 52) },
    { name: 'in the name of an exception', logs: throwing('org.spool.VolumeDepletedException: tray 4') },
    {
      name: 'in the known words themselves',
      logs: spool('error "volume snapshot: context deadline exceeded"'),
    },
  ],
});

const hive = (...said: string[]): Logs =>
  Object.fromEntries(said.map((own, i) => [`hive${i + 1}.log`, app(`hive${i + 1}`, own)]));
const refuses = (second: number): string => `${second} error "hmac of hive4 looks wrong"`;

describeRule('single refusals in unknown words', {
  patterns: ['tls-auth-failure'],
  fires: [
    {
      name: 'three members refuse a fourth at once',
      pattern: 'tls-auth-failure',
      culprits: ['hive4'],
      startS: 50,
      logs: hive(refuses(50), refuses(51), refuses(52), ''),
    },
  ],
  quiet: [{ name: 'each does at another time', logs: hive(refuses(30), refuses(60), refuses(90), '') }],
});

const GONE = '55 info "buddy hive2 deemed gone"';

describeRule('a single loss in unknown words', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'the one that is missed finds no route',
      pattern: 'network-partition',
      culprits: ['hive2'],
      startS: 55,
      logs: hive(GONE, '57 warn "send: No route to host"', ''),
    },
  ],
  quiet: [{ name: 'the one that is missed notices nothing', logs: hive(GONE, '', '') }],
});

const turns = (other: string, word: string): string =>
  `${every(14, 30, 90, `warn "${other}: i/o timeout"`)}\n${every(14, 35, 95, `info "buddy ${other} ${word}"`)}`;
const unsteady = (word: string): Logs =>
  hive(turns('hive3', word), turns('hive3', word), `${turns('hive1', word)}\n${turns('hive2', word)}`);

describeRule('returns in unknown words after losses in known ones', {
  patterns: ['membership-flapping'],
  fires: [
    {
      name: 'a member is back after each loss',
      pattern: 'membership-flapping',
      culprits: ['hive3'],
      startS: 30,
      logs: unsteady('deemed alive'),
    },
  ],
  quiet: [{ name: 'its return is only awaited', logs: unsteady('on hold until alive') }],
});

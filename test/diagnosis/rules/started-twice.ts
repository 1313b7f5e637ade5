import type { RuleCases } from '../describe-rule.ts';
import { every, redis } from '../write-log.ts';

// The cases are written for this test, in the wording of Redis.

const start = (s: number): string => `${s} C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo`;
export const ready = (s: number): string => `${start(s)}\n${s + 0.1} M * Ready to accept connections`;
export const synced = (fromS: number, toS: number): string =>
  every(10, fromS, toS, 'M * Synchronization with replica 10.0.0.2:6379 succeeded');
const TAKEN =
  '60.1 M # Could not create server TCP listening socket 10.0.0.1:6379: bind: Address already in use';

/** The log of process 10, with a start in vain of process 25 at second 60, and what process 10 writes afterwards. */
export const withSecond = (...after: string[]) => ({
  'cache1.log': redis(10)(ready(0), synced(5, 60)) + redis(25)(start(60), TAKEN) + redis(10)(...after),
});

/** Starts in vain, each of a process of its own. */
const inVain = (...seconds: number[]): string =>
  seconds.map((s) => redis(s)(start(s), TAKEN.replace('60.1', `${s + 0.1}`))).join('');

export const startedTwice: RuleCases = {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'a start beside the process that runs on',
      pattern: 'node-crash',
      culprits: ['cache1'],
      startS: 60,
      withinS: 1,
      first: false,
      logs: withSecond(synced(65, 120)),
    },
    {
      name: 'several such starts, between which the first has nothing to say',
      pattern: 'node-crash',
      culprits: ['cache1'],
      startS: 60,
      withinS: 1,
      first: false,
      logs: {
        'cache1.log':
          redis(10)(ready(0), synced(5, 60)) + inVain(60, 64, 68, 72) + redis(10)(synced(75, 120)),
      },
    },
  ],
  quiet: [
    { name: 'one process alone', healthy: true, logs: { 'cache1.log': redis(10)(ready(0), synced(5, 120)) } },
    {
      name: 'a process that gets its port at the second try',
      healthy: true,
      logs: {
        'cache1.log': redis(10)(
          start(0),
          TAKEN.replace('60.1', '0.1'),
          '1 M * Ready to accept connections',
          synced(5, 120),
        ),
      },
    },
  ],
};

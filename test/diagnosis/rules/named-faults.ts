import type { RuleCases } from '../describe-rule.ts';
import { app, checkpoints, postgresStart } from '../everyday-logs.ts';
import { every, log4j, postgres, redis, syslog } from '../write-log.ts';

// The cases are written for this test, in the wording of the systems they name.

const lockedFor = (ms: number): string =>
  postgres(1)(
    postgresStart,
    checkpoints,
    `60 LOG:  process 58 still waiting for RowExclusiveLock on relation 16387 of database 5 after ${ms}.106 ms`,
  );

const BACK_OFF =
  'Error syncing pod 5f0c1d2a, skipping: failed to "StartContainer" for "shop" with CrashLoopBackOff: "back-off 2m40s restarting failed container=shop pod=shop-1_default"';

const backOffs = (lines: string): string =>
  syslog('host1')(
    every(5, 0, 120, 'kubelet[812]: Readiness of "dns" checked in # ms'),
    lines.replace(/Error/g, 'kubelet[812]: Error'),
  );

/** A node that gets messages of a release it does not know, at the given seconds. */
const oldNode = (from: number, to: number): string =>
  log4j(
    every(5, 0, 120, 'INFO [o.e.n.Node] indexed # documents'),
    every(
      5,
      from,
      to,
      'WARN [o.e.t.TcpTransport] java.lang.IllegalStateException: Received message from unsupported version: [2.0.0] minimal compatible version is: [5.6.0]',
    ),
  );

/** A server that closes one connection with the given flags, since too much waits to be sent on it. */
const overrun = (flags: string): string =>
  redis(7)(
    every(30, 0, 120, 'M * Background saving terminated with success'),
    `70 M # Client id=10 addr=10.0.0.9:47100 flags=${flags} db=0 sub=1 closed for overcoming of output buffer limits.`,
  );

export const namedFaults: RuleCases = {
  patterns: [
    'latency-spike',
    'concurrent-update-conflict',
    'hot-spot',
    'stale-read',
    'message-reordering',
    'message-delay',
    'causal-order-violation',
    'vote-manipulation',
    'version-skew',
  ],
  fires: [
    {
      name: 'a subscriber that is cut off for its output buffer, told once',
      pattern: 'message-loss',
      culprits: ['cache1'],
      startS: 70,
      logs: { 'cache1.log': overrun('P') },
    },
    {
      name: 'a node that does not understand the messages of another release',
      pattern: 'version-skew',
      culprits: ['es1'],
      startS: 60,
      logs: { 'es1.log': oldNode(60, 90) },
    },
    {
      name: 'a container that its supervisor starts again and again',
      pattern: 'crash-loop',
      culprits: ['kubelet'],
      startS: 60,
      logs: { 'kubelet.log': backOffs(every(12, 60, 100, BACK_OFF)) },
    },
    {
      name: 'a writer that waits ten seconds for the lock of another',
      pattern: 'latency-spike',
      culprits: ['postgres'],
      startS: 60,
      logs: { 'postgres.log': lockedFor(10_000) },
    },
    {
      name: 'a validator that votes twice',
      pattern: 'vote-manipulation',
      startS: 60,
      logs: {
        'val1.log': log4j(every(2, 0, 100, 'INFO [consensus] committed block #')),
        'val2.log': log4j(
          every(2, 0, 100, 'INFO [consensus] committed block #'),
          '60 ERROR [consensus] conflicting votes from val3 at height 812 round 0',
        ),
      },
    },
    {
      name: 'reads of old versions',
      pattern: 'stale-read',
      culprits: ['cache2'],
      startS: 50,
      logs: {
        'cache1.log': app('cache1'),
        'cache2.log': app(
          'cache2',
          every(2, 50, 70, 'warn "stale read" "key":"order-#","version":3,"expected":5'),
        ),
      },
    },
  ],
  quiet: [
    { name: 'a replica that is cut off for its output buffer', logs: { 'cache1.log': overrun('S capa=r') } },
    { name: 'a node that gets one message of another release', logs: { 'es1.log': oldNode(60, 62) } },
    {
      name: 'a container that was started twice',
      logs: { 'kubelet.log': backOffs(every(12, 60, 73, BACK_OFF)) },
    },
    { name: 'a writer that waits a second for a lock', logs: { 'postgres.log': lockedFor(1_000) } },
    {
      name: 'one stale read',
      healthy: true,
      logs: {
        'cache1.log': app('cache1'),
        'cache2.log': app('cache2', '50 warn "stale read" "key":"order-1","version":3,"expected":5'),
      },
    },
    {
      name: 'members that vote as they should',
      healthy: true,
      logs: {
        'val1.log': syslog('host1')(every(2, 0, 100, 'val1[1]: vote for block # cast')),
        'val2.log': syslog('host2')(every(2, 0, 100, 'val2[1]: vote for block # cast')),
      },
    },
  ],
};

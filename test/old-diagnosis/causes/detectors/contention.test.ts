import { contention } from '../../../../src/old-diagnosis/causes/detectors/contention.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app, checkpoints, postgresStart } from '../../../synthetic/routine-logs.ts';
import { every, postgres } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const database = (...lines: string[]): string => postgres(812)(postgresStart, checkpoints, ...lines);
const stock = (...lines: string[]): Logs => ({
  'stock.log': app('stock', ...lines),
  'cart.log': app('cart'),
});
const reserved = (order: string, before: number): string =>
  `info "stock reserved" "sku":"sku-3","orderId":"${order}","qtyBefore":${before},"qtyAfter":${before - 1}`;
const waits = (waiter: string, lock: string, holder: string): string =>
  every(2, 50, 80, `warn "waiting for lock" "txn":"${waiter}","resource":"${lock}","heldBy":"${holder}"`);

/** Two agents that each want a lock which the other holds. */
function agents(line: (lock: string, holder: string) => string, locks = ['account/1', 'account/2']): Logs {
  return {
    'agent1.log': app('agent1', every(1, 50, 80, line(locks[0] ?? '', 'agent2'))),
    'agent2.log': app('agent2', every(1, 50.2, 80, line(locks[1] ?? '', 'agent1'))),
  };
}
const stillWaiting = (lock: string, holder: string): string =>
  `warn "waiting for lock: ${lock} is held by ${holder}"`;

describeDetector(contention, {
  fires: [
    {
      name: 'a database detects deadlocks',
      pattern: 'distributed-deadlock',
      culprits: ['postgres'],
      startS: 60,
      logs: {
        'postgres.log': database('60 ERROR:  deadlock detected', '72 ERROR:  deadlock detected'),
        'api.log': app('api'),
      },
    },
    {
      name: 'the client that gets the deadlock errors ran the transactions',
      pattern: 'distributed-deadlock',
      culprits: ['api'],
      startS: 60,
      logs: {
        'postgres.log': database(every(6, 60, 80, 'ERROR:  deadlock detected')),
        'api.log': app('api', every(6, 60.1, 80, 'error "order failed" "err":"deadlock detected"')),
      },
    },
    {
      name: 'three transactions on one node wait in a cycle',
      pattern: 'distributed-deadlock',
      culprits: ['stock'],
      startS: 50,
      logs: stock(waits('t-1', 'a', 't-2'), waits('t-2', 'b', 't-3'), waits('t-3', 'c', 't-1')),
    },
    {
      name: 'two nodes wait for each other',
      pattern: 'distributed-deadlock',
      culprits: ['agent1', 'agent2'],
      startS: 50,
      logs: agents(stillWaiting),
    },
    {
      name: 'two nodes keep releasing their locks for each other',
      pattern: 'livelock',
      culprits: ['agent1', 'agent2'],
      startS: 50,
      logs: agents((lock, holder) => `warn "lock busy, retrying" "reason":"${lock} is held by ${holder}"`),
    },
    {
      name: 'transactions queue behind one holder',
      pattern: 'latency-spike',
      culprits: ['stock'],
      startS: 50,
      logs: stock(waits('t-2', 'a', 't-1'), waits('t-3', 'b', 't-2')),
    },
    {
      name: 'transactions fail to serialize',
      pattern: 'concurrent-update-conflict',
      startS: 50,
      logs: {
        'postgres.log': database(
          every(1, 50, 80, 'ERROR:  could not serialize access due to concurrent update'),
        ),
        'api.log': app('api'),
      },
    },
    {
      name: 'two updates start from the same value',
      pattern: 'lost-update',
      culprits: ['stock'],
      startS: 50,
      logs: stock(
        every(1, 2, 50, (n) => reserved(`o-${n}`, 500 - n)),
        every(0.5, 50, 70, (n) => reserved(`p-${n}`, 451 - Math.ceil(n / 2))),
      ),
    },
    {
      name: 'a barrier times out',
      pattern: 'milestone-skew',
      startS: 60,
      logs: stock('60 error "Watchdog caught collective operation timeout" "step":7'),
    },
  ],
  quiet: [
    {
      name: 'a setting mentions deadlocks',
      healthy: true,
      logs: {
        'postgres.log': database('0.3 LOG:  parameter "deadlock_timeout" changed to "1s"'),
        'api.log': app('api'),
      },
    },
    {
      name: 'two nodes take turns holding one lock',
      patterns: ['distributed-deadlock', 'livelock'],
      logs: agents(stillWaiting, ['account/1', 'account/1']),
    },
    {
      name: 'waits form a chain',
      patterns: ['distributed-deadlock'],
      logs: stock(waits('t-2', 'a', 't-1'), waits('t-3', 'b', 't-2'), waits('t-4', 'c', 't-3')),
    },
    { name: 'one short wait', healthy: true, logs: stock('50 info "waiting for lock" "heldBy":"t-1"') },
    {
      name: 'one transaction fails to serialize',
      logs: {
        'postgres.log': database('50 ERROR:  could not serialize access due to concurrent update'),
        'api.log': app('api'),
      },
    },
    {
      name: 'each update starts from the result of the last',
      healthy: true,
      logs: stock(every(0.5, 2, 90, (n) => reserved(`o-${n}`, 500 - n))),
    },
    {
      name: 'values in memory start over with the process',
      logs: stock(
        every(4, 2, 50, (n) => reserved(`o-${n}`, 500 - n)),
        '50 info "SIGTERM received, draining"\n50.2 info "stopped"\n54 info "service starting"',
        every(4, 56, 100, (n) => reserved(`p-${n}`, 500 - n)),
      ),
    },
  ],
});

import type { RuleCases } from '../describe-rule.ts';
import { app, checkpoints, etcdMember, postgresStart } from '../everyday-logs.ts';
import { every, mysql, postgres, service } from '../write-log.ts';

// The cases are written for this test, in the wording of the systems they name.

/** A loom that weaves a piece in each half second, and fails at some meanwhile. */
const loom = (failure: (n: number) => string, fromS = 50, toS = 80): string =>
  service('loom')(
    '0 info "service starting"',
    every(0.5, 1, 120, 'info "piece woven" "task":"w-#"'),
    every(0.25, fromS, toS, (n) => `error "task x-${n} raised: ${failure(n)}"`),
  );

/** Each takes one of two things, of which there are 500 at first. */
const takes = (n: number): string =>
  `info "stock reserved" "sku":"sku-${n % 2}","orderId":"o-${n}","qtyBefore":${500 - (n >> 1)},"qtyAfter":${499 - (n >> 1)}`;

/** A watcher that asks a primary and two replicas each 3 s, from second 50 on; what the replicas lag behind is given. */
const watched = (db2: (n: number) => number, db3: (n: number) => number): Record<string, string> => ({
  'db1.log': app('db1'),
  'db2.log': app('db2'),
  'db3.log': app('db3'),
  'watch.log': app(
    'watch',
    every(3, 50, 90, 'info "node status" "peer":"db1","role":"primary"'),
    every(3, 50.2, 90, (n) => `warn "replica lagging" "peer":"db2","replayLagSec":${db2(n)}`),
    every(3, 50.4, 90, (n) => `warn "replica lagging" "peer":"db3","replayLagSec":${db3(n)}`),
  ),
});

export const conflicts: RuleCases = {
  patterns: [
    'distributed-deadlock',
    'state-divergence',
    'replication-lag',
    'livelock',
    'lost-update',
    'slow-disk',
    'poison-message',
  ],
  fires: [
    {
      name: 'pieces of work that fail with the same error each time, under a new id',
      pattern: 'livelock',
      culprits: ['loom'],
      startS: 50,
      logs: { 'loom.log': loom((n) => `PatternError: no thread for pattern ${700 + (n % 4)}`) },
    },
    {
      name: 'a job that nobody can read, tried again every second',
      pattern: 'poison-message',
      culprits: ['mill'],
      startS: 50,
      logs: {
        'mill.log': app(
          'mill',
          every(1, 50, 70, 'error "job 7712 failed: SyntaxError: Unexpected token < in JSON"'),
        ),
      },
    },
    {
      name: 'transactions that PostgreSQL finds waiting for each other',
      pattern: 'distributed-deadlock',
      culprits: ['postgres'],
      startS: 60,
      logs: {
        'postgres.log': postgres(812)(
          postgresStart,
          checkpoints,
          '60 ERROR:  deadlock detected',
          '60.001 DETAIL:  Process 812 waits for ShareLock on transaction 741; blocked by process 813.',
          '72 ERROR:  deadlock detected',
        ),
        'api.log': app('api', '60.1 error "order failed" "err":"deadlock detected","peer":"postgres"'),
      },
    },
    {
      name: 'an etcd etcdMember that finds its data to differ',
      pattern: 'state-divergence',
      culprits: ['etcd3'],
      startS: 70,
      logs: {
        'etcd1.log': etcdMember(1),
        'etcd2.log': etcdMember(2),
        'etcd3.log': etcdMember(
          3,
          '70 error "found data inconsistency with peers" "error":"etcdserver: corrupt cluster"',
          '70.2 error "checkInitialHashKV failed: found data inconsistency" "error":"etcdserver: corrupt cluster"',
        ),
      },
    },
    {
      name: 'a replica that stops over a row which it should not have',
      pattern: 'state-divergence',
      culprits: ['sql3'],
      startS: 60,
      logs: {
        'shop.log': app('shop'),
        'sql3.log': mysql(
          '0 [Note] mariadbd: ready for connections.',
          "60 [ERROR] Slave SQL: Error 'Duplicate entry '52' for key 'PRIMARY'' on query. Default database: 'shop'.",
          '60 [ERROR] Error running query, slave SQL thread aborted. Fix the problem, and restart the slave SQL thread.',
        ),
      },
    },
    {
      name: 'a replica that falls behind',
      pattern: 'replication-lag',
      startS: 50,
      logs: {
        'db1.log': app('db1'),
        'db2.log': app(
          'db2',
          every(3, 50, 90, (n) => `warn "replica lagging" "role":"replica","replayLagSec":${3 + n}`),
        ),
      },
    },
    {
      name: 'a primary whose replicas are equally far behind at all times',
      pattern: 'slow-disk',
      culprits: ['db1'],
      startS: 50,
      logs: watched(
        (n) => 3 + n,
        (n) => 3.1 + n,
      ),
    },
    {
      name: 'two replicas that fall behind, one farther than the other',
      pattern: 'replication-lag',
      startS: 50,
      logs: watched(
        (n) => 3 + n,
        (n) => 9 + 4 * n,
      ),
    },
    {
      name: 'a member that is locked against writes, and a reader who sees old data',
      pattern: 'replication-lag',
      culprits: ['db2'],
      startS: 50,
      logs: {
        'db1.log': app('db1'),
        'db2.log': app('db2', '50 warn "instance is locked, blocking all writes"'),
        'office.log': app('office', every(5, 60, 80, 'warn "the last move seen is 16 s old"')),
      },
    },
    {
      name: 'a standby whose primary has removed the log that it needs',
      pattern: 'replication-lag',
      culprits: ['db2'],
      startS: 60,
      logs: {
        'db1.log': postgres(812)(postgresStart, checkpoints),
        'db2.log': postgres(911)(
          postgresStart,
          every(5, 60, 90, 'LOG:  started streaming WAL from primary at 0/7000000 on timeline 1'),
          every(
            5,
            60.1,
            90,
            'FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000007 has already been removed',
          ),
        ),
      },
    },
    {
      name: 'workers whose attempts grow while nothing is completed',
      pattern: 'livelock',
      startS: 40,
      logs: {
        'worker1.log': app(
          'worker1',
          every(0.5, 40, 80, (n) => `warn "lock is held, trying again" "attempts":${n},"completed":12`),
        ),
        'worker2.log': app(
          'worker2',
          every(0.5, 40, 80, (n) => `warn "lock is held, trying again" "attempts":${n},"completed":9`),
        ),
      },
    },
    {
      name: 'updates that start from the same value',
      pattern: 'lost-update',
      culprits: ['stock'],
      startS: 50,
      logs: {
        'stock.log': app(
          'stock',
          every(
            1,
            2,
            50,
            (n) =>
              `info "stock reserved" "sku":"sku-3","orderId":"o-${n}","qtyBefore":${500 - n},"qtyAfter":${499 - n}`,
          ),
          every(
            0.5,
            50,
            70,
            (n) =>
              `info "stock reserved" "sku":"sku-3","orderId":"p-${n}","qtyBefore":${451 - Math.ceil(n / 2)},"qtyAfter":${450 - Math.ceil(n / 2)}`,
          ),
        ),
        'cart.log': app('cart'),
      },
    },
  ],
  quiet: [
    {
      name: 'a program that cannot open any more files, each time at a few of them',
      logs: { 'loom.log': loom((n) => `OpenError: too many open files: /srv/patterns/${700 + (n % 4)}`) },
    },
    {
      name: 'values in memory that begin anew with the process',
      logs: {
        'stock.log': app(
          'stock',
          '0 info "service starting" "version":"1.4"',
          every(4, 2, 50, (n) => takes(n)),
          '50 info "SIGTERM received, draining"\n50.2 info "stopped"\n54 info "service starting" "version":"1.4"',
          every(4, 56, 100, (n) => takes(n)),
        ),
        'cart.log': app('cart'),
      },
    },
    {
      name: 'work that fails once each',
      logs: { 'loom.log': loom((n) => `PatternError: no thread for pattern ${700 + n}`) },
    },
    {
      name: 'peers that cannot be reached again and again',
      logs: {
        'loom.log': loom((n) => `ConnectionRefusedError: yarn${10 + (n % 3)}:7000 refused the connection`),
      },
    },
    {
      name: 'one name that was not found',
      healthy: true,
      logs: {
        'checkout.log': app(
          'checkout',
          '50 error "call failed" "err":"getaddrinfo ENOTFOUND payments.svc.cluster.local"',
        ),
        'cart.log': app('cart'),
      },
    },
    {
      name: 'a setting that speaks of deadlocks',
      healthy: true,
      logs: {
        'postgres.log': postgres(812)(
          postgresStart,
          checkpoints,
          '0.3 LOG:  parameter "deadlock_timeout" changed to "1s"',
        ),
        'api.log': app('api'),
      },
    },
    {
      name: 'replicas that are level, as a watcher sees them',
      healthy: true,
      logs: watched(
        () => 0,
        () => 0,
      ),
    },
    {
      name: 'replicas that report that they keep up',
      healthy: true,
      logs: {
        'db1.log': app('db1'),
        'db2.log': app(
          'db2',
          every(3, 5, 110, (n) => `info "replication status" "role":"replica","replayLagSec":0.${n % 3}`),
        ),
      },
    },
    {
      name: 'a row that is locked, and a backup that has ended',
      logs: {
        'db1.log': app('db1', '40 info "row is locked for update" "key":"k-7"'),
        'db2.log': app('db2', '50 info "backup done, nothing is locked"'),
      },
    },
    {
      name: 'jobs that cannot be read all the time, each refused once',
      logs: {
        'mill.log': app(
          'mill',
          every(
            3,
            2,
            100,
            (n) => `error "job ${7700 + 3 * n} failed: SyntaxError: Unexpected token < in JSON"`,
          ),
        ),
      },
    },
    {
      name: 'retries that succeed',
      healthy: true,
      logs: {
        'worker1.log': app(
          'worker1',
          every(0.5, 40, 80, (n) => `info "lock taken" "attempts":${n},"completed":${n}`),
        ),
        'worker2.log': app(
          'worker2',
          every(0.5, 40, 80, (n) => `info "lock taken" "attempts":${n},"completed":${n}`),
        ),
      },
    },
    {
      name: 'updates that follow each other, of many keys',
      healthy: true,
      logs: {
        'stock.log': app(
          'stock',
          every(
            0.5,
            2,
            90,
            (n) =>
              `info "stock reserved" "sku":"sku-${n % 4}","orderId":"o-${n}","qtyBefore":${500 - Math.floor(n / 4)},"qtyAfter":${499 - Math.floor(n / 4)}`,
          ),
        ),
        'cart.log': app('cart'),
      },
    },
    {
      name: 'Galera members that say that their state is the same',
      healthy: true,
      logs: {
        'galera1.log': mysql(
          '0 [Note] mysqld (mysqld 10.5.23-MariaDB) starting as process 1 ...',
          every(5, 1, 90, '[Note] WSREP: Consistency check # passed'),
          '40 [Note] WSREP: Member 0.0 (galera1) synced with group.',
        ),
        'galera2.log': mysql(
          '0 [Note] mysqld (mysqld 10.5.23-MariaDB) starting as process 1 ...',
          every(5, 1, 90, '[Note] WSREP: Consistency check # passed'),
        ),
      },
    },
  ],
};

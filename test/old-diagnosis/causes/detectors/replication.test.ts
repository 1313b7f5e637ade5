import { replication } from '../../../../src/old-diagnosis/causes/detectors/replication.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app, checkpoints, postgresStart } from '../../../synthetic/routine-logs.ts';
import { every, postgres, redis } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const databases = (...ofStandby: string[]): Logs => ({
  'db1.log': postgres(10)(postgresStart, checkpoints),
  'db2.log': postgres(20)(postgresStart, checkpoints, ...ofStandby),
});
const PURGED =
  'FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 00000001000000000000002A has already been removed';

const cache = (pid: number, block: string): string =>
  redis(pid)(
    '0 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n0.1 M * Ready to accept connections',
    every(2, 1, 120, 'M * 100 changes in 1 seconds. Saving...'),
    block,
  );
const caches = (ofSource: string, ofReplica: string): Logs => ({
  'cache1.log': cache(11, ofSource),
  'cache2.log': cache(12, ofReplica),
});
const fullSyncs = every(6, 50, 110, 'S * Full resync from master: 0ea04d42625abb0e:1201057');

const store = (block: string): Logs => ({ 'store1.log': app('store1'), 'store2.log': app('store2', block) });
const LAGGING = 'warn "replica lagging" "replayLagSec":5.75';

/** 150 orders that each reach version 3, and are looked up a few seconds later with some version. */
function orders(versionRead: (order: number) => number): Logs {
  const lines = Array.from({ length: 150 }, (_, n) => [
    ...[1, 2, 3].map(
      (version) => `${1 + n / 2 + version} info "order altered" "orderId":"t-${n}","version":${version}`,
    ),
    `${7 + n / 2} info "order looked up" "orderId":"t-${n}","version":${versionRead(n)}`,
  ]);
  return { 'desk.log': app('desk', ...lines.flat()) };
}

describeDetector(replication, {
  fires: [
    {
      name: 'a replica keeps reporting lag',
      logs: store(every(2, 60, 100, LAGGING)),
      pattern: 'replication-lag',
      culprits: ['store2'],
      startS: 60,
    },
    {
      name: 'the source has purged what a replica needs',
      logs: databases(every(5, 60, 120, PURGED)),
      pattern: 'replication-lag',
      culprits: ['db2'],
      startS: 60,
    },
    {
      name: 'replay is paused',
      logs: databases('60 LOG:  recovery has paused'),
      pattern: 'replication-lag',
      culprits: ['db2'],
      startS: 60,
    },
    {
      name: 'a replica begins one full sync after another',
      logs: caches(every(6, 53, 110, 'M # Connection with replica cache2:6379 lost.'), fullSyncs),
      pattern: 'snapshot-loop',
      culprits: ['cache2'],
      startS: 50,
    },
    {
      name: 'a replica stops at a row that differs',
      logs: store(
        `60 error "Slave SQL: Error 'Duplicate entry '52' for key 'PRIMARY'' on query"\n60.1 error "Error running query, slave SQL thread aborted"`,
      ),
      pattern: 'state-divergence',
      culprits: ['store2'],
      startS: 60,
    },
    {
      name: 'a member truncates its log',
      logs: store('60 warn "Truncating log to get in sync with the leader 0x100000012"'),
      pattern: 'lost-update',
      culprits: ['store2'],
      startS: 60,
      first: false,
    },
    {
      name: 'a cache reports stale reads',
      logs: store(every(2, 60, 100, 'warn "stale read for key order-#, version 3 < 5"')),
      pattern: 'stale-read',
      culprits: ['store2'],
      startS: 60,
    },
    {
      name: 'lookups return older versions than were written',
      logs: orders((n) => (n >= 60 && n < 100 ? 1 : 3)),
      pattern: 'stale-read',
      culprits: ['desk'],
      startS: 37,
    },
  ],
  quiet: [
    { name: 'a replica lags for a moment', logs: store(every(1, 60, 62, LAGGING)), healthy: true },
    { name: 'a replica catches up as it starts', logs: store(every(1, 1, 10, LAGGING)), healthy: true },
    {
      name: 'a replica finds the purged changes elsewhere at its next attempt',
      logs: databases(
        `60 ${PURGED}`,
        '65 LOG:  started streaming WAL from primary at 0/4000000 on timeline 1',
      ),
    },
    {
      name: 'full syncs are routine, and nothing breaks between them',
      logs: caches('', fullSyncs),
      healthy: true,
    },
    { name: 'lookups return the latest version', logs: orders(() => 3), healthy: true },
  ],
});

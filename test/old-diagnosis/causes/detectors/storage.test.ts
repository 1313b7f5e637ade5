import { storage } from '../../../../src/old-diagnosis/causes/detectors/storage.ts';
import { app, checkpoints, etcdMember, postgresStart } from '../../../synthetic/routine-logs.ts';
import { etcd, every, postgres } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const database = (...blocks: string[]): string => postgres(812)(postgresStart, checkpoints, ...blocks);
const NO_SPACE = 'could not extend file "base/16384/16397": No space left on device';
const SLOW_SYNC = 'warn "slow fdatasync" "took":"2.4s","expected-duration":"1s"';
const REFUSED =
  'warn "prober detected unhealthy status" "remote-peer-name":"etcd2","error":"dial tcp etcd2:2380: connect: connection refused"';

/** Three members, of which the second exits at second 60 with an error and restarts at second 90. */
const exitWith = (error: string) => ({
  'etcd1.log': etcdMember(1, every(3, 61, 90, REFUSED)),
  'etcd2.log': etcd(
    '0 info "starting an etcd server" "name":"etcd2"\n0.5 info "ready to serve client requests"',
    every(1, 1, 60, 'info "applied request" "index":#'),
    `60 fatal "failed to save Raft hard state and entries" "error":"write /data/wal/0.wal: ${error}"`,
    '90 info "starting an etcd server" "name":"etcd2"\n90.5 info "ready to serve client requests"',
    every(1, 91, 120, 'info "applied request" "index":#'),
  ),
  'etcd3.log': etcdMember(3),
});

describeDetector(storage, {
  fires: [
    {
      name: 'a full disk, not the crash that it causes',
      pattern: 'disk-full',
      culprits: ['etcd2'],
      startS: 60,
      logs: exitWith('no space left on device'),
    },
    {
      name: 'the server, not the client that quotes its error',
      pattern: 'disk-full',
      culprits: ['postgres'],
      startS: 50,
      logs: {
        'postgres.log': database(every(4, 50, 90, `ERROR:  ${NO_SPACE}`)),
        'api.log': app('api', every(1, 50.1, 90, 'error "insert failed: No space left on device"')),
      },
    },
    {
      name: 'a node whose full disk a peer reports before it does',
      pattern: 'disk-full',
      culprits: ['store3'],
      startS: 40,
      logs: {
        'store1.log': app(
          'store1',
          '40 warn "disk watermark exceeded, no space left on device" "peer":"store3"',
        ),
        'store2.log': app('store2'),
        'store3.log': app('store3', '65 error "health check failed: no space left on device"'),
      },
    },
    {
      name: 'one line without a timestamp',
      pattern: 'disk-full',
      startS: undefined,
      logs: { 'job.log': 'OSError: [Errno 28] No space left on device\n' },
    },
    {
      name: 'an archive command that keeps failing',
      pattern: 'disk-full',
      culprits: ['postgres'],
      startS: 40,
      logs: { 'postgres.log': database(every(2, 40, 110, 'LOG:  archive command failed with exit code 1')) },
    },
    {
      name: 'a file system that turns read-only and ends the process',
      pattern: 'disk-failure',
      culprits: ['etcd2'],
      startS: 60,
      logs: exitWith('read-only file system'),
    },
    {
      name: 'repeated I/O errors of a running process',
      pattern: 'disk-failure',
      culprits: ['store'],
      startS: 50,
      logs: {
        'store.log': app('store', every(2, 50, 80, 'error "write /data/000#.sst: input/output error"')),
      },
    },
    {
      name: 'syncs that stay slow on one member',
      pattern: 'slow-disk',
      culprits: ['etcd3'],
      startS: 50,
      logs: {
        'etcd1.log': etcdMember(1),
        'etcd2.log': etcdMember(2),
        'etcd3.log': etcdMember(3, every(4, 50, 80, SLOW_SYNC)),
      },
    },
    {
      name: 'a damaged page',
      pattern: 'data-corruption',
      culprits: ['postgres'],
      startS: 70,
      logs: { 'postgres.log': database('70 ERROR:  invalid page in block 12 of relation base/16384/16397') },
    },
  ],
  quiet: [
    {
      name: 'writes that fail without a reason',
      logs: { 'store.log': app('store', every(5, 50, 90, 'error "failed to write to disk"')) },
    },
    {
      name: 'user text about storage',
      healthy: true,
      logs: { 'api.log': app('api', '50 info "user wrote" "text":"my phone has no more storage left"') },
    },
    {
      name: 'one slow sync',
      healthy: true,
      logs: { 'etcd1.log': etcdMember(1, `70 ${SLOW_SYNC}`), 'etcd2.log': etcdMember(2) },
    },
    {
      name: 'slow syncs during startup',
      healthy: true,
      logs: { 'etcd1.log': etcdMember(1, every(1, 1, 5, SLOW_SYNC)), 'etcd2.log': etcdMember(2) },
    },
    {
      name: 'slow syncs that are reported only on resuming from a pause',
      logs: {
        'etcd1.log': etcdMember(1),
        'etcd2.log': etcd(
          '0 info "starting an etcd server" "name":"etcd2"\n0.5 info "ready to serve client requests"',
          every(1, 1, 50, 'info "applied request" "index":#'),
          every(0.2, 75, 75.6, 'warn "slow fdatasync" "took":"25.1s","expected-duration":"1s"'),
          every(1, 76, 120, 'info "applied request" "index":#'),
        ),
      },
    },
    {
      name: 'an archive command that fails twice',
      healthy: true,
      logs: { 'postgres.log': database(every(1, 40, 42, 'LOG:  archive command failed with exit code 1')) },
    },
    {
      name: 'a read-only path that a starting process does not need',
      healthy: true,
      logs: { 'api.log': app('api', '0.2 warn "open /etc/api/cache.json: read-only file system"') },
    },
    {
      name: 'I/O errors that a full disk explains',
      patterns: ['disk-failure'],
      logs: {
        'store.log': app(
          'store',
          '50 error "write /data/0001.sst: no space left on device"',
          every(2, 51, 80, 'error "write /data/000#.sst: input/output error"'),
        ),
      },
    },
    {
      name: 'damage that a node repairs by itself',
      healthy: true,
      logs: { 'store.log': app('store', '50 info "checksum mismatch in block 12, restored from a replica"') },
    },
  ],
});

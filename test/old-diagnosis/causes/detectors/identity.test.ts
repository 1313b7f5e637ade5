import { identity } from '../../../../src/old-diagnosis/causes/detectors/identity.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app, checkpoints, etcdMember, postgresStart } from '../../../synthetic/routine-logs.ts';
import { every, postgres } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const OTHER_CLUSTER = every(1, 61, 120, 'warn "request cluster ID mismatch"');
const SAME_ID = 'warn "ignored streaming request; ID mismatch"';
const REPLACED = 'warn "Client sensor-9 already connected, closing old connection."';
const RESTART = `
  59.2 info "received signal; shutting down" "signal":"terminated"
  60.2 info "starting an etcd server" "name":"etcd3"`;

/** Three members, of which the third restarts at second 60. */
const cluster = (ofOthers: string, ofThird: string): Logs => ({
  'etcd1.log': etcdMember(1, ofOthers),
  'etcd2.log': etcdMember(2, ofOthers),
  'etcd3.log': etcdMember(3, RESTART, ofThird),
});

describeDetector(identity, {
  fires: [
    {
      name: 'all members report a mismatch after one restarted',
      logs: cluster(OTHER_CLUSTER, OTHER_CLUSTER),
      pattern: 'cluster-id-mismatch',
      culprits: ['etcd3'],
      startS: 61,
    },
    {
      name: 'a standby was initialized on its own',
      logs: {
        'db1.log': postgres(10)(postgresStart, checkpoints),
        'db2.log': postgres(20)(
          postgresStart,
          checkpoints,
          every(5, 60, 120, 'FATAL:  database system identifier differs between the primary and standby'),
        ),
      },
      pattern: 'cluster-id-mismatch',
      culprits: ['db2'],
      startS: 60,
    },
    {
      name: 'a member comes back as the clone of another',
      logs: cluster('', every(1, 61, 120, SAME_ID)),
      pattern: 'duplicate-node-id',
      culprits: ['etcd3'],
      startS: 61,
    },
    {
      name: 'two clients with one ID evict each other',
      logs: { 'broker.log': app('broker', every(2, 60, 120, REPLACED)) },
      pattern: 'duplicate-node-id',
      startS: 60,
    },
  ],
  quiet: [
    {
      name: 'a replaced member meets its previous incarnation for a moment',
      logs: cluster(every(1, 61, 63, SAME_ID), ''),
    },
    {
      name: 'a member logs its cluster ID as it starts',
      logs: cluster('', '60.4 info "restarting local member" "cluster-id":"f6c66559d3acbb48"'),
      healthy: true,
    },
    {
      name: 'a client reconnects once',
      logs: { 'broker.log': app('broker', `60 ${REPLACED}`) },
      healthy: true,
    },
  ],
});

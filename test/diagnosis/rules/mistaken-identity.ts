import type { RuleCases } from '../describe-rule.ts';
import { checkpoints, etcdMember, postgresStart } from '../everyday-logs.ts';
import { every, postgres } from '../write-log.ts';

// The cases are written for this test, in the wording of etcd and PostgreSQL.

const MISMATCH = every(1, 61, 120, 'warn "request cluster ID mismatch"');
const RESTART = `
  59.2 info "received signal; shutting down" "signal":"terminated"
  60.2 info "starting an etcd server" "name":"etcd3"`;
const DIFFERS = 'FATAL:  database system identifier differs between the primary and standby';

const SAME_ID = 'warn "ignored streaming request; ID mismatch"';

export const mistakenIdentity: RuleCases = {
  patterns: ['cluster-id-mismatch', 'duplicate-node-id'],
  fires: [
    {
      name: 'the member that was started anew, where all say the same of each other',
      pattern: 'cluster-id-mismatch',
      culprits: ['etcd3'],
      startS: 61,
      logs: {
        'etcd1.log': etcdMember(1, MISMATCH),
        'etcd2.log': etcdMember(2, MISMATCH),
        'etcd3.log': etcdMember(3, RESTART, MISMATCH),
      },
    },
    {
      name: 'a standby that was made by initdb',
      pattern: 'cluster-id-mismatch',
      culprits: ['db2'],
      startS: 60,
      logs: {
        'db1.log': postgres(10)(postgresStart, checkpoints),
        'db2.log': postgres(20)(postgresStart, checkpoints, every(5, 60, 120, DIFFERS)),
      },
    },
    {
      name: 'the member that came back as the clone of another',
      pattern: 'duplicate-node-id',
      culprits: ['etcd3'],
      startS: 61,
      logs: {
        'etcd1.log': etcdMember(1),
        'etcd2.log': etcdMember(2),
        'etcd3.log': etcdMember(3, RESTART, every(1, 61, 120, SAME_ID)),
      },
    },
  ],
  quiet: [
    {
      name: 'a member that is replaced, and whose former self is met for a moment',
      logs: {
        'etcd1.log': etcdMember(1, every(1, 61, 63, SAME_ID)),
        'etcd2.log': etcdMember(2),
        'etcd3.log': etcdMember(3, RESTART),
      },
    },
    {
      name: 'a member that tells its cluster id as it starts',
      healthy: true,
      logs: {
        'etcd3.log': etcdMember(
          3,
          RESTART,
          '60.4 info "restarting local member" "cluster-id":"f6c66559d3acbb48"',
        ),
      },
    },
    {
      name: 'a refused password',
      logs: {
        'db1.log': postgres(10)(
          postgresStart,
          checkpoints,
          every(5, 60, 120, 'FATAL:  password authentication failed for user "replicator"'),
        ),
      },
    },
  ],
};

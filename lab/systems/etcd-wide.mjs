// etcd: seven members in three racks.
import { restartEach } from '../faults.mjs';
import { groupFaults, numbered, replaceMember } from '../group-faults.mjs';
import { etcdOn, join, leader, leave } from './etcd.mjs';

const HOSTS = numbered('kv', 7);
const RACKS = [
  [2, 5, 7],
  [3, 6],
  [4, 1],
];

export const system = {
  ...etcdOn(HOSTS),
  name: 'etcd-wide',
  scenarios: {
    'healthy-partial-restart': restartEach(['kv6', 'kv2', 'kv4']),
    'healthy-member-replaced': replaceMember('kv3', 'kv8', { join, leave }),
    ...groupFaults(HOSTS, { racks: RACKS, leader }),
  },
};

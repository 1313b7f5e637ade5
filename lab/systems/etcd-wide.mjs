// etcd: seven members in three racks.
import { restartEach } from '../faults.mjs';
import { groupFaults, numbered, replaceMember } from '../group-faults.mjs';
import { etcdctl, etcdOn, leader } from './etcd.mjs';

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

async function join(lab, host) {
  const add = ['member', 'add', host.name, `--peer-urls=http://${host.ip}:2380`];
  await lab.until(`${host.name} is added`, () => etcdctl(lab, add));
  lab.members = [...lab.members, host.name];
  host.settings = { 'initial-cluster-state': 'existing' };
  await lab.startHost(host);
}

/** A member that is removed ends by itself. */
async function leave(lab, host) {
  lab.members = lab.members.filter((name) => name !== host.name);
  const rows = etcdctl(lab, ['member', 'list']).split('\n');
  const [id] = rows.find((row) => row.includes(host.name)).split(',');
  await lab.until(`${host.name} is removed`, () => etcdctl(lab, ['member', 'remove', id]));
}

// Redis Cluster: six masters with a replica each, in three racks of two masters and two replicas.
import { restartEach, stopGently } from '../faults.mjs';
import { groupFaults, numbered, replaceMember } from '../group-faults.mjs';
import { run } from '../network.mjs';
import { redisClusterOn } from './redis-cluster.mjs';

const HOSTS = numbered('cache', 12);
const RACKS = [
  [7, 10, 1, 4],
  [9, 12, 3, 6],
  [5, 2, 8, 11],
];
const OLD_REPLICA = 'cache10';

export const system = {
  ...redisClusterOn(HOSTS),
  name: 'redis-cluster-wide',
  scenarios: {
    'healthy-partial-restart': restartEach(['cache11', 'cache08', 'cache09']),
    'healthy-member-replaced': replaceMember(OLD_REPLICA, 'cache13', { join, leave }),
    ...groupFaults(HOSTS, { racks: RACKS }),
  },
};

const address = (host) => `${host.ip}:6379`;
const cli = (lab, ...words) => run(lab.host('client'), ['redis-cli', ...words]);

/** A server's own row of the table of nodes: id, address, flags, id of its master, and more. */
function rowOf(lab, host) {
  const rows = cli(lab, '-h', host.ip, 'cluster', 'nodes').split('\n');
  return rows.find((row) => row.includes('myself')).split(' ');
}

/** The new server follows the master of the replica that will go. */
async function join(lab, host) {
  await lab.startHost(host);
  await lab.sleep(1.5);
  const role = ['--cluster-slave', '--cluster-master-id', rowOf(lab, lab.host(OLD_REPLICA))[3]];
  cli(lab, '--cluster', 'add-node', address(host), address(lab.host(HOSTS[0])), ...role);
}

async function leave(lab, host) {
  cli(lab, '--cluster', 'del-node', address(lab.host(HOSTS[0])), rowOf(lab, host)[0]);
  await stopGently(host);
}

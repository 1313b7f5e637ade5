// ZooKeeper: five servers in three racks.
import { restartEach } from '../faults.mjs';
import { groupFaults, numbered } from '../group-faults.mjs';
import { leader, zookeeperOn } from './zookeeper.mjs';

const HOSTS = numbered('zk', 5);
const RACKS = [[3, 5], [1, 4], [2]];

export const system = {
  ...zookeeperOn(HOSTS),
  name: 'zookeeper-wide',
  scenarios: {
    'healthy-partial-restart': restartEach(['zk4', 'zk2'], { settleSeconds: 14 }),
    ...groupFaults(HOSTS, { racks: RACKS, leader }),
  },
};

// MariaDB Galera: five nodes in three racks, a shop that writes to one of them.
import { restartEach } from '../faults.mjs';
import { groupFaults, numbered } from '../group-faults.mjs';
import { galeraOn } from './galera.mjs';

const HOSTS = numbered('maria', 5);
const RACKS = [[2, 4], [3, 5], [1]];

export const system = {
  ...galeraOn(HOSTS),
  name: 'galera-wide',
  scenarios: {
    'healthy-partial-restart': restartEach(['maria5', 'maria2'], { settleSeconds: 12 }),
    ...groupFaults(HOSTS, { racks: RACKS, match: 'mariadbd', seconds: 28, after: 30 }),
  },
};

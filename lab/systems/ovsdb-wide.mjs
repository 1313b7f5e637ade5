// OVSDB: five servers of a Raft cluster in three racks, and a client that inserts rows.
import { groupFaults, numbered, only } from '../group-faults.mjs';
import { leader, ovsdbOn } from './ovsdb.mjs';

const HOSTS = numbered('db', 5);
const RACKS = [[1, 4], [2, 5], [3]];

export const system = {
  ...ovsdbOn(HOSTS),
  name: 'ovsdb-wide',
  scenarios: only(
    ['leader-rack-cut', 'split-in-three', 'bridge', 'majority-crash', 'rack-pause'],
    groupFaults(HOSTS, { racks: RACKS, leader, seconds: 28 }),
  ),
};

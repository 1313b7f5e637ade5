// Tarantool: a master and five replicas in three racks, each of which replicates from all others.
import { groupFaults, numbered, only } from '../group-faults.mjs';
import { tarantoolOn } from './tarantool.mjs';

const HOSTS = numbered('tar', 6);
const RACKS = [
  [2, 5],
  [3, 6],
  [4, 1],
];

export const system = {
  ...tarantoolOn(HOSTS),
  name: 'tarantool-wide',
  scenarios: only(
    ['rack-cut', 'split-in-three', 'bridge', 'rack-crash', 'rack-pause'],
    groupFaults(HOSTS, { racks: RACKS, quorum: false, seconds: 28 }),
  ),
};

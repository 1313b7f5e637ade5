// Serf: twenty-four agents in three racks.
import { restartEach } from '../faults.mjs';
import { groupFaults, numbered, replaceMember } from '../group-faults.mjs';
import { leave, serfOn } from './serf.mjs';

const HOSTS = numbered('web', 24);
const RACKS = [
  [7, 8, 9, 10, 11, 12, 13],
  [16, 17, 18, 19, 20, 21],
  [14, 15, 22, 23, 24, 1, 2, 3, 4, 5, 6],
];
const FAULTS = groupFaults(HOSTS, {
  racks: RACKS,
  quorum: false,
  match: 'serf agent',
  seconds: 35,
  after: 30,
});

export const system = {
  ...serfOn(HOSTS),
  name: 'serf-wide',
  scenarios: {
    'healthy-partial-restart': restartEach(['web19', 'web05', 'web12', 'web23'], {
      stop: leave,
      settleSeconds: 4,
    }),
    'healthy-member-replaced': replaceMember('web09', 'web25', {
      join: (lab, host) => lab.startHost(host),
      leave,
    }),
    ...FAULTS,
    // Each side declares members of the other dead; they hear of it over the bridge and come back.
    bridge: { ...FAULTS.bridge, also: ['network-partition', 'membership-flapping'] },
  },
};

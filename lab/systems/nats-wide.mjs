// NATS: seven servers in three racks, a JetStream stream on five of them, a shop that publishes orders.
import { restartEach } from '../faults.mjs';
import { groupFaults, numbered } from '../group-faults.mjs';
import { leader, natsOn } from './nats.mjs';

const HOSTS = numbered('bus', 7);
// The first two are small enough to leave the stream its majority, wherever it is kept.
const RACKS = [
  [3, 6],
  [2, 7],
  [5, 1, 4],
];

export const system = {
  ...natsOn(HOSTS, { num_replicas: 5 }),
  name: 'nats-wide',
  scenarios: {
    'healthy-partial-restart': restartEach(['bus5', 'bus2', 'bus7'], { settleSeconds: 10 }),
    ...groupFaults(HOSTS, { racks: RACKS, leader, seconds: 35, after: 22 }),
  },
};

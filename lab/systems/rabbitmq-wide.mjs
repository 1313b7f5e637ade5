// RabbitMQ: five nodes in three racks, a quorum queue on all of them, a publisher and a consumer.
import { groupFaults, numbered, only } from '../group-faults.mjs';
import { rabbitmqOn } from './rabbitmq.mjs';

const HOSTS = numbered('mq', 5);
const RACKS = [[3, 5], [2, 4], [1]];
const QUEUE = '[{<<"x-queue-type">>,longstr,<<"quorum">>},{<<"x-quorum-initial-group-size">>,long,5}]';

export const system = {
  ...rabbitmqOn(HOSTS, QUEUE),
  name: 'rabbitmq-wide',
  scenarios: only(
    ['rack-cut', 'rack-crash', 'majority-crash', 'rack-pause'],
    groupFaults(HOSTS, { racks: RACKS, seconds: 30, after: 30 }),
  ),
};

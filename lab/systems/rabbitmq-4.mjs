// RabbitMQ 4: three nodes that keep what they share in Khepri, on Raft, instead of Mnesia.
import { installFromConda } from '../conda.mjs';
import { system as rabbitmq } from './rabbitmq.mjs';

// Khepri knows no handling of partitions, and queues of this release keep too little in memory for an alarm.
const { 'pause-minority': _minority, 'memory-alarm': _alarm, ...scenarios } = rabbitmq.scenarios;

export const system = {
  ...rabbitmq,
  name: 'rabbitmq-4',
  packages: ['conda-forge::rabbitmq-server', 'python3-pika'],
  version: ['rabbitmqctl', 'version'],
  prepare(lab) {
    const folder = installFromConda('rabbitmq-server=4.2');
    return rabbitmq.prepare(lab, [`${folder}/lib/rabbitmq/sbin`, `${folder}/bin`]);
  },
  scenarios,
};

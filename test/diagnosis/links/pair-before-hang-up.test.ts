// The logs are written for the test, in RabbitMQ's wording.
import { describeRule } from '../describe-rule.ts';
import { every, rabbitmq } from '../write-log.ts';

const broker = (...blocks: string[]): string =>
  rabbitmq(
    '0 info Starting RabbitMQ 3.10.8 on Erlang 25.2.3',
    '1 info Server startup complete; 0 plugins started.',
    every(2, 2, 120, 'info accepting AMQP connection <0.#.0>'),
    ...blocks,
  );
const loses = (second: number, peer: string, why: string): string =>
  `${second} info rabbit on node rabbit@${peer} down\n${second} info node rabbit@${peer} down: ${why}`;
const hangsUp = (second: number, peer: string): string =>
  `${second} error We will therefore intentionally disconnect from rabbit@${peer}`;

/** mq1 and mq3 time out on each other; a second later mq1 and mq2 lose each other too. */
const cluster = (...ofFirst: string[]) => ({
  'mq1.log': broker(loses(50, 'mq3', 'net_tick_timeout'), loses(51, 'mq2', 'disconnect'), ...ofFirst),
  'mq2.log': broker(loses(51, 'mq1', 'connection_closed')),
  'mq3.log': broker(loses(50.3, 'mq1', 'net_tick_timeout')),
});

describeRule('a member that hangs up on purpose', {
  patterns: ['asymmetric-partition'],
  fires: [
    {
      name: 'it is cut from the one that it lost first',
      pattern: 'asymmetric-partition',
      culprits: ['mq1', 'mq3'],
      startS: 50,
      logs: cluster(hangsUp(50.1, 'mq2')),
    },
  ],
  quiet: [
    { name: 'it loses both without having hung up', logs: cluster() },
    { name: 'it had hung up long before it lost both', logs: cluster(hangsUp(20, 'mq2')) },
  ],
});

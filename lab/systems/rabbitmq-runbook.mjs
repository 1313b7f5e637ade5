// RabbitMQ: the incidents of its own runbook.
import { incident, runbookOf } from '../runbook.mjs';
import { control, system as rabbitmq, shutDown, startClient } from './rabbitmq.mjs';

/** One more program on the client's host, at mq3, does what its `role` says. */
const program = (role, pattern, fault, { seconds = 28, ...more } = {}) =>
  incident('client', pattern, fault, {
    culpritsAccepted: ['client', role, 'mq3'],
    seconds,
    after: 10,
    inject: (lab) => startClient(lab, role, 'mq3', { seconds }),
    ...more,
  });

export const system = runbookOf(rabbitmq, {
  'acknowledgement-timeout': program(
    'invoicer',
    'livelock',
    'the consumer on {culprits} needs 35 s for a message and has 8 to acknowledge it: its channel is closed, and it gets the message again',
    {
      also: ['message-duplication', 'message-delay'],
      consumer: null,
      settings: 'consumer_timeout = 8000\n',
      seconds: 50,
      after: 1,
      // Channels look for overdue messages only once a minute.
      leadUp: (lab) =>
        control(lab, 'eval rpc:multicall(application,set_env,[rabbit,channel_tick_interval,2000]).'),
    },
  ),
  'missed-heartbeats': program(
    'renderer',
    'process-pause',
    'the consumer on {culprits} blocks its only thread for 35 s a message: it misses heartbeats, is dropped, and gets the message again',
    { also: ['message-duplication', 'livelock', 'message-delay'], consumer: null, seconds: 70, after: 1 },
  ),
  'channel-leak': program(
    'notifier',
    'connection-exhaustion',
    'a program on {culprits} opens a channel for each notice and closes none; the user may have 120',
    { leadUp: (lab) => control(lab, 'set_user_limits guest {"max-channels":120}') },
  ),
  'redeclared-queue': program(
    'billing',
    'version-skew',
    'a new release on {culprits} declares the queue with other arguments than the old one did, and is refused again and again',
    { notes: 'Two releases of an application, not of the broker.' },
  ),
  'last-stopped-stays-away': incident(
    'mq3',
    'quorum-loss',
    'all nodes stopped in order, {culprits} last; the others are started and wait for its tables; later it is started too',
    {
      settings: 'mnesia_table_loading_retry_timeout = 8000\n',
      seconds: 32,
      after: 25,
      leadUp: (lab) => ['mq1', 'mq2', 'mq3'].map((name) => shutDown(lab, lab.host(name))),
      inject: (lab) => Promise.all(['mq1', 'mq2'].map((name) => lab.startHost(lab.host(name)))),
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
});

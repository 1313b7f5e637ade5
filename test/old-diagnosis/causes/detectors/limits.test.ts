import { limits } from '../../../../src/old-diagnosis/causes/detectors/limits.ts';
import { app, checkpoints, postgresStart, rabbitNode } from '../../../synthetic/routine-logs.ts';
import { every, postgres } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const database = (...blocks: string[]): string => postgres(812)(postgresStart, checkpoints, ...blocks);
const FLOOD = every(0.1, 60, 75, 'info accepting AMQP connection <0.#.0> (10.1.0.9:4#00 -> 10.1.0.1:5672)');
const POOL_EMPTY = 'error "QueuePool limit of size 5 overflow 10 reached, connection timed out, timeout 2"';
const THROTTLED = '"429 Rate limit reached for requests"';

describeDetector(limits, {
  fires: [
    {
      name: 'the server without free connections, not the client that quotes it',
      pattern: 'connection-exhaustion',
      culprits: ['postgres'],
      startS: 45,
      logs: {
        'postgres.log': database(every(1, 45, 75, 'FATAL:  sorry, too many clients already')),
        'api.log': app('api', every(1, 45.05, 75, 'error "query failed: sorry, too many clients already"')),
      },
    },
    {
      name: 'no descriptors left, after a flood of connections',
      pattern: 'connection-exhaustion',
      culprits: ['rmq1'],
      startS: 75,
      withinS: 3,
      logs: {
        'rmq1.log': rabbitNode(1, FLOOD, '75 warning file descriptor limit alarm set.'),
        'rmq2.log': rabbitNode(2),
      },
    },
    {
      name: 'the client that gets no socket, not the server that it calls',
      pattern: 'connection-exhaustion',
      culprits: ['api'],
      startS: 45,
      logs: {
        'postgres.log': database(),
        'api.log': app(
          'api',
          every(1, 45, 75, 'error "dial tcp postgres:5432: socket: too many open files"'),
        ),
      },
    },
    {
      name: 'one line without a timestamp',
      pattern: 'connection-exhaustion',
      startS: undefined,
      logs: { 'server.log': 'accept tcp [::]:8080: accept4: too many open files\n' },
    },
    {
      name: 'a pool that stays empty',
      pattern: 'connection-exhaustion',
      culprits: ['api'],
      startS: 40,
      logs: { 'api.log': app('api', every(1, 40, 70, POOL_EMPTY)), 'postgres.log': database() },
    },
    {
      name: 'a sequence that has run out',
      pattern: 'limit-reached',
      culprits: ['postgres'],
      startS: 50,
      logs: {
        'postgres.log': database(
          every(2, 50, 90, 'ERROR:  nextval: reached maximum value of sequence "orders_id_seq" (2147483647)'),
        ),
      },
    },
    {
      name: 'calls that keep failing at a rate limit',
      pattern: 'limit-reached',
      startS: 50,
      logs: { 'agent.log': app('agent', every(1, 50, 90, `error ${THROTTLED}`)) },
    },
  ],
  quiet: [
    {
      name: 'a flood of connections that the server handles',
      healthy: true,
      logs: { 'rmq1.log': rabbitNode(1, FLOOD), 'rmq2.log': rabbitNode(2) },
    },
    {
      name: 'a setting that names a connection limit',
      healthy: true,
      logs: { 'postgres.log': database('0.3 LOG:  max_connections = 100') },
    },
    {
      name: 'callers that wait for a pool for a moment',
      healthy: true,
      logs: { 'api.log': app('api', every(1, 40, 43, 'info "no free connections in pool, waiting"')) },
    },
    {
      name: 'a pool that is empty because its database refuses connections',
      logs: {
        'postgres.log': database(),
        'api.log': app(
          'api',
          every(1, 38, 70, 'error "dial tcp postgres:5432: connect: connection refused"'),
          every(1, 40, 70, POOL_EMPTY),
        ),
      },
    },
    {
      name: 'throttled calls that are only warnings',
      healthy: true,
      logs: { 'agent.log': app('agent', every(4, 50, 90, `warn ${THROTTLED}`)) },
    },
    {
      name: 'a few calls that fail at a rate limit',
      healthy: true,
      logs: { 'agent.log': app('agent', every(1, 50, 53, `error ${THROTTLED}`)) },
    },
  ],
});

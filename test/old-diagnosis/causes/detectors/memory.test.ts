import { memory } from '../../../../src/old-diagnosis/causes/detectors/memory.ts';
import { app, rabbitNode } from '../../../synthetic/routine-logs.ts';
import { every, redis, service, syslog } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const alarm = (setS: number, clearedS: number): string => `
  ${setS} warning memory resource limit alarm set on node rabbit@rmq2.
  ${clearedS} warning memory resource limit alarm cleared on node rabbit@rmq2`;

const readings = (field: string, stepS: number, megabytes: (n: number) => number): string =>
  every(stepS, 2, 120, (n) => `info "runtime metrics" "${field}":${megabytes(n)},"uptimeSec":${stepS * n}`);

const cache = redis(7)(
  '0 C # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=7, just started',
  '0.1 M * Ready to accept connections',
  '0.1 M # maxmemory set to 4gb, policy noeviction',
  every(2, 1, 120, 'M * DB saved on disk, key #'),
);

describeDetector(memory, {
  fires: [
    {
      name: 'the member whose memory alarm all members log',
      pattern: 'memory-exhaustion',
      culprits: ['rmq2'],
      startS: 40,
      logs: {
        'rmq1.log': rabbitNode(1, alarm(40.1, 80)),
        'rmq2.log': rabbitNode(2, alarm(40, 80)),
        'rmq3.log': rabbitNode(3, alarm(40.2, 80)),
      },
    },
    {
      name: 'a process that the kernel kills',
      pattern: 'memory-exhaustion',
      startS: 70,
      logs: {
        'kern.log': syslog('host3')(
          every(5, 1, 120, 'CRON[#]: (root) CMD (run-parts /etc/cron.hourly)'),
          '70 kernel: Out of memory: Killed process 812 (java) total-vm:8123456kB, anon-rss:4123456kB',
        ),
      },
    },
    {
      name: 'the cache whose answer a client quotes without naming it',
      pattern: 'memory-exhaustion',
      culprits: ['redis'],
      startS: 50,
      logs: {
        'redis.log': cache,
        'api.log': app(
          'api',
          every(1, 50, 80, `error "ReplyError: OOM command not allowed when used memory > 'maxmemory'."`),
        ),
      },
    },
    {
      name: 'no node, if the log of the quoted server is missing',
      pattern: 'memory-exhaustion',
      culprits: [],
      startS: 50,
      logs: {
        'api.log': app(
          'api',
          every(1, 50, 80, `error "ReplyError: OOM command not allowed when used memory > 'maxmemory'."`),
        ),
      },
    },
    {
      name: 'a last message without a timestamp, dated by the caller that loses contact',
      pattern: 'memory-exhaustion',
      culprits: ['stock'],
      startS: 70,
      withinS: 2,
      logs: {
        'stock.log': `${service('stock')(
          '0 info "service starting"\n0.3 info "listening"',
          every(10, 1, 45, 'info "report written" "n":#'),
        )}fatal error: runtime: out of memory\n`,
        'api.log': app('api', every(1, 70, 120, 'error "dial tcp stock:8080: connect: connection refused"')),
      },
    },
    {
      name: 'one line without a timestamp',
      pattern: 'memory-exhaustion',
      startS: undefined,
      logs: { 'job.log': 'java.lang.OutOfMemoryError: Java heap space\n' },
    },
    {
      name: 'a heap that only grows',
      role: 'risk',
      pattern: 'memory-leak',
      culprits: ['inventory'],
      startS: 0,
      withinS: 30,
      logs: {
        'inventory.log': app(
          'inventory',
          readings('heapUsedMb', 5, (n) => 40 + 25 * n),
        ),
        'orders.log': app(
          'orders',
          readings('heapUsedMb', 5, (n) => 40 + (n % 4)),
        ),
      },
    },
  ],
  quiet: [
    {
      name: 'one info line about coping with little memory',
      logs: { 'mill.log': app('mill', '50 info "spilling in-memory map of 5 MB to disk (1 time so far)"') },
    },
    { name: 'a setting that names a memory limit', healthy: true, logs: { 'redis.log': cache } },
    {
      name: 'a heap that is collected again and again',
      healthy: true,
      logs: {
        'inventory.log': app(
          'inventory',
          readings('heapUsedMb', 2, (n) => 40 + 12 * (n % 6)),
        ),
      },
    },
    {
      name: 'growth by a few megabytes',
      healthy: true,
      logs: {
        'inventory.log': app(
          'inventory',
          readings('rssMb', 5, (n) => 2 + n / 2),
        ),
      },
    },
    {
      name: 'a process that warms up',
      healthy: true,
      logs: {
        'inventory.log': app(
          'inventory',
          readings('rssMb', 5, (n) => 100 + 5 * n),
        ),
      },
    },
    {
      name: 'a growing number that is not memory',
      logs: {
        'inventory.log': app(
          'inventory',
          readings('openCarts', 5, (n) => 40 + 25 * n),
        ),
      },
    },
  ],
});

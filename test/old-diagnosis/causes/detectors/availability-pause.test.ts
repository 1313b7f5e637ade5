import { availability } from '../../../../src/old-diagnosis/causes/detectors/availability/availability.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, redis, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const start = (second = 0): string => `${second} info "service starting"\n${second + 0.3} info "listening"`;
const work = (fromS: number, toS: number, stepS = 0.5): string =>
  every(stepS, fromS, toS, (n) => `info "job done" "n":${fromS * 1_000 + n}`);
const busy = work(1, 120);
/** A busy log without lines from second 50 to 75. */
const withGap = [work(1, 50), work(75.2, 120)];
const sparse = '30 info "zone refreshed"\n119 info "zone refreshed"';
const backlog = work(75, 75.3, 0.01);

const logsOf = (nodes: Record<string, string[]>): Logs =>
  Object.fromEntries(
    Object.entries(nodes).map(([name, own]) => [`${name}.log`, service(name)(start(), ...own)]),
  );

/** Three members. The first two log `report` about the third from second 53 until `untilS`. */
const cluster = (third: string[], report?: string, untilS = 75): Logs => {
  const others = [busy, report === undefined ? '' : every(3, 53, untilS, `warn "${report}"`)];
  return logsOf({ db1: others, db2: others, db3: third });
};
const NO_ANSWER = 'request to db3 timed out';

const store = redis(9)(
  '0 C # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=9, just started',
  '0.2 M * Ready to accept connections',
);
/** Three services that all log nothing from second 50 to 75. */
const clients = (...onResume: string[]): Logs =>
  logsOf(Object.fromEntries(['packer', 'seller', 'mover'].map((name) => [name, [...withGap, ...onResume]])));

const pattern = 'process-pause';
const patterns = [pattern];

describeDetector(availability, {
  fires: [
    {
      name: 'a busy member falls silent, its peers time out, and it continues',
      logs: cluster(withGap, NO_ANSWER),
      pattern,
      culprits: ['db3'],
      startS: 50,
      withinS: 2,
    },
    {
      name: 'a member with a sparse log resumes to closed connections; the reports date the pause',
      logs: cluster([sparse, '75 warn "connection reset by peer" "peer":"db1"'], NO_ANSWER),
      pattern,
      culprits: ['db3'],
      startS: 50,
      withinS: 4,
    },
    {
      name: 'a server with a sparse log does not answer its client, then works off a backlog',
      logs: logsOf({
        edge: [busy, every(2, 53, 75, 'error "request to resolver timed out"')],
        resolver: [sparse, backlog],
      }),
      pattern,
      culprits: ['resolver'],
      startS: 50,
    },
    {
      name: 'a process reports its own pause, and nobody else notices',
      logs: cluster([
        sparse,
        '75 warn "Detected pause in JVM or host machine (eg GC): pause of approximately 17542ms"',
      ]),
      pattern,
      culprits: ['db3'],
      startS: 57.5,
      withinS: 1,
    },
    {
      name: 'a worker falls silent and its peer takes over its work',
      logs: logsOf({ press1: withGap, press2: [work(1, 50), work(50, 75, 0.25), work(75, 120)] }),
      pattern,
      culprits: ['press1'],
      first: false,
      startS: 50,
    },
    {
      name: 'a broker times out its clients at the moment when they reconnect',
      logs: logsOf({
        hub: [
          '40 info "saved state"',
          '75 info "Client north has exceeded timeout, disconnecting."',
          '75.01 info "Client south has exceeded timeout, disconnecting."',
          '75.02 info "New bridge connected from north:5001 as north"',
          '75.03 info "New bridge connected from south:5001 as south"',
        ],
        north: [busy],
        south: [busy],
      }),
      pattern,
      culprits: ['hub'],
      startS: 40,
    },
    {
      name: 'all members fall silent, and their election timers expire at one moment',
      logs: logsOf(
        Object.fromEntries(
          ['db1', 'db2', 'db3'].map((name) => [name, [...withGap, '75 info "starting a new election"']]),
        ),
      ),
      pattern,
      culprits: ['db1', 'db2', 'db3'],
      startS: 50,
    },
    {
      name: 'the only silent server, not the clients that wait for it',
      logs: { ...clients(backlog), 'redis.log': store },
      pattern,
      culprits: ['redis'],
      startS: 50,
    },
    {
      name: 'clients wait together for something that has no log',
      logs: clients(backlog),
      pattern,
      culprits: [],
      first: false,
      startS: 50,
    },
    {
      name: 'long collections in a process that keeps logging, while its peers time out',
      logs: cluster([busy, every(6, 54, 76, 'warn "garbage collection took 4200ms"')], NO_ANSWER),
      pattern,
      culprits: ['db3'],
      startS: 50,
    },
    {
      name: 'a script blocks a single-threaded server',
      logs: {
        'redis.log':
          store + redis(9)('55 M # Slow script detected: still in execution after 5018 milliseconds.'),
        ...logsOf({ api: [busy] }),
      },
      pattern,
      culprits: ['redis'],
      startS: 50,
    },
    {
      name: 'a busy log stops for good, and connections are refused',
      logs: cluster([work(1, 50)], 'dial tcp db3:5432: connect: connection refused', 120),
      pattern: 'node-crash',
      culprits: ['db3'],
      startS: 50,
    },
    {
      name: 'a server falls silent, and its host accepts no connections',
      logs: logsOf({
        edge: [busy, every(3, 53, 75, 'error "dial tcp stock:8080: i/o timeout"')],
        stock: withGap,
      }),
      pattern: 'network-partition',
      culprits: ['stock'],
      startS: 50,
    },
  ],
  quiet: [
    { name: 'a sparse log with long gaps that nobody notices', logs: cluster([sparse]), healthy: true },
    { name: 'a busy log with a short gap', logs: cluster([work(1, 50), work(54, 120)]), patterns },
    { name: 'a job that is done', logs: logsOf({ api: [busy], importer: [work(1, 70)] }), healthy: true },
    { name: 'an idle worker whose peer has no more to do than usual', logs: cluster(withGap), healthy: true },
    { name: 'all services are idle at the same time', logs: { ...clients(), 'redis.log': store }, patterns },
    {
      name: 'a gap that ends with a start',
      logs: cluster([work(1, 50), start(75), work(76, 120)], NO_ANSWER),
      patterns,
    },
    {
      name: 'a graceful restart',
      logs: cluster(
        [work(1, 50), '50 info "received SIGTERM, shutting down"', start(75), work(76, 120)],
        NO_ANSWER,
      ),
      healthy: true,
    },
    {
      name: 'a member that reports its peers unreachable the whole time',
      logs: cluster(
        [
          ...withGap,
          every(3, 52, 75, 'warn "request to db1 timed out"'),
          every(3, 52.5, 75, 'warn "request to db2 timed out"'),
        ],
        NO_ANSWER,
      ),
      patterns,
    },
    {
      name: 'a silent member to which there is no route',
      logs: cluster(withGap, 'dial tcp db3:5432: connect: no route to host'),
      patterns,
    },
    {
      name: 'a client that is silent while it waits for a server that is down',
      logs: logsOf({
        api: [...withGap, '75 error "request to db timed out"', '75.1 error "request to db timed out"'],
        db: [work(1, 50), start(74), work(75, 120)],
      }),
      patterns,
    },
    {
      name: 'short collections',
      logs: cluster([busy, every(20, 10.2, 110, 'info "garbage collection took 320ms"')]),
      healthy: true,
    },
  ],
});

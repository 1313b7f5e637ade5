// What tells a node that stood still from one that was cut off where mostly others speak; written for the tests.
import { describeRule } from './describe-rule.ts';
import { every, hashicorp, postgres, rabbitmq, service } from './write-log.ts';

const start = '0 info "service starting"\n0.3 info "listening"';
const member = (...blocks: string[]): string =>
  service('store')(start, every(2, 1, 120, 'info "segment flushed" "n":#'), ...blocks);
const quietMember = (...blocks: string[]): string =>
  service('store')(start, '1 info "opened segment" "n":1', ...blocks);
const misses = (from: number, to: number, name: string): string =>
  every(3, from, to, `warn "peer ${name} is not responding"`);
const back = (s: number, name: string): string => `${s} info "peer ${name} is reachable again"`;

const handled = (from: number, to: number): string =>
  every(0.5, from, to, (n) => `info "transfer done" "request_id":"r-${from * 2 + n}"`);
const asks = (from: number, to: number): string =>
  every(0.5, from, to, (n) => `info "transfer asked" "request_id":"r-${from * 2 + n}"`);
const waits = (from: number, to: number, step = 0.5): string =>
  every(
    step,
    from,
    to,
    'warn "call failed" "target":"ledger","err":"ledger/transfer timed out after 900 ms"',
  );

const shop = (name: string, ...blocks: string[]): string =>
  service(name)(
    '0 info "starting, 3 stores: shelf-a (10.5.0.1:9000), shelf-b (10.5.0.2:9000), shelf-c (10.5.0.3:9000)"',
    every(0.5, 1, 110, 'info "page served" "n":#'),
    ...blocks,
  );
const noShelf = (from: number, to: number): string =>
  every(0.6, from, to, 'warn "shelf-b failed for item-#: timeout after 800 ms (10.5.0.2:9000)"');

const rmq = (i: number, ...blocks: string[]): string =>
  rabbitmq(
    '0 info Starting RabbitMQ 3.10.8 on Erlang 25.2.3 [jit]',
    `0.5 info Server startup complete; 0 plugins started.`,
    every(3, 1, 100, `info accepting AMQP connection <0.#.0> (10.0.0.9:4# -> 10.0.0.${i}:5672)`),
    ...blocks,
  );
const down = (s: number, other: number): string =>
  `${s} error ** Node rabbit@rmq${other} not responding **\n${s + 0.003} info node rabbit@rmq${other} down: net_tick_timeout`;

const mon = (name: string, ...blocks: string[]): string =>
  service(name)(start, '2 info "mon-a is new leader, mons mon-a,mon-b,mon-c in quorum"', ...blocks);
const newList = (s: number, names: string): string =>
  `${s} info "mon-a is new leader, mons ${names} in quorum"`;
const leaseOver = (s: number): string => `${s} info "lease_timeout -- calling new election"`;

/** Of those that write of changes alone, each line begins with the address of who writes it. */
const fs = (i: number, ...blocks: string[]): string =>
  service('fs')(
    `0 info "service starting" "addr":"10.6.0.${i}:4379"`,
    ...[1, 2, 3].filter((other) => other !== i).map((other) => met(1, other)),
    '2 info "received leader broadcast, leader=1"',
    ...blocks.map((block) => block.replaceAll('OWN', `10.6.0.${i}:4379`)),
  ).replaceAll('OWN', `10.6.0.${i}:4379`);
const met = (s: number, other: number): string => `${s} info "OWN: connected to 10.6.0.${other}:4379"`;
const gone = (s: number, other: number): string => `${s} warn "OWN: node 10.6.0.${other}:4379 is dead"`;

const worker = (...blocks: string[]): string => service('worker')(start, ...blocks);
const works = (from: number, to: number): string => every(0.4, from, to, 'info "job done" "n":#');
const lostSight = (s: number, name: string): string => `${s} info "missed heartbeat from ${name}"`;
const findsOld = (s: number, name: string, seconds: number): string =>
  `${s} warn "drift from ${name}, clocks are out of sync, drift is ${seconds} seconds"`;

const hub = (i: number, ...blocks: string[]): string =>
  service(`hub${i}`)(
    '0 info "service starting"',
    every(2, 1, 100, 'info "request completed" "n":#'),
    ...blocks,
  );
const loses = (s: number, i: number): string => `${s} info "node hub${i} disconnected"`;
const finds = (s: number, i: number): string => `${s} info "node hub${i} reconnected"`;

describeRule('silent or cut off', {
  patterns: ['process-pause', 'network-partition', 'membership-flapping'],
  fires: [
    {
      name: 'a service that is asked in vain to the end, though no connection with it is lost',
      pattern: 'network-partition',
      culprits: ['ledger'],
      startS: 50,
      logs: {
        'shop.log': service('shop')(start, asks(1, 110), waits(51, 110)),
        'ledger.log': service('ledger')(start, handled(1, 50)),
      },
    },
    {
      name: 'a member that each of its fellows loses once, some seconds after the other: it did not come and go',
      pattern: 'network-partition',
      culprits: ['hub1'],
      startS: 40,
      logs: {
        'hub1.log': hub(1),
        'hub2.log': hub(2, loses(40, 1), finds(42, 1)),
        'hub3.log': hub(3, loses(44, 1), finds(46, 1)),
        'hub4.log': hub(4, loses(48, 1), finds(50, 1)),
        'hub5.log': hub(5, loses(52, 1), finds(54, 1)),
      },
    },
    {
      name: 'a member that two fellows miss for long, and that never says a word of it',
      pattern: 'process-pause',
      culprits: ['store1'],
      startS: 50,
      logs: {
        'store1.log': quietMember(),
        'store2.log': member(misses(50, 66, 'store1'), back(68, 'store1')),
        'store3.log': member(misses(50.5, 66, 'store1'), back(68.2, 'store1')),
      },
    },
    {
      name: 'a member whose only complaint is of an answer it has waited for since it woke',
      pattern: 'process-pause',
      culprits: ['store1'],
      startS: 50,
      logs: {
        'store1.log': quietMember(
          '68 info "queue drained"',
          '70.1 warn "no answer from store2 within 2000 ms"',
        ),
        'store2.log': member(misses(50, 66, 'store1'), back(71, 'store1')),
        'store3.log': member(misses(50.5, 66, 'store1'), back(71.2, 'store1')),
      },
    },
    {
      name: 'a member to which no new connection is made, and that has nothing to say meanwhile',
      pattern: 'network-partition',
      culprits: ['store1'],
      startS: 50,
      logs: {
        'store1.log': service('store')(
          start,
          every(0.5, 1, 50, 'info "sent" "n":#'),
          every(0.5, 70, 120, 'info "sent" "n":#'),
        ),
        'store2.log': member(every(1.5, 50, 69, 'warn "connect to store1: connection timed out"')),
        'store3.log': member(every(1.5, 50.5, 69, 'warn "connect to store1: connection timed out"')),
      },
    },
    {
      name: 'a worker whose messages of meanwhile reach the others, old, when it is back',
      pattern: 'network-partition',
      culprits: ['worker1'],
      startS: 50,
      logs: {
        'worker1.log': worker(
          works(1, 50),
          works(73, 110),
          lostSight(73, 'worker2'),
          lostSight(73, 'worker3'),
        ),
        'worker2.log': worker(works(1, 110), lostSight(54, 'worker1'), findsOld(72, 'worker1', 22)),
        'worker3.log': worker(works(1, 110), lostSight(55, 'worker1'), findsOld(72, 'worker1', 22)),
      },
    },
    {
      name: 'a worker that alone finds messages of the others old',
      pattern: 'process-pause',
      culprits: ['worker1'],
      startS: 50,
      logs: {
        'worker1.log': worker(
          works(1, 50),
          works(72, 110),
          lostSight(72, 'worker2'),
          lostSight(72, 'worker3'),
          findsOld(72.01, 'worker2', 22),
          findsOld(72.01, 'worker3', 22),
        ),
        'worker2.log': worker(works(1, 110), lostSight(54, 'worker1')),
        'worker3.log': worker(works(1, 110), lostSight(55, 'worker1')),
      },
    },
    {
      name: 'a member left out of the new list, that never asks for a leader as its fellow did',
      pattern: 'process-pause',
      culprits: ['mon-b'],
      startS: 50,
      logs: {
        'mon-a.log': mon('mon-a', newList(55, 'mon-a,mon-c'), newList(68, 'mon-a,mon-b,mon-c')),
        'mon-b.log': mon('mon-b', '67.8 info "mon-b calling monitor election"'),
        'mon-c.log': mon('mon-c', leaseOver(50)),
      },
    },
    {
      name: 'a member left out of the new list, that asked for a leader when its fellow did',
      pattern: 'network-partition',
      culprits: ['mon-b'],
      startS: 50,
      logs: {
        'mon-a.log': mon('mon-a', newList(55, 'mon-a,mon-c'), newList(68, 'mon-a,mon-b,mon-c')),
        'mon-b.log': mon('mon-b', leaseOver(50), '67.8 info "mon-b calling monitor election"'),
        'mon-c.log': mon('mon-c', leaseOver(50)),
      },
    },
    {
      name: 'a member that loses the leader long before it is given up',
      pattern: 'network-partition',
      culprits: ['fs2'],
      startS: 42,
      logs: {
        'fs1.log': fs(1, gone(70, 2), met(80, 2)),
        'fs2.log': fs(
          2,
          '42 warn "leader broadcast timeout"',
          gone(70, 1),
          gone(70, 3),
          met(80, 1),
          met(80, 3),
        ),
        'fs3.log': fs(3, gone(70.1, 2), met(80, 2)),
      },
    },
    {
      name: 'a member that says, too, that it misses the others',
      pattern: 'network-partition',
      culprits: ['store1'],
      startS: 50,
      logs: {
        'store1.log': quietMember(misses(51, 66, 'store2'), misses(51.5, 66, 'store3')),
        'store2.log': member(misses(50, 66, 'store1'), back(68, 'store1')),
        'store3.log': member(misses(50.5, 66, 'store1'), back(68.2, 'store1')),
      },
    },
    {
      name: 'a store without a log, which all its callers give up on for long',
      pattern: 'process-pause',
      culprits: ['shelf-b'],
      first: false,
      startS: 50,
      logs: { 'shop1.log': shop('shop1', noShelf(50, 72)), 'shop2.log': shop('shop2', noShelf(50.2, 72)) },
    },
    {
      name: 'a node that stops itself because it finds itself in the minority',
      pattern: 'network-partition',
      culprits: ['rmq1'],
      startS: 45,
      logs: {
        'rmq1.log': rmq(
          1,
          down(45, 2),
          down(45.001, 3),
          '45.006 warning Cluster minority/secondary status detected - awaiting recovery',
          '45.007 info RabbitMQ is asked to stop...',
          '45.1 info Successfully stopped RabbitMQ and its dependencies',
          '66 info RabbitMQ is asked to start...',
        ),
        'rmq2.log': rmq(2, down(46, 1), '66 info node rabbit@rmq1 up'),
        'rmq3.log': rmq(3, down(46.7, 1), '66.1 info node rabbit@rmq1 up'),
      },
    },
    {
      name: 'a service that nobody reaches, but that goes on telling its figures',
      pattern: 'network-partition',
      culprits: ['ledger'],
      startS: 50,
      logs: {
        'shop.log': service('shop')(start, asks(1, 110), waits(51, 72)),
        'ledger.log': service('ledger')(
          start,
          every(5, 2, 120, (n) => `info "figures" "open":${n % 3}`),
          handled(1, 50),
          handled(72, 110),
        ),
      },
    },
  ],
  quiet: [
    {
      name: 'a service that is asked in vain to the end, and whose connections are closed',
      logs: {
        'shop.log': service('shop')(
          start,
          asks(1, 110),
          waits(51, 110),
          every(5, 50.2, 110, 'warn "read from ledger: connection reset by peer"'),
        ),
        'ledger.log': service('ledger')(start, handled(1, 50)),
      },
    },
    {
      name: 'a member whose port refuses connections while it is silent',
      logs: {
        'store1.log': quietMember(),
        'store2.log': member(
          every(3, 50, 66, 'warn "dial store1: connect: connection refused"'),
          back(68, 'store1'),
        ),
        'store3.log': member(
          every(3, 50.5, 66, 'warn "dial store1: connect: connection refused"'),
          back(68.2, 'store1'),
        ),
      },
    },
    {
      name: 'a store without a log that one call in a while gives up on',
      logs: {
        'shop1.log': shop(
          'shop1',
          every(20, 10, 100, 'warn "shelf-b failed for item-1: timeout after 800 ms (10.5.0.2:9000)"'),
        ),
      },
    },
    {
      name: 'a node that a person stops',
      healthy: true,
      logs: {
        'rmq1.log': rmq(
          1,
          '45.007 info RabbitMQ is asked to stop...',
          '45.1 info Successfully stopped RabbitMQ and its dependencies',
        ),
        'rmq2.log': rmq(2, '45.3 info rabbit on node rabbit@rmq1 down'),
        'rmq3.log': rmq(3, '45.3 info rabbit on node rabbit@rmq1 down'),
      },
    },
    {
      name: 'a leader whose heartbeats were late by milliseconds after a quiet time, when one member misses it',
      logs: {
        'agent1.log': hashicorp(
          '0 [INFO]  agent: Starting agent...',
          every(1, 1, 40, '[DEBUG] worker: dequeued evaluation: eval_id=e#'),
          '52 [WARN]  raft: heartbeat was late by 28ms',
          every(1, 53, 120, '[DEBUG] worker: dequeued evaluation: eval_id=f#'),
        ),
        'agent2.log': hashicorp(
          '0 [INFO]  agent: Starting agent...',
          every(1, 1, 120, '[DEBUG] worker: done #'),
        ),
      },
    },
  ],
});

describeRule('a callee that never got what was sent to it', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'silent, and the requests of that time are never handled',
      pattern: 'network-partition',
      culprits: ['ledger'],
      startS: 50,
      logs: {
        'ledger.log': service('ledger')(start, handled(1, 50), handled(72, 100)),
        'booking.log': service('booking')(start, asks(1, 100), waits(50, 72)),
        'billing.log': service('billing')(start, every(1, 1, 100, 'info "billed" "n":#'), waits(50.2, 72)),
      },
    },
  ],
  quiet: [
    {
      name: 'silent, and the requests of that time are handled when it goes on',
      logs: {
        'ledger.log': service('ledger')(
          start,
          handled(1, 50),
          every(0.01, 71.5, 71.94, (n) => `info "transfer done" "request_id":"r-${100 + n}"`),
          handled(72, 100),
        ),
        'booking.log': service('booking')(start, asks(1, 100), waits(50, 72)),
        'billing.log': service('billing')(start, every(1, 1, 100, 'info "billed" "n":#'), waits(50.2, 72)),
      },
    },
  ],
});

const db = (pid: number, ...blocks: string[]): string =>
  postgres(pid)('0 LOG:  database system is ready to accept connections', ...blocks);
const standby = (pid: number, ...blocks: string[]): string =>
  postgres(pid)(
    '0 LOG:  entering standby mode',
    '1 LOG:  started streaming WAL from primary at 0/3000000 on timeline 1',
    ...blocks,
  );
const gaveUp = (s: number): string => `${s} LOG:  terminating walsender process due to replication timeout`;
const lostPrimary = (s: number): string => `${s} FATAL:  terminating walreceiver due to timeout`;
const foundClosed = (s: number): string =>
  `${s} FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly`;
const streams = (s: number): string =>
  `${s} LOG:  started streaming WAL from primary at 0/5000000 on timeline 1`;

describeRule('a timeout that names nobody', {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'is of the standby that gives up on its end much later, and streams again at once',
      pattern: 'process-pause',
      culprits: ['db2'],
      startS: 50,
      logs: {
        'db1.log': db(31, every(5, 1, 110, 'LOG:  checkpoint complete: wrote # buffers'), gaveUp(55.2)),
        'db2.log': standby(32, lostPrimary(72), streams(72.05)),
        'db3.log': standby(33),
      },
    },
    {
      name: 'is of the standby that finds its connection closed much later, and streams again at once',
      pattern: 'process-pause',
      culprits: ['db2'],
      startS: 50,
      logs: {
        'db1.log': db(31, every(5, 1, 110, 'LOG:  checkpoint complete: wrote # buffers'), gaveUp(55.2)),
        'db2.log': standby(32, foundClosed(72), streams(72.05)),
        'db3.log': standby(33),
      },
    },
  ],
  quiet: [
    {
      name: 'of a standby that finds its connection closed at once, and streams again',
      logs: {
        'db1.log': db(31, every(5, 1, 110, 'LOG:  checkpoint complete: wrote # buffers'), gaveUp(55.2)),
        'db2.log': standby(32, foundClosed(55.3), streams(60.3)),
        'db3.log': standby(33),
      },
    },
    {
      name: 'of a standby that gives up at the same time, and streams again when it can',
      logs: {
        'db1.log': db(31, every(5, 1, 110, 'LOG:  checkpoint complete: wrote # buffers'), gaveUp(55.2)),
        'db2.log': standby(32, lostPrimary(55.6), streams(72.05)),
        'db3.log': standby(33),
      },
    },
    {
      name: 'of a standby that gives up late while nobody else did',
      logs: {
        'db1.log': db(31, every(5, 1, 110, 'LOG:  checkpoint complete: wrote # buffers')),
        'db2.log': standby(32, lostPrimary(72), streams(72.05)),
        'db3.log': standby(33),
      },
    },
  ],
});

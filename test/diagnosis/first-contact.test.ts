// What systems taught that the diagnosis had never seen; the logs are written for the tests, in such systems' wording.
import { describe, expect, it } from 'vitest';
import type { Observation } from '../../src/diagnosis/case.ts';
import { waitCircles } from '../../src/diagnosis/services/wait-circles.ts';
import { describeRule } from './describe-rule.ts';
import { modelOf } from './diagnose-logs.ts';
import { says, stream } from './observe.ts';
import { every, mysql, service, zookeeper } from './write-log.ts';

const start = '0 info "service starting"\n0.3 info "listening"';
const runtime = every(5, 1, 100, 'info "runtime" "heapMb":5,"inFlight":0');
const handled = (from: number, to: number, step = 0.5): string =>
  every(step, from, to, (n) => `info "transfer done" "n":${from * 1000 + n}`);
const waits = (from: number, to: number): string =>
  every(0.5, from, to, 'warn "call failed" "target":"ledger","err":"ledger/transfer timed out after 900 ms"');

const refusedBy = (other: string): string =>
  every(
    4,
    50,
    70,
    `error "peer is offline" "peer":"${other}","err":"dial tcp ${other}:9000: connect: connection refused"`,
  );
const lostTo = (other: string): string =>
  every(4, 50, 70, `error "connection timed out" "target":"${other}"`);

/** A member that tells who is in the quorum whenever that changes. */
const member = (name: string, ...blocks: string[]): string =>
  service(name)(
    '0 info "service starting"\n0.3 info "listening"',
    every(1, 1, 110, 'info "lease extended" "n":#'),
    '2 info "a is new leader, mons a,b,c in quorum (ranks 0,1,2)"',
    ...blocks,
  );

/** A coordinator and its three workers; it loses the second one at 50 s, which then says so in its own words. */
const star = (said: string): Record<string, string> => ({
  'hub.log': service('hub')(
    start,
    [1, 2, 3].map((n) => `${n} info "connection with hand-${n} established"`).join('\n'),
    every(1, 4, 100, 'info "work handed out" "n":#'),
    said.includes('lost') ? '51 info "connection to hand-2 lost"' : '51 info "hand-2 has nothing more to do"',
  ),
  ...Object.fromEntries(
    [1, 2, 3].map((n) => [
      `hand-${n}.log`,
      service(`hand-${n}`)(start, every(1, 4, 100, 'info "part done" "n":#'), n === 2 ? said : ''),
    ]),
  ),
});

/** A database of which the second copies from the first; each says once that it lost the other. */
const copies = (i: number, ...said: string[]): string =>
  mysql(
    '0 [Note] Starting MariaDB 10.11.9-MariaDB source revision 5843\n0 [Note] mariadbd: ready for connections.',
    ...said,
    `90 [Note] InnoDB: Buffer pool(s) dump completed at sql${i}`,
  );

describeRule('first contact', {
  patterns: [
    'network-partition',
    'membership-flapping',
    'clock-skew',
    'cascading-failure',
    'process-pause',
    'crash-loop',
  ],
  fires: [
    {
      name: 'a member that the list of members leaves out, and holds again later',
      pattern: 'network-partition',
      culprits: ['c'],
      startS: 45,
      withinS: 16,
      logs: {
        'a.log': member(
          'a',
          '45 info "a is new leader, mons a,b in quorum (ranks 0,1)"',
          '75 info "a is new leader, mons a,b,c in quorum (ranks 0,1,2)"',
        ),
        'b.log': member('b', '45 info "b calling monitor election"'),
        'c.log': member('c', '46 info "c calling monitor election"', '74 info "c calling monitor election"'),
      },
    },
    {
      name: 'a replica and its source that lose each other, of which each speaks but once',
      pattern: 'network-partition',
      culprits: ['sql1', 'sql2'],
      startS: 49,
      logs: {
        'sql1.log': copies(
          1,
          "49 [Warning] Aborted connection 12 to db: 'unconnected' user: 'copy' host: 'sql2' (Got an error writing communication packets)",
        ),
        'sql2.log': copies(
          2,
          "2 [Note] Slave I/O thread: connected to master 'copy@sql1:3306'",
          "48 [Note] Slave I/O thread: Failed reading log event, reconnecting to retry, log 'binlog.01'",
          "58 [ERROR] Slave I/O: error reconnecting to master 'copy@sql1:3306' message: Can't connect to server on 'sql1' (110 \"Connection timed out\")",
          "70 [Note] Slave: connected to master 'copy@sql1:3306',replication resumed in log 'binlog.01'",
        ),
      },
    },
    {
      name: 'a server that nobody reaches, whose own log tells no times and five starts in vain',
      pattern: 'crash-loop',
      culprits: ['vault-3'],
      startS: 50,
      logs: {
        'vault-1.log': service('vault-1')(start, handled(1, 100), refusedBy('vault-3')),
        'vault-2.log': service('vault-2')(start, handled(1, 100), refusedBy('vault-3')),
        'vault-3.log': `INFO: all systems are ready\n${'FATAL invalid configuration: the secret is too short\n'.repeat(5)}`,
      },
    },
    {
      name: 'two that lose their connections with each other, while both have other work and go on with it',
      pattern: 'network-partition',
      startS: 50,
      logs: {
        'gate.log': service('gate')(start, handled(1, 100), lostTo('depot')),
        'depot.log': service('depot')(start, handled(1, 100), lostTo('gate')),
        'till.log': service('till')(start, handled(1, 100)),
      },
    },
    {
      name: 'a callee that runs and has nothing to do while its callers give up on it',
      pattern: 'network-partition',
      culprits: ['ledger'],
      startS: 50,
      logs: {
        'ledger.log': service('ledger')(start, runtime, handled(1, 50), handled(72, 100)),
        'booking.log': service('booking')(start, handled(1, 50), waits(50, 72), handled(72, 100)),
      },
    },
    {
      name: 'a worker and its coordinator lose each other, while the coordinator keeps the other workers',
      pattern: 'network-partition',
      culprits: ['hand-2'],
      startS: 50,
      logs: star('50 info "connection to hub lost"\n50.1 error "failed to communicate with the coordinator"'),
    },
  ],
  quiet: [
    {
      name: 'a worker and its coordinator that close their connection without a complaint',
      logs: star('50 info "connection closed after use"'),
    },
    {
      name: 'a callee that works on, too slowly for its callers',
      logs: {
        'ledger.log': service('ledger')(start, runtime, handled(1, 100)),
        'booking.log': service('booking')(start, handled(1, 50), waits(50, 72), handled(72, 100)),
      },
    },
    {
      name: 'three members that leave and come back once each',
      logs: {
        'a.log': service('a')(
          start,
          every(1, 1, 110, 'info "lease extended" "n":#'),
          [1, 2, 3]
            .map(
              (i) =>
                `${30 + i * 10} warn "lost contact with node-${i}"\n${33 + i * 10} info "node-${i} is back online"`,
            )
            .join('\n'),
        ),
        ...Object.fromEntries(
          [1, 2, 3].map((i) => [
            `node-${i}.log`,
            service(`node-${i}`)(
              start,
              every(1, 1, 29 + i * 10, 'info "applied" "n":#'),
              `${29.5 + i * 10} info "received SIGTERM, shutting down"`,
              `${32 + i * 10} info "service starting"\n${32.3 + i * 10} info "listening"`,
              every(1, 33 + i * 10, 110, 'info "applied" "n":#'),
            ),
          ]),
        ),
      },
    },
    {
      name: 'callers that wait for each other up to a fixed limit have no clock that is off',
      logs: {
        'edge.log': service('edge')(
          start,
          every(0.5, 1, 50, (n) => `info "answered" "orderId":"o-${n}"`),
          every(0.5, 51.5, 71.5, (n) => `error "call failed, request timed out" "orderId":"o-${99 + n}"`),
          every(0.5, 72, 100, (n) => `info "answered" "orderId":"o-${200 + n}"`),
        ),
        'booking.log': service('booking')(
          start,
          every(0.5, 0.9, 49.9, (n) => `info "order taken" "orderId":"o-${n}"`),
          every(0.5, 50, 70, (n) => `info "order taken" "orderId":"o-${99 + n}"`),
          every(0.5, 71.9, 99.9, (n) => `info "order taken" "orderId":"o-${200 + n}"`),
        ),
      },
    },
    {
      name: 'failures that climb from a service in a planned restart',
      logs: {
        'seats.log': service('seats')(
          start,
          handled(1, 49),
          '49.5 info "SIGTERM received, draining"\n50 info "stopped"',
          '52 info "service starting"\n52.3 info "listening"',
          handled(53, 100),
        ),
        'booking.log': service('booking')(
          start,
          handled(1, 50),
          every(
            0.2,
            50,
            52,
            'error "request failed" "err":"upstream seats: connect ECONNREFUSED seats:8080"',
          ),
          handled(53, 100),
        ),
        'edge.log': service('edge')(
          start,
          handled(1, 50),
          every(0.2, 50, 52, 'error "request failed" "err":"upstream booking answered 503"'),
          handled(53, 100),
        ),
      },
    },
  ],
});

describe('lock waits', () => {
  const node = stream('db');
  const waiting = (...texts: string[]): string[] =>
    waitCircles(texts.map((text, i) => ({ ...says(50 + i, node, 'lock-wait', []), text }))).map(
      ({ text }) => text,
    );

  it('form a circle where each waits for the next', () => {
    const circle = [
      't-1 gave up waiting for the lock on p-0, held by t-2',
      '{"transfer":"t-2","account":"p-1","heldBy":"t-3","msg":"waiting for lock"}',
      'process t-3 waits for lock on p-2; blocked by process t-1',
    ];
    expect(waiting(...circle)).toEqual(circle);
  });

  it('form a circle where the record names who waits in its first line alone', () => {
    const waits = ([waiter, holder]: string[]): Observation => ({
      ...says(50, node, 'lock-wait', []),
      head: `ERROR [pool-1-thread-${waiter}] could not sell`,
      text: `TimeoutException: ReentrantLock@1b2c[Locked by thread pool-1-thread-${holder}]`,
    });
    expect(
      waitCircles(
        [
          ['1', '2'],
          ['2', '1'],
        ].map(waits),
      ),
    ).toHaveLength(2);
    expect(
      waitCircles(
        [
          ['1', '2'],
          ['3', '2'],
        ].map(waits),
      ),
    ).toHaveLength(0);
  });

  it('form none where all wait for one who goes on', () => {
    expect(
      waiting(
        't-1 gave up waiting for the lock on p-0, held by t-9',
        't-2 gave up waiting for the lock on p-0, held by t-9',
      ),
    ).toEqual([]);
  });

  it('form none where nobody tells who holds the lock', () => {
    expect(waiting('t-1 waits for a lock', 't-2 waits for a lock')).toEqual([]);
  });
});

describe('a file whose records name their node only now and then', () => {
  it('has one life after the other, each ending with its own last record', () => {
    const nameless = (text: string): string => text.replaceAll('[myid:1]', '[myid:]');
    const run = (from: number): string =>
      nameless(zookeeper(1)(`${from} INFO [main:Config@177] - Reading configuration from: /srv/zoo.cfg`)) +
      zookeeper(1)(
        `${from + 1} INFO [main:QuorumPeerMain@152] - Starting quorum peer, myid=1`,
        every(1, from + 2, from + 30, 'INFO [SyncThread:1:FileTxnLog@285] - Creating new log file: log.#'),
      );
    const { lives } = modelOf({ 'zk1.log': run(0) + run(60) });
    const [own = []] = lives.values();
    expect(own.length).toBe(2);
    expect(own[0]?.endMs).toBeGreaterThan(own[0]?.startMs ?? 0);
  });
});

describe('a word before a URL', () => {
  const owner = (text: string): string | undefined => {
    const logs = { 'edge.log': service('edge')(start, `1 info "${text}"`), 'hub.log': service('hub')(start) };
    return modelOf(logs).input.directory.resolve('north')?.name;
  };
  it('is a name of its host in a list of members', () =>
    expect(owner('members north=http://hub:2380')).toBe('hub'));
  it('is the name of a field where a path follows', () =>
    expect(owner('sending north=http://hub:9090/api/write')).toBeUndefined());
});

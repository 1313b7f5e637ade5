import { expect, it } from 'vitest';
import { quorumLoss } from '../../../../src/old-diagnosis/causes/detectors/consensus/quorum-loss.ts';
import { diagnoseLogs, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { etcd, every } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const start = (s: number, i: number): string =>
  `${s} info "starting an etcd server" "name":"etcd${i}"\n${s + 0.5} info "ready to serve client requests"`;
const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "applied request" "index":#');
const elected = (s: number, leader: number, term: number): string =>
  `${s} info "raft.node: elected leader etcd${leader} at term ${term}"`;
const refused = (i: number, fromS: number, toS: number): string =>
  every(2, fromS + 0.2, toS, `warn "dial tcp etcd${i}:2380: connect: connection refused"`);
const timesOut = (i: number): string => every(2, 61, 90, `warn "dial tcp etcd${i}:2380: i/o timeout"`);
const campaigns = (fromS: number, toS: number): string =>
  every(2, fromS, toS, 'info "is starting a new election at term 2"');
const stepsDown = '62 warn "stepped down to follower since quorum is not active"';

const running = (i: number, ...blocks: string[]): string =>
  etcd(start(0, i), elected(1, 1, 2), work(1, 150), ...blocks);
const crashes = (i: number, fromS: number, toS: number, ...blocks: string[]): string =>
  etcd(start(0, i), elected(1, 1, 2), work(1, fromS), start(toS, i), work(toS + 1, 150), ...blocks);
const restarts = (i: number, fromS: number, toS: number, ...blocks: string[]): string =>
  crashes(i, fromS, toS, `${fromS} info "received signal; shutting down" "signal":"terminated"`, ...blocks);
const cluster = (...logs: string[]): Logs =>
  Object.fromEntries(logs.map((log, i) => [`etcd${i + 1}.log`, log]));

/** etcd1 from second 60 to 90, while its two peers are down. */
const survivor = (...blocks: string[]): string =>
  running(
    1,
    refused(2, 60, 90),
    refused(3, 60, 90),
    stepsDown,
    campaigns(63, 90),
    elected(92, 1, 3),
    ...blocks,
  );
const twoCrash = cluster(survivor(), crashes(2, 60, 90), crashes(3, 60, 90));

describeDetector(quorumLoss, {
  fires: [
    {
      name: 'two of three members crash',
      logs: twoCrash,
      pattern: 'quorum-loss',
      culprits: ['etcd2', 'etcd3'],
      startS: 60,
    },
    {
      name: 'a member crashes while another is stopped for maintenance',
      logs: cluster(survivor(), restarts(2, 40, 90), crashes(3, 60, 90)),
      pattern: 'quorum-loss',
      culprits: ['etcd3'],
      startS: 60,
    },
    {
      name: 'a rolling restart does not wait for the previous member',
      logs: cluster(survivor(), restarts(2, 55, 90), restarts(3, 60, 95)),
      pattern: 'quorum-loss',
      culprits: ['etcd2', 'etcd3'],
      startS: 58,
    },
    {
      name: 'every member is partitioned from every other',
      logs: cluster(
        ...[1, 2, 3].map((i) =>
          running(
            i,
            ...[1, 2, 3].filter((peer) => peer !== i).map(timesOut),
            campaigns(62, 90),
            elected(91, 2, 3),
          ),
        ),
      ),
      pattern: 'quorum-loss',
      startS: 61,
    },
    {
      name: 'only the log of the survivor is given',
      logs: cluster(survivor()),
      pattern: 'quorum-loss',
      startS: 61,
      first: false,
    },
    {
      name: 'a member keeps reporting that it has no quorum',
      logs: cluster(running(1, every(3, 60, 150, 'error "write rejected: quorum lost"'))),
      pattern: 'quorum-loss',
      startS: 60,
    },
  ],
  quiet: [
    {
      name: 'one of three members crashes',
      logs: cluster(running(1, refused(3, 60, 90)), running(2, refused(3, 60, 90)), crashes(3, 60, 90)),
    },
    {
      name: 'two of five members crash, and the rest elect a leader',
      logs: cluster(
        crashes(1, 60, 90),
        crashes(2, 60, 90),
        ...[3, 4, 5].map((i) =>
          running(i, refused(1, 60, 90), refused(2, 60, 90), campaigns(61, 62), elected(62, 3, 3)),
        ),
      ),
    },
    {
      name: 'one member is isolated and campaigns in vain',
      logs: cluster(
        running(1, timesOut(3)),
        running(2, timesOut(3)),
        running(3, timesOut(1), timesOut(2), campaigns(62, 90)),
      ),
    },
    { name: 'all members crash together', logs: cluster(...[1, 2, 3].map((i) => crashes(i, 60, 90))) },
    {
      name: 'a rolling restart waits for each member',
      logs: cluster(restarts(1, 50, 60), restarts(2, 70, 80), restarts(3, 90, 100)),
      healthy: true,
    },
    {
      name: 'the first election takes a while',
      logs: cluster(
        ...[1, 2, 3].map((i) => etcd(start(0, i), campaigns(1, 25), elected(25, 1, 2), work(25, 150))),
      ),
      healthy: true,
    },
  ],
});

it('does not report the crashes that make up a quorum loss again', () => {
  expect(diagnoseLogs(twoCrash).map(({ pattern }) => pattern)).not.toContain('node-crash');
});

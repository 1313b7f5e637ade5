import { leadership } from '../../../../src/old-diagnosis/causes/detectors/consensus/leadership.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app, etcdMember } from '../../../synthetic/routine-logs.ts';
import { every } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

/** Three members that elect etcd1 at the start, and then the next member in turn at each of some seconds. */
function elections(
  seconds: readonly number[],
  before: (member: number, previous: number, s: number) => string = () => '',
): Logs {
  const logOf = (i: number): string =>
    etcdMember(
      i,
      ...[1, ...seconds].map(
        (s, n) => `${s} info "raft.node: elected leader etcd${(n % 3) + 1} at term ${n + 2}"`,
      ),
      ...seconds.map((s, n) => before(i, (n % 3) + 1, s)),
    );
  return Object.fromEntries([1, 2, 3].map((i) => [`etcd${i}.log`, logOf(i)]));
}

const unreachable = (member: number, previous: number, s: number): string =>
  member === previous ? '' : every(1, s - 3, s + 5, `warn "dial tcp etcd${previous}:2380: i/o timeout"`);
const restarted = (member: number, previous: number, s: number): string =>
  member === previous
    ? `${s - 0.5} info "received signal; shutting down" "signal":"terminated"\n${s + 0.6} info "starting an etcd server" "name":"etcd${member}"`
    : '';

const logging = (block: string): Logs => ({ 'node1.log': app('node1', block) });
const READ_ONLY = 'error "cannot execute UPDATE in a read-only transaction"';
const ELECTION = 'warn "Election timed out"';

describeDetector(leadership, {
  fires: [
    {
      name: 'the leader changes every few seconds',
      logs: elections([60, 68, 75, 84, 92, 99, 107]),
      pattern: 'leader-election-churn',
      startS: 60,
    },
    {
      name: 'each leader in turn becomes unreachable',
      logs: elections([60, 80, 100], unreachable),
      pattern: 'leader-election-churn',
      culprits: ['etcd1', 'etcd2', 'etcd3'],
      startS: 57,
    },
    {
      name: 'a monitor starts one failover after another',
      logs: logging(every(6, 60, 120, 'error "promoting standby to primary"')),
      pattern: 'leader-election-churn',
      startS: 60,
      first: false,
    },
    {
      name: 'elections keep timing out',
      logs: logging(every(2, 60, 120, ELECTION)),
      pattern: 'consensus-timeout',
      startS: 60,
      first: false,
    },
    {
      name: 'a replaced leader is fenced again and again',
      logs: logging(every(3, 60, 120, 'error "IPC\'s epoch 4 is less than the last promised epoch 5"')),
      pattern: 'stale-leader',
      startS: 60,
    },
    {
      name: 'a client keeps writing to a replica',
      logs: logging(every(2, 60, 120, READ_ONLY)),
      pattern: 'stale-leader',
      startS: 60,
    },
    {
      name: 'a validator votes twice',
      logs: logging('60 error "conflicting votes from 4fa2 at height 812 round 0"'),
      pattern: 'vote-manipulation',
      startS: 60,
    },
  ],
  quiet: [
    { name: 'the first election', logs: elections([]), healthy: true },
    { name: 'several elections while the cluster forms', logs: elections([3, 6, 9, 12]), healthy: true },
    { name: 'one failover', logs: elections([60], unreachable) },
    { name: 'a handover and a handback', logs: elections([60, 80]), healthy: true },
    {
      name: 'a rolling restart moves the leader each time',
      logs: elections([40, 60, 80, 100], restarted),
      healthy: true,
    },
    {
      name: 'writes are rejected for a moment during a failover',
      logs: logging(every(0.5, 60, 64, READ_ONLY)),
      healthy: true,
    },
    { name: 'one election times out', logs: logging(`60 ${ELECTION}`), healthy: true },
  ],
});

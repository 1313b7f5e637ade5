import { describe, expect, it } from 'vitest';
import { type Logs, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { etcdMember } from '../../../synthetic/routine-logs.ts';
import { atSecond, every, log4j } from '../../../synthetic/write-log.ts';

const elected = (second: number, leader: number, term: number): string =>
  `${second} info "raft.node: elected leader etcd${leader} at term ${term}"`;

/** Three members that elect etcd1 at the start and log `ofAll`; etcd2 also logs `ofSecond`. */
const cluster = (ofAll: string, ofSecond = ''): Logs =>
  Object.fromEntries(
    [1, 2, 3].map((i) => [`etcd${i}.log`, etcdMember(i, elected(1, 1, 2), ofAll, i === 2 ? ofSecond : '')]),
  );

const termsOf = (logs: Logs): string[] =>
  timelineOf(logs).leadership.terms.map(
    ({ leader, startMs, term }) => `${leader.name} ${(startMs - atSecond(0)) / 1_000} ${term}`,
  );

const handoversOf = (logs: Logs): string[] =>
  timelineOf(logs).leadership.handovers.map(({ from, to }) => `${from.name} to ${to.name}`);

describe('leader terms', () => {
  it('merge what all members log about one election', () => {
    expect(termsOf(cluster(elected(60, 2, 3)))).toEqual(['etcd1 1 2', 'etcd2 60 3']);
  });

  it('start anew when the same leader is elected again', () => {
    expect(termsOf(cluster(elected(60, 1, 3)))).toEqual(['etcd1 1 2', 'etcd1 60 3']);
  });

  it('go on when a member learns of the current one late', () => {
    expect(termsOf(cluster('', elected(60, 1, 2)))).toEqual(['etcd1 1 2']);
  });

  it('include that of a node that logs its own role', () => {
    expect(
      termsOf({ 'etcd1.log': etcdMember(1, '5 info "8e9e05c52164694d became leader at term 4"') }),
    ).toEqual(['etcd1 5 4']);
  });

  it('exclude the leaders of shards', () => {
    const leads = (shard: number): string =>
      log4j(`${10 * shard} INFO partition ${shard} became leader at term 2`);
    expect(termsOf({ 'store1.log': leads(1), 'store2.log': leads(2) })).toEqual([]);
  });
});

describe('handovers', () => {
  const unreachable = every(1, 55, 60, 'warn "dial tcp etcd1:2380: i/o timeout"');

  it('include a leader change that no failure preceded', () => {
    expect(handoversOf(cluster(elected(60, 2, 3)))).toEqual(['etcd1 to etcd2']);
  });

  it('exclude a failover from an unreachable leader', () => {
    expect(handoversOf(cluster(elected(60, 2, 3), unreachable))).toEqual([]);
  });

  it('exclude a failover from a leader that has stopped logging', () => {
    const logs = { ...cluster(elected(150, 2, 3)), 'etcd1.log': etcdMember(1, elected(1, 1, 2)) };
    expect(handoversOf(logs)).toEqual([]);
  });

  it('include a requested transfer, even after an error', () => {
    const requested = `${unreachable}\n59.9 info "leadership transfer finished"`;
    expect(handoversOf(cluster(elected(60, 2, 3), requested))).toEqual(['etcd1 to etcd2']);
  });
});

import type { RuleCases } from '../describe-rule.ts';
import { every, hashicorp } from '../write-log.ts';

// The cases are written for this test: the broker of a queue that says little of its peers.

const member = (...blocks: string[]): string =>
  hashicorp(
    '0 [INF] broker starting',
    '0.4 [INF] Server is ready',
    every(4, 2, 120, '[INF] stored # messages'),
    ...blocks,
  );
const stalled = "62 [WRN] stream 'ORDERS' has NO quorum, stalled";
const leaderless = (second: number): string => `${second} [INF] cluster no metadata leader`;
const chosen = (second: number): string => `${second} [INF] cluster new metadata leader: mq3/shop`;

export const leftBehind: RuleCases = {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'one member has no quorum while another is chosen to lead',
      pattern: 'network-partition',
      culprits: ['mq2'],
      startS: 56,
      logs: {
        'mq1.log': member("56 [INF] new stream leader for 'ORDERS'"),
        'mq2.log': member(stalled, '90 [INF] Self is new leader'),
        'mq3.log': member(),
      },
    },
    {
      name: 'the new leader speaks after the member without quorum',
      pattern: 'network-partition',
      culprits: ['mq3'],
      startS: 62,
      logs: {
        'mq1.log': member("70 [INF] new stream leader for 'ORDERS'"),
        'mq2.log': member(),
        'mq3.log': member(stalled),
      },
    },
    {
      name: 'one member looks for a leader in vain while the others have one',
      pattern: 'network-partition',
      culprits: ['mq2'],
      startS: 56,
      logs: {
        'mq1.log': member(chosen(56)),
        'mq2.log': member(leaderless(59), leaderless(73), chosen(92)),
        'mq3.log': member('56 [INF] Self is new leader'),
      },
    },
    {
      name: 'a follower looks for a leader in vain while the others keep theirs',
      pattern: 'network-partition',
      culprits: ['mq2'],
      startS: 59,
      logs: {
        'mq1.log': member(chosen(3)),
        'mq2.log': member(chosen(3), leaderless(59), leaderless(73)),
        'mq3.log': member('3 [INF] Self is new JetStream cluster metadata leader'),
      },
    },
  ],
  quiet: [
    {
      name: 'one of three is dead, so that no leader is chosen without the member that misses its quorum',
      logs: {
        'mq1.log': member("70 [INF] new stream leader for 'ORDERS'"),
        'mq2.log': member(stalled),
        'mq3.log': hashicorp(
          '0 [INF] broker starting',
          '0.4 [INF] Server is ready',
          every(1, 2, 25, '[INF] stored # messages'),
          '110 [INF] broker starting',
          '110.4 [INF] Server is ready',
        ),
      },
    },
    {
      name: 'both followers miss a leader that says nothing of it',
      logs: {
        'mq1.log': member(chosen(3), leaderless(61)),
        'mq2.log': member(chosen(3), leaderless(59), leaderless(73)),
        'mq3.log': member('3 [INF] Self is new JetStream cluster metadata leader'),
      },
    },
    {
      name: 'a member misses the leader and soon hears of the new one',
      logs: {
        'mq1.log': member(chosen(56)),
        'mq2.log': member(leaderless(54), chosen(57), leaderless(80), chosen(82)),
        'mq3.log': member('56 [INF] Self is new leader'),
      },
    },
    {
      name: 'a member loses its leader twice and copies from the new one in between',
      logs: {
        'mq1.log': member(chosen(56)),
        'mq2.log': member(leaderless(54), '57 [INF] replication resumed', leaderless(80), chosen(82)),
        'mq3.log': member('56 [INF] Self is new leader'),
      },
    },
    {
      name: 'all look for a leader in vain',
      logs: {
        'mq1.log': member(leaderless(58), leaderless(72), chosen(90)),
        'mq2.log': member(leaderless(59), leaderless(73), chosen(90)),
        'mq3.log': member(leaderless(59), leaderless(74), '90 [INF] Self is new leader'),
      },
    },
    {
      name: 'no member has a quorum: nobody is alone',
      logs: {
        'mq1.log': member(stalled, "80 [INF] new stream leader for 'ORDERS'"),
        'mq2.log': member(stalled),
        'mq3.log': member(),
      },
    },
    {
      name: 'a member has no quorum, and nobody is chosen meanwhile',
      logs: {
        'mq1.log': member("10 [INF] new stream leader for 'ORDERS'"),
        'mq2.log': member(stalled),
        'mq3.log': member(),
      },
    },
    {
      name: 'a member that starts has no quorum yet',
      healthy: true,
      logs: {
        'mq1.log': member("3 [INF] new stream leader for 'ORDERS'"),
        'mq2.log': member("1 [WRN] stream 'ORDERS' has NO quorum, stalled"),
        'mq3.log': member(),
      },
    },
  ],
};

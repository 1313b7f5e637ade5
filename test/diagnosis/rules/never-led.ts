import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { member, tries, work } from '../forming-cluster.ts';
import { every, hashicorp } from '../write-log.ts';

const REFUSED = 'connect: connection refused';
const stands = (toS: number): string =>
  every(2, 1, toS, 'info "ea665e811620fafb is starting a new election at term 1"');

/** Three agents that know of no leader between two seconds. */
const agents = (fromS: number, toS: number, then = ''): Logs =>
  Object.fromEntries(
    [1, 2, 3].map((i) => [
      `consul${i}.log`,
      hashicorp(
        '0 [INFO]  agent: Starting Consul agent...',
        every(5, 1, 90, '[DEBUG] agent: Node info in sync'),
        every(6, fromS + i, toS, '[ERROR] agent: Coordinate update error: error="No cluster leader"'),
        then,
      ),
    ]),
  );

export const neverLed: RuleCases = {
  patterns: ['quorum-loss'],
  fires: [
    {
      name: 'the only member that was started stands for election to the end',
      logs: { 'etcd1.log': member(1, stands(90), tries(2, 2, 90, REFUSED), tries(3, 2, 90, REFUSED)) },
      pattern: 'quorum-loss',
      culprits: ['10.0.0.2', '10.0.0.3'],
      startS: 0,
      withinS: 1,
    },
    {
      name: 'all know of no leader from the start on, and name nobody',
      logs: agents(5, 90),
      pattern: 'quorum-loss',
      culprits: [],
      startS: 0,
      withinS: 1,
    },
  ],
  quiet: [
    { name: 'the search ends', logs: agents(5, 20), healthy: true },
    {
      name: 'a leader is chosen in the end',
      logs: agents(5, 84, '85 [INFO]  agent.server: New leader elected: payload=consul1'),
    },
    {
      name: 'a member stands a few times as it starts',
      logs: { 'etcd1.log': member(1, stands(8), work(9)) },
      healthy: true,
    },
  ],
};

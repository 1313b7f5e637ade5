import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { meets, tries, twoOfThree, work } from '../forming-cluster.ts';

const reset = (atS: number): string => tries(3, atS, atS + 1, 'read: connection reset by peer');

/** etcd3 writes last at 39 s and starts anew at 70 s; `lost` is what the others say between. */
const restarted = (...lost: string[]): Logs =>
  twoOfThree(
    [meets(3), ...lost, meets(3, 71)].join('\n'),
    `${work(3, 40)}
     70 info "starting an etcd server" "etcd-version":"3.5.9","name":"etcd3"
     ${work(72)}`,
  );

export const hungAndKilled: RuleCases = {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'others wait for a silent member, and its connections are closed only just before its new start',
      logs: restarted(tries(3, 44, 66), reset(67)),
      pattern: 'process-pause',
      culprits: ['etcd3'],
      startS: 40,
    },
  ],
  quiet: [
    { name: 'its connections are closed at once', logs: restarted(reset(40), tries(3, 44, 66)) },
    {
      name: 'no route led to its machine',
      logs: restarted(tries(3, 44, 50), tries(3, 52, 66, 'connect: no route to host'), reset(67)),
    },
    { name: 'no connection is ever closed', logs: restarted(tries(3, 44, 66)) },
  ],
};

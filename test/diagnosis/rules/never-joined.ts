import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { meets, tries, twoOfThree, work } from '../forming-cluster.ts';
import { every, service } from '../write-log.ts';

const listens = '0 info "server started, listening on port 8080"';

/** A shop whose calls of its stock time out from the start; `ofStock` is what that writes. */
const shop = (ofStock: string): Logs => ({
  'shop.log': service('shop')(
    listens,
    every(1, 3, 90, 'warn "call failed" "target":"stock","err":"stock/reserve timed out after 2000 ms"'),
  ),
  'stock.log': service('stock')(listens, ofStock),
});

export const neverJoined: RuleCases = {
  patterns: ['network-partition', 'asymmetric-partition'],
  fires: [
    {
      name: 'a member and its fellows try each other in vain from the start to the end',
      logs: twoOfThree(tries(3, 2, 90), `${tries(1, 2, 90)}\n${tries(2, 2, 90)}`),
      pattern: 'network-partition',
      culprits: ['etcd3'],
      startS: 0,
      withinS: 1,
    },
    {
      name: 'they say so only once, and only the others meet',
      logs: twoOfThree(tries(3, 2, 3), `${tries(1, 2, 3)}\n${tries(2, 2, 3)}`),
      pattern: 'network-partition',
      culprits: ['etcd3'],
      startS: 0,
      withinS: 1,
    },
    {
      name: 'a member reaches its fellows, and they never reach it',
      logs: twoOfThree(tries(3, 2, 90), `${meets(1)}\n${meets(2)}`),
      pattern: 'asymmetric-partition',
      culprits: ['etcd3'],
      startS: 0,
      withinS: 1,
    },
    {
      name: 'a service that has nothing to do is called in vain from its start on',
      logs: shop(every(10, 5, 90, 'info "health" "heapMb":40')),
      pattern: 'network-partition',
      culprits: ['stock'],
      startS: 0,
      withinS: 1,
    },
  ],
  quiet: [
    {
      name: 'they meet after some tries',
      logs: twoOfThree(
        `${tries(3, 2, 9)}\n${meets(3, 10)}`,
        `${tries(1, 2, 9)}\n${meets(1, 10)}\n${work(11)}`,
      ),
      healthy: true,
    },
    { name: 'all meet at once', logs: twoOfThree(meets(3), `${meets(1)}\n${work()}`), healthy: true },
    {
      name: 'the member is refused, not unanswered',
      logs: twoOfThree(tries(3, 2, 90, 'connect: connection refused')),
    },
    {
      name: 'the service is busy with requests all the time',
      logs: shop(every(0.2, 1, 90, 'info "seat reserved" "order":#')),
    },
  ],
};

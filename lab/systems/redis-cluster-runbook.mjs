// Redis Cluster: the incidents of its own runbook.

import { failsAgain, inSteps } from '../changes.mjs';
import { crash } from '../faults.mjs';
import { run } from '../network.mjs';
import { runbookOf, withJobs } from '../runbook.mjs';
import { system as cluster, redis } from './redis-cluster.mjs';

const sessions = withJobs('client', (lab) => ({
  session: `redis-cli -e -c -h ${lab.host('shard-b1').ip} set session:$i open`,
}));

/** The first master and its replica. */
function firstShard(lab) {
  const { ip } = lab.host('shard-a1');
  return ['shard-a1', lab.hosts().find((one) => redis(lab, one, 'role')?.startsWith(`slave\n${ip}\n`)).name];
}

export const system = runbookOf(cluster, {
  'slots-uncovered': crash(firstShard, {
    fault:
      'kill -9 on {culprits}, a master and its only replica: their slots are not served; later started again',
    also: ['quorum-loss'],
    before: 10,
    leadUp: sessions,
  }),
  'healthy-rebalance': inSteps(
    'slots rebalanced by weight and back, then a replica takes over by CLUSTER FAILOVER',
    (lab, weight) => {
      const first = lab.host('shard-a1');
      if (weight === 'failover') return redis(lab, lab.host('shard-b2'), 'cluster failover');
      const weights = `--cluster-weight ${redis(lab, first, 'cluster myid')}=${weight} --cluster-threshold 1`;
      return redis(lab, first, `--cluster rebalance ${first.ip}:6379 ${weights}`);
    },
    [0.9, 1, 'failover'],
    { apartSeconds: 6, after: 8 },
  ),
  'node-table-cut-short': failsAgain(
    'shard-b2',
    {
      what: 'its nodes.conf ends in the middle of a line',
      make: (_lab, host) =>
        run(host, ['sh', '-c', 'cd /srv && cp nodes.conf good && truncate -s 60 nodes.conf']),
      undo: (_lab, host) => run(host, ['mv', '/srv/good', '/srv/nodes.conf']),
    },
    { also: ['data-corruption', 'node-crash'], before: 12, times: 5, after: 10 },
  ),
  'healthy-replicas-swapped': inSteps(
    'two replicas swap their masters by CLUSTER REPLICATE, each with a full synchronisation',
    (lab, name) => {
      lab.masters ??= ['shard-a2', 'shard-b2'].map(
        (one) => redis(lab, lab.host(one), 'cluster nodes').match(/myself,slave (\w+)/)[1],
      );
      return redis(lab, lab.host(name), `cluster replicate ${lab.masters.pop()}`);
    },
    ['shard-a2', 'shard-b2'],
    { apartSeconds: 8, before: 14, after: 8 },
  ),
});

// Redis Cluster: the incidents of its own runbook.
import { inSteps } from '../changes.mjs';
import { crash } from '../faults.mjs';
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
});

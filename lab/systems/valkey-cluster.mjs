// Valkey 9 as a cluster: three primaries with a replica each, on six hosts.
import { narrowLink, repeat } from '../rare-faults.mjs';
import { system as redisCluster } from './redis-cluster.mjs';
import { valkeyFor } from './valkey-sentinel.mjs';

export const system = valkeyFor({
  ...redisCluster,
  scenarios: {
    ...redisCluster.scenarios,
    'bus-overrun': narrowLink(
      'shard-c2',
      '8mbit',
      (lab) => {
        const publish = `head -c 400000 /dev/zero | redis-cli -h ${lab.host('shard-a1').ip} -x publish prices`;
        repeat(lab, lab.host('client'), publish, { seconds: 30, apartSeconds: 0.1 });
      },
      {
        fault:
          'more is published at shard-a1 than the link to {culprits} carries (8 Mbit/s): the 1 MB of messages that wait for it are dropped, again and again',
        pattern: 'message-loss',
        culpritsAccepted: ['shard-a1', 'shard-c2'],
        seconds: 30,
        settings: { 'cluster-link-sendbuf-limit': '1mb', 'cluster-node-timeout': 15000 },
      },
    ),
  },
});

// Valkey 9 as a cluster: three primaries with a replica each, on six hosts.
import { system as redisCluster } from './redis-cluster.mjs';
import { valkeyFor } from './valkey-sentinel.mjs';

export const system = valkeyFor(redisCluster);

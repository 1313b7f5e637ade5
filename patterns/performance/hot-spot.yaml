id: hot-spot
title: Hot spot
status: stable
severity: medium
summary: One shard, partition, key or node takes most of the load while the others idle.
sign: one shard, key or node is overloaded while the others idle
aliases: [hot key, hot partition, hot shard, skewed load]
signals:
  - { signal: hot-shard, from: any, weight: 3 }
  - { signal: overload, from: culprit, weight: 1 }
  - { signal: slow-operation, from: culprit, weight: 1 }
  - { signal: lock-wait, from: culprit, weight: 1 }
stated:
  - signals: [hot-shard]
    culprit: none
    title: <node> reported a shard, key or node with most of the load
expects:
  - errors and slow operations name the same key, shard or node repeatedly
  - one node or core is saturated while its peers are below half load
contradicts:
  - all nodes are equally loaded
  - the slow node serves no more requests than its peers
causes: [latency-spike, throughput-collapse, connection-exhaustion, memory-exhaustion, replication-lag]
confusable:
  - { pattern: slow-disk, tell: 'A node with a slow disk is slow at its usual load.' }
  - { pattern: throughput-collapse, tell: 'If all shards slow down together, the bottleneck is shared.' }
  - { pattern: latency-spike, tell: 'If slow requests are spread over all keys, no key is hot.' }
collect:
  - requests by key, shard and node
  - sizes of the shards
  - the keys or tenants with the most requests during the incident
mitigations:
  - split or move the hot shard
  - cache or replicate the hot key
  - change the key so that load spreads
  - rate-limit the tenant that causes it
advice:
  lasting: split or move the hot key or shard of <node>
  over:
    - find who sent the load on the hot key or shard of <node> from <time> on
    - cache or replicate the hot key, or change the key so that load spreads
    - rate-limit the tenant that causes it
verify:
  - the largest shard gets close to an even share of the same traffic
  - extra load from splitting and moving shards; stale values in caches
provoke: |
  // 95% of the writes go to one key; the partitioner sends them all to one node.
  for (let i = 0; i < 100_000; i++) {
    const tenant = Math.random() < 0.95 ? 'tenant-1' : `tenant-${2 + Math.floor(Math.random() * 1000)}`;
    await producer.send({ topic: 'orders', messages: [{ key: tenant, value: String(i) }] });
  }
  // Expected: one partition takes nearly all messages, its leader's CPU and queue grow, its consumer
  // lags, the other partitions are idle. Adding nodes changes nothing; adding a suffix to the key
  // (`tenant-1#${i % 16}`) spreads the load.
metrics: ['requests per shard, partition and node', share of the largest shard, queue and lag per shard, CPU per core on systems with one core per shard]
alerts:
  - one shard takes more than three times its even share for ten minutes. Even hashing stays well below that.
  - one node is above 80% CPU while the median of its group is below 30%. Additional load will go to the same node.
incidents:
  - { title: 'All outstanding messages of a topic land in one partition of the index and are throttled', url: "https://github.com/BrighterCommand/Brighter/issues/2810", system: DynamoDB }
  - { title: 'One or two cores at 100 % slow down every query that lands on them', url: "https://github.com/scylladb/scylladb/issues/4703", system: ScyllaDB }
references:
  - { title: 'Limits of a DynamoDB partition', url: "https://github.com/gravitational/teleport/issues/43372" }
false_positives:
  - a leader that does more work than its followers by design
cases:
  fires:
    - symptoms: One shard gets nearly all the writes while the other nodes are idle.
    - symptoms: 'The load is uneven: a single key takes most of the traffic and its node is at the limit.'
  quiet:
    - symptoms: All nodes are overloaded alike.
    - symptoms: One node has crashed.
  confusable:
    - symptoms: The request rate fell to a fraction on all nodes alike.
      expect: throughput-collapse

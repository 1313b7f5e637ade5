id: hot-spot
title: Hot spot
status: stable
severity: medium
summary: One shard, partition, key or node takes most of the load while the others idle.
aliases: [hot key, hot partition, hot shard, skewed load]
symptoms:
  - one partition is overloaded
  - a single node has all the traffic
  - hot key
  - uneven load across shards
  - one broker or region gets all the writes
  - sequential keys hit one shard
  - a single tenant dominates
  - one queue or lock is contended by all
  - one node gets most of the requests and the others are idle
  - load is not evenly distributed
  - one store has high CPU and others have little to do
  - only some of the nodes get writes
  - a busy shard is not split
  - all writes go to one shard
  - one partition gets all the messages
  - a single key is requested by everybody
  - uneven distribution of leaders
  - data skew
  - traffic concentrates on one instance
  - one broker has much more load than the rest
  - uneven CPU between nodes
  - single shard is the bottleneck
  - writes concentrate on the last range
  - load balancer sends all traffic to one server
  - leaders are all on one node
  - new nodes get no load
  - partition skew
  - one large tenant or key
  - all clients connect to the same node
  - one server is at its limit while the others have nothing to do
  - a single customer causes most of the traffic on one partition
  - all new rows go to the last range
  - load is not spread evenly over the nodes
  - one data node holds far more active shards than the rest
  - the leader uses 90 percent cpu and the followers idle
  - one key gets all the reads
  - only one consumer is busy, the rest wait
  - balancer sends nearly everything to one instance
  - one disk in the cluster is worn out by writes
  - one shard is much larger than the others
  - adding machines does not help since only one of them works
  - most requests end up at the same replica
  - queue with all the messages sits on a single broker
  - monotonically increasing key sends every write to one tablet
  - one partition has a huge backlog, the others are empty
  - skewed distribution of slots
  - celebrity account overloads its shard
  - the node with the most primaries is overloaded
  - requests stick to a single pod
  - all leaders are on the same host
  - one broker carries most of the network traffic
  - load balancer with long connections never spreads them
accounts:
  - One shard has all the work and the others do nothing.
  - All writes go to the last partition as the key is the date.
  - A single customer makes ninety percent of the traffic and his server is at its limit.
  - One broker has full CPU, the others sleep.
  - Requests for one popular item are throttled although the table as a whole has plenty of capacity.
  - Everybody updates the same row.
  - One of the eight workers gets nearly all of the tasks.
  - The load balancer sends everything to the first server.
  - 'Data is spread unevenly: one node has 2 TB, the rest 100 GB.'
  - We exceed the limit of one partition and not that of the table.
  - The node with the leader of all regions is overloaded.
  - Sticky sessions put all users of a company on one machine.
  - A famous user's page kills one cache server.
  - Consistent hashing gives the third node twice as much as the others.
  - Sequential ids land on the same tablet.
  - 'DynamoDB throttles us although only a tenth of the provisioned capacity is used: all items have the same partition key.'
  - The key is a timestamp, so every insert goes to the newest region.
  - One Redis node of the cluster is at 100% CPU as a single key is read by everyone.
  - 'Kafka: most records have a null or equal key and end up on partition 0.'
  - The leader of every range is on the first node, which does all the work.
  - One Elasticsearch node gets all the indexing since today's index has its only shard there.
  - One counter row is updated by each request, and they all wait for it.
  - 'Skewed join: one task of the Spark stage runs for an hour, the others were done in seconds.'
  - 'Requests are not balanced: with keepalive all calls of a client go to the same backend.'
  - One partition of the topic has a lag of millions, the others have none.
  - One customer's import slows down everybody on his shard.
  - The consumer with the busiest key can't cope, the other nine are bored.
  - Tablet server 4 has ten times more traffic.
  - A viral post sends all readers to one cache node.
  - The orchestrator hands nearly every task to the same agent.
  - All the work ends up on one machine.
  - Everyone wants the same record.
  - One disk is full of requests and the others are idle.
  - The partitions are of very different size.
  - One shard is glowing.
  - A single tenant eats the capacity of his server.
  - 'The load isn''t distributed: one node at 95 percent, five at 3.'
  - The newest data is always on the same server, and everybody reads the newest data.
  - All the keys start with the same letter and therefore live in the same place.
  - 'Four storage servers with equal drives: two of them sit at nearly 100 percent iowait all day and the other two are bored.'
  - In our bank benchmark most of the accounts being queried happen to live on the same node, and it determines the speed of the whole run.
  - Each of the three brokers has 450,000 devices connected, yet one of them works twice as hard as the others.
  - One node of the ring sees double the network traffic of each of its neighbours, and commands pile up there.
  - We run the app on 25 machines, and all the expensive map steps are computed on the same one.
  - From midnight on the load moved to a single node, at nine it stood at 80 percent while its two siblings were near zero and the API threw errors.
  - We pay for three machines, and in the graphs only one ever goes up and down.
  - Connections are counted and shared out evenly, but a few of them carry nearly all the data, and these have ended up together on a core.
  - The server that happens to be the leader burns much more CPU than the two others of the flight data hub.
  - Of the eight processes of our bidding API two run at over 100 percent and give 502s; the others aren't even at half.
  - We moved the sensor data to the faster database and it became slower. The graphs show one core pinned and the rest waiting.
  - Documents have random ids and are stored evenly. Still, partition 0 gets most of the requests and we exceed its share.
  - In the batch insert test shard 15 of the second node has a long queue and all the other 47 have none.
  - Reads fail on node 7 only, and there only on one of the fourteen cores, which has a long waiting list.
  - For 74,000 equal little reads, a handful of machines have hundreds waiting while dozens have nothing.
  - '970 independent chunks on 60 machines: after an hour I''m waiting for a single one that was given dozens and hasn''t finished any.'
  - The forecast of 8000 products uses all 300 cores at first; at the end just one or two machines calculate for ages.
  - New workers joined after a minute, but everything stays heaped up on the first.
  - The two heaviest steps of my graph always land on the same worker though there are idle ones next to it.
  - I have fifty nodes reserved on the university cluster. Judging by the CPU time two have calculated and the others have slept.
  - Under load the service goes from one to eight pods, and every answer still carries the host name of the first.
  - I keep two copies of the ping service up. All of the pings are answered by the same copy.
  - Each start of my client picks one of the greeters at random and then sends it everything; I'd like one client to use them all.
  - The order service has a single client pod, and that client's calls all end at the same of its five back ends, whatever rule I set.
  - I scaled the server to ten and nine of them have an empty log.
  - Of the stream controllers only one is at work; the balancer in front is satisfied since the connection never closes.
  - There are four pods for the product catalogue, all healthy. One is at 20 millicores and rising, the others idle, and adding more doesn't make the shop faster.
  - Our user service has several pods, yet the mesh router has chosen a favourite and it's drowning.
  - However often I scale the summation service, the sum is always calculated by the same pod.
  - A machine paused for a fraction of a second at the start, got no work afterwards for the whole run, and the rest had to carry its share.
  - The whole site's request counter is one entry in the key store, so one of its shards is at its limit; adding further shards changed nothing.
  - In the load test one of the three cache shards stands at 100 percent, its siblings at 4 and 5. It gets the same "undefined" key nine million times.
  - Each chat message looks up the same configuration entry in the cache, and that one entry now sets the limit for the bot.
  - Entries are only ever added at the end of this little table, so all of them go to one storage node, where deleting a row takes 40 seconds.
signals:
  - { signal: hot-shard, from: any, weight: 3 }
  - { signal: overload, from: culprit, weight: 1 }
  - { signal: slow-operation, from: culprit, weight: 1 }
  - { signal: lock-wait, from: culprit, weight: 1 }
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
findings:
  key:
    score: { base: 0.1, contention: 0.35, traffic: 0.3 }
    title: <field> "<key>" takes most of the load
    summary:
      - <during>, <share:percent> of <count:count:line> on <reporter> have <field> "<key>", normally <usualShare:percent>.
      - Meanwhile, <slow> became slow.
      - '<!contention?>No log shows that requests suffered from it.'
    against:
      no-contention: no log shows that requests suffered from it
  node:
    score: { base: 0.68, retried: -0.3 }
    title: <node> takes most of the load
    summary:
      - <during>, <node> logged <factor> times as many lines as normal, and a typical operation took <slowMs:duration> instead of <usualMs:duration>.
      - Load on <peers> did not rise.
    against:
      retried: its callers timed out and retried, which also raises the load
  reported:
    score:
      base: 0.45
      repeats: 0.25
      sustained: 0.1
      severalObservers: 0
      errorLevel: 0.05
      infoOnly: -0.2
      duringMaintenance: -0.1
    title: one shard of <node> takes most of the load
    summary: <lines>.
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

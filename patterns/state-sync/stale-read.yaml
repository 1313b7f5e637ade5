id: stale-read
title: Stale read
status: stable
severity: medium
summary: A read returns a value older than one that was already acknowledged or read.
sign: a read returns less than was already acknowledged
aliases: [old value, outdated read, read-your-writes violation, non-monotonic read]
signals:
  - { signal: stale-read, from: any, weight: 3 }
  - { signal: replication-lag, from: any, weight: 2 }
  - { signal: stale-leader, from: any, weight: 1 }
stated:
  - signals: [stale-read]
    culprit: none
    title: <node> reported a stale read
expects:
  - the value read existed before, and a newer one was acknowledged before the read began
  - the node or cache that served the read was behind at that time
contradicts:
  - the read began before the write was acknowledged
  - the value read was never committed
causes: [lost-update, causal-order-violation]
confusable:
  - { pattern: dirty-read, tell: 'A dirty read returns a value that was never committed.' }
  - { pattern: lost-update, tell: 'If the newer value never comes back, it is lost.' }
  - { pattern: replication-lag, tell: 'If every read from one replica is stale, its replication lag is the cause.' }
  - { pattern: stale-leader, tell: 'If the node that served the read still believed it was the leader, it is a stale leader.' }
  - { pattern: causal-order-violation, tell: 'If an effect is visible without its cause, it is a causal order violation, not just staleness.' }
collect:
  - times of write acknowledgement and read, and the nodes that served them
  - replication state of the node that served the read
  - caches between the reader and the store, with their time to live
mitigations:
  - read from the leader or with a quorum where it matters
  - stop sending reads to the lagging replica
  - pass a token of the last seen position with each read
advice:
  lasting: where it matters, read from the leader or with a quorum instead of from <node>
  over:
    - find which decisions were based on stale values read at <node> from <time> on
    - read from the leader or with a quorum where it matters
    - pass a token of the last seen position with each read
reasons:
  - signal: recovery-conflict
    mostly: true
    title: 'queries at <node> are canceled so that a standby can replay'
    advice:
      - find the long queries at <node>; run them where replay can wait (max_standby_streaming_delay), or turn on hot_standby_feedback at the cost of bloat
  - signal: revision-compacted
    mostly: true
    title: 'a reader at <node> requests history that was compacted'
    advice:
      - make the reader at <node> relist and watch from the current revision; its data is stale until then
      - find why it fell behind, or keep a longer history (--auto-compaction-retention)
verify:
  - a checker that reads immediately after writing always sees its own write
  - extra load and latency from reads sent to the leader or a quorum
provoke: |
  # PostgreSQL: a primary on port 5432 with a streaming standby on 5433
  # (pg_basebackup -D standby -R -X stream, then start it with port=5433).
  psql -p 5432 -c 'CREATE TABLE price (id int PRIMARY KEY, v int); INSERT INTO price VALUES (1, 10)'; sleep 2
  psql -p 5433 -c "ALTER SYSTEM SET recovery_min_apply_delay = '5s'" -c 'SELECT pg_reload_conf()'; sleep 1
  psql -p 5432 -qAt -c 'UPDATE price SET v = 12 WHERE id = 1' -c 'SELECT v FROM price'    # 12
  psql -p 5433 -qAt -c 'SELECT v FROM price'                                              # 10, stale
  sleep 6; psql -p 5433 -qAt -c 'SELECT v FROM price'                                     # 12
  # Prevention: take the position after the write (pg_current_wal_insert_lsn() on the primary) and read
  # from the standby only once pg_last_wal_replay_lsn() has reached it.
fault:
  inject:
    - action: hold
      what: the message that carries a write to the replica or cache
  scenario: write, await the acknowledgment, and read at once
  assert: the read returns what was written
metrics:
  - age of the value read, from a probe that writes a time and reads it on each replica
  - replication lag of every node that serves reads
  - share of reads from replicas and caches
alerts:
  - the probe reads a value older than the promised bound on any node that serves reads
  - a node serves reads while its replication connection is down; its staleness has no bound
incidents:
  - { title: 'Jepsen, MariaDB Galera Cluster 12.1.2: stale reads as a rule', url: "https://jepsen.io/blog/2026-03-16-mariadb-galera-cluster-12.1.2", system: MariaDB Galera }
  - { title: 'The operator reads stale data from the API server on restart', url: "https://github.com/elastic/cloud-on-k8s/issues/4956", system: Elastic Cloud on Kubernetes }
  - { title: 'VoltDB 6.3', url: "https://aphyr.com/posts/331-jepsen-voltdb-6-3", system: VoltDB }
references:
  - { title: 'What wsrep_sync_wait makes a Galera node wait for', url: "https://github.com/mariadb-corporation/mysql-wsrep/issues/339" }
false_positives:
  - a read inside a snapshot or transaction that began before the write
cases:
  fires:
    - symptoms: Right after an update the read returns the old value.
    - symptoms: The cache still serves the old version an hour after the change.
  quiet:
    - symptoms: A confirmed write is gone for good.
    - symptoms: Two nodes are primary.
  confusable:
    - symptoms: An acknowledged write disappeared after the failover and never came back.
      expect: lost-update

id: lost-update
title: Lost update
status: stable
severity: critical
role: local
summary: An acknowledged write is missing, or was overwritten by a writer that had not seen it.
sign: an acknowledged write is gone or silently overwritten
aliases: [lost write, overwritten update, data loss, missing acknowledged write]
signals:
  - { signal: writes-discarded, from: any, weight: 3 }
  - { signal: conflict, from: any, weight: 1 }
  - { signal: replication-diverged, from: any, weight: 1 }
  - { signal: role-primary, from: any, weight: 1 }
stated:
  - signals: [writes-discarded]
    culprit: writer
    title: <node> discarded writes
expects:
  - two writers read the same value before each writes, or a primary that held unreplicated writes was replaced
  - the write was acknowledged, and no later write explains why its value is gone
contradicts:
  - the missing write was never acknowledged
  - the value is still there on another replica and comes back
causes: [state-divergence, stale-read]
confusable:
  - { pattern: stale-read, tell: 'If the write is found later or on another replica, the read was stale.' }
  - { pattern: message-loss, tell: 'If the update was a message that never arrived, the message was lost.' }
  - { pattern: concurrent-update-conflict, tell: 'A conflicting write is rejected; a lost update goes unnoticed.' }
  - { pattern: split-brain, tell: 'If two primaries accepted writes and one side was discarded, split brain is the cause.' }
  - { pattern: clock-skew, tell: "If the latest timestamp wins and one writer's clock runs ahead, the clock is the cause." }
collect:
  - the values before and after each of the two writes, with their times
  - isolation level, write concern and durability settings
  - failovers at that time
mitigations:
  - disable the code path that loses updates, or make it take a lock
  - restore the lost values from logs or the copy of the old primary
  - use compare-and-set, versions or atomic updates instead of read-modify-write
  - acknowledge writes only after a majority has them
advice:
  lasting: disable the code path at <node> that loses updates, or make it take a lock
  over:
    - 'restore the values that were overwritten at <node> from <time> on: they are still wrong'
    - use compare-and-set, versions or atomic updates instead of read-modify-write
    - acknowledge writes only after a majority has them
verify:
  - 'in a test with the original concurrency, the stored result matches the number of acknowledged updates'
  - 'occasional rejected conditional writes, which callers must retry'
provoke: |
  # PostgreSQL at its default isolation: read-modify-write by eight clients.
  psql -c 'CREATE TABLE counter (id int PRIMARY KEY, v int); INSERT INTO counter VALUES (1, 0)'
  cat >lost.sql <<'END'
  SELECT v AS seen FROM counter WHERE id = 1 \gset
  UPDATE counter SET v = :seen + 1 WHERE id = 1;
  END
  pgbench -n -f lost.sql -c 8 -t 100                # 800 transactions, no error
  psql -c 'SELECT 800 AS acknowledged, v AS stored FROM counter'
  # Expected: far fewer than 800 are stored. With the guarded write none is lost; a writer whose update
  # changes no row must read again:
  #   UPDATE counter SET v = :seen + 1 WHERE id = 1 AND v = :seen;
fault:
  operations: [changing an item, another change of it]
  inject:
    - action: hold
      what: the write that follows a read of the same item
  scenario: start two different changes of one item together
  assert: the item has both changes, or one of them was rejected
metrics:
  - acknowledged versus stored writes, from a checker that counts both
  - transactions rolled back at a failover
  - failovers, and the replication lag of the promoted node at each
alerts:
  - the checker finds fewer stored than acknowledged writes; the safe number is zero
  - a failover to a node with any replication lag; the writes it lacked are lost
incidents:
  - { title: 'Jepsen, MariaDB Galera Cluster 12.1.2: lost updates even without faults', url: "https://jepsen.io/blog/2026-03-16-mariadb-galera-cluster-12.1.2", system: MariaDB Galera }
  - { title: 'VoltDB 6.3', url: "https://aphyr.com/posts/331-jepsen-voltdb-6-3", system: VoltDB }
  - { title: 'Asynchronous replication with failover: acknowledged writes lost in Redis Sentinel', url: "https://aphyr.com/posts/287-asynchronous-replication-with-failover", system: Redis Sentinel }
references:
  - { title: 'Log messages of a MongoDB member that rolls back its writes', url: "https://github.com/bitnami/charts/issues/18231" }
false_positives:
  - a field where last-writer-wins is intended
cases:
  fires:
    - symptoms: After the failover acknowledged writes are missing.
    - symptoms: Users save a record and get the confirmation, but after a restart of the cluster their changes have vanished.
  quiet:
    - symptoms: A write was refused because the version had changed.
    - symptoms: The replica is behind, but complete.
  confusable:
    - symptoms: The write is there, but reads from a replica still return the old value.
      expect: stale-read

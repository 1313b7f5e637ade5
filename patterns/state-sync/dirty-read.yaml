id: dirty-read
title: Dirty read
status: stable
severity: high
summary: A read returns data from a write that was not committed, or was rolled back later.
sign: a read returns a write that was never committed
aliases: [read uncommitted, phantom value]
signals:
  - { signal: writes-discarded, from: any, weight: 2 }
  - { signal: stale-leader, from: any, weight: 1 }
expects:
  - a value is read that no committed write explains
  - the write that produced it was rolled back, rejected or discarded in a failover after the read
contradicts:
  - the write was committed before the read ended
  - the value was committed once and is only old
causes: [lost-update, state-divergence]
confusable:
  - { pattern: stale-read, tell: 'A stale value was committed once.' }
  - { pattern: split-brain, tell: 'Reads from the losing side of a split brain are dirty; the split brain is then the cause.' }
  - { pattern: lost-update, tell: 'If the write had been acknowledged as durable, the update was lost.' }
collect:
  - the history of the key with commits and rollbacks
  - isolation level of the reader
  - read and write concern, and the node that served the read
mitigations:
  - raise the isolation level or read with majority concern
  - check which decisions were based on the rolled-back values
  - read from the current leader only, confirmed by a lease or a quorum
verify:
  - a concurrent reader never sees the value of a write that is rolled back
  - 'more waiting or aborted transactions under a stricter isolation level'
provoke: |
  # Redis: a reader sees a write that the group discards.
  for port in 7001 7002; do
    redis-server --port $port --save '' --repl-diskless-sync-delay 0 --daemonize yes
  done; sleep 1
  a() { redis-cli -p 7001 "$@"; }; b() { redis-cli -p 7002 "$@"; }
  b REPLICAOF 127.0.0.1 7001; sleep 3
  b REPLICAOF NO ONE                     # b is promoted, a does not know
  a SET order:7 paid                     # will be discarded
  a GET order:7                          # 'paid': the reader ships the goods
  a REPLICAOF 127.0.0.1 7002; sleep 3    # a joins the new primary
  a GET order:7; b GET order:7           # (nil), (nil): no history holds the value that was read
  a SHUTDOWN NOSAVE; b SHUTDOWN NOSAVE
  # In one MySQL server: SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED, SELECT while
  # another session has updated the row, then let that session ROLLBACK.
fault:
  operations: [a write that is rolled back, reading the same item]
  inject:
    - action: hold
      what: the ROLLBACK or the compensating write of an operation that fails
  scenario: start that operation together with a reader of the same item
  assert: the reader never sees the value that is undone
metrics:
  - transactions rolled back at a failover, and reads served by that node since the last common position
  - reads below majority or below committed isolation, by client
  - reads from members that were demoted
alerts:
  - a node that served reads is rolled back; every such read is suspect and its users must be notified
incidents:
  - { title: 'VoltDB 6.3', url: "https://aphyr.com/posts/331-jepsen-voltdb-6-3", system: VoltDB }
  - { title: 'Jepsen, MongoDB stale reads: reads return data of writes that never should have occurred', url: "https://aphyr.com/posts/322-call-me-maybe-mongodb-stale-reads", system: MongoDB }
  - { title: 'Jepsen, Redis-Raft 1b3fbf6: aborted reads', url: "https://jepsen.io/analyses/redis-raft-1b3fbf6", system: Redis-Raft }
references:
  - { title: 'Log messages of a MongoDB member that rolls back its writes', url: "https://github.com/bitnami/charts/issues/18231" }
false_positives:
  - a session that reads its own write before it commits
cases:
  fires:
    - symptoms: A transaction read a value of another transaction that was later rolled back.
    - symptoms: 'The checker finds anomalies at repeatable read: a read sees only part of a committed transaction.'
  quiet:
    - symptoms: A read from the replica was two seconds old.
    - symptoms: The order of two messages was wrong.
  confusable:
    - symptoms: A client does not see its own write, because it reads from a replica that is behind.
      expect: stale-read

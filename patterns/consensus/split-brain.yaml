id: split-brain
title: Split brain
status: stable
severity: critical
role: independent
summary: Two nodes act as leader, primary or master at the same time and both accept writes.
sign: two nodes take writes as leader at the same time
aliases: [dual primary, two masters, double leader, dual leader]
signals:
  - { signal: clusters-merging, from: any, weight: 1 }
  - { signal: role-primary, from: any, weight: 3, times: 2 }
  - { signal: rival-leaders, from: any, weight: 3 }
  - { signal: stale-leader, from: any, weight: 3 }
  - { signal: leader-elected, from: any, weight: 1, times: 2 }
  - { signal: failover-started, from: peer, weight: 1 }
  - { signal: writes-discarded, from: culprit, weight: 3 }
  - { signal: replication-diverged, from: any, weight: 2 }
  - { signal: full-resync, from: culprit, weight: 1 }
  - { signal: partition-detected, from: any, weight: 1 }
stated:
  - signals: [rival-leaders]
    culprit: none
    title: <node> reported more than one leader
expects:
  - a second node became primary before the first stepped down
  - the first keeps accepting writes, which clients on its side see as successful
  - after the partition heals, one is demoted and its writes are discarded
contradicts:
  - the old primary was down, or had stepped down, before the new one took over
  - the old primary rejected writes while it was partitioned
causes: [lost-update, state-divergence, split-brain-recovery, dirty-read]
confusable:
  - { pattern: network-partition, tell: 'A partition alone is not split brain; the old primary must have accepted writes.' }
  - { pattern: stale-leader, tell: 'A stale leader only serves or tries to write; here both have writes accepted.' }
  - { pattern: node-crash, tell: 'A failover after a crash leaves only one primary.' }
  - { pattern: vote-manipulation, tell: 'If both leaders have the same term, a vote was cast twice.' }
collect:
  - role of every node over time, with who accepted writes
  - replication positions of both primaries at the split and after it healed
  - fencing and minimum-replica settings
mitigations:
  - stop writes to one of the two immediately (read-only, fence, or take it off the network)
  - keep a copy of the data of the side that will lose
  - decide which side is authoritative, then rebuild the other from it
  - reconcile the writes of the losing side with their owners
  - require a minimum of connected replicas, leases or fencing so that it cannot happen again
advice:
  lasting: stop writes to one of the two leaders immediately (read-only, fence, or take it off the network); the fault is on <node>
  over:
    - "find what was written to <node> from <time> on and save it (backups, the clients' logs): the losing side's writes are discarded"
    - reconcile the writes of the losing side with their owners
    - make a leader reject writes when it loses its majority, or fence it before another is promoted
verify:
  - exactly one node accepts writes, and the other one follows it; both hold the same data
  - 'writes from the losing side that were not kept, merged or reported; repeat the partition in a test and confirm that one side rejects writes'
provoke: |
  # Redis: a primary and its replica; the replica is promoted while the primary still serves.
  for port in 7001 7002; do
    redis-server --port $port --save '' --repl-diskless-sync-delay 0 --daemonize yes
  done; sleep 1
  a() { redis-cli -p 7001 "$@"; }; b() { redis-cli -p 7002 "$@"; }
  b REPLICAOF 127.0.0.1 7001; sleep 3
  b REPLICAOF NO ONE                       # the failover that does not fence a
  a SET from-a 1; b SET from-b 1           # both say OK
  a ROLE | head -1; b ROLE | head -1       # master, master
  a REPLICAOF 127.0.0.1 7002; sleep 3      # recovery: a is demoted
  a EXISTS from-a; a EXISTS from-b         # 0, 1: an acknowledged write is gone
  a SHUTDOWN NOSAVE; b SHUTDOWN NOSAVE
  # Prevention: CONFIG SET min-replicas-to-write 1 on a. After the failover its writes are rejected with
  # NOREPLICAS.
fault:
  inject:
    - action: partition
      what: "the leader from its peers at a write (target: SERVICE.leader), for longer than the failover takes"
  scenario: keep writing to every node while the failover runs
  assert: no two nodes acknowledge writes at the same time, and no acknowledged write is missing afterwards
  recipe: valkey
metrics:
  - nodes that claim the primary role; Kafka ActiveControllerCount summed over brokers
  - writes per second and node
  - connected replicas per primary (connected_slaves in Redis INFO)
alerts:
  - more than one node claims the primary role for longer than one heartbeat interval; this never happens in a healthy cluster
  - a primary accepts writes with no connected replica for 10 seconds; if it is the isolated side, each such write will be lost
incidents:
  - { title: 'October 21 post-incident analysis', url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/", system: MySQL and Orchestrator }
  - { title: 'Jepsen, Redis-Raft 1b3fbf6: split brain leads to lost updates', url: "https://jepsen.io/analyses/redis-raft-1b3fbf6", system: Redis-Raft }
  - { title: 'Leadership was not revoked when establishing it failed; two servers could function as a leader', url: "https://github.com/hashicorp/nomad/pull/3890", system: Nomad }
  - { title: 'Call me maybe, RabbitMQ', url: "https://aphyr.com/posts/315-call-me-maybe-rabbitmq", system: RabbitMQ }
references:
  - { title: 'Asynchronous replication with failover: several primaries at once in Redis Sentinel', url: "https://aphyr.com/posts/287-asynchronous-replication-with-failover" }
  - { title: 'Log messages of a repmgr standby that promoted itself while its primary was up', url: "https://github.com/bitnami/bitnami-docker-postgresql-repmgr/issues/118" }
false_positives:
  - a planned switchover in which the old primary is demoted first
  - a system with several writers by design, such as multi-primary replication
cases:
  fires:
    - symptoms: After the failover both database servers are primary and both accept writes.
    - logs: |-
        10:00:00 db-1 promoted to primary
        10:00:01 db-1 is now the primary
        10:00:04 db-2 promoted to primary
        10:00:05 db-2 is now the primary
  quiet:
    - symptoms: The primary crashed and was down; its standby took over within seconds.
    - symptoms: The network between the racks was cut for a minute; the smaller side stopped serving.
  confusable:
    - symptoms: The former leader was paused, lost its lease, woke up and still sent writes, which were fenced.
      expect: stale-leader

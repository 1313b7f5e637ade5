id: quorum-loss
title: Quorum loss
status: stable
severity: critical
summary: Fewer members are alive or reachable than a quorum requires, so writes and often reads stop.
sign: too few members are up or reachable, so writes stop
aliases: [no quorum, lost majority, cluster has no leader, insufficient replicas]
signals:
  - { signal: quorum-lost, from: any, weight: 3 }
  - { signal: leader-stepped-down, from: any, weight: 2 }
  - { signal: leader-lost, from: any, weight: 2 }
  - { signal: election-started, from: any, weight: 1 }
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: peer-unreachable, from: any, weight: 1 }
stated:
  - signals: [quorum-lost]
    culprit: none
    title: <node> reported that it has no quorum
    min_lines: 2
expects:
  - at least half of the voting members are down, silent or unreachable at the same time
  - the remaining members keep starting elections and none wins
  - writes fail everywhere until a member returns
contradicts:
  - a leader was elected and served throughout
  - a majority of members was up and connected
causes: [consensus-timeout, retry-storm, latency-spike, throughput-collapse, cascading-failure, message-loss, message-delay, split-brain-recovery]
confusable:
  - { pattern: leader-election-churn, tell: 'In election churn leaders are elected and then lost; without a quorum none is elected.' }
  - { pattern: network-partition, tell: 'If the missing members are running on the other side of a partition, the partition is the cause.' }
  - { pattern: node-crash, tell: 'One crash in a three-node cluster leaves a quorum.' }
  - { pattern: consensus-timeout, tell: 'If a leader exists and some writes commit, the majority is available but slow.' }
collect:
  - list of voting members and the state of each
  - the last log lines of the missing members
  - membership changes in the preceding days (a dead member never removed)
mitigations:
  - bring back one of the missing members; this is the fastest way to recover
  - fix what took them down (disk, network, crash) before any forced reconfiguration
  - only if their data is permanently lost, restore from a snapshot or force a new cluster on the member with the newest data
  - remove dead members from the configuration before adding new ones
advice:
  lasting: bring back one of the missing members (<node>); this is the fastest way to recover
  over:
    - check that <node> caught up, then find what they had in common at <time> (host, rack, switch, a restart that did not wait)
    - 'notify the owners of failed requests: a write that timed out may or may not have been applied'
    - spread the members so that no single failure takes down a majority
verify:
  - a write succeeds, and every member reports the same leader and the same log position within seconds
  - 'writes lost in a forced reconfiguration; compare the latest acknowledged writes with the stored data'
provoke: |
  # Three etcd members on one machine; two are killed.
  peers=m1=http://127.0.0.1:12381,m2=http://127.0.0.1:12382,m3=http://127.0.0.1:12383
  for i in 1 2 3; do
    etcd --name m$i --data-dir m$i --initial-cluster $peers \
      --initial-advertise-peer-urls http://127.0.0.1:1238$i --listen-peer-urls http://127.0.0.1:1238$i \
      --advertise-client-urls http://127.0.0.1:1237$i --listen-client-urls http://127.0.0.1:1237$i >m$i.log 2>&1 &
    echo $! >m$i.pid
  done; sleep 4
  kill -9 $(cat m2.pid m3.pid); sleep 4
  ETCDCTL_API=3 etcdctl --endpoints 127.0.0.1:12371 --command-timeout=3s put k v
  curl -s 127.0.0.1:12371/metrics | grep '^etcd_server_has_leader'
  tail -4 m1.log; kill -9 $(cat m1.pid)
  # Expected: the write fails, has_leader is 0, and the survivor becomes candidate and requests votes
  # without a response. Start m2 again with the same command: a leader is elected at once.
fault:
  inject:
    - action: partition
      what: "a majority of the members from the rest at a write (target: a list of them), for longer than the election timeout"
  scenario: write through a member of the minority during and after the partition
  assert: no write is acknowledged without a majority, and writes succeed again afterwards
metrics:
  - healthy voting members versus the quorum size
  - etcd_server_has_leader per member
  - etcd_server_proposals_pending, etcd_server_proposals_failed_total
  - Kafka OfflinePartitionsCount and partitions below their minimum in-sync replicas
alerts:
  - healthy voters equal the quorum size; page now, because the next failure stops the cluster
  - etcd_server_has_leader is 0 for a minute on any member; an ordinary election takes seconds
  - Kafka OfflinePartitionsCount above 0; such a partition can neither be written nor read
incidents:
  - { title: 'Stream has no quorum and stalls', url: "https://github.com/nats-io/nats-server/issues/4044", system: NATS }
  - { title: 'Two of three pods deleted; the operator ends with lost quorum and does not recover the cluster', url: "https://github.com/coreos/etcd-operator/issues/1972", system: etcd }
  - { title: 'etcd is unable to recover when quorum is lost', url: "https://github.com/helm/charts/issues/9664", system: etcd }
references:
  - { title: 'Log messages of streams and consumers without quorum', url: "https://github.com/nats-io/nats-server/issues/2737" }
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
  - { title: 'Kafka, broker and controller metrics', url: "https://docs.confluent.io/platform/current/kafka/broker-metrics.html" }
  - { title: 'Transient and permanent quorum loss, and recovery', url: "https://github.com/gardener/etcd-druid/pull/446" }
  - { title: 'Log messages of a Temporal ring without hosts', url: "https://github.com/temporalio/temporal-render-simple/issues/7" }
  - { title: 'Log messages of Vault without an active node', url: "https://github.com/hashicorp/vault/issues/20336" }
false_positives:
  - a cluster that is still forming has no quorum until enough members are up
  - a planned shutdown of the whole cluster
cases:
  fires:
    - symptoms: After two of three nodes failed the rest has no majority and refuses all writes.
    - logs: |-
        2026-03-01 10:00:00 [Note] WSREP: Received NON-PRIMARY.
        2026-03-01 10:00:01 [Warning] WSREP: no quorum, the node is not in the primary component
  quiet:
    - symptoms: The leader was moved to another node on purpose and nothing else happened.
    - symptoms: The disk of the leader needs two seconds for an fsync.
  confusable:
    - symptoms: A leader is elected again every minute and loses the role soon after, while all three servers are up.
      expect: leader-election-churn

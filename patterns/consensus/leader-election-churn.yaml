id: leader-election-churn
title: Leader election churn
status: stable
severity: critical
summary: Leadership changes repeatedly, and little work gets done between elections.
sign: the term keeps rising, and no leader lasts
aliases: [election storm, unstable leader, leadership flapping, frequent leader changes]
signals:
  - { signal: election-started, from: any, weight: 2, times: 2 }
  - { signal: leader-elected, from: any, weight: 2, times: 2 }
  - { signal: leader-lost, from: any, weight: 2, times: 2 }
  - { signal: leader-stepped-down, from: any, weight: 2, times: 2 }
  - { signal: higher-term-seen, from: any, weight: 1 }
  - { signal: heartbeat-late, from: culprit, weight: 2, times: 2 }
expects:
  - three or more leaders or terms in a short time
  - heartbeats that are late or lost before each election
  - client errors around each change
contradicts:
  - one election after one fault, and then a stable leader
  - no leader is ever elected
causes: [state-divergence, lost-update, replication-lag, latency-spike, consensus-timeout, throughput-collapse, stale-leader]
confusable:
  - { pattern: quorum-loss, tell: 'Without a quorum, terms increase but no candidate wins.' }
  - { pattern: slow-disk, tell: 'If the leader''s disk is slow before each loss, the disk is the cause.' }
  - { pattern: asymmetric-partition, tell: 'If the same node always starts the election while the others still reach the leader, its link is the cause.' }
  - { pattern: membership-flapping, tell: 'If one member keeps leaving and rejoining and elections follow, that member is the cause.' }
  - { pattern: process-pause, tell: 'If each leader stops logging and then steps down, pauses are the cause.' }
collect:
  - term, leader and time of every change on all members
  - disk sync times, garbage-collection pauses and CPU of the leader before each loss
  - round-trip time between members versus heartbeat and election timeouts
mitigations:
  - find which node starts the elections and why it misses heartbeats (disk, CPU, pause, link)
  - remove that cause; move the member or the noisy neighbor
  - raise heartbeat and election timeouts to at least ten times the round-trip time between sites
  - enable pre-vote and check-quorum
advice:
  lasting: find which of <node> starts the elections and why it misses heartbeats (disk, CPU, pause, link)
  over:
    - find what made <node> miss heartbeats from <time> on (sync times, CPU, garbage collection, packet loss)
    - raise heartbeat and election timeouts to at least ten times the round-trip time between sites
    - enable pre-vote and check-quorum
verify:
  - one leader and one term for at least an hour of usual load, no late heartbeats
  - 'slower failovers if election timeouts were raised; kill the leader in a test and measure one'
provoke: |
  # Three etcd members on one machine; each leader in turn is paused past the election timeout of 1 s.
  peers=m1=http://127.0.0.1:12381,m2=http://127.0.0.1:12382,m3=http://127.0.0.1:12383
  for i in 1 2 3; do
    etcd --name m$i --data-dir m$i --initial-cluster $peers \
      --initial-advertise-peer-urls http://127.0.0.1:1238$i --listen-peer-urls http://127.0.0.1:1238$i \
      --advertise-client-urls http://127.0.0.1:1237$i --listen-client-urls http://127.0.0.1:1237$i >m$i.log 2>&1 &
    echo $! >m$i.pid
  done; sleep 4
  for n in 1 2 3; do
    for i in 1 2 3; do
      curl -s -m 1 127.0.0.1:1237$i/metrics | grep -q '^etcd_server_is_leader 1' && leader=$(cat m$i.pid)
    done
    kill -STOP $leader; sleep 3; kill -CONT $leader; sleep 2
  done
  curl -s 127.0.0.1:12371/metrics | grep -E '^etcd_server_(leader_changes|has_leader)'
  grep -hE 'became leader|lost leader' m?.log; kill -9 $(cat m?.pid)
  # Expected: the term rises with each round, 'lost leader' and 'became leader' alternate between members.
fault:
  inject:
    - action: pause
      what: each new leader at the line that announces it (one fault for each nth), for longer than the election timeout
  scenario: keep writing while the members elect
  assert: one leader lasts after the last pause, and no acknowledged write is missing
metrics:
  - etcd_server_leader_changes_seen_total, etcd_server_is_leader, raft term
  - etcd_server_heartbeat_send_failures_total
  - etcd_disk_wal_fsync_duration_seconds, 99th percentile, on the leader
  - etcd_network_peer_round_trip_time_seconds versus the heartbeat interval
  - Kafka LeaderElectionRateAndTimeMs and ActiveControllerCount
alerts:
  - more than 3 leader changes within an hour; a rolling restart of three nodes causes at most that many
  - a late heartbeat on the leader twice within 5 minutes; this precedes loss of leadership and leaves time to act
  - the sum of ActiveControllerCount over all Kafka brokers is not 1
incidents:
  - { title: 'Frequent leader elections behind a slow disk', url: "https://github.com/etcd-io/etcd/issues/13587", system: etcd }
  - { title: 'Frequent leader elections under Kubernetes', url: "https://github.com/etcd-io/etcd/issues/13169", system: etcd }
  - { title: 'Cluster loses leadership, with late heartbeats between the servers', url: "https://github.com/hashicorp/nomad/issues/1369", system: Nomad }
  - { title: 'Cluster is unstable as leader election keeps triggering', url: "https://github.com/hashicorp/nomad/issues/4330", system: Nomad }
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd }
references:
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
  - { title: 'etcd alerts, including the number of leader changes per hour', url: "https://docs.mirantis.com/mosk/26.2/ops/stacklight-operations/alerts/generic/etcd-alerts.html" }
  - { title: 'Kafka, broker and controller metrics', url: "https://docs.confluent.io/platform/current/kafka/broker-metrics.html" }
false_positives:
  - one or two elections while a cluster forms
  - one leader change for each step of a rolling restart
cases:
  fires:
    - symptoms: Every few minutes another node becomes leader; elections never stop and the term climbs.
    - logs: |-
        10:00:01 node-1 raft: became leader at term 12
        10:00:09 node-1 raft: lost leader at term 12
        10:00:10 node-2 raft: starting election
        10:00:11 node-2 raft: became leader at term 13
        10:00:19 node-2 raft: lost leader at term 13
        10:00:20 node-3 raft: starting election
        10:00:21 node-3 raft: became leader at term 14
  quiet:
    - symptoms: One planned leader change during the upgrade, then the cluster was calm.
    - logs: |-
        10:00:01 node-1 raft: became leader at term 2
        10:00:02 node-1 server is ready to serve client requests
  confusable:
    - symptoms: Two of three servers are gone for good, so the last one never becomes leader.
      expect: quorum-loss

id: network-partition
title: Network partition
status: stable
severity: critical
summary: A node or a group of nodes cannot reach the rest while both sides keep running. Each side sees the other as down.
sign: both sides keep running, and each sees the other as down
aliases: [partition, netsplit, isolated node, cluster split, network split]
signals:
  - { signal: clusters-merging, from: any, weight: 1 }
  - { signal: partition-detected, from: any, weight: 3 }
  - { signal: peer-unreachable, from: peer, weight: 2 }
  - { signal: peer-unreachable, from: culprit, weight: 2 }
  - { signal: connection-timeout, from: peer, weight: 2 }
  - { signal: no-route, from: any, weight: 2 }
  - { signal: quorum-lost, from: culprit, weight: 1 }
  - { signal: leader-stepped-down, from: culprit, weight: 1 }
  - { signal: leader-lost, from: any, weight: 1 }
  - { signal: peer-reachable, from: any, weight: 1 }
stated:
  - signals: [partition-detected]
    culprit: none
    title: <node> reported a network partition
  - signals: [link-down]
    culprit: writer
    title: a network interface of <node> went down
expects:
  - both sides report the other as unreachable, and report it within one failure-detection time
  - the isolated node keeps logging during the partition
  - connections fail with a timeout or "no route to host", not "connection refused"
  - all links recover at the same time when the partition heals
  - clients on the majority side see at most a short gap, clients on the minority side see errors throughout
contradicts:
  - the suspected node logged nothing in that time, or restarted with a startup banner
  - the suspected node logged a graceful shutdown just before
  - the only errors are "connection refused" (the host responds, so the network works)
  - only one pair of nodes reports errors while both reach all others
causes: [quorum-loss, leader-election-churn, split-brain, stale-leader, replication-lag, cascading-failure, message-loss, message-delay, membership-flapping, split-brain-recovery, partition-detection-delay, latency-spike, state-divergence, retry-storm, connection-exhaustion, throughput-collapse, dns-failure, message-duplication]
confusable:
  - { pattern: node-crash, tell: 'A crashed node logs nothing and restarts with a startup banner; a partitioned one keeps logging.' }
  - { pattern: process-pause, tell: 'A paused process has a gap in its own log and then resumes with the same process id; a partitioned one has a gap only if all that it logs is work that reaches it.' }
  - { pattern: asymmetric-partition, tell: 'In a full partition every link between the sides fails in both directions; in a partial one only some links or one direction do.' }
  - { pattern: membership-flapping, tell: 'Flapping is many short outages; a partition is one long outage.' }
  - { pattern: dns-failure, tell: 'If addresses can be reached and only names fail, the resolver is at fault.' }
  - { pattern: partition-detection-delay, tell: 'If the link was down long before any node reported it, the slow detection is a separate fault.' }
collect:
  - logs from both sides for the minute before and after, especially from the unreachable node
  - a reachability matrix (each node to each node, on the cluster ports) during the event
  - firewall, security-group and routing changes at that time
  - switch and interface counters, kernel log of the hosts
mitigations:
  - locate the partition (ping and TCP to the cluster ports between all nodes) and revert the last network or firewall change
  - keep clients on the side that has the majority; take the minority out of the load balancer
  - do not force a new leader or bootstrap on the minority side
  - after the partition heals, check that every replica has caught up before failing back
  - look for writes that were accepted on both sides
advice:
  lasting: locate the partition (ping and TCP to the cluster ports, from <node> to its peers and back) and revert the last network or firewall change
  over:
    - find what partitioned <node> at <time> (firewall or route changes, link events in the kernel log, the switch), or it will recur
    - check that any replica on <node> has caught up before failing back
    - look for work that failed during the partition, and for writes that the minority side accepted
verify:
  - every node lists all others as reachable, and all replicas have caught up
  - writes accepted on both sides; clients left on the wrong side; a repeat with the next firewall change
provoke: |
  # On the node to partition, drop all traffic to and from its peers. Your own shell stays connected.
  PEERS="10.0.0.1 10.0.0.2"
  for p in $PEERS; do iptables -I INPUT -s "$p" -j DROP; iptables -I OUTPUT -d "$p" -j DROP; done
  sleep 60
  for p in $PEERS; do iptables -D INPUT -s "$p" -j DROP; iptables -D OUTPUT -d "$p" -j DROP; done
  # Use DROP, not REJECT: a partitioned network returns nothing, while REJECT looks like a crashed
  # process.
  # Expected: both sides report the other within one failure-detection time; the partitioned node keeps
  # logging; clients that reach only that node get errors; when it heals all links recover together.
fault:
  inject:
    - action: partition
      what: "one member from its peers at a write (target: SERVICE.leader or SERVICE.follower), for longer than the failure detector waits"
  scenario: keep writing, and read from every member
  assert: writes through the majority succeed, no read is stale, and the member has all writes afterwards
  recipe: etcd
metrics: [connected peers per node, failed heartbeats per peer pair, cluster size as each node sees it, TCP retransmissions, 'leader changes (etcd: etcd_server_leader_changes_seen_total), whether a leader is known (etcd_server_has_leader)']
alerts:
  - a node sees fewer members than the cluster has for longer than one failure-detection time plus a restart. A rolling restart stays below that.
  - two nodes report different cluster sizes for a minute. After a plain crash all survivors agree.
incidents:
  - { title: 'October 21 post-incident analysis', url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/", system: MySQL and Orchestrator }
  - { title: 'Call me maybe, RabbitMQ', url: "https://aphyr.com/posts/315-call-me-maybe-rabbitmq", system: RabbitMQ }
  - { title: 'One half-detached agent sends failure rumours through the whole cluster', url: "https://github.com/hashicorp/consul/issues/5928", system: Consul }
references:
  - { title: 'etcd metrics', url: "https://etcd.io/docs/v3.3/metrics/" }
  - { title: 'Log messages of a partitioned Apache Ignite node', url: "https://github.com/nextflow-io/nextflow/issues/830" }
  - { title: 'Log messages of repmgr when it cannot reach its upstream', url: "https://github.com/EnterpriseDB/repmgr/issues/573" }
  - { title: 'Log messages of librdkafka when it loses its brokers', url: "https://github.com/confluentinc/librdkafka/issues/1101" }
  - { title: 'Log messages of a Pulsar broker that loses ZooKeeper', url: "https://github.com/apache/pulsar/issues/16140" }
false_positives:
  - a node that is being restarted looks unreachable to its peers for a few seconds
  - peers that are not up yet while a cluster forms
cases:
  fires:
    - symptoms: The network between the two data centres was cut; the nodes on both sides lost contact with the others.
    - logs: |-
        10:00:00 rmq1 [error] Mnesia(rabbit@rmq1): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@rmq2}
        10:00:00 rmq1 [warning] node rabbit@rmq2 down: net_tick_timeout
  quiet:
    - symptoms: One process was killed by the kernel for lack of memory.
    - symptoms: The page takes ten seconds to load.
  confusable:
    - symptoms: One server died with a segmentation fault; its port refuses connections until it is restarted.
      expect: node-crash

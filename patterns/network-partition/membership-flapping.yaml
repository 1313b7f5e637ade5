id: membership-flapping
title: Membership flapping
status: stable
severity: high
summary: A member repeatedly leaves and rejoins, and each change triggers an election, a rebalance or a resync.
sign: a member leaves and rejoins again and again
aliases: [flapping node, link flap, rebalance loop, bouncing member]
signals:
  - { signal: peer-unreachable, from: peer, weight: 1, times: 2 }
  - { signal: peer-reachable, from: peer, weight: 2, times: 2 }
  - { signal: member-suspected, from: peer, weight: 1, times: 2 }
  - { signal: member-joined, from: peer, weight: 1, times: 2 }
  - { signal: member-left, from: peer, weight: 1, times: 2 }
  - { signal: member-removed, from: peer, weight: 1, times: 2 }
  - { signal: session-replaced, from: any, weight: 2, times: 3 }
expects:
  - the same member leaves and rejoins three or more times in a short period, as reported by more than one observer
  - the member itself does not restart
  - the interval between drops matches the failure detector's period, or a periodic load on the member
contradicts:
  - the member left once and did not return
  - each return is preceded by a startup banner of the member (it restarts)
causes: [leader-election-churn, split-brain, latency-spike, replication-lag, message-duplication, throughput-collapse]
confusable:
  - { pattern: crash-loop, tell: 'In a crash loop each rejoin has a startup banner; here the process keeps running.' }
  - { pattern: network-partition, tell: 'One long outage is a partition.' }
  - { pattern: process-pause, tell: 'Repeated pauses leave gaps in the member''s own log.' }
  - { pattern: asymmetric-partition, tell: 'If the same two observers always disagree about the member, one link is bad and the member does not flap.' }
  - { pattern: leader-election-churn, tell: 'If only leadership moves and all members stay, it is election churn.' }
collect:
  - the time of each leave and rejoin, and the interval between them
  - the member's own log, pauses and CPU throttling at those times
  - packet loss and link state of its network port
mitigations:
  - take the flapping member out of the group so that the rest is stable
  - check its link, CPU quota and garbage collection against the heartbeat timeout
  - give the failure detector more slack (timeout, multiplier, session time) if the member is only slow
  - re-add it after it has been stable for a while
advice:
  lasting: take <node> out of the group so that the rest is stable
  over:
    - 'check the link, CPU quota and garbage collection of <node> from <time> on against the heartbeat timeout: the flapping may resume'
    - give the failure detector more slack (timeout, multiplier, session time) if the member was only slow
verify:
  - the membership stays unchanged for an hour, under load
  - the removed member not catching up; slower failure detection if the timeout was raised
provoke: |
  # Repeatedly partition one member for longer than the failure detector's timeout, then reconnect it.
  PEERS="10.0.0.1 10.0.0.2"
  for round in 1 2 3 4 5; do
    for p in $PEERS; do iptables -I INPUT -s "$p" -j DROP; iptables -I OUTPUT -d "$p" -j DROP; done
    sleep 20
    for p in $PEERS; do iptables -D INPUT -s "$p" -j DROP; iptables -D OUTPUT -d "$p" -j DROP; done
    sleep 20
  done
  # Expected: at the peers five pairs of "failed" and "joined", and after each a rebalance, election or
  # resync. The member's own log shows no startup banner in between.
metrics: [joins and leaves per minute and member, rebalances per hour, heartbeat round-trip time, packet loss, CPU throttling of the member]
alerts:
  - the same member leaves and joins three times in ten minutes. A restart accounts for one, a deployment for one.
  - a consumer group rebalances more than twice in ten minutes outside of a deployment. While it rebalances it consumes nothing.
incidents:
  - { title: 'Node health constantly flapping in a large cluster', url: "https://github.com/hashicorp/consul/issues/1337", system: Consul }
  - { title: 'Only one server flaps its membership all the time', url: "https://github.com/hashicorp/consul/issues/3141", system: Consul }
  - { title: 'A sleep in the handler stops heartbeats, the consumer leaves and rejoins in a loop', url: "https://github.com/dpkp/kafka-python/issues/2070", system: Kafka }
references:
  - { title: 'Log lines of members that fail and join', url: "https://github.com/hashicorp/consul/issues/1337" }
  - { title: 'Broker log of members removed on heartbeat expiration', url: "https://github.com/spring-attic/spring-cloud-stream-binder-kafka/issues/664" }
false_positives:
  - a rolling restart takes each member out and back once
cases:
  fires:
    - symptoms: A healthy node is marked failed and alive again every few minutes.
    - logs: |-
        10:00:00 seed gossip: node-2 is now DOWN
        10:00:12 seed gossip: node-2 is now UP
        10:01:40 seed gossip: node-2 is now DOWN
        10:01:52 seed gossip: node-2 is now UP
  quiet:
    - symptoms: A node was removed from the cluster by an operator.
    - logs: |-
        10:00:00 seed gossip: node-2 is now UP
        10:00:01 seed gossip: node-3 is now UP
  confusable:
    - symptoms: The process crashes on startup and the supervisor restarts it over and over.
      expect: crash-loop

id: asymmetric-partition
title: Asymmetric or partial partition
status: stable
severity: critical
summary: Traffic fails in only one direction, or between one pair of nodes, while both still reach others. Nodes disagree on which are alive.
sign: only one direction or one pair of nodes fails
aliases: [partial partition, one-way partition, non-transitive network, half-open link]
signals:
  - { signal: partition-detected, from: any, weight: 1 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
  - { signal: member-suspected, from: any, weight: 1 }
  - { signal: connection-timeout, from: any, weight: 1 }
  - { signal: election-started, from: culprit, weight: 1 }
  - { signal: higher-term-seen, from: any, weight: 1 }
  - { signal: vote-refused, from: any, weight: 1 }
expects:
  - exactly one pair (or one direction) is reported as broken; a third node keeps both links
  - the node that cannot reach the leader starts elections, which the other nodes reject because they still reach it
  - nodes are repeatedly suspected and then confirmed alive
  - calls between the affected pair time out while both respond to a third node
contradicts:
  - all other nodes lost the same node at the same time
  - the node reported as unreachable logs nothing
causes: [quorum-loss, leader-election-churn, split-brain, stale-leader, replication-lag, cascading-failure, message-loss, message-delay, membership-flapping, split-brain-recovery, partition-detection-delay, latency-spike, state-divergence, retry-storm, connection-exhaustion, throughput-collapse]
confusable:
  - { pattern: network-partition, tell: 'In a full partition all nodes on one side lose all on the other; here a third node reaches both.' }
  - { pattern: tls-auth-failure, tell: 'A rejected certificate or password is named in the error, and the TCP connection succeeds.' }
  - { pattern: dns-failure, tell: 'A name that one node resolves differently breaks one direction too; the error then names the resolver.' }
  - { pattern: leader-election-churn, tell: 'Elections that one node keeps starting, and that the others reject while they reach the leader, indicate this partition; elections from any node do not.' }
  - { pattern: membership-flapping, tell: 'In flapping all observers see the member leave and rejoin together; here the observers contradict each other at the same moment.' }
collect:
  - each node's view of every other node, as a matrix over time
  - a packet capture on both ends of the broken pair
  - firewall rules and routes on both hosts, and the MTU on the path
mitigations:
  - build the reachability matrix; the failing pair or direction identifies the link
  - drain or restart the node with the bad link so that the rest agrees on the membership
  - repair the link (firewall rule, route, cable, MTU, switch) before the node rejoins
  - enable pre-vote, check-quorum or indirect probes where the system has them
advice:
  lasting: test the links of <node> in both directions (nc -vz to the cluster ports), and check the firewall rules and routes at both ends
  over:
    - find what changed on the links of <node> at <time> (firewall rule, route, MTU, switch port), or it will recur
    - check that all members agree on the membership again
    - enable pre-vote, check-quorum or indirect probes where the system has them
verify:
  - each node reaches each other one, in both directions, on the cluster ports
  - the same rule, route or switch affecting other pairs; the excluded node not catching up
provoke: |
  # Three nodes a, b and c; run on node a. It stops receiving from b, b still receives from a, and c keeps
  # both links.
  B=10.0.0.2
  iptables -I INPUT -s "$B" -j DROP
  sleep 60
  iptables -D INPUT -s "$B" -j DROP
  # To block both directions, drop output as well.
  #   iptables -I OUTPUT -d "$B" -j DROP
  # Expected: a and b report each other as unreachable, and c reports neither. If b was the leader, a
  # requests votes and c rejects them, because c still reaches the leader. A reachability matrix has one
  # bad cell, not a row.
fault:
  inject:
    - action: partition
      what: "one member in one direction (direction: in or out) or from one peer (others), for longer than the failure detector waits"
  scenario: keep writing through each member in turn, and retry as the real client does
  assert: the others keep one leader, and each acknowledged write is applied once
  recipe: nats
metrics: [peers that each node sees as up (a matrix), indirect versus direct probe failures, elections started per node, votes rejected because a leader is known, packet loss per direction]
alerts:
  - two nodes disagree on whether a third is alive for more than twice the failure-detection time. Nodes agree on a plain failure by then, so this means a partial partition.
  - one node starts three or more elections in five minutes that the others reject. A node that reaches its leader starts none.
incidents:
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd }
  - { title: 'A separated server enters an endless election loop and the others refuse its votes', url: "https://github.com/hashicorp/consul/issues/4084", system: Consul }
  - { title: 'A node that can send but not receive disrupts a whole Raft group', url: "https://github.com/Hoverbear/old-raft-rs/issues/27", system: c5 (Raft) }
references:
  - { title: 'Consul server log of rejected votes', url: "https://github.com/hashicorp/consul/issues/4084" }
false_positives:
  - one node notices the loss of a peer some seconds later than the others
  - a restarting peer is seen as up by some nodes and down by others for one probe interval
cases:
  fires:
    - symptoms: Node A and node B cannot reach each other, but both reach node C, so they disagree on who is alive.
    - symptoms: 'Traffic works in one direction only: the server receives from the agent, but its answers never get through.'
  quiet:
    - symptoms: All nodes of the second rack lost contact with the first.
    - symptoms: The certificate of one node has expired.
  confusable:
    - symptoms: A switch failed and one half of the cluster is cut off from the other half.
      expect: network-partition

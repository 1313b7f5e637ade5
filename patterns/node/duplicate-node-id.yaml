id: duplicate-node-id
title: Duplicate node id
status: stable
severity: high
summary: Two running nodes have the same id or name, usually because one is a clone; the second is rejected, or they keep evicting each other.
sign: two nodes with one id reject or evict each other
aliases: [conflicting node ID, same server_uuid, duplicate broker id, cloned machine]
signals:
  - { signal: id-in-use, from: culprit, weight: 3 }
stated:
  - signals: [id-in-use]
    culprit: none
    title: <node> reported an id that is already in use
expects:
  - log lines that show one id or name with two addresses
  - the errors begin when one of the two starts, and continue while both run
contradicts:
  - it clears within a session timeout, as when a restarted node conflicts with its old session
  - the mismatched ids are cluster ids
causes: [crash-loop, node-crash, network-partition, asymmetric-partition, replication-lag, membership-flapping, split-brain, version-skew, concurrent-update-conflict, stale-read]
confusable:
  - { pattern: cluster-id-mismatch, tell: 'In a cluster id mismatch two ids differ that should be equal; here two are equal that should differ.' }
  - { pattern: membership-flapping, tell: 'A flapping member has one address, and stopping the other machine does not bring it back.' }
collect:
  - the id and the name of each node, from its data directory and its settings
  - how the newer of the two was created (a clone, a restored snapshot, a template)
mitigations:
  - stop the newer of the two
  - give it a unique id, or empty its data directory if the id is stored there, and add it as a new member
  - fix the image or template so that the id is generated at first start
advice:
  lasting: stop <node>, give it a unique id and add it as a new member; the quoted lines name the other node
  over:
    - find out how <node> got another node's id at <time> (a clone, a restored snapshot, a template)
    - compare the data of both nodes with their peers, since each may have missed updates that the other received
verify:
  - the member list has one entry per running machine, each with one address
  - data missing on the other node with that id; new machines from the same image reusing the id
provoke: |
  # Three NATS servers with JetStream. Stop one, and start it under the name of another:
  sed -i 's/server_name: nats-c/server_name: nats-b/' nats.conf && nats-server -c nats.conf
  # Expected: the two close their route with "Duplicate Server Name" every second.
metrics: [listed cluster members versus running machines, address changes per member]
alerts:
  - the cluster lists fewer members than there are running machines. Both processes are up, so probes do not detect it.
incidents:
  - { title: 'A node restored from a snapshot joins while the original lives', url: "https://github.com/hashicorp/consul/issues/13037", system: Consul }
  - { title: 'Two hosts make the same node id', url: "https://github.com/hashicorp/consul/issues/9467", system: Consul }
  - { title: 'A second node is refused as another instance with the same id', url: "https://github.com/elastic/elasticsearch/issues/21405", system: Elasticsearch }
references:
  - { title: 'machine-id(5)', url: "https://man7.org/linux/man-pages/man5/machine-id.5.html" }
false_positives:
  - a pod that returns with the same name and a new address, until its peers drop the old one
cases:
  fires:
    - symptoms: The cloned machine cannot join because of a conflicting node ID.
    - logs: |-
        10:00:00 [ERR] 10.0.0.3:50592 - rid:14 - Remote server has a duplicate name: "nats-b"
        10:00:15 [ERR] 10.0.0.3:50610 - rid:15 - Remote server has a duplicate name: "nats-b"
  quiet:
    - symptoms: Each order is delivered twice to the consumer.
    - logs: |-
        10:00:00 INFO Node ID of this node: d9147f91f2111f0d
  confusable:
    - symptoms: The member that we rebuilt is ignored by the others with a cluster ID mismatch.
      expect: cluster-id-mismatch

id: cluster-id-mismatch
title: Member of another cluster
status: stable
severity: high
summary: A node has the id, name or data of another cluster; it can reach its peers, but they reject each other.
aliases: [system identifier differs, cluster UUID mismatch, inconsistent cluster id, incompatible clusterIDs]
symptoms:
  - cluster ID mismatch
  - cluster uuid mismatch
  - cluster name mismatch
  - system identifier differs
  - system ID mismatch
  - inconsistent cluster id
  - incompatible clusterIDs
  - replica set IDs do not match
accounts:
  - I wiped the data folder of a member and started it with the state new, and all the others ignore its requests because of its cluster ID.
  - The broker exits at once since the cluster ID in its meta.properties is not the one that ZooKeeper has.
  - After the name node was formatted again, the data nodes shut down with incompatible clusterIDs.
  - Somebody ran initdb on the standby instead of taking a base backup, and its system identifier is not the primary's.
  - Patroni ends with a system ID mismatch since the database was created anew and the old key is still in etcd.
  - The node bootstrapped a cluster of its own at its first start, and now its cluster UUID is rejected when it joins.
  - The template of the staging environment was rolled out to one server, and its peers reject its cluster name.
  - The pod came up on a volume that an earlier installation had left, with the cluster id of that installation.
  - Each controller was formatted with a random UUID of its own, and they refuse each other's votes.
  - rs.initiate was run on two members, and the heartbeats say that the replica set IDs do not match.
  - An address was reused, and members of the old cluster keep calling a machine that has another cluster ID now.
  - The gossip of the new node is dropped because its cluster_name is still Test Cluster.
  - We restored each member from the snapshot with another initial cluster token.
  - The ZooKeeper of the compose file has no volume, so it makes up a new cluster ID at every start and the broker keeps the old one.
  - The replica made its own replica set UUID since it could not reach a writable master at its first start.
  - The store was initialised by another placement driver and holds the id of that one.
  - The monitor has another fsid than the one in the configuration.
  - init was run twice behind a load balancer, and half of the nodes hold another cluster ID.
  - The disk of a node of the test cluster was attached to a production machine by mistake.
  - The archive holds WAL files of a different database system, from before the primary was initialised again.
  - The saved cluster name in the system keyspace is not the configured name.
  - The error went away when I emptied the stale data directory and added the member with the state existing.
  - The chart was installed again under the same name, and the old claims still hold the former identity.
  - The machine image was made after the service had run once, so each clone starts as the founder of a cluster.
  - The handshake fails because the remote cluster name is not the local cluster name.
  - The log says that the node belongs to a different cluster and prints two long identifiers.
  - The journal nodes have another namespace ID than the newly formatted name node.
  - The operator generated a new cluster ID when its resource was recreated, and the volumes have the previous one.
  - A typo in the group name keeps one server out, and the others log the two names side by side.
  - pg_controldata prints two different system identifiers on the two servers.
signals:
  - { signal: cluster-mismatch, from: culprit, weight: 3 }
expects:
  - log lines that report two different cluster ids or names
  - the errors begin when one node starts after being wiped, restored, cloned or reinstalled
contradicts:
  - the node has taken part in the cluster since its last start
  - the errors mention a password, a cookie or a certificate
causes: [crash-loop, node-crash, network-partition, asymmetric-partition, replication-lag, quorum-loss, split-brain, membership-flapping, state-divergence, tls-auth-failure, version-skew, stale-read]
confusable:
  - { pattern: tls-auth-failure, tell: 'An authentication failure mentions a secret or a certificate, and replacing it fixes the error.' }
  - { pattern: split-brain, tell: 'Both sides of a split brain have the same cluster id, and a common history.' }
  - { pattern: network-partition, tell: 'In a partition requests get no response; here they are rejected immediately.' }
collect:
  - the cluster id on each node (etcdctl endpoint status, meta.properties, pg_controldata)
  - changes to the node's data directory and configuration before its last start
mitigations:
  - find out which side has the data that you want; it is not always the larger one
  - stop the other side and keep a copy of its data directory, since clients may have written to it
  - add it as a new member with an empty directory and the cluster's settings, or clone it from the primary; never edit the stored id
advice:
  lasting: compare the cluster id or name of <node> with that of its peers; if theirs is right, stop it, move its data directory aside and re-add it
  over:
    - find out what <node> was started with at <time> (an empty or foreign data directory, another cluster name)
    - 'check whether clients reached it in that time: their writes are not in the cluster'
findings:
  other-cluster:
    score: { base: 0.55, repeats: 0.05, sustained: 0.25, severalObservers: 0.05, errorLevel: 0.1, infoOnly: -0.2, duringMaintenance: 0, justStarted: 0.15, ongoing: 0.05 }
    title: <node> has the identity of another cluster
    summary:
      - <lines>.
      - <justStarted?><node> had started shortly before.
      - 'A restart alone is unlikely to help: the ID comes from its data or configuration.'
verify:
  - all nodes report one cluster id, and the node is in the member list and has caught up
  - missing writes that the node acknowledged while it was outside the cluster
provoke: |
  # Three etcd members. Stop one, and start it with the same name and addresses:
  rm -rf /var/lib/etcd/member
  etcd --initial-cluster-token staging ...
  # Expected: all three log "cluster ID mismatch" many times a second; the other two keep their leader.
metrics: [the cluster id that each node reports, listed cluster members versus running machines]
alerts:
  - two nodes of one cluster report different ids. Their processes run and their ports respond, so probes do not detect it.
incidents:
  - { title: 'A new member that is started as a founder has another cluster id', url: "https://github.com/etcd-io/etcd/issues/13462", system: etcd }
  - { title: 'A database that was created anew after a crash is not let in', url: "https://github.com/patroni/patroni/issues/1744", system: Patroni }
  - { title: 'A replica that finds no writable master founds a replica set of its own', url: "https://github.com/tarantool/tarantool/issues/5613", system: Tarantool }
references:
  - { title: 'etcd, runtime reconfiguration', url: "https://etcd.io/docs/v3.5/op-guide/runtime-configuration/" }
false_positives:
  - a member of an old cluster connects to an address reassigned to a new one; the new cluster is healthy
cases:
  fires:
    - symptoms: The member that we rebuilt is ignored by the others with a cluster ID mismatch.
    - logs: |-
        10:00:00 FATAL:  database system identifier differs between the primary and standby
        10:00:05 FATAL:  database system identifier differs between the primary and standby
  quiet:
    - symptoms: The certificate of one member has expired.
    - logs: |-
        10:00:00 INFO Cluster ID = q4JLVg5sStyni9r0M1Ck2A (kafka.server.KafkaServer)
  confusable:
    - symptoms: The new node cannot join, and the others log that authentication failed because of an invalid cookie.
      expect: tls-auth-failure

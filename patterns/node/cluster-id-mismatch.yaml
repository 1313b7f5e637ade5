id: cluster-id-mismatch
title: Member of another cluster
status: stable
severity: high
summary: A node has the id, name or data of another cluster; it can reach its peers, but they reject each other.
sign: peers reject a node as one of another cluster
aliases: [system identifier differs, cluster UUID mismatch, inconsistent cluster id, incompatible clusterIDs]
signals:
  - { signal: cluster-mismatch, from: culprit, weight: 3 }
stated:
  - signals: [cluster-mismatch]
    culprit: common
    title: <node> disagreed about the id of the cluster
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

id: state-divergence
title: State divergence
status: stable
severity: critical
summary: Replicas that should be equal hold different data.
sign: replicas at the same position hold different data
aliases: [data inconsistency, diverged replicas, replica mismatch, drift]
signals:
  - { signal: replication-diverged, from: any, weight: 3 }
  - { signal: data-corruption, from: any, weight: 2 }
  - { signal: replication-broken, from: any, weight: 1 }
  - { signal: startup-failed, from: culprit, weight: 1 }
stated:
  - signals: [replication-diverged]
    culprit: none
    title: <node> reported copies that differ
expects:
  - a comparison of two copies fails at the same position
  - the difference persists when writes stop and the replica has caught up
contradicts:
  - the copies differ only because one is behind
  - the comparison read the two copies at different positions
causes: [stale-read, lost-update, replication-lag, crash-loop, network-partition, asymmetric-partition]
confusable:
  - { pattern: replication-lag, tell: 'A lagging replica holds a prefix of the data; a diverged one holds different data.' }
  - { pattern: split-brain, tell: 'If two primaries accepted writes, that is the cause.' }
  - { pattern: stale-read, tell: 'If the difference is gone after a while, the read was stale.' }
  - { pattern: slow-disk, tell: 'If the kernel or the drive reports read or checksum errors on that node, its storage is the cause.' }
collect:
  - position and checksum of each replica at the same point
  - versions of all members and the upgrade history
  - crashes, restores and manual changes on the member that differs
mitigations:
  - stop reads from the suspect replica
  - find the correct copy (majority, newest acknowledged writes)
  - rebuild the wrong copy from it
  - look for the write or upgrade at which they diverged
  - after a partition heals, reconcile with a rule that loses nothing silently (version vectors, merge, a manual review queue)
advice:
  lasting: stop reads from <node>
  over:
    - 'compare the data of <node> with its peers: the errors since <time> have stopped, but the copies may still differ'
    - rebuild the wrong copy from the right one (majority, newest acknowledged writes)
    - look for the write or upgrade at which they diverged
verify:
  - counts and checksums are equal on all replicas, twice, some time apart
  - 'renewed divergence, unless the write or upgrade that caused it is found'
provoke: |
  # Redis: a replica that accepts a local write.
  for port in 7001 7002; do
    redis-server --port $port --save '' --repl-diskless-sync-delay 0 --daemonize yes
  done; sleep 1
  a() { redis-cli -p 7001 "$@"; }; b() { redis-cli -p 7002 "$@"; }
  b REPLICAOF 127.0.0.1 7001; sleep 3
  b CONFIG SET replica-read-only no
  a SET k 1; sleep 1; b SET k 2          # a later write on the replica alone
  a SET other 1; sleep 1
  for port in 7001 7002; do              # two sums that differ
    redis-cli -p $port --scan | sort | while read key; do echo $key $(redis-cli -p $port GET $key); done | md5sum
  done
  b INFO replication | grep -E 'link_status|slave_repl_offset'; a INFO replication | grep '^master_repl_offset'
  # Expected: the link is up and the offsets are equal, so no lag explains it, but the checksums differ.
  a SHUTDOWN NOSAVE; b SHUTDOWN NOSAVE
fault:
  inject:
    - action: partition
      what: "one replica from its peers at a write, with reset: true so that messages are lost and not only late"
  scenario: write through each replica, and wait until the partition has ended and replication is idle
  assert: all replicas have the same data
  recipe: divergence
metrics:
  - checksum per copy at the same position, compared on a schedule
  - revision or row count per member versus the others
  - errors of the apply thread
alerts:
  - two copies differ at the same position; any difference is a fault
  - an apply error on one replica only; from then on it diverges or stops
incidents:
  - { title: 'Inconsistent revision and data occurs', url: "https://github.com/etcd-io/etcd/issues/13766", system: etcd }
  - { title: 'Raft index is healthy on all members and yet the revision of one is far off', url: "https://github.com/etcd-io/etcd/issues/13654", system: etcd }
  - { title: 'October 21 post-incident analysis', url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/", system: MySQL and Orchestrator }
references:
  - { title: 'etcd 3.5 data inconsistency, postmortem', url: "https://github.com/etcd-io/etcd/pull/13967" }
false_positives:
  - local tables, sequences or statistics that are not replicated by design
cases:
  fires:
    - symptoms: 'The replicas hold different data: the same query gives other counts on each server.'
    - logs: |-
        10:00:00 member-2 ERROR consistency check failed: hash mismatch between members
        10:00:01 member-2 FATAL data inconsistency detected, hash of revision 40 differs
  quiet:
    - symptoms: The replica is behind and catches up.
    - symptoms: The node ran out of memory.
  confusable:
    - symptoms: The standby is some minutes behind its primary.
      expect: replication-lag

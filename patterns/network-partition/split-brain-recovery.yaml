id: split-brain-recovery
title: Failed reconciliation after a partition
status: stable
severity: high
summary: 'The partition has healed, but the two sides do not merge: they reject each other, have different histories, or one must be rebuilt.'
sign: the link is back, but the two sides do not merge
aliases: [failed merge, cluster does not merge, heal failure, rejoin failure]
signals:
  - { signal: clusters-merging, from: any, weight: 3 }
  - { signal: replication-diverged, from: any, weight: 3 }
  - { signal: partition-detected, from: any, weight: 2 }
  - { signal: writes-discarded, from: any, weight: 2 }
  - { signal: full-resync, from: any, weight: 1 }
  - { signal: member-removed, from: any, weight: 1 }
  - { signal: startup-failed, from: culprit, weight: 1 }
expects:
  - links are up again, but members reject, quarantine or drop each other
  - one side's writes are discarded, or an operator must choose a side
contradicts:
  - all members joined and caught up soon after the partition healed
  - the links between the members still fail
causes: [lost-update, state-divergence, replication-lag]
confusable:
  - { pattern: network-partition, tell: 'In a partition the links are still down; here they are up and the members disagree.' }
  - { pattern: state-divergence, tell: 'Divergence can occur without a partition; this pattern follows a healed one.' }
  - { pattern: split-brain, tell: 'While both sides still accept writes and cannot reach each other, it is split brain; this pattern starts when the partition heals.' }
  - { pattern: replication-lag, tell: 'A member that is accepted and only behind catches up on its own.' }
collect:
  - history position (epoch, timeline, last index, GTID set) of every member
  - which side accepted writes during the split
  - the partition-handling setting in effect
mitigations:
  - choose the side with the newest acknowledged writes as authoritative and keep a copy of the other side's data
  - stop clients from writing to the side that will be discarded
  - rebuild the losing members from the winning side
  - replay or report the writes that are only in the copy
verify:
  - all members report the same membership and hold the same data by count and checksum
  - writes from the discarded side that are not yet replayed or reported; keep its copy until they are
provoke: |
  # PostgreSQL with two histories. A is the primary (initdb -k, wal_keep_size = 64MB) and B is its
  # streaming standby, on separate hosts.
  # 1. Partition A from B (see network-partition), then on B:
  pg_ctl -D "$DATA" promote
  # 2. Write on both sides:
  psql -h A -c "insert into t values ('only on A')"; psql -h B -c "insert into t values ('only on B')"
  # 3. Heal the network, then make A follow B without a rewind: set primary_conninfo to B and
  pg_ctl -D "$DATA" stop; touch "$DATA/standby.signal"; pg_ctl -D "$DATA" start
  # Expected: A reports that the new timeline forked off before its own recovery point and never streams.
  # Then, after a checkpoint on B and with A stopped:
  #   pg_rewind --target-pgdata="$DATA" --source-server='host=B user=postgres dbname=postgres'
  # throws A's row away: A, started as a standby again, shows "only on B".
fault:
  inject:
    - action: partition
      what: "the primary from its peers at a write (target: SERVICE.leader), until a second primary is chosen"
  scenario: write different values to both sides, and wait until the partition has ended
  assert: all nodes end with one primary and equal data
  recipe: valkey
metrics: [members per view as each member sees it, replication state per member, members rejected or quarantined since the partition healed, rows or messages on one side only]
alerts:
  - all links are up for five minutes and two members still show different views. Any automatic merge would have finished by then.
  - a replica of the old side has not streamed within ten minutes after the partition healed. It will need a rewind or a rebuild.
incidents:
  - { title: 'October 21 post-incident analysis', url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/", system: MySQL and Orchestrator }
  - { title: 'Split brain cannot be recovered because neither side has a real master', url: "https://github.com/hazelcast/hazelcast/issues/4615", system: Hazelcast }
  - { title: 'Members do not rejoin the cluster after a longer network blip', url: "https://github.com/hazelcast/hazelcast/issues/11267", system: Hazelcast }
references:
  - { title: 'Log messages of Hazelcast clusters that merge again', url: "https://github.com/hazelcast/hazelcast/issues/13058" }
false_positives:
  - a member that is still copying data after the partition healed and reports progress
cases:
  fires:
    - symptoms: The network is back, but the two sides do not merge again; one of them has to be restarted by hand.
    - symptoms: After the partition healed the old primary cannot rejoin because its history has forked from that of the new one.
  quiet:
    - symptoms: The cluster came together by itself one second after the link was up.
    - symptoms: Two requests updated the same row and one was refused.
  confusable:
    - symptoms: The link between the sites is down and the nodes cannot reach each other.
      expect: network-partition

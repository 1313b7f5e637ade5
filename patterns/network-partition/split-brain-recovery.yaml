id: split-brain-recovery
title: Failed reconciliation after a partition
status: stable
severity: high
summary: 'The partition has healed, but the two sides do not merge: they reject each other, have different histories, or one must be rebuilt.'
aliases: [failed merge, cluster does not merge, heal failure, rejoin failure]
symptoms:
  - cluster does not merge after the network is back
  - node refuses to rejoin
  - replica has diverged and needs a rebuild
  - inconsistent database after a partition
  - two clusters remain after the heal
  - members of both halves connect but do not form one cluster
  - merge stops because no side may decide
  - node is refused after it was on the other side
  - cluster stays without a primary after connectivity is back
  - merge attempt repeated without success
  - rewind or rebuild needed after failover
  - after the network is back the nodes do not find together
  - cluster does not heal after the partition
  - two sides do not merge again
  - members refuse each other after the partition heals
  - rejoining node is rejected because its data differ
  - after the heal one side must be restarted by hand
  - nodes are connected again but refuse to serve
  - data of one side is discarded on merge
  - conflicting data after the partition healed
  - queues stay broken after the network recovered
  - old primary cannot rejoin after failover
  - cluster stays split after the link returns
  - what the smaller side accepted is thrown away
  - state of both sides has to be merged
  - does not recover when the network is up again
  - former primary fails at every start after failover
  - history forked from that of the new primary
  - rewind of the old primary fails
  - copies refuse to connect after the split
  - one side must throw its data away
  - entries lost when two clusters merge
  - two browsers or clients do not merge after being offline
  - offline edits are dropped after reconnect
  - volume replicas stand alone after a split
  - conflict after both sides were changed while disconnected
  - heal never completes after a partition
  - rejoin after the partition fails until the data is wiped
  - two halves remain separate clusters
  - old master must be rebuilt by hand
  - merge policy discards entries
  - quarantined node must be restarted to rejoin
  - stale member cannot be removed after the heal
  - the network is fine again but the nodes do not find each other
  - a node that was cut off stays alone until it is restarted
  - after the cable was plugged in again the server does not rejoin
  - two groups remain after the outage is over
  - old primary refuses to follow the new one because of its extra data
  - member is rejected when it wants to come back
  - both copies of the process stay after the nodes reconnect
  - healed link, still two clusters
  - rollback of the returned node fails
  - each side keeps its own member list after the reconnection
  - had to wipe the node so that it could join again
  - files are in conflict after both sides were written and no side wins
  - node came back with a history the cluster does not accept
  - does not even try to join the others after the disconnect
  - merge after the split never happens
  - restart of the isolated server is the only cure
  - conflicting registrations are not cleaned up when the halves meet
  - partition is over but the state is still split
  - autoheal does not work and the queues stay broken
  - first seed node forms its own island after a restart
  - primary component is not restored when the link returns
  - pg_rewind fails and the old primary cannot rejoin
  - members refuse to merge because nobody is the oldest
  - node must be re-initialised after each disconnect
  - table stays read-only after the connection has returned
  - after the heal some registrations exist twice
  - returned node is banned by the others
  - replication does not resume between the halves
accounts:
  - The network is fine again but the two halves do not get together.
  - When the sites were connected again one of them had to throw away what it had written.
  - The former primary can't rejoin because its history has gone a different way.
  - After the heal all changes made on the smaller side were rolled back.
  - Since the partition ended there are records that exist only in one place, and I have to merge them by hand.
  - The queues have not synchronised since the link was repaired, and one side must be restarted.
  - How do I join two clusters that once were one?
  - The old master came back, became a replica and lost an hour of data.
  - pg_rewind is needed as the timelines have forked.
  - Each side created the same names while it was alone, and merging stops on them.
  - Resynchronisation after the reconnect chose the wrong side as the winner.
  - Galera node won't come back in after it ran alone for some time.
  - The islands stay apart though they can ping each other now.
  - Offline edits and online edits clash when the laptop is connected again.
  - After the network came back RabbitMQ needs a manual restart of one half, and the messages there are lost.
  - MongoDB wrote the operations of the old primary to a rollback file.
  - The two halves of the cluster refuse to merge as both have their own leader and cluster id.
  - 'DRBD: Split-Brain detected but unresolved, dropping connection.'
  - Rejoining fails with "requested starting point is ahead of the WAL flush position".
  - Old master rejoined and its extra transactions were errant GTIDs, so replication is broken.
  - When Hazelcast merges, entries of the smaller side are dropped depending on the merge policy.
  - During the cut both sides handed out the same numbers, and when they were joined there were collisions.
  - After healing, the nodes still have each other on the list of the dead.
  - How can I decide which of the two versions survives now that both sites are online again?
  - The services were registered in both partitions and after the merge there are duplicates.
  - 'Mnesia: inconsistent database after the net split, must choose a master node.'
  - The minority had accepted writes, and they were silently discarded when it came back.
  - The partition is over, yet each node still shows only its half of the ring.
  - Both sides are reachable again, but they won't be one cluster.
  - When the connection came back, one half had to forget what it had done on its own.
  - The former primary isn't accepted as a replica since it has entries that the others don't know.
  - After the repair of the link the nodes still keep to their own group.
  - 'Now that both sites see each other: whose data counts?'
  - It has to be wiped and copied anew, because its timeline has left the common one.
  - What was booked on the isolated side has vanished since the reunion.
  - The cluster was split for an hour and doesn't heal by itself; each side has its own leader.
  - The returned node complains about a conflicting history.
  - We had to pick a winner and restart the other half.
  - The merge after the outage left duplicates behind.
  - The old members can't be added since they already belong to another cluster.
  - I blocked one EC2 machine's traffic for some minutes and then let it through again. It has stayed by itself ever since.
  - Seven servers on one side, one on the other, and the cable has been fine for an hour. The single one gets "connection reset" whenever it knocks.
  - Our first machine was offline for a moment and doesn't look for the others any more; a restart call from my code brings it back at once.
  - We separated two of five machines, let them meet again, and one of our sets has zero entries instead of a hundred.
  - Six members, cut into three and three, put together after five minutes. Counting the keys afterwards gives less than we had loaded.
  - The smaller group gives up and restarts to join the bigger one, and with it go the only copies of the customers' baskets.
  - While they were apart one half created counter X and the other counter Y. Now that they're together again Y doesn't exist.
  - Nobody had changed anything during the outage. Still, some of the 500 entries were missing when the five servers had found each other again.
  - The third broker had no network for ten minutes. It's back and serves its clients, but it isn't on the others' list and they aren't told what it gets.
  - Cable out at 8:56, cable in at 9:18. At noon the machine is still missing in the list, and I had to join it by hand.
  - A node that we had isolated for a test is connected again but finds nobody who will give it the blocks it missed.
  - After two days' absence one of four storage servers is on again. Three say that it's down, it says that the three are down, and its files are old.
  - A member that couldn't be reached for a minute is put under quarantine and refused for good, until somebody restarts its process.
  - When the old main server returned it wrote one last file into the archive, and a third machine that had picked it up can't follow the new main one.
  - I brought the former master up as a standby and it quits with "requested timeline 18 is not a child of this server's history".
  - The standby has taken over. The former main server is turned away, since it's supposed to be ahead of the one that it should follow.
  - The switch of roles failed halfway; both machines are healthy and reachable and one tries forever to follow the other and is refused.
  - I killed the primary, the other took over. Then I started the old one, told it to follow, and got a checkpoint mismatch.
  - Whenever the old primary returns, setting it back a few minutes fails, and the entire database is copied over the network anew.
  - I turned postgres1 on again and both list themselves as primary. How do I make it a standby without losing what's in it?
  - The dead main server came back with orders in it that the new one has never seen, and nobody clears that up.
  - All three bricks are connected again, but three pieces of my virtual disks can't be healed and two machines don't start.
  - Each copy got its own folder "reports" during the outage. I must log in and delete one by hand before it goes on.
  - Since the two copies have been connected again there's a long list of files "to be repaired" that gets no shorter.
  - The repair run says that it skips the merge on one directory, as both sides have given it another id.
  - 'The link was cut, the second machine took over. With the link back neither of them connects: each reports "Unknown" for the other.'
  - After its link had gone on and off for an hour our node stops with "states diverged, aborting" and wants a file to be deleted by hand.
  - Since the chat servers lost each other for a moment, node2 complains of an "inconsistent database" at each start and won't work with node1.
  - Three databases run, each with a member list of its own, and what's saved in one since the disturbance isn't in the two others.
  - The revived server was told to be a standby, insists on being writable, and is refused with "this node should be a standby".
  - Our cloud has short network troubles every month, and each time I must stop the brokers by hand and empty their tables before they work together.
  - After the automatic repair all three are on the list again and it looks fine, but what they have stored is not the same.
  - The third server started while it was cut off and made a world of its own. It has had contact for hours, and both worlds go on with a chief each.
  - The former primary found out after its reboot that the other two had chosen another one, and now it only allows reading.
  - The replica had stood in as the main one for a while. Now both hold data of their own, and I'm told to sort that out and begin with an empty copy.
  - Two databases went on separately after the failure. To get the shard back I must name the one that stays, and the other has to be cloned anew.
  - One drawing station worked by itself for a time; joined again, it has changes to shapes which the others have changed in another way.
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

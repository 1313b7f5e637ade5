id: state-divergence
title: State divergence
status: stable
severity: critical
summary: Replicas that should be equal hold different data.
aliases: [data inconsistency, diverged replicas, replica mismatch, drift]
symptoms:
  - replicas hold different data
  - hash mismatch between members
  - replica is on another timeline
  - consistency check failed
  - the copies answer the same question differently
  - each server reports other counts although all say they are current
  - member cannot join because its data differs
  - app hash or state hash differs
  - gap or mismatch in a stored history
  - replica stays different however long one waits
  - replicas return different counts
  - copies of the data differ
  - two nodes show different content
  - data not identical on the replicas
  - checksums do not match between replicas
  - nodes end in different states after the same operations
  - clients end up with different documents
  - documents do not converge
  - state differs between peers and never becomes equal
  - database contents differ between the servers
  - consensus failure because of a wrong app hash
  - missing rows on one replica
  - corrupted history
  - node has transactions that no other node has
  - inconsistent data on the nodes
  - index and data disagree
  - both claim to be in sync but hold different values
  - state of two replicas stays apart
  - peers end up with different documents
  - copies drift apart
  - data missing on one node only
  - one node has rows that others do not have
  - index is inconsistent with the data
  - snapshot restored on a follower is wrong
  - replica applies entries twice or not at all
  - nondeterministic apply
  - consistency check reports differences
  - hash of the state differs between nodes
  - nodes disagree on the contents of a key
  - counts differ between servers
  - metadata on the nodes do not match
  - follower has entries the leader does not have
  - two clients see different text
  - schema differs between nodes
  - app hash mismatch
  - history of the replica forked
  - orphaned or dangling entries after a crash
  - one member lacks keys that the others have
  - number of keys is not the same on the members
  - a member came back with missing data
  - members have another view of the state
  - the copies of a file differ between the servers
  - checksum is not the same on all replicas
  - row counts of primary and replica do not match
  - two nodes return different results for the same key and it stays so
  - one peer has another block at the same height
  - removed data comes back after a repair
  - the ledger of one peer went its own way
  - browsers that should show the same document show different text
  - repair finds thousands of mismatches
  - one replica has entries that no other has
  - schema is not the same on every node
  - the follower's log does not match the leader's
  - app hash differs, node refuses the block
  - after syncing in both directions the two databases still differ
  - standby has transactions the primary does not know
  - each member lists a different configuration
  - index and table disagree
  - two replicas applied the same log and ended with different content
  - input output error since no good copy can be chosen
  - state of the cluster is seen differently by each server
  - consistency check finds different checksums
  - the secondary has fewer documents than the primary
  - gfid mismatch between the bricks
  - replicas report different last sequence numbers
  - wrong app hash at this height
  - peers disagree on the structure of the chain
  - conflict is visible on one side only
  - replica applied the statement differently
  - tables are out of sync without any replication error
  - stream contents differ by server
  - schema versions disagree
  - different answers for the same query on different peers
  - node has a forked history
  - member's data does not match the group
accounts:
  - The two copies should be equal and they are not.
  - The same query gives 100 rows on one server and 98 on the other.
  - The checksums of the replicas are different.
  - One node computes another hash for the same block and stops.
  - Master and slave have different contents although replication says that everything is all right.
  - Some records exist only on one of the nodes, for weeks.
  - Replication stopped with a duplicate key since the row is already there on the standby.
  - The node can't go on because its data don't fit with that of the others.
  - What is in the cache does not fit with what's in the database, and it stays so.
  - The members show different lists of users.
  - Wrong app hash, the validator halts.
  - After the crash one replica has entries that no one else has.
  - The two regions have drifted apart and nothing brings them together.
  - The secondary has a transaction that the primary never had.
  - The index says the file exists and the storage doesn't have it.
  - The actual state isn't the one that the controller has recorded.
  - The secondary has 12 more rows than the primary, and replication reports no error.
  - wrong Block.Header.AppHash. Expected X, got Y. The node has stopped.
  - pt-table-checksum finds differences in several tables.
  - Could not execute Write_rows event; duplicate entry; the replica's SQL thread is stopped.
  - After a compaction bug one member has keys that the others don't have.
  - Depending on which replica answers, the count is 500 or 497, and it has been like that for days.
  - The database and the search index have long ceased to agree.
  - The hash of the state isn't equal on all nodes at the same height.
  - After the restore the two sides are no longer the same and nobody repairs it.
  - A non-deterministic function in the state machine produced different results on each replica.
  - etcdctl endpoint hashkv gives two different values.
  - File exists on one brick and not on the other.
  - One of our servers has users which don't exist anywhere else.
  - The desired state in git and the real state of the cluster are far apart.
  - Two copies, two contents.
  - The replica is missing some rows and nobody can say since when.
  - Depending on which server I ask I get a different answer, and it stays like this.
  - The nodes have computed different results from the same input.
  - After the incident the databases aren't identical any more.
  - The comparison of checksums fails for one of the three.
  - A key exists on A and B but not on C.
  - The standby broke off as a row that it should change isn't there.
  - The caches of the two servers contradict each other permanently.
  - One member ended up with an extra entry.
  - For the same weekend the main database has 2780 new users and the copy for the analysts 4043, and it isn't getting better with the weeks.
  - Asking both servers for the list of tables gives two lists that aren't alike.
  - After the table had been swapped for its rebuilt copy, we compared the old with the new one and the counts don't agree.
  - On one of our two masters the columns were put in another order, and since then rows that come from there have their values in the wrong fields here.
  - If I stop the node just while a period is submitted, it comes up with another idea of the chain's state than everyone else and refuses to go on.
  - 'The network stopped at height 7791908: some validators arrived at one result for the last eight transactions, the rest at another.'
  - Syncing from the beginning with the right versions, and at block 1930908 my node works out something else than what the others have signed.
  - Our full node hangs at block 115, since what it gets from applying 116 isn't what the block says.
  - I let the node stop at height 100 as the option promises. When started again it panics because its own books don't add up with the replay.
  - The deployment is there when I ask two of the servers and missing on the third, whose database is also 400 MB smaller.
  - One member was off while I edited some keys. It's been back for days, says it's healthy, has three keys, and the other two have one.
  - 'Neither scheduler wants to take the lead: each of them reads from its own server that the other one is in charge.'
  - Since we rebuilt the cluster from one surviving node, some objects have two different values, depending on which control plane I talk to.
  - Namespaces that I deleted last month are still alive on one of three machines, and its disk usage is nearly twice that of the others.
  - After removing duplicates there are 2146 notes in the table, yet the search has 3886 and quotes text that I can't find anywhere; reindexing says "nothing to do".
  - 1.8 million entries were loaded and the search knows of 1.4 million. The import ended weeks ago without a complaint.
  - Every night after the update the search has 44 annotations more than the database. I build it anew, and the next night they're apart again.
  - Deleting a process broke off with an error. It's gone from the database and shows up in every list, and only a rebuild of a whole day gets rid of it.
  - On my friend's screen the path to the food stall is broken and his guests are in a jam, on mine it's fine. When he repaired it, mine broke.
  - Nobody touches anything, and after ten minutes the park of the guest isn't the host's park any longer.
  - When the match ends, my laptop notices my friend's defeat one round later than his desktop, and both programs say that they're no longer in step.
  - Both players send each other only their key presses. After switching windows the box is in the middle for me and at the edge for him.
  - In our weekly round of eight, seven computers get the same checksum for a frame and one gets another, and the game is over for all.
  - I stored 100000 rows and the count says 40000, 60000 or 80000, depending on which servers happen to answer, and it has remained so.
  - The dashboard's total switches between two values since last week. There's nothing in the replication queue of either server.
  - Customers see other usage figures with each reload, as each server has kept only those summaries that were written through itself.
  - Reading one settings file gives an input/output error. Its three copies have three different md5 sums, and the heal command says there's nothing to do.
  - An uploaded file has another checksum on one of the three servers, and there isn't a single error in any log.
  - Millions of PDFs are on the first server and not on the second, which was off for a while, and healing doesn't bring them over.
  - The bytes are the same on all bricks but the attributes next to them aren't, and so the file can't be opened through the mount.
  - The replaced disk has been refilled, it says it's finished, and yet the checksums of the two bricks don't match.
  - Our console says that the disk was deleted and doesn't list it any more; the cloud provider still has it and sends the bill.
  - The virtual machine was destroyed last week, the tool's own records still have it as part of the cluster.
  - Node 7 was removed from the cluster, and one of the storage nodes still counts on it while the others have forgotten it.
  - Somebody removed a container by hand. The database still lists it, and each command for that challenge now fails.
  - The bucket exists at Amazon, the state file knows nothing of it, so the next apply wants to create it and fails.
  - There's a replicated block device on node 1 that the cluster's list doesn't have, and creating the next machine trips over it.
  - One get returns the value and the next one comes back empty, at random, and it has been like that since the installation.
  - Alerts that I can see through one pod are missing when another pod answers, and waiting doesn't change it.
  - We play the same park on two laptops side by side, and after an hour they are two quite different parks, without any warning.
signals:
  - { signal: replication-diverged, from: any, weight: 3 }
  - { signal: data-corruption, from: any, weight: 2 }
  - { signal: replication-broken, from: any, weight: 1 }
  - { signal: startup-failed, from: culprit, weight: 1 }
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
findings:
  same-version:
    score: { base: 0.3, agreeElsewhere: 0.45, wholeState: 0.1, many: 0.12, converged: -0.15 }
    title: replicas hold different data at the same version
    summary:
      - <count> of <total:count:version> that several replicas logged had different values of "<field>". At <agreed> they all agreed.
      - 'Replicas that differ: <replicas>.'
      - 'Objects: <objects>.'
      - <converged?>They agreed again later.
    against:
      no-agreeElsewhere: the replicas never logged equal values, so the field may be specific to each node
  diverged:
    score: { base: 0.4, repeats: 0.15, sustained: 0.1, severalObservers: 0.05, errorLevel: 0.1, infoOnly: -0.1, duringMaintenance: -0.05, stopsReplica: 0.3, afterOutage: -0.2 }
    title: data on <node> diverged from its peers
    summary:
      - <lines>.
      - <stopsReplica?>Replication stopped at that difference.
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

id: snapshot-loop
title: Snapshot loop
status: stable
severity: high
summary: A replica never catches up. Each snapshot is outdated on arrival because the log or backlog has been truncated past it, so the replica needs another snapshot.
aliases: [full resync loop, repeated snapshots, endless state transfer, replica never catches up]
symptoms:
  - full resync in a loop
  - replica asks for a full resync again as soon as the last one ends
  - follower receives one snapshot after the other and never catches up
  - snapshot is outdated when it arrives
  - log is truncated while the snapshot is being sent
  - new replica cannot be created because the log segment has been removed by the time the copy is done
  - replication buffer overflows during every full sync
  - leader sends the same snapshot over and over
  - base backup takes longer than the log is kept
  - full synchronisation starts again and again under write load
  - partial resync is not possible for lack of backlog, every time
  - the follower gets one snapshot after another and never catches up
  - by the time the copy has arrived it is too old to go on from
  - full sync starts over and over
  - new replica downloads everything again each time
accounts:
  - The follower gets a snapshot, isn't finished in time, and gets another one.
  - The new node starts the full copy over and over and never becomes a member.
  - Each time the transfer has reached ninety percent it begins anew.
  - By the time the replica has loaded the dump the log has moved on, so it needs the next dump.
  - Full resynchronisation every few minutes.
  - The state transfer fails on the joiner and is requested again at once.
  - The replica asks the master for a complete copy again and again, and the master forks each time.
  - The initial sync restarts from scratch after ten hours.
  - Snapshots are sent to a member that can't use them, endlessly.
  - The output buffer limit closes the connection in the middle of the sync and it starts again.
  - It downloads the same checkpoint repeatedly.
  - The leader is busy only with snapshots for one slow member.
  - etcd sends a snapshot to the follower every few seconds, it never gets as far as normal replication.
  - 'Redis: full resync from master, connection lost, full resync from master.'
  - The follower's log is always too old when the snapshot has been installed.
  - SST fails at the joiner, it restarts and asks for another state transfer.
  - The replica needs longer for the dump than the oplog lasts, and the initial sync begins again.
  - client-output-buffer-limit reached, replica dropped in the middle of the transfer, starts again.
  - The joining broker downloads everything, fails on the last file and downloads everything again.
  - Bootstrapping the replica never completes, each attempt starts at zero.
  - 'Sync from peer: 98%... restarting.'
  - Each time the receiver restarts while loading, the sender has to produce a new copy.
  - Log is compacted faster than the slow follower can read.
  - It copies everything, is too late, and copies everything again.
  - The new replica has been loading for a week, always from the start.
  - By the time the copy is there it's of no use any more.
  - The full sync repeats itself without end.
  - The leader has thrown away the entries that the follower would need after its snapshot.
  - Each attempt ends shortly before the goal and the next one starts at zero.
  - With our traffic the new replica of the 8 GB database never gets ready. The master saves a dump, sends it, drops the line for its full buffer, and saves the next.
  - As long as few writes come in, the slave is all right. In the evening peak it's cut off, asks for everything, is cut off while loading, asks for everything.
  - We've raised the buffer from 256 MB to 2 GB and the master still throws its slave out every five minutes and writes a fresh dump for it.
  - The replica wanted only what it had missed, but the master keeps just 1 MB of that. So it gets the whole data set, and meanwhile misses more than 1 MB.
  - 'After the upgrade the slave can''t be filled any more: at around 268 MB of waiting changes the connection ends and the transfer has to be done again.'
  - A server that had been off for two days came back. The leader no longer has the entries it asks for and tries to hand it a whole state, in vain, again and again.
  - One broker was too far back to use the state that was handed to it. Its neighbour offers entry 65, it wants 51, and so they go on for hours.
  - For a week the log has repeated "pivot became stale, moving" every thirteen minutes, and each time the repair of the state begins at the root.
  - Three days for the first part, 24 days for the second with no end. By the time I have patched one state, the network is at another.
  - My classic node aims at a block, fetches what belongs to it, learns that it's too old by then and aims at a newer one. The hardware is more than enough.
  - Block download shows 100% since Sunday. The other line says that fourteen thousand nodes are pending, goes to nearly zero, and is at fourteen thousand again.
  - I was offline for some months, and now it's throwing away what it has fetched every quarter of an hour to fetch a more recent one.
  - It downloads states for twelve hours and then nothing more comes, as the others have deleted what belongs to the block I started from. So I begin with a later one.
  - On the test network the quick sync ends after a day. On the main one, with a block every two seconds, our machines are never through with it.
  - Three weeks ago a fresh sync took one day. Now I'm on my third attempt, and whichever version I use it hangs around in the healing phase for ever.
  - Cloning the big database takes all night. In the morning the standby starts, needs a log file of yesterday evening, it's gone, and I can clone it again.
  - The copy for the second server runs for hours and fails at the very end because the logs written since its start have been deleted; then the keeper begins a new copy.
  - One of the two database pods has been "still starting up as a standby" for days. What it needs next was already cleaned away on the primary.
  - The second pod is re-created from a copy, can't go on from there since the first has removed those files in the meantime, and gets re-created.
  - 'Loading 500 GB and copying at the same time doesn''t work: after three hours the copy ends with a missing log file and the job starts over.'
  - Two nodes are fine, the third is at its four-hundredth attempt to fetch all the data from them.
  - After a short restart it didn't use the thousands of chunks it had; there was a newer state on offer and it counts from zero again.
  - 'Nobody can finish making a snapshot: with the short history we keep, the state is pruned before all accounts are in, and the next attempt fares no better.'
  - In the cluster with much data the replicas report "down" by turns. Each of them asks for changes from an offset that the master has just dropped, and waits for the next dump.
  - Of our four masters one is always loading the data of another. As soon as it's through, the next connection has run over its limit and needs everything too.
  - In a test of a few minutes a single range was applied as a whole 73 times on node 4.
  - A new copy is sent over, and while it's under way the log behind it is shortened, so that it must be sent once more.
  - A third of the CPU goes into packing up the same nine ranges; one of them has been packed almost ten thousand times since the log was rotated.
  - Moving the range to another store fails since its log is too large by then, it's tried again at once, five times, and the log only gets larger.
  - Our state takes longer to send and restore than the leader needs for ten thousand further writes, so a restarted server is never let back in.
  - I restart a pod for twenty seconds, and it always needs complete copies in place of the few changes it has missed, also when hardly anything is written.
  - After a short break the replica needs everything. The dump freezes the master, roles are swapped, and now the former master needs everything from the new one.
  - Every second the leader offers its whole state to the three followers and each refuses; the single entries that they'd need are gone.
  - Since the upgrade a restarted replica of our 24 GB shard is disconnected shortly before it has it all, and asks for it again.
  - 'We load a lot of data, and the new copy that should relieve the busy node never gets ready: "stale, generate again", for an hour now.'
  - The part that is to be moved splits so often that none of the files sent for it can be used, and they fill the disk.
  - The node that was down can't take so many files at once, drops some, and the leader has to write all of these anew, until our queries are throttled.
  - A customer's leader sends one broker the same big file in a tight loop, and the broker can't accept it.
  - Copying the tables and building the indexes takes so long that the changes made since the start are overwritten by then, and I can copy once more.
  - The node was off for a good while. Since then it aims at a recent state, the aim moves on before everything is there, and it never gets in step.
signals:
  - { signal: full-resync, from: any, weight: 3, times: 3 }
  - { signal: replication-broken, from: culprit, weight: 1, times: 2 }
expects:
  - two or more full copies to the same replica, each followed by a disconnect within seconds or minutes
  - writes during one copy exceed the backlog, buffer or retained log
  - the replica catches up when the write load falls
contradicts:
  - the replica follows the log after one copy
  - each copy fails before it is complete for another reason (disk, network)
causes: [replication-lag, quorum-loss, latency-spike, slow-disk]
confusable:
  - { pattern: replication-lag, tell: 'A lagging replica follows the log and falls behind; one in a snapshot loop starts from a full copy each time.' }
  - { pattern: membership-flapping, tell: 'If the link breaks for another reason and each disconnect forces a full copy, the link is the cause.' }
  - { pattern: disk-full, tell: 'If the copy fails for lack of space on the replica, space is the cause.' }
  - { pattern: crash-loop, tell: 'If the replica restarts between copies, it is crashing, not just falling behind.' }
collect:
  - start and end of each copy, and why the link broke after it
  - bytes written on the source during one copy versus backlog, buffer and retained log
  - the first log position that the source still has, and the position of the snapshot
mitigations:
  - keep the log or backlog longer than a copy takes at full write load (replication slot, repl-backlog-size, trailing logs)
  - raise the output buffer limit for replicas
  - throttle writers, or take the copy at a quiet time or from another replica
  - make the copy faster or smaller
  - prevent the source from truncating the log while a snapshot is in transit
advice:
  lasting: compare the volume written during one full sync of <node> with the log or buffer that its source keeps for it, and increase that
  over:
    - compare the volume written during the full sync of <node> at <time> with the log or buffer that its source keeps for it
    - increase that limit so that it covers a full sync at peak write load
findings:
  repeated-resyncs:
    score: { base: 0.2, repeats: 0.15, breaksEachTime: 0.55 }
    title: <node> keeps starting full resyncs
    summary: <during>, <node> began <count> full syncs, with no restart or leader change to explain them.
verify:
  - the replica completes one snapshot and then follows the log
  - 'higher disk usage on the source from a longer log or backlog'
provoke: |
  # Redis: a backlog and a buffer that are too small for the write load.
  redis-cli -p 6379 config set repl-backlog-size 1mb
  redis-cli -p 6379 config set client-output-buffer-limit 'replica 4mb 4mb 10'
  redis-benchmark -p 6379 -t set -d 10000 -r 1000000 -n 100000000 -c 50 > /dev/null &
  redis-server --port 6380 --replicaof 127.0.0.1 6379 &
  # Expected: in the log of 6379 "Full resync requested by replica", "scheduled to be closed ASAP for
  # overcoming of output buffer limits", then "Unable to partial resync ... for lack of backlog" and the
  # next full resync, indefinitely. INFO replication never shows state=online for long.
  redis-cli -p 6379 config set repl-backlog-size 512mb; redis-cli -p 6379 config set client-output-buffer-limit 'replica 0 0 0'
metrics: [full copies per replica and hour, duration of a copy, bytes written during a copy, size of backlog or retained log, position of the slowest replica versus the oldest retained position]
alerts:
  - the same replica starts a second full copy within an hour of the first. A second copy indicates a loop.
  - a copy takes longer than the log is kept at the current write rate. It cannot succeed.
incidents:
  - { title: 'Output buffer overflows, no backlog for a partial sync, full sync in a loop', url: "https://github.com/redis/redis/issues/11534", system: Redis }
  - { title: 'The copy of an 800 GiB database takes hours, its log segment has been removed by then', url: "https://github.com/patroni/patroni/issues/2174", system: Patroni and PostgreSQL }
  - { title: 'One range applies 73 snapshots in a row', url: "https://github.com/cockroachdb/cockroach/issues/8629", system: CockroachDB }
references:
  - { title: 'The log is truncated while the snapshot is in flight', url: "https://github.com/cockroachdb/cockroach/issues/8639" }
  - { title: 'Log lines of an initial sync that never completes', url: "https://github.com/redis/redis/issues/2315" }
false_positives:
  - several replicas that are added one after the other, one copy each
cases:
  fires:
    - symptoms: The replica does a full resync in a loop; each time the copy is done the backlog has been overwritten and it must start again.
    - logs: |-
        16:24:46 master # Client id=17 addr=10.0.0.2:44001 flags=S scheduled to be closed ASAP for overcoming of output buffer limits.
        16:24:48 master * Unable to partial resync with replica 10.0.0.2:6379 for lack of backlog
        16:24:48 master * Full resync requested by replica 10.0.0.2:6379
        16:31:02 master * Unable to partial resync with replica 10.0.0.2:6379 for lack of backlog
        16:31:02 master * Full resync requested by replica 10.0.0.2:6379
        16:38:40 master * Full resync requested by replica 10.0.0.2:6379
  quiet:
    - symptoms: A replica was added, copied everything once and follows since.
    - symptoms: All clients lost their connection to the broker.
  confusable:
    - symptoms: The replica is some minutes behind its source and the lag grows.
      expect: replication-lag

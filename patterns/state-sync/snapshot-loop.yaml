id: snapshot-loop
title: Snapshot loop
status: stable
severity: high
summary: A replica never catches up. Each snapshot is outdated on arrival because the log or backlog has been truncated past it, so the replica needs another snapshot.
sign: a replica needs one snapshot after another
aliases: [full resync loop, repeated snapshots, endless state transfer, replica never catches up]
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

id: slow-disk
title: Slow disk
status: stable
severity: high
summary: Writing or syncing to disk takes hundreds of milliseconds or seconds; every durable write is delayed.
sign: writes or fsync take hundreds of milliseconds or more
aliases: [slow fsync, disk stall, I/O saturation, high disk latency]
signals:
  - { signal: slow-disk, from: culprit, weight: 3 }
  - { signal: slow-operation, from: culprit, weight: 1 }
  - { signal: heartbeat-late, from: culprit, weight: 1 }
  - { signal: request-timeout, from: client, weight: 1 }
stated:
  - signals: [slow-disk]
    culprit: writer
    title: the disk of <node> was slow
    min_lines: 2
expects:
  - the node reports sync or flush times far above normal
  - writes are slow and reads from memory are not
contradicts:
  - the line only suggests a slow disk ("likely from") and no sync duration is reported
  - reads from memory are as slow as writes
causes: [latency-spike, consensus-timeout, leader-election-churn, replication-lag, throughput-collapse, asymmetric-partition]
confusable:
  - { pattern: process-pause, tell: 'After a pause some systems blame the disk; look for a gap in the node''s own log and for reported sync times.' }
  - { pattern: disk-full, tell: 'A full disk refuses writes.' }
  - { pattern: latency-spike, tell: 'If slow disk operations are logged with durations, the disk is the cause of the spike.' }
  - { pattern: memory-exhaustion, tell: 'A host that swaps is slow at everything, and its memory is full.' }
collect:
  - logged sync durations over time
  - iostat or node metrics of the device (await, utilization, queue)
  - other users of the device (backup, compaction, log shipping, neighbors)
mitigations:
  - if the node is the leader, transfer leadership to another node
  - stop or throttle the other users of the disk
  - move the write-ahead log to its own fast device, or replace the failing one
  - check cloud volume limits and burst credits
advice:
  lasting: check what else uses the disk of <node> (iostat -x, iotop); if it is the leader, transfer leadership
  over:
    - find what used or throttled the disk of <node> from <time> on (a backup, a compaction, a noisy neighbor, burst credits)
    - move the write-ahead log to its own fast device, or replace the failing one
verify:
  - sync times are back at their usual percentiles under the same write load
  - extra load elsewhere from the work that was moved or throttled
provoke: |
  # Add 500 ms to every write of a device with the device mapper, and put the data directory on it.
  DEV=/dev/vdb
  dmsetup create slow --table "0 $(blockdev --getsz $DEV) delay $DEV 0 0 $DEV 0 500"
  mount /dev/mapper/slow /var/lib/etcd      # a file system made on it before
  # Without a spare device: systemd-run --scope -p 'IOWriteBandwidthMax=/dev/vda 1M' etcd ...
  # Expected: the sync duration appears in the log and in etcd_disk_wal_fsync_duration_seconds; a leader
  # on that disk misses heartbeats, and elections follow. Reads from memory stay fast.
  umount /var/lib/etcd; dmsetup remove slow
metrics: ['sync latency as the process sees it (etcd_disk_wal_fsync_duration_seconds)', device await and utilization, queue depth, burst balance of cloud volumes]
alerts:
  - p99 of WAL syncs above 10 ms for ten minutes. etcd's FAQ gives 10 ms as the limit for a fast enough disk.
  - a single sync takes longer than a heartbeat interval. A leader on that disk is about to lose leadership.
incidents:
  - { title: 'All leases are revoked when the leader is stuck in a slow fdatasync', url: "https://github.com/etcd-io/etcd/issues/15247", system: etcd }
  - { title: 'Frequent leader elections, syncs of 2.9 s on a disk that is too slow', url: "https://github.com/etcd-io/etcd/issues/13587", system: etcd }
  - { title: 'Sync time jumps from 40 ms to 4 s on a cloud volume and elections go on', url: "https://github.com/etcd-io/etcd/issues/7970", system: etcd }
references:
  - { title: 'FAQ entry on late heartbeats and slow disks', url: "https://github.com/etcd-io/etcd/pull/6990" }
false_positives:
  - one slow sync while a snapshot or backup is written
cases:
  fires:
    - symptoms: Each fsync of the write-ahead log takes a second; the disk is too slow.
    - logs: |-
        10:00:00 WARN slow fdatasync took 1.8s expected 1s
        10:00:03 WARN wal: sync duration of 2.1s, expected less than 1s
  quiet:
    - symptoms: No space is left on the volume.
    - symptoms: The garbage collector ran for 30 seconds.
  confusable:
    - symptoms: The data volume filled up and writes fail with no space left.
      expect: disk-full

id: disk-full
title: Disk full
status: stable
severity: critical
role: local
summary: A disk, volume or storage quota is full; writes fail, and many systems stop or become read-only.
sign: writes fail for lack of space or quota
aliases: [no space left on device, ENOSPC, quota exceeded, out of disk space]
signals:
  - { signal: no-space, from: culprit, weight: 3 }
  - { signal: disk-error, from: culprit, weight: 1 }
  - { signal: write-failed, from: culprit, weight: 1 }
  - { signal: panic, from: culprit, weight: 1 }
  - { signal: read-only-rejected, from: client, weight: 1 }
stated:
  - signals: [no-space]
    culprit: writer
    title: <node> ran out of disk space
  - signals: [archive-failed]
    culprit: writer
    title: <node> could not archive its log, and so cannot remove it
    min_lines: 3
expects:
  - the first unusual line before the errors reports a lack of space
  - the process stops, fails to restart, or refuses writes from then on
  - usage of the volume grew for hours or days toward its size or quota
contradicts:
  - only temporary files of another program are affected
  - writes to the same volume by another process succeed
causes: [node-crash, crash-loop, quorum-loss, leader-election-churn, message-loss, throughput-collapse, replication-lag, network-partition, data-corruption]
confusable:
  - { pattern: slow-disk, tell: 'A slow disk still writes.' }
  - { pattern: node-crash, tell: 'The crash that follows is a consequence.' }
  - { pattern: memory-exhaustion, tell: 'Memory exhaustion is reported as such by the process, the kernel or an alarm.' }
  - { pattern: crash-loop, tell: 'If each start fails for lack of space, the disk is the cause of the loop.' }
collect:
  - free space and inodes of the volumes of the node (df -h, df -i)
  - what grew (logs, write-ahead log kept for a replica, snapshots, dumps)
  - quotas configured in the software
mitigations:
  - free space or extend the volume; remove old logs and dumps first, never the write-ahead log manually
  - find what grew, such as a replication slot or retention that stopped deleting data
  - clear the alarm or read-only flag if the system has one
  - restart the process if it stopped, and watch it recover
  - alert at 80 percent
advice:
  lasting: free space on <node> or extend the volume; remove old logs and dumps first, never the write-ahead log manually
  over:
    - check how much space <node> has now (df -h, df -i), and find what filled it by <time>
    - clear the alarm or read-only flag if the system has one
    - check that its last writes are intact
reasons:
  - signal: shared-memory-full
    title: 'the shared memory of <node> is full'
    advice:
      - 'check the size of /dev/shm on <node>, not its disks: a container gets 64 MB by default (shm_size)'
  - signal: inodes-exhausted
    title: '<node> ran out of inodes'
    advice:
      - find the directory with many small files on <node> (df -i, du --inodes); df -h may show free space
  - signal: stale-handle
    mostly: true
    title: '<node> lost access to files on a network file system'
    advice:
      - find what replaced the file or the export that <node> had open (another client, a failover of the file server); then reopen the file or remount
  - signal: backend-quota-reached
    title: 'the database of <node> reached its quota'
    advice:
      - compact the history at <node>, defragment one member at a time, then run etcdctl alarm disarm; freeing disk space does not help
      - find what writes so many revisions, and turn on --auto-compaction-retention
      - raise --quota-backend-bytes only if the live data needs it
  - signal: quota-exceeded
    title: '<node> used up its disk quota'
    advice:
      - check the quota of the user or volume of <node> (quota, repquota, the volume's size); df may show free space
      - remove old logs and dumps or raise the quota; never delete the write-ahead log manually
  - signal: watermark-reached
    mostly: true
    title: 'the free disk space of <node> fell below its watermark'
    over: 'check how far <node> is above its watermark now: with a small margin it will fall below again'
    advice:
      - free space on <node> or extend the volume until it is above the watermark; never delete its data files manually
      - check that the alarm or the read-only block is cleared, and find what grew
  - signal: temporary-file
    mostly: true
    title: '<title>: a query fills it with temporary files'
    advice:
      - find the query that spills on <node> (the statement next to the error, log_temp_files); the space is released when the query fails
      - limit what one query may write (temp_file_limit), or put temporary files on a separate disk
verify:
  - free space is stable or growing at the usual write rate; writes succeed on every node
  - a stopped node that has not caught up or has corrupt data; deleted files that are still needed
provoke: |
  # A small volume as data directory, filled deliberately (needs root):
  mkdir -p /mnt/small && mount -t tmpfs -o size=256m tmpfs /mnt/small
  etcd --data-dir /mnt/small/etcd & sleep 3  # takes 123 MB for its first log files
  fallocate -l 120M /mnt/small/filler        # leaves little room
  # Or exceed the database's own quota, without filling a disk:
  etcd --data-dir /tmp/etcd --quota-backend-bytes=$((16*1024*1024)) &
  while dd if=/dev/urandom bs=512K count=1 2>/dev/null | base64 -w0 | etcdctl put k; do :; done
  # Expected on the full disk: "cannot commit tx (... no space left on device)" and the process exits. At
  # the quota: "mvcc: database space exceeded", reads still served, "alarm:NOSPACE" in etcdctl alarm list.
  # To fix: etcdctl compact REVISION; etcdctl defrag; etcdctl alarm disarm
  umount /mnt/small
metrics: [free bytes and inodes per volume, growth per hour, 'size of the write-ahead log and what retains it (replication slots, failed archiving)', etcd_mvcc_db_total_size_in_bytes versus the quota]
alerts:
  - a volume will be full within four hours at the last hour's growth rate. That leaves time to act, and catches fast growth below a fixed threshold.
  - 80% of a volume or quota is used. Compaction, defragmentation and dumps need extra space.
  - the write-ahead log is more than ten times its usual size. A replica or archiving has stopped, and nothing else reports it.
incidents:
  - { title: 'Archiving stopped silently, 887 GB of log segments filled the disk', url: "https://github.com/internetarchive/openlibrary/issues/13549", system: PostgreSQL (Open Library) }
  - { title: 'pg_wal eats the disk because of an inactive replication slot', url: "https://github.com/zalando/postgres-operator/issues/2012", system: PostgreSQL }
  - { title: 'The database file size of etcd has exceeded the configured quota', url: "https://github.com/etcd-io/etcd/issues/18097", system: etcd }
references:
  - { title: 'How the NOSPACE alarm is cleared', url: "https://github.com/etcd-io/etcd/issues/11309" }
false_positives:
  - quota messages for one user or tenant on a system that has free space
cases:
  fires:
    - symptoms: The volume is full and the broker has stopped.
    - logs: |-
        10:00:00 ERROR Error while appending records in dir /data: java.io.IOException: No space left on device
  quiet:
    - symptoms: The disk is slow and each fsync takes a second.
    - symptoms: A table has grown.
  confusable:
    - symptoms: Syncing the write-ahead log takes two seconds because the disk is busy.
      expect: slow-disk

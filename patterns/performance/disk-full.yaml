id: disk-full
title: Disk full
status: stable
severity: critical
role: local
summary: A disk, volume or storage quota is full; writes fail, and many systems stop or become read-only.
aliases: [no space left on device, ENOSPC, quota exceeded, out of disk space]
symptoms:
  - no space left on device
  - database space exceeded
  - node turned read-only
  - broker stopped because its log directory failed
  - disk usage at 100 percent
  - process cannot start again after the disk was full
  - log or data directory full
  - runaway logging fills the disk
  - process aborts on a full volume
  - old segments or logs are not deleted
  - inodes used up
  - disk is full
  - volume ran full
  - no space left
  - node is read-only because the disk is full
  - flood stage watermark exceeded
  - log directories failed
  - storage quota exceeded
  - data volume filled up and the broker stopped
  - WAL fills the disk
  - write fails as the volume has no space
  - out of disk space
  - retention does not delete old data and the disk fills
  - disk fills with logs
  - storage of the broker is used up
  - write-ahead log grows until the disk is full
  - snapshots fill the disk
  - replication slot keeps old segments and the disk fills
  - compaction fails for lack of space
  - partition at 100 percent
  - node evicted because of disk pressure
  - no room left on the volume
  - database refuses writes because of the quota
  - tombstones and old versions fill the disk
  - nothing is stored any more because the volume has no room
  - index is read-only and new entries are refused
  - log server does not show anything new since the partition reached its limit
  - server does not start, no space left
  - old files are never cleaned up and the drive is at 100 percent
  - indexing stopped at the watermark
  - database went into read-only mode after the quota was used up
  - container evicted for using too much storage
  - logs ate the whole drive
  - broker blocks producers because free space is low
  - backup filled the data partition
  - cannot write the journal, device is full
  - no new data in the dashboards, the search cluster blocks writes
  - compaction needs more room than there is
  - out of inodes although df shows free space
  - write failed, No space left on device
  - index read-only allow delete
  - mvcc database space exceeded, only reads are possible
  - WAL directory grew until the server stopped
  - log dir failed because of a full volume
  - persistent volume is full and the pod does not start
  - old snapshots were not removed
  - node has disk pressure
  - MISCONF unable to persist to disk
  - broker free disk alarm
accounts:
  - There's no room left on the volume and nothing can be written.
  - Old logs were never removed and now the partition is at 100%.
  - The index was switched to read only since the machine is nearly out of space.
  - A replication slot that no one uses keeps all the WAL and the drive is filling up.
  - No space left on device, but df says there's plenty. It was the inodes.
  - The database ran into its storage quota and takes no more writes.
  - Docker images have eaten the whole disk.
  - Pods get evicted because of disk pressure.
  - Temporary files of a big query used up everything.
  - The broker stopped since its log directory is full.
  - We ran out of storage over the weekend.
  - The alarm for free disk space went off and publishers are blocked.
  - Deleted files are still open and so their space isn't given back.
  - Backups pile up on the same volume as the data.
  - The quota of my persistent volume is used up.
  - 'ENOSPC: no space left on device, write.'
  - 'Elasticsearch: flood stage watermark exceeded, index read-only, allow delete.'
  - 'etcd: mvcc: database space exceeded. Nothing can be written until it''s compacted.'
  - The WAL directory has grown to 400 GB as archiving fails.
  - 'RabbitMQ: disk resource limit alarm, publishers are blocked.'
  - The broker went down since /var/lib/kafka is at 100%.
  - Our CI machine has no more room because of old images and caches.
  - 'PANIC: could not write to file "pg_wal/xlogtemp": No space left on device.'
  - Journals and core dumps filled the root partition overnight.
  - The node has the condition DiskPressure and removes pods.
  - The binlogs are never purged.
  - Compaction needs as much free room again as the data has, and that isn't there.
  - We have reached the storage limit of the plan and are now in read-only mode.
  - The debug log was left on and ate all of the volume.
  - Out of inodes, due to millions of tiny session files.
  - Over the Christmas break the library catalogue began to fail. The root partition was taken by many gigabytes of the application's own messages.
  - The nightly packing of messages hasn't run since the power cut in November, and now the home server has nothing left to write to.
  - Every few weeks the web server won't start until I delete some huge text files that our app has written.
  - The project only says "down for maintenance" to its volunteers. It turned out that nobody had emptied /var for a year.
  - Staging hasn't imported any documents for days; old attachments take up the whole machine.
  - After rebooting the switch, several of its containers stayed down. /var/log was at 100 percent.
  - The script that drops old call records fails with "duplicate partition name", and within days the capture server can't store any more calls.
  - Half a year of records is missing; that was when a single enormous text file had taken the professor's whole data drive.
  - The test logs can't be uploaded any more, the folder at our provider takes no new files since no one has ever removed any.
  - My validator stopped following the chain. I added storage to the machine, but it's still broken from the moment it had none.
  - 'Nearly at the end of the download it dies, with 60 GB as well as with 100 GB: no space left on device.'
  - The node program on my home PC has been stopping for days, and Windows shows drive C in red.
  - The chain data grows by 150 GB a day. Every fourth day I have to do something or else the node stands still.
  - On staging the process runs on cheerfully, but its height hasn't changed since last night, when df reached 100.
  - After the first download there was plenty of room. A week later it had all been eaten and the node crashed.
  - Two nodes on a server with 80 GB went out of sync. I deleted a lot, but they still think they can't write.
  - 'The log is flooded with orphan blocks. The one real message is far above: it failed to write block file 4.'
  - Some builds for the other processor type break in the middle of compiling, always when writing an object file; a retry may pass.
  - 'Our pipeline can''t build the main image any more: mkdir in the cache directory is refused. Nobody has ever pruned that cache.'
  - Whenever the old layers aren't reused, the build machine has to hold both sets and gives up.
  - The build agent couldn't even write its own diagnostic file, so the job ended without any log.
  - The image builds twice in one job, and the second time the runner's 14 GB aren't enough.
  - On my iPad the notes arrive, but what I write there isn't sent, and the console mentions a quota.
  - The sync icon turned as always, yet what I had written since eleven o'clock wasn't in the cloud. The browser's allowance for the extension was used up.
  - After one week of notes the add-on takes no more and I can only export and delete.
  - 'Since I pasted a longer text, the notes don''t reach my other computer: HTTP 507.'
  - A vault with 200 notes goes to the phone, the one with 800 fails while making the plan.
  - Of my 250 notes the desktop showed only two this morning. On the phone they were all there. My laptop's drive had filled up overnight.
  - A banner says that some notes couldn't be synced because my 5 MB are taken.
  - Release builds of the two service images fail nearly every time while copying a layer, debug builds only sometimes.
  - The heavy image fails at random, and the job's log is missing altogether since the machine had nowhere to put it.
  - The database pod was down with its volume at 100 percent. I enlarged it, and a few days later the same; two of the standbys had long stopped fetching.
  - Each midnight the journal volume of the primary grows towards its 90 GB as long as the broken standby isn't deleted by hand.
  - Since we publish our court data to a subscriber there are mountains of journal files on the main server, and one test subscriber no longer exists.
  - The standby keeps every old journal file since the last version, until it can't write any more, and then commits on the primary hang as well.
  - After restoring one table of 20 GB, the old segments aren't removed from the leader and the server has hardly any room left.
  - My development cluster crashed because its backups fail and so nothing in the journal directory is ever deleted.
  - Pull requests that touch an early line of the Dockerfile fail to build, all the others pass. The runner simply can't hold a full rebuild.
  - Our code hosting's database used 132 of its 150 GB for the journal alone, and the tables are tiny.
signals:
  - { signal: no-space, from: culprit, weight: 3 }
  - { signal: disk-error, from: culprit, weight: 1 }
  - { signal: write-failed, from: culprit, weight: 1 }
  - { signal: panic, from: culprit, weight: 1 }
  - { signal: read-only-rejected, from: client, weight: 1 }
expects:
  - the first unusual line before the errors reports a lack of space
  - the process stops, fails to restart, or refuses writes from then on
  - usage of the volume grew for hours or days toward its size or quota
contradicts:
  - only temporary files of another program are affected
  - writes to the same volume by another process succeed
causes: [node-crash, crash-loop, quorum-loss, leader-election-churn, message-loss, throughput-collapse, replication-lag, network-partition, tls-auth-failure, data-corruption]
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
findings:
  no-space:
    score:
      base: 0.8
      repeats: 0.08
      sustained: 0.04
      severalObservers: 0.03
      errorLevel: 0.05
      infoOnly: -0.2
      duringMaintenance: 0
    title:
      - <node> ran out of disk space
      - a server that <observers> calls ran out of disk space
    summary:
      - <lines>.
      - <!node?>The error comes from a server that the log does not name.
    advice:
      lasting: <!node?>find out which server <observers> calls, and add that server's log
      over: <!node?>find out which server <observers> calls, and add that server's log
  archive-backlog:
    score:
      base: 0.42
      repeats: 0.15
      sustained: 0.1
      severalObservers: 0
      errorLevel: 0.03
      infoOnly: -0.1
      duringMaintenance: -0.2
    title: <node> cannot archive its log, which is accumulating on disk
    summary:
      - <lines>.
    advice:
      lasting: fix the archive command on <node>; never delete its log segments by hand
  write-failed:
    score:
      base: 0.42
      repeats: 0.06
      sustained: 0.04
      severalObservers: 0
      errorLevel: 0.08
      infoOnly: 0
      duringMaintenance: -0.15
    title: the disk on <node> is full or failing
    summary:
      - <lines>.
      - The lines do not say why the write failed.
    advice:
      lasting: check whether the file system on <node> is full or read-only, and check its kernel log for device errors
      over: check whether the file system on <node> was full or read-only, and check its kernel log for device errors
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

id: slow-disk
title: Slow disk
status: stable
severity: high
summary: Writing or syncing to disk takes hundreds of milliseconds or seconds; every durable write is delayed.
aliases: [slow fsync, disk stall, I/O saturation, high disk latency]
symptoms:
  - fsync takes too long
  - disk is busy
  - write-ahead log sync is slow
  - disk stall detected
  - writes slow although CPU is idle
  - server stalls during a log rewrite or snapshot
  - failovers together with fsync warnings
  - node with a hard disk or network volume is slow
  - storage latency makes members time out
  - wal sync takes seconds
  - fsync is slow
  - disk is slow
  - sync duration too high
  - slow fdatasync
  - high IO wait
  - process hangs while it syncs to disk
  - writes wait for the disk
  - disk latency is high on one node
  - device is slow and operations wait
  - WAL write takes too long
  - storage is overloaded by compaction or backup
  - network storage has high latency
  - IO saturated
  - disk IO is the bottleneck
  - storage backend stalls
  - volume is slow and the database times out
  - slow commits because of fsync
  - raft log write takes hundreds of milliseconds
  - IO errors and slow writes on one drive
  - backup saturates the disk
  - noisy neighbour on shared storage
  - write stalls in the storage engine
  - NFS or EBS latency
  - burst credits of the volume used up
  - node with a stalled disk blocks its shards
  - server does not answer while its log is rewritten on disk
  - requests hang during a snapshot to disk
  - the volume allows only a few hundred operations and everything waits for it
  - syncing to disk takes seconds
  - burst credits of the cloud drive are used up
  - drive is 90 percent busy and the database misses its deadlines
  - store complains that writing to its log takes too long
  - since we moved to network storage commits are slow
  - cheap SSD, fsync needs half a second
  - server hangs while the checkpoint is written
  - database is locked for seconds on a small volume
  - writes stall whenever a file is flushed
  - disk latency above 100 ms on one host
  - failing drive makes the node slow but it does not die
  - spinning disks cannot keep up with the cluster store
  - backup saturates the disk and the service stumbles
  - the limit of IOPS is reached
  - fsync is taking too long, disk is busy
  - wal sync duration above the limit
  - storage throttled by the cloud provider
  - EBS volume at its IOPS limit
  - network file system gets extremely slow
  - AOF rewrite blocks the server
  - etcd on spinning disks
  - iowait high and raft log appends are slow
accounts:
  - Writing to the disk takes seconds.
  - fsync is slow on this storage and so is every commit.
  - The node sits on a network drive, and its log says that syncing took too long.
  - iowait at 90 percent, the processors have nothing to do.
  - The cloud volume used up its burst credits and now gives 100 operations per second.
  - One old drive holds up the whole array.
  - Moving the data to an SSD solved it.
  - The log says slow fdatasync.
  - Another virtual machine on the same storage copies big files and ours can't write.
  - Appending to the journal needs 800 ms.
  - The RAID is rebuilding and everything that writes is slow.
  - On spinning disks the control plane can't keep up.
  - Disk utilisation is at 100% although there's hardly any load.
  - The flush blocks all writers.
  - A disk with bad sectors, reads take very long.
  - 'etcd: slow fdatasync, took 3.2s, expected 1s.'
  - '"apply request took too long" since the disk is shared with a busy neighbour.'
  - Writes wait for the journal, iostat shows an await of 800 ms.
  - The NFS server is slow, and so is everything that stores there.
  - fio gives 50 IOPS on this volume.
  - Checkpoints take minutes, as the storage can't write faster.
  - 'An SD card is no good for the control plane: each commit takes a second.'
  - Kafka log flush takes more than ten seconds on one broker, the followers time out.
  - Asynchronous AOF fsync is taking too long (disk is busy?).
  - The node with the old hard drive is always the last one to confirm.
  - gp2 burst balance at zero, and from then on all is slow.
  - 'Disk stall detected: unable to write within 20 seconds.'
  - SMART shows errors; reading some files takes half a minute.
  - Processes in state D, load average 80, CPU idle.
  - The nightly backup reads the whole disk and the database can hardly write.
  - The storage can't keep up with the writes.
  - Saving takes for ever, and the drive's light is always on.
  - Every commit waits for the disk.
  - The old hard drive is dying slowly.
  - The virtual disk is limited to a few operations per second.
  - The node is fine except for its storage, which takes a second per write.
  - When the neighbour makes his backup, our writes hang.
  - Reading is quick, syncing is terribly slow.
  - Scheduler and controller lose their role several times a day. The storage test that I was asked to run says 485 ms for the slowest one percent.
  - Even reading a single key "took too long" on our cloud machines; it was over when we paid for volumes with more operations per second.
  - For an hour the log repeats that saving took 1.3 or 1.4 seconds, and then the node says nothing more at all.
  - Our private cloud has only spinning platters, and the coordination store is never stable there, with the very same settings as at the office.
  - During backups the entire cluster freezes for five seconds. In one of the three machines the SSD was attached in the wrong mode and took 200 ms where the others take 2.
  - Right after starting the empty network manager my little board has a load of two, 68 percent of it waiting, and there's one postgres line in iotop.
  - The website on my stack of tiny computers saves an article in seconds with the database on the memory card, and at once with it on a USB drive.
  - Race results take a while to be recorded when the server runs from a cheap card, with the processor less than half busy.
  - '"Object stored in database" takes more than a second on each of my four boards; the load is high although hardly anything is calculated.'
  - 'The solar page was sluggish until I exchanged the card: the old one managed 4 MB a second, the new one 16.'
  - Downloading a film to the external drive makes even my SSH session time out. A small file does no harm.
  - The node drops out whenever I deploy something. It's a small board with its data on a no-name card.
  - Copying a file inside the pod is done at 200 MB a second, yet our brokers' journals hardly manage a fraction of that on the same rented volume once half an hour has passed.
  - Lookups by a unique key are suddenly logged as slow, for some hours a day. It starts when the cloud volume's credit graph touches zero.
  - The first benchmark was impressive for a few minutes, then we were down to a hundred writes a second on the standard cloud volume.
  - I could hear the drives of my home server rattle. One program was writing 300 MB a second, and everything else on the machine had to wait.
  - Flushing the tables takes 40 minutes on the rented volumes, on machines with their own drives it's a little over one.
  - With network-attached volumes our benchmark has some rare stalls, with local ones and the same settings it has none.
  - I pulled one hard drive during the load test. Uploads nearly came to a halt since each one that meets that drive waits until it times out.
  - Two drives of the array have been swapped and it says that it'll be busy with that for 57 hours. Until then the compute jobs crawl at every file they open.
  - A drive accepted a request and never answered, without any error. The process on it looked alive, and the logs on all the other machines grew and grew.
  - A server whose hard drives have trouble can still be pinged, and everyone who mounts the shared folder hangs with it.
  - The lab's file server has a new drive since yesterday, and copying sequencing data to it takes for ever while it's filling that drive.
  - The simulated harvest is calculated quickly, and then I wait and wait while its results are stored. My colleague's newer laptop doesn't have that wait.
  - The query took eleven minutes on my own computer and more than an hour on the university's server. It turned out that the databases there live on an external USB 2 drive.
  - A single small insert costs 32 ms if it must be safely stored, less than one if not, and the processor is at 18 percent.
  - Catching up with the chain is hopeless on my old machine with its spinning platters.
  - The microscope pictures are processed in an hour, and saving their results takes another one on the shared drive of our institute.
  - Preparing the word table runs at 40 entries a second on the workstation and at 4000 on the laptop, which has a worse processor.
  - Rebuilding the prescription summaries got slower by the week, until the hosting company moved us to another server since the storage below ours was in a bad state.
  - The whole cluster feels unresponsive and everything else looks guilty; only after hours did we look at how long a plain write took on one of the hosts.
  - Loading the family trees keeps the drive's light on for an hour while the processor has nothing to do.
  - We slowed down the primary storage for one hour on purpose. Orders were still taken, but each one needed seconds to be confirmed.
signals:
  - { signal: slow-disk, from: culprit, weight: 3 }
  - { signal: slow-operation, from: culprit, weight: 1 }
  - { signal: heartbeat-late, from: culprit, weight: 1 }
  - { signal: request-timeout, from: client, weight: 1 }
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
findings:
  slow-io:
    score:
      base: 0.45
      repeats: 0.25
      sustained: 0.25
      severalObservers: 0
      errorLevel: 0.05
      infoOnly: -0.05
      duringMaintenance: -0.35
      afterPause: -0.3
    title: the disk on <node> was slow
    summary:
      - <lines>.
      - The longest reported duration is <longest:duration>.
    against:
      afterPause: <node> reported slow writes only on resuming from a pause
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

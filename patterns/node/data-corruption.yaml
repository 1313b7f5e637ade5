id: data-corruption
title: Data corruption
status: stable
severity: critical
role: local
summary: A node's stored data is corrupt; the node fails when it reads that data, and a restart does not help.
aliases: [bit rot, torn write, checksum failure, corrupt file]
symptoms:
  - data file is corrupt
  - checksum of a stored block does not match
  - crc of a record is wrong
  - invalid page in a table
  - database file is damaged after a power loss
  - log segment is corrupt and cannot be repaired
  - index file is corrupted on one node
  - scrub finds damaged blocks
  - bit rot on a disk
  - torn write after a power failure
  - snapshot file is damaged and cannot be loaded
accounts:
  - After the power failure one member says that its log is damaged and will not start.
  - Reading one table always fails at the same block with a checksum error.
  - The weekly scrub found blocks on one disk whose checksums are wrong.
  - The machine was reset, and now the end of the log file is full of zeroes.
  - Compaction stops at one damaged file, each time the same.
  - The server cannot load its dump, the file is said to have a bad format.
  - A few flipped bits on an old drive, and a page of the table can no longer be read.
  - The filesystem reports checksum errors for one file of the database.
  - The dump fails halfway with an invalid page header.
  - We pulled the plug on the test box, and the store has been unreadable since.
  - The hypervisor crashed, and the embedded database panics over a page out of bounds.
  - One shard is marked as corrupt because the footer of a segment file is wrong.
  - The RAID controller lost its cache battery and we found garbage in the data files.
  - Faulty memory wrote damaged pages to disk for a week.
  - The repair tool threw away the damaged blocks, and some rows went with them.
  - fsck moved half of the data folder to lost+found.
  - The SD card wore out and the files on it are garbled.
  - A table is marked as crashed and should be repaired.
  - The restored backup has the same damaged block as the original.
  - The append-only file has junk in its middle and loading it aborts.
  - An sstable fails its checksum and the node shuts its transports.
  - A deep scrub says that one copy of an object has a bad digest.
  - The volume was mounted by two machines at once, which wrecked the files.
  - Somebody copied the data folder while it was being written, and the copy is torn.
  - The file has the right size but holds only zero bytes after the outage.
  - SMART shows unreadable sectors, just where the broken segment lies.
  - The magic number at the head of the snapshot file is wrong.
  - The storage engine says that the disk image is malformed.
  - The index is damaged, and rebuilding it from the table mended the queries.
  - We deleted the corrupt segment by hand and the broker came up again.
  - The firmware of these SSDs acknowledges writes that a power cut then tears.
  - The manifest of the key-value store is truncated and names files that are not there.
  - A checksum over the stored block differs from the one that was written beside it.
  - Wiping the damaged member and letting it copy from the others was the only cure.
signals:
  - { signal: data-corruption, from: culprit, weight: 3 }
  - { signal: disk-error, from: culprit, weight: 1 }
expects:
  - the node reports the same file, block or offset on every attempt
  - its peers read the same data without errors
contradicts:
  - only the last record of a log is torn, and the node truncates it and continues
  - every node fails the same way after an upgrade
causes: [node-crash, crash-loop, replication-lag, cascading-failure]
confusable:
  - { pattern: state-divergence, tell: 'Diverged replicas each read their own data without errors; they only disagree.' }
  - { pattern: poison-message, tell: 'A poison message is stored as it was sent, and fails every reader on every node.' }
  - { pattern: version-skew, tell: 'Files from another version are rejected on every changed node, from its first start.' }
collect:
  - the file, block or offset that the errors name
  - the kernel log of that machine and the disk's SMART data
  - whether the machine lost power or was reset, and when
mitigations:
  - stop the node and copy its data directory before any repair
  - confirm that another replica or a backup has a readable copy of the data
  - rebuild the node from that copy, on another disk if this one shows errors
  - let a repair tool discard corrupt data only if no good copy exists, since that loses data
advice:
  lasting: stop <node> and copy its data directory before any repair
  over:
    - 'compare the data of <node> with another replica or a backup: a repair since <time> may have discarded corrupt data'
    - check for disk errors (kernel log, SMART)
    - rebuild the node from a good copy if they differ
findings:
  corrupt:
    score:
      base: 0.58
      repeats: 0.12
      sustained: 0.08
      severalObservers: 0.03
      errorLevel: 0.12
      infoOnly: -0.45
      duringMaintenance: 0
      exited: 0.12
    title:
      - stored data on <node> is corrupt
      - stored data on a server that <observers> calls is corrupt
    summary:
      - <lines>.
      - <!node?>The error comes from a server that the log does not name.
    advice:
      lasting: <!node?>find out which server <observers> calls, and add that server's log
      over: <!node?>find out which server <observers> calls, and add that server's log
verify:
  - a full read of the node's data (a scrub, a dump, checksum verification) finds no error
  - backups or replicas made from the node in that time, which may contain the corruption
provoke: |
  # PostgreSQL, in a cluster made with initdb --data-checksums.
  psql -c 'create table t as select generate_series(1, 100000) n' -c checkpoint
  FILE=$PGDATA/$(psql -Atc "select pg_relation_filepath('t')")
  pg_ctl stop
  dd if=/dev/urandom of=$FILE bs=1 seek=20000 count=64 conv=notrunc
  pg_ctl start
  psql -c 'select count(*) from t'
  # Expected: the server starts normally. Every read of that table fails at block 2; other tables are
  # readable.
metrics: ['failed checksums (checksum_failures in pg_stat_database)', scrub errors, reallocated sectors and media errors of disks]
alerts:
  - any checksum failure in stored data. Corruption does not repair itself, and backups copy it.
  - no full read of a replica's data for longer than backups are kept. Corruption may then outlive the last good copy.
incidents:
  - { title: 'A member cannot read its log after its host was powered off', url: "https://github.com/etcd-io/etcd/issues/11220", system: etcd }
  - { title: 'The last entries of the log are zeroes after a hard reboot; the member is added anew', url: "https://github.com/etcd-io/etcd/issues/11488", system: etcd }
references:
  - { title: 'A torn write at the end of a log', url: "https://github.com/etcd-io/etcd/issues/5230" }
false_positives:
  - a torn last record that recovery truncates after a crash
  - a checksum error in a message that was corrupted in transit and is resent
cases:
  fires:
    - symptoms: Since the power loss the data file is corrupt, the checksum of one stored block does not match.
    - logs: |-
        10:00:00 ERROR:  invalid page in block 2 of relation base/5/16384
        10:00:03 ERROR:  invalid page in block 2 of relation base/5/16384
  quiet:
    - symptoms: No space is left on the volume.
    - logs: |-
        10:00:00 LOG:  unexpected pageaddr 0/3000000 in log segment 000000010000000000000005, offset 0
  confusable:
    - symptoms: The replicas hold different data although all say they are current.
      expect: state-divergence

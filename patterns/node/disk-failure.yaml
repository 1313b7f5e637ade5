id: disk-failure
title: Failing disk
status: stable
severity: critical
role: local
summary: A device returns I/O errors, or its file system has become read-only; there is free space, but writes fail.
sign: I/O errors or a read-only file system, with space free
aliases: [EIO, EROFS, read-only remount, dead drive]
signals:
  - { signal: device-failed, from: culprit, weight: 3 }
stated:
  - signals: [device-failed]
    culprit: writer
    title: the disk of <node> returned errors
expects:
  - operating system errors (EIO, EROFS) on one machine for files that were writable before
  - its peers write the same data without errors
contradicts:
  - the same node reports that no space is left
  - the path has been read-only since the start, as in a hardened container
causes: [node-crash, crash-loop, quorum-loss, leader-election-churn, message-loss, throughput-collapse, replication-lag, network-partition, cascading-failure, livelock, data-corruption]
confusable:
  - { pattern: disk-full, tell: 'A full disk reports that no space is left, and df shows it.' }
  - { pattern: data-corruption, tell: 'Corrupt data is read without a device error, and fails its checksum.' }
  - { pattern: slow-disk, tell: 'A slow disk still writes.' }
collect:
  - the kernel log of that machine (dmesg, journalctl -k) and the disk's SMART data
  - whether the file system is mounted read-only (findmnt), and how full it is (df -h)
  - events from the storage backend of a network volume
mitigations:
  - take the node out of service if it is still running
  - replace the device, or check the file system (fsck) and remount it
  - rebuild the node from a replica, since a failed write may have corrupted its files
advice:
  lasting: take <node> out of service, and read its kernel log for device errors (dmesg, smartctl, findmnt)
  over:
    - 'read the kernel log of <node> at <time>: a device that failed once will fail again (dmesg, smartctl)'
    - compare its data with another replica, since a failed write may have corrupted its files
verify:
  - the node writes and syncs again, and the kernel reports no new device errors
  - acknowledged writes missing on the node, and files that fail their checksums
provoke: |
  # Put the data directory on a dedicated ext4 file system mounted with errors=remount-ro.
  echo test > /sys/fs/ext4/$(basename $(findmnt -no SOURCE /var/lib/etcd))/trigger_fs_error
  etcdctl put key value
  # Expected: the member exits at its next write with "read-only file system"; the others continue without
  # it.
metrics: [node_filesystem_readonly, I/O errors and media errors of each device]
alerts:
  - a file system that holds data is mounted read-only. Some servers stay in their cluster and fail every write.
incidents:
  - { title: 'A node whose file system is read-only fails requests that the others could serve', url: "https://github.com/apache/couchdb/issues/4168", system: CouchDB }
  - { title: 'The volume of a database turns read-only when nodes reboot', url: "https://github.com/longhorn/longhorn/issues/6651", system: Longhorn }
references:
  - { title: 'ext4(5), the option errors=remount-ro', url: "https://man7.org/linux/man-pages/man5/ext4.5.html" }
false_positives:
  - a program that tries to write its settings or a kernel parameter in a container whose root is read-only
  - an I/O error on a socket or a terminal
cases:
  fires:
    - symptoms: The file system was remounted read-only after the kernel reported I/O errors of the device.
    - logs: |-
        10:00:00 PANIC:  could not open file "global/pg_control": Read-only file system
        10:00:03 ERROR:  could not fsync file "base/5/16384": Input/output error
  quiet:
    - symptoms: No space is left on the volume.
    - logs: |-
        10:00:00 ERROR:  could not extend file "base/5/16384": No space left on device
  confusable:
    - symptoms: The data volume filled up and writes fail with no space left.
      expect: disk-full

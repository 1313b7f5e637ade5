id: disk-failure
title: Failing disk
status: stable
severity: critical
role: local
summary: A device returns I/O errors, or its file system has become read-only; there is free space, but writes fail.
aliases: [EIO, EROFS, read-only remount, dead drive]
symptoms:
  - input/output error on the data volume
  - file system was remounted read-only
  - read-only file system
  - kernel reports I/O errors of the device
  - drive is faulty
  - journal of the file system was aborted
  - volume was detached under the running process
accounts:
  - The kernel remounted the data volume read-only after an error, and the database cannot open its files.
  - Every fsync on one machine returns an input/output error, though the disk is half empty.
  - The drive dropped off the bus and dmesg is full of I/O errors.
  - After the storage node rebooted, the volume of the pod is a read-only file system until it is mounted anew.
  - The iSCSI session timed out, ext4 aborted its journal and nothing can be written since.
  - One worker answers erofs to each write and stays in the cluster.
  - SMART says the drive is failing, and the server marks it as faulty.
  - The RAID controller kicked out two drives, and the array has answered with I/O errors since.
  - The NVMe drive vanished from the machine until it was power cycled.
  - XFS shut its file system down after a metadata I/O error.
  - The cloud provider reports the block volume as impaired, and the instance cannot touch a file on it.
  - Somebody detached the volume while it was mounted.
  - The broker took its log directory offline after an input/output error of the drive.
  - A data node reports one failed volume, and ls on that mount point gives an I/O error.
  - The SD card has worn out and mounts only read-only.
  - mount shows ro for the data partition, though fstab says rw.
  - touch fails with read-only file system on a partition that is a third full.
  - A loose SATA cable makes the kernel reset the link to the drive again and again.
  - Both paths to the SAN went away, and multipath failed the queued I/O.
  - The drive reports medium errors and its count of pending sectors grows.
  - The SSD reached the end of its life and locked itself read-only.
  - The object store took a faulty drive offline and heals onto the spare.
  - The storage daemon aborts with an unexpected EIO from its block device.
  - The hypervisor lost its datastore, and the guests remounted their root file systems read-only.
  - btrfs forced the file system read-only after errors of the device.
  - The ZFS pool is suspended because too many devices are faulted.
  - The USB enclosure disconnects under load and the mount is left dead.
  - The kernel logs blk_update_request with an I/O error for sdb, sector after sector.
  - The database panics on a failed fsync, and dmesg shows the controller timing out.
  - After fsck and a remount the volume was writable for a day, then it turned read-only again.
  - The data centre swapped the broken drive and the I/O errors were gone.
  - A firmware bug bricked the SSDs of one batch after the same number of hours.
  - The persistent volume gives input/output errors inside the pod until it is attached anew.
  - The backplane of one server is defective, and its drives drop out one by one.
  - SQLite says disk I/O error, and so does cat on the same file.
  - The operating system returns error 5 for a write to the redo log.
  - The hardware monitor shows an amber light and a predicted failure for the drive in bay three.
  - The thin pool went into read-only mode after its metadata device failed.
  - The local scratch disk of the instance died, and it is scheduled for retirement.
  - Superblock writes fail with an I/O error and the journal is aborted.
  - 'The disk is not full and not slow: it is simply gone from lsblk.'
signals:
  - { signal: device-failed, from: culprit, weight: 3 }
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
findings:
  io-error:
    score:
      base: 0.52
      repeats: 0.2
      sustained: 0.1
      severalObservers: 0.03
      errorLevel: 0.1
      infoOnly: -0.15
      duringMaintenance: -0.2
      exited: 0.25
    title:
      - the disk on <node> is failing or read-only
      - the disk on a server that <observers> calls is failing or read-only
    summary:
      - <lines>.
      - <!node?>The error comes from a server that the log does not name.
    advice:
      lasting: <!node?>find out which server <observers> calls, and add that server's log
      over: <!node?>find out which server <observers> calls, and add that server's log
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

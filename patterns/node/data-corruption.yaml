id: data-corruption
title: Data corruption
status: stable
severity: critical
role: local
summary: A node's stored data is corrupt; the node fails when it reads that data, and a restart does not help.
sign: reading the same stored data fails, also after a restart
aliases: [bit rot, torn write, checksum failure, corrupt file]
signals:
  - { signal: data-corruption, from: culprit, weight: 3 }
  - { signal: disk-error, from: culprit, weight: 1 }
stated:
  - signals: [data-corruption]
    culprit: writer
    title: <node> found damaged data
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

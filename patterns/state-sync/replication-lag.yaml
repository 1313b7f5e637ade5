id: replication-lag
title: Replication lag
status: stable
severity: medium
role: symptom
summary: A replica is behind its source, or no longer follows it, so its reads are stale and a failover would lose writes.
sign: a replica is behind its source, or stopped following it
aliases: [replica lag, follower behind, standby behind, out of sync replica]
signals:
  - { signal: replication-lag, from: any, weight: 3 }
  - { signal: replication-broken, from: any, weight: 2 }
  - { signal: log-removed, from: any, weight: 3 }
  - { signal: writes-locked, from: any, weight: 1 }
  - { signal: full-resync, from: any, weight: 1 }
  - { signal: connection-timeout, from: any, weight: 1 }
stated:
  - signals: [replication-lag, log-removed]
    culprit: none
    title: <node> reported a replica that is behind
  - signals: [replay-stopped]
    culprit: writer
    title: <node> stopped applying changes
expects:
  - the lag between source and replica grows over several reports
  - the lag shrinks only after its cause is removed or the replica is rebuilt
contradicts:
  - the replica reports that it is in sync
  - the source is idle, so the time since the last change grows without any real lag
causes: [stale-read, lost-update, disk-full]
confusable:
  - { pattern: network-partition, tell: 'If the replica lost its connection for a time, the network is the cause.' }
  - { pattern: slow-disk, tell: 'A replica that applies slowly often has a slow disk.' }
  - { pattern: tls-auth-failure, tell: 'A replica whose login is rejected stops replicating entirely.' }
  - { pattern: state-divergence, tell: 'A replica that holds different data at the same position has diverged.' }
  - { pattern: message-delay, tell: 'If a queue consumer is behind rather than a replica, it is message delay.' }
collect:
  - replication position of source and replicas over time
  - state of the replication connection and its errors
  - disk, CPU and long queries on the replica
mitigations:
  - check whether the replica is connected, and fix the connection first
  - if a needed log segment is gone, rebuild the replica or restore the segment from the archive
  - stop long queries or heavy writes that block replay
  - exclude lagging replicas from reads and failover
advice:
  lasting: check whether replication on <node> is connected, and fix the connection first
  over:
    - check that replication on <node> has caught up, and find what delayed it at <time>
    - exclude lagging replicas from reads and failover
verify:
  - the replica has caught up with its source and keeps up at peak write rate
  - replicas still excluded from reads and failover; incomplete data on a rebuilt replica
provoke: |
  # PostgreSQL: a primary on port 5432 with a streaming standby on 5433
  # (pg_basebackup -D standby -R -X stream, then start it with port=5433).
  pgbench -p 5432 -i -s 1; sleep 2
  psql -p 5433 -c 'SELECT pg_wal_replay_pause()'
  pgbench -p 5432 -i -s 5
  psql -p 5432 -c 'SELECT application_name, pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) AS bytes_behind,
                          replay_lag FROM pg_stat_replication'
  psql -p 5433 -c 'SELECT now() - pg_last_xact_replay_timestamp() AS behind'
  psql -p 5433 -c 'SELECT pg_wal_replay_resume()'; sleep 2
  psql -p 5432 -c 'SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) FROM pg_stat_replication'
  # Expected: tens of megabytes behind while it is paused, near 0 after. Stop the standby instead and
  # repeat pgbench and CHECKPOINT three times (max_wal_size=32MB, min_wal_size=32MB, no replication slot):
  # at its start it logs 'requested WAL segment ... has already been removed'.
fault:
  inject:
    - action: hold
      what: a message of the replication stream for longer than the allowed lag
  scenario: keep writing to the primary, and read as the application does
  assert: reads avoid the lagging replica, and it catches up afterwards
metrics:
  - lag in bytes and in seconds per replica (pg_stat_replication replay_lsn and replay_lag)
  - state of the replication connection
  - size of the log kept for replicas, and free disk on the source
alerts:
  - lag in bytes grows for 10 minutes in a row; a replica that keeps up catches up between bursts
  - the retained log is within an hour of the limit at the current write rate; after that the replica must be rebuilt
  - a replica is absent from pg_stat_replication; a disconnected replica reports no lag at all
incidents:
  - { title: 'Postmortem of database outage of January 31: replication lagged until it stopped, and the secondary had to be rebuilt', url: "https://about.gitlab.com/blog/2017/02/10/postmortem-of-database-outage-of-january-31/", system: PostgreSQL }
  - { title: 'Requested log segment has already been removed', url: "https://github.com/timescale/helm-charts/issues/138", system: PostgreSQL }
  - { title: 'Replica behind by 13 GB asks for a segment that the leader has removed', url: "https://github.com/patroni/patroni/issues/1203", system: PostgreSQL with Patroni }
references:
  - { title: 'Meaning of write, flush and replay lag (PostgreSQL documentation change)', url: "https://postgrespro.com/media/maillist_attaches/pgsql-hackers/2017/03/23/CAEepm=276vBF3795z45VA_31v3XsxYuh7OqNUKgtK8CYN1yiow@mail.gmail.com/replication-lag-v7.patch" }
false_positives:
  - a replica that is delayed deliberately
  - a replica that is being loaded for the first time
cases:
  fires:
    - symptoms: The standby is far behind the primary and cannot catch up.
    - logs: |-
        10:00:00 replica FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 00000001000000A1 has already been removed
        10:00:05 monitor WARN replication lag is 840 seconds
  quiet:
    - symptoms: The leader changed once.
    - symptoms: The client used a wrong password.
  confusable:
    - symptoms: The replicas return different counts for the same table and never become equal.
      expect: state-divergence

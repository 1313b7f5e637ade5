id: replication-lag
title: Replication lag
status: stable
severity: medium
role: symptom
summary: A replica is behind its source, or no longer follows it, so its reads are stale and a failover would lose writes.
aliases: [replica lag, follower behind, standby behind, out of sync replica]
symptoms:
  - replica is minutes behind
  - replica asks for a log segment that was removed
  - in-sync replicas shrink
  - follower cannot catch up
  - standby is far behind the primary
  - replica needs a log segment that no longer exists
  - rebuilding of a replica starts and fails again
  - follower out of the in-sync set
  - replicated volume is degraded for long
  - replica fails during synchronisation
  - replica does not catch up
  - secondary is too stale to catch up
  - standby falls behind
  - replica stuck in recovery
  - replica lags and stays behind
  - followers are out of sync
  - under-replicated partitions
  - replication stopped
  - replication slot or log segment is gone
  - replica rebuild loops
  - replica never gets in sync
  - follower is removed from the in-sync set
  - out-of-sync replica
  - replication is broken on the standby
  - standby cannot follow the new primary
  - copy of the volume stays degraded
  - volume never finishes healing
  - copy never becomes up to date
  - resynchronisation hangs
  - number of entries to repair does not go down
  - replica waits for a log segment of the new timeline
  - followers do not fetch
  - new replica never finishes the initial copy
  - standby cannot stream
  - restore or rebuild of a replica starts again and again
  - replica is stuck and does not apply
  - log shipping stopped
  - mirror is not synchronised
  - geo-replication falls behind
  - snapshot transfer to a follower repeats
  - replicas fall out of sync under load
  - sync of a new node takes for ever
  - replica asks for a log segment that the primary has removed
  - too few replicas are in sync and producers wait
  - replica is out of sync and cannot be removed from the set
  - the standby is hours behind the primary
  - secondary never gets out of recovering
  - replica cannot catch up because the log it needs has been deleted
  - seconds behind master keeps growing
  - copy in the other region is an hour old
  - rebuilding the replica takes for ever
  - new member stays in initial sync
  - follower asks for a segment that does not exist any more
  - under-replicated partitions do not go away
  - after the import the read server needed the whole night
  - volume stays degraded, the second copy is never complete
  - one broker dropped out of the in-sync set
  - replication stopped with an error and nobody noticed
  - slave does not replicate since the master was changed
  - applying changes on the replica is slower than writing them on the master
  - healing does not finish
  - data reaches the second data centre late
  - requested WAL segment has already been removed
  - replica IO thread stopped with an error
  - last entry is no longer in the oplog
  - binlog position is purged on the source
  - ISR shrinks to the leader only
  - standby does not stream, the slot is inactive
  - applied index of the follower stays far behind
  - large transaction blocks replication for hours
  - resync from scratch needed since the member was away too long
  - changefeed checkpoint does not advance
  - cross-region copy falls behind at peak time
  - a new replica never becomes ready because the copy is too slow
accounts:
  - The standby is hours behind its primary.
  - Changes need ten minutes until they are on the second server.
  - The replica doesn't catch up any more since the big import.
  - Seconds_Behind_Master goes up all day.
  - The copy in the other region misses the last part of the data.
  - The follower applies the log more slowly than the leader writes it.
  - Failing over now would lose the last half an hour since the secondary isn't that far.
  - The newest rows are only on the main server, the other one gets them much later.
  - A follower can't keep up and is dropped from the in-sync set.
  - The rebuild of the copy never ends.
  - One long query on the read replica blocks the applying of changes.
  - The secondary is too stale to catch up and needs a full copy.
  - Under-replicated partitions since we replaced the broker.
  - The search index is a day behind the database.
  - The node is still syncing and far from the head of the chain.
  - The read replica is 40 minutes behind since the nightly batch.
  - 'MongoDB secondary: too stale to catch up.'
  - Followers are dropped from the ISR because they can't fetch fast enough.
  - Replica applies with one thread, the master writes with thirty.
  - 'Seconds behind source: 86400.'
  - pg_stat_replication shows a growing gap between sent and replayed.
  - The second data centre gets the changes with a delay of half an hour.
  - 'Under-replicated: 37 partitions.'
  - The new member has been catching up for two days.
  - The volume's copy is rebuilding all the time and never gets healthy.
  - Cross-region copying of objects takes hours.
  - A long-running report on the standby holds back the replay.
  - Our node is 20000 blocks behind and doesn't come any closer.
  - The remaining copy is degraded and the resync is very slow.
  - The copy is behind.
  - The standby gets everything much later than the main server.
  - The second server hasn't followed since yesterday.
  - The distance between the two grows by the hour.
  - The backup site would miss half a day if we had to switch now.
  - 'Once a worker has more than ten thousand updates to fetch it never makes it: it gets some hundreds, is disconnected, and by then there are more new ones.'
  - The figures on the site were from two days ago. One of the read copies had stopped keeping up, and with visitors sent to the other one they're current.
  - The slave says "running" and that all is well, but the tick it has applied is fifty million below the newest one.
  - One busy loop of two seconds on the replica is enough, and from then on it doesn't get level with the master any more.
  - The monitor says zero seconds behind for each replica, yet the heartbeat row on them is already five minutes old.
  - After it had run out of memory, broker 0 spent ten hours on getting what the leaders had written in the meantime and took no work.
  - At 10:43 it was 1032 minutes behind, at noon 1038, this evening 1064. New blocks are simply made faster than my machine takes them in.
  - Both of our nodes sync quickly until they're twelve hours from the present, and that is where they stay.
  - However long I wait, the node is always some two thousand blocks short of what the explorer shows.
  - After a pause of thirty seconds the node gets one block every six seconds, exactly as many as are added, so it remains right behind the tip.
  - Headers are up to date, blocks have been forty thousand below them since this morning.
  - Several of my stakes were rejected as the wallet was still a few blocks back while it already knew of the newer headers.
  - A recording that was uploaded on Sunday in the first data centre still says PENDING on Monday afternoon and can't be played in the second.
  - We switched on copying of the existing objects to the other site, and after two weeks only a part of them is there, at a crawl.
  - With a copy tool the bucket is over at the other server in minutes, the built-in way manages a few hundred kilobytes a second.
  - I created the new collection in the morning and it could only be found through the search the next day.
  - Users can be searched at once after signing up, but a new order takes more than an hour until it turns up in the results.
  - The dataset page is there, yet filtering by its country doesn't list it for the first ten minutes or longer.
  - Each copy of our 80 GB volume needs over ten hours to be rebuilt, so the volume is marked as degraded nearly all the time.
  - The security update for the kernel came out last month, and your package server offers the version before it.
  - Our update checker gives false alarms, because your public database copy lists the mail program's version of last week.
  - Nothing new has arrived on this package mirror for three weeks, whereas the main server is updated daily.
  - The project has had six revisions since July 20, and your copy of the repository ends with the one from July 17.
  - The subscriber's state is "catchup", but the number of megabytes between the two servers gets larger with every look.
  - The warehouse writes 20 GB of log an hour. The copy for the analysts does move on, only never as fast as that.
  - For three days the old server hasn't deleted any of its log files and it has 5 TB of them now; the new one still needs them, it says.
  - The reporting database was ten minutes late for half a day and nobody noticed until the numbers in the weekly mail were too small.
  - Your page says that the copy is late by seconds or minutes. With our write load it's five hours, and we had planned the disaster recovery with your figure.
  - The live view always shows the step before the current one, and the last change of a run only appears some twenty seconds later.
  - Once a week when the claims are loaded, the alarm goes off since the read servers need hours to take it all in.
  - Each morning there's a mail that the session logs on the read server are more than five minutes old.
  - Once the node has missed some freshly pushed blocks, it can remain one or two Bitcoin blocks behind for a good while.
  - My node claims to be synced while the explorer shows a greater height; my second node, next to it, is right.
  - It worked for five months, and since yesterday the node is always a hundred blocks short and doesn't close the gap.
  - After each little reorganisation of the chain our node needs ages to be level with the network again.
  - I put new devices into the catalogue this morning and visitors can't look them up yet.
  - The index was rebuilt two hours ago. From where I live the search still lists the previous libraries, a colleague abroad sees the new ones.
  - Packages on this mirror are three and a half days older than those on the main server.
  - Three of the download servers still offer last week's package list, the origin has had a newer one for a day.
  - A tiny object stored at two o'clock still isn't in the other cluster at a quarter past three, with nothing else going on.
signals:
  - { signal: replication-lag, from: any, weight: 3 }
  - { signal: replication-broken, from: any, weight: 2 }
  - { signal: log-removed, from: any, weight: 3 }
  - { signal: writes-locked, from: any, weight: 1 }
  - { signal: full-resync, from: any, weight: 1 }
  - { signal: connection-timeout, from: any, weight: 1 }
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
findings:
  behind:
    score: { base: 0.18, repeats: 0.15, sustained: 0.2, severalObservers: 0.05, errorLevel: 0.05, infoOnly: -0.1, duringMaintenance: -0.3, lagReported: 0.05, peerRestarting: -0.25 }
    title: ['<lagReported?>replication to <node> lagged', replication with <node> was interrupted]
    summary:
      - <lines>.
      - The longest reported duration is <longest:duration>.
  log-purged:
    score: { base: 0.65, repeats: 0.15, sustained: 0.1, severalObservers: 0, errorLevel: 0.05, infoOnly: -0.1, duringMaintenance: -0.05, caughtUp: -0.5 }
    includes: [network-partition, asymmetric-partition]
    title: '<node> cannot catch up: its source has purged the changes it needs'
    summary: <lines>.
    advice:
      lasting: resync <node> from a full copy, and increase log retention on its source
      over: check that <node> was resynced from a full copy, and increase log retention on its source
  replay-stopped:
    score: { base: 0.62, repeats: 0.05, sustained: 0.05, severalObservers: 0, errorLevel: 0, infoOnly: 0, duringMaintenance: -0.1 }
    title: <node> stopped applying changes from its source
    summary: <lines>.
    advice:
      lasting: check the log of <node> for what stopped replay (a pause command, a backup lock, a conflict, an error)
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

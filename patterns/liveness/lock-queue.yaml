id: lock-queue
title: Queue behind a lock
status: stable
severity: high
summary: One session keeps a lock, or waits for an exclusive one, and all work that needs the same table or row queues behind it.
sign: all work on one table or row waits behind one session
aliases: [lock convoy, blocked migration, metadata lock wait, idle in transaction, head blocker]
signals:
  - { signal: lock-queued, from: any, weight: 3 }
  - { signal: lock-wait, from: any, weight: 2 }
  - { signal: pool-exhausted, from: client, weight: 0.5 }
stated:
  - signals: [lock-queued]
    culprit: writer
    title: sessions on <node> waited for a lock
    min_lines: 3
expects:
  - the chain of waiting sessions ends at one that waits for no lock, often a long query, a backup or an idle transaction
  - only work on one table or row hangs, and the database has little load
  - all waiters finish at once when the holder ends
contradicts:
  - the waits form a cycle, or the database reports a deadlock
  - the slow sessions are running and wait for no lock
causes: [connection-exhaustion, latency-spike, throughput-collapse, cascading-failure, retry-storm, replication-lag]
confusable:
  - { pattern: distributed-deadlock, tell: 'In a deadlock every holder also waits; here the first holder waits for nobody, and the queue drains when it ends.' }
  - { pattern: connection-exhaustion, tell: 'If the connections of a full pool all wait for one lock, a larger pool only lengthens the queue.' }
collect:
  - who blocks whom (pg_blocking_pids and pg_stat_activity; sys.innodb_lock_waits and sys.schema_table_lock_waits in MySQL)
  - the age, state and last statement of the transaction at the head of the queue
  - migrations, backups and batch jobs that began just before
mitigations:
  - cancel the waiting schema change, or end the transaction at the head of the queue; rolling back a large one takes time
  - run migrations with a short lock timeout and retries, and build indexes concurrently
  - limit how long a transaction may stay idle, and make no remote calls inside one
verify:
  - no session waits for a lock for more than a second, and the pools have free connections
  - a migration that was canceled halfway; an invalid index; a job that takes the lock again on its next run
provoke: |
  # PostgreSQL:
  psql -c "create table t (id int)"
  psql -c "begin; select * from t; select pg_sleep(10); commit" & sleep 1
  psql -c "alter table t add column c int" & sleep 1
  psql -c "set lock_timeout = '2s'; select * from t"
  # Expected: the last read waits behind the ALTER and fails with "canceling statement due to lock timeout".
fault:
  inject:
    - action: hold
      what: the COMMIT or unlock of the lock's holder for longer than a request may take
  scenario: start the holder together with ordinary requests for the same table or row
  assert: the ordinary requests finish within their deadline
metrics: [sessions that wait for a lock, age of the oldest transaction]
alerts:
  - a session has waited for a lock for longer than the request timeout. From then on callers fail and retry.
incidents:
  - { title: 'A migration waits for a lock on one table while it holds the locks of others', url: "https://github.com/taskcluster/taskcluster/issues/3632", system: PostgreSQL }
  - { title: 'All new queries wait behind an ALTER TABLE', url: "https://github.com/bennettoxford/openprescribing/issues/157", system: PostgreSQL }
false_positives:
  - short waits for a busy row
cases:
  fires:
    - symptoms: All queries on the table are blocked behind an ALTER TABLE that waits for a session that is idle in transaction.
    - logs: |-
        10:00:01 LOG:  process 81 still waiting for AccessExclusiveLock on relation 16386 of database 16385 after 1000.1 ms
        10:00:02 LOG:  process 82 still waiting for AccessShareLock on relation 16386 of database 16385 after 1000.2 ms
        10:00:31 ERROR HikariPool-1 - Connection is not available, request timed out after 30000ms.
  quiet:
    - symptoms: The migration added a column and went well.
    - logs: '10:00:00 LOG:  skipping vacuum of "orders" --- lock not available'
  confusable:
    - logs: |-
        10:00:01 ERROR:  deadlock detected
        10:00:01 DETAIL:  Process 81 waits for ShareLock on transaction 7; blocked by process 82.
      expect: distributed-deadlock

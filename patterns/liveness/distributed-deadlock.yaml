id: distributed-deadlock
title: Deadlock
status: stable
severity: high
summary: Transactions, threads or services wait for each other in a cycle, so none can proceed until one is aborted.
sign: each waits for what another holds; the CPU is idle
aliases: [lock cycle, circular wait, deadlock detected]
signals:
  - { signal: deadlock, from: any, weight: 3 }
  - { signal: lock-wait, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: no-progress, from: any, weight: 1 }
stated:
  - signals: [deadlock]
    culprit: writer
    title: <node> reported a deadlock
expects:
  - two or more participants each wait for something that another holds
  - the same pair of operations takes the same locks in different order
contradicts:
  - one long holder and many waiters without a cycle
  - the waiters eventually proceed without an abort
causes: [latency-spike, throughput-collapse, connection-exhaustion]
confusable:
  - { pattern: livelock, tell: 'In a livelock the participants are busy and retry; in a deadlock they wait.' }
  - { pattern: concurrent-update-conflict, tell: 'A conflicting write is rejected immediately, without waiting.' }
  - { pattern: latency-spike, tell: 'One long-held lock delays others without a cycle.' }
  - { pattern: connection-exhaustion, tell: 'If all wait for a free connection or thread and none for a lock, the pool is too small or leaks.' }
  - { pattern: process-pause, tell: 'A paused process waits for nothing and logs nothing.' }
collect:
  - the wait-for graph (who holds, who waits, which statement)
  - thread dumps of the processes involved
  - the order in which each code path takes its locks or calls other services
mitigations:
  - abort one participant (the youngest transaction) so that the others can proceed
  - take locks in one fixed order in all code paths
  - keep transactions short and use lock timeouts
  - do not call another service while holding a lock
advice:
  lasting: abort one of the participants waiting at <node> (the youngest transaction) so that the others can proceed
  over:
    - 'find the code paths that took the same locks in opposite order on <node>, starting at <time>: they will deadlock again'
    - take locks in one fixed order in all code paths
    - keep transactions short, use lock timeouts, and retry the aborted one
reasons:
  - signal: lock-wait
    title: '<title>'
    advice:
      - 'find what held the locks that <node> waited for at <time>: either one long transaction or several waiting in a cycle'
      - keep transactions short, and take locks in one fixed order
verify:
  - no deadlock under the same load for as long as it took to appear before
  - 'aborted or slower transactions from lock timeouts or a new lock order'
provoke: |
  # PostgreSQL: four clients lock the same two rows in either order.
  psql -c 'CREATE TABLE account (id int PRIMARY KEY, v int); INSERT INTO account VALUES (1, 0), (2, 0)'
  cat >deadlock.sql <<'END'
  \set a random(1, 2)
  \set b 3 - :a
  BEGIN;
  UPDATE account SET v = v + 1 WHERE id = :a;
  UPDATE account SET v = v + 1 WHERE id = :b;
  COMMIT;
  END
  pgbench -n -f deadlock.sql -c 4 -T 10 --failures-detailed
  psql -c 'SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()'
  # Expected: a handful of transactions in 10 s, deadlock failures, and in the server's log 'deadlock
  # detected' with 'Process ... waits for ...; blocked by process ...'. With least(:a, :b) in the first
  # update and greatest(:a, :b) in the second there are none.
fault:
  operations: [taking two locks, taking them in the other order]
  inject:
    - action: hold
      what: the request for the second lock, while its sender has the first
  scenario: start two operations together that take the same locks in opposite order
  assert: both succeed within a deadline
metrics:
  - deadlocks per minute (pg_stat_database deadlocks, Innodb_deadlocks in MariaDB)
  - sessions that wait for a lock, and the longest wait
  - threads blocked, and tasks finished, per service
alerts:
  - more than one deadlock a minute for 10 minutes; the database resolves each, but a code path takes locks in the wrong order
  - tasks in progress above 0 and none finished for a minute while the CPU is idle; nothing resolves a deadlock between services automatically
incidents:
  - { title: 'Deadlock between batch updates of the same blocks', url: "https://github.com/blockscout/blockscout/issues/6734", system: PostgreSQL }
  - { title: 'Deadlock when batches of errors are written in different order', url: "https://github.com/openobserve/openobserve/pull/13487", system: PostgreSQL }
  - { title: 'A lower pod is not made anew until its successor is ready, and the successor waits for it', url: "https://github.com/kubernetes/kubernetes/issues/38418", system: Kubernetes StatefulSet }
references:
  - { title: 'A consistent lock order in all transactions', url: "https://github.com/blockscout/blockscout/pull/2619" }
  - { title: 'Log messages of InnoDB deadlocks', url: "https://github.com/openobserve/openobserve/issues/5229" }
false_positives:
  - occasional deadlocks under load that the client retries
cases:
  fires:
    - symptoms: 'Everything hangs although the CPU is idle: service A waits for B while B waits for a lock that A holds.'
    - logs: |-
        2026-03-01 10:00:00 UTC [77] ERROR:  deadlock detected
        2026-03-01 10:00:00 UTC [77] DETAIL:  Process 77 waits for ShareLock on transaction 901; blocked by process 78.
  quiet:
    - symptoms: The import is slow since the disk is busy.
    - symptoms: A node restarts every ten minutes.
  confusable:
    - symptoms: The job is retried for ever, fails in the same way each time, and nothing is finished although the workers are busy.
      expect: livelock

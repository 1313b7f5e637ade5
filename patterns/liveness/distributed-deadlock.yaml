id: distributed-deadlock
title: Deadlock
status: stable
severity: high
summary: Transactions, threads or services wait for each other in a cycle, so none can proceed until one is aborted.
aliases: [lock cycle, circular wait, deadlock detected]
symptoms:
  - deadlock detected
  - transactions wait for each other
  - all workers blocked on a lock
  - services call each other and both wait
  - every worker is blocked
  - a call loops back to a lock held by the caller
  - error 1213, try restarting transaction
  - goroutines or threads wait for each other for ever
  - one blocked handler stops all further work
  - mutex held across a remote call
  - two transactions lock rows in different order
  - everything hangs but CPU is idle
  - all threads blocked, CPU idle
  - a handler waits for a lock that its own caller holds
  - service calls itself and waits for ever
  - threads or goroutines stay blocked on a mutex
  - deadlock found when trying to get lock
  - workers deadlock on the same row
  - thread pool full of calls that wait for the same pool
  - lock is never released
  - everything is blocked on one lock
  - request holds a lock and waits for another request
  - two processes block each other
  - callback waits for the thread that runs it
  - two nodes wait for a message of the other
  - call chain comes back to its start and waits
  - pool of threads is used up by calls that wait for each other
  - startup order makes services wait for each other
  - process waits for itself
  - lock is held by a dead process and nobody gets it
  - lock not released after a crash
  - reconcile waits for a pod that waits for the reconcile
  - migration lock blocks all other workers
  - DDL waits for a transaction that waits for the DDL
  - blocked on a channel for ever
  - circular dependency at start
  - everything waits for a lock nobody releases
  - both services wait for an answer of the other
  - everything that needs the global lock hangs for hours
  - all threads are taken by calls that need another thread on the other side
  - stack traces show each side waiting for a mutex
  - calling back into the caller never returns
  - process holds the lock and waits for someone who needs that lock
  - nothing goes on and no cpu is used
  - cannot register a name, the request hangs on every node
  - the job waits for a slot that is held by the jobs waiting for it
  - two migrations block one another
  - handler calls its own server while holding a lock
  - nodes wait for each other at start
  - freeze of the whole cluster until one node is disconnected
  - server calls itself and waits for its only thread
  - lock wait timeout exceeded between two sessions
  - callback into the caller while it is still in the call hangs
  - mutex held over a remote call
  - stuck for ever waiting on a lock that a dead client holds
  - goroutines blocked for an hour in both processes
  - not enough event loop threads to finish the nested call
  - cyclic dependency between services at startup
  - all consumers wait for a buffer that only they can empty
accounts:
  - Two transactions each hold what the other wants, and the database kills one of them.
  - Service A calls B and waits; B calls A back for the answer and all threads of A are busy waiting for B.
  - Everything stands still without CPU use; thread dumps show all of them waiting for a lock that one of them holds while it waits as well.
  - The two jobs update the same rows in opposite order and block each other until one is rolled back.
  - The actor sends a question to itself and waits for the reply for ever.
  - Agent one waits for the review of agent two, who waits for the fix of agent one. No one moves.
  - All connections of the pool are held by requests that need a second connection to go on.
  - 'Mutex taken in one goroutine, channel full in the other: since then the whole daemon hangs.'
  - The application freezes each time two users save at the same moment, and the log shows that one was chosen as the victim.
  - The shutdown never ends since the main thread joins a worker that needs the lock held by main.
  - Parent tasks fill all worker slots and wait for their children, which can never start.
  - Lock wait timeout after fifty seconds, for two statements that touch each other's rows.
  - 'Both processes block on a full pipe: each writes and neither reads.'
  - The migration waits for a session to end which itself is waiting for the migration.
  - The callback takes the lock that its caller already holds, so nothing ever continues.
  - 'ERROR: deadlock detected. Process 12 waits for ShareLock on transaction 34; blocked by process 56. Process 56 waits for the first one.'
  - Deadlock found when trying to get lock; try restarting transaction. It only happens when several workers insert into that table.
  - The RPC handler calls back into the caller, which holds a mutex until the RPC is done.
  - Calling the synchronous method from inside of the callback hangs for good.
  - All 20 threads of the pool are waiting for tasks that are queued in the same pool.
  - 'The node hangs on shutdown: close waits for the reader, the reader waits to hand over its last message, and nobody takes that.'
  - jstack shows "Found one Java-level deadlock".
  - Two services each reserve stock and then credit, but in the other order, and sometimes both are stuck until the timeout.
  - With maximum concurrency one, a task that waits for a subtask never ends.
  - The whole broker stops answering. A goroutine dump shows one waiting for the write lock while holding the read lock.
  - Worker processes wait in the allreduce for a rank that is waiting for them in the barrier.
  - ALTER TABLE waits for a select, new selects wait for the ALTER, and the first select waits for a row lock of one of those.
  - Two agents each ask the other for permission before they go on.
  - Readers block the writer and the writer blocks the readers; only killing one session solves it.
  - Each waits for the other.
  - Nothing moves, nobody is busy.
  - A waits for B and B waits for A.
  - When several people start an import in the same moment, a few of them fail. Alone each one takes seconds and always works.
  - Restoring the archive wants to empty the jobs table while the scheduler is reading jobs together with attempts. Now and then the database kills one of the two.
  - 'Importing 20,000 contacts in batches fails in the middle: process 19114 waits for 19094, and 19094 waits for 19114.'
  - The synchronisation breaks off whenever somebody imports a dataset. The import wants the whole table, the sync holds a part of it and wants another one.
  - I import several files at once. The job waits for a row which its own watchdog can't update as long as the job holds it, until the timeout.
  - Two of our syncs pick the same hundred rows, one from the top and one from the bottom, and meet in the middle.
  - If we load products with seven threads the API returns a 500 now and then. With one thread it never happens.
  - 'Two log importers for the same site: one has rows 1 to 9 and wants 20, the other has 20 and wants 9.'
  - Repositories are imported side by side, and since they share packages the workers block one another until the database aborts one of them.
  - A function runner waits for room in a full channel and meanwhile holds the lock which the reader of that channel needs.
  - I press Ctrl-C and it never ends. Closing the host waits for the network to close, and that one waits for the host.
  - 'As soon as there are enough uploads the whole server stands: the writer sits on the lock until someone empties its queue, and whoever could do that wants the lock.'
  - One time in ten my terminal program doesn't quit. The stack shows the main part waiting for the renderer to stop, which is waiting itself.
  - I keep Ctrl-T pressed, and at about 150 tabs the browser freezes for good without any load.
  - The parent waits for a child that was never allowed to start, and it keeps the only slot while waiting. No further run gets through.
  - My main flow starts a hundred sub-runs with a limit of one and waits for all of them. Most hang at "awaiting slot" for ever.
  - 'With concurrency set to one, a run that calls another one never ends: it holds the slot that the called one needs.'
  - Two workers with two places each, four tasks that submit further tasks and wait for them. All four sit idle until the client gives up after a minute.
  - I validate on a single GPU and let the others wait until it's finished. The training never goes on.
  - Rank 0 says "before forward" and waits for ranks 1 and 2; they have never even loaded their data. Ten minutes and nothing.
  - Every process says "training completed", one after the other gets to the last meeting point, and there they stay.
  - After some hours three workers wait to sum up one tensor and the fourth one waits to sum up another. It isn't slow, it stands.
  - Three of the processes wait at the meeting point for the fourth, which had nothing to do there and never comes.
  - On two machines with one GPU each the very first synchronisation hangs, as they wait for each other on different devices.
  - I ask for .Result in my button handler, and the window is frozen. The call needs the very thread that's waiting for it.
  - The whole application locks up at the line that inserts a question set and waits for it. In a console program it's fine.
  - 'A small form with one button that fetches a token: click it, and it hangs for ever. The server has long replied.'
  - In our web application the request to the other service with .Wait() behind it never comes back. In a test it does.
  - Fetching the orders from the shop works in a thread of its own, but called directly from the form it hangs for good.
  - 'Our desktop client freezes with the first query: the click waits for the answer, and the answer wants to be delivered to the click''s thread.'
  - I let two agents ask each other for their results. Both block until the timeout, since neither can answer while it's waiting.
  - The status line says that both helpers are running. In truth each is waiting for a message from the other, and two minutes later both give up.
  - The job went through, I open the web page to look at it, and the server doesn't answer any more. Stopping it hangs, too.
  - 'With some load on it the XML database stops: all threads are waiting for locks, the processor is idle, and no request goes through.'
  - Requests to our log server make further requests to the same server. When it's slow all threads wait for answers that only those threads could give.
  - What happens if store A waits for store B with its update and B for A?
  - The API is set to start after the worker and the worker after the API. Both say "waiting" until I press Start on one of them.
  - 'After the update the start command hangs at boot: our service wants the system to be up, and the system wants our service to be up.'
  - Our order service calls the stock service and the other way round. After a full shutdown I can't start either, each complains that the other is missing.
  - I made two services require each other by mistake. The start command has been standing there ever since, with neither an error nor a process.
signals:
  - { signal: deadlock, from: any, weight: 3 }
  - { signal: lock-wait, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: no-progress, from: any, weight: 1 }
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
findings:
  reported:
    score: { base: 0.75, repeats: 0.12, sustained: 0.05, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.1, duringMaintenance: 0 }
    title: transactions deadlock on <node>
    summary: <lines>.
  wait-cycle:
    score: { base: 0.72, repeats: 0.2, singleLock: -0.75 }
    title:
      - <betweenNodes?><node> wait for each other
      - lock waits form a cycle on <node>
    summary:
      - <lines>.
      - The lock holders that these lines name form a cycle, each waiting for the next.
    against:
      singleLock: all waits are for the same lock, which its holders take in turn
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

id: priority-inversion
title: Priority inversion
status: stable
severity: high
summary: Urgent work (heartbeats, liveness, lock holders) waits for a resource that low-priority work holds or fills, so bulk work can make a healthy node look dead.
sign: heartbeats or urgent work wait behind bulk work
aliases: [head-of-line blocking by bulk work, starved heartbeats, starvation of urgent work]
signals:
  - { signal: lock-wait, from: culprit, weight: 1 }
  - { signal: heartbeat-late, from: culprit, weight: 1 }
  - { signal: cpu-starvation, from: culprit, weight: 2 }
expects:
  - late heartbeats or urgent calls coincide with a bulk job on the same node
  - the urgent work waits in a queue or for a lock, and spends little time working
  - throttling the bulk job fixes it immediately
contradicts:
  - the process does no other work while heartbeats are late
  - bulk work is slowed to the same degree (then everything is short of the resource)
causes: [membership-flapping, leader-election-churn, latency-spike, orphaned-task, stale-leader]
confusable:
  - { pattern: distributed-deadlock, tell: 'In a deadlock nothing proceeds; here the holder makes progress, only slowly.' }
  - { pattern: process-pause, tell: 'In a pause the whole process is silent; here it is busy with other work.' }
  - { pattern: slow-disk, tell: 'If the sync durations themselves grew, the disk is slow for everyone.' }
  - { pattern: latency-spike, tell: 'A latency spike affects all classes of work; here the highest-priority class is served last.' }
collect:
  - waiting and working time per class of work
  - what held the lock or the worker threads when the urgent call waited (thread dump, lock profile)
  - which bulk jobs ran on the node at that time
mitigations:
  - throttle or stop the bulk job
  - give heartbeats, liveness and control calls dedicated threads, connections and queue
  - never hold a lock that the liveness path needs during data-dependent work
  - let a lock holder inherit the priority of the most urgent waiter
  - admit by priority with a reserve for urgent work
verify:
  - heartbeats are on time while bulk work runs at full load
  - 'starved or queued-up bulk work; monitor its queue and completion time'
provoke: |
  // Heartbeats and bulk work share one mutex, and the bulk work holds it for a long time.
  const mutex = new Mutex();
  const bulk = () => mutex.runExclusive(async () => { await copyRows(1_000_000); });    // seconds
  const heartbeat = () => mutex.runExclusive(async () => { lastSeen = Date.now(); });   // microseconds
  setInterval(heartbeat, 1000);
  setInterval(() => { if (Date.now() - lastSeen > 5000) console.warn('node declared dead'); }, 1000);
  for (let i = 0; i < 20; i++) bulk();
  // Expected: "node declared dead" although the process is busy throughout. With a separate lock for
  // `lastSeen`, or with bulk work that releases the lock every 10 ms, the warning is gone.
metrics: [queue time per priority class, heartbeat lateness, longest time a lock is held, share of threads in bulk work]
alerts:
  - heartbeats are later than half of the failure-detection time while the node's CPU is busy. A working node is about to be declared dead.
  - the urgent class waits longer in the queue than the bulk class. The priorities are inverted.
incidents:
  - { title: 'The heartbeat waits for locks and threads of the data path, and all live clients expire at once', url: "https://github.com/kvcache-ai/Mooncake/issues/4181", system: Mooncake Store }
  - { title: 'Node liveness heartbeats time out under bulk work', url: "https://github.com/cockroachdb/cockroach/issues/19699", system: CockroachDB }
  - { title: 'A transaction that holds locks waits in the admission queue behind those who wait for its locks', url: "https://github.com/cockroachdb/cockroach/pull/69337", system: CockroachDB }
  - { title: 'Worker heartbeats starve under builds, leases of live workers expire', url: "https://github.com/digitaldrywood/detent/issues/1433", system: Detent (coding agents) }
references:
  - { title: 'Invariant for a liveness path', url: "https://github.com/kvcache-ai/Mooncake/issues/4181" }
false_positives:
  - a bulk job that is meant to have the machine to itself in a maintenance window
cases:
  fires:
    - symptoms: During the nightly import the heartbeats wait behind bulk work, and healthy nodes are declared dead.
    - symptoms: A low priority job holds the lock that the urgent request needs, so high priority requests wait behind batch jobs.
  quiet:
    - symptoms: A certificate has expired and the nodes refuse each other.
    - symptoms: The consumer got every message twice after a rebalance.
  confusable:
    - symptoms: Two transactions wait for each other's lock and neither ever goes on.
      expect: distributed-deadlock

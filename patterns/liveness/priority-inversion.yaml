id: priority-inversion
title: Priority inversion
status: stable
severity: high
summary: Urgent work (heartbeats, liveness, lock holders) waits for a resource that low-priority work holds or fills, so bulk work can make a healthy node look dead.
aliases: [head-of-line blocking by bulk work, starved heartbeats, starvation of urgent work]
symptoms:
  - high priority requests wait behind low priority ones
  - heartbeats wait behind bulk work
  - a low priority job holds the lock that the urgent one needs
  - backup or import starves the liveness heartbeats
  - heartbeat thread is blocked by a long running handler
  - heartbeats are late while a bulk job has the threads
  - health checks queue behind user requests
  - background work starves foreground requests
  - urgent work is starved by batch jobs
  - priorities are ignored in the queue
  - a big report keeps the heartbeats from being sent
  - urgent jobs wait behind thousands of unimportant ones
  - backup traffic delays the votes of the cluster
  - health check is answered too late because bulk work fills the threads
  - small requests starve behind a long one
accounts:
  - An urgent request has to wait since a nightly batch job holds the lock it needs.
  - The mails with login codes sit behind a newsletter to a million people in the same queue.
  - Heartbeats go over the same connection as the big file transfers and come too late.
  - Small interactive queries stand in line behind huge reports.
  - High priority jobs are not started because the low ones have taken all the slots and never end.
  - The health probe is served by the same threads as the heavy requests and so the healthy pod gets killed.
  - Reindexing takes all the workers and what users are waiting for comes last.
  - Housekeeping holds a table lock, and paying customers wait until it has finished.
  - We gave it the highest priority and still it's done after everything else.
  - While a backup is running the node doesn't get round to answering its peers, and is thrown out.
  - The realtime thread waits for a mutex of a background thread that never gets the processor.
  - Password resets take an hour when somebody has started a bulk import.
  - Control commands are processed after the whole backlog of telemetry, so I can't even stop it.
  - Lease renewals and normal writes go through the same queue, and during a bulk load the renewals are late.
  - The event that stops the machine is queued behind thousands of log uploads.
  - Interactive notebooks wait for hours because the cluster is filled with overnight training.
  - A low priority thread has the spinlock and is never scheduled, so the high priority one hangs.
  - Vacuum on a big table blocks a tiny update that customers wait for.
  - The kubelet can't report its status since its requests are throttled behind those of a chatty controller.
  - 'One worker for all queues: the critical queue is only looked at when the default one is empty.'
  - Health checks time out whenever a report is generated, as both use the same pool.
  - The raft heartbeat sits in the send buffer behind a snapshot of several gigabytes.
  - Priorities are set per queue but prefetch has already taken a hundred unimportant ones.
  - The alarm mails come after the weekly digest was sent to everybody.
  - Preemption is off, and the urgent pod stays pending while test jobs hold the GPUs.
  - Admin requests get a 503 because the server is busy with crawlers.
  - The orchestrator gives the quick fix to the agent that's in the middle of a refactoring of three hours.
  - The important things have to wait for the unimportant ones.
  - The heartbeat is sent by the thread that also writes the big files, so it's late and the node gets expelled.
  - Somebody's test run blocks production jobs.
  - One long export and nobody can log in.
  - The urgent message is at the end of a queue with a million others.
  - Background indexing makes foreground searches wait.
  - There's only one lane for everything, and trucks are in it.
  - The lock is held by a clean-up job that gets hardly any processor time.
  - The monitoring reports the node as dead whenever a backup is running; it's only too busy to answer.
  - Emergency fixes can't be deployed as the pipeline is full of nightly builds.
  - VIP customers are served after the bulk mailing.
  - Membership messages are stuck behind data in the same socket.
  - A job with the highest rank waits for a resource that one with the lowest rank has.
  - Quick questions to the assistant wait for its big research task.
  - Starting the computing cluster takes a second but has to wait until hundreds of thumbnails have been drawn, as they're all in one queue.
  - The worker takes a thousand unimportant jobs at once. An important one that's added a moment later isn't looked at before all of these are done.
  - We want to load 24,000 directories that nobody's in a hurry for, and it would keep all colleagues from getting their own few in this week.
  - Whenever someone starts a huge import, people who add a single book wait until the next day, though they expect it within the hour.
  - I ran a migration over 250,000 posts. Until all had been indexed again, payments and notifications got nowhere.
  - My mail to the assistant is left lying because both of its slots are taken by a background research that nobody is waiting for.
  - I've marked the job as high, and still it waits for the low one that has just started and needs an hour.
  - Urgent builds jump to the front of the main queue, and then they stand at the end of the line again at the machine.
  - 'As long as the branch offices are synchronising, one can''t publish a security update: all workers are taken.'
  - 15,000 tasks with five ranks, and the ones that should come first are somewhere in the middle, so those which need them fail.
  - With 10,000 requests a minute everything's fine. With 35,000 the pod, which is working at full speed, is killed because its probe isn't answered.
  - With more than two dozen agents the server is shot every fourteen minutes. It's healthy, it only can't spare a thread for the question whether it's alive.
  - Our containers are strained but working, and under the load test the cluster restarts them as they don't reply to the health question in time.
  - CPU at 7 percent, and yet the pod is reported as unhealthy for seconds whenever many requests are in flight.
  - Forty people render maps, the trivial ping has to queue behind them, and the pod is restarted in the middle of their work.
  - During a big import the health page of the database needs more than twenty seconds, and so the pod is restarted, which makes the import even worse.
  - 'The question "are you alive" needs a database connection, and long queries have them all. Result: the pod is restarted and the queries are lost.'
  - A server that's far behind is sent a huge package, and as long as this lasts no sign of life goes out to it.
  - One member is extremely far behind. Each ping to it carries everything that it missed, so normal commands of our users run into their timeout.
  - In the middle of shuffling a terabyte some machines are declared dead. They aren't, they're just too busy to say so.
  - From my parents' house with its slow line I send a large array to the cluster, and my machine is thrown out while it's still uploading.
  - '"Scheduled sending of heartbeat was delayed" whenever our service calculates something big, and then the other nodes drop it.'
  - If a role calculates for more than ten seconds before its first message, the partner takes it for dead and ends the session.
  - I add an index to a table of one gigabyte, and until it's finished I can't even open another window for a tiny query.
  - When new mails are being indexed I click on delete, and nothing happens for seconds. What I do should come first.
  - Someone has his 2,000 files indexed, and meanwhile nobody can even load the start page.
  - A search would take milliseconds, but for the eight minutes in which the code is read in again I can't do one.
  - The mail for a new password leaves after the marketing mails, and the link in it has expired by then.
  - My one-line fix waits sixteen hours for a build machine, since I had pushed a bunch of experiments just before.
  - Every morning the automatic version updates start dozens of builds, just when the humans want to get their changes in.
  - At night our tests take a few minutes. During the day they wait for hours because other teams of the organisation have all of the machines.
  - 'Production ran on an old build for two and a half hours: the release gave up waiting as the test runs of other branches had all the runners.'
  - The weekly tidying up of a huge statistics table locks it for many minutes, and everyone who only wants to look at one machine has to wait.
  - A batch job works on a map's table, someone deletes this map, and from then on nobody can open his dashboard until the job is through.
  - 35 thousand unimportant jobs sit waiting on each agent and take up its limit. The important physics runs are created but never handed in.
  - A colleague uploaded a big stack of documents, and now my "copying the project" screen spins until the text of every one has been indexed.
  - Someone exports a huge CSV and the next person can't get the PDF of an invoice, though that would take two seconds.
  - While the database tidies up its files in the background, even a simple info command from a client gets no answer within a second.
  - Files are reserved for a big clean-up that nobody is in a hurry for and that hasn't even started. Meanwhile our writes stall because of them.
  - I want a single sentence encoded and have to wait until someone else's file with a million sentences is through.
  - When the generators and repository syncs are running, the web page seems to hang. A click gets its turn after hundreds of background calls.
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

id: throughput-collapse
title: Throughput collapse
status: stable
severity: high
role: symptom
summary: The rate of completed work falls to a fraction of normal although requests keep arriving.
aliases: [throughput drop, stalled processing, goodput collapse]
symptoms:
  - requests per second dropped
  - consumers barely make progress
  - queue grows and nothing is processed
  - throughput fell to a fraction
  - whole database stands still behind one statement
  - rate drops to nearly zero under load
  - workers blocked and nothing is processed
  - operations per second fell
  - throughput drops
  - workers are busy but no job is finished
  - no job is picked up any more
  - throughput sinks until nothing is taken
  - processing stops under load
  - request rate falls to zero
  - system stalls under load
  - all workers are stuck
  - database is blocked and every query waits
  - queue manager freezes
  - jobs stop being processed
  - replication or processing comes to a halt
  - processing rate goes down over time
  - cluster hangs and accepts no writes
  - no writes are possible until a node is restarted
  - flow control stops the whole cluster
  - everything waits behind one slow member
  - consumers stop and do not continue
  - performance degrades until a restart
  - import slows to a crawl
  - workers starve while the queue is full
  - operations pile up and nothing is completed
  - everything is frozen while the load is high
  - job runner stops taking jobs
  - jobs stay active and the rest of the queue is not processed
  - pending tasks make no progress
  - indexing stands still
  - it gets slower and slower and in the end nothing is processed
  - number of rows per second falls to almost zero
  - from thousands of messages a second to a handful
  - pipeline stops after some hours without an error
  - workers are idle although the queue is full
  - import starts fast and then crawls
  - consumers stop taking messages and go on after a restart
  - job throughput dropped by 90 percent after the upgrade
  - more clients make less work done
  - tasks stay queued while nobody works on them
  - indexing rate went down to nothing
  - write speed goes up and down between full and zero
  - the stream stalls until it is restarted
  - benchmark shows a cliff after ten minutes
  - connector does not write anything any more, no errors
  - consumer stops reading after some hours and needs a restart
  - ingestion rate dropped from 50k to 500 a second
  - cluster stalls under a bulk load, no query finishes
  - nothing is processed any more although there is no error
  - stream processing makes no progress under backpressure
  - requests per second collapse when one more client is added
  - connector suddenly delivers no data
  - queue grows because the workers do nearly nothing
  - write stalls bring the import to zero
accounts:
  - We did 5000 a second and now it's 40, with the same input.
  - Adding more threads makes it slower.
  - The consumers process almost nothing since the update, and the CPU is idle.
  - The write rate drops to zero every few minutes and then goes up again.
  - It starts quickly and after an hour it only does a few per second.
  - 'The import stalls: no errors, just barely any rows per minute.'
  - The benchmark breaks down with large messages.
  - The bandwidth between the sites fell to a tenth.
  - Too many tables, and all inserts are held back.
  - Twice the servers and half of the performance.
  - The server can't do more than 100 requests per second whatever I give it.
  - Batch size one and a confirmation for each made it crawl.
  - When it's overloaded it does not just do its maximum, it does nearly nothing at all.
  - 'Lock contention: with 64 cores it''s slower than with 8.'
  - Insert rate drops from 50k to 300 rows per second after a few hours.
  - 'Write stalls: RocksDB has too many level-0 files and stops the writers.'
  - Replication ships 1 MB/s over a line that can do 1 Gb/s.
  - We doubled the workers and get less done.
  - The consumers' rate fell to almost zero although the topic is full.
  - Messages per second go down as the queue gets longer.
  - At the limit it doesn't stay at its maximum, it breaks down altogether.
  - The producer blocks and only sends a message every few seconds.
  - It uses a single core, hence it can't do more than 200 per second however large the machine is.
  - The copy job runs at 1% of yesterday's speed.
  - With TLS turned on we only reach a tenth of the operations.
  - All threads wait for a global lock; CPU is at 5%.
  - Bulk indexing goes well for ten minutes, then barely moves.
  - Flow control throttles the publishers down to nothing.
  - The more clients, the less gets done in total.
  - It handles ten items per minute; last week it was ten thousand.
  - The queue is full and the workers hardly take anything from it, with nothing to be seen in CPU or memory.
  - Writes stop for seconds and then a few get through.
  - Suddenly it's only a trickle.
  - The pipeline has slowed to a crawl without errors.
  - Everything is serialised behind one lock.
  - Our transfer goes at the speed of a modem.
  - The limiter was set wrongly and lets almost nothing through.
  - Since there are a million small files, the job barely advances.
  - The consumer fetches one record at a time.
  - The number of finished jobs per hour has fallen by ninety percent.
  - The consumer prints 999 messages, then zeros for five seconds, then 999 again, while the storage servers are at full speed doing I don't know what.
  - The busy queue is only read half as fast as soon as somebody else waits at an empty one.
  - On average it's 110,000 events per second, but if you look closer there are bursts with long gaps in which nothing is delivered at all.
  - The reader does 2.8 million records a second for five minutes, steps down at the sixth and again at the ninth, and never goes back up.
  - I put half a million little tasks into the queue. The first thousands fly, and the longer it runs the fewer it handles per minute.
  - Freshly started, my worker handles 40 mails a second, after a minute 20, and by the next day less than one. Restarting brings the 40 back.
  - The load generator keeps to its 120 requests a second for some minutes and then delivers a quarter less, against the simplest of servers.
  - While the new machine was being filled, the whole cluster of six answered 55 requests a second instead of tens of thousands.
  - With the proxy beside it our app begins at 4000 transactions per second, and after eight hours of steady load it's at 500. Without the proxy it held 8000 all day.
  - We replaced one of the machines, and for as long as that took the cluster got a fifth of its usual work done.
  - Up to sixteen threads each one adds something. With sixty-four our messaging benchmark does half of what a single thread did.
  - Warming the files takes longer on the new 32-core machines than on the old small ones, until I tell the tool to use half as many threads.
  - The analysis of nine million events takes 33 seconds with 16 threads and 25 minutes with 256.
  - Sixteen million steps per second with one thread, four million with sixteen, on a machine that has cores to spare for all of them.
  - Compiling in parallel gets slower with every core that I allow; one is the fastest.
  - The test suite takes 4 minutes on one build server and 42 on another with just as many cores, where nearly all the time is spent inside the kernel.
  - 'A hundred thousand tiny files: plain copying took nine minutes, the sync client had done five thousand after forty.'
  - It says three and a half days for 6 GB, and the server stands next to my desk on a cable.
  - Getting my folder onto a new laptop took an hour, sending the same files up to the server had taken more than ten.
  - Holiday pictures trickle from phone to PC at 300 KB a second over a wireless network that manages fifty times as much; one long video goes at full speed.
  - One file per second, each of three bytes, with neither end of the line doing any noticeable work.
  - Seventy thousand photos have been uploading for over a day. Network, processor and drives are nearly idle on both sides.
  - It uploads two little files, rests for a minute, and uploads two more.
  - My backup to the cloud advances by ten megabytes in three hours; with another provider's program the same evening's worth of data was done at once.
  - Our gigabit line carries six megabits when the tool uploads, because it cuts everything into much smaller pieces than intended.
  - Writing a table of flights, 40 MB in all, takes 25 minutes row by row through the server, and a moment with the command line import.
  - The loader starts with 350,000 rows per second. Four minutes later it's at 140,000 and falling, though the page promises a constant rate.
  - Restoring the first 50,000 records is quick; the nearer it gets to the end of the file, the fewer it reads per second, and half a million would never finish.
  - Every batch of 2000 orders takes a little longer than the last one, from 1.3 seconds up to the point where it gives up.
  - The first run copied ten million documents in no time. The second run sends them one at a time and I can count along.
  - Our nightly load into the data lake barely moves however many executors I add to it.
  - We pay for a large cluster to process gene data, and most of its machines sit there with nothing to do although there's work for months.
  - With 25 connections at once every second blog gets stuck in the queue. With two it went through seven of them and 15,000 pictures.
  - Copying our system image to the data centre in Sydney crawls, though one big file goes there at full speed; it seems to wait after each little piece.
  - Sending the new firmware to a switch on the other side of the Atlantic takes five to six hours, and in the same building a few minutes.
  - 100 MB a second to the server next door, 9 to the one abroad, and the line to both could carry the same.
  - One large film uses half of our line at best. If I send a folder with several of them, the line is full.
  - Booting machines in the remote office means a long wait for the start image, at two megabytes a second over a link that has hundreds to spare.
  - The copy in Ohio fetches its data from Frankfurt at 16 MB a second and falls further behind, with hardly any of the bandwidth in use.
  - My storage node overseas wins nearly all the small pieces and loses the large ones, since a long transfer never gets up to speed.
signals:
  - { signal: overload, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: lock-wait, from: any, weight: 2 }
  - { signal: no-progress, from: any, weight: 2 }
  - { signal: slow-operation, from: any, weight: 1 }
  - { signal: upstream-failed, from: client, weight: 1 }
expects:
  - the rate of successes is far below its earlier level while requests still come in
  - adding load lowers the rate of completed work instead of raising it
contradicts:
  - fewer requests were offered (clients stopped)
  - the rate follows the offered load all the time
causes: [connection-exhaustion, cascading-failure, retry-storm, message-delay]
confusable:
  - { pattern: livelock, tell: 'In a livelock the workers are busy and complete nothing.' }
  - { pattern: retry-storm, tell: 'If the attempts rise while successes fall, retries make it worse.' }
  - { pattern: latency-spike, tell: 'If all requests are completed, only later, it is latency.' }
  - { pattern: hot-spot, tell: 'If only one shard or row is slow, it is a hot spot.' }
  - { pattern: metastable-failure, tell: 'If the rate stays low after the load went back to normal, the failure is metastable.' }
collect:
  - offered and completed work per second by component
  - locks, pools, queues and CPU of the component with the lowest rate
mitigations:
  - find the bottleneck (lock, pool, disk, one partition) and relieve it
  - reduce the offered load until the backlog shrinks
  - add capacity only where the bottleneck is
advice:
  lasting: find the bottleneck at <node> (lock, pool, disk, one partition) and relieve it
  over:
    - find what <node> waited for from <time> on (lock, pool, disk, one partition), and check that the backlog has drained
    - add capacity only where the bottleneck was
findings:
  overload:
    score: { base: 0.22, rejections: 0.15, sustained: 0.15 }
    title: <node> is overloaded and rejects or delays work
    summary: <lines>.
  backlog:
    score: { base: 0.45, lessWork: 0.2 }
    title:
      - <lessWork?>a backlog built up while throughput of <node> dropped
      - <reporter> reports a growing backlog
    summary:
      - <during>, "<field>" in the log of <reporter> rose from <from> to <to>.
      - <lessWork?>Meanwhile, <node> logged much less work than before.
      - "<!lessWork?>No log shows lower throughput: load may exceed capacity, or the consumer's log is missing."
  stalled-consumer:
    score: { base: 0.5, longWait: 0.15, slowerHandler: -0.15, absorbedBurst: -0.35, logEndsEarly: -0.1, duringMaintenance: -0.4 }
    title: <node> consumed no messages while more arrived
    summary:
      - <during>, <senders> sent <rate> messages/s (<usualRate> before), and <node> processed <done> in total, versus <expected> expected at its earlier rate.
      - About <depth:count:message> queued up, the oldest waiting <wait:duration> (normally <usualWait:duration>).
      - The backlog drained by <drained:time>.
      - <logEndsEarly?>The log of <node> ends early. A log that was collected before the others looks the same, so collect it again.
    advice:
      lasting: 'check the subscription of <node> on the broker: unacknowledged messages mean a hung handler (take a stack dump before restarting); no subscription means that the process or its connection is gone'
      over: 'find what blocked <node> from <time> on: the broker connection, a call without a timeout, garbage collection, the host'
verify:
  - completed work is back at its usual rate under the same offered load
  - 'higher latency from the remaining backlog; drain it in steps'
provoke: |
  # All clients update one row: the lock is the bottleneck, and more clients make it worse.
  psql -c 'create table counter (id int primary key, n int); insert into counter values (1, 0)'
  echo 'update counter set n = n + 1 where id = 1;' > one-row.sql
  pgbench -n -f one-row.sql -c 1  -T 20 | grep tps
  pgbench -n -f one-row.sql -c 8  -T 20 | grep tps
  pgbench -n -f one-row.sql -c 90 -T 20 | grep tps
  # Expected: the rate stops growing after a few clients and then falls, while waiters on the row lock
  # (pg_stat_activity, wait_event_type = 'Lock') grow with the number of clients.
metrics: [completed per second, offered per second, queue depth, lock waits, utilization, requests rejected]
alerts:
  - completed work is below half of what is offered for five minutes. The rest is queueing or failing.
  - the completed rate falls while the offered rate rises. From that point each retry makes it worse.
incidents:
  - { title: 'Roblox return to service', url: "https://blog.roblox.com/2022/01/roblox-return-to-service-10-28-10-31-2021", system: Consul }
  - { title: 'Throughput drops to a fraction when load passes the sustainable limit', url: "https://github.com/cockroachdb/cockroach/issues/89142", system: CockroachDB }
  - { title: 'Throughput falls off a cliff under heavy load instead of degrading', url: "https://github.com/cockroachdb/cockroach/issues/30489", system: CockroachDB }
references:
  - { title: 'Roblox and HashiCorp on contention in Consul and BoltDB', url: "https://blog.roblox.com/2022/01/roblox-return-to-service-10-28-10-31-2021" }
false_positives:
  - a pause in the load generator or upstream
cases:
  fires:
    - symptoms: Throughput fell to nearly zero under load although the workers are busy; the queue only grows.
    - symptoms: The rate of finished jobs fell to a tenth of what it was, and the queue grows although all workers are busy.
  quiet:
    - symptoms: One request was slow.
    - symptoms: One of three nodes is down and the others serve.
  confusable:
    - symptoms: Requests took seconds in place of milliseconds for a short while.
      expect: latency-spike

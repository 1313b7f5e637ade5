id: memory-exhaustion
title: Memory exhausted
status: stable
severity: critical
role: local
summary: A process or host runs out of memory; it is killed, aborts, or blocks its clients.
aliases: [out of memory, OOM, memory alarm, OOM kill]
symptoms:
  - out of memory
  - killed by the OOM killer
  - heap space exhausted
  - memory alarm blocks publishers
  - command not allowed when memory limit is reached
  - process killed by the kernel under load
  - large message or query uses all memory
  - container exceeds its memory limit
  - broker blocks publishers because of memory
  - cache does not fit in memory
  - process is killed for using too much memory
  - container OOMKilled
  - heap is full
  - server runs out of heap
  - memory limit exceeded
  - runs out of RAM
  - oom-killer invoked
  - node died out of memory
  - memory usage explodes on a large request
  - no memory left for new writes
  - memory spikes and the process is killed
  - broker stops accepting messages because of memory
  - huge batch or result fills the memory
  - restarts caused by memory limit
  - buffer grows until the process dies
  - large backlog in memory kills the server
  - not able to allocate memory
  - kernel kills the database
  - too many connections use up all memory
  - JVM heap OutOfMemoryError
  - process is killed because it uses too much memory
  - container exits with 137
  - job dies near the end because the workers have no memory left
  - machine starts to swap and then the kernel kills the database
  - java heap space in the server log and then it is gone
  - large query brings the node down by eating all RAM
  - actor died, the host had run out of memory
  - server refuses writes as maximum memory is reached
  - loading the data set kills the process
  - pods are evicted because the node is short of memory
  - allocation failed and the program aborted
  - training stops because a worker got killed for memory
  - one big message makes the receiver run out of heap
  - OOMKilled after a big import
  - cannot allocate memory when forking for the snapshot
  - OutOfMemoryError on the coordinator
  - workers killed due to memory pressure
  - oom-killer took the database
  - heap is full after a large aggregation
  - used memory above maxmemory, commands are refused
  - vm_memory_high_watermark reached
  - circuit breaker says data too large
  - node ran out of memory during recovery
accounts:
  - The container was killed because it used more memory than allowed.
  - OOMKilled, exit code 137.
  - 'java.lang.OutOfMemoryError: Java heap space when a big query is run.'
  - A request for all rows fills the RAM and the kernel ends the server.
  - Redis refuses commands as the used memory is above maxmemory.
  - The machine starts to swap and nothing moves.
  - It needs 30 GB while it loads the snapshot, and the pod has 8.
  - The broker blocks its publishers since memory is above the watermark.
  - During the import it eats all the RAM and dies.
  - The circuit breaker of the search engine says data too large.
  - 'Ten workers on a host with 4 GB: the system kills one after another.'
  - Sending a file of 2 GB crashes the service, it reads it wholly into memory.
  - Cannot allocate memory.
  - The queue got so long that the broker had no memory left.
  - The context of the agent is full and it can't go on.
  - 'Last state: Terminated, Reason: OOMKilled.'
  - 'The kernel log says: Out of memory: Killed process 4711 (java).'
  - Loading all the keys at once needs more RAM than the machine has.
  - GC overhead limit exceeded while a large result is put together.
  - 'fatal error: runtime: out of memory, when a client sends a huge request.'
  - OOM command not allowed when used memory > 'maxmemory'.
  - RabbitMQ has set its memory alarm and no one can publish.
  - Rebuilding the index takes all the memory of the host, and it gets killed.
  - The worker is killed when it processes big pictures, small ones are fine.
  - 'CircuitBreakingException: [parent] Data too large.'
  - 'Spark executor lost: container killed by YARN for exceeding memory limits.'
  - With 200 workers the server has no free RAM and starts to swap.
  - CUDA out of memory on rank 3 and then the whole job ended.
  - The leader keeps all unsent entries in memory for the dead follower and is killed in the end.
  - 'A query without a limit brought the database to its knees: all of its memory was gone.'
  - There's no memory left.
  - It was killed because it needed too much.
  - One big request and the RAM is gone.
  - The host ran out of memory and ended the process.
  - Importing my health data goes well for five million records, then the container is gone with code 137 and no explanation.
  - I moved my 76,000 scanned letters to a Raspberry Pi; the importer prints "Killed" and nothing else.
  - My location history is a file of 1.4 GB. The import runs for some minutes and ends with the single word "Killed", smaller ones went through.
  - On my cheapest virtual server the loading stops after 23,000 of three million rows; on the developer's own computer it runs to the end.
  - Uploading the spreadsheet of a whole city's buildings fails just before the rows are processed, a spreadsheet with one district is fine.
  - The road map of Germany always ends in "killed" with empty tables.
  - After a quarter of an hour with a 4 GB table the terminal says "killed". Did I do that?
  - The election results of one large state can't be loaded on the production machine, all other states can.
  - The office server with 16 GB first warns that data was moved to swap, and soon after that our application is down.
  - I ran one join over the big table. Swap went to zero and the database process was shot by the kernel.
  - Counting all documents on our two old 2 GB machines makes them swap like mad until they lose sight of each other.
  - Our staging proxy falls over at rare, short peaks; after being given two gigabytes of swap it survived them.
  - When two copies of the app start together, one of them comes up with half of its files missing, since it was cut off in the middle.
  - The build site's web nodes disappear whenever a graph touches 1 GB and come back a minute later.
  - A single user's notebook can take the entire node with it, including the notebooks of everyone else there.
  - Our build cache dies each time a pipeline uploads something above 2 GB, between uploads it's small again.
  - My media app needs 90 MB all month, and last night's library scan wanted 505 of the 512 allowed; it was gone in an instant.
  - Under the stress test the login pods restart one after another, at normal load they never have.
  - Replaying old ledgers in parallel with the latest release, some of the jobs vanish half way; the release needs more than the former one.
  - The first two result tables of our study can be written to files. The other two, which are much longer, end with "Java heap space".
  - A colleague clicked on "download as CSV" for a long table and the reporting tool was gone for the whole company.
  - Grouping 40,000 rows by a text column gives "data too large" and no result.
  - Saving some tens of thousands of rows as a spreadsheet brings an error page instead of a file.
  - The full report on India's wells runs through all the interviews and breaks off at the very end, the reports of small countries arrive.
  - Somebody asked for a report with an end date and no start date. It took down a production server that had 40 GB of heap.
  - Last night search node 10 ended itself in the middle of somebody's statistics query, and the safety limits hadn't noticed anything.
  - Making a PDF of 200,000 rows ran for an hour and broke off.
  - Exporting the document archive with eight threads ends after three hours; that was the 30 GB one, and the next has a terabyte.
  - I'm moving my albums from one cloud to another. With the big albums the phone app closes itself and begins anew when I open it.
  - The phone client spins for four seconds and closes whenever I go to the folder with all my photos.
  - My notes app on the phone closes after every thirty files or so of the first sync, and at 751 files it won't continue at all.
  - The gallery client can't be opened on the phone with 8000 pictures, on my other one with five pictures it's fine.
  - If I move a 5 GB folder into the vault at once the gallery crashes; in small portions it works.
  - Swiping quickly through a holiday album at full resolution always ends with a crash; with smaller previews never.
  - An import of documents is refused as it would need 6.7 GB and the limit is 6.6. We raised the limit, and now the entire database falls over instead.
  - One of our nodes has 256 GB, and during some event that we can't pin down it still runs into swap, and stays there.
  - 'I watched the meter while it read my 1.6 GB of movements: three gigabytes full within seconds, then the app was gone.'
  - Zooming into a 200 megapixel picture freezes the photo app or closes it.
  - 'Turning the old phone while a photo is shown in full size throws me out of the cloud app: 24 MB wanted, 11 there.'
signals:
  - { signal: out-of-memory, from: culprit, weight: 3 }
  - { signal: oom-killed, from: any, weight: 3 }
  - { signal: memory-pressure, from: any, weight: 2 }
  - { signal: gc-pause, from: culprit, weight: 1 }
  - { signal: panic, from: culprit, weight: 1 }
  - { signal: message-dropped, from: client, weight: 1 }
expects:
  - the process, the kernel or an alarm reports low memory before the crash or blocking
  - a large request, a backlog or many connections came just before
contradicts:
  - memory use grew slowly and steadily over the whole run (then it is a leak)
  - the process was killed at a low memory use (look for another limit or a manual kill)
causes: [node-crash, crash-loop, throughput-collapse, latency-spike, message-loss, process-pause, network-partition]
confusable:
  - { pattern: memory-leak, tell: 'A leak shows steady growth over a long time; exhaustion comes with a burst of load or a large request.' }
  - { pattern: node-crash, tell: 'The crash is a consequence if a memory error comes just before it.' }
  - { pattern: crash-loop, tell: 'If each start ends with the same kill, memory is the cause of the loop.' }
  - { pattern: poison-message, tell: 'If it is killed repeatedly while it handles the same message, that message is the cause.' }
collect:
  - memory use over time, limits of process and container
  - what arrived before it (large requests, backlog, queue length)
  - kernel log of the host
mitigations:
  - reduce the load on the node (drain the backlog, move traffic, stop the large job)
  - restart it with more memory if it cannot recover
  - bound queues, caches and request sizes
  - set limits below the host's memory so that the process gets an error before the kernel kills it
advice:
  lasting: reduce the load on <node> (drain the backlog, move traffic, stop the large job)
  over:
    - check how much memory <node> has left now, and find what consumed it by <time> (a backlog, a large job, a limit that was changed)
    - bound queues, caches and request sizes
    - set limits below the host's memory so that the process gets an error before the kernel kills it
reasons:
  - signal: mappings-exhausted
    title: '<node> ran out of memory mappings'
    advice:
      - compare the mapping count of <node> (/proc/PID/maps) with vm.max_map_count, and raise the limit; a larger heap does not help
      - find why it has so many segments or shards
  - signal: fork-refused
    title: '<node> cannot allocate memory for a snapshot'
    advice:
      - set vm.overcommit_memory to 1 on the machine of <node>, and leave memory for pages that change during a snapshot
  - signal: oom-killed
    title: '<node> was OOM-killed'
    advice:
      - compare the memory limit of <node> (its container, cgroup or machine; dmesg shows which) with what the process is configured to use
      - find what consumed the memory (a backlog, a large job, a leak)
      - set its heap or cache well below that limit, so that it gets an error before the kernel kills it
  - signal: threads-exhausted
    title: '<node> could not create more threads'
    advice:
      - compare the thread count of <node> with its limit (ulimit -u, pids.max, TasksMax); a larger heap does not help
      - find the unbounded pool in a thread dump
  - signal: heap-exhausted
    title: "<title>: it reached its runtime's memory limit"
    advice:
      - use a heap dump of <node> to find what fills the space named in the error; adding host memory alone does not help
      - raise the limit (-Xmx, -XX:MaxMetaspaceSize, --max-old-space-size) if the load is legitimate; otherwise limit what grows
  - signal: data-limit-reached
    title: '<node> reached its configured data size limit'
    advice:
      - find what fills <node> (the largest keys, queues or streams) and why nothing removes it
      - give that data an expiry or an eviction policy, or raise the limit if the machine has the memory
  - signal: request-over-memory
    mostly: true
    title: 'requests at <node> exceed the per-request memory limit'
    advice:
      - find the rejected request at <node> and its sender; the server is protecting itself and may not be low on memory
      - reduce its memory use (an index, a narrower range) before raising the limit
  - signal: lock-table-full
    title: 'the lock table of <node> is full'
    advice:
      - find the transaction at <node> that locks many tables, partitions or rows; the machine may not be low on memory
      - split it, or raise the limit that the error names
findings:
  out-of-memory:
    score:
      base: 0.66
      repeats: 0.12
      sustained: 0.08
      severalObservers: 0.04
      errorLevel: 0.05
      infoOnly: -0.4
      duringMaintenance: -0.05
      allocationFailed: 0.1
      exited: 0.1
    title:
      - <!allocationFailed?><node> reached its memory limit
      - <node> ran out of memory
      - a server that <observers> calls ran out of memory
    summary:
      - <lines>.
      - <!node?>The error comes from a server that the log does not name.
    advice:
      lasting: <!node?>find out which server <observers> calls, and add that server's log
      over: <!node?>find out which server <observers> calls, and add that server's log
  back-off:
    score: { base: 0.97 }
    title: <node> is OOM-killed and exits repeatedly
    summary:
      - <node> has been restarting with increasing back-off since <time> or earlier.
      - The last exit, the only one with a recorded reason, was an OOM kill.
    advice:
      lasting: 'compare the memory limit of <node> with what it needs; its last lines (for a pod: kubectl logs --previous) show what it was doing'
verify:
  - memory stays below its limit at peak load, with no further kills or alarms
  - 'rejected requests and dropped work caused by tighter limits; queue length'
provoke: |
  # A process with a hard limit, and one request that is larger than the limit.
  systemd-run --scope -p MemoryMax=256M -p MemorySwapMax=0 ./server &
  curl -s 'http://localhost:8080/items?limit=10000000' > /dev/null
  journalctl -k --since '5 min ago' | grep -i 'killed process'
  # Expected: the kernel names the process, the supervisor reports signal 9 (exit code 137 in a
  # container), peers see resets. For a broker: publish without a consumer until the memory alarm blocks
  # the publishers (rabbitmqctl set_vm_memory_high_watermark absolute 200MiB).
metrics: [resident memory versus the limit, heap after collection, queue length and bytes, out-of-memory kills, memory alarms]
alerts:
  - resident memory above 90% of the limit for two minutes. At 100% the kernel kills the process without warning.
  - any out-of-memory kill. It is never normal, and the restart hides it.
incidents:
  - { title: 'Large memory usage leads to node termination', url: "https://github.com/rabbitmq/rabbitmq-server/issues/2003", system: RabbitMQ }
  - { title: 'Full list requests get etcd killed for memory and the cluster is out of reach', url: "https://github.com/kubernetes/kubernetes/issues/118776", system: Kubernetes and etcd }
  - { title: 'Synchronising a mirrored queue ignores the memory watermark and crashes the node', url: "https://github.com/rabbitmq/rabbitmq-server/issues/616", system: RabbitMQ }
references:
  - { title: 'Log lines of a memory alarm', url: "https://github.com/rabbitmq/rabbitmq-server/issues/2003" }
  - { title: 'Log messages of Spark executors killed by YARN', url: "https://github.com/yahoo/TensorFlowOnSpark/issues/134" }
false_positives:
  - a process that fills its cache up to a set limit and stays there
cases:
  fires:
    - symptoms: The container was OOMKilled under load.
    - logs: |-
        [123.4] Out of memory: Killed process 4711 (java) total-vm:9000000kB, anon-rss:7900000kB
  quiet:
    - symptoms: The disk is full.
    - symptoms: A certificate ran out.
  confusable:
    - symptoms: Memory grows steadily for days under constant load until someone restarts the process.
      expect: memory-leak

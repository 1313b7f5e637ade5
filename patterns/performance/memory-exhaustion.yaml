id: memory-exhaustion
title: Memory exhausted
status: stable
severity: critical
role: local
summary: A process or host runs out of memory; it is killed, aborts, or blocks its clients.
sign: a process is killed or blocks at its memory limit
aliases: [out of memory, OOM, memory alarm, OOM kill]
signals:
  - { signal: out-of-memory, from: culprit, weight: 3 }
  - { signal: oom-killed, from: any, weight: 3 }
  - { signal: memory-pressure, from: any, weight: 2 }
  - { signal: gc-pause, from: culprit, weight: 1 }
  - { signal: panic, from: culprit, weight: 1 }
  - { signal: message-dropped, from: client, weight: 1 }
stated:
  - signals: [out-of-memory, oom-killed, memory-pressure]
    culprit: writer
    title: <node> ran short of memory
expects:
  - the process, the kernel or an alarm reports low memory before the crash or blocking
  - a large request, a backlog or many connections came just before
contradicts:
  - memory use grew slowly and steadily over the whole run (then it is a leak)
  - the process was killed at a low memory use, or could not create a thread (look for another limit, such as ulimit -u or pids.max, or a manual kill)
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

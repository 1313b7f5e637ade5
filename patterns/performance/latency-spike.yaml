id: latency-spike
title: Latency spike
status: stable
severity: medium
role: symptom
typical_effect: true
summary: Requests or operations take many times longer than usual for a while.
sign: operations take many times longer for a while
aliases: [slow requests, high latency, tail latency, slowness]
signals:
  - { signal: slow-operation, from: any, weight: 3 }
  - { signal: worker-held, from: any, weight: 3 }
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: heartbeat-late, from: any, weight: 1 }
  - { signal: lock-wait, from: any, weight: 1 }
stated:
  - signals: [slow-operation, worker-held]
    culprit: none
    title: <node> reported slow operations
    min_lines: 5
expects:
  - reported durations are several times the usual for the same operation
  - throughput is steady or drops slightly
  - one component's self time grew, and its callers' latency grew by the same amount
contradicts:
  - requests fail at once instead of being slow
  - only clients in one place are slow while servers report their usual durations
causes: [connection-exhaustion, cascading-failure, retry-storm, throughput-collapse, consensus-timeout, message-delay]
confusable:
  - { pattern: slow-disk, tell: 'If sync durations rise first, the disk is the cause.' }
  - { pattern: process-pause, tell: 'If one process is silent during the spike, it was paused.' }
  - { pattern: throughput-collapse, tell: 'If far fewer requests are completed, throughput has collapsed.' }
  - { pattern: hot-spot, tell: 'If only requests for some keys or one shard are slow, it is a hot spot.' }
  - { pattern: connection-exhaustion, tell: 'If the time is spent waiting for a connection, the pool is the cause.' }
collect:
  - durations by operation and component over time
  - traces of slow requests with their critical path
  - pauses, disk, locks and load of the slowest component
mitigations:
  - investigate the component whose self time grew (traces) and fix the cause
  - shed load or move traffic away from it
  - shorten timeouts where callers pile up
advice:
  lasting: find where <node> spends its time (traces, self time, locks, CPU) and fix that
  over:
    - find what else happened on <node> at <time> (a job, a lock, a release, its CPU and disk)
    - shorten timeouts where callers piled up
reasons:
  - signal: lock-wait
    title: '<title>'
    advice:
      - "find the session that holds the lock at <node> (pg_blocking_pids, the server's list of locks): an open or prepared transaction, or a migration blocked by one"
      - limit how long a transaction may stay open and how long a statement waits for a lock
verify:
  - the slow operation is back at its usual percentiles under the same load, at the component and at the edge
  - 'more errors and retries, if timeouts were shortened'
provoke: |
  # Delay every packet of one server by 200 ms (50 ms jitter) while a load test runs.
  tc qdisc add dev eth0 root netem delay 200ms 50ms
  sleep 60
  tc qdisc del dev eth0 root
  # Expected: p99 of the callers rises at once, p50 of calls that make several round trips rises by a
  # multiple of the delay, the request rate of clients that wait for responses falls, errors appear only
  # where a timeout is below the new duration. In traces the server's self time is unchanged.
fault:
  inject:
    - action: hold
      what: "one reply of a dependency (reply: true) for longer than the latency target"
  scenario: send several requests together
  assert: the other requests stay within the target
metrics: ['latency percentiles (p50, p99) per operation and component', in-flight requests, 'queue time and service time, separately', 'saturation of CPU, disk and pools', 'etcd: etcd_disk_wal_fsync_duration_seconds and etcd_network_peer_round_trip_time_seconds']
alerts:
  - p99 of an operation is above three times its value in the same hour of last week for five minutes. This baseline accounts for daily cycles.
  - p99 is above half of the callers' timeout. Beyond that, latency turns into errors and retries.
incidents:
  - { title: 'Latency spikes of one to two seconds on one member while a large range is read', url: "https://github.com/etcd-io/etcd/issues/11884", system: etcd }
  - { title: 'Entries take hundreds of milliseconds to apply behind large range queries', url: "https://github.com/kubernetes/kubernetes/issues/34709", system: Kubernetes and etcd }
references:
  - { title: 'Log lines of slow requests with their trace', url: "https://github.com/etcd-io/etcd/issues/12094" }
false_positives:
  - the first requests after a start, before caches and connections are warm
  - long polls and streams whose duration is intended
cases:
  fires:
    - symptoms: For some minutes requests were suddenly slow; p99 latency went from 20 ms to 4 s.
    - logs: |-
        10:00:00 WARN apply request took too long (1.9s) to execute
        10:00:02 WARN slow query: 4210 ms
  quiet:
    - symptoms: The node was removed from the cluster.
    - symptoms: A vote was cast twice.
  confusable:
    - symptoms: 'Processing has nearly stopped: the queue grows and no job is completed.'
      expect: throughput-collapse

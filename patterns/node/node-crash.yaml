id: node-crash
title: Node crash
status: stable
severity: critical
typical_effect: true
summary: A process or host stopped without a graceful shutdown; it may have restarted later.
sign: a process or host stops without a shutdown
aliases: [process died, killed, host failure, panic, segfault]
signals:
  - { signal: panic, from: culprit, weight: 3 }
  - { signal: unclean-shutdown-recovery, from: culprit, weight: 2 }
  - { signal: process-killed, from: any, weight: 2 }
  - { signal: process-exited, from: any, weight: 2 }
  - { signal: oom-killed, from: any, weight: 2 }
  - { signal: process-started, from: culprit, weight: 1 }
  - { signal: connection-refused, from: peer, weight: 2 }
  - { signal: connection-reset, from: peer, weight: 2 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
stated:
  - signals: [process-killed]
    culprit: none
    title: <node> reported a process that was killed
expects:
  - the node's log stops during normal work, with no shutdown message
  - peers see resets or end-of-file at once, and then "connection refused"
  - if it restarts there is a startup banner, often with crash recovery
contradicts:
  - the node logged a signal or a shutdown request before it stopped
  - the node continues after the gap with the same process id
causes: [leader-election-churn, quorum-loss, replication-lag, message-loss, message-duplication, cascading-failure, latency-spike, retry-storm, connection-exhaustion, throughput-collapse, message-delay, orphaned-task, data-corruption]
confusable:
  - { pattern: network-partition, tell: 'Partitioned nodes keep logging, and peers see timeouts rather than resets and refused connections.' }
  - { pattern: process-pause, tell: 'A paused process resumes without a startup banner.' }
  - { pattern: crash-loop, tell: 'Three or more starts in a short time.' }
  - { pattern: memory-exhaustion, tell: 'If the last lines or the kernel mention memory, memory is the cause.' }
  - { pattern: disk-full, tell: 'If the last lines mention disk space, the disk is the cause.' }
  - { pattern: poison-message, tell: 'If one node after another crashes right after receiving the same message, the message is the cause.' }
collect:
  - the last lines of the node and its standard error, where panics go
  - kernel log and supervisor log (systemd, kubelet, container runtime) of the host at that time
  - core dump or crash report
mitigations:
  - check the supervisor and kernel logs for the exit reason (panic text, signal, exit code, out-of-memory kill)
  - if it is part of a cluster, check that the others have a quorum and a leader
  - restart the node and watch it catch up
  - if it crashes again, keep it out of service and investigate the exit reason
advice:
  lasting: check the supervisor and kernel logs for why <node> exited (panic text, signal, exit code, out-of-memory kill)
  over:
    - check the supervisor and kernel logs for why <node> exited at <time> (panic text, signal, exit code, out-of-memory kill)
    - check that it has caught up, and what happened to its in-flight work
    - if it crashes again, keep it out of service and investigate the exit reason
verify:
  - the node serves its share of traffic, has caught up, and has had no further unclean restart
  - 'another crash if the exit reason is still unknown; overload on the nodes that took over its work'
provoke: |
  # A process that exits without logging:
  kill -9 "$(pgrep -o -f my-server)"
  # A process that leaves a reason (a core dump and a signal in the supervisor's log):
  kill -SEGV "$(pgrep -o -f my-server)"
  # A host crash, in a virtual machine only:
  echo 1 > /proc/sys/kernel/sysrq; echo c > /proc/sysrq-trigger
  # Expected: the log stops abruptly; on kill -9 peers get a reset at once and then "connection refused";
  # on a host crash they get nothing and time out; after the restart there is a banner and often a crash
  # recovery message.
fault:
  inject:
    - action: kill
      what: "the service at its reply to a write (reply: true, target: the service)"
  scenario: write, wait for the restart, and read
  assert: it serves again, and has every acknowledged write
metrics: [process uptime, restarts, exit codes, up (whether the target can be scraped), core dumps]
alerts:
  - uptime falls to zero without a graceful shutdown before it. A manual restart logs a shutdown.
  - fewer members are up than the quorum plus one. One more crash stops the cluster.
incidents:
  - { title: 'Both nodes die with a segmentation fault within five minutes', url: "https://github.com/rabbitmq/rabbitmq-server/issues/459", system: RabbitMQ }
  - { title: 'Replica crashes by signal 11 while it flushes old data', url: "https://github.com/redis/redis/issues/3691", system: Redis }
references:
  - { title: 'Log lines of a Redis crash report', url: "https://github.com/redis/redis/issues/3691" }
  - { title: 'Log messages for a lost Flink task manager', url: "https://github.com/j3-signalroom/apache_flink-kickstarter/issues/797" }
false_positives:
  - a graceful shutdown whose last line was truncated
  - logs that end because log collection stopped
cases:
  fires:
    - symptoms: The database server died with a segmentation fault in the night.
    - logs: |-
        10:00:00 srv-2 fatal error: unexpected signal during runtime execution
        10:00:00 srv-2 panic: runtime error: invalid memory address or nil pointer dereference
        10:00:01 systemd[1]: srv.service: Main process exited, code=killed, status=11/SEGV
  quiet:
    - symptoms: The server was stopped for maintenance and started again as planned.
    - symptoms: The replica is behind by ten minutes.
  confusable:
    - symptoms: The container crashes at each start and is restarted again and again.
      expect: crash-loop

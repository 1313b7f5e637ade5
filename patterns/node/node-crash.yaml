id: node-crash
title: Node crash
status: stable
severity: critical
typical_effect: true
summary: A process or host stopped without a graceful shutdown; it may have restarted later.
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
findings:
  exited:
    score: { base: 0.46, fatal: 0.25, recovery: 0.15, reported: 0.17, closed: 0.1, sideEffects: 0.12, longDown: 0.12, replaced: 0.18, followsFailedCalls: -0.15, atEndOfLogs: -0.38 }
    title:
      - <replacement?><!fatal?><node> crashed or was deleted
      - <mayBePlanned?><node> crashed or was restarted
      - <node> crashed
    summary:
      - <fatal?><node> crashed <onset>.
      - '<!fatal?><!precedesLog?><node> stopped <onset> without logging a shutdown.'
      - <precedesLog?><node> went down <onset>. Its log begins only after that, so how it exited is unknown.
      - <followsFailedCalls?>Its own calls failed just before, so the fault may be in what it calls.
      - <restarted?>It was back at <end>.
      - <rebooted?>Its host booted before that, so the whole machine went down.
      - <replacement> replaced it at <end>; the pod's events show whether it was evicted or deleted, or its host was lost.
      - <stillDown?>It was still down when the logs end.
      - <witnesses> lost contact with it.
      - '<timedOut?>The first errors were timeouts, not closed connections: it may have hung before it exited, or its host was down.'
      - <mayBePlanned?><!precedesLog?>Some software logs nothing on a planned restart either; ask whether this was one.
    against:
      atEndOfLogs: the logs end at that moment, so the whole system may have been stopped
      no-reported: no other node reports losing contact with <node>
  failed-start:
    score: { base: 0.74, reported: 0.18 }
    reasons_of: crash-loop
    title: <node> failed to start
    summary:
      - <node> failed to start <onset> and logged <quote>.
      - <restarted?>It was started again at <end>.
      - <stillDown?>It was still down when the logs end.
      - <witnesses> could not reach it.
    advice:
      lasting: fix the error that <node> logged, or roll back the last change, and start it again
      over: confirm that the error that <node> logged is fixed permanently, also on the other members before they restart
  shut-down:
    score: { base: 0.9 }
    title: <node> was shut down while others needed it
    summary:
      - <node> shut down gracefully at <time>, and <witnesses> could not reach it from then on.
      - It was started again at <end>.
    advice:
      lasting: find out who or what stopped <node>, and start it again
      over: find out who or what stopped <node>
  untimed:
    score: { base: 0.7 }
    reasons_of: crash-loop
    title:
      - <atStart?><node> failed to start
      - <node> crashed
    summary: <node> exited with <quote>.
  upstream:
    score: { base: 0.22, typical: 0.22, named: 0.16, rare: -0.15, keptLogging: -0.35 }
    title:
      - <noneHealthy?><reporter> has no healthy server for <upstream>
      - <reporter> gets no response from <upstream>
    summary:
      - <during>, <finding>.
      - <refused?>The way they failed is typical of refused or reset connections.
      - <noneHealthy?>The servers may be down, or only failing their health checks.
      - '<!named?>The access log does not name the upstream; check the error log.'
    against:
      keptLogging: <upstream> kept logging
      no-typical: connections timed out, while the host of a crashed process refuses them
  refusing:
    score:
      base: -0.04
      repeated: 0.26
      refused: 0.24
      noLog: 0.2
      witnesses: 0.08
      suspected: 0.06
      logging: -0.16
      minor: -0.16
      wokeUp: -0.18
      reportsLoss: -0.22
    title:
      - <several?><node> were down
      - <node> was down
    summary:
      - <refused?><during>, <node> refused connections from <observers>.
      - <!refused?>At <time>, <observers> lost their connections to <node>, as when a process exits.
      - <noLog?>No log is known to be its own.
      - <!noLog?><!keptLogging?>It logged nothing meanwhile.
    against:
      logging: <node> kept logging meanwhile
      reportsLoss: <node> itself reported losing its peers, so it was running
      no-refused: no connection to <node> was refused
  reported-exit:
    score: { base: 0.8 }
    title:
      - <byProbe?><node> was restarted by its liveness probe
      - <node> crashed
    summary:
      - At <time>, its supervisor reported <quote>.
      - It was started again at <end>.
  log-stopped:
    score: { base: 0.35, refused: 0.4, closedFirst: 0.15, timeouts: -0.1, resumed: -0.28 }
    title:
      - <resumed?><node> was down for about <duration>
      - <node> stopped logging and did not come back
    summary:
      - <node> logged nothing after <silentFrom:time>, and <observers> could not reach it from <noticedAt:time> on.
      - <refused?>Its host refused connections, so the process was not running.
      - Its log continues at <end> without a recognized restart.
    against:
      resumed: the log of <node> continues without a restart
      no-refused: no connection to <node> was refused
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

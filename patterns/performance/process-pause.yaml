id: process-pause
title: Process pause
status: stable
severity: high
summary: A process stops running for seconds (garbage collection, SIGSTOP, frozen virtual machine, swapping) and then resumes, unaware of the pause.
sign: a process stands still for seconds, then goes on
aliases: [stop the world, GC pause, frozen process, VM freeze, stalled process, suspended VM]
signals:
  - { signal: pause-noted, from: culprit, weight: 3 }
  - { signal: gc-pause, from: culprit, weight: 3 }
  - { signal: heartbeat-late, from: culprit, weight: 2 }
  - { signal: higher-term-seen, from: culprit, weight: 1 }
  - { signal: claim-lost, from: culprit, weight: 1 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: connection-timeout, from: peer, weight: 2 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
  - { signal: member-suspected, from: peer, weight: 1 }
stated:
  - signals: [pause-noted, gc-pause, blocked-by-command]
    culprit: writer
    title: <node> reported a pause
expects:
  - a gap in the process's own log while its peers and clients wait for it
  - no startup banner after the gap; the process id is unchanged
  - right after the gap a burst of timeouts, late heartbeats or a lost lease
  - new connections are still accepted by the kernel and then get no response
contradicts:
  - a startup banner or another process id after the gap
  - the process logged normal work during that time
causes: [leader-election-churn, stale-leader, split-brain, membership-flapping, cascading-failure, latency-spike, connection-exhaustion, throughput-collapse, retry-storm, message-delay, message-duplication]
confusable:
  - { pattern: node-crash, tell: 'A crashed process restarts with a startup banner.' }
  - { pattern: network-partition, tell: 'A partitioned process reports its peers as unreachable, if it logs more than the work that reaches it. Look at its timers, its collector and the firewall.' }
  - { pattern: slow-disk, tell: 'With a slow disk the process logs slow sync times, and reads continue.' }
  - { pattern: clock-skew, tell: 'After a clock jump the times stay wrong.' }
  - { pattern: zombie-process, tell: 'If the process resumes and keeps working on a role or task that was reassigned during the pause, check for damage from that.' }
collect:
  - the process's log around the gap, and the gap's length
  - garbage-collection log, CPU throttling, swap and steal time of the host
  - events of the hypervisor or orchestrator (snapshot, migration, freeze)
mitigations:
  - check whether the process lost a lease or leadership during the pause and still acts on it
  - find what paused it (garbage collection log, hypervisor events, SIGSTOP, swap)
  - give it enough memory and turn off swap; tune the collector
  - set lease and session times above the longest expected pause, and fence late writers
advice:
  lasting: take a stack dump of <node> and check its state (T or D in ps); if it held a lease or leadership, fence it before it resumes
  over:
    - check whether <node> stood still at <time> or was cut off (garbage collection log, hypervisor events, SIGSTOP, swap)
    - check whether it acted on a lease or leadership that it lost meanwhile
    - set lease and session times above the longest expected pause, and fence late writers
verify:
  - no gap in the log or in heartbeats longer than a lease, under the same load
  - actions taken under an expired lease; slower crash detection if leases were lengthened
provoke: |
  # Pause a process for longer than its lease or session, then resume it.
  PID=$(pgrep -o -f my-server)
  kill -STOP "$PID"; sleep 20; kill -CONT "$PID"
  # Expected: a gap of 20 s in its log and no startup banner after it; peers report timeouts while the
  # port still accepts connections; right after the gap late timers, lost leases, a higher term. For a
  # virtual machine instead of one process: virsh suspend VM; sleep 20; virsh resume VM
fault:
  inject:
    - action: pause
      what: the service in the middle of its work, for longer than its lease, session or heartbeat timeout
  scenario: keep it and its peers at work
  assert: it notices what expired, and no work is lost or done twice
metrics: [longest pause, time in garbage collection (jvm_gc_pause_seconds), CPU throttled time, steal time, major page faults, event-loop or timer delay]
alerts:
  - a pause longer than half of the heartbeat or session timeout. One twice as long causes a failover.
  - more than 10% of the time in garbage collection for five minutes. A long GC pause usually follows.
incidents:
  - { title: 'Data nodes leave the cluster because of long collections', url: "https://github.com/elastic/elasticsearch/issues/10604", system: Elasticsearch }
  - { title: 'One node in a collection loop of 30 s pauses makes the cluster unresponsive', url: "https://github.com/elastic/elasticsearch/issues/9212", system: Elasticsearch }
references:
  - { title: 'Log lines of the GC monitor', url: "https://github.com/elastic/elasticsearch/issues/9212" }
  - { title: 'Apache Ignite log messages about long pauses and blocked threads', url: "https://github.com/nlpcrafters/nlpcraft/issues/98" }
false_positives:
  - an idle node that logs nothing
cases:
  fires:
    - symptoms: A stop-the-world garbage collection of 40 seconds made the node miss its heartbeats, then it went on.
    - logs: |-
        10:00:40 node-2 INFO util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 38211ms
        10:00:41 node-2 WARN GC pause took 38100ms
  quiet:
    - symptoms: The server crashed and was replaced.
    - symptoms: The link between the sites was down.
  confusable:
    - symptoms: The process ended with a fatal signal and came back after a restart.
      expect: node-crash

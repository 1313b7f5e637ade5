id: process-pause
title: Process pause
status: stable
severity: high
summary: A process stops running for seconds (garbage collection, SIGSTOP, frozen virtual machine, swapping) and then resumes, unaware of the pause.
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
  - { pattern: network-partition, tell: 'A partitioned process keeps logging and reports its peers as unreachable.' }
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
    - find what paused <node> at <time> (garbage collection log, hypervisor events, SIGSTOP, swap)
    - check whether it acted on a lease or leadership that it lost during the pause
    - set lease and session times above the longest expected pause, and fence late writers
findings:
  upstream:
    score: { base: 0.22, typical: 0.2, named: 0.14, rare: -0.15, keptLogging: -0.35 }
    title: <upstream> did not respond to <reporter>
    summary:
      - <during>, <finding>.
    against:
      keptLogging: <upstream> kept logging
  unresponsive:
    score:
      base: 0.12
      wokeUp: 0.22
      readTimeouts: 0.2
      witnesses: 0.16
      lostTime: 0.12
      timedOut: 0.1
      sustained: 0.08
      recovered: 0.08
      suspected: 0.08
      leaderless: -0.08
      otherFaults: -0.1
      reportsLoss: -0.1
      noLog: -0.12
      refused: -0.24
      noRoute: -0.24
      logging: -0.3
    title:
      - <wokeUp?><node> was paused or unreachable for about <duration>
      - <node> did not respond
    summary:
      - <during>, <observers> got no answer from <node>.
      - <noLog?>No log is known to be its own.
      - <!noLog?><!keptLogging?>It logged nothing meanwhile.
      - A paused process, a partition and a failed host look much the same from outside.
    advice:
      lasting: 'check from its own host whether <node> responds: if it does, check the network; if not, take a thread dump'
      over: 'check the metrics of <node> for activity at <time>: if there was any, check the network; if not, the process and its host'
    against:
      logging: <node> kept logging meanwhile
      reportsLoss: <node> itself reported losing its peers, so it was running
      noRoute: there was no route to <node>, and the host of a paused process still answers
      refused: connections were refused, and a paused process still accepts them
  unit-hung:
    score: { base: 0.55, callersTimedOut: 0.35 }
    title: <node> did not respond to systemd in time and was killed
    summary:
      - At <end>, systemd gave up waiting for <node> and killed it.
      - Calls from <affected> timed out from <time> on. systemd runs on the same host, so a network fault is unlikely.
    advice:
      over: 'find what <node> was waiting for (its last lines, its disk; a stack dump next time): systemd only reacted to that'
  silent-and-unreachable:
    score:
      base: -0.05
      unusualGap: 0.12
      long: 0.18
      noticedLate: 0.2
      severalPeers: 0.26
      timeouts: 0.16
      lostTime: 0.32
      backlog: 0.15
      foundClosed: 0.15
      replaced: 0.05
      lostOthersFirst: -0.22
      stillUnreachable: -0.16
      starting: -0.16
      refused: -0.2
      connectTimeouts: -0.35
      noRoute: -0.25
      peersSilentToo: -0.15
      otherFault: -0.12
    title:
      - <isConfirmed?><node> was paused for about <duration>
      - <node> was paused or unreachable for about <duration>
      - <node> stopped logging and does not respond
    summary:
      - <node> logged nothing from <silentFrom:time> to <end>, then resumed without a recognized restart.
      - '<!end?><node> logged nothing after <silentFrom:time>.'
      - <observers> could not reach it from <noticedAt:time> on.
      - Its own log reports a stall of about <lostMs:duration>.
    against:
      lostOthersFirst: <node> reported timeouts or lost contact itself before it fell silent
      stillUnreachable: contact was still lost after <node> resumed logging
      refused: connections to <node> were refused, but the host of a paused process accepts them
      connectTimeouts: new connections to <node> timed out, but the host of a paused process accepts them
      noRoute: there was no route to or from <node>, which a pause does not cause
      no-noticedLate: <node> logged again as soon as the others lost contact with it
  silent:
    score:
      base: -0.15
      unusualGap: 0.12
      long: 0.3
      lostTime: 0.42
      backlog: 0.15
      replaced: 0.16
      falseTimeout: 0.36
      wholeCluster: 0.42
      peersWorking: 0.14
      peersBusier: 0.08
      othersTimedOut: 0.15
      waiting: -0.1
      otherFault: -0.24
      recentlyCutOff: -0.25
      lostOthersFirst: -0.2
      stillUnreachable: -0.06
      peersSilentToo: -0.15
      starting: -0.1
    title:
      - <isConfirmed?><node> was paused for about <duration>
      - <node> logged nothing for <duration>
    summary:
      - <node> logged nothing from <silentFrom:time> to <end>, then resumed without a recognized restart.
      - Its own log reports a stall of about <lostMs:duration>.
      - <replaced?>On resuming, it found that its role or task had been reassigned.
      - Calls from <observers> timed out during that time.
      - '<!isConfirmed?>No node reported it unreachable, so it may have been paused or just received no traffic.'
    against:
      waiting: <node> was waiting for <waitsFor>
      otherFault: another failure at that time could have left <node> without work
      lostOthersFirst: <node> reported timeouts or lost contact itself before it fell silent
      stillUnreachable: contact was still lost after <node> resumed logging
  shared:
    score:
      base: 0.05
      clients: 0.15
      long: 0.15
      backlog: 0.18
      timeouts: 0.1
      oneServer: 0.14
      othersWorking: -0.25
      otherFault: -0.25
    title:
      - <node> was paused or unreachable for <duration>
      - a shared dependency was paused or unreachable for <duration>
    summary:
      - <clients> stopped logging at <time> and resumed <duration> later.
      - <node> is the only server that logged nothing in that period.
      - '<!node?>No log shows what they waited for: a shared server, the network or their host.'
    advice:
      lasting: '<!node?>find what <clients> share (a server, a host, a network), and add its log or metrics'
      over: '<!node?>find what <clients> share (a server, a host, a network), and add its log or metrics for <time>'
    against:
      otherFault: a process was down at that time, which could have left <clients> without work
      no-backlog: <clients> had no backlog on resuming, so they may have been idle
  stalling:
    score:
      base: 0.1
      long: 0.35
      unreachable: 0.25
      repeats: 0.12
      sustained: 0.1
      onlyHeartbeats: -0.25
      severalObservers: 0.02
      errorLevel: 0.03
      infoOnly: -0.1
      duringMaintenance: -0.3
    title:
      - <node> stalled for up to <longest:duration>
      - <node> reports stalls
    summary:
      - <lines>.
      - <observers> could not reach it at that time, and a network fault would not cause such stalls.
    against:
      no-unreachable: no node lost contact with <node> during the stalls
  blocked:
    score: { base: 0.8, repeats: 0.1, sustained: 0.05, severalObservers: 0.05, errorLevel: 0.02, infoOnly: -0.1, duringMaintenance: -0.3 }
    title: a long-running command blocked <node>
    summary: [<lines>., The server runs one command at a time and served nothing else meanwhile.]
    advice:
      lasting: find the command or script that <node> runs and who sent it; kill it if it has not written yet
      over: find the command or script that <node> ran at <time> and who sent it, and split its work into batches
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

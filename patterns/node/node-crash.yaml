id: node-crash
title: Node crash
status: stable
severity: critical
summary: A process or host stopped without a graceful shutdown; it may have restarted later.
aliases: [process died, killed, host failure, panic, segfault]
symptoms:
  - process died unexpectedly
  - node went down unexpectedly
  - panic or segmentation fault
  - kill -9
  - database was not shut down properly
  - connection refused from one node
  - process terminates itself on an internal check
  - process dies right after it changes role
  - server stops with a fatal error
  - process ends with exit code 137 or 139
  - broker stopped after an I/O error
  - nil pointer dereference
  - server crashed
  - node died
  - process terminates itself
  - machine lost power
  - broker aborts
  - segmentation fault
  - one machine stops responding
  - node went down and others took over
  - server exits with a fatal error
  - instance was terminated
  - panic in the server
  - one server is suddenly gone
  - host failed
  - process was killed
  - unexpected exit
  - daemon dies under load
  - power outage of one host
  - kernel panic
  - one pod was killed
  - server process ended by a signal
  - node is gone after a hardware fault
  - shuts itself down after an error
  - assertion fails and the process ends
  - instance stopped unexpectedly
  - nil pointer crash
  - server process is gone, nobody stopped it
  - segmentation fault and the daemon was dead
  - machine rebooted by itself in the night
  - database aborts with an assertion
  - panic with a stack trace, then the process ended
  - a server died and its users were thrown out
  - host lost power
  - service exits a few minutes after the start
  - broker terminated with a fatal error
  - JVM crashed and left a core file
  - one of the nodes has disappeared after a hardware fault
  - region server left in the evening without a shutdown message
  - exits with signal 9
  - the container ended and was not started again
  - SIGSEGV in the broker
  - panic nil pointer dereference and the node is gone
  - process terminated with a fatal assertion
  - the machine went down with a kernel panic
  - actor died unexpectedly
  - daemon exited after an unhandled exception
  - server stops itself after an internal error
  - node is down after the power failure
  - aborted with a core dump
  - one server is dead and does not come back
accounts:
  - The server process is simply gone since last night, without a word in its log.
  - It died with a segmentation fault when I dropped a table.
  - One of the machines lost its power supply.
  - The daemon panics with a stack trace as soon as I send this request.
  - One broker ended with a fatal error, the two others are fine.
  - Host rebooted by itself at four in the morning.
  - The database aborted on a failed assertion and was started again by the supervisor, now it runs.
  - The spot instance was taken away by the provider in the middle of the work.
  - Core dumped.
  - Someone tripped over the cable and the box went dark.
  - The JVM crashed with a problematic frame in native code.
  - The process was killed by signal 9 and came back a minute later.
  - An unhandled exception ended the worker.
  - A kernel panic took down the hypervisor with four of our guests.
  - The node exits when it takes over the role of leader.
  - A race in the code makes the server fall over about once a week.
  - 'panic: runtime error: invalid memory address or nil pointer dereference. The node is then gone.'
  - Redis crashed by signal 11, here is the bug report it printed.
  - The second server has been powered off by a fault in its supply and has not come back.
  - 'fatal error: concurrent map iteration and map write.'
  - The broker shuts itself down after an I/O error on its log directory.
  - Running this query makes the server exit immediately, "server closed the connection unexpectedly".
  - 'etcd member exits with a panic: tocommit is out of range.'
  - One of the virtual machines was terminated by the host system.
  - I kill one node with kill -9 to see how the others take it.
  - The worker process exited prematurely with SIGKILL.
  - Assertion failed, core dumped, and the rest of the cluster works on without it.
  - The instance stopped at 4:12 without any line about a shutdown.
  - After a hardware fault the machine rebooted.
  - The leader crashes when I remove a member.
  - Uncaught exception in a thread took the whole JVM down.
  - It's dead.
  - The server went down in the night.
  - The process ended with an error and isn't there any more.
  - One machine failed.
  - It fell over without any warning.
  - One of our analysis servers fell over last night, printed a long trace with "signal 11", and the rest of the day was normal.
  - It went down in the evening in the middle of some report. We ran all the reports of that hour again and it survived each of them.
  - Three of our database machines dropped dead within the same minute, all with a core file.
  - A client sorted the list of orders, and that moment the database ended all sessions "because of crash of another server process".
  - While it was playing back the last changes the server aborted on a check in its own code and left a core behind.
  - The search was gone on all three machines at a time. Each has a trace at the end of its log, and no one had touched them.
  - We rebooted the machine two times in a row. After the second one the database aborted, while its neighbours went on serving.
  - Reading is fine. When I try to update my table the server ends at once with an error in its thread pool.
  - We took one machine out on purpose, and a few minutes later a different one dumped core.
  - Now and then one of the search machines gets an "x" in the list and is back after some minutes. It had fallen over while copying memory.
  - 'The assistant stopped in the middle of an answer: "connection closed". Its background service had ended without a line, and three seconds later there was a new one.'
  - Ordinary entries, ordinary entries, and then suddenly the greeting that it prints on start. What ended it before isn't recorded anywhere.
  - No new snapshots since Thursday. The program that makes them isn't in the process list any more, its log stops in mid-week.
  - 'I ask for its status: alive, 40 seconds up. I ask again: not running. No event, no report, nothing in its log.'
  - For 21 seconds nothing listened on port 4400; the service that should have been there has no exit entry.
  - Our main daemon dies about once a week and is back within a second, so I notice it only by the changed process id.
  - I killed the second validator with -9 to see what happens. What happened is that the first one went down as well, with a trace.
  - At height 18 the elected leader ended with a nil pointer in its database part, and the other three waited for its block.
  - The fourth machine had only applied for membership. When I stopped it with ctrl-c it blew up instead of saying goodbye.
  - 'I start my node and it''s over after a second: "panic: runtime error" and forty lines of code addresses.'
  - A panic in the voting part, the rest of the program keeps answering, and my transactions vanish with a strange message.
  - One of our validators crashed again last night, this time with another trace than the week before. The chain went on with the remaining ones.
  - Node stopped at 1:32, last entry is a built block and then a panic. I started the service again and it works.
  - About half of my training runs end after an hour or two with "Host EC2 terminated".
  - What becomes of my pipeline if Amazon takes the machine away in the middle of the build?
  - The cheap machines were reclaimed at night; their names are still in the host list, and the big job never got its fourth part back.
  - The machine was taken away twenty minutes ago, GitHub still shows the step as in progress with a spinning wheel.
  - A quarter of our builds break off without a test having failed, because the host under them is reclaimed.
  - The training was at epoch 40 when the cloud shut the instance down, and nobody started it again.
  - My run says "worker offline" since the night. The rented computer it was on had been given to somebody who pays more.
  - We were outbid for the compute hosts at noon, all of them went away at once, and the genome run failed.
  - I create a table, put an index on it and delete the index. "Connection terminated", and the server has stopped without a word.
  - It can be started, but the moment that somebody connects it's killed by signal 6 with a failed check.
  - With two hundred thousand rows in the table, deleting its index ends the entire database; with a hundred rows it doesn't.
  - Dropping my test database right after creating a table in it takes the MySQL server down.
  - While we were stopping and starting other machines one table server died by itself and left a core file, which we have seen just once.
  - One "create index" and psql says that the server closed the connection; it isn't running any more.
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
      - <followsFailedCalls?>Its own calls timed out just before, so the fault may be in what it calls.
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
  untimed:
    score: { base: 0.7 }
    reasons_of: crash-loop
    title: <node> crashed
    summary: <node> exited with <quote>.
  upstream:
    score: { base: 0.22, typical: 0.22, named: 0.16, rare: -0.15, keptLogging: -0.35 }
    title:
      - <noneHealthy?><reporter> has no healthy server for <upstream>
      - <reporter> gets no response from <upstream>
    summary:
      - <during>, <count> of <among> requests from <reporter> to <upstream> got no response.
      - <refused?>The way they failed is typical of refused or reset connections.
      - <noneHealthy?>The servers may be down, or only failing their health checks.
      - The other backends showed no such problem (<healthy>).
      - Another backend answered <retried> of these requests.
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
    title: <node> was down
    summary:
      - <refused?><during>, <node> refused connections from <observers>.
      - <!refused?>At <time>, <observers> lost their connections to <node>, as when a process exits.
      - <noLog?>Its own log was not provided.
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
  not-ready:
    score: { base: 0.85 }
    title: node <node> was not ready
    summary:
      - Kubernetes marked <node> not ready at <time>. It evicts the pods of a node that stays not ready.
      - A failed or removed host, a hung kubelet and a partition look the same.
    advice:
      lasting: check whether <node> is up and reachable; if so, read its kubelet log (journalctl -u kubelet)
      over: read the kernel and kubelet logs of <node> at <time>
  log-ended:
    score: { base: 0.35 }
    title: <node> stopped logging while its peers kept working
    summary:
      - <node> logged nothing after <silentFrom:time>, and no node reported it unreachable.
      - It crashed, hung or finished its work.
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

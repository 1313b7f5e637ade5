id: crash-loop
title: Crash loop
status: stable
severity: critical
typical_effect: true
summary: A process repeatedly starts, fails and is restarted, usually with the same error.
sign: a process fails again after each restart
aliases: [CrashLoopBackOff, restart loop, boot loop]
signals:
  - { signal: crash-loop-noted, from: any, weight: 3 }
  - { signal: startup-failed, from: culprit, weight: 3, times: 3 }
  - { signal: process-started, from: culprit, weight: 2, times: 2 }
  - { signal: process-exited, from: any, weight: 2, times: 2 }
  - { signal: panic, from: culprit, weight: 2, times: 2 }
  - { signal: data-corruption, from: culprit, weight: 1 }
stated:
  - signals: [crash-loop-noted]
    culprit: none
    title: <node> reported a process that keeps restarting
expects:
  - three or more starts of one process in a short time
  - each run ends with the same error
contradicts:
  - each start follows a graceful shutdown (a rolling restart, a deployment)
  - the process stays up between the reports (only the report repeats)
causes: [quorum-loss, membership-flapping, replication-lag, cascading-failure]
confusable:
  - { pattern: node-crash, tell: 'One crash and one restart is not a loop.' }
  - { pattern: membership-flapping, tell: 'A flapping member does not restart.' }
  - { pattern: tls-auth-failure, tell: 'If the process exits because a credential is rejected, that is the cause.' }
  - { pattern: poison-message, tell: 'If it starts normally and crashes each time it receives the same message, the message is the cause.' }
  - { pattern: disk-full, tell: 'If the last error of each run is about disk space, the disk is the cause.' }
collect:
  - the last lines before each exit, and the exit code
  - what changed before the first failing start (version, configuration, data files)
  - the supervisor's log
mitigations:
  - stop the restarts and leave the data directory untouched
  - read the last error before each exit; it names the cause in most cases
  - roll back the last change of version or configuration
  - if a data file is corrupt, rebuild the node from a healthy replica
advice:
  lasting: stop the restarts of <node> and leave its data directory untouched
  over:
    - 'find what started the crash loop of <node> at <time>, and what ended it: a restart alone fixes nothing'
    - check that its data is intact and that it has caught up
reasons:
  - signal: port-taken
    title: '<title>: its port is in use'
    over: find what held the port on <node> at <time>, and prevent it from taking the port again
    advice:
      - find what holds the port on <node> (ss -ltnp), often an old instance; stop that process or use another port
  - signal: address-not-own
    title: '<title>: its listen address is not a local address'
    over: find why <node> did not have its address at <time> (started before the network was up, another host's configuration)
    advice:
      - compare the configured listen address of <node> with its actual addresses (ip address)
  - signal: file-not-permitted
    title: '<title>: access to its files is denied'
    over: find what changed the owner, mode or mount of the files of <node> at <time>, and whether other nodes are affected
    advice:
      - compare the owner, mode and mount options of the path in the error with the user that <node> runs as; do not delete the data
  - signal: library-missing
    title: '<title>: a module or library is missing'
    over: find how a release without it reached <node>, and which release runs there now
    advice:
      - install the missing dependency on <node>, or roll back; then check that the same release has not reached other nodes
  - signal: setting-refused
    title: '<title>: its configuration is invalid'
    over: check that the fix on <node> was also made in the source of its configuration
    advice:
      - fix or revert the last configuration change on <node>; the error gives the location
      - check the same change on the other members before any of them is restarted
  - signal: data-locked
    title: '<title>: its data is locked by another process'
    over: find what else used the data directory of <node> at <time>, and check that the data is intact
    advice:
      - find the process that still uses the data directory of <node> (fuser, a second instance on the same volume); remove a lock file only if no process does
  - signal: membership-lost
    title: '<title>: the cluster rejects it in its current state'
    over: check that the member list contains <node> once, and that it has caught up
    advice:
      - check that the other members have a quorum; then remove <node> from the member list, re-add it, and start it as a joining member with an empty data directory
  - signal: killed-from-outside
    title: '<node> is killed at every start'
    over: find what killed <node> from <time> on, usually the kernel's OOM killer (journalctl -k; MemoryMax of its unit)
    advice:
      - find what kills <node>, usually the kernel's OOM killer (journalctl -k; MemoryMax of its unit)
  - signal: not-last-to-leave
    title: '<title>: it may be missing the latest changes'
    advice:
      - compare the last sequence number of <node> with those of all other members (grastate.dat, --wsrep-recover), and bootstrap the cluster from the highest
  - signal: data-of-other-version
    title: '<title>: its data is from another version'
    over: find which version ran on <node> at <time>, and pin it so that it cannot change unexpectedly
    advice:
      - compare the version in the error with the one that runs on <node> (an image tag that moved, a rollback), and start the one that wrote the data; a version that never existed means a corrupt file
      - back up its data directory before letting it reinitialize
verify:
  - the process runs under load without a restart for ten times the period of the loop
  - changes or data lost in the rollback or rebuild; a missing alert for the next crash loop
provoke: |
  # Kubernetes: a container that fails each time it starts.
  kubectl run boom --image=busybox --restart=Always -- sh -c 'echo "config missing"; exit 1'
  kubectl get pod boom -w            # Error, then CrashLoopBackOff, the wait grows up to five minutes
  kubectl logs boom --previous       # the last error before the exit: the line that matters
  kubectl delete pod boom
  # systemd: break a copy of the configuration of a unit with Restart=always and start it; the journal
  # ends with "Start request repeated too quickly".
metrics: ['restarts (kube_pod_container_status_restarts_total)', 'waiting with reason CrashLoopBackOff (kube_pod_container_status_waiting_reason)', time since start, exit codes]
alerts:
  - a container waits with reason CrashLoopBackOff for 15 minutes (the rule KubePodCrashLooping). One bad start during a deployment is over by then.
  - three starts within ten minutes without a graceful shutdown. A transient fault would have cleared by the second.
incidents:
  - { title: 'Brokers rebuild a damaged index at start, are killed for memory or by the probe, and start again', url: "https://github.com/Yolean/kubernetes-kafka/issues/206", system: Kafka }
  - { title: 'A database pod with 101 restarts because its clock is off', url: "https://github.com/cockroachdb/cockroach/issues/69753", system: CockroachDB }
  - { title: 'A full disk puts the database into a restart loop', url: "https://github.com/internetarchive/openlibrary/issues/13549", system: PostgreSQL (Open Library) }
references:
  - { title: 'The alert rule KubePodCrashLooping', url: "https://github.com/kubernetes-monitoring/kubernetes-mixin" }
false_positives:
  - a batch container that exits by design and is restarted
  - a deployment that replaces each instance once
cases:
  fires:
    - symptoms: 'The pod is in CrashLoopBackOff: it dies at every start.'
    - logs: |-
        10:00:00 svc starting server version 2.1
        10:00:01 svc panic: runtime error: index out of range
        10:00:11 svc starting server version 2.1
        10:00:12 svc panic: runtime error: index out of range
        10:00:22 svc starting server version 2.1
        10:00:23 svc panic: runtime error: index out of range
  quiet:
    - symptoms: The server was restarted once for an upgrade.
    - logs: |-
        10:00:00 svc starting server version 2.1
        10:00:01 svc server is ready to serve client requests
  confusable:
    - symptoms: The server crashed once with a segmentation fault and has run since.
      expect: node-crash

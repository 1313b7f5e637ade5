id: crash-loop
title: Crash loop
status: stable
severity: critical
summary: A process repeatedly starts, fails and is restarted, usually with the same error.
aliases: [CrashLoopBackOff, restart loop, boot loop]
symptoms:
  - pod in CrashLoopBackOff
  - service restarts every few seconds
  - process exits right after start
  - start request repeated too quickly
  - pods restart all the time
  - server never gets past its start
  - container restarts with a damaged data file
  - repeated restarts after an upgrade
  - node cannot start after an address or configuration change
  - process restarts again and again
  - container keeps crashing at start
  - crashes again right after each restart
  - service never comes up, restarts every few seconds
  - broker always shuts down after start
  - server fails at start and the supervisor restarts it
  - panics at every start
  - node crashes on replay of its log
  - fails at every start
  - cannot start any more after a crash
  - container exits right after start
  - restart count goes up
  - dies during replay of the log on start
  - fails its startup check and is restarted
  - panics on a corrupt record at every start
  - pod never becomes ready and is restarted
  - pod is restarted again and again and never gets ready
  - service dies a few seconds after each start
  - restart count is at 50 after two days
  - starts, fails with the same error, starts again
  - systemd gives up after too many restarts
  - the container is in a restart loop since the update
  - former primary aborts at every start
  - CrashLoopBackOff after changing the configuration
  - comes up, cannot reach the database, exits, comes up
  - operator is started anew every few hours and always ends with the same line
  - boots, panics, boots
  - supervisor keeps starting the process
  - never becomes ready, gets killed by the probe and tried again
  - agent does not start, exit code 1 each time
  - back-off restarting failed container
  - the operator restarts with leader election lost every night
  - container fails on start with the same exception each time
  - broker cannot start and is restarted endlessly
  - process flaps between starting and exited
  - main process exited, scheduled restart job
  - upgrade leaves the pods restarting
  - consumer is unhealthy and restarts over and over
accounts:
  - The pod never gets ready, it ends after a few seconds and is started anew, eighty times by now.
  - 'It doesn''t come up any more: each start ends with the same exception.'
  - CrashLoopBackOff since I changed the config map.
  - The service is restarted by systemd until systemd gives up.
  - Since the upgrade the container exits with code 1 directly after launch, again and again.
  - After the power cut the database won't start as it can't read its own files.
  - It fails on start, waits, tries again, fails. The log has only the same twenty lines repeated.
  - docker ps always says "Restarting (1) 5 seconds ago".
  - The liveness probe kills it before it has finished loading, so it begins from zero each time.
  - The node dies when it reads its log at boot and I can't get it up.
  - The number of restarts grows by one every five minutes.
  - The process can't bind its port and the supervisor tries for ever.
  - A damaged file stops the broker at every start.
  - It can't find its secret and exits, over and over.
  - The agent process ends immediately after being launched and its parent launches it anew.
  - Every start ends with "address already in use" and the supervisor tries again.
  - The container comes up, reads its config, throws and exits. Kubernetes says BackOff.
  - After the unclean shutdown the broker can't load its index files and quits at each attempt.
  - I upgraded, and now the pod has Restart Count 112.
  - The node gets killed by its liveness probe while it replays its log, so it never completes.
  - Exit code 1, restarting in 10 seconds. Exit code 1, restarting in 10 seconds.
  - The server refuses to start since its data directory was made by a newer version, and systemd keeps trying.
  - A missing environment variable makes the worker exit right at the beginning.
  - Elasticsearch exits at once as vm.max_map_count is too low; compose starts it anew all the time.
  - The mon daemon aborts on an assert on every boot, I can't get it running any more.
  - Start request repeated too quickly, refusing to start.
  - Migration fails at startup, so none of the new pods becomes ready.
  - It cannot join the cluster and therefore exits, gets started, cannot join...
  - The init container fails for ever.
  - The supervisor restarts the child five times in a second and then gives up itself.
  - It doesn't start any more.
  - It starts, fails, starts, fails.
  - At each start the same error.
  - It comes up for a few seconds and is gone again, all the time.
  - Our game server goes down and comes up ten to fifteen times a day since the latest game patch, and I can't see a pattern.
  - The build runner wants to update itself, quits for it, comes up with the old version, and wants to update itself.
  - It downloads its update, stops, gets recreated without the update, downloads it, and after some rounds Rancher says "Crashed".
  - After clicking on "update" the new one never stays up for more than a few seconds, and I have no button to go back.
  - I went from 2.4 to 2.5. Now the network agent on each host waits for its data store, gives up, terminates, and begins again.
  - 63 restarts in four hours for the new release on staging; the site is only up because the previous one hasn't been taken away.
  - I moved the release to the newer chart. etcd-0 is at "exit code 1" for the ninth time and the two others wait for it.
  - The job which should install the name service after the upgrade has failed nine times in twenty minutes, each time at the same line.
  - The step that prepares the database before the web part gets started has been pulled and run four times within a minute, without success.
  - I deployed a fix for the pod that keeps failing, and it keeps failing, since the fixed version isn't given to a pod that isn't healthy.
  - We updated the operator from 0.5 to 0.6, and since then one member of each Mongo set never gets past its startup check.
  - The operator was fine until the version of last Tuesday. It now says hello in the log, prints a long trace, and says hello again.
  - The log service receives a stop, enters "failed", is started, four minutes later receives a stop, until the limit is reached.
  - My journal is filled with "no such file", "scheduling restart", "starting", "no such file", every ten seconds.
  - I mistyped the path to the program, and the machine can't even shut down now because it's so busy starting it.
  - The little console shows the logo, goes black, shows the logo. I've written the newest image on two cards.
  - I installed another recovery and the phone has been starting itself up ever since, it never reaches the lock screen.
  - Patched the image as described. It counts down five seconds, reboots, counts down five seconds.
  - The phone comes up, I enter my PIN, it restarts. I enter my PIN, it restarts.
  - I hold the power button to get out of it, but it turns itself off and on faster than I can hold.
  - Once the app has been restarted for failing its health check it never gets up again; each new try is ended after the first check already.
  - It needs forty seconds to load here, and after thirty it's taken for dead and begins from scratch.
  - Somebody entered a path for the health check that doesn't exist, so the shop's frontend is shot down every half minute although it works.
  - On the smaller cloud machines the database container is terminated while it's still creating its tables, and the next try finds a half-made directory.
  - I installed the dashboard without changing anything. It can be used for about three minutes, then it's replaced, use it for three minutes...
  - Since the supervisor update the editor add-on is "unhealthy, restarting" every nine seconds, and my page reloads with it.
  - The file editor is found failed, cleaned up, started, and found failed half a minute after; the log holds nothing else since breakfast.
  - '"Supervisor is down", "starting services", "supervisor is down": that''s how it has gone since the update of Thursday.'
  - I press install, the box reboots, comes up with the old version, offers the update, and reboots when I try again.
  - The database says that its folder has invalid permissions, deletes what it has made, and a quarter of a minute later says it again.
  - Everything is up but the db container, which stands at "Restarting" with two lines about chmod and chown being denied.
  - I rebooted the small computer today. My car log is unavailable, as its Postgres has status "Restarting (126) 35 seconds ago" whenever I look.
  - After stop and start of our registry the database wants to create itself anew in a folder that isn't empty, gives up, and wants to create itself anew.
  - I updated my feed reader. Each of its two databases stops right at the beginning with "wrong ownership", every second or so.
  - The installation never finishes, for it waits for a database container that is forever being started.
  - Since a health check was added last week the service doesn't stay up for more than a minute, and without the check it does.
  - 'Several times a day: "exited with code 132, restarting". The lights don''t react until it''s up again.'
signals:
  - { signal: crash-loop-noted, from: any, weight: 3 }
  - { signal: startup-failed, from: culprit, weight: 3, times: 3 }
  - { signal: process-started, from: culprit, weight: 2, times: 2 }
  - { signal: process-exited, from: any, weight: 2, times: 2 }
  - { signal: panic, from: culprit, weight: 2, times: 2 }
  - { signal: data-corruption, from: culprit, weight: 1 }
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
findings:
  restarts:
    score: { base: 0.45, fatal: 0.42, reported: 0.38, repeats: 0.2, followsFailedCalls: -0.2 }
    includes: [data-corruption]
    title:
      - <several?><node> exit soon after starting
      - <node> crashes on every start
    summary:
      - From <time> to <lastCrash:time>, <node> crashed <crashes:count:time>. It was started <starts:count:time>.
      - <followsFailedCalls?>Its own calls timed out just before, so the fault may be in what it calls.
      - <isOver?>The last start succeeded at <end>.
      - '<!isOver?>Nothing shows that the loop is over.'
      - <affected> lost contact with it.
  untimed:
    score: { base: 0.88 }
    title: <node> crashed with the same error <crashes:count:time>
    summary: <node> exited repeatedly with <quote>.
  unit-restarts:
    score: { base: 0.98 }
    title: <node> crashes on every start
    summary:
      - From <time> to <lastRestart:time>, systemd restarted <node> repeatedly.
      - It was ready again at <end>.
  back-off:
    score: { base: 0.88 }
    title:
      - <byProbe?><node> is restarted repeatedly by its liveness probe
      - <node> exits repeatedly
    summary:
      - <node> has been restarting with increasing back-off since <time> or earlier.
      - <byProbe?>Kubernetes stops the container because its liveness probe fails.
    advice:
      lasting:
        - <byProbe?>check why the liveness probe of <node> fails (its events show the response), and whether it allows enough time for startup
        - 'read the last lines of <node> before it exited (for a pod: kubectl logs --previous) to find the cause'
  unstarted:
    score: { base: 0.85 }
    title: <node> cannot be started
    summary: Kubernetes fails to start a container of <node>. The program never runs, so its log does not show why.
    advice:
      lasting: fix what the events of <node> report (kubectl describe pod), or roll back the last release
  unscheduled:
    score: { base: 0.85 }
    title: <node> cannot be scheduled
    summary: The scheduler found no node that meets the requirements of <node>; its event lists the reasons. The pod has not run and has no log.
    advice:
      lasting: compare the requests, selectors, tolerations and volumes of <node> with what the nodes have available (kubectl describe nodes); if a node is being added, wait for it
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

- signal: pause-noted
  summary: A process or its watchdog detected a pause.
  tone: bad
  about: self
  least_ms: 100
  phrases:
    keepalived:
      - 'A thread timer expired <s> seconds ago'
    any:
      - '{stop-the-world|hung_task_timeout_secs|Type="SlowTask"|overslept|hiccup}'
      - 'process was {paused|stalled|suspended|frozen}'
      - 'process stalled for'
      - 'process paused for'
      - 'was paused for'
      - '{paused|stalled|blocked|frozen|froze|unresponsive|stuck} for <ms>'
      - 'event loop was blocked'
      - 'main loop was blocked'
      - 'event loop blocked for <ms>'
      - 'event loop is blocked'
      - 'event loop lag'
      - 'event loop delay'
      - 'event loop stall'
      - 'no {event|events|tick|ticks} for <s> seconds'
      - 'main loop blocked'
      - 'thread has been blocked for'
      - 'clock leap detected'
      - 'clock jump detected'
      - 'time jump detected'
      - 'was not scheduled for <ms>'
      - 'not scheduled for <ms>'
      - 'process was not scheduled ... for <ms>'
      - '{scheduling|wakeup|wake-up|communication} delay of <ms>'
      - '{stop-the-world|detected|hypervisor|VM} pause'
      - 'system was suspended'
      - 'resumed from suspend'
      - 'soft lockup'
      - 'rcu_sched self-detected stall'
      - 'blocked for more than <n> seconds'
      - 'thread timer expired'
      - 'timer expired <s> seconds ago'
      - 'timers expired late'
      - 'was not scheduled for'
      - 'woke up <ms> late'
      - 'woke up late'
      - 'late wakeup'
      - 'delayed wakeup'
      - 'fired <ms> late'
      - '<ms> late'
      - 'ticks missed'
      - 'missed ticks'
      - 'clock skipped'
      - 'clock jumped'
      - 'main loop stalled'
      - '{long|slow} loop detected'
      - 'loop took <ms>'
      - 'main thread stalled'
      - 'main thread was blocked'
      - 'main thread blocked for'
      - 'was unresponsive for <ms>'
      - 'was stopped for <ms>'
      - 'was stuck for <ms>'
      - 'stalled for more than'
      - 'long scheduling delay'
      - 'pause detected'
      - 'stall detected'
      - 'pause of <ms>'
      - 'long pause: <ms>'
      - 'long pause detected'
      - '{loop|thread|runtime|eventloop|worker} stalled'
      - 'paused for too long'
      - 'sleeping too long'
      - 'slept too long'
      - 'slept <ms> instead of'
      - 'late by <ms>'
      - 'scheduler delay'
      - 'scheduling latency'
      - 'took longer than expected to wake'
      - 'stop the world'
      - 'unreasonably long'
      - 'was unresponsive'
      - 'loop was unresponsive'
      - 'long poll interval'
      - 'event loop was delayed'
      - 'timer was late'
      - 'timer fired late'
      - 'woke up after <ms>'
      - 'process stall'
      - 'long stall'
      - 'time gap detected'
      - '<ms> communication delay'
      - 'probable remote gc'
      - 'possible gc pause'
      - 'delayed wake-up'
      - 'thread was delayed'
      - 'scheduling was delayed'
      - 'was delayed by <ms>'
      - 'woke up <ms> later than'
      - 'next {interval|tick|run} is <s> seconds in the past'
    java:
      - 'Detected pause in JVM or host machine'
      - 'Thread starvation or clock leap detected'
    redis:
      - '+tilt'
      - '+tilt #tilt mode entered'
    rabbitmq:
      - 'rabbit_sysmon_handler busy_dist_port'
      - 'system_monitor <any> long_gc'
      - 'long_gc'
      - 'long_schedule'
    corosync:
      - 'Corosync main process was not scheduled for <ms>'
    vertx:
      - 'has been blocked for <n> ms, time limit is'
    hazelcast:
      - 'System clock apparently jumped from'
      - 'system clock has apparently jumped'
      - 'Clock-Jump: <ms>'
    hadoop:
      - 'Detected pause in JVM or host machine (eg GC): pause of approximately <ms>'
    mongodb:
      - 'Slow serverStatus'
      - 'serverStatus was very slow'
    cassandra:
      - 'Not marking nodes down due to local pause'
    scylla:
      - 'Reactor stalled for <ms>'
    akka:
      - 'Scheduled sending of heartbeat was delayed. Previous heartbeat was sent [<n>] ms ago'
      - 'Thread starvation detected'
    orleans:
      - '.NET Runtime Platform stalled for'
    docker:
      - 'Container paused'
    ignite:
      - 'too long JVM pause: <ms>'
    elasticsearch:
      - 'timer thread slept for [<ms>'
    tikv:
      - '"clock offset"] [jet-lag=<ms>'
    galera:
      - 'last inactive check more than <any> ago (<ms>)'
  unless:
    - '{disk|i/o|io|write} stall'
    - 'long_gc,false'
    - 'slow ops, oldest one blocked'
  cases:
    says:
      - 'Not sleeping because the next interval is 25.150 seconds in the past!'
      - '[Warning] WSREP: last inactive check more than PT1.5S ago (PT25.3885S), skipping check'
      - '[Warning] WSREP: last inactive check more than PT1.5S ago (PT6M40.2152S), skipping check'
      - 'Sun Nov 22 19:58:16 2026: A thread timer expired 14.622116 seconds ago'
      - 'INFO org.apache.hadoop.util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 11223ms'
      - 'WARN  [GossipTasks:1] 2026-11-22 FailureDetector.java:278 - Not marking nodes down due to local pause of 12023541227ns > 5000000000ns'
      - '11644:X 22 Nov 2026 16:29:42.640 # +tilt #tilt mode entered'
      - 'Jul-22 13:27:48 [WARN ] Possible too long JVM pause: 2642 milliseconds.'
      - 'Mon Nov  2 10:00:10 2026: A thread timer expired 14.6 seconds ago'
      - '10:00:06 loop: unreasonably long 2412ms poll interval'
      - '10:00:06 loop: event loop was unresponsive for 3.0s'
      - 'Nov  2 10:00:42 east storaged[19]: long loop detected (28.116177s)'
      - '[WARN ][o.e.t.ThreadPool] [node-1] timer thread slept for [12.6s/12612ms] on absolute clock which is above the warn threshold of [5000ms]'
      - '[WARN] [tso.go:289] ["clock offset"] [jet-lag=3.1s] [prev-physical=2026/11/22 10:00:53.427 +00:00] [now=2026/11/22 10:00:56.527 +00:00]'
      - '[ WARN] [c.h.i.c.i.ClusterHeartbeatManager]: Resetting heartbeat timestamps because of huge system clock jump! Clock-Jump: 41230 ms, Heartbeat-Timeout: 60000 ms'
      - 'heartbeat clock: woke up 89540410 microseconds later than expected'
    silent:
      - 'INFO org.apache.hadoop.util.JvmPauseMonitor: Starting JVM pause monitor'
      - 'the player paused the film'
      - '-tilt #tilt mode exited'
      - '10:00:06 loop: poll interval 100ms'
      - 'WARNING | planner | task 41: no progress for 15 s, last with worker 2'

- signal: gc-pause
  summary: Garbage collection stopped or slowed a process.
  tone: bad
  about: self
  least_ms: 100
  phrases:
    any:
      - 'GC overhead limit exceeded'
      - 'GC overhead'
      - 'long GC pause'
      - 'GC pause of <ms>'
      - 'spent <ms> in GC'
      - 'garbage collection took <ms>'
      - 'GC took <ms>'
      - 'long garbage collection'
      - 'gc pause took'
      - 'gc took too long'
      - 'long gc'
      - 'excessive gc'
      - 'gc thrashing'
    java:
      - 'Full GC'
      - 'Pause Full'
      - 'to-space exhausted'
      - 'concurrent mode failure'
      - 'promotion failed'
    elasticsearch:
      - '[gc][<any>] overhead, spent [<ms>] collecting in the last'
      - '[gc][old][<any>][<any>] duration [<ms>]'
      - '[gc][young][<any>][<any>] duration [<ms>]'
      - 'overhead, spent [<ms>] collecting'
    cassandra:
      - 'G1 Young Generation GC in <ms>'
      - 'G1 Old Generation GC in <ms>'
      - 'ConcurrentMarkSweep GC in <ms>'
      - 'ParNew GC in <ms>'
    node:
      - 'Mark-sweep'
      - 'Mark-Compact'
    hadoop:
      - 'GC pool ''<any>'' had collection(s): count=<n> time=<ms>'
    go:
      - 'gc cpu limiter'
  unless:
    - 'Pause Young'
  cases:
    says:
      - '[2026-11-22T10:00:00,123][WARN ][o.e.m.j.JvmGcMonitorService] [es1] [gc][1234] overhead, spent [10.2s] collecting in the last [10.9s]'
      - 'INFO  [Service Thread] GCInspector.java:284 - G1 Old Generation GC in 12345ms.  G1 Old Gen: 8123456789 -> 7123456789'
    silent:
      - 'gc purge interval set to 30s'
      - 'starting log GC of old segments'

- signal: blocked-by-command
  summary: A single-threaded server is blocked by a long command or script.
  tone: bad
  about: self
  phrases:
    redis:
      - 'Slow script detected'
      - 'Lua slow script detected'
      - 'BUSY {Redis|Valkey} is busy running a script'
  cases:
    says:
      - '# Slow script detected: still in execution after 5018 milliseconds.'
      - 'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.'
    silent:
      - 'BUSYGROUP Consumer Group name already exists'
      - 'running a script of the migration'

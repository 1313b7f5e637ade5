id: connection-exhaustion
title: Connections exhausted
status: stable
severity: high
summary: A server's connection limit, a process's file descriptors, or a client's pool run out, and further clients are refused or time out.
sign: a pool, connection limit or descriptors run out
aliases: [too many connections, too many open files, pool exhausted, connection leak, max clients]
signals:
  - { signal: connections-exhausted, from: any, weight: 3 }
  - { signal: pool-exhausted, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: request-failed, from: client, weight: 1 }
stated:
  - signals: [connections-exhausted, pool-exhausted]
    culprit: writer
    title: <node> ran out of connections
expects:
  - open connections grew to a round-number limit before the first refusal
  - clients that are already connected keep working
  - refusals stop as soon as a client releases its connections
contradicts:
  - the server itself was paused, down or locked when the pool ran out (then the pool is a consequence)
  - connections are refused while the count is far below every limit
causes: [cascading-failure, latency-spike, throughput-collapse, retry-storm, node-crash, crash-loop, network-partition, asymmetric-partition]
confusable:
  - { pattern: cascading-failure, tell: 'If queries were slow first and the pool filled behind them, the slow component is the cause.' }
  - { pattern: process-pause, tell: 'A pool that times out while the server is silent points to the server.' }
  - { pattern: distributed-deadlock, tell: 'If all connections wait for one lock, the lock is the cause.' }
  - { pattern: memory-exhaustion, tell: 'A server that refuses clients for lack of memory reports that; its connection count is below the limit.' }
collect:
  - open connections by client and state, now and over time
  - limits in effect (server, process, pool)
  - which clients opened connections without closing them
  - the sum of all pool sizes of all instances versus the limit of the server
mitigations:
  - find the client with the most connections and restart or throttle it
  - close idle sessions
  - raise the limit only if memory and descriptors allow it
  - put a pooler in front and set pool sizes so that their sum stays below the limit
  - fix the leak (close in every path, leak detection)
advice:
  lasting: find the client with the most connections to <node> (ss -tnp, the server's session list) and restart or throttle it
  over:
    - find which clients held the connections of <node> at <time>, and whether their number is growing again
    - put a pooler in front and set pool sizes so that their sum stays below the limit
    - raise the limit only if memory and descriptors allow it
reasons:
  - signal: threads-exhausted
    title: '<node> could not create more threads'
    advice:
      - compare the thread count of <node> with its limit (ulimit -u, pids.max, TasksMax)
      - find the unbounded pool, or the process that leaks child processes
  - signal: watches-exhausted
    title: '<node> ran out of file watches'
    advice:
      - raise fs.inotify.max_user_watches and max_user_instances on the machine of <node>; the disk is not full, despite the error text
      - find which process holds the watches (/proc/*/fdinfo), and whether their number only grows
  - signal: conntrack-full
    title: "the kernel's connection tracking table on <node> is full"
    advice:
      - 'compare nf_conntrack_count with nf_conntrack_max on <node>: every service there loses packets, and sees timeouts'
      - raise the limit, and find what opens so many short connections (conntrack -L)
  - signal: accept-queue-full
    mostly: true
    title: '<node> accepts connections more slowly than they arrive'
    advice:
      - check whether the process on that port of <node> is stalled or overloaded (ss -ltn shows its queue); it is rarely an attack
      - raise its backlog and net.core.somaxconn, and have clients reconnect with jitter
  - signal: descriptors-exhausted
    title: '<node> ran out of file descriptors'
    advice:
      - compare the open file descriptors of the process on <node> (ls -l /proc/PID/fd) with its limit (/proc/PID/limits)
      - if the count only grows, find the leak (sockets in CLOSE_WAIT, deleted files); otherwise raise the limit (LimitNOFILE, ulimit -n)
  - signal: ports-exhausted
    title: '<node> ran out of local ports'
    advice:
      - count the sockets of <node> by state and destination (ss -tan); many in TIME_WAIT mean a new connection for each call
      - keep connections open and reuse them; widening net.ipv4.ip_local_port_range only buys time
  - signal: pool-exhausted
    mostly: true
    title: 'the connection pool of <node> was exhausted'
    advice:
      - find what holds the pooled connections of <node> (slow queries, open transactions, a code path that never releases one)
      - 'if the pool recovered without a restart, or other pools were exhausted too, a leak is unlikely: check whether its server was responding'
      - enable leak detection, and limit how long a connection may be held
      - enlarge the pool only if the server's limit allows it for all instances together
  - signal: workers-exhausted
    mostly: true
    title: 'all workers of <node> were busy'
    advice:
      - find what the workers of <node> wait for (its slow log, its status page); usually it is a downstream server
      - add workers only if requests became more frequent rather than slower, and memory allows it
  - signal: session-limit-reached
    mostly: true
    title: '<node> reached its limit of channels, subscriptions or requests in flight'
    advice:
      - 'find the client that holds the most at <node>: one that opens them for each request and never closes them reaches any limit'
verify:
  - open connections stay well below the limit at peak load and do not creep up over hours
  - 'higher memory use from raised limits, and callers waiting on smaller pools'
provoke: |
  # PostgreSQL with its default of 100 connections: hold more than that open.
  for i in $(seq 1 120); do psql -h db -c 'select pg_sleep(120)' & done
  psql -h db -c 'select 1'
  # Expected: "sorry, too many clients already", or "remaining connection slots are reserved ..." just
  # below the limit. To list the holders:
  psql -h db -U postgres -c "select usename, application_name, state, count(*) from pg_stat_activity group by 1, 2, 3 order by 4 desc"
  # A pool leak: in a test, take one more connection than the pool size and never return them. File
  # descriptors: run ulimit -n 64 before starting the process, then open 100 sockets to it.
fault:
  inject:
    - action: pause
      what: "the database at a query (target: the database), for longer than a caller waits for a connection"
  scenario: send more requests together than the pool has connections
  assert: every connection is returned, and requests succeed after the pause
metrics: ['open connections versus the limit, by client', 'pool: hikaricp.connections.active, .pending and .timeout (HikariCP)', upstream_cx_overflow (Envoy), open file descriptors versus the limit]
alerts:
  - open connections above 80% of the limit for five minutes. A deployment needs the headroom while old and new instances run side by side.
  - threads wait for a pool connection (pending above zero) for one minute. A pool of the right size has waiters for milliseconds only.
incidents:
  - { title: 'Postgres runs out of slots many times an hour, 55 pools of 25 against 200', url: "https://github.com/ProjectSidewalk/SidewalkWebpage/issues/5238", system: PostgreSQL }
  - { title: 'Active connections climb to the total and waiters pile up', url: "https://github.com/brettwooldridge/HikariCP/issues/1677", system: HikariCP }
  - { title: 'A stream request keeps a database connection open for each client', url: "https://github.com/flynn/flynn/issues/1264", system: Flynn and PostgreSQL }
references:
  - { title: 'What "Connection is not available, request timed out" means', url: "https://github.com/brettwooldridge/HikariCP/issues/859" }
  - { title: 'Metrics of HikariCP', url: "https://docs.datadoghq.com/integrations/hikaricp" }
false_positives:
  - refused connections for a few seconds during a planned switchover
cases:
  fires:
    - symptoms: The connection pool is exhausted; callers wait for a free connection and run into a timeout.
    - logs: |-
        2026-03-01 10:00:00 UTC FATAL:  sorry, too many clients already
        2026-03-01 10:00:01 UTC FATAL:  remaining connection slots are reserved for non-replication superuser connections
  quiet:
    - symptoms: One connection was reset by the peer.
    - symptoms: The queue is empty.
  confusable:
    - symptoms: Queries take ten times longer than usual for some minutes.
      expect: latency-spike

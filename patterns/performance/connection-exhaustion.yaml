id: connection-exhaustion
title: Connections exhausted
status: stable
severity: high
summary: A server's connection limit, a process's file descriptors, or a client's pool run out, and further clients are refused or time out.
aliases: [too many connections, too many open files, pool exhausted, connection leak, max clients]
symptoms:
  - too many clients already
  - remaining connection slots are reserved
  - too many open files
  - timeout waiting for a connection from the pool
  - connection leak
  - reset reason overflow
  - sockets or file handles leak
  - client library fails on too many clients
  - several applications on one database server are refused together
  - accept fails
  - clients are refused since the limit is reached
  - connections stay idle and are never released
  - too many connections
  - pool is exhausted and callers wait
  - no free connection in the pool
  - active connections climb to the maximum
  - sorry, too many clients already
  - connections are leaked and never returned
  - attempt to borrow a connection runs into a timeout
  - ephemeral ports used up
  - max_connections reached
  - number of sockets grows until accept fails
  - each worker opens its own connections and the limit is exceeded
  - connections piling up
  - all connections in use
  - limit of connections reached
  - client opens new connections and never closes them
  - connection count grows until new ones are refused
  - accept failed because of too many files
  - every request opens a connection
  - pool timeout
  - waiting for a free connection
  - new connections are rejected at the limit
  - goroutines or threads pile up waiting for a connection
  - idle connections take all slots
  - proxy opens more backend connections than the database allows
  - sockets in TIME_WAIT or CLOSE_WAIT pile up
  - all worker threads are taken
  - no more sessions allowed
  - new users are turned away as the database has no free connections
  - application waits for a connection from the pool and gives up
  - too many open files, the server does not accept anybody
  - thousands of sockets in CLOSE_WAIT
  - number of handles only goes up until the process ends
  - proxy cannot open new sockets
  - maximum number of clients reached
  - every request opens a connection and never closes it
  - cannot assign requested address when connecting
  - pool exhausted, no connection within thirty seconds
  - login fails with too many sessions
  - after some hours the service refuses connections until it is restarted
  - pending requests overflow, circuit breaker open
  - ulimit for descriptors reached
  - all slots of the server are taken by idle clients
  - broker rejects clients since the limit per address is reached
  - pool timeout while waiting for a free connection
  - service leaks sockets to its upstream
  - ephemeral ports are used up by short connections
  - max_connections reached after adding more pods
  - ERR max number of clients reached
  - out of file descriptors
  - each worker holds ten connections and the server allows a hundred
  - upstream overflow 503
  - connections are not returned to the pool after an error
  - conntrack table is full
accounts:
  - Sorry, too many clients already.
  - After some hours no new connection can be opened and we have to restart the application.
  - Every request waits thirty seconds for a connection from the pool and then fails.
  - The server has run out of file descriptors.
  - Each lambda opens its own connection and the database has only a hundred.
  - Thousands of sockets in TIME_WAIT, and no ports left.
  - We forgot to give the connections back in the error path.
  - Redis says that the max number of clients is reached.
  - The more workers we start, the more of them can't reach the database any more.
  - All the slots are taken by idle sessions.
  - 'accept: too many open files.'
  - The proxy can't open more connections to its backend.
  - Users can't log in at peak time since everything is occupied.
  - Old connections are never closed and their number rises until nothing works.
  - The NAT gateway has no free ports for outgoing traffic.
  - Timeout acquiring a connection; the pool is probably full.
  - 'FATAL: remaining connection slots are reserved for non-replication superuser connections.'
  - 'HikariPool: Connection is not available, request timed out after 30000ms.'
  - Too many open files in the proxy when more than a thousand devices are connected.
  - Each request creates a new client object that's never closed; after a day no further one can be opened.
  - QueuePool limit of size 5 overflow 10 reached.
  - ERR max number of clients reached.
  - 'cannot assign requested address: all the local ports are in use.'
  - 'MySQL: Too many connections, after we had scaled the workers up.'
  - Long transactions hold on to the connections and everyone else waits.
  - MongoDB refuses new connections, there are 20000 of them from one app.
  - Idle connections from dead clients are never cleaned away, so the limit is reached after a week.
  - Every serverless function opens its own, and the database can't take more.
  - Out of sockets. netstat shows thousands in CLOSE_WAIT.
  - The pool is empty since one endpoint takes a connection and forgets to return it.
  - The load balancer has reached its maximum of concurrent connections.
  - Each time I click through the pages of my dashboard some more sessions remain at the database, all doing nothing.
  - Our city data APIs answer with 500 again. Doubling the limit to 200 only moved the day on which it happened.
  - A customer opens a page a few times and closes it, and soon nobody in his company can query the database as its 100 sessions are taken.
  - 'I can''t even get into the production database from the command line: the last slots are kept for the superuser.'
  - In class some students ran scanners against the exercise site. Everyone was locked out until Tomcat was restarted, with hundreds of hung database sessions.
  - For three days in a row the nightly refresh has stopped for two hours, with the database saying that no slots remain; restarting it helps.
  - Since the build of 3 August our staging app holds 57 sessions it never uses, and the other tenants of that database can't get in.
  - People close the browser tab without logging out. By the afternoon the admin tool can't reach any database, it merely spins.
  - With one editor window open I count 120 sessions on the server under my name.
  - The counsellors were thrown out of the youth chat and couldn't log on for a quarter of an hour; the log has 100 MB of "accept EMFILE".
  - At about 420 people online our web chat lets nobody else in, with processor and memory almost unused.
  - The game server dies as soon as the five hundredth player arrives.
  - There are 1500 viewers, yet the process holds 20000 descriptors; they remain when a viewer closes his window. At the limit it drops everybody.
  - A little script on a Raspberry Pi asks some meters every minute. After two days all connects fail at once, and after restarting the script all is well.
  - 'I restart my laptop a few times while the phone app stays on, and the phone app crashes: it opens 256 ports at each attempt to find its peer.'
  - Users log in and out all day, each login starts a little listener. In the evening none can be opened any more.
  - The front end doesn't open any files, and still it fails at looking up the backend's name with "too many open files".
  - Reading features is fine. After about ten edits every further PUT hangs for some minutes.
  - 'With 45 projects scanned, the metrics stop updating at eight each morning: "connection is not available" after thirty seconds. Only a restart of the container helps.'
  - If I put the whole load on at once, all twenty are in use within seconds and nothing moves; with a slow ramp five are enough for the same load.
  - Since we changed the pooling library, a test with twenty users leaves Tomcat unusable even after the test has ended.
  - Calls began to fail at 9:53. The pool statistics say total 16, active 16, idle 0, waiting 57.
  - Now and then our cloud app can't get a client for the database and we have to restart it; some reports hold on to theirs for minutes.
  - A request that needs a second, separate transaction inside the first gets stuck for ever as soon as ten arrive together.
  - Our desktop users on the east coast start at nine, and when those on the west coast come in as well, the program hangs for everybody.
  - 'With 62 computing units started for the workshop, all services lost their database: "sorry, too many clients".'
  - The scan site shows errors whenever it's scaled to its maximum of five copies, and never with two.
  - During updates of the match servers the database turns people away at 200 and we had to give it more room.
  - His pods wouldn't start because the court database took nobody in. Raising the maximum to 3000 hadn't helped, something doesn't hang up.
  - During a routine rollout of our website, the single sign-on of completely different apps went down; they live on the same database server.
  - I can't go beyond five copies of the API server, the sixth fails in its first step with "slots are reserved".
  - The ticket system goes up and down all day with a message on reserved slots, though we're a team of six.
  - My home cloud locks itself out every few days because it opens more sessions than its database permits.
  - Eleven pods of the automation server work together; with the twelfth all of them crash.
  - A page that opens a thousand sockets in a loop is enough to make our server answer with "internal server error" to all.
  - My load script gets to client number 1020 or so, then each attempt fails with an unclear error.
  - At 309 simultaneous function calls the cache begins to answer that it has reached its number of clients, though its own graphs look calm.
  - Just three developers use the test endpoint, and the free cache with its thirty places is already occupied.
  - Each call of our game manager makes a new queue object, and in the end the queue server lets nobody in.
  - Works on my machine; on the small hosting plan the three queues of my app need more places at the key store than it has.
signals:
  - { signal: connections-exhausted, from: any, weight: 3 }
  - { signal: pool-exhausted, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: request-failed, from: client, weight: 1 }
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
findings:
  no-connections:
    score:
      base: 0.66
      repeats: 0.15
      sustained: 0.06
      severalObservers: 0.05
      errorLevel: 0.05
      infoOnly: -0.1
      duringMaintenance: -0.05
      exited: 0.25
    title:
      - <node> ran out of connections
      - a server that <observers> calls ran out of connections
    summary:
      - <lines>.
      - <!node?>The error comes from a server that the log does not name.
    advice:
      lasting: <!node?>find out which server <observers> calls, and add that server's log
      over: <!node?>find out which server <observers> calls, and add that server's log
  pool-empty:
    score:
      base: 0.45
      repeats: 0.28
      sustained: 0.08
      severalObservers: 0.03
      errorLevel: 0.07
      infoOnly: -0.3
      duringMaintenance: -0.15
      serverUnreachable: -0.45
    title: <node> ran out of connections
    summary:
      - <lines>.
    against:
      serverUnreachable: connections to the server failed at the same time, which also exhausts a pool
  upstream:
    score: { base: 0.25, typical: 0.2, named: 0.14, rare: -0.15, keptLogging: 0.05 }
    title: <reporter> has no connections left for <upstream>
    summary:
      - <during>, <count> of <among> requests from <reporter> to <upstream> hit the limit on connections or pending requests.
      - The other backends showed no such problem (<healthy>).
      - Another backend answered <retried> of these requests.
  growing-handles:
    score: { base: 0.5 }
    title: <node> reports a growing number of open connections or files
    summary:
      - <during>, "<field>" in the log of <node> rose from <from> to <to>.
      - No log shows more load than before, so they may be leaking.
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

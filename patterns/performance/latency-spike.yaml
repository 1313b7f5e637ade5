id: latency-spike
title: Latency spike
status: stable
severity: medium
role: symptom
summary: Requests or operations take many times longer than usual for a while.
aliases: [slow requests, high latency, tail latency, slowness]
symptoms:
  - requests suddenly slow
  - p99 latency went up
  - operations take too long
  - queries slow for some seconds
  - a call exceeded its deadline by far
  - application slow at moments
  - writes take seconds in a burst
  - requests slow around a background job
  - tail latency high at regular times
  - requests take much longer than usual
  - response time rises sharply
  - queries take seconds instead of milliseconds
  - sporadic slow requests
  - deadline exceeded
  - high latency for some minutes
  - writers wait for a long time
  - operations take seconds
  - timeouts under load
  - slow responses at certain times
  - everything becomes slow
  - calls are delayed by seconds
  - client waits minutes for an answer
  - slow queries
  - calls take far longer than configured
  - operation hangs for seconds and then succeeds
  - sudden rise of response times
  - commands are slow while a snapshot runs
  - requests time out now and then
  - write latency is high
  - reads get slow when a node is down
  - slow start of requests after idle time
  - timeouts occur at peak hours
  - service answers slowly
  - API calls take tens of seconds
  - long tail of slow requests
  - slow queries after a node left
  - everything works but suddenly takes ten times as long
  - requests that need 20 ms take five seconds for a minute or so
  - page is slow every full hour
  - now and then a query hangs for seconds
  - response times went up after the change
  - the 99th percentile jumps while the average is fine
  - simple statement is slow on some days
  - operations wait for seconds without load on the machines
  - cheap page times out in bursts
  - API calls are slow since yesterday
  - requests took too long to execute
  - client sees timeouts for short periods
  - commits take seconds at peak time
  - calls to one service are slow, the others are normal
  - sporadic slow responses
  - p99 goes from 10 ms to 3 s for some minutes
  - intermittent slow queries
  - slow for a moment after each deployment
  - apply request took too long
  - slow heartbeat took seconds
  - requests through the new proxy take ten seconds
  - deadline exceeded on calls that are normally fast
  - compactions cause pauses of seconds for clients
  - a trivial select takes seconds now and then
  - read loop processing time warning
accounts:
  - Normally an answer takes 20 ms, since noon it's two seconds.
  - Every few minutes some requests are very slow, then it's fine again.
  - The site feels sluggish in the afternoon.
  - Queries that were fast yesterday need half a minute today.
  - The 99th percentile jumped after the deploy.
  - p50 is fine, the slowest one percent takes ages.
  - Each call takes a bit longer since we moved to the new region.
  - Compaction runs and all reads become slow for that time.
  - The first request after a quiet period takes ten seconds.
  - The page loads slowly for some people.
  - An added hop to another service made every click slower.
  - The API needs longer and longer to answer under normal traffic.
  - Response times go up once an hour, exactly when the backup begins.
  - Search is slow when the cache is cold.
  - Users complain that it's slow, nothing fails.
  - The commit takes 400 ms instead of 5.
  - After the upgrade p99 went from 30 ms to 900 ms.
  - Once in a while a simple GET needs five seconds, no errors.
  - Search takes much longer when a merge is running.
  - Requests are slow for the first minutes after each deploy.
  - Since the service calls two others one after another, each page takes twice as long.
  - Queries take 10 times as long on the new cluster.
  - Users report that the site is slow between 9 and 10.
  - The mean is good, but every hundredth call takes more than a second.
  - Writing a key normally takes 2 ms; every few minutes it takes 500.
  - Reads get slow when there are many tombstones.
  - The planner chose a bad index and the query takes minutes now.
  - Round trips to the other region make the checkout slow.
  - A noisy neighbour on the host makes our response times jump.
  - The API answers, only it takes for ever since yesterday.
  - Opening a conversation takes longer and longer because the whole history is loaded.
  - For some minutes everything takes much longer.
  - It works, but it's slow today.
  - Now and then a click needs ten seconds.
  - The answers come late, without errors.
  - It has been noticeably slower since the weekend.
  - The slowest requests got much slower, the rest didn't change.
  - At a thousand messages a second nearly all are answered at once, and one in ten thousand takes ages, regularly.
  - A few times an hour our game server is sluggish for some moments; players notice, the error counter doesn't.
  - Asking for one product usually takes 20 ms, and now and then 600. In the traces the time goes into converting the currency.
  - Shortly after starting, an avatar is delivered in 31 ms on average; some hours later it's 689.
  - All my monitors show odd peaks at almost exactly 2520 ms, at different times, though the sites feel fine.
  - The user guide takes 350 ms, except for every fifth minute, when it takes 1250.
  - Creating a log session is mostly quick, but I've seen customers wait 25 seconds for it.
  - The same upload through the same gateway is sometimes five times slower than an hour before, which ruins our performance goals.
  - If I press "log visit" on a cache's page I look at an empty window for half a minute. Every other page is there instantly.
  - The search engine's console says that downloading a page from my shop takes three times as long since the last module update.
  - Sometimes my little website makes me wait five to ten seconds before anything is visible, on a server that has nothing else to do.
  - I click on "About" and for several seconds I can't tell whether the click did anything; colleagues in another office don't see it.
  - After clicking on a link the browser says "waiting" for twenty or thirty seconds, then the entire page appears at once.
  - The wiki stays blank for about a minute, and with several tabs open it's worse.
  - Right after signing up, the tab spins for more than ten seconds. I can't make it happen on purpose.
  - I cloned our video site to a newer server; the old one needs two seconds for the front page, the copy eight.
  - Opening my repository's report means waiting between 8 and 15 seconds every time.
  - The first couple of pages after a restart are painfully slow, later ones are okay.
  - When the app store hasn't been used for a while, the list of programs takes ten seconds to come.
  - A new user's very first click needs up to seven seconds, which makes a bad impression.
  - The first visit in the morning is so slow that I thought the service was down again. It did come up in the end.
  - Reads normally take 5 ms in the worst case; as long as the nightly backup runs it's 12, and writes are four times slower.
  - I started a manual clean-up of the storage on the test cluster, and simple selects went up to ten seconds.
  - The benchmark is fine for twenty minutes, then reads become many times slower at the moment when the engine begins to merge its files.
  - Exactly one minute after the start there's a peak in the duration of reads, then it's smooth again. Three nightly runs show it, my laptop doesn't.
  - Taking a snapshot makes our reads jump, the more data the worse, and faster drives make no difference.
  - Housekeeping takes six seconds on my idle cluster; now and then some statements in it drag on for minutes.
  - After the rollout of the sidecars the slowest five percent of our web shop's requests take seconds instead of milliseconds.
  - On the old platform a request took 10 to 20 ms. We moved to the new one and the same code needs up to 80.
  - 'I call the same page again and again: 0.04 seconds, 10.05, 10.07, 0.04. It''s just the virtual machine, the pod always answers quickly.'
  - Going through the API proxy costs 12 ms more for each call than asking my service directly. Is that normal?
  - Through the node port the bookshop answers in a few ms, through the gateway it needs more than two seconds.
  - A few arbitrary calls of our front end stay pending for exactly 20 seconds and then succeed. It began when the gateway was put in between.
  - Asking the partner's server from inside the cluster takes 20 ms, from a machine outside just 5.
  - The same select takes three times as long on the cluster that was merely flushed after loading as on the one that was tidied up.
  - After we had put the proxy in front, calls to the old services began to take about a second longer each, though these hadn't been touched.
signals:
  - { signal: slow-operation, from: any, weight: 3 }
  - { signal: worker-held, from: any, weight: 3 }
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: heartbeat-late, from: any, weight: 1 }
  - { signal: lock-wait, from: any, weight: 1 }
expects:
  - reported durations are several times the usual for the same operation
  - throughput is steady or drops slightly
  - one component's self time grew, and its callers' latency grew by the same amount
contradicts:
  - requests fail at once instead of being slow
  - only clients in one place are slow while servers report their usual durations
causes: [connection-exhaustion, cascading-failure, retry-storm, throughput-collapse, consensus-timeout, message-delay]
confusable:
  - { pattern: slow-disk, tell: 'If sync durations rise first, the disk is the cause.' }
  - { pattern: process-pause, tell: 'If one process is silent during the spike, it was paused.' }
  - { pattern: throughput-collapse, tell: 'If far fewer requests are completed, throughput has collapsed.' }
  - { pattern: hot-spot, tell: 'If only requests for some keys or one shard are slow, it is a hot spot.' }
  - { pattern: connection-exhaustion, tell: 'If the time is spent waiting for a connection, the pool is the cause.' }
collect:
  - durations by operation and component over time
  - traces of slow requests with their critical path
  - pauses, disk, locks and load of the slowest component
mitigations:
  - investigate the component whose self time grew (traces) and fix the cause
  - shed load or move traffic away from it
  - shorten timeouts where callers pile up
advice:
  lasting: find where <node> spends its time (traces, self time, locks, CPU) and fix that
  over:
    - find what else happened on <node> at <time> (a job, a lock, a release, its CPU and disk)
    - shorten timeouts where callers piled up
reasons:
  - signal: lock-wait
    title: '<title>'
    advice:
      - "find the session that holds the lock at <node> (pg_blocking_pids, the server's list of locks): an open or prepared transaction, or a migration blocked by one"
      - limit how long a transaction may stay open and how long a statement waits for a lock
findings:
  slow:
    score:
      base: 0.03
      slowdown: 0.27
      timeouts: 0.18
      slowOperations: 0.25
      heldWorkers: 0.35
      callersWait: 0.07
      sustained: 0.14
      onlyProxy: -0.25
      keptLogging: 0.13
      stopped: -0.15
      unreachable: -0.15
    title:
      - <node> became slow under <load> times the normal load
      - <slowdown?><node> became slow, along with <affected>
      - <slowdown?><node> became slow
      - <heldWorkers?>requests tie up the workers of <node> for too long
      - <slowOperations?>operations on <node> were slow
      - <waiting?><node> responds too slowly
      - requests from <node> time out
    summary:
      - <during>, durations in the log of <node> rose from a typical <usualMs:duration> to <slowMs:duration>.
      - '<!slowdown?><lines>.'
      - <slowdown?><waiting> logged <timeoutCount:count:timeout> waiting for it.
      - '<!waiting?>Its callers were affected too (<callers>).'
      - On <routeOn>, <route> was affected most; <otherRoutes:count:other route was:other routes were> served normally.
      - <several?>Several instances were affected alike, which points to something they share.
      - '<!slowdown?><!slowOperations?><timeouts?>A paused or partitioned server looks the same to its callers.'
    advice:
      lasting:
        - find why the load rose to <load> times normal at <time> (users, a batch job, a crawler, retries); shed it or add instances
        - <heldWorkers?>find what requests on <node> wait for (slow log, a worker's stack, database locks); more workers or a longer timeout will not fix it
        - <several?>find what <node> all wait for from <time> on (a database, a cache, another service), and add its log
    against:
      onlyProxy: <node> only waits for its backends
      stopped: <node> logged nothing for most of that time
      unreachable: connections from or to <node> also failed
      no-keptLogging: no log shows that <node> kept working
      no-slowdown: no logged duration rose
  upstream:
    score: { base: 0.22, typical: 0.2, named: 0.12, rare: -0.15, keptLogging: 0.03 }
    title:
      - <slow?><upstream> became slow
      - requests from <reporter> to <upstream> time out
    summary:
      - <slow?><during>, <count> of <among> requests from <reporter> to <upstream> took about <tookMs:duration>.
      - <slow?>They normally take <usualMs:duration>.
      - <timeout?><during>, <count> of <among> requests from <reporter> to <upstream> timed out. A paused or partitioned server looks the same.
      - On <routeOn>, <route> was affected most; <otherRoutes:count:other route was:other routes were> served normally.
      - The other backends showed no such problem (<healthy>).
      - Another backend answered <retried> of these requests.
      - '<!named?>The access log does not name the upstream; check the error log.'
  route:
    score: { base: 0.5 }
    title:
      - <slow?><route> became slow on <reporter>
      - <route> times out on <reporter>
    summary:
      - <slow?><during>, <count> of <among> requests for <route> took about <tookMs:duration>.
      - <slow?>They normally take <usualMs:duration>.
      - <timeout?><during>, <count> of <among> requests for <route> timed out.
      - <otherRoutes:count:other route was:other routes were> served normally.
    advice:
      lasting: find what only <route> depends on (a query, a call, a flag), and what changed there at <time>
      over: find what only <route> depends on (a query, a call, a flag), and what changed there at <time>
  blocked-by-lock:
    score: { base: 0.45, repeats: 0.1, sustained: 0.08, severalObservers: 0, errorLevel: 0.02, infoOnly: 0, duringMaintenance: -0.3 }
    title:
      - work on <node> was blocked by locks
      - work on <observers> was blocked by locks
    summary:
      - <lines>.
      - The longest reported wait is <longest:duration>.
verify:
  - the slow operation is back at its usual percentiles under the same load, at the component and at the edge
  - 'more errors and retries, if timeouts were shortened'
provoke: |
  # Delay every packet of one server by 200 ms (50 ms jitter) while a load test runs.
  tc qdisc add dev eth0 root netem delay 200ms 50ms
  sleep 60
  tc qdisc del dev eth0 root
  # Expected: p99 of the callers rises at once, p50 of calls that make several round trips rises by a
  # multiple of the delay, the request rate of clients that wait for responses falls, errors appear only
  # where a timeout is below the new duration. In traces the server's self time is unchanged.
metrics: ['latency percentiles (p50, p99) per operation and component', in-flight requests, 'queue time and service time, separately', 'saturation of CPU, disk and pools', 'etcd: etcd_disk_wal_fsync_duration_seconds and etcd_network_peer_round_trip_time_seconds']
alerts:
  - p99 of an operation is above three times its value in the same hour of last week for five minutes. This baseline accounts for daily cycles.
  - p99 is above half of the callers' timeout. Beyond that, latency turns into errors and retries.
incidents:
  - { title: 'Latency spikes of one to two seconds on one member while a large range is read', url: "https://github.com/etcd-io/etcd/issues/11884", system: etcd }
  - { title: 'Entries take hundreds of milliseconds to apply behind large range queries', url: "https://github.com/kubernetes/kubernetes/issues/34709", system: Kubernetes and etcd }
references:
  - { title: 'Log lines of slow requests with their trace', url: "https://github.com/etcd-io/etcd/issues/12094" }
false_positives:
  - the first requests after a start, before caches and connections are warm
  - long polls and streams whose duration is intended
cases:
  fires:
    - symptoms: For some minutes requests were suddenly slow; p99 latency went from 20 ms to 4 s.
    - logs: |-
        10:00:00 WARN apply request took too long (1.9s) to execute
        10:00:02 WARN slow query: 4210 ms
  quiet:
    - symptoms: The node was removed from the cluster.
    - symptoms: A vote was cast twice.
  confusable:
    - symptoms: 'Processing has nearly stopped: the queue grows and no job is completed.'
      expect: throughput-collapse

id: cascading-failure
title: Cascading failure
status: stable
severity: critical
summary: One component fails or slows down, its callers time out or run out of threads or connections, and the failure spreads up to the edge.
aliases: [cascade, domino failure, knock-on failure, dependency failure]
symptoms:
  - services fail one after the other
  - 503 everywhere after the database became slow
  - upstream answered 503, which was answered 503 by its own upstream
  - outage spreads from one dependency to the front end
  - all replicas overloaded after one died
  - all instances stop together when a shared dependency changes
  - health checks fail everywhere because of one bad node
  - controllers lose leases when the store is slow and everything restarts
  - load moves to the survivors and they fail too
  - worker threads all wait for one slow backend
  - one failed component takes the others down
  - a single slow service blocks all callers
  - failure of one node overloads the rest and they fail one after another
  - the loss of one database server blocks a service that depends on it
  - callers run out of threads because a dependency hangs
  - restarts of many processes overload the backend
  - the remaining nodes cannot carry the load of the failed one
  - healthy endpoints are taken out of service all at once
  - one overloaded node takes the cluster down
  - all services fail because one of them is down
  - whole platform is down after one component failed
  - recovery traffic overloads the surviving nodes
  - cache failure overloads the database
  - failure spreads through the cluster
  - crashes spread from node to node
  - one bad request crashes one server after the other
  - the load of a dead node kills its neighbours
  - database outage brings down the application
  - slow backend exhausts the threads of the gateway
  - health checks fail under load and remove more and more servers
  - one tenant takes the whole cluster down
  - failover triggers an overload of the new primary
  - recovery of one shard overloads the others
  - a small outage grows into a large one
  - single point of failure stops all services
  - rebalancing after a failure overloads the rest
  - all replicas crash on the same record
  - loss of one node floods the master with work
  - one stalled shard stalls the whole cluster
  - failure of one node makes the entire cluster unusable
  - no healthy upstream
  - one slow service and then the whole shop was down
  - when the cache fails the database is overrun and dies as well
  - the death of one server pulls the others down
  - since the login service is slow no other service answers
  - a single broken node makes the complete cluster unresponsive
  - threads of the frontend are all waiting for one backend
  - first one instance fell over, its load killed the next
  - everything that depends on the registry stopped
  - all tasks are cancelled when the coordinator loses its connection
  - failure of an unimportant component takes down the product
  - all pods were evicted after the control plane had a hiccup
  - brokers shut themselves down when the coordination service was away
  - an overloaded dependency makes all callers time out
  - fallback path is expensive and collapses too
  - outage spread from one region to all
  - restart of one component triggers restarts everywhere
  - connection pools of all services fill up since one does not answer
  - failure of the primary region overloads the second
  - when the metadata service stopped all brokers followed
  - health checks fail everywhere because they include the broken dependency
  - the retry load of one team takes down the shared database
  - the message broker was full and all producers hung
  - a node died, its shards moved, and the next node died under the load
  - readiness of all pods depends on a single peer
  - one noisy tenant and everybody is offline
  - api server overload makes the controllers restart, which makes it worse
  - an unreachable host freezes the whole cluster for a while
accounts:
  - First the cache broke down, then the database under all the requests, and in the end the web shop.
  - One slow service at the back fills the threads of everything in front of it.
  - When one server drops out its share goes to the others, and they fall over too, one after another.
  - A single failed disk led to the whole site being offline an hour later.
  - Authentication had a hiccup and within five minutes nothing in the company worked.
  - The recovery traffic after the loss of one node killed two more.
  - A small library service has no timeout, so when it hangs, all callers hang, and theirs.
  - The first agent produced nonsense and each later one built on it until the entire run was useless.
  - Restarting a broker moved its partitions to the neighbours, which ran out of memory in their turn.
  - Health checks failed under load, so healthy machines were taken away, and the rest got even more load.
  - The outage of one zone took down the other zones.
  - An exception in one plugin stops the process that hosts all others.
  - Name service was slow, and then one by one logins, payments and the monitoring itself went away.
  - After the config service went away every other component crashed as well.
  - One Cassandra node went down, its hints filled the disks of its neighbours, and they went down too.
  - The payment provider became slow, our web servers had all their threads waiting for it, and so even the start page was dead.
  - A DNS problem in one zone ended with the whole platform offline.
  - The log server's disk was full, then all applications which log to it blocked.
  - Failing over sent twice the load to the second region, which collapsed.
  - The first exception closes the shared channel and then all other consumers on it stop as well.
  - One tenant's query killed a node; it was retried on the next node, and so on through the cluster.
  - A config change broke the service registry and within minutes no service could find another.
  - The circuit breaker is missing, hence one dead dependency hangs everything upstream.
  - One agent failed, the ones that waited for its output failed, and then the whole pipeline.
  - After losing a broker the other brokers have to take its partitions and run out of heap one after another.
  - A flood of errors filled the logging queue, memory went up, and the entire node was killed with all its services.
  - Redis was restarted and after that API, workers and website fell over in that order.
  - One failed and took all the others with it.
  - It began with a small thing and ended with everything being down.
  - When the first one was gone the next ones had too much to do and fell as well.
  - Our Cassandra cluster crashed, then every service that writes into the queue in front of it got stuck, and half an hour later the product itself was gone.
  - The cache hosts were unreachable after the power failure, so none of the application processes could boot, and the site was down for two hours.
  - The server for our A/B tests had a hiccup and it brought down the entire shop, though it only counts clicks.
  - One cache machine went away during yesterday's network trouble, and the website stopped answering anything at all.
  - I stopped the instance that feeds the map. I had expected an empty map, but the complete portal is dead.
  - We installed a guard against password guessing. When its store is off no customer can open a page.
  - The session store doesn't answer, so the home page takes a minute and after that nobody can log in.
  - The cache sat at a hundred percent CPU. Six seconds later our API failed its health check and was taken out, with the site behind it.
  - Somebody switched off the cache box and since then even our static front page gives an error.
  - One of the three hosts had a fault this morning. Within minutes all apps on the two others reported "service unavailable" too.
  - 'The parliament''s API was slow this week and took our site with it: all our web workers were waiting for it.'
  - One provider behind us needs ten seconds instead of one, and forms that have nothing to do with it time out for every user.
  - While GitHub had problems our own web server stopped serving pages, even those which need nothing from GitHub.
  - The database was under maintenance, and because of that our registry, which was healthy itself, got killed as well after a few failed checks.
  - The database was slow for a moment. All API pods got restarted for that, reconnected together, and then the database was really in trouble.
  - The network storage stalled for half a minute; the database and its replica were both killed for not answering, and the whole course platform was offline twice.
  - A scraper made MySQL slow, the pods then failed their checks, were taken out one by one, and the documentation site was gone.
  - A blip of Postgres makes all our assistants restart in circles, though a restart does nothing for the database.
  - The first machine was shut down for the weekend. The third ran out of memory on Monday under the extra work, and seventeen minutes later the second stopped.
  - I added a small host with one gigabyte. It fell over first, and since then the four big ones die of memory in turn.
  - The first analysis step isn't installed on that machine. It fails, and then each step after it fails, for every Portuguese text.
  - The build broke at nine. Nevertheless the test step took the empty folder, the report step took its result, and all of it is red now.
  - Payment hangs for three seconds, the order service gives up on it, and the customer sees a failed checkout, while the payment database is idle.
  - Ten backends ran hot. One got marked as unavailable, the nine others took its share, and then the second and the third dropped out.
  - The archive bucket was unavailable, and because of that no logs reach the search and the alerting either, though those two are fine.
  - Splunk was slow. Our forwarder stopped reading, the router behind it disconnected it, and now logs of unrelated apps are missing as well.
  - Another team entered a wrong address for its log target, and since then our logs aren't collected any more either.
  - Deleting one customer's account kept the database busy; more and more calls waited behind it, and half an hour later no job at all was being scheduled.
  - One table service in one region couldn't be found this morning, and by noon my doorbell, two games and my bank's app were out.
  - A mistake on the backbone took the pages offline, then the login for other sites, then the tools with which it should have been repaired.
  - It started with the service registry being slow, then its clients were, and in the end fifty million players couldn't get in for three days.
  - A few web containers with far too little memory kept dying, the host under them gave up, they were moved, and that's how I lost host after host.
  - 'One wrong number in a chart: the pods were killed so fast that their host broke, and a few minutes later all workers had.'
  - The main service was killed and came up again, started all pipelines at once, and with that it took the storage and itself down.
  - One calculation gets too big for its worker, and a few minutes later the whole installation is gone.
  - One customer's site has a fault and breaks while starting, and the sites of all the other customers on that installation are gone with it.
signals:
  - { signal: upstream-failed, from: any, weight: 3 }
  - { signal: request-timeout, from: any, weight: 2 }
  - { signal: pool-exhausted, from: any, weight: 2 }
  - { signal: request-failed, from: any, weight: 1 }
  - { signal: circuit-open, from: any, weight: 1 }
  - { signal: overload, from: any, weight: 1 }
expects:
  - errors appear first at the most downstream component and move toward the edge
  - callers log the nested error of the component they call
  - the callers recover in reverse order once the most downstream component does
contradicts:
  - only one service has errors
  - all services began to fail at the same moment with unrelated errors
  - the most downstream component is healthy and idle while its callers fail
causes: [latency-spike, throughput-collapse, connection-exhaustion, retry-storm, message-loss, message-delay]
confusable:
  - { pattern: retry-storm, tell: 'In a retry storm the retries themselves cause the overload, and it continues after the original fault is over.' }
  - { pattern: connection-exhaustion, tell: 'If the limit is on the server and nothing downstream is slow, the connections are the cause and not a consequence.' }
  - { pattern: network-partition, tell: 'In a partition the components on each side still reach each other.' }
  - { pattern: metastable-failure, tell: 'If the downstream component has recovered, the load is normal and errors continue, the failure is metastable.' }
  - { pattern: crash-loop, tell: 'If one component restarts and none of its callers fail, it is not a cascade.' }
collect:
  - the first error of each service, ordered by time
  - the call graph, or traces of failed requests
  - state of the most downstream component just before the first error (pauses, locks, disk, restarts)
mitigations:
  - 'fix the most downstream component first: the one whose errors name no other'
  - shed load at the edge and open circuit breakers to the failing component
  - cap retries and shorten timeouts so that callers release threads and connections
  - bring services back from the bottom up, with limited traffic
advice:
  lasting: "fix <node> first: the other services' errors trace back to it"
  over:
    - "find what happened to <node> at <time> (its log, locks, load, a change): the other services' errors trace back to it"
    - cap retries and shorten timeouts so that callers release threads and connections
    - put circuit breakers in front of it, so that its callers stay up without it
findings:
  errors:
    score: { base: 0.25, errors: 0.12, sustained: 0.14, propagates: 0.08, timeouts: -0.2, stopped: -0.2 }
    title:
      - <unknownCallee?>calls from <node> to another service fail
      - failures cascade from <node> to <affected>
      - requests to <node> fail with server errors
    summary:
      - '<!unknownCallee?><during>, <count:count:request> to <node> failed with server errors.'
      - <unknownCallee?><during>, <node> logged <count:count:failed call> without naming the service that was called.
      - Requests on <affected> failed at the same time, and the errors appear to begin at <node>.
      - On <routeOn>, <route> was affected most; <otherRoutes:count:other route was:other routes were> served normally.
      - <healthy> showed no such errors.
      - <isProxy?>A proxy logs the errors of its upstream servers as its own.
      - <noLog?>No log of <node> was provided.
    advice:
      lasting:
        - <unknownCallee?>find which service the failing calls of <node> go to, and add its log
        - compare <node> with <healthy> (release, configuration, network), and find the errors behind these responses
    against:
      stopped: <node> logged nothing for most of that time
      timeouts: most of the errors are timeouts
  upstream:
    score: { base: 0.14, typical: 0.24, named: 0.14, rare: -0.15, keptLogging: 0.1 }
    title: <reporter> gets server errors from <upstream>
    summary:
      - <during>, <count> of <among> requests from <reporter> to <upstream> failed.
      - On <routeOn>, <route> was affected most; <otherRoutes:count:other route was:other routes were> served normally.
      - The other backends showed no such problem (<healthy>).
      - Another backend answered <retried> of these requests.
      - '<!named?>The access log does not name the upstream; check the error log.'
    against:
      no-typical: the requests got no response, not an error response
  route:
    score: { base: 0.5 }
    title: <route> fails on <reporter>
    summary:
      - <during>, <count> of <among> requests for <route> got a server error.
      - <otherRoutes:count:other route was:other routes were> served normally.
    advice:
      lasting: find what only <route> depends on (a query, a call, a flag), and what changed there at <time>
      over: find what only <route> depends on (a query, a call, a flag), and what changed there at <time>
verify:
  - the most downstream component is back at its normal latency, and then each caller recovers on its own
  - 'renewed overload if all traffic returns at once; ramp it up in steps and monitor queues'
provoke: |
  # Slow the most downstream component (the database host) while a load test runs at the edge.
  tc qdisc add dev eth0 root netem delay 5s
  sleep 120
  tc qdisc del dev eth0 root
  # Expected, in this order: slow calls in the service next to the database, waiters in its connection
  # pool, timeouts in the caller above it, 503 at the edge. After the delay is gone the errors must end
  # within one client timeout; if they do not, look for retries that keep the load up.
metrics: [error rate per service and dependency, in-flight requests, pool waiters, queue depth, latency of each dependency, 'requests rejected by circuit breakers (Envoy: upstream_cx_overflow, upstream_rq_pending_overflow)']
alerts:
  - two services that call each other are above 5% errors in the same five minutes. Errors in one service are a local fault; errors in both caller and callee are a cascade.
  - requests waiting for an upstream connection (upstream_rq_pending_active in Envoy) grow for two minutes. They grow before the first request is rejected.
incidents:
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd and PostgreSQL }
  - { title: 'Health checks that ask the database take all pods out of service', url: "https://github.com/rubygems/rubygems.org/pull/1898", system: RubyGems.org on Kubernetes }
  - { title: 'Loss of one node with very many shards brings down the coordinating nodes', url: "https://github.com/elastic/elasticsearch/issues/103708", system: Elasticsearch }
references:
  - { title: 'Statistics of an Envoy cluster', url: "https://www.envoyproxy.io/docs/envoy/latest/_sources/configuration/upstream/cluster_manager/cluster_stats.rst.txt" }
false_positives:
  - brief caller errors while one instance is replaced in a rolling restart
cases:
  fires:
    - symptoms: One slow dependency made its callers run out of threads, and in the end the whole platform was down.
    - symptoms: One node failed, its load moved to the next, which was overloaded and failed too, one after another.
  quiet:
    - symptoms: One node was restarted and its peers did not notice.
    - symptoms: A message was lost.
  confusable:
    - symptoms: All clients retry at the same moment without backoff and keep the server overloaded.
      expect: retry-storm

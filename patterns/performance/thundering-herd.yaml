id: thundering-herd
title: Thundering herd
status: stable
severity: high
summary: Many clients act at the same time (reconnect, relist, fetch an expired cache entry, wake up for one lock), and the spike overloads the server.
aliases: [stampede, cache stampede, dogpile, reconnect stampede]
symptoms:
  - thundering herd after a restart
  - herd of reconnecting clients
  - cache entry expires and every client asks the database for it
  - all watchers list everything again at once
  - all jobs start at the full minute
  - every waiter wakes up although only one can get the lock
  - everyone waits equally long and comes back in the same instant
  - reconnecting clients load everything again
  - cache stampede
  - cache entry ran out and all requests computed it at the same time
  - fifty requests at once hit an empty cache and the database gives up
  - all cron jobs start at midnight and the server collapses
  - every client loads everything again after the update
  - the expensive query runs many times in parallel when the cache expires
  - everybody wakes up for one free slot
accounts:
  - The cached entry ran out and all the clients asked the database for it at the same moment.
  - After the server was back, everybody reconnected in the same second and it went down again.
  - All cron jobs begin at midnight sharp.
  - A thousand devices call home at once when the power returns.
  - All the instances refresh their token in the same minute.
  - One event wakes up all the waiting processes though only one can take it.
  - As soon as registration opened everyone clicked and the site was dead.
  - The whole fleet restarted and loaded the same configuration in one go.
  - The rate limit is reset on the full hour and at that second everyone comes.
  - Deploying clears the cache, and the next seconds are terrible.
  - Thousands of pods pull the same image simultaneously.
  - Each expiry of the key leads to a short peak of identical queries.
  - The agents were all started by one signal and all read the same repository at once.
  - When the server is restarted, all 5000 devices connect in the same second and it can't cope.
  - The cache key expires and hundreds of requests recompute the same thing.
  - Every node runs its cron job at 00:00, and the API gets nothing but timeouts then.
  - A single notification wakes all the consumers and they all ask for the one new job.
  - Tokens of all clients end at the same time, so once an hour the login server is flooded.
  - All pods start together and read the whole configuration from the same place.
  - Ticket sales open at ten, the site falls over at ten.
  - 'We need some jitter: all the timers fire in the same moment.'
  - Watchers are all told of one change and all of them reload the full list.
  - Cache stampede on the front page.
  - A flash crowd after the TV report.
  - After the deploy nobody has anything cached, and everybody asks the origin.
  - Reconnecting clients all come in at once, most are refused, and then they come again together.
  - Fifty subagents start at the same time and all of them hit the same API.
  - They all come at the same instant.
  - When the service returned, everybody who had been waiting ran in together.
  - Each full hour there's a peak that lasts for seconds.
  - Everyone's copy expires at the same time and everyone fetches a new one.
  - A thousand clients start in the same second since they were switched on together.
  - One signal, and all are awake.
  - 'The first minute after the restart is deadly: all the clients log in.'
  - They all do it at midnight.
  - The first restart under load always bogs down, nobody's page fills with data. A second restart some minutes later works, presumably since by then the browsers come back a few at a time.
  - When a burst of calls arrives for one account, every call process misses the account document and goes to the database for it, and some crash with timeouts while storing it.
  - With more than 2000 experiment clients we get TCP failures at launch, as they're all spawned and connect to the experiment server in one go.
  - The remote resource takes ten seconds to build. Once our stored copy has run out I see hundreds of calls for it in that window instead of one.
  - Five browser tabs ask for the same greeting right after the TTL is over, and the slow action is executed five times rather than once.
  - Every few seconds the log shows a row of misses for the bus locations within the same second, and each of them goes off to query the database.
  - 'After rolling out a policy to 80k endpoints, load on the fleet server looks like a comb: quiet, then all of them check in together, then quiet again.'
  - All certificates were issued at once when the cluster came up, so now every half hour the server has to sign a hundred thousand of them within seconds.
  - I press deploy for the new snapshot, all devices are told at once, and each of them fetches it over HTTP that very second; the platform stops answering.
  - On a Raspberry Pi the CPU jumps to 100% every thirty seconds because all the configured monitors take their sample in the same instant.
  - Our containers all run something in the first minute of each hour and the machine's load shoots up then; is there a way to spread them?
  - The provider asked us to stop hitting their graphs exactly at :00, :15, :30 and :45, since every installation of our tool does it at these times.
  - Each new request wakes all sixteen worker processes. One gets the connection, fifteen get EAGAIN, and the context switches eat the CPU.
  - When the controller manager fails over, the link to etcd is saturated for minutes as it fetches every object of a thousand-node cluster, and everything else becomes unresponsive.
  - One API server ran out of memory, three thousand kubelets came back exactly one second later, and the next API servers were killed by that wave.
  - During the rolling upgrade of the masters all the watches break together, each node asks for its full list of pods, and the last apiserver dies.
  - We clear the cache during the day and ten visitors open the statistics page at once; the expensive sum is calculated ten times and the server is down.
  - After a network blip all our home gateways log in again within twenty seconds, CPU on the brokers stays at full load and many of them get no answer from the authentication service.
  - My users all picked "every 5 minutes", so at :00 and :05 my little site answers 503 and in between it has nothing to do.
  - At the top of the hour our job machine goes from idle to starting nine Rails processes in one instant.
  - We run fifty VMs from the same image on one hypervisor, and at 6:25 every morning disk IO is hopeless for all of them.
  - We run the game's API. Every installation of your tool calls us at exactly the same minute, the spikes get bigger with each new user, and we'll have to block you.
  - Most customers leave their backups at a quarter past or on the hour, and our cloud API sees huge peaks at those minutes.
  - Everybody's install adds the same 0:00 renewal entry to the crontab. The certificate authority can't be happy about what arrives there at midnight.
  - All laptops were enrolled in the week of the migration, so their network certificates are due in the same days and the certificate server can't handle the renewals.
  - Autoscaling started container number 41, that emptied the shared cache, and the other forty all asked the database for the schema again.
  - Database pegged at 100% CPU tonight. The stored results had vanished and each incoming API call began to calculate the big aggregation by itself.
  - Bringing up a few hundred containers together means a few hundred enrolments in Kibana at that moment, and most of them time out.
  - With 100 tool servers configured only 20 come up after a restart, the others time out. If I enable them one after another, each of them works.
  - All our containers have the same schedule, so the third-party API gets 60 calls in one second and answers most with "rate limit exceeded".
  - When the MQTT connection returns, every bioreactor republishes all its state in the same moment and the leader is flooded with events.
  - Rolling out three nodes is fine. With 36 nodes the init containers get "too many concurrent connections" from consul and the deployment stops there.
  - At six in the morning on registration day every student opens the portal, and for some minutes nobody gets in.
  - A dozen daily jobs all say 0 0 * * *, so the server is swamped at midnight and idle for the rest of the night.
  - Our agents were started at different times, but after some days they've fallen into the same thirty-second beat, and Kibana groans at each of them.
  - 'In our cluster of 5000 nodes a restarted API server never gets ready: all of them want every pod from it in its first second.'
  - When the watches break, all the network pods load their full data anew together and the API server runs out of memory.
  - Several teams create jobs on our scheduler, none knows of the others, everyone chooses the first minute of the hour, and the workers choke.
  - At the moment when the stored front page becomes invalid, the database goes from a few queries to thousands and dies.
  - A popular list takes long to build. When it drops out of memory, recovery takes minutes because every web server is busy building it.
signals:
  - { signal: overload, from: culprit, weight: 1, times: 2 }
  - { signal: connection-established, from: culprit, weight: 1, times: 5 }
expects:
  - a peak of connections or of the same request within a second or two, many times the usual rate
  - one event just before it that all clients saw (restart, expiry, election, start of a minute)
  - each client acts once, or once per event
contradicts:
  - the rate rises slowly
  - the peak comes from a few clients
causes: [retry-storm, metastable-failure, connection-exhaustion, latency-spike, cascading-failure]
confusable:
  - { pattern: retry-storm, tell: 'In a thundering herd each client acts once at the same time; in a retry storm the same clients keep retrying after failures.' }
  - { pattern: metastable-failure, tell: 'A thundering herd is brief; if the overload persists, it has become metastable.' }
  - { pattern: hot-spot, tell: 'A hot spot takes most of the load all the time, a herd for a moment.' }
  - { pattern: connection-exhaustion, tell: 'If the count of connections stays at the limit after the peak, they leak or the limit is too low.' }
collect:
  - connections or requests per second, in steps of one second, around the peak
  - the event just before the peak, and which clients saw it
  - reconnect, refresh and expiry settings of the clients (delay, jitter)
mitigations:
  - admit clients gradually (limit new connections per second, queue handshakes) until the peak is over
  - add jitter to reconnects, refreshes, expiries and timers
  - let one caller fetch an expired entry while the others wait or get the old one
  - resume watches from their last position instead of relisting everything
  - restart servers one at a time and drain their clients gradually
verify:
  - 'after a deliberate restart or expiry, client reconnects are spread over time'
  - 'slow recovery of the last clients because of jitter and limits; measure the full reconnect time'
provoke: |
  // 2,000 clients of one server, which restarts; each reconnects as soon as it notices.
  const clients = Array.from({ length: 2000 }, () => makeClient({ port: 7000 }));
  const connect = (client) => client.open().then(() => client.list());
  for (const client of clients) client.on('close', () => setTimeout(() => connect(client), delayMs()));
  await Promise.all(clients.map(connect));
  await server.restart();
  console.table(server.opensPerSecond());
  // Expected with delayMs = () => 0: nearly all opens and lists in one second, handshakes time out. With
  // delayMs = () => Math.random() * 30_000 about 70 a second, and none fails.
metrics: [new connections per second, identical requests in flight, cache misses per second and key, ratio of the peak second to the median minute]
alerts:
  - new connections in one second are above ten times the median. Plan restarts and expiries so that they are spread.
  - more than ten identical cache fills are in flight. One is enough.
incidents:
  - { title: 'All clients try to reconnect in the same second when the auth server restarts', url: "https://github.com/gravitational/teleport/issues/6889", system: Teleport }
  - { title: 'Every reconnect loads the whole tree again, reads go from 600 to 30,000 a second', url: "https://github.com/python-zk/kazoo/issues/664", system: ZooKeeper (kazoo) }
  - { title: '450 clients reconnect at once and most of them fail', url: "https://github.com/jenkinsci/swarm-plugin/pull/163", system: Jenkins }
  - { title: 'Lost liveness makes hundreds of ranges renew it at once', url: "https://github.com/cockroachdb/cockroach/pull/51888", system: CockroachDB }
references:
  - { title: 'Ways to spread relists', url: "https://github.com/kubernetes/kubernetes/issues/6770" }
false_positives:
  - the initial connections of all clients during a planned startup
  - a load test that starts all users at once
cases:
  fires:
    - symptoms: A thundering herd. All watchers list everything again in one second and the server is overloaded.
    - symptoms: A cache entry expires and every client asks the database for it at the same moment; a cache stampede.
  quiet:
    - symptoms: One client sends a slow query.
    - symptoms: The replica diverged from the primary.
  confusable:
    - symptoms: Failed requests are retried at every layer, the retries multiply the load and the service stays down.
      expect: retry-storm

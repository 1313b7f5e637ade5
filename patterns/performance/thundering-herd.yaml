id: thundering-herd
title: Thundering herd
status: stable
severity: high
summary: Many clients act at the same time (reconnect, relist, fetch an expired cache entry, wake up for one lock), and the spike overloads the server.
sign: many clients reconnect or refetch at the same moment
aliases: [stampede, cache stampede, dogpile, reconnect stampede]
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
fault:
  inject:
    - action: kill
      what: "the server once all clients are connected (target: the server)"
  scenario: connect many clients, and count their reconnects in each second
  assert: the peak stays below what the server can accept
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

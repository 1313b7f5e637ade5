id: cascading-failure
title: Cascading failure
status: stable
severity: critical
typical_effect: true
summary: One component fails or slows down, its callers time out or run out of threads or connections, and the failure spreads up to the edge.
sign: one slow component takes down its callers in turn
aliases: [cascade, domino failure, knock-on failure, dependency failure]
signals:
  - { signal: upstream-failed, from: any, weight: 3 }
  - { signal: request-timeout, from: any, weight: 2 }
  - { signal: pool-exhausted, from: any, weight: 2 }
  - { signal: request-failed, from: any, weight: 1 }
  - { signal: circuit-open, from: any, weight: 1 }
  - { signal: overload, from: any, weight: 1 }
stated:
  - signals: [upstream-failed, circuit-open]
    culprit: peer
    title: calls to <node> failed
    min_lines: 5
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
fault:
  inject:
    - action: pause
      what: "the dependency at a request to it (target: the dependency), for longer than its callers' timeouts"
  scenario: send requests that need the dependency together with requests that do not
  assert: those that do not need it still succeed in time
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

id: dns-failure
title: Name resolution failure
status: stable
severity: high
summary: A host name cannot be resolved, or resolves to the wrong address, so connections are never attempted.
sign: calls by name fail, and calls by address work
aliases: [DNS outage, unknown host, no such host, resolver failure]
signals:
  - { signal: dns-failure, from: any, weight: 3 }
  - { signal: upstream-failed, from: client, weight: 1 }
  - { signal: request-failed, from: client, weight: 1 }
stated:
  - signals: [dns-failure]
    culprit: none
    title: <node> could not resolve a name
    min_lines: 2
expects:
  - the name that fails is quoted in the error
  - calls to addresses that need no lookup still work
  - errors start and stop at the same time for all clients of one resolver
contradicts:
  - the address is resolved and the connection then fails
  - the same name is resolved at the same moment on the same host by another process
causes: [cascading-failure, retry-storm, latency-spike, connection-exhaustion, split-brain-recovery, network-partition, asymmetric-partition, node-crash, crash-loop, quorum-loss, replication-lag]
confusable:
  - { pattern: network-partition, tell: 'If all names fail on one host and its resolver is unreachable, the network of that host is the cause.' }
  - { pattern: node-crash, tell: 'Orchestrators remove the name of a crashed instance; then the crash is the cause.' }
  - { pattern: tls-auth-failure, tell: 'A name that resolves to the wrong host shows as a certificate for another name.' }
  - { pattern: partition-detection-delay, tell: 'If the name still resolves to a dead host, the record is stale and the resolver is healthy.' }
collect:
  - which names fail, from which hosts, with which resolver
  - the resolver's current responses (dig, nslookup) and its log
  - changes to zones, service discovery or search domains
mitigations:
  - query the resolver and the authoritative server directly to see which one fails
  - restart or bypass the failing resolver; use a cached address for a while
  - revert the last change to the zone or service discovery
  - cache with sensible TTLs and use more than one resolver
advice:
  lasting: from <node>, query the resolver and the authoritative server for the failing name (dig) to see which one fails; if neither responds, ping a peer by IP address, since a partitioned host cannot resolve names either
  over:
    - find what changed at <time> in the resolver, the zone or service discovery; the fault appeared on <node>
    - cache with sensible TTLs and use more than one resolver
verify:
  - each client resolves each name it uses, against each resolver, at its usual rate
  - 'addresses pinned or cached as a workaround; remove them, or they break when the host moves'
provoke: |
  # Block the resolver's replies on one host; IP addresses still work. (Dropping the queries in OUTPUT
  # fails immediately, which simulates a refusal, not a silent resolver.)
  iptables -I INPUT -p udp --sport 53 -j DROP; iptables -I INPUT -p tcp --sport 53 -j DROP
  time getent hosts db.internal || echo 'no answer'; nc -zv 10.0.0.5 5432
  iptables -D INPUT -p udp --sport 53 -j DROP; iptables -D INPUT -p tcp --sport 53 -j DROP
  # An entire cluster (test cluster only):
  kubectl -n kube-system scale deployment coredns --replicas=0
  # Expected: calls by name hang for the resolver timeout (5 s per query, 20 s in all by default) and then
  # fail with the name in the error (EAI_AGAIN, "no such host", "Temporary failure in name resolution");
  # calls to addresses and open connections continue.
metrics: ['share of failed responses (coredns_dns_responses_total by rcode)', 'lookup latency (coredns_dns_request_duration_seconds)', cache hit rate, lookup errors seen by clients]
alerts:
  - more than 3% of responses are SERVFAIL for ten minutes. NXDOMAIN is normal with search domains, SERVFAIL is not.
  - p99 of lookups above 4 s. Clients time out at 5 s.
incidents:
  - { title: 'Unexplained DNS request timeouts from all pods', url: "https://github.com/kubernetes/kubernetes/issues/89686", system: Kubernetes }
  - { title: 'Lookups in an endless loop for names that do not exist overload the resolver', url: "https://github.com/coredns/coredns/issues/4470", system: CoreDNS }
  - { title: 'DNS intermittent delays of 5 s', url: "https://github.com/kubernetes/kubernetes/issues/56903", system: Kubernetes }
references:
  - { title: 'Alert rules of the CoreDNS mixin', url: "https://github.com/povilasv/coredns-mixin" }
false_positives:
  - names of peers that do not exist yet while a cluster forms
cases:
  fires:
    - symptoms: 'Lookups of the service name fail now and then: the host name cannot be resolved.'
    - logs: |-
        10:00:00 api ERROR getaddrinfo ENOTFOUND db.internal
        10:00:03 api ERROR dial tcp: lookup db.internal: no such host
  quiet:
    - symptoms: The database refuses connections.
    - symptoms: The certificate does not match.
  confusable:
    - symptoms: Hosts in two racks cannot reach each other since a switch failed.
      expect: network-partition

id: misconfiguration
title: Wrong address or setting
status: stable
severity: high
summary: A component is configured with the wrong address, port, protocol or name of a dependency, or lacks a setting, so its calls fail although the dependency is healthy.
sign: calls to a healthy service use a wrong address or setting
aliases: [wrong endpoint, wrong port, wrong advertised address, wrong connection string, missing environment variable]
signals:
  - { signal: address-mistaken, from: client, weight: 3 }
  - { signal: setting-missing, from: culprit, weight: 3 }
  - { signal: tls-to-plain, from: any, weight: 3 }
  - { signal: address-not-own, from: culprit, weight: 3 }
  - { signal: loopback-refused, from: client, weight: 2 }
  - { signal: setting-refused, from: culprit, weight: 1 }
expects:
  - the address in the error differs from the one on which the dependency listens
  - every call fails in the same way from the start of the process, and other clients of the dependency work
  - the dependency logs no request from this client
contradicts:
  - the same process reached the same address earlier, with no reload in between
  - all clients of the dependency fail at the same time
causes: [crash-loop, cascading-failure, dns-failure, tls-auth-failure, retry-storm, node-crash]
confusable:
  - { pattern: node-crash, tell: 'A crashed server refuses all clients at its correct address; here the server runs, at another address.' }
  - { pattern: dns-failure, tell: 'If only one name fails and it was never registered, the setting is wrong and the resolver is healthy.' }
  - { pattern: faulty-release, tell: 'If the value came with a rollout, roll that back; the setting is what was faulty in it.' }
collect:
  - the effective settings of the running process (environment, mounted files, flags), compared with a working instance
  - the address and port on which the dependency listens, and the address that it advertises
  - a connection attempt to that address from the client's own container or host
mitigations:
  - correct the address or setting at its source, and restart or reload what read it
  - check for other consumers of the same value, and for data that went to the wrong place
  - fail at startup when a required setting is missing, instead of falling back to localhost
verify:
  - the dependency logs requests from each instance of the client
  - a value corrected by hand that the next deployment overwrites; data written to the wrong environment
provoke: |
  node -e 'require("http").createServer((q, r) => r.end("ok")).listen(8081)' & sleep 1
  curl -sS localhost:8080; curl -sS https://localhost:8081; curl -sS localhost:8081; kill $!
  # Expected: the wrong port fails to connect, the wrong scheme fails in TLS, and the server answers "ok".
metrics: [successful calls per client and dependency, ready endpoints per service]
alerts:
  - an instance has had no successful call to a dependency since it started, while others have. An outage of the dependency would affect them all.
incidents:
  - { title: 'A broker advertises 127.0.0.1, so a client in another container connects to itself', url: "https://github.com/provectus/kafka-ui/issues/2021", system: Kafka }
  - { title: 'Clients fail everywhere but on the broker, because it advertises localhost', url: "https://github.com/confluentinc/cp-all-in-one/issues/164", system: Kafka }
false_positives:
  - a sidecar on localhost that has not started yet
cases:
  fires:
    - symptoms: The worker connects to localhost instead of the database host, although the database is up.
    - logs: '10:00:00 api ERROR Get "billing:8080/v1/invoices": unsupported protocol scheme "billing"'
  quiet:
    - symptoms: There is a typo in my config file.
    - logs: '10:00:00 api ERROR connect ECONNREFUSED 10.0.0.4:5432'
  confusable:
    - symptoms: 'Lookups of the service name fail now and then: the host name cannot be resolved.'
      expect: dns-failure

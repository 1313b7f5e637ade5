id: byzantine-silent-failure
title: Silent member
status: stable
severity: high
summary: 'A member is up and counts toward the quorum but does not participate: it neither votes nor acknowledges, or it sends conflicting messages to different peers.'
sign: a member is up, but never votes or acknowledges
aliases: [gray failure, silent failure, zombie member, fail-silent]
signals:
  - { signal: request-timeout, from: peer, weight: 2 }
  - { signal: no-progress, from: any, weight: 2 }
  - { signal: heartbeat-late, from: peer, weight: 1 }
  - { signal: connection-timeout, from: peer, weight: 1 }
expects:
  - connections to the member succeed, requests to it time out
  - its log shows housekeeping but no consensus activity
  - the member's last acknowledgement or vote is old while those of its peers are recent
contradicts:
  - the member is refused or unreachable at the network level
  - the member's log stops
causes: [consensus-timeout, latency-spike, quorum-loss, message-delay]
confusable:
  - { pattern: process-pause, tell: 'A paused process logs nothing at all.' }
  - { pattern: network-partition, tell: 'A partitioned member reports its peers as unreachable.' }
  - { pattern: slow-disk, tell: 'With a slow disk, warnings about slow syncs precede the silence.' }
  - { pattern: node-crash, tell: 'A crashed process refuses connections and its peers mark it as down.' }
  - { pattern: distributed-deadlock, tell: 'A thread dump in which threads wait for each other explains the silence.' }
collect:
  - votes and acknowledgements per member
  - thread dump or goroutine dump of the silent member
  - what its health check tests, and what it returns while requests hang
  - each peer's view of the member at the same moment; differing views indicate a partial fault
mitigations:
  - take a thread dump, then restart the member
  - remove it from the voters if it does not recover
  - make health checks do real work (a read or write through the group)
  - exit the process when a critical thread fails, instead of swallowing the error
advice:
  lasting: take a thread dump of <node>, then restart it
  over:
    - 'find what <node> was doing from <time> on (thread dumps, its metrics, the kernel log): it was running but did no work'
    - make health checks do real work (a read or write through the group)
    - exit the process when a critical thread fails, instead of swallowing the error
verify:
  - the member acknowledges writes at the same rate as its peers; a passing health check is not enough
  - the member voting before it has fully caught up; a hung thread that the restart only hid
provoke: |
  // silent.mjs: passes its health check, accepts all other requests and never responds
  import { createServer } from 'node:http';
  createServer((request, response) => {
    if (request.url === '/health') response.end('ok');
  }).listen(8080);
  // node silent.mjs &
  // curl -s localhost:8080/health        ok
  // curl -sS -m 2 localhost:8080/read    curl: (28) Operation timed out ...
  // Expected: a health check of the process stays green; a check that does a read fails.
  //
  // For a member of a real group, put its data on a dedicated filesystem and freeze it.
  //   fsfreeze --freeze /mnt/member2     connections are accepted, nothing is acknowledged
  //   fsfreeze --unfreeze /mnt/member2   (never the filesystem that you work on)
metrics:
  - acknowledgements and votes per member
  - time since the last progress of each worker thread
  - requests accepted versus requests completed, per member
  - etcd_server_proposals_applied_total per member, versus the highest of the group
alerts:
  - no acknowledgement from a member for 10 heartbeat intervals while its health check passes; load can explain two missed heartbeats, but not ten
  - a probe that reads and writes through the group fails three times in a row; one failure may be an election
incidents:
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd }
  - { title: 'Kafka consumer ends its polling thread on an error it swallows; the operator looks healthy and consumes nothing', url: "https://github.com/IBMStreams/streamsx.kafka/issues/98", system: IBM Streams with Kafka }
  - { title: 'A leader with a slow disk answers its pings and so stays leader while every request is slow', url: "https://github.com/palantir/atlasdb/issues/4538", system: AtlasDB TimeLock }
references:
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
false_positives:
  - a learner or an observer does not vote by design
  - a member that is still loading a snapshot
cases:
  fires:
    - symptoms: One of five brokers looks healthy in every check, but requests that reach it hang and nobody takes it out.
    - symptoms: The worker is up and shown as running, yet it has taken no job since yesterday and logs no error.
  quiet:
    - symptoms: One of five brokers crashed with a segmentation fault and was replaced.
    - symptoms: The replica is eight minutes behind the primary and catches up slowly.
  confusable:
    - symptoms: The server exits with a panic; the other members mark it as down at once.
      expect: node-crash

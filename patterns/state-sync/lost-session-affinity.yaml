id: lost-session-affinity
title: Lost session affinity
status: stable
severity: high
summary: A session lives in the memory of one instance, and the load balancer sends its next request to another, which rejects it.
sign: a session works only on the instance that made it
aliases: [no sticky sessions, session stickiness, Session ID unknown, in-memory sessions behind a load balancer]
signals:
  - { signal: session-unknown, from: any, weight: 3 }
expects:
  - it works with one replica, and with n replicas about (n-1)/n of the follow-up requests fail
  - the session was created on one instance and is rejected by another
  - it began with a scale-out or a change of the load balancer
contradicts:
  - the instance that created the session rejects it too, as after an expiry or a restart
  - it also fails with a single replica
causes: [retry-storm, thundering-herd, message-loss]
confusable:
  - { pattern: tls-auth-failure, tell: 'A bad credential is rejected by every instance; here the one that issued the session accepts it.' }
  - { pattern: stale-read, tell: 'A lagging replica learns of the session shortly after; here the other instances never do.' }
collect:
  - which instance served each request of one failing session
  - the affinity settings of every proxy on the path, and whether the client returns the affinity cookie
  - when the number of replicas or the load balancer changed
mitigations:
  - turn on cookie affinity at the load balancer, or run one replica for now
  - keep sessions and their signing keys in a store that all instances share
  - avoid the need for affinity, with a single WebSocket instead of polling or with stateless tokens
verify:
  - a session survives a hundred requests through the load balancer with several replicas
  - uneven load from affinity by source address; sessions that still end at each rollout
provoke: |
  for p in 8081 8082; do node -e 'const s = new Set(); require("http").createServer((q, r) =>
    r.end(q.method == "POST" ? (s.add(q.url), "new\n") : s.has(q.url) ? "ok\n" : "unknown\n")).listen(process.argv[1])' $p & done; sleep 1
  curl -d '' localhost:8081/s1; curl localhost:8081/s1; curl localhost:8082/s1; kill $(jobs -p)
  # Expected: new, ok, unknown.
metrics: [rejected sessions per instance, new sessions per user, instances per session]
alerts:
  - new sessions per user double after a change in replicas or routing. Rejected clients open a new one each time.
incidents:
  - { title: 'Polling requests fail with "Session ID unknown" in a cluster of workers', url: "https://github.com/socketio/socket.io-sticky/issues/2", system: Socket.IO }
  - { title: 'Sessions held in memory do not work with several replicas behind a load balancer', url: "https://github.com/PrefectHQ/fastmcp/issues/482", system: FastMCP }
false_positives:
  - a few unknown sessions after a restart, or from clients that slept
cases:
  fires:
    - symptoms: Users are logged out at random since we went to three replicas behind the load balancer; it works with one replica.
    - logs: |-
        10:00:00 web-2 WARN POST /socket.io/ 400 {"code":1,"message":"Session ID unknown"}
        10:00:01 web-1 WARN POST /socket.io/ 400 {"code":1,"message":"Session ID unknown"}
  quiet:
    - symptoms: Please add an option for sticky sessions.
    - logs: '10:00:00 zk WARN Session 0x100 expired, closing socket'
  confusable:
    - symptoms: The certificate expired and all TLS handshakes fail.
      expect: tls-auth-failure

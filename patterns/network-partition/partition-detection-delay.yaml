id: partition-detection-delay
title: Slow failure detection
status: stable
severity: medium
summary: A node or link is down, but its peers detect that late and keep sending work to it.
sign: peers long keep sending work to a dead node
aliases: [late failure detection, black hole, slow failover]
signals:
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: connection-timeout, from: client, weight: 1 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
  - { signal: member-suspected, from: peer, weight: 1 }
expects:
  - clients time out for a long time before any member reports the node as down
  - the node's last log line is much older than the first error from a peer
  - connections to the node close only when TCP retransmissions run out or the callers time out
contradicts:
  - peers reported the loss within one heartbeat timeout
  - the node kept responding until it was removed
causes: [latency-spike, connection-exhaustion, cascading-failure, message-delay]
confusable:
  - { pattern: network-partition, tell: 'The partition explains the errors; this pattern is about the delay before it is detected.' }
  - { pattern: process-pause, tell: 'A paused node resumes with the same process id.' }
  - { pattern: node-crash, tell: 'The crash is the fault; if peers got resets immediately and acted on them, detection was not slow.' }
  - { pattern: message-delay, tell: 'If messages arrive, only late, the receiver is alive.' }
collect:
  - time of the node's last line versus the first report of its loss by each peer
  - heartbeat, keepalive and TCP timeouts in effect
  - open connections to the dead address with their retransmission timers (ss -tno)
mitigations:
  - remove the dead node manually so that traffic moves immediately
  - set TCP keepalive and user timeout, and connect and request timeouts, well below the callers' deadlines
  - lower the heartbeat timeout only as far as pauses and load allow
verify:
  - 'a deliberately partitioned node is out of rotation within the target time'
  - 'slow but healthy nodes being removed at peak load, if the timeout was shortened'
provoke: |
  # A host that vanishes sends no FIN and no RST. On the server, with client connections open:
  iptables -I INPUT -p tcp --dport 5432 -j DROP
  iptables -I OUTPUT -p tcp --sport 5432 -j DROP
  # On a client, send a request over the open connection and measure how long it hangs:
  ss -tno state established '( dport = :5432 )'   # the timer column shows retransmissions
  sysctl net.ipv4.tcp_retries2                    # 15 by default: about 15 minutes
  # Expected: requests on old connections hang, new connections fail after the connect timeout, and the
  # member list still shows the server. Compare the time of its removal with the time of the partition.
  iptables -D INPUT -p tcp --dport 5432 -j DROP; iptables -D OUTPUT -p tcp --sport 5432 -j DROP
fault:
  inject:
    - action: isolate
      what: one backend for longer than its detection should take
  scenario: keep sending requests through the component that chooses backends
  assert: no new request goes to that backend after the promised time
metrics: [time from last heartbeat to removal, requests sent to members that are down, request timeouts per target, TCP retransmissions per connection]
alerts:
  - requests to one target time out for longer than the failure-detection time while the target is still in rotation. Then detection itself has failed.
  - a failover takes more than twice the sum of the heartbeat and election timeouts. The extra time is a component that has not detected the failure.
incidents:
  - { title: 'Connections of the kubelet hang when a master is powered off', url: "https://github.com/kubernetes/kubernetes/issues/41185", system: Kubernetes }
  - { title: 'A node that dies leads to 15 minutes of failing requests', url: "https://github.com/istio/istio/issues/33466", system: Istio }
  - { title: 'Several production outages because a dead API server connection is kept for 15 minutes', url: "https://github.com/kubernetes/kubernetes/pull/48670", system: Kubernetes }
references:
  - { title: 'Why a dead backend is retried for about 15 minutes', url: "https://github.com/kubernetes/kubernetes/issues/77903" }
false_positives:
  - a deliberately long session timeout for members with long pauses
cases:
  fires:
    - symptoms: The machine lost power, but it took fifteen minutes until the others noticed and failed over.
    - symptoms: Clients keep using connections to the dead server and hang for minutes, since nothing tells them that it is gone.
  quiet:
    - symptoms: The failover took two seconds.
    - symptoms: A replica holds other data than the primary.
  confusable:
    - symptoms: Nodes in one zone lost contact with those in the other zones while a link was down.
      expect: network-partition

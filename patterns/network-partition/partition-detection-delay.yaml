id: partition-detection-delay
title: Slow failure detection
status: stable
severity: medium
summary: A node or link is down, but its peers detect that late and keep sending work to it.
aliases: [late failure detection, black hole, slow failover]
symptoms:
  - failover took much longer than configured
  - requests hang until a long timeout after a node died
  - a dead node is still listed as alive
  - traffic is still routed to a node that is gone
  - loss of a node is noticed only after many seconds
  - new coordinator does not know that a server is dead
  - requests hang until the TCP timeout because the host vanished without a reset
  - new leader must wait until the old lease expires
  - a host that swallows packets keeps callers waiting
  - restarted member is kept out by its own old entry
  - failure is noticed too late
  - dead node is still listed as alive
  - it takes minutes until the crashed node is removed
  - unreachable node is not marked down for a long time
  - connections to the dead machine hang without a reset
  - client keeps using the dead connection
  - failover starts only after minutes
  - requests are still sent to a node that is gone
  - others go on believing that the dead node is alive
  - half-open connections are not detected
  - node failure is never noticed
  - dead member stays in the member list
  - replicas of the dead node are not replaced for a long time
  - client hangs until the operating system gives up the connection
  - loss of the peer goes unnoticed
  - takes long to mark a node as unreachable
  - TCP connection stays open after the peer is gone
  - no FIN or RST is received when the machine dies
  - read hangs for minutes until the connection is given up
  - still thinks that it is connected
  - watchdog or keepalive fires much too late
  - long-lived connections stay on the failed server
  - dead connections are kept for ever
  - node that was removed is still used
  - client is not told that the server has failed over
  - health check interval is too long
  - failed backend stays in rotation
  - crashed consumer keeps its partitions until the session times out
  - lock of a dead client is held until its session expires
  - volume stays attached to a dead node
  - pod on a dead node is not rescheduled for minutes
  - connection pool hands out dead connections
  - stale endpoints remain in the list
  - gossip keeps a member that is gone
  - dead nodes are handled one by one while everything waits
  - dead machine sends no reset and connections to it hang
  - cluster is unavailable for long although a majority is alive
  - clients keep calling a server that has been dead for minutes
  - the dead node stays in the list for a long time
  - failover takes minutes although it should take seconds
  - application sticks to the old master until it is restarted
  - it takes half a minute until the others see that a node was killed
  - requests are routed to a removed machine
  - client library does not learn that the cluster has changed
  - load balancer sends traffic to a stopped instance
  - connection to a vanished host hangs for fifteen minutes
  - nobody notices that a worker is gone until its lease ends
  - destroyed machines remain registered
  - jobs of a killed worker are picked up an hour later only
  - switch over starts much too late
  - driver still uses the address of the previous primary
  - calls fail until the membership list is updated
  - a power-off is only seen after the keepalive has run out
  - volume cannot be attached elsewhere since the dead host still counts as its owner
  - failure detection is slow in a big cluster
  - no keepalive on the connection, so a dead peer is not recognised
  - master failure is only detected after a minute
  - producer waits for a broker that does not exist any more
  - pool keeps broken connections after the failover
  - dns cache of the client still has the failed address
  - pods of a lost node stay in Terminating for a long time
  - region without leader for ten minutes after a store was killed
  - lock of a crashed process is only released after its TTL
  - the driver retries the same dead node first each time
  - proxy does not remove the failed backend
  - new master does not know that a server is missing
  - commands fail until the old master comes back
accounts:
  - The machine had been dead for ten minutes and it was still listed as up.
  - Requests are still sent to the host that was switched off, until the kernel gives the connection up after a quarter of an hour.
  - It takes five minutes before the pods of the lost node are started elsewhere.
  - Failover begins much too late since nobody realises that the primary has gone.
  - The client hangs on a connection whose other end doesn't exist any more.
  - Without keepalive the server doesn't notice that the cable was pulled.
  - The dashboard shows the agent as online a long time after its laptop was closed.
  - The load balancer keeps sending users to a backend which has been off for a while.
  - The old address is tried until the timeout, again for each request.
  - We killed the master and the sentinels needed three minutes to see it.
  - A dead consumer keeps its partitions until the session timeout, and nobody reads them meanwhile.
  - The registry still hands out an instance that crashed half an hour ago.
  - Nobody was told that the worker had left, the master waits for it.
  - The broken connection is only found at the next write.
  - TCP connection to a powered-off host stays established for 15 minutes as no keepalive is set.
  - It takes 40 seconds until the node is NotReady and another five minutes until its pods are moved.
  - The pool still hands out connections to the old master, and each query hangs until the socket times out.
  - The replica died at 3:00, the first alarm was at 3:20.
  - Sentinel has down-after-milliseconds of 60 seconds, so for a minute all writes fail.
  - When I unplug the machine the client blocks in read and doesn't notice anything.
  - gRPC channel isn't aware that the server is gone and requests wait in vain.
  - The coordinator keeps on assigning tasks to a worker that lost power.
  - The proxy sends every third request to a dead backend until its next health check.
  - ZooKeeper session timeout is 40 seconds; only after that another instance can take the lock of the dead one.
  - The lost agent is reported as working until somebody looks.
  - 'Half-open connections: server thinks the client is there, the client has been gone for an hour.'
  - The driver learns only after two minutes that the topology has changed.
  - The dead broker is still in the metadata, so producers wait for it.
  - Nobody noticed for minutes that it was gone.
  - It's dead and still gets work.
  - The others wait for an answer from somebody who isn't there any more.
  - The switch to the standby took far too long.
  - For the system the unplugged machine is still alive.
  - One half of the group has heard that server 4 died and takes over its items, the other half still fetches them from it.
  - We pull the plug of one machine and for the next twenty seconds a part of the reads is still directed there and piles up.
  - One of the search machines died of memory, and the Java client goes on asking it instead of the two that are left.
  - A camera process was killed hard an hour ago, and the name list still offers its address to everybody who asks.
  - The search for devices takes ages since it waits a long time for the sensor whose battery is empty.
  - Machines that we removed yesterday are still counted and passed around in the member list this morning.
  - I cut the power of one host. It took over ten seconds until its work was taken up elsewhere, and our machines in the factory can't wait so long.
  - The host is dead, its web server is shown as "Unknown", and several minutes pass without a replacement being started.
  - 'I pulled the cable from the second box and looked at my watch: for five minutes half of the requests went nowhere.'
  - After a power cut at one of the three boxes the virtual machine needs six minutes until it's started on another.
  - I took the network cable out of the till, and my server still counts it among the connected clients.
  - If I disable the adapter I get an error at once. If I just pull the cable, nothing at all is reported and the program waits.
  - My status call returns true though the cable lies on the floor. Only when I try to send something do I see that it fails.
  - The pod's board believes that all is well with the control station until I plug the cable back in; only then it says that the link was closed.
  - I turned the controller off. The property "Connected" has been true for ten minutes since.
  - The closed callback isn't called when the line breaks; the read just stays there as if data might still come.
  - How can my server know that the client at the other end of a pulled cable has gone? It keeps the session open for hours.
  - My display only listens. When the network goes it shows the last picture and never tells anyone that no one is there any more.
  - I remove the Ethernet plug and wait for the error callback, and it comes only a long time after, or after plugging in again.
  - Players who lose their internet stay in the game as standing figures, since their connection isn't closed.
  - Somebody shuts his laptop and our security console lists it as active for another ten minutes.
  - The hub was restarted and the agent isn't connected since. The page still shows a green dot for it.
  - I switched the server off last night. In the app it's green, I can even select it, and then the charts stay empty.
  - One of my services crashed last week, and the control plane still names it to everybody who asks for that task.
  - I rebooted the second of three machines. Does the swarm know? Every third click on the page still ends in nothing.
  - When we take a machine out, users get connection errors for two minutes, as that's how long it stays on the list.
  - I cut the power of one host. Its five services were started elsewhere, and the proxy configuration still contains the five old addresses besides the new.
  - I shut down the network of the main server at 10:31, and it was 10:47 when the two others did anything about it.
  - The first time that I kill the main instance several minutes pass before the other takes over; the second time it's immediate.
  - I delete the main cache every few minutes and measure how long no one can write. Five seconds would be fine, sometimes it's more than sixty.
  - Yesterday a host broke. It normally takes seconds until another is chosen, this time our shop stood still for seventeen minutes.
  - The machine had crashed a quarter of an hour before anybody started to replace it, with a configured limit of five seconds.
  - If I stop the container properly my program changes over at once. If the server just freezes, my program goes on waiting for it.
  - A laptop crashed in the middle of its backup. The server still runs the old session for it and turns each new backup away.
  - The client host broke down yesterday at nine, and this morning, twenty hours later, its connection is still listed as established.
  - The client disappeared with its network weeks ago. The database hasn't stopped expecting its next question.
  - On the queue server there are hundreds of connections to the sender's host, and the sender's host knows nothing of them.
  - My phone dropped off the Wi-Fi four times during a session. Now it says "too many connections", with nobody connected.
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

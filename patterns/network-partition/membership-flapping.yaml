id: membership-flapping
title: Membership flapping
status: stable
severity: high
summary: A member repeatedly leaves and rejoins, and each change triggers an election, a rebalance or a resync.
aliases: [flapping node, link flap, rebalance loop, bouncing member]
symptoms:
  - node goes down and up every few seconds
  - consumer group rebalances all the time
  - member failed and alive again and again
  - replica disconnects and reconnects repeatedly
  - sdown and -sdown alternate
  - agents marked failed and alive again
  - group rebalances again and again
  - heartbeat session expired and the member rejoins
  - endpoints added and removed repeatedly
  - live members are thrown out again and again
  - link of one node up and down
  - member is marked failed and soon alive again
  - nodes leave and rejoin the cluster again and again
  - nodes go down and up in a loop
  - consumer group rebalances constantly
  - consumers rejoin their group in a loop
  - heartbeats fail during a rebalance
  - coordinator does not know the member any more
  - healthy members are marked failed
  - node status toggles between ready and not ready
  - member dropped from the cluster and joins again
  - connections to the cluster drop and come back all the time
  - daemon wrongly marked down
  - coordinator marked dead repeatedly
  - sessions expire and are renewed all the time
  - peers disconnect and reconnect every few minutes
  - node removed from the list and registers again
  - member is removed although it is alive
  - node is evicted and registers again
  - workers lose and regain their connection
  - peers connect and disconnect in a loop
  - pods go between ready and not ready
  - consumer leaves and rejoins the group in a loop
  - session is established and dropped repeatedly
  - service instances appear and disappear in the registry
  - daemon is marked down and up again
  - neighbour goes up and down
  - lease of a worker expires and is taken again
  - agents time out and reconnect
  - rebalance storm
  - cluster view changes all the time
  - silo declared dead although it runs
  - frequent reconnects of nodes
  - suspicion of live members
  - slow node is thrown out and joins again
  - nodes go from ready to not ready and back every few minutes
  - a server leaves the cluster and is back ten seconds later, all day long
  - members are marked down although they run, then up again
  - disks are reported as failed, come back, are reported again
  - workers disappear from the list and register again
  - node is removed for missed heartbeats and rejoins
  - agents alternate between failed and alive
  - the number of members changes every minute
  - backends drop in and out of the load balancer
  - instance is deregistered and registered in a loop
  - gossip says dead, alive, dead, alive
  - storage daemon wrongly marked down again and again
  - client joins and is thrown out of the group in turns
  - neighbour goes down and up every half minute
  - group membership changes constantly
  - heartbeat failed because the group is rebalancing
  - node lost, node found, node lost
  - suspect and alive messages alternate for healthy agents
  - peers are evicted under load and come back
  - kubelet stopped posting node status, then posts it again
  - the session of the worker expires every hour and it registers again
  - OSDs marked down but still running
  - ring changes all the time and data is moved around
  - upstream alternates between healthy and unhealthy
  - link state of the neighbour changes constantly
accounts:
  - The node leaves and comes back every thirty seconds.
  - In the member list a server is alive, then failed, then alive again.
  - The kubelet says not ready, a minute later ready, and so on all night. The pods are moved each time.
  - Gossip marks healthy hosts as down and takes it back at once.
  - Consumers are thrown out of the group and join it again, and every time all work is handed out anew.
  - The load balancer adds and removes the same backend continually.
  - Workers are reported missing and then back, without having been restarted.
  - The broker's session with the registry expires several times per hour and it registers anew.
  - Peers connect and disconnect in a loop.
  - One agent is shown as offline and online by turns.
  - The cluster size goes 5, 4, 5, 4, 5 in the logs.
  - A device is constantly going offline and online again in the dashboard.
  - On the busy machine the heartbeat is late now and then, so it's removed and has to join again.
  - Instances vanish from the service registry and reappear a few seconds later.
  - 'memberlist: Suspect node has failed, no acks received. A second later: alive. This goes on all day for all nodes.'
  - NodeNotReady and NodeReady alternate every few minutes, and pods are evicted for no reason.
  - The consumer is kicked from the group because its poll takes too long, rejoins, and is kicked again.
  - Cassandra marks a neighbour as DOWN and UP again every 30 seconds.
  - The Erlang nodes disconnect and connect with each other, always after a minute.
  - The health check is just on the edge, so the target is healthy, unhealthy, healthy.
  - Eureka removes and adds our instance in a constant rhythm.
  - The worker "missed heartbeat from" its colleague, then sees it again, all night.
  - Swarm says that a node is down, then ready, then down; the containers on it never stop.
  - Consul agent leaves and joins in a cycle, nobody restarts it.
  - The device drops off Wi-Fi for a second now and then, and each time the hub reports it as removed and added.
  - TaskManager lost and registered again, several times per hour.
  - 'Elasticsearch: node-left, node-join, node-left. Shards are moved each time.'
  - Slave servers of the build system go offline and come back online continuously.
  - The workloads on that host are about to be removed, then it's cancelled, then they are about to be removed again. All afternoon.
  - kubectl shows one machine as fine, three minutes later as unavailable, a minute later as fine. The containers on it have been up for weeks.
  - Since the upgrade two of our eighteen machines can't decide whether they are available. The other sixteen are quiet.
  - Each time that the new worker drops out there's a CPU spike on it, and then it's accepted again until the next one.
  - The machine with the full disk cleans up a little, is taken in again, fills up, is thrown out; the scheduler moves things each time.
  - The socket in the kitchen is reported as gone for five seconds, then it's there again. My rules fire each time.
  - I get a push message that the shutter can't be reached, and a minute later another one that it can. Ten pairs a day.
  - Twenty readers share the topic. They get their shares, half a minute later all has to be handed out anew, and nothing is read in between.
  - One reader is stopped and started within seconds, and each time all the others stand still for half a minute.
  - The readers that got no partition leave and apply again, so the ones at work are interrupted several times per hour.
  - With one instance all is fine. When I start the second one both are told again and again that they must rejoin.
  - After the broker upgrade our old clients are dismissed and taken in without pause; the generation number is above nine thousand.
  - In the list the build machine changes between "Disconnected" and "Idle" every second or so.
  - Some customers' computers, mostly on mobile routers, go grey and blue in our remote desk all day, while TeamViewer gets to them at any time.
  - I watch the list of machines and the entries pop up and vanish like bubbles. None of these PCs has been switched off.
  - 15:07 disconnected, 15:07 connected, 17:05 disconnected, 17:05 connected, and after that every two minutes. The server itself is up since March.
  - The two alert servers lose each other every few minutes and find each other again, and whenever they do we get the alarms once more.
  - With two thousand hosts there's always somebody "failed" and one second later "joined". None of them has a problem that we can find.
  - Our services sign on with the registry, are struck off after a while though they run, sign on again, and so forth.
  - The instances renew their lease every five seconds as they should, and still they get removed now and then and come back into the list.
  - The console should show two of two servers healthy in every region; every time I refresh, another region says zero of two.
  - The shared address wanders between the two proxies several times per hour, as the check fails for a second and then passes.
  - When the check takes a bit longer the service is taken out, half a minute later it's in again, and visitors get errors at each change.
  - The monitor opens an alert and clears it two minutes later, all night long; one server behind the balancer fails now and then.
  - While the scheduler has a lot to do it declares workers dead that are computing happily, moves their work, and then greets them as new.
  - The machine had nothing heavy to do and was struck off for silence, reported in, was struck off again.
  - For a week the bridge has been changing from connected to disconnected almost every second, and all my lamps with it.
  - One of the thermometers is available for half a minute, unavailable for half a minute, and so on. The others next to it are steady.
  - While the street had no internet all my switches went grey for thirty seconds every three minutes, though they are local.
  - 'Front door: unavailable. Twelve seconds later: closed. Four minutes later: unavailable. That''s my whole logbook.'
  - The little temperature tags drop out and come in again many times an hour, with fresh batteries in them.
  - The radio stick keeps dropping its socket and taking it up again since the last update, until I pull its plug.
  - Since the new version the list of connected friends is emptied and filled about every ten seconds.
  - Even with just two simple computers in the network they lose touch with each other far too easily and must be introduced anew.
  - My two browsers are linked by a relay. Every thirty seconds they part for a tenth of a second, and what was said then is missing.
signals:
  - { signal: peer-unreachable, from: peer, weight: 1, times: 2 }
  - { signal: peer-reachable, from: peer, weight: 2, times: 2 }
  - { signal: member-suspected, from: peer, weight: 1, times: 2 }
  - { signal: member-joined, from: peer, weight: 1, times: 2 }
  - { signal: member-left, from: peer, weight: 1, times: 2 }
  - { signal: member-removed, from: peer, weight: 1, times: 2 }
  - { signal: session-replaced, from: any, weight: 2, times: 3 }
expects:
  - the same member leaves and rejoins three or more times in a short period, as reported by more than one observer
  - the member itself does not restart
  - the interval between drops matches the failure detector's period, or a periodic load on the member
contradicts:
  - the member left once and did not return
  - each return is preceded by a startup banner of the member (it restarts)
causes: [leader-election-churn, split-brain, latency-spike, replication-lag, message-duplication, throughput-collapse]
confusable:
  - { pattern: crash-loop, tell: 'In a crash loop each rejoin has a startup banner; here the process keeps running.' }
  - { pattern: network-partition, tell: 'One long outage is a partition.' }
  - { pattern: process-pause, tell: 'Repeated pauses leave gaps in the member''s own log.' }
  - { pattern: asymmetric-partition, tell: 'If the same two observers always disagree about the member, one link is bad and the member does not flap.' }
  - { pattern: leader-election-churn, tell: 'If only leadership moves and all members stay, it is election churn.' }
collect:
  - the time of each leave and rejoin, and the interval between them
  - the member's own log, pauses and CPU throttling at those times
  - packet loss and link state of its network port
mitigations:
  - take the flapping member out of the group so that the rest is stable
  - check its link, CPU quota and garbage collection against the heartbeat timeout
  - give the failure detector more slack (timeout, multiplier, session time) if the member is only slow
  - re-add it after it has been stable for a while
advice:
  lasting: take <node> out of the group so that the rest is stable
  over:
    - 'check the link, CPU quota and garbage collection of <node> from <time> on against the heartbeat timeout: the flapping may resume'
    - give the failure detector more slack (timeout, multiplier, session time) if the member was only slow
findings:
  flapping:
    score:
      base: 0.52
      rejoins: 0.22
      bursts: 0.12
      noRoute: 0.14
      lostTime: -0.14
      silent: -0.22
      closed: -0.24
      exited: -0.3
      keywords: -0.4
      minor: -0.44
    title:
      - <rejoins?><node> dropped out and rejoined <times:count:time>
      - <node> became unreachable <times:count:time>
    summary:
      - <during>, <node> lost contact with <partners> <times:count:time>.
      - <rejoins?>Contact was restored in between.
      - <!rejoins?>No recovery is logged, but the errors stopped in between.
      - A flapping link and a repeatedly paused process both look like this.
    against:
      exited: the log of <node> shows that its process ended
      silent: <node> logged nothing while it was unreachable
      no-rejoins: no line shows that <node> rejoined in between
  interface:
    score: { base: 0.75 }
    title: a network interface on <node> went down <times:count:time>
    summary: <lines>. The link came back in between.
verify:
  - the membership stays unchanged for an hour, under load
  - the removed member not catching up; slower failure detection if the timeout was raised
provoke: |
  # Repeatedly partition one member for longer than the failure detector's timeout, then reconnect it.
  PEERS="10.0.0.1 10.0.0.2"
  for round in 1 2 3 4 5; do
    for p in $PEERS; do iptables -I INPUT -s "$p" -j DROP; iptables -I OUTPUT -d "$p" -j DROP; done
    sleep 20
    for p in $PEERS; do iptables -D INPUT -s "$p" -j DROP; iptables -D OUTPUT -d "$p" -j DROP; done
    sleep 20
  done
  # Expected: at the peers five pairs of "failed" and "joined", and after each a rebalance, election or
  # resync. The member's own log shows no startup banner in between.
metrics: [joins and leaves per minute and member, rebalances per hour, heartbeat round-trip time, packet loss, CPU throttling of the member]
alerts:
  - the same member leaves and joins three times in ten minutes. A restart accounts for one, a deployment for one.
  - a consumer group rebalances more than twice in ten minutes outside of a deployment. While it rebalances it consumes nothing.
incidents:
  - { title: 'Node health constantly flapping in a large cluster', url: "https://github.com/hashicorp/consul/issues/1337", system: Consul }
  - { title: 'Only one server flaps its membership all the time', url: "https://github.com/hashicorp/consul/issues/3141", system: Consul }
  - { title: 'A sleep in the handler stops heartbeats, the consumer leaves and rejoins in a loop', url: "https://github.com/dpkp/kafka-python/issues/2070", system: Kafka }
references:
  - { title: 'Log lines of members that fail and join', url: "https://github.com/hashicorp/consul/issues/1337" }
  - { title: 'Broker log of members removed on heartbeat expiration', url: "https://github.com/spring-attic/spring-cloud-stream-binder-kafka/issues/664" }
false_positives:
  - a rolling restart takes each member out and back once
cases:
  fires:
    - symptoms: A healthy node is marked failed and alive again every few minutes.
    - logs: |-
        10:00:00 seed gossip: node-2 is now DOWN
        10:00:12 seed gossip: node-2 is now UP
        10:01:40 seed gossip: node-2 is now DOWN
        10:01:52 seed gossip: node-2 is now UP
  quiet:
    - symptoms: A node was removed from the cluster by an operator.
    - logs: |-
        10:00:00 seed gossip: node-2 is now UP
        10:00:01 seed gossip: node-3 is now UP
  confusable:
    - symptoms: The process crashes on startup and the supervisor restarts it over and over.
      expect: crash-loop

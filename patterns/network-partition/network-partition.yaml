id: network-partition
title: Network partition
status: stable
severity: critical
summary: A node or a group of nodes cannot reach the rest while both sides keep running. Each side sees the other as down.
aliases: [partition, netsplit, isolated node, cluster split, network split]
symptoms:
  - nodes cannot reach each other although all of them run
  - node isolated from the cluster
  - connections to one node time out from everywhere
  - no route to host between nodes
  - cluster split in two halves
  - replica lost its connection and came back later
  - heartbeats lost in both directions
  - nodes of the cluster cannot talk to each other
  - a poor link to one site stops everything
  - services lose endpoints while their instances run
  - overlay network broken between hosts
  - network is unreachable
  - nodes time out on each other after a network change
  - network between the nodes is cut
  - nodes lose contact with each other
  - cable is pulled between the nodes
  - after the network failure the nodes do not see each other
  - one node is isolated from the rest
  - link between two data centres is down
  - nodes cannot talk to each other
  - control plane cannot reach the nodes
  - the cluster is split in two
  - members unreachable after a switch failure
  - packets dropped between zones
  - no traffic between pods on different hosts
  - remote site is cut off
  - connection between the sites lost for a while
  - firewall blocks the cluster port
  - network outage
  - pods on two hosts have no network between them
  - routes to other hosts are missing
  - overlay network is broken between hosts
  - traffic between zones is blocked
  - node loses its network interface
  - members do not find each other
  - connection between sites is interrupted
  - one data centre is cut off
  - nodes form separate groups after a network outage
  - VPN or tunnel between the sites is down
  - cross-node traffic times out
  - security rules block the port between nodes
  - agents lose their connection to the server
  - network glitch disconnects nodes
  - packet loss between the nodes
  - route flaps or is withdrawn
  - one machine cannot reach any of the others, but it runs
  - the link between the two sites was broken for some minutes
  - a switch failed and half of the servers were cut off
  - servers in one zone lost contact with the rest
  - workers cannot reach the control plane
  - a firewall change separated the nodes
  - node is isolated and its cache shut itself down
  - the VPN between the offices is down and the cluster fell apart
  - pods on different hosts cannot talk to each other
  - all peers time out at once from this one host
  - cable was pulled from one server
  - overlay network does not work on the new node
  - connection refused or timed out to all other members since the router change
  - cluster lost a member because of the network, the process was fine
  - database cannot be reached from this subnet any more
  - heartbeats do not get through between the data centres
  - edge device lost its connection to the servers
  - dial tcp i/o timeout to every peer from one machine
  - nodes in the second data centre are all reported down at once
  - host has no network after the update, its processes are fine
  - the cluster was cut in two by a broken uplink
  - packets are dropped on one worker and its pods reach nobody
  - a chaos test that blocks traffic to one node
  - wrong MTU, large packets never get through between the hosts
  - lost connection to the control plane, applications keep running
  - replicated table becomes read-only when the connection is gone
  - DDoS cuts the nodes off from one another
  - routing table has an unreachable entry for the other subnet
accounts:
  - The line between the two offices was down and the servers on either side could not see each other.
  - After the switch was replaced half of the nodes have no contact with the other half.
  - The nodes in zone b can't be reached from the rest, but they are up and running.
  - All processes are alive, they just don't hear from one another any more.
  - We pulled the network plug of one server for a test.
  - Someone changed the security group, and since then the members time out when they dial each other.
  - i/o timeout on every connection to the other data centre.
  - The VPN tunnel broke and the remote site went on alone.
  - No route to host from three of the machines.
  - 'One node is shut off from the others: connection attempts to port 2380 run into a timeout.'
  - The replica lost its connection to the primary although both work.
  - The agents in the second region can't reach the coordinator.
  - RabbitMQ says that it has detected a partitioned network and stops.
  - The overlay network does not work between the hosts, containers see only those on their own.
  - Everything was unreachable for five minutes while the provider had trouble with its backbone.
  - After blocking the traffic with iptables the follower knocks in vain.
  - The brokers in the two racks lost sight of each other for ten minutes after a switch had failed.
  - 'dial tcp 10.0.0.12:7000: i/o timeout, for all members in the other subnet. They run fine and say the same of us.'
  - 'net split: half of the servers on one side, half on the other.'
  - The cloud provider had a network incident and our zones couldn't communicate.
  - I block port 2380 between the members to see what happens.
  - Pods on different hosts can't talk, flannel has lost its routes.
  - We disconnected a node from the network for a few minutes and it was seen as failed by the others.
  - 'Chaos test: cut the minority off, wait for a minute, reconnect.'
  - Mnesia reports running_partitioned_network.
  - The remote office can't reach the headquarters; both have power and all servers are up.
  - The members can't establish a connection to each other after the firewall update.
  - Follower 3 is isolated and its log doesn't move, though its process is alive.
  - Our peers have zero connections since we changed the router.
  - The link between the data centres is down and replication is waiting.
  - Connection timed out on each attempt to reach the master, from every worker in that segment.
  - Three hosts, one virtual network. A container can ping those on its own host and nobody on the two others.
  - I have opened all the ports from the manual, the hosts are listed as ready, and still nothing gets from a container here to one over there.
  - The services run on both machines but every call from one machine to the other hangs, until I restart docker on both.
  - '"No route to host" whenever the second pod happens to run on another machine than the first one.'
  - What runs on the third machine can't get to the first two and they can't get to it. The third goes on working with what it has.
  - The sensors publish fine while they are on the same machine as the broker. Moved to the other machine they can't connect.
  - Two virtual servers at the same provider, both healthy, and no packet gets across between the workloads of the one and the other.
  - I cut the first server off from the two others. I had expected a short break, but all three clients stood still for a long time.
  - With iptables I blocked everything between one of the three servers and the rest. The report then says that the whole thing is unavailable.
  - Five brokers were started while the first two could only talk to each other and the last three likewise. Now I have a pair and a trio.
  - We install three brokers, and by luck they are together or there's a group of two and a loner, each happily taking messages.
  - A new server that was started while the line was down took itself for the first and wrote itself alone into the list.
  - My node says "connecting to peer" and "failed to connect" by turns, and the last block it knows is half an hour old.
  - It had no neighbour left and went on mining and sending its blocks to nobody.
  - The money is in my wallet, but the program finds no one to talk with and I can't send anything.
  - When the main line is cut I can't get to my rented server any more, though both ends are up and the mobile line works.
  - A replica was unplugged from the network, and every commit on the main site took noticeably longer, since it was waited for.
  - We disconnect one validator for a round, let the others go on, and look how it does without them.
  - Our customers' copies haven't got anything since the replica was given a new address, which the firewall in the cloud doesn't let through.
  - Since I redeployed, the third database counts the votes of the others, gets "no route to host", and gives up after a minute.
  - From the controller I can't ping the switch nor any machine behind it. The switch itself is on.
  - The controller was rebooted, and since then the login machine and the compute containers are strangers to each other.
  - I blocked the network of the main database. All three list it as unreachable, it's running by itself, and no one takes over.
  - Site 1 was cut off from the two others. Its database was up and every order that was entered there just hung.
  - The host with the primary was separated from the rest of the cluster, and the applications on that host went on writing into it.
  - The other data centre went dark for us. Our database is healthy and alone, and waits with each commit for a colleague who can't be reached.
  - 'On the first machine the status says "online: first, offline: second". On the second it''s the other way round, and both are running.'
  - Each of the two database hosts calls its partner unclean and offline, since we turned the firewall on.
  - Eight virtual servers that should share their block lists, all can be pinged, and not one gets through to another on port 7777.
  - From one minute to the next our four machines were two pairs. Each pair knows its partner and thinks the other pair is off.
  - I drop all traffic between A and the two others by firewall rules, in and out. A goes on running and is still on their list.
  - 'The second database server can''t join: the first has sent it the same packet again and again for ten minutes and got no reply, until we opened the firewall.'
  - For half an hour our workers couldn't reach the store in the other data centre after a change to the private network; both were up.
signals:
  - { signal: clusters-merging, from: any, weight: 1 }
  - { signal: partition-detected, from: any, weight: 3 }
  - { signal: peer-unreachable, from: peer, weight: 2 }
  - { signal: peer-unreachable, from: culprit, weight: 2 }
  - { signal: connection-timeout, from: peer, weight: 2 }
  - { signal: no-route, from: any, weight: 2 }
  - { signal: quorum-lost, from: culprit, weight: 1 }
  - { signal: leader-stepped-down, from: culprit, weight: 1 }
  - { signal: leader-lost, from: any, weight: 1 }
  - { signal: peer-reachable, from: any, weight: 1 }
expects:
  - both sides report the other as unreachable, and report it within one failure-detection time
  - the isolated node keeps logging during the partition
  - connections fail with a timeout or "no route to host", not "connection refused"
  - all links recover at the same time when the partition heals
  - clients on the majority side see at most a short gap, clients on the minority side see errors throughout
contradicts:
  - the suspected node logged nothing in that time, or restarted with a startup banner
  - the suspected node logged a graceful shutdown just before
  - the only errors are "connection refused" (the host responds, so the network works)
  - only one pair of nodes reports errors while both reach all others
causes: [quorum-loss, leader-election-churn, split-brain, stale-leader, replication-lag, cascading-failure, message-loss, message-delay, membership-flapping, split-brain-recovery, partition-detection-delay, latency-spike, state-divergence, retry-storm, connection-exhaustion, throughput-collapse, dns-failure, message-duplication]
confusable:
  - { pattern: node-crash, tell: 'A crashed node logs nothing and restarts with a startup banner; a partitioned one keeps logging.' }
  - { pattern: process-pause, tell: 'A paused process has a gap in its own log and then resumes with the same process id; a partitioned one has no gap.' }
  - { pattern: asymmetric-partition, tell: 'In a full partition every link between the sides fails in both directions; in a partial one only some links or one direction do.' }
  - { pattern: membership-flapping, tell: 'Flapping is many short outages; a partition is one long outage.' }
  - { pattern: dns-failure, tell: 'If addresses can be reached and only names fail, the resolver is at fault.' }
  - { pattern: partition-detection-delay, tell: 'If the link was down long before any node reported it, the slow detection is a separate fault.' }
collect:
  - logs from both sides for the minute before and after, especially from the unreachable node
  - a reachability matrix (each node to each node, on the cluster ports) during the event
  - firewall, security-group and routing changes at that time
  - switch and interface counters, kernel log of the hosts
mitigations:
  - locate the partition (ping and TCP to the cluster ports between all nodes) and revert the last network or firewall change
  - keep clients on the side that has the majority; take the minority out of the load balancer
  - do not force a new leader or bootstrap on the minority side
  - after the partition heals, check that every replica has caught up before failing back
  - look for writes that were accepted on both sides
advice:
  lasting: locate the partition (ping and TCP to the cluster ports, from <node> to its peers and back) and revert the last network or firewall change
  over:
    - find what partitioned <node> at <time> (firewall or route changes, link events in the kernel log, the switch), or it will recur
    - check that any replica on <node> has caught up before failing back
    - look for work that failed during the partition, and for writes that the minority side accepted
findings:
  upstream:
    score: { base: 0.18, typical: 0.26, named: 0.14, rare: -0.15, keptLogging: 0.05 }
    title: <reporter> cannot reach <upstream>
    summary:
      - <during>, <count> of <among> requests from <reporter> to <upstream> got no response.
      - <unreachable?>They timed out while connecting; a host that is down looks the same.
      - The other backends showed no such problem (<healthy>).
      - Another backend answered <retried> of these requests.
      - '<!named?>The access log does not name the upstream; check the error log.'
    against:
      no-typical: the access log shows no timeouts while connecting
  isolated:
    score:
      base: 0.4
      noRoute: 0.28
      connectTimeouts: 0.16
      lostSeveral: 0.1
      leaderless: 0.1
      sustained: 0.1
      bothDirections: 0.08
      timedOut: 0.06
      reported: 0.06
      silent: -0.1
      readTimeouts: -0.08
      onlyReadTimeouts: -0.19
      wokeUp: -0.1
      lostTime: -0.1
      stillHeard: -0.12
      pairOnly: -0.12
      rejoins: -0.26
      refused: -0.16
      bothWorking: -0.16
      closedFirst: -0.18
      otherFaults: -0.18
      minor: -0.18
      exited: -0.2
      keywords: -0.2
    title:
      - <keywords?><node> may have lost contact with <partners>
      - <!keptLogging?><!noRoute?><!lost?><!several?><node> was unreachable from <partners>
      - <several?><node> were partitioned from <partners>
      - <node> was partitioned from <partners>
    summary:
      - <during>, <node> could not reach <lost>.
      - <!lost?><during>, <observers> could not reach <node>.
      - <lost?><observers> lost contact with <node> too.
      - <noRoute?>There was no route between them.
      - <keptLogging?><!several?><node> kept logging, so it had not crashed or paused.
      - <keptLogging?><several?><node> kept logging, so they had not crashed or paused.
      - '<!keptLogging?><!noRoute?>No log shows whether <node> kept running: a paused process and a failed host look the same.'
    against:
      exited: the log of <node> shows that its process ended
      silent: <node> logged nothing meanwhile, and a partitioned process keeps logging
      refused: connections were refused, so the network delivered them
      readTimeouts: requests timed out on open connections, which a slow or paused server also causes
      rejoins: contact was restored and lost again several times
      pairOnly: the other members lost neither of the two
      no-bothDirections: only one side reported the loss
  alone:
    score:
      base: 0.08
      linkDown: 0.45
      noRoute: 0.4
      reported: 0.25
      connectTimeouts: 0.14
      timeouts: 0.14
      leaderless: 0.14
      sustained: 0.06
      exited: -0.25
    title:
      - <linkDown?>a network interface on <node> went down
      - <reported?><node> reported a network partition
      - <leaderless?><node> lost contact with its cluster
      - <node> could not connect to other hosts
    summary:
      - <lines>.
      - <leaderless?><unaffected> kept running without it.
      - <!linkDown?>These lines do not name the other end.
  no-traffic:
    score:
      base: 0.28
      connectTimeouts: 0.38
      noRoute: 0.3
      lostOthersFirst: 0.08
      stillUnreachable: 0.1
      ownLosses: 0.03
      refused: -0.15
      lostTime: -0.2
      backlog: -0.1
    title: <node> was partitioned from <observers>
    summary:
      - <observers> could not reach <node> from <noticedAt:time> on.
      - It logged nothing after <silentFrom:time>, most likely because no traffic reached it.
      - <connectTimeouts?>New connections to it timed out; the host of a paused process would have accepted them.
      - <noRoute?>There was no route to or from it.
    against:
      lostTime: <node> reported lost time on resuming
      refused: the host of <node> refused connections, so it was reachable
      backlog: <node> worked off a backlog at once, so traffic had reached its host
      no-ownLosses: <node> did not report losing the others, as a running process would
verify:
  - every node lists all others as reachable, and all replicas have caught up
  - writes accepted on both sides; clients left on the wrong side; a repeat with the next firewall change
provoke: |
  # On the node to partition, drop all traffic to and from its peers. Your own shell stays connected.
  PEERS="10.0.0.1 10.0.0.2"
  for p in $PEERS; do iptables -I INPUT -s "$p" -j DROP; iptables -I OUTPUT -d "$p" -j DROP; done
  sleep 60
  for p in $PEERS; do iptables -D INPUT -s "$p" -j DROP; iptables -D OUTPUT -d "$p" -j DROP; done
  # Use DROP, not REJECT: a partitioned network returns nothing, while REJECT looks like a crashed
  # process.
  # Expected: both sides report the other within one failure-detection time; the partitioned node keeps
  # logging; clients that reach only that node get errors; when it heals all links recover together.
metrics: [connected peers per node, failed heartbeats per peer pair, cluster size as each node sees it, TCP retransmissions, 'leader changes (etcd: etcd_server_leader_changes_seen_total), whether a leader is known (etcd_server_has_leader)']
alerts:
  - a node sees fewer members than the cluster has for longer than one failure-detection time plus a restart. A rolling restart stays below that.
  - two nodes report different cluster sizes for a minute. After a plain crash all survivors agree.
incidents:
  - { title: 'October 21 post-incident analysis', url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/", system: MySQL and Orchestrator }
  - { title: 'Call me maybe, RabbitMQ', url: "https://aphyr.com/posts/315-call-me-maybe-rabbitmq", system: RabbitMQ }
  - { title: 'One half-detached agent sends failure rumours through the whole cluster', url: "https://github.com/hashicorp/consul/issues/5928", system: Consul }
references:
  - { title: 'etcd metrics', url: "https://etcd.io/docs/v3.3/metrics/" }
  - { title: 'Log messages of a partitioned Apache Ignite node', url: "https://github.com/nextflow-io/nextflow/issues/830" }
  - { title: 'Log messages of repmgr when it cannot reach its upstream', url: "https://github.com/EnterpriseDB/repmgr/issues/573" }
  - { title: 'Log messages of librdkafka when it loses its brokers', url: "https://github.com/confluentinc/librdkafka/issues/1101" }
  - { title: 'Log messages of a Pulsar broker that loses ZooKeeper', url: "https://github.com/apache/pulsar/issues/16140" }
false_positives:
  - a node that is being restarted looks unreachable to its peers for a few seconds
  - peers that are not up yet while a cluster forms
cases:
  fires:
    - symptoms: The network between the two data centres was cut; the nodes on both sides lost contact with the others.
    - logs: |-
        10:00:00 rmq1 [error] Mnesia(rabbit@rmq1): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@rmq2}
        10:00:00 rmq1 [warning] node rabbit@rmq2 down: net_tick_timeout
  quiet:
    - symptoms: One process was killed by the kernel for lack of memory.
    - symptoms: The page takes ten seconds to load.
  confusable:
    - symptoms: One server died with a segmentation fault; its port refuses connections until it is restarted.
      expect: node-crash

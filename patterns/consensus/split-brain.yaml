id: split-brain
title: Split brain
status: stable
severity: critical
role: independent
summary: Two nodes act as leader, primary or master at the same time and both accept writes.
aliases: [dual primary, two masters, double leader, dual leader]
symptoms:
  - two nodes both say they are the master
  - writes accepted on both sides
  - old master accepts writes after the failover
  - two leaders with the same lease
  - data differs after the failover
  - the old primary returns and still thinks it is primary
  - clients write to the wrong master
  - two clusters after the partition
  - both halves keep running on their own
  - watchers disagree on which node is the master
  - acknowledged keys missing after failover
  - both nodes are primary
  - two nodes believe that they are leader
  - two masters at the same time
  - each side has its own master
  - both nodes take over as master
  - second master promoted while the first is still running
  - both sides of the partition accept writes
  - two instances are active at once
  - two controllers both acquired the lease
  - each half believes to be the whole cluster
  - two separate clusters formed from one
  - old primary returns and keeps its role
  - two pods labelled as leader
  - a node starts its own cluster instead of joining
  - failover while the old master is still alive
  - a node that was away still thinks it is in charge
  - rejoining node bootstraps a second cluster
  - two activations of the same actor at once
  - the same singleton runs on two nodes
  - old instance lives on while a new one is started elsewhere
  - new pod starts while the old one is still running
  - a second copy of the singleton is started
  - each node starts its own copy
  - several nodes claim the same role
  - two owners of one shard
  - two active schedulers run the same jobs
  - both sides promote a primary
  - virtual address is held by two machines
  - volume is mounted for writing on two nodes
  - both data centres are active
  - quorum is counted wrongly so that two majorities exist
  - two coordinators for one group
  - isolated leader keeps its role although it has no majority
  - cluster splits into two after a restart
  - two nodes own the same lock
  - more than one node owns the same shard or topic
  - two master nodes after the network came back
  - both servers say they are the master
  - two machines hold the same floating address
  - standby took over while the old primary was still serving
  - clients write to two different databases that should be one
  - there are two active controllers according to the logs
  - each half elected its own leader and went on
  - after the failover I have two primaries with different data
  - more than one scheduler is active and work is done by each of them
  - both gateways answer for the shared address
  - two copies of a program that must exist only once
  - the singleton runs on two hosts
  - each node thinks the other one is dead and takes over its disks
  - each router is master because neither hears the other
  - old master comes back and still behaves as master
  - two managers hold the lock at the same time
  - every node formed a cluster of its own
  - backup became active though the main one never stopped
  - both data centres accept orders on their own
  - dual active after the heartbeat cable was pulled
  - nodes disagree on who is in charge
  - asking different nodes for the master gives different answers
  - two pods carry the label primary
  - drbd says both sides are primary
  - after the upgrade two controllers hold the lease
  - both nodes of the pair mounted the volume
  - pgpool shows two primaries
  - redis has two masters for the same slots
  - two brokers claim to lead the partition
  - cluster resource runs on both hosts
  - each server became primary since the other did not answer
  - old leader still believes in its role while another one is elected
  - elasticsearch formed two clusters with the same name
  - both sites process payments since the link went down
  - a minority of two nodes went on as if it were the cluster
  - heartbeat lost, both machines active
  - two mons think they are leader
accounts:
  - Both machines think they are the master, and clients write to either.
  - After the cable was pulled each half chose its own boss and went on. Now there are two histories.
  - The backup was promoted while the old primary was still alive and took orders as well.
  - The virtual IP is up on both load balancers at the same time.
  - The old leader came back after the failover and did not notice that somebody else is in charge. Both accept writes.
  - Each node shows a member list with only itself in it and marks itself as leader.
  - Two nodes started at the same time and each made a cluster of its own instead of joining.
  - The standby took over because it could not see the active one, but that one was working the whole time.
  - Two schedulers run and every job is planned by both.
  - When the link between the sites broke, each site served its users alone, and now the records contradict each other.
  - The arbiter was reachable from neither, and still both sides continued as writable.
  - DRBD says it has found two primaries and refuses to connect.
  - Half of the brokers follow one controller and half of them the other.
  - Pacemaker started the database on both hosts because they couldn't see each other and fencing was off.
  - 'Elasticsearch with two master nodes and minimum master nodes of one: there were two clusters after a network glitch.'
  - Two Redis masters for the same shard after the failover, and both take writes from different clients.
  - Every server elected itself at first boot, since they were started before they could resolve each other.
  - For eleven minutes we had two primaries, and now some orders exist only in the one and some only in the other.
  - 'keepalived: both routers are MASTER.'
  - After the partition each side removed the other from its member list and went on as a complete cluster.
  - Hazelcast members form separate clusters when the pods come up at the same moment.
  - The replica was promoted by hand while the previous master was still reachable for half of the applications.
  - Two NameNodes active at the same time.
  - 'Akka: both sides downed each other and so each singleton runs twice.'
  - Both data centres accepted bookings for the same seats during the cut.
  - The witness was down as well, and then both nodes went online with the same volume.
  - Consul servers bootstrapped twice, we now have two leaders and different keys in each.
  - There are two bosses.
  - Both sides think that they're in charge.
  - Two servers are active where there should be one.
  - Each half went on alone and took orders.
  - The standby became active without the active one having stopped.
  - After cutting and healing the network a few times some nodes have one list for a key and some have another, and each client was told that its write had been stored.
  - Three nodes on one side and two on the other were all restarted during the cut, and both sides took appends to the same key.
  - The shared address answers from the second database host, whose log says MASTER, while the first one says the same about itself.
  - The two routers can see each other's announcements, 10 against 30, and still both keep the address 10.112.0.1.
  - Both of our nginx machines claim all of the forty addresses. The traffic happens to flow through one, but for how long?
  - I expected a clean handover between the two virtual machines. Instead the second one took the addresses and the first one didn't let go.
  - The primary was swapping and didn't answer, so the secondary was promoted. Minutes later the first one came to, and since then one can write into both.
  - The controller lost contact, queued up for the role again and meanwhile went on reconciling underneath the one that had taken over.
  - I stopped the machine with the leader pod. Now the cluster description lists two pods as leader.
  - Among our servers two consider themselves leader at the same moment; half of the clients report to the one, half to the other.
  - 'When the agent of one host restarts for a few seconds, in half of the cases we end up with two masters: the promoted one and the old one that was never turned into a replica.'
  - All machines of the cluster think it's their job to start the nightly workflow, so we get one run from each.
  - The service that must exist only once was started on both sides of the building when the link between them broke.
  - After a restart of the pod with the master our log store had two of them, and the new indices of one side were dangling afterwards.
  - Even in the latest alpha version one can get two parts of the search cluster that each have their own master and index documents.
  - I install it with three pods, and all three of them are master. When I scale to five, the new ones follow just one of these.
  - I ask the three sentinels who the master is, and each one gives me a different name.
  - After a forced restart of all machines every one of my three Redis nodes claims to be the master, and the monitors don't mind.
  - When the pods are all started at once, each sentinel follows its own master. The same after a reboot of the host.
  - The first broker was up long before the others as machines were missing. It's now a cluster of one, and the other two have founded their own.
  - Nodes 1 and 2 found each other, 3 to 5 found each other, and now I have two healthy clusters with different queues under one address.
  - I powered off node 1, the web server moved to node 2 and wrote files there. When node 1 is back, the disks refuse to sync since both have been changed.
  - Under load I shut down the primary of the MySQL group. A new one is elected, the old one is restarted, and it calls itself primary as well.
  - If both of our access control servers have been primary and their databases differ, they disconnect and wait for a human. Can't one side be thrown away automatically?
  - I unplugged the virtual network card of the leader and plugged it in again. All nodes see each other, and there are two leaders now.
  - The link of the master was down for a while, the standby became active, and after the repair neither of them steps back.
  - Since the upgrade both of my routers believe that they're the active one of the pair. I've wiped the second, and after a few reboots it's the same.
  - If the cable between our two address servers breaks, each thinks that its partner is dead and serves the whole pool. Won't two laptops get the same address then?
  - A firewall that comes back from a reboot hands out addresses and opens the hotspot, although its twin has been doing that for an hour.
  - Both firewalls are configured as the primary for giving out addresses, so neither of them listens to the other.
  - Half of the brokers say that broker 2 leads this partition, the others say broker 3. My consumer is sent back and forth with each refresh.
  - I shut down database pod 0 twice. Now pod 0 and pod 1 both pretend to be the primary, and the start-up log even complains of that.
  - Member A is cut off from B and C but stays up as the primary, while the other two choose a new one between them.
  - More than one unit believed that it was the primary, and our application went on writing to the wrong one. We lost these rows in the end.
  - With a shaky network between three database machines we ended up with two of them taking inserts, and the rows don't match.
  - The node that had been down restarts, ignores that another one was elected meanwhile, and sets itself up as the primary again.
  - I killed the main process on the primary. Ask replica 0 who's in charge and ask replica 1, and you get two different answers.
  - After a hiccup of the network both database pods are primary, nothing repairs that, and users see old data depending on where they land.
  - The manager's session expired, another manager took the lock, and the first one never let go of it. Both are primary and both give orders.
  - Three of five nodes were down, so I let the other two carry on alone. When the three came back they chose their own master as well.
signals:
  - { signal: clusters-merging, from: any, weight: 1 }
  - { signal: role-primary, from: any, weight: 3, times: 2 }
  - { signal: rival-leaders, from: any, weight: 3 }
  - { signal: stale-leader, from: any, weight: 3 }
  - { signal: leader-elected, from: any, weight: 1, times: 2 }
  - { signal: failover-started, from: peer, weight: 1 }
  - { signal: writes-discarded, from: culprit, weight: 3 }
  - { signal: replication-diverged, from: any, weight: 2 }
  - { signal: full-resync, from: culprit, weight: 1 }
  - { signal: partition-detected, from: any, weight: 1 }
expects:
  - a second node became primary before the first stepped down
  - the first keeps accepting writes, which clients on its side see as successful
  - after the partition heals, one is demoted and its writes are discarded
contradicts:
  - the old primary was down, or had stepped down, before the new one took over
  - the old primary rejected writes while it was partitioned
causes: [lost-update, state-divergence, split-brain-recovery, dirty-read]
confusable:
  - { pattern: network-partition, tell: 'A partition alone is not split brain; the old primary must have accepted writes.' }
  - { pattern: stale-leader, tell: 'A stale leader only serves or tries to write; here both have writes accepted.' }
  - { pattern: node-crash, tell: 'A failover after a crash leaves only one primary.' }
  - { pattern: vote-manipulation, tell: 'If both leaders have the same term, a vote was cast twice.' }
collect:
  - role of every node over time, with who accepted writes
  - replication positions of both primaries at the split and after it healed
  - fencing and minimum-replica settings
mitigations:
  - stop writes to one of the two immediately (read-only, fence, or take it off the network)
  - keep a copy of the data of the side that will lose
  - decide which side is authoritative, then rebuild the other from it
  - reconcile the writes of the losing side with their owners
  - require a minimum of connected replicas, leases or fencing so that it cannot happen again
advice:
  lasting: stop writes to one of the two leaders immediately (read-only, fence, or take it off the network); the fault is on <node>
  over:
    - "find what was written to <node> from <time> on and save it (backups, the clients' logs): the losing side's writes are discarded"
    - reconcile the writes of the losing side with their owners
    - make a leader reject writes when it loses its majority, or fence it before another is promoted
findings:
  two-leaders:
    score: { base: 0.1, sustained: 0.2, conflictingWrites: 0.25, previousActive: 0.2, ownClaim: 0.2, elected: -0.3, failover: -0.3, requested: -0.5 }
    title:
      - <previous> and <leader> were both leader for <duration>
      - <leader> became leader, and <previous> may also still be leader
    summary:
      - <leader> became leader at <time>, and no line shows that <previous> had stepped down or failed.
      - One of them gave up the role at <end>.
      - <conflictingWrites?>Their histories diverged, or writes were discarded afterward.
      - <!previousActive?>The logs do not show whether <previous> still accepted writes.
    advice:
      lasting: '<!previousActive?>check the role of <previous>: this is a split brain only if it still accepts writes'
    against:
      elected: <leader> won an election, so <previous> had no majority to commit with
  reported:
    score: { base: 0.65, repeats: 0.1, sustained: 0.1, severalObservers: 0.05, errorLevel: 0.05, infoOnly: -0.45, duringMaintenance: -0.3 }
    title: two instances are active where only one is allowed (<node>)
    summary: <lines>.
verify:
  - exactly one node accepts writes, and the other one follows it; both hold the same data
  - 'writes from the losing side that were not kept, merged or reported; repeat the partition in a test and confirm that one side rejects writes'
provoke: |
  # Redis: a primary and its replica; the replica is promoted while the primary still serves.
  for port in 7001 7002; do
    redis-server --port $port --save '' --repl-diskless-sync-delay 0 --daemonize yes
  done; sleep 1
  a() { redis-cli -p 7001 "$@"; }; b() { redis-cli -p 7002 "$@"; }
  b REPLICAOF 127.0.0.1 7001; sleep 3
  b REPLICAOF NO ONE                       # the failover that does not fence a
  a SET from-a 1; b SET from-b 1           # both say OK
  a ROLE | head -1; b ROLE | head -1       # master, master
  a REPLICAOF 127.0.0.1 7002; sleep 3      # recovery: a is demoted
  a EXISTS from-a; a EXISTS from-b         # 0, 1: an acknowledged write is gone
  a SHUTDOWN NOSAVE; b SHUTDOWN NOSAVE
  # Prevention: CONFIG SET min-replicas-to-write 1 on a. After the failover its writes are rejected with
  # NOREPLICAS.
metrics:
  - nodes that claim the primary role; Kafka ActiveControllerCount summed over brokers
  - writes per second and node
  - connected replicas per primary (connected_slaves in Redis INFO)
alerts:
  - more than one node claims the primary role for longer than one heartbeat interval; this never happens in a healthy cluster
  - a primary accepts writes with no connected replica for 10 seconds; if it is the isolated side, each such write will be lost
incidents:
  - { title: 'October 21 post-incident analysis', url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/", system: MySQL and Orchestrator }
  - { title: 'Jepsen, Redis-Raft 1b3fbf6: split brain leads to lost updates', url: "https://jepsen.io/analyses/redis-raft-1b3fbf6", system: Redis-Raft }
  - { title: 'Leadership was not revoked when establishing it failed; two servers could function as a leader', url: "https://github.com/hashicorp/nomad/pull/3890", system: Nomad }
  - { title: 'Call me maybe, RabbitMQ', url: "https://aphyr.com/posts/315-call-me-maybe-rabbitmq", system: RabbitMQ }
references:
  - { title: 'Asynchronous replication with failover: several primaries at once in Redis Sentinel', url: "https://aphyr.com/posts/287-asynchronous-replication-with-failover" }
  - { title: 'Log messages of a repmgr standby that promoted itself while its primary was up', url: "https://github.com/bitnami/bitnami-docker-postgresql-repmgr/issues/118" }
false_positives:
  - a planned switchover in which the old primary is demoted first
  - a system with several writers by design, such as multi-primary replication
cases:
  fires:
    - symptoms: After the failover both database servers are primary and both accept writes.
    - logs: |-
        10:00:00 db-1 promoted to primary
        10:00:01 db-1 is now the primary
        10:00:04 db-2 promoted to primary
        10:00:05 db-2 is now the primary
  quiet:
    - symptoms: The primary crashed and was down; its standby took over within seconds.
    - symptoms: The network between the racks was cut for a minute; the smaller side stopped serving.
  confusable:
    - symptoms: The former leader was paused, lost its lease, woke up and still sent writes, which were fenced.
      expect: stale-leader

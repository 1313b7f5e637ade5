id: quorum-loss
title: Quorum loss
status: stable
severity: critical
summary: Fewer members are alive or reachable than a quorum requires, so writes and often reads stop.
aliases: [no quorum, lost majority, cluster has no leader, insufficient replicas]
symptoms:
  - cluster unavailable after losing two of three nodes
  - no leader can be elected
  - not enough replicas to accept writes
  - all writes time out
  - cluster is read-only
  - too many nodes or disks are offline to start
  - waits for a minimum number of disks or servers to come online
  - all members were restarted and none becomes primary
  - non-primary component, no queries answered
  - servers are up and still have no leader
  - failover is not authorised because too few watchers agree
  - storage refuses writes for lack of online drives
  - cluster does not recover on its own after an outage of all nodes
  - majority of members is down
  - only one of three nodes is left and it refuses requests
  - two of three members crashed
  - whole cluster was shut down at once and does not come up
  - after a restart of all nodes no leader is elected
  - each node waits for the others
  - cluster lost its majority
  - not enough replicas for quorum
  - writes refused because too few copies are alive
  - an operator has to bootstrap by hand
  - no broker becomes leader
  - cluster never gets a leader
  - insufficient number of drives or nodes online
  - minority side stops serving
  - half of the nodes are gone and the rest does not serve
  - node waits for quorum at start
  - chain halts because too little voting power is online
  - majority cannot be reached any more
  - not enough voting power
  - too few validators online
  - replicas below the minimum
  - not enough in-sync replicas
  - lost half of the members
  - cluster loses quorum and stops
  - one of two nodes fails and the other stops too
  - no quorum after scaling down
  - members removed until no majority is left
  - never reaches quorum at start
  - volume never regains quorum
  - election needs more voters than are alive
  - only a minority is up
  - node refuses to serve because it cannot see enough others
  - insufficient peers
  - service stays sealed or closed until a majority is there
  - one of our two servers died and the other one refuses to work alone
  - more than half of the machines are off, the remaining ones are read-only
  - nothing can be written since we lost the second of three servers
  - the surviving node does not take over because it is alone
  - network halted since too many validators are offline
  - not enough members online, waiting for others
  - after the power cut only a minority came back and the database does not open
  - cannot remove the dead members because that needs a vote
  - we scaled from three to one and the rest is stuck
  - raft group has a single live member left and no leader
  - some ranges lost two of their three replicas and are unavailable
  - object store says it cannot reach enough drives
  - with two nodes the loss of either one stops everything
  - remaining keeper has no majority, tables turned read-only
  - monitor commands hang as only one monitor of three is up
  - blocks are no longer produced after one large signer went away
  - service refuses to start until more peers have joined
  - storage node was removed by force and its shards have no leader now
  - how can I force the last server to accept writes again
  - members do not know each other any more, so none gets enough votes
  - less than two thirds of the stake is signing
  - both other voters are unreachable, so it demoted itself
  - a restore of all servers leaves each waiting for the rest
  - after the zone outage two of the three replicas are missing and the table is not available
  - etcd has no leader with one of three members left
  - galera node reports non-primary and refuses queries
  - group replication blocks because the majority is unreachable
  - election cannot succeed because voters that no longer exist still count
  - consul servers wait for bootstrap expect
  - the cluster was scaled down too fast and lost its voters
  - vault cannot be unsealed because its storage has no leader
  - insufficient replicas to satisfy the consistency level
  - unavailable shards since two data nodes died
  - corosync without quorum stops all resources
  - proxmox says no quorum and I cannot change anything
  - the arbiter was down too, so no primary could be elected
  - minority partition demotes its primary
  - sentinel has not enough votes to start a failover
  - chain needs 67 percent of the voting power and has 60
accounts:
  - Two of the three servers are gone and the one that is left refuses to do anything.
  - After we removed a few machines the rest says that there are not enough of them and takes no writes.
  - The whole store is read only since the second zone went down; there is no majority any more.
  - I stopped one of two nodes to test high availability and now the other one has no leader either.
  - 'Nothing can be scheduled: the managers can''t elect anyone because most of them are lost.'
  - We scaled from five to two and the remaining ones wait for members that do not exist any longer.
  - After the power came back only one of the servers was started. It sits there waiting for the others and serves no client.
  - Writes fail because fewer copies are in sync than the topic demands.
  - The surviving member keeps asking for votes and gets none, as the rest is down.
  - The cluster of two with one machine off is dead in the water. I thought one could carry on alone.
  - How do I bring it back when more than half of the managers have been destroyed for good?
  - The dashboard says unhealthy, no leader. Four of seven hosts are unreachable.
  - Object store answers with write errors because too few drives are online.
  - A minority is left after the fire in the data centre and it must not take over by itself.
  - It lost its replica set majority, the last node stepped down to secondary and now the application can't save anything.
  - I have a cluster of three. Two were deleted by the autoscaler, and the last one hangs and says that it has no leader.
  - Cannot reach majority, so the keyspace is not writable.
  - NOT_ENOUGH_REPLICAS for each message we produce since two brokers are in maintenance.
  - Vault is sealed on two nodes and the third one can't do anything alone.
  - 'docker swarm: The swarm does not have a leader. It''s possible that too few managers are online.'
  - 'Galera: WSREP has not yet prepared node for application use, after two of three were shut down.'
  - Consul says "No cluster leader". I had forced out the dead servers, but it still counts them.
  - 'Cassandra: not enough replicas available for query at consistency QUORUM, 2 required but only 1 alive.'
  - Both nodes in the second rack were switched off for an hour, and so the remaining two of four could not elect anyone.
  - The member list has five entries although three of them were never started again, so it can't get more than half of the voices.
  - MinIO read quorum could not be established since half of the disks have failed.
  - We lost two of the three virtual machines with their disks. How can the last one be forced to go on?
  - RabbitMQ quorum queues are not available since the majority of their members is off.
  - The fallback site has only one voter and can't decide on its own.
  - 'Restoring a single member from backup isn''t enough: it waits for its old colleagues.'
  - I've picked one machine as the new master and removed the others, but the removal isn't accepted as long as the others are gone. Is there an emergency reset?
  - Two of three units were destroyed. I've added fresh ones, and the survivor is still waiting for the dead addresses and serves nobody.
  - 'With two nodes, stop both and start only the old master again: it rejects each write until the other one is there as well.'
  - Somebody deleted two of three copies by mistake. The last one has all the data and yet the tablet is unusable; we had to copy files by hand.
  - The single instance left standing can't even register a new colleague, since for that it would need the ones that are dead.
  - Most of our controllers are lost, and the remaining one won't let me add or remove any. I'd need a command to start over from this one.
  - One of the orchestrators went down, not even the active one, and since then the others can't choose who is in charge. We have only two left of what's configured.
  - Two managers, one worker. I demoted one manager, and "docker node ls" says that more than half of the managers have to be online.
  - I let two managers leave with --force and thought that one is enough. It still counts them and does nothing.
  - While I was replacing the machines of the managers one by one, the whole swarm was gone as soon as I had taken down the last old one.
  - I have three managers and pulled the plug of two. Why doesn't the last one simply take over and let me manage my services?
  - The front end that was in charge can't reach its database any more but is still counted, and the remaining ones are too few to elect anybody.
  - Five machines, and I rebooted the two that happen to be masters. Now kubectl hangs on all of the rest.
  - When I scale from three brokers to two the producer that wants three confirmations gets nothing through any more.
  - 'The connector can''t store its configuration: one copy is in sync and the topic wants two. It retries endlessly.'
  - There are two brokers and each message needs both. Thus, as soon as the test takes down one of them, sending fails.
  - The topic is set to need every broker, so taking a single one out for maintenance is enough to stop our producers.
  - What if more than a third of the validators fail at once? As I read it, the chain stops then and can't even vote them out, as that would need a block.
  - 'I tried it with three validators: take down two, and there are no more blocks.'
  - One validator went offline at noon, and the last block is from noon, too. There are only a few of us.
  - Google has banned some thirty people who ran a validator in its cloud. All their machines were switched off the same morning, and the network stopped.
  - After the update about half of the block creators didn't come back. Height 2193 is the last one until I put the others online.
  - Someone staked and is now in the list of validators but doesn't run a node. Since then no new blocks are made.
  - One party got more than two thirds of the stake and then simply turned its machine off. That was the end of the testnet.
  - I set the key store to zero pods for the weekend and back to three on Monday. None of them becomes ready; they can't start without the others.
  - With two of three nodes stopped my consumers get nothing. What I publish seems to be kept back until a second one is started.
  - I have a queue on nodes A and B. I stop A, and I can neither publish nor read at B, although it has all of the messages.
  - Three of five brokers are lost with their disks. Do I have to rebuild everything, or can the other two be made to go on?
  - All twelve storage servers were stopped. I start six of them, as I only want to read, and nothing comes up.
  - Of six brokers up to two may be down. With three down no sensor can connect any more, while the other protocol still works.
  - Some of my six hosts had trouble overnight, and now every other call tells me that too few managers are online. The list shows most of them as Unknown.
  - I took down two of the three servers. The third was up the whole time, yet its key page only shows an internal server error.
  - It ran alone and was its own leader. I added a second server, stopped that one again, and since then there's "No cluster leader".
  - Two nodes were destroyed for good. Some of the tablets had two of their three copies there, and the third copy waits for colleagues that won't return.
  - When most of the leading Redis nodes are lost at once no replica is promoted any more, and we have to delete the whole cluster and start over.
  - The data centre took three of our five search nodes with it. The other two are in good health and call themselves non-primary.
  - I closed the first of our two servers. On the second I can look at everything, but saving a country's name fails with "no enough nodes online".
  - One of three servers is back after a repair and copies data from another. For forty minutes nobody can save, because only one counts as online.
  - Five of our eight machines were taken away while a write was on its way. The call never returns, in spite of the timeout I gave it.
  - I powered off control machines 0 and 1. Number 2 is on and healthy, but the API doesn't answer any more.
  - With one server everything worked. I added a second, took it away again, and now the first one's API is dead too.
  - If I stop one master its replica takes over. If I stop two of the three at the same moment, no replica does, and everything stays down.
  - I replaced three search masters by three new ones and scaled the old set to zero. Since that moment the cluster has been unavailable.
signals:
  - { signal: quorum-lost, from: any, weight: 3 }
  - { signal: leader-stepped-down, from: any, weight: 2 }
  - { signal: leader-lost, from: any, weight: 2 }
  - { signal: election-started, from: any, weight: 1 }
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: peer-unreachable, from: any, weight: 1 }
expects:
  - at least half of the voting members are down, silent or unreachable at the same time
  - the remaining members keep starting elections and none wins
  - writes fail everywhere until a member returns
contradicts:
  - a leader was elected and served throughout
  - a majority of members was up and connected
causes: [consensus-timeout, retry-storm, latency-spike, throughput-collapse, cascading-failure, message-loss, message-delay, split-brain-recovery]
confusable:
  - { pattern: leader-election-churn, tell: 'In election churn leaders are elected and then lost; without a quorum none is elected.' }
  - { pattern: network-partition, tell: 'If the missing members are running on the other side of a partition, the partition is the cause.' }
  - { pattern: node-crash, tell: 'One crash in a three-node cluster leaves a quorum.' }
  - { pattern: consensus-timeout, tell: 'If a leader exists and some writes commit, the majority is available but slow.' }
collect:
  - list of voting members and the state of each
  - the last log lines of the missing members
  - membership changes in the preceding days (a dead member never removed)
mitigations:
  - bring back one of the missing members; this is the fastest way to recover
  - fix what took them down (disk, network, crash) before any forced reconfiguration
  - only if their data is permanently lost, restore from a snapshot or force a new cluster on the member with the newest data
  - remove dead members from the configuration before adding new ones
advice:
  lasting: bring back one of the missing members (<node>); this is the fastest way to recover
  over:
    - check that <node> caught up, then find what they had in common at <time> (host, rack, switch, a restart that did not wait)
    - 'notify the owners of failed requests: a write that timed out may or may not have been applied'
    - spread the members so that no single failure takes down a majority
findings:
  members-down:
    score: { base: 0, majority: 0.3, stated: 0.25, leaderless: 0.15, votes: 0.15, sustained: 0.15, leaderElected: -0.4, planned: -0.2, duringStartup: -0.4 }
    includes: [node-crash, crash-loop, process-pause, network-partition, asymmetric-partition]
    title:
      - 'quorum lost: <absent> unavailable, <left> of <total> left'
      - 'quorum lost: <absent> unavailable'
    summary:
      - <during>, <absent> were unavailable at the same time.
      - <planned?>All of them had been shut down gracefully.
      - <leaderless?><lines>.
      - <!votes?>No line mentions voting; if the nodes serve independently, these are simultaneous failures and no quorum was lost.
    against:
      leaderElected: the remaining members elected a leader
      no-majority: most members were still available
  no-majority:
    score: { base: 0.2, stated: 0.1, everyMember: 0.1, sustained: 0.45, repeats: 0.05, duringStartup: -0.6, briefRestart: -0.4 }
    includes: [node-crash, network-partition, asymmetric-partition, membership-flapping]
    title: ['quorum lost: no leader for <duration>', 'quorum lost: no member can reach a majority']
    summary:
      - <during>, <reporters> were running but had no leader.
      - Members lost contact with each other, and no line shows that any group of them elected a leader.
  reported:
    score: { base: -0.05, stated: 0.25, everyMember: 0.25, sustained: 0.25, repeats: 0.1, duringStartup: -0.6, briefRestart: -0.25 }
    title: ['<stated?><reporters> reported too few members for a quorum', '<reporters> had no leader']
    summary:
      - <lines>.
      - <missing> could not be reached at that time.
      - <!missing?>The logs do not show which members were missing.
    against:
      no-everyMember: other members reported no loss of their leader or quorum
verify:
  - a write succeeds, and every member reports the same leader and the same log position within seconds
  - 'writes lost in a forced reconfiguration; compare the latest acknowledged writes with the stored data'
provoke: |
  # Three etcd members on one machine; two are killed.
  peers=m1=http://127.0.0.1:12381,m2=http://127.0.0.1:12382,m3=http://127.0.0.1:12383
  for i in 1 2 3; do
    etcd --name m$i --data-dir m$i --initial-cluster $peers \
      --initial-advertise-peer-urls http://127.0.0.1:1238$i --listen-peer-urls http://127.0.0.1:1238$i \
      --advertise-client-urls http://127.0.0.1:1237$i --listen-client-urls http://127.0.0.1:1237$i >m$i.log 2>&1 &
    echo $! >m$i.pid
  done; sleep 4
  kill -9 $(cat m2.pid m3.pid); sleep 4
  ETCDCTL_API=3 etcdctl --endpoints 127.0.0.1:12371 --command-timeout=3s put k v
  curl -s 127.0.0.1:12371/metrics | grep '^etcd_server_has_leader'
  tail -4 m1.log; kill -9 $(cat m1.pid)
  # Expected: the write fails, has_leader is 0, and the survivor becomes candidate and requests votes
  # without a response. Start m2 again with the same command: a leader is elected at once.
metrics:
  - healthy voting members versus the quorum size
  - etcd_server_has_leader per member
  - etcd_server_proposals_pending, etcd_server_proposals_failed_total
  - Kafka OfflinePartitionsCount and partitions below their minimum in-sync replicas
alerts:
  - healthy voters equal the quorum size; page now, because the next failure stops the cluster
  - etcd_server_has_leader is 0 for a minute on any member; an ordinary election takes seconds
  - Kafka OfflinePartitionsCount above 0; such a partition can neither be written nor read
incidents:
  - { title: 'Stream has no quorum and stalls', url: "https://github.com/nats-io/nats-server/issues/4044", system: NATS }
  - { title: 'Two of three pods deleted; the operator ends with lost quorum and does not recover the cluster', url: "https://github.com/coreos/etcd-operator/issues/1972", system: etcd }
  - { title: 'etcd is unable to recover when quorum is lost', url: "https://github.com/helm/charts/issues/9664", system: etcd }
references:
  - { title: 'Log messages of streams and consumers without quorum', url: "https://github.com/nats-io/nats-server/issues/2737" }
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
  - { title: 'Kafka, broker and controller metrics', url: "https://docs.confluent.io/platform/current/kafka/broker-metrics.html" }
  - { title: 'Transient and permanent quorum loss, and recovery', url: "https://github.com/gardener/etcd-druid/pull/446" }
  - { title: 'Log messages of a Temporal ring without hosts', url: "https://github.com/temporalio/temporal-render-simple/issues/7" }
  - { title: 'Log messages of Vault without an active node', url: "https://github.com/hashicorp/vault/issues/20336" }
false_positives:
  - a cluster that is still forming has no quorum until enough members are up
  - a planned shutdown of the whole cluster
cases:
  fires:
    - symptoms: After two of three nodes failed the rest has no majority and refuses all writes.
    - logs: |-
        2026-03-01 10:00:00 [Note] WSREP: Received NON-PRIMARY.
        2026-03-01 10:00:01 [Warning] WSREP: no quorum, the node is not in the primary component
  quiet:
    - symptoms: The leader was moved to another node on purpose and nothing else happened.
    - symptoms: The disk of the leader needs two seconds for an fsync.
  confusable:
    - symptoms: A leader is elected again every minute and loses the role soon after, while all three servers are up.
      expect: leader-election-churn

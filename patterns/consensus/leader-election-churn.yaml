id: leader-election-churn
title: Leader election churn
status: stable
severity: critical
summary: Leadership changes repeatedly, and little work gets done between elections.
aliases: [election storm, unstable leader, leadership flapping, frequent leader changes]
symptoms:
  - leader changes every minute
  - elections keep happening
  - term increases quickly
  - leader steps down and another is elected repeatedly
  - controllers lose their lease again and again
  - controllers lose and regain their lease
  - a new leader is elected again and again
  - terms climb
  - followers time out on heartbeats and campaign
  - leader lost for a moment every minute
  - leader changes again and again
  - leadership hops from one node to another
  - a new election every few seconds
  - leader cannot send its heartbeats in time and is replaced
  - restarting one follower makes the leader step down
  - member that rejoins disrupts the leader with a higher term
  - leader lost and elected again many times
  - controller lease lost and taken over repeatedly
  - constant failovers
  - leadership is unstable
  - failover back and forth between two nodes
  - elections happen all the time
  - caught in a loop of elections
  - candidates time out and raise the term each time
  - split votes again and again
  - master is re-elected every few minutes
  - active controller changes constantly
  - leader is lost as soon as it is elected
  - primary changes many times a day
  - leader resigns and is elected again
  - two members compete for leadership without end
  - lease holder changes all the time
  - a slow node causes elections
  - failover happens every night
  - the active controller changes several times an hour
  - a new leader is picked every few minutes for no visible reason
  - leadership moves from machine to machine all day
  - the term number goes up and up
  - everybody becomes candidate, nobody stays leader
  - we get failover mails every night
  - the primary role jumps between two servers
  - leader loses its lease and wins it back seconds later
  - controller restarts since it could not renew its lock in time
  - each slow moment of the disk triggers another election
  - a restarted node forces a new vote although the current leader is fine
  - lost leadership, acquired leadership, lost leadership in the log all the time
  - replicas vote again and again and no one wins for long
  - the master steps down under load and another takes its place, then that one steps down
  - operator pod exits with leader election lost
  - sentinel switches master several times a day
  - alert on the number of leader changes
  - the elected scheduler is replaced before it has done anything
  - a lagging member keeps disturbing the others with higher terms
  - active and standby swap roles constantly
  - the cluster is without a leader for seconds at a time, many times a day
  - role is revoked and granted again on each short interruption
  - followers start elections although the leader is alive
  - no stable leader since the upgrade
  - heartbeats of the leader arrive too late and the followers campaign
  - pre-vote is not enabled and a returning node disrupts the leader
  - election timeout is too short for the link between the regions
  - lock in the coordination service changes its owner all the time
  - controller epoch increases every few minutes
  - frequent failovers without a crash
  - candidate, follower, candidate, follower
  - leader is re-elected each time a backup runs
  - leadership of the partitions moves back and forth between brokers
  - the master resigns and is chosen again
  - every node thinks the election has to start anew
  - patroni switches the primary several times a night
  - leader lease expires under high load and somebody else takes it
  - new term every couple of seconds
accounts:
  - Every few minutes another server is in charge, although none of them has gone down.
  - The role of primary hops around between the three nodes and each hop costs us a few seconds of errors.
  - The active scheduler gives up its lock because it could not renew it in time, exits, and another pod picks it up. Dozens of times a day.
  - A new master was voted in eleven times this night. Network and machines look fine.
  - The controller pod restarts again and again with "lost lease". It seems the API server answers too slowly for it to stay in charge.
  - Partitions change their leader all the time, so producers keep getting told that they ask the wrong broker.
  - Under heavy disk load followers stop hearing from the leader for a second and call a new vote. Then it starts over.
  - The term number is over nine thousand after one week.
  - No sooner is a leader chosen than it resigns and the voting begins anew.
  - Sentinel promotes one, then the other, then the first one again within a quarter of an hour.
  - We see elections all day long since we moved the quorum to slow virtual machines.
  - Failover happens for no visible reason several times per day and the old primary comes back as a secondary each time.
  - The member that was away comes back with a higher term and forces everybody to vote again and again.
  - 'Leader changes seen: 300 in a day. Each time, requests fail for a moment.'
  - The scheduler loses the lease whenever the API is slow, shuts down on purpose, and a standby goes on. Half an hour later the other way round.
  - With the default election timeout our three nodes on slow disks never keep a leader for longer than a few minutes.
  - In the log one sees "became candidate", "became leader", "stepped down" over and over.
  - Kafka reassigns the controller all the time since its session with ZooKeeper keeps expiring.
  - One flaky node calls a vote every ten seconds and so disturbs a group that was working well.
  - MongoDB primary changes about once an hour, with the message that an election was called because the primary wasn't seen.
  - The coordinator role moves from one instance to another each minute, and each new one starts its initialisation anew.
  - Patroni demotes the master since it could not update the key in the store in time. Five minutes later the same with the new one.
  - Leadership isn't stable, preferred leader election undoes what the failover did, back and forth.
  - After I added a fourth member, they vote all the time.
  - 'Two replicas of the controller take turns: one acquires the lock, fails to renew, and the other one gets it.'
  - Tablets report a new leader every few seconds while compaction is running.
  - The leader changes all the time.
  - No one stays in charge for more than a minute.
  - They vote again and again.
  - The active instance keeps giving up its role, and another one takes it for a short time.
  - One failover after another, for no reason.
  - Every now and then one of them doesn't hear from the boss for long enough and takes over itself, and in between my requests time out.
  - Three machines with a generous five seconds of patience, and still another one is in charge each time I look.
  - Five strong, idle machines with 0.3 ms between them, and the leadership changes several times an hour. "Heartbeat near election timeout" is everywhere in the logs.
  - I'm trying it out with three processes on one virtual machine. Writes hang at random, and the log says "leader changed from machine1 to machine3" and back.
  - Since I applied the patch the front ends start a new election every few seconds and hardly ever get one done.
  - Elections are triggered over and over in our production cluster with one server per zone, and I don't know how to find out why.
  - About every five minutes another replica leads, on an idle bus. With one second in place of half a second it's nearly gone.
  - Whenever we read and append a lot, the others believe that the leader is dead. It comes back, must truncate its data, and soon they vote again.
  - 'It''s always the same node that gets elected: it gives up on its own, and a few minutes later it''s in charge once more.'
  - During the nightly test run the primary moved six times within 100 minutes. No test fails from it, but it isn't healthy.
  - The operator pod restarts every so often with "leader election lost", and each time all of its work begins from the start.
  - Our admission pods shut down one after the other with "stopped leading". As soon as the next one has taken over, it goes the same way.
  - Scheduler and controller manager on all masters restart every day for no known reason; the network is fine.
  - It got the lock at 9:06, couldn't extend it in time, restarted, and got it again. That repeats all day.
  - While I install the network plugin in my test cluster the controller loses its lock and restarts, several times in a row.
  - 73 restarts in 20 days on staging but only 7 in production. Just before each one it says that it's no longer the leader.
  - Two of the monitors each start a failover of their own, so the master moves from .11 to .12 to .13 in less than a minute.
  - 'It ran well for a week and then went crazy: the master was replaced every few minutes for ten days, although each was back within a second.'
  - The master goes from .10 to .11 at 13:35, back at 13:38, and to .11 again twenty seconds later. Our Java clients hate it.
  - After I kill the master another one is promoted, and half a second later that one is replaced, too, and so on. I've set 500 ms for "down".
  - Several times today the database moved to another host without any error before it. CPU and memory are normal; it only says it could not update its lock.
  - At 0:21 the primary demoted itself and one second later promoted itself again, on the same host. All connections were cut for nothing.
  - The broker log is full of "not the leader for that partition", and the controller resigns each time its session has run out.
  - When a further node joins the group the present leader sometimes resigns, and from then on they vote without end.
  - I took the voting right from a server while it was offline. Since it's back the others lose their leader again and again.
  - Each time one of the three servers is rebooted and rejoins, a fresh election takes place although there was a healthy leader.
  - I pull the cable of a server that isn't even the leader. When I plug it in again, the leader steps down and they start voting.
  - Hundreds of lines "new consumer leader" for the same handful of streams within seconds, and my services lose their subscriptions each time.
  - 'At ten in the evening the log explodes: thousands of consumers get a new leader, and a few minutes later another one.'
  - The service registry reports a new leader several times a second. That doesn't sound healthy to me.
  - Became leader at 09:29:20, lost it at :21, became leader at :23, lost it in the same second. After some time the node doesn't respond at all.
  - There has to be a pause after a failover. Otherwise one replica after the other is promoted and found to be at fault until none is left.
  - The tool is started anew for each failover and remembers nothing, so there's nothing that keeps it from doing the next one a minute later.
  - I kill the head node, another one takes over, fine. I start the first one again and it grabs the role back from a healthy successor.
  - 'Restart counter of the scheduler: 122. Each time it starts, gets the lock, works for some minutes, and has lost it again.'
  - A single failed check is enough to move the app's primary to another machine, so every hiccup of the network means a move there and back.
  - 'Under heavy load our chain does nothing but elect: a new vote every two seconds, term 284, 285, 286, 287.'
  - With member A unplugged, B is leader for some seconds, then C, then B again, and they don't stop taking turns.
  - When there's a lot to write the leader steps down, and the terms race from 260 to 287 before someone stays. Posts time out meanwhile.
  - Whenever a write to disk takes a bit long, a follower calls for a new vote, though the leader is alive and well.
signals:
  - { signal: election-started, from: any, weight: 2, times: 2 }
  - { signal: leader-elected, from: any, weight: 2, times: 2 }
  - { signal: leader-lost, from: any, weight: 2, times: 2 }
  - { signal: leader-stepped-down, from: any, weight: 2, times: 2 }
  - { signal: higher-term-seen, from: any, weight: 1 }
  - { signal: heartbeat-late, from: culprit, weight: 2, times: 2 }
expects:
  - three or more leaders or terms in a short time
  - heartbeats that are late or lost before each election
  - client errors around each change
contradicts:
  - one election after one fault, and then a stable leader
  - no leader is ever elected
causes: [state-divergence, lost-update, replication-lag, latency-spike, consensus-timeout, throughput-collapse, stale-leader]
confusable:
  - { pattern: quorum-loss, tell: 'Without a quorum, terms increase but no candidate wins.' }
  - { pattern: slow-disk, tell: 'If the leader''s disk is slow before each loss, the disk is the cause.' }
  - { pattern: asymmetric-partition, tell: 'If the same node always starts the election while the others still reach the leader, its link is the cause.' }
  - { pattern: membership-flapping, tell: 'If one member keeps leaving and rejoining and elections follow, that member is the cause.' }
  - { pattern: process-pause, tell: 'If each leader stops logging and then steps down, pauses are the cause.' }
collect:
  - term, leader and time of every change on all members
  - disk sync times, garbage-collection pauses and CPU of the leader before each loss
  - round-trip time between members versus heartbeat and election timeouts
mitigations:
  - find which node starts the elections and why it misses heartbeats (disk, CPU, pause, link)
  - remove that cause; move the member or the noisy neighbor
  - raise heartbeat and election timeouts to at least ten times the round-trip time between sites
  - enable pre-vote and check-quorum
advice:
  lasting: find which of <node> starts the elections and why it misses heartbeats (disk, CPU, pause, link)
  over:
    - find what made <node> miss heartbeats from <time> on (sync times, CPU, garbage collection, packet loss)
    - raise heartbeat and election timeouts to at least ten times the round-trip time between sites
    - enable pre-vote and check-quorum
findings:
  leaders-stall:
    score: { base: 0.3, changes: 0.15, stalledLeaders: 0.55 }
    includes: [process-pause, network-partition, asymmetric-partition, membership-flapping, quorum-loss]
    title: [leadership changed <count> times in <duration>, leadership changed <count> times]
    summary:
      - <leaders> became leader in turn <during>, each only briefly.
      - <node> each stalled or became unreachable while leading, which suggests that the fault follows the leader role, not one node.
    advice:
      lasting: find what stalls whichever member is leader (garbage collection, CPU limit, disk syncs or network load)
      over: find what stalled whichever member was leader (garbage collection, CPU limit, disk syncs or network load)
  frequent-changes:
    score: { base: 0.25, changes: 0.45, stalledLeaders: 0.15 }
    title: [leadership changed <count> times in <duration>, leadership changed <count> times]
    summary: <during>, leadership changed <count> times among <leaders>, and no leader lasted long.
  reported:
    score: { base: 0.25, repeats: 0.15, sustained: 0.1, severalObservers: 0, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: <node> reported repeated failovers
    summary: <lines>.
verify:
  - one leader and one term for at least an hour of usual load, no late heartbeats
  - 'slower failovers if election timeouts were raised; kill the leader in a test and measure one'
provoke: |
  # Three etcd members on one machine; each leader in turn is paused past the election timeout of 1 s.
  peers=m1=http://127.0.0.1:12381,m2=http://127.0.0.1:12382,m3=http://127.0.0.1:12383
  for i in 1 2 3; do
    etcd --name m$i --data-dir m$i --initial-cluster $peers \
      --initial-advertise-peer-urls http://127.0.0.1:1238$i --listen-peer-urls http://127.0.0.1:1238$i \
      --advertise-client-urls http://127.0.0.1:1237$i --listen-client-urls http://127.0.0.1:1237$i >m$i.log 2>&1 &
    echo $! >m$i.pid
  done; sleep 4
  for n in 1 2 3; do
    for i in 1 2 3; do
      curl -s -m 1 127.0.0.1:1237$i/metrics | grep -q '^etcd_server_is_leader 1' && leader=$(cat m$i.pid)
    done
    kill -STOP $leader; sleep 3; kill -CONT $leader; sleep 2
  done
  curl -s 127.0.0.1:12371/metrics | grep -E '^etcd_server_(leader_changes|has_leader)'
  grep -hE 'became leader|lost leader' m?.log; kill -9 $(cat m?.pid)
  # Expected: the term rises with each round, 'lost leader' and 'became leader' alternate between members.
metrics:
  - etcd_server_leader_changes_seen_total, etcd_server_is_leader, raft term
  - etcd_server_heartbeat_send_failures_total
  - etcd_disk_wal_fsync_duration_seconds, 99th percentile, on the leader
  - etcd_network_peer_round_trip_time_seconds versus the heartbeat interval
  - Kafka LeaderElectionRateAndTimeMs and ActiveControllerCount
alerts:
  - more than 3 leader changes within an hour; a rolling restart of three nodes causes at most that many
  - a late heartbeat on the leader twice within 5 minutes; this precedes loss of leadership and leaves time to act
  - the sum of ActiveControllerCount over all Kafka brokers is not 1
incidents:
  - { title: 'Frequent leader elections behind a slow disk', url: "https://github.com/etcd-io/etcd/issues/13587", system: etcd }
  - { title: 'Frequent leader elections under Kubernetes', url: "https://github.com/etcd-io/etcd/issues/13169", system: etcd }
  - { title: 'Cluster loses leadership, with late heartbeats between the servers', url: "https://github.com/hashicorp/nomad/issues/1369", system: Nomad }
  - { title: 'Cluster is unstable as leader election keeps triggering', url: "https://github.com/hashicorp/nomad/issues/4330", system: Nomad }
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd }
references:
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
  - { title: 'etcd alerts, including the number of leader changes per hour', url: "https://docs.mirantis.com/mosk/26.2/ops/stacklight-operations/alerts/generic/etcd-alerts.html" }
  - { title: 'Kafka, broker and controller metrics', url: "https://docs.confluent.io/platform/current/kafka/broker-metrics.html" }
false_positives:
  - one or two elections while a cluster forms
  - one leader change for each step of a rolling restart
cases:
  fires:
    - symptoms: Every few minutes another node becomes leader; elections never stop and the term climbs.
    - logs: |-
        10:00:01 node-1 raft: became leader at term 12
        10:00:09 node-1 raft: lost leader at term 12
        10:00:10 node-2 raft: starting election
        10:00:11 node-2 raft: became leader at term 13
        10:00:19 node-2 raft: lost leader at term 13
        10:00:20 node-3 raft: starting election
        10:00:21 node-3 raft: became leader at term 14
  quiet:
    - symptoms: One planned leader change during the upgrade, then the cluster was calm.
    - logs: |-
        10:00:01 node-1 raft: became leader at term 2
        10:00:02 node-1 server is ready to serve client requests
  confusable:
    - symptoms: Two of three servers are gone for good, so the last one never becomes leader.
      expect: quorum-loss

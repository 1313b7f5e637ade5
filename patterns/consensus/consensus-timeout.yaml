id: consensus-timeout
title: Consensus timeout
status: stable
severity: high
summary: Proposals or votes do not complete in time although enough members are available.
aliases: [proposal timeout, commit timeout, raft timeout]
symptoms:
  - proposals time out
  - request timed out waiting for commit
  - consensus takes too long
  - votes are not answered in time
  - majority is up and cannot agree on a leader
  - votes are refused and elections do not succeed
  - proposals are not committed in time
  - commit waits for a slow follower
  - transaction does not get a quorum of votes in time
  - leader waits for acknowledgements of followers and gives up
  - block is not produced because votes arrive late
  - proposal dropped, leader too busy
  - consensus slows down as the number of members grows
  - rounds of voting time out one after the other
  - members never finish electing
  - split vote repeats
  - waits for agreement although enough members are up
  - round after round without a decision
  - commit of a block takes minutes
  - members do not answer vote requests in time
  - leader does not get acknowledgements in time
  - raft proposal takes too long
  - transaction commit times out in the group
  - chain is stuck at a height
  - rounds increase and no block is committed
  - join or configuration change never commits
  - two-phase commit stays in doubt
  - prepared transactions are never decided
  - commits fail because the other members do not confirm in time
  - proposing a change ends with a deadline error although all members are up
  - the chain needs round after round to agree on the next block
  - configuration changes are never agreed on
  - raft command was not applied within the limit
  - writes return request timed out from the coordination store
  - enough servers are running, still nothing gets decided
  - voting takes longer than the round lasts
  - adding a member times out waiting for approval
  - the leader waits for acknowledgements that come too late
  - prepare phase ends without enough answers before the deadline
  - no agreement at this height after many rounds
  - reading with strong consistency times out while waiting for confirmation by the others
  - metadata update is proposed and never committed
  - view change does not complete
  - distributed transaction stuck between prepare and commit until it expires
  - replicated queue reports timeout for each operation
  - log entries are appended and never get committed
  - block time went from five seconds to minutes
  - publishing the cluster state takes too long and is given up
  - context deadline exceeded when proposing to the raft log
  - raft proposal dropped, request timed out
  - joining the group times out since the configuration change is never committed
  - validators do not reach two thirds of the precommits within the round
  - barrier times out right after a leader was elected
  - linearizable reads fail because the read index is not confirmed
  - metadata quorum does not answer in time
  - pbft view change timer expires again and again
  - lightweight transactions time out
  - two-phase commit gives up waiting for a participant
  - replicas are all online but the write is not accepted by enough of them in time
  - schema change waits for agreement of all nodes and fails
  - orderer cannot deliver a block because consensus is too slow
  - snapshot blocks the log and entries are not committed
accounts:
  - 'The round never ends: everybody waits for votes that come too late, then the next round starts and the same again.'
  - Proposals from the head node are not agreed on in time, so every write gives up after some seconds.
  - With members on three continents the group needs longer to agree than the limit we have set.
  - A put comes back with request timed out although all servers are there and there is a leader.
  - The chain has not produced a block for ten minutes; the log walks through the rounds, one after another, and nothing is committed.
  - Writing to the key value store fails now and then because the others do not confirm the entry before the deadline.
  - Adding a member hangs and then errors because the configuration change is never accepted by enough of them.
  - The agents should settle on one plan, but the discussion runs out of time every time and no decision is made.
  - Commands sit in the log and are not applied since confirmation from the followers takes too long.
  - Blocks take forty seconds instead of five as the prevotes arrive after the timer has run out.
  - 'Creating a topic fails: the controllers did not answer within the time allowed for a metadata change.'
  - Two phase commit never hears from one participant and gives up after its timeout.
  - The replicated state machine accepts my command and then nothing, until the client is told that it was not committed in time.
  - Consensus stalls at one height; validators are connected and still can't get the votes together before they move on.
  - 'etcdserver: request timed out, several times a minute. There''s a leader and no member is missing.'
  - A raft group over a link with 300 ms of delay never gets its proposals through in time.
  - Every now and then "context deadline exceeded" when the API server writes to its store.
  - Under load the proposals pile up at the leader, and most of them are dropped after a while without having been committed.
  - The validators go from round 0 to round 14 at the same height until by chance enough of them vote in time.
  - Creating an index in the cluster fails with "timed out while waiting for metadata to be applied by all nodes".
  - The transaction coordinator waits for all participants to prepare. One is slow and the whole thing is given up.
  - Our quorum write needs answers from three replicas within two seconds and gets only two of them.
  - With a hundred voters a decision takes longer than a round lasts.
  - 'Joining as a voter fails: the change of membership could not be committed before the deadline.'
  - 'ZooKeeper ensemble: sync with leader takes longer than syncLimit, so clients get a connection loss on each create.'
  - The panel of agents votes, but answers from two of them come after the moderator has closed the round.
  - 'The ledger stopped: proposals are sent, prepare messages arrive, and the commit phase expires each time.'
  - 'Lightweight transactions time out as soon as several of them touch one row: the paxos rounds take too long.'
  - They can't come to a decision in time.
  - The votes come too late.
  - The proposal isn't accepted before the time is up, though all are present.
  - Everybody is there, there's a leader, and still writes run into the timeout.
  - The health command says that the cluster is healthy, one of five members is not, and the log is nothing but requests that timed out.
  - Releasing leases fails twice a second with "request timed out", and even a simple read of an endpoint needs more than seven seconds.
  - Three nodes, cluster formed, and the very first write on two of them fails with a timeout. All later ones are fine.
  - It goes from round to round and sometimes needs several minutes until there's a new block.
  - It took 65 attempts until they had agreed on one block. All four are up, and half of them vote for nothing.
  - Some still had the old config with times in milliseconds, so they gave up before the proposal arrived. Two hundred rounds and no block.
  - The missing validators were back, yet it took another hour until the next block because everybody was waiting longer and longer per round.
  - Usually a block needs four seconds. Lately we see some of 21 seconds nearly every day, it seems that not enough votes come in at the first try.
  - 'The ledger stood still for an hour: everybody was online and exchanging positions, and that one round just didn''t come to an end.'
  - A pending block waits for a majority of signatures, they don't come in, and there's nothing that ends the wait and starts anew.
  - Two nodes in one building and a third one far away, 200 ms. Inserts fail again and again with "context deadline exceeded".
  - Run the tests often enough and some read or write that has to go through the replicas doesn't finish within its time.
  - The cloud provider slowed down our disks and network. I expected slow tables, but they're completely unavailable, and the log is about elections timing out.
  - 'For eight hours many writes fail: two replicas were required, only one acknowledged in time. All of the nodes are up.'
  - While we load a lot of data clients get "PD server timeout" in masses although the placement servers are running.
  - Moving a replica to another store is given up after ten seconds in our large cluster, since the confirmation from there takes just as long.
  - Creating an index works or fails with "failed to process cluster event within 30s". Try again and it may work. Two nodes, both fine.
  - The nightly rollover made the new index but gave up waiting for the cluster's confirmation, so the alias still points to the old one.
  - Indexing a first document into a new index ends with "blocking update timeout", since the change of the schema isn't agreed on in time.
  - With five thousand managed indices most of the state updates wait at the master until they time out; only a third got through after hours.
  - In production only a third of my conditional updates get through, the rest time out with "received only 0 responses". In testing it was fine.
  - When several workers do a conditional update at once many get a timeout, although one sees later that the change was made after all.
  - Everything is in one data centre, yet the insert with a condition fails as it's still waiting for an answer from another one.
  - Several clients change the same item at the same time, and some of them get a timeout after a second although nothing is overloaded.
  - In the first few rounds some members say no only because the proposal hasn't reached them yet when they're asked.
  - A large block takes the others so long to import that their votes reach the next producer too late, and he goes on without them.
  - With huge blocks some of the twenty nodes lag behind, and votes for the last height arrive when the others have already moved on.
  - One participant doesn't answer whether it's ready to commit, and the coordinator of our circuit waits for it without any limit. It should give up after five seconds.
  - 'It stops in the last phase every now and then: the block is there, approved by all, but the commit messages don''t get complete.'
  - My proposal returns a timeout, I retry, timeout again, for two days now. Three nodes run, and the same call works from node C.
  - Each node waits only a few seconds in the first rounds, which is too short for us, so they start all over and hang in the prepare phase.
  - More and more blocks need a second or third round. Maybe the nodes don't get the proposed block before they have to give their vote.
  - One of seven replicas never proposes anything. When it's its turn the others wait, give up on the round at different times and then nothing goes on.
  - I stopped one of the four nodes. Whenever it would be its turn, the next block takes twenty seconds and more rather than five.
  - The clock for replacing a slow primary runs as soon as one of us wants that, so the time is over before enough of the others have agreed.
  - 'Scaling up hangs: the new broker asks to join the partition, this isn''t confirmed within 2.5 seconds, and it tries again and is stuck.'
  - The validators see each other, but the log only has "round timeout expired", round 2, 3, 4, and so on, at block 2952000.
  - After ten hours without trouble my validator sees too few prevotes in time, so it votes for nothing, and many others tell the same.
  - 'Services can''t renew their registration: "timed out enqueuing operation" after five seconds, over and over, although the server is up.'
  - The new node has been trying to join for minutes. Each sync to disk takes three seconds, and every attempt ends in "context deadline exceeded".
signals:
  - { signal: request-timeout, from: any, weight: 2 }
  - { signal: slow-operation, from: any, weight: 2 }
  - { signal: heartbeat-late, from: any, weight: 2 }
  - { signal: write-failed, from: any, weight: 1 }
  - { signal: election-started, from: any, weight: 1 }
expects:
  - a leader exists and members are connected, but writes exceed their deadline
  - the delay is visible in disk sync or in the round trip between members
  - rounds or retries repeat for the same proposal, height or index
contradicts:
  - a majority of members was unreachable
  - proposals commit in time and only the client's own path to the group is slow
causes: [latency-spike, leader-election-churn, throughput-collapse]
confusable:
  - { pattern: quorum-loss, tell: 'Without a majority nothing commits; here commits are only slow.' }
  - { pattern: slow-disk, tell: 'A slow sync on the leader or a majority is the cause if it precedes the timeouts.' }
  - { pattern: leader-election-churn, tell: 'If leader and term change between the timeouts, the elections are the cause.' }
  - { pattern: latency-spike, tell: 'If reads that bypass consensus are as slow as writes, consensus is not the cause.' }
collect:
  - commit and apply latency, disk sync latency and round-trip time per member
  - size of proposals and of the backlog
  - number of members and of messages per decision; all-to-all messages grow quadratically
  - the number of rounds that each slow decision took, and who proposed in each
mitigations:
  - find the slowest member of the majority (disk, CPU, link) and fix the bottleneck
  - throttle large or frequent proposals
  - raise client deadlines above the worst commit time
  - send to all members in parallel and in batches, so that a decision costs one round trip
  - set round or vote timeouts above the slowest round trip; let them grow per round only up to a limit
advice:
  lasting: check whether <node> can reach a majority, and find the slowest member of it (disk, CPU, link)
  over:
    - find what delayed votes or commits on <node> at <time> (disk, CPU, link)
    - check whether the writes that timed out were committed
findings:
  repeated-elections:
    score: { base: 0.2, repeats: 0.1, sustained: 0.1, severalObservers: 0, errorLevel: 0.05, infoOnly: -0.1, duringMaintenance: -0.3 }
    title: <node> started repeated elections
    summary: <lines>.
verify:
  - proposals commit within a few round trips under normal load, for as long as the incident lasted
  - 'slower failure detection if timeouts were raised; measure how long a failover takes'
provoke: |
  # Three etcd members on one machine. The followers are paused for 0.7 s at a time, less than the
  # election timeout of 1 s: the leader stays, acknowledgements come late.
  peers=m1=http://127.0.0.1:12381,m2=http://127.0.0.1:12382,m3=http://127.0.0.1:12383
  for i in 1 2 3; do
    etcd --name m$i --data-dir m$i --initial-cluster $peers \
      --initial-advertise-peer-urls http://127.0.0.1:1238$i --listen-peer-urls http://127.0.0.1:1238$i \
      --advertise-client-urls http://127.0.0.1:1237$i --listen-client-urls http://127.0.0.1:1237$i >m$i.log 2>&1 &
    echo $! >m$i.pid
  done; sleep 4
  for i in 1 2 3; do curl -s 127.0.0.1:1237$i/metrics | grep -q '^etcd_server_is_leader 1' && leader=$i; done
  followers=$(ls m?.pid | grep -v m$leader | xargs cat)
  for n in $(seq 12); do kill -STOP $followers; sleep 0.7; kill -CONT $followers; sleep 0.1; done &
  export ETCDCTL_API=3
  for n in $(seq 12); do etcdctl --endpoints 127.0.0.1:1237$leader --command-timeout=500ms put k $n; sleep 0.3; done
  curl -s 127.0.0.1:1237$leader/metrics | grep -E '^etcd_server_(proposals_failed|leader_changes|has_leader)'
  sleep 3; kill -9 $(cat m?.pid)
  # Expected: 'request timed out' and 'context deadline exceeded', failed proposals rise, the leader
  # stays.
metrics:
  - proposal commit latency, 50th and 99th percentile
  - etcd_server_proposals_pending, etcd_server_proposals_failed_total
  - etcd_disk_wal_fsync_duration_seconds per member
  - round-trip time between each pair of members
  - rounds per decision
alerts:
  - etcd_server_proposals_failed_total increases while etcd_server_has_leader is 1; with a leader every failure is a timeout
  - 99th percentile of etcd_disk_wal_fsync_duration_seconds above 10 ms, the limit that etcd's documentation gives for a fast enough disk
  - 99th percentile of commit latency above half of the client deadline; beyond that even one retry misses it
incidents:
  - { title: 'The consensus took 65 rounds for a large block although many rounds had enough votes', url: "https://github.com/tendermint/tendermint/issues/2251", system: Tendermint }
  - { title: 'Two minutes between two blocks; the first took 15 consensus rounds', url: "https://github.com/cosmos/cosmos-sdk/issues/1742", system: Cosmos SDK }
  - { title: 'Quorum of three formed, a leader was elected, and yet all nodes report request timed out', url: "https://github.com/etcd-io/etcd/issues/11334", system: etcd }
references:
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
  - { title: 'etcd FAQ on disk sync times (change to the documentation)', url: "https://github.com/etcd-io/website/pull/927" }
  - { title: 'Log messages of read-index and request timeouts', url: "https://github.com/etcd-io/etcd/issues/11809" }
  - { title: 'Log messages of YugabyteDB operations that exceed their deadline', url: "https://github.com/yugabyte/yugabyte-db/issues/1197" }
false_positives:
  - timeouts for a few seconds during a leader election after a single fault
  - a client deadline shorter than a healthy commit
cases:
  fires:
    - symptoms: 'All five members are up, but proposals time out: the votes arrive too late and no block is committed.'
    - logs: |-
        2026-03-01T10:00:05.120Z WARN raft: proposal timed out waiting for commit
        2026-03-01T10:00:06.480Z ERROR etcdserver: request timed out
        2026-03-01T10:00:06.481Z WARN leader failed to send out heartbeat on time; took too long
  quiet:
    - symptoms: The certificate of the second member has expired.
    - symptoms: Two of three members are powered off and the last one refuses writes.
  confusable:
    - symptoms: Two of three members are down; the one that is left has no majority and no leader can be elected.
      expect: quorum-loss

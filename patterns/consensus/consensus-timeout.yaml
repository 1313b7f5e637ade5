id: consensus-timeout
title: Consensus timeout
status: stable
severity: high
summary: Proposals or votes do not complete in time although enough members are available.
sign: proposals time out although a majority is up
aliases: [proposal timeout, commit timeout, raft timeout]
signals:
  - { signal: request-timeout, from: any, weight: 2 }
  - { signal: slow-operation, from: any, weight: 2 }
  - { signal: heartbeat-late, from: any, weight: 2 }
  - { signal: write-failed, from: any, weight: 1 }
  - { signal: election-started, from: any, weight: 1 }
stated:
  - signals: [consensus-timeout]
    culprit: none
    title: <node> reported proposals or votes that timed out
    min_lines: 2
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
fault:
  inject:
    - action: pause
      what: all followers at a write, with one fault and target for each, for longer than the request's timeout but less than the election timeout
  scenario: write through the leader, and retry as the real client does
  assert: a write that timed out is applied at most once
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

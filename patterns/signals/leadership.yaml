- signal: election-started
  summary: A member asks for votes or the cluster begins to choose a leader.
  tone: neutral
  about: self
  phrases:
    any:
      - 'election timed out'
      - 'vote timed out'
      - 'calling {new|fresh|for|an|<word>} election'
      - 'calling for a new election'
      - 'calling a new election'
      - 'triggering a new election'
      - 'starting a new election'
      - '{new|fresh|triggering|starting|started|start|initiating|requesting|initiate|forcing|beginning} election'
      - 'starting new election'
      - '{triggering|starting|initiating|initiate|pre-vote|begin|performing} leader election'
      - 'election started'
      - 'elections started'
      - 'leader election started'
      - 'running for leader'
      - 'campaigning for leader'
      - 'campaigning as a leader'
      - 'became candidate at term <term>'
      - '{became|becoming|promotion|becomes} candidate'
      - '{transition|converting|moving|transitioned|changed|change|changes|changing} to candidate'
      - 'entering candidate state'
      - 'election timeout reached'
      - 'election timeout elapsed'
      - 'requesting votes'
      - 'requested votes'
      - 'soliciting votes'
      - 'calling for an election'
      - '{starting|calls|holding|force|forcing} an election'
      - 'calls for election'
      - 'standing for election'
      - 'starting a <word> election'
      - 'start of election'
      - 'election requested'
      - 'electing a new leader'
      - 'electing a new primary'
      - 'electing new leader'
      - 'is a candidate for'
      - 'leader pre-election'
      - 'leader re-election'
      - 'starting pre-election'
      - 'starting pre-vote'
      - 'starting elections'
      - 'starting ... leader election'
      - 'becoming a candidate'
      - 'become a candidate'
      - 'follower -> candidate'
      - 'from follower to candidate'
      - 'starting a ... election'
      - 'started a ... election'
      - 'detected failure of leader'
      - 'requesting vote'
      - 'change to PRE_CANDIDATE'
    etcd:
      - 'is starting a new election at term <term>'
      - 'became pre-candidate at term <term>'
    zookeeper:
      - 'New election. My id = <peer>'
      - 'New election. My id = <peer>, proposed zxid'
    kafka:
      - 'Transition to CandidateState'
      - 'Completed transition to CandidateState'
      - 'Completed transition to ProspectiveState'
      - 'Become candidate due to'
    rabbitmq:
      - 'election called for in term <term>'
      - 'pre_vote election called for in term <term>'
      - 'pre_vote -> candidate in term: <term>'
      - 'follower -> candidate in term: <term>'
      - 'await_condition -> candidate in term: <term>'
      - 'follower -> pre_vote in term: <term>'
      - 'setting election timeout'
    nats:
      - 'Switching to candidate'
    redis:
      - 'Starting a failover election for epoch <term>'
      - 'Start of election delayed for'
    mongodb:
      - 'Starting an election, since we''ve seen no PRIMARY in election timeout period'
      - 'conducting a dry run election'
      - 'Starting an election'
      - 'Scheduling catchup takeover'
      - 'dry election run succeeded, running for election'
    consul:
      - 'entering candidate state: node'
      - 'heartbeat timeout reached, starting election'
      - 'Heartbeat timeout from <any> reached, starting election'
      - 'Election timeout reached, restarting election'
      - 'pre-vote campaign failed, waiting for election timeout'
    elasticsearch:
      - 'starting election with StartJoinRequest'
      - 'master node changed {previous [{<any>}], current []}'
      - 'elected-as-master not yet'
    repmgr:
      - 'begin election'
      - 'starting monitoring of node <any> in degraded state'
    yugabyte:
      - 'Starting election with config'
      - 'Starting pre-election with config'
    ceph:
      - 'calling monitor election'
      - 'calling new monitor election'
      - 'accept timeout, calling fresh election'
      - 'lease_timeout -- calling new election'
    tarantool:
      - 'RAFT: enter candidate state'
      - 'RAFT: enter state candidate'
    hazelcast:
      - 'Starting mastership claim process'
    pacemaker:
      - 'S_ELECTION'
  unless:
    - '[group_id:<n>, {kafka/'
    - 'preferred replica'
    - 'not starting an election'
  cases:
    says:
      - 'CandidateRole - Election timed out'
      - '{"level":"info","caller":"raft/raft.go:923","msg":"8e9e05c52164694d is starting a new election at term 3"}'
      - '[INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 38'
      - '2026-11-22 10:00:01,123 - INFO  [QuorumPeer[myid=1]:FastLeaderElection@946] - New election. My id = 1, proposed zxid=0x100000012'
      - '10:00:05 node2: timer fired, initiate leader election'
      - '10:00:05 node2: change to CANDIDATE'
      - '1 mon.a@0(leader).paxos(paxos updating c 1..82) accept timeout, calling fresh election'
    silent:
      - 'INFO  [shard 0:main] raft - [group_id:3, {kafka/orders/0}] consensus.cc:940 - starting pre-vote leader election, current term: 0, leadership transfer: false'
      - 'INFO [Controller id=1] Starting preferred replica leader election for partitions'
      - '{"msg":"initialized peer connections; fast-forwarding election ticks","election-ticks":10,"election-timeout":"1s"}'
      - 'election timeout = 1000ms'
      - '10:00:05 node2: election of leader finished long ago'
      - '{"c":"ELECTION","id":4615655,"msg":"Not starting an election, since we are not electable"}'

- signal: leader-elected
  summary: The line names a new leader, primary or master, this member or another.
  tone: good
  about: either
  phrases:
    any:
      - 'elected leader <peer> at term <term>'
      - 'elected {leader|primary|master|coordinator|controller}'
      - 'elected as {leader|primary|master|leading}'
      - 'elected as the leader'
      - 'elected as the new'
      - 'elected as the leading'
      - '{elected|is|found|following} new leader'
      - 'new leader {elected|found|for|detected}'
      - 'new leader is <peer>'
      - 'new primary is <peer>'
      - 'new master is <peer>'
      - 'new leader: <peer>'
      - 'new primary: <peer>'
      - 'new master: <peer>'
      - 'won the election'
      - 'wins the election'
      - 'won election'
      - 'wins election'
      - 'election won'
      - 'leader election complete'
      - 'leader election took'
      - 'leader changed to <peer>'
      - 'leader changed from <peer> to <peer>'
      - 'became leader at term <term>'
      - 'became leader in term <term>'
      - 'became the leader'
      - 'is now the leader'
      - 'now the leader'
      - 'became leader'
      - 'is now leader'
      - 'is now primary'
      - 'is now master'
      - 'is the new leader'
      - 'is the new primary'
      - 'is the new master'
      - 'I am the new leader'
      - 'I am the leader now'
      - '{acquired|gained|assuming|assumed|took|takes|obtained|claimed} leadership'
      - 'leadership acquired'
      - 'entering leader state'
      - 'transition to leader'
      - 'new {stream|metadata|group|cluster|<any>} leader'
      - 'new coordinator'
      - 'new controller'
      - 'new master="'
      - 'detected a new leader <peer>'
      - 'leader is now <peer>'
      - 'primary is now <peer>'
      - 'master is now <peer>'
      - 'has been elected'
      - 'was elected leader'
      - 'was elected as'
      - 'switching to new leader'
      - 'switched to new leader'
      - 'switched to new master'
      - 'candidate -> leader'
      - 'self is new leader'
      - '{selected|chosen} as {leader|primary|master}'
      - 'promoted <peer> to primary'
      - '{is now|now} the {primary|master}'
      - '{elected|found} a new {primary|master}'
      - '{elected|found|has|got} a new leader'
      - 'new master found'
      - 'newLeader: <peer>'
      - 'new_leader'
      - 'leader has changed'
      - 'primary has changed'
      - 'master has changed'
      - 'received leader broadcast'
      - 'leader node changed'
      - 'primary node changed'
      - 'primary changed to'
      - 'master changed to'
      - 'leader switched to'
      - 'has become leader'
      - 'has become primary'
      - 'has become master'
      - 'has become the leader'
      - 'is leader now'
      - 'is the leader now'
      - 'elected to be'
      - 'new leading master'
    etcd:
      - 'raft.node: <any> elected leader <peer> at term <term>'
      - 'raft.node: <any> changed leader from <any> to <peer> at term <term>'
    zookeeper:
      - 'LEADING - LEADER ELECTION TOOK - <ms>'
      - 'FOLLOWING - LEADER ELECTION TOOK - <ms>'
      - 'Have quorum of supporters'
    kafka:
      - 'elected as the controller. Epoch incremented to <term>'
      - 'Ready to serve as the new controller with epoch <term>'
      - 'Completed transition to FollowerState(fetchTimeoutMs=<n>, epoch=<term>, {leaderId|leader}=<peer>'
      - 'Broker <peer> {was|has been} elected as {controller|the controller}'
      - 'Completed transition to Leader'
      - 'Completed transition to FollowerState(fetchTimeoutMs=<n>, epoch=<term>, leader'
      - 'successfully elected as the controller'
      - 'Becoming the active controller at epoch <term>'
    rabbitmq:
      - 'candidate -> leader in term: <term>'
      - 'detected a new leader <any> in term <term>'
    nats:
      - 'RAFT [<any> - <word>] Switching to leader'
      - 'Self is new JetStream cluster metadata leader'
      - 'is new JetStream cluster metadata leader'
      - 'JetStream cluster new metadata leader: <peer>'
      - 'JetStream cluster new stream leader for'
      - 'JetStream cluster new consumer leader for'
    redis:
      - 'Failover election won: I''m the new {master|primary}'
      - '+switch-master <any> <any> <n> <peer>'
    patroni:
      - 'promoted self to leader by acquiring session lock'
      - 'acquired session lock as a leader'
    mysql:
      - 'A new primary with address <peer> was elected'
      - 'New primary elected'
    mongodb:
      - 'election succeeded, assuming primary role'
      - 'Transition to primary complete'
      - 'transition to PRIMARY'
      - 'Member is in new state","attr":{"hostAndPort":"<peer>","newState":"PRIMARY"'
      - 'is now in state PRIMARY'
      - '"hostAndPort":"<peer>","newState":"PRIMARY"'
    elasticsearch:
      - 'elected-as-master'
      - 'elected-as-cluster-manager'
      - '{master|cluster-manager} node changed {previous [], current [{<peer>}'
      - 'detected_master'
    consul:
      - 'election won: term=<term>'
      - 'New leader elected: payload=<peer>'
      - 'New leader elected: <peer>'
      - 'cluster leadership acquired'
      - 'entering leader state: leader'
      - 'election won. Tally'
    cockroach:
      - 'became raft leader'
    kubernetes:
      - 'successfully acquired lease'
    tikv:
      - 'PD cluster leader is ready to serve'
      - 'campaign <any> leader ok'
      - 'PD leader is ready to serve'
      - 'change leader'
      - 'switch leader'
    ceph:
      - 'mon.<peer> is new leader, mons'
      - 'won leader election with quorum'
    tarantool:
      - 'RAFT: enter leader state'
    yugabyte:
      - 'Becoming Leader. State'
      - 'Leader election won for term <term>'
    akka:
      - 'is the new leader among reachable nodes'
      - 'Singleton manager <any> becoming oldest'
    hazelcast:
      - 'Master node changed'
      - 'Mastership of'
    pulsar:
      - 'This broker was elected leader'
    vault:
      - 'acquired lock, enabling active operation'
    eventstore:
      - 'LEADER IS ["<peer>"'
    raftkeeper:
      - '=== LEADER (term <term>)'
    pacemaker:
      - 'Set DC to <peer>'
    scylla:
      - 'raft_group0 - gaining leadership'
    hbase:
      - 'Registered as active master=<peer>'
  unless:
    - '[group_id:<n>, {kafka/'
    - 'preferred replica'
    - 'current []}'
    - 'not elected leader'
    - 'never {became|elected|won}'
    - '{failed|unable|attempting|trying|waiting|about|not} {to transition|transition} to leader'
  cases:
    says:
      - 'INFO  master.ActiveMasterManager: Registered as active master=master-2,16000,1700000000000'
      - 'INFO  [shard 0:strm] raft_group0 - gaining leadership'
      - 'INFO [RaftManager nodeId=1] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=8, leaderId=3, voters=[1, 2, 3])'
      - '[INFO] [server.go:1500] ["PD cluster leader is ready to serve"] [leader-name=pd1]'
      - 'DEBUG [Controller id=3] Broker 1 was elected as controller instead of broker 3'
      - '{"level":"info","msg":"raft.node: f8cb90cb11127542 elected leader f8cb90cb11127542 at term 7"}'
      - '11643:X 22 Nov 2026 16:29:27.033 # +switch-master mymaster 10.0.0.1 6379 10.0.0.3 6379'
      - '[INFO]  agent.server: New leader elected: payload=server-2'
      - 'LEADING - LEADER ELECTION TOOK - 581 MS'
      - '10:00:06 node2: volume server found a new master'
      - '10:00:06 node2: elected as the leading coordinator'
    silent:
      - 'INFO  [shard 2] raft - [group_id:7, {kafka/orders/8}] vote_stm.cc:279 - became the leader term: 1'
      - 'INFO [Partition orders-3 broker=1] orders-3 starts at Leader Epoch 0 from offset 0.'
      - 'no leader elected yet'
      - 'raft.node: 8e9e05c52164694d lost leader 8e9e05c52164694d at term 3'
      - '10:00:06 node2: looks for a new master'

- signal: leader-replaced
  summary: A failover is decided, and the record names the leader that is to be replaced.
  tone: neutral
  about: peer
  phrases:
    redis:
      - '+elected-leader {master|primary} <any> <peer>'
  cases:
    says:
      - '# +elected-leader master mymaster 10.0.0.1 6379'
    silent:
      - '# +vote-for-leader 4d05a69d 1'

- signal: leader-lost
  summary: This member has no leader.
  tone: bad
  about: self
  phrases:
    any:
      - '{lost|no|unknown|failed|missing} leader'
      - '{lease_timeout|leaderless|failedLeader|master_down|primary_down|leader_down|lost_master|lost_primary|DeadMaster|DeadPrimary|NoLeader|LeaderNotFound|leader_not_found|no_leader|LeaderLost|leader_lost}'
      - 'leader lease timed out'
      - 'leader heartbeat timed out'
      - 'leader lease timeout'
      - 'leader heartbeat timeout'
      - 'leader broadcast timeout'
      - 'no {cluster|known|active|available|elected|current|<word>|healthy|eligible|registered|alive|reachable|valid|raft|group} leader'
      - 'leader not {known|found|available|elected|responding|selected|established}'
      - 'leader is not {known|available|elected|responding|established}'
      - 'leader is {unknown|gone|down|unreachable|dead|missing}'
      - 'leader has gone'
      - 'leader has disconnected'
      - 'leader {lost|gone|unavailable|disappeared|vanished|unreachable|failure|disconnected}'
      - 'lost {the|its|our|...} leader'
      - 'without a leader'
      - 'without any leader'
      - 'no {active|available|elected|current|healthy|eligible|alive|reachable|valid} master'
      - 'no primary {found|available|for|node|server|in|detected}'
      - 'master is {lost|gone|down|unreachable|failed|dead|missing}'
      - 'primary is {lost|gone|down|unreachable|dead|missing}'
      - 'master not discovered'
      - 'there is no leader'
      - 'there is no master'
      - 'there is no primary'
      - 'not have a leader'
      - 'waiting for leader'
      - 'waiting for a leader'
      - '{failed to|cannot|could not|unable to} {find|get} leader'
      - 'no master {found|available|node|elected|detected}'
      - 'no master is known'
      - 'has no leader'
      - 'have no leader'
      - 'currently no leader'
      - '{leader|lease|master|primary} timed out'
      - 'leader has failed'
      - 'master has failed'
      - 'primary has failed'
      - 'when following the leader'
      - 'not heard from leader'
      - 'heard nothing from the leader'
      - 'no coordinator'
      - '{master|primary|coordinator|upstream} not available'
      - 'coordinator unavailable'
      - 'coordinator is unknown'
      - '{master|primary} {lost|disappeared|unreachable|failed|disconnected}'
      - 'set to looking'
      - 'lease timeout'
      - 'lost contact with leader'
      - 'lost contact with master'
      - 'lost contact with primary'
      - 'primary is not available'
      - 'upstream is not available'
      - 'upstream lost'
      - 'lost the master'
      - 'lost the primary'
      - '{lost|failed|dead} {master|primary}'
      - 'no leader found'
      - 'no leader elected'
      - 'no leader detected'
      - 'no healthy ... leader'
      - 'fail of leader'
      - 'failure of leader'
      - 'master db is failed'
      - 'no eligible masters'
      - 'no {active|available|elected|current|healthy|eligible|writable|alive|reachable|valid} primary'
      - 'no eligible candidate'
      - 'no suitable candidate'
      - 'error getting leader'
      - 'failed to find a leader'
      - 'could not find a leader'
      - 'cannot determine leader'
      - 'unable to determine leader'
      - 'cannot determine where is'
      - 'No master node available'
      - 'primary is not serving'
      - 'leader election lock lost'
      - 'leader went away'
      - 'master went away'
      - 'primary went away'
      - 'leader connection lost'
      - 'lost connection to the leader'
      - 'lost connection to the master'
      - 'lost connection to the primary'
      - 'leader id is unknown'
      - 'leader changed while'
      - 'no leader is elected'
      - 'no leader has been elected'
      - 'there is currently no leader'
      - 'failed to find the leader'
      - 'cannot find the leader'
      - 'could not find the leader'
      - 'cannot find master'
      - 'could not find master'
      - 'master not found'
      - 'primary not found'
      - '{failed to|cannot|could not|unable to|can not|can''t|couldn''t|did not} find ... {leader|master|primary}'
      - '{failed to|cannot|could not|unable to|can not|can''t|couldn''t} {determine|discover|locate} ... {leader|master|primary}'
      - '{leader|master|primary} node ... {lost|failed}'
      - 'leader node ... is down'
      - 'master node ... is down'
      - 'primary node ... is down'
      - 'master was lost'
      - 'primary was lost'
      - 'leader ... is unreachable'
      - 'lost contact with the leader'
      - 'lost contact with the primary'
      - 'lost contact with primary replica'
      - 'no leader is established'
      - 'doesn''t have {a leader|leader}'
    etcd:
      - 'raft.node: <any> lost leader <peer> at term <term>'
      - 'etcdserver: no leader'
      - 'no leader; dropping'
      - 'has no leader at term <term>'
      - 'etcdserver: leader changed'
    zookeeper:
      - 'ConnectionStateManager State change: LOST'
      - 'PeerState set to LOOKING'
      - '] - LOOKING'
      - 'ZooKeeperServer not running'
      - 'Exception when following the leader'
    kafka:
      - 'Completed transition to UnattachedState'
      - 'LEADER_NOT_AVAILABLE'
      - 'LeaderNotAvailable'
      - 'NO_CONTROLLER'
      - 'does not have a leader'
      - 'Completed transition to Unattached'
      - 'the leader is (none)'
    rabbitmq:
      - 'leader call - leader not known'
      - 'Leader monitor down with'
    nats:
      - 'has no quorum, stalled'
      - 'JetStream cluster no metadata leader'
      - 'Waiting for routing to be established'
      - 'JetStream has not established contact with a meta leader'
      - 'JetStream is not current with the meta leader'
    patroni:
      - 'Lock owner: None'
    mongodb:
      - 'NotPrimaryNoSecondaryOk'
      - 'NoPrimary'
      - 'we''ve seen no PRIMARY in election timeout period'
      - 'No primary exists currently'
    elasticsearch:
      - '] disconnected, restarting discovery'
      - 'master_left'
      - 'MasterNotDiscoveredException'
      - 'master not discovered yet'
      - 'cluster-manager not discovered yet'
      - 'master not discovered or elected yet'
      - 'no known master node'
      - 'no known cluster-manager node'
      - 'current []}, reason'
      - 'no master, action'
      - 'SERVICE_UNAVAILABLE/2/no master'
      - 'SERVICE_UNAVAILABLE/2/no cluster-manager'
      - 'becoming candidate: onLeaderFailure'
    redis:
      - 'CLUSTERDOWN'
      - 'MASTERDOWN'
    tikv:
      - 'PD leader is lost'
      - 'can not get leader'
      - 'leader missing longer than'
    galera:
      - 'WSREP has not yet prepared node for application use'
    pulsar:
      - 'ledger metadata failed: SESSIONEXPIRED'
    vault:
      - 'local node not active but active cluster node not found'
    opensearch:
      - 'cluster-manager not discovered'
    hazelcast:
      - 'Old master <any> left the cluster'
    foundationdb:
      - 'Type="MasterRecoveryState"'
    ceph:
      - 'hunting for new mon'
    pacemaker:
      - 'peer on the DC (<any>) is dead'
      - 'Unset DC (was <any>)'
  unless:
    - ') from null'
    - 'transition to Unattached(epoch=0,'
    - 'Cluster Node [<any>] - is no longer leader'
    - 'Semi-sync master failed on'
    - 'environment:'
    - 'n.state:'
    - 'my state:'
    - 'Peer state changed'
    - 'not leader transfer'
    - 'waiting for leader to bootstrap'
    - 'lease timeout <ms>'
    - 'lease timeout: <ms>'
    - 'lease timeout=<ms>'
  cases:
    says:
      - 'INFO [RaftManager id=2] Completed transition to UnattachedState(epoch=5, leaderId=OptionalInt.empty) from FollowerState(fetchTimeoutMs=2000, epoch=4, leader=1)'
      - '[INFO ][o.e.c.c.Coordinator] [es2] master node [{es1}{8O1}{10.0.0.1}] disconnected, restarting discovery'
      - '{"level":"info","msg":"raft.node: f8cb90cb11127542 lost leader 8e9e05c52164694d at term 7"}'
      - '[ERR] dns: rpc error: No cluster leader'
      - '2026-11-22 16:53:40,120 INFO: Lock owner: None; I am db1'
      - 'WARN  org.apache.bookkeeper.meta.AbstractZkLedgerManager - Conditional update ledger metadata failed: SESSIONEXPIRED'
      - 'error: local node not active but active cluster node not found'
      - 'ClusterBlockException: blocked by: [SERVICE_UNAVAILABLE/2/no master];'
      - 'cluster-manager not discovered or elected yet, an election requires at least 2 nodes with ids from [a, b, c]'
      - '[10.56.46.6]:5701 [dev] [3.8] Old master [10.56.46.5]:5701 left the cluster, assigning new master Member [10.56.46.6]:5701'
      - '10:00:05 node2: did not find the leader of group 4'
      - '10:00:05 node2: leader not found'
      - '10:00:05 node2: no eligible masters'
      - '10:00:05 node2: no master detected'
      - '[2026-11-22 10:00:42,841] INFO [QuorumController id=2] In the new epoch 9, the leader is (none). (org.apache.kafka.controller.QuorumController)'
      - 'master node changed {previous [{node-1}{x}], current []}, term: 5, version: 151, reason: becoming candidate: onLeaderFailure'
      - '[WARN] [store.rs:2816] ["leader missing longer than abnormal_leader_missing_duration"] [peer_id=103] [region_id=102] [expect=600s]'
      - '<Warning> KeeperDispatcher: Keeper server doesn''t have leader, will retry'
    silent:
      - 'INFO [RaftManager id=2] Completed transition to Unattached(epoch=0, voters=[1, 2, 3], electionTimeoutMs=1296) from null'
      - 'Cluster Node [akka://s@10.0.0.2:2551] - is no longer leader'
      - '2026-12-18 10:01:46 12 [ERROR] Semi-sync master failed on net_flush() before waiting for slave reply'
      - 'raft.node: f8cb90cb11127542 elected leader f8cb90cb11127542 at term 7'
      - 'Notification: my state:LOOKING; n.sid:3, n.state:LOOKING, n.leader:3, n.round:0x1'
      - '10:00:05 node2: found the leader of group 4'
      - '10:00:05 node2: leader lease timeout 500ms'
      - '10:00:05 node2: one leader, 0 failures'
      - '[2026-11-22 10:00:42,841] INFO [QuorumController id=2] In the new epoch 9, the leader is 3. (org.apache.kafka.controller.QuorumController)'

- signal: leader-stepped-down
  summary: A leader was forced to step down.
  tone: bad
  about: self
  phrases:
    any:
      - '{stepped|stepping|step|steps} down'
      - '{lost|losing|relinquishing|yield|yielding|revoked|loses|resigning|resigned|resign|relinquished} leadership'
      - 'leadership lost'
      - 'leadership revoked'
      - 'leadership released'
      - 'leadership was lost'
      - 'lease was lost'
      - 'lock was lost'
      - 'gave up leadership'
      - 'give up leadership'
      - 'giving up leadership'
      - 'lost leader lease'
      - 'lost leader lock'
      - 'lost leader status'
      - 'lost lease'
      - 'lost mastership'
      - 'leader lease lost'
      - 'leader lock lost'
      - 'leader election lost'
      - '{failed to|could not|unable to|cannot} renew lease'
      - 'failed to renew leader lease'
      - 'lease expired'
      - 'leaderelection lost'
      - 'no longer the leader'
      - 'is no longer the leader'
      - '{no longer|is no longer} {leader|primary|master}'
      - 'is not leader anymore'
      - 'demoted to follower'
      - 'demoted to secondary'
      - 'demoted to standby'
      - 'demoting {leader|primary|to|self}'
      - 'yield the leadership'
      - 'yielding the leadership'
      - 'leadership was revoked'
      - 'leadership has been revoked'
      - 'lost the lock'
      - 'election lock lost'
      - 'stop being leader'
      - 'stopped being leader'
      - 'FOLLOWER state from LEADER'
      - 'from leader to follower'
      - 'from LEADER state'
      - 'leader to follower'
      - 'primary to secondary'
      - '{lost_slave|LeadershipLost|leadership_lost|abdicating|abdicated}'
      - 'no longer acting as'
      - 'loss of leadership'
      - 'lost {leader|primary|master|active} role'
      - 'lost its leadership'
      - 'lost its lease'
      - 'leadership is lost'
      - 'lease is lost'
      - 'stop leading'
      - 'stops leading'
      - 'lease is expired'
      - 'lease has expired'
      - 'failed to extend lease'
      - 'failed to refresh lease'
      - 'failed to keep lease'
      - 'lease renewal failed'
      - 'failed to {renew|extend|refresh|keep} lock'
      - 'became a non-leader'
      - 'lease has been lost'
      - 'leader lease is expired'
      - 'lease has run out'
      - 'from LEADER to UNKNOWN'
      - 'from MASTER to UNKNOWN'
      - 'no longer holds the lease'
      - 'no longer holds the lock'
      - 'no longer holding the lock'
      - 'no longer hold the lock'
      - 'no longer the active'
      - 'lost the active role'
      - 'no longer the sync site'
    etcd:
      - 'stepped down to follower since quorum is not active'
      - 'failed to revoke lease'
      - 'server is likely overloaded; stepped down'
    zookeeper:
      - 'Shutting down leader'
      - 'Not sufficient followers synced'
      - 'shutdown Leader! reason'
      - 'Shutdown called. For the reason'
    kafka:
      - 'Controller id=<n>] Resigning'
      - 'Completed transition to ResignedState'
      - 'Resigning as the active controller'
      - 'Renouncing the leadership'
      - 'The broker has been fenced'
      - 'resigned'
    rabbitmq:
      - 'leader -> follower in term: <term>'
      - 'leader saw append_entries_rpc from'
      - 'leader -> await_condition'
    nats:
      - 'Stepping down due to'
      - 'RAFT <any> - Stepdown'
      - 'lost quorum, stepping down'
      - 'Leader transfer requested'
    patroni:
      - 'demoting self because DCS is not accessible and I was a leader'
      - 'demoted self because DCS is not accessible and I was a leader'
      - 'demoting self because DCS is not accessible'
      - 'demoted self because DCS is not accessible'
      - 'demoted self because failed to update leader lock in DCS'
      - 'failed to update leader lock'
      - 'i am the leader with the lock but failed to update'
      - 'Demoting self (offline)'
      - 'Demoting self (<any>)'
      - 'demoting self because i do not have the lock and i was a leader'
      - 'lost leader lock during'
    mongodb:
      - 'can''t see a majority of the set, relinquishing primary'
      - 'Stepping down from primary'
      - 'stepping down from primary, because'
      - 'transition to SECONDARY from PRIMARY'
      - 'newPrimary stepping down'
      - 'InterruptedDueToReplStateChange'
      - 'Stepping down from primary in response to heartbeat'
    consul:
      - 'failed to contact quorum of nodes, stepping down'
      - 'cluster leadership lost'
      - 'leadership lost while committing log'
      - 'peer has newer term, stopping replication'
    kubernetes:
      - 'failed to renew lease <any>'
      - 'stopped leading'
      - 'failed to tryAcquireOrRenew context deadline exceeded'
    elasticsearch:
      - 'becoming CANDIDATE'
      - 'failed to publish cluster state'
      - 'FailedToCommitClusterStateException'
      - 'not enough master nodes'
      - 'not enough cluster-manager nodes'
    tikv:
      - 'lease timeout'
      - 'PD leader changed, step down'
      - 'no longer a leader because lease has expired'
    tarantool:
      - 'RAFT: fencing, demote to follower'
    cockroach:
      - 'not lease holder'
    redis:
      - 'Configuration change detected. Reconfiguring myself as a replica of'
    akka:
      - 'Downing self'
    vault:
      - 'leadership lost, stopping active operation'
    keepalived:
      - 'Entering FAULT STATE'
    temporal:
      - 'Shard ownership lost'
      - 'ShardOwnershipLost'
    mssql:
      - 'from ''PRIMARY_NORMAL'' to'
      - 'lease between availability group'
  unless:
    - ') from null'
    - 'Resigned as the {group|txn} coordinator'
    - 'Cluster Node [<any>] - is no longer leader'
    - '(graceful)'
    - 'DFSClient_'
    - 'LeaseRenewer'
    - 'lease ... {job|task}'
    - '{job|task} ... lease'
    - 'lease timeout <ms>'
    - 'lease timeout: <ms>'
    - 'lease timeout=<ms>'
    - 'becoming candidate: onLeaderFailure'
  cases:
    says:
      - '{"level":"warn","msg":"f8cb90cb11127542 stepped down to follower since quorum is not active"}'
      - '[WARN] raft: Failed to contact quorum of nodes, stepping down'
      - 'E0325 leaderelection.go:340] leader election lost'
      - '2026-11-22 16:53:20,450 INFO: demoting self because DCS is not accessible and I was a leader'
      - '{"level":"info","msg":"Shard ownership lost","shard-id":12}'
      - '10:00:05 node1: will yield the leadership of this node'
      - '10:00:05 node1: leadership has been revoked'
      - '10:00:05 node1: election lock lost'
      - '10:00:05 node1: leader lease is expired'
    silent:
      - 'INFO [RaftManager id=2] Completed transition to ResignedState(localId=2, epoch=4, voters=[1, 2, 3], preferredSuccessors=[]) from null'
      - 'INFO [GroupCoordinator 2]: Resigned as the group coordinator for partition 8 in epoch OptionalInt[1]'
      - 'Cluster Node [akka://s@10.0.0.2:2551] - is no longer leader'
      - 'debugger: step over, then continue downstairs'
      - 'leader lease renewed'
      - 'lease expired for task 412, requeueing'
      - '10:00:05 node1: lease timeout=10s'
      - '10:00:05 node1: lease granted for 10 s'
      - 'master node changed {previous [{node-1}{x}], current []}, term: 5, version: 151, reason: becoming candidate: onLeaderFailure'

- signal: leadership-transferred
  summary: The role was handed over on purpose.
  tone: neutral
  about: either
  phrases:
    any:
      - 'leadership transfer'
      - 'leader transfer'
      - '{transfer|transferring|transferred|graceful} leadership'
      - 'leader transferred'
      - '{planned|manual|graceful|controlled} failover'
      - 'user requested failover'
      - 'switchover'
      - 'planned switchover'
    etcd:
      - 'leadership transfer starting'
      - 'leadership transfer finished'
      - 'moved leader'
      - 'starts leadership transfer from <any> to <any>'
      - 'starts to transfer leadership to <peer>'
      - 'finished transferring leadership from'
    redis:
      - 'Executing user requested FAILOVER of'
      - 'Manual failover requested by replica'
      - 'Manual failover user request accepted'
      - 'FAILOVER requested to'
      - 'Failover target'
    patroni:
      - 'received switchover request with leader'
      - 'received failover request with leader'
      - 'manual failover: demote in progress'
      - 'manual failover: demoting myself'
    mongodb:
      - 'Attempting to step down in response to replSetStepDown command'
      - 'replSetStepDown'
    kafka:
      - 'completed preferred replica leader election'
      - 'controlled shutdown'
      - 'Starting preferred leader election'
    rabbitmq:
      - 'Will transfer leadership of'
      - 'transfer leadership of <n> quorum queues'
    mysql:
      - 'group_replication_set_as_primary'
    consul:
      - 'starting leadership transfer'
      - 'successfully transferred leadership'
    kubernetes:
      - 'released lease'
      - 'gracefully released'
    tikv:
      - 'transfer leader'
    nats:
      - 'Transferring leader'
    yugabyte:
      - 'LeaderStepDown'
  unless:
    - 'leadership transfer: false'
    - 'skipped leadership transfer'
    - 'leadership transfer timeout'
  cases:
    says:
      - '{"level":"info","msg":"leadership transfer starting","local-member-id":"f8cb90cb11127542","transferee-member-id":"23fdbc6e96a1b56c"}'
      - '30878:X 22 Nov 2026 16:48:33.326 # Executing user requested FAILOVER of ''mymaster'''
      - '2026-11-22 16:52:22,001 INFO: received switchover request with leader=db1 candidate=db2'
    silent:
      - 'INFO  [shard 0:main] raft - [group_id:0, {redpanda/controller/0}] consensus.cc:940 - starting pre-vote leader election, current term: 3, leadership transfer: false'
      - 'INFO [Controller id=1] Processing automatic preferred replica leader election'
      - '{"msg":"skipped leadership transfer; local server is not leader"}'
      - 'file transfer finished'

- signal: quorum-lost
  summary: Too few members or replicas are available to decide or to accept writes.
  tone: bad
  about: self
  phrases:
    any:
      - 'quorum {lost|unavailable|failure|dissolved|broken}'
      - '{lost|no|without|lacks|below|losing|loses} quorum'
      - 'lost the quorum'
      - 'lost its quorum'
      - 'quorum is lost'
      - 'quorum was lost'
      - 'quorum has been lost'
      - 'quorum not {met|reached|present|available|satisfied}'
      - 'quorum is not met'
      - 'quorum is not present'
      - 'quorum is not active'
      - 'insufficient {quorum|members|replicas|nodes|voters|live|servers|healthy|peers|acks|acknowledgements|responses}'
      - '{insufficient|not enough} {available|active|online} ... {members|replicas|nodes|voters|servers|peers|brokers|bookies|copies|shards|instances|hosts|drives|disks|stores|datanodes}'
      - 'not enough {quorum|members|replicas|nodes|voters|followers|live|alive|non-faulty|servers|brokers|workers|healthy|bookies|peers|acks|acknowledgements|reachable|responses}'
      - 'not enough votes ... {election|elect|elected|leader|primary|master|quorum|majority|term}'
      - '{election|candidate|leader|primary|master|quorum|raft|term} ... not enough votes'
      - '{cannot|failed to|unable to|could not} reach quorum'
      - 'cannot achieve quorum'
      - 'failed to achieve quorum'
      - 'unable to achieve quorum'
      - 'cannot form quorum'
      - 'failed to contact quorum'
      - 'not enough in-sync replicas'
      - '{insufficient number of|below the minimum|fewer than the required|less than the required} ... {members|replicas|nodes|voters|servers|peers|brokers|bookies|copies|instances|hosts|drives|disks|datanodes|acks|quorum|majority|ISR|replication}'
      - 'too few {replicas|nodes|managers}'
      - '{cluster|quorum|raft|ring|replica set|view} ... too few members'
      - 'too few members ... {cluster|quorum|majority|elect|alive|online|reachable}'
      - 'majority lost'
      - 'majority unavailable'
      - 'majority unreachable'
      - 'lost majority'
      - 'no majority'
      - 'without majority'
      - 'majority of nodes is not available'
      - 'majority of members is unreachable'
      - 'unable to reach a quorum'
      - 'unable to reach a majority'
      - '{can''t|cannot} see a majority'
      - 'cannot reach majority'
      - 'could not reach majority'
      - 'in a minority'
      - 'minority partition'
      - 'minority side'
      - 'in minority'
      - 'write quorum lost'
      - 'write quorum not'
      - 'lost write quorum'
      - 'no write quorum'
      - 'without write quorum'
      - 'lack of quorum'
      - 'loss of quorum'
      - 'has no quorum'
      - 'do not have quorum'
      - 'does not have quorum'
      - 'not quorate'
      - 'inquorate'
      - 'QuorumLost'
      - 'quorum_lost'
      - 'no longer has quorum'
      - 'no longer has a majority'
      - 'not have a majority'
      - 'no longer have a majority'
      - 'lost the majority'
      - 'without a quorum'
      - 'without a majority'
      - 'not in the majority'
      - 'not part of the majority'
      - 'non-primary component'
      - 'non-primary view'
      - 'received non-primary'
      - 'component: primary = no'
      - 'not in primary component'
      - 'not part of the primary component'
      - 'primary component lost'
      - 'waiting for quorum'
      - 'cannot reach a ... majority'
      - 'unable to reach a ... majority'
      - 'live replicas required'
      - 'quorum( yes -> no )'
      - 'should be alive to proceed'
      - '{nodes|members|servers} should respond'
      - 'minimum number of nodes ... not'
      - '{not|below|than|waiting for} ... minimum number of nodes'
      - '{replicas|ingesters|instances|nodes} ... could only find'
      - 'could only find <n> ... {replicas|ingesters|instances|nodes}'
      - 'no eligible masters'
      - 'majority not reached'
      - 'discovered non-quorum'
      - 'not a quorum'
      - 'majority is not reached'
      - 'majority of the cluster is {down|not|unreachable|unavailable|offline|lost|dead|gone|unhealthy}'
      - '{cannot|failed to|unable to|could not} elect'
      - 'no majority of'
      - 'could not get majority'
      - 'not available for quorum'
      - 'cannot form cluster'
      - 'unable to form cluster'
      - 'cannot form a cluster'
      - 'unable to form a cluster'
      - 'too many unhealthy'
      - 'too many failed {ingesters|instances|nodes|members|replicas|peers|servers|hosts|bookies|shards}'
      - 'too many failures in ... {ring|zone|cluster|quorum|replica|replicas}'
      - 'too many members down'
      - 'too many replicas down'
      - 'too many nodes down'
      - 'majority of nodes are down'
      - 'majority is down'
      - 'not have majority'
      - 'does not have majority'
      - 'not enough live nodes'
      - '{not|cannot|failed to} get enough ... {votes|acks|acknowledgements|responses|replies|replicas|nodes|members|peers|servers|bookies|promises}'
      - '{members|replicas|replica count|nodes|voters|servers|peers|brokers|datanodes|acks|quorum|ISR|cluster size} ... {below the minimum|fewer than the required|less than the required}'
      - 'would lose quorum'
      - 'will lose quorum'
      - 'about to lose quorum'
      - 'shutting down because quorum'
      - 'no raft quorum'
      - '{cannot|could not} reach enough replicas'
    zookeeper:
      - 'Not sufficient followers synced'
      - 'Waiting for a quorum of followers'
      - 'only synced with sids'
      - 'Timeout while waiting for epoch from quorum'
      - 'Timeout while waiting for epoch to be acked by quorum'
    redis:
      - 'Cluster state changed: fail'
      - '{-failover-abort-no-good-slave|NOQUORUM|NOREPLICAS|NOGOODSLAVE|-failover-abort-not-elected}'
      - 'not enough good replicas'
      - 'not enough good slaves'
      - 'I''m part of a minority partition'
    kafka:
      - 'NotEnoughReplicasException'
      - 'NOT_ENOUGH_REPLICAS'
      - 'NotEnoughReplicasAfterAppend'
      - 'is insufficient to satisfy the min.isr requirement'
      - 'Did not receive fetch request from the majority'
    rabbitmq:
      - 'Error while waiting for Mnesia tables'
      - 'Cluster minority/secondary status detected'
      - 'pause_minority'
      - 'We can see only <n> of <n>'
      - 'nodedown or minority'
    nats:
      - 'has no quorum, stalled'
      - 'JetStream cluster no quorum'
      - 'has lost quorum, stalled'
    mysql:
      - 'This server is not able to reach a majority of members in the group'
    galera:
      - 'New COMPONENT: primary = no'
      - 'non-Primary'
      - 'view(view_id(NON_PRIM'
      - 'Received NON-PRIMARY'
      - 'Setting wsrep_ready to false'
      - 'no nodes coming from prim view'
    mongodb:
      - 'can''t see a majority of the set'
      - 'because I can''t see a majority'
      - 'NotEnoughVotes'
      - 'UnsatisfiableWriteConcern'
      - 'Not enough data-bearing nodes'
      - 'because the current election'
    cassandra:
      - 'UnavailableException'
      - 'Cannot achieve consistency level'
      - 'Not enough replicas available for query at consistency'
    elasticsearch:
      - 'which is not a quorum'
      - 'not enough master nodes'
      - 'not enough cluster-manager nodes'
      - 'NotEnoughMasterNodes'
      - 'discovery [<any>] which is not a quorum'
    cockroach:
      - 'replica unavailable'
      - 'Description:ranges.unavailable Value'
    consul:
      - 'failed to contact quorum of nodes'
    ceph:
      - 'no monitors in quorum'
    minio:
      - 'Insufficient number of drives online'
      - 'Write quorum could not be established'
      - 'Read quorum could not be established'
      - 'Storage resources are insufficient for the write operation'
      - 'Storage resources are insufficient for the read operation'
      - 'Waiting for a minimum of <n> drives to come online'
      - 'Waiting for a minimum of <n> disks to come online'
    pulsar:
      - 'BKNotEnoughBookiesException'
      - 'Not enough non-faulty bookies available'
      - 'Failed to write to <n> bookies'
    hadoop:
      - 'Got too many exceptions to achieve quorum size'
      - 'Timed out waiting <n>ms for a quorum of nodes to respond'
      - 'could only be written to 0 of the 1 minReplication nodes'
      - 'could only be replicated to 0 nodes'
    glusterfs:
      - 'Client-quorum is not met'
      - 'Server quorum lost for volume'
      - 'Server quorum not met'
    hazelcast:
      - 'Split brain protection exception'
      - 'SplitBrainProtectionException'
      - 'QuorumException'
    pacemaker:
      - 'Fencing and resource management disabled due to lack of quorum'
      - 'This node is within the non-primary component and will NOT provide any services'
    etcd:
      - 'rejecting member add request; local member has not been connected to all peers'
      - 'rejecting member remove; member is not healthy'
      - 'unhealthy cluster'
    tarantool:
      - 'Quorum collection for a synchronous transaction is timed out'
    patroni:
      - 'not promoting because failed to update leader lock in DCS'
    postgres:
      - 'canceling wait for synchronous replication'
    clickhouse:
      - 'is less than requested quorum'
  unless:
    - 'elect leader for partition'
    - 'primary = yes'
    - 'in non-primary configuration'
    - 'space of <bytes>'
    - 'creating='
    - 'no quorum defined in config'
    # Describes what would happen in that case.
    - '{on|upon|in case of} loss of quorum'
  cases:
    says:
      - '2026-11-22 org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2'
      - '[Warning] WSREP: no nodes coming from prim view, prim not possible'
      - 'corosync[812]: [QUORUM] This node is within the non-primary component and will NOT provide any services.'
      - '2022-02-02 21:45:07,617 INFO: not promoting because failed to update leader lock in DCS'
      - '10:00:09 coord: actions disabled due to lack of quorum'
      - '10:00:05 node1: at least 2 live replicas required, could only find 1'
      - '10:00:05 node1: too many unhealthy instances in the ring'
      - 'r0: quorum( yes -> no )'
      - 'INFO [RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms. Current fetched voters are [].'
      - '{"msg":"Not starting an election, since we are not electable","attr":{"reason":"Not standing for election because I cannot see a majority (mask 0x1)"}}'
      - 'raft_group0 - raft operation [read_barrier] timed out, there is no raft quorum, total voters count 3, alive voters count 1'
      - 'W server/node.go:826 [n1,summaries] health alerts detected: {Alerts:[{StoreID:1 Category:METRICS Description:ranges.unavailable Value:24}]}'
    silent:
      - 'StateChangeFailedException: Failed to elect leader for partition orders-0 under strategy PreferredReplicaPartitionLeaderElectionStrategy'
      - '+monitor master mymaster 10.0.0.1 6379 quorum 2'
      - 'Have quorum of supporters, sids: [[2, 3]]; starting up'
      - '+odown master mymaster 10.0.0.1 6379 #quorum 3/2'
      - '2026-11-22 19:37:04 0 [Note] WSREP: Action message in non-primary configuration from member 1'
      - 'r0: quorum( no -> yes )'
      - 'pacemaker-schedulerd[24]: notice: On loss of quorum: Ignore'
      - '10:00:05 node1: quorum size is 2 of 3'
      - 'Available space of 523345920 bytes is less than the required minimum of 524288000 bytes'
      - 'W server/node.go:826 [n1,summaries] health alerts detected: {Alerts:[{StoreID:1 Category:METRICS Description:ranges.underreplicated Value:24}]}'
      - 'replica_set.go:604] "Too few replicas" replicaSet="shop/web-5d9f" need=3 creating=1'
      - 'WARN [main:QuorumPeerMain@138] - Either no config or no quorum defined in config, running in standalone mode'

- signal: role-primary
  summary: This node took the role of primary, master or leader.
  tone: neutral
  about: self
  phrases:
    any:
      - 'switching to state: {primary|master|leader}'
      - '{promoted|promoting|transition|transitioned|transitioning} to primary'
      - '{promoted|promoting|transition|switched|transitioned|transitioning} to master'
      - '{promoted|transition|switching|transitioned|moving|moved} to leader'
      - 'promoted self'
      - 'promoting self'
      - 'promote self'
      - '{became|becoming|now} {primary|master}'
      - 'became the leader'
      - 'becoming the leader'
      - 'become the leader'
      - 'became leader'
      - 'becoming leader'
      - 'becomes leader'
      - 'I am now the primary'
      - 'I am now the master'
      - 'I am now the leader'
      - 'I am the leader'
      - 'role changed to primary'
      - 'role changed to master'
      - 'role changed to leader'
      - 'entering {primary|master|leader|active} state'
      - 'started leading'
      - 'acting as primary'
      - 'acting as master'
      - 'acting as leader'
      - '"newRole":"leader"'
      - '"newRole":"primary"'
      - 'entering the master state'
      - 'entering the active state'
      - 'transitioned to active'
      - 'transitioning to active'
      - 'state changed to {primary|master|leader|active}'
      - '{started|switched|switching|changed|changing|running} {in|to|into} {active|primary|master|leader|"active"|"primary"|"master"|"leader"} {mode|role}'
      - 'changed state to master'
      - 'changed state to leader'
      - 'follower -> leader'
      - 'candidate -> leader'
      - 'backup -> master'
      - 'slave -> master'
      - 'standby -> active'
      - 'secondary -> primary'
      - 'replica -> primary'
      - 'master mode enabled'
      - 'now acting as primary'
      - 'now acting as master'
      - 'now acting as leader'
      - 'taking over as {primary|master|leader|active}'
      - 'took over as primary'
      - 'took over as master'
      - 'took over as leader'
      - 'now the active'
      - 'self is new leader'
      - 'promoted myself'
      - 'promoting myself'
      - 'elected myself'
      - 'i''m the new primary'
      - 'i''m the new master'
      - 'i''m the new leader'
      - 'i am the new primary'
      - 'i am the new master'
      - 'promoting this node'
      - 'standby promoted'
      - 'server promoted'
      - 'promotion completed'
      - 'promotion complete'
      - 'promotion successful'
      - 'assuming primary role'
      - 'assumed primary role'
      - 'from follower to leader'
      - 'from standby to active'
      - 'from backup to master'
      - 'from slave to master'
      - 'from secondary to primary'
      - 'from replica to primary'
    etcd:
      - 'became leader at term <term>'
    zookeeper:
      - 'LEADING - LEADER ELECTION TOOK'
      - '- LEADING'
    redis:
      - '{MASTER|PRIMARY} MODE enabled'
      - 'Failover election won: I''m the new {master|primary}'
    postgres:
      - 'selected new timeline ID'
      - 'archive recovery complete'
      - 'server promoting'
    patroni:
      - 'promoted self to leader'
      - 'the leader with the lock'
    kafka:
      - 'successfully elected as the controller. Epoch incremented to <term>'
      - 'Completed transition to Leader'
      - 'Becoming the active controller'
    rabbitmq:
      - 'candidate -> leader in term: <term>'
    consul:
      - 'cluster leadership acquired'
    kubernetes:
      - 'successfully acquired lease'
    mongodb:
      - 'Transition to primary complete'
    mysql:
      - 'This server is working as primary member'
    elasticsearch:
      - 'elected-as-master'
      - 'elected-as-cluster-manager'
    nats:
      - 'Self is new JetStream cluster metadata leader'
    drbd:
      - 'role( Secondary -> Primary )'
    keepalived:
      - 'Entering MASTER STATE'
    tarantool:
      - 'RAFT: enter leader state'
      - 'box switched to rw'
    hadoop:
      - 'Successfully transitioned NameNode at <peer> to active state'
    artemis:
      - 'Server is now live'
    raftkeeper:
      - '=== LEADER (term <term>)'
    pacemaker:
      - 'Taking over DC status'
  unless:
    - '[group_id:<n>, {kafka/'
    - 'not promoted'
    - '{failed|unable|attempting|trying|waiting|about|going|wants|eligible} to {become|transition|promote|switch}'
    - '{not|cannot} {promote|promoting|become|becoming|transition|transitioning}'
    - '{try|trying|before} becoming'
    - 'never {became|promoted}'
    - '{becoming|to} {leader|primary|master} {failed|aborted}'
  cases:
    says:
      - 'front2 ucarp[23]: [WARNING] Switching to state: MASTER'
      - 'INFO [Controller id=1] 1 successfully elected as the controller. Epoch incremented to 2 and epoch zk version is now 2'
      - '11528:M 22 Nov 2026 16:29:26.123 * MASTER MODE enabled (user request from ''id=4 addr=10.0.0.1:52802'')'
      - '2026-11-22 16:52:28,120 INFO: promoted self to leader by acquiring session lock'
      - 'Keepalived_vrrp[812]: (VI_1) Entering MASTER STATE'
      - '16/11/01 00:01:07 INFO ha.ZKFailoverController: Successfully transitioned NameNode at namenode-0.hdfs/10.0.2.168:9001 to active state'
      - '2026-11-02T10:00:05 vip-a: (VG_7) Entering MASTER STATE'
      - '2026-11-02 10:00:05 watch-b: node switched to "active" mode'
    silent:
      - 'INFO  [shard 2] raft - [group_id:7, {kafka/orders/8}] vote_stm.cc:279 - became the leader term: 1'
      - '2026-11-02 10:00:05 pump 3 switched to manual mode'
      - 'MASTER <-> REPLICA sync started'
      - 'no action. I am (db3), a secondary, and following a leader (db1)'
      - 'I REPL [replexec-5] not becoming primary, we received insufficient votes'
      - 'INFO attempting to become the leader'
      - 'WARN could not transition to primary'
      - 'INFO not promoting self: no quorum'
      - 'WARN becoming leader failed: the lease is taken'

- signal: role-replica
  summary: This node took the role of replica, follower or standby.
  tone: neutral
  about: self
  phrases:
    any:
      - 'switching to state: {backup|standby|follower}'
      - 'demoted to replica'
      - 'demoted to slave'
      - 'demoted to secondary'
      - 'transition to secondary'
      - 'transitioned to secondary'
      - '{demoted|transition|transitioned|transitioning} to standby'
      - 'became follower at term <term>'
      - 'became {replica|secondary|standby|follower}'
      - 'becoming replica'
      - 'becoming standby'
      - 'becoming follower'
      - 'became the follower'
      - '{demoted|switching|transition|transitioned|transitioning|moving|moved} to follower'
      - 'entering {replica|standby|follower|backup|slave|passive} state'
      - 'role changed to replica'
      - 'role changed to standby'
      - 'role changed to follower'
      - 'entering standby mode'
      - 'turning into a replica'
      - 'turned into a replica'
      - 'turning into a slave'
      - 'transition to backup'
      - 'transitioned to backup'
      - 'transitioning to backup'
      - 'state changed to {secondary|standby|follower|backup}'
      - '{started|switched|switching|changed|changing|running} {in|to|into} {standby|passive|secondary|backup|"standby"|"passive"|"secondary"|"backup"} {mode|role}'
      - 'changed state to standby'
      - 'changed state to follower'
      - 'leader -> follower'
      - 'candidate -> follower'
      - 'master -> backup'
      - 'master -> slave'
      - 'active -> standby'
      - 'primary -> replica'
      - 'primary -> secondary'
      - 'now standby'
      - 'now following'
      - 'now a replica of'
      - 'now a slave of'
      - 'now replicating from'
      - 'reconfiguring myself as a replica'
      - 'reconfigured as a replica'
      - 'demoting myself'
      - 'now a secondary'
      - 'now a standby'
      - 'now a follower'
      - 'rejoined as replica'
      - 'rejoined as standby'
      - 'rejoined as a standby'
      - 'becomes follower'
      - 'to follower state'
      - 'from leader to follower'
      - 'I am no longer the leader'
      - 'from leader to'
      - 'from master to'
      - 'from primary to'
      - 'from active to standby'
      - 'transition from leader'
      - 'transitioning from leader'
    zookeeper:
      - 'FOLLOWING - LEADER ELECTION TOOK'
      - '- FOLLOWING'
    redis:
      - 'REPLICAOF <any> enabled'
      - 'SLAVEOF <any> enabled'
      - 'Before turning into a replica'
      - 'Before turning into a slave'
      - '+convert-to-slave'
    patroni:
      - 'a secondary, and following a leader'
      - 'does not have lock'
      - 'following a different leader because'
    kafka:
      - 'Completed transition to Follower'
    rabbitmq:
      - '-> follower in term: <term>'
    mysql:
      - 'This server is working as secondary member'
    drbd:
      - 'role( Primary -> Secondary )'
    keepalived:
      - 'Entering BACKUP STATE'
    tarantool:
      - 'box switched to ro'
    hadoop:
      - 'Successfully transitioned NameNode at <peer> to standby state'
      - 'should become standby'
    pacemaker:
      - 'S_PENDING -> S_NOT_DC'
  cases:
    says:
      - 'front2 ucarp[23]: [WARNING] Switching to state: BACKUP'
      - '14888:S 22 Nov 2026 16:29:52.579 * REPLICAOF 10.0.0.3:6379 enabled (user request from ''id=3'')'
      - '{"msg":"f8cb90cb11127542 became follower at term 8"}'
      - '16/11/01 00:01:27 INFO ha.ZKFailoverController: ZK Election indicated that NameNode at namenode-1.hdfs/10.0.2.169:9001 should become standby'
      - '2026-11-02T10:00:05 vip-b: (VG_7) Entering BACKUP STATE'
      - '2026-11-02 10:00:05 watch-a: node switched to "standby" mode'
    silent:
      - 'MASTER MODE enabled'
      - 'follower did not have entry at 1350 in 1'

- signal: failover-started
  summary: The system began to replace a primary.
  tone: bad
  about: peer
  phrases:
    any:
      - 'taking over'
      - 'takes over'
      - 'failing over'
      - 'failover {started|initiated|triggered|begin|detected}'
      - '{started|starting|initiating|initiated|triggering|automatic|performing|begin|will} failover'
      - 'failover in progress'
      - '{find|finding} a new {master|primary}'
      - 'to replace failed master'
      - 'to replace failed primary'
      - 'automatically failed over'
      - 'was failed over'
      - 'has failed over'
      - 'starting failing over'
      - 'emergency reparent'
      - 'EmergencyReparentShard'
      - 'prepare_promotion'
      - 'reparent operation in progress'
      - 'failing over to'
      - 'failed over to'
      - 'fail over to'
      - 'promoting {new|standby|replica|slave|mirror}'
      - 'promoting new master'
      - 'promoting new primary'
      - 'starting takeover'
      - 'initiating takeover'
      - 'performing takeover'
      - 'takeover started'
      - 'will handle DeadMaster'
      - 'proceeding with ... detection on'
      - 'failover is in progress'
      - 'initiating a failover'
      - 'triggering a failover'
      - 'starting automatic failover'
      - 'triggering automatic failover'
      - 'will fail over'
      - 'switch over to backup'
      - 'switching to standby'
      - 'switching to backup'
      - 'promoting <peer> to'
      - 'promote <peer> to'
      - 'electing replacement'
      - 'replacing failed'
      - 'to be the new master'
      - 'to be the new primary'
      - 'to be the new leader'
      - 'promoting ... to master'
      - 'promoting ... to primary'
      - 'promoting ... to leader'
    redis:
      - '+try-failover'
      - '+failover-state-select-slave'
      - '+failover-triggered'
      - 'Starting a failover election for epoch <term>'
      - 'Failover auth granted to'
      - '+odown master <any> <peer>'
    repmgr:
      - 'initiating "repmgrd" failover'
      - 'this node is the winner, will now promote itself'
      - 'promoting standby to primary'
      - 'will now promote itself'
    mongodb:
      - 'Canceling priority takeover callback'
    mysql:
      - 'Primary server with address <peer> left the group. Electing new Primary'
      - 'unblocking the group waiting for execution of backlog'
    orchestrator:
      - 'topology_recovery: detected DeadMaster'
      - 'detected DeadMaster failure'
    elasticsearch:
      - 'failing shard'
    hadoop:
      - 'Trying to make NameNode'
      - 'Beginning successful failover'
    arangodb:
      - 'Start failedLeader for'
    couchbase:
      - 'Starting failing over ['
    artemis:
      - 'Backup Server is now live'
    pve:
      - '=> ''fence'''
  unless:
    - 'ConfiguredRMFailoverProxyProvider'
    - 'will not start a failover before'
    - 'old process'
  cases:
    says:
      - '11644:X 22 Nov 2026 16:29:26.898 # +odown master mymaster 10.0.0.1 6379 #quorum 3/2'
      - '[NOTICE] this node is the winner, will now promote itself and inform other nodes'
      - 'NOTICE: promoting standby to primary'
      - '[2023-06-26 08:09:18] [NOTICE] this node is the only available candidate and will now promote itself'
      - '10:00:06 watch: trying to find a new primary'
      - '10:00:06 watch: node db1 was failed over'
      - '10:00:06 watch: emergency reparent of shard 3'
    silent:
      - 'INFO client.ConfiguredRMFailoverProxyProvider: Failing over to rm2'
      - '# Next failover delay: I will not start a failover before Sun Nov 22 16:29:55 2026'
      - '-odown master mymaster 10.0.0.1 6379'
      - '10:00:06 watch: failover is switched off in the settings'
      - '10:00:06 agent: reload done, old process shutting down, child 96 is taking over'

- signal: higher-term-seen
  summary: A member saw a term or epoch higher than its own.
  tone: neutral
  about: either
  phrases:
    any:
      - 'with higher term from <peer> [term: <term>]'
      - 'with higher term'
      - '{higher|newer|greater|stale} term'
      - 'higher epoch'
      - 'newer epoch'
      - 'term is stale'
      - 'saw new term'
      - 'term changed'
    consul:
      - 'Newer term discovered'
      - 'peer has newer term'
    rabbitmq:
      - 'saw append_entries_rpc'
      - 'saw pre_vote_rpc'
      - 'saw request_vote_rpc'
    kafka:
      - 'FENCED_LEADER_EPOCH'
      - 'fenced leader epoch'
      - 'received a larger epoch'
    mongodb:
      - 'Updated term'
      - 'stepping down from primary, because a new term has begun'
      - 'have a higher term'
    redis:
      - '+new-epoch <term>'
    tarantool:
      - 'RAFT: bump term to <term>'
    keepalived:
      - 'advert from <peer> with higher priority'
  cases:
    says:
      - '{"msg":"f8cb90cb11127542 [term: 1] received a MsgVote message with higher term from 23fdbc6e96a1b56c [term: 2]"}'
      - '11644:X 22 Nov 2026 16:29:25.930 # +new-epoch 1'
    silent:
      - 'ignored a MsgAppResp message with lower term from f8cb90cb11127542 [term: 8]'
      - 'long term storage is configured'

- signal: vote-refused
  summary: A member rejected a vote request, usually because it still has a leader.
  tone: neutral
  about: peer
  phrases:
    any:
      - 'rejecting vote request'
      - 'rejected vote request'
      - 'rejecting pre-vote request'
      - 'ignoring vote request'
      - 'ignoring pre-vote request'
      - 'denying vote to candidate'
      - 'denying pre-vote to candidate'
      - 'declining vote for'
      - 'declining pre-vote for'
      - 'refusing to vote for'
      - 'refused to vote for'
      - 'vote denied'
    etcd:
      - 'ignored MsgVote from <peer>'
      - 'ignored MsgPreVote from <peer>'
      - 'rejected MsgVote from <peer>'
      - 'rejected MsgPreVote from <peer>'
    zookeeper:
      - 'Notification: my state:{FOLLOWING|LEADING}; n.sid:<peer>, n.state:LOOKING'
  cases:
    says:
      - 'INFO  [WorkerReceiver[myid=2]:FastLeaderElection] - Notification: my state:FOLLOWING; n.sid:1, n.state:LOOKING, n.leader:1, n.round:0x2'
      - '[WARN]  raft: rejecting vote request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.1:8300'
      - '{"msg":"23fd [logterm: 1, index: 3, vote: 0] ignored MsgVote from f8cb [logterm: 1, index: 3] at term 2: lease is not expired (remaining ticks: 8)"}'
      - 'T 1f0c P 9a3b [term 7 FOLLOWER]: Leader election vote request: Denying vote to candidate b2 for earlier term 6. Current term is 7.'
    silent:
      - '{"msg":"23fdbc6e96a1b56c [logterm: 1, index: 3, vote: 0] cast MsgVote for f8cb90cb11127542 [logterm: 1, index: 3] at term 2"}'
      - 'two members voted against the proposal'

- signal: vote-granted
  summary: A member gave its vote to a candidate.
  tone: neutral
  about: either
  phrases:
    any:
      - 'granting vote'
      - 'granted vote'
      - 'vote granted'
      - 'voted for <peer>'
      - 'casting vote for'
      - 'cast vote for'
    etcd:
      - 'cast MsgVote for <peer>'
      - 'cast MsgPreVote for <peer>'
      - 'received MsgVoteResp from <peer> at term <term>'
      - 'received MsgPreVoteResp from <peer> at term <term>'
      - 'received vote from <peer> at term <term>'
    redis:
      - '+vote-for-leader'
      - 'Failover auth granted to <peer> for epoch <term>'
    rabbitmq:
      - 'granting vote for <any> with last indexterm'
      - 'granting pre-vote for'
    consul:
      - 'vote granted: from=<peer> term=<term>'
    nats:
      - 'vote response'
    tarantool:
      - 'RAFT: vote for <n>'
  unless:
    - 'rejectionFrom'
  cases:
    says:
      - '{"msg":"23fdbc6e96a1b56c [logterm: 1, index: 3, vote: 0] cast MsgVote for f8cb90cb11127542 [logterm: 1, index: 3] at term 2"}'
      - '10 11644:X 22 Nov 2026 16:29:25.932 # +vote-for-leader 72b8f988c01ca4a6b52d2d2d05f426f0b0be1980 1'
    silent:
      - '{"msg":"23fd [logterm: 1, index: 3] ignored MsgVote from f8cb: lease is not expired"}'
      - 'votes in favour: 0'

- signal: read-only-rejected
  summary: A write was refused because the node is not the primary or only reads are allowed.
  tone: bad
  about: self
  phrases:
    any:
      - 'not leader'
      - 'not master'
      - 'not primary'
      - 'not the leader'
      - 'not the master'
      - 'not the primary'
      - 'not a leader'
      - 'node is not the leader'
      - 'is not the leader for'
      - '{NotLeader|NotLeaderForPartition|NOT_LEADER_OR_FOLLOWER|NOT_CONTROLLER|NotControllerException|NotMasterException|NotWritablePrimary|NotPrimaryError|NotLeaderError|IS_READ_ONLY}'
      - 'only reads are allowed'
      - 'write rejected'
      - 'writes are disabled'
      - 'writes disabled'
      - 'is in readonly mode'
      - 'is in read-only mode'
      - 'in readonly mode'
      - 'to readonly mode'
      - 'to read-only mode'
      - 'switched to read-only'
      - 'switching to read-only'
      - 'entering read-only'
      - 'writes are not allowed'
      - 'not accepting writes'
      - 'cannot accept writes'
      - 'refusing writes'
      - 'rejecting writes'
      - 'unavailable for writes'
      - 'block all updates'
      - 'will serve only read requests'
      - 'only leader can'
      - 'only master can'
      - 'only primary can'
      - 'only the leader can'
      - 'only the master can'
      - 'only the primary can'
    redis:
      - 'READONLY You can''t write against a read only'
      - '-READONLY'
    postgres:
      - 'cannot execute <word> in a read-only transaction'
      - 'in a read-only transaction'
    mysql:
      - 'is running with the --read-only option'
      - 'running with the --super-read-only option'
      - 'read_only option'
      - 'super_read_only'
    mongodb:
      - 'not master and slaveOk=false'
      - 'not writable primary'
    kubernetes:
      - 'not the leader, skipping'
    elasticsearch:
      - 'index read-only / allow delete'
      - 'cluster_block_exception'
    tarantool:
      - 'Can''t modify data on a read-only instance'
    hadoop:
      - 'is not supported in state standby'
      - 'Name node is in safe mode'
  unless:
    - 'not responsible for taking SBR decisions'
    - 'specific leader due to kv return NotLeader'
    - 'local server is not leader'
    - 'skipped leadership transfer'
    - 'super_read_only = 0'
    - 'read_only = 0'
    - 'super_read_only=0'
    - 'super_read_only: 0'
  cases:
    says:
      - 'READONLY You can''t write against a read only replica.'
      - 'ERROR:  cannot execute UPDATE in a read-only transaction'
      - 'org.apache.kafka.common.errors.NotLeaderForPartitionException: This server is not the leader for that topic-partition.'
      - 'org.apache.hadoop.ipc.StandbyException: Operation category READ is not supported in state standby'
      - 'org.apache.hadoop.hdfs.server.namenode.SafeModeException: Cannot create file/tmp/x. Name node is in safe mode.'
      - '10:00:06 store: table is in readonly mode'
      - '10:00:06 store: switching the volume to read-only mode'
      - 'only leader can serve the request'
    silent:
      - 'This node is not the leader any more and not responsible for taking SBR decisions.'
      - '[INFO] [region_cache.go:840] ["switch region leader to specific leader due to kv return NotLeader"] [regionID=24]'
      - 'database system is ready to accept read-only connections'
      - '{"msg":"skipped leadership transfer; local server is not leader"}'
      - 'INFO org.apache.hadoop.hdfs.StateChange: STATE* Leaving safe mode after 35 secs'
      - '10:00:06 store: read_only = 0'
      - '10:00:06 store: super_read_only = 0'

- signal: heartbeat-late
  summary: A leader or member sent its heartbeat too late, or one took too long.
  tone: bad
  about: self
  least_ms: 100
  phrases:
    any:
      - '{tick|heartbeat|announcement|timer} was delayed <ms>'
      - 'heartbeat took too long'
      - 'delay (slow election?) of <s>'
      - 'heartbeat took <ms>'
      - '{heartbeat|heartbeats} {recovered|resumed} after <s>'
      - 'heartbeat delayed'
      - 'heartbeat latency'
      - 'heartbeat is late'
      - '{late|slow|missed} heartbeat'
      - 'heartbeat interval exceeded'
      - 'failed to send heartbeat in time'
      - 'missing heartbeats'
    etcd:
      - 'leader failed to send out heartbeat on time'
      - 'failed to send out heartbeat on time'
      - 'failed to send out heartbeat on time (exceeded the <any> timeout for <ms>'
    patroni:
      - 'Loop time exceeded, rescheduling immediately'
    corosync:
      - 'Corosync main process was not scheduled for <ms>'
    ceph:
      - 'heartbeat_map is_healthy'
      - 'Slow heartbeats on'
    akka:
      - 'heartbeat interval is growing too large'
      - 'Scheduled sending of heartbeat was delayed'
    kafka:
      - 'Heartbeat thread failed'
      - 'Member <any> sending LeaveGroup request to coordinator <any> due to consumer poll timeout has expired'
      - 'poll timeout has expired'
    hazelcast:
      - 'System clock apparently jumped'
  unless:
    - '{liveness.go|node_liveness.go}'
    - 'missed heartbeat from'
    - 'missed heartbeats from'
  cases:
    says:
      - 'ERROR Announcer Expected service announcement after 8000.00ms, but announcement was delayed 39.74s'
      - '{"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"f8cb90cb11127542","heartbeat-interval":"100ms"}'
      - '2026-11-22 16:53:17,120 WARNING: Loop time exceeded, rescheduling immediately.'
      - '[info     ] Heartbeat recovered after 39.38 seconds [airflow.jobs.job.Job] loc=job.py:253'
    silent:
      - 'heartbeat interval = 100ms'
      - 'heartbeat received from node 2'
      - 'level=warning msg="Failed heartbeat" err="dial tcp 10.0.0.2:8443: i/o timeout" remote="10.0.0.2:8443"'

- signal: stale-leader
  summary: A deposed leader still acts as leader, or was fenced.
  tone: bad
  about: either
  phrases:
    any:
      - 'LedgerFencedException'
      - 'ledger has been fenced'
      - '{stale|deposed|former|another|outdated|zombie} leader'
      - 'old leader is still'
      - 'from stale leader'
      - 'from old leader'
      - 'stale {primary|master|epoch|lease|term}'
      - 'fencing token'
      - 'stale fencing token'
      - 'is not the current leader'
      - 'fenced by a newer'
      - 'fenced by newer'
      - 'rejected by fencing'
      - 'leader epoch is stale'
    kafka:
      - '{STALE_CONTROLLER_EPOCH|StaleControllerEpoch|STALE_BROKER_EPOCH|ProducerFencedException|INVALID_PRODUCER_EPOCH}'
    hadoop:
      - 'IPC''s epoch <n> is less than the last promised epoch'
      - 'is less than the last promised epoch'
    pulsar:
      - 'LedgerFencedException'
      - 'BKLedgerFencedException'
      - 'ManagedLedgerFencedException'
    repmgr:
      - 'unexpectedly running as primary'
      - 'is registered as standby but running as primary'
    pg-auto-failover:
      - 'WAL diverged'
    cometbft:
      - 'conflicting votes'
  unless:
    - 'fencing broker'
    - 'fencing resource'
    - 'will be fenced'
    - 'no fencing'
    - 'fencing and resource management'
  cases:
    says:
      - 'org.apache.bookkeeper.client.BKException$BKLedgerFencedException: Ledger has been fenced off'
      - 'org.apache.kafka.common.errors.ProducerFencedException: There is a newer producer with the same transactionalId which fences the current one.'
      - 'java.io.IOException: IPC''s epoch 4 is less than the last promised epoch 5'
    silent:
      - 'garden fence configured'
      - 'leader lease is fresh'

- signal: rival-leaders
  summary: A monitor found two leaders, or two active copies of a singleton service.
  tone: bad
  about: either
  phrases:
    any:
      - '{multiple|two} {primaries|masters|leaders}'
      - 'more than one {leader|primary|master}'
    pacemaker:
      - '{is|might be} active on <n> nodes'
    drbd:
      - 'Split-Brain detected'
  unless:
    - 'at least two'
    - 'primary key'
    - '{prevent|avoid|allow|allows|support|supports} ... {multiple|two|more than one}'
    - 'two-primaries'
  cases:
    says:
      - 'error: ocf resource shop might be active on 2 nodes (attempting recovery)'
      - 'level=error msg="More than one master, fix manually"'
    silent:
      - 'ERROR a cluster needs at least two masters'
      - 'ERROR: table "orders" has more than one primary key'
      - 'WARN stepping down to prevent two leaders'

- signal: double-vote
  summary: A member voted twice, or for two candidates, in one term.
  tone: bad
  about: either
  phrases:
    any:
      - '{node|member|peer|replica|server|validator|term|epoch} ... voted twice'
      - 'voted twice ... {term|epoch|round|view|height|election}'
      - 'double vote'
      - '{node|member|peer|replica|validator|term|epoch|evidence} ... duplicate vote'
      - 'duplicate vote ... {term|epoch|round|view|height|node|peer|validator|evidence}'
      - 'conflicting vote'
      - 'conflicting votes'
      - 'equivocation'
      - 'equivocating'
      - 'double sign'
      - 'double signing'
      - 'vote changed in term'
      - 'two leaders in term <term>'
      - 'multiple leaders in term <term>'
      - 'two leaders in the same term'
    cometbft:
      - 'DuplicateVoteEvidence'
      - 'found conflicting vote from ourselves'
    etcd:
      - 'two leaders elected in the same term'
  cases:
    says:
      - 'ERROR validator: conflicting votes from 4fa2 at height 812 round 0'
    silent:
      - '[INFO] raft: duplicate requestVote for same term: term=12'
      - 'voted for 8e9e05c52164694d in term 4'
      - '+vote-for-leader 72b8f988c01ca4a6b52d2d2d05f426f0b0be1980 1'

- signal: consensus-timeout
  summary: A proposal, a round of voting or a read that needs a quorum did not complete in time.
  tone: bad
  about: self
  phrases:
    any:
      - '{consensus|proposal|vote|voting|quorum} {timeout|timed out}'
      - '{consensus|voting} round ... timed out'
      - '{timeout|timed out} waiting for {consensus|quorum|votes}'
    etcd:
      - 'etcdserver: request timed out'
      - 'timed out waiting for read index response'
  unless:
    - '{consensus|proposal|vote|voting|quorum} timeout {is|set to|=}'
  cases:
    says:
      - 'WARN Consensus timeout for proposal p-17: 2 of 5 votes'
      - 'ERROR put failed: etcdserver: request timed out'
    silent:
      - 'INFO consensus timeout set to 5s'

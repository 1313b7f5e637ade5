- signal: member-joined
  summary: A member joined the cluster or group.
  tone: good
  about: peer
  phrases:
    any:
      - 'joined gossip'
      - '{member|node|has|successfully|members} joined'
      - 'joined the cluster'
      - 'joined the group'
      - 'joined cluster'
      - 'joining cluster'
      - 'new member <peer>'
      - 'added member'
      - 'member added'
      - 'node added'
      - 'member <peer> joined'
      - 'node <peer> joined'
      - 'peer <peer> joined'
      - '{peer|node|member} rejoined'
      - 'node <peer> added'
      - '{NodeJoin|NodeJoined|MemberJoined|MemberJoin|node_joined|member_joined|PeerJoined|peer_joined}'
    prometheus:
      - 'received=NotifyJoin node=<peer>'
    consul:
      - 'EventMemberJoin: <peer>'
      - 'serf: EventMemberJoin'
      - 'EventMemberUpdate'
      - 'member joined, marking health alive'
    redis:
      - '+sentinel sentinel <peer>'
      - '+slave slave <peer>'
      - '+reboot'
      - 'Cluster meet'
    kafka:
      - 'Adding new member <peer> with group instance'
      - '(Re-)joining group'
      - 'joins group'
      - 'Successfully joined group'
      - 'Registered broker <n>'
      - 'Dynamic member with unknown member id joins group'
    mysql:
      - 'Members joined the group'
    hazelcast:
      - 'Members {size:<n>'
      - 'Members [<n>]'
    elasticsearch:
      - 'node-join'
      - 'added {'
    akka:
      - 'Node [<peer>] is JOINING'
      - 'Welcome from'
      - 'Leader is moving node [<peer>] to [Up]'
      - 'Member is Up'
    cassandra:
      - 'has restarted, now UP'
      - 'Node <peer> state jump to NORMAL'
      - 'is now part of the cluster'
    pacemaker:
      - 'joined. Members joined'
    corosync:
      - 'A new membership (<any>) was formed. Members joined'
      - 'Members joined: <n>'
    kubernetes:
      - 'RegisteredNode'
      - 'Successfully registered node'
    hadoop:
      - 'registerDatanode'
      - 'Registering new node'
      - 'Registered executor'
    zookeeper:
      - 'Follower sid: <n> : info'
    nats:
      - 'Route connection created'
    isc-dhcp:
      - 'I move from communications-interrupted to normal'
    ignite:
      - 'Added new node to topology'
  cases:
    says:
      - 'Added new node to topology: TcpDiscoveryNode [id=ab12, consistentId=n2]'
      - '[INFO] serf: EventMemberJoin: 3bb17ea6c099 172.22.0.5'
      - 'InetAddress /10.0.0.3 is now part of the cluster'
    silent:
      - '[INFO] serf: EventMemberFailed: 3bb17ea6c099 172.22.0.5'
      - 'member of staff'

- signal: member-left
  summary: A member left the cluster or group, or was seen to have left.
  tone: neutral
  about: peer
  phrases:
    any:
      - '{member|node|members|peer} left'
      - 'left the {cluster|group|ring|pool|membership}'
      - 'received: administrative shutdown'
      - 'Cease/Administrative Shutdown'
      - 'left cluster'
      - 'leaving cluster'
      - 'leaves cluster'
      - 'leaving the cluster'
      - 'leaves the cluster'
      - 'departed the cluster'
      - 'leaving group'
      - 'leaves group'
      - 'member departed'
      - 'node departed'
      - 'has departed'
      - 'has left the cluster'
      - 'has left the group'
      - 'has left group'
      - 'member <peer> left'
      - 'node <peer> left'
      - 'peer <peer> left'
      - 'node <peer> departed'
      - 'peer <peer> departed'
      - 'no longer a member'
      - 'no longer a peer'
      - 'left gossip cluster'
      - 'no longer part of the cluster'
      - 'is missing (last seen'
      - 'left gossip'
      - 'leaves the group'
      - 'member leaving'
      - 'node leaving'
      - 'peer leaving'
      - 'membership change'
      - 'topology change'
      - 'topology changed'
      - '{NodeLeave|NodeLeft|MemberLeft|MemberLeave|node_left|member_left|PeerLeft|peer_left}'
      - 'gone from the cluster'
      - 'dropped out of the cluster'
      - 'dropped out'
      - '{remove|removing|removed|deregistering|deregistered|unregistering|unregistered} {worker|executor|broker|agent}'
      - 'worker removed'
    consul:
      - 'EventMemberLeave: <peer>'
      - 'serf: EventMemberLeave'
    kafka:
      - 'sending LeaveGroup request'
      - 'Revoking previously assigned partitions'
      - 'Revoke previously assigned partitions'
      - 'because it is rebalancing'
      - 'since group is rebalancing'
      - 'rebalance in progress'
      - 'REBALANCE_IN_PROGRESS'
    mysql:
      - 'Members removed from the group'
      - 'The member has left the group'
      - 'Plugin ''group_replication'' is stopping'
    elasticsearch:
      - 'node-left'
      - 'removed {'
    akka:
      - 'Member is Removed'
      - 'is LEAVING'
      - 'Leader is removing'
    hazelcast:
      - 'Removing Member'
    pacemaker:
      - 'Members left: <n>'
    galera:
      - 'forgetting <peer>'
    rabbitmq:
      - 'node <peer> left'
    nats:
      - 'Router connection closed'
      - 'Route connection closed'
    hadoop:
      - 'Deactivating Node'
    repmgr:
      - 'standby node <any> (ID: <n>) has disconnected'
    milvus:
      - 'received querynode unregister'
      - 'received datanode unregister'
      - 'received indexnode unregister'
    cassandra:
      - 'state jump to shutdown'
  unless:
    - 'removing member (replica) on node'
    - 'tries left'
    - 'retries left'
    - 'attempts left'
    - 'LEFT JOIN'
    - 'Duplicate Route'
  cases:
    says:
      - '<RMT> peer_b: Received: Administrative shutdown'
      - '[INFO] serf: EventMemberLeave: web-1 10.0.0.9'
      - 'corosync[812]: [TOTEM] A new membership (10.0.0.1:12) was formed. Members left: 2'
      - '[2022-03-15 11:06:50] [NOTICE] standby node "pg-1" (ID: 1001) has disconnected'
      - '10:00:06 fabric: node fa12c4 departed'
      - '{"event":"NodeLeave","name":"unit-4"}'
      - 'INFO [GossipStage:1] StorageService.java:2289 - Node /10.0.0.3 state jump to shutdown'
    silent:
      - 'queue ''orders'' in vhost ''/'': removing member (replica) on node rabbit@mq3'
      - 'SELECT a FROM b LEFT JOIN c'
      - 'Waiting for tables for 30000 ms, 9 retries left'
      - '10:00:06 gate: 3 attempts left'

- signal: member-suspected
  summary: A member is suspected to have failed.
  tone: bad
  about: peer
  phrases:
    any:
      - 'suspected {dead|failed|node|member|server}'
      - 'suspected to have failed'
      - 'appears to have failed'
      - 'suspect <peer> has failed'
      - 'is suspected'
      - 'was suspected'
      - 'marked as suspect'
      - 'marking as suspect'
      - 'possibly failing'
      - 'suspecting {<peer>|node|member|peer}'
      - 'suspects <peer>'
      - 'under suspicion'
      - 'SuspectException'
      - 'may have failed'
      - 'marking node as faulty'
      - 'as faulty'
      - 'has become suspect'
      - 'failed probes'
    consul:
      - 'memberlist: Suspect <peer> has failed, no acks received'
      - 'Failed UDP ping: <peer>'
      - 'Failed ping: <peer>'
      - 'No network ack'
      - 'Was able to connect to <peer> over TCP but UDP probes failed'
      - 'Was able to connect to <peer> but other probes failed, network may be misconfigured'
      - 'but other probes failed, network may be misconfigured'
      - 'timeout reached (<n> peer confirmations)'
    redis:
      - 'PFAIL'
      - 'NODE <any> (<any>) possibly failing'
      - '+sdown master <any> <peer>'
      - '+sdown slave <any> <peer>'
      - '+sdown sentinel <any> <peer>'
    mysql:
      - 'Member with address <peer> has become unreachable'
    galera:
      - 'suspecting node: <peer>'
      - 'declaring node with index <n> suspected'
    hazelcast:
      - 'Suspecting Member'
      - 'suspicion level'
    akka:
      - 'Marking node(s) as UNREACHABLE'
    elasticsearch:
      - 'followers check retry count exceeded'
      - 'failed [<n>] consecutive checks'
      - 'followers_checker...failed'
    ceph:
      - 'heartbeat_check: no reply from'
      - 'reported failed by'
    orleans:
      - 'Did not get ping response'
    kubernetes:
      - 'hasn''t been updated for'
      - 'NodeStatusUnknown'
    rabbitmq:
      - 'aten suspected'
      - 'Leader node <peer> might be down'
    isc-dhcp:
      - 'timeout waiting for failover peer'
      - 'I move from normal to communications-interrupted'
  unless:
    - 'I was suspected'
  cases:
    says:
      - 'failover peer office: I move from normal to communications-interrupted'
      - '2026/06/07 14:54:40 [INFO] memberlist: Suspect a27e0e34a899 has failed, no acks received'
      - '[Note] WSREP: evs::proto(4a54b3aa, OPERATIONAL) suspecting node: 367fd5aa'
    silent:
      - 'nothing unexpected happened'
      - 'memberlist: all 5 members alive'

- signal: member-removed
  summary: A member was taken out of the cluster, by a failure detector or by hand.
  tone: bad
  about: peer
  phrases:
    any:
      - 'removed from {cluster|group|membership|ring}'
      - '{removed|evicted|kicked|dropped} from the cluster'
      - 'removed from the group'
      - 'removed from the ring'
      - 'removed from the active'
      - 'removing member'
      - 'removing lost'
      - 'removing unreachable'
      - 'removed {member|failed|lost|unreachable}'
      - 'member removed'
      - '{evicted|evicting|banning|banned|blacklisted|fenced|fencing|ejecting} node'
      - 'expelled from the group'
      - 'expelled from group'
      - 'marking <peer> as failed'
      - 'declared as dead'
      - '{removed|removing|declared|unregister|unregistering} dead'
      - 'removing failed node'
      - 'unregister disconnected'
      - 'node banned'
      - 'expelled'
      - 'quarantined'
      - 'quarantining'
      - 'node deleted, processing expiration'
      - 'no longer part of the cluster'
      - 'automatically failed over'
      - 'kicked out'
      - 'was kicked'
      - 'has been kicked'
      - 'was ejected'
      - 'has been ejected'
      - 'host ejected'
      - 'was fenced'
      - 'has been fenced'
      - 'being fenced'
      - 'declared failed'
      - 'declared lost'
      - 'declaring ... failed'
      - 'declaring ... dead'
      - 'declaring ... down'
      - 'declare ... dead'
      - 'dropped from cluster'
      - 'dropped from membership'
      - 'dropped from view'
      - 'was evicted from'
      - 'has been evicted from'
      - 'ejecting host'
      - 'ejected from'
      - 'was evicted by'
      - 'client was evicted'
      - 'mistakenly been marked'
      - 'marked as dead by'
      - 'was marked dead'
      - 'has been marked dead'
      - 'been marked as dead'
      - 'removing stale member'
      - 'member was removed'
      - 'node was removed'
      - 'has been removed from the cluster'
      - 'has been removed from cluster'
      - 'being removed from cluster'
      - 'evicted by {node|instance|server|peer}'
      - 'removing ... from cluster view'
      - 'removed ... from the cluster'
      - 'removing ... from the cluster'
      - 'members crashed'
    consul:
      - 'EventMemberFailed: <peer>'
      - 'Marking <peer> as failed, suspect timeout reached'
      - 'member failed, marking health critical'
      - 'serf: EventMemberReap'
      - 'deregistering member'
    kafka:
      - 'removing member <any> on heartbeat expiration'
      - 'Member <any> in group <any> has failed, removing it from the group'
      - 'in group <any> has failed, removing it from the group'
      - 'has failed, removing it from'
      - 'Unregistered broker'
      - 'Fencing broker'
      - 'because its session has timed out'
    mysql:
      - 'Member was expelled from the group due to network failures'
      - 'Members removed from the group'
    galera:
      - 'evicting member'
      - 'forgetting <peer>'
    redis:
      - 'as failing (quorum reached)'
    elasticsearch:
      - 'node-left'
    akka:
      - 'is no longer quarantined'
      - 'Association to <any> with UID <any> is irrecoverably failed. UID is now quarantined'
      - 'Marking unreachable node [<peer>] as [Down]'
      - 'Downing [<n>] nodes'
      - 'Leader is auto-downing unreachable node'
      - 'Shutting down because'
      - 'Shutting down myself'
      - 'quarantined this node'
      - 'Member is Downed'
    hazelcast:
      - 'is removed from cluster'
    hadoop:
      - 'removing dead datanode'
      - 'removeDeadDatanode'
    zookeeper:
      - 'removed server'
    kubernetes:
      - 'TaintManagerEviction'
      - 'NodeControllerEviction'
      - 'Deleting node'
    cockroach:
      - 'node <n> is dead'
      - 'node liveness update failed'
    ceph:
      - 'marked down after'
      - 'osdmap marked <any> down'
      - 'wrongly marked me down'
    orleans:
      - 'I have been told I am dead'
      - 'I should be Dead according to membership table'
    pacemaker:
      - 'will be fenced'
      - 'Requesting fencing'
      - 'Peer <peer> was terminated'
    etcd:
      - 'the member has been permanently removed from the cluster'
    rdkafka:
      - 'Application maximum poll interval'
    eureka:
      - 'Evicting <n> items (expired='
  unless:
    - 'removing member (replica) on node'
    - 'Cancelling deletion of Pod'
    - 'on LeaveGroup'
    # A request for the list of excluded members.
    - 'asking to inform about quarantined'
  cases:
    says:
      - '[INFO] serf: EventMemberFailed: 3bb17ea6c099 172.22.0.5'
      - '[GroupCoordinator 1]: Member consumer-1 in group orders has failed, removing it from the group'
      - '%4|1791661108.167|MAXPOLL|rdkafka#consumer-1| [thrd:main]: Application maximum poll interval (6000ms) exceeded by 398ms (adjust max.poll.interval.ms for long-running message processing): leaving group'
      - '10:00:06 coord: unregister disconnected unit 10.0.0.7:8080'
      - '10:00:06 coord: banning node 2 for 300 seconds'
    silent:
      - 'queue ''orders'' in vhost ''/'': removing member (replica) on node rabbit@mq3'
      - 'Normal TaintManagerEviction pod/web-1 Cancelling deletion of Pod default/web-1'
      - 'remote node "unit-3:9999 Linux unit-3" is asking to inform about quarantined backend nodes'
      - 'removed 12 old files'
      - '[INFO] serf: EventMemberJoin: 3bb17ea6c099 172.22.0.5'
      - '10:00:06 cache: evicting 12 entries'
      - '10:00:06 shop: the order was removed from the basket'

- signal: session-replaced
  summary: A second connection with the same client id replaced the first.
  tone: bad
  about: peer
  phrases:
    any:
      - 'already connected, closing old connection'
      - 'already connected, closing old'
      - 'already connected, disconnecting'
      - 'closing old connection'
      - 'closing previous connection'
      - 'closing existing connection'
      - 'replaced by new connection'
      - 'replaced by another connection'
      - 'replaced by a new connection'
      - 'kicked by a new connection'
      - 'connection replaced'
      - 'session replaced'
      - 'session takeover'
      - 'session moved'
      - 'session taken over'
      - 'session was taken over'
      - 'taken over by another connection'
      - 'taken over by a new connection'
      - 'logged in from another location'
      - 'duplicate client id'
      - 'duplicate member id'
      - 'duplicate client identifier'
      - 'duplicate session'
      - 'duplicate clientid'
      - 'duplicate connection from'
      - 'client id is already in use'
      - 'client id already in use'
    zookeeper:
      - 'SessionMovedException'
    kafka:
      - 'FencedInstanceIdException'
    rabbitmq:
      - 'duplicate_id'
  unless:
    - 'no duplicate'
  cases:
    says:
      - '2026-11-02T10:00:03: Client sensor-9 already connected, closing old connection.'
      - '[warning] session u7@chat/phone replaced by new connection'
    silent:
      - 'node2 is already connected'
      - 'closing old log file'

- signal: cluster-mismatch
  summary: Two nodes, or a node and its stored data, do not agree on the id or the name of their cluster.
  tone: bad
  about: either
  phrases:
    any:
      - '{cluster|replica set|replicaset} {id|uuid|name} {mismatch|conflict|mismatched|does not match|doesn''t match}'
      - '{clusterid|clustername|cluster_id|cluster_name|cluster_uuid|cluster-id} mismatch'
      - '{mismatch|mismatched|mismatching|inconsistent|incompatible|wrong} cluster {id|ids|uuid|name|identifier}'
      - 'cluster {id|uuid|name} <any> {does not|doesn''t} match'
      - '{belongs to|is from|is part of|is a member of} {a different|another} cluster'
      - 'join the wrong cluster'
    etcd:
      - 'request sent was ignored (cluster ID mismatch'
    postgres:
      - 'database system identifier differs between the primary and standby'
      - 'WAL file is from different database system'
    patroni:
      - 'system ID mismatch'
    kafka:
      - 'InconsistentClusterIdException'
      - 'INCONSISTENT_CLUSTER_ID'
      - 'Invalid cluster.id in'
    elasticsearch:
      - 'with a different cluster uuid'
      - 'does not match local cluster name'
    hadoop:
      - 'Registration IDs mismatched'
      - 'Incompatible {clusterIDs|namespaceIDs}'
    mongodb:
      - 'InconsistentReplicaSetNames'
      - 'set name differs from command line set name'
      - 'replica set IDs do not match'
      - 'replica set names do not match'
    cassandra:
      - 'Saved cluster name ... != configured name'
    tarantool:
      - 'is not registered with replica set'
      - 'ER_REPLICASET_UUID_MISMATCH'
    rabbitmq:
      - 'inconsistent_cluster'
    nats:
      - 'cluster name from remote server conflicts'
    ceph:
      - 'ignoring fsid <any> !='
      - 'wrong fsid'
    mysql:
      - 'because it is aimed at another group'
    ovsdb:
      - 'wrong cluster <any> (expected'
    gluster:
      - 'brick is deemed not to be a part of the volume'
    minio:
      - 'drive ID mismatch'
      - '{unexpected|incorrect} deployment ID'
    zookeeper:
      - 'Leaders epoch, <n> is less than accepted epoch'
    galera:
      - 'handshake failed, my group'
    bookkeeper:
      - 'BookieException$InvalidCookieException'
    consul:
      - 'part of wrong datacenter'
  cases:
    says:
      - '2026-12-30  3:20:46 0 [Note] WSREP: handshake failed, my group: ''shop'', peer group: ''staging'''
      - 'Local replica set configuration document set name differs from command line set name; waiting for reconfig or remote heartbeat'
      - '{"level":"warn","msg":"request cluster ID mismatch","local-member-id":"d3bf1e71df728a88"}'
      - 'FATAL:  database system identifier differs between the primary and standby'
      - '[ERR] 10.0.0.1:35616 - rid:8 - Rejecting connection, cluster name "shop" does not match "staging"'
      - 'WARN 20:04:24,885 ClusterName mismatch from /10.0.0.58 Test !=Orders'
    silent:
      - 'INFO Cluster ID = q4JLVg5sStyni9r0M1Ck2A (kafka.server.KafkaServer)'
      - '[INF] Cluster name is shop'
      - 'mirroring topic orders to a different cluster'
      - 'cluster version mismatch'
- signal: clusters-merging
  summary: Groups that were partitioned merge.
  tone: neutral
  about: either
  phrases:
    any:
      - 'split-brain heal'
      - 'healing split brain'
      - 'merging with the other cluster'
    hazelcast:
      - 'should merge to'
      - 'We are merging to'
      - 'is merging [...] to'
      - 'is MERGING'
      - 'is MERGED'
    infinispan:
      - 'MERGED cluster view'
      - 'MergeView'
    rabbitmq:
      - 'Autoheal request received from'
      - 'Autoheal decision'
      - 'Autoheal: we were selected to restart'
      - 'Autoheal: I am the winner'
  cases:
    says:
      - 'INFO: [127.0.0.1]:5706 [dev] [5.5.0] We should merge to [127.0.0.1]:5701 because their data member count is bigger than ours [5 > 1]'
      - 'WARNING: [127.0.0.1]:5706 [dev] [5.5.0] [127.0.0.1]:5706 is merging [tcp/ip] to [127.0.0.1]:5701'
      - 'ISPN000093: Received new, MERGED cluster view for channel ISPN: MergeView::[a|5]'
      - 'Autoheal request received from rabbit@n2'
    silent:
      - 'ISPN000094: Received new cluster view for channel ISPN: [a|4] (3) [a, b, c]'
      - 'INFO  Compacting: merged 4 segments into 1'
      - 'Autoheal finished according to all nodes.'

- signal: id-in-use
  summary: Another running node has this node's id or name.
  tone: bad
  about: either
  phrases:
    any:
      - '{duplicate|conflicting} {node|server|broker} {id|name|uuid}'
      - '{node|server|broker} {id|name|uuid} {conflict|conflicts|is already in use|already in use}'
      - 'another node with the same {id|name}'
      - '{node|server|member|instance|worker} registered with {same|the same} {name|id}'
    consul:
      - 'aliases existing node'
      - 'Conflicting address for'
      - 'Name conflict for'
    mysql:
      - 'same server_uuid/server_id as this {slave|replica} has connected'
      - 'There is already a member with server_uuid'
      - 'have equal {MySQL|MariaDB} server {ids|UUIDs}'
    elasticsearch:
      - 'with the same id but is a different node instance'
    zookeeper:
      - 'connection request from a server with our own ID'
    kafka:
      - 'DUPLICATE_BROKER_REGISTRATION'
      - 'DuplicateBrokerRegistrationException'
      - 'A broker is already registered on the path'
    hadoop:
      - 'is attempting to report storage ID'
    nats:
      - 'Remote server has a duplicate name'
    etcd:
      - 'ignored streaming request; ID mismatch'
      - 'streaming request ignored (ID mismatch'
    tarantool:
      - 'duplicate connection to the same replica'
    cassandra:
      - 'already exists, cancelling join'
    tikv:
      - 'duplicated store address'
    clickhouse:
      - 'Replica <any> appears to be already active'
    celery:
      - 'DuplicateNodenameWarning'
    erlang:
      - 'seems to be in use by another Erlang node'
  cases:
    says:
      - 'Failed to join 10.0.0.1: Member ''app2'' has conflicting node ID ''e7980190-7663-456c-6fe5-d08e552da606'' with this agent''s ID'
      - 'A slave with the same server_uuid/server_id as this slave has connected to the master'
      - '[ERR] 10.0.0.3:50592 - rid:14 - Remote server has a duplicate name: "nats-b"'
      - 'shutdown request: [/planner] Reason: new node registered with same name'
    silent:
      - 'Aborted connection 11 to db (A slave with the same server_uuid/server_id is already connected)'
      - 'Node ID of this node: d9147f91f2111f0d'
      - 'duplicate key value violates unique constraint'

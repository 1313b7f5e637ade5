- signal: replication-broken
  summary: A replica no longer follows its source.
  tone: bad
  about: either
  phrases:
    any:
      - 'failed to rebuild replica'
      - 'replica rebuild failed'
      - 'replica is failed'
      - 'replica has failed'
      - 'rebuild of replica failed'
      - 'replication {failed|broken|stopped|failure|error|terminated|interrupted|disconnected|lost|halted|aborted|bind|suspended}'
      - 'replication is {broken|stopped|paused|suspended}'
      - 'replication has failed'
      - 'replication has stopped'
      - 'replication is not running'
      - 'replication slot <any> does not exist'
      - 'failed to {replicate|apply|stream|recover|replay}'
      - 'could not replicate'
      - 'unable to replicate'
      - 'replica is not streaming'
      - 'replica {stopped|error|disconnected|down|offline|unavailable|faulted}'
      - 'replica has disconnected'
      - 'replica failed to sync'
      - '{rebuild|replica|sync|synchronization|applier|apply|recovery|synchronisation|resync|resynchronization} failed'
      - 'connection {with|to} {master|primary} lost'
      - 'lost connection to upstream'
      - 'disconnecting from master'
      - 'applier stopped'
      - 'could not execute ... event'
      - 'dropping follower'
      - 'drop follower'
      - 'replica is stopped'
      - 'slave is stopped'
      - 'stopping applier'
      - '{lost_slave|lost_replica|desynchronized|CATCHUP_PENDING}'
      - 'error syncing with'
      - '{failed to|could not|unable to|couldn''t} sync with'
      - 'sync error'
      - 'sync interrupted'
      - 'sync aborted'
      - 'stream to dead state'
      - 'connection to the backup'
      - 'stopped replication'
      - 'lost replication'
      - 'removing replication'
      - 'error while trying to recover'
      - 'disconnecting from replica <peer>'
      - 'checking domain freshness'
      - 'replication link is down'
      - 'replication link down'
      - 'replica is out of sync'
      - 'out of sync with'
      - 'replication connection lost'
      - 'replication stream lost'
      - 'replica is down'
      - 'slave is down'
      - 'standby is down'
      - 'follower lost'
      - 'slave lost'
      - 'standby lost'
      - 'replication error occurred'
      - 'stopped syncing'
      - 'stopped replicating'
      - 'error in replication'
      - 'failed to catch up'
      - 'could not catch up'
      - 'transfer of ... failed'
      - 'stream replication failed'
      - 'sync with ... failed'
      - 'synchronization with ... failed'
      - 'resync required'
      - 'apply error'
      - 'is degraded'
      - 'now degraded'
      - 'became degraded'
      - 'in degraded state'
      - 'no response from replica'
      - 'no backend available'
      - '{failed|lost|faulted|faulty} replica'
      - 'lost a replica'
      - 'out of sync'
      - 'sync source lost'
      - 'lost sync'
      - 'replication has been suspended'
      - 'synchronization suspended'
      - 'data movement ... suspended'
      - 'catchup pending'
      - 'lost replication conn'
      - 'replication stream ended'
      - 'replication stream ... ended'
      - 'replication stream to ... failed'
      - 'stream to replica failed'
      - 'producer failure'
    postgres:
      - 'could not receive data from WAL stream'
      - 'could not send data to WAL stream'
      - 'could not start WAL streaming'
      - 'could not connect to the primary server'
      - 'requested WAL segment <any> has already been removed'
      - 'replication terminated by primary server'
      - 'terminating walsender process due to replication timeout'
      - 'terminating walreceiver'
      - 'replication slot "<any>" does not exist'
      - 'can no longer get changes from replication slot'
      - 'invalidating obsolete replication slot'
      - 'invalidating slot'
      - 'logical replication apply worker <any> has started failing'
      - 'background worker "logical replication worker" (PID <n>) exited with exit code 1'
      - 'terminating connection due to conflict with recovery'
    mysql:
      - 'Slave SQL thread aborted'
      - 'Error running query, slave SQL thread aborted'
      - 'Slave I/O thread: error'
      - '{Slave|Replica} {SQL|I/O} for channel'
      - 'The slave I/O thread stops because'
      - 'Got fatal error 1236'
      - 'Could not execute <word> event on table'
      - 'purged binary logs containing GTIDs'
    redis:
      - 'connection with {master|primary} lost'
      - '{MASTER|PRIMARY} aborted replication'
      - '{MASTER|PRIMARY} timeout: no data nor PING received'
      - '{Master|Primary} is currently unable to PSYNC'
      - 'Failed trying to load the {MASTER|PRIMARY} synchronization DB from disk'
      - 'Can''t send writes to replica'
      - 'Error condition on socket for SYNC'
      - 'Timeout receiving bulk data from {MASTER|PRIMARY}'
    mongodb:
      - 'sync source <any> not available'
      - 'Could not find member to sync from'
      - 'can''t find a sync source'
      - 'too stale to catch up'
      - 'TooStaleToSyncFromSource'
      - 'Choosing new sync source'
      - 'Restarting oplog query'
      - 'Initial sync attempt failed'
      - 'We are too stale'
    kafka:
      - 'ReplicaFetcher ... Error sending fetch request'
      - 'ReplicaFetcherThread <any> Error'
      - 'Error in response for fetch request'
      - 'Shrinking ISR'
      - 'Shrinking ISR from <any> to <any>'
      - 'marked offline'
      - 'OfflinePartition'
      - 'is offline due to log directory failure'
    elasticsearch:
      - 'failed to perform indices:data/write/bulk[s] on replica'
      - 'failing shard'
      - 'marking and sending shard failed'
      - 'master marked shard as'
      - 'Cluster health status changed from [GREEN] to [YELLOW]'
      - 'Cluster health status changed from [GREEN] to [RED]'
      - 'Cluster health status changed from [YELLOW] to [RED]'
    galera:
      - 'Failed to prepare for incremental state transfer'
      - 'State transfer request failed'
      - 'Will never receive state. Need to abort'
      - 'State transfer to <any> failed'
      - 'SST failed'
    cassandra:
      - 'Stream failed'
      - 'Streaming error occurred'
      - 'Streaming to <any> failed'
    nats:
      - 'Catchup for stream <any> stalled'
      - 'catchup stalled'
      - 'catchup aborted'
      - 'RAFT <any> Resetting WAL state'
      - 'Error sending snapshot to follower'
    etcd:
      - 'failed to send snapshot'
      - 'the raft log of follower is too far behind'
    consul:
      - 'failed to install snapshot'
      - 'failed to send snapshot to'
      - 'aborting pipeline replication'
      - 'failed to appendEntries to'
    ceph:
      - 'undersized+degraded'
      - 'PG_DEGRADED'
      - 'pgs degraded'
      - 'inactive pgs'
    drbd:
      - 'conn( Connected -> NetworkFailure )'
    longhorn:
      - 'Failed rebuilding of replica'
      - 'Write timeout on replica'
      - 'to mode ERR'
    rabbitmq:
      - 'has stopped mirroring'
      - 'Mirrored queue <any>: Slave <any> saw deaths of mirrors'
    tikv:
      - 'replication channel is down'
    cometbft:
      - 'wrong Block.Header.AppHash'
    tarantool:
      - 'can''t connect to master'
    ignite:
      - 'Detected lost partitions'
      - 'partition data has been lost'
  unless:
    - 'Client was shutdown before response was read'
    - 'health check cleared'
    - 'replication can continue'
    - 'no longer degraded'
    - 'clock ... out of sync'
    - 'clocks ... out of sync'
    - 'time ... out of sync'
    - 'unable to set recovery mode'
    - '"msg":"failed to apply request"'
    - 'failed to apply {OOMScore|config|configuration|settings|manifest|patch|policy|limits}'
    - 'informer-sync failed'
  cases:
    says:
      - 'level=error msg="Failed to rebuild replica tcp://10.0.0.1:10000"'
      - '2026-11-22 09:12:40 [812] FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 00000001000000000000002A has already been removed'
      - '6295:M 22 Nov 2026 16:36:37.803 # Connection with master lost.'
      - '[Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1.'
      - '[WARN ][exchange-worker-#62][GridDhtPartitionTopologyImpl] Detected lost partitions [grp=cache1, parts=[3, 17], topVer=AffinityTopologyVersion [topVer=5]]'
      - '10:00:06 node1: dropping follower node3 of shard 4'
      - '10:00:06 node3: error syncing with 10.0.0.1:6379'
      - '10:00:06 node3: data movement for shop has been suspended'
    silent:
      - 'INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Error sending fetch request (sessionId=29, epoch=18) to node 1: java.io.IOException: Client was shutdown before response was read.'
      - 'INFO [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Error sending fetch request (sessionId=7, epoch=85) to node 2: java.io.IOException: Client was shutdown before response was read'
      - 'Master replied to PING, replication can continue...'
      - 'LOG:  replication connection authorized: user=repl application_name=db2'
      - '10:00:06 node3: clock is 3 ms out of sync with the source'
      - '10:00:06 node3: syncing with 10.0.0.1:6379'
      - 'server.go:703] "Failed to apply OOMScore" err="write /proc/self/oom_score_adj: permission denied"'

- signal: log-removed
  summary: The source has removed log entries that a replica needs, so it must resync fully.
  tone: bad
  about: either
  phrases:
    postgres:
      - 'could not receive data from WAL stream ... has already been removed'
      - 'could not receive data from WAL stream ... can no longer get changes from replication slot'
    mysql:
      - 'required binlog files have been purged'
      - 'purged binary logs containing GTIDs'
      - 'Could not find first log file name in binary log index'
    mongodb:
      - 'too stale to catch up'
      - 'We are too stale'
    debezium:
      - 'trying to read binlog starting at'
      - 'do not contain the offset scn'
  cases:
    says:
      - '2026-11-22 09:12:40 [812] FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 00000001000000000000002A has already been removed'
      - "[ERROR] Slave I/O: Got fatal error 1236 from master when reading data from binary log: 'Could not find first log file name in binary log index file'"
    silent:
      - 'LOG:  checkpoint complete: wrote 57 buffers; 0 WAL file(s) added, 0 removed, 1 recycled'
      - '2026-11-22 14:24:26 [31] ERROR:  requested WAL segment 000000010000000000000003 has already been removed'

- signal: writes-locked
  summary: A node was locked against writes, usually for a backup.
  tone: bad
  about: self
  phrases:
    any:
      - '{database|instance|server|node|store|index} is locked{:|, blocking all| against| for} writes'
      - '{all|and no} writes are {blocked|locked|not allowed|allowed} {by|while|until|for|"|.}'
    mongodb:
      - 'instance is locked, blocking all writes'
    mysql:
      - 'Waiting for global read lock'
      - 'Waiting for backup lock'
  cases:
    says:
      - '{"s":"W","msg":"WARNING: instance is locked, blocking all writes. The fsync command has finished execution"}'
      - '10:00:05 store: instance is locked against writes'
    silent:
      - '10:00:05 store: row is locked for update by 41'
      - '10:00:05 store: backup done, nothing is locked'

- signal: replication-lag
  summary: A replica is behind its source.
  tone: bad
  about: either
  phrases:
    any:
      - 'is lagging'
      - 'replica lagging'
      - '{replication|replica|replay|apply|excessive} lag'
      - 'replica is lagging'
      - 'replica is behind'
      - '{lagging|falling|fell|fallen|lags|trailing} behind'
      - 'is behind the leader'
      - 'behind the primary'
      - 'behind leader by'
      - 'behind primary by'
      - 'behind master by'
      - 'too far behind'
      - 'out of date by'
      - 'lag exceeds'
      - 'lag exceeded'
      - 'lag is too high'
      - 'can''t keep up'
      - 'cannot keep up'
      - 'has fallen behind'
      - 'fallen too far behind'
      - 'lagging by'
      - 'is behind by'
      - 'behind the leader by'
      - 'behind the master by'
      - 'catching up too slowly'
      - 'lag is growing'
      - 'lag is increasing'
      - 'lag has exceeded'
      - 'high replication lag'
      - 'too much lag'
    patroni:
      - 'Replica <any> lag'
      - 'My wal position exceeds maximum replication lag'
      - 'exceeds maximum replication lag'
    mysql:
      - 'Seconds_Behind_Master'
      - 'Seconds_Behind_Source'
      - 'Timeout waiting for reply of binlog'
      - 'Semi-sync replication switched OFF'
    mongodb:
      - 'Flow control is engaged and the sustainer point is not moving'
      - 'majority commit point has been lagged'
      - 'Optime is lagging'
    redis:
      - 'lagging replica'
      - '{cmd=replconf|cmd=psync|cmd=sync} ... scheduled to be closed ASAP'
      - '{cmd=replconf|cmd=psync|cmd=sync} ... tot-net-in=<any> ... scheduled to be closed ASAP'
    etcd:
      - 'the raft log of follower is too far behind'
      - 'failed to send MsgSnap'
      - 'lagging follower'
    rabbitmq:
      - 'follower did not have entry at'
    kafka:
      - 'under-replicated'
      - 'UnderReplicatedPartitions'
      - 'Shrinking ISR'
      - 'Follower <any> is out of sync'
    nats:
      - 'is far behind'
      - 'JetStream consumer ... is not current'
      - 'is not current'
    consul:
      - 'rejected appendEntries, sending older logs'
      - 'appendEntries rejected, sending older logs'
    hdfs:
      - 'blocks are under replicated'
      - 'UnderReplicatedBlocks'
    tikv:
      - 'resolved-ts gap'
  unless:
    - 'has 0 blocks'
    - 'under-replicated blocks = 0'
    - 'initialization scan'
    - 'flow control interval'
    - 'flow control disabled'
    - 'maximum_lag_on_failover'
    - 'lag=0,'
    - 'behind by 0'
  cases:
    says:
      - '{"level":"warn","role":"replica","replayLagSec":5.75,"msg":"replica lagging"}'
      - 'WARNING: My wal position exceeds maximum replication lag'
      - '[WARN]  raft: appendEntries rejected, sending older logs: peer=10.0.0.2:8300 next=12'
      - '[WRN] JetStream consumer ''ORDERS > s > c'' is not current'
      - '10:00:06 node3: is behind the leader by 412 entries'
    silent:
      - 'INFO org.apache.hadoop.hdfs.StateChange: STATE* UnderReplicatedBlocks has 0 blocks'
      - 'slave0:ip=10.0.0.2,port=6379,state=online,offset=81227409,lag=0'
      - 'we flag this commit'
      - '[INF] JetStream cluster stream is current'
      - '10:00:06 node3: behind by 0 entries'

- signal: replay-stopped
  summary: A replica no longer applies the changes that it receives.
  tone: bad
  about: self
  phrases:
    any:
      - '{replay|applier|apply thread} {paused|is paused|was paused|aborted}'
    postgres:
      - 'recovery has paused'
    mysql:
      - '{slave|replica} SQL thread aborted'
      - 'applier thread execution was aborted'
  cases:
    says:
      - 'LOG:  recovery has paused'
      - '[ERROR] Error running query, slave SQL thread aborted. Fix the problem, and restart the slave SQL thread with "SLAVE START".'
    silent:
      - 'LOG:  recovery restart point at 0/4000028'
      - '[Note] Slave SQL thread exiting, replication stopped in log ''binlog.000001'' at position 49850'

- signal: full-resync
  summary: A replica must copy everything again.
  tone: neutral
  about: either
  phrases:
    any:
      - 'unable to partial resync with replica'
      - 'full {resync|resynchronization|synchronization|sync|resynchronisation}'
      - 'full state transfer'
      - 'requesting state transfer'
      - 'initial sync'
      - '{sending|installing|received|applying|needs} snapshot'
      - 'restoring snapshot from leader'
      - 'state transfer required'
      - 'full state snapshot'
      - 'partial resynchronization not possible'
      - 'partial resynchronization not accepted'
      - 'resync from scratch'
      - 'full copy required'
      - 'requires a full'
    redis:
      - 'Full resync from {master|primary}'
      - 'Full resync requested by replica <peer>'
      - 'Full resync requested by slave <peer>'
      - 'Partial resynchronization not possible'
      - 'Partial resynchronization not accepted'
      - 'Starting BGSAVE for SYNC'
    zookeeper:
      - 'Getting a snapshot from leader'
      - 'Sending SNAP'
      - 'Sending snapshot last zxid of peer'
      - 'fall back to use snapshot'
    etcd:
      - 'start to send database snapshot'
      - 'sending database snapshot'
      - 'applying leader''s snapshot'
      - '[commit: <n>, lastindex: <n>, lastterm: <term>] starts to restore snapshot'
    galera:
      - 'State transfer required'
      - 'Requesting state transfer'
      - 'Prepared SST request'
    mongodb:
      - 'Starting initial sync'
      - 'initial sync pending'
    patroni:
      - 'trying to bootstrap from leader'
      - 'Removing data directory'
      - 'reinitialize in progress'
    consul:
      - 'installed remote snapshot'
      - 'copied to local snapshot'
    mysql:
      - 'Plugin Clone reported'
    rabbitmq:
      - 'follower receiving snapshot'
    tarantool:
      - 'initial data received'
  unless:
    - 'full sync completed: 0'
  cases:
    says:
      - 'Unable to partial resync with replica 10.0.0.1:6379 for lack of backlog'
      - '11525:M 22 Nov 2026 16:28:36.700 * Full resync requested by replica 10.0.0.2:6379'
      - 'WSREP: State transfer required: Group state: 6f1a:1234 Local state: 6f1a:1200'
    silent:
      - 'Successful partial resynchronization with master.'
      - 'Snapshot taken in 2 ms'

- signal: replication-diverged
  summary: Two copies hold different data or histories.
  tone: bad
  about: either
  phrases:
    any:
      - '{replica|replicas|log|logs|history|histories|timeline|timelines|state|data|copies|node|nodes|follower|standby|secondary|slave|peer|chain|GTID} ... {diverged|divergence}'
      - '{diverged|divergence} ... {replica|replicas|primary|leader|master|source|peer|peers|nodes|cluster|log|WAL|timeline|index|offset|epoch}'
      - 'divergence detected'
      - 'data inconsistency'
      - 'data inconsistent'
      - 'inconsistent data'
      - 'inconsistency detected'
      - 'inconsistency found'
      - 'consistency check failed'
      - 'conflicting history'
      - '{hash|replica|digest} mismatch'
      - '{replica|replication|cluster|raft|node|member|peer|follower|shard|log} ... state mismatch'
      - 'state mismatch ... {replica|replicas|leader|primary|node|nodes|peer|peers}'
      - 'checksum differs'
      - 'out of sync with primary'
      - 'replicas differ'
      - '{replica|replicas|cluster|node|nodes|peer|follower} ... mismatched state'
      - 'mismatched state ... {replica|replicas|leader|primary|nodes|peer}'
      - '{replica|replicas|copies|nodes|members|log|entry} ... different contents'
    etcd:
      - 'hashes must match ... "follower-peer-id":"<peer>"'
      - 'then hashes must match'
      - 'found data inconsistency with peers'
      - 'data corruption detected'
      - 'found hash mismatch'
      - 'checkInitialHashKV'
      - 'is corrupt; found hash'
      - 'same revision but different hash'
      - 'tocommit(<n>) is out of range [lastIndex(<n>)]'
    postgres:
      - 'CONFLICT: remote ... (tuple not found)'
      - 'conflict={update_missing|delete_missing}'
      - 'highest timeline <n> of the primary is behind recovery timeline <n>'
      - 'new timeline <n> forked off current database system timeline <n> before current recovery point'
      - 'requested starting point <any> on timeline <n> is not in this server''s history'
      - 'is not in this server''s history'
      - 'is not a child of this server''s history'
      - 'This server''s history forked from timeline'
      - 'invalid contrecord'
      - 'could not find common ancestor'
    mysql:
      - 'which is not in the master''s binlog'
      - 'would create an out-of-order sequence number with existing GTID'
      - '{Slave|Replica} SQL: Error ''Duplicate entry'
      - 'HA_ERR_FOUND_DUPP_KEY'
      - 'This member has more executed transactions than those present in the group'
      - 'contains transactions not present in the group'
      - 'inconsistent with the group'
      - 'errant transaction'
      - 'HA_ERR_KEY_NOT_FOUND'
    galera:
      - 'Inconsistent by consensus'
      - 'Node consistency compromised'
      - 'inconsistent position'
      - 'Vote 0 (success) on <any> is inconsistent with group'
      - 'Local state: <any> does not match group'
      - 'Reversing history:'
    mongodb:
      - 'oplog diverged'
      - '{oplog|sync source|optime|replication} ... need to rollback'
      - 'remote oplog does not contain entry'
      - 'dbhash mismatch'
    kafka:
      - 'DIVERGING_EPOCH'
      - 'InconsistentTopicId'
      - 'INCONSISTENT_TOPIC_ID'
      - 'Found inconsistent ... {replica|replicas|topic|partition|log|offset|epoch|metadata|cluster|state}'
    cassandra:
      - 'Merkle trees differ'
      - 'range(s) out of sync'
      - 'have <n> range(s) out of sync'
      - 'DigestMismatchException'
      - 'Schema version mismatch detected'
    elasticsearch:
      - 'sync_id mismatch'
      - 'dangling index'
    cockroach:
      - 'consistency check failed with'
      - 'replica inconsistency'
    ceph:
      - 'inconsistent pg'
      - 'scrub errors'
      - 'pgs inconsistent'
    nats:
      - 'last sequence mismatch'
      - 'RAFT <any> mismatch'
      - 'stream state mismatch'
    zookeeper:
      - 'Digests are not matching'
    glusterfs:
      - 'Version of Cksums <any> differ'
      - 'split-brain on'
      - 'gfid mismatch'
    cometbft:
      - 'wrong Block.Header.AppHash'
      - 'wrong Block.Header.LastResultsHash'
    hadoop:
      - 'Inconsistent FSImage'
    rabbitmq:
      - 'mnesia_event got {inconsistent_database'
      - 'bad database, table'
    temporal:
      - 'History is not continuous'
    tarantool:
      - 'error applying row'
    redis:
      - 'This replica is sending an error to its {master|primary}'
    clickhouse:
      - 'doesn''t look like the set of parts in ZooKeeper'
  unless:
    - 'may be returned transiently'
    - 'no inconsistency'
    - 'no divergence'
    - '{password|token|cookie} {hash|digest} mismatch'
    - '{no|found 0|, 0|: 0} scrub errors'
  cases:
    says:
      - '{"level":"warn","msg":"same compact revision then hashes must match","leader-hash":2471266598,"follower-hash":4093223381}'
      - 'E> error applying row: {type: ''INSERT'', replica_id: 1, lsn: 105, space_id: 512}'
      - '2026-12-18 10:05:54 8 [ERROR] Slave SQL: Error ''Duplicate entry ''52'' for key ''PRIMARY'''' on query. Default database: ''shop'''
      - '2026-12-18 10:05:54 8 [ERROR] Slave SQL: Could not execute Write_rows_v1 event on table shop.orders; Duplicate entry ''61'' for key ''PRIMARY'', Error_code: 1062; handler error HA_ERR_FOUND_DUPP_KEY; the event''s master log binlog.000001'
      - '{"level":"fatal","msg":"found data inconsistency with peers","error":"etcdserver: corrupt cluster"}'
      - 'FATAL:  highest timeline 1 of the primary is behind recovery timeline 2'
      - '[ERROR] WSREP: Node consistency compromised, leaving cluster...'
    silent:
      - 'WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Received INCONSISTENT_TOPIC_ID from the leader for partition orders-0. This error may be returned transiently when the partition is being created or deleted'
      - 'INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating partition orders-0 to local high watermark 0'
      - '10:00:06 shop: Duplicate entry ''52'' for key ''PRIMARY'''
      - 'INFO: Local timeline=1 lsn=0/44464D8'
      - 'WARN  Follower@169 - Got zxid 0x100000001 expected 0x1'
      - 'Partial resynchronization not accepted: Replication ID mismatch (Replica asked for ''a1'', my replication IDs are ''b2'' and ''c3'')'

- signal: writes-discarded
  summary: Writes are rolled back or discarded.
  tone: bad
  about: self
  phrases:
    any:
      - '{discarded|discarding|unreplicated|lost} writes'
      - 'writes were discarded'
      - 'discarded unreplicated'
      - 'discarding unreplicated'
      - 'truncating log'
      - 'truncated log'
      - 'truncating conflicting'
      - 'deleting conflicting'
      - 'conflicting entries'
      - 'lost write'
      - 'lost update'
      - 'lost updates'
      - 'acknowledged write'
      - 'writes lost'
      - 'data loss detected'
      - 'data loss occurred'
      - 'data loss has occurred'
      - 'data was lost'
      - 'possible data loss'
    zookeeper:
      - 'Truncating log to get in sync with the leader'
    mongodb:
      - 'rollback 1'
      - 'rollback finished'
      - 'Starting rollback due to'
      - 'transition to ROLLBACK'
      - 'Rollback summary'
      - 'Writing rollback file'
    kafka:
      - 'Truncating to offset <n>'
      - 'unclean leader election'
    postgres:
      - 'servers diverged at WAL location'
      - 'rewinding from last common checkpoint at'
      - 'Rewinding from last common checkpoint'
      - 'running pg_rewind from'
    tikv:
      - 'unsafe recover'
    nats:
      - 'Truncating WAL'
    patroni:
      - 'removing data directory'
    redis:
      - 'Requested offset for second ID was <bytes>, but I can reply up to <n>'
  unless:
    - 'no data loss'
    - 'without data loss'
    - 'no cached {master|primary}'
  cases:
    says:
      - '{"t":{"$date":"2026-11-22T10:00:00Z"},"s":"I","c":"ROLLBACK","msg":"Rollback summary","attr":{"rollbackCommandCounts":{"insert":12}}}'
      - 'INFO:  stderr=pg_rewind: servers diverged at WAL location 0/44464D8 on timeline 1'
      - 'WARN Truncating log to get in sync with the leader 0x100000012'
    silent:
      - 'INFO FileJournalManager: Recovering unfinalized segments in /data/dfs/name/current'
      - 'INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating partition orders-0 to local high watermark 0'
      - 'warning: this option could lead to data loss'
      - 'transaction committed'

- signal: data-corruption
  summary: Stored data is damaged.
  tone: bad
  about: self
  phrases:
    any:
      - '{data|file|index|database|page|found} corruption'
      - 'corruption detected'
      - 'corruption found'
      - 'is corrupted'
      - 'was corrupted'
      - 'log corrupted'
      - 'corrupted {data|file|block|index|record|message|log}'
      - 'corrupt {data|file|record|log|entry}'
      - 'is corrupt'
      - 'found corrupt'
      - 'checksum mismatch'
      - 'checksum failure'
      - 'checksum failed'
      - '{corruption|checksum|crc|integrity} error'
      - 'checksum verification failed'
      - 'hash verification failed'
      - 'digest verification failed'
      - 'crc mismatch'
      - 'bad checksum'
      - 'bad crc'
      - 'invalid checksum'
      - 'invalid merkle'
      - 'bad magic number'
      - 'merkle root mismatch'
      - 'integrity check failed'
      - 'corrupted, truncated'
      - 'checksum is invalid'
      - 'checksum does not match'
      - 'crc does not match'
      - 'checksums do not match'
      - 'crc is wrong'
      - 'corrupt <word> file'
      - '{chunk|block|page} failed checksum'
    etcd:
      - 'walpb: crc mismatch'
      - 'snap: corrupted snapshot'
      - 'wal: slice bounds out of range'
      - 'panic: invalid page type'
      - 'freepages: failed to get all reachable pages'
      - 'invalid freelist page'
    redis:
      - 'Bad file format reading the append only file'
      - 'Wrong RDB checksum'
      - 'Internal error in RDB reading'
      - 'Unexpected EOF reading RDB file'
    kafka:
      - 'CorruptRecordException'
      - 'Found invalid messages in log segment'
    postgres:
      - 'invalid page in block'
      - 'page verification failed'
      - 'could not read block'
      - 'invalid primary checkpoint record'
      - 'could not locate a valid checkpoint record'
      - 'missing chunk number <n> for toast value'
    mysql:
      - 'Database page corruption on disk'
      - 'is marked as crashed'
      - 'Page [page id: space=<n>, page number=<n>] log sequence number'
    mongodb:
      - 'WT_PANIC'
    cassandra:
      - 'CorruptSSTableException'
      - 'CommitLogReadException'
    elasticsearch:
      - 'CorruptIndexException'
      - 'TranslogCorruptedException'
    zookeeper:
      - 'CRC check failed'
      - 'is older than the last zxid'
      - 'No snapshot found, but there are log entries'
    hadoop:
      - 'corrupt block'
      - 'CorruptBlock'
      - 'BlockMissingException'
    rabbitmq:
      - 'bad_dets'
      - 'index file is corrupt'
    nats:
      - 'corrupt state file'
    rocksdb:
      - 'Corruption: <any>'
    leveldb:
      - 'Corruption on data-block'
    linux:
      - 'fails to verify checksum'
    ovsdb:
      - 'hash <any> but should have hash'
    clickhouse:
      - 'Suspiciously many ... broken parts'
    ceph:
      - 'Possible data damage'
    sqlserver:
      - 'logical consistency-based I/O error'
    bookkeeper:
      - 'BKDigestMatchException'
  unless:
    # The kernel logs this at boot.
    - 'for low memory corruption'
    - 'decrypt integrity check failed'
    - '{message|packet|frame|datagram} received from ... bad magic'
    - 'which can cause data corruption'
    - 'corruption check'
    - 'corrupt-check'
    - 'check-corruption'
    - 'no corruption'
    - 'initial corruption'
    - '{interface|packet|frame|datagram} ... checksum'
    - 'checksum ... {packet|frame|datagram}'
    - 'bad crc in data'
    - 'bad crc/signature'
    - 'Corrupt index found'
    - 'is corrupt; found hash'
    - 'Corruption found ... truncating to offset'
    - 'corrupted index file'
    # A packet that was encrypted with another password (collectd).
    - 'checksum mismatch. username'
  cases:
    says:
      - 'raft|WARN|syntax error: /srv/stock.db: 681 bytes starting at offset 16144 have SHA-1 hash 3930710828 but should have hash 1c820f7193'
      - 'org.apache.lucene.index.CorruptIndexException: checksum failed (hardware problem?)'
      - 'C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired'
      - '10:00:06 store: checksum does not match in block 41'
      - 'checksum mismatch in /home/user/data/000012.sst'
    silent:
      - 'network plugin: Checksum mismatch. Username: sensors'
      - 'kernel: Scanning 1 areas for low memory corruption'
      - 'Failed to decrypt PA-DATA -- nfs/a@EXAMPLE.ORG error Decrypt integrity check failed'
      - 'WARN  [main] StartupChecks.java:257 - The JVM is not configured to stop on OutOfMemoryError which can cause data corruption.'
      - '{"msg":"starting initial corruption check","timeout":"7s"}'
      - 'data files verified, all checksums good'
      - 'LOG:  unexpected pageaddr 0/3000000 in log segment 000000010000000000000005, offset 0'
      - 'http: TLS handshake error from 10.0.0.9:51234: local error: tls: bad record MAC'
      - '10:00:06 store: checksums match in 412 blocks'

- signal: stale-read
  summary: A read returned data older than it should.
  tone: bad
  about: either
  phrases:
    any:
      - 'stale read'
      - 'stale data'
      - 'stale value'
      - '{read|reading|served|returned} stale'
      - 'outdated data'
      - 'outdated value'
      - '{read|returned|served|replica|got|received} ... older version than'
      - '{read your own writes|read-your-writes} ... {violated|violation|broken|failed|not}'
      - '{violated|violates|violation|broke|breaks|failed|cannot} ... {read your own writes|read-your-writes}'
      - 'non-monotonic read'
      - 'version went backwards'
      - 'revision went backwards'
      - 'stale cache entry served'
      - 'returned a stale'
      - '{last|latest|newest|most recent} ... {seen|read|received|known} is <ms> old'
    etcd:
      - 'mvcc: required revision is a future revision'
      - 'required revision has been compacted'
    mongodb:
      - 'StaleConfig'
      - 'StaleDbVersion'
      - 'SnapshotTooOld'
      - 'stale config'
    zookeeper:
      - 'our last zxid is <any> client must try another server'
      - 'client must try another server'
    cockroach:
      - 'ReadWithinUncertaintyIntervalError'
    jooq:
      - 'StaleStateException'
    postgres:
      - 'canceling statement due to conflict with recovery'
    tikv:
      - 'stale command'
  unless:
    # A cache does so on purpose (RFC 5861).
    - 'while revalidating'
    - '{watch chan error|ended with}: etcdserver: mvcc: required revision'
    - 'stale-while-revalidate'
    - 'allow_stale'
    - 'removing stale'
    - 'allow stale'
    - 'cleaning up stale'
    - 'stale data {cleanup|purge|sweep}'
    - '{purging|purged|pruning|deleting|deleted|removed|evicting|no} stale {data|value}'
  cases:
    says:
      - 'INFO Refusing session request for client /10.0.0.9:41000 as it has seen zxid 0x300000012 our last zxid is 0x200000010 client must try another server'
      - 'WARN cache: stale read for key order-12, version 3 < 5'
      - '[WARN] yard - the last move seen is 16 s old: north 12, south 9'
    silent:
      - 'serving stale while revalidating /index.html'
      - 'watcher.go:214] watch chan error: etcdserver: mvcc: required revision has been compacted'
      - 'reflector.go:302] watch of *v1.ConfigMap ended with: too old resource version: 1200 (1900)'
      - 'reflector.go:341] watch of *v1.Event ended with: The resourceVersion for the provided watch is too old.'
      - 'removing stale lock file'
      - 'read 12 rows in 3 ms'
      - 'the last backup is 3 h old'

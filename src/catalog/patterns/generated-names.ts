// Written from patterns/ by `npm run generate`. Do not edit.
// biome-ignore-all format: one name per line would be several times as long

export type CatalogSignal = 'accept-queue-full' | 'account-used-up' | 'accusation-heard' | 'address-mistaken'
  | 'address-not-own' | 'addresses-exhausted' | 'application-framework' | 'archive-failed' | 'auth-failure'
  | 'backend-quota-reached' | 'backlog-dropped' | 'barrier-timeout' | 'blocked-by-command'
  | 'causal-violation' | 'certificate-expired' | 'certificate-expiring' | 'certificate-rejected'
  | 'circuit-open' | 'claim-lost' | 'clock-difference' | 'clock-set-back' | 'cluster-mismatch'
  | 'cluster-secret-differs' | 'clusters-merging' | 'config-reloaded' | 'conflict' | 'connect-unanswered'
  | 'connection-attempt' | 'connection-established' | 'connection-refused' | 'connection-reset'
  | 'connection-timeout' | 'connections-exhausted' | 'conntrack-full' | 'copy-begun' | 'cpu-starvation'
  | 'crash-loop-noted' | 'data-corruption' | 'data-limit-reached' | 'data-locked' | 'data-of-other-version'
  | 'deadlock' | 'declared-otherwise' | 'descriptors-exhausted' | 'device-failed' | 'disk-error'
  | 'dns-failure' | 'double-vote' | 'duplicate' | 'election-started' | 'failover-started'
  | 'file-not-permitted' | 'fork-refused' | 'full-resync' | 'gc-pause' | 'handled-too-slowly'
  | 'heap-exhausted' | 'heartbeat-late' | 'higher-term-seen' | 'host-blocked' | 'hot-shard' | 'id-in-use'
  | 'inodes-exhausted' | 'key-taken' | 'key-unreadable' | 'killed-by-probe' | 'killed-from-outside'
  | 'leader-elected' | 'leader-lost' | 'leader-replaced' | 'leader-stepped-down' | 'leadership-transferred'
  | 'library-missing' | 'limit-reached' | 'link-down' | 'link-up' | 'lock-queued' | 'lock-table-full'
  | 'lock-wait' | 'log-removed' | 'loopback-refused' | 'machine-booted' | 'mappings-exhausted'
  | 'member-joined' | 'member-left' | 'member-removed' | 'member-suspected' | 'members-listed'
  | 'membership-lost' | 'memory-pressure' | 'memory-relieved' | 'message-delayed' | 'message-dropped'
  | 'message-reordered' | 'messages-gone' | 'name-not-certified' | 'name-unknown' | 'near-limit'
  | 'no-access-rule' | 'no-progress' | 'no-route' | 'no-socket' | 'no-space' | 'node-cordoned'
  | 'not-last-to-leave' | 'oom-killed' | 'out-of-memory' | 'overload' | 'overload-relieved'
  | 'own-certificate-refused' | 'panic' | 'partition-detected' | 'password-rejected' | 'pause-noted'
  | 'peer-reachable' | 'peer-unreachable' | 'permission-denied' | 'placement-refused' | 'planned-maintenance'
  | 'pod-unplaced' | 'pool-exhausted' | 'port-taken' | 'ports-exhausted' | 'process-exited'
  | 'process-killed' | 'process-ready' | 'process-started' | 'process-stopping' | 'program-error'
  | 'quorum-lost' | 'quorum-regained' | 'quota-exceeded' | 'rate-limited' | 'read-only-rejected'
  | 'read-unanswered' | 'recovery-conflict' | 'redelivery' | 'replay-stopped' | 'replication-broken'
  | 'replication-diverged' | 'replication-lag' | 'replication-resumed' | 'request-failed'
  | 'request-over-memory' | 'request-timeout' | 'resources-deleted' | 'retries-exhausted' | 'retry'
  | 'revision-compacted' | 'right-lacking' | 'rival-leaders' | 'role-primary' | 'role-replica'
  | 'schema-mismatch' | 'sequence-exhausted' | 'server-answer' | 'server-quoted' | 'session-limit-reached'
  | 'session-replaced' | 'session-unknown' | 'setting-missing' | 'setting-refused' | 'shared-memory-full'
  | 'slow-disk' | 'slow-operation' | 'space-relieved' | 'stale-handle' | 'stale-leader' | 'stale-read'
  | 'startup-failed' | 'stops-unannounced' | 'task-lease-expired' | 'temporary-file' | 'threads-exhausted'
  | 'time-jump' | 'tls-failure' | 'tls-to-plain' | 'token-expired' | 'too-large'
  | 'transaction-ids-exhausted' | 'unclean-shutdown-recovery' | 'unit-hung' | 'unit-started'
  | 'unreadable-data' | 'upstream-failed' | 'version-mismatch' | 'vote-granted' | 'vote-refused'
  | 'watches-exhausted' | 'watermark-reached' | 'worker-held' | 'workers-exhausted' | 'workload-evicted'
  | 'write-failed' | 'writes-discarded' | 'writes-locked';

export type PatternSlug = 'asymmetric-partition' | 'automated-deletion' | 'byzantine-silent-failure'
  | 'cascading-failure' | 'causal-order-violation' | 'certificate-rotation' | 'clock-skew'
  | 'cluster-id-mismatch' | 'concurrent-update-conflict' | 'connection-exhaustion' | 'consensus-timeout'
  | 'crash-loop' | 'crdt-merge-conflict' | 'data-corruption' | 'dirty-read' | 'disk-failure' | 'disk-full'
  | 'distributed-deadlock' | 'dns-failure' | 'duplicate-node-id' | 'faulty-release' | 'hot-spot'
  | 'latency-spike' | 'leader-election-churn' | 'limit-reached' | 'livelock' | 'lock-queue'
  | 'lost-session-affinity' | 'lost-update' | 'membership-flapping' | 'memory-exhaustion' | 'memory-leak'
  | 'message-delay' | 'message-duplication' | 'message-loss' | 'message-reordering' | 'metastable-failure'
  | 'milestone-skew' | 'misconfiguration' | 'network-partition' | 'node-crash' | 'orphaned-task'
  | 'partition-detection-delay' | 'planned-eviction' | 'poison-message' | 'priority-inversion'
  | 'process-pause' | 'program-error' | 'progress-regression' | 'quorum-loss' | 'replication-lag'
  | 'retry-storm' | 'slow-disk' | 'snapshot-loop' | 'split-brain' | 'split-brain-recovery' | 'stale-leader'
  | 'stale-read' | 'state-divergence' | 'task-double-claim' | 'throughput-collapse' | 'thundering-herd'
  | 'tls-auth-failure' | 'unschedulable-workload' | 'version-skew' | 'vote-manipulation' | 'zombie-process';

/** By pattern and message id, the features that have a weight. */
export interface WeightedFeatures {
  'asymmetric-partition/link': 'closed' | 'connectTimeouts' | 'logging' | 'lostSeveral' | 'minor' | 'noRoute'
    | 'oneCaller' | 'onlyReadTimeouts' | 'pairOnly' | 'refused' | 'refusedWhileRunning' | 'rejoins'
    | 'reportsLoss' | 'silent' | 'stillHeard' | 'sustained';
  'byzantine-silent-failure/absent-member': 'many';
  'byzantine-silent-failure/idle-worker': 'holdsTask';
  'cascading-failure/errors': 'errors' | 'propagates' | 'stopped' | 'sustained' | 'timeouts';
  'cascading-failure/route': never;
  'cascading-failure/upstream': 'keptLogging' | 'named' | 'rare' | 'typical';
  'causal-order-violation/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'clock-skew/constant': never;
  'clock-skew/reported': 'delayed' | 'otherStepped' | 'repeated' | 'specific' | 'widespread';
  'clock-skew/stepped': 'corrected' | 'large' | 'reported';
  'cluster-id-mismatch/other-cluster': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'justStarted'
    | 'ongoing' | 'repeats' | 'severalObservers' | 'sustained';
  'concurrent-update-conflict/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'connection-exhaustion/growing-handles': never;
  'connection-exhaustion/no-connections': 'duringMaintenance' | 'errorLevel' | 'exited' | 'infoOnly'
    | 'repeats' | 'severalObservers' | 'sustained';
  'connection-exhaustion/pool-empty': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'serverUnreachable' | 'severalObservers' | 'sustained';
  'connection-exhaustion/requests': never;
  'connection-exhaustion/upstream': 'keptLogging' | 'named' | 'rare' | 'typical';
  'consensus-timeout/repeated-elections': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'crash-loop/probe-kills': never;
  'crash-loop/restarts': 'fatal' | 'followsFailedCalls' | 'repeats' | 'reported';
  'crash-loop/unit-restarts': never;
  'crash-loop/untimed': never;
  'crdt-merge-conflict/same-clock': 'agreeElsewhere' | 'converged' | 'many' | 'wholeState';
  'data-corruption/corrupt': 'duringMaintenance' | 'errorLevel' | 'exited' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'disk-failure/io-error': 'duringMaintenance' | 'errorLevel' | 'exited' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'disk-full/archive-backlog': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'disk-full/no-space': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'distributed-deadlock/mutual-wait': 'many';
  'distributed-deadlock/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'distributed-deadlock/wait-cycle': 'repeats' | 'singleLock';
  'dns-failure/lookups-fail': 'contactLostFirst' | 'duringMaintenance' | 'errorLevel' | 'exited' | 'infoOnly'
    | 'repeats' | 'severalNames' | 'severalObservers' | 'sinceFirstStart' | 'sinceRestart' | 'sustained'
    | 'targetDown';
  'duplicate-node-id/same-id': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'justStarted' | 'ongoing'
    | 'repeats' | 'severalObservers' | 'sustained';
  'duplicate-node-id/sessions-replaced': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'justStarted'
    | 'ongoing' | 'repeats' | 'severalObservers' | 'sustained';
  'faulty-release/requests': never;
  'faulty-release/since-change': 'failures' | 'newVersion' | 'outlastsRollout' | 'ownErrors' | 'rolledBack'
    | 'specificError';
  'hot-spot/key': 'contention' | 'traffic';
  'hot-spot/node': 'retried';
  'hot-spot/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'latency-spike/blocked-by-lock': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'latency-spike/requests': never;
  'latency-spike/route': never;
  'latency-spike/slow': 'callersWait' | 'heldWorkers' | 'keptLogging' | 'slowOperations' | 'slowdown'
    | 'stopped' | 'sustained' | 'timeouts' | 'unreachable';
  'latency-spike/upstream': 'keptLogging' | 'named' | 'rare' | 'typical';
  'leader-election-churn/frequent-changes': 'changes' | 'stalledLeaders';
  'leader-election-churn/leaders-stall': 'changes' | 'stalledLeaders';
  'leader-election-churn/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'limit-reached/fixed-limit': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'limit-reached/rate-limit': 'backlog' | 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'limit-reached/rejected-requests': never;
  'livelock/handoff-loop': 'many' | 'retried';
  'livelock/processing-timeout': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'livelock/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'livelock/stalled-counter': 'countsAttempts';
  'livelock/wait-cycle': 'repeats' | 'singleLock';
  'lost-update/racing-updates': 'acrossRestart' | 'many' | 'redelivered' | 'rolledBack';
  'lost-update/writes-discarded': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'membership-flapping/flapping': 'closed' | 'exited' | 'lostTime' | 'minor' | 'noRoute' | 'silent';
  'membership-flapping/interface': never;
  'memory-exhaustion/out-of-memory': 'allocationFailed' | 'duringMaintenance' | 'errorLevel' | 'exited'
    | 'infoOnly' | 'repeats' | 'severalObservers' | 'sustained';
  'memory-leak/growth': 'betweenCollections' | 'freed' | 'growth' | 'monotone';
  'message-delay/backlog': 'absorbedBurst' | 'duringMaintenance' | 'logEndsEarly' | 'longWait'
    | 'slowerHandler';
  'message-delay/late-arrivals': 'betweenPeers' | 'delay' | 'duringMaintenance' | 'oneSender' | 'reordered'
    | 'requestIds' | 'slowReceiver' | 'sustained';
  'message-delay/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'message-delay/requests': never;
  'message-duplication/repeated-ids': 'duringMaintenance' | 'many' | 'namedAsId' | 'redelivered'
    | 'retriedRequests';
  'message-duplication/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'message-loss/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'message-loss/slow-consumer': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'message-loss/truncated': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'message-loss/unhandled': 'betweenPeers' | 'duringMaintenance' | 'failedInstead' | 'many' | 'momentary'
    | 'namedAsWork' | 'requestIds';
  'message-reordering/out-of-order': 'duringMaintenance' | 'lateShare' | 'reported' | 'sentInOrder';
  'message-reordering/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'milestone-skew/barrier-timeout': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'network-partition/alone': 'connectTimeouts' | 'exited' | 'leaderless' | 'linkDown' | 'noRoute'
    | 'reported' | 'sustained' | 'timeouts';
  'network-partition/isolated': 'bothDirections' | 'bothWorking' | 'closedFirst' | 'connectTimeouts'
    | 'exited' | 'leaderless' | 'lostSeveral' | 'lostTime' | 'minor' | 'noRoute' | 'onlyReadTimeouts'
    | 'otherFaults' | 'pairOnly' | 'readTimeouts' | 'refused' | 'rejoins' | 'reported' | 'silent'
    | 'stillHeard' | 'sustained' | 'timedOut' | 'wokeUp';
  'network-partition/no-traffic': 'backlog' | 'connectTimeouts' | 'lostOthersFirst' | 'lostTime' | 'noRoute'
    | 'ownLosses' | 'refused' | 'stillUnreachable';
  'network-partition/upstream': 'keptLogging' | 'named' | 'rare' | 'typical';
  'node-crash/exited': 'atEndOfLogs' | 'closed' | 'fatal' | 'followsFailedCalls' | 'longDown' | 'recovery'
    | 'replaced' | 'reported' | 'sideEffects';
  'node-crash/failed-start': 'reported';
  'node-crash/log-stopped': 'closedFirst' | 'refused' | 'resumed' | 'timeouts';
  'node-crash/refusing': 'logging' | 'minor' | 'noLog' | 'refused' | 'repeated' | 'reportsLoss' | 'suspected'
    | 'witnesses' | 'wokeUp';
  'node-crash/reported-exit': never;
  'node-crash/shut-down': never;
  'node-crash/untimed': never;
  'node-crash/upstream': 'keptLogging' | 'named' | 'rare' | 'typical';
  'orphaned-task/abandoned': 'many' | 'othersCompleted';
  'orphaned-task/lease-expired': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained' | 'takenOver';
  'poison-message/bad-input': 'duringMaintenance' | 'errorLevel' | 'frequent' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained' | 'workedBefore';
  'poison-message/failing-task': 'othersSucceed' | 'repeats';
  'poison-message/fatal-task': 'othersSucceed' | 'repeats' | 'severalWorkers';
  'poison-message/head-of-line': 'sameMessage';
  'poison-message/retried': 'duringMaintenance' | 'failsToStart' | 'parseError' | 'repeats';
  'poison-message/too-large': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'process-pause/blocked': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'process-pause/shared': 'backlog' | 'clients' | 'long' | 'oneServer' | 'otherFault' | 'othersWorking'
    | 'timeouts';
  'process-pause/silent': 'backlog' | 'falseTimeout' | 'long' | 'lostOthersFirst' | 'lostTime' | 'otherFault'
    | 'othersTimedOut' | 'peersBusier' | 'peersSilentToo' | 'peersWorking' | 'recentlyCutOff' | 'replaced'
    | 'starting' | 'stillUnreachable' | 'unusualGap' | 'waiting' | 'wholeCluster';
  'process-pause/silent-and-unreachable': 'backlog' | 'connectTimeouts' | 'foundClosed' | 'long'
    | 'lostOthersFirst' | 'lostTime' | 'noRoute' | 'noticedLate' | 'otherFault' | 'peersSilentToo'
    | 'refused' | 'replaced' | 'severalPeers' | 'starting' | 'stillUnreachable' | 'timeouts' | 'unusualGap';
  'process-pause/stalling': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'long' | 'onlyHeartbeats'
    | 'repeats' | 'severalObservers' | 'sustained' | 'unreachable';
  'process-pause/unit-hung': 'callersTimedOut';
  'process-pause/unresponsive': 'leaderless' | 'logging' | 'lostTime' | 'noLog' | 'noRoute' | 'otherFaults'
    | 'readTimeouts' | 'recovered' | 'refused' | 'reportsLoss' | 'suspected' | 'sustained' | 'timedOut'
    | 'witnesses' | 'wokeUp';
  'process-pause/upstream': 'keptLogging' | 'named' | 'rare' | 'typical';
  'program-error/requests': never;
  'program-error/steady': 'fatal';
  'program-error/unexplained': 'fatal';
  'progress-regression/went-down': 'isProgress' | 'many' | 'unkeyed';
  'quorum-loss/members-down': 'duringStartup' | 'leaderElected' | 'leaderless' | 'majority' | 'planned'
    | 'stated' | 'sustained' | 'votes';
  'quorum-loss/no-majority': 'briefRestart' | 'duringStartup' | 'everyMember' | 'repeats' | 'stated'
    | 'sustained';
  'quorum-loss/reported': 'briefRestart' | 'duringStartup' | 'everyMember' | 'repeats' | 'stated'
    | 'sustained';
  'replication-lag/behind': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'lagReported'
    | 'peerRestarting' | 'repeats' | 'severalObservers' | 'sustained';
  'replication-lag/log-purged': 'caughtUp' | 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'replication-lag/replay-stopped': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'retry-storm/no-backoff': 'rate';
  'retry-storm/requests': never;
  'retry-storm/retries': 'loadRose' | 'rate' | 'rejections' | 'retries' | 'severalCallers' | 'unreachable';
  'slow-disk/slow-io': 'afterPause' | 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'snapshot-loop/repeated-resyncs': 'breaksEachTime' | 'repeats';
  'split-brain/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'split-brain/two-leaders': 'conflictingWrites' | 'elected' | 'failover' | 'ownClaim' | 'previousActive'
    | 'requested' | 'sustained';
  'stale-leader/still-acting': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'stale-leader/writes-rejected': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'stale-read/older-versions': 'repeats';
  'stale-read/reported': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'state-divergence/diverged': 'afterOutage' | 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'stopsReplica' | 'sustained';
  'state-divergence/same-version': 'agreeElsewhere' | 'converged' | 'many' | 'wholeState';
  'task-double-claim/claim-lost': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained' | 'takenOver';
  'task-double-claim/overlapping-claims': 'bothFinished' | 'exclusive' | 'many' | 'single';
  'throughput-collapse/backlog': 'lessWork';
  'throughput-collapse/overload': 'rejections' | 'sustained';
  'throughput-collapse/stalled-consumer': 'absorbedBurst' | 'duringMaintenance' | 'logEndsEarly' | 'longWait'
    | 'slowerHandler';
  'tls-auth-failure/expiring': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'tls-auth-failure/forbidden': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'tls-auth-failure/rejected': 'afterOutage' | 'attempts' | 'badCertificate' | 'betweenNodes'
    | 'duringMaintenance' | 'errorLevel' | 'fromOutside' | 'infoOnly' | 'repeats' | 'severalObservers'
    | 'sustained';
  'tls-auth-failure/rejected-requests': never;
  'version-skew/incompatible-version': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'version-skew/schema-mismatch': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
  'version-skew/since-change': 'failures' | 'newVersion' | 'outlastsRollout' | 'ownErrors' | 'rolledBack'
    | 'specificError';
  'vote-manipulation/double-vote': 'duringMaintenance' | 'errorLevel' | 'infoOnly' | 'repeats'
    | 'severalObservers' | 'sustained';
}

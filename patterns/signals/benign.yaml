- signal: connection-probe
  summary: A health check or port scan touched the service; nothing is wrong.
  tone: neutral
  about: self
  phrases:
    any:
      - 'health check passed'
      - 'health check ok'
      - 'healthcheck passed'
      - 'GET {/health|/healthz|/livez|/readyz|/ready|/metrics|/ping}'
      - 'kube-probe'
      - 'ELB-HealthChecker'
      - 'GoogleHC'
    postgres:
      - 'incomplete startup packet'
      - 'invalid length of startup packet'
      - 'role "root" does not exist'
      - 'database "root" does not exist'
      - 'application_name=pg_isready'
    mysql:
      - 'closed normally without authentication'
      - 'Got timeout reading communication packets'
      - 'IP address <any> could not be resolved'
    zookeeper:
      - 'Processing {ruok|srvr|stat|mntr} command from'
    redis:
      - 'Possible SECURITY ATTACK detected'
    haproxy:
      - 'Health check for server <any> succeeded'
    http:
      - 'http: TLS handshake error from <any>: EOF'
    kafka:
      - 'Unexpected error from <any> closing connection'
  cases:
    says:
      - 'WARN [SocketServer brokerId=1] Unexpected error from /10.0.0.9; closing connection'
      - '2026-12-18 10:04:41 15 [Warning] Aborted connection 15 to db: ''unconnected'' user: ''unauthenticated'' host: ''web1'' (This connection closed normally without authentication)'
      - 'root@root/[unknown] FATAL:  role "root" does not exist'
      - '2026-11-22 INFO [NIOWorkerThread-1:NIOServerCnxn@517] - Processing srvr command from /10.0.0.2:54946'
    silent:
      - 'FATAL:  remaining connection slots are reserved'
      - 'health check failed for backend api'

- signal: planned-maintenance
  summary: An operator or a controller performs planned work.
  tone: neutral
  about: either
  phrases:
    any:
      - 'rolling restart'
      - 'planned restart'
      - 'scheduled restart'
      - 'rolling update'
      - 'rolling upgrade'
      - '{planned|scheduled|entering|under} maintenance'
      - 'maintenance mode'
      - 'draining node'
      - 'draining connections'
      - 'node drained'
      - 'drain started'
      - 'drain complete'
      - 'decommission'
      - 'decommissioning'
      - 'decommissioned'
      - 'requested by operator'
      - 'by operator request'
      - 'user request from'
      - 'restart requested'
      - 'user requested'
      - 'due to administrator command'
      - 'by administrator'
    kubernetes:
      - '{cordoned|uncordoned|NodeNotSchedulable|NodeSchedulable|ScalingReplicaSet|SuccessfulRescale}'
      - 'node/<peer> cordoned'
      - 'evicting pod'
      - 'Scaled down replica set'
      - 'Scaled up replica set'
    postgres:
      - 'terminating connection due to administrator command'
      - 'terminating walreceiver process due to administrator command'
    patroni:
      - 'received restart request'
      - 'received switchover request'
    cassandra:
      - 'DRAINING: starting drain process'
    cockroach:
      - 'received drain request'
    consul:
      - 'Graceful leave'
      - 'agent: requesting shutdown'
    nats:
      - 'lame duck'
    haproxy:
      - 'is going DOWN for maintenance'
    hadoop:
      - 'Starting decommission of'
    ceph:
      - 'noout flag(s) set'
    elasticsearch:
      - 'updating [cluster.routing.allocation.enable]'
    systemd:
      - 'systemd[1]: Reached target Shutdown'
      - 'Reached target Reboot'
      # The first line of a shutdown; rsyslog may stop before any unit's line is written.
      - 'Stopped target {multi-user.target|Multi-User System}'
    mysql:
      - 'Received SHUTDOWN from user'
    redis:
      - 'User requested shutdown'
      - 'user requested FAILOVER'
    rabbitmq:
      - 'Marking this node as undergoing maintenance'
      - 'was marked as undergoing maintenance'
    zookeeper:
      - 'Restarting Leader Election'
  unless:
    - 'maintenance_mode_status'
    - 'name=sentinel-'
    - 'scheduled job'
    - 'Scheduled restart job'
    - 'node maintenance status'
    - 'scheduled to be closed'
    - 'too stale to catch up'
  cases:
    says:
      - 'systemd[1]: Stopped target multi-user.target - Multi-User System.'
      - 'systemd[1]: Reached target Shutdown.'
      - 'FATAL:  terminating connection due to administrator command'
      - 'node/worker-3 cordoned'
    silent:
      - 'systemd[1]: Reached target multi-user.target - Multi-User System.'
      - 'systemd[2305]: Reached target Shutdown.'
      - 'Feature flags:   [x] maintenance_mode_status'
      - 'FATAL:  terminating connection due to unexpected postmaster exit'
      - '{"c":"REPL","msg":"Too stale to catch up. Entering maintenance mode"}'
      - 'systemd[1]: etcd.service: Scheduled restart job, restart counter is at 1.'

- signal: config-reloaded
  summary: A process reloaded its configuration.
  tone: neutral
  about: self
  phrases:
    any:
      - '{reloading|reloaded} {configuration|config}'
      - 'configuration reloaded'
      - 'configuration changed'
      - 'configuration updated'
      - 'config reloaded'
      - 'received SIGHUP'
      - '{SIGHUP|SIGHUP[hard,]} received'
      - 're-reading {configuration|config}'
    postgres:
      - 'received SIGHUP, reloading configuration files'
      - 'parameter "<any>" changed to'
    redis:
      - 'CONFIG REWRITE executed with success'
      - 'CONFIG SET'
    nats:
      - 'Reloaded server configuration'
      - 'Reloaded: <any>'
    nginx:
      - 'signal 1 (SIGHUP) received'
      - 'reconfiguring'
    consul:
      - 'Caught signal: signal=hangup'
    kafka:
      - 'Processing override for entityPath'
    prometheus:
      - 'Completed loading of configuration file'
    elasticsearch:
      - 'updating [<any>] from'
    squid:
      - 'reconfiguring <word> cache'
  unless:
    - 'voters=()'
  cases:
    says:
      - '[13579] LOG:  received SIGHUP, reloading configuration files'
      - '11525:M 22 Nov 2026 16:29:52.587 # CONFIG REWRITE executed with success.'
    silent:
      - 'failed to load configuration'
      - 'configuration file(s) : /srv/mq1/rabbitmq.conf'

- signal: not-ready-yet
  summary: A service answers that it is still starting.
  tone: neutral
  about: either
  phrases:
    any:
      - 'is starting up'
      - 'still starting'
      - 'still initializing'
      - 'not ready yet'
      - 'is not ready yet'
      - 'is not healthy yet'
      - 'not yet initialized'
      - 'has not been initialized'
      - 'waiting for <any> to be ready'
      - 'waiting for <any> to become ready'
      - 'waiting for <any> to start'
      - 'server is not ready'
      - 'not ready to accept'
      - 'due to reason not_ready'
      - 'not_ready'
      - 'is not ready'
    postgres:
      - 'the database system is starting up'
      - 'the database system is not yet accepting connections'
      - 'localhost:<n> - rejecting connections'
    redis:
      - 'LOADING Redis is loading the dataset in memory'
      - 'LOADING Valkey is loading the dataset in memory'
    rabbitmq:
      - 'Could not auto-cluster with node'
      - 'Waiting for Mnesia tables for'
      - 'Waiting for Khepri leader'
    elasticsearch:
      - 'state not recovered / initialized'
    kubernetes:
      - 'ContainerCreating'
      - 'PodInitializing'
    kafka:
      - 'does not host this topic-partition'
      - 'LEADER_NOT_AVAILABLE'
    mongodb:
      - 'NotYetInitialized'
      - 'no replset config has been received'
    nats:
      - 'Waiting for routing to be established'
    yugabyte:
      - 'Leader not ready to serve requests'
  unless:
    - 'waiting for channel to be ready'
  cases:
    says:
      - 'FATAL:  the database system is starting up'
      - 'LOADING Redis is loading the dataset in memory'
      - 'Leader not ready to serve requests. (yb/consensus/consensus.cc:137): Leader not yet replicated NoOp to be ready to serve requests (error 24)'
    silent:
      - 'java.net.SocketTimeoutException: 13000 millis timeout while waiting for channel to be ready for read.'
      - 'FATAL:  the database system is shutting down'
      - 'server is ready'

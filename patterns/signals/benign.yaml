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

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

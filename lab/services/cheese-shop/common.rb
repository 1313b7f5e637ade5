# What the shop and its packers share: the log, the database, the broker.
require 'bunny'
require 'json'
require 'logger'
require 'sequel'

$stdout.sync = true
LOG = Logger.new($stdout, level: :info)

def database(**more)
  Sequel.connect(adapter: 'mysql2', host: 'db', user: 'cheese', password: ENV.fetch('DB_PASSWORD'),
                 database: 'cheese', connect_timeout: 3, read_timeout: 8, max_connections: 5,
                 loggers: [LOG], sql_log_level: :debug, log_warn_duration: 1, **more)
end

def broker
  Bunny.new(host: 'mq', vhost: ENV.fetch('AMQP_VHOST', '/'), heartbeat: 6, connection_timeout: 4,
            continuation_timeout: 4000, network_recovery_interval: 3, logger: LOG).tap(&:start)
end

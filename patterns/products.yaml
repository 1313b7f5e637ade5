# yaml-language-server: $schema=products.schema.json
# Product names, and the log phrases that identify nodes or capture a value. See "Products" in README.md.

# Data stores come first and their helpers last. A server and the program that starts and stops it are one entry:
# PostgreSQL and Patroni, Corosync and Pacemaker.
servers:
  - name: postgres
    prefixes: [postgres, postmaster, patroni, repmgr]
    ports: [5432, 8008]
    signatures: ['"backend_type":', '"error_severity":', '/[ \]]LOG: {2}\S/']
  - name: mysql
    prefixes: [mysql, mariadb]
    except: [mysqlrouter]
    ports: [3306, 33061, 4567]
    signatures: ['] WSREP:', '] InnoDB:', '] mariadbd:', '] mysqld:', '] Slave I/O', '] Slave SQL', '/\[MY-\d{6}\]/']
  - { name: mongodb, prefixes: [mongod], ports: [27017, 27018, 27019] }
  - { name: cassandra, prefixes: [cassandra], ports: [7000, 9042] }
  - { name: cockroach, prefixes: [cockroach], ports: [26257] }
  - { name: clickhouse, prefixes: [clickhouse], except: [clickhouse-keeper], ports: [8123, 9000, 9009] }
  - name: elasticsearch
    prefixes: [elasticsearch]
    ports: [9200, 9300]
    # Also matches OpenSearch's loggers.
    signatures: ['/\]\[o\.[eo]\.[a-z]\./']
  - { name: opensearch, prefixes: [opensearch], ports: [9200, 9300] }
  - { name: solr, prefixes: [solr], ports: [8983] }
  - name: kafka
    prefixes: [kafka]
    ports: [9092, 9093]
    signatures: [(kafka.server., (kafka.controller., (kafka.cluster., (kafka.coordinator., (kafka.log., (state.change.logger]
  - name: rabbitmq
    prefixes: [rabbit]
    ports: [5672, 25672]
    signatures: ['"domain":"rabbitmq', '/<0\.\d{1,9}\.\d{1,9}>.{0,120}(?:rabbit[@_]|ra_log_|AMQP connection <|vhost '')/']
  - name: nats
    prefixes: [nats]
    ports: [4222, 6222]
    signatures: ['] JetStream cluster', '] RAFT [', '/\] \S{1,60} - [cr]id:\d/']
  - { name: mosquitto, prefixes: [mosquitto], ports: [1883, 8883] }
  - { name: redis, prefixes: [redis], except: [redis-sentinel, redis_sentinel, redissentinel], ports: [6379] }
  - { name: valkey, prefixes: [valkey], except: [valkey-sentinel, valkey_sentinel, valkeysentinel], ports: [6379] }
  - name: tarantool
    prefixes: [tarantool]
    ports: [3301]
    signatures: ['/\] (?:main|relay|iproto|wal|snapshot)\/\S{1,120} (?:\S{1,60} )?[A-Z!]> /']
  - { name: memcached, prefixes: [memcached], ports: [11211] }
  - { name: ceph, prefixes: [ceph], ports: [3300, 6789] }
  - { name: minio, prefixes: [minio], ports: [9000] }
  - { name: gluster, prefixes: [gluster], ports: [24007] }
  - { name: vault, prefixes: [vault], ports: [8200, 8201] }
  - { name: nomad, prefixes: [nomad], ports: [4646, 4647, 4648] }
  - { name: pacemaker, prefixes: [pacemaker, corosync], ports: [5405] }
  - name: etcd
    prefixes: [etcd]
    ports: [2379, 2380]
    role: coordinator
    signatures:
      - '"local-member-id"'
      - '"caller":"etcdserver/'
      - '"caller":"rafthttp/'
      - '"caller":"mvcc/'
      - '/\| (?:etcdserver|rafthttp|mvcc)[:/]/'
  - name: zookeeper
    prefixes: [zookeeper, zkserver]
    ports: [2181, 2888, 3888]
    role: coordinator
    signatures: [zookeeper.server., ':ZooKeeperServer@', ':NIOServerCnxn@', '/\[myid:\d{1,4}\]/']
  - name: consul
    prefixes: [consul]
    ports: [8300, 8301, 8500]
    role: coordinator
    # Most agents are clients and have no vote.
    mostly_clients: true
    signatures: ['/[ "]agent\.(?:server|client)\.(?:raft|serf|memberlist|autopilot)/']
  - { name: keeper, prefixes: [clickhouse-keeper], ports: [9181, 9234], role: coordinator }
  - name: sentinel
    # `-sentinel` is what remains of `cache1-sentinel.log` without the machine's name.
    prefixes: [sentinel, -sentinel, _sentinel, redis-sentinel, redis_sentinel, redissentinel, valkey-sentinel, valkey_sentinel, valkeysentinel]
    ports: [26379]
  - { name: pgbouncer, prefixes: [pgbouncer], ports: [6432], role: proxy }
  - { name: proxysql, prefixes: [proxysql], ports: [6033], role: proxy }
  - { name: haproxy, prefixes: [haproxy], role: proxy }
  - { name: nginx, prefixes: [nginx], ports: [80, 443], role: proxy }
  - { name: keepalived, prefixes: [keepalived] }

client_tools: [ctl, consumer, producer, connect, exporter, backup, dump, template, dashboards, application, '/cli(?:ent)?(?![a-z])/i']

# Operating system programs. They keep logging whatever happens to the host's service.
system_programs:
  - '/^(?:\/usr\/s?bin\/|\()?(?:systemd(?:-[a-z-]{1,30})?|init|kernel|crond?|anacron|atd|sshd(?:-session)?|sudo|su|runuser|login|auditd?|audispd|dbus-(?:daemon|broker)|polkitd|snapd|dhclient|networkmanager|cloud-init|fwupd|packagekit|logrotate|smartd|irqbalance|multipathd|[\w-]{1,40}[-_]exporter|rsyslogd|sd-pam|u?mount|agetty|amazon-ssm-agent|google_guest_agent)\)?$/i'

# Mail, monitoring and management agents. Most hosts run them, and few as their main service.
agents:
  - '/(?:^|\/)(?:postfix|exim4?|sendmail|collectd|telegraf|munin|monit|snmpd|fail2ban|zabbix_agent|nrpe|puppet|chef|salt-minion|filebeat|metricbeat|promtail|fluent-bit|datadog|chronyd|ntpd)(?![a-z])/i'

# Units that ship with a distribution. Some fail every day.
stock_units:
  - '/fwupd|motd|apt-daily|logrotate|man-db|snapd|user@\d|session-\w{1,12}\.scope|fstrim|e2scrub|sysstat|certbot|ua-timer|packagekit|unattended-upgr|dnf-makecache/'

companions: { sentinel: 26379, pgbouncer: 6432, patroni: 8008, proxysql: 6033 }

protocols:
  - name: postgres
    servers: [postgres, cockroach]
    libraries: [psycopg, psycopg2, npgsql, asyncpg, Connection terminated due to connection timeout, Query read timeout, '/(?<![a-z])pq: /i']
  - name: mysql
    servers: [mysql, mariadb, tidb]
    libraries: [pymysql, MySQLdb, Mysql2]
  - name: mongodb
    servers: [mongod]
    libraries: [pymongo, mongoose]
  - name: redis
    servers: [redis, valkey]
    libraries: [ioredis, jedis, io.lettuce, redis.exceptions, StackExchange.Redis, OOM command not allowed, Timeout reading from socket]

http_clients: [undici, axios, AxiosError, HttpClient, okhttp, okhttp3, urllib3, httpx, aiohttp.client]

kinds:
  - name: database
    # In `mvcc: database space exceeded`, etcd means its own store.
    words: [db, sql, prisma, postgres, postgresql, mysql, mariadb, mongo, mongodb, '/(?<![a-z\d]|mvcc: )database(?![a-z\d])/i']
    products: [postgres, mysql, mariadb, mongod, cockroach, cassandra, scylla, tidb, mssql, couchdb, tarantool, elasticsearch, opensearch, o.e.n.Node, o.o.n.Node, '/oracle(?! corporation)/i', '/clickhouse(?!.keeper)/i']
  - name: coordinator
    words: [zookeeper, DCS]
    # Case-sensitive, so that the banner of the ZooKeeper client does not match.
    products: ['/ZooKeeperServer|QuorumPeer|^zookeeper$/', '/(?<![a-z])(?:etcd|[Cc]onsul)(?![a-z])/']
  - name: broker
    words: [broker, amqp, kafka, rabbitmq, nats, mqtt]
    products: [rabbitmq, activemq, pulsar, mosquitto, artemis, '/(?<!rd)kafka/i', '/(?<![a-z])g?nats/i']
  - name: cache
    words: [cache, redis, RedisException, memcache, memcached, valkey]
    products: [redis, valkey, memcached]
  - name: storage
    words: [ceph, cephfs, rados, gluster, glusterfs, minio]
    products: [gluster, '/^ceph/i', '/minio(?!n)/i']
  - name: proxy
    words: [proxy, load balancer, loadbalancer, ingress]
    products: [haproxy, envoy, traefik, pgbouncer, proxysql, twemproxy, '/^(?:[\w-]*[-_.])?(?:proxy|balancer|loadbalancer|lb|ingress)[-_]?\d*$/i']
  - name: nameserver
    words: [dns, name server, name servers, nameserver, nameservers, resolver, resolvers, getaddrinfo, EAI_AGAIN]
    products: [unbound, bind 9., dnsmasq, coredns, powerdns, pdns, knot resolver, '/^(?:[\w-]*[-_.])?(?:dns|resolver|nameserver|ns)\d*$/i']

own_addresses:
  socket:
    # The left side is the local end. Go's JSON escapes the arrow.
    - regex: '/(?:tcp[46]?|udp[46]?) \[?(<ipv4>)\]?:\d{1,5}-(?:>|\\u003e)/'
      examples:
        - 'read tcp 10.0.0.1:5000->10.0.0.2:2380'
    # A client quotes a server's refusal, which has the client's address.
    - regex: '/(?:error (?:re)?connecting to|could not connect to) .{0,300}?(?:denied for user ''[^'']{0,64}''@''|entry for (?:replication connection from )?host ")(<ipv4>)/i'
      examples:
        - 'could not connect to the primary server: FATAL: no pg_hba.conf entry for replication connection from host "10.0.0.1"'
  # Servers with addresses under this key are known to log their clients' addresses too.
  accepted:
    - regex: '/accept(?:ing|ed) (?:\w{1,12} )?connection (?:[^()]{0,40}\()?<ipv4>:\d{1,5} -> (<ipv4>):\d/i'
      examples:
        - 'accepting AMQP connection <0.1.0> (10.0.0.9:40116 -> 10.0.0.1:5672)'
  listening:
    - regex: '/(?:listen(?:ing|s|er)?|bound|binding|(?:command|server) socket|(?:serving|start(?:ing|ed)?|running)(?![\w -]{0,60} to[ :]))(?: [\w-]{1,20}){0,5}[ ,:]{0,3}(?:on|at|to)(?::?[ \t]{1,16}(?:ipv4 )?(?:address )?|",? ?"?(?:listen_?)?addr(?:ess)?"?[=:] ?"?)["''<]?(?:[a-z]{2,5}:\/\/)?"?\[?(<ipv4>)\]?(?:[:#]\d|",? port \d)/i'
      examples:
        - 'Listening for connections on 10.0.0.1:4222'
        - 'listening at http://10.0.0.1:8080'
        - 'msg="Listening on" address=10.0.0.1:9093'
        - 'listening on 10.0.0.1#53'
    # ZooKeeper names a thread after the address on which it listens.
    - regex: '/ListenerHandler-[\w.-]{0,120}\/(<ipv4>):\d/'
      examples:
        - '[ListenerHandler-zk1/10.0.0.1:3888:QuorumCnxManager]'
  address:
    - regex: '/(?:address|ip|endpoint) (?:for|of) (?:this|the local|my) (?:node|server|member|host|instance|broker)[\w ]{0,24}?[ :=]"?(<ipv4>)|(?<![a-z])(?:my|our|own|local|this (?:node|server|member)''s) (?:[a-z]{2,12} ){0,3}(?:address|ip|endpoint|port)(?: is| set to| changed to|:|=) ?"?\/?(<ipv4>)|(?:advertise addrs?: (?:[a-z]{2,8}: )?|publish_address \{(?:[\w.-]{1,80}\/)?)(<ipv4>)/i'
      examples:
        - 'IP address for this node updated to 10.0.0.1'
        - 'my election bind port: /10.0.0.1:3888'
    # Redis gives the local end of the connection on which it got a command.
    - regex: '/ laddr=(<ipv4>):\d{2,5} fd=/'
      examples:
        - "MASTER MODE enabled (user request from 'id=8 addr=10.0.0.2:36584 laddr=10.0.0.1:6379 fd=12"
    - regex: '/Application \w{1,40} started on node ''[\w-]{1,40}@(<ipv4>)''/'
      examples:
        - "Application sasl started on node 'riak@10.0.0.1'"
  prefix:
    - regex: '/(?<![\d.>-])(<ipv4>):\d{2,5}: (?:connected to|node|peer|lost) \d{1,3}\.\d/'
      examples:
        - '10.0.0.1:4379: connected to 10.0.0.2:4379'
  header:
    # The address precedes the cluster name and the version.
    - regex: '/(?<![\w\]>-])\[(<ipv4>)\]:\d{2,5} \[[\w.-]{0,60}\] \[\d{1,3}\.\d{1,3}[\w.-]{0,30}\] /'
      examples:
        - '[10.0.0.1]:5701 [orders] [5.3.2] Members'
  interface:
    - regex: '/(?<![\w.-])(?:eth|en[ops]|bond|vlan|wlan|tun|tap|wg)\d[\w.-]{0,15}(?::| ?\(|\/| address )(<ipv4>)(?![\d.]*\d)/'
      examples:
        - 'neighbor 10.0.0.2 on eth0:10.0.0.1'
        - 'interface bond0 (10.0.0.1)'
  role:
    - regex: '/(?<![a-z])node at (<ipv4>):\d{2,5} \[(?:follower|candidate|leader)\]/i'
      examples:
        - 'Node at 10.0.0.1:8300 [Follower] entering Follower state'
  local:
    - regex: '/(?<![\w.-])(?:local"?[=:] ?"?[[/]?|fd \d{1,6}, aka )(<ipv4>)\]?:\d{2,5}(?!\d)/'
      examples:
        - 'local="10.0.0.1:8443" remote="10.0.0.2:8443"'
        - 'fd 19, aka 10.0.0.1:49376, peer of 10.0.0.2:3301'
  loopback:
    - regex: '/(?<![\d.])(<ipv4>):\d{2,5}[/, ]{1,4}(?:https?:\/\/)?127\.0\.0\.1:\d/'
      examples:
        - 'API: http://10.0.0.1:9000  http://127.0.0.1:9000'

listening_ports:
  - regex: '/(?<![a-z])listen[-_]?port"?[=: ] ?"?(\d{4,5})(?!\d)/i'
    examples:
      - 'listen_port=8080'
  - regex: '/(?<![a-z])listening on :?(\d{4,5})(?![\w.:])/i'
    examples:
      - 'listening on :8080'
  - regex: '/(?<![a-z])(?:running|listen(?:ing|s)?|serv(?:ing|es)|bound|binding|started|ready|up|open)[^\n]{0,80}?\bport\b[^\w\n]{0,4}(\d{3,5})(?!\d)/i'
    examples:
      - 'started on port 8080'
  - regex: '/(?<![a-z])(?:running|listen(?:ing|s)?|serv(?:ing|es)|bound|binding|started|ready|up|open)(?: [\w-]{1,20}){0,4} (?:on|at|to):? (?:[a-z]{2,5}://)?(?:127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|localhost|\*|\[?::1?\]?):(\d{3,5})(?!\d)/i'
    examples:
      - 'listen on *:8080'
      - 'listening at http://127.0.0.1:8080'
  - regex: '/(?:(?<![a-z])(?:running|listen(?:ing|s)?|serv(?:ing|es)|bound|binding|started|ready|up|open)(?: [\w-]{1,20}){0,4}",? ?"?addr(?:ess)?|(?<![a-z])listen(?:[-_]?addr(?:ess)?)?)"?[=:] ?"?(?:127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|localhost|\*|\[?::1?\]?)?:(\d{3,5})(?!\d)/i'
    examples:
      - 'msg="server up" addr=:8080'

# The first phrase that matches wins.
request_clients:
  # Common log format, with an optional virtual host in front.
  - regex: '/^(?:[\w.-]{1,80}:\d{1,5} )?([\w.:-]{3,80}) \S{1,80} \S{1,80} \[\d\d\/[A-Z][a-z]{2}\/\d{4}:/'
    examples:
      - '10.0.0.9 - - [11/Mar/2024:10:15:24 +0000] "GET / HTTP/1.1" 500'
  # Error logs of Apache and nginx.
  - regex: '/(?:\[client |, client: )([\da-f.]{7,45}|[\da-f:]{7,39})(?::\d{1,5}\]|\]|,)/'
    examples:
      - '[client 10.0.0.9:51234] AH01102: error reading status line'
      - 'upstream timed out, client: 10.0.0.9, server: shop'
  - regex: '/\]: ([\d.]{7,15}):\d{1,5} \[\d\d\/[A-Z][a-z]{2}\/\d{4}:[\d:.]{8,12}\] \S{1,80} \S{1,160} -?\d/'
    examples:
      - 'haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] front back/<NOSRV> -1/-1'
  # Python's socketserver.
  - regex: '/during processing of request from (?:\('')?([\d.]{7,15})[:'']/'
    examples:
      - 'Exception occurred during processing of request from (''10.0.0.9'', 51234)'
  # pino-http and Fastify.
  - regex: '/"remoteAddress":"(?:::ffff:)?([\da-f.:]{3,45})","remotePort":\d{1,5}\}/'
    examples:
      - '"req":{"method":"GET","remoteAddress":"::ffff:10.0.0.9","remotePort":51234}'
  # Uvicorn.
  - regex: '/(?:^| )([\d.]{7,15}):\d{1,5} - "[A-Z]{3,7} \//'
    examples:
      - 'INFO:     10.0.0.9:51234 - "GET / HTTP/1.1" 200 OK'
  # Hadoop.
  - regex: '/ src: \/([\d.]{7,15}):\d{1,5} dst: \//'
    examples:
      - 'error processing WRITE_BLOCK operation  src: /10.0.0.9:46298 dst: /10.0.0.5:50010'

# Matches are removed, in this order, before a record is searched for node names.
incidental_names:
  # OpenStack's request context has the user and the project.
  - regex: '/\[(?:None )?req-[0-9a-f-]{36}[^[\]]{0,200}\]/'
    examples:
      - '[req-928d853c-0000-4000-8000-000000000000 studio 6c1f0c7b - -]'
  # The node that passed on a suspicion is not the suspect.
  - regex: '/(?<![a-z])(?:node [\w.:@-]{1,80}(?: \([\w.:@-]{0,80}\))? (?=reported node )|reported failed by [\w.:@-]{1,80})/i'
    examples:
      - 'Node a reported node b as failing'
      - 'b reported failed by a'
  # A group view is named after the member that installed it.
  - regex: '/view_id\(\w{1,12},[\w-]{1,40},\d{1,12}\)/'
    examples:
      - 'view_id(REG,6aa46c64-9b4f,3)'
  # The name server of a failed lookup.
  - regex: '/ on [\d.]{7,15}:53(?=:)(?:: \w{4,5} (?:udp|tcp) \S{1,60})?/'
    examples:
      - 'lookup db1 on 10.96.0.10:53: no such host'
  # Caddy's client.
  - regex: '/"request":\{(?:"(?:remote_ip|remote_port|client_ip)":"[\w.:]{1,45}",){1,3}/'
    examples:
      - '"request":{"remote_ip":"10.0.0.9","remote_port":"5751","client_ip":"10.0.0.9",'
  # PgBouncer's client. Its server connections begin with `S-`.
  - regex: '/ C-0x[\da-f]{1,16}: \S{1,130}@[\d.]{7,15}:\d{1,5}/'
    examples:
      - 'LOG C-0x55d805bb81f0: shop/sales@10.0.0.9:51234 closing'
  # A PHP-FPM pool, which is often named like the web server.
  - regex: '/\[pool [\w.-]{1,40}\]/'
    examples:
      - '[pool www]'
  # The headers or the host of a request that was served.
  - regex: '/"(?:headers":\{[^{}]{0,2000}\}|host(?:name)?":"[^"]{1,260}")(?=,"remoteAddress":)/'
    examples:
      - '"headers":{"host":"shop","x-forwarded-for":"10.0.0.9"},"remoteAddress":'
  # The URL of a failed request before a traceback. A failed outgoing call has more words.
  - regex: '/http(?<=\] (?:[A-Z]{3,7} )?http)s?:\/\/[\w.:-]{1,260}(?=\/\S{0,300} [\w.]{0,120}[A-Z]\w{1,80}: )/'
    examples:
      - '[shop.views] GET http://www/plots/3 builtins.KeyError: 3'
  # A client's list of seed hosts. It talks to only one of them.
  - regex: '/(?<![\w.-])hosts?"?[:=] ?"?[\w.:-]{1,80}(?:,[\w.:-]{1,80}){1,9}(?=["\s]|$)/'
    examples:
      - '"host":"db1,db2,db3"'
      - 'hosts=db1:5432,db2:5432'

# Phrases that capture a value. Each example maps a text to the value in it.
captures:
  session:
    # ZooKeeper servers refer to a client by this id.
    - regex: '/ session ?id(?: =)? (0x[0-9a-f]{8,16})(?!\w)/i'
      examples:
        'Session establishment complete, sessionid = 0x10001830d9b0002': '0x10001830d9b0002'
  leader_address:
    - regex: '/(?<![a-z])(?:master|primary|leader)(?: server: connection to server at "[\w.-]{1,60}" \(|[^\w\n]{1,8}(?:with address: \/)?)(<ipv4>(?:[: ]\d{2,5})?)/i'
      examples:
        'Connecting to MASTER 10.0.0.2:6379': '10.0.0.2:6379'
        'primary server: connection to server at "db" (10.0.0.2), port 5432': '10.0.0.2'
  leader_name:
    - regex: '/(?<![a-z])to (?:master|primary|leader) ([a-z][\w.-]{0,120}:\d{2,5})(?!\w)/i'
      examples:
        'Connecting to MASTER cache-0.cache:6379': 'cache-0.cache:6379'
  shard:
    # Not `region=eu-west-1`, which is where a member runs.
    - regex: '/(?<![a-z])(?:region(?![=:" ]{1,4}[a-z])|partition|shard|range|tablet|group)(?:[-_ ]?id)?"?(?:[=:] ?| )["'']?([\w./-]{0,60}\d)/i'
      examples:
        'became leader region_id=42': '42'
        'leader for partition orders-3': 'orders-3'
        'group: g1': 'g1'
    # A quorum queue of RabbitMQ.
    - regex: '/(?<![a-z])queue ''([^'']{1,120})''/i'
      examples:
        'queue ''orders'' in vhost ''/'': detected a new leader': 'orders'
  lock:
    - regex: '/(?<![a-z])(?:resource|lock|key)(?:_?(?:name|id|key))?(?:": ?"|=)([^\s",]{1,80})/i'
      examples:
        'lock=orders': 'orders'
        '"resource":"account/7"': 'account/7'
    - regex: '/(?<![^\s"])([^\s"]{1,80}\d) is (?:held|locked) by/'
      examples:
        'account/7 is held by t-9': 'account/7'
  lock_holder:
    - regex: '/(?:held|blocked|owned|locked|taken)[ _]?by"?[ :=]{1,3}"?(?:(?:process|transaction|txn|session|worker|client|owner|thread) )?([\w-]{1,40})/i'
      examples:
        'held by t-9': 't-9'
        '"heldBy":"t-9"': 't-9'
        'blocked by process 9': '9'
  process:
    - regex: '/process \d{1,8} \(([^)]{1,40})\)|(?:kernel|systemd\[1\]): (?:\[[ \d.]{3,20}\] )?([\w@.-]{1,80})[[:]/'
      examples:
        'Killed process 812 (etcd)': 'etcd'
        'kernel: etcd[812]: segfault': 'etcd'
        'systemd[1]: etcd.service: A process of this unit has been killed': 'etcd.service'

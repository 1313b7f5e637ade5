# yaml-language-server: $schema=products.schema.json
# Product names, and the log phrases that identify nodes. See "Products" in README.md.

# A server and the program that starts and stops it are one entry:
# PostgreSQL and Patroni, Corosync and Pacemaker.
servers:
  - { name: postgres, prefixes: [postgres, postmaster, patroni, repmgr] }
  - { name: mysql, prefixes: [mysql, mariadb], except: [mysqlrouter] }
  - { name: mongodb, prefixes: [mongod] }
  - { name: cassandra, prefixes: [cassandra] }
  - { name: cockroach, prefixes: [cockroach] }
  - { name: clickhouse, prefixes: [clickhouse], except: [clickhouse-keeper] }
  - { name: elasticsearch, prefixes: [elasticsearch] }
  - { name: opensearch, prefixes: [opensearch] }
  - { name: solr, prefixes: [solr] }
  - { name: kafka, prefixes: [kafka] }
  - { name: rabbitmq, prefixes: [rabbit] }
  - { name: nats, prefixes: [nats] }
  - { name: mosquitto, prefixes: [mosquitto] }
  - { name: redis, prefixes: [redis], except: [redis-sentinel, redis_sentinel, redissentinel] }
  - { name: valkey, prefixes: [valkey], except: [valkey-sentinel, valkey_sentinel, valkeysentinel] }
  - { name: tarantool, prefixes: [tarantool] }
  - { name: memcached, prefixes: [memcached] }
  - { name: ceph, prefixes: [ceph] }
  - { name: minio, prefixes: [minio] }
  - { name: gluster, prefixes: [gluster] }
  - { name: vault, prefixes: [vault] }
  - { name: nomad, prefixes: [nomad] }
  - { name: pacemaker, prefixes: [pacemaker, corosync] }
  - { name: etcd, prefixes: [etcd] }
  - { name: zookeeper, prefixes: [zookeeper, zkserver] }
  - { name: consul, prefixes: [consul] }
  - { name: keeper, prefixes: [clickhouse-keeper] }
  - { name: sentinel, prefixes: [sentinel, -sentinel, _sentinel, redis-sentinel, redis_sentinel, redissentinel, valkey-sentinel, valkey_sentinel, valkeysentinel] }
  - { name: pgbouncer, prefixes: [pgbouncer] }
  - { name: proxysql, prefixes: [proxysql] }
  - { name: haproxy, prefixes: [haproxy] }
  - { name: nginx, prefixes: [nginx] }
  - { name: keepalived, prefixes: [keepalived] }

client_tools: [ctl, consumer, producer, connect, exporter, backup, dump, template, dashboards, application, '/cli(?:ent)?(?![a-z])/i']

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

- signal: process-started
  summary: A process logs its startup banner.
  tone: neutral
  about: self
  phrases:
    celery:
      - '<any>@<any> ready\.'
    seaweedfs:
      - 'Start Seaweed'
    bird:
      - '\<INFO> Started'
      - 'bird: Started'
    openldap:
      - 'slapd starting'
    any:
      - 'version <any> started'
      - 'version <any> starting'
      - '{daemon|server|service|application|process|node|broker|instance|agent} starting'
      - 'starting {up|server|service|application|process|node|broker}'
      - 'daemon started'
      - 'process started'
      - '{syslogd|rsyslogd|syslog-ng} {started|starting up}'
      - 'just started'
      - 'booting up'
      - 'starting version <n>'
      - 'starting <word> {version|daemon|server|service|agent|v<n>|<n>.<n>}'
      - 'start of service'
      - 'starting as process <n>'
      - 'start worker processes'
      - 'launching server'
      - 'initializing server'
      - '{starting,|started,|starting with|started with|started on|started as} pid <n>'
      - '{starting|started} (pid'
      - '<n>.<n> is starting'
      - '<word> {<n>.<n>|v<n>.<n>} starting'
    etcd:
      - 'starting an etcd server'
      - 'etcdmain: etcd Version'
      - 'starting etcd server'
    zookeeper:
      - 'Starting quorum peer, myid=<peer>'
      - 'Server environment:zookeeper.version'
    kafka:
      - 'Kafka Connect {worker|standalone worker|distributed worker} initializing'
      - 'WorkerInfo values:'
      - 'Registered kafka:type=kafka.Log4jController'
      - 'starting (kafka.server.KafkaServer)'
      - 'Transition from SHUTDOWN to STARTING'
    redis:
      - 'Redis is starting'
      - 'Valkey is starting'
      - 'Redis version=<any>'
      - 'Valkey version=<any>'
    rabbitmq:
      - 'Starting RabbitMQ <any> on Erlang'
    elixir:
      - 'Application logger started at'
    nats:
      - 'Starting nats-server'
      - 'Starting nats-streaming-server'
    postgres:
      - 'starting PostgreSQL <any>'
    mysql:
      - 'starting as process <n>'
      - 'mysqld_safe Starting'
    mongodb:
      - 'MongoDB starting'
      - '***** SERVER RESTARTED *****'
    cassandra:
      - 'Cassandra version: <any>'
    elasticsearch:
      - 'version[<any>], pid[<n>]'
    cockroach:
      - 'CockroachDB node starting'
      - 'starting cockroach node'
    tikv:
      - 'Welcome to TiKV'
      - 'Welcome to TiDB'
      - 'Welcome to tidb-server'
      - 'Welcome to Placement Driver'
    consul:
      - 'Starting Consul agent'
      - 'Starting Nomad agent'
      - 'Consul agent running!'
      - 'Vault server started!'
    kubernetes:
      - '] "Starting" version='
      - '"Kubelet version" kubeletVersion='
      - 'Started container'
      - 'Started Kubelet'
      - 'Starting kubelet'
      - 'Starting kube-apiserver'
      - 'Linux version <any>'
    hadoop:
      - 'STARTUP_MSG'
      - 'Running Spark version <any>'
      - 'Starting TaskManager'
      - 'Starting StandaloneSessionClusterEntrypoint'
    akka:
      - 'Starting up, Akka version'
      - 'Starting up, Pekko version'
    spring:
      - 'Starting <word> using Java'
      - 'Starting <word> v<any> on'
      - ':: Spring Boot ::'
    node:
      - '[nodemon] starting'
    python:
      - 'Started server process [<n>]'
      - 'Starting gunicorn <any>'
      - 'celery@<any> ready.'
    nginx:
      - 'start worker processes'
    envoy:
      - 'initializing epoch <n>'
    haproxy:
      - 'New worker (<n>) forked'
      - 'New worker #<n> (<n>) forked'
    corosync:
      - 'Corosync Cluster Engine (<any>): started and ready to provide service'
    mqtt:
      - 'mosquitto version <any> starting'
    prometheus:
      - 'Starting Prometheus'
      - 'Starting Alertmanager'
    mariadb:
      - 'Starting MariaDB <any>'
      - 'Starting MySQL <any>'
    minio:
      - 'MinIO Object Storage Server'
    ceph:
      - 'ceph version <any>'
    tarantool:
      - 'Tarantool <any>'
    unbound:
      - 'start of service (unbound'
    keepalived:
      - 'Starting Keepalived <any>'
    ucarp:
      - 'Local advertised ethernet address is'
    yugabyte:
      - 'Node information: { hostname:'
    hazelcast:
      - ']:<n> is STARTING'
    ignite:
      - '>>> ver. <any>-sha1:'
    scylla:
      - 'Scylla version <any> with build-id <any> starting'
      - 'Scylla version <any> starting'
    redpanda:
      - 'application.cc:<n> - Redpanda <any> - '
    pulsar:
      - 'Starting Pulsar Broker service'
    bookkeeper:
      - 'Starting component bookie-server'
    hbase:
      - 'STARTING executorService HRegionServer'
    pm2:
      # Its other processes start alongside the first; in cluster mode a new one starts at each reload.
      - 'App [<any>:0] starting in -fork mode-'
      - 'New PM2 Daemon started'
    pgbouncer:
      - 'process up: PgBouncer'
    django-q:
      - 'Q Cluster <any> starting'
    puma:
      - 'Puma starting in {cluster|single} mode'
    php:
      - 'fpm is running, pid'
  unless:
    - '] init - starting'
    - 'Starting up server gossip'
    - 'starting llama server'
    - 'Starting kubelet {main sync loop|Volume Manager}'
    - 'Starting {service account|daemon sets|node|service config} controller'
    - '{GroupCoordinator|TransactionCoordinator|ShareCoordinator} ... Starting up'
    - 'database system is starting up'
    - 'STATEMENT'
    - 'systemd[<n>]:'
    - 'starting up and setting'
    - 'remote master <any> at <any> running'
  cases:
    says:
      - '[10] Puma starting in cluster mode...'
      - 'NOTICE: fpm is running, pid 11'
      - '2026-12-31 21:16:03.174 UTC [9] LOG process up: PgBouncer 1.18.0, libevent 2.1.12-stable (epoll)'
      - 'INFO  [main] regionserver.HRegionServer: STARTING executorService HRegionServer'
      - 'INFO  ComponentStarter - Starting component bookie-server.'
      - 'INFO  org.apache.pulsar.broker.PulsarService - Starting Pulsar Broker service; version: ''3.0.1'''
      - 'INFO  [shard 0] main - application.cc:93 - Redpanda v23.2.1 - b93bd190fd3d'
      - 'Scylla version 5.2.0-0.20230119.34ab98e1 with build-id b92d7348 starting ...'
      - 'INFO Kafka Connect standalone worker initializing ... (org.apache.kafka.connect.cli.ConnectStandalone)'
      - '>>> ver. 2.17.0#20250209-sha1:d53d4540'
      - '[10.0.0.1]:5701 [dev] [5.3.0] [10.0.0.1]:5701 is STARTING'
      - 'controllermanager.go:191] "Starting" version="v1.28.2"'
      - 'server.go:446] "Kubelet version" kubeletVersion="v1.28.2"'
      - '2026-11-20 10:00:00.526 <INFO> Started'
      - 'Sun Nov 22 19:53:09 2026: Starting Keepalived v2.2.7 (01/16,2022)'
      - '11528:C 22 Nov 2026 16:28:36.670 # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=11528, just started'
      - '2026-11-22 19:34:50 0 [Note] Starting MariaDB 10.11.19-MariaDB-0+deb12u1 source revision 5843d8 as process 8621'
      - '{"level":"info","msg":"starting an etcd server","etcd-version":"3.4.23"}'
      - '2026-11-22 16:40:00 UTC [8292] LOG:  starting PostgreSQL 15.20 on x86_64-pc-linux-gnu'
      - '2026-11-02T10:00:00: relayd version 4.2.1 starting'
      - 'Mon Nov  2 10:00:00 2026: Starting Gatekeeper v3.1.0 (build 7)'
      - 'Apache CouchDB 3.3.1 is starting.'
      - '2026/11/20 10:00:00 biller 1.14.2 starting'
    silent:
      - 'INFO  [shard 0:main] init - starting prometheus API server'
      - 'INFO  [shard 0] init - Scylla version 5.2.0-0.20230119.34ab98e1 shutdown complete.'
      - 'INFO  [main] StorageService.java:1010 - Starting up server gossip'
      - 'level=INFO source=server.go:405 msg="starting llama server"'
      - 'volume_manager.go:291] "Starting Kubelet Volume Manager"'
      - 'serviceaccounts_controller.go:116] Starting service account controller'
      - 'INFO [GroupCoordinator 2]: Starting up. (kafka.coordinator.group.GroupCoordinator)'
      - 'INFO Kafka version: 3.5.0 (org.apache.kafka.common.utils.AppInfoParser)'
      - '2026-11-20 10:00:00.528 <TRACE> peer_b: Started'
      - 'FATAL:  the database system is starting up'
      - 'LOG:  checkpoint starting: immediate force wait'
      - 'Nov 22 16:40:00 host1 systemd[1]: Started Session 12 of user root.'
      - '2026-11-22 16:37:35.969 [16829] main/110/applier/repl@10.0.0.1:3301 I> remote master 11111111-0000-4000-a000-000000000001 at 10.0.0.1:3301 running Tarantool 2.6.0'
      - 'node2 asked for version 12 before starting the copy'

- signal: process-ready
  summary: A process is ready to serve.
  tone: good
  about: self
  phrases:
    any:
      - 'ready to accept connections'
      - 'ready to accept read-only connections'
      - 'ready to accept client connections'
      - 'ready to serve'
      - 'ready to process'
      - 'ready for connections'
      - 'accepting connections now'
      - 'is accepting connections'
      - 'server is ready'
      - 'service is ready'
      - 'ready at {http|https}://'
      - 'server ready'
      - 'server running'
      - '{server|service|successfully|application|node|broker} started'
      - 'server is running'
      - '{startup|start-up|initialization|initialisation} complete'
      - 'startup completed'
      - 'initialization completed'
      - 'startup finished'
      - 'started successfully'
      - 'application startup complete'
      - '{systems|sub-systems|subsystems|services|components|server|cluster} {initialized|initialised} successfully'
      - 'now listening'
      - 'started listening'
      - 'listening on <any>'
      - 'listening at <any>'
      - 'listening for'
      - 'listening on port <n>'
      - 'listens on <any>'
      - '{"msg":"listening"|"message":"listening"|msg=listening|msg="listening"}'
      - 'serving client traffic'
      - 'serving on'
      - 'now serving'
      - 'started in <s> seconds'
      - 'version <any> running'
      - 'up and running'
      - 'started <word> listener on'
      - 'ready to handle {requests|connections}'
      - 'entering normal operation'
      - 'listening to: <any>'
    etcd:
      - 'ready to serve client requests'
      - 'now serving peer/client/metrics'
    kafka:
      - 'Kafka Connect started'
      - 'started (kafka.server.KafkaServer)'
      - 'Kafka Server started'
      - 'Transition from STARTING to STARTED'
    rabbitmq:
      - 'Server startup complete'
      - 'started TCP listener on'
    postgres:
      - 'database system is ready to accept'
    mongodb:
      - 'Waiting for connections'
      - 'waiting for connections on port'
    cassandra:
      - 'Starting listening for CQL clients'
    kubernetes:
      - 'Serving securely on'
      - 'Started Kubelet'
    tomcat:
      - 'Server startup in'
      - 'Tomcat started on port'
    zookeeper:
      - 'Learner received UPTODATE message'
    mysql:
      - 'ready for connections. Version'
      - 'Synchronized with group, ready for connections'
    flask:
      - 'Running on http'
    consul:
      - 'Consul agent running!'
    tikv:
      - 'server is ready to serve'
    swift:
      - 'Started child <n> from parent <n>'
    mqtt:
      - 'mosquitto version <any> running'
    elasticsearch:
      - '"message":"started {<any>}{'
      - '"message": "started", "cluster.uuid"'
      - '{node]|node ]} [...] started'
    hazelcast:
      - ']:<n> is STARTED'
    envoy:
      - 'info Envoy proxy is ready'
      - 'starting main dispatch loop'
    spring:
      - 'Started <word> in <any> seconds ({JVM|process} running for'
    bookkeeper:
      - 'Started component bookie-server'
    hbase:
      - 'HRegionServer: Serving as'
      - 'Master has completed initialization'
    kerberos:
      - 'commencing operation'
  unless:
    - 'Waiting for connections to close'
    - 'Failed listening on'
    - 'Not listening'
    - 'Stop listening for'
    - 'server running in degraded mode'
    - 'systemd[<n>]: Startup finished in <n>ms.'
    - 'systemd[<n>]: Listening on'
    - '{PD|PD cluster|tso allocator} leader is ready to serve'
    - 'Stopped listening on'
    - 'file settings service up and running'
    - '{GroupCoordinator|TransactionCoordinator|ShareCoordinator} ... Startup complete'
    - 'state machine'
    - 'as the new controller'
    - 'started <word> client'
    - 'connection to ... started'
    - 'to become ready'
    - 'until ... is ready'
    - 'not ready to'
    - 'is running with the'
    - 'STARTUP_MSG'
    - 'Is the server running on that host'
    - 'Is the server running locally'
  cases:
    says:
      - 'INFO  master.HMaster: Master has completed initialization 12.515sec'
      - 'INFO  ComponentStarter - Started component bookie-server.'
      - 'INFO Kafka Connect started (org.apache.kafka.connect.runtime.Connect)'
      - 'c.e.App : Started App in 4.2 seconds (process running for 5.0)'
      - '2024-06-28T06:40:16.285918Z info Envoy proxy is ready'
      - '[1][info][main] [source/server/server.cc:937] starting main dispatch loop'
      - '[10.0.0.1]:5701 [dev] [5.3.0] [10.0.0.1]:5701 is STARTED'
      - 'secure_serving.go:197] Serving securely on [::]:6443'
      - '{"log.level": "INFO", "message":"started {es1}{Bx1}{QR2}{10.0.0.1}", "ecs.version": "1.2.0"}'
      - '{"component": "o.e.n.Node", "node.name": "es1", "message": "started", "cluster.uuid": "hG2"}'
      - '[INFO ][o.e.n.Node               ] [es1] started'
      - '11525:M 22 Nov 2026 16:28:36.699 * Ready to accept connections'
      - '{"level":"info","service":"payment","port":8080,"msg":"listening"}'
      - '2026-11-02T10:00:01: relayd version 4.2.1 running'
      - 'krb5kdc[28]: commencing operation'
    silent:
      - '28:X 30 Dec 2026 06:31:17.406 # Failed listening on port 26379 (TCP), aborting.'
      - '{"level":"info","msg":"Not listening for Zipkin HTTP traffic, port not configured"}'
      - 'INFO  [StorageServiceShutdownHook] Server.java:176 - Stop listening for CQL clients'
      - 'WARN  [main] SigarLibrary.java:174 - Cassandra server running in degraded mode. Is swap disabled? : false'
      - 'systemd[2305]: Startup finished in 58ms.'
      - 'systemd[2305]: Listening on GnuPG network certificate management daemon.'
      - '[INFO] [server.go:1500] ["PD cluster leader is ready to serve"] [leader-name=pd1]'
      - 'secure_serving.go:258] Stopped listening on [::]:6443'
      - '[INFO ][o.e.c.f.AbstractFileWatchingService] [es1] file settings service up and running [tid=49]'
      - '[INFO ][o.e.s.SnapshotsService   ] [es1] snapshot [backup:nightly-1/Zx3] started'
      - '[INFO][exchange-worker-#45][org.apache.ignite.internal.exchange.time] Started exchange init [topVer=AffinityTopologyVersion [topVer=4]]'
      - 'INFO [Controller id=1] Ready to serve as the new controller with epoch 2'
      - 'localhost:5432 - rejecting connections'
      - 'pod is not ready to serve'

- signal: process-stopping
  summary: A process shuts down gracefully.
  tone: neutral
  about: self
  messages: [shutting down, shutdown complete, shutdown initiated, exiting, terminating]
  phrases:
    bird:
      - '\<INFO> Shutting down'
    gobgp:
      - 'stopping gobgpd'
    repmgr:
      - 'repmgrd terminating'
    openldap:
      - 'slapd shutdown'
      - 'slapd {stopped|shutting down}'
    any:
      - '{chronyd|ntpd|crond|sshd|dhcpd|snmpd} exiting'
      - '{daemon|server|service|node|broker|instance|agent} stopped'
      - '{got|received|caught} signal ... SIGTERM'
      - 'daemon terminating'
      - 'syslogd exiting'
      - 'Terminate signal'
      - '{received|got|caught|on} SIGTERM'
      - '{SIGTERM|SIGINT|(SIGTERM)|(SIGQUIT)|(SIGINT)} received'
      - 'received SIGINT'
      - 'received TERM'
      - 'received SIGQUIT'
      - 'caught SIGINT'
      - '{caught|got|received} terminated'
      - 'received signal {SIGTERM|15|(15)|terminated|interrupt|TERM}'
      - 'received signum 15'
      - 'received signum (15)'
      - 'signal 15 received'
      - 'signal {term|terminated} received'
      - 'signal {terminated|interrupt} <any> received'
      - 'got signal 15'
      - 'caught signal 15'
      - 'exiting on signal 15'
      - 'exiting on signal Terminated'
      - '{Normal|initiating|starting|graceful|normal|warm} shutdown'
      - 'received signal: terminated'
      - 'got signal: terminated'
      - 'received shutdown signal'
      - 'received termination signal'
      - '{signal=terminated|"signal":"terminated"|terminating\...|exiting\...}'
      - 'shutdown {requested|request|initiated|completed|complete|finished}'
      - 'server shutdown'
      - 'shutting down {gracefully|server|node|now}'
      - '{daemon|gracefully|server|service|master|leader|controller|manager|process|worker|is|,|;} shutting down'
      - 'node is shutting down'
      - 'shutting down\...'
      - 'shut down completed'
      - 'server exiting'
      - 'stopped server'
      - 'stopping {daemon|gracefully|server|service|node|broker|instance}'
      - 'exiting gracefully'
      - 'exiting normally'
      - 'exiting cleanly'
      - 'version <any> terminating'
      - 'terminating on signal'
      - 'exiting on signal'
      - 'stopping on signal'
      - 'handling signal: term'
      - 'handling signal: int'
      - 'caught ''terminated'' signal'
      - '{processing|handling|caught|got|received|on} signal {''terminated''|''interrupt''|TERM|SIGTERM|SIGINT}'
      - 'caught signal SIGTERM'
      - 'caught signal terminated'
      - 'signal 15, shutting down'
      - 'got TERM signal'
      - 'shut down by a signal'
      - 'stopped by a signal'
      - 'stopped <word> v<n>'
      - 'node stopping'
      - 'broker stopping'
      - 'clean shutdown complete'
      - 'clean exit'
      - 'terminating gracefully'
      - 'bye bye'
      - 'good bye'
      - '{broker|server|node|service} is stopped. '
      - 'signum (15), shutting down'
      - 'shutting down on request'
      - 'received, draining'
      - 'draining before shutdown'
      - 'draining connections before'
      - 'stopping on request'
      - 'request to {shut down|shutdown|terminate|exit}'
      - '{process|we|server|service|daemon|been|was|is} {asked|told|signalled|signaled} to {stop|shut down|shutdown|terminate|exit|quit}'
      - '{exit|quit|halt|termination} requested'
      - '{stop|shutdown|exit|quit|termination} signal received'
      - 'stopping: <word> signal received'
      - 'received {stop|exit|quit} signal'
      - '{has|was|been} shut down {cleanly|gracefully|normally|properly}'
      - '{server|service|daemon|application|scheduler|manager|controller|agent} {has shut down|shut down\.|closing\...}'
      - '{terminating|stopping|exiting|stopped|quitting} {by|with|after|due to|because of} {SIGTERM|SIGINT|SIGQUIT|signal 15|user}'
      - '{SIGTERM|SIGINT|SIGQUIT}: {exiting|stopping|terminating|quitting|shutting}'
      - '{daemon|server|service|process} is going down'
      - 'going down on signal'
      - 'interrupted by signal {2|15}'
      - '{on|by|at|upon} user request'
      - '{parent|main|master} process {exiting|stopping|terminating}'
      - 'stopping {all|child} {services|workers|children|processes|components}'
      - 'exiting with {status|code} 0'
      - '{asked|told} to stop {after|at|by|now}'
      - 'killed with signal 15'
      - 'stopping <word> daemon'
      - 'preparing {for shutdown|to shut down}'
      - 'shutdown triggered'
      - 'signal 15{:|,} {exiting|terminating|stopping|cleaning up}'
      - '{SIGTERM|SIGINT} caught'
      - 'signal (15) received'
      - 'Signal handled: {Terminated|Interrupt}'
      - '{received|caught} interrupt signal'
      - 'caught {termination|exit} signal'
    postfix:
      - 'stopping the Postfix mail system'
    etcd:
      - 'received signal; shutting down'
      - 'closing etcd server'
      - 'closed etcd server'
    zookeeper:
      - 'ZooKeeper server is not running anymore'
      - 'Exiting normally'
    kafka:
      - 'Kafka Connect stopping'
      - 'Transition from STARTED to SHUTTING_DOWN'
      - 'shutting down (kafka.server.KafkaServer)'
      - 'shut down completed (kafka.server.KafkaServer)'
      - 'Terminating process due to signal'
      - 'Starting controlled shutdown'
    redis:
      - 'Received SIGTERM scheduling shutdown'
      - 'User requested shutdown'
      - 'is now ready to exit, bye bye'
    rabbitmq:
      - 'RabbitMQ is asked to stop'
      - 'Halting Erlang VM'
      - 'Successfully stopped RabbitMQ'
      - 'Stopping RabbitMQ'
      - 'SIGTERM received - shutting down'
    nats:
      - 'Entering lame duck mode'
      - 'Trapped "terminated" signal'
    postgres:
      - 'received fast shutdown request'
      - 'received smart shutdown request'
      - 'received immediate shutdown request'
      - 'database system is shut down'
    mysql:
      - 'Received SHUTDOWN from user'
    mongodb:
      - 'got signal 15 (Terminated)'
      - 'SERVER RESTARTED after clean'
      - 'Shutting down","attr":{"exitCode":0}'
      - 'now exiting'
      - 'Received signal","attr":{"signal":15'
      - 'terminating, shutdown command received'
    cassandra:
      - 'Announcing shutdown'
    elasticsearch:
      - '"message": "{stopping \...|stopped}", "cluster.uuid"'
      - '"message":"stopping \...", "ecs.version"'
      - '{node]|node ]} [...] stopped'
      - '] stopping \...'
    cockroach:
      - 'initiating graceful shutdown of server'
      - 'server drained and shutdown completed'
    consul:
      - 'Gracefully shutting down agent'
      - 'Caught signal: signal=terminated'
      - 'agent: Caught'
    kubernetes:
      - '] Stopped listening on'
      - 'Stopping container'
      - 'Killing container with'
      - 'Deleting pod'
    hadoop:
      - 'SHUTDOWN_MSG'
      - 'RECEIVED SIGNAL 15: SIGTERM'
    nginx:
      - 'signal 15 (SIGTERM) received'
      - 'signal 3 (SIGQUIT) received'
    python:
      - 'Handling signal: term'
      - 'Shutting down: Master'
      - 'Waiting for application shutdown'
    akka:
      - 'Running CoordinatedShutdown'
      - 'Exiting completed'
    mqtt:
      - 'mosquitto version <any> terminating'
    unbound:
      - 'service stopped (unbound'
    keepalived:
      - 'Stopped Keepalived <any>'
    orthanc:
      - 'Orthanc is stopping'
    pacemaker:
      - 'Caught ''Terminated'' signal'
      - 'notice: Shutting down Pacemaker'
      - 'Exiting pacemakerd | with status 0'
    corosync:
      - 'Node was shut down by a signal'
    ceph:
      - 'Got Signal Terminated'
      - 'respawning with exe'
      - 'from cluster; respawning'
    prometheus:
      - 'Received SIGTERM, exiting gracefully'
    orderly:
      - 'SIGTERM received, draining'
    ngircd:
      - 'done, served <n>'
    openvpn:
      - 'received, process exiting'
    gearman:
      - 'main ] Shutdown complete'
    hazelcast:
      - ']:<n> is {SHUTTING_DOWN|SHUTDOWN}'
    envoy:
      - 'Agent draining Proxy'
      - 'caught ENVOY_SIGTERM'
    redpanda:
      - 'application.cc:<n> - Stopping\...'
    pulsar:
      - 'Closing PulsarService'
    bookkeeper:
      - 'Closing component bookie-server in shutdown hook'
    hbase:
      - '***** STOPPING region server'
    bucardo:
      - 'Found stopfile'
    pm2:
      - 'PM2 log: Stopping app:'
      - 'PM2 successfully stopped'
    ros:
      - 'signal_shutdown [signal-<n>]'
      - 'signal_shutdown [external shutdown request'
    jupyterhub:
      - '[ConfigProxy] warn: Terminated'
    fastd:
      - 'terminating fastd'
    systemd:
      - 'Stopped target {multi-user.target|Multi-User System}'
      - 'systemd[1]: Stopping'
      - 'Stopping <any>.service'
      - 'Main process exited, code=exited, status=143'
      - 'Main process exited, code=killed, status=15/TERM'
    puma:
      - 'Gracefully shutting down workers'
      - 'Gracefully stopping, waiting for requests to finish'
    php:
      # The master re-executes itself.
      - 'reloading: execvp('
      - 'exiting, bye-bye!'
  unless:
    - 'Parent changed, shutting down'
    # An SSH client disconnects.
    - 'Received disconnect from'
    # Kernel messages about a previous boot.
    - '] systemd[1]: Stopping'
    - 'lost connection to ... shutting down'
    - 'Stopping container with container Id'
    - 'Stopped fetchers as part of'
    - 'Shutdown request of Member'
    - 'shutting down client connections to start'
    - 'ReplicaFetcher replicaId'
    - 'ReplicaFetcherThread-'
    - 'RequestSendThread'
    - 'state machine'
    - 'rocksdb:'
    - 'shutdown timeout'
    - 'server shutdown in progress'
    - 'shutdown Follower'
    - 'shutdown of request processor'
    - 'unclean shutdown'
    - 'no clean shutdown'
    - 'shutdown hook registered'
    - 'QuorumPeer'
    - 'WAL receiver process'
  cases:
    says:
      - '[11] - Gracefully shutting down workers...'
      - 'NOTICE: reloading: execvp("php-fpm8.2", {"php-fpm8.2", "--nodaemonize"})'
      - 'INFO  regionserver.HRegionServer: ***** STOPPING region server ''rs-2,16020,1700000000000'' *****'
      - 'INFO  ComponentStarter - Closing component bookie-server in shutdown hook.'
      - 'INFO  org.apache.pulsar.broker.PulsarService - Closing PulsarService'
      - 'INFO  [shard 0] main - application.cc:250 - Stopping...'
      - 'INFO Kafka Connect stopping (org.apache.kafka.connect.runtime.Connect)'
      - 'INFO [BrokerServer id=2] Transition from STARTED to SHUTTING_DOWN (kafka.server.BrokerServer)'
      - '2025-01-06T15:53:11.767874Z info Agent draining Proxy for termination'
      - '[1][warning][main] [source/server/server.cc:976] caught ENVOY_SIGTERM'
      - '[10.0.0.1]:5701 [dev] [5.3.0] [10.0.0.1]:5701 is SHUTTING_DOWN'
      - 'secure_serving.go:258] Stopped listening on [::]:6443'
      - '{"component": "o.e.n.Node", "node.name": "es1", "message": "stopped", "cluster.uuid": "hG2"}'
      - '{"log.level": "INFO", "message":"stopping ...", "ecs.version": "1.2.0"}'
      - '[INFO ][o.e.n.Node               ] [es1] stopped'
      - '2026-11-20 10:00:10.849 <INFO> Shutting down'
      - 'Sun Nov 22 19:53:24 2026: Stopped Keepalived v2.2.7 (01/16,2022)'
      - 'Nov 22 19:43:47.226 beta pacemakerd          [5057] (crm_exit)         info: Exiting pacemakerd | with status 0'
      - 'Nov 22 19:43:47.230 [4896] beta corosync notice  [MAIN  ] Node was shut down by a signal'
      - '{"level":"info","msg":"received signal; shutting down","signal":"terminated"}'
      - '2026-11-22 16:52:26 UTC [13472] LOG:  received fast shutdown request'
      - '11525:signal-handler (1795364961) Received SIGTERM scheduling shutdown...'
      - '2026-11-02T10:05:00: relayd version 4.2.1 terminating'
      - '[4711] [INFO] Handling signal: term'
      - '[2026-11-02T10:00:00.123Z] INFO  store-1/HUB: hub is stopped. Good bye.'
      - '2026-11-02 10:00:47.265 INFO  [dhcp4.dhcp4/11] DHCP4_SHUTDOWN server shutdown'
      - '10:00:04 agent: received request to shut down'
      - '10:00:04 agent: SIGTERM: exiting'
      - '10:00:04 agent: the scheduler has shut down'
      - '==> Vault shutdown triggered'
      - '{"component": "o.e.n.Node", "node.name": "es1", "message": "stopping ...", "cluster.uuid": "hG2"}'
      - 'fastd[20]: terminating fastd'
      - 'upsd[34]: Signal 15: exiting'
      - 'SIGTERM caught, terminating the workers'
      - 'systemd[1]: Stopping zookeeper.service - Coordination service...'
      - 'systemd[1]: zookeeper.service: Main process exited, code=exited, status=143/n/a'
      - '1 mds.a respawning with exe /usr/bin/ceph-mds'
    silent:
      - 'sshd[41563]: Received disconnect from 10.12.247.10: 11: Bye Bye [preauth]'
      - 'INFO ContainerManagerImpl: Stopping container with container Id: container_17_0001_01_000002'
      - 'INFO [Broker id=2] Stopped fetchers as part of become-follower for 3 partitions (state.change.logger)'
      - '[10.0.0.1]:5701 [dev] [5.3.0] Shutdown request of Member [10.0.0.2]:5701 - d745 is handled'
      - 'transport.go:147] "Certificate rotation detected, shutting down client connections to start using new credentials"'
      - 'INFO [ReplicaFetcher replicaId=1, leaderId=3, fetcherId=0] Shutdown completed'
      - '10:00:04 agent: a request to show the state of the door was served'
      - '10:00:04 agent: user 12 asked to stop the music'
      - 'ERROR 1053 (08S01): Server shutdown in progress'
      - '2026-11-20 10:00:00.528 <TRACE> peer_b: Shutting down'
      - 'INFO Attempting recovery for all logs since no clean shutdown file was found'
      - '2026-11-22 10:00:00,001 - INFO  [QuorumPeer[myid=1]:Follower@286] - shutdown Follower'
      - 'fastd[20]: terminating handshake with ridge'
      - 'Signal 1: reloading configuration'
      - 'SIGHUP caught'
      - 'systemd[2305]: Stopping D-Bus User Message Bus...'

- signal: stops-unannounced
  summary: The banner of software that may log nothing on a graceful shutdown.
  tone: neutral
  about: self
  phrases:
    # No shutdown hook: zkServer.sh stop leaves no line.
    zookeeper:
      - 'Starting quorum peer'
      - 'Server environment:zookeeper.version'
    # It logs the signal only if it has a pid file.
    tarantool:
      - 'C> Tarantool <any>'
    # kube-proxy
    kubernetes:
      - 'Using {iptables|ipvs|nftables} {proxy|proxier}'
  cases:
    says:
      - '[myid:1] - INFO  [main:QuorumPeerMain@152] - Starting quorum peer, myid=1'
      - '[8] main/103/member.lua C> Tarantool 2.6.0-0-g47aa4e01e'
      - 'I1226 01:54:39.214234     349 server_linux.go:53] "Using iptables proxy"'
    silent:
      - 'INFO Client environment:zookeeper.version=3.8.0'
      - 'connected to Tarantool 2.6.0 at 10.0.0.2:3301'
      - 'Using iptables to block the port'

- signal: unclean-shutdown-recovery
  summary: A starting process finds that it was not shut down cleanly.
  tone: bad
  about: self
  phrases:
    any:
      - 'was not properly shut down'
      - 'was not cleanly shut down'
      - 'was not shut down cleanly'
      - 'not shut down cleanly'
      - 'not shutdown cleanly'
      - '{unclean|improper|abnormal|unexpected|dirty} shutdown'
      - 'uncleanly shut down'
      - 'not closed properly'
      - 'previous process was killed'
      - 'was interrupted while'
      - 'crash recovery'
      - 'recovering after a crash'
      - 'recovering from crash'
      - 'recovered from crash'
      - 'automatic recovery in progress'
      - 'no clean shutdown file was found'
      - 'no clean shutdown file'
      - 'lock file exists; was the server'
    postgres:
      - 'terminated abnormally; possibly crashed'
      - 'database system was interrupted while in recovery'
    mysql:
      - 'Starting crash recovery'
      - 'The log sequence number <any> in the system tablespace does not match'
      - 'Database was not shutdown normally'
      - 'InnoDB: Starting an apply batch of log records'
      - 'Found invalid binlog'
    galera:
      - '-1, safe_to_bootstrap'
      - 'It may not be safe to bootstrap the cluster'
      - 'Local state seqno is undefined'
    mongodb:
      - 'Detected unclean shutdown'
      - 'Recovering data from the last clean checkpoint'
    kafka:
      - 'Skipping recovery for all logs since clean shutdown file was found no'
      - 'was not closed properly'
      - 'Found directory <any>, <any> is not in clean shutdown'
    rabbitmq:
      - 'rebuilding indices from scratch'
      - 'queue index: recovering'
    zookeeper:
      - 'Failed to load the database, ignoring partial'
    elasticsearch:
      - 'translog recovery'
    redis:
      - 'Bad file format reading the append only file'
      - 'Truncating the AOF at offset'
      - 'AOF loaded anyway because aof-load-truncated is enabled'
    linux:
      - 'EXT4-fs <any>: recovery complete'
      - 'orphan cleanup on readonly fs'
      - 'journal is uncleanly shut down'
      - 'corrupted or uncleanly shut down, renaming and replacing'
    windows:
      - 'The previous system shutdown at <any> was unexpected'
    ceph:
      - 'last_clean_shutdown'
    prometheus:
      - 'A lockfile from a previous execution'
      - 'WAL segment replay'
    akka:
      - 'existing incarnation of'
  unless:
    - 'Crash recovery kernel arming'
    - 'msg_store_transient'
    - 'Message store'
    - 'since clean shutdown file was found'
    - 'No attempts to commit, rollback or prepare any transactions'
  cases:
    says:
      - '2026-11-22 16:42:09 UTC [9840] LOG:  database system was not properly shut down; automatic recovery in progress'
      - '{"t":{"$date":"2026-11-22T10:00:00Z"},"s":"W","c":"STORAGE","msg":"Detected unclean shutdown - Lock file is not empty"}'
      - '2026-12-31 17:18:16 0 [Note] WSREP: Found saved state: 96d5a53b-0535-11f2-bf59-5ed238b4e690:-1, safe_to_bootstrap: 0'
    silent:
      - 'systemd[1]: Starting Crash recovery kernel arming...'
      - 'LOG:  database system was shut down at 2026-11-22 16:31:55 UTC'
      - 'Skipping recovery for all logs since clean shutdown file was found'
      - 'Crash recovery finished in InnoDB engine. No attempts to commit, rollback or prepare any transactions.'
      - '2026-12-31 17:22:02 0 [Note] WSREP: Found saved state: 2f3ebae6-0536-11f2-add3-1f85c0c70615:80, safe_to_bootstrap: 0'

- signal: panic
  summary: A process exited on an unhandled error.
  tone: bad
  about: self
  phrases:
    any:
      - 'panic: <any>'
      - 'goroutine <n> [running]'
      - 'fatal error: <any>'
      - 'runtime error: <any>'
      - 'invalid memory address or nil pointer dereference'
      - 'nil pointer dereference'
      - 'segmentation fault'
      - '{SIGSEGV|SIGABRT|SIGBUS|uncaughtException|unhandledRejection|UnhandledPromiseRejection|AssertionError|SegmentationFault|Type="Crash"|StackOverflowError|BUG:|self-terminating|suicide|unrecovered-panic}'
      - 'segfault at'
      - 'panicked at'
      - 'core dumped'
      - 'dumped core'
      - 'general protection fault'
      - 'Aborted (core dumped)'
      - 'stack smashing detected'
      - 'double free or corruption'
      - 'uncaught exception'
      - 'unhandled exception'
      - 'unrecoverable exception'
      - 'unhandled promise rejection'
      - 'terminate called after throwing'
      - 'terminate called without'
      - 'assertion failed'
      - 'assert failed'
      - '{fatal|assertion|invariant|unrecoverable} failure'
      - 'Invariant violation'
      - 'internal failure! about to crash'
      - 'exiting due to fatal error'
      - 'exiting due to error'
      - 'terminated by signal <n>'
      - 'killed by signal <n>'
      - 'terminated with signal'
      - 'exited with signal'
      - 'died with signal'
      - 'exited on signal <n>'
      - 'was killed by signal'
      - 'process crashed'
      - 'has crashed'
      - 'server crashed'
      - 'crashed with'
      - 'crashed by signal'
      - 'abnormal termination'
      - 'abnormally terminated'
      - 'terminated abnormally'
      - 'exit abnormally'
      - '{unexpected|must|forcing|forced} exit'
      - '{exited|died|aborted|stopped|ended} unexpectedly'
      - 'unrecoverable error'
      - 'irrecoverable error'
      - 'non-recoverable error'
      - 'halting now'
      - 'Halting JVM'
      - 'kernel panic'
      - 'thread ''<any>'' panicked at'
      - 'process exited abnormally'
      - 'exited abnormally with signal'
      - 'critical error detected'
      - 'fatal signal'
      - 'unhandled signal'
      - 'terminating with uncaught'
      - 'process has terminated unexpectedly'
      - 'process terminated unexpectedly'
      - 'server terminated unexpectedly'
      - 'worker terminated unexpectedly'
      - 'fatal exception occurred'
      - 'fatal error occurred'
      - '{error|exception}, exiting'
      - 'aborting because'
      - 'aborting due to'
      - 'halt due to'
      - 'shutting down due to fatal'
      - 'shutting down due to error'
      - 'shutting down because of error'
      - 'stack overflow'
      - 'assertion violated'
      - 'ABORTING server'
      - 'halting process'
      - 'aborting process'
      - 'committing suicide'
      - 'terminating myself'
      - 'killing myself'
      - 'terminating self'
      - 'unexpected fatal'
      - 'caught fatal'
      - '{error|failure|exception|fault|state} ... not recoverable'
      - 'non recoverable'
      - 'was the raft log corrupted'
      - 'BAD BLOCK'
      - 'core was generated'
      - 'process abort'
      - 'will abort'
      - 'must abort'
      - 'will now abort'
      - '{has|have|need|needs} to abort'
      - 'process (PID: <n>) terminated unexpectedly'
      - 'cannot continue'
      - 'can not continue'
      - 'unable to continue'
      - 'exiting immediately'
      - 'process will exit'
      - 'consensus stopped'
      - 'uncaught and unrecoverable'
      - 'task is being killed'
      - 'parent {died|process died} - exiting'
    java:
      - 'A fatal error has been detected by the Java Runtime Environment'
      - 'Exception in thread "main"'
      - 'hs_err_pid<n>'
      - 'Uncaught exception in thread'
      - 'FATAL EXCEPTION'
      - 'Terminating due to java.lang.'
    redis:
      - 'REDIS BUG REPORT START'
      - 'VALKEY BUG REPORT START'
      - 'crashed by signal: <n>'
      - 'Guru Meditation'
    zookeeper:
      - 'Severe unrecoverable error'
      - 'Unable to load database on disk'
    kafka:
      - 'Fatal error during KafkaServer'
      - 'Encountered fatal fault'
      - 'Shutdown broker because all log dirs in'
      - 'Exiting Kafka due to fatal exception'
      - 'FATAL [KafkaServer'
      - 'FATAL Fatal error'
    postgres:
      - 'was terminated by signal <n>'
      - 'terminating any other active server processes'
      - 'terminating connection due to unexpected postmaster exit'
      - 'terminating connection because of crash of another server process'
      - 'all server processes terminated; reinitializing'
      - 'server process (PID <n>) was terminated by signal <n>'
      - 'server process (PID <n>) exited with exit code'
    mysql:
      - 'mysqld got signal <n>'
      - 'mysqld got exception'
      - 'Assertion failure in thread'
      - 'InnoDB: Assertion failure'
    mongodb:
      - '***aborting after fassert() failure'
      - 'aborting after fassert'
      - 'Fatal assertion'
      - 'Got signal: <n>'
    erlang:
      - 'Kernel pid terminated'
      - 'init terminating in do_boot'
      - 'Crash dump is being written to'
      - 'erl_crash.dump'
      - 'beam.smp: <any> terminated'
    cassandra:
      - 'Exiting due to error while processing commit log'
      - 'JVM state determined to be unstable'
      - 'Exiting forcefully due to'
      - 'Stopping gossiper'
    elasticsearch:
      - 'fatal error in thread'
      - 'fatal exception while booting'
    cockroach:
      - 'a panic has occurred'
    kubernetes:
      - 'Observed a panic'
      - 'exited with exit code 139'
      - 'exitCode: 139'
    systemd:
      - 'Main process exited, code=dumped'
      - 'Main process exited, code=killed'
      - 'Main process exited, code=exited, status=<n>/FAILURE'
      - 'Failed with result ''signal'''
      - 'Failed with result ''core-dump'''
      - 'Failed with result ''exit-code'''
    nginx:
      - 'worker process <n> exited on signal <n>'
    python:
      - 'Fatal Python error'
    ceph:
      - '*** Caught signal ('
      - 'ceph_assert'
      - 'FAILED ceph_assert'
    tikv:
      - '[FATAL] ['
      - 'thread panicked'
      - 'TiKV panicked'
    akka:
      - 'shutting down JVM since'
    orleans:
      - 'this silo will commit suicide'
    docker:
      - 'exited with code 134'
      - 'exited with code 139'
    ignite:
      - 'Critical system error detected. Will be handled accordingly'
    hbase:
      - 'ABORTING region server'
    gunicorn:
      # Workers whose master crashed.
      - 'Parent changed, shutting down'
    puma:
      - 'Detected parent died, dying'
  unless:
    # The crash file of a JVM lists its signal handlers.
    - 'sa_flags'
    # The process outlives its task.
    - '{task|job} {threw|is being killed}'
    # It ends a request; the process serves the next.
    - 'PHP Fatal error'
    - 'An unhandled exception {was thrown by the application|has occurred while executing the request}'
    - 'Uncaught exception {in \<function|GET /|POST /|PUT /|DELETE /}'
    - 'code=killed, status=15/TERM'
    - 'in scheduled task'
    - '{job|JobId|task} <n>: fatal error'
    - '{job|task} <n> (pid <n>) exited'
    - 'logical replication launcher'
    - 'autovacuum launcher'
    - 'exited with code 0'
    - 'panic: false'
    - 'panic-on'
    - 'kernel.panic'
    - 'Exception in thread "main-SendThread'
    - 'This probably means the server terminated abnormally'
    - 'terminated by signal 10'
  cases:
    says:
      - '10:00:05 error worker: AMQP channel error, exiting'
      - '[13] [INFO] Parent changed, shutting down: <Worker 13>'
      - '[25] ! Detected parent died, dying'
      - 'panic: runtime error: invalid memory address or nil pointer dereference'
      - '11525:M 22 Nov 2026 16:29:21.725 # Guru Meditation: Redis aborting for OUT OF MEMORY. Allocating 200012 bytes! #server.c:6658'
      - 'systemd[1]: db.service: Main process exited, code=killed, status=9/KILL'
      - 'thread ''raftstore-1'' panicked at ''attempt to subtract with overflow'', src/peer.rs:42'
      - '[ERROR] Critical system error detected. Will be handled accordingly to configured handler [hnd=StopNodeOrHaltFailureHandler [tryStop=false, timeout=0]]'
    silent:
      - 'PHP Fatal error:  Uncaught DivisionByZeroError: Division by zero in /srv/app/index.php:37'
      - '[IPController] ERROR | Uncaught exception in <function Hub.dispatch_query at 0x7f1d8e92e2a0>: list indices must be integers'
      - 'ERROR:tornado.application:Uncaught exception GET /api/orders (10.0.0.3)'
      - 'systemd[1]: app.service: Main process exited, code=killed, status=15/TERM'
      - 'ERROR Uncaught exception in scheduled task ''isr-expiration'' (kafka.utils.KafkaScheduler)'
      - 'LOG:  background worker "logical replication launcher" (PID 13482) exited with exit code 1'
      - 'container exited with code 0'
      - 'vine_worker[11]vine: task 13 (pid 32) exited abnormally with signal 9'
      - 'panic button was tested, everything is fine'

- signal: startup-failed
  summary: A process could not start.
  tone: bad
  about: self
  phrases:
    any:
      - 'may not be safe to bootstrap the cluster'
      - 'error loading {config|configuration}'
      - 'failed to {start|initialize|boot|bind|listen|bootstrap}'
      - 'failed to start server'
      - '{could not|unable to|cannot|can''t} start'
      - '{startup|start-up|initialization|boot|bootstrap} failed'
      - 'could not bind'
      - 'unable to bind'
      - 'cannot bind'
      - 'bind: address already in use'
      - 'address already in use'
      - 'address in use'
      - '{EADDRINUSE|EADDRNOTAVAIL|BindException|ModuleNotFoundError|ImportError|ClassNotFoundException|NoClassDefFoundError}'
      - 'port is already allocated'
      - 'bad configuration'
      - '{unable|failed|failure} to {configure|load configuration|read configuration|apply configuration}'
      - 'invalid configuration'
      - 'missing {environment variable|required environment variable|mandatory environment variable}'
      - 'environment variable <any> {is required|must be set}'
      - '<any> environment variable {is required|must be set}'
      - 'line <n>: <any>: unbound variable'
      - 'configuration error'
      - 'error in configuration'
      - 'failed to load {config|configuration}'
      - 'failed to parse config'
      - 'error parsing config'
      - 'unknown configuration {directive|variable|option|parameter}'
      - 'unknown directive'
      - '{error|failed|failure|problem} {parsing|reading|loading} <any>{.json|.yaml|.yml|.conf|.cfg|.toml|.hcl|.ini|.properties}'
      - 'unrecognized configuration parameter'
      - 'aborting startup'
      - 'startup aborted'
      - 'Application run failed'
      - 'APPLICATION FAILED TO START'
      - 'Error creating bean with name'
      - 'Cannot find module'
      - 'error while loading shared libraries'
      - 'exec format error'
      - 'executable file not found'
      - 'could not bootstrap'
      - '{error|unexpected|unknown|invalid} ... in {config|configuration} file'
      - 'startup of ... failed'
      - '<any>.conf:<n>:<n>: unknown field'
      - 'flag provided but not defined'
      - 'unknown flag: --'
      - 'unrecognized {option|arguments}:'
      - 'unrecognized option ''--'
      - '{.conf|.cfg|.ini|.toml}:<n>: syntax error'
      - 'line <n>: unknown {keyword|directive|option}'
      - 'config error:'
      - '{unable to|cannot|could not|can''t} listen on'
      - 'no listening {interface|sockets} available'
      - '{cannot|could not|unable to} initialize'
    java:
      - 'Unrecognized VM option'
      - 'Could not create the Java Virtual Machine'
      - 'Error occurred during initialization of VM'
    etcd:
      - 'discovery failed'
      - 'cannot access data directory'
      - 'member <any> has already been bootstrapped'
      - 'failed to recover v3 backend from snapshot'
      - 'couldn''t find local name'
      - 'the member has been permanently removed from the cluster'
    redis:
      - 'Could not create server TCP listening socket ... Address already in use'
      - 'FATAL CONFIG FILE ERROR'
      - 'Could not create server TCP listening socket'
      - 'Unrecoverable error, aborting now'
      - 'Short read or OOM loading DB'
      - 'Fatal error loading the DB'
      - 'Can''t open the append-only file'
      - 'Wrong signature trying to load DB from file'
      - 'Bad file format reading the append only file'
      - 'Unexpected EOF reading RDB file'
      - 'Unexpected end of file reading the append only file'
    # Net::Server says "connect" where it cannot bind.
    perl:
      - 'can''t connect to TCP port <n> on <any> [{Cannot assign|Address already in use|Permission denied}'
    postgres:
      - 'FATAL: configuration file <any> contains errors'
      - 'could not create any TCP/IP sockets'
      - 'aborting startup due to startup process failure'
      - 'could not locate a valid checkpoint record'
      - 'database files are incompatible with server'
      - 'lock file "postmaster.pid" already exists'
      - 'data directory <any> has {wrong ownership|invalid permissions}'
      - 'could not access the server configuration file'
      - 'invalid data directory'
      - 'superuser password is not specified'
    mysql:
      - 'Can''t start server'
      - 'Plugin ''InnoDB'' init function returned error'
      - '{[ERROR]|[Server]} Aborting'
      - '[ERROR] ... unknown {variable|option} '''
      - 'Failed to open log'
      - 'password option is not specified'
    rabbitmq:
      - 'application_start_failure'
      - 'could_not_start'
      - 'but there is no setting with that name'
      - 'Error during startup'
    kafka:
      - 'Exiting Kafka due to fatal exception during startup'
      - 'Fatal error during KafkaServer startup'
      - 'InconsistentClusterIdException'
      - 'Failed to acquire lock on file .lock'
      - 'already registered in path'
    confluent:
      - '{KAFKA|ZOOKEEPER|CONNECT|KSQL|SCHEMA_REGISTRY}_<any> is required'
    mongodb:
      - 'Failed to set up listener'
      - 'exception in initAndListen'
      - 'Unable to read the storage engine metadata file'
      - 'Failed to set up sockets during startup'
    minio:
      - 'Unable to validate credentials inherited from'
    elasticsearch:
      - 'bootstrap checks failed'
      - 'fatal exception while booting Elasticsearch'
      - 'failed to obtain node locks'
    zookeeper:
      - '{Invalid config|Invalid arguments|Unable to access datadir}, exiting abnormally'
      - 'Unexpected exception, exiting abnormally'
    cassandra:
      - 'Exception encountered during startup'
      - 'Fatal configuration error'
    kubernetes:
      - '{CreateContainerConfigError|CreateContainerError|RunContainerError|ErrImagePull|ImagePullBackOff|FailedCreatePodSandBox|FailedMount}'
    systemd:
      - 'systemd[1]: Failed to start'
      - 'Failed at step EXEC spawning'
      - 'service/start failed with result ''dependency'''
    nginx:
      - '[emerg]'
      - 'configuration file <any> test failed'
    galera:
      - 'failed to open gcomm backend connection'
      - 'gcs connect failed'
      - 'wsrep::connect(<any>) failed'
      - 'wsrep::connect() failed'
    consul:
      - '==> Error starting agent'
      - '==> Failed to'
    tarantool:
      - 'ER_CFG: Incorrect value for option'
    hikari:
      - 'Exception during pool initialization'
    mosquitto:
      - 'Unable to restore persistent database'
    glibc:
      - 'Die Adresse wird bereits verwendet'
      - 'Adresse déjà utilisée'
      - 'La dirección ya se está usando'
      - 'Endereço já em uso'
      - 'Indirizzo già in uso'
      - 'Adres jest już w użyciu'
      - 'Адрес уже используется'
      - '地址已在使用'
      - 'アドレスは既に使用中です'
      - '주소가 이미 사용 중입니다'
  unless:
    - falling back
    - 'start {a|the|new|a new} transaction'
    - 'Failed to check for updates'
    - 'WAL streaming'
    - 'failed to start: []'
    - 'skip loading plugin'
    - 'failed to initialize CSINode'
    - '{not a|possible} configuration error'
    - 'connect EADDRNOTAVAIL'
  cases:
    says:
      - '[95] FATAL:  configuration file "/etc/postgresql/postgresql.conf" contains errors'
      - 'Can''t connect to TCP port 4949 on 10.0.2.3 [Cannot assign requested address]'
      - '65:S 26 Dec 2026 19:02:49.299 # Warning: Could not create server TCP listening socket 10.0.0.3:6379: bind: Address already in use'
      - 'Error: Unable to restore persistent database. Unrecognised file format.'
      - '29742:S 22 Nov 2026 16:40:16.067 # Short read or OOM loading DB. Unrecoverable error, aborting now.'
      - 'listen tcp 0.0.0.0:8080: bind: address already in use'
      - 'Error: Missing required environment variable DATABASE_URL'
      - 'KAFKA_PROCESS_ROLES is required.'
      - '/entrypoint.sh: line 4: DB_HOST: unbound variable'
      - 'nats-server: /etc/nats.conf:6:33: unknown field "max_files"'
      - 'postgres: could not access the server configuration file "/data/postgresql.conf": Permission denied'
      - '2026-11-22 10:00:05 0 [ERROR] mariadbd: unknown variable ''max_conections=10'''
      - 'systemd[1]: Failed to start Distributed key-value store.'
      - 'ERROR com.zaxxer.hikari.pool.HikariPool - HikariPool-1 - Exception during pool initialization.'
      - 'Error: config error: unterminated string at secret.conf:1:8'
      - 'Unable to listen on 10.0.0.1:8080'
      - 'upsd[40]: no listening interface available'
      - 'krb5kdc: cannot initialize realm SHOP.TEST - see log file for details'
      - 'systemd[1]: postgresql@15-main.service: Job postgresql@15-main.service/start failed with result ''dependency''.'
    silent:
      - '==> Failed to check for updates: Get "https://checkpoint.example/v1/check/nomad": context deadline exceeded'
      - '[8] LOG:  configuration file "/etc/postgresql/postgresql.conf" contains errors; unaffected changes were applied'
      - 'server startup complete'
      - 'request refused: json: unknown field "colour"'
      - '0 servers failed to begin: []'
      - 'level=info msg="skip loading plugin" error="exec: \"modprobe\": executable file not found in $PATH: skip plugin"'
      - 'The user is disabled. Make sure this is not a configuration error.'
      - 'config errors: 0'
      - '2 listening sockets available'
      - 'systemd[1]: Finished postgresql.service - PostgreSQL RDBMS.'

- signal: crash-loop-noted
  summary: A supervisor says that a process is restarted again and again.
  tone: bad
  about: either
  phrases:
    any:
      - 'restarting too frequently'
      - 'restarted too many times'
      - 'too many restarts'
      - 'exited too quickly'
      - 'respawning too fast'
      - 'restart limit reached'
      - 'crash loop'
      - 'crash looping'
      - 'max restarts exceeded'
    kubernetes:
      - 'CrashLoopBackOff'
      - 'Back-off restarting failed container'
      - 'back-off <ms> restarting failed container'
      - 'Back-off restarting'
      - 'restarting failed container=<peer>'
    systemd:
      - 'Start request repeated too quickly'
      - 'Start-limit-hit'
      - 'Failed with result ''start-limit-hit'''
      - 'Scheduled restart job, restart counter is at <n>'
    supervisord:
      - 'gave up: <any> entered FATAL state, too many start retries too quickly'
      - 'exited too quickly (process log may have details)'
      - 'exited: ... not expected)'
    erlang:
      - 'reached_max_restart_intensity'
    docker:
      - 'Restarting (<n>)'
    nomad:
      - 'Exceeded allowed attempts'
      - 'Task restarting in <ms>'
    pacemaker:
      - 'Actions: Recover'
    pm2:
      - 'had too many unstable restarts'
  cases:
    says:
      - 'pacemaker-schedulerd[47]:  notice: Actions: Recover    portal-http    (  node2 )'
      - 'Warning  BackOff  kubelet  Back-off restarting failed container db in pod db-0'
      - 'systemd[1]: db.service: Start request repeated too quickly.'
      - 'E1122 10:00:06.401162    4787 pod_workers.go:191] Error syncing pod f44e45ba, skipping: failed to "StartContainer" for "shop" with CrashLoopBackOff: "back-off 2m40s restarting failed container=shop pod=shop-1_default"'
    silent:
      - 'systemd[1]: Started Database.'
      - 'for loop over crash reports finished'

- signal: oom-killed
  summary: The kernel or the container runtime killed a process for lack of memory.
  tone: bad
  about: either
  phrases:
    any:
      - '{oom-killed|OOMKilled|oom-killer|OOMKilling|TaskOOM}'
      - 'oom killed'
      - 'oom killer'
      - 'killed by the oom'
      - 'OOM kill'
      - 'OOM event'
      - 'exceeded its memory limit'
      - 'beyond physical memory limits'
      - 'running beyond virtual memory limits'
    linux:
      - 'Out of memory: Killed process <n> (<word>)'
      - 'Out of memory: Kill process <n>'
      - 'Memory cgroup out of memory'
      - 'invoked oom-killer'
      - 'oom_reaper: reaped process <n>'
      - 'oom-kill:constraint'
    systemd:
      - 'Failed with result ''oom-kill'''
      - 'A process of this unit has been killed by the OOM killer'
    kubernetes:
      - 'System OOM encountered'
    hadoop:
      - 'Container killed by YARN for exceeding memory limits'
      - 'Container killed by YARN for exceeding physical memory limits'
  unless:
    # The kernel logs this at each suspend.
    - 'OOM killer {disabled|enabled}'
    - '] OOM killer enabled'
    - 'kernel: OOM killer enabled'
    - '{setting|set} oom_score_adj'
    - 'oom-killer disabled'
  cases:
    says:
      - 'kernel: Out of memory: Killed process 812 (java) total-vm:8123456kB, anon-rss:4123456kB'
      - 'containerd: task exited with code 137, reason OOMKilled'
      - '[2694.044518] java invoked oom-killer: gfp_mask=0x100cca, order=0, oom_score_adj=0'
    silent:
      - 'kernel: OOM killer disabled.'
      - '[  972.950674] OOM killer enabled.'
      - 'memory headroom is 12 %'
      - 'setting oom_score_adj to -900 so that the oom-killer spares this process'
      - 'api-1 exited with code 137'
      # 137 is any SIGKILL.
      - 'Container killed on request. Exit code is 137. Container exited with a non-zero exit code 137'

- signal: process-killed
  summary: A process was killed from outside.
  tone: bad
  about: either
  phrases:
    any:
      - 'killed by signal 9'
      - 'terminated by signal 9'
      - 'exited on signal 9'
      - 'signal: killed'
      - 'was killed'
      - 'process killed'
      - 'received SIGKILL'
      - 'SIGKILL'
      - 'exit_code=137'
      - 'killed process'
      - 'kill -9'
      - 'exited with code 9'
      - 'exited with code 137'
      - 'exit code 137'
      - 'exitCode: 137'
      - 'exit signal Killed'
      - 'code=killed, status=9/KILL'
      - 'code=killed, signal=KILL'
      - 'exit code -9'
      - 'return code -9'
      - 'signal 9 (SIGKILL)'
      - 'status 137'
    node:
      - 'killed with signal SIGKILL'
      - '"signal":"SIGKILL"'
    supervisord:
      - 'terminated by SIGKILL'
    systemd:
      - 'Killing process <n> (<word>) with signal SIGKILL'
    gunicorn:
      - 'Worker <any> was sent SIGKILL'
    spark:
      - 'killed by YARN for exceeding'
  unless:
    # The remaining processes of a session are killed at logout.
    - 'user@<n>.service: Killing process'
    - 'pid=<n> msg=process killed'
    - 'killed at line <n>: {MCP request|Found stopfile|Stop sync request}'
    - 'OnOutOfMemoryError=kill'
    - 'thread was killed'
    - 'killed on request'
  cases:
    says:
      - 'systemd[1]: db.service: Main process exited, code=killed, status=9/KILL'
      - '2026-11-22 [CRITICAL] Worker (pid:812) was sent SIGKILL! Perhaps out of memory?'
      - 'supervisor: payment exited with code 137'
      - '17/11/25 18:23:24 ERROR YarnClusterScheduler: Lost executor 9 on h9: Container killed by YARN for exceeding memory limits. 7.2 GB of 4.2 GB virtual memory used.'
    silent:
      - 'systemd[1]: user@1000.service: Killing process 41 (pkill) with signal SIGKILL.'
      - '2026-11-22T21:13:51: PM2 log: pid=32 msg=process killed'
      - 'CTL Controller for "sales" was killed at line 1769: MCP request'
      - 'INFO  [main] CassandraDaemon.java:634 - JVM Arguments: [-ea, -XX:OnOutOfMemoryError=kill -9 %p, -Dlogback.configurationFile=logback.xml]'
      - '2026-12-18 10:00:23 8 [Note] Error reading relay log event: slave SQL thread was killed'
      - 'killed two birds with one commit'
      - 'SIGTERM received, draining'

- signal: process-exited
  summary: A supervisor says that a process ended with an error.
  tone: bad
  about: either
  phrases:
    any:
      - 'exited with code <n>'
      - 'exited with status <n>'
      - 'exited with exit code <n>'
      - 'exited with return code <n>'
      - 'exited with non-zero'
      - 'exit {code|status|code:|status:} <n>'
      - 'exitCode":<n>'
      - 'exit_code=<n>'
      - 'exited, restarting'
      - 'died, restarting'
      - 'restarting after backoff'
      - 'process exited'
      - 'worker exited'
      - 'service exited'
      - 'exited {unexpectedly|prematurely|(<n>)|abnormally}'
      - 'restarting failed process'
      - 'restarted by supervisor'
      - 'non-zero exit'
      - 'exit code -<n>'
      - 'return code -<n>'
      - 'heartbeat time limit exceeded'
      - 'exited with error'
      - 'terminated with error'
      - 'stopped with error'
      - 'exited with return code'
      - '{process|worker|child|container} died'
      - 'process has exited'
      - 'process has died'
      - 'worker process died'
      - 'process terminated abnormally'
      - 'process crashed'
      - 'worker crashed'
      - 'task crashed'
      - 'worker process exited'
      - 'child process exited'
      - 'failed liveness probe'
      - 'liveness probe failed'
      - 'liveness check failed'
      - 'has exited unexpectedly'
      - 'exit abnormally'
      - 'died with'
      - 'terminated with exit code'
      - 'died with exit code'
      - 'ended with exit code'
      - 'terminated with code'
      - 'process ended with'
    supervisord:
      - 'exited: <any> (exit status <n>; not expected)'
      - 'exited: <any> (terminated by'
    systemd:
      - 'Main process exited, code=<word>, status=<any>'
      - 'Scheduled restart job, restart counter is at <n>'
    kubernetes:
      - 'container finished" podID=<any> containerID=<any> exitCode={1|2|134|139}'
      - 'Container <any> failed liveness probe, will be restarted'
      - 'container exited with a non-zero exit code'
      - 'Error: container <any> terminated'
    docker:
      - 'container die'
    nomad:
      - 'Exit Code: <n>, Exit Message'
    erlang:
      - 'exited with reason:'
    elixir:
      - 'GenServer <any> terminating'
    pm2:
      - 'App [<any>] exited with code [<n>]'
  unless:
    - 'code [0]'
    - 'FINISHING, and exit status: -1000'
    - 'code 0'
    - 'status 0'
    - 'exit status 0'
    - 'exit code: 0'
    - 'exit status: 0'
    - 'exitCode":0'
    - 'exit_code=0'
    - 'exitcode=0'
    - 'exited with reason: stopped'
    - 'exited with reason: normal'
    - 'exited with reason: shutdown'
    - 'logical replication launcher'
    - 'code=exited, status=0'
    - 'exited with return code 0'
    - 'exited (0)'
    - 'exit reason: normal'
    - 'logrotate: ALERT'
  cases:
    says:
      - 'generic.go:334] "Generic (PLEG): container finished" podID="a1" containerID="b2" exitCode=1'
      - '{"level":"warn","service":"supervisor","unit":"payment","exitCode":1,"restarts":1,"msg":"payment exited, restarting after backoff"}'
      - 'systemd[1]: db.service: Main process exited, code=exited, status=1/FAILURE'
      - '10:00:06 super: task exited with return code -9'
      - '10:00:06 super: worker exited prematurely'
    silent:
      - 'INFO RMAppAttemptImpl: Updating application attempt appattempt_17_0001_000001 with final state: FINISHING, and exit status: -1000'
      - 'kubelet.go:2453] "SyncLoop (PLEG): event for pod" pod="default/job-1" event={"ID":"a1","Type":"ContainerDied","Data":"b2"}'
      - 'generic.go:334] "Generic (PLEG): container finished" podID="a1" containerID="b2" exitCode=0'
      - '[notice] <0.44.0> Application mnesia exited with reason: stopped'
      - 'job-12 exited with code 0'
      - '10:00:06 super: task exited with return code 0'
      - '10:00:06 super: worker finished'

- signal: node-cordoned
  summary: A Kubernetes node was cordoned.
  tone: neutral
  about: self
  phrases:
    kubernetes:
      - '{NodeNotSchedulable|toBeDeleted/unschedulable}'
  cases:
    says:
      - '4m  Normal  NodeNotSchedulable  node/worker3  Node worker3 status is now: NodeNotSchedulable'
    silent:
      - '4m  Normal  NodeSchedulable  node/worker3  Node worker3 status is now: NodeSchedulable'

- signal: pod-unplaced
  summary: The Kubernetes scheduler finds no node for a pod.
  tone: neutral
  about: self
  phrases:
    kubernetes:
      - 'FailedScheduling'
  cases:
    says:
      - '75s  Warning  FailedScheduling  pod/gates-1  0/3 nodes are available: 3 Insufficient cpu.'
    silent:
      - '75s  Normal  Scheduled  pod/gates-1  Successfully assigned default/gates-1 to worker1'

- signal: killed-by-probe
  summary: A supervisor restarts a process that failed its health check.
  tone: bad
  about: self
  phrases:
    kubernetes:
      - 'failed {liveness|startup} probe, will be restarted'
  cases:
    says:
      - 'Normal  Killing  12s (x3 over 70s)  kubelet  Container shop failed liveness probe, will be restarted'
    silent:
      - 'Warning  Unhealthy  12s  kubelet  Readiness probe failed: HTTP probe failed with statuscode: 503'

- signal: unit-hung
  summary: systemd kills a service that does not stop or that missed its watchdog.
  tone: bad
  about: self
  phrases:
    systemd:
      - 'service: Stopping timed out'
      - 'service: State <any> timed out'
      - 'service: Watchdog timeout (limit'
  cases:
    says:
      - 'systemd[1]: postgresql@15-main.service: Stopping timed out. Terminating.'
      - 'systemd[1]: redis-server.service: State ''stop-sigterm'' timed out. Killing.'
      - 'systemd[1]: store.service: Watchdog timeout (limit 30s)!'
    silent:
      - 'systemd[1]: Stopping redis-server.service - Advanced key-value store...'
      - 'systemd[1]: session-4.scope: Stopping timed out. Killing.'
      - 'systemd[1]: Set hardware watchdog to 10min.'

- signal: schema-mismatch
  summary: A query uses a table or column that does not exist, as after a missed migration.
  tone: bad
  about: either
  phrases:
    any:
      - 'Unknown column'
      - 'no such column'
      - 'no such table'
      - 'Invalid {column|object} name'
      - '{migrations|migration} {are|is} pending'
      - 'PendingMigrationError'
      - 'schema version mismatch'
    postgresql:
      - '{column|relation} <any> does not exist'
      - '{UndefinedColumn|UndefinedTable}'
    mysql:
      - 'Table <any> doesn''t exist'
    oracle:
      - '{ORA-00904|ORA-00942}'
  unless:
    - 'does not exist, skipping'
  cases:
    says:
      - 'psycopg2.errors.UndefinedColumn: column "price_cents" does not exist'
      - '2026-03-01 10:00:02.101 UTC [75] shop@shop ERROR:  relation "coupons" does not exist at character 15'
      - 'ERROR 1054 (42S22): Unknown column ''price_cents'' in ''field list'''
      - 'sqlite3.OperationalError: no such column: price_cents'
    silent:
      - 'column "price_cents" added to "orders"'
      - 'no migrations to apply'
      - 'relation "coupons" created'

- signal: version-mismatch
  summary: Two components, or a process and its stored data, have incompatible versions.
  tone: bad
  about: either
  phrases:
    any:
      - 'incompatible protocol version'
      - 'unsupported protocol version'
      - 'protocol version mismatch'
      - 'incompatible version'
      - 'unsupported version'
      - 'UnsupportedVersionException'
      - 'configuration mismatch'
      - 'appears to have a different ... {version|protocol|configuration|config|cluster}'
      - 'incompatible cluster version'
      - 'mixed versions'
      - '{running|run|runs|nodes|members|peers|servers|cluster} ... different versions of'
    elasticsearch:
      - 'Received message from unsupported version'
      - 'cannot downgrade a node from version'
    etcd:
      - 'cluster cannot be downgraded (current version'
    redis:
      - 'Can''t handle RDB format version <n>'
    corosync:
      - 'Message received from <peer> has bad magic number'
    rabbitmq:
      - 'inequivalent arg'
      - 'incompatible_feature_flags'
    celery:
      - 'Received unregistered task of type'
    locust:
      - 'worker ... running a different version'
      - 'An old (pre 2.0) worker tried to connect'
    ros:
      - '{topic|message} types do not match'
    java:
      - 'local class incompatible'
    arq:
      - 'job <any> function <any> not found'
    # A caller asks for a method that its server does not have.
    grpc:
      - 'code = Unimplemented desc = unknown {method|service}'
      - 'StatusCode.UNIMPLEMENTED'
      - 'UNIMPLEMENTED: {Method not found|The server does not implement}'
  unless:
    - 'tls'
    - 'ssl'
    # Clients ask for these to see whether a server has them.
    - '{grpc.health|grpc.reflection}'
    # Tomcat works without it.
    - 'Apache Tomcat Native library'
  cases:
    says:
      - 'rpc error: code = Unimplemented desc = unknown method Reserve for service shop.Stock'
      - 'status = StatusCode.UNIMPLEMENTED'
      - 'Received unregistered task of type ''albums.frame''.'
      - 'warning [TOTEM ] Message received from 10.0.0.3 has bad magic number (probably sent by unencrypted Kronosnet).. Ignoring'
      - 'java.lang.IllegalStateException: Received message from unsupported version: [2.0.0] minimal compatible version is: [5.6.0]'
      - 'C | membership: cluster cannot be downgraded (current version: 3.0.17 is lower than determined cluster version: 3.2).'
      - '# Can''t handle RDB format version 12'
      - 'remote error reported: topic types do not match: [std_msgs/Float32MultiArray] vs. [std_msgs/Float64MultiArray]'
      - 'job 2aad4108c500446b8c9205fb593fd76a, function ''print_card'' not found'
    silent:
      - 'An incompatible version [1.2.35] of the Apache Tomcat Native library is installed, while Tomcat requires version [2.0.1]'
      - 'rpc error: code = Unimplemented desc = unknown service grpc.health.v1.Health'
      - 'rpc error: code = Unimplemented desc = unknown service grpc.reflection.v1.ServerReflection'
      - 'tls: client offered only unsupported versions: [301]'
      - 'server version 3.5.9, cluster version 3.5'
      - 'function ''print_card'' not found in the cache'

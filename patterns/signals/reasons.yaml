# yaml-language-server: $schema=../signals.schema.json
# These signals are not faults on their own. Each identifies the variant of a fault in the same record (a pattern's `reasons`).
- signal: descriptors-exhausted
  summary: File descriptors ran out.
  tone: neutral
  about: self
  phrases:
    any:
      - 'too many open {file|files}'
      - '{EMFILE|ENFILE|TooManyOpenFiles}'
      - '{out of|no more|too many} file descriptors'
      - 'no file descriptors available'
      - 'reached {process|system} FD limit'
      - 'file {descriptor|handle} limit ... {reached|exceeded|exhausted|alarm set}'
  cases:
    says:
      - 'http: Accept error: accept tcp [::]:8080: accept4: too many open files; retrying in 5ms'
      - 'File operation error: emfile. Target: ./couch_httpd_multipart.beam.'
      - 'Proxy office reached process FD limit (maxsock=232). Please check ''ulimit-n'' and restart.'
    silent:
      - 'ERROR Too many open connections'
      - 'FATAL: sorry, too many clients already'
      - 'Increased maximum number of open files to 10032'

- signal: ports-exhausted
  summary: Ephemeral ports ran out.
  tone: neutral
  about: self
  phrases:
    any:
      - 'connect EADDRNOTAVAIL'
      - '{connect|connect()|connection|connecting} ... cannot assign requested address'
  cases:
    says:
      - 'dial tcp 10.0.3.4:80: connect: cannot assign requested address'
      - 'connect() to 10.0.3.4:80 failed (99: Cannot assign requested address) while connecting to upstream'
    silent:
      - 'listen tcp 10.0.1.1:8300: bind: cannot assign requested address'
      - 'Error: listen EADDRNOTAVAIL: address not available 10.0.3.4:80'

- signal: heap-exhausted
  summary: A runtime reached its heap limit.
  tone: neutral
  about: self
  phrases:
    any:
      - 'Java heap space'
      - 'GC overhead limit exceeded'
      - 'OutOfMemoryError: {Metaspace|Compressed class space|Direct buffer memory}'
      - 'JavaScript heap out of memory'
      - 'Reached heap limit'
      - 'Allowed memory size of <n> bytes exhausted'
  cases:
    says:
      - 'java.lang.OutOfMemoryError: Java heap space'
      - 'java.lang.OutOfMemoryError: Metaspace'
      - 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'
    silent:
      - 'fatal error: out of memory'
      - 'java.lang.OutOfMemoryError: unable to create native thread'
      - '-XX:MaxMetaspaceSize=256m'

- signal: threads-exhausted
  summary: A thread or process could not be created.
  tone: neutral
  about: self
  phrases:
    any:
      - 'fork ... resource temporarily unavailable'
      - 'fork rejected by pids controller'
      - 'unable to create {native|new native} thread'
  cases:
    says:
      - 'could not fork new process for connection: Resource temporarily unavailable'
      - 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
      - 'java.lang.OutOfMemoryError: unable to create new native thread'
    silent:
      - 'could not fork new process for connection: Cannot allocate memory'
      - 'java.lang.OutOfMemoryError: Java heap space'
      - 'created new native thread'

- signal: data-limit-reached
  summary: A store reached its configured memory limit.
  tone: neutral
  about: either
  phrases:
    any:
      - 'used memory > ''maxmemory'''
      - 'in slab allocator for'
      - 'JetStream resource limits exceeded'
  cases:
    says:
      - 'OOM command not allowed when used memory > ''maxmemory''.'
      - 'Failed to allocate 1048 bytes in slab allocator for memtx_tuple'
    silent:
      - 'Redis aborting for OUT OF MEMORY. Allocating 1048576 bytes!'
      - 'maxmemory-policy noeviction'

- signal: backend-quota-reached
  summary: etcd reached its database quota.
  tone: neutral
  about: either
  phrases:
    etcd:
      - 'mvcc: database space exceeded'
      - 'NOSPACE'
      - 'etcdserver: no space'
      - 'exceeded backend quota'
  cases:
    says:
      - 'etcdserver: mvcc: database space exceeded'
      - 'alarm NOSPACE raised by peer 8e9e05c52164694d'
    silent:
      - 'failed to save Raft hard state and entries: no space left on device'
      - 'enabled backend quota with default value'

- signal: quota-exceeded
  summary: A file system quota was exceeded.
  tone: neutral
  about: either
  phrases:
    any:
      - 'disk quota exceeded'
      - 'EDQUOT'
  cases:
    says:
      - 'could not write to file "pg_wal/xlogtemp.41": Disk quota exceeded'
      - 'Error: EDQUOT: unknown error, write'
    silent:
      - 'write /data/wal: no space left on device'
      - 'memory quota exceeded'

- signal: watermark-reached
  summary: Free disk space is below a configured watermark.
  tone: neutral
  about: either
  phrases:
    any:
      - '{flood stage disk|flood-stage|high disk|low disk} watermark'
      - 'disk resource limit alarm set'
  cases:
    says:
      - 'flood stage disk watermark [95%] exceeded on [n2][os2][/srv/data] free: 9mb[4.5%]'
      - 'disk resource limit alarm set on node rabbit@mq1.'
    silent:
      - 'memory resource limit alarm set on node rabbit@mq1.'
      - 'write /data/wal: no space left on device'

- signal: name-not-certified
  summary: A certificate does not match the host name.
  tone: neutral
  about: either
  phrases:
    any:
      - 'certificate is valid for ..., not'
      - 'hostname mismatch'
      - 'ERR_TLS_CERT_ALTNAME_INVALID'
      - '{does not|doesn''t} match certificate''s altnames'
      - 'doesn''t contain any IP SANs'
      - 'no subject alternative {DNS name|names} {matching|present}'
      - 'certificate for ... does not match host name'
  cases:
    says:
      - 'x509: certificate is valid for db-0.db, localhost, not db-1.db'
      - 'certificate verify failed: Hostname mismatch, certificate is not valid for ''db1''.'
      - 'java.security.cert.CertificateException: No subject alternative DNS name matching kafka2 found.'
    silent:
      - 'x509: certificate signed by unknown authority'
      - 'the certificate is valid for 20 more days'
      - 'certificate has expired'

- signal: tls-to-plain
  summary: One end speaks TLS and the other does not.
  tone: neutral
  about: either
  phrases:
    any:
      - 'first record does not look like a TLS handshake'
      - '{ssl|tls|openssl|ssl3_get_record} ... wrong version number'
      - 'HTTP request to an HTTPS server'
      - 'plain HTTP request was sent to HTTPS port'
      - 'server gave HTTP response to HTTPS client'
      - 'not an SSL/TLS record'
      - 'plaintext connection?'
  cases:
    says:
      - 'TLS route handshake error: tls: first record does not look like a TLS handshake'
      - 'SSLError(1, ''[SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:992)'')'
    silent:
      - 'remote error: tls: bad certificate'
      - 'wrong version number in the header of the snapshot'

- signal: key-unreadable
  summary: A process cannot read its own certificate or key.
  tone: neutral
  about: self
  phrases:
    any:
      - '{failed to|could not|cannot|unable to} load {certificate|server certificate|private key}'
      - 'private key does not match public key'
      - 'key values mismatch'
      - 'failed to find any PEM data in'
  cases:
    says:
      - 'level=error msg="Failed to load certificate from config" error="input did not contain a valid PEM encoded block"'
      - 'tls: private key does not match public key'
      - 'loading certificates: tls: failed to find any PEM data in key input'
    silent:
      - 'loaded certificate from config'
      - 'remote error: tls: bad certificate'
      - 'found PEM data in key input'

- signal: no-access-rule
  summary: A login was rejected because of its source, before the password was checked.
  tone: neutral
  about: either
  phrases:
    any:
      - 'no pg_hba.conf entry for'
      - 'pg_hba.conf rejects'
      - 'is not allowed to connect to this {MySQL|MariaDB} server'
  cases:
    says:
      - 'FATAL: no pg_hba.conf entry for replication connection from host "10.0.0.3", user "copy", no encryption'
      - 'Host ''10.0.0.3'' is not allowed to connect to this MySQL server'
    silent:
      - 'DETAIL: Connection matched pg_hba.conf line 101'
      - 'FATAL: password authentication failed for user "copy"'

- signal: token-expired
  summary: A login was rejected because its token or key expired.
  tone: neutral
  about: either
  phrases:
    any:
      - '{token|jwt|ticket|credentials|api key} {expired|has expired|is expired|have expired}'
      - 'expired {token|jwt}'
      - '{access key|api key|token} <any> {has|is} expired'
      - 'security token included in the request is expired'
  cases:
    says:
      - 'Forbidden: Access key GK3a5f1c0e has expired'
      - 'oidc: token is expired (Token Expiry: 2026-03-01 10:00:00 +0000 UTC)'
    silent:
      - 'Invalid auth token: Signature verification failed'
      - 'the token expires in 20 minutes'

- signal: cluster-secret-differs
  summary: Members reject each other because their shared secret differs.
  tone: neutral
  about: either
  phrases:
    any:
      - 'invalid challenge reply'
      - 'check the Erlang cookie'
      - 'no installed keys could decrypt'
      - 'unable to decrypt packet from'
      - 'shared secret is incorrect'
      - '{invalid|wrong} shared secret'
      - '{cookie|shared secret} mismatch'
  cases:
    says:
      - '** Connection attempt from node ''rabbit@mq3'' rejected. Invalid challenge reply. **'
      - 'memberlist: failed to receive: No installed keys could decrypt the message from=10.0.0.4:8301'
    silent:
      - 'FATAL: password authentication failed for user "copy"'
      - 'cookie hash: 7fqNrMbRTY3ZhrEhDfmVSw=='

- signal: password-rejected
  summary: A login was refused for its user name or password.
  tone: neutral
  about: either
  phrases:
    any:
      - 'password authentication failed'
      - 'WRONGPASS'
      - '{invalid|wrong|bad|incorrect} password'
      - '{invalid|incorrect} {username|user} or password'
      - 'invalid credentials'
      - 'using password: YES'
  cases:
    says:
      - 'FATAL: password authentication failed for user "copy"'
      - 'Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled.'
      - 'PLAIN login refused: user ''guest'' - invalid credentials'
    silent:
      - 'Access denied for user ''copy''@''sql3'' (using password: NO)'
      - 'NOAUTH Authentication required.'
      - 'password changed for user app'
      - 'Connection to node 2 terminated during authentication. This may happen due to any of the following reasons: (1) Authentication failed due to invalid credentials'

- signal: port-taken
  summary: A process cannot listen because its port is in use.
  tone: neutral
  about: self
  phrases:
    any:
      - 'address already in use'
      - 'EADDRINUSE'
      - 'port is already allocated'
  cases:
    says:
      - 'listen tcp 10.0.0.2:2380: bind: address already in use'
      - '{could_not_start_listener,"::",5672,eaddrinuse}'
    silent:
      - 'bind: cannot assign requested address'
      - 'the name is already in use'

- signal: address-not-own
  summary: A process is configured to listen on an address that its machine does not have.
  tone: neutral
  about: self
  phrases:
    any:
      - '{bind|binding|listen|listening} ... cannot assign requested address'
      - 'listen EADDRNOTAVAIL'
      - 'BindException: Cannot assign requested address'
  cases:
    says:
      - 'can''t bind udp socket 10.0.0.9@53: Cannot assign requested address'
      - 'Error: listen EADDRNOTAVAIL: address not available 10.0.3.4:80'
    silent:
      - 'dial tcp 10.0.3.4:80: connect: cannot assign requested address'
      - 'bind: address already in use'

- signal: file-not-permitted
  summary: A process may not read or write a file.
  tone: neutral
  about: self
  phrases:
    any:
      - 'permission denied'
      - '{EACCES|AccessDeniedException}'
      - 'read-only file system'
  unless:
    - 'permission denied (publickey'
    - 'bind: permission denied'
    - 'permission denied {for|to}'
  cases:
    says:
      - 'could not access the server configuration file "/srv/pg/postgresql.conf": Permission denied'
      - 'open /srv/data/raft/raft.db: read-only file system'
    silent:
      - 'open /srv/data/raft/raft.db: no such file or directory'
      - 'Permission denied (publickey).'
      - 'listen tcp :443: bind: permission denied'
      - 'ERROR: permission denied for table orders'

- signal: setting-refused
  summary: A process has an invalid configuration.
  tone: neutral
  about: self
  phrases:
    any:
      - '{unknown|unrecognized|unrecognised} {variable|option|directive|setting|flag|configuration variable|configuration parameter}'
      - 'flag provided but not defined'
      - 'fatal config file error'
      - 'configuration file <any> contains errors'
      - '{error parsing|error loading|error reading|failed to load|failed to parse|failed to read|invalid} {config|configuration}'
      - '{can''t|cannot|could not} {read|parse|load} {config|configuration}'
      - 'reading config failed'
      - 'yaml: unmarshal errors'
      - 'there is no setting with that name'
      - 'unexpected keyword ... config'
      - '{.conf|.cfg|.ini|.toml}:<n>: syntax error'
      - 'line <n>: unknown {keyword|directive|option}'
      - 'config error:'
  cases:
    says:
      - 'mariadbd: unknown variable ''innodb-bufer-pool-size=64M'''
      - 'FATAL: configuration file "/srv/pg/postgresql.conf" contains errors'
      - '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***'
      - 'Error: config error: unterminated string at secret.conf:1:8'
    silent:
      - 'Reading configuration from: /etc/zookeeper/zoo.cfg'
      - 'configuration file loaded'
      - 'unknown peer 8e9e05c52164694d'
      - 'config errors: 0'

- signal: library-missing
  summary: A process lacks a module or a library that it needs.
  tone: neutral
  about: self
  phrases:
    any:
      - '{ModuleNotFoundError|NoClassDefFoundError|ClassNotFoundException|ERR_MODULE_NOT_FOUND}'
      - 'cannot find module'
      - 'cannot open shared object file'
  cases:
    says:
      - 'ModuleNotFoundError: No module named ''flask_limiter'''
      - 'libgmysqlbackend.so: cannot open shared object file: No such file or directory'
    silent:
      - 'loaded module flask_limiter'
      - 'open /srv/data/db: no such file or directory'

- signal: temporary-file
  summary: A query's temporary file could not be written.
  tone: neutral
  about: self
  phrases:
    any:
      - 'pgsql_tmp'
      - '{write|writing} ... temporary file'
  cases:
    says:
      - 'could not write to file "base/pgsql_tmp/pgsql_tmp60.0": No space left on device'
      - 'could not write to hash-join temporary file: No space left on device'
    silent:
      - 'could not write to file "pg_wal/xlogtemp.41": No space left on device'
      - 'removed 3 temporary files'

- signal: request-over-memory
  summary: A request exceeded the per-request memory limit.
  tone: neutral
  about: either
  phrases:
    any:
      - 'did not opt in to external sorting'
      - 'Data too large, data for'
      - 'memory limit (for query) exceeded'
      - 'query exceeded ... memory limit'
  unless:
    - '[parent]'
  cases:
    says:
      - 'Sort exceeded memory limit of 104857600 bytes, but did not opt in to external sorting.'
      - '[fielddata] Data too large, data for [_id] would be [5801/5.6kb], which is larger than the limit of [200/200b]'
    silent:
      - '[parent] Data too large, data for [<http_request>] would be [1024mb]'
      - 'Memory limit (total) exceeded: would use 9.31 GiB'

- signal: session-limit-reached
  summary: A per-connection limit was reached, such as channels or subscriptions.
  tone: neutral
  about: either
  phrases:
    any:
      - 'max_prepared_stmt_count'
      - 'maximum subscriptions exceeded'
      - 'number of channels opened ... maximum'
      - 'net_msg_max limit is reached'
  cases:
    says:
      - '10.0.0.4:37876 - cid:16 - maximum subscriptions exceeded'
      - 'number of channels opened for user ''guest'' has reached the maximum allowed user limit of (120)'
    silent:
      - 'cid:349 - maximum connections exceeded'
      - 'connection refused: node connection limit (60) is reached'

- signal: watches-exhausted
  summary: inotify watches ran out. The kernel reports this with the error of a full disk.
  tone: neutral
  about: self
  phrases:
    any:
      - 'inotify_add_watch ... {no space left on device|ENOSPC}'
      - '{add_watch|addWatch} ... {no space left on device|ENOSPC}'
      - '{cannot|could not|failed to|unable to} {watch|create watch|add watch} ... no space left on device'
      - 'directory watch: no space left on device'
      - 'limit for number of file watchers reached'
      - 'inotify {watch|instance} limit reached'
      - '{fsnotify|inotify} ... too many open files'
  cases:
    says:
      - 'inotify_add_watch /sys/fs/cgroup/cpu/kubepods: no space left on device'
      - 'ENOSPC: System limit for number of file watchers reached, watch ''/srv/app'''
      - 'failed to create fsnotify watcher: too many open files'
    silent:
      - 'write /srv/wal/0001: no space left on device'
      - 'watchdog: cannot write /var/log/watch.log: no space left on device'
      - 'inotify watches set up for 12 folders'

- signal: shared-memory-full
  summary: /dev/shm is full.
  tone: neutral
  about: self
  phrases:
    any:
      - '/dev/shm ... no space left on device'
    postgres:
      - 'could not resize shared memory segment'
  cases:
    says:
      - 'ERROR:  could not resize shared memory segment "/PostgreSQL.1804289383" to 8388608 bytes: No space left on device'
    silent:
      - 'could not extend file "base/16384/2619": No space left on device'

- signal: inodes-exhausted
  summary: A file system ran out of inodes.
  tone: neutral
  about: self
  phrases:
    any:
      - 'no free inodes'
      - 'out of inodes'
      - 'inodes exhausted'
      - 'The node was low on resource: inodes'
  cases:
    says:
      - 'cannot create /srv/spool/41: no space left on device: no free inodes'
    silent:
      - 'no space left on device; 91 % of the inodes are free'

- signal: stale-handle
  summary: A file handle on a network file system is stale.
  tone: neutral
  about: self
  phrases:
    any:
      - 'stale {file|NFS file} handle'
      - 'ESTALE'
  cases:
    says:
      - 'open /mnt/shared/orders.csv: stale file handle'
    silent:
      - 'closed a stale handle of the pool'

- signal: lock-table-full
  summary: A database's lock table is full.
  tone: neutral
  about: self
  phrases:
    postgres:
      - 'increase {max_locks_per_transaction|max_pred_locks_per_transaction}'
      - 'increase "max_locks_per_transaction"'
    mysql:
      - 'total number of locks exceeds the lock table size'
  cases:
    says:
      - 'ERROR:  out of shared memory HINT:  You might need to increase max_locks_per_transaction.'
    silent:
      - 'parameter "max_locks_per_transaction" cannot be changed without restarting the server'

- signal: conntrack-full
  summary: The kernel's connection tracking table is full.
  tone: neutral
  about: self
  phrases:
    any:
      - '{nf_conntrack|ip_conntrack}: table full'
  cases:
    says:
      - 'nf_conntrack: nf_conntrack: table full, dropping packet'
    silent:
      - 'nf_conntrack: default automatic helper assignment has been turned off'

- signal: accept-queue-full
  summary: Connections come faster than a process accepts them.
  tone: neutral
  about: self
  phrases:
    any:
      - 'possible SYN flooding on port'
  cases:
    says:
      - 'TCP: request_sock_TCP: Possible SYN flooding on port 5432. Sending cookies.'
    silent:
      - 'The TCP backlog setting of 511 cannot be enforced'

- signal: host-blocked
  summary: A server blocks a host after too many aborted handshakes.
  tone: neutral
  about: either
  phrases:
    mysql:
      - 'is blocked because of many connection errors'
  cases:
    says:
      - 'Host ''10.0.0.7'' is blocked because of many connection errors; unblock with ''mysqladmin flush-hosts'''
    silent:
      - 'Host ''10.0.0.7'' is not allowed to connect to this MariaDB server'

- signal: declared-otherwise
  summary: A client declares an existing queue or exchange with different properties.
  tone: neutral
  about: either
  phrases:
    rabbitmq:
      - 'inequivalent arg'
  cases:
    says:
      - 'PRECONDITION_FAILED - inequivalent arg ''durable'' for queue ''orders'' in vhost ''/'': received ''false'' but current is ''true'''
    silent:
      - 'PRECONDITION_FAILED - unknown delivery tag 7'

- signal: recovery-conflict
  summary: A standby cancels a query that conflicts with replay.
  tone: neutral
  about: either
  phrases:
    postgres:
      - 'due to conflict with recovery'
  cases:
    says:
      - 'ERROR:  canceling statement due to conflict with recovery'
    silent:
      - 'ERROR:  canceling statement due to statement timeout'

- signal: revision-compacted
  summary: A reader asks for a revision that was compacted.
  tone: neutral
  about: either
  phrases:
    etcd:
      - 'required revision has been compacted'
  cases:
    says:
      - 'etcdserver: mvcc: required revision has been compacted'
    silent:
      - 'finished scheduled compaction'

- signal: right-lacking
  summary: An authenticated client lacks a permission.
  tone: bad
  about: self
  phrases:
    any:
      - 'is not authorized to perform'
      - 'RBAC: access denied'
    postgres:
      - 'permission denied for {table|relation|schema|sequence|database|view|function}'
    mysql:
      - 'command denied to user'
    redis:
      - 'NOPERM'
    kafka:
      - '{TopicAuthorizationException|GroupAuthorizationException|ClusterAuthorizationException|TOPIC_AUTHORIZATION_FAILED|GROUP_AUTHORIZATION_FAILED|CLUSTER_AUTHORIZATION_FAILED}'
    etcd:
      - 'etcdserver: permission denied'
    zookeeper:
      - 'KeeperErrorCode = NoAuth'
    rabbitmq:
      - 'access to {queue|exchange|topic} ... refused for user'
    nats:
      - 'permissions violation for {publish|subscription}'
    mongodb:
      - 'not authorized on <any> to execute command'
    kubernetes:
      - 'is forbidden: User'
  cases:
    says:
      - 'ERROR:  permission denied for table orders'
      - 'NOPERM this user has no permissions to run the ''set'' command'
      - 'ACCESS_REFUSED - access to queue ''orders'' in vhost ''/'' refused for user ''shop'''
      - 'pods is forbidden: User "system:serviceaccount:shop:app" cannot list resource "pods"'
    silent:
      - 'open /var/lib/db/data: permission denied'
      - 'Access denied for user ''shop''@''10.0.0.7'' (using password: YES)'
      - 'FATAL:  password authentication failed for user "shop"'
      - 'user ''shop'' authenticated and granted access to vhost ''/'''

- signal: mappings-exhausted
  summary: A process reached its limit of memory mappings.
  tone: neutral
  about: self
  phrases:
    any:
      - 'OutOfMemoryError: Map failed'
      - 'vm.max_map_count ... is too low'
  cases:
    says:
      - 'Caused by: java.lang.OutOfMemoryError: Map failed'
      - 'max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'
    silent:
      - 'java.lang.OutOfMemoryError: Java heap space'

- signal: fork-refused
  summary: A fork for a snapshot failed for lack of memory.
  tone: neutral
  about: self
  phrases:
    redis:
      - 'in background: fork: Cannot allocate memory'
  cases:
    says:
      - 'Can''t save in background: fork: Cannot allocate memory'
    silent:
      - 'WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail'

- signal: data-locked
  summary: Another process holds the lock on this process's data.
  tone: neutral
  about: self
  phrases:
    any:
      - 'failed to obtain node {lock|locks}'
      - 'lock file ... already exists'
      - 'failed to acquire lock on file'
      - 'unable to lock the lock file'
      - 'unable to lock ./ibdata1'
  cases:
    says:
      - 'FATAL:  lock file "postmaster.pid" already exists'
      - 'Failed to acquire lock on file .lock in /var/lib/kafka. A Kafka instance in another process or thread is using this directory.'
    silent:
      - 'failed to acquire lock on order 41'

- signal: membership-lost
  summary: A member cannot start because its state conflicts with the cluster's member list.
  tone: neutral
  about: self
  phrases:
    etcd:
      - 'has already been bootstrapped'
      - 'has been permanently removed from the cluster'
  cases:
    says:
      - 'member 8e9e05c52164694d has already been bootstrapped'
      - 'the member has been permanently removed from the cluster'
    silent:
      - 'bootstrapping an etcd server'

- signal: not-last-to-leave
  summary: A member is told to bootstrap its cluster, but may lack the latest changes.
  tone: neutral
  about: self
  phrases:
    galera:
      - 'may not be safe to bootstrap the cluster'
  cases:
    says:
      - 'WSREP: It may not be safe to bootstrap the cluster from this node. It was not the last one to leave the cluster'
    silent:
      - 'WSREP: Found saved state: 5f1a:41, safe_to_bootstrap: 1'

- signal: transaction-ids-exhausted
  summary: PostgreSQL is running out of transaction ids and needs a vacuum.
  tone: neutral
  about: either
  phrases:
    postgres:
      - 'not accepting commands ... to avoid wraparound'
      - 'must be vacuumed within <n> transactions'
      - 'multixact "members" limit exceeded'
  cases:
    says:
      - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database "orders"'
      - 'WARNING:  database "shop" must be vacuumed within 10985967 transactions'
    silent:
      - 'LOG:  automatic aggressive vacuum to prevent wraparound of table "shop.public.orders"'
      - 'ERROR:  nextval: reached maximum value of sequence "objects_id_seq" (2147483647)'

- signal: sequence-exhausted
  summary: A sequence or auto-increment column reached its maximum.
  tone: neutral
  about: either
  phrases:
    postgres:
      - 'reached maximum value of sequence'
    mysql:
      - 'Failed to read auto-increment value from storage engine'
      - 'Duplicate entry ''{2147483647|4294967295}'' for key'
      - '(167, "Out of range value'
      - '167 (22003): Out of range value'
      # Most drivers omit the error number.
      - 'Out of range value for column ''id'''
    sqlserver:
      - 'Arithmetic overflow error converting IDENTITY'
    oracle:
      - 'ORA-08004'
  cases:
    says:
      - 'ERROR:  nextval: reached maximum value of sequence "objects_id_seq" (2147483647)'
      - 'Duplicate entry ''2147483647'' for key ''PRIMARY'''
    silent:
      - 'Duplicate entry ''88213'' for key ''PRIMARY'''
      - 'ERROR:  database is not accepting commands to avoid wraparound data loss in database "orders"'

- signal: workers-exhausted
  summary: A web server has no free workers.
  tone: neutral
  about: self
  phrases:
    php:
      - 'server reached pm.max_children'
    apache:
      - 'server reached MaxRequestWorkers'
  cases:
    says:
      - 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'
    silent:
      - 'NOTICE: pm.max_children = 5'

- signal: account-used-up
  summary: An account with a provider ran out of credit or quota.
  tone: neutral
  about: either
  phrases:
    openai:
      - 'insufficient_quota'
      - 'You exceeded your current quota'
    anthropic:
      - 'credit balance is too low'
    aws:
      - 'Daily message quota exceeded'
  cases:
    says:
      - 'RateLimitError: 429 You exceeded your current quota, please check your plan and billing details.'
    silent:
      - 'RateLimitError: 429 Rate limit reached for requests'

- signal: addresses-exhausted
  summary: An IP address range is exhausted.
  tone: neutral
  about: either
  phrases:
    any:
      - '{no|no more} {ip|ipv4} addresses available'
      - 'no {available|free} {ip|ipv4} addresses'
    aws:
      - 'InsufficientFreeAddressesInSubnet'
    docker:
      - 'could not find an available, non-overlapping IPv4 address pool'
      - 'all predefined address pools have been fully subnetted'
    dhcp:
      - 'no free leases'
  cases:
    says:
      - 'failed to allocate for range 0: no IP addresses available in range set: 10.42.1.1-10.42.1.254'
      - 'datastore: no available IP addresses'
    silent:
      - '214 IP addresses available in range set'
      - 'Validation Failed: 1: this action would add [16] shards, but this cluster currently has [993]/[1000] maximum normal shards open'

- signal: data-of-other-version
  summary: A process finds stored data in the format of another version.
  tone: neutral
  about: self
  phrases:
    postgres:
      - 'database files are incompatible with server'
    elasticsearch:
      - 'cannot downgrade a node from version'
    redis:
      - 'Can''t handle RDB format version'
    cockroach:
      - 'is incompatible with data in store'
  cases:
    says:
      - 'FATAL:  database files are incompatible with server'
      - 'Can''t handle RDB format version 11'
    silent:
      - 'FATAL:  lock file "postmaster.pid" already exists'
      - 'Loading RDB produced by version 7.0.15'

- signal: killed-from-outside
  summary: A process was ended by SIGKILL.
  tone: neutral
  about: self
  phrases:
    systemd:
      - 'Main process exited, code=killed, status=9/KILL'
  cases:
    says:
      - 'systemd[1]: redis-server.service: Main process exited, code=killed, status=9/KILL'
    silent:
      - 'systemd[1]: redis-server.service: Main process exited, code=killed, status=11/SEGV'

- signal: key-taken
  summary: A database rejected a duplicate key.
  tone: neutral
  about: either
  phrases:
    any:
      - '{DuplicateKeyException|DuplicateKeyError|ER_DUP_ENTRY}'
      - 'E11000 duplicate key'
      - '{violates unique constraint|UNIQUE constraint failed}'
      - 'Duplicate entry ... for key'
  cases:
    says:
      - 'ERROR:  duplicate key value violates unique constraint "orders_pkey"'
      - "ERROR 1062 (23000): Duplicate entry '4711' for key 'orders.PRIMARY'"
    silent:
      - '{"level":"warn","eventId":"o-12","msg":"duplicate event ignored, already processed"}'
      - 'ERROR:  insert or update on table "orders" violates foreign key constraint "orders_user_fkey"'

/** Software that machines are there for. Several may share one, and each lives, leads and fails by itself. */
export interface KnownServer {
  name: string;
  /** How the names of its programs, units, logs and their folders begin. */
  called: RegExp;
  /** The ports that it takes unless told. */
  ports: readonly number[];
  /** A coordinator elects and registers for another; a proxy hands requests on, and knows none of its kind. */
  role: 'coordinator' | 'proxy' | undefined;
}

function server(
  name: string,
  called: string,
  ports: readonly number[],
  role?: KnownServer['role'],
): KnownServer {
  return { name, called: new RegExp(`^(?:${called})`, 'i'), ports, role };
}

/**
 * What holds the data comes first, what stands before or beside it last. A server and the program that starts and stops it
 * are one: PostgreSQL and Patroni, Corosync and Pacemaker.
 */
export const KNOWN_SERVERS: readonly KnownServer[] = [
  server('postgres', 'postgres|postmaster|patroni|repmgr', [5432, 8008]),
  // MariaDB keeps many of MySQL's names.
  server('mysql', 'mysql(?!router)|mariadb', [3306, 33061, 4567]),
  server('mongodb', 'mongod', [27017, 27018, 27019]),
  server('cassandra', 'cassandra', [7000, 9042]),
  server('cockroach', 'cockroach', [26257]),
  server('clickhouse', 'clickhouse(?!-keeper)', [8123, 9000, 9009]),
  server('elasticsearch', 'elasticsearch', [9200, 9300]),
  server('opensearch', 'opensearch', [9200, 9300]),
  server('solr', 'solr', [8983]),
  server('kafka', 'kafka', [9092, 9093]),
  server('rabbitmq', 'rabbit', [5672, 25672]),
  server('nats', 'nats', [4222, 6222]),
  server('mosquitto', 'mosquitto', [1883, 8883]),
  server('redis', 'redis(?![-_]?sentinel)', [6379]),
  server('valkey', 'valkey(?![-_]?sentinel)', [6379]),
  server('tarantool', 'tarantool', [3301]),
  server('memcached', 'memcached', [11211]),
  server('ceph', 'ceph', [3300, 6789]),
  server('minio', 'minio', [9000]),
  server('gluster', 'gluster', [24007]),
  server('vault', 'vault', [8200, 8201]),
  server('nomad', 'nomad', [4646, 4647, 4648]),
  server('pacemaker', 'pacemaker|corosync', [5405]),
  server('etcd', 'etcd', [2379, 2380], 'coordinator'),
  server('zookeeper', 'zookeeper|zkserver', [2181, 2888, 3888], 'coordinator'),
  server('consul', 'consul', [8300, 8301, 8500], 'coordinator'),
  server('keeper', 'clickhouse-keeper', [9181, 9234], 'coordinator'),
  server('sentinel', '(?:redis|valkey)?[-_]?sentinel', [26379]),
  server('pgbouncer', 'pgbouncer', [6432], 'proxy'),
  server('proxysql', 'proxysql', [6033], 'proxy'),
  server('haproxy', 'haproxy', [], 'proxy'),
  server('nginx', 'nginx', [80, 443], 'proxy'),
  server('keepalived', 'keepalived', []),
];

const OF_USER =
  /cli(?:ent)?(?![a-z])|ctl|consumer|producer|connect|exporter|backup|dump|template|dashboards|application/i;

/** Whether a program that is called after a server is one that uses, watches or saves it: `redis-cli`, `postgres_exporter`. */
export function isClientTool(name: string): boolean {
  return OF_USER.test(name.replace(/@.*/, ''));
}

/** The server that a program, a unit or a log is called after; of a path the last part that names one counts. */
export function serverNamed(name: string): KnownServer | undefined {
  for (const part of name.split(/[/# ]/).reverse()) {
    const known = KNOWN_SERVERS.find(({ called }) => called.test(part));
    if (known !== undefined) return isClientTool(part) ? undefined : known;
  }
  return undefined;
}

/** What a server's own records bear, and not those of clients that quote its errors: its loggers, threads and fields. */
const MARKS: readonly (readonly [server: string, mark: RegExp])[] = [
  ['postgres', /"backend_type":|"error_severity":|[ \]]LOG: {2}\S/],
  ['mysql', /\] (?:WSREP|InnoDB|mariadbd|mysqld):|\[MY-\d{6}\]|\] Slave (?:I\/O|SQL)/],
  ['tarantool', /\] (?:main|relay|iproto|wal|snapshot)\/\S{1,120} (?:\S{1,60} )?[A-Z!]> /],
  ['elasticsearch', /\]\[o\.[eo]\.[a-z]\./],
  [
    'rabbitmq',
    /"domain":"rabbitmq|<0\.\d{1,9}\.\d{1,9}>.{0,120}(?:rabbit[@_]|ra_log_|AMQP connection <|vhost ')/,
  ],
  ['kafka', /\((?:kafka\.(?:server|controller|cluster|coordinator|log)\.|state\.change\.logger)/],
  ['nats', /\] (?:JetStream cluster|RAFT \[|\S{1,60} - [cr]id:\d)/],
  ['etcd', /"caller":"(?:etcdserver|rafthttp|mvcc)\/|\| (?:etcdserver|rafthttp|mvcc)[:/]|"local-member-id"/],
  ['zookeeper', /\[myid:\d{1,4}\]|zookeeper\.server\.|:(?:ZooKeeperServer|NIOServerCnxn)@/],
  ['consul', /[ "]agent\.(?:server|client)\.(?:raft|serf|memberlist|autopilot)/],
];

/** A library or an embedded server writes fewer of an application's kinds of records. */
const OWN_SHARE = 1 / 3;
const MAX_CHARS = 600;

/** The server that a log is of, by one record of each of its kinds: most logs begin long after the banner that would tell. */
export function serverBySignature(records: readonly string[]): string | undefined {
  const heads = records.map((text) => text.slice(0, MAX_CHARS));
  return MARKS.find(
    ([, mark]) => heads.filter((text) => mark.test(text)).length > heads.length * OWN_SHARE,
  )?.[0];
}

/** A wire protocol: how its servers are called, and how its client libraries stand in errors and stack traces. */
interface Protocol {
  name: string;
  servers: RegExp;
  libraries: RegExp;
}

function protocol(name: string, servers: RegExp, libraries: string): Protocol {
  return { name, servers, libraries: new RegExp(`(?<![a-z])(?:${libraries})(?![a-z])`, 'i') };
}

const PROTOCOLS = [
  protocol(
    'postgres',
    /postgres|cockroach/i,
    'psycopg2?|npgsql|asyncpg|pq(?=: )|Connection terminated due to connection timeout|Query read timeout',
  ),
  protocol('mysql', /mysql|mariadb|tidb/i, 'pymysql|MySQLdb|Mysql2'),
  protocol('mongodb', /mongod/i, 'pymongo|mongoose'),
  protocol(
    'redis',
    /redis|valkey/i,
    'ioredis|jedis|io\\.lettuce|redis\\.exceptions|StackExchange\\.Redis|OOM command not allowed|Timeout reading from socket',
  ),
];

/** A line, and the first of its record where it is a later one. */
interface Said {
  text: string;
  head?: string | undefined;
}

/** The protocol of the client library that a record names. */
export function protocolCalledIn({ text, head = '' }: Said): string | undefined {
  return PROTOCOLS.find(({ libraries }) => libraries.test(text) || libraries.test(head))?.name;
}

/** The protocol of a server, by its name, the formats of its log and its start banners. */
export function protocolServedBy(signs: readonly string[]): string | undefined {
  return PROTOCOLS.find(({ servers }) => signs.some((sign) => servers.test(sign)))?.name;
}

const HTTP_CLIENT =
  /(?<![a-z])(?:undici|axios|AxiosError|HttpClient|okhttp3?|urllib3|httpx|aiohttp\.client)(?![a-z])/;

/** Whether records may be of calls to a node: those that all name a library for HTTP went to no database and no cache. */
export function mayBeCalled({ kind }: { kind?: string }, records: readonly Said[]): boolean {
  return (kind !== 'database' && kind !== 'cache') || !records.every(({ text }) => HTTP_CLIENT.test(text));
}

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
export function namesUser(name: string): boolean {
  return OF_USER.test(name.replace(/@.*/, ''));
}

/** The server that a program, a unit or a log is called after; of a path the last part that names one counts. */
export function serverCalled(name: string): KnownServer | undefined {
  for (const part of name.split(/[/# ]/).reverse()) {
    const known = KNOWN_SERVERS.find(({ called }) => called.test(part));
    if (known !== undefined) return namesUser(part) ? undefined : known;
  }
  return undefined;
}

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
export function serverThatWrote(records: readonly string[]): string | undefined {
  const heads = records.map((text) => text.slice(0, MAX_CHARS));
  return MARKS.find(
    ([, mark]) => heads.filter((text) => mark.test(text)).length > heads.length * OWN_SHARE,
  )?.[0];
}

/** How much a program, or a log of one program, has to say. */
export interface Voice {
  /** The program's tag, or the log's path. */
  name: string;
  records: number;
  signals: ReadonlySet<string>;
}

/** Mail, monitoring and management: on most machines, and on few what the machine is for. */
const USUAL =
  /(?:^|\/)(?:postfix|exim4?|sendmail|collectd|telegraf|munin|monit|snmpd|fail2ban|zabbix_agent|nrpe|puppet|chef|salt-minion|filebeat|metricbeat|promtail|fluent-bit|datadog|chronyd|ntpd)(?![a-z])/i;
/** Who takes part in a cluster is of the service, however little it says. */
const OF_MEMBERS = [
  'role-primary',
  'role-replica',
  'leader-elected',
  'election-started',
  'failover-started',
  'quorum-lost',
  'quorum-regained',
  'member-joined',
  'member-left',
];
/** The service writes so many times as much, and of so many times as many things. */
const LOUDER = 2;

/**
 * Whether a program is a mere neighbour of the service on a whole machine, with troubles of its own: a mail server that
 * misses its relay, an agent that misses its collector. No line says which program a machine is for; the one that has far
 * more to say is taken for it.
 */
export function isNeighbour(voice: Voice, all: readonly Voice[]): boolean {
  if (OF_MEMBERS.some((signal) => voice.signals.has(signal))) return false;
  const isUsual = USUAL.test(voice.name);
  return all.some((other) => {
    if (other === voice) return false;
    if (isUsual && !USUAL.test(other.name) && other.records >= voice.records) return true;
    const saysMore = other.signals.size >= Math.max(LOUDER, LOUDER * voice.signals.size);
    return saysMore && other.records >= LOUDER * voice.records && (isUsual || !USUAL.test(other.name));
  });
}

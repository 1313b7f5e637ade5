import { hasMembershipSignals } from '../topology/machines.ts';
import { serverNamed } from '../topology/products.ts';

/** How much a program, or a log of one program, has to say. */
export interface Voice {
  /** The program's tag, or the log's path below the folder of its machine. */
  name: string;
  records: number;
  signals: ReadonlySet<string>;
}

/** Mail, monitoring and management: on most machines, and on few what the machine is for. */
const USUAL =
  /(?:^|\/)(?:postfix|exim4?|sendmail|collectd|telegraf|munin|monit|snmpd|fail2ban|zabbix_agent|nrpe|puppet|chef|salt-minion|filebeat|metricbeat|promtail|fluent-bit|datadog|chronyd|ntpd)(?![a-z])/i;
/** The service writes so many times as much, and of so many times as many things. */
const LOUDER = 2;

/**
 * Whether a program is a mere neighbour of the service on a whole machine, with troubles of its own: a mail server that
 * misses its relay, an agent that misses its collector. No line says which program a machine is for; the one that has far
 * more to say is taken for it.
 */
export function isNeighbour(voice: Voice, all: readonly Voice[]): boolean {
  // Some servers write nothing for hours; who takes part in a cluster is of the service, however little it says.
  if (isKnownServer(voice) || hasMembershipSignals(voice.signals)) return false;
  if (isUsualNeighbour(voice, all)) return true;
  return all.some(
    (other) =>
      other.signals.size >= Math.max(LOUDER, LOUDER * voice.signals.size) &&
      other.records >= LOUDER * voice.records &&
      (USUAL.test(voice.name) || !USUAL.test(other.name)),
  );
}

/** Whether a program is known for a neighbour, and another is a known server or writes no less. */
export function isUsualNeighbour({ name, records }: Voice, all: readonly Voice[]): boolean {
  return (
    USUAL.test(name) &&
    all.some((other) => isKnownServer(other) || (!USUAL.test(other.name) && other.records >= records))
  );
}

/** Whether a program bears the name of a server that is widely run. */
export function isKnownServer({ name }: Voice): boolean {
  return serverNamed(name) !== undefined && !USUAL.test(name);
}

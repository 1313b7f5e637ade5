/** The meanings that a member of a structured record can have. */
export const ROLES = ['time', 'level', 'message', 'node', 'service', 'component', 'pid'] as const;

export type Role = (typeof ROLES)[number];

/** The role of a key. If several keys of a record have the same role, the lowest rank wins. */
export interface KeyRole {
  role: Role;
  /** The index in `ROLES`. */
  slot: number;
  rank: number;
}

/** The keys of each role in lower case, most reliable first. */
const KEYS: Record<Role, string> = {
  time: '__realtime_timestamp @t @timestamp $date timestamp time ts t datetime date_time date eventtime event_time logtime log_time timereported asctime timeunixnano observedtimestamp timestampms time_local time_iso8601 start_time starttime startutc startlocal received_at _time syslog_timestamp time_stamp timegenerated timecreated systemtime unixtime epoch eventtimestamp created creationtime lasttimestamp firsttimestamp creationtimestamp __timestamp__ log.time @time instant',
  level:
    'log.level severity_text severitytext level severity @l loglevel log_level @level levelname level_name lvl lev priority prio levelvalue level_value levelno severitynumber severity_number s loglevelname syslog_severity error_severity type_level status_level sev l status type',
  message:
    'message msg short_message @m @mt renderedmessage @message text textpayload body event.original log messagetemplate event log_message logmessage @message formatted_message statement summary errormessage m error err exception reason description eventname operationname',
  node: 'k8s.pod.name kubernetes.pod.name kubernetes.pod_name kubernetes_pod_name pod.name host.name hostname host.hostname node.name node_name nodename instance pod_name podname pod host machinename machine_name machine computername computer syslog_hostname _hostname source_host hostid host_name server.name server_name servername source.host roleinstance cloud_roleinstance compute.googleapis.com/resource_name instance_id instanceid instance.id service.instance.id logstreamname log_stream logstream node nodeid node_id node.id container_name container.name containername docker.container_name k8s.container.name container container_id container.id member server replica peer_id dyno broker',
  service:
    'service.name service service_name servicename app app_name appname application applicationname application_name app.name program process_name syslog_identifier kubernetes.labels.app',
  component:
    'logger log.logger logger_name loggername logger.name component source.component caller name module category c sourcecontext channel target subsystem class source logname unit facility @logger @module @caller scope src file',
  pid: 'pid process.pid process_id processid _pid procid process.id',
};

const BY_KEY = new Map<string, KeyRole>();
for (const [slot, role] of ROLES.entries())
  for (const [rank, key] of KEYS[role].split(' ').entries())
    if (!BY_KEY.has(key)) BY_KEY.set(key, { role, slot, rank });

/**
 * Keys that name the subject of a record as often as its writer: `machine=press-2`. `node` and `instance`
 * usually name the writer.
 */
const AMBIGUOUS = new Set('machine member server replica broker'.split(' '));

/** Whether a node key may name another node than the writer. */
export function isAmbiguousNode(key: string): boolean {
  return AMBIGUOUS.has(key.toLowerCase());
}

const NONE: KeyRole = { role: 'pid', slot: -1, rank: -1 };
const CACHE_LIMIT = 20_000;
const cache = new Map<string, KeyRole>();

/** The role of a key, in any case. Lookups are cached. */
export function roleOfKey(key: string): KeyRole | undefined {
  let found = cache.get(key);
  if (found === undefined) {
    found = BY_KEY.get(key.toLowerCase()) ?? NONE;
    if (cache.size < CACHE_LIMIT) cache.set(key, found);
  }
  return found === NONE ? undefined : found;
}

/** Members whose own members are read as if they were dotted keys (`host: { name }` as `host.name`). */
const CONTAINERS = new Map<string, string>(
  Object.entries({
    log: 'log.',
    host: 'host.',
    node: 'node.',
    kubernetes: 'kubernetes.',
    'kubernetes.pod': 'kubernetes.pod.',
    k8s: 'k8s.',
    'k8s.pod': 'k8s.pod.',
    docker: 'docker.',
    container: 'container.',
    service: 'service.',
    process: 'process.',
    server: 'server.',
    resource: '',
    resourceattributes: '',
    logattributes: '',
    labels: '',
    attributes: '',
    jsonpayload: '',
    properties: '',
    record: '',
    metadata: '',
    fields: '',
    context: '',
    mdc: '',
    source: 'source.',
    logger: 'logger.',
    beat: 'host.',
    stream: '',
    instance: '',
    time: '',
    scope: 'logger.',
    system: '',
    event: 'event.',
    k8spod: '',
  }),
);

/** The key prefix for the members of a nested object. Undefined if the object is not searched. */
export function prefixOfContainer(key: string): string | undefined {
  return CONTAINERS.get(key) ?? CONTAINERS.get(key.toLowerCase());
}

/**
 * Lists the keys, labels, attributes and columns that name the *writer*: the pod, host or service that produced a
 * log record, a span or a metric series. All readers share the list, so that a process gets the same name in all
 * three.
 */

/** From the most specific to the least. A member has a role in a cluster, such as a replica. */
const KINDS = ['pod', 'member', 'node', 'instance', 'host', 'container', 'service'] as const;

type WriterKind = (typeof KINDS)[number];

/**
 * A limit on the use of a key.
 * - `ambiguous`: in a log record, the key names the record's subject as often as its writer (`machine=press-2`).
 * - `label`: the key names a writer as a label, but has other meanings in a log record (`agent`, `job`).
 * - `record`: the key is used only in log records, since it gives too poor a name for spans and series.
 */
type Caveat = 'ambiguous' | 'label' | 'record';

export interface WriterKey {
  readonly name: string;
  readonly kind: WriterKind;
  /** The lower, the more reliable. */
  readonly rank: number;
  readonly caveat: Caveat | undefined;
}

const TABLE: readonly (readonly [WriterKind, names: string, Caveat?])[] = [
  ['pod', 'k8s.pod.name kubernetes.pod.name kubernetes.pod_name kubernetes_pod_name pod.name'],
  ['host', 'host.name hostname host.hostname'],
  ['pod', 'pod_name podname'],
  ['node', 'node.name node_name nodename'],
  ['instance', 'instance'],
  ['pod', 'pod'],
  ['host', 'host k8s.node.name kubernetes.node.name kubernetes.host machinename machine_name'],
  ['instance', 'machine', 'ambiguous'],
  ['host', 'computername computer syslog_hostname _hostname source_host hostid host_name'],
  ['instance', 'server.name server_name servername'],
  ['host', 'source.host'],
  ['instance', 'roleinstance cloud_roleinstance approleinstance'],
  ['host', 'compute.googleapis.com/resource_name instance.name'],
  ['instance', 'instance_id instanceid instance.id service.instance.id logstreamname log_stream logstream'],
  ['node', 'node nodeid node_id node.id'],
  ['container', 'container_name container.name containername docker.container_name k8s.container.name'],
  ['container', 'kubernetes.container_name container'],
  ['instance', 'container_id container.id', 'record'],
  ['member', 'member', 'ambiguous'],
  ['instance', 'server', 'ambiguous'],
  ['member', 'replica', 'ambiguous'],
  ['member', 'dyno'],
  ['member', 'broker', 'ambiguous'],
  ['pod', 'k8s_pod kubernetes_pod', 'label'],
  ['member', 'agent worker actor producer router switch', 'label'],
  ['instance', 'service_instance', 'label'],
  ['host', 'k8s_node', 'label'],
  ['service', 'service.name service service_name servicename'],
  ['service', 'svc', 'label'],
  ['service', 'app app_name appname application applicationname application_name app.name'],
  ['service', 'cloud_rolename approlename program process_name syslog_identifier'],
  ['service', 'kubernetes.labels.app app.kubernetes.io/name k8s.deployment.name kubernetes.deployment.name'],
  ['service', 'k8s.statefulset.name k8s.daemonset.name'],
  ['service', 'job component deployment', 'label'],
];

/** The most reliable first. */
export const WRITER_KEYS: readonly WriterKey[] = TABLE.flatMap(([kind, names, caveat]) =>
  names.split(' ').map((name) => ({ name, kind, caveat })),
).map((key, rank) => ({ ...key, rank }));

/** A key without its case style: `podName`, `pod_name`, `Pod Name` and `@pod.name` are all `podname`. */
export function plainKey(key: string): string {
  return key.toLowerCase().replace(/[\s_.@-]/g, '');
}

const BY_PLAIN_KEY = new Map(WRITER_KEYS.toReversed().map((key) => [plainKey(key.name), key]));

/** The entry for a label or an attribute in any case style, also with `name` or `id` after it. */
export function writerKey(name: string): WriterKey | undefined {
  const plain = plainKey(name);
  const key = BY_PLAIN_KEY.get(plain) ?? BY_PLAIN_KEY.get(plain.replace(/(?:name|id)$/, ''));
  return key?.caveat === 'record' ? undefined : key;
}

/** Whether a key names where a service runs. A container may be the service itself. */
export function isPlaceKey(name: string): boolean {
  const { kind = 'service' } = writerKey(name) ?? {};
  return kind !== 'service' && kind !== 'container';
}

/** The values of the keys that name a writer: the most specific first, and of those the most reliable. */
export function writersIn(values: Iterable<readonly [string, string]>): (WriterKey & { value: string })[] {
  const found = Array.from(values).flatMap(([name, value]) => {
    const key = writerKey(name);
    return key ? { ...key, value } : [];
  });
  return found.sort(bySpecificity);
}

const DECLARED = /^(?:k8s\.|kubernetes[._]|host\.|hostname$|service\.instance|container\.name)/;

/**
 * The keys that occur only in metadata about the writer. Among the attributes of a span, any other key may name the
 * remote side of the call.
 */
export const DECLARED_PLACES: readonly WriterKey[] = WRITER_KEYS.filter(
  ({ name, kind }) => kind !== 'service' && DECLARED.test(name),
).sort(bySpecificity);

/** Whether a key tells the replicas of a service apart. Tracers report the name of a container as `hostname`. */
export function isReplicaKey(name: string): boolean {
  const key = writerKey(name);
  return key?.kind === 'pod' || ['instance', 'service.instance.id', 'hostname'].includes(key?.name ?? '');
}

function bySpecificity(a: WriterKey, b: WriterKey): number {
  return KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || a.rank - b.rank;
}

/**
 * Turns a record of any log store into a line of the file of its writer, the pod, container or service that logged it.
 * Each such file is one node in the analysis. Collectors name the same label in many ways, so names are mapped to
 * roles, such as `pod` or `host`, which decide the file's path. Bookkeeping fields, which say only how a line was
 * collected, are dropped.
 */

import type { CaptureEntry } from '#formats/captures/entry';
import { logEntry } from '#formats/captures/log-entry';
import { type NodeParts, nodePath } from '#formats/files/node-paths';

type Pairs = Iterable<readonly [name: string, value: unknown]>;

export interface LogRecord {
  timeNs: bigint;
  text: string;
  /** Default: the level among the labels and attributes. */
  level?: string | undefined;
  /** The name of the writer, if the user's options say where it is. */
  node?: string | undefined;
  /** What describes the writer: the labels of a stream, the attributes of a resource. */
  labels: Pairs;
  /** What the record says. A short name such as `host` may mean a peer here, so only standard names identify the writer. */
  attributes?: Pairs;
}

/**
 * The names that collectors use for each role, best first: the standard ones, then the short ones. Case and separators
 * do not count, so `k8s_pod_name` is `k8s.pod.name`.
 */
const ROLES = {
  cluster: ['k8s.cluster.name orchestrator.cluster.name', 'cluster cluster_name'],
  env: ['deployment.environment.name deployment.environment service.environment', 'env environment'],
  namespace: [
    'k8s.namespace.name kubernetes.namespace kubernetes.namespace_name kubernetes.pod_namespace service.namespace',
    'namespace namespace_name compose_project',
  ],
  service: ['service.name', 'compose_service service app application unit _systemd_unit app_name job'],
  pod: ['k8s.pod.name kubernetes.pod.name', 'pod pod_name'],
  container: [
    'k8s.container.name kubernetes.container.name container.name docker.container.name',
    'container',
  ],
  instance: ['', 'instance'],
  host: [
    'k8s.node.name kubernetes.node.name kubernetes.host kubernetes.pod_node_name host.name host.hostname',
    'host node node_name service.instance.id service.node.name agent.hostname',
  ],
  file: ['log.file.path log.file.name', 'filename'],
  // Not `detected_level`, which is Loki's guess from the words of the line.
  level: ['severity_text log.level level severity loglevel', ''],
  severity: ['severity_number', ''],
} as const;

type LabelRole = keyof typeof ROLES;

/** How a line was collected, and the inventory of its sender. Versions, images, zones and exit codes are not among them. */
const BOOKKEEPING = new RegExp(
  `^(?:${[
    '__(?:stream|time)_shard|@version|_p$|logtag|trace_?flags|schema_?url|detected_level|observed_?time(?:stamp)?',
    'dropped_?attributes_?count|telemetry_(?:sdk|distro|auto)|log_(?:iostream|record_uid)',
    'os_(?:type|description)|host_arch|process_(?:command_args|executable|owner|runtime)',
    '(?:k8s|kubernetes)_(?:(?:pod|node|namespace|container|cluster)_)?(?:uid|id|ips?|start_time|hostname|hash|docker_id|annotations)',
    '(?:k8s|kubernetes)_(?:(?:deployment|replicaset|statefulset|daemonset)_(?:name|uid)|(?:(?:pod|node|namespace)_)?labels(?!.{0,60}(?:version|zone|region)$))',
  ].join('|')})(?:_|$)`,
);
/**
 * Names that are bookkeeping only among labels: a record's own `container_id` or `agent_name` says what the record is
 * about.
 */
const INVENTORY =
  /^(?:(?:elastic_)?agent|beat|ecs|data_stream|fileset|input|docker|os|log_(?:file|flags|offset)|event_(?:agent_id_status|created|dataset|ingested|module|timezone)|host_(?:id|ip|mac|os|architecture|containerized|cpu)|process_command|container_(?:id|runtime|labels))(?:_|$)/;
/** The objects in which collectors describe the writer. */
const WRITER =
  /^(?:resource|kubernetes|k8s|orchestrator|cloud|host|container|docker|service|(?:elastic_)?agent|beat|ecs|data_stream|fileset|log\.file)\.|^(?:input\.type|log\.flags|event\.(?:agent_id_status|created|dataset|ingested|module|timezone))$/;
/** Folders that hold the logs of any program. */
const COMMON_FOLDER = /^(?:var|logs?|opt|srv|usr|local|home|[^a-z]*)$/i;
/** The levels in the order of OpenTelemetry's severity numbers, of which each level has four. */
const SEVERITIES = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];
const MAX_CACHED_NAMES = 10_000;

interface NameMeaning {
  role?: LabelRole;
  rank: number;
  isStandard?: boolean;
  isBookkeeping?: boolean;
  isInventory?: boolean;
}

const plain = (name: string): string => name.toLowerCase().replace(/[_.@-]/g, '');
const BY_PLAIN_NAME = new Map<string, NameMeaning>();
for (const role of Object.keys(ROLES) as LabelRole[])
  for (const [at, names] of ROLES[role].entries())
    for (const name of names.match(/\S+/g) ?? [])
      BY_PLAIN_NAME.set(plain(name), { role, rank: BY_PLAIN_NAME.size, isStandard: at === 0 });
const meanings = new Map<string, NameMeaning>();

function meaningOf(name: string): NameMeaning {
  const known = meanings.get(name);
  if (known) return known;
  const words = name.toLowerCase().replaceAll('.', '_');
  const meaning = BY_PLAIN_NAME.get(plain(name)) ?? {
    rank: Infinity,
    isBookkeeping: BOOKKEEPING.test(words),
    isInventory: INVENTORY.test(words),
  };
  if (meanings.size < MAX_CACHED_NAMES) meanings.set(name, meaning);
  return meaning;
}

/** Orders names by how well they select services: namespaces and services first, bookkeeping last. */
export function byUsefulness(a: string, b: string): number {
  const placeOf = (name: string): number => {
    const { role, isBookkeeping, isInventory } = meaningOf(name);
    return role
      ? Object.keys(ROLES).indexOf(role)
      : BY_PLAIN_NAME.size + Number(isBookkeeping || isInventory);
  };
  return placeOf(a) - placeOf(b);
}

/**
 * Divides the fields of a flat document into labels, which describe the writer, and attributes. Short names such as
 * `host` are labels only if no collector has described the writer.
 * @param isLabel which other fields are known to describe the writer
 */
export function splitFields(
  fields: ReadonlyMap<string, unknown>,
  isLabel: (name: string) => boolean = () => false,
): Pick<LogRecord, 'labels' | 'attributes'> {
  const isCollected = fields
    .keys()
    .some((name) => /^(?:resource|kubernetes|k8s)\./.test(name) || isLabel(name));
  const labels: [string, unknown][] = [];
  const attributes: [string, unknown][] = [];
  for (const [name, value] of fields) {
    const isShort =
      !isCollected &&
      /^(?:host|node|node\.name|pod|namespace|cluster|env|environment|service|app)$/.test(name);
    if (isShort || isLabel(name) || WRITER.test(name)) labels.push([name.replace(/^resource\./, ''), value]);
    else attributes.push([name, value]);
  }
  return { labels, attributes };
}

/** What a label says about the writer, such as `namespace` or `pod`. */
export function roleOf(name: string): LabelRole | undefined {
  return meaningOf(name).role;
}

/** The names of a role, best first: all of them, or those that count among a record's attributes. */
export function namesOf(role: LabelRole, areLabels: boolean): string[] {
  return ROLES[role].slice(0, areLabels ? 2 : 1).flatMap((names) => names.match(/\S+/g) ?? []);
}

/**
 * A record as a line of its writer's file. The file depends on the record alone, and differs for different services, namespaces and clusters. The line keeps
 * every label and attribute that is neither in the path nor bookkeeping.
 */
export function recordEntry({ timeNs, text, level, node, labels, attributes = [] }: LogRecord): CaptureEntry {
  const found: Partial<Record<LabelRole, { value: string; rank: number }>> = {};
  const sort = (pairs: Pairs, areLabels: boolean): [string, unknown][] => {
    const rest: [string, unknown][] = [];
    for (const [name, value] of pairs) {
      const { role, rank, isStandard, isBookkeeping, isInventory } = meaningOf(name);
      if (value === '' || value === null || value === undefined || isBookkeeping) continue;
      // OpenTelemetry's trace flags 0 and 1 say only whether the trace was sampled.
      if ((isInventory && areLabels) || (name === 'flags' && Number(value) <= 1)) continue;
      if (name === 'stream' && (value === 'stdout' || value === 'stderr')) continue;
      const mayFill = role !== undefined && typeof value !== 'object' && (areLabels || isStandard);
      const order = areLabels ? rank : rank + BY_PLAIN_NAME.size;
      if (mayFill && order < (found[role]?.rank ?? Infinity))
        found[role] = { value: `${value}`, rank: order };
      if (!(mayFill && areLabels)) rest.push([name, value]);
    }
    return rest;
  };
  const sender = sort(labels, true);
  const fields = sort(attributes, false).filter(([name, value]) => {
    const role = roleOf(name);
    return role === undefined || (found[role]?.value !== `${value}` && role !== 'severity');
  });
  const roles: RoleValues = Object.fromEntries(
    Object.entries(found).map(([role, { value }]) => [role, value]),
  );
  const { pod, host, service } = roles;
  if (!node && pod && host && host !== pod) sender.push(['k8s.pod.name', pod], ['k8s.node.name', host]);
  // The analysis joins a pod with the spans of its service by this name.
  if (!node && pod && service && fields.length > 0) sender.push(['service.name', service]);
  if (node && host && host !== node) sender.push(['sender.host', host]);
  const severity = level || roles.level || SEVERITIES[Math.floor((Number(roles.severity) - 1) / 4)];
  const entry = logEntry({
    node: '',
    timeNs,
    text,
    ...(severity && { level: severity }),
    fields: Object.fromEntries(fields),
    sender: Object.fromEntries(sender),
  });
  return { ...entry, file: pathOf(roles, node, sender) };
}

type RoleValues = Partial<Record<LabelRole, string>>;

/** The path of a writer's file. A node is a pod, else a container, else a service on a host. */
function pathOf(roles: RoleValues, node: string | undefined, others: readonly [string, unknown][]): string[] {
  const { cluster, env, namespace, pod, instance, host } = roles;
  const place: NodeParts = { cluster, env, namespace };
  if (node) return nodePath({ ...place, node }, undefined);
  // Docker's container names start with a slash, and a job is often `namespace/name`.
  const container = roles.container?.replace(/^\//, '');
  const named = roles.service?.replace(`${namespace}/`, '');
  const service = named === container || named?.startsWith('unknown_service') ? undefined : named;
  if (pod) return nodePath({ ...place, service, pod }, container);
  if (container) return nodePath({ ...place, service, host: host ?? instance, container }, undefined);
  const folders = roles.file?.replace(/\.log$/, '').split(/[\\/]/) ?? [];
  const log = folders.pop();
  const folder = folders.filter((part) => part !== service && !COMMON_FOLDER.test(part)).join('_');
  if (host || instance)
    return nodePath({ ...place, service, folder, host: host ?? instance, ...(host && { instance }) }, log);
  if (service && folder) return nodePath({ ...place, folder, node: service }, log);
  if (service || folder) return nodePath({ ...place, service, folder }, log);
  const name = others.map(([, value]) => value).join('-');
  return nodePath({ ...place, node: log || name || 'unknown' }, undefined);
}

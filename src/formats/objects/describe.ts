/**
 * Reads the output of `kubectl describe` back into the shape of the Kubernetes API. The text is parsed into a tree by
 * its indentation, and a field that only one kind of object has identifies the kind. The output omits some fields, such
 * as port names.
 */

import {
  type ApiShape,
  type Condition,
  type Container,
  type ContainerStatus,
  type Excerpt,
  type Hints,
  type PodSpec,
  type Probe,
  parseLabels,
  parseSelector,
  type Snapshot,
  type Spec,
} from './api-object.ts';
import { splitAt } from './documents.ts';
import { qualifiedKind } from './kinds.ts';
import { DESCRIBE_START } from './layouts.ts';
import { ago, subsetsOf, volume } from './tables.ts';

/** A line with the lines that are indented below it. */
class DescribedEntry {
  readonly entries: DescribedEntry[] = [];
  readonly text: string;
  readonly line: number;
  readonly key: string;
  /** Empty for `<none>` and `<unset>`. */
  readonly value: string;

  constructor(text: string, line: number) {
    const colon = text.search(/:(?: |$)/);
    const value = colon < 0 ? '' : text.slice(colon + 1).trim();
    [this.text, this.line, this.key] = [text, line, colon < 0 ? '' : text.slice(0, colon)];
    this.value = value === '<none>' || value === '<unset>' ? '' : value;
  }

  /** The first entry with a key. An empty entry stands for a missing one. */
  at(key: string): DescribedEntry {
    return this.entries.find((entry) => entry.key === key) ?? NONE;
  }

  get(key: string): string | undefined {
    return this.at(key).value || undefined;
  }

  /** Its value and the lines below it. */
  get all(): string[] {
    return [this.value, ...this.entries.flatMap((entry) => [entry.text, ...entry.all.slice(1)])];
  }

  get members(): Record<string, string> | undefined {
    return this.entries.length === 0
      ? undefined
      : Object.fromEntries(this.entries.map(({ key, value }) => [key, value]));
  }
}

const NONE = new DescribedEntry('', 0);

function outlineOf({ line, lines }: Excerpt): DescribedEntry {
  const root = new DescribedEntry('', line);
  const open = [{ indent: -1, entry: root }];
  /** A container's termination message continues without indentation, up to its exit code. */
  let isInMessage = false;
  for (const [i, raw] of lines.entries()) {
    const text = raw.trim();
    isInMessage &&= !raw.startsWith('      Exit Code: ');
    if (text === '' || isInMessage) continue;
    isInMessage = raw.startsWith('      Message: ') && open.some(({ entry }) => entry.value === 'Terminated');
    const indent = raw.length - raw.trimStart().length;
    while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
    const entry = new DescribedEntry(text, line + i);
    open.at(-1)?.entry.entries.push(entry);
    open.push({ indent, entry });
  }
  return root;
}

/** A field that identifies each kind. The first that fits counts. */
const SIGNATURES = Object.entries({
  Deployment: 'StrategyType',
  DaemonSet: 'Desired Number of Nodes Scheduled',
  StatefulSet: 'Update Strategy',
  CronJob: 'Schedule',
  HorizontalPodAutoscaler: 'Max replicas',
  Job: 'Parallelism',
  ReplicaSet: 'Pods Status',
  Pod: 'Containers',
  Node: 'Roles',
  Service: 'Session Affinity',
  Endpoints: 'Subsets',
  PersistentVolumeClaim: 'Used By',
  PersistentVolume: 'Reclaim Policy',
  StorageClass: 'Provisioner',
  ServiceAccount: 'Image pull secrets',
});

function kindOf(top: DescribedEntry): string | undefined {
  const has = (start: string): boolean => top.entries.some(({ text }) => text.startsWith(start));
  if (has('===='))
    return top.entries.find(({ key, text }) => key === 'Type' || text === 'Data')?.key
      ? 'Secret'
      : 'ConfigMap';
  if (has('Resource  ')) return 'ResourceQuota';
  if (top.at('Spec').at('PodSelector') !== NONE) return 'NetworkPolicy';
  const stated = top.get('Kind');
  return stated
    ? qualifiedKind(stated, top.get('API Version'))
    : SIGNATURES.find(([, key]) => top.at(key) !== NONE)?.[0];
}

/** Type, reason, age (`11s (x8 over 70s)`) and source. */
const EVENT =
  /^(Normal|Warning) {1,9}(\w{1,80}) {1,80}(\S{1,12})(?: \(x\d{1,9} over (\S{1,12})\))? {1,40}\S{1,300}(?:, \S{1,300})?(?: {1,300}|$)/;

export function readDescriptions(excerpt: Excerpt, hints: Hints, into: Snapshot): void {
  const { file } = excerpt;
  const parts = splitAt(excerpt, (text) => DESCRIBE_START.test(text));
  for (const part of parts) {
    const top = outlineOf(part);
    const [kind, name, namespace] = [kindOf(top) ?? hints.kind, top.get('Name'), top.get('Namespace')];
    if (kind === undefined || name === undefined) continue;
    const [owner, ownerName] = top.get('Controlled By')?.split('/') ?? [];
    const revision = /deployment\.kubernetes\.io\/revision: (\d{1,9})/.exec(
      top.at('Annotations').all.join(' '),
    )?.[1];
    const metadata = {
      name,
      namespace,
      labels: parseLabels(top.at('Labels').all.join(' ')),
      annotations: revision === undefined ? undefined : { 'deployment.kubernetes.io/revision': revision },
      generation: numberIn(top.at('Metadata').get('Generation'), LEADING_NUMBER),
      creationTimestamp: top.get('CreationTimestamp') ?? top.get('Start Time'),
      deletionTimestamp: top.get('Status')?.startsWith('Terminating') ? 'unknown' : undefined,
      ownerReferences: owner && ownerName ? [{ kind: owner, name: ownerName }] : undefined,
    };
    const fields = (Object.hasOwn(FIELDS, kind) ? FIELDS[kind]?.(top) : undefined) ?? {
      status: {
        conditions: customConditions(top.at('Status')),
        observedGeneration: numberIn(top.at('Status').get('Observed Generation'), LEADING_NUMBER),
      },
    };
    into.objects.push({ kind, metadata, ...fields, form: 'describe', excerpts: [part] });
    // People describe only the objects that they suspect. So descriptions count as a complete listing only if they are
    // of several pods.
    if (kind === 'Pod' && parts.length > 1 && !hints.isPartial) into.listings.push({ kind, namespace, file });
    const eventsLine = top.at('Events').line;
    for (const [i, raw] of eventsLine === 0 ? [] : part.lines.slice(eventsLine - part.line).entries()) {
      const text = raw.trim();
      const [head, type, reason = '', last, first = last] = EVENT.exec(text) ?? [];
      if (head === undefined) continue;
      const about = {
        kind,
        name,
        namespace,
        isWarning: type === 'Warning',
        reason,
        message: text.slice(head.length),
      };
      into.events.push({
        ...about,
        first: ago(first),
        last: ago(last),
        place: { file, line: eventsLine + i, text },
      });
    }
  }
}

const numberIn = (text: string | undefined, pattern: RegExp): number | undefined => {
  const digits = pattern.exec(text ?? '')?.[1];
  return digits === undefined ? undefined : Number(digits);
};
const LEADING_NUMBER = /^(-?\d{1,9})/;

const FIELDS: Readonly<Record<string, (top: DescribedEntry) => Partial<ApiShape>>> = {
  Pod: (top) => ({
    spec: { ...podSpec(top), nodeName: top.get('Node')?.split('/', 1)[0] || undefined },
    status: {
      phase: top.get('Status'),
      reason: top.get('Reason'),
      message: top.get('Message'),
      startTime: top.get('Start Time'),
      podIP: top.get('IP'),
      conditions: conditions(top),
      containerStatuses: containerStatuses(top.at('Containers')),
      initContainerStatuses: containerStatuses(top.at('Init Containers')),
    },
  }),
  Node: (top) => ({
    spec: { unschedulable: top.get('Unschedulable') === 'true' },
    status: {
      conditions: conditions(top),
      addresses: top.at('Addresses').entries.map(({ key, value }) => ({ type: key, address: value })),
    },
  }),
  Deployment: workload,
  ReplicaSet: workload,
  StatefulSet: workload,
  DaemonSet: workload,
  Job: workload,
  HorizontalPodAutoscaler: (top) => ({ status: { conditions: conditions(top) } }),
  Service: service,
  Endpoints: (top) => ({
    subsets: top
      .at('Subsets')
      .entries.flatMap(({ key, value }) => (key === 'Addresses' ? subsetsOf(value) : [])),
  }),
  PersistentVolumeClaim: (top) => ({
    spec: { storageClassName: top.get('StorageClass'), volumeName: top.get('Volume') },
    status: { phase: top.get('Status') },
  }),
  PersistentVolume: (top) => volume(top.get('Status'), top.get('StorageClass'), top.get('Claim')),
  StorageClass: (top) => ({ volumeBindingMode: top.get('VolumeBindingMode') }),
  ResourceQuota: (top) => {
    const rows = top.entries.map(({ text }) => text.split(/\s+/)).filter(([, used = '']) => /^\d/.test(used));
    const column = (i: number): Record<string, string> =>
      Object.fromEntries(rows.map((row) => [row[0], row[i]]));
    return { status: { used: column(1), hard: column(2) } };
  },
  ConfigMap: ({ entries }) => ({
    data: Object.fromEntries(
      entries.flatMap(({ key }, i) =>
        entries[i + 1]?.text === '----' ? [[key, entries[i + 2]?.text ?? '']] : [],
      ),
    ),
  }),
  Secret: ({ entries }) => ({
    data: Object.fromEntries(
      entries.flatMap(({ key, value }) => (value.endsWith(' bytes') ? [[key, '']] : [])),
    ),
  }),
  NetworkPolicy: (top) => {
    const spec = top.at('Spec');
    return {
      spec: {
        podSelector: parseSelector(spec.get('PodSelector')),
        policyTypes: spec.get('Policy Types')?.split(', '),
        ingress: policyRules(spec.at('Allowing ingress traffic')),
        egress: policyRules(spec.at('Allowing egress traffic')),
      },
    };
  },
};

type PolicyRule = Required<NonNullable<Spec['ingress']>[number] & NonNullable<Spec['egress']>[number]>;

/** The rules of one direction, which a line of dashes separates. `<any>` leaves a list empty, which admits all. */
function policyRules({ entries }: DescribedEntry): PolicyRule[] {
  const rules: PolicyRule[] = [];
  for (const [i, entry] of entries.entries()) {
    if (entry.key === '') continue;
    if (!entries[i - 1]?.key) rules.push({ ports: [], from: [], to: [] });
    const [, port, end, protocol] =
      /^(\d{1,5}|[\w-]{1,15})(?:-(\d{1,5}))?\/(\w{3,4})$/.exec(entry.value) ?? [];
    if (port) rules.at(-1)?.ports?.push({ port, endPort: Number(end) || undefined, protocol });
    if (entry.entries.length === 0) continue;
    const [podSelector, namespaceSelector] = ['PodSelector', 'NamespaceSelector'].map((key) =>
      entry.at(key) === NONE ? undefined : parseSelector(entry.get(key)),
    );
    const peer = { podSelector, namespaceSelector, ipBlock: entry.at('IPBlock').get('CIDR') };
    rules.at(-1)?.[entry.key === 'From' ? 'from' : 'to']?.push(peer);
  }
  return rules;
}

function workload(top: DescribedEntry): Partial<ApiShape> {
  const [template, replicas] = [top.at('Pod Template'), top.get('Replicas')];
  const selector = parseSelector(top.get('Selector'));
  const metadata = { labels: parseLabels(template.at('Labels').all.join(' ')) };
  return {
    spec: {
      replicas: numberIn(replicas, /(?<!\d)(\d{1,9}) desired/),
      selector,
      template: { metadata, spec: podSpec(template) },
    },
    status: {
      conditions: conditions(top),
      replicas: numberIn(replicas, /(?<!\d)(\d{1,9}) (?:total|current)/),
      readyReplicas: numberIn(replicas, /(?<!\d)(\d{1,9}) available/),
      desiredNumberScheduled: numberIn(top.get('Desired Number of Nodes Scheduled'), LEADING_NUMBER),
      numberReady: numberIn(top.get('Number of Nodes Scheduled with Available Pods'), LEADING_NUMBER),
    },
  };
}

function service(top: DescribedEntry): Partial<ApiShape> {
  const values = (wanted: string): string[] =>
    top.entries.flatMap(({ key, value }) => (key === wanted ? value : []));
  const targets = values('TargetPort');
  const ports = values('Port').map((written, i) => {
    const [number = '', name] = written.split(/\s+/).reverse();
    const [port, protocol] = number.split('/');
    return {
      name: name === '<unset>' ? undefined : name,
      port: Number(port),
      protocol,
      targetPort: targets[i]?.split('/', 1)[0],
    };
  });
  const selector = top.get('Selector') ? { matchLabels: parseLabels(top.get('Selector')) } : undefined;
  return {
    spec: { type: top.get('Type'), clusterIP: top.get('IP'), selector, ports }, // An address without a port is a pod that lacks the target port.
    subsets: values('Endpoints')
      .filter((all) => all.includes(':'))
      .flatMap(subsetsOf),
  };
}

const CONDITION_COLUMNS: Readonly<Record<string, keyof Condition>> = {
  Type: 'type',
  Status: 'status',
  LastHeartbeatTime: 'lastHeartbeatTime',
  LastTransitionTime: 'lastTransitionTime',
  Reason: 'reason',
  Message: 'message',
};

function conditions(top: DescribedEntry): Condition[] | undefined {
  const [header, ...rows] = top.at('Conditions').entries.map(({ text }) => text.split(/ {2,}/));
  return (
    header &&
    rows
      .filter(([type = '']) => !type.startsWith('-'))
      .map((cells) => ({
        type: '',
        ...Object.fromEntries(header.map((name, i) => [CONDITION_COLUMNS[name] ?? name, cells[i]])),
      }))
  );
}

/**
 * The conditions of a custom resource, with those of its parts. Their fields are printed in alphabetical order, so
 * `Type` ends each.
 */
function customConditions(parent: DescribedEntry): Condition[] {
  if (parent.key !== 'Conditions') return parent.entries.flatMap(customConditions);
  const sectionFields = new Map<string, string>();
  return parent.entries.flatMap(({ key, value }): Condition | [] => {
    sectionFields.set(key, value);
    if (key !== 'Type') return [];
    const [status, reason, message] = ['Status', 'Reason', 'Message'].map((name) => sectionFields.get(name));
    const observedGeneration = numberIn(sectionFields.get('Observed Generation'), LEADING_NUMBER);
    sectionFields.clear();
    return { type: value, status, reason, message, observedGeneration };
  });
}

function podSpec(top: DescribedEntry): PodSpec {
  const nodeSelector = parseLabels(top.at('Node-Selectors').all.join(' '));
  return {
    containers: top.at('Containers').entries.map(container),
    initContainers: top.at('Init Containers').entries.map(container),
    serviceAccountName: top.get('Service Account'),
    nodeSelector,
    volumes: top.at('Volumes').entries.map((volume) => {
      const [type, optional] = [volume.get('Type')?.split(' ', 1)[0], volume.get('Optional') === 'true'];
      return {
        name: volume.key,
        secret: type === 'Secret' ? { secretName: volume.get('SecretName'), optional } : undefined,
        configMap: type === 'ConfigMap' ? { name: volume.get('Name'), optional } : undefined,
        persistentVolumeClaim:
          type === 'PersistentVolumeClaim' ? { claimName: volume.get('ClaimName') } : undefined,
      };
    }),
  };
}

const KEY_REFERENCE = /^<set to the key '([^']{1,253})' (?:in|of) (secret|config map) '([^']{1,253})'>/;

function container(entry: DescribedEntry): Container {
  const ports = [
    ...(entry.get('Ports') ?? entry.get('Port') ?? '').matchAll(
      /(?<!\d)(\d{1,5})\/([A-Z]{3,4})(?: \(([\w-]{1,15})\))?/g,
    ),
  ];
  const hostPorts = (entry.get('Host Ports') ?? entry.get('Host Port'))?.split(', ') ?? [];
  const words = (key: string): string[] | undefined =>
    entry.at(key) === NONE ? undefined : entry.at(key).all.slice(1);
  return {
    name: entry.key,
    image: entry.get('Image'),
    command: words('Command'),
    args: words('Args'),
    ports: ports.map(([, port, protocol, name], i) => ({
      containerPort: Number(port),
      hostPort: numberIn(hostPorts[i], LEADING_NUMBER) || undefined,
      protocol,
      name,
    })),
    resources: { requests: entry.at('Requests').members, limits: entry.at('Limits').members },
    livenessProbe: probe(entry.get('Liveness')),
    readinessProbe: probe(entry.get('Readiness')),
    startupProbe: probe(entry.get('Startup')),
    env: entry.at('Environment').entries.map(({ key: name, value }) => {
      const [, key, kind, source] = KEY_REFERENCE.exec(value) ?? [];
      const reference = { name: source, key, optional: value.endsWith('true') };
      if (kind === undefined) return { name, value };
      return {
        name,
        valueFrom: kind === 'secret' ? { secretKeyRef: reference } : { configMapKeyRef: reference },
      };
    }),
    envFrom: entry.at('Environment Variables from').entries.map(({ text }) => {
      const [name, kind] = text.split(/\s+/);
      const reference = { name, optional: text.endsWith('true') };
      const prefix = / with prefix '([^']{1,253})'/.exec(text)?.[1];
      return kind === 'Secret' ? { prefix, secretRef: reference } : { prefix, configMapRef: reference };
    }),
  };
}

/** `http-get http://:8080/healthz delay=5s timeout=1s period=10s #success=1 #failure=3`. */
function probe(written: string | undefined): Probe | undefined {
  if (written === undefined) return undefined;
  const [action = '', settings = ''] = written.split(' delay=');
  const [initialDelaySeconds, timeoutSeconds, periodSeconds, successThreshold, failureThreshold] = (
    settings.match(/\d+/g) ?? []
  ).map(Number);
  const [, port, path] = /:([\w-]{1,15})(\/\S{0,300})?/.exec(action) ?? [];
  const actions: Readonly<Record<string, Probe>> = {
    'http-get': { httpGet: { port, path } },
    'tcp-socket': { tcpSocket: { port } },
    grpc: { grpc: { port } },
    exec: { exec: { command: [action.slice('exec ['.length, -1)] } },
  };
  return {
    ...actions[action.split(' ', 1)[0] ?? ''],
    initialDelaySeconds,
    timeoutSeconds,
    periodSeconds,
    successThreshold,
    failureThreshold,
  };
}

/** Undefined for a pod without a node, whose containers have no state. */
function containerStatuses({ entries }: DescribedEntry): ContainerStatus[] | undefined {
  const state = (entry: DescribedEntry): ContainerStatus['state'] => ({
    [entry.value.toLowerCase()]: {
      reason: entry.get('Reason'),
      message: entry.get('Message'),
      exitCode: numberIn(entry.get('Exit Code'), LEADING_NUMBER),
      startedAt: entry.get('Started'),
      finishedAt: entry.get('Finished'),
    },
  });
  const stated = entries.filter((entry) => entry.get('State'));
  return stated.length === 0
    ? undefined
    : stated.map((entry) => ({
        name: entry.key,
        ready: entry.get('Ready') === 'True',
        restartCount: numberIn(entry.get('Restart Count'), LEADING_NUMBER),
        state: state(entry.at('State')),
        lastState: state(entry.at('Last State')),
      }));
}

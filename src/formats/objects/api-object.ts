/**
 * The model of all state that is read: objects in the shape of the Kubernetes API. A Docker container has the shape of
 * a pod and the kind `Container`, and a systemd unit has the kind `Unit`. State is what tools such as kubectl, docker
 * and systemctl print about a system. The readers of this folder add it to a `Snapshot`, in which the analysis looks
 * for broken objects.
 */

import { z } from 'zod';
import { MS_PER_PERIOD } from '#common/units';

/** A field that may be absent. A value of another type counts as absent, so one odd field loses no object. */
const lenient = <Schema extends z.ZodType>(schema: Schema): z.ZodCatch<z.ZodOptional<Schema>> =>
  schema.optional().catch(undefined);
const scalar = z.union([z.string(), z.number().transform(String), z.boolean().transform(String)]);
const text = lenient(z.string());
const word = lenient(scalar);
const count = lenient(z.number());
const flag = lenient(z.boolean());
const texts = lenient(z.array(z.string()));
const pairs = lenient(z.record(z.string(), scalar.catch('')));
const group = <Shape extends z.ZodRawShape>(shape: Shape) => lenient(z.object(shape));
const list = <Shape extends z.ZodRawShape>(shape: Shape) => lenient(z.array(z.object(shape)));

const reference = group({ name: text, key: text, optional: flag });
const expressions = list({ key: z.string(), operator: z.string(), values: texts });
const labelSelector = group({ matchLabels: pairs, matchExpressions: expressions });

const probe = group({
  httpGet: group({ path: text, port: word }),
  tcpSocket: group({ port: word }),
  grpc: group({ port: word }),
  exec: group({ command: texts }),
  initialDelaySeconds: count,
  timeoutSeconds: count,
  periodSeconds: count,
  successThreshold: count,
  failureThreshold: count,
});

/** Loose, like the pod's own fields, so that a comparison of two revisions sees every field. */
const container = z.looseObject({
  name: z.string(),
  image: text,
  ports: list({ name: text, containerPort: z.number(), hostPort: count, protocol: text }),
  env: list({
    name: z.string(),
    value: word,
    valueFrom: group({ secretKeyRef: reference, configMapKeyRef: reference }),
  }),
  envFrom: list({ prefix: text, secretRef: reference, configMapRef: reference }),
  resources: group({ requests: pairs, limits: pairs }),
  livenessProbe: probe,
  readinessProbe: probe,
  startupProbe: probe,
});

const podFields = {
  containers: lenient(z.array(container)),
  initContainers: lenient(z.array(container)),
  volumes: list({
    name: text,
    secret: group({ secretName: text, optional: flag }),
    configMap: reference,
    persistentVolumeClaim: group({ claimName: text }),
    projected: group({ sources: list({ secret: reference, configMap: reference }) }),
  }),
  imagePullSecrets: list({ name: text }),
  serviceAccountName: text,
  nodeName: text,
  nodeSelector: pairs,
  schedulerName: text,
  schedulingGates: list({ name: text }),
  hostNetwork: flag,
  dnsPolicy: text,
  dnsConfig: lenient(z.looseObject({ nameservers: texts, searches: texts })),
};
const template = group({
  metadata: group({ labels: pairs, annotations: pairs }),
  spec: lenient(z.looseObject(podFields)),
});

const policyPeers = list({
  podSelector: labelSelector,
  namespaceSelector: labelSelector,
  ipBlock: z.unknown().optional(),
});
const policyPorts = list({ port: word, endPort: count, protocol: text });
const backend = group({ service: group({ name: text, port: group({ name: text, number: count }) }) });

const spec = z.object({
  ...podFields,
  template,
  replicas: count,
  /** A Service has labels here, and other kinds have a label selector. */
  selector: lenient(
    z.union([
      z.record(z.string(), scalar).transform((matchLabels) => ({ matchLabels, matchExpressions: undefined })),
      labelSelector,
    ]),
  ),
  type: text,
  clusterIP: text,
  ports: list({ name: text, port: z.number(), targetPort: word, protocol: text }),
  unschedulable: flag,
  storageClassName: text,
  volumeName: text,
  resources: group({ requests: pairs }),
  claimRef: group({ name: text, namespace: text }),
  podSelector: labelSelector,
  policyTypes: texts,
  ingress: list({ from: policyPeers, ports: policyPorts }),
  egress: list({ to: policyPeers, ports: policyPorts }),
  defaultBackend: backend,
  rules: list({ http: group({ paths: list({ backend }) }) }),
});

const run = group({ reason: text, message: text, exitCode: count, startedAt: text, finishedAt: text });
const state = group({ waiting: run, running: run, terminated: run });
const containerStatuses = list({
  name: z.string(),
  ready: flag,
  restartCount: count,
  state,
  lastState: state,
});

const conditions = list({
  type: z.string(),
  status: word,
  reason: text,
  message: text,
  observedGeneration: count,
  lastTransitionTime: text,
  lastHeartbeatTime: text,
});

const status = z.object({
  phase: text,
  reason: text,
  message: text,
  startTime: text,
  observedGeneration: count,
  conditions,
  /** The Gateway API has conditions for each parent of a route, listener of a gateway and ancestor of a policy. */
  parents: list({ conditions }),
  listeners: list({ conditions }),
  ancestors: list({ conditions }),
  lastSuccessfulTime: text,
  containerStatuses,
  initContainerStatuses: containerStatuses,
  podIP: text,
  addresses: list({ type: text, address: z.string() }),
  replicas: count,
  readyReplicas: count,
  desiredNumberScheduled: count,
  numberReady: count,
  hard: pairs,
  used: pairs,
});

const addresses = list({ ip: z.string() });

export const apiObject = z.object({
  kind: z.string(),
  metadata: z.object({
    name: scalar,
    namespace: word,
    uid: text,
    resourceVersion: word,
    generation: count,
    labels: pairs,
    annotations: pairs,
    creationTimestamp: text,
    deletionTimestamp: text,
    ownerReferences: list({ kind: z.string(), name: z.string() }),
    managedFields: list({ time: text }),
  }),
  spec: lenient(spec),
  status: lenient(status),
  /** Of a ConfigMap or a Secret. The values of a Secret are only compared with names, and never shown. */
  data: pairs,
  stringData: pairs,
  /** Of Endpoints, and of an EndpointSlice. */
  subsets: list({ addresses, notReadyAddresses: addresses, ports: list({ name: text, port: count }) }),
  endpoints: list({ addresses: texts, conditions: group({ ready: flag }) }),
  revision: count,
  volumeBindingMode: text,
});

export type ApiShape = z.output<typeof apiObject>;
export type Spec = z.output<typeof spec>;
export type Status = z.output<typeof status>;
export type PodSpec = Pick<Spec, keyof typeof podFields>;
export type Container = z.output<typeof container>;
export type Probe = NonNullable<Container['livenessProbe']>;
export type LabelSelector = NonNullable<Spec['podSelector']>;
export type Condition = NonNullable<Status['conditions']>[number];
export type ContainerStatus = NonNullable<Status['containerStatuses']>[number];
export type ContainerRun = NonNullable<z.output<typeof run>>;

/** A line of a file, or a verbatim part of it. */
export interface ObjectPlace {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** Consecutive lines of a file. `line` is the number of the first. */
export interface Excerpt {
  readonly file: string;
  readonly line: number;
  readonly lines: readonly string[];
}

/** How an object was printed, from the least to the most complete. A manifest is what was intended, not what is. */
export const FORMS = ['events', 'table', 'describe', 'api', 'manifest'] as const;

export interface ApiObject extends ApiShape {
  readonly form: (typeof FORMS)[number];
  /** Where it was read, the most complete form first. */
  readonly excerpts: readonly Excerpt[];
  /** Times that were printed as ages: since its creation, and since its last restart or change of state. */
  readonly ageMs?: number | undefined;
  readonly changedAgoMs?: number | undefined;
  /** The time of that change on a clock whose zone is unknown, read as UTC. */
  readonly localTimeMs?: number | undefined;
}

/** An event about an object. It has times or ages, depending on how it was printed. */
export interface ObjectEvent {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly isWarning: boolean;
  readonly reason: string;
  readonly message: string;
  readonly first: Moment;
  readonly last: Moment;
  readonly place: ObjectPlace;
}

export type Moment = { readonly timeMs: number } | { readonly agoMs: number } | undefined;

/**
 * Says that a file lists all objects of a kind in a namespace, so that an object that is absent from it can be taken
 * not to exist.
 */
export interface ObjectListing {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly file: string;
  /** Set if the command that printed the listing is known, and had no selector. */
  readonly isUnfiltered?: boolean;
}

/** What was read from some state. Readers add to it. */
export interface Snapshot {
  readonly objects: ApiObject[];
  readonly events: ObjectEvent[];
  readonly listings: ObjectListing[];
  /** The times at which parts of it were taken, if they say so. */
  readonly takenMs: number[];
  /** Each names a part that could not be read. */
  readonly damage: string[];
}

export function emptySnapshot(): Snapshot {
  return { objects: [], events: [], listings: [], takenMs: [], damage: [] };
}

/** What the command before some output, or the name of its file, says about it. */
export interface Hints {
  readonly kind?: string | undefined;
  readonly namespace?: string | undefined;
  /** Whether the command selected only some objects. Undefined if the command is unknown. */
  readonly isPartial?: boolean;
}

/** Parses RFC 3339, or RFC 1123 with a zone. The years 1 and 1970 mark a container that never ran, and give undefined. */
export function timeOf(written: string | undefined): number | undefined {
  const ms = /(?:^| )2\d{3}[ -]/.test(written ?? '') ? Date.parse(written ?? '') : Number.NaN;
  return Number.isNaN(ms) ? undefined : ms;
}

/** The units of an age, which include months and years. */
const AGE_UNITS = new Map([...MS_PER_PERIOD, ['mo', 30 * 86_400e3], ['y', 365 * 86_400e3]]);
const AGE_PART = /(?<!\d)(\d{1,6}|an?) ?(ms|mo|[smhdwy])/g;

/** The milliseconds in an age as kubectl (`3h12m`), systemd (`4min 17s`) or Docker (`About an hour`) prints it. */
export function parseAge(written = ''): number | undefined {
  const parts = [...written.matchAll(AGE_PART)];
  if (parts.length === 0) return undefined;
  return parts.reduce(
    (sum, [, n = '', unit = '']) => sum + (n.startsWith('a') ? 1 : Number(n)) * (AGE_UNITS.get(unit) ?? 0),
    0,
  );
}

/** The pairs in `app=web,tier=front`. */
export function parseLabels(written = ''): Record<string, string> {
  const found = written.split(/[\s,]+/).map((pair) => pair.split('='));
  return Object.fromEntries(
    found.flatMap(([key, value]) => (key && value !== undefined ? [[key, value]] : [])),
  );
}

/** Groups: `!`, key, operator, and the values of a set or a single value. */
const REQUIREMENT =
  /(?:^|,)(!?)([\w./-]{1,317})(?: (in|notin) \(([^()]{0,2000})\)|(!?=)([\w.-]{0,63}))?(?=,|$)/g;

/** A selector as kubectl prints it: `app=web,tier in (a,b),!canary`. */
export function parseSelector(written = ''): LabelSelector {
  const matchLabels: Record<string, string> = {};
  const matchExpressions: NonNullable<LabelSelector['matchExpressions']> = [];
  for (const [, not, key = '', ofSet, set, sign, value = ''] of written.matchAll(REQUIREMENT)) {
    const operator = ofSet === 'in' ? 'In' : ofSet || sign ? 'NotIn' : not ? 'DoesNotExist' : 'Exists';
    if (sign === '=') matchLabels[key] = value;
    else matchExpressions.push({ key, operator, values: set?.split(',') ?? [value] });
  }
  return { matchLabels, matchExpressions };
}

/**
 * Reads the tables of `kubectl get`, `kubectl events`, `docker ps` and `docker compose ps` into events, and into
 * objects in the shape of the Kubernetes API. A table's columns identify its kind of object.
 */

import {
  type ApiShape,
  type ContainerStatus,
  type Excerpt,
  type Hints,
  type Moment,
  parseAge,
  parseLabels,
  parseSelector,
  type Snapshot,
  type Status,
} from './api-object.ts';
import { listedContainer } from './docker.ts';
import { kindNamed, qualifiedKind } from './kinds.ts';
import { DOCKER_HEADER, EVENT_ROW, KUBECTL_HEADER, POD_ROW } from './layouts.ts';

/** The columns that identify each kind. The first that fits counts. */
const SIGNATURES: readonly (readonly [kind: string, ...columns: string[]])[] = [
  ['Pod', 'READY', 'STATUS', 'RESTARTS'],
  ['Node', 'STATUS', 'ROLES'],
  ['Service', 'CLUSTER-IP'],
  ['EndpointSlice', 'ADDRESSTYPE'],
  ['Endpoints', 'ENDPOINTS'],
  ['DaemonSet', 'DESIRED', 'NODE SELECTOR'],
  ['Deployment', 'UP-TO-DATE'],
  ['ReplicaSet', 'DESIRED', 'CURRENT'],
  ['Job', 'COMPLETIONS'],
  ['PersistentVolumeClaim', 'STATUS', 'VOLUME'],
  ['PersistentVolume', 'CLAIM', 'STATUS'],
  ['StorageClass', 'PROVISIONER'],
  ['ResourceQuota', 'REQUEST', 'LIMIT'],
  ['Secret', 'TYPE', 'DATA'],
  ['ConfigMap', 'DATA'],
  ['ServiceAccount', 'SECRETS'],
  ['NetworkPolicy', 'POD-SELECTOR'],
  ['HorizontalPodAutoscaler', 'TARGETS', 'MINPODS'],
];

/** The cells of a row by column. Empty cells and `<none>` are absent. */
type ObjectRow = Readonly<Record<string, string | undefined>>;

export function readTable(excerpt: Excerpt, hints: Hints, into: Snapshot): void {
  const { file, line, lines } = excerpt;
  const [header = ''] = lines;
  const bare = POD_ROW.exec(header);
  if (bare !== null) {
    // Rows without a header were often chosen with grep, so they do not count as a complete listing.
    const added = `${bare[1] ? 'NAMESPACE  ' : ''}NAME  READY  STATUS  RESTARTS  AGE  IP  NODE`;
    readTable({ file, line: line - 1, lines: [added, ...lines] }, { ...hints, isPartial: true }, into);
    return;
  }
  if (!KUBECTL_HEADER.test(header) && !DOCKER_HEADER.test(header)) {
    readEventRows(excerpt, hints, into);
    return;
  }
  const columns = [...header.matchAll(/\S+(?: \S+)*/g)].map(({ 0: name, index }) => ({
    name: name.toUpperCase(),
    index,
  }));
  const names = new Set(columns.map(({ name }) => name));
  const tableKind = SIGNATURES.find(([, ...columns]) => columns.every((name) => names.has(name)))?.[0];
  const scopes = new Map<string | undefined, string>();
  for (const [i, text] of lines.entries()) {
    if (i === 0 || text.startsWith('--')) continue;
    const row = cellsOf(text, columns);
    const rowLine = { file, line: line + i, lines: [text] };
    if (names.has('COMMAND')) {
      const [name, status] = [row.NAME ?? row.NAMES, row.STATUS ?? row.STATE];
      if (name && status)
        into.objects.push(listedContainer({ name, status, service: row.SERVICE, image: row.IMAGE }, rowLine));
      continue;
    }
    // `kubectl get all` puts the kind before the name, and a default class has a remark after it.
    const [name, prefix = ''] = (row.NAME?.split(' ', 1)[0] ?? '').split('/').reverse();
    const isSet = /^\d+\/\d+$/.test(row.READY ?? '');
    // No built-in kind prints a condition under READY.
    const isCustom = /^(?:True|False|Unknown)$/.test(row.READY ?? '');
    const kind = isCustom
      ? customKind(prefix)
      : (kindNamed(prefix) ?? tableKind ?? (isSet ? 'StatefulSet' : hints.kind));
    if (!name || kind === undefined) continue;
    const namespace = row.NAMESPACE ?? hints.namespace;
    scopes.set(namespace, kind);
    into.objects.push({
      kind,
      metadata: { name, namespace, labels: row.LABELS ? parseLabels(row.LABELS) : undefined },
      ...(isCustom ? readiness(row) : FIELDS[kind]?.(row)),
      form: 'table',
      excerpts: [rowLine],
      ageMs: parseAge(row.AGE),
      changedAgoMs: parseAge(row.RESTARTS?.split('(')[1]),
    });
  }
  if (hints.isPartial) return;
  for (const [namespace, kind] of scopes)
    into.listings.push({ kind, namespace, file, isUnfiltered: hints.isPartial === false });
}

/** `Certificate` for `certificate.cert-manager.io`. A table of a single kind does not name it. */
function customKind(prefix: string): string {
  const [word, ...group] = prefix.split('.');
  return word
    ? qualifiedKind(word.charAt(0).toUpperCase() + word.slice(1), `${group.join('.')}/`)
    : 'Resource';
}

function readiness({ READY = '', REASON, STATUS }: ObjectRow): Partial<ApiShape> {
  return { status: { conditions: [{ type: 'Ready', status: READY, reason: REASON ?? STATUS }] } };
}

/** Splits at wide gaps, or by the positions in the header if a cell is empty. */
function cellsOf(text: string, columns: readonly { name: string; index: number }[]): ObjectRow {
  const split = text.trim().split(/ {2,}/);
  const isAligned = columns.every(({ index }) => index === 0 || (text[index - 1] ?? ' ') === ' ');
  const cells =
    split.length === columns.length || !isAligned
      ? split
      : columns.map(({ index }, i) => text.slice(index, columns[i + 1]?.index).trim());
  return Object.fromEntries(
    columns.map(({ name }, i) => [name, /^(?:<none>|<unset>|)$/.test(cells[i] ?? '') ? undefined : cells[i]]),
  );
}

const replicas = ({ READY = '', SELECTOR }: ObjectRow): Partial<ApiShape> => {
  const [ready, wanted] = READY.split('/').map(Number);
  const selector = SELECTOR ? parseSelector(SELECTOR) : undefined;
  return { spec: { replicas: wanted, selector }, status: { readyReplicas: ready } };
};

const FIELDS: Readonly<Record<string, (row: ObjectRow) => Partial<ApiShape>>> = {
  Pod: (row) => ({ spec: { nodeName: row.NODE }, status: { podIP: row.IP, ...podStatus(row) } }),
  Node: ({ STATUS = '', 'INTERNAL-IP': address }) => ({
    spec: { unschedulable: STATUS.includes('SchedulingDisabled') },
    status: {
      conditions: [{ type: 'Ready', status: STATUS.startsWith('Ready') ? 'True' : 'False', reason: STATUS }],
      addresses: address ? [{ address }] : undefined,
    },
  }),
  Service: (row) => ({
    spec: {
      type: row.TYPE,
      clusterIP: row['CLUSTER-IP'],
      selector: row.SELECTOR ? { matchLabels: parseLabels(row.SELECTOR) } : undefined,
      ports: row['PORT(S)']
        ?.split(',')
        .map((port) => ({ port: Number.parseInt(port, 10), protocol: port.split('/')[1] })),
    },
  }),
  Endpoints: ({ ENDPOINTS }) => ({ subsets: subsetsOf(ENDPOINTS) }),
  Deployment: replicas,
  StatefulSet: replicas,
  ReplicaSet: ({ DESIRED, READY }) => replicas({ READY: `${READY}/${DESIRED}` }),
  DaemonSet: ({ DESIRED, READY, SELECTOR }) => ({
    spec: { selector: SELECTOR ? parseSelector(SELECTOR) : undefined },
    status: { desiredNumberScheduled: Number(DESIRED), numberReady: Number(READY) },
  }),
  Job: ({ STATUS }) => ({
    status: {
      conditions: STATUS === 'Failed' || STATUS === 'Complete' ? [{ type: STATUS, status: 'True' }] : [],
    },
  }),
  PersistentVolumeClaim: (row) => ({
    spec: { storageClassName: row.STORAGECLASS, volumeName: row.VOLUME },
    status: { phase: row.STATUS },
  }),
  PersistentVolume: (row) => volume(row.STATUS, row.STORAGECLASS, row.CLAIM),
  // An autoscaler has no metrics while its target is scaled to zero.
  HorizontalPodAutoscaler: ({ TARGETS, REPLICAS }) =>
    REPLICAS === '0' ? {} : { status: { message: TARGETS } },
  StorageClass: (row) => ({ volumeBindingMode: row.VOLUMEBINDINGMODE }),
  ResourceQuota: ({ REQUEST = '', LIMIT = '' }) => {
    const uses = [...`${REQUEST} ${LIMIT}`.matchAll(/(?<!\S)(\S{1,200}): (\w{1,20})\/(\w{1,20})/g)];
    const column = (i: number): Record<string, string> =>
      Object.fromEntries(uses.map((use) => [use[1], use[i]]));
    return { status: { used: column(2), hard: column(3) } };
  },
};

/** A PersistentVolume. @param claim as `shop/data` */
export function volume(phase?: string, storageClassName?: string, claim?: string): Partial<ApiShape> {
  const [namespace, name] = claim?.split('/') ?? [];
  return { spec: { storageClassName, claimRef: name ? { namespace, name } : undefined }, status: { phase } };
}

/** The endpoints in `10.0.0.1:80,10.0.0.2:80 + 3 more...`. */
export function subsetsOf(written: string | undefined): NonNullable<ApiShape['subsets']> {
  const all =
    written
      ?.split(' ', 1)[0]
      ?.split(',')
      .filter((address) => /^[\d[]/.test(address)) ?? [];
  return all.length === 0
    ? []
    : [{ addresses: all.map((address) => ({ ip: address.replace(/:\d{1,5}$|[[\]]/g, '') })) }];
}

/** The values of the STATUS column that say how a container ended, and those that are the reason of the pod itself. */
const ENDED = /^(?:Error|OOMKilled|ContainerCannotRun|StartError|ExitCode:|Signal:)/;
const OF_POD =
  /^(?:Evicted|OutOf|NodeAffinity|UnexpectedAdmissionError|ContainerStatusUnknown|DeadlineExceeded|(?:Node)?Shutdown|Terminated|Preempting)/;

/** The status that kubectl summarized in the columns. All containers become one without a name. */
function podStatus({ READY = '', STATUS = '', RESTARTS = '' }: ObjectRow): Status {
  if (STATUS === 'Completed' || STATUS === 'Terminating') return { phase: 'Succeeded' };
  if (STATUS === 'Pending') return { phase: STATUS };
  if (STATUS === 'SchedulingGated')
    return { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason: STATUS }] };
  // One container has completed while another runs.
  if (STATUS === 'NotReady')
    return { phase: 'Running', conditions: [{ type: 'Ready', status: 'False', reason: STATUS }] };
  if (OF_POD.test(STATUS)) return { phase: 'Failed', reason: STATUS };
  const [ready, all] = READY.split('/');
  const reason = STATUS.replace(/^Init:(?=\D)/, '');
  const state: ContainerStatus['state'] =
    STATUS === 'Running'
      ? { running: {} }
      : ENDED.test(reason)
        ? { terminated: { reason } }
        : { waiting: { reason } };
  const restartCount = Number.parseInt(RESTARTS, 10) || 0;
  return { phase: 'Running', containerStatuses: [{ name: '', ready: ready === all, restartCount, state }] };
}

export function ago(age: string | undefined): Moment {
  const agoMs = parseAge(age);
  return agoMs === undefined ? undefined : { agoMs };
}

function readEventRows({ file, line, lines }: Excerpt, hints: Hints, into: Snapshot): void {
  // With `-o wide`, other columns stand around the message.
  const [from, to] = ['MESSAGE', 'FIRST SEEN'].map((name) => lines[0]?.indexOf(name) ?? -1);
  for (const [i, text] of lines.entries()) {
    const [head, namespace = hints.namespace, last, first = last, type, reason = '', kind = '', name = ''] =
      EVENT_ROW.exec(text) ?? [];
    if (head === undefined) continue;
    into.events.push({
      kind: kindNamed(kind) ?? kind,
      name,
      namespace,
      isWarning: type === 'Warning',
      reason,
      message: (to === -1 ? text.slice(head.length) : text.slice(from, to)).trim(),
      first: ago(first),
      last: ago(last),
      place: { file, line: line + i, text: text.trim() },
    });
  }
}

/**
 * Saves the Kubernetes objects of some namespaces, and the cluster's nodes, as one JSON file for each kind and
 * namespace. The analysis checks these files for broken objects.
 */

import { z } from 'zod';
import { errorMessage } from '#common/errors';
import { asNumber, type JsonObject, membersOf, objectsIn } from '#common/json';
import type { CaptureEntry } from '#formats/captures/entry';
import type { FetchedPage } from '../../source.ts';
import { CommandRefusal, type Program } from '../containers/program.ts';
import { objectsEntry } from '../containers/reports.ts';
import { getItems, namespaceFlags } from './pods.ts';
import { REVISION_ANNOTATION, reduceObject } from './reduce-object.ts';

type ResourceKind = readonly [plural: string, kind: string, apiVersion: string];

const NODES: ResourceKind = ['nodes', 'Node', 'v1'];
/** Secrets are absent on purpose: a request for their names also returns their content. */
const KINDS: readonly ResourceKind[] = [
  ['pods', 'Pod', 'v1'],
  ['deployments', 'Deployment', 'apps/v1'],
  ['statefulsets', 'StatefulSet', 'apps/v1'],
  ['daemonsets', 'DaemonSet', 'apps/v1'],
  ['jobs', 'Job', 'batch/v1'],
  ['replicasets', 'ReplicaSet', 'apps/v1'],
  ['controllerrevisions', 'ControllerRevision', 'apps/v1'],
  ['services', 'Service', 'v1'],
  ['endpoints', 'Endpoints', 'v1'],
  ['persistentvolumeclaims', 'PersistentVolumeClaim', 'v1'],
  ['resourcequotas', 'ResourceQuota', 'v1'],
  ['networkpolicies', 'NetworkPolicy', 'networking.k8s.io/v1'],
  ['configmaps', 'ConfigMap', 'v1'],
];
const GATEWAY_API = 'gateway.networking.k8s.io';
/** What leads requests to pods, and scales them. */
const TRAFFIC_KINDS: readonly ResourceKind[] = [
  ['endpointslices', 'EndpointSlice', 'discovery.k8s.io/v1'],
  ['ingresses', 'Ingress', 'networking.k8s.io/v1'],
  ['horizontalpodautoscalers', 'HorizontalPodAutoscaler', 'autoscaling/v2'],
  ['gateways', 'Gateway', `${GATEWAY_API}/v1`],
  ['httproutes', 'HTTPRoute', `${GATEWAY_API}/v1`],
  ['grpcroutes', 'GRPCRoute', `${GATEWAY_API}/v1`],
];
/** The current revision and the one before it, which together show what a rollout changed. */
const KEPT_REVISIONS = 2;
/** With more namespaces, one list of the whole cluster is faster than a list of each. */
const MAX_LISTED_SINGLY = 5;

/** One request. `from` is as for `namespaceFlags`, and empty for nodes. */
export interface ObjectList {
  kind: ResourceKind;
  from: string;
  /** The namespaces whose objects are saved. */
  namespaces: readonly string[];
}

/** The requests for the objects of some namespaces, in an order that a cursor can count on. */
export function objectLists(namespaces: readonly string[], mayListAll: boolean): ObjectList[] {
  if (namespaces.length === 0) return [];
  const parts =
    mayListAll && namespaces.length > MAX_LISTED_SINGLY
      ? [{ from: '*', namespaces }]
      : namespaces.map((from) => ({ from, namespaces: [from] }));
  return [
    // All nodes, since any of them may be the one that a pending pod does not fit.
    { kind: NODES, from: '', namespaces: [''] },
    ...[KINDS, TRAFFIC_KINDS].flatMap((kinds) =>
      parts.flatMap((part) => kinds.map((kind) => ({ kind, ...part }))),
    ),
  ];
}

/**
 * The files for a list of objects. A list that is forbidden, too large or too slow is reported as missing, so that the
 * fetch goes on to the logs.
 * @throws UserError if the server no longer answers. The fetch can then be continued.
 */
export async function readObjects(
  kubectl: Program,
  { kind, from, namespaces }: ObjectList,
): Promise<Required<Pick<FetchedPage, 'entries' | 'missing'>>> {
  const [plural, , apiVersion] = kind;
  // Other groups use the same names, as Istio does `gateways`.
  const isCustom = apiVersion.startsWith(GATEWAY_API);
  const resource = isCustom ? `${plural}.${GATEWAY_API}` : plural;
  // The times of a ConfigMap's changes are recorded only in its managed fields.
  const flags = [...namespaceFlags(from), ...(plural === 'configmaps' ? ['--show-managed-fields'] : [])];
  let items: JsonObject[];
  try {
    items = await getItems(kubectl, [resource, ...flags], z.record(z.string(), z.unknown()));
  } catch (error) {
    // A cluster without the definition has no such objects.
    if (isCustom && errorMessage(error).includes("doesn't have a resource type"))
      return { entries: [], missing: [] };
    if (!(error instanceof CommandRefusal)) await kubectl.text(['version']);
    const what = from === '' || from === '*' ? plural : `${plural} in namespace ${from}`;
    const why = error instanceof CommandRefusal ? error.reason : errorMessage(error);
    return { entries: [], missing: [{ what, why }] };
  }
  const byNamespace = Map.groupBy(items, ({ metadata }) => membersOf(metadata).namespace ?? '');
  return {
    entries: namespaces.map((name) => listEntry(kind, name, byNamespace.get(name) ?? [])),
    missing: [],
  };
}

function listEntry(
  [plural, kind, apiVersion]: ResourceKind,
  namespace: string,
  all: readonly JsonObject[],
): CaptureEntry {
  const kept = kind === 'ReplicaSet' || kind === 'ControllerRevision' ? lastRevisions(all) : all;
  return objectsEntry([...(namespace ? [namespace] : []), `${plural}.json`], {
    apiVersion,
    kind: `${kind}List`,
    metadata: { capturedAt: new Date().toISOString(), ...(kept.length < all.length && { partial: true }) },
    items: kept.map((object) => reduceObject(object, kind)),
  });
}

/** The last revisions of each owner, oldest first, and earlier ones that still have pods, as in a stuck rollout. */
function lastRevisions(all: readonly JsonObject[]): JsonObject[] {
  const numberOf = ({ revision, metadata }: JsonObject): number =>
    asNumber(revision ?? membersOf(membersOf(metadata).annotations)[REVISION_ANNOTATION]) ?? 0;
  const hasPods = ({ spec, status }: JsonObject): boolean =>
    Boolean(membersOf(spec).replicas || membersOf(status).replicas);
  const byOwner = Map.groupBy(
    all,
    (revision) => objectsIn(membersOf(revision.metadata).ownerReferences)[0]?.uid ?? revision,
  );
  return [...byOwner.values()].flatMap((ownerObjects) =>
    ownerObjects
      .sort((a, b) => numberOf(a) - numberOf(b))
      .filter((revision, index) => index >= ownerObjects.length - KEPT_REVISIONS || hasPods(revision)),
  );
}

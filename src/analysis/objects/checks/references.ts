/**
 * Finds Kubernetes objects that are needed but missing, such as a Secret that a pod mounts, and the quotas that may
 * explain why. A *user* is the pod or workload that refers to an object. `cluster.intended` holds the objects of the
 * manifests, which say what should exist.
 */

import { distinct } from '#common/collections';
import { editDistance, nearestName } from '#common/nearest-name';
import { listAndCount } from '#common/shorten';
import type { ApiObject } from '#formats/objects/api-object';
import { kindNamed } from '#formats/objects/kinds';
import { quote } from '#formats/objects/quote';
import { callsOf } from '#telemetry/system/objects/calls';
import { type Cluster, WORKLOADS } from '#telemetry/system/objects/cluster';
import {
  containersOf,
  isRetired,
  isUnstarted,
  podSpecOf,
  replicasOf,
  statusesOf,
} from '#telemetry/system/objects/pods';
import { type Check, clauses, lastWarning, lines, type ObjectProblem } from '../problem.ts';

/** Something that a pod needs in order to start. */
interface Reference {
  readonly user: ApiObject;
  readonly kind: string;
  readonly name: string;
  readonly key?: string | undefined;
}

export function referencesOf(user: ApiObject): Reference[] {
  const { volumes = [], serviceAccountName, imagePullSecrets = [] } = podSpecOf(user);
  type Given =
    { name?: string | undefined; key?: string | undefined; optional?: boolean | undefined } | undefined;
  const to = (kind: string, given: Given): Reference[] =>
    given?.name && !given.optional ? [{ user, kind, name: given.name, key: given.key }] : [];
  // The kubelet ignores a missing pull secret unless the pull fails.
  const failsToPull = statusesOf(user).some(({ state }) => state?.waiting?.reason?.includes('Image'));
  return [
    ...to('ServiceAccount', { name: serviceAccountName }),
    ...(failsToPull ? imagePullSecrets.flatMap((secret) => to('Secret', secret)) : []),
    ...containersOf(user).flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom }) => [
        ...to('Secret', valueFrom?.secretKeyRef),
        ...to('ConfigMap', valueFrom?.configMapKeyRef),
      ]),
      ...envFrom.flatMap(({ secretRef, configMapRef }) => [
        ...to('Secret', secretRef),
        ...to('ConfigMap', configMapRef),
      ]),
    ]),
    ...volumes.flatMap(({ secret, configMap, persistentVolumeClaim, projected }) => [
      ...to('Secret', { name: secret?.secretName, optional: secret?.optional }),
      ...to('ConfigMap', configMap),
      ...to('PersistentVolumeClaim', { name: persistentVolumeClaim?.claimName }),
      ...(projected?.sources ?? []).flatMap((source) => [
        ...to('Secret', source.secret),
        ...to('ConfigMap', source.configMap),
      ]),
    ]),
  ];
}

/** The references of all pods and workloads, grouped by what they refer to. */
export function usesIn(cluster: Cluster): Reference[][] {
  const users = [
    ...cluster.all('Pod').filter((pod) => !isRetired(pod)),
    ...cluster.all(...WORKLOADS).filter((object) => object.spec?.replicas !== 0),
  ];
  return [
    ...Map.groupBy(
      users.flatMap(referencesOf),
      ({ user, kind, name, key }) => `${kind}/${user.metadata.namespace}/${name}/${key}`,
    ).values(),
  ];
}

export function ownersOf(users: readonly ApiObject[], cluster: Cluster): string[] {
  return distinct(users.map((user) => cluster.nameOf(cluster.ownerOf(user))));
}

/** Whether a pod has not started, or a workload lacks pods altogether. */
function isBlocked(user: ApiObject, cluster: Cluster): boolean {
  if (user.kind === 'Pod') return isUnstarted(user);
  const { wanted = 0, ready = 0 } = replicasOf(user) ?? {};
  return ready < wanted && cluster.podsOf(user).length < wanted;
}

/**
 * Reports an object or key that a pod needs and that is missing, according to a listing or to the kubelet. Running pods
 * notice only at their next start, so the problem is weak unless a pod is blocked.
 */
export const missingReference: Check = ({ cluster }) =>
  usesIn(cluster).flatMap((uses): ObjectProblem | [] => {
    if (uses[0] === undefined) return [];
    const { user, kind, name, key } = uses[0];
    const { namespace } = user.metadata;
    const keys = cluster.get(kind, namespace, name)?.data;
    const lacksKey = key !== undefined && keys !== undefined && !Object.hasOwn(keys, key);
    const blocked = uses.map((use) => use.user).filter((use) => isBlocked(use, cluster));
    const isReported = (object: ApiObject): boolean =>
      [
        lastWarning(cluster.eventsOf(object))?.message,
        ...statusesOf(object).map(({ state }) => state?.waiting?.message),
      ].some((message) => message?.includes(`${kind.toLowerCase()} "${name}" not found`));
    if (
      !lacksKey &&
      !cluster.isMissing(kind, namespace, name) &&
      (keys !== undefined || !blocked.some(isReported))
    )
      return [];
    const owners = ownersOf(blocked.length > 0 ? blocked : uses.map((use) => use.user), cluster);
    const others = cluster
      .all(kind)
      .flatMap(({ metadata }) => (metadata.namespace === namespace ? metadata.name : []));
    const near = lacksKey ? nearestName(key, Object.keys(keys)) : nearestTypo(name, others);
    const quota = kind === 'PersistentVolumeClaim' && storageQuota(name, namespace, cluster);
    return {
      depth: blocked.length > 0 ? 'reference' : 'other',
      pattern: 'misconfiguration',
      object: { kind, metadata: { name, namespace } },
      text:
        clauses(' ', lacksKey ? `has no key ${key}` : 'does not exist', near && `(nearest: ${near})`) +
        `; needed by ${listAndCount(owners, 3)}${blocked.length > 0 ? '' : ' at the next start'}` +
        (quota ? `; ${quota}` : ''),
      culprits: owners,
      evidence: [
        quote(blocked[0] ?? user, lacksKey ? key : undefined, `: ${name}`, `"${name}"`, `${name} `, name),
      ],
      affects: blocked,
      certainty: blocked.length > 0 ? 'stated' : 'weak',
    };
  });

/** The entry of `names` that is nearest to `name`, if they differ by at most two edits, as a typo would. */
export function nearestTypo(name: string, names: readonly string[]): string | undefined {
  const near = nearestName(
    name,
    names.filter(({ length }) => Math.abs(length - name.length) <= 2),
  );
  return near !== undefined && editDistance(near, name) <= 2 ? near : undefined;
}

const POWERS = 'KMGTPE';

/** The number in a quantity such as `500m`, `2G` or `1.5Gi`. NaN if the text is not a quantity. */
function quantity(written = ''): number {
  const [, digits, unit = '', binary] = /^([\d.]{1,30})([mkMGTPE]|K(?=i))?(i)?$/.exec(written) ?? [];
  const power = unit === 'm' ? -1 : unit === '' ? 0 : POWERS.indexOf(unit.toUpperCase()) + 1;
  return Number(digits) * (binary ? 1024 : 1000) ** power;
}

/**
 * Describes the quota that leaves no room for a missing claim. If the claim's size is unknown, any storage quota is
 * named.
 */
function storageQuota(name: string, namespace: string | undefined, cluster: Cluster): string | undefined {
  const { resources, storageClassName } =
    cluster.getIntended('PersistentVolumeClaim', namespace, name)?.spec ?? {};
  const size = resources?.requests?.storage;
  const limited = ['requests.storage', `${storageClassName}.storageclass.storage.k8s.io/requests.storage`];
  for (const { metadata, status: { hard = {}, used = {} } = {} } of cluster.all('ResourceQuota')) {
    for (const resource of metadata.namespace === namespace ? limited : []) {
      if (hard[resource] === undefined) continue;
      const text = `ResourceQuota ${metadata.name} (${resource}: ${used[resource] ?? 0}/${hard[resource]})`;
      if (size === undefined) return `${text} limits claims`;
      if (quantity(used[resource] ?? '0') + quantity(size) > quantity(hard[resource]))
        return `${text} has no room for the ${size} in its manifest`;
    }
  }
  const full = usedUp(namespace, cluster).find(({ resource }) =>
    /^(?:count\/)?persistentvolumeclaims$/.test(resource),
  );
  return full && `ResourceQuota ${full.quota.metadata.name} is used up (${full.text})`;
}

/** The resources of which the quotas of a namespace allow no more. */
export function usedUp(
  namespace: string | undefined,
  cluster: Cluster,
): { quota: ApiObject; resource: string; text: string }[] {
  return cluster
    .all('ResourceQuota')
    .filter(({ metadata }) => metadata.namespace === namespace)
    .flatMap((quota) =>
      Object.entries(quota.status?.hard ?? {}).flatMap(([resource, hard]) => {
        const used = quota.status?.used?.[resource];
        return used === hard || quantity(used) >= quantity(hard)
          ? { quota, resource, text: `${resource}: ${used}/${hard}` }
          : [];
      }),
    );
}

/** Reports an object that is in the manifests but not in the cluster, or else the used-up quota that forbids it. */
export const missingFromCluster: Check = ({ cluster }) => {
  const absent = cluster.intended.filter(({ kind, metadata }) =>
    cluster.isMissing(kind, metadata.namespace, metadata.name),
  );
  // If the cluster has none of the manifests' objects, the manifests belong to another system.
  const isApplied = cluster.intended.some(({ kind, metadata }) =>
    cluster.get(kind, metadata.namespace, metadata.name),
  );
  return (isApplied ? absent : []).flatMap((intended): ObjectProblem | [] => {
    const {
      kind,
      metadata: { name, namespace },
    } = intended;
    const full = usedUp(namespace, cluster).find(
      ({ resource }) => kindNamed(resource.slice(resource.indexOf('/') + 1)) === kind,
    );
    const callers = ownersOf(
      callsOf(cluster).flatMap(({ caller, target }) =>
        target?.name === name && target.namespace === namespace ? caller : [],
      ),
      cluster,
    );
    const isServing = kind === 'Service' || WORKLOADS.includes(kind);
    // `missingReference` reports the other kinds, if a pod needs them.
    if (!full && !isServing) return [];
    const absence = clauses(
      '; ',
      'is in the manifests but not in the cluster',
      callers.length > 0 && `called by ${listAndCount(callers, 3)}`,
    );
    const common = { culprits: [name], affects: [], evidence: lines(quote(intended, `kind: ${kind}`)) };
    if (!full)
      return {
        ...common,
        depth: 'reference',
        pattern: 'misconfiguration',
        object: intended,
        text: absence,
        certainty: callers.length > 0 ? 'likely' : 'weak',
      };
    return {
      ...common,
      depth: 'quota',
      pattern: 'limit-reached',
      object: full.quota,
      text: `is used up (${full.text}), and ${kind} ${name} ${absence}`,
      evidence: [quote(full.quota, full.text, full.resource), ...common.evidence],
      certainty: 'likely',
    };
  });
};

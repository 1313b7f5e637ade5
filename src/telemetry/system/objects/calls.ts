/**
 * Finds the hosts that Kubernetes pods are configured to call, from their environment variables. A workload is a
 * Deployment, StatefulSet or DaemonSet, and a revision is the pods with the same direct owner.
 */

import { decodeBase64Text } from '#common/base64';
import { firstOfEach, memoizeWeakly } from '#common/collections';
import type { ApiObject, ObjectPlace } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import { type Cluster, WORKLOADS } from './cluster.ts';
import { inClusterOf } from './cluster-folders.ts';
import { containersOf, isRetired } from './pods.ts';

/** A host in the environment of a pod, or of a workload without pods. */
export interface ServiceCall {
  readonly caller: ApiObject;
  readonly variable: string;
  readonly host: string;
  readonly port: number | undefined;
  /** The Service that the host would be. Undefined for an address and for a name outside the cluster. */
  readonly target: { name: string; namespace: string | undefined } | undefined;
  /** The object that has the value. If that is a Secret, the value must never be shown. */
  readonly origin: ApiObject;
}

interface Variable {
  name: string;
  value: string;
  origin: ApiObject;
}

/** A URL, or a host with a port. Groups: scheme, host, port. */
const ENDPOINT =
  /^([a-z][\w+:-]{1,30}:\/\/{1,2})?(?:[^@/\s]{1,300}@)?([a-z\d][a-z\d.-]{0,252})(?::(\d{2,5}))?(?:[/?;]|$)/i;
/** The names of variables that hold a host without a port. */
const HOST_VARIABLE = /(?:HOST|HOSTNAME|ADDR|ADDRESS|SERVER|ENDPOINT)$/i;
/** The words by which the name of a variable says that its `name:16` is an address. */
const ADDRESS_VARIABLE =
  /HOST|ADDR|SERVER|SERVICE|ENDPOINT|UR[LI]|DSN|CONN|BROKER|PEER|NODES|SEED|PROXY|UPSTREAM|BACKEND|TARGET/i;
/** The names of variables whose `name:16` is an image with its tag, or a host that need not be called. */
const NO_CALL_VARIABLE = /(?:^|_)(?:IMAGES?|IMG|NO_PROXY)(?:_(?:NAME|REF|TAG))?$|^RELATED_IMAGE_/i;
/** Schemes whose host is a bucket or nothing. */
const NOT_A_HOST = /^(?:s3a?|gs|file|unix|sqlite|az|oss):/i;
const OWN_HOST = /^(?:localhost|127\.\d|0\.0\.0\.0|\d{1,10}$)/;
const SERVICE_NAME =
  /^(?:[a-z\d-]{1,63}\.(?=[a-z\d-]{1,63}\.[a-z\d-]{1,63}\.svc))?([a-z][a-z\d-]{0,62})(?:\.([a-z\d-]{1,63})(\.svc(?:\..{1,200})?)?)?$/;

/** The calls of one pod of each revision, and of each workload that has no pods. */
export const callsOf = memoizeWeakly((cluster: Cluster): ServiceCall[] => {
  const pods = cluster.pods.filter((pod) => !isRetired(pod) && containersOf(pod).length > 0);
  const revisionOf = (pod: ApiObject): unknown =>
    pod.metadata.ownerReferences?.[0]
      ? `${pod.metadata.namespace}/${pod.metadata.ownerReferences[0].name}`
      : pod;
  const covered = new Set(pods.map(cluster.ownerOf));
  const namespaces = new Set(cluster.all('Service').map(({ metadata }) => metadata.namespace));
  const images = new Set(pods.flatMap(containersOf).map(({ image }) => image));
  return [
    ...firstOfEach(pods, revisionOf),
    ...cluster.all(...WORKLOADS).filter((object) => !covered.has(object)),
  ].flatMap((caller) => {
    const variables = variablesOf(caller, cluster);
    const values = new Map(variables.map(({ name, value }) => [name, value]));
    return variables.flatMap(({ name: variable, value, origin }) =>
      value.split(/[,\s]/, 10).flatMap((part): ServiceCall | [] => {
        const [, scheme, written, port] = ENDPOINT.exec(part) ?? [];
        const isHost = scheme
          ? !NOT_A_HOST.test(scheme)
          : port !== undefined || (HOST_VARIABLE.test(variable) && part === written);
        if (written === undefined || !isHost || OWN_HOST.test(written)) return [];
        if (!scheme && (NO_CALL_VARIABLE.test(variable) || (port && images.has(part)))) return [];
        const host = written.toLowerCase();
        const [, name, stated, suffix] = SERVICE_NAME.exec(host) ?? [];
        const namespace = stated && inClusterOf(caller, stated);
        const isInside =
          name !== undefined &&
          (namespace === undefined || suffix !== undefined || namespaces.has(namespace));
        const beside = variable.endsWith('HOST') ? values.get(`${variable.slice(0, -4)}PORT`) : undefined;
        const target = isInside ? { name, namespace: namespace ?? caller.metadata.namespace } : undefined;
        const call = { caller, variable, host, port: Number(port ?? beside) || undefined, target, origin };
        // A bare `name:16` may be anything, unless its variable or the ports of a Service show an address.
        const isBare =
          part === `${written}:${port}` && !host.includes('.') && !ADDRESS_VARIABLE.test(variable);
        const isOffered = serviceOf(call, cluster)?.spec?.ports?.some((offer) => offer.port === call.port);
        return isBare && !isOffered ? [] : call;
      }),
    );
  });
});

function variablesOf(caller: ApiObject, cluster: Cluster): Variable[] {
  const { namespace } = caller.metadata;
  const dataOf = (kind: string, name: string | undefined): Variable[] => {
    if (name === undefined) return [];
    // A description of a Secret has no values, but its manifest may.
    const origins = [
      cluster.getIntended(kind, namespace, name) ?? [],
      cluster.get(kind, namespace, name) ?? [],
    ].flat();
    const all = origins.flatMap((origin) => [
      ...Object.entries(origin.data ?? {}).map(([key, value]) => ({
        name: key,
        value: kind === 'Secret' ? (decodeBase64Text(value) ?? '') : value,
        origin,
      })),
      ...Object.entries(origin.stringData ?? {}).map(([key, value]) => ({ name: key, value, origin })),
    ]);
    return [
      ...new Map(
        all.filter(({ value }) => value !== '').map((variable) => [variable.name, variable]),
      ).values(),
    ];
  };
  return containersOf(caller).flatMap(({ env = [], envFrom = [] }) => {
    // Of two definitions of a name, the later counts, and `env` comes last.
    const byName = new Map<string, Variable>();
    for (const { prefix = '', secretRef, configMapRef } of envFrom)
      for (const variable of [
        ...dataOf('Secret', secretRef?.name),
        ...dataOf('ConfigMap', configMapRef?.name),
      ])
        byName.set(prefix + variable.name, { ...variable, name: prefix + variable.name });
    for (const { name, value = '', valueFrom: { secretKeyRef, configMapKeyRef } = {} } of env) {
      const from = secretKeyRef ?? configMapKeyRef;
      const data = dataOf(secretKeyRef ? 'Secret' : 'ConfigMap', from?.name);
      byName.set(name, {
        value,
        origin: caller,
        ...data.find((variable) => variable.name === from?.key),
        name,
      });
    }
    return [...byName.values()];
  });
}

/** The Service that a call goes to, if it exists. */
export function serviceOf({ target }: ServiceCall, cluster: Cluster): ApiObject | undefined {
  return target && cluster.get('Service', target.namespace, target.name);
}

/** The line that configures a call. For a value in a Secret, that is the caller's reference to it. */
export function placeOfCall({ caller, origin, host, port, variable }: ServiceCall): ObjectPlace {
  return origin.kind === 'Secret'
    ? quote(caller, origin.metadata.name)
    : quote(origin, `${host}:${port}`, variable, host);
}

/** The pods behind a Service. */
export function backendsOf({ metadata, spec }: ApiObject, cluster: Cluster): ApiObject[] {
  const hasSelector = Object.keys(spec?.selector?.matchLabels ?? {}).length > 0;
  return spec?.selector && hasSelector
    ? cluster.select(metadata.namespace, spec.selector).filter((pod) => !isRetired(pod))
    : [];
}

/**
 * Finds mistakes on the path from a caller to a Kubernetes pod: host names, Ingress backends, and the selectors and
 * ports of Services. A *call* is an address in a pod's configuration. An object's `form` is the output that it was read
 * from: `api` (JSON or YAML), `describe` or `table` (`kubectl get`). The certainty `leftover` means that a problem
 * counts only if the logs or the symptom name it.
 */

import { distinct, firstOfEach, memoizeWeakly } from '#common/collections';
import { nearestName } from '#common/nearest-name';
import { listAndCount } from '#common/shorten';
import { allMatches } from '#common/text-search';
import type { ApiObject, Spec } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import {
  backendsOf,
  callsOf,
  placeOfCall,
  type ServiceCall,
  serviceOf,
} from '#telemetry/system/objects/calls';
import { type Cluster, matches, WORKLOADS } from '#telemetry/system/objects/cluster';
import { componentOf } from '#telemetry/system/objects/fill-map';
import { containersOf, isDown, isReady, isRetired, podSpecOf } from '#telemetry/system/objects/pods';
import { type Check, clauses, describeLabels, type ObjectProblem } from '../problem.ts';
import { nearestTypo } from './references.ts';

type ServicePort = NonNullable<Spec['ports']>[number];

const slicesByService = memoizeWeakly((cluster: Cluster) =>
  Map.groupBy(
    cluster.all('EndpointSlice').filter(({ form }) => form === 'api'),
    ({ metadata }) => `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
  ),
);

/** Whether a Service has a ready endpoint with a port. Undefined if its endpoints were not read. */
function hasEndpoints(service: ApiObject, cluster: Cluster): boolean | undefined {
  const { name, namespace } = service.metadata;
  const endpoints = cluster.get('Endpoints', namespace, name);
  const subsets = endpoints ? (endpoints.subsets ?? []) : service.subsets;
  if (subsets) return subsets.some(({ addresses = [] }) => addresses.length > 0);
  return slicesByService(cluster)
    .get(`${namespace}/${name}`)
    ?.some((slice) => slice.endpoints?.some(({ conditions }) => conditions?.ready !== false));
}

const MAY_BE_FILTERED = 'the list may be filtered by a label';

function ofService(
  service: ApiObject,
  cluster: Cluster,
): Pick<ObjectProblem, 'depth' | 'pattern' | 'object' | 'culprits' | 'affects' | 'names'> {
  const names = [service.metadata.name, service.spec?.clusterIP ?? []].flat();
  return {
    depth: 'service',
    pattern: 'misconfiguration',
    object: service,
    culprits: [componentOf(service, cluster)],
    affects: [],
    names,
  };
}

/**
 * Reports a Service whose selector matches no pod or workload. Unused Services are common, so this is a `leftover`
 * unless a workload has the Service's name, labels nearly match, or a pod calls the Service.
 */
export const selectorWithoutPods: Check = ({ cluster }) =>
  cluster.all('Service').flatMap((service): ObjectProblem | [] => {
    const {
      metadata: { name, namespace },
      spec: { selector } = {},
    } = service;
    const wanted = selector?.matchLabels ?? {};
    if (!selector || Object.keys(wanted).length === 0 || backendsOf(service, cluster).length > 0) return [];
    const local = [
      ...cluster.all(...WORKLOADS),
      ...cluster.all('Pod').filter((pod) => !isRetired(pod)),
    ].filter(({ metadata }) => metadata.namespace === namespace);
    const endpoints = hasEndpoints(service, cluster);
    if (endpoints || local.some((object) => matches(selector, cluster.labelsOf(object)))) return [];
    // A table shows only some labels, so a missing label proves nothing there. A different value does.
    const isRuledOut = (object: ApiObject): boolean =>
      (object.kind === 'Pod' && object.metadata.labels !== undefined) ||
      Object.entries(wanted).some(([key, value]) => (cluster.labelsOf(object)?.[key] ?? value) !== value);
    const pods = local.filter(({ kind }) => kind === 'Pod');
    const isCertain = endpoints === false || (cluster.isListed('Pod', namespace) && pods.every(isRuledOut));
    const namesake = [...pods, ...local].find((object) => cluster.ownerOf(object).metadata.name === name);
    if (!isCertain && !(namesake && isRuledOut(namesake))) return [];
    // Pods that are not ready would explain the missing endpoints.
    if (namesake && !isRuledOut(namesake) && !isReady(namesake)) return [];
    const mayBeFiltered = endpoints === undefined && !namesake && cluster.mayBeFiltered('Pod', namespace);
    const labelsOf = (object: ApiObject): string =>
      describeLabels(
        Object.fromEntries(Object.entries(cluster.labelsOf(object) ?? {}).filter(([key]) => key in wanted)),
      );
    const near = nearestTypo(describeLabels(wanted), distinct(local.map(labelsOf)));
    const isCalled = callsOf(cluster).some((call) => serviceOf(call, cluster) === service);
    const hint = mayBeFiltered ? MAY_BE_FILTERED : near && `nearest: ${near}`;
    const certainty = namesake ? 'stated' : near || isCalled ? 'likely' : 'leftover';
    const actual = namesake && (labelsOf(namesake) || describeLabels(cluster.labelsOf(namesake)));
    return {
      ...ofService(service, cluster),
      text: clauses(
        '; ',
        `selects ${describeLabels(wanted)}${isCertain ? `, which no ${mayBeFiltered ? 'listed ' : ''}pod has` : ''}`,
        actual ? `the pods of ${name} have ${actual}` : hint,
      ),
      evidence: [
        quote(
          service,
          ...Object.entries(wanted).flatMap(([key, value]) => [
            `Selector:  `,
            `${key}=${value}`,
            `${key}: ${value}`,
            `"${key}": "${value}"`,
          ]),
        ),
      ],
      certainty: isCertain && !mayBeFiltered ? certainty : 'weak',
    };
  });

const portText = (port: string | number | undefined, protocol = 'TCP'): string => `${port}/${protocol}`;
/** Sidecars of service meshes declare ports of their own. */
const SIDECAR = /^(?:istio|linkerd)-proxy$/;

/**
 * Reports a Service whose target port its pods lack. A named port must be declared by a pod. A numeric port need not
 * be, so it is reported only if the pods declare other ports and no port of the Service matches. Even then, a container
 * that declares no port, or only a metrics port, may well listen on the target port.
 */
export const wrongTargetPort: Check = ({ cluster }) =>
  cluster.all('Service').flatMap((service): ObjectProblem | [] => {
    const pods = backendsOf(service, cluster);
    const ports = service.spec?.ports ?? [];
    const containers = pods.flatMap(containersOf);
    const all = containers.flatMap(({ ports: containerPorts = [] }) => containerPorts);
    const declared = containers.flatMap(({ name, ports: containerPorts = [] }) =>
      SIDECAR.test(name) ? [] : containerPorts,
    );
    const target = ({ targetPort, port }: ServicePort): string => targetPort ?? String(port);
    const isNamed = (port: ServicePort): boolean => !/^\d+$/.test(target(port));
    const fits = (port: ServicePort): boolean =>
      all.some(({ name, containerPort, protocol }) =>
        [name, containerPort].some(
          (offer) => portText(offer, protocol) === portText(target(port), port.protocol),
        ),
      );
    // `kubectl describe` omits the names of a pod's ports. Ready pods without endpoints then show the mismatch.
    const lacksName =
      pods.every(({ form }) => form === 'api') ||
      (pods.some(isReady) && hasEndpoints(service, cluster) === false);
    const named =
      pods.length > 0 && lacksName ? ports.find((port) => isNamed(port) && !fits(port)) : undefined;
    // A table shows no target port, but a protocol that no pod declares is wrong whatever the port.
    const isKnown = (port: ServicePort): boolean =>
      service.form !== 'table' ||
      declared.every(({ protocol }) => portText(0, protocol) !== portText(0, port.protocol));
    const isHeadless = service.spec?.clusterIP === 'None' || service.spec?.clusterIP === undefined;
    const isOff =
      declared.length > 0 &&
      !isHeadless &&
      ports.every((port) => !isNamed(port) && !fits(port) && isKnown(port));
    const wrong = named ?? (isOff ? ports[0] : undefined);
    if (wrong === undefined) return [];
    const mayListen = pods
      .flatMap((pod) => podSpecOf(pod).containers ?? [])
      .some(
        ({ name, ports: containerPorts = [], readinessProbe: { httpGet, tcpSocket, grpc } = {} }) =>
          (!SIDECAR.test(name) && containerPorts.every((object) => object.name?.includes('metrics'))) ||
          ((wrong.protocol ?? 'TCP') === 'TCP' && (httpGet ?? tcpSocket ?? grpc)?.port === target(wrong)),
      );
    const offered = distinct(
      declared.map(({ name, containerPort, protocol }) =>
        clauses(' ', name, portText(containerPort, protocol)),
      ),
    );
    return {
      ...ofService(service, cluster),
      text: `sends to ${named ? `the port named ${target(wrong)}` : portText(target(wrong), wrong.protocol)}, but its pods ${named ? 'have none of that name' : `declare ${listAndCount(offered, 3)}`}`,
      evidence: [
        quote(service, 'TargetPort: ', `targetPort: ${target(wrong)}`, `"targetPort": `, target(wrong)),
        ...pods.slice(0, 1).map((pod) => quote(pod, 'containerPort', 'Port: ', 'Ports: ')),
      ],
      certainty: named && ports.some(fits) ? 'weak' : named ? 'stated' : mayListen ? 'leftover' : 'likely',
    };
  });

/**
 * Lists the ports of a Service that does not offer `port` (over TCP, unless `anyProtocol`). Undefined if the Service
 * offers it or is headless.
 */
function otherPorts(
  { spec: { ports = [], clusterIP = 'None' } = {} }: ApiObject,
  port: number,
  anyProtocol = false,
): string | undefined {
  const isOffered = ports.some(
    (offer) => offer.port === port && (anyProtocol || (offer.protocol ?? 'TCP') === 'TCP'),
  );
  return isOffered || ports.length === 0 || clusterIP === 'None'
    ? undefined
    : listAndCount(
        ports.map((offer) => portText(offer.port, offer.protocol)),
        3,
      );
}

function ofCall(call: ServiceCall, cluster: Cluster): Omit<ObjectProblem, 'text' | 'certainty'> {
  const object = cluster.ownerOf(call.caller);
  const affects = cluster.podsOf(object).filter(isDown);
  return {
    depth: 'address',
    pattern: 'misconfiguration',
    object,
    culprits: [cluster.nameOf(object)],
    evidence: [placeOfCall(call)],
    affects,
  };
}

/** Reports an address in a pod's environment that names no Service, or a port that the Service does not offer. */
export const wrongAddress: Check = ({ cluster }) =>
  callsOf(cluster).flatMap((call): ObjectProblem | [] => {
    const { target, variable, host, port, origin } = call;
    if (target === undefined || call.caller.kind === 'Container') return [];
    const service = serviceOf(call, cluster);
    const value =
      origin.kind === 'Secret'
        ? `${variable} from Secret ${origin.metadata.name}`
        : `${variable}=${clauses(':', host, port?.toString())}`;
    const offered = service && port !== undefined ? otherPorts(service, port, true) : undefined;
    if (offered)
      return {
        ...ofCall(call, cluster),
        text: `has ${value}, but Service ${target.name} offers ${offered}`,
        certainty: 'likely',
        names: [`:${port}`],
      };
    // A Service that is in the manifests is the subject of `missingFromCluster`.
    if (
      !cluster.isMissing('Service', target.namespace, target.name) ||
      cluster.getIntended('Service', target.namespace, target.name)
    )
      return [];
    // A pod or a machine has a host name without a Service.
    if (cluster.get('Pod', target.namespace, target.name) ?? cluster.get('Node', undefined, target.name))
      return [];
    const services = cluster.all('Service');
    const elsewhere = services.find(({ metadata }) => metadata.name === target.name);
    const local = services.flatMap(({ metadata }) =>
      metadata.namespace === target.namespace ? metadata.name : [],
    );
    // A Service that nothing else calls is probably the one that was meant.
    const called = new Set(callsOf(cluster).map((outgoing) => outgoing.target?.name));
    const near =
      nearestTypo(target.name, local) ??
      nearestName(
        target.name,
        local.filter((name) => !called.has(name)),
      );
    const workload = WORKLOADS.map((kind) => cluster.get(kind, target.namespace, target.name)).find(Boolean);
    const hint = workload
      ? `only a ${workload.kind} has that name`
      : elsewhere
        ? `there is one in namespace ${elsewhere.metadata.namespace}`
        : near && `nearest: ${near}`;
    const mayBeFiltered = cluster.mayBeFiltered('Service', target.namespace);
    const remark = clauses('; ', hint, mayBeFiltered && MAY_BE_FILTERED);
    return {
      ...ofCall(call, cluster),
      text: clauses(' ', `has ${value}, which names no Service`, remark && `(${remark})`),
      // A short name may be that of a host outside the cluster.
      certainty: hint && !mayBeFiltered ? 'likely' : hint || host.includes('.svc') ? 'weak' : 'leftover',
      names: [target.name],
    };
  });

const HOST_AND_PORT = /(?<![\w.-])([a-z\d][a-z\d.-]{0,252}):(\d{2,5})(?![\w.])/gi;

/** A Service that callers fail to reach at a port, or over a protocol, that it does not offer. */
export const calledAtWrongPort: Check = ({ cluster, errors }) => {
  const byHost = Map.groupBy(
    cluster
      .all('Service')
      .flatMap((service) =>
        [service.metadata.name, service.spec?.clusterIP].map((host) => ({ host, service })),
      ),
    ({ host }) => host,
  );
  const found = errors
    .filter(({ error }) => !/udp/i.test(error))
    .flatMap((line) =>
      allMatches(line.error, HOST_AND_PORT).flatMap(([address, host, port]): ObjectProblem | [] => {
        const [only, namesake] = byHost.get(host) ?? [];
        const offered = only && !namesake ? otherPorts(only.service, Number(port)) : undefined;
        if (!only || !offered) return [];
        return {
          ...ofService(only.service, cluster),
          // A caller's own setting, if it is known, is the deeper cause.
          depth: 'workload',
          text: `offers ${offered}, but ${line.node} calls it at ${address} over TCP`,
          evidence: [quote(only.service, offered, 'Port: ', 'port'), line],
          certainty: 'stated',
        };
      }),
    );
  return firstOfEach(found, ({ object }) => object);
};

/** An Ingress that routes to a Service, or to a port of one, that does not exist. */
export const missingBackend: Check = ({ cluster }) =>
  cluster.all('Ingress').flatMap((ingress) => {
    const {
      metadata: { namespace },
      spec: { rules = [], defaultBackend } = {},
    } = ingress;
    const backends = [
      defaultBackend,
      ...rules.flatMap(({ http }) => http?.paths?.map(({ backend }) => backend) ?? []),
    ];
    return backends.flatMap((backend): ObjectProblem | [] => {
      const { name, port } = backend?.service ?? {};
      // For the AWS load balancer controller, such a backend names an action in an annotation.
      if (name === undefined || port?.name === 'use-annotation') return [];
      const service = cluster.get('Service', namespace, name);
      // A table omits the names of ports.
      const wanted = port?.number ?? (service?.form === 'table' ? undefined : port?.name);
      const offered = service?.spec?.ports?.flatMap((offer) => [offer.port, offer.name ?? []].flat());
      const lacksPort = wanted !== undefined && offered?.includes(wanted) === false;
      if (!lacksPort && !cluster.isMissing('Service', namespace, name)) return [];
      const mayBeFiltered = !lacksPort && cluster.mayBeFiltered('Service', namespace);
      const text = lacksPort
        ? `routes to port ${wanted} of Service ${name}, which has only ${listAndCount(offered.map(String), 6)}`
        : `routes to Service ${name}, which ${mayBeFiltered ? `is not listed (${MAY_BE_FILTERED})` : 'does not exist'}`;
      return {
        depth: 'service',
        pattern: 'misconfiguration',
        object: ingress,
        text,
        culprits: [name],
        evidence: [quote(ingress, name)],
        affects: [],
        certainty: mayBeFiltered ? 'weak' : 'likely',
      };
    });
  });

/** Checks of what keeps a pod from reaching a Service that is in order: network policies, and its DNS settings. */

import { distinct, firstOfEach } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { ApiObject, LabelSelector, Spec } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import {
  backendsOf,
  callsOf,
  placeOfCall,
  type ServiceCall,
  serviceOf,
} from '#telemetry/system/objects/calls';
import { type Cluster, matches } from '#telemetry/system/objects/cluster';
import { isDown, podSpecOf } from '#telemetry/system/objects/pods';
import { brief, type Check, clauses, type ObjectProblem } from '../problem.ts';

type PolicyRule = NonNullable<Spec['ingress']>[number] & NonNullable<Spec['egress']>[number];

/** The other end of a connection, and the port that is called. */
interface Peer {
  readonly namespaces: readonly (string | undefined)[];
  readonly isSelectedBy: (selector: LabelSelector) => boolean;
  /** Empty if the port is unknown. */
  readonly ports: readonly number[];
  readonly protocol?: string | undefined;
}

/** The DNS of Kubernetes, or that of OpenShift at port 5353. Distributions label its pods differently, all with `dns`. */
const DNS: Peer = {
  namespaces: ['kube-system', 'openshift-dns'],
  isSelectedBy: (selector) => matches(selector) || JSON.stringify(selector).includes('dns'),
  ports: [53, 5353],
  protocol: 'UDP',
};
const NAME_LABEL = 'kubernetes.io/metadata.name';

/** Whether a selector may match a namespace. Of one that was not read, only the label with its name is known. */
function maySelect(selector: LabelSelector, namespace: string | undefined, cluster: Cluster): boolean {
  // What follows a dot names the cluster.
  const name = namespace?.split('.', 1)[0];
  if (name === undefined) return true;
  const labels = name === namespace ? cluster.get('Namespace', undefined, name)?.metadata.labels : undefined;
  const known = {
    matchLabels: { [NAME_LABEL]: selector.matchLabels?.[NAME_LABEL] ?? name },
    matchExpressions: selector.matchExpressions?.filter(({ key }) => key === NAME_LABEL),
  };
  return matches(labels ? selector : known, { ...labels, [NAME_LABEL]: name });
}

/** Whether a rule of a policy in a namespace may admit a peer. Address blocks and named ports count as admitting it. */
function mayAdmit(rule: PolicyRule, podNamespace: string | undefined, peer: Peer, cluster: Cluster): boolean {
  const { from = [], to = [], ports = [] } = rule;
  const fitsPort = ports.some(
    ({ port, endPort = Number(port), protocol = 'TCP' }) =>
      protocol === (peer.protocol ?? 'TCP') &&
      (Number.isNaN(endPort) || peer.ports.some((offer) => offer >= Number(port) && offer <= endPort)),
  );
  const fitsPeer = [...from, ...to].some(
    ({ podSelector = {}, namespaceSelector, ipBlock }) =>
      ipBlock ||
      (peer.isSelectedBy(podSelector) &&
        peer.namespaces.some((candidate) =>
          namespaceSelector ? maySelect(namespaceSelector, candidate, cluster) : candidate === podNamespace,
        )),
  );
  return (
    (fitsPort || ports.length === 0 || peer.ports.length === 0) && (fitsPeer || from.length + to.length === 0)
  );
}

/** One end of a call as a peer. Policies see the port of the pod, not that of the Service. */
function peerOf(pod: ApiObject, call: ServiceCall, cluster: Cluster): Peer {
  const service = serviceOf(call, cluster);
  const offered = service?.form === 'table' ? [] : (service?.spec?.ports ?? []);
  const [called, second] = offered.filter(({ port }) => port === call.port);
  const port = second ? undefined : Number(called?.targetPort ?? called?.port);
  // A table lacks labels, and a pod on its host's network has the host's address.
  const isUnknown = pod.form === 'table' || podSpecOf(pod).hostNetwork === true;
  return {
    namespaces: [pod.metadata.namespace],
    isSelectedBy: (selector) => isUnknown || matches(selector, cluster.labelsOf(pod)),
    ports: port ? [port] : [],
    protocol: called?.protocol,
  };
}

/** A configured call, or the lookup of its host, that network policies forbid: some isolate one end, and no rule admits the other. */
export const blockedByPolicy: Check = ({ cluster }) => {
  const policies = Map.groupBy(
    cluster.all('NetworkPolicy').filter(({ form }) => form !== 'table'),
    ({ metadata }) => metadata.namespace,
  );
  const blocking = (pod: ApiObject, peer: Peer, way: 'Ingress' | 'Egress'): ApiObject | undefined => {
    const { namespace } = pod.metadata;
    if (pod.form === 'table' || podSpecOf(pod).hostNetwork) return undefined;
    const isolating = (policies.get(namespace) ?? []).filter(
      ({ spec: { policyTypes = ['Ingress'], podSelector = {} } = {} }) =>
        policyTypes.includes(way) && matches(podSelector, cluster.labelsOf(pod)),
    );
    const rules = isolating.flatMap(
      ({ spec }): PolicyRule[] => (way === 'Ingress' ? spec?.ingress : spec?.egress) ?? [],
    );
    return rules.some((rule) => mayAdmit(rule, namespace, peer, cluster)) ? undefined : isolating[0];
  };
  const blocked = (policies.size === 0 ? [] : callsOf(cluster)).flatMap((call) => {
    const { caller, host } = call;
    const service = serviceOf(call, cluster);
    const from = cluster.nameOf(cluster.ownerOf(caller));
    const [callee] = service ? backendsOf(service, cluster) : [];
    const to = callee && cluster.nameOf(cluster.ownerOf(callee));
    if (callee && to && to !== from) {
      const inbound = blocking(callee, peerOf(caller, call, cluster), 'Ingress');
      const policy = inbound ?? blocking(caller, peerOf(callee, call, cluster), 'Egress');
      if (policy) return { policy, call, text: `${from} to ${to}`, isolated: inbound ? to : from };
    }
    const asksDns = (service !== undefined || /\.[a-z]/.test(host)) && !dnsSettingsOf(caller);
    const policy = asksDns && blocking(caller, DNS, 'Egress');
    return policy ? { policy, call, text: `${from} to DNS (53/UDP)`, isolated: from } : [];
  });
  return [...Map.groupBy(blocked, ({ policy }) => policy)].map(([policy, policyCalls]) => ({
    depth: 'service',
    pattern: 'network-partition',
    object: policy,
    text: `allows no call from ${listAndCount(distinct(policyCalls.map(({ text }) => text)), 3)}`,
    culprits: distinct(policyCalls.map(({ isolated }) => isolated)),
    evidence: [
      quote(policy, 'podSelector', 'PodSelector'),
      ...policyCalls.slice(0, 1).map(({ call }) => placeOfCall(call)),
    ],
    affects: [],
    certainty: 'likely',
    sinceMs: cluster.createdMs(policy),
  }));
};

/** The settings by which a pod does not ask the cluster's DNS. On its host's network, `ClusterFirst` means the host's resolver. */
function dnsSettingsOf(object: ApiObject): string | undefined {
  const {
    dnsPolicy = 'ClusterFirst',
    dnsConfig: { nameservers, searches } = {},
    hostNetwork,
  } = podSpecOf(object);
  if (dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork))
    return undefined;
  return clauses(
    ', ',
    `dnsPolicy ${dnsPolicy}`,
    hostNetwork && 'hostNetwork',
    nameservers && `nameservers ${nameservers.join(' ')}`,
    searches && `searches ${listAndCount(searches, 3)}`,
  );
}

/** How the resolvers of Go, Java, Node.js, libc and curl report a failure. */
const LOOKUP_FAILURE =
  /no such host|lookup \S{1,253} on |UnknownHost|ENOTFOUND|EAI_AGAIN|name resolution|Name or service not known|not resolve/i;

/** A workload that fails to resolve a name and does not use the cluster's DNS. `describe` omits that, but a manifest has it. */
export const ownResolver: Check = ({ cluster, map, lastErrors, errors }) => {
  const failures = Map.groupBy(
    [...lastErrors.values(), ...errors].filter(({ error }) => LOOKUP_FAILURE.test(error)),
    ({ node }) => map.serviceOf(node),
  );
  const services = new Set(cluster.all('Service').map(({ metadata }) => metadata.name));
  return firstOfEach(cluster.all('Pod'), cluster.ownerOf).flatMap((pod): ObjectProblem | [] => {
    const object = cluster.ownerOf(pod);
    const { namespace, name } = object.metadata;
    const [line] = failures.get(cluster.nameOf(object)) ?? [];
    const origin = pod.form === 'api' ? pod : cluster.getIntended(object.kind, namespace, name);
    const settings = origin && dnsSettingsOf(origin);
    if (!line || !origin || !settings) return [];
    const isOfService = line.error.split(/[^\w-]/).some((word) => services.has(word));
    const { dnsConfig } = podSpecOf(origin);
    return {
      depth: 'address',
      pattern: 'misconfiguration',
      object,
      text: `has ${settings}${origin === pod ? '' : ' in its manifest'}, and fails to resolve a name: ${brief(line.error, 120)}`,
      culprits: [cluster.nameOf(object)],
      evidence: [quote(origin, dnsConfig?.nameservers?.[0], 'dnsPolicy', 'hostNetwork'), line],
      affects: cluster.podsOf(object).filter(isDown),
      // A name outside the cluster may simply not exist.
      certainty: isOfService ? 'likely' : 'weak',
    };
  });
};

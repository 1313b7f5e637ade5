/**
 * Evaluates Kubernetes network policies against *calls*, which are the addresses in pods' configurations. The input is
 * often incomplete (a `kubectl get` table has no rules, for example), so each test answers yes, no, or why it cannot
 * tell. A policy *isolates* the pods that it selects: only traffic that a rule admits may then pass.
 */

import { distinct, memoizeWeakly } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { ApiObject, LabelSelector, ObjectPlace, Spec } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import { backendsOf, callsOf, type ServiceCall, serviceOf } from '#telemetry/system/objects/calls';
import { type Cluster, matches } from '#telemetry/system/objects/cluster';
import { containersOf, podSpecOf } from '#telemetry/system/objects/pods';

type PolicyRule = NonNullable<Spec['ingress']>[number] & NonNullable<Spec['egress']>[number];
type PolicyPort = NonNullable<PolicyRule['ports']>[number];

/** Yes, no, or why the input does not tell. */
type Answer = boolean | string;

const anyOf = (answers: readonly Answer[]): Answer =>
  answers.includes(true) || (answers.find(Boolean) ?? false);
const allOf = (...answers: Answer[]): Answer =>
  !answers.includes(false) && (answers.find((answer) => answer !== true) ?? true);

/** The other end of a connection. */
interface Peer {
  readonly namespaces: readonly (string | undefined)[];
  readonly isSelectedBy: (selector: LabelSelector) => Answer;
}

/** The port that is called. Policies apply to the pod's port, not to the Service's. */
interface CalledPort {
  /** Empty if unknown. */
  readonly numbers: readonly number[];
  readonly protocol: string;
  readonly hasName: (name: string) => Answer;
}

/** A call that a policy forbids, or may forbid. */
interface RestrictedCall {
  readonly policy: ApiObject;
  readonly call: ServiceCall;
  /** `web to db` */
  readonly text: string;
  /** The end that the policy selects. */
  readonly isolated: string;
  /** Why the input does not tell whether a rule admits the call. Undefined if the call is certainly forbidden. */
  readonly unknown: string | undefined;
}

/** The DNS of Kubernetes, or that of OpenShift at port 5353. Distributions label its pods differently, all with `dns`. */
const DNS: Peer = {
  namespaces: ['kube-system', 'openshift-dns'],
  isSelectedBy: (selector) => matches(selector) || JSON.stringify(selector).includes('dns'),
};
const DNS_PORT: CalledPort = {
  numbers: [53, 5353],
  protocol: 'UDP',
  hasName: (name) => name.includes('dns'),
};
const NAME_LABEL = 'kubernetes.io/metadata.name';
const MAX_NAMED = 3;

/** Whether a selector matches a namespace. If the namespace was not read, only its name label is known. */
function selectsNamespace(selector: LabelSelector, namespace: string | undefined, cluster: Cluster): Answer {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const keys = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
  // What follows a dot names the cluster.
  const name = namespace?.split('.', 1)[0];
  if (name === undefined) return keys.length === 0 || 'the namespace of a pod is not in the input';
  const labels = name === namespace ? cluster.get('Namespace', undefined, name)?.metadata.labels : undefined;
  if (labels) return matches(selector, { ...labels, [NAME_LABEL]: name });
  const byName = {
    matchLabels: { [NAME_LABEL]: matchLabels[NAME_LABEL] ?? name },
    matchExpressions: matchExpressions.filter(({ key }) => key === NAME_LABEL),
  };
  return allOf(
    matches(byName, { [NAME_LABEL]: name }),
    keys.every((key) => key === NAME_LABEL) || `the labels of the namespace ${name} are not in the input`,
  );
}

function admitsPort({ port, endPort, protocol = 'TCP' }: PolicyPort, called: CalledPort): Answer {
  if (protocol !== called.protocol) return false;
  if (port === undefined) return true;
  const first = Number(port);
  if (Number.isNaN(first)) return called.hasName(port);
  if (called.numbers.length === 0) return 'the port that is called is not known';
  return called.numbers.some((number) => number >= first && number <= (endPort ?? first));
}

/**
 * Whether a rule admits the other end of a connection.
 * @param namespace the policy's namespace
 */
function admitsPeer(rule: PolicyRule, namespace: string | undefined, peer: Peer, cluster: Cluster): Answer {
  const sources = [...(rule.from ?? []), ...(rule.to ?? [])];
  const answers = sources.map(({ podSelector = {}, namespaceSelector, ipBlock }) => {
    if (ipBlock) return 'whether an address block applies to pods depends on the network plugin';
    const isInNamespace = peer.namespaces.map((candidate) =>
      namespaceSelector ? selectsNamespace(namespaceSelector, candidate, cluster) : candidate === namespace,
    );
    return allOf(peer.isSelectedBy(podSelector), anyOf(isInNamespace));
  });
  return sources.length === 0 || anyOf(answers);
}

function peerOf(pod: ApiObject, cluster: Cluster): Peer {
  const { name, namespace } = pod.metadata;
  return {
    namespaces: [namespace],
    isSelectedBy: (selector) => {
      if (podSpecOf(pod).hostNetwork) return `${name} has the address of its host`;
      if (pod.form === 'table') return `a table lacks the labels of ${name}`;
      return matches(selector, cluster.labelsOf(pod));
    },
  };
}

function portOf(call: ServiceCall, { form, spec }: ApiObject, callee: ApiObject): CalledPort {
  // Through the address of a Service, only its ports can be called.
  const isAnyPort = call.port === undefined && spec?.clusterIP !== 'None';
  const offered = (form === 'table' ? [] : (spec?.ports ?? [])).filter(
    ({ port }) => isAnyPort || port === call.port,
  );
  const [called] = offered.length === 1 ? offered : [];
  const { protocol = 'TCP', targetPort = called && String(called.port) } = called ?? {};
  const declared = containersOf(callee).flatMap(({ ports = [] }) => ports);
  const numberOf = (name: string | undefined): number | undefined =>
    declared.find((port) => name !== undefined && port.name === name && (port.protocol ?? 'TCP') === protocol)
      ?.containerPort;
  const number = Number(targetPort) || numberOf(targetPort);
  return {
    numbers: number === undefined ? [] : [number],
    protocol,
    hasName: (name) => {
      if (name === targetPort) return true;
      // Only JSON and YAML have the names of a pod's ports.
      if (callee.form !== 'api') return `the input does not say which port is named ${name}`;
      if (number === undefined) return numberOf(name) !== undefined && 'the port that is called is not known';
      return numberOf(name) === number;
    },
  };
}

/** Whether a pod asks the cluster's DNS. With `hostNetwork`, `ClusterFirst` falls back to the host's resolver. */
export function usesClusterDns(object: ApiObject): boolean {
  const { dnsPolicy = 'ClusterFirst', hostNetwork } = podSpecOf(object);
  return dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);
}

/**
 * The calls that policies forbid or may forbid, including their DNS lookups. Each call has at most one entry, and a
 * certain restriction is preferred.
 */
export const judgeCalls = memoizeWeakly((cluster: Cluster): RestrictedCall[] => {
  const policies = Map.groupBy(cluster.all('NetworkPolicy'), ({ metadata }) => metadata.namespace);
  const restriction = (
    pod: ApiObject,
    way: 'Ingress' | 'Egress',
    peer: Peer,
    port: CalledPort,
  ): Pick<RestrictedCall, 'policy' | 'unknown'> | undefined => {
    const { name, namespace } = pod.metadata;
    if (podSpecOf(pod).hostNetwork) return undefined;
    const answers = (policies.get(namespace) ?? []).flatMap(
      (policy): { policy: ApiObject; answer: Answer } | [] => {
        if (policy.form === 'table') return { policy, answer: 'a table lacks its rules' };
        const { policyTypes = ['Ingress'], podSelector = {}, ingress, egress } = policy.spec ?? {};
        if (!policyTypes.includes(way)) return [];
        if (pod.form === 'table') return { policy, answer: `a table lacks the labels of ${name}` };
        if (!matches(podSelector, cluster.labelsOf(pod))) return [];
        const rules: PolicyRule[] = (way === 'Ingress' ? ingress : egress) ?? [];
        const admitted = rules.map((rule) =>
          allOf(
            !rule.ports?.length || anyOf(rule.ports.map((allowed) => admitsPort(allowed, port))),
            admitsPeer(rule, namespace, peer, cluster),
          ),
        );
        return { policy, answer: anyOf(admitted) };
      },
    );
    const overall = anyOf(answers.map(({ answer }) => answer));
    const policy = answers.find(({ answer }) => answer === overall)?.policy;
    return overall === true || policy === undefined ? undefined : { policy, unknown: overall || undefined };
  };
  return (policies.size === 0 ? [] : callsOf(cluster)).flatMap((call) => {
    const { caller, host } = call;
    const service = serviceOf(call, cluster);
    const from = cluster.nameOf(cluster.ownerOf(caller));
    const [callee] = service ? backendsOf(service, cluster) : [];
    const to = callee && cluster.nameOf(cluster.ownerOf(callee));
    const found: RestrictedCall[] = [];
    const note = (target: string, isolated: string, restricted: ReturnType<typeof restriction>): void => {
      if (restricted) found.push({ ...restricted, call, text: `${from} to ${target}`, isolated });
    };
    if (service && callee && to && to !== from) {
      const port = portOf(call, service, callee);
      note(to, to, restriction(callee, 'Ingress', peerOf(caller, cluster), port));
      note(to, from, restriction(caller, 'Egress', peerOf(callee, cluster), port));
    }
    if ((service !== undefined || /\.[a-z]/.test(host)) && usesClusterDns(caller))
      note('DNS (53/UDP)', from, restriction(caller, 'Egress', DNS, DNS_PORT));
    return found.find(({ unknown }) => unknown === undefined) ?? found.slice(0, 1);
  });
});

/** A policy that could not be evaluated for some calls, because the input is incomplete. */
export interface UnresolvedPolicy {
  /** A clause that names the policy, the calls and the reason. */
  readonly text: string;
  readonly place: ObjectPlace;
}

export function unresolvedPolicies(cluster: Cluster): UnresolvedPolicy[] {
  const open = judgeCalls(cluster).filter(({ unknown }) => unknown !== undefined);
  return Array.from(
    Map.groupBy(open, ({ policy }) => policy),
    ([policy, calls]) => {
      const { name, namespace } = policy.metadata;
      const names = listAndCount(distinct(calls.map(({ text }) => text)), MAX_NAMED);
      const reasons = listAndCount(distinct(calls.flatMap(({ unknown }) => unknown ?? [])), MAX_NAMED);
      return {
        text: `NetworkPolicy ${namespace ? `${namespace}/` : ''}${name} was not judged for calls from ${names}: ${reasons}`,
        place: quote(policy, 'podSelector', 'PodSelector'),
      };
    },
  );
}

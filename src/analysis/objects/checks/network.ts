/**
 * Finds what keeps a pod from reaching a healthy Kubernetes Service: network policies, and the pod's DNS settings. A
 * *call* is an address in a pod's configuration, not observed traffic.
 */

import { distinct, firstOfEach } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { ApiObject } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import { placeOfCall } from '#telemetry/system/objects/calls';
import { isDown, podSpecOf } from '#telemetry/system/objects/pods';
import { judgeCalls, usesClusterDns } from '../policies.ts';
import { brief, type Check, clauses, type ObjectProblem } from '../problem.ts';

/**
 * Reports each network policy that forbids a call or its DNS lookup: it selects one end, and no rule admits the other.
 */
export const blockedByPolicy: Check = ({ cluster }) => {
  const blocked = judgeCalls(cluster).filter(({ unknown }) => unknown === undefined);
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

/** Describes the settings that make a pod bypass the cluster's DNS. Undefined if the pod uses that DNS. */
function dnsSettingsOf(object: ApiObject): string | undefined {
  const {
    dnsPolicy = 'ClusterFirst',
    dnsConfig: { nameservers, searches } = {},
    hostNetwork,
  } = podSpecOf(object);
  if (usesClusterDns(object)) return undefined;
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

/**
 * Reports a workload that fails to resolve a name and bypasses the cluster's DNS. `kubectl describe` omits the DNS
 * settings, so they are then taken from the workload's manifest.
 */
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

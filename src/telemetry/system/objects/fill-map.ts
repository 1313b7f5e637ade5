/**
 * Fills the map of a system from the objects of a cluster: Kubernetes objects and Docker containers. A workload is the
 * Deployment or other object that owns some pods.
 *
 * The map (`SystemMap`) lists the components of the system, their addresses and the calls between them.
 */

import { distinct, soleItem } from '#common/collections';
import type { ApiObject } from '#formats/objects/api-object';
import { isAddress } from '../address.ts';
import type { SystemMap } from '../map.ts';
import { baseName } from '../names.ts';
import { backendsOf, callsOf, serviceOf } from './calls.ts';
import { type Cluster, WORKLOADS } from './cluster.ts';
import { isRetired } from './pods.ts';

/** The component that a Service stands for: the one workload behind it, or else the Service itself. */
export function componentOf(service: ApiObject, cluster: Cluster): string {
  return cluster.nameOf(soleItem(backendsOf(service, cluster).map(cluster.ownerOf)) ?? service);
}

/**
 * The shared name of containers or bare pods such as `etcd1`, `etcd2` and `etcd3`. The members of a cluster need settings of their
 * own, so each is a service of Compose or stands alone, and only their names show that they are replicas.
 */
function numberedGroups(cluster: Cluster): Map<ApiObject, string> {
  const ownerOf = (pod: ApiObject): string => cluster.nameOf(cluster.ownerOf(pod));
  const single = cluster.pods.filter((pod) => pod.kind === 'Container' || cluster.ownerOf(pod) === pod);
  const groups = Map.groupBy(single, (pod) => (/\d$/.test(ownerOf(pod)) ? baseName(ownerOf(pod)) : ''));
  return new Map(
    [...groups]
      .filter(
        ([name, pods]) =>
          name !== '' && pods.length > 1 && distinct(pods.map(ownerOf)).length === pods.length,
      )
      .flatMap(([name, pods]) => pods.map((pod) => [pod, name] as const)),
  );
}

/** Adds the hosts, workloads, pods and Services of a cluster to a map, with their addresses and configured calls. */
export function mapCluster(cluster: Cluster, map: SystemMap): void {
  for (const { metadata, status } of cluster.all('Node')) {
    map.add({ name: metadata.name, kind: 'host' });
    for (const { address } of status?.addresses ?? [])
      if (isAddress(address)) map.addAddress(address, metadata.name);
  }
  for (const workload of cluster.all(...WORKLOADS))
    map.add({ name: cluster.nameOf(workload), kind: 'service' });
  const groups = numberedGroups(cluster);
  for (const pod of cluster.pods) {
    const name = cluster.nameOf(pod);
    const owner = cluster.nameOf(cluster.ownerOf(pod));
    const group = groups.get(pod);
    map.add({ name, kind: 'instance', service: group ?? owner, host: pod.spec?.nodeName });
    if (group !== undefined) map.addAddress(owner, name);
    // Compose prefixes a container's lines with its name, less the project.
    const service = pod.kind === 'Container' ? name.lastIndexOf(cluster.ownerOf(pod).metadata.name) : 0;
    if (service > 0) map.addAddress(name.slice(service), name);
    const address = pod.status?.podIP;
    // A pod on its host's network has the host's address, and that of a finished pod may have been given out again.
    const isOwn =
      address &&
      isAddress(address) &&
      !pod.spec?.hostNetwork &&
      map.get(map.ownerOf(address) ?? '')?.kind !== 'host';
    if (isOwn && !isRetired(pod) && pod.status?.phase !== 'Failed') map.addAddress(address, name);
  }
  for (const service of cluster.all('Service')) {
    const { metadata, spec } = service;
    const name = componentOf(service, cluster);
    map.add({ name, kind: 'service' });
    const ip = spec?.clusterIP ?? '';
    for (const address of [
      metadata.name,
      `${metadata.name}.${metadata.namespace}`,
      ...(isAddress(ip) ? [ip] : []),
    ])
      map.addAddress(address, name);
  }
  for (const call of callsOf(cluster)) {
    const service = serviceOf(call, cluster);
    const callee = service ? componentOf(service, cluster) : map.ownerOf(call.host);
    if (callee !== undefined) map.addCall(cluster.nameOf(cluster.ownerOf(call.caller)), callee);
  }
}

import { soleItem } from '../../common/collections.ts';
import type { ApiObject } from '../../input/objects/api-object.ts';
import { isAddress } from '../address.ts';
import type { SystemMap } from '../map.ts';
import { backendsOf, callsOf, serviceOf } from './calls.ts';
import { type Cluster, WORKLOADS } from './cluster.ts';
import { isRetired } from './pods.ts';

/** The component that a Service stands for: the one workload behind it, or else the Service itself. */
export function componentOf(service: ApiObject, cluster: Cluster): string {
  return cluster.nameOf(soleItem(backendsOf(service, cluster).map(cluster.ownerOf)) ?? service);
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
  for (const pod of cluster.pods) {
    const name = cluster.nameOf(pod);
    map.add({
      name,
      kind: 'instance',
      service: cluster.nameOf(cluster.ownerOf(pod)),
      host: pod.spec?.nodeName,
    });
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

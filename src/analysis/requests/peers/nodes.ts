/**
 * Names the node (a service, or one of its replicas) that did the work of a request, from the attributes of its
 * process. The survey offers these names as `nodeOf` and `hostAt`, and the peer comparisons group requests by them.
 */

import { distinct, firstOfEach, memoize, soleItem } from '#common/collections';
import { once } from '#common/once';
import type { Request } from '#telemetry/requests/request';
import { isOpaqueId } from '#telemetry/system/names';
import { hostOf, instanceOf } from '../context.ts';

/** Gives the replica that did the work of a request, or the service if it has only one replica. Not masked. */
export type NodeNamer = (request: Request) => string;

export function nodeNamer(requests: readonly Request[]): NodeNamer {
  const isOpaque = memoize(isOpaqueId);
  const replicaOf = (request: Request): string | undefined => {
    const instance = instanceOf(request);
    return instance === undefined || isOpaque(instance) ? (hostOf(request) ?? instance) : instance;
  };
  // Reading the attributes of request lines needs a parse, so the index is built on first use.
  const index = once(() => {
    const replicas = new Map<string, Set<string>>();
    const services = new Map<string, string[]>();
    for (const request of requests) {
      const [{ service }, replica] = [request.operation, replicaOf(request)];
      if (replica === undefined || replicas.get(service)?.has(replica)) continue;
      replicas.getOrInsert(service, new Set()).add(replica);
      services.getOrInsert(replica, []).push(service);
    }
    return { replicas, services };
  });
  return (request) => {
    const { replicas, services } = index();
    const { service } = request.operation;
    const replica = (replicas.get(service)?.size ?? 0) > 1 ? replicaOf(request) : undefined;
    if (replica === undefined) return service;
    // A host may run several services.
    return soleItem(services.get(replica) ?? []) ? replica : `${service}@${replica}`;
  };
}

/**
 * Returns a test of whether a node name is only the name of a service with replicas. A span with that node name may be
 * from any replica, so it cannot be compared.
 */
export function replicatedServiceTest(
  requests: readonly Request[],
  nodeOf: NodeNamer,
): (name: string) => boolean {
  const replicated = new Set<string>();
  for (const request of requests)
    if (nodeOf(request) !== request.operation.service) replicated.add(request.operation.service);
  return (name) => replicated.has(name);
}

/**
 * Returns a lookup from IP address to host name. An address that several hosts state, such as that of a bridge, has no
 * name.
 */
export function hostFinder(requests: readonly Request[]): (address: string) => string | undefined {
  const hosts = once(() => {
    const processes = firstOfEach(
      requests.filter(({ trace }) => !trace.isBaseline),
      ({ resource }) => resource,
    );
    return Map.groupBy(processes, ({ resource }) => resource.find(({ name }) => name === 'host.ip')?.value);
  });
  return memoize((address: string) => soleItem(distinct(hosts().get(address)?.map(hostOf) ?? [])));
}

/** The nodes that called some requests: for each request, the node of its nearest ancestor on another node. */
export function callersOf(requests: readonly Request[], nodeOf: NodeNamer): string[] {
  const seen = new Set<Request>();
  return distinct(
    requests.flatMap((request) => {
      const node = nodeOf(request);
      for (let above = request.parent; above && !seen.has(above); above = above.parent) {
        if (nodeOf(above) !== node) return nodeOf(above);
        seen.add(above);
      }
      return [];
    }),
  );
}

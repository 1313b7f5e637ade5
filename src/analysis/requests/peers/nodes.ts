/** The nodes that recorded spans, under the names that a reader knows them by. */

import { distinct, firstOfEach, memoize, soleItem } from '#common/collections';
import { once } from '#common/once';
import type { Request } from '#telemetry/requests/request';
import { isOpaqueId } from '#telemetry/system/names';
import { hostOf, instanceOf } from '../context.ts';

/** Gives the replica that did the work of a request, or its service if that has only one. Not masked. */
export type NodeNamer = (request: Request) => string;

export function nodeNamer(requests: readonly Request[]): NodeNamer {
  const isOpaque = memoize(isOpaqueId);
  const replicaOf = (request: Request): string | undefined => {
    const instance = instanceOf(request);
    return instance === undefined || isOpaque(instance) ? (hostOf(request) ?? instance) : instance;
  };
  // Reading the attributes of request lines takes a parse, so it waits until a name is needed.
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

/** Tells whether a name is that of a service with replicas. A span under that name may be of any of them. */
export function unplacedTest(requests: readonly Request[], nodeOf: NodeNamer): (name: string) => boolean {
  const replicated = new Set<string>();
  for (const request of requests)
    if (nodeOf(request) !== request.operation.service) replicated.add(request.operation.service);
  return (name) => replicated.has(name);
}

/** An address that several hosts state, such as that of a bridge, has no name. */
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

/** The other nodes on whose behalf some requests were made, each the nearest above one of them. */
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

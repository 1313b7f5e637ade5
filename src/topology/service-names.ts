import { isAddress } from './address.ts';
import { familyOf, workloadOf } from './family-of.ts';
import type { NodeDirectory } from './node-directory.ts';

/** Compose numbers the instances of a service, Prometheus and Loki label them with a port: `orders-1`, `orders:9100`. */
const INSTANCE = /^(.{2,}?)(?:[-_]\d{1,3}|:\d{2,5})$/;

/** Others call a service by its name, not by that of its instance: where only one instance speaks, both are one node. */
export function addServiceNames(directory: NodeDirectory): void {
  const instances = new Map<string, number>();
  const found = directory.nodes.flatMap((node) => {
    const name = node.name.toLowerCase();
    const service = INSTANCE.exec(name)?.[1] ?? workloadOf(name);
    if (service === name || isAddress(service)) return [];
    instances.set(service, (instances.get(service) ?? 0) + 1);
    return [{ node, service }];
  });
  for (const { node, service } of found) {
    if (instances.get(service) !== 1) continue;
    directory.addAlias(node, service);
    node.service = service;
    node.cluster = familyOf(service);
  }
}

import { familyOf, workloadOf } from './family-of.ts';
import type { Node } from './node.ts';

/**
 * The service that a proxy's name for a group of servers stands for: `cart` of Istio's `outbound|80||cart.shop.svc.cluster.local`,
 * of Traefik's `cart@file` and of `cart:8080`; `shop-cart` of ingress-nginx's `shop-cart-80`. Undefined where a sidecar means the
 * program that it stands beside.
 */
export function serviceCalled(group: string | undefined): string | undefined {
  if (group === undefined || group.startsWith('inbound|')) return undefined;
  const name = group.slice(group.lastIndexOf('|') + 1).toLowerCase();
  const host = name.replace(/(?:@[\w-]{1,40}|:\d{1,5}|-(?:80|443|\d{4,5}|https?|grpc))$/, '');
  return host.includes('.svc') ? host.slice(0, host.indexOf('.')) : host;
}

/** Those of some nodes that bear the name of the service that a proxy or a client calls `group`. */
export function instancesCalled(group: string | undefined, nodes: readonly Node[]): Node[] {
  const name = serviceCalled(group);
  if (name === undefined) return [];
  return nodes.filter((node) => {
    const workload = node.service ?? workloadOf(node.name);
    return name === workload || name === familyOf(node.name) || name.endsWith(`-${workload}`);
  });
}

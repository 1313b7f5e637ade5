import { addressInHostName } from './address.ts';
import type { Node } from './node.ts';

/**
 * What Kubernetes adds to the name of a workload for each pod: a random part of digits and consonants, and before it one for
 * the template of a deployment (`orders-7f9c8d6b5-x2k4q`).
 */
const POD = /(?:-[bcdfghjklmnpqrstvwxz2456789]{8,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** The workload that a pod is of; a name that is no pod's stays as it is. */
export function workloadOf(name: string): string {
  return name.replace(POD, '');
}

/** Whether a name is that of a pod of a deployment or a daemon set. */
export function isPod(name: string): boolean {
  return workloadOf(name) !== name;
}

/** What the pods of one release have in common: `orders-7f9c8d6b5` of `orders-7f9c8d6b5-x2k4q`. */
export function replicaSetOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}

/** The first label of a full name, up to its number. */
const NUMBERED_HOST = /^([a-z][\w-]{0,60}?)[-_]?\d{1,4}(?=\.[a-z][\w-]{0,62}\.[a-z])/i;

/** `redis` of `redis3`, `db.prod.example` of `db-2.prod.example`: numbered members of one kind. */
export function baseName(name: string): string {
  if (addressInHostName(name) !== undefined) return name;
  if (NUMBERED_HOST.test(name)) return name.toLowerCase().replace(NUMBERED_HOST, '$1');
  return workloadOf(name.toLowerCase()).replace(/(?:[-_.]?\d{1,20}|[-_.][a-z]\d{0,2})$/, '');
}

/** A member's id as software makes it up: a long run of hexadecimal digits, or a UUID. */
export const OPAQUE_IDS = /(?<![\w.-])[0-9a-f]{8}[0-9a-f-]{4,56}(?![\w-])/g;

/** Whether a name is such an id and nothing else. */
export function isOpaqueId(name: string): boolean {
  return name.match(OPAQUE_IDS)?.[0] === name;
}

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
    return name === workload || name === baseName(node.name) || name.endsWith(`-${workload}`);
  });
}

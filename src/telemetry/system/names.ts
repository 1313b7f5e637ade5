/**
 * Rules for the names of pods, hosts and services, which find what the replicas of a service have in common. A workload
 * is the Deployment or other object that a pod belongs to.
 */

import { addressInHostName } from './address.ts';

/**
 * The suffix that Kubernetes gives a pod: five random digits and consonants, after the template hash in a Deployment
 * (`orders-7f9c8d6b5-x2k4q`).
 */
const POD = /(?:-[bcdfghjklmnpqrstvwxz2456789]{8,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** The workload of a pod. Other names are returned unchanged. */
export function workloadOf(name: string): string {
  return name.replace(POD, '');
}

/** Whether a name is that of a pod of a Deployment or DaemonSet. */
export function isPod(name: string): boolean {
  return workloadOf(name) !== name;
}

/** The numbered first label of a qualified host name. */
const NUMBERED_HOST = /^([a-z][\w-]{0,60}?)[-_]?\d{1,4}(?=\.[a-z][\w-]{0,62}\.[a-z])/i;

/**
 * A name without its instance number or pod suffix: `redis` for `redis3`, `db.prod.example` for `db-2.prod.example`.
 */
export function baseName(name: string): string {
  if (addressInHostName(name) !== undefined) return name;
  if (NUMBERED_HOST.test(name)) return name.toLowerCase().replace(NUMBERED_HOST, '$1');
  return workloadOf(name.toLowerCase()).replace(/(?:[-_.]?\d{1,20}|[-_.][a-z]\d{0,2})$/, '');
}

/** Generated member ids: long hexadecimal strings and UUIDs. */
export const OPAQUE_IDS = /(?<![\w.-])[0-9a-f]{8}[0-9a-f-]{4,56}(?![\w-])/g;

/** Whether the entire name is a generated id. */
export function isOpaqueId(name: string): boolean {
  return name.match(OPAQUE_IDS)?.[0] === name;
}

/** The parts of a word that a person would write: `get`, `User`, `ID`, `42`. */
const WORD_PART = /[A-Z]?[a-z]+|[A-Z]+|\d+/g;

/**
 * A text with `0` for each short random id, such as `9H5Hul`, `k3j9x0` or `xdPbqc`: a word that keeps changing between
 * digits, small letters and capitals, or one of mixed case that has no vowel.
 */
export function withoutRandomWords(text: string): string {
  return text.replace(/\w{5,}/g, (word) => {
    const parts = word.match(WORD_PART)?.length ?? 0;
    const isMixed = /[a-z]/.test(word) && /.[A-Z]/.test(word);
    // Real words have longer parts: `getUserName` averages 3.7 characters, and `xdPbQc` 2. A word without mixed case
    // needs five parts, so that `sha256` and `x86v2` stay.
    const isChopped = parts >= (isMixed ? 3 : 5) && word.length <= 2.25 * parts;
    return isChopped || (isMixed && !/[aeiouy]/i.test(word)) ? '0' : word;
  });
}

/**
 * The service behind a proxy's upstream group: `cart` for Istio's `outbound|80||cart.shop.svc.cluster.local`, Traefik's
 * `cart@file` and `cart:8080`; `shop-cart` for ingress-nginx's `shop-cart-80`. Undefined for a sidecar's inbound
 * traffic.
 */
export function serviceCalled(group: string | undefined): string | undefined {
  if (group === undefined || group.startsWith('inbound|')) return undefined;
  const name = group.slice(group.lastIndexOf('|') + 1).toLowerCase();
  const host = name.replace(/(?:@[\w-]{1,40}|:\d{1,5}|-(?:80|443|\d{4,5}|https?|grpc))$/, '');
  return host.includes('.svc') ? host.slice(0, host.indexOf('.')) : host;
}

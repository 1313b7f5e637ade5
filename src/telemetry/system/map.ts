/** The map of a system: its services, their instances, hosts, addresses, and who calls whom. */

import { distinct } from '#common/collections';
import { isAddress } from './address.ts';

/** Something that can be at fault. An outside peer is not listed: it is known only as `host:port`. */
export interface Component {
  readonly name: string;
  readonly kind: 'service' | 'instance' | 'host';
  /** For an instance: what it belongs to, and where it runs. */
  readonly service?: string | undefined;
  readonly host?: string | undefined;
}

const HOST_AND_PORT = /^(?:\[([^\]]{1,60})\]|([^:]{1,253})):(\d{1,5})$/;
const LOOPBACK = /^(?:localhost|127\.0\.0\.1|::1|0\.0\.0\.0)$/;
/** A name in Kubernetes' DNS. Group 1 is what precedes `.svc`. */
const CLUSTER_DNS = /^(.{1,253}?)\.svc(?:\.|$)/;

/**
 * Objects, logs, spans and metric labels add what they know, in this order. The first statement about a component
 * stands. An address that two components claim has no name.
 */
export class SystemMap {
  /** By name in lower case. */
  readonly #components = new Map<string, Component>();
  /** `host` or `host:port` → its owner; null if it has several. */
  readonly #owners = new Map<string, string | null>();
  readonly #addresses = new Map<string, Set<string>>();
  readonly #members = new Map<string, Set<string>>();
  readonly #callees = new Map<string, Set<string>>();
  readonly #callers = new Map<string, Set<string>>();

  add(component: Component): void {
    const { name, service, host } = component;
    const known = this.get(name);
    const merged = { ...component, ...known, service: known?.service ?? service, host: known?.host ?? host };
    this.#components.set(name.toLowerCase(), merged);
    for (const [kind, whole] of [
      ['service', merged.service],
      ['host', merged.host],
    ] as const) {
      if (whole === undefined || whole === name) continue;
      if (!this.get(whole)) this.#components.set(whole.toLowerCase(), { name: whole, kind });
      link(this.#members, whole, name);
    }
  }

  /** Adds an IP address or a DNS name of a component. With a port, it holds for that port alone. */
  addAddress(address: string, name: string): void {
    const { key, host } = parse(address);
    if (key === 'localhost') return;
    const owner = this.#owners.get(key);
    // An address may belong to both a service and its instance without being ambiguous.
    if (owner && this.serviceOf(owner) === this.serviceOf(name)) return;
    this.#owners.set(key, owner === undefined ? name : null);
    if (key === host && isAddress(host)) link(this.#addresses, name, host);
  }

  addCall(caller: string, callee: string): void {
    const [from, to] = [this.serviceOf(caller), this.serviceOf(callee)];
    if (from === to) return;
    link(this.#callees, from, to);
    link(this.#callers, to, from);
  }

  /** A map with the same content, to which more can be added. */
  copy(): SystemMap {
    const copy = new SystemMap();
    copyEntries(this.#components, copy.#components);
    copyEntries(this.#owners, copy.#owners);
    copyEntries(this.#addresses, copy.#addresses);
    copyEntries(this.#members, copy.#members);
    copyEntries(this.#callees, copy.#callees);
    copyEntries(this.#callers, copy.#callers);
    return copy;
  }

  get(name: string): Component | undefined {
    return this.#components.get(name.toLowerCase());
  }

  /** The service of an instance. Any other name stands for itself. */
  serviceOf(name: string): string {
    const known = this.get(name);
    return known?.service ?? known?.name ?? name;
  }

  /** The instances of a service, or those on a host. */
  instancesOf(name: string): string[] {
    return [...(this.#members.get(this.get(name)?.name ?? name) ?? [])];
  }

  /** The hosts on which an instance, or the instances of a service, are known to run. */
  hostsOf(name: string): string[] {
    const instances = this.get(name)?.kind === 'service' ? this.instancesOf(name) : [name];
    return distinct(instances.flatMap((member) => this.get(member)?.host ?? []));
  }

  /** Among the instances whose host is known, the share that runs on the given host. */
  shareOn(host: string): number {
    const placed = [...this.#components.values()].filter((component) => component.host !== undefined);
    return placed.filter((component) => component.host === host).length / placed.length;
  }

  /** The IP addresses that belong to a component alone. */
  addressesOf(name: string): string[] {
    return [...(this.#addresses.get(name) ?? [])].filter((address) => this.#owners.get(address) === name);
  }

  /** The services that a component's service calls. */
  calleesOf(name: string): string[] {
    return [...(this.#callees.get(this.serviceOf(name)) ?? [])];
  }

  /** Every pair of services of which the first calls the second. */
  calls(): [caller: string, callee: string][] {
    return [...this.#callees].flatMap(([from, all]) => Array.from(all, (to): [string, string] => [from, to]));
  }

  callersOf(name: string): string[] {
    return [...(this.#callers.get(this.serviceOf(name)) ?? [])];
  }

  /** The component at an address or DNS name, with or without a port. */
  ownerOf(address: string): string | undefined {
    const { key, host } = parse(address);
    const exact = this.#owners.get(key);
    if (exact !== undefined || host === 'localhost') return exact ?? undefined;
    const short = CLUSTER_DNS.exec(host)?.[1];
    const names = short === undefined ? [host] : [short, short.split('.', 1)[0] ?? short];
    return names.map((name) => this.#owners.get(name) ?? this.get(name)?.name).find(Boolean);
  }

  /** The name to show for what a span, a label or a line calls. An outside peer keeps its address and port. */
  nameOf(peer: string): string {
    return this.ownerOf(peer) ?? peer;
  }
}

/** The host of an address in lower case, and the key under which its owner is kept. */
function parse(address: string): { host: string; key: string } {
  const [, bracketed, plain = bracketed ?? address, port] = HOST_AND_PORT.exec(address) ?? [];
  const host = LOOPBACK.test(plain) ? 'localhost' : plain.toLowerCase();
  return { host, key: port === undefined ? host : `${host} ${port}` };
}

function copyEntries<Value>(from: ReadonlyMap<string, Value>, to: Map<string, Value>): void {
  for (const [key, value] of structuredClone(from)) to.set(key, value);
}

function link(links: Map<string, Set<string>>, from: string, to: string): void {
  links.getOrInsertComputed(from, () => new Set()).add(to);
}

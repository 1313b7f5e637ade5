// Names the instances of services, and relates their nodes to the services and machines that their records name.

import { distinct, groupBy } from '../common/collections.ts';
import { hostInName, type Instance } from '../logs/formats/json/instance.ts';
import { addressInHostName, joinHostPort } from './address.ts';
import { JOINED_LOG } from './display-names.ts';
import type { SystemMap } from './map.ts';
import { baseName, isOpaqueId } from './names.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import type { Stream } from './streams.ts';

/**
 * Returns a function that shortens `service@host` to the host, if no other service runs on it and its name is not a
 * generated one among several services.
 */
function instanceNamer(known: readonly Instance[]): (instance: Instance) => string | undefined {
  const qualified = known.filter((instance) => hostInName(instance) !== undefined);
  const services = new Set(qualified.map(({ resource }) => resource?.service));
  const isShort = new Map<string | undefined, boolean>();
  for (const [host = '', all] of groupBy(qualified, hostInName)) {
    const isGenerated = isOpaqueId(host) || addressInHostName(host) !== undefined;
    const isAlone = all.every(({ node }) => node === all[0]?.node);
    for (const { node } of all) isShort.set(node, isAlone && !(isGenerated && services.size > 1));
  }
  const hosts = new Set(qualified.map(hostInName));
  return ({ node, resource }) => {
    if (resource === undefined) return node;
    const isOnlyService = services.size === 1 && services.has(resource.service) && !hosts.has(resource.host);
    return (isShort.get(node) ?? isOnlyService) ? (hostInName({ node, resource }) ?? node) : node;
  };
}

const instanceOf = ({ rawNode, resources }: Stream): Instance => ({
  node: rawNode,
  resource: resources?.[0],
});

/** The streams with their labels shortened by `instanceNamer`. */
export function withInstanceNames<T extends Stream>(streams: readonly T[]): T[] {
  const nameOf = instanceNamer(streams.map(instanceOf));
  return streams.map((stream) => {
    const rawNode = nameOf(instanceOf(stream));
    return rawNode === stream.rawNode ? stream : { ...stream, rawNode };
  });
}

/** Gives a stream its label as its name if its path would make it one node with another service of its machine. */
export function separateServices(
  streams: readonly Stream[],
  names: Map<string, string>,
): Map<string, string> {
  const qualified = streams.filter((stream) => hostInName(instanceOf(stream)) !== undefined);
  for (const same of groupBy(qualified, ({ key }) => names.get(key)).values())
    if (same.some(({ rawNode }) => rawNode !== same[0]?.rawNode))
      for (const { key, rawNode = key } of same) names.set(key, rawNode);
  return names;
}

/** Sets `partOf` of each node, clusters the instances of a service, and makes its name an alias of a sole instance. */
export function addResources(directory: NodeDirectory, members: ReadonlyMap<Node, readonly Stream[]>): void {
  const instances: { node: Node; service: string }[] = [];
  for (const [node, streams] of members) {
    const resources = streams.flatMap((stream) => stream.resources ?? []);
    if (resources.length === 0) continue;
    node.partOf = distinct(
      node.partOf ?? [],
      resources.flatMap(({ service, host }) => [service ?? [], host ?? []].flat()),
    );
    const [service, ...others] = new Set(resources.flatMap((one) => one.service?.toLowerCase() ?? []));
    // A label such as `app` may be shared by the different programs of an application, or name only a container.
    if (service !== undefined && others.length === 0 && node.name.toLowerCase().startsWith(service))
      instances.push({ node, service });
  }
  for (const [service, all] of groupBy(instances, (one) => one.service))
    for (const { node } of all) {
      if (node.name.includes('@') || /\d/.test(node.cluster)) node.cluster = baseName(service);
      if (all.length > 1) continue;
      directory.addAlias(node, service);
      node.service = service;
    }
}

/**
 * Gives each node with logs what the map says about it: its service, host and addresses. A log that is named after a
 * service is that of its instances, unless they have logs of their own.
 */
export function addDeclared(directory: NodeDirectory): void {
  const { map } = directory;
  const logged = directory.nodes.flatMap((node) => {
    const components = directory.aliasesOf(node).flatMap((alias) => map.get(map.nameOf(alias)) ?? []);
    return components.length === 0 ? [] : { node, components };
  });
  const taken = new Set(logged.flatMap(({ components }) => components.map(({ name }) => name)));
  for (const { node, components } of logged) {
    const instances = components.flatMap(({ name, kind }) =>
      kind === 'service' ? map.instancesOf(name) : [],
    );
    const own = [
      ...components,
      ...instances.flatMap((name) => (taken.has(name) ? [] : (map.get(name) ?? []))),
    ];
    const services = distinct(own.flatMap(({ service }) => service ?? []));
    // The address of a service reaches its only instance.
    const served = services.filter((name) => !taken.has(name) && map.instancesOf(name).length === 1);
    for (const name of [...own.map((one) => one.name), ...served])
      for (const alias of [name.toLowerCase(), ...map.addressesOf(name)]) directory.addAlias(node, alias);
    node.partOf = distinct(
      services,
      own.flatMap(({ host }) => host ?? []),
    );
  }
}

/** Adds the nodes that have logs to the map, with the addresses and ports that the logs show. */
export function mapNodes(nodes: readonly Node[], map: SystemMap): void {
  for (const { name, service, cluster, hosts, ports } of nodes) {
    // One of several logs that were saved into the file of a service, or a short name of an instance.
    const joined = JOINED_LOG.test(name)
      ? map.get(name.replace(JOINED_LOG, ''))?.name
      : map.get(map.nameOf(name))?.service;
    const isPeer = nodes.length > 1 && cluster === baseName(name) && cluster !== name.toLowerCase();
    map.add({
      name,
      kind: 'instance',
      service: map.get(name) ? undefined : (joined ?? service ?? (isPeer ? cluster : undefined)),
    });
    for (const host of hosts) if (map.ownerOf(host) === undefined) map.addAddress(host, name);
    for (const port of ports)
      for (const host of hosts.size > 0 ? hosts : ['localhost'])
        map.addAddress(joinHostPort(host, port), name);
  }
}

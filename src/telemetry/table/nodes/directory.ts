/**
 * Finds nodes by any of their names, and adds them to the map of the system.
 *
 * A node is the process, pod or machine that wrote a log. A label is the name that records give their writer, as in a
 * `host` field or a Compose prefix. A source (`StreamSource`) is the records of one file that name the same writer. The
 * map (`SystemMap`) lists the components of the system, their addresses and the calls between them.
 */

import { distinct, soleItem, tally } from '#common/collections';
import { addressInHostName, hostOf, isAddress, isNodeAddress, joinHostPort } from '../../system/address.ts';
import type { SystemMap } from '../../system/map.ts';
import { baseName, isPod, workloadOf } from '../../system/names.ts';
import { stemOf } from './file-stems.ts';
import { type Nodes, type StreamSource, stated } from './sources.ts';

/** Which nodes were made by joining or splitting others. */
export interface Lineage {
  /** The node of each pod that was joined with its successors. */
  pods: ReadonlyMap<string, string>;
  /** The machine of each server that was split from it. */
  machines: ReadonlyMap<string, string>;
}

/** Nodes by a name in lower case. */
class Index {
  readonly entries = new Map<string, Set<string>>();

  add(node: string, names: readonly (string | undefined)[]): void {
    for (const name of names) {
      const key = name?.toLowerCase();
      if (key) this.entries.getOrInsertComputed(key, () => new Set()).add(node);
    }
  }

  get(name: string): string[] {
    return [...(this.entries.get(name.toLowerCase()) ?? [])];
  }
}

export class Directory {
  readonly #nodes: Nodes;
  readonly #map: SystemMap;
  /** A node's name, and the services and machines that it is part of. */
  readonly #names = new Index();
  /** What a node calls itself: labels, addresses, member ids and the names of its pods. */
  readonly #aliases = new Index();
  /** A node's files, and its name without a folder or a number. Built when first needed. */
  #hints: Index | undefined;

  constructor(nodes: Nodes, { pods, machines }: Lineage, map: SystemMap) {
    this.#nodes = nodes;
    this.#map = map;
    const replicas = tally([...nodes.keys()].map(baseName));
    for (const [node, sources] of nodes) {
      const services = distinct(sources.flatMap(({ stream }) => stream.resource?.service ?? []));
      const hosts = distinct(
        sources.flatMap(({ stream }) => stream.resource?.host ?? machines.get(node) ?? []),
      );
      const service = machines.has(node)
        ? node.slice(0, node.indexOf('@'))
        : serviceOf(node, services, replicas);
      if (map.get(node) === undefined)
        map.add({ name: node, kind: 'instance', service, host: soleItem(hosts) });
      this.#names.add(node, [node, ...services, ...hosts, map.get(node)?.service, map.get(node)?.host]);
      this.#aliases.add(node, aliasesOf(node, sources));
    }
    for (const [pod, node] of pods) if (nodes.has(node)) this.#aliases.add(node, [pod]);
    this.#mapAddresses();
  }

  /** The nodes that a name stands for. The most direct meaning wins. */
  named(name: string): string[] {
    const host = hostOf(name);
    const lookups = [
      () => this.#names.get(name),
      () => this.#aliases.get(name),
      () => this.#ofComponent(this.#map.ownerOf(name)),
      () => this.#hintIndex().get(name),
      () => (isAddress(host) ? this.#aliases.get(host) : []),
    ];
    for (const lookup of lookups) {
      const found = lookup();
      if (found.length > 0) return found;
    }
    return [];
  }

  /** Gives the node of a host a further address or id, unless some node states that as its own. */
  tie(host: string, alias: string): void {
    const names = isAddress(host) ? [host] : [host, host.split('.', 1)[0] ?? host];
    const node = soleItem(
      distinct(...names.flatMap((name) => [this.#names.get(name), this.#aliases.get(name)])),
    );
    const isOwnable = !isAddress(alias) || isNodeAddress(alias);
    if (node !== undefined && isOwnable && this.#aliases.get(alias).length === 0)
      this.#map.addAddress(alias, node);
  }

  /** The nodes that have the logs of a component. A pod's may be in a file that is named after its workload. */
  #ofComponent(name: string | undefined): string[] {
    if (name === undefined) return [];
    const direct = distinct(this.#names.get(name), this.#aliases.get(name));
    if (direct.length > 0) return direct;
    const services = [name, ...this.#map.instancesOf(name)].map((member) => this.#map.serviceOf(member));
    return distinct(services).filter((service) => this.#nodes.has(service));
  }

  #hintIndex(): Index {
    if (this.#hints !== undefined) return this.#hints;
    this.#hints = new Index();
    for (const [node, sources] of this.#nodes) {
      const short = node.slice(node.lastIndexOf('/') + 1).replace(/\(\d{1,3}\)$/, '');
      const firstLabel = isAddress(short) ? short : short.split('.', 1)[0];
      this.#hints.add(node, [short, firstLabel, workloadOf(short), baseName(short), ...short.split('@')]);
      for (const { path, stream } of sources) {
        const folder = path.slice(0, path.lastIndexOf('/') + 1);
        const stem = stemOf(path);
        this.#hints.add(node, [
          stream.file.log.name,
          path,
          path.slice(folder.length),
          stem,
          folder + stem,
          folder.slice(0, -1),
        ]);
      }
    }
    return this.#hints;
  }

  /**
   * Adds to the map each alias and each `host:port` that only one node has, unless the map already has an owner for it.
   * The ports tell apart nodes on one machine.
   */
  #mapAddresses(): void {
    const map = this.#map;
    const endpoints = new Index();
    for (const [node, sources] of this.#nodes) {
      const addresses = stated(sources, 'address');
      for (const port of stated(sources, 'port'))
        endpoints.add(
          node,
          (addresses.length > 0 ? addresses : ['localhost']).map((host) => joinHostPort(host, port)),
        );
    }
    for (const [endpoint, [node, rival]] of endpoints.entries)
      if (node !== undefined && rival === undefined && map.ownerOf(endpoint) === undefined)
        map.addAddress(endpoint, node);
    for (const [alias, [node, rival]] of this.#aliases.entries) {
      // A small number is an id only where a line says so.
      const isFree = rival === undefined && !/^\d{1,9}$/.test(alias) && map.ownerOf(alias) === undefined;
      if (node !== undefined && isFree) map.addAddress(alias, node);
    }
  }
}

function aliasesOf(node: string, sources: readonly StreamSource[]): (string | undefined)[] {
  // A label with fewer than half as many records as the node's largest labeled source may be a peer's name.
  const most = sources.reduce(
    (rows, source) => Math.max(rows, source.label === undefined ? 0 : source.rows),
    0,
  );
  const labeled = sources.filter(({ rows, isState }) => isState || rows * 2 >= most);
  return [
    addressInHostName(node),
    ...labeled.flatMap(({ label, stream }) => (label === undefined ? [] : [label, stream.node])),
    ...stated(sources, 'address'),
    ...stated(sources, 'name'),
  ];
}

/**
 * The service of a node: the one that its records name, its workload, or the name that it shares with other replicas.
 * A label such as `app` may be that of several programs, so it counts only if the node is named after it.
 */
function serviceOf(
  node: string,
  declared: readonly string[],
  replicas: ReadonlyMap<string, number>,
): string | undefined {
  const service = soleItem(declared);
  if (service !== undefined && node.toLowerCase().startsWith(service.toLowerCase())) return service;
  if (isPod(node)) return workloadOf(node);
  const base = baseName(node);
  return base !== '' && !isAddress(node) && (replicas.get(base) ?? 0) > 1 ? base : undefined;
}

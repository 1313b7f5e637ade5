import { groupBy } from '../statistics/collections.ts';
import { isAddress } from './address.ts';
import type { HintedStream } from './group-streams.ts';
import type { Node } from './node.ts';
import { NodeDirectory } from './node-directory.ts';
import { isOpaqueId } from './opaque-ids.ts';
import { type Part, partsOf } from './parts-of.ts';

/** The streams of each node, by its name. */
export type Streams = ReadonlyMap<string, readonly HintedStream[]>;

const NUMBER = /^#\d/;

/**
 * A directory in which each of several servers that share a machine is a node of its own (`etcd@db1`, `postgres@db1`); the
 * same one where no machine has several. As one node, the server that runs would hide the one that stands still, and the
 * leaders of two clusters would make a split brain. `identify`: finds out who is who among the members of one software.
 */
export function partMachines(
  whole: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedStream[]>,
  identify: (streams: Streams) => NodeDirectory,
): NodeDirectory {
  const heard = new Map([...members].map(([machine, streams]) => [machine, partsOf(machine, streams)]));
  const shared = [...heard].filter(([, parts]) => parts.length > 1);
  if (shared.length === 0) return whole;
  const servers = new Set(shared.flatMap(([, parts]) => parts.map(({ server }) => server)));
  const isOfLayer = ({ machine, server }: Part): boolean =>
    servers.has(server) &&
    (server !== undefined || shared.some(([other]) => other.cluster === machine.cluster));
  const layers = new Map(
    [...groupBy([...heard.values()].flat().filter(isOfLayer), ({ server }) => server)].map(
      ([server, parts]) =>
        [server, identify(new Map(parts.map(({ machine, streams }) => [machine.name, streams])))] as const,
    ),
  );
  for (const family of new Set(shared.map(([machine]) => machine.cluster))) joinMissing(whole, family);
  const directory = new NodeDirectory(whole);
  for (const machine of whole.nodes) {
    // A machine without logs runs what its fellows do.
    const like = shared.find(([other]) => other.cluster === machine.cluster)?.[1];
    const parts = heard.get(machine) ?? like?.map(({ server }) => ({ machine, server, streams: [] }));
    const nodes = (parts ?? [{ machine, server: undefined, streams: [] }]).map((part, _, all) =>
      addPart(directory, whole, part, all.length > 1, isOfLayer(part) ? layers.get(part.server) : undefined),
    );
    if (nodes.length > 1) for (const node of nodes) node.colocated = { machine, servers: nodes };
  }
  return directory;
}

/** `layer`: who is who among the servers of its software. Ids and numbers hold only there; the names of a machine are those of all that it runs. */
function addPart(
  directory: NodeDirectory,
  whole: NodeDirectory,
  { machine, server, streams, isMixed }: Part,
  isShared: boolean,
  layer: NodeDirectory | undefined,
): Node {
  const keys = streams.map(({ key }) => key);
  const calledAs = streams.find((stream) => stream.calledAs !== undefined)?.calledAs;
  const made = isShared && server && !isMixed ? `${server.name}@${machine.name}` : machine.name;
  const node = directory.add(calledAs ?? made, keys);
  const alone = layer ? twinsIn(layer, machine, keys) : [];
  const isId = (alias: string): boolean => isOpaqueId(alias) || NUMBER.test(alias);
  const inherited = whole.aliasesOf(machine).filter((alias) => !isShared || !isId(alias));
  const own = alone.flatMap((twin) => [...(layer?.aliasesOf(twin) ?? []), ...twin.hosts]);
  for (const alias of new Set([...inherited, ...machine.hosts, ...own])) directory.addAlias(node, alias);
  const { name, streams: all, hosts, ids, ports, statusStreams: reports = [], ...rest } = machine;
  return Object.assign(node, rest, {
    ...(layer && server && { server }),
    ...(layer && server?.role === 'proxy' && { kind: 'proxy' }),
    reports: reports.filter((key) => keys.includes(key)),
    ports: new Set(
      isShared ? [...alone.flatMap((twin) => [...twin.ports]), ...(server?.ports ?? [])] : ports,
    ),
    // The slash keeps it apart from the family of machines that are called after the software (`kafka1`).
    family: layer && server ? `/${server.name}` : machine.cluster,
  });
}

/** What a machine is among the servers of one software; one without logs may be two there, a name and an address. */
function twinsIn(layer: NodeDirectory, { name, hosts }: Node, [key]: readonly string[]): Node[] {
  if (key !== undefined) return [layer.ofStream(key) ?? []].flat();
  return layer.nodes.filter(
    (node) =>
      node.streams.length === 0 && (node.name === name || [...hosts].some((host) => node.hosts.has(host))),
  );
}

/** One name and one address that no log speaks for are one machine: one software calls its members by name, another by address. */
function joinMissing(whole: NodeDirectory, family: string): void {
  const missing = whole.nodes.filter((node) => node.streams.length === 0 && node.cluster === family);
  const named = missing.find(({ name, hosts }) => !isAddress(name) && hosts.size === 0);
  const addressed = missing.find(({ name }) => isAddress(name));
  if (missing.length === 2 && named && addressed) whole.absorb(addressed, named);
}

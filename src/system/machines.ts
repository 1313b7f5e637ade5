import type { Signal } from '../catalog/patterns/names.ts';
import { append, groupBy } from '../common/collections.ts';
import { isAddress } from './address.ts';
import { baseName, isOpaqueId } from './names.ts';
import type { Node } from './node.ts';
import { NodeDirectory } from './node-directory.ts';
import { type KnownServer, products, serverNamed } from './products.ts';
import type { HintedStream } from './streams.ts';

const PROGRAM = '[a-z]{3,20}(?:[-_](?:server|sentinel|keeper|access|error))?';
/** `db1-etcd`; `etcd-db1` and `etcd/db1`. */
const NAME_LAYOUTS = [
  new RegExp(`^(?<host>.{2,80}?)[-_./](?<program>${PROGRAM})$`, 'i'),
  new RegExp(`^(?<program>${PROGRAM})[-_./](?<host>.{2,80})$`, 'i'),
];
const MACHINE_LOG = /^(?:syslog|journal|messages|kern|kernel|auth|cron)$/i;

/** The logs of a node whose name may consist of a host and a program. */
interface ProgramLogs {
  node: Node;
  streams: readonly HintedStream[];
  host: string;
  program: string;
}

/**
 * Regroups streams by machine if logs are named after a host and a program (`db1-etcd.log`, `etcd/db1.log`). Undefined
 * if no host is known to run several programs.
 */
export function groupByMachine(
  members: ReadonlyMap<Node, readonly HintedStream[]>,
): StreamsByName | undefined {
  for (const layout of NAME_LAYOUTS) {
    const all = [...members].map(([node, streams]): ProgramLogs => {
      const { host = node.name, program = '' } = layout.exec(node.name)?.groups ?? {};
      return { node, streams, host, program };
    });
    const machines = [...groupBy(all, ({ host }) => host).values()].filter(hasSeveralPrograms);
    if (areMachines(machines)) return byMachine(all, machines.flat());
  }
  return undefined;
}

/** Whether a host has logs of two known servers, or of one and the operating system. */
function hasSeveralPrograms(logs: readonly ProgramLogs[]): boolean {
  const servers = new Set(logs.flatMap(({ program }) => serverNamed(program) ?? []));
  return servers.size > (logs.some(({ program }) => MACHINE_LOG.test(program)) ? 0 : 1);
}

/**
 * Whether the groups of logs are machines, not containers with similar names (`shop-redis`, `shop-etcd`). The logs of a
 * group must not report different addresses, and there must be evidence: a shared address, the host name in records, or
 * numbered hosts.
 */
function areMachines(machines: readonly ProgramLogs[][]): boolean {
  const agree = machines.flatMap((logs) => {
    const [first, ...others] = logs.filter(({ node }) => node.hosts.size > 0);
    return others.map(({ node }) => [...node.hosts].some((host) => first?.node.hosts.has(host)));
  });
  const logsHostName = ({ streams, host }: ProgramLogs): boolean =>
    streams.some(({ rawNode }) => rawNode === host);
  const baseNames = machines.map(([first]) => baseName(first?.host ?? '')).filter((base) => base !== '');
  return (
    !agree.includes(false) &&
    (agree.length > 0 || machines.flat().some(logsHostName) || new Set(baseNames).size < baseNames.length)
  );
}

function byMachine(all: readonly ProgramLogs[], colocated: readonly ProgramLogs[]): StreamsByName {
  const servers = new Map<string, KnownServer>();
  for (const { program } of colocated)
    if (program !== '' && !MACHINE_LOG.test(program))
      servers.set(program, serverNamed(program) ?? customServer(program));
  const gathered = new Map<string, HintedStream[]>();
  const isColocated = new Set(colocated);
  for (const logs of all) {
    const { node, streams, host, program } = logs;
    const server = servers.get(program);
    const name = server || isColocated.has(logs) ? host : node.name;
    const own = server ? streams.map((one) => ({ ...one, server, calledAs: node.name })) : streams;
    for (const stream of own) append(gathered, name, stream);
  }
  return gathered;
}

/** A server that is not in the catalog. `name` has only letters and at most one hyphen or underscore. */
function customServer(name: string): KnownServer {
  return { name, called: new RegExp(`^${name}`, 'i'), ports: [], role: undefined };
}

/** The streams of each node, by node name. */
export type StreamsByName = ReadonlyMap<string, readonly HintedStream[]>;

const NUMERIC_ID = /^#\d/;

/**
 * Makes each server on a shared machine its own node (`etcd@db1`, `postgres@db1`). As one node, a running server would
 * hide a paused one, and the leaders of two clusters would look like a split brain.
 * @param identify resolves the identities within one layer, that is, among the servers of one software
 * @returns a new directory, or `machines` if no machine is shared
 */
export function splitMachines(
  machines: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedStream[]>,
  identify: (streams: StreamsByName) => NodeDirectory,
): NodeDirectory {
  const serversByMachine = new Map(
    [...members].map(([machine, streams]) => [machine, hostedServers(machine, streams)]),
  );
  const shared = [...serversByMachine].filter(([, parts]) => parts.length > 1);
  if (shared.length === 0) return machines;
  const servers = new Set(shared.flatMap(([, parts]) => parts.map(({ server }) => server)));
  const sharedByCluster = groupBy(shared, ([{ cluster }]) => cluster);
  const isInLayer = ({ machine, server }: HostedServer): boolean =>
    servers.has(server) && (server !== undefined || sharedByCluster.has(machine.cluster));
  const layers = new Map(
    [...groupBy([...serversByMachine.values()].flat().filter(isInLayer), ({ server }) => server)].map(
      ([server, parts]) =>
        [server, identify(new Map(parts.map(({ machine, streams }) => [machine.name, streams])))] as const,
    ),
  );
  const unlogged = machines.nodes.filter(({ streams }) => streams.length === 0);
  for (const [cluster, missing] of groupBy(unlogged, (machine) => machine.cluster))
    if (sharedByCluster.has(cluster)) mergeUnloggedMachine(machines, missing);
  const directory = new NodeDirectory(machines.map, machines);
  for (const machine of machines.nodes) {
    // A machine without logs is assumed to run the same servers as its peers.
    const peerParts = sharedByCluster.get(machine.cluster)?.[0]?.[1];
    const parts =
      serversByMachine.get(machine) ?? peerParts?.map(({ server }) => ({ machine, server, streams: [] }));
    const nodes = (parts ?? [{ machine, server: undefined, streams: [] }]).map((part, _, all) =>
      addServer(
        directory,
        machines,
        part,
        all.length > 1,
        isInLayer(part) ? layers.get(part.server) : undefined,
      ),
    );
    if (nodes.length > 1) for (const node of nodes) node.colocated = { machine, servers: nodes };
  }
  return directory;
}

/** Adds the node for one server. It gets all names of its machine, but ids and numbers only from its own `layer`. */
function addServer(
  directory: NodeDirectory,
  machines: NodeDirectory,
  { machine, server, streams, isMixed }: HostedServer,
  isShared: boolean,
  layer: NodeDirectory | undefined,
): Node {
  const keys = streams.map(({ key }) => key);
  const calledAs = streams.find((stream) => stream.calledAs !== undefined)?.calledAs;
  const qualified = isShared && server && !isMixed ? `${server.name}@${machine.name}` : machine.name;
  const node = directory.add(calledAs ?? qualified, keys);
  const inLayer = layer ? counterparts(layer, machine, keys) : [];
  const isId = (alias: string): boolean => isOpaqueId(alias) || NUMERIC_ID.test(alias);
  const inherited = machines.aliasesOf(machine).filter((alias) => !isShared || !isId(alias));
  const own = inLayer.flatMap((counterpart) => [
    ...(layer?.aliasesOf(counterpart) ?? []),
    ...counterpart.hosts,
  ]);
  for (const alias of new Set([...inherited, ...machine.hosts, ...own])) directory.addAlias(node, alias);
  const { name, streams: all, hosts, ids, ports, ...rest } = machine;
  const overrides: Partial<Node> = {
    ...(layer && server && { server }),
    ...(layer && server?.role === 'proxy' && { kind: 'proxy' }),

    // The slash distinguishes it from a cluster of machines that are named after the software (`kafka1`).
    cluster: layer && server ? `/${server.name}` : machine.cluster,
  };
  directory.addPorts(
    node,
    isShared
      ? [...inLayer.flatMap((counterpart) => [...counterpart.ports]), ...(server?.ports ?? [])]
      : ports,
  );
  return Object.assign(node, rest, overrides);
}

/** The nodes of a layer that stand for a machine. One without logs may appear twice, by name and by address. */
function counterparts(layer: NodeDirectory, { name, hosts }: Node, [key]: readonly string[]): Node[] {
  if (key !== undefined) return [layer.ofStream(key) ?? []].flat();
  const named = isAddress(name) ? undefined : layer.resolve(name);
  const found = [
    ...(named?.name === name ? [named] : []),
    ...[...hosts].flatMap((host) => layer.nodesAt(host)),
  ];
  return [...new Set(found)].filter(({ streams }) => streams.length === 0);
}

/**
 * Merges a cluster's only two nodes without logs if one is a name and one an address. Servers differ in which they use.
 */
function mergeUnloggedMachine(machines: NodeDirectory, missing: readonly Node[]): void {
  const named = missing.find(({ name, hosts }) => !isAddress(name) && hosts.size === 0);
  const addressed = missing.find(({ name }) => isAddress(name));
  if (missing.length === 2 && named && addressed) machines.merge(addressed, named);
}

/** One server on a machine. */
interface HostedServer {
  machine: Node;
  /** Undefined for a cluster member whose logs are not named after a known server. */
  server: KnownServer | undefined;
  streams: HintedStream[];
  /** Whether some of its logs may be another program's. The node is then not named after the server. */
  isMixed?: boolean;
}

/** Operating system logs, and side logs that any server may write. */
const GENERIC_LOG =
  /(?:^|[/_-])(?:syslog|messages|journal|kern|kernel|dmesg|auth|secure|cron|daemon|user|debug|dpkg|mail|gc|console|stdout|stderr)(?:\.\w{1,8})?$/i;

/** The servers on a machine. The main one is first and also gets the logs that belong to no server. */
function hostedServers(machine: Node, streams: readonly HintedStream[]): HostedServer[] {
  const byServer = groupBy(streams, (stream) => streamServer(stream, machine));
  const parts: HostedServer[] = [...new Set([...products().servers, ...byServer.keys()])].flatMap(
    (server) => {
      const own = server && byServer.get(server);
      return own ? { machine, server, streams: own } : [];
    },
  );
  const rest = byServer.get(undefined) ?? [];
  const [main] = parts;
  const isMember = (logs: readonly HintedStream[]): boolean =>
    logs.some(({ signals }) => hasMembershipSignals(signals));
  if (main === undefined || (main.server?.role === 'coordinator' && isMember(main.streams) && isMember(rest)))
    return [{ machine, server: undefined, streams: rest }, ...parts];
  main.streams.push(...rest);
  main.isMixed = rest.some(({ source, rawNode }) => rawNode === undefined && !GENERIC_LOG.test(source));
  return parts;
}

/**
 * The server by the program tag of the records, or else by the path. The machine's name is ignored: it may be any
 * server's.
 */
function streamServer({ server, source }: HintedStream, { name }: Node): KnownServer | undefined {
  if (server !== undefined) return server;
  const path = source.split('/');
  const at = path.findLastIndex((part) => part === name || part.startsWith(`${name}.`));
  return serverNamed(
    path
      .slice(at + 1)
      .join('/')
      .replaceAll(name, ''),
  );
}

const MEMBERSHIP_SIGNALS: readonly Signal[] = [
  'role-primary',
  'role-replica',
  'leader-elected',
  'election-started',
  'failover-started',
  'quorum-lost',
  'quorum-regained',
  'member-joined',
  'member-left',
];

/** Whether the signals of a log show that its writer is a cluster member. */
export function hasMembershipSignals(signals: { has(signal: Signal): boolean }): boolean {
  return MEMBERSHIP_SIGNALS.some((signal) => signals.has(signal));
}

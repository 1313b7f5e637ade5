import { groupBy } from '../statistics/group-by.ts';
import type { HintedSpeaker } from './group-speakers.ts';
import { KNOWN_SERVERS, type KnownServer, serverCalled } from './known-servers.ts';
import { type Node, NodeDirectory } from './node-directory.ts';
import { isOpaqueId } from './opaque-ids.ts';
import { tellsOfMembers } from './tells-of-members.ts';

/** The speakers of each node, by its name. */
export type Speakers = ReadonlyMap<string, readonly HintedSpeaker[]>;

/** One server of a machine. */
interface Part {
  machine: Node;
  /** Undefined for a member of some cluster whose logs are called after no server. */
  server: KnownServer | undefined;
  speakers: HintedSpeaker[];
}

const NUMBER = /^#\d/;

/**
 * A directory in which each of several servers that share a machine is a node of its own (`etcd@db1`, `postgres@db1`); the
 * same one where no machine has several. As one node, the server that runs would hide the one that stands still, and the
 * leaders of two clusters would make a split brain. `identify`: finds out who is who among the members of one software.
 */
export function partMachines(
  whole: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedSpeaker[]>,
  identify: (speakers: Speakers) => NodeDirectory,
): NodeDirectory {
  const heard = new Map([...members].map(([machine, speakers]) => [machine, partsOf(machine, speakers)]));
  const shared = [...heard].filter(([, parts]) => parts.length > 1);
  if (shared.length === 0) return whole;
  const servers = new Set(shared.flatMap(([, parts]) => parts.map(({ server }) => server)));
  const isOfLayer = ({ machine, server }: Part): boolean =>
    servers.has(server) &&
    (server !== undefined || shared.some(([other]) => other.family === machine.family));
  const layers = new Map(
    [...groupBy([...heard.values()].flat().filter(isOfLayer), ({ server }) => server)].map(
      ([server, parts]) =>
        [server, identify(new Map(parts.map(({ machine, speakers }) => [machine.name, speakers])))] as const,
    ),
  );
  const directory = new NodeDirectory(whole);
  for (const machine of whole.nodes) {
    // A machine without logs runs what its fellows do.
    const like = shared.find(([other]) => other.family === machine.family)?.[1];
    const parts = heard.get(machine) ?? like?.map(({ server }) => ({ machine, server, speakers: [] }));
    const nodes = (parts ?? [{ machine, server: undefined, speakers: [] }]).map((part, _, all) =>
      addPart(directory, whole, part, all.length > 1, isOfLayer(part) ? layers.get(part.server) : undefined),
    );
    if (nodes.length > 1) for (const node of nodes) node.housed = { machine, servers: nodes };
  }
  return directory;
}

/** `layer`: who is who among the servers of its software. Ids and numbers hold only there; the names of a machine are those of all that it runs. */
function addPart(
  directory: NodeDirectory,
  whole: NodeDirectory,
  { machine, server, speakers }: Part,
  isShared: boolean,
  layer: NodeDirectory | undefined,
): Node {
  const keys = speakers.map(({ key }) => key);
  const calledAs = speakers.find((speaker) => speaker.calledAs !== undefined)?.calledAs;
  const made = isShared && server ? `${server.name}@${machine.name}` : machine.name;
  const node = directory.add(calledAs ?? made, keys);
  const [host = machine.name] = machine.hosts;
  const alone = layer?.ofSpeaker(keys[0] ?? '') ?? layer?.resolve(machine.name) ?? layer?.resolve(host);
  const isId = (alias: string): boolean => isOpaqueId(alias) || NUMBER.test(alias);
  const inherited = whole.aliasesOf(machine).filter((alias) => !isShared || !isId(alias));
  const own = alone ? [...(layer?.aliasesOf(alone) ?? []), ...alone.hosts] : [];
  for (const alias of new Set([...inherited, ...machine.hosts, ...own])) directory.addAlias(node, alias);
  const { name, speakers: all, hosts, ids, ports, reports = [], ...rest } = machine;
  return Object.assign(node, rest, {
    ...(layer && server && { server }),
    reports: reports.filter((key) => keys.includes(key)),
    ports: new Set(isShared ? [...(alone?.ports ?? []), ...(server?.ports ?? [])] : ports),
    family: layer && server ? `/${server.name}` : machine.family,
  });
}

/** The servers of a machine, the main one first: what is of none, as the machine's own log, is that one's. */
function partsOf(machine: Node, speakers: readonly HintedSpeaker[]): Part[] {
  const byServer = groupBy(speakers, (speaker) => serverOf(speaker, machine));
  const parts: Part[] = [...new Set([...KNOWN_SERVERS, ...byServer.keys()])].flatMap((server) => {
    const own = server && byServer.get(server);
    return own ? { machine, server, speakers: own } : [];
  });
  const rest = byServer.get(undefined) ?? [];
  const [main] = parts;
  const isMember = (logs: readonly HintedSpeaker[]): boolean =>
    logs.some(({ rates }) => rates && tellsOfMembers(rates));
  if (
    main === undefined ||
    (main.server?.role === 'coordinator' && isMember(main.speakers) && isMember(rest))
  )
    return [{ machine, server: undefined, speakers: rest }, ...parts];
  main.speakers.push(...rest);
  return parts;
}

/** By the tag of its records, else by its path below the machine's own name, which may be that of any of its servers. */
function serverOf({ server, source, isSpokenFor }: HintedSpeaker, { name }: Node): KnownServer | undefined {
  if (isSpokenFor === true || server !== undefined) return server;
  const path = source.split('/');
  const at = path.findLastIndex((part) => part === name || part.startsWith(`${name}.`));
  return serverCalled(
    path
      .slice(at + 1)
      .join('/')
      .replaceAll(name, ''),
  );
}

import { allMatches } from '../logs/text-search.ts';
import { addressesIn, addressInHostName, hostOf, isAddress } from './address.ts';
import { localPortsIn } from './identity-hints.ts';
import { isCommonWord } from './mentions.ts';
import { baseName, isOpaqueId } from './names.ts';
import type { Node } from './node.ts';

/** Which names are one node: the answer of identity resolution. */
export class NodeDirectory {
  readonly nodes: Node[] = [];
  /** The node that each absorbed one has turned out to be. */
  readonly owners = new Map<Node, Node>();
  private readonly byStream = new Map<string, Node>();
  /** Lower-case names, ids and host names → node. */
  private readonly byAlias = new Map<string, Node>();
  /** The same → all nodes that go by it: every cluster has its server 1. */
  private readonly claimants = new Map<string, Node[]>();
  /** Addresses → the nodes of that machine (a server and its sentinel may share one). */
  private readonly byHost = new Map<string, Node[]>();
  /** Names → the address that stands beside each. */
  private readonly addresses: Map<string, string>;

  /** `before`: a directory whose place it takes. */
  constructor(before?: NodeDirectory) {
    this.addresses = new Map(before?.addresses);
  }

  /** Adds a node that speaks. */
  add(name: string, streams: readonly string[]): Node {
    const node: Node = {
      name,
      streams: [...streams],
      hosts: new Set(),
      ports: new Set(),
      cluster: baseName(name),
    };
    this.nodes.push(node);
    for (const stream of streams) this.byStream.set(stream, node);
    this.byAlias.set(name.toLowerCase(), node);
    this.claim(name.toLowerCase(), node);
    const address = addressInHostName(name);
    if (address !== undefined) this.addAlias(node, address);
    return node;
  }

  /** Adds a further name; an address may belong to several nodes of one machine, any other name to one. */
  addAlias(node: Node, alias: string): void {
    if (isAddress(alias)) {
      node.hosts.add(alias);
      const nodes = this.byHost.get(alias) ?? [];
      if (!nodes.includes(node)) this.byHost.set(alias, [...nodes, node]);
    } else this.claim(alias, node);
  }

  private claim(alias: string, node: Node): void {
    if (!this.byAlias.has(alias)) this.byAlias.set(alias, node);
    if (isOpaqueId(alias)) node.ids = (node.ids ?? new Set<string>()).add(alias);
    this.claimants.set(alias, [...(this.claimants.get(alias) ?? []), node]);
  }

  /** The node of a name; where several clusters have a member of that name, the one beside `near`. */
  private named(alias: string, near: Node | undefined): Node | undefined {
    const owner = this.byAlias.get(alias);
    if (owner === undefined || near === undefined || owner.cluster === near.cluster) return owner;
    const isOtherCluster = owner.software !== undefined && owner.software === near.software;
    const peer = this.claimants.get(alias)?.find(({ cluster }) => cluster === near.cluster);
    return peer ?? (isOtherCluster ? undefined : owner);
  }

  /** Lines put a name and an address side by side: should they be of a node that no log speaks for, it is one node. */
  addPair(name: string, address: string): void {
    this.addresses.set(name, address);
  }

  ofStream(key: string): Node | undefined {
    return this.byStream.get(key);
  }

  /** The node that a name, id, `host:port` or `#number` stands for. */
  resolve(name: string, near?: Node): Node | undefined {
    const text = name.toLowerCase();
    const direct =
      this.named(text, near) ?? (/^\d{1,4}$/.test(text) ? this.named(`#${text}`, near) : undefined);
    if (direct) return direct;
    const [address] = addressesIn(text);
    if (address) return this.atAddress(address.host, address.port, near);
    const [port] = localPortsIn(text);
    if (port !== undefined) return this.atLocalPort(port, near);
    const at = text.lastIndexOf('@');
    const named =
      this.named(hostOf(text), near) ??
      this.beforeUuid(text) ??
      (at > 0 ? this.named(hostOf(text.slice(at + 1)), near) : undefined) ??
      (text.endsWith('@localhost') ? near : undefined);
    return named && chooseServer(named, text.slice(hostOf(text).length), near);
  }

  /** A node that no log speaks for, known by its host name alone. */
  addHost(name: string): Node {
    const host = name.includes('#') ? name.replace('#', ':') : hostOf(name);
    const known = this.byAlias.get(host) ?? this.firstLabel(host) ?? this.atPairedAddress(host);
    if (known) return known;
    const unlogged: Node = { name: host, streams: [], hosts: new Set(), ports: new Set(), cluster: host };
    this.nodes.push(unlogged);
    this.byAlias.set(host, unlogged);
    return unlogged;
  }

  /** The node at the address that stands beside a name; one that no log speaks for is called by that name from then on. */
  private atPairedAddress(name: string): Node | undefined {
    const address = this.addresses.get(name);
    if (address === undefined) return undefined;
    const node = this.atAddress(address, undefined);
    if (node.streams.length === 0 && node.hosts.has(node.name)) node.name = name;
    this.byAlias.set(name, node);
    return node;
  }

  /** The node at an address; one that no log speaks for is added under its address. */
  atAddress(host: string, port: number | undefined, near?: Node): Node {
    const nodes = this.byHost.get(host) ?? [];
    if (port !== undefined && nodes.length > 0 && isUnloggedServerPort(this.nodes, nodes, port))
      return this.addHost(`${host.includes(':') ? `[${host}]` : host}#${port}`);
    const chosen = nodes.length === 1 ? nodes[0] : chooseProgram(nodes, port, near);
    if (chosen) return chosen;
    const local = host.startsWith('127.') && port !== undefined ? this.atLocalPort(port, near) : undefined;
    if (local) return local;
    const unlogged: Node = {
      name: host,
      streams: [],
      hosts: new Set([host]),
      ports: new Set(),
      cluster: host,
    };
    this.nodes.push(unlogged);
    this.byHost.set(host, [unlogged]);
    this.byAlias.set(host, unlogged);
    return unlogged;
  }

  /** The one node that serves a port on the machine of another: several nodes may run on one, as on a developer's. */
  private atLocalPort(port: number, near: Node | undefined): Node | undefined {
    const beside = near?.colocated?.servers.find(({ ports }) => ports.has(port));
    if (beside) return beside;
    const [node, ...others] = this.nodes.filter(({ ports }) => ports.has(port));
    if (node === undefined || others.length > 0) return undefined;
    const isElsewhere =
      near !== undefined &&
      near.hosts.size > 0 &&
      node.hosts.size > 0 &&
      ![...near.hosts].some((host) => node.hosts.has(host));
    return isElsewhere ? undefined : node;
  }

  /** All names and ids that a node goes by, in lower case. */
  aliasesOf(node: Node): string[] {
    return [...this.claimants].flatMap(([alias, nodes]) => (nodes.includes(node) ? alias : []));
  }

  /** Takes a node that no log speaks for as one that does: its addresses were found to be the same machine's. */
  merge(unlogged: Node, node: Node): void {
    // The model of a case is built more than once.
    if (!this.nodes.includes(unlogged)) return;
    this.nodes.splice(this.nodes.indexOf(unlogged), 1);
    this.owners.set(unlogged, node);
    for (const name of [unlogged.name, ...unlogged.hosts])
      if (this.byAlias.get(name) === unlogged) this.byAlias.delete(name);
    for (const host of unlogged.hosts) {
      this.byHost.delete(host);
      this.addAlias(node, host);
    }
  }

  /** `stock.shop.internal` is the node `stock`, if there is one. */
  firstLabel(word: string): Node | undefined {
    const dot = word.indexOf('.');
    return dot < 2 || /^[\d.]+$/.test(word) ? undefined : this.byAlias.get(word.slice(0, dot));
  }

  /** An id made of where a process listens, `worker-20261101093000-db2-45423`, names that node. */
  private inEndpointId(word: string): Node | undefined {
    const port = ENDPOINT_ID.exec(word);
    if (port === null) return undefined;
    const parts = word.slice(0, port.index).split('-');
    for (let i = 0; i < parts.length; i++) {
      const node = this.byAlias.get(parts.slice(i).join('-'));
      if (node !== undefined) return node;
    }
    return undefined;
  }

  /** An id made of a name and a UUID, as the members of a group have them, names that node. */
  private beforeUuid(word: string): Node | undefined {
    return UUID.test(word) ? this.byAlias.get(word.replace(UUID, '')) : undefined;
  }

  /** The node that a proxy's record names as its upstream. */
  upstreamIn(text: string, near?: Node): Node | undefined {
    const upstream = UPSTREAM.exec(text)?.[1];
    return upstream === undefined ? undefined : this.resolve(upstream, near);
  }

  /** All nodes that a text names, in order of appearance, each once; `near` helps where a machine has several. */
  mentionedIn(text: string, near?: Node): Node[] {
    const called = this.upstreamIn(text, near);
    if (called) return [called];
    const found: Node[] = [];
    const push = (node: Node | undefined): void => {
      if (node && !found.includes(node)) found.push(node);
    };
    for (const address of addressesIn(text)) {
      if (REQUESTER.test(text.slice(Math.max(0, address.at - 24), address.at))) continue;
      push(this.atAddress(address.host, address.port, near));
    }
    for (const port of localPortsIn(text)) push(this.atLocalPort(port, near));
    for (const match of allMatches(text, WORD)) {
      const word = match[0].toLowerCase();
      if (!COMPOUND.test(word) && (!this.byAlias.has(word) || NUMBER.test(word))) continue;
      if (isCommonWord(text, match.index, word)) continue;
      const named =
        this.named(word, near) ??
        (HOST_NAME.test(word) ? this.firstLabel(word) : undefined) ??
        this.inEndpointId(word) ??
        this.beforeUuid(word);
      if (named && !STORED.test(text.slice(Math.max(0, match.index - 16), match.index)))
        push(isOpaqueId(word) ? named : chooseServer(named, text.slice(match.index + word.length), near));
      const at = word.indexOf('@');
      if (at > 0) push(this.named(word.slice(at + 1), near));
    }
    for (const [, id = ''] of allMatches(text, NUMBERED)) push(this.named(`#${id}`, near));
    return found;
  }
}

/** A proxy names both ends: the one it calls is meant, `upstream: "http://10.0.0.5:8080/path"`. */
const UPSTREAM =
  /(?<![a-z])(?:upstream|backend)(?:_?(?:host|addr(?:ess)?|server))?"?[:=] ?"?((?:[a-z]{2,10}:\/\/)?\[[\da-f:.]{3,45}\](?::\d{2,5})?|[\w.:/@-]{3,120})/i;
/** Before an address: it is the one who asked, not the one who was asked; not so in grpc-js's `after 5.000s,remote_addr=`. */
const REQUESTER = /(?:client|(?<!\ds,)remote_addr|src|source)(?:_?(?:ip|addr(?:ess)?))?"?[:=] ?"?$/i;
/** Before a word: it names what a database holds (`database: 'shop'`, `user "shop"`), not a node that may bear the same name. */
const STORED = /(?<![\w"'-])(?:database|db|schema|table|user)(?::? |=)["'`]$/i;
/** `db1.lan`, `db.shop.svc`, not the table `shop.orders` or the event `order.paid`: a number or a hyphen in its first label, a third label, or a known end. */
const HOST_NAME =
  /^[^.]*[\d-]|\..+\.|\.(?:local|localdomain|lan|internal|home|com|net|org|io|dev|svc|test|example)$/;
/** A word of which a part may be a name. */
const COMPOUND = /[.@-]|_\w{32}$/;
/** A port at the end of an id. */
const ENDPOINT_ID = /-\d{4,5}$/;
const UUID = /[-_](?:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})$/;
const NUMBER = /^\d+$/;
/** `node 3`, `leaderId=3`, `brokerId: 3`: a number is a name only after a word that says so. */
const NUMBERED = /(?<![a-z])(?:(?:broker|node) |(?:broker|leader|node)Id[=:] ?)(\d{1,4})(?![\w.-])/gi;
/** Words that can be names: host names, ids, `rabbit@host`. */
const WORD = /[A-Za-z0-9][\w@-]*(?:\.[\w@-]+)*/g;

/** From here on ports are those from which one calls (Linux). */
const MIN_EPHEMERAL_PORT = 32_768;

/**
 * Which of the programs of one machine is meant: the one that serves the port, or its proxy where an outsider names a port
 * that none is known to serve; else the one that the stream (`near`) calls, or its fellow; else the first.
 */
export function chooseProgram(
  nodes: readonly Node[],
  port: number | undefined,
  near: Node | undefined,
): Node | undefined {
  const byPort = port === undefined ? undefined : nodes.find((node) => node.ports.has(port));
  const isPortUnknown = port !== undefined && nodes.some(({ ports }) => ports.size === 0);
  const likely = isPortUnknown ? byUsualPort(nodes, port) : nodes;
  const isCalled = ({ server }: Node): boolean => server !== undefined && server === near?.calls;
  const isPeer = ({ cluster, server }: Node): boolean =>
    cluster === near?.cluster && server?.role !== 'proxy';
  // A proxy takes whatever ports it is told.
  const isProxyPort = ({ server }: Node): boolean =>
    server?.role === 'proxy' && isPortUnknown && near?.colocated === undefined && port < MIN_EPHEMERAL_PORT;
  return byPort ?? nodes.find(isProxyPort) ?? likely.find(isCalled) ?? likely.find(isPeer) ?? likely[0];
}

/** `:2379`, `/10.0.0.1:2888`, `', port=2379`: what follows the name of a host. */
const PORT_SUFFIX = /^(?:(?:\/[\d.]{7,15})?:|['"]?(?: \([\d.]{7,15}\))?,? port[= ])(\d{2,5})(?!\d)/;

/** The server that is meant where a line calls its machine by name; `after`: what follows the name there. */
export function chooseServer(named: Node, after: string, near: Node | undefined): Node {
  if (named.colocated === undefined) return named;
  const port = PORT_SUFFIX.exec(after)?.[1];
  return chooseProgram(named.colocated.servers, port === undefined ? undefined : Number(port), near) ?? named;
}

/** Whether none of the `nodes` of a machine serves a port that others among `all` are known to serve: its log is missing. */
export function isUnloggedServerPort(all: readonly Node[], nodes: readonly Node[], port: number): boolean {
  if (nodes.some((node) => node.ports.size === 0 || node.ports.has(port))) return false;
  // A log that begins amid a life may tell one port of its node and not the other: its namesakes tell that.
  const serving = all.filter((node) => node.ports.has(port)).map(({ name }) => baseName(name));
  return (
    serving.length > 0 && !(nodes.length === 1 && nodes.some(({ name }) => serving.includes(baseName(name))))
  );
}

/** Programs that run beside a server on its machine, by a word of their names, and the port that they take unless told. */
export const COMPANIONS: readonly (readonly [word: string, port: number])[] = [
  ['sentinel', 26_379],
  ['pgbouncer', 6_432],
  ['patroni', 8_008],
  ['proxysql', 6_033],
];

/**
 * Those of the programs of one machine that may serve a port, where no line tells: a server says its port at its start alone,
 * and most logs begin long after.
 */
function byUsualPort(nodes: readonly Node[], port: number): readonly Node[] {
  const defaultPort = ({ name }: Node): number | undefined =>
    COMPANIONS.find(([word]) => name.toLowerCase().includes(word))?.[1];
  const serving = nodes.filter((node) => defaultPort(node) === port);
  const others = nodes.filter((node) => defaultPort(node) === undefined);
  return [serving, others].find(({ length }) => length > 0) ?? nodes;
}

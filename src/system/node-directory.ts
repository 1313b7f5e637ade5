import { append } from '../common/collections.ts';
import { allMatches } from '../common/text-search.ts';
import { addressesIn, addressInHostName, hostOf, isAddress, joinHostPort } from './address.ts';
import { localPortsIn } from './identity-hints.ts';
import { SystemMap } from './map.ts';
import { isCommonWord } from './mentions.ts';
import { NameWords } from './name-words.ts';
import { baseName, isOpaqueId } from './names.ts';
import type { Node } from './node.ts';
import { hasOwnLog } from './node.ts';
import { products } from './products.ts';

/** What can be asked of a directory once identity is settled. No lookup adds a node. */
export interface FrozenDirectory extends Pick<NodeDirectory, 'ofStream' | 'resolve' | 'mentionedIn' | 'map'> {
  readonly nodes: readonly Node[];
}

/**
 * Maps stream keys, names, ids and addresses to nodes. While identity is being resolved, looking up an unknown address
 * adds a node without logs. After `freeze` nothing changes.
 */
export class NodeDirectory {
  readonly nodes: Node[] = [];
  private readonly byStream = new Map<string, Node>();
  /** Lower-case name, id or host name → the first node that claimed it. */
  private readonly byAlias = new Map<string, Node>();
  /** Alias → all nodes that claim it. There may be several: every cluster has a server 1. */
  private readonly claimants = new Map<string, Node[]>();
  /** The reverse of `claimants`. */
  private readonly aliases = new Map<Node, Set<string>>();
  /** Finds the words of a text that may have a key of `byAlias`. */
  private readonly words = new NameWords();
  /** Port → the nodes that listen on it, and their base names. Built on first use. */
  private listeners: Map<number, { nodes: Node[]; baseNames: Set<string> }> | undefined;
  /** Address → the nodes on that machine. A server and its sentinel may share one. */
  private readonly byHost = new Map<string, Node[]>();
  /** Name → the address that lines pair it with. */
  private readonly addresses: Map<string, string>;

  /** The ports with which lines mention each node that is known only by its address. */
  readonly #calledPorts = new Map<Node, Set<number>>();

  private loggedCount = 0;
  private isFrozen = false;

  /** What objects, spans and metrics say about the system. */
  readonly map: SystemMap;

  /** @param before a directory that this one replaces */
  constructor(map = new SystemMap(), before?: NodeDirectory) {
    this.map = map;
    this.addresses = new Map(before?.addresses);
  }

  /** Ends identity resolution. From now on, any attempt to change the directory or one of its nodes throws. */
  freeze(): FrozenDirectory {
    this.isFrozen = true;
    for (const [node, [port = Infinity, other]] of this.#calledPorts) {
      const isMember = node.cluster !== node.name || this.listenersOn(port) !== undefined;
      if (!isMember && other === undefined && port < MIN_EPHEMERAL_PORT && !Object.isFrozen(node))
        node.peerPort = port;
    }
    // A merged node is no longer listed, but can still be reached by its ids.
    for (const node of new Set([...this.nodes, ...this.byAlias.values()])) freezeNode(node);
    Object.freeze(this.nodes);
    return this;
  }

  private checkOpen(): void {
    if (this.isFrozen) throw new TypeError('The node directory is frozen.');
  }

  /** Adds a node that has logs. */
  add(name: string, streams: readonly string[]): Node {
    this.checkOpen();
    const node: Node = {
      name,
      streams: [...streams],
      hosts: new Set(),
      ports: new Set(),
      cluster: baseName(name),
    };
    this.nodes.push(node);
    this.loggedCount += streams.length > 0 ? 1 : 0;
    for (const stream of streams) this.byStream.set(stream, node);
    this.setAlias(name.toLowerCase(), node);
    this.claim(name.toLowerCase(), node);
    const address = addressInHostName(name);
    if (address !== undefined) this.addAlias(node, address);
    return node;
  }

  /** Adds a name or an address to a node. An address may belong to several nodes on one machine. */
  addAlias(node: Node, alias: string): void {
    this.checkOpen();
    if (isAddress(alias)) {
      if (!this.nodesAt(alias).includes(node)) append(this.byHost, alias, node);
      node.hosts.add(alias);
    } else this.claim(alias, node);
  }

  /** Adds ports that a node listens on. */
  addPorts(node: Node, ports: Iterable<number>): void {
    for (const port of ports) node.ports.add(port);
    this.listeners = undefined;
  }

  /** Changes the name shown in answers. The old one remains an alias. */
  rename(node: Node, name: string): void {
    node.name = name;
    this.listeners = undefined;
  }

  /** The nodes that have an address. */
  nodesAt(address: string): readonly Node[] {
    return this.byHost.get(address) ?? [];
  }

  /** Whether only one node has logs. */
  get hasSingleLog(): boolean {
    return this.loggedCount === 1;
  }

  private listenersOn(port: number): { nodes: readonly Node[]; baseNames: ReadonlySet<string> } | undefined {
    if (this.listeners === undefined) {
      this.listeners = new Map();
      for (const node of this.nodes) {
        for (const own of node.ports) {
          const known = this.listeners.get(own) ?? { nodes: [], baseNames: new Set<string>() };
          known.nodes.push(node);
          known.baseNames.add(baseName(node.name));
          this.listeners.set(own, known);
        }
      }
    }
    return this.listeners.get(port);
  }

  /**
   * Whether a port belongs to a server whose log is missing: none of a machine's `nodes` listens on it, but others do.
   */
  private isUnloggedServerPort(nodes: readonly Node[], port: number): boolean {
    if (nodes.some((node) => node.ports.size === 0 || node.ports.has(port))) return false;
    // A log that lacks the startup may show only one of a node's ports. Nodes with the same base name show the rest.
    const serving = this.listenersOn(port)?.baseNames;
    return (
      serving !== undefined && !(nodes.length === 1 && nodes.some(({ name }) => serving.has(baseName(name))))
    );
  }

  private setAlias(alias: string, node: Node): void {
    this.byAlias.set(alias, node);
    this.words.expect(alias);
  }

  private claim(alias: string, node: Node): void {
    if (!this.byAlias.has(alias)) this.setAlias(alias, node);
    if (isOpaqueId(alias)) node.ids = (node.ids ?? new Set<string>()).add(alias);
    const own = this.aliases.get(node) ?? new Set<string>();
    if (!own.has(alias)) append(this.claimants, alias, node);
    this.aliases.set(node, own.add(alias));
  }

  /** The node for an alias. If several clusters use the alias, the one in the cluster of `near`. */
  private named(alias: string, near: Node | undefined): Node | undefined {
    const owner = this.byAlias.get(alias);
    if (owner === undefined || near === undefined || owner.cluster === near.cluster) return owner;
    const isOtherCluster = owner.software !== undefined && owner.software === near.software;
    const peer = this.claimants.get(alias)?.find(({ cluster }) => cluster === near.cluster);
    return peer ?? (isOtherCluster ? undefined : owner);
  }

  /** Records that a name and an address belong together, so that they do not become two nodes without logs. */
  addPair(name: string, address: string): void {
    this.checkOpen();
    this.addresses.set(name, address);
  }

  ofStream(key: string): Node | undefined {
    return this.byStream.get(key);
  }

  /** The node for a name, id, `host:port` or `#number`. `near` is the node that used it. */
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

  /** The node with a host name. If there is none, a node without logs is added. */
  addHost(name: string, isComponent = false): Node {
    this.checkOpen();
    const host = name.includes('#') ? name.replace('#', ':') : hostOf(name);
    const known = this.byAlias.get(host) ?? this.firstLabel(host) ?? this.atPairedAddress(host, isComponent);
    if (known) return known;
    const unlogged: Node = { name: host, streams: [], hosts: new Set(), ports: new Set(), cluster: host };
    this.nodes.push(unlogged);
    this.setAlias(host, unlogged);
    return unlogged;
  }

  /** The node at the address that is paired with a name. A node known only by that address takes the name. */
  private atPairedAddress(name: string, isComponent: boolean): Node | undefined {
    const address = this.addresses.get(name);
    if (address === undefined) return undefined;
    // An address in the map leads to a component, so following it from a component could go in a circle.
    if (isComponent && !this.byHost.has(address) && this.map.ownerOf(address)) return undefined;
    const node = this.addAddress(address);
    if (node.streams.length === 0 && node.hosts.has(node.name)) node.name = name;
    this.setAlias(name, node);
    return node;
  }

  /** The node at an address. If there is none, a node without logs is added. */
  addAddress(host: string): Node {
    this.checkOpen();
    const known = chooseProgram(this.byHost.get(host) ?? [], undefined, undefined);
    if (known) return known;
    const owner = this.map.ownerOf(host);
    if (owner !== undefined) {
      const named = this.#ofComponent(owner);
      this.addAlias(named, host);
      return named;
    }
    const node: Node = { name: host, streams: [], hosts: new Set([host]), ports: new Set(), cluster: host };
    this.nodes.push(node);
    this.byHost.set(host, [node]);
    this.setAlias(host, node);
    return node;
  }

  /** The node of a component in the map. One without logs is added, in the cluster of its service. */
  #ofComponent(name: string): Node {
    const isNew = !this.byAlias.has(name.toLowerCase());
    const node = this.byAlias.get(name.toLowerCase()) ?? this.addHost(name, true);
    if (isNew && !hasOwnLog(node)) node.cluster = baseName(this.map.serviceOf(name));
    return node;
  }

  /** The node at an address and port. Until the directory is frozen, an unknown one is added as a node without logs. */
  atAddress(host: string, port: number | undefined, near?: Node): Node | undefined {
    const nodes = this.byHost.get(host) ?? [];
    const owner =
      nodes.length > 0 || port === undefined ? undefined : this.map.ownerOf(joinHostPort(host, port));
    if (owner !== undefined && owner !== this.map.ownerOf(host))
      return this.isFrozen ? this.byAlias.get(owner.toLowerCase()) : this.#ofComponent(owner);
    if (port !== undefined && nodes.length > 0 && this.isUnloggedServerPort(nodes, port)) {
      const name = host.includes(':') ? `[${host}]` : host;
      // `addHost` drops a port after a colon, but keeps one after `#`.
      return this.isFrozen ? this.byAlias.get(`${name}:${port}`) : this.addHost(`${name}#${port}`);
    }
    const known =
      (nodes.length === 1 ? nodes[0] : chooseProgram(nodes, port, near)) ??
      (host.startsWith('127.') && port !== undefined ? this.atLocalPort(port, near) : undefined);
    const node = known ?? (this.isFrozen ? undefined : this.addAddress(host));
    if (node?.name === host && port !== undefined && !this.isFrozen)
      this.#calledPorts.set(node, (this.#calledPorts.get(node) ?? new Set<number>()).add(port));
    return node;
  }

  /**
   * The only node that listens on a port of the machine of `near`. Several nodes may share a machine, as in
   * development.
   */
  private atLocalPort(port: number, near: Node | undefined): Node | undefined {
    const beside = near?.colocated?.servers.find(({ ports }) => ports.has(port));
    if (beside) return beside;
    const [node, other] = this.listenersOn(port)?.nodes ?? [];
    if (node === undefined || other !== undefined) return undefined;
    const isElsewhere =
      near !== undefined &&
      near.hosts.size > 0 &&
      node.hosts.size > 0 &&
      ![...near.hosts].some((host) => node.hosts.has(host));
    return isElsewhere ? undefined : node;
  }

  /** All names and ids of a node, in lower case. */
  aliasesOf(node: Node): string[] {
    return [...(this.aliases.get(node) ?? [])];
  }

  /** Removes a node without logs and gives its addresses to the node that they turned out to belong to. */
  merge(unlogged: Node, node: Node): void {
    this.checkOpen();
    // A lookup by one of its ids can return a node that has already been merged.
    if (!this.nodes.includes(unlogged)) return;
    this.nodes.splice(this.nodes.indexOf(unlogged), 1);
    for (const name of [unlogged.name, ...unlogged.hosts])
      if (this.byAlias.get(name) === unlogged) this.byAlias.delete(name);
    for (const host of unlogged.hosts) {
      this.byHost.delete(host);
      this.addAlias(node, host);
    }
  }

  /** The node named by the first label of a host name: `stock` for `stock.shop.internal`. */
  firstLabel(word: string): Node | undefined {
    const dot = word.indexOf('.');
    const node = dot < 2 ? undefined : this.byAlias.get(word.slice(0, dot));
    return node && /^[\d.]+$/.test(word) ? undefined : node;
  }

  /** The node in an id that ends with a host and a port: `worker-20261101093000-db2-45423`. */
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

  /** The node in an id that consists of a name and a UUID, as those of consumer group members do. */
  private beforeUuid(word: string): Node | undefined {
    return UUID.test(word) ? this.byAlias.get(word.replace(UUID, '')) : undefined;
  }

  /** The node that a lower-case word of a text names, in full or in part. */
  private inWord(word: string, near: Node | undefined): Node | undefined {
    if (!COMPOUND.test(word))
      return this.byAlias.has(word) && !NUMBER.test(word) ? this.named(word, near) : undefined;
    const named = this.named(word, near);
    if (named) return named;
    const host = this.firstLabel(word);
    return host && HOST_NAME.test(word) ? host : (this.inEndpointId(word) ?? this.beforeUuid(word));
  }

  /** The upstream in a proxy's record. */
  upstreamIn(text: string, near?: Node): Node | undefined {
    const upstream = UPSTREAM.exec(text)?.[1];
    return upstream === undefined ? undefined : this.resolve(upstream, near);
  }

  /** The distinct nodes that a text mentions, in order of appearance. `near` is the node that wrote it. */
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
    for (const { word, start, end } of this.words.findIn(text)) {
      const named = this.inWord(word, near);
      const at = word.indexOf('@');
      if ((named === undefined && at <= 0) || isCommonWord(text, start, word)) continue;
      if (named && !STORED.test(text.slice(Math.max(0, start - 16), start)))
        push(isOpaqueId(word) ? named : chooseServer(named, text.slice(end), near));
      if (at > 0) push(this.named(word.slice(at + 1), near));
    }
    for (const [, id = ''] of allMatches(text, NUMBERED)) push(this.named(`#${id}`, near));
    return found;
  }
}

function freezeNode(node: Node): void {
  if (Object.isFrozen(node)) return;
  Object.freeze(node);
  for (const part of [
    node.streams,

    node.podsBeganMs,
    node.colocated,
    node.colocated?.servers,
  ])
    Object.freeze(part);
  for (const set of [node.hosts, node.ports, node.ids]) if (set) freezeSet(set);
  if (node.colocated) freezeNode(node.colocated.machine);
}

const REFUSE = {
  value: (): never => {
    throw new TypeError('The node is frozen.');
  },
};

/** Makes every change to a set throw, which `Object.freeze` does not. */
function freezeSet(set: Set<unknown>): void {
  Object.defineProperties(set, { add: REFUSE, delete: REFUSE, clear: REFUSE });
}

/** `upstream: "http://10.0.0.5:8080/path"`. A proxy logs both ends, and the record is about the upstream. */
const UPSTREAM =
  /(?<![a-z])(?:upstream|backend)(?:_?(?:host|addr(?:ess)?|server))?"?[:=] ?"?((?:[a-z]{2,10}:\/\/)?\[[\da-f:.]{3,45}\](?::\d{2,5})?|[\w.:/@-]{3,120})/i;
/** Precedes the address of a client. In grpc-js's `after 5.000s,remote_addr=` the address is the server's. */
const REQUESTER = /(?:client|(?<!\ds,)remote_addr|src|source)(?:_?(?:ip|addr(?:ess)?))?"?[:=] ?"?$/i;
/** Precedes a database object (`database: 'shop'`, `user "shop"`), which may have the same name as a node. */
const STORED = /(?<![\w"'-])(?:database|db|schema|table|user)(?::? |=)["'`]$/i;
/**
 * Matches `db1.lan` and `db.shop.svc`, but not the table `shop.orders` or the event `order.paid`. A host name has a
 * digit or hyphen in its first label, a third label, or a known top-level domain.
 */
const HOST_NAME =
  /^[^.]*[\d-]|\..+\.|\.(?:local|localdomain|lan|internal|home|com|net|org|io|dev|svc|test|example)$/;
/** A word that may contain a name. */
const COMPOUND = /[.@-]|_\w{32}$/;
/** A port at the end of an id. */
const ENDPOINT_ID = /-\d{4,5}$/;
const UUID = /[-_](?:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})$/;
const NUMBER = /^\d+$/;
/** `node 3`, `leaderId=3`, `brokerId: 3`. A number is an id only after such a word. */
const NUMBERED = /(?<![a-z])(?:(?:broker|node) |(?:broker|leader|node)Id[=:] ?)(\d{1,4})(?![\w.-])/gi;

/** The lowest source port that Linux gives to outgoing connections. */
const MIN_EPHEMERAL_PORT = 32_768;

/**
 * Picks one of the programs on a machine, in this order: the one that listens on the port; the proxy, if an outside
 * node uses an unknown port; the one that `near` calls; a peer of `near`; the first.
 */
function chooseProgram(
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
  // A proxy can be configured with any port.
  const isProxyPort = ({ server }: Node): boolean =>
    server?.role === 'proxy' && isPortUnknown && near?.colocated === undefined && port < MIN_EPHEMERAL_PORT;
  return byPort ?? nodes.find(isProxyPort) ?? likely.find(isCalled) ?? likely.find(isPeer) ?? likely[0];
}

/** `:2379`, `/10.0.0.1:2888`, `', port=2379`: the port after a host name. */
const PORT_SUFFIX = /^(?:(?:\/[\d.]{7,15})?:|['"]?(?: \([\d.]{7,15}\))?,? port[= ])(\d{2,5})(?!\d)/;

/** The server that a line means by the name of a shared machine. `after` is the text that follows the name. */
export function chooseServer(named: Node, after: string, near: Node | undefined): Node {
  if (named.colocated === undefined) return named;
  const port = PORT_SUFFIX.exec(after)?.[1];
  return chooseProgram(named.colocated.servers, port === undefined ? undefined : Number(port), near) ?? named;
}

/**
 * The programs on a machine that may listen on a port, by their default ports. Servers log their port only at startup,
 * which most logs do not include.
 */
function byUsualPort(nodes: readonly Node[], port: number): readonly Node[] {
  const defaultPort = ({ name }: Node): number | undefined =>
    products().companions.find(([word]) => name.toLowerCase().includes(word))?.[1];
  const serving = nodes.filter((node) => defaultPort(node) === port);
  const others = nodes.filter((node) => defaultPort(node) === undefined);
  return [serving, others].find(({ length }) => length > 0) ?? nodes;
}

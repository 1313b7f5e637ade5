import { matchesIn } from '../logs/matches-in.ts';
import { addressesIn, addressSpeltBy, hostOf, isAddress } from './address.ts';
import { chooseProgram, serverMeant } from './choose-program.ts';
import { familyOf } from './family-of.ts';
import { isAnothersPort } from './is-anothers-port.ts';
import { isCommonWord } from './is-common-word.ts';
import type { Node } from './node.ts';
import { isOpaqueId } from './opaque-ids.ts';
import { localPortsIn } from './served-ports.ts';

/** Which names are one node: the answer of identity resolution. */
export class NodeDirectory {
  readonly nodes: Node[] = [];
  /** The node that each absorbed one has turned out to be. */
  readonly owners = new Map<Node, Node>();
  private readonly byStream = new Map<string, Node>();
  /** Lower-case names, ids and host names → node. */
  private readonly byAlias = new Map<string, Node>();
  /** The same → all nodes that go by it: every cluster has its server 1. */
  private readonly namesakes = new Map<string, Node[]>();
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
      cluster: familyOf(name),
    };
    this.nodes.push(node);
    for (const stream of streams) this.byStream.set(stream, node);
    this.byAlias.set(name.toLowerCase(), node);
    this.claim(name.toLowerCase(), node);
    const address = addressSpeltBy(name);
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
    this.namesakes.set(alias, [...(this.namesakes.get(alias) ?? []), node]);
  }

  /** The node of a name; where several clusters have a member of that name, the one beside `near`. */
  private named(alias: string, near: Node | undefined): Node | undefined {
    const owner = this.byAlias.get(alias);
    if (owner === undefined || near === undefined || owner.cluster === near.cluster) return owner;
    const isStranger = owner.software !== undefined && owner.software === near.software;
    const fellow = this.namesakes.get(alias)?.find(({ cluster: family }) => family === near.cluster);
    return fellow ?? (isStranger ? undefined : owner);
  }

  /** Lines put a name and an address side by side: should they be of a node that no log speaks for, it is one node. */
  addBeside(name: string, address: string): void {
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
    return named && serverMeant(named, text.slice(hostOf(text).length), near);
  }

  /** A node that no log speaks for, known by its host name alone. */
  byHostName(name: string): Node {
    const host = name.includes('#') ? name.replace('#', ':') : hostOf(name);
    const known = this.byAlias.get(host) ?? this.firstLabel(host) ?? this.besideName(host);
    if (known) return known;
    const ghost: Node = { name: host, streams: [], hosts: new Set(), ports: new Set(), cluster: host };
    this.nodes.push(ghost);
    this.byAlias.set(host, ghost);
    return ghost;
  }

  /** The node at the address that stands beside a name; one that no log speaks for is called by that name from then on. */
  private besideName(name: string): Node | undefined {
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
    if (port !== undefined && nodes.length > 0 && isAnothersPort(this.nodes, nodes, port))
      return this.byHostName(`${host.includes(':') ? `[${host}]` : host}#${port}`);
    const chosen = nodes.length === 1 ? nodes[0] : chooseProgram(nodes, port, near);
    if (chosen) return chosen;
    const local = host.startsWith('127.') && port !== undefined ? this.atLocalPort(port, near) : undefined;
    if (local) return local;
    const ghost: Node = { name: host, streams: [], hosts: new Set([host]), ports: new Set(), cluster: host };
    this.nodes.push(ghost);
    this.byHost.set(host, [ghost]);
    this.byAlias.set(host, ghost);
    return ghost;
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
    return [...this.namesakes].flatMap(([alias, nodes]) => (nodes.includes(node) ? alias : []));
  }

  /** Takes a node that no log speaks for as one that does: its addresses were found to be the same machine's. */
  absorb(ghost: Node, node: Node): void {
    // The model of a case is built more than once.
    if (!this.nodes.includes(ghost)) return;
    this.nodes.splice(this.nodes.indexOf(ghost), 1);
    this.owners.set(ghost, node);
    for (const name of [ghost.name, ...ghost.hosts])
      if (this.byAlias.get(name) === ghost) this.byAlias.delete(name);
    for (const host of ghost.hosts) {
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
    for (const match of matchesIn(text, WORD)) {
      const word = match[0].toLowerCase();
      if (!COMPOUND.test(word) && (!this.byAlias.has(word) || NUMBER.test(word))) continue;
      if (isCommonWord(text, match.index, word)) continue;
      const named =
        this.named(word, near) ??
        (HOST_NAME.test(word) ? this.firstLabel(word) : undefined) ??
        this.inEndpointId(word) ??
        this.beforeUuid(word);
      if (named && !STORED.test(text.slice(Math.max(0, match.index - 16), match.index)))
        push(isOpaqueId(word) ? named : serverMeant(named, text.slice(match.index + word.length), near));
      const at = word.indexOf('@');
      if (at > 0) push(this.named(word.slice(at + 1), near));
    }
    for (const [, id = ''] of matchesIn(text, NUMBERED)) push(this.named(`#${id}`, near));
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

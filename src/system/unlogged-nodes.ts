import { groupBy, memoize } from '../common/collections.ts';
import { allMatches } from '../common/text-search.ts';
import { isAddress } from './address.ts';
import type { ObservedLine } from './called-servers.ts';
import { baseName } from './names.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import type { KindSigns } from './node-kinds.ts';
import { serverNamed } from './products.ts';
import { type HintedStream, ownNames } from './streams.ts';

/** `23fdbc6e96a1b56c`, `#3`. */
const MEMBER_ID = /^(?:(?=.*\d)[0-9a-f]{8,64}|#\d{1,4})$/;

/**
 * Adds a member without logs for each unknown id that is paired with an address and looks like the ids of known
 * members.
 */
export function addUnloggedById(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedStream[]>,
  pairs: readonly (readonly [id: string, address: string])[],
): void {
  const clusterByIdLength = new Map<number, string>();
  for (const [node, streams] of members)
    for (const name of ownNames(streams, node.name))
      if (MEMBER_ID.test(name)) clusterByIdLength.set(name.length, node.cluster);
  for (const [id, address] of pairs) {
    const cluster = clusterByIdLength.get(id.length);
    if (cluster === undefined || !MEMBER_ID.test(id) || directory.resolve(id) !== undefined) continue;
    if (!isAddress(address) || directory.nodesAt(address).length > 0) continue;
    const node = directory.addAddress(address);
    node.cluster = cluster;
    directory.addAlias(node, id);
  }
}

/** A word that ends in a number or a single letter, with an optional domain: `db3`, `etcd-c`, `db-0.db.svc`. */
const MEMBER = /(?<![\w.-])[a-z][\w-]{0,60}(?:\d|-[a-z])(?:\.[a-z][\w-]{0,60}){0,8}(?![\w-])/gi;
/** A field that names the callee. Group 1: the key, group 2: the name. */
const CALLEE =
  /(?<![a-z])(host|peer|target|upstream|shard|callee|dependency)"?[:=] ?["']?([a-z][\w-]{1,40})(?![\w.-]|::)/gi;
/** Precedes a call target: a key, a URL scheme or `@`. A call target needs only one similarly named node with logs. */
const CALLED_BEFORE =
  /(?:(?<![a-z])(?:host|peer|target|upstream|server|node|shard|remote|to)"?[:=] ?["']?|:\/\/|@)$/i;
const CALLED_AFTER = /^:\d{2,5}(?!\w)/;
const NO_NAME = /^(?:localhost|null|none|nil|unknown|undefined|true|false|https?|tcp|udp|unix)$/;

/** A name that belongs to no log. */
interface Candidate {
  name: string;
  /** The name as logged, possibly with a domain. */
  word: string;
  /** The nodes with logs whose names have the same shape. */
  peers: readonly Node[];
}

/**
 * Adds the nodes that error lines mention and whose logs are missing, such as a crashed machine or a deleted pod: `db3`
 * next to logs of db1 and db2, or `ledger` under a key whose other values are nodes.
 * @param hostNames the names that any line pairs with an address
 * @returns for each new member, a peer that has logs
 */
export function addUnloggedByName(
  directory: NodeDirectory,
  lines: readonly ObservedLine[],
  hostNames: readonly string[] = [],
): Map<Node, Node> {
  const found = findCandidates(directory, [...lines.map(({ text }) => text), ...hostNames]);
  const peerOf = new Map<Node, Node>();
  for (const [peers, candidates] of groupBy(found, (each) => each.peers)) {
    const [peer] = peers;
    // Threads, shards and tasks are numbered too, but there are more of them.
    if (peer === undefined || new Set(candidates.map(({ name }) => name)).size > peers.length + 1) continue;
    const haveNumericIds = peers.every((each) => directory.resolve(numberOf(each.name)) === each);
    for (const { name, word } of candidates) {
      const node = directory.addHost(name);
      node.cluster = peer.cluster;
      peerOf.set(node, peer);
      for (const alias of [word, firstLabelOf(word)]) directory.addAlias(node, alias);
      if (haveNumericIds) directory.addAlias(node, `#${numberOf(name)}`);
    }
  }
  addCallees(directory, lines);
  return peerOf;
}

function findCandidates(directory: NodeDirectory, texts: readonly string[]): Candidate[] {
  const logged = directory.nodes.filter(({ streams }) => streams.length > 0);
  const byShape = groupBy(logged, ({ name }) => shapeOf(name.toLowerCase()));
  const hasLog = loggedNameTest(directory);
  const candidateFor = memoize((word: string): Candidate | undefined => {
    const name = word.includes('.') && !byShape.has(shapeOf(word)) ? firstLabelOf(word) : word;
    const peers = byShape.get(shapeOf(name));
    return peers === undefined || hasLog(name) ? undefined : { name, word, peers };
  });
  // Most words are ids that occur once. Their first character rules them out before they reach the cache.
  const initials = new Set([...byShape.keys()].map((shape) => shape.charAt(0)));
  const found = new Map<string, Candidate>();
  for (const text of texts) {
    for (const match of allMatches(text, MEMBER)) {
      const word = match[0].toLowerCase();
      const candidate = initials.has(word.charAt(0)) ? candidateFor(word) : undefined;
      if (candidate === undefined) continue;
      const { name, peers } = candidate;
      if (peers.length > 1 || name.includes('.') || isCalled(text, match.index, word.length))
        found.set(word, candidate);
    }
  }
  return [...found.values()];
}

/** Tests whether a name has a log. A host in several shared files is a node in each: `db1@app`, `db1@syslog`. */
function loggedNameTest(directory: NodeDirectory): (name: string) => boolean {
  const hosts = new Set(
    directory.nodes.flatMap(({ name, streams }) =>
      streams.length > 0 ? name.toLowerCase().split('@', 1) : [],
    ),
  );
  return (name) => hosts.has(name) || Boolean(directory.resolve(name)?.streams.length);
}

function firstLabelOf(host: string): string {
  return host.split('.', 1)[0] ?? host;
}

/** A name with its numbers and its member letter masked. */
function shapeOf(name: string): string {
  return name.replace(/\d+/g, '#').replace(/-[a-z](?=#?(?:\.|$))/, '-@');
}

/** The number that ends a name or one of its labels. It is often the member id: `kafka2` is broker 2. */
function numberOf(name: string): string {
  return String(Number(/(?<!\d)\d{1,4}(?=\.|$)/.exec(name)?.[0]));
}

function isCalled(text: string, at: number, length: number): boolean {
  return (
    CALLED_BEFORE.test(text.slice(Math.max(0, at - 16), at)) ||
    CALLED_AFTER.test(text.slice(at + length, at + length + 7))
  );
}

/** Adds a node for each unknown value of a callee key, if at least half of its values are other nodes with logs. */
function addCallees(directory: NodeDirectory, lines: readonly ObservedLine[]): void {
  const values = new Map<string, Set<string>>();
  for (const { observer, text } of lines) {
    for (const [, key = '', value = ''] of allMatches(text, CALLEE)) {
      const name = value.toLowerCase();
      if (NO_NAME.test(name) || directory.resolve(name) === observer) continue;
      values.set(key, (values.get(key) ?? new Set<string>()).add(name));
    }
  }
  const hasLog = loggedNameTest(directory);
  for (const names of values.values()) {
    const unknown = [...names].filter((name) => !hasLog(name));
    if (unknown.length * 2 <= names.size) for (const name of unknown) directory.addHost(name);
  }
}

/**
 * Adds the owners of empty logs that are numbered or named after a server (`db2`, `db/postgresql.log`, but not
 * `error`). A quiet server may have no line in the collected period while others still mention it.
 * @returns the signs of their kinds
 */
export function addEmptyLogOwners(
  directory: NodeDirectory,
  logs: readonly { owner: string; file: string }[],
): KindSigns[] {
  if (logs.length === 0) return [];
  const byBase = groupBy(directory.nodes, ({ name }) => baseName(name));
  return logs.flatMap(({ owner, file }) => {
    const base = baseName(owner);
    const isServer = serverNamed(file) !== undefined;
    if (base === owner.toLowerCase() && !isServer) return [];
    if (directory.resolve(owner)?.streams.length) return [];
    const peer = byBase.get(base)?.[0];
    const node = directory.addHost(owner);
    node.cluster = peer?.cluster ?? base;
    return isServer ? { node, signs: file.split('/') } : [];
  });
}

import { append, groupBy, tally } from '../common/collections.ts';
import { highestFirst, increment, sum } from '../common/counting.ts';
import { cleanName } from '../common/safety/clean-text.ts';
import { isAddress } from './address.ts';
import { addCoreNames, addFolderIds, addServiceNames, nameJoinedLogs } from './aliases.ts';
import { clusterByTemplates, type TemplatesOf } from './clusters.ts';
import { displayNames, underMachines } from './display-names.ts';
import { addDeclared, addResources, separateServices, withInstanceNames } from './instances.ts';
import { groupByMachine, type StreamsByName, splitMachines } from './machines.ts';
import { SystemMap } from './map.ts';
import { baseName, isPod, workloadOf } from './names.ts';
import type { Node } from './node.ts';
import { NodeDirectory } from './node-directory.ts';
import { siteOf, sitesOf, withinSite } from './sites.ts';
import { groupStreams, type HintedStream, ownNames } from './streams.ts';
import { addUnloggedById, addUnloggedByName } from './unlogged-nodes.ts';

const MIN_PAIR_SHARE = 0.7;

/**
 * Resolves streams and names to nodes. Records with the same file and label are one node. A name that a stream logs for
 * itself is its alias, unless another claims it too. Names and addresses that lines pair are one node.
 * @param errorsOf the error records of a stream; they mention nodes whose logs are missing
 */
export function resolveNodes(
  scanned: readonly HintedStream[],
  templatesOf: TemplatesOf = () => [],
  errorsOf: (stream: string) => readonly string[] = () => [],
  emptyFiles: readonly string[] = [],
  map = new SystemMap(),
): NodeDirectory {
  const streams = withInstanceNames(scanned);
  const sites = sitesOf(streams);
  const byName = sites.length === 0 ? byNames(streams, emptyFiles) : new Map(sites.flatMap(byNamesInSite));
  const among = (some: StreamsByName): Identified =>
    identify(some, [...some.values()].flat(), templatesOf, errorsOf, map);
  const named = identify(byName, streams, templatesOf, errorsOf, map);
  const gathered = groupByMachine(named.members);
  const { directory, members } = gathered ? among(gathered) : named;
  return splitMachines(directory, members, (some) => among(some).directory);
}

interface Identified {
  directory: NodeDirectory;
  members: Map<Node, HintedStream[]>;
}

function identify(
  byName: StreamsByName,
  streams: readonly HintedStream[],
  templatesOf: TemplatesOf,
  errorsOf: (stream: string) => readonly string[],
  map: SystemMap,
): Identified {
  const directory = new NodeDirectory(map);
  const members = addStreams(directory, byName);
  addDeclared(directory);
  const pairs = pairsOf(streams, 'pairs');
  const prefixed = pairsOf(streams, 'before');
  addOwnNames(directory, members, new Map(prefixed));
  nameJoinedLogs(directory, members);
  addServiceNames(directory);
  addResources(directory, members);
  addCoreNames(directory);
  addFolderIds(directory, members);
  addPairs(directory, pairs);
  addPrefixedAddresses(directory, prefixed);
  addPairedNodes(directory, pairs);
  addUnloggedById(directory, members, pairs);
  const errors = [...members.keys()].flatMap((observer) =>
    [...new Set(observer.streams.flatMap(errorsOf))].map((text) => ({ observer, text })),
  );
  const peers = addUnloggedByName(
    directory,
    errors,
    pairs.map(([name]) => name),
  );
  // Again, for the addresses of the nodes that were just added.
  addPairs(directory, pairs);
  addPrefixedAddresses(directory, prefixed);
  clusterByTemplates([...members.keys()], templatesOf);
  for (const [unlogged, { cluster }] of peers) unlogged.cluster = cluster;
  for (const [name, address] of [...prefixed, ...pairs])
    if (isAddress(address)) directory.addPair(name, address);
  return { directory, members };
}

/** Adds a node for each name. Successive pods of one workload become one node. */
function addStreams(directory: NodeDirectory, byName: StreamsByName): Map<Node, HintedStream[]> {
  const workloads = successivePods(byName);
  const members = new Map<Node, HintedStream[]>();
  const nameOf = (own: string): string => (workloads.has(workloadOf(own)) ? workloadOf(own) : own);
  for (const [name, named] of groupBy([...byName], ([own]) => nameOf(own))) {
    const list = named.flatMap(([, own]) => own);
    const keys = list.map(({ key }) => key);
    const node = directory.add(name, keys);

    const pods = workloads.get(name);
    if (pods) node.podsBeganMs = pods.map(({ firstMs }) => firstMs);
    for (const pod of pods ?? []) directory.addAlias(node, pod.name.toLowerCase());
    members.set(node, list);
  }
  return members;
}

function byNames(
  streams: readonly HintedStream[],
  emptyFiles: readonly string[] = [],
): Map<string, HintedStream[]> {
  const groups = groupStreams(streams.filter(({ parentKey }) => parentKey === undefined));
  const leads = groups.map((group) => group.lead);
  const names = separateServices(leads, underMachines(leads, displayNames(leads, emptyFiles)));
  const byName = new Map<string, HintedStream[]>();
  const byParent = groupBy(streams, ({ parentKey }) => parentKey);
  for (const group of groups) {
    // Use the name as answers show it, so that a `nodes` filter accepts it.
    const name = cleanName(names.get(group.lead.key) ?? group.lead.key);
    const carved = group.members.flatMap(({ key }) => byParent.get(key) ?? []);
    for (const stream of [...group.members, ...carved]) append(byName, name, stream);
  }
  return byName;
}

/** Names nodes within their site and adds the site as a prefix: `eu/db-0`. */
function byNamesInSite(streams: readonly HintedStream[]): [string, HintedStream[]][] {
  const site = siteOf(streams[0]?.source ?? '');
  return [...byNames(streams.map(withinSite))].map(([name, own]) => [cleanName(site + name), own]);
}

/**
 * Adds the names and ports that nodes log for themselves. A name that several claim is dropped; an address may be
 * shared.
 * @param paired the address that follows each word in the logs
 */
function addOwnNames(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, HintedStream[]>,
  paired: ReadonlyMap<string, string>,
): void {
  const claims = new Map<string, Set<Node>>();
  for (const [node, streams] of members) {
    for (const name of ownNames(streams, node.name))
      claims.set(name, (claims.get(name) ?? new Set<Node>()).add(node));
    for (const { hints } of streams) directory.addPorts(node, hints.ports);
  }
  for (const [name, nodes] of claims) {
    if (nodes.size > 1 && !isAddress(name)) continue;
    for (const node of nodes)
      if (nodes.size === 1 || mayOwn(name, paired.get(node.name.toLowerCase())))
        directory.addAlias(node, name);
  }
}

/**
 * Whether a node may own an address that several claim: not if lines pair its name with another address. A node that
 * quotes a peer's error also claims the peer's address.
 */
function mayOwn(address: string, paired: string | undefined): boolean {
  return paired === undefined || paired === address || !isAddress(paired);
}

type Pairs = readonly (readonly [name: string, address: string])[];

function pairsOf(streams: readonly HintedStream[], kind: 'pairs' | 'before'): Pairs {
  const totals = new Map<string, number>();
  for (const stream of streams) {
    for (const [pair, n] of stream.hints[kind]) increment(totals, pair, n);
  }
  return consistentPairs(totals);
}

/**
 * Adds nodes without logs for numbered or lettered names that are each paired with an address (`cache-a
 * (10.0.0.7:11211), cache-b (..)`). Skipped if a cluster has as many members without an address, because the names may
 * be theirs.
 */
function addPairedNodes(directory: NodeDirectory, pairs: Pairs): void {
  const clusters = new Map<string, Map<string, string>>();
  for (const [name, address] of pairs) {
    const cluster = baseName(name);
    const isFree = known(directory, name) === undefined && known(directory, address) === undefined;
    if (cluster === name.toLowerCase() || !isAddress(address) || !isFree) continue;
    clusters.set(cluster, (clusters.get(cluster) ?? new Map<string, string>()).set(address, name));
  }
  const lacking = directory.nodes.filter(({ hosts }) => hosts.size === 0);
  const sizes = new Set(tally(lacking.map(({ cluster }) => cluster)).values());
  for (const [cluster, names] of clusters) {
    if (names.size < 2 || sizes.has(names.size)) continue;
    for (const [address, name] of names) {
      // A bare number is a poor display name.
      const isNumber = name.startsWith('#');
      const node = isNumber ? directory.addAddress(address) : directory.addHost(name);
      node.cluster = cluster;
      directory.addAlias(node, isNumber ? name : address);
    }
  }
}

/** If one side of a pair of name (or id) and address is a known node, makes the other side its alias. */
function addPairs(directory: NodeDirectory, pairs: Pairs): void {
  for (let round = 0; round < 2; round++) {
    for (const [name, address] of pairs) {
      const byName = known(directory, name);
      const byAddress = known(directory, address);
      if (byName && !byAddress) directory.addAlias(byName, address);
      else if (byAddress && !byName) directory.addAlias(byAddress, name);
    }
  }
}

/** Gives a node without an address the one that always follows its name, unless another node has it. */
function addPrefixedAddresses(directory: NodeDirectory, prefixed: Pairs): void {
  const addresses = new Map<Node, Set<string>>();
  for (const [word, address] of prefixed) {
    const node = directory.resolve(word) ?? directory.firstLabel(word);
    if (node === undefined || node.hosts.size > 0) continue;
    if (known(directory, address) !== undefined) continue;
    addresses.set(node, (addresses.get(node) ?? new Set<string>()).add(address));
  }
  const bearers = tally([...addresses.values()].flatMap((found) => [...found]));
  for (const [node, [address, ...others]] of addresses) {
    if (address === undefined || others.length > 0) continue;
    if (bearers.get(address) === 1) directory.addAlias(node, address);
  }
}

/** The names that are nearly always paired with the same address. A word that is paired with many is not a name. */
function consistentPairs(totals: ReadonlyMap<string, number>): [string, string][] {
  const partners = new Map<string, Map<string, number>>();
  for (const [pair, n] of totals) {
    const [name = '', address = ''] = pair.split('\0');
    const known = partners.get(name) ?? new Map<string, number>();
    partners.set(name, known.set(address, n));
  }
  return [...partners].flatMap(([name, addresses]): [string, string][] => {
    const total = sum([...addresses.values()]);
    const [best] = highestFirst(addresses);
    return best && best[1] / total >= MIN_PAIR_SHARE ? [[name, best[0]]] : [];
  });
}

function known(directory: NodeDirectory, name: string): Node | undefined {
  if (isAddress(name)) {
    const there = directory.nodesAt(name);
    return there.length === 1 ? there[0] : undefined;
  }
  return directory.resolve(name);
}

/** A pod and the times of its first and last record. */
interface Pod {
  name: string;
  firstMs: number;
  lastMs: number;
}

/** With coarse timestamps or clock skew, a pod can seem to start this long before its predecessor ended. */
const OVERLAP_MS = 1_000;

/** The workloads that ran one pod at a time, each with its pods in order. Such pods are incarnations of one node. */
function successivePods(streamsOf: ReadonlyMap<string, readonly HintedStream[]>): Map<string, Pod[]> {
  const pods = [...streamsOf]
    .filter(([name]) => isPod(name) && !streamsOf.has(workloadOf(name)))
    .map(([name, streams]) => ({
      name,
      firstMs: Math.min(...streams.map(({ stats }) => stats?.activity.firstMs ?? Number.POSITIVE_INFINITY)),
      lastMs: Math.max(...streams.map(({ stats }) => stats?.activity.lastMs ?? Number.NEGATIVE_INFINITY)),
    }))
    .sort((a, b) => a.firstMs - b.firstMs);
  const followEachOther = (own: readonly Pod[]): boolean =>
    own.length > 1 &&
    own.every(
      ({ firstMs }, i) => Number.isFinite(firstMs) && firstMs >= (own[i - 1]?.lastMs ?? firstMs) - OVERLAP_MS,
    );
  return new Map(
    [...groupBy(pods, ({ name }) => workloadOf(name))].filter(([, own]) => followEachOther(own)),
  );
}

import { cleanName } from '../safety/clean-text.ts';
import { groupBy } from '../statistics/collections.ts';
import { isAddress } from './address.ts';
import { addCompanionAddresses } from './companions.ts';
import { addCoreNames } from './core-names.ts';
import { displayNames } from './display-names.ts';
import { familyOf, workloadOf } from './family-of.ts';
import { findFamilies, type KindsOf } from './find-families.ts';
import { addFolderIds } from './folder-ids.ts';
import { gatherMachines } from './gather-machines.ts';
import { groupStreams, type HintedStream } from './group-streams.ts';
import { nameJoinedLogs } from './name-joined-logs.ts';
import type { Node } from './node.ts';
import { NodeDirectory } from './node-directory.ts';
import { addNumberedAddresses } from './numbered-addresses.ts';
import { ownNames } from './own-names.ts';
import { partMachines, type Streams } from './part-machines.ts';
import { addServedAddresses } from './served-addresses.ts';
import { addServiceNames } from './service-names.ts';
import { siteOf, sitesOf, withinSite } from './sites-of.ts';
import { successivePods } from './successive-pods.ts';
import { underMachines } from './under-machines.ts';
import { addUnheardByName } from './unheard-by-name.ts';
import { addUnheardMembers } from './unheard-members.ts';
import { addUnspokenAddresses } from './unspoken-addresses.ts';

const CLEAR_SHARE = 0.7;

/**
 * Finds out which streams and names are one node: records of one file under one name belong together; names a
 * stream gives itself are its own unless another claims them too; names that lines put side by side are one node.
 * `troublesOf`: the records of a stream that tell of trouble; they name those whose logs are missing.
 * `unwritten`: the files that are empty.
 */
export function resolveNodes(
  streams: readonly HintedStream[],
  kindsOf: KindsOf = () => [],
  troublesOf: (stream: string) => readonly string[] = () => [],
  unwritten: readonly string[] = [],
): NodeDirectory {
  const sites = sitesOf(streams);
  const byName = sites.length === 0 ? byNames(streams, unwritten) : new Map(sites.flatMap(byNamesInSite));
  const among = (some: Streams): Identified => identify(some, [...some.values()].flat(), kindsOf, troublesOf);
  const named = identify(byName, streams, kindsOf, troublesOf);
  const gathered = gatherMachines(named.members);
  const { directory, members } = gathered ? among(gathered) : named;
  return partMachines(directory, members, (some) => among(some).directory);
}

interface Identified {
  directory: NodeDirectory;
  members: Map<Node, HintedStream[]>;
}

function identify(
  byName: Streams,
  streams: readonly HintedStream[],
  kindsOf: KindsOf,
  troublesOf: (stream: string) => readonly string[],
): Identified {
  const directory = new NodeDirectory();
  const members = addStreams(directory, byName);
  addOwnNames(directory, members);
  nameJoinedLogs(directory, members);
  addServiceNames(directory);
  addCoreNames(directory);
  addFolderIds(directory, members);
  addPairs(directory, streams);
  addWordsBefore(directory, streams);
  addNamedFellows(directory, streams);
  addUnheardMembers(directory, members, pairsOf(streams));
  const troubles = [...members.keys()].flatMap((observer) =>
    [...new Set(observer.streams.flatMap(troublesOf))].map((text) => ({ observer, text })),
  );
  const fellows = addUnheardByName(
    directory,
    troubles,
    pairsOf(streams).map(([name]) => name),
  );
  // Once more, for the addresses of those that were just added.
  addPairs(directory, streams);
  addWordsBefore(directory, streams);
  addServedAddresses(directory, members);
  // Among those who are named alike, then among all of one software.
  addUnspokenAddresses(directory, members);
  findFamilies([...members.keys()], kindsOf);
  for (const [unheard, { cluster: family }] of fellows) unheard.cluster = family;
  addUnspokenAddresses(directory, members);
  addNumberedAddresses(directory, streams);
  addCompanionAddresses(directory);
  for (const kind of ['before', 'pairs'] as const)
    for (const [name, address] of pairsOf(streams, kind))
      if (isAddress(address)) directory.addBeside(name, address);
  return { directory, members };
}

/** Adds a node for each name that streams go by. */
function addStreams(directory: NodeDirectory, byName: Streams): Map<Node, HintedStream[]> {
  const workloads = successivePods(byName);
  const members = new Map<Node, HintedStream[]>();
  const nameOf = (own: string): string => (workloads.has(workloadOf(own)) ? workloadOf(own) : own);
  for (const [name, named] of groupBy([...byName], ([own]) => nameOf(own))) {
    const list = named.flatMap(([, own]) => own);
    const keys = list.map(({ key }) => key);
    const node = directory.add(name, keys);
    node.statusStreams = list.flatMap(({ key, isSpokenFor }) => (isSpokenFor ? key : []));
    const pods = workloads.get(name);
    if (pods) node.podsBeganMs = pods.map(({ firstMs }) => firstMs);
    for (const pod of pods ?? []) directory.addAlias(node, pod.name.toLowerCase());
    members.set(node, list);
  }
  return members;
}

function byNames(
  streams: readonly HintedStream[],
  unwritten: readonly string[] = [],
): Map<string, HintedStream[]> {
  const groups = groupStreams(streams.filter(({ carvedFrom }) => carvedFrom === undefined));
  const leads = groups.map((group) => group.lead);
  const names = underMachines(leads, displayNames(leads, unwritten));
  const byName = new Map<string, HintedStream[]>();
  for (const group of groups) {
    // A node is known by the name that answers show, so that a `nodes` filter accepts it.
    const name = cleanName(names.get(group.lead.key) ?? group.lead.key);
    const carved = streams.filter(({ carvedFrom }) => group.members.some(({ key }) => key === carvedFrom));
    byName.set(name, [...(byName.get(name) ?? []), ...group.members, ...carved]);
  }
  return byName;
}

/** `eu/db-0`: the name that a node has in its site, after that of the site. */
function byNamesInSite(streams: readonly HintedStream[]): [string, HintedStream[]][] {
  const site = siteOf(streams[0]?.source ?? '');
  return [...byNames(streams.map(withinSite))].map(([name, own]) => [cleanName(site + name), own]);
}

/** Names under which a node speaks of itself; a name that several claim is nobody's, an address may be shared. */
function addOwnNames(directory: NodeDirectory, members: ReadonlyMap<Node, HintedStream[]>): void {
  const claims = new Map<string, Set<Node>>();
  for (const [node, streams] of members) {
    for (const name of ownNames(streams, node.name))
      claims.set(name, (claims.get(name) ?? new Set<Node>()).add(node));
    for (const stream of streams) for (const port of stream.hints.ports) node.ports.add(port);
  }
  const told = new Map(pairsOf([...members.values()].flat(), 'before'));
  for (const [name, nodes] of claims) {
    if (nodes.size > 1 && !isAddress(name)) continue;
    for (const node of nodes)
      if (nodes.size === 1 || isItsOwn(name, told.get(node.name.toLowerCase())))
        directory.addAlias(node, name);
  }
}

/** Whether an address that several claim may be a node's: not where all name it beside another (it quotes a fellow's error). */
function isItsOwn(address: string, told: string | undefined): boolean {
  return told === undefined || told === address || !isAddress(told);
}

function pairsOf(streams: readonly HintedStream[], kind: 'pairs' | 'before' = 'pairs'): [string, string][] {
  const totals = new Map<string, number>();
  for (const stream of streams) {
    for (const [pair, n] of stream.hints[kind]) totals.set(pair, (totals.get(pair) ?? 0) + n);
  }
  return clearPairs(totals);
}

/**
 * Numbered or lettered names that no log bears, each told beside its own address (`cache-a (10.0.0.7:11211), cache-b
 * (..)`), are nodes that do not speak. Names as many as some members that lack addresses may be those members' own.
 */
function addNamedFellows(directory: NodeDirectory, streams: readonly HintedStream[]): void {
  const families = new Map<string, Map<string, string>>();
  for (const [name, address] of pairsOf(streams)) {
    const family = familyOf(name);
    const isFree = known(directory, name) === undefined && known(directory, address) === undefined;
    if (family === name.toLowerCase() || !isAddress(address) || !isFree) continue;
    families.set(family, (families.get(family) ?? new Map<string, string>()).set(address, name));
  }
  const lacking = new Map<string, number>();
  for (const { hosts, cluster: family } of directory.nodes)
    if (hosts.size === 0) lacking.set(family, (lacking.get(family) ?? 0) + 1);
  for (const [family, names] of families) {
    if (names.size < 2 || [...lacking.values()].includes(names.size)) continue;
    for (const [address, name] of names) {
      // A mere number is no name to call a node by.
      const isNumber = name.startsWith('#');
      const node = isNumber ? directory.atAddress(address, undefined) : directory.byHostName(name);
      node.cluster = family;
      directory.addAlias(node, isNumber ? name : address);
    }
  }
}

/** `id ↔ address` and `name ↔ address` pairs: what one side resolves to, the other side is too. */
function addPairs(directory: NodeDirectory, streams: readonly HintedStream[]): void {
  const pairs = pairsOf(streams);
  for (let round = 0; round < 2; round++) {
    for (const [name, address] of pairs) {
      const byName = known(directory, name);
      const byAddress = known(directory, address);
      if (byName && !byAddress) directory.addAlias(byName, address);
      else if (byAddress && !byName) directory.addAlias(byAddress, name);
    }
  }
}

/** A member whose own log gives no address has the one that its name always stands before, if that is no other's. */
function addWordsBefore(directory: NodeDirectory, streams: readonly HintedStream[]): void {
  const addresses = new Map<Node, Set<string>>();
  for (const [word, address] of pairsOf(streams, 'before')) {
    const node = directory.resolve(word) ?? directory.firstLabel(word);
    if (node === undefined || node.hosts.size > 0) continue;
    if (known(directory, address) !== undefined) continue;
    addresses.set(node, (addresses.get(node) ?? new Set<string>()).add(address));
  }
  const bearers = [...addresses.values()].flatMap((found) => [...found]);
  for (const [node, [address, ...others]] of addresses) {
    if (address === undefined || others.length > 0) continue;
    if (bearers.filter((one) => one === address).length === 1) directory.addAlias(node, address);
  }
}

/** Names that stand beside one address nearly always; a word that stands beside many is no name. */
function clearPairs(totals: ReadonlyMap<string, number>): [string, string][] {
  const partners = new Map<string, Map<string, number>>();
  for (const [pair, n] of totals) {
    const [name = '', address = ''] = pair.split('\0');
    const known = partners.get(name) ?? new Map<string, number>();
    partners.set(name, known.set(address, n));
  }
  return [...partners].flatMap(([name, addresses]): [string, string][] => {
    const total = [...addresses.values()].reduce((sum, n) => sum + n, 0);
    const [best] = [...addresses].sort((a, b) => b[1] - a[1]);
    return best && best[1] / total >= CLEAR_SHARE ? [[name, best[0]]] : [];
  });
}

function known(directory: NodeDirectory, name: string): Node | undefined {
  if (isAddress(name)) {
    const there = directory.nodes.filter((node) => node.hosts.has(name));
    return there.length === 1 ? there[0] : undefined;
  }
  return directory.resolve(name);
}

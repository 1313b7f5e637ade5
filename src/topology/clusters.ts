import { dirname } from 'node:path/posix';
import { detectServer } from '../evidence/node-identity.ts';
import type { ObservationIndex } from '../evidence/observation.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { groupBy } from '../statistics/collections.ts';
import { componentsOf } from '../statistics/components-of.ts';
import { baseName } from './names.ts';
import type { Node } from './node.ts';

/** The templates of the records of a stream, by its key; in the order in which they first came. */
export type TemplatesOf = (stream: string) => readonly number[];

const MIN_SIMILARITY = 0.5;
const MIN_TEMPLATES = 6;
const STARTUP_TEMPLATES = 3;
const MAX_COMPARED = 300;

/** Nodes whose kinds of records are mostly the same run one software: they get one family. */
export function clusterByTemplates(nodes: readonly Node[], templatesOf: TemplatesOf): void {
  const profiles = nodes
    .slice(0, MAX_COMPARED)
    .map((node) => ({ node, stem: node.cluster, ids: new Set(node.streams.flatMap(templatesOf)) }));
  profiles.forEach(({ node, stem, ids }, i) => {
    const similar = profiles.slice(0, i).find((other) => areSimilar(ids, other.ids));
    if (similar === undefined) return;
    // Services on one framework start and stop in the same words: the one that was restarted stays with its namesakes.
    const isCloserSibling = (other: (typeof profiles)[number]): boolean =>
      other.stem === stem &&
      !areSimilar(other.ids, similar.ids) &&
      similarity(ids, other.ids) > similarity(ids, similar.ids);
    if (!profiles.some((other) => other.node !== node && isCloserSibling(other)))
      node.cluster = similar.node.cluster;
  });
  for (const { node, stem, ids } of profiles) {
    const others = profiles.filter((other) => other.node !== node);
    if (others.some((other) => other.node.cluster === node.cluster)) continue;
    // One in trouble says other things than its namesakes, and goes where they have gone.
    const similar =
      others.find((other) => haveSameStartup([...ids], [...other.ids])) ??
      others.find((other) => other.stem === stem);
    node.cluster = similar?.node.cluster ?? node.cluster;
  }
}

function areSimilar(own: ReadonlySet<number>, others: ReadonlySet<number>): boolean {
  return Math.min(own.size, others.size) >= MIN_TEMPLATES && similarity(own, others) >= MIN_SIMILARITY;
}

/** The share of the smaller set that is in the other as well (overlap coefficient). */
function similarity(own: ReadonlySet<number>, others: ReadonlySet<number>): number {
  let shared = 0;
  for (const id of own) if (others.has(id)) shared++;
  return shared / Math.max(1, Math.min(own.size, others.size));
}

/** A primary and its standby have little to say in common but their start. */
function haveSameStartup(own: readonly number[], others: readonly number[]): boolean {
  return (
    Math.min(own.length, others.length) >= MIN_TEMPLATES &&
    own.slice(0, STARTUP_TEMPLATES).every((id, i) => id === others[i])
  );
}

/**
 * Gives one family to the nodes that run one known server. Without their starts a primary and its standby have no record in
 * common, and their names need not be alike.
 */
export function mergeByServer(
  nodes: readonly Node[],
  streamsOf: ReadonlyMap<Node, readonly StreamScan[]>,
): void {
  const dedicated = [...streamsOf].filter(([{ colocated }]) => colocated === undefined);
  const byServer = groupBy(dedicated, ([, own]) => detectServer(own));
  for (const [server, members] of byServer) {
    // Most of Consul's agents are clients, and have no vote.
    if (server === undefined || server === 'consul') continue;
    const clusters = members.map(([{ cluster }]) => cluster);
    for (const node of nodes) if (clusters.includes(node.cluster)) node.cluster = clusters[0] ?? node.cluster;
  }
}

/** A record that states something of nodes, as far as it matters here. */
interface Statement {
  signal: string;
  observer: Node;
  /** All nodes that it names, the stream included. */
  named: readonly Node[];
}

const MIN_LISTED = 2;
const VOTES = ['vote-granted', 'vote-refused', 'higher-term-seen'];

/**
 * Gives one family to those whom a member of a group lists beside itself, or votes on: they run one software, whatever
 * their names, and however little their logs have in common while one of them is in trouble.
 */
export function mergeListedPeers(nodes: readonly Node[], statements: readonly Statement[]): void {
  const isAlone = (node: Node): boolean =>
    !nodes.some((other) => other !== node && other.cluster === node.cluster);
  for (const { signal, observer, named } of statements) {
    const isList = signal === 'members-listed' && named.length >= MIN_LISTED && named.includes(observer);
    const isVote =
      VOTES.includes(signal) &&
      named.every(({ streams }) => streams.length > 0) &&
      [observer, ...named].some(isAlone);
    if (!isList && !isVote) continue;
    const clusters = new Set([observer, ...named].map(({ cluster }) => cluster));
    if (clusters.size < 2) continue;
    for (const node of nodes) if (clusters.has(node.cluster)) node.cluster = observer.cluster;
  }
}

/**
 * Gives each of several services on one framework a family of its own, by their names. Most of what they write is the
 * framework's, so that they pass for instances of one, and a gateway for a fellow of its backends. Where no two bear one name,
 * the names may be those of machines, and say nothing, unless one tells of another's errors.
 * @returns whether any family was parted
 */
export function splitServices(testimony: Pick<Testimony, 'observations'>): boolean {
  const applications = new Set(
    testimony.observations.find(['application-framework']).map(({ observer }) => observer),
  );
  const calls = testimony.observations.find(['upstream-failed']);
  const callEachOther = (nodes: readonly Node[]): boolean =>
    calls.some(
      ({ observer, subjects: [callee] }) =>
        callee !== undefined &&
        nodes.includes(observer) &&
        nodes.includes(callee) &&
        baseName(callee.name) !== baseName(observer.name),
    );
  const mixed = [...groupBy([...applications], ({ cluster }) => cluster).values()].filter(
    (nodes) => haveServiceNames(nodes) || callEachOther(nodes),
  );
  for (const node of mixed.flat()) node.cluster = baseName(node.name);
  return mixed.length > 0;
}

function haveServiceNames(nodes: readonly Node[]): boolean {
  const names = new Set(nodes.map(({ name }) => baseName(name)));
  return names.size > 1 && names.size < nodes.length;
}

/** Who wrote which logs, and what these state. */
export interface Testimony {
  streamsOf: ReadonlyMap<Node, readonly StreamScan[]>;
  observations: ObservationIndex;
}

/** The members of a cluster whose logs are at hand, at the least. */
const MIN_MEMBERS = 2;
const SIMULTANEOUS_MS = 2_000;
/** An id so long is nobody else's. */
const UNIQUE_ID = /^[\da-f-]{16,}$/i;

/**
 * Gives each of several clusters of one software a family of its own: the members of each speak of each other, or lie in one
 * folder, and none speaks of a member of another. Else their leaders would make a split brain, and a majority would be
 * counted among all.
 * @returns whether any family was parted
 */
export function splitClusters(nodes: readonly Node[], references: Testimony): boolean {
  const split = [...groupBy(nodes, ({ cluster }) => cluster).values()]
    .map((members) => clustersAmong(members, references))
    .filter((clusters) => clusters.length > 1 && !loseQuorumTogether(clusters, references));
  for (const clusters of split)
    clusters.forEach((cluster, i) => {
      for (const node of cluster) {
        node.software = node.cluster;
        node.cluster += `#${i + 1}`;
      }
    });
  return split.length > 0;
}

function clustersAmong(members: readonly Node[], references: Testimony): Node[][] {
  const { streamsOf } = references;
  const isCluster = (nodes: readonly Node[], minMembers = MIN_MEMBERS): boolean =>
    nodes.filter((node) => streamsOf.has(node)).length >= minMembers;
  if (!isCluster(members, 2 * MIN_MEMBERS) || !referToEachOther(members, references)) return [];
  const links = [
    ...members.map((node) => [node, ...referencedBy(node, members, references)]),
    ...groupsBySharedId(members, references),
  ];
  const folderOf = (node: Node): unknown => dirname(streamsOf.get(node)?.[0]?.source ?? `${node.name}/`);
  const byFolder = componentsOf(members, [...links, ...groupBy(members, folderOf).values()]);
  const logged = byFolder.filter((nodes) => isCluster(nodes, 1));
  if (logged.length > 1 && logged.every((nodes) => isCluster(nodes))) return logged;
  return componentsOf(members, links).filter((nodes) => isCluster(nodes));
}

/** Whether any of some nodes speaks of another that runs the same software: the replicas of a service do not. */
export function referToEachOther(nodes: readonly Node[], references: Testimony): boolean {
  return [...groupBy(nodes, ({ cluster }) => cluster).values()].some((peers) =>
    peers.some(
      (node) =>
        referencedBy(node, peers, references).length > 0 ||
        references.observations
          .find('any', { observer: node })
          .some(({ subjects }) => subjects.some((one) => peers.includes(one))),
    ),
  );
}

/** The others of whom a node speaks by name or address. A mere number may be that of a member of any cluster. */
function referencedBy(node: Node, others: readonly Node[], references: Testimony): Node[] {
  const streams = references.streamsOf.get(node) ?? [];
  const addresses = new Set(streams.flatMap(({ hints }) => [...hints.addresses.keys()]));
  const named = new Set(
    references.observations
      .find('any', { observer: node })
      .flatMap(({ subjects, text }) => subjects.filter(({ name }) => text.includes(name))),
  );
  const isAddressed = (host: string): boolean => addresses.has(host) && !node.hosts.has(host);
  return others.filter((other) => named.has(other) || [...other.hosts].some(isAddressed));
}

/** Those who speak of one id: the shards of a cluster may know each other by nothing else. */
function groupsBySharedId(members: readonly Node[], references: Testimony): Node[][] {
  const withId = members
    .flatMap((node) => references.observations.find('any', { observer: node }))
    .filter(({ attrs }) => UNIQUE_ID.test(attrs.peer ?? ''));
  return [...groupBy(withId, ({ attrs }) => attrs.peer).values()].map((group) =>
    group.map(({ observer }) => observer),
  );
}

/** Shards that speak of none but their own replicas still count one majority. */
function loseQuorumTogether(clusters: readonly Node[][], references: Testimony): boolean {
  const losses = references.observations.find(['quorum-lost']).flatMap(({ observer, timeMs }) => {
    const cluster = clusters.find((nodes) => nodes.includes(observer));
    return cluster ? { cluster, timeMs } : [];
  });
  return losses.some(({ cluster, timeMs }, i) => {
    const next = losses[i + 1];
    return next !== undefined && next.cluster !== cluster && next.timeMs - timeMs <= SIMULTANEOUS_MS;
  });
}

import { dirname } from 'node:path/posix';
import { connectedComponents, groupBy } from '../statistics/collections.ts';
import { baseName } from './names.ts';
import type { Node } from './node.ts';
import { products } from './products.ts';
import type { HintedStream } from './streams.ts';

/** The template ids of a stream, in order of first appearance. */
export type TemplatesOf = (stream: string) => readonly number[];

const MIN_SIMILARITY = 0.5;
const MIN_TEMPLATES = 6;
const STARTUP_TEMPLATES = 3;
const MAX_COMPARED = 300;

/** Puts nodes whose templates are mostly the same into one cluster, because they run the same software. */
export function clusterByTemplates(nodes: readonly Node[], templatesOf: TemplatesOf): void {
  const profiles = nodes
    .slice(0, MAX_COMPARED)
    .map((node) => ({ node, stem: node.cluster, ids: new Set(node.streams.flatMap(templatesOf)) }));
  profiles.forEach(({ node, stem, ids }, i) => {
    const similar = profiles.slice(0, i).find((other) => areSimilar(ids, other.ids));
    if (similar === undefined) return;
    // Services on one framework log the same startup and shutdown lines. A restarted instance stays with its own
    // service.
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
    // A failing node logs other templates than its siblings, so it follows them by startup or by name.
    const similar =
      others.find((other) => haveSameStartup([...ids], [...other.ids])) ??
      others.find((other) => other.stem === stem);
    node.cluster = similar?.node.cluster ?? node.cluster;
  }
}

function areSimilar(own: ReadonlySet<number>, others: ReadonlySet<number>): boolean {
  return Math.min(own.size, others.size) >= MIN_TEMPLATES && similarity(own, others) >= MIN_SIMILARITY;
}

/** The overlap coefficient: the share of the smaller set that is also in the other. */
function similarity(own: ReadonlySet<number>, others: ReadonlySet<number>): number {
  let shared = 0;
  for (const id of own) if (others.has(id)) shared++;
  return shared / Math.max(1, Math.min(own.size, others.size));
}

/** A primary and its standby share little except their first lines. */
function haveSameStartup(own: readonly number[], others: readonly number[]): boolean {
  return (
    Math.min(own.length, others.length) >= MIN_TEMPLATES &&
    own.slice(0, STARTUP_TEMPLATES).every((id, i) => id === others[i])
  );
}

/**
 * Merges the clusters of nodes that run the same known server. Without their startup lines a primary and its standby
 * share no template, and their names may differ.
 */
export function mergeByServer(nodes: readonly Node[], servers: ReadonlyMap<Node, string | undefined>): void {
  const dedicated = [...servers].filter(([{ colocated }]) => colocated === undefined);
  for (const [server, members] of groupBy(dedicated, ([, name]) => name)) {
    if (server === undefined || products().mostlyClients.has(server)) continue;
    const clusters = members.map(([{ cluster }]) => cluster);
    for (const node of nodes) if (clusters.includes(node.cluster)) node.cluster = clusters[0] ?? node.cluster;
  }
}

/** The part of an observation that clustering needs. */
interface Statement {
  readonly signal: string;
  readonly text: string;
  readonly timeMs: number;
  readonly attrs: { readonly peer?: string | undefined };
  readonly observer: Node;
  /** The other nodes that it is about. */
  readonly subjects: readonly Node[];
  /** All nodes that it names, including the observer. */
  readonly named: readonly Node[];
}

/** The logs and statements from which references between nodes are read. */
interface References {
  streamsOf: ReadonlyMap<Node, readonly HintedStream[]>;
  /** The statements of each observer. */
  statementsOf: ReadonlyMap<Node, readonly Statement[]>;
}

/**
 * Corrects the clusters by what the nodes log about each other.
 * @param statements in time order
 * @returns whether any cluster was split, which can change the node that a name or a numeric id refers to
 */
export function refineClusters(
  nodes: readonly Node[],
  streamsOf: References['streamsOf'],
  statements: readonly Statement[],
): boolean {
  mergeListedPeers(nodes, statements);
  const hasSplitServices = splitServices(statements);
  return splitClusters(nodes, streamsOf, statements) || hasSplitServices;
}

const MIN_LISTED = 2;
const VOTES = ['vote-granted', 'vote-refused', 'higher-term-seen'];

/**
 * Merges the clusters of nodes that are in one membership list or take part in one vote. They are peers even if their
 * names differ and a failure makes their logs look different.
 */
export function mergeListedPeers(
  nodes: readonly Node[],
  statements: readonly Pick<Statement, 'signal' | 'observer' | 'named'>[],
): void {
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
 * Splits services that share a framework into one cluster per base name. Most of their lines come from the framework,
 * so they look like instances of one service, and a gateway like a peer of its backends. If all base names differ, they
 * may be host names, and count only if one node reports the errors of another.
 * @returns whether any cluster was split
 */
function splitServices(statements: readonly Statement[]): boolean {
  const applications = new Set(
    statements.filter(({ signal }) => signal === 'application-framework').map(({ observer }) => observer),
  );
  const calls = statements.filter(({ signal }) => signal === 'upstream-failed');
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

/** A cluster needs this many members with logs. */
const MIN_MEMBERS = 2;
const SIMULTANEOUS_MS = 2_000;
/** An id this long is globally unique. */
const UNIQUE_ID = /^[\da-f-]{16,}$/i;

/**
 * Splits separate clusters of the same software. The members of each refer to each other or share a folder, and none
 * refers to a member of another. Otherwise their leaders would look like a split brain, and majorities would be
 * miscounted.
 * @returns whether any cluster was split
 */
function splitClusters(
  nodes: readonly Node[],
  streamsOf: References['streamsOf'],
  statements: readonly Statement[],
): boolean {
  const references = { streamsOf, statementsOf: groupBy(statements, ({ observer }) => observer) };
  const split = [...groupBy(nodes, ({ cluster }) => cluster).values()]
    .map((members) => clustersAmong(members, references))
    .filter((clusters) => clusters.length > 1 && !loseQuorumTogether(clusters, statements));
  for (const clusters of split)
    clusters.forEach((cluster, i) => {
      for (const node of cluster) {
        node.software = node.cluster;
        node.cluster += `#${i + 1}`;
      }
    });
  return split.length > 0;
}

function clustersAmong(members: readonly Node[], references: References): Node[][] {
  const { streamsOf } = references;
  const isCluster = (nodes: readonly Node[], minMembers = MIN_MEMBERS): boolean =>
    nodes.filter((node) => streamsOf.has(node)).length >= minMembers;
  if (!isCluster(members, 2 * MIN_MEMBERS) || !referToEachOther(members, references)) return [];
  const links = [
    ...members.map((node) => [node, ...referencedBy(node, members, references)]),
    ...groupsBySharedId(members, references),
  ];
  const folderOf = (node: Node): unknown => dirname(streamsOf.get(node)?.[0]?.source ?? `${node.name}/`);
  const byFolder = connectedComponents(members, [...links, ...groupBy(members, folderOf).values()]);
  const logged = byFolder.filter((nodes) => isCluster(nodes, 1));
  if (logged.length > 1 && logged.every((nodes) => isCluster(nodes))) return logged;
  return connectedComponents(members, links).filter((nodes) => isCluster(nodes));
}

/** Whether any of the nodes refers to a peer among them. Instances of a stateless service do not. */
export function referToEachOther(nodes: readonly Node[], references: References): boolean {
  return [...groupBy(nodes, ({ cluster }) => cluster).values()].some((peers) =>
    peers.some(
      (node) =>
        referencedBy(node, peers, references).length > 0 ||
        references.statementsOf
          .get(node)
          ?.some(({ subjects }) => subjects.some((one) => peers.includes(one))),
    ),
  );
}

/**
 * The nodes that a node refers to by name or address. A numeric id does not count, because every cluster has the same.
 */
function referencedBy(node: Node, others: readonly Node[], references: References): Node[] {
  const streams = references.streamsOf.get(node) ?? [];
  const addresses = new Set(streams.flatMap(({ hints }) => [...hints.addresses.keys()]));
  const named = new Set(
    references.statementsOf
      .get(node)
      ?.flatMap(({ subjects, text }) => subjects.filter(({ name }) => text.includes(name))),
  );
  const isAddressed = (host: string): boolean => addresses.has(host) && !node.hosts.has(host);
  return others.filter((other) => named.has(other) || [...other.hosts].some(isAddressed));
}

/** Groups of nodes that mention the same unique id. It may be the only link between the shards of a cluster. */
function groupsBySharedId(members: readonly Node[], references: References): Node[][] {
  const withId = members
    .flatMap((node) => references.statementsOf.get(node) ?? [])
    .filter(({ attrs }) => UNIQUE_ID.test(attrs.peer ?? ''));
  return [...groupBy(withId, ({ attrs }) => attrs.peer).values()].map((group) =>
    group.map(({ observer }) => observer),
  );
}

/** Shards that mention only their own replicas still share one quorum. */
function loseQuorumTogether(clusters: readonly Node[][], statements: readonly Statement[]): boolean {
  const losses = statements
    .filter(({ signal }) => signal === 'quorum-lost')
    .flatMap(({ observer, timeMs }) => {
      const cluster = clusters.find((nodes) => nodes.includes(observer));
      return cluster ? { cluster, timeMs } : [];
    });
  return losses.some(({ cluster, timeMs }, i) => {
    const next = losses[i + 1];
    return next !== undefined && next.cluster !== cluster && next.timeMs - timeMs <= SIMULTANEOUS_MS;
  });
}

import { dirname } from 'node:path/posix';
import type { Signal } from '../catalog/patterns/names.ts';
import { append, connectedComponents, groupBy } from '../common/collections.ts';
import { median } from '../common/statistics/quantile.ts';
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

/** The templates of a node. */
interface Profile {
  node: Node;
  /** Its place in the list of profiles. */
  index: number;
  /** Its cluster by name. */
  stem: string;
  /** Distinct, in order of first appearance. */
  ids: readonly number[];
  /** The number of templates that it shares with each profile up to itself. */
  shared: Int32Array;
}

/** Puts nodes whose templates are mostly the same into one cluster, because they run the same software. */
export function clusterByTemplates(nodes: readonly Node[], templatesOf: TemplatesOf): void {
  const profiles = profilesOf(nodes.slice(0, MAX_COMPARED), templatesOf);
  const byStem = groupBy(profiles, ({ stem }) => stem);
  for (const own of profiles) {
    const similar = profiles.find((other) => other.index < own.index && areSimilar(own, other));
    if (similar === undefined) continue;
    // Services on one framework log the same startup and shutdown lines. A restarted instance stays with its own
    // service.
    const isCloserSibling = (other: Profile): boolean =>
      other !== own && !areSimilar(other, similar) && similarity(own, other) > similarity(own, similar);
    if (!byStem.get(own.stem)?.some(isCloserSibling)) own.node.cluster = similar.node.cluster;
  }
  for (const { node, stem, ids } of profiles) {
    if (profiles.some((other) => other.node !== node && other.node.cluster === node.cluster)) continue;
    // A failing node logs other templates than its siblings, so it follows them by startup or by name.
    const similar =
      profiles.find((other) => other.node !== node && haveSameStartup(ids, other.ids)) ??
      byStem.get(stem)?.find((other) => other.node !== node);
    node.cluster = similar?.node.cluster ?? node.cluster;
  }
}

function profilesOf(nodes: readonly Node[], templatesOf: TemplatesOf): Profile[] {
  const writers = new Map<number, number[]>();
  return nodes.map((node, index) => {
    const ids = [...new Set(node.streams.flatMap(templatesOf))];
    const shared = new Int32Array(index + 1);
    for (const id of ids) {
      append(writers, id, index);
      for (const other of writers.get(id) ?? []) shared[other] = (shared[other] ?? 0) + 1;
    }
    return { node, index, stem: node.cluster, ids, shared };
  });
}

function areSimilar(a: Profile, b: Profile): boolean {
  return Math.min(a.ids.length, b.ids.length) >= MIN_TEMPLATES && similarity(a, b) >= MIN_SIMILARITY;
}

/** The overlap coefficient: the share of the smaller set that is also in the other. */
function similarity(a: Profile, b: Profile): number {
  const shared = a.index > b.index ? a.shared[b.index] : b.shared[a.index];
  return (shared ?? 0) / Math.max(1, Math.min(a.ids.length, b.ids.length));
}

/** Whether two nodes begin with the same templates. A primary and its standby share little else. */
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
    const clusters = new Set(members.map(([{ cluster }]) => cluster));
    const [first] = clusters;
    for (const node of nodes) if (clusters.has(node.cluster)) node.cluster = first ?? node.cluster;
  }
}

/** The part of an observation that clustering needs. */
interface Statement {
  readonly signal: Signal;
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
const VOTES: readonly Signal[] = ['vote-granted', 'vote-refused', 'higher-term-seen'];

/**
 * Merges the clusters of nodes that are in one membership list or take part in one vote. They are peers even if their
 * names differ and a failure makes their logs look different.
 */
export function mergeListedPeers(
  nodes: readonly Node[],
  statements: readonly Pick<Statement, 'signal' | 'observer' | 'named'>[],
): void {
  const members = groupBy(nodes, ({ cluster }) => cluster);
  const isAlone = (node: Node): boolean => !members.get(node.cluster)?.some((other) => other !== node);
  for (const { signal, observer, named } of statements) {
    const isList = signal === 'members-listed' && named.length >= MIN_LISTED && named.includes(observer);
    const isVote =
      VOTES.includes(signal) &&
      named.every(({ streams }) => streams.length > 0) &&
      [observer, ...named].some(isAlone);
    if (!isList && !isVote) continue;
    for (const { cluster } of named) {
      if (cluster === observer.cluster || !members.has(cluster)) continue;
      // Moving the smaller cluster keeps a long chain of merges linear.
      const isLarger = (members.get(cluster)?.length ?? 0) > (members.get(observer.cluster)?.length ?? 0);
      const [from, to] = isLarger ? [observer.cluster, cluster] : [cluster, observer.cluster];
      for (const node of members.get(from) ?? []) {
        node.cluster = to;
        append(members, to, node);
      }
      members.delete(from);
    }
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
  const calls = statements.filter(
    ({ signal, observer, subjects: [callee] }) =>
      signal === 'upstream-failed' &&
      callee?.cluster === observer.cluster &&
      applications.has(observer) &&
      applications.has(callee) &&
      baseName(callee.name) !== baseName(observer.name),
  );
  const calling = new Set(calls.map(({ observer }) => observer.cluster));
  const mixed = [...groupBy(applications, ({ cluster }) => cluster)].filter(
    ([cluster, nodes]) => haveServiceNames(nodes) || calling.has(cluster),
  );
  for (const node of mixed.flatMap(([, nodes]) => nodes)) node.cluster = baseName(node.name);
  return mixed.length > 0;
}

function haveServiceNames(nodes: readonly Node[]): boolean {
  const names = new Set(nodes.map(({ name }) => baseName(name)));
  return names.size > 1 && names.size < nodes.length;
}

/** A cluster needs this many members with logs. */
const MIN_MEMBERS = 2;
const SIMULTANEOUS_MS = 2_000;
/** An id that is long enough to be globally unique. */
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
  const losses = statements.filter(({ signal }) => signal === 'quorum-lost');
  const split = [...groupBy(nodes, ({ cluster }) => cluster).values()]
    .map((members) => clustersAmong(members, references))
    .filter(
      (clusters) =>
        clusters.length > 1 && !loseQuorumTogether(clusters, losses) && !appearTogether(clusters, statements),
    );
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
  const referencedBy = referenceFinder(members, references);
  const links = [
    ...members.map((node) => [node, ...referencedBy(node)]),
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
  return [...groupBy(nodes, ({ cluster }) => cluster).values()].some((peers) => {
    const referencedBy = referenceFinder(peers, references);
    const all = new Set(peers);
    return peers.some(
      (node) =>
        referencedBy(node).length > 0 ||
        references.statementsOf.get(node)?.some(({ subjects }) => subjects.some((one) => all.has(one))),
    );
  });
}

/**
 * Returns a function for those of the `members` that a node refers to by name or address, possibly with repeats. A
 * numeric id does not count, because every cluster has the same.
 */
function referenceFinder(members: readonly Node[], references: References): (node: Node) => Node[] {
  const all = new Set(members);
  const byHost = new Map<string, Node[]>();
  for (const member of members) for (const host of member.hosts) append(byHost, host, member);
  return (node) => {
    const found: Node[] = [];
    for (const { subjects, text } of references.statementsOf.get(node) ?? [])
      for (const subject of subjects)
        if (all.has(subject) && text.includes(subject.name)) found.push(subject);
    for (const { hints } of references.streamsOf.get(node) ?? [])
      for (const host of hints.addresses.keys())
        if (!node.hosts.has(host)) found.push(...(byHost.get(host) ?? []));
    return found;
  };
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

/** The number of groups that `appearTogether` needs. Fewer may coincide by chance. */
const MIN_COINCIDING = 5;
/** Members find each other within this time from the start of the logs. */
const FORMATION_MS = 40_000;
/** Peers notice one event within this time. */
const SAME_EVENT_MS = 10_000;

/**
 * Whether the members of most groups first mention each other at one time, well into the logs. That is one large cluster
 * that lost many members at once: each was reported only by the few that talked to it.
 */
function appearTogether(clusters: readonly Node[][], statements: readonly Statement[]): boolean {
  if (clusters.length < MIN_COINCIDING) return false;
  const clusterOf = new Map(clusters.flatMap((nodes) => nodes.map((node) => [node, nodes] as const)));
  const firstMentions = new Map<Node[], number>();
  for (const { observer, subjects, timeMs } of statements) {
    const cluster = clusterOf.get(observer);
    if (cluster && !firstMentions.has(cluster) && subjects.some((node) => clusterOf.get(node) === cluster))
      firstMentions.set(cluster, timeMs);
  }
  const times = [...firstMentions.values()];
  const usualMs = median(times);
  const together = times.filter((timeMs) => Math.abs(timeMs - usualMs) <= SAME_EVENT_MS);
  return together.length * 2 > clusters.length && usualMs - (statements[0]?.timeMs ?? usualMs) > FORMATION_MS;
}

/** Whether two groups lose quorum at the same time, which shows that they are shards of one cluster. */
function loseQuorumTogether(clusters: readonly Node[][], quorumLosses: readonly Statement[]): boolean {
  const clusterOf = new Map(clusters.flatMap((nodes) => nodes.map((node) => [node, nodes] as const)));
  const losses = quorumLosses.flatMap(({ observer, timeMs }) => {
    const cluster = clusterOf.get(observer);
    return cluster ? { cluster, timeMs } : [];
  });
  return losses.some(({ cluster, timeMs }, i) => {
    const next = losses[i + 1];
    return next !== undefined && next.cluster !== cluster && next.timeMs - timeMs <= SIMULTANEOUS_MS;
  });
}

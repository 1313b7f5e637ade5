import { basename, dirname } from 'node:path/posix';
import { append, connectedComponents, groupBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { referToEachOther } from '../../../system/clusters.ts';
import { foldersAbove } from '../../../system/display-names.ts';
import type { Node } from '../../../system/node.ts';
import { protocolCalledIn } from '../../../system/products.ts';
import type { Observation } from '../observations/observation.ts';
import type { StreamScan } from '../pass/stream-scan.ts';
import type { ClusterEvidence } from './evidence.ts';

/** Logs that end this close together were collected at the same time. */
const SAME_END_MS = 2_000;
const SAME_START_MS = 20_000;
const MAX_GAP_MS = 60_000;
/** A group that logs this long, with `MIN_LATE_RECORDS` in the last quarter, was still active when its logs ended. */
const MIN_ACTIVE_MS = 20_000;
const MIN_LATE_RECORDS = 5;

/** A name that may also be an ordinary word: `queue 'orders'`, `serving peer/client/metrics`. */
const PLAIN_WORD = /^[a-z]+$/i;

/** Some nodes and the time range of their logs. */
interface Presence {
  nodes: readonly Node[];
  startMs: number;
  endMs: number;
}

/** Related nodes, and when and where they logged. It grows as other groups join it. */
interface Group extends Presence {
  nodes: Node[];
  /** The folders of their logs. */
  folders: Set<string>;
  /** Like `folders`, with the parent in place of a folder that is named after its node. */
  parentFolders: Set<string>;
}

type StreamsOf = ReadonlyMap<Node, readonly StreamScan[]>;

/**
 * Splits nodes into independent systems. Two systems do not mention each other, run different software, and either were
 * collected at different times or are separate clusters. The end of one system's logs is then no outage, although the
 * logs of another go on. Quiet or unrelated nodes join the system that shares their folder or starts closest to them.
 */
export function splitSystems(input: ClusterEvidence, streamsOf: StreamsOf): (readonly Node[])[] {
  const all = relatedGroups(input, streamsOf);
  const clusters = independentClusters(input, streamsOf, all);
  // An outage of an entire cluster shows only next to nodes that keep logging.
  const independent = clusters.some((nodes) => endsEarly(input, nodes)) ? [] : clusters;
  const apart = new Set(independent.flat());
  const groups = all
    .filter((nodes) => !nodes.some((node) => apart.has(node)))
    .map((nodes) => groupOf(input, streamsOf, nodes));
  const quiet = groups.filter((group) => !isActive(input, group));
  const active = mergeByStart(mergeByEnd(groups.filter((group) => isActive(input, group))));
  const systems = active.filter(({ nodes }) => nodes.length > 1);
  for (const other of [...active.filter(({ nodes }) => nodes.length === 1), ...quiet]) {
    const possible = systems.filter((system) => overlap(system, other));
    const beside = possible.filter((system) => shareFolder(system, other));
    const home = nearest(beside.length > 0 ? beside : possible, other);
    if (home) absorb(home, other);
    else systems.push(other);
  }
  return [...systems.map(({ nodes }) => nodes), ...independent];
}

/**
 * Connected groups of nodes. Two nodes are linked if one mentions the other, both mention a third, or they are peers.
 */
function relatedGroups(input: ClusterEvidence, streamsOf: StreamsOf): Node[][] {
  const links: Node[][] = [];
  const timed = memoize((node: Node) => ({ node, ...presenceOf(input, [node]) }));
  for (const sharers of nodesByFeature(input, streamsOf).values()) {
    if (sharers.size < 2) continue;
    let chain: Node[] = [];
    let chainEndMs = -Infinity;
    for (const { node, startMs, endMs } of [...sharers].map(timed).sort((a, b) => a.startMs - b.startMs)) {
      // A shared feature is a coincidence if the logs are more than a minute apart.
      if (startMs > chainEndMs + MAX_GAP_MS) {
        chain = [];
        links.push(chain);
      }
      chain.push(node);
      chainEndMs = Math.max(chainEndMs, endMs);
    }
  }
  return connectedComponents(input.nodes, links);
}

/** The nodes that share each feature: a cluster, a machine, an address or a mentioned node. */
function nodesByFeature(
  { nodes, observations }: ClusterEvidence,
  streamsOf: StreamsOf,
): Map<unknown, Set<Node>> {
  const sharers = new Map<unknown, Set<Node>>();
  const share = (feature: unknown, node: Node): void => {
    if (streamsOf.has(node)) sharers.set(feature, (sharers.get(feature) ?? new Set<Node>()).add(node));
  };
  for (const node of nodes) {
    share(node.cluster, node);
    if (node.colocated) share(node.colocated.machine, node);
    for (const host of node.hosts) share(host, node);
    for (const { hints } of streamsOf.get(node) ?? [])
      for (const address of hints.addresses.keys()) share(address, node);
  }
  for (const { observer, named } of observations)
    for (const other of named)
      if (!PLAIN_WORD.test(other.name)) for (const node of [observer, other]) share(other, node);
  const servers = groupBy(nodes, ({ protocol }) => protocol);
  for (const [protocol, calls] of groupBy(protocolsCalled(observations), ([, called]) => called)) {
    const called = servers.get(protocol);
    if (called) for (const node of [...called, ...calls.map(([client]) => client)]) share(called, node);
  }
  return sharers;
}

/** The protocol of each application whose errors come from a known client library. */
function protocolsCalled(observations: ClusterEvidence['observations']): Map<Node, string> {
  const called = new Map<Node, string>();
  for (const excerpt of observations) {
    if (excerpt.tone !== 'bad' || excerpt.observer.kind !== undefined || called.has(excerpt.observer))
      continue;
    const protocol = protocolCalledIn(excerpt);
    if (protocol !== undefined) called.set(excerpt.observer, protocol);
  }
  return called;
}

function groupOf(input: ClusterEvidence, streamsOf: StreamsOf, nodes: readonly Node[]): Group {
  const logs = nodes.flatMap((node) => (streamsOf.get(node) ?? []).map(({ source }) => ({ node, source })));
  return {
    ...presenceOf(input, nodes),
    nodes: [...nodes],
    folders: new Set(logs.map(({ source }) => dirname(source))),
    parentFolders: new Set(logs.map(({ node, source }) => parentFolder(source, node))),
  };
}

function presenceOf({ activity, startMs, endMs }: ClusterEvidence, nodes: readonly Node[]): Presence {
  const times = nodes.flatMap((node) => activity.get(node) ?? []);
  if (times.length === 0) return { nodes, startMs, endMs };
  return {
    nodes,
    startMs: Math.min(...times.map(({ firstMs }) => firstMs)),
    endMs: Math.max(...times.map(({ lastMs }) => lastMs)),
  };
}

function isActive({ activity }: ClusterEvidence, { nodes, startMs, endMs }: Presence): boolean {
  const fromMs = endMs - (endMs - startMs) / 4;
  const records = sumBy(nodes, (node) => activity.get(node)?.count(fromMs, endMs) ?? 0);
  return endMs - startMs >= MIN_ACTIVE_MS && records >= MIN_LATE_RECORDS;
}

function endsEarly(input: ClusterEvidence, nodes: readonly Node[]): boolean {
  const span = presenceOf(input, nodes);
  return isActive(input, span) && input.endMs - span.endMs > MIN_ACTIVE_MS;
}

function mergeByEnd(groups: readonly Group[]): Group[] {
  const taken: Group[] = [];
  for (const group of [...groups].sort((a, b) => a.endMs - b.endMs)) {
    const before = taken.at(-1);
    if (before && group.endMs - before.endMs <= SAME_END_MS) absorb(before, group);
    else taken.push(group);
  }
  return taken;
}

/** Merges groups that share a folder and start together, even if some stop early, since that may be the incident. */
function mergeByStart(groups: readonly Group[]): Group[] {
  const begun: Group[] = [];
  for (const group of groups) {
    const home = begun.find(
      (other) => Math.abs(other.startMs - group.startMs) <= SAME_START_MS && shareFolder(other, group),
    );
    if (home) absorb(home, group);
    else begun.push(group);
  }
  return begun;
}

/** Moves the nodes of another group into a group. */
function absorb(group: Group, other: Group): void {
  for (const node of other.nodes) group.nodes.push(node);
  for (const folder of other.folders) group.folders.add(folder);
  for (const folder of other.parentFolders) group.parentFolders.add(folder);
  group.startMs = Math.min(group.startMs, other.startMs);
  group.endMs = Math.max(group.endMs, other.endMs);
}

function overlap(a: Group, b: Group): boolean {
  return a.startMs <= b.endMs + MAX_GAP_MS && b.startMs <= a.endMs + MAX_GAP_MS;
}

function shareFolder(a: Group, b: Group): boolean {
  // Two lone nodes are not a system just because their folders are siblings.
  const key = a.nodes.length === 1 && b.nodes.length === 1 ? 'folders' : 'parentFolders';
  const [few, many] = a[key].size < b[key].size ? [a[key], b[key]] : [b[key], a[key]];
  for (const folder of few) if (many.has(folder)) return true;
  return false;
}

/** The folder of a log, or its parent if the folder is named after the node. */
function parentFolder(source: string, { name, colocated }: Node): string {
  const folder = dirname(source);
  return basename(folder) === (colocated?.machine.name ?? name) ? dirname(folder) : folder;
}

function nearest(systems: readonly Group[], { startMs }: Group): Group | undefined {
  const distance = (system: Group): number => Math.abs(system.startMs - startMs);
  return systems.reduce<Group | undefined>(
    (best, system) => (best && distance(best) <= distance(system) ? best : system),
    undefined,
  );
}

type Nodes = readonly Node[];

/** Error times are compared in slots of this length. Adjacent slots also match. */
const SLOT_MS = 2_000;
/** Nodes that share this much of their error slots with a cluster may depend on it. */
const MIN_SHARED_SHARE = 0.5;
/** Fewer shared slots may be a coincidence. */
const MIN_SHARED_SLOTS = 3;

/**
 * The replicated clusters that are unrelated to all other nodes, each with the nodes in its folder. As one system,
 * their elections would add up to churn, a planned stop in one would explain a crash in another, and errors without a
 * subject would be attributed to the wrong cluster. Empty if there is only one cluster, because the other nodes then
 * probably use it.
 * @param groups the connected groups of nodes
 */
function independentClusters(
  input: ClusterEvidence,
  streamsOf: StreamsOf,
  groups: readonly Nodes[],
): Nodes[] {
  const statementsOf = groupBy(input.observations, ({ observer }) => observer);
  const clusters = groups.filter((nodes) => referToEachOther(nodes, { statementsOf, streamsOf }));
  if (clusters.length < 2) return [];
  const isCluster = new Set(clusters);
  const loose = groups.filter((nodes) => !isCluster.has(nodes));
  const [clustersIn, looseIn] = [byEnclosingFolder(streamsOf, clusters), byEnclosingFolder(streamsOf, loose)];
  const systems = clusters.map((nodes) => {
    const folder = commonFolder(streamsOf, nodes);
    return (clustersIn.get(folder)?.length ?? 0) > 1
      ? nodes
      : [...nodes, ...(looseIn.get(folder) ?? []).flat()];
  });
  const placed = new Set(systems.flat());
  const errorsIn = (nodes: Nodes): Errors => errorsOf(nodes, statementsOf);
  const others = loose.filter((nodes) => !nodes.some((node) => placed.has(node))).map(errorsIn);
  return systems.filter((nodes) => {
    const cluster = errorsIn(nodes);
    return !others.some((other) => mayUse(other, cluster));
  });
}

/** The groups whose logs are all in a folder, at any depth. The keys are those of `commonFolder`. */
function byEnclosingFolder(streamsOf: StreamsOf, groups: readonly Nodes[]): Map<string, Nodes[]> {
  const byFolder = new Map<string, Nodes[]>();
  for (const nodes of groups) {
    const above = foldersAbove(commonFolder(streamsOf, nodes)).map((folder) => `${folder}/`);
    for (const folder of ['', ...above]) append(byFolder, folder, nodes);
  }
  return byFolder;
}

/** The deepest folder that holds all logs of some nodes, with a trailing slash. Empty for the root. */
function commonFolder(streamsOf: StreamsOf, nodes: Nodes): string {
  const sources = nodes.flatMap((node) => (streamsOf.get(node) ?? []).map(({ source }) => source));
  const above = (path: string): string => path.slice(0, path.slice(0, -1).lastIndexOf('/') + 1);
  let folder = above(sources[0] ?? '');
  while (!sources.every((source) => source.startsWith(folder))) folder = above(folder);
  return folder;
}

/** Whom some nodes report errors about, and when they fail. */
interface Errors {
  nodes: Nodes;
  subjects: ReadonlySet<Node>;
  slots: ReadonlySet<number>;
}

function errorsOf(nodes: Nodes, statementsOf: ReadonlyMap<Node, readonly Observation[]>): Errors {
  const own = nodes.flatMap((node) => statementsOf.get(node) ?? []);
  const subjects = new Set(own.flatMap((line) => (line.tone === 'bad' ? line.subjects : [])));
  return { nodes, subjects, slots: errorSlots(own) };
}

/**
 * Whether some nodes and a cluster report errors about each other, even by an ambiguous name, or fail at the same
 * times.
 */
function mayUse(own: Errors, cluster: Errors): boolean {
  const blames = (one: Errors, other: Errors): boolean => other.nodes.some((node) => one.subjects.has(node));
  if (blames(own, cluster) || blames(cluster, own)) return true;
  let shared = 0;
  for (const slot of own.slots) if ([-1, 0, 1].some((beside) => cluster.slots.has(slot + beside))) shared++;
  return shared >= Math.max(MIN_SHARED_SLOTS, MIN_SHARED_SHARE * own.slots.size);
}

function errorSlots(observations: readonly Observation[]): Set<number> {
  const errors = observations.filter(({ tone, signal }) => tone === 'bad' || signal === 'process-stopping');
  return new Set(errors.map(({ timeMs }) => Math.floor(timeMs / SLOT_MS)));
}

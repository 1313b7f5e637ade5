import { basename, dirname } from 'node:path/posix';
import type { StreamScan } from '../scan/stream-scan.ts';
import { connectedComponents, groupBy } from '../statistics/collections.ts';
import { referToEachOther } from '../topology/clusters.ts';
import type { Node } from '../topology/node.ts';
import { protocolCalledIn } from '../topology/products.ts';
import type { ClusterEvidence } from './evidence.ts';
import type { Observation } from './observation.ts';

/** Logs that end this close together were collected at the same time. */
const SAME_END_MS = 2_000;
const SAME_START_MS = 20_000;
const MAX_GAP_MS = 60_000;
/** A group that logs this long, with `MIN_LATE_RECORDS` in the last quarter, was still active when its logs ended. */
const MIN_ACTIVE_MS = 20_000;
const MIN_LATE_RECORDS = 5;

/** A name that may also be an ordinary word: `queue 'orders'`, `serving peer/client/metrics`. */
const PLAIN_WORD = /^[a-z]+$/i;

/** Related nodes and the time range of their logs. */
interface Group {
  nodes: readonly Node[];
  startMs: number;
  endMs: number;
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
    .map((nodes) => groupOf(input, nodes));
  const active = mergeByStart(streamsOf, mergeByEnd(groups.filter((group) => isActive(input, group))));
  const systems = active.filter(({ nodes }) => nodes.length > 1);
  const others = [
    ...active.filter(({ nodes }) => nodes.length === 1),
    ...groups.filter((group) => !isActive(input, group)),
  ];
  for (const other of others) {
    const possible = systems.filter((system) => overlap(system, other));
    const beside = possible.filter((system) => shareFolder(streamsOf, system, other));
    const home = nearest(beside.length > 0 ? beside : possible, other);
    if (home) systems[systems.indexOf(home)] = joined(home, other);
    else systems.push(other);
  }
  return [...systems.map(({ nodes }) => nodes), ...independent];
}

/**
 * Connected groups of nodes. Two nodes are linked if one mentions the other, both mention a third, or they are peers.
 */
function relatedGroups(input: ClusterEvidence, streamsOf: StreamsOf): Node[][] {
  const links: Node[][] = [];
  for (const sharers of nodesByFeature(input, streamsOf).values()) {
    let before: Group | undefined;
    for (const one of [...sharers]
      .map((node) => groupOf(input, [node]))
      .sort((a, b) => a.startMs - b.startMs)) {
      // A shared feature is a coincidence if the logs are more than a minute apart.
      const [node] = one.nodes;
      const [other] = before && one.startMs <= before.endMs + MAX_GAP_MS ? before.nodes : [];
      if (node && other) links.push([node, other]);
      before = before && other ? joined(before, one) : one;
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
  for (const [client, protocol] of protocolsCalled(observations))
    for (const node of nodes) if (node === client || node.protocol === protocol) share(client, node);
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

function groupOf({ activity, startMs, endMs }: ClusterEvidence, nodes: readonly Node[]): Group {
  const times = nodes.flatMap((node) => activity.get(node) ?? []);
  if (times.length === 0) return { nodes, startMs, endMs };
  return {
    nodes,
    startMs: Math.min(...times.map(({ firstMs }) => firstMs)),
    endMs: Math.max(...times.map(({ lastMs }) => lastMs)),
  };
}

function isActive({ activity }: ClusterEvidence, { nodes, startMs, endMs }: Group): boolean {
  const fromMs = endMs - (endMs - startMs) / 4;
  const records = nodes.reduce((sum, node) => sum + (activity.get(node)?.count(fromMs, endMs) ?? 0), 0);
  return endMs - startMs >= MIN_ACTIVE_MS && records >= MIN_LATE_RECORDS;
}

function endsEarly(input: ClusterEvidence, nodes: readonly Node[]): boolean {
  const group = groupOf(input, nodes);
  return isActive(input, group) && input.endMs - group.endMs > MIN_ACTIVE_MS;
}

function mergeByEnd(groups: readonly Group[]): Group[] {
  const taken: Group[] = [];
  for (const group of [...groups].sort((a, b) => a.endMs - b.endMs)) {
    const before = taken.at(-1);
    if (before && group.endMs - before.endMs <= SAME_END_MS) taken[taken.length - 1] = joined(before, group);
    else taken.push(group);
  }
  return taken;
}

/** Logs in one folder that start together are one system, even if some stop early. That may be the incident. */
function mergeByStart(streamsOf: StreamsOf, groups: readonly Group[]): Group[] {
  const begun: Group[] = [];
  for (const group of groups) {
    const home = begun.find(
      (other) =>
        Math.abs(other.startMs - group.startMs) <= SAME_START_MS && shareFolder(streamsOf, other, group),
    );
    if (home) begun[begun.indexOf(home)] = joined(home, group);
    else begun.push(group);
  }
  return begun;
}

function joined(a: Group, b: Group): Group {
  return {
    nodes: [...a.nodes, ...b.nodes],
    startMs: Math.min(a.startMs, b.startMs),
    endMs: Math.max(a.endMs, b.endMs),
  };
}

function overlap(a: Group, b: Group): boolean {
  return a.startMs <= b.endMs + MAX_GAP_MS && b.startMs <= a.endMs + MAX_GAP_MS;
}

function shareFolder(streamsOf: StreamsOf, a: Group, b: Group): boolean {
  // Two lone nodes are not a system just because their folders are siblings.
  const areSingle = a.nodes.length === 1 && b.nodes.length === 1;
  const foldersOf = ({ nodes }: Group): string[] =>
    nodes.flatMap((node) =>
      (streamsOf.get(node) ?? []).map(({ source }) =>
        areSingle ? dirname(source) : parentFolder(source, node),
      ),
    );
  const folders = new Set(foldersOf(a));
  return foldersOf(b).some((folder) => folders.has(folder));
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
  const loose = groups.filter((nodes) => !clusters.includes(nodes));
  const systems = clusters.map((nodes) => {
    const folder = commonFolder(streamsOf, nodes);
    const isIn = (other: Nodes): boolean => commonFolder(streamsOf, other).startsWith(folder);
    return clusters.filter(isIn).length > 1 ? nodes : [...nodes, ...loose.filter(isIn).flat()];
  });
  const others = loose.filter(
    (other) => !systems.some((nodes) => other.some((node) => nodes.includes(node))),
  );
  return systems.filter((nodes) => !others.some((other) => mayUse(input, other, nodes)));
}

/** The deepest folder that holds all logs of some nodes, with a trailing slash. Empty for the root. */
function commonFolder(streamsOf: StreamsOf, nodes: Nodes): string {
  const sources = nodes.flatMap((node) => (streamsOf.get(node) ?? []).map(({ source }) => source));
  const above = (path: string): string => path.slice(0, path.slice(0, -1).lastIndexOf('/') + 1);
  let folder = above(sources[0] ?? '');
  while (!sources.every((source) => source.startsWith(folder))) folder = above(folder);
  return folder;
}

/**
 * Whether some nodes and a cluster report errors about each other, even by an ambiguous name, or fail at the same
 * times.
 */
function mayUse(input: ClusterEvidence, nodes: Nodes, cluster: Nodes): boolean {
  const own = input.observations.filter(({ observer }) => nodes.includes(observer));
  const theirs = input.observations.filter(({ observer }) => cluster.includes(observer));
  if (reportErrorsAbout(own, cluster) || reportErrorsAbout(theirs, nodes)) return true;
  const clusterSlots = errorSlots(theirs);
  const slots = [...errorSlots(own)];
  const shared = slots.filter((slot) => [-1, 0, 1].some((beside) => clusterSlots.has(slot + beside)));
  return shared.length >= Math.max(MIN_SHARED_SLOTS, MIN_SHARED_SHARE * slots.length);
}

function reportErrorsAbout(observations: readonly Observation[], nodes: Nodes): boolean {
  return observations.some(
    ({ tone, subjects }) => tone === 'bad' && subjects.some((one) => nodes.includes(one)),
  );
}

function errorSlots(observations: readonly Observation[]): Set<number> {
  const errors = observations.filter(({ tone, signal }) => tone === 'bad' || signal === 'process-stopping');
  return new Set(errors.map(({ timeMs }) => Math.floor(timeMs / SLOT_MS)));
}

import { basename, dirname } from 'node:path/posix';
import type { StreamScan } from '../scan/stream-scan.ts';
import { componentsOf } from '../statistics/components-of.ts';
import { protocolCalledIn } from '../topology/client-libraries.ts';
import type { Node } from '../topology/node.ts';
import type { ClusterEvidence } from './evidence.ts';
import { strangerClusters } from './stranger-clusters.ts';

/** Logs that end so close to each other were taken at one moment. */
const AT_ONCE_MS = 2_000;
const STARTING_MS = 20_000;
const APART_MS = 60_000;
/** Who wrote for so long, and so many records in the last quarter of that time, would have gone on: its log ends there. */
const LASTING_MS = 20_000;
const STILL_WRITING = 5;

/** A name that may as well be a thing's: `queue 'orders'`, `serving peer/client/metrics`. */
const MERE_WORD = /^[a-z]+$/i;

/** Nodes that belong together, and when their logs begin and end. */
interface Group {
  nodes: readonly Node[];
  startMs: number;
  endMs: number;
}

type StreamsOf = ReadonlyMap<Node, readonly StreamScan[]>;

/**
 * Parts the nodes of a case into systems that have nothing to do with each other: nobody in one names anybody in another,
 * they run different software, and their logs were taken at different times, or they are clusters of their own. Where the
 * logs of one system end, no node of it fell silent, though another system's go on. Who hardly writes, or knows nobody,
 * stays with those whose logs lie beside its own, or began with it.
 */
export function partSystems(input: ClusterEvidence, streamsOf: StreamsOf): (readonly Node[])[] {
  const all = acquainted(input, streamsOf);
  const clusters = strangerClusters(input, streamsOf, all);
  // That a whole cluster falls silent shows only beside those who go on.
  const strangers = clusters.some((nodes) => endsEarly(input, nodes)) ? [] : clusters;
  const apart = new Set(strangers.flat());
  const groups = all
    .filter((nodes) => !nodes.some((node) => apart.has(node)))
    .map((nodes) => groupOf(input, nodes));
  const lively = begunTogether(streamsOf, takenTogether(groups.filter((group) => isLively(input, group))));
  const systems = lively.filter(({ nodes }) => nodes.length > 1);
  const others = [
    ...lively.filter(({ nodes }) => nodes.length === 1),
    ...groups.filter((group) => !isLively(input, group)),
  ];
  for (const other of others) {
    const possible = systems.filter((system) => overlap(system, other));
    const beside = possible.filter((system) => shareFolder(streamsOf, system, other));
    const fellows = nearest(beside.length > 0 ? beside : possible, other);
    if (fellows) systems[systems.indexOf(fellows)] = joined(fellows, other);
    else systems.push(other);
  }
  return [...systems.map(({ nodes }) => nodes), ...strangers];
}

/** Nodes that know each other, over others where need be: one names the other, both name a third, or they run one software. */
function acquainted(input: ClusterEvidence, streamsOf: StreamsOf): Node[][] {
  const links: Node[][] = [];
  for (const sharers of sharersOf(input, streamsOf).values()) {
    let before: Group | undefined;
    for (const one of [...sharers]
      .map((node) => groupOf(input, [node]))
      .sort((a, b) => a.startMs - b.startMs)) {
      // What nodes share that never wrote within a minute of each other is shared by chance.
      const [node] = one.nodes;
      const [other] = before && one.startMs <= before.endMs + APART_MS ? before.nodes : [];
      if (node && other) links.push([node, other]);
      before = before && other ? joined(before, one) : one;
    }
  }
  return componentsOf(input.nodes, links);
}

/** What nodes have in common (a kind of software, an address, one whom they name) → those that do. */
function sharersOf({ nodes, observations }: ClusterEvidence, streamsOf: StreamsOf): Map<unknown, Set<Node>> {
  const sharers = new Map<unknown, Set<Node>>();
  const share = (sign: unknown, node: Node): void => {
    if (streamsOf.has(node)) sharers.set(sign, (sharers.get(sign) ?? new Set<Node>()).add(node));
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
      if (!MERE_WORD.test(other.name)) for (const node of [observer, other]) share(other, node);
  for (const [client, protocol] of protocolsCalled(observations))
    for (const node of nodes) if (node === client || node.protocol === protocol) share(client, node);
  return sharers;
}

/** Applications whose errors are those of a client library → the protocol that it speaks. */
function protocolsCalled(observations: ClusterEvidence['observations']): Map<Node, string> {
  const called = new Map<Node, string>();
  for (const seen of observations) {
    if (seen.tone !== 'bad' || seen.observer.kind !== undefined || called.has(seen.observer)) continue;
    const protocol = protocolCalledIn(seen);
    if (protocol !== undefined) called.set(seen.observer, protocol);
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

function isLively({ activity }: ClusterEvidence, { nodes, startMs, endMs }: Group): boolean {
  const fromMs = endMs - (endMs - startMs) / 4;
  const records = nodes.reduce((sum, node) => sum + (activity.get(node)?.count(fromMs, endMs) ?? 0), 0);
  return endMs - startMs >= LASTING_MS && records >= STILL_WRITING;
}

function endsEarly(input: ClusterEvidence, nodes: readonly Node[]): boolean {
  const group = groupOf(input, nodes);
  return isLively(input, group) && input.endMs - group.endMs > LASTING_MS;
}

function takenTogether(groups: readonly Group[]): Group[] {
  const taken: Group[] = [];
  for (const group of [...groups].sort((a, b) => a.endMs - b.endMs)) {
    const before = taken.at(-1);
    if (before && group.endMs - before.endMs <= AT_ONCE_MS) taken[taken.length - 1] = joined(before, group);
    else taken.push(group);
  }
  return taken;
}

/** Logs of one folder that begin together are of one system, even if a part of it stops early: that may be the incident. */
function begunTogether(streamsOf: StreamsOf, groups: readonly Group[]): Group[] {
  const begun: Group[] = [];
  for (const group of groups) {
    const fellows = begun.find(
      (other) =>
        Math.abs(other.startMs - group.startMs) <= STARTING_MS && shareFolder(streamsOf, other, group),
    );
    if (fellows) begun[begun.indexOf(fellows)] = joined(fellows, group);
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
  return a.startMs <= b.endMs + APART_MS && b.startMs <= a.endMs + APART_MS;
}

function shareFolder(streamsOf: StreamsOf, a: Group, b: Group): boolean {
  // Two that know nobody are no system for lying side by side.
  const areSingle = a.nodes.length === 1 && b.nodes.length === 1;
  const foldersOf = ({ nodes }: Group): string[] =>
    nodes.flatMap((node) =>
      (streamsOf.get(node) ?? []).map(({ source }) => (areSingle ? dirname(source) : folderOf(source, node))),
    );
  const folders = new Set(foldersOf(a));
  return foldersOf(b).some((folder) => folders.has(folder));
}

/** Where each node has a folder of its own, its logs lie beside those in the folders next to it. */
function folderOf(source: string, { name, colocated: housed }: Node): string {
  const folder = dirname(source);
  return basename(folder) === (housed?.machine.name ?? name) ? dirname(folder) : folder;
}

function nearest(systems: readonly Group[], { startMs }: Group): Group | undefined {
  const distance = (system: Group): number => Math.abs(system.startMs - startMs);
  return systems.reduce<Group | undefined>(
    (best, system) => (best && distance(best) <= distance(system) ? best : system),
    undefined,
  );
}

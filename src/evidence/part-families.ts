import { dirname } from 'node:path/posix';
import type { StreamScan } from '../scan/stream-scan.ts';
import { groupBy } from '../statistics/collections.ts';
import { componentsOf } from '../statistics/components-of.ts';
import type { Node } from '../topology/node.ts';
import type { ObservationIndex } from './observation.ts';

/** Who wrote which logs, and what these state. */
export interface Testimony {
  streamsOf: ReadonlyMap<Node, readonly StreamScan[]>;
  observations: ObservationIndex;
}

/** The members of a cluster whose logs are at hand, at the least. */
const MEMBERS = 2;
const TOGETHER_MS = 2_000;
/** An id so long is nobody else's. */
const UNIQUE_ID = /^[\da-f-]{16,}$/i;

/**
 * Gives each of several clusters of one software a family of its own: the members of each speak of each other, or lie in one
 * folder, and none speaks of a member of another. Else their leaders would make a split brain, and a majority would be
 * counted among all.
 * @returns whether any family was parted
 */
export function partFamilies(nodes: readonly Node[], testimony: Testimony): boolean {
  const parted = [...groupBy(nodes, ({ cluster: family }) => family).values()]
    .map((members) => clustersAmong(members, testimony))
    .filter((clusters) => clusters.length > 1 && !loseQuorumTogether(clusters, testimony));
  for (const clusters of parted)
    clusters.forEach((cluster, i) => {
      for (const node of cluster) {
        node.software = node.cluster;
        node.cluster += `#${i + 1}`;
      }
    });
  return parted.length > 0;
}

function clustersAmong(members: readonly Node[], testimony: Testimony): Node[][] {
  const { streamsOf } = testimony;
  const isCluster = (nodes: readonly Node[], least = MEMBERS): boolean =>
    nodes.filter((node) => streamsOf.has(node)).length >= least;
  if (!isCluster(members, 2 * MEMBERS) || !speakOfEachOther(members, testimony)) return [];
  const links = [
    ...members.map((node) => [node, ...knownTo(node, members, testimony)]),
    ...sharersOfIds(members, testimony),
  ];
  const folderOf = (node: Node): unknown => dirname(streamsOf.get(node)?.[0]?.source ?? `${node.name}/`);
  const housed = componentsOf(members, [...links, ...groupBy(members, folderOf).values()]);
  const speaking = housed.filter((nodes) => isCluster(nodes, 1));
  if (speaking.length > 1 && speaking.every((nodes) => isCluster(nodes))) return speaking;
  return componentsOf(members, links).filter((nodes) => isCluster(nodes));
}

/** Whether any of some nodes speaks of another that runs the same software: the replicas of a service do not. */
export function speakOfEachOther(nodes: readonly Node[], testimony: Testimony): boolean {
  return [...groupBy(nodes, ({ cluster: family }) => family).values()].some((fellows) =>
    fellows.some(
      (node) =>
        knownTo(node, fellows, testimony).length > 0 ||
        testimony.observations
          .find('any', { observer: node })
          .some(({ subjects }) => subjects.some((one) => fellows.includes(one))),
    ),
  );
}

/** The others of whom a node speaks by name or address. A mere number may be that of a member of any cluster. */
function knownTo(node: Node, others: readonly Node[], testimony: Testimony): Node[] {
  const streams = testimony.streamsOf.get(node) ?? [];
  const addresses = new Set(streams.flatMap(({ hints }) => [...hints.addresses.keys()]));
  const named = new Set(
    testimony.observations
      .find('any', { observer: node })
      .flatMap(({ subjects, text }) => subjects.filter(({ name }) => text.includes(name))),
  );
  const isAddressed = (host: string): boolean => addresses.has(host) && !node.hosts.has(host);
  return others.filter((other) => named.has(other) || [...other.hosts].some(isAddressed));
}

/** Those who speak of one id: the shards of a cluster may know each other by nothing else. */
function sharersOfIds(members: readonly Node[], testimony: Testimony): Node[][] {
  const withId = members
    .flatMap((node) => testimony.observations.find('any', { observer: node }))
    .filter(({ attrs }) => UNIQUE_ID.test(attrs.peer ?? ''));
  return [...groupBy(withId, ({ attrs }) => attrs.peer).values()].map((told) =>
    told.map(({ observer }) => observer),
  );
}

/** Shards that speak of none but their own replicas still count one majority. */
function loseQuorumTogether(clusters: readonly Node[][], testimony: Testimony): boolean {
  const losses = testimony.observations.find(['quorum-lost']).flatMap(({ observer, timeMs }) => {
    const cluster = clusters.find((nodes) => nodes.includes(observer));
    return cluster ? { cluster, timeMs } : [];
  });
  return losses.some(({ cluster, timeMs }, i) => {
    const next = losses[i + 1];
    return next !== undefined && next.cluster !== cluster && next.timeMs - timeMs <= TOGETHER_MS;
  });
}

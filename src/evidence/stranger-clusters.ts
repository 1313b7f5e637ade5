import type { StreamScan } from '../scan/stream-scan.ts';
import type { Node } from '../topology/node.ts';
import type { ClusterEvidence } from './evidence.ts';
import { type Observation, ObservationIndex } from './observation.ts';
import { speakOfEachOther } from './part-families.ts';

type Nodes = readonly Node[];
type StreamsOf = ReadonlyMap<Node, readonly StreamScan[]>;

/** Troubles are compared in slots of this length, and with those beside them. */
const SLOT_MS = 2_000;
/** Who has so many of its troubles while a cluster has its own may well depend on it. */
const SHARED = 0.5;
/** Fewer slots are shared by chance. */
const NO_CHANCE = 3;

/**
 * The replicated clusters among the logs of a platform that have nothing to do with anybody else, each with the nodes whose
 * logs lie in a folder of its own. Taken for one system, their elections add up to churn, the planned stop of one excuses
 * the crash of another, and a record that names nobody is laid at a stranger. None where there is but one cluster: whoever
 * else logs then is likely to use it.
 * @param groups nodes that know each other, and nobody in another group
 */
export function strangerClusters(
  input: ClusterEvidence,
  streamsOf: StreamsOf,
  groups: readonly Nodes[],
): Nodes[] {
  const observations = new ObservationIndex(input.observations);
  const clusters = groups.filter((nodes) => speakOfEachOther(nodes, { observations, streamsOf }));
  if (clusters.length < 2) return [];
  const loose = groups.filter((nodes) => !clusters.includes(nodes));
  const housed = clusters.map((nodes) => {
    const folder = folderOf(streamsOf, nodes);
    const isIn = (other: Nodes): boolean => folderOf(streamsOf, other).startsWith(folder);
    return clusters.filter(isIn).length > 1 ? nodes : [...nodes, ...loose.filter(isIn).flat()];
  });
  const others = loose.filter((other) => !housed.some((nodes) => other.some((node) => nodes.includes(node))));
  return housed.filter((nodes) => !others.some((other) => mayUse(input, other, nodes)));
}

/** The deepest folder that holds all logs of some nodes, with a closing slash; empty for the top. */
function folderOf(streamsOf: StreamsOf, nodes: Nodes): string {
  const sources = nodes.flatMap((node) => (streamsOf.get(node) ?? []).map(({ source }) => source));
  const above = (path: string): string => path.slice(0, path.slice(0, -1).lastIndexOf('/') + 1);
  let folder = above(sources[0] ?? '');
  while (!sources.every((source) => source.startsWith(folder))) folder = above(folder);
  return folder;
}

/** Whether some nodes and a cluster complain of each other, if only by a word that may mean something else, or are troubled together. */
function mayUse(input: ClusterEvidence, nodes: Nodes, cluster: Nodes): boolean {
  const own = input.observations.filter(({ observer }) => nodes.includes(observer));
  const theirs = input.observations.filter(({ observer }) => cluster.includes(observer));
  if (complainOf(own, cluster) || complainOf(theirs, nodes)) return true;
  const troubled = slotsOf(theirs);
  const slots = [...slotsOf(own)];
  const shared = slots.filter((slot) => [-1, 0, 1].some((beside) => troubled.has(slot + beside)));
  return shared.length >= Math.max(NO_CHANCE, SHARED * slots.length);
}

function complainOf(observations: readonly Observation[], nodes: Nodes): boolean {
  return observations.some(
    ({ tone, subjects }) => tone === 'bad' && subjects.some((one) => nodes.includes(one)),
  );
}

function slotsOf(observations: readonly Observation[]): Set<number> {
  const troubles = observations.filter(({ tone, signal }) => tone === 'bad' || signal === 'process-stopping');
  return new Set(troubles.map(({ timeMs }) => Math.floor(timeMs / SLOT_MS)));
}

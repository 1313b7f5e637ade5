import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { BACK } from '../signal-groups.ts';
import { heardBothWays } from './heard-both-ways.ts';
import { isBetween } from './link-testimony.ts';
import type { Edge } from './reachability.ts';

/** So long after the last complaint a node may be told to be back. */
const BACK_WITHIN_MS = 90_000;
/** What is said in the moment of a loss is of those who are left; old connections break in that of the return. */
const AT_ONCE_MS = 1_000;
/** Connections that are made so long after the first have another reason. */
const REJOINING_MS = 20_000;
/** Probes go on failing so long after the return. */
export const STALE_MS = 5_000;

/** What says that a node was back: its fellows' words, or that it was heard and heard them. */
export function returnsTold(
  model: ClusterModel,
  edges: readonly Edge[],
  recovered: readonly Observation[],
  node: Node,
): Observation[] {
  const span = { fromMs: edges[0]?.timeMs ?? 0, toMs: (edges.at(-1)?.timeMs ?? 0) + BACK_WITHIN_MS };
  return [...recovered, ...heardBothWays(model, node, span)].sort((a, b) => a.timeMs - b.timeMs);
}

/** Testimonies that a cut-off node is reached again, by itself or by those who had lost it. */
export function recoveriesOf(
  model: ClusterModel,
  edges: readonly Edge[],
  cut: readonly Node[],
  startMs: number,
): Observation[] {
  const lastMs = edges.at(-1)?.timeMs ?? startMs;
  const involved = distinct(edges.flatMap((edge) => [edge.observer, edge.subject]));
  const told = observationsOf(model.input, BACK, { fromMs: startMs, toMs: lastMs + BACK_WITHIN_MS }).filter(
    (seen) => {
      if (seen.subjects.length > 0) {
        const ends = [seen.observer, ...seen.subjects];
        return (
          ends.some((node) => cut.includes(node)) && ends.filter((node) => involved.includes(node)).length > 1
        );
      }
      return cut.includes(seen.observer) && seen.signal !== 'connection-established';
    },
  );
  const sinceMs = Math.max((edges[0]?.timeMs ?? startMs) + AT_ONCE_MS, lastMs - AT_ONCE_MS);
  const since = told.filter(({ timeMs }) => timeMs > sinceMs);
  // It was over with the return that was told, and not with the restart that came later.
  const before = told.filter(({ timeMs }) => timeMs > lastMs - STALE_MS && timeMs <= sinceMs);
  if (before.length > 0 && (since[0]?.timeMs ?? 0) > nextTroubleMs(model, involved, lastMs))
    return told.filter(({ timeMs }) => timeMs <= sinceMs);
  const backMs = since[0]?.timeMs ?? lastMs;
  // The two that lost each other first may stay apart long after the others have met again.
  const [first] = edges;
  const pairMs = first && since.find((seen) => isBetween(seen, first.observer, first.subject))?.timeMs;
  const wholeMs = pairMs !== undefined && pairMs <= nextTroubleMs(model, involved, backMs) ? pairMs : backMs;
  return told.filter(({ timeMs }) => timeMs <= wholeMs + REJOINING_MS);
}

/** When the next outage after a time begins, or the next stop or absence of one of some nodes: who meets afterwards, meets after that. */
function nextTroubleMs(
  { outages, crashes, pauses, lives }: ClusterModel,
  nodes: readonly Node[],
  afterMs: number,
): number {
  const absences = [...crashes, ...pauses].filter(({ node }) => nodes.includes(node));
  const stops = nodes.flatMap((node) => lives.get(node) ?? []).filter(({ ending }) => ending === 'orderly');
  const starts = [
    ...stops.map(({ endBy, endMs }) => endBy?.timeMs ?? endMs),
    ...outages.map(({ startMs }) => startMs),
    ...absences.map(({ fromMs }) => fromMs),
  ];
  return Math.min(...starts.filter((startMs) => startMs > afterMs));
}

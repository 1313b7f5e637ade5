import { counted, plural } from '../../logs/plural.ts';
import { toldMs } from '../absences/told-duration.ts';
import { observationsOf, placeOf, placesOf } from '../case.ts';
import {
  CALL_TIMEOUT_MS,
  type ClusterModel,
  distinct,
  type Hypothesis,
  listNames,
  proofOf,
} from '../hypothesis.ts';
import { episodesOf } from '../stated-fault.ts';
import { during } from '../wording.ts';
import { waitCircles } from './wait-circles.ts';

const CALM_MS = 30_000;

/** Waits for locks that form a circle which no software has named, within a node or among several. */
export function lockCircles(model: ClusterModel): Hypothesis[] {
  return [...circles(model), ...circlesBetween(model)];
}

/** Locks that are waited for in a circle, at one node that does not say so itself. */
function circles(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const node of model.input.nodes) {
    if (observationsOf(model.input, ['deadlock'], { observer: node }).length > 0) continue;
    const involved = waitCircles(observationsOf(model.input, ['lock-wait'], { observer: node }));
    for (const episode of episodesOf(involved, CALM_MS)) {
      const first = episode[0];
      const last = episode.at(-1);
      if (first === undefined || last === undefined || episode.length < 2) continue;
      found.push({
        pattern: 'distributed-deadlock',
        culprits: [node],
        nodes: [node],
        startMs: first.timeMs,
        endMs: last.timeMs,
        title: `lock waits form a cycle on ${node.name}`,
        summary: `${counted(episode.length, 'line')} on ${node.name} ${during(first.timeMs, last.timeMs)} ${plural(episode.length, 'reports', 'report')} waits for locks whose holders wait for each other.`,
        proofs: episode.slice(0, 6).map((seen) => proofOf(seen, 5)),
        support: episode.length,
        strength: Math.min(0.94, 0.82 + 0.02 * episode.length),
      });
    }
  }
  return found;
}

const TURNS = 10;

/** Nodes, or transactions on several, that each wait for what the next of them holds: a deadlock that none of their logs shows alone. */
function circlesBetween({ input, pauses }: ClusterModel): Hypothesis[] {
  // Who asks one that stands still for a lock waits for no holder.
  const waits = observationsOf(input, ['lock-wait']).filter(
    ({ subjects, timeMs }) =>
      !pauses.some(
        ({ node, fromMs, toMs = timeMs }) =>
          subjects.includes(node) && timeMs >= fromMs && timeMs <= toMs + CALL_TIMEOUT_MS,
      ),
  );
  const retried = placesOf(observationsOf(input, ['retry']));
  const ofNodes = waitCircles(waits, ({ observer }) => observer.name);
  const involved =
    ofNodes.length > 0 || observationsOf(input, ['deadlock']).length > 0 ? ofNodes : waitCircles(waits);
  return episodesOf(involved, CALM_MS).flatMap((episode) => {
    const nodes = distinct(episode.map((seen) => seen.observer));
    const [first] = episode;
    const last = episode.at(-1);
    if (first === undefined || last === undefined || nodes.length < 2) return [];
    // Shards tell of the transactions of their callers.
    const named = ofNodes.length > 0 ? [] : distinct(episode.flatMap(({ subjects }) => subjects));
    const culprits = named.length > 1 ? named : nodes;
    // Who lets go and tries again is not stuck: they give way to each other, and meet again.
    const givesWay =
      episode.filter((seen) => retried.has(placeOf(seen)) && toldMs(seen) === undefined).length >
      Math.max(TURNS, episode.length / 2);
    return [
      {
        pattern: givesWay ? 'livelock' : 'distributed-deadlock',
        culprits,
        nodes: distinct(culprits, nodes),
        startMs: first.timeMs - Math.min(toldMs(first) ?? 0, CALM_MS),
        endMs: last.timeMs,
        title: `${listNames(culprits)} ${givesWay ? 'repeatedly yield to each other' : 'wait for each other'}`,
        summary: `${counted(episode.length, 'line')} ${during(first.timeMs, last.timeMs)} ${plural(episode.length, 'reports', 'report')} a cycle of waits, each for something that another holds.`,
        proofs: episode.slice(0, 6).map((seen) => proofOf(seen, 5)),
        support: episode.length,
        strength: Math.min(0.94, 0.82 + 0.02 * episode.length),
      },
    ];
  });
}

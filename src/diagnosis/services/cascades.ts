import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { withoutEverydayFailures } from '../background/without-everyday-failures.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { FAILED, firstOfEach, onePerRecord } from '../complaints.ts';
import { type Dependencies, dependenciesOf } from '../dependencies.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { lostBothWays } from '../links/lost-both-ways.ts';
import { countOf, episodesOf } from '../stated-fault.ts';
import { during, opening } from '../wording.ts';
import { withRejections } from './with-rejections.ts';

const CALM_MS = 15_000;
/** A caller with little patience gives up before one that is nearer to the fault. */
const BEFORE_MS = 10_000;
const LEAST = { records: 10, ofErrors: 3, seconds: 5, atOnce: 20 };
/** Who tells of failed calls more seldom than this share of what is told of it has its everyday ones. */
const FEW = 0.2;
/** An instance that is blamed this share as often as the most blamed one fails as that does. */
const ALIKE = 0.5;
/** Where all complain of one that itself waits for somebody it does not name, the trouble lies further down. */
const PASSED_DOWN = 0.3;

/**
 * Callers that fail because their callee fails. The culprit is the callee that all the blame comes down to: blamed by
 * others, and blaming nobody who speaks, or the silent one that it names.
 */
export function cascades(model: ClusterModel): Hypothesis[] {
  return episodesOf(failedCalls(model), CALM_MS).flatMap((episode) => cascadeIn(model, episode) ?? []);
}

function failedCalls(model: ClusterModel): Observation[] {
  const { input } = model;
  const dependencies = dependenciesOf(input);
  const cutOff = model.outages.flatMap((outage) => {
    const node = lostBothWays(model, outage.edges);
    return node === undefined ? [] : [{ node, ...outage }];
  });
  // Who finds no address for a name, or is not let in, has not seen its callee fail.
  const unlooked = placesOf(observationsOf(input, ['dns-failure', 'auth-failure', 'tls-failure']));
  const failures = observationsOf(input, FAILED).filter(
    (seen) =>
      seen.level !== 'info' &&
      seen.level !== 'debug' &&
      !unlooked.has(placeOf(seen)) &&
      !isOfPlannedStop(model, dependencies, seen) &&
      !cutOff.some(
        ({ node, startMs, endMs }) =>
          node === seen.observer && seen.timeMs >= startMs && seen.timeMs <= endMs,
      ),
  );
  return withoutEverydayFailures(input, failures);
}

function cascadeIn(
  { input, isExcused }: ClusterModel,
  episode: readonly Observation[],
): Hypothesis | undefined {
  const [first, last] = [episode[0], episode.at(-1)];
  const tiers = distinct(episode.map((seen) => seen.observer));
  if (!first || !last || tiers.length < 2 || countOf(episode) < LEAST.records) return undefined;
  const complaints = onePerRecord(episode);
  const blamed = new Map<Node, number>();
  for (const seen of complaints)
    for (const node of seen.subjects) blamed.set(node, (blamed.get(node) ?? 0) + 1);
  const blames = (node: Node): number =>
    complaints.filter((seen) => seen.observer === node && seen.subjects.length > 0).length;
  const ends = [...blamed].filter(([node, times]) => blames(node) < times * FEW).sort((a, b) => b[1] - a[1]);
  const [root, times = 0] = ends[0] ?? [];
  const errors = episode.filter((seen) => seen.signal === 'upstream-failed');
  const isChain = complaints.some(
    ({ observer, subjects }) =>
      blamed.has(observer) && subjects.some((node) => node.cluster === root?.cluster),
  );
  if (!root || !isChain || errors.length < LEAST.ofErrors || isExcused(root, first.timeMs)) return undefined;
  const ofRoot = episode.filter(({ subjects }) => subjects.includes(root));
  // One request that fails leaves records at each service, and several at one.
  const seconds = new Set(ofRoot.map(({ timeMs }) => Math.round(timeMs / 1_000))).size;
  if (seconds < LEAST.seconds && countOf(onePerRecord(ofRoot)) < LEAST.atOnce) return undefined;
  const culprits = ends.flatMap(([node, own]) =>
    node.cluster === root.cluster && own >= times * ALIKE ? node : [],
  );
  // What failed elsewhere well before is no part of it.
  const since = episode.filter(({ timeMs }) => timeMs >= (ofRoot[0]?.timeMs ?? 0) - BEFORE_MS);
  const startMs = since[0]?.timeMs ?? first.timeMs;
  const who = listNames(culprits);
  return withRejections(
    input,
    {
      pattern: 'cascading-failure',
      culprits,
      nodes: distinct(culprits, tiers),
      startMs,
      endMs: endOfTrouble(input, episode),
      title: `failures cascade from ${who} to ${listNames(tiers.filter((node) => !culprits.includes(node)))}`,
      summary: `${opening(during(startMs, last.timeMs))}, ${counted(tiers.length, 'service')} logged failed calls. The call chain ends at ${who}, which logged few or no failed calls.`,
      proofs: [
        ...firstOfEach(ofRoot)
          .slice(0, 2)
          .map((seen) => proofOf(seen, 5)),
        ...firstOfEach(since).map((seen) => proofOf(seen, 4)),
      ],
      support: countOf(episode),
      strength:
        Math.min(0.7, 0.4 + 0.05 * tiers.length + 0.05 * Math.log10(countOf(episode))) -
        (waitsInVain(episode, root) >= times * FEW ? PASSED_DOWN : 0),
    },
    times,
  );
}

/** An error that it got, or its own, leaves it the last that is known to fail. */
const ANSWERS = ['upstream-failed', 'request-failed'];

/** In how many records a node tells that it got no answer, and not from whom. */
function waitsInVain(episode: readonly Observation[], node: Node): number {
  const own = episode.filter(
    ({ observer, subjects, signal }) =>
      observer === node && subjects.length === 0 && !ANSWERS.includes(signal),
  );
  return onePerRecord(own).length;
}

/** Whether who fails, whom it calls, or one that this one calls, is away for a planned restart. */
function isOfPlannedStop(model: ClusterModel, { dependsOn }: Dependencies, seen: Observation): boolean {
  return model.input.nodes.some(
    (node) =>
      model.isExcused(node, seen.timeMs) &&
      (node === seen.observer || seen.subjects.some((callee) => callee === node || dependsOn(callee, node))),
  );
}

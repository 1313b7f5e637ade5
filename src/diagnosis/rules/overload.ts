import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { FAILED, firstOfEach, onePerRecord } from '../complaints.ts';
import { type Dependencies, dependenciesOf, lowestOf } from '../dependencies.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { lostBothWays } from '../links/lost-both-ways.ts';
import { rateLimits } from '../services/rate-limits.ts';
import { silentRetries } from '../services/silent-retries.ts';
import { slowNodes } from '../services/slow-nodes.ts';
import { countOf, episodesOf } from '../stated-fault.ts';
import { during, opening } from '../wording.ts';

/** Retry storms, rate limits, failures that climb from callee to caller, and latency that leaves its usual range. */
export function overload(model: ClusterModel): Hypothesis[] {
  const storms = retryStorms(model);
  return [
    ...storms,
    ...silentRetries(model, storms),
    ...rateLimits(model, storms),
    ...cascades(model),
    ...slowNodes(model),
  ];
}

/** A retry so long before the next is an everyday one. */
const STRAY_MS = 3_000;
/** Rejections of which fewer are tried again multiply nothing. */
const RETRIED = 0.2;

/** Retries and rejections that multiply the load: many a second, at two nodes or more. */
function retryStorms(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const episode of episodesOf(
    observationsOf(model.input, ['retry', 'retries-exhausted', 'overload']),
    10_000,
  )) {
    const first = episodesOf(episode, STRAY_MS).find((run) => countOf(run) > 2)?.[0];
    const last = episode.at(-1);
    if (!first || !last) continue;
    const count = countOf(episode);
    const perSecond = (count * 1000) / Math.max(1_000, last.timeMs - first.timeMs);
    const retries = episode.filter((seen) => seen.signal !== 'overload');
    const refuser = refuserOf(episode);
    if (perSecond < 10 || count < 60 || (countOf(retries) < count * RETRIED && refuser === undefined))
      continue;
    const nodes = distinct(episode.map((seen) => seen.observer));
    const called = episode.flatMap((seen) => seen.subjects.slice(0, 1));
    const busiest = (signal: (seen: Observation) => boolean): Node[] =>
      distinct(episode.filter(signal).map((seen) => seen.observer));
    const overloaded = refuser ? [refuser] : busiest((seen) => seen.signal === 'overload');
    const swamped =
      overloaded.length > 0 ? overloaded : [lowestOf(retries, dependenciesOf(model.input)) ?? first.observer];
    // First attempts show no storm.
    const givenUp = retries.find(({ signal }) => signal === 'retries-exhausted');
    found.push({
      pattern: 'retry-storm',
      culprits: swamped.slice(0, 1),
      nodes: distinct(nodes, called),
      startMs: first.timeMs,
      endMs: last.timeMs,
      title: `retries multiplied the load on ${listNames(swamped)}`,
      summary: `${opening(during(first.timeMs, last.timeMs))} ${listNames(nodes)} logged ${Math.round(perSecond)} retries and rejections a second.`,
      proofs: [
        ...firstOfEach(episode).map((seen) => proofOf(seen, 4)),
        ...(givenUp ? [proofOf(givenUp, 5)] : []),
      ],
      support: count,
      strength: Math.min(
        0.93,
        0.55 + 0.1 * Math.log10(perSecond) + (overloaded.length > 0 ? 0.1 : 0) + (nodes.length > 1 ? 0.1 : 0),
      ),
    });
  }
  return found;
}

/** Who turns several callers away and says nothing of it: that they are refused so often means that they come again. */
function refuserOf(episode: readonly Observation[]): Node | undefined {
  const refusals = episode.filter((seen) => seen.signal === 'overload');
  const callers = new Map<Node, Set<Node>>();
  for (const { observer, subjects } of refusals)
    for (const callee of subjects.slice(0, 1))
      if (callee !== observer) callers.set(callee, (callers.get(callee) ?? new Set()).add(observer));
  const [most] = [...callers].sort((a, b) => b[1].size - a[1].size);
  if (most === undefined || most[1].size < 2) return undefined;
  return refusals.some(({ observer }) => observer === most[0]) ? undefined : most[0];
}

/**
 * Callers that fail because their callee fails. The culprit is the callee that all the blame comes down to: blamed by
 * others, and blaming nobody who speaks, or the silent one that it names.
 */
function cascades(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  const dependencies = dependenciesOf(model.input);
  const cutOff = model.outages.flatMap((outage) => {
    const node = lostBothWays(model, outage.edges);
    return node === undefined ? [] : [{ node, ...outage }];
  });
  // Who finds no address for a name, or is not let in, has not seen its callee fail.
  const unlooked = placesOf(observationsOf(model.input, ['dns-failure', 'auth-failure', 'tls-failure']));
  const failures = observationsOf(model.input, FAILED).filter(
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
  for (const episode of episodesOf(failures, 15_000)) {
    const first = episode[0];
    const last = episode.at(-1);
    const tiers = distinct(episode.map((seen) => seen.observer));
    if (!first || !last || tiers.length < 2 || countOf(episode) < 10) continue;
    const blamed = new Map<Node, number>();
    const complaints = onePerRecord(episode);
    for (const seen of complaints)
      for (const node of seen.subjects) blamed.set(node, (blamed.get(node) ?? 0) + 1);
    const blames = (node: Node): number =>
      complaints.filter((seen) => seen.observer === node && seen.subjects.length > 0).length;
    const root = [...blamed]
      .filter(([node]) => blames(node) < (blamed.get(node) ?? 0) * 0.2)
      .sort((a, b) => b[1] - a[1])[0]?.[0];
    const upstream = episode.filter((seen) => seen.signal === 'upstream-failed');
    const between = tiers.filter((node) => blames(node) > 0 && (blamed.get(node) ?? 0) > 0);
    if (!root || between.length === 0 || upstream.length < 3 || model.isExcused(root, first.timeMs)) continue;
    found.push({
      pattern: 'cascading-failure',
      culprits: [root],
      nodes: distinct([root], tiers),
      startMs: first.timeMs,
      endMs: endOfTrouble(model.input, episode),
      title: `failures climb from ${root.name} to ${listNames(tiers.filter((node) => node !== root))}`,
      summary: `${opening(during(first.timeMs, last.timeMs))} ${tiers.length} services logged failed calls. Followed from caller to callee they end at ${root.name}, which tells of few or no failed calls of its own.`,
      proofs: [
        ...firstOfEach(episode.filter(({ subjects }) => subjects.includes(root)))
          .slice(0, 2)
          .map((seen) => proofOf(seen, 5)),
        ...firstOfEach(episode).map((seen) => proofOf(seen, 4)),
      ],
      support: countOf(episode),
      strength:
        Math.min(0.7, 0.4 + 0.05 * tiers.length + 0.05 * Math.log10(countOf(episode))) -
        (complainsItself(complaints, root, blamed.get(root) ?? 0) ? PASSED_DOWN : 0),
    });
  }
  return found;
}

/** Where all complain of one that itself waits for somebody it does not name, the trouble lies further down. */
const PASSED_DOWN = 0.3;

function complainsItself(complaints: readonly Observation[], root: Node, blamed: number): boolean {
  const own = complaints.filter(({ observer, subjects }) => observer === root && subjects.length === 0);
  return own.length >= blamed * 0.2;
}

/** Whether who fails, whom it calls, or one that this one calls, is away for a planned restart. */
function isOfPlannedStop(model: ClusterModel, { dependsOn }: Dependencies, seen: Observation): boolean {
  return model.input.nodes.some(
    (node) =>
      model.isExcused(node, seen.timeMs) &&
      (node === seen.observer || seen.subjects.some((callee) => callee === node || dependsOn(callee, node))),
  );
}

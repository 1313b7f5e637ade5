import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf, recordOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { dependenciesOf, lowestOf } from '../dependencies.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { cascades } from '../services/cascades.ts';
import { rateLimits } from '../services/rate-limits.ts';
import { silentRetries } from '../services/silent-retries.ts';
import { slowNodes } from '../services/slow-nodes.ts';
import { UNFIT_INPUT } from '../signal-groups.ts';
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
  const unfit = new Set(observationsOf(model.input, UNFIT_INPUT).map(recordOf));
  const told = observationsOf(model.input, ['retry', 'retries-exhausted', 'overload']).filter(
    (seen) => seen.signal !== 'retries-exhausted' || !unfit.has(recordOf(seen)),
  );
  for (const episode of episodesOf(told, 10_000)) {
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
      summary: `${opening(during(first.timeMs, last.timeMs))}, ${listNames(nodes)} logged ${Math.round(perSecond)} retries and rejections per second.`,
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

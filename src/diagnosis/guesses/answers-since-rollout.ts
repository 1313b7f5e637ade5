import type { BadRouteFact } from '../../facts/fact.ts';
import { byTime, type Case, factsOf, type Observation, observationsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { type BadAnswers, numbersOf } from '../services/bad-calls.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock } from '../wording.ts';
import { explaining } from './explaining.ts';
import { newErrors, proofsOfErrors } from './new-errors.ts';

/** Pattern, and what befalls the requests. */
const MEANINGS: Partial<Record<BadAnswers['trouble'], readonly [string, string]>> = {
  error: ['faulty-release', 'fail'],
  rejected: ['faulty-release', 'are rejected'],
  slow: ['latency-spike', 'are slow'],
};
const CHANGES = ['process-stopping', 'config-reloaded'];
/** A run of bad requests may take in an everyday one before it, and may show only when most instances have the change. */
const BEGINS = { beforeMs: 15_000, afterMs: 40_000 };
/** What a restart itself does to requests is over sooner. */
const LASTS_MS = 30_000;
const STRENGTH = 0.6;
const EXPLAINS = 0.5;

/**
 * Requests that fail, are rejected or are slow from a rollout on, by an access log: applications were stopped in order or read
 * their settings anew just then, after a time without either. It needs no word of theirs on what is wrong.
 */
export function answersSinceRollout(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const { input } = model;
  const found: Hypothesis[] = [];
  const all = [...factsOf(input, 'bad-route').filter(isOfFew), ...factsOf(input, 'bad-requests')];
  // A route's own trouble has sharper ends than that of all requests.
  for (const answers of all.sort((a, b) => b.kind.localeCompare(a.kind) || b.count - a.count)) {
    const one = hypothesisOf(input, answers, rolloutWith(model, answers));
    if (one === undefined || found.some((other) => overlap(other, one, 0))) continue;
    const same = explaining(known, one, EXPLAINS);
    if (same.every((other) => isMereSign(other, one))) found.push({ ...one, absorbs: same });
  }
  return found;
}

/** Whether it is the trouble of a route, and not of all of them. */
function isOfFew({ wellRoutes }: BadRouteFact): boolean {
  return wellRoutes > 0;
}

/** What shows of a change at the nodes that had it: their restarts, their failing work, what a proxy or a caller says of them. */
function isMereSign(
  { pattern, unspecific, mayBeBenign, structural, guessed, culprits }: Hypothesis,
  change: Hypothesis,
): boolean {
  if (guessed && pattern === 'cascading-failure' && culprits.length === 0) return true;
  const isOfProxy = structural === true && (pattern === 'cascading-failure' || pattern === 'latency-spike');
  return (
    (unspecific || mayBeBenign || isOfProxy) === true && culprits.every((node) => change.nodes.includes(node))
  );
}

/** The changes of applications from about the beginning of a trouble on; none where the first is not about then. */
function rolloutWith({ input, lives }: ClusterModel, { node, startMs, endMs }: BadAnswers): Observation[] {
  // Only the lives know when a goodbye was said in a log without any time.
  const stops = [...lives.values()]
    .flat()
    .flatMap(({ ending, endBy }) => (ending === 'orderly' && endBy) || []);
  const isPlaced = ({ placedMs }: Observation): boolean => placedMs !== undefined;
  const observations = [
    ...observationsOf(input, CHANGES).filter(isPlaced),
    ...stops.filter((seen) => !isPlaced(seen)),
  ].sort(byTime);
  const changes = observationsOf({ observations }, CHANGES, {
    fromMs: startMs - 2 * BEGINS.afterMs,
    toMs: endMs,
  }).filter(
    // One that writes no more has not been changed, but stopped.
    ({ observer, timeMs }) =>
      observer.kind === undefined &&
      (input.activity.get(observer)?.lastMs ?? input.endMs) > timeMs + LASTS_MS,
  );
  const [first] = changes;
  if (!first || first.timeMs < startMs - BEGINS.afterMs || first.timeMs > startMs + BEGINS.beforeMs)
    return [];
  // The first to be changed may be a worker, and a service's own log is of its own requests.
  const own = changes.filter(({ observer }) => observer.cluster === node.cluster);
  return own.length > 0 ? own : changes;
}

function hypothesisOf(
  input: Case,
  answers: BadAnswers,
  changes: readonly Observation[],
): Hypothesis | undefined {
  const { node, trouble, endMs, usualShare, excerpts } = answers;
  const [first] = changes;
  const [pattern, befalls] = MEANINGS[trouble] ?? [];
  if (!first || !pattern || usualShare === undefined) return undefined;
  if (endMs - Math.max(first.timeMs, answers.startMs) < LASTS_MS) return undefined;
  const culprits = distinct(changes.map(({ observer }) => observer));
  const route = answers.kind === 'bad-route' ? answers.route : undefined;
  const who = listNames(culprits);
  const errors = newErrors(input).filter((one) => culprits.includes(one.node) && overlap(one, answers, 0));
  const change = first.signal === 'config-reloaded' ? 'a configuration reload' : 'a planned restart';
  return {
    pattern,
    culprits,
    nodes: distinct(culprits, [node]),
    startMs: first.timeMs,
    endMs: endOfTrouble(input, [{ timeMs: endMs }]),
    route,
    title: `requests ${route ? `for ${route} ` : ''}${befalls} since ${change} of ${who}`,
    summary: `${numbersOf(answers)} This began around ${clock(first.timeMs)}, with ${change} of ${first.observer.name}. Only timing links the two.`,
    firstMove: goBackMove(who, first.timeMs),
    proofs: [
      proofOf(first, 4.5),
      ...errors.flatMap(proofsOfErrors),
      ...excerpts
        .filter(({ timeMs = 0 }) => timeMs >= first.timeMs)
        .map((seen) => ({ ...seen, node, weight: 4 })),
    ],
    support: answers.count,
    guessed: true,
    tellsChange: true,
    strength: STRENGTH,
  };
}

import type { BadRequestsFact } from '../../facts/fact.ts';
import { type Case, factsOf, type NodeFact, type Observation, observationsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { numbersOf } from '../services/bad-calls.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock } from '../wording.ts';

type Answers = NodeFact & BadRequestsFact;

/** Pattern, and what befalls the requests. */
const MEANINGS: Partial<Record<Answers['trouble'], readonly [string, string]>> = {
  error: ['version-skew', 'fail'],
  rejected: ['version-skew', 'are rejected'],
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
export function answersSinceRollout({ input }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const answers of factsOf(input, 'bad-requests').sort((a, b) => b.count - a.count)) {
    const one = hypothesisOf(input, answers, rolloutWith(input, answers));
    if (one === undefined || found.some((other) => overlap(other, one, 0))) continue;
    const same = known.filter((other) => other.strength >= EXPLAINS && overlap(other, one, 0));
    if (same.every((other) => isMereSign(other, one))) found.push({ ...one, absorbs: same });
  }
  return found;
}

/** What shows of a change at the nodes that had it: their restarts, their failing work, what a proxy says of them. */
function isMereSign(
  { pattern, unspecific, mayBeBenign, structural, culprits }: Hypothesis,
  change: Hypothesis,
): boolean {
  const isOfProxy = structural === true && (pattern === 'cascading-failure' || pattern === 'latency-spike');
  return (
    (unspecific || mayBeBenign || isOfProxy) === true && culprits.every((node) => change.nodes.includes(node))
  );
}

/** The changes of applications from about the beginning of a trouble on; none where the first is not about then. */
function rolloutWith(input: Case, { node, startMs, endMs }: Answers): Observation[] {
  const changes = observationsOf(input, CHANGES, {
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
  const own = changes.filter(({ observer }) => observer.family === node.family);
  return own.length > 0 ? own : changes;
}

function hypothesisOf(
  input: Case,
  answers: Answers,
  changes: readonly Observation[],
): Hypothesis | undefined {
  const { node, trouble, endMs, usualShare, sightings } = answers;
  const [first] = changes;
  const [pattern, befalls] = MEANINGS[trouble] ?? [];
  if (!first || !pattern || usualShare === undefined) return undefined;
  if (endMs - Math.max(first.timeMs, answers.startMs) < LASTS_MS) return undefined;
  const culprits = distinct(changes.map(({ observer }) => observer));
  const who = listNames(culprits);
  const change = first.signal === 'config-reloaded' ? 'a reload of settings' : 'a planned restart';
  return {
    pattern,
    culprits,
    nodes: distinct(culprits, [node]),
    startMs: first.timeMs,
    endMs: endOfTrouble(input, [{ timeMs: endMs }]),
    title: `requests ${befalls} since ${change} of ${who}`,
    summary: `${numbersOf(answers)} That began about ${clock(first.timeMs)}, with ${change} of ${first.observer.name}. Only the time connects the two.`,
    firstMove: goBackMove(who),
    proofs: [
      proofOf(first, 4.5),
      ...sightings
        .filter(({ timeMs = 0 }) => timeMs >= first.timeMs)
        .map((seen) => ({ ...seen, node, weight: 4 })),
    ],
    support: answers.count,
    guessed: true,
    strength: STRENGTH,
  };
}

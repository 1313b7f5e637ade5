import { partEveryday } from '../background/old-trouble.ts';
import { caseWith, placeOf, placesOf } from '../case.ts';
import { lapsedNodes } from '../exchanges/lapsed-nodes.ts';
import { AWAY, type ClusterModel, type Hypothesis, overlap } from '../hypothesis.ts';
import { type Proposal, propose } from '../proposal.ts';
import { answersSinceRollout } from './answers-since-rollout.ts';
import { backOtherwise } from './back-otherwise.ts';
import { errorsSinceChange } from './errors-since-change.ts';
import { failingRoutes } from './failing-routes.ts';
import { guessedEnds } from './guessed-ends.ts';
import { guessedLosses } from './guessed-losses.ts';
import { guessedTroubles } from './guessed-troubles.ts';
import { loneComplaints } from './lone-complaints.ts';
import { longWaits } from './long-waits.ts';
import { mayBeGuessed } from './may-be-guessed.ts';
import { ownComplaints } from './own-complaints.ts';
import { rejectedRequests } from './rejected-requests.ts';
import { serverErrors } from './server-errors.ts';
import { stalledInstances } from './stalled-instances.ts';
import { worseRelease } from './worse-release.ts';

/** A guess is never convincing: it is about so strong at most, the better ones a little more. */
const GUESSED = 0.54;

type LastResort = (model: ClusterModel, known: readonly Hypothesis[]) => Hypothesis[];

/** Each speaks only of what those before it leave unexplained. These rest on single words. */
const OF_WORDS: readonly LastResort[] = [
  loneComplaints,
  stalledInstances,
  ownComplaints,
  lapsedNodes,
  longWaits,
];
/** These rest on requests and errors that were counted, and on changes. */
const OF_COUNTS: readonly LastResort[] = [
  answersSinceRollout,
  errorsSinceChange,
  backOtherwise,
  rejectedRequests,
  worseRelease,
  serverErrors,
  failingRoutes,
];

/** A proposal with what records in unknown words may mean, and then those that no rule made anything of. */
export function withGuesses(known: Proposal): Proposal {
  const hinted = withHints(known);
  const guessed = lastResorts(known, [...OF_WORDS, ...OF_COUNTS], hinted.hypotheses);
  return { ...hinted, hypotheses: [...hinted.hypotheses, ...guessed] };
}

/**
 * A proposal with the failures that nothing explains, where something convinces: a fault at another time is no reason to leave
 * them out. `all`: the hypotheses of all systems, since logs seldom tell all that a proxy depends on.
 */
export function withUnexplained(known: Proposal, all: readonly Hypothesis[]): Proposal {
  return { ...known, hypotheses: [...known.hypotheses, ...lastResorts(known, OF_COUNTS, all)] };
}

function lastResorts(
  { model, input }: Proposal,
  guesses: readonly LastResort[],
  known: readonly Hypothesis[],
): Hypothesis[] {
  const found: Hypothesis[] = [];
  const calm = { ...model, input };
  for (const guess of guesses) found.push(...guess(calm, [...known, ...found]));
  return found;
}

function withHints(known: Proposal): Proposal {
  const model = { ...known.model, input: known.input };
  const unworded = known.input.unworded?.() ?? [];
  const hinted = [guessedLosses, guessedEnds, guessedTroubles].flatMap((guess) => guess(model, unworded));
  const telling = new Set(partEveryday(caseWith(known.input, hinted)).input.observations);
  const guesses = hinted.filter((seen) => telling.has(seen));
  if (guesses.length === 0) return known;
  const places = placesOf(guesses);
  const anew = propose(caseWith(known.input, guesses)).hypotheses;
  const guessed = anew
    .filter(({ proofs }) => proofs.some((proof) => places.has(placeOf(proof))))
    .filter((hypothesis) => mayBeGuessed(known.input, hypothesis))
    .map((hypothesis) => ({
      ...hypothesis,
      guessed: true,
      strength: Math.min(hypothesis.strength, GUESSED + hypothesis.strength / 20),
      summary: `${hypothesis.summary} This is inferred from lines whose wording is not known here: read them.`,
    }));
  const standing = known.hypotheses.filter((one) => !isSuperseded(one, anew, guessed));
  return { ...known, hypotheses: [...standing, ...guessed] };
}

/** What a rule said of a node for want of a reason, and is not said any more once the guessed lines give one. */
function isSuperseded(one: Hypothesis, anew: readonly Hypothesis[], guessed: readonly Hypothesis[]): boolean {
  const isThere = (other: Hypothesis): boolean =>
    overlap(one, other, 0) && other.culprits.some((node) => one.culprits.includes(node));
  if (one.unspecific) return guessed.some((guess) => isThere(guess) && !AWAY.has(guess.pattern));
  return (
    guessed.some((guess) => isThere(guess) && guess.strength >= one.strength) &&
    !anew.some((other) => other.pattern === one.pattern && isThere(other))
  );
}

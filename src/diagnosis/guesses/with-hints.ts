import { partEveryday } from '../background/old-trouble.ts';
import { caseWith, type Observation, placeOf, placesOf } from '../case.ts';
import { AWAY, type ClusterModel, type Hypothesis, overlap } from '../hypothesis.ts';
import { type Proposal, propose } from '../proposal.ts';
import { isNews } from '../stated-fault.ts';
import { guessedEnds } from './guessed-ends.ts';
import { guessedFailedStarts } from './guessed-failed-starts.ts';
import { guessedLosses } from './guessed-losses.ts';
import { guessedTroubles } from './guessed-troubles.ts';
import { isReasonOf } from './is-reason-of.ts';
import { mayBeGuessed } from './may-be-guessed.ts';

/** A guess is not convincing by itself: it is about so strong at most, the better ones a little more. */
const GUESSED = 0.54;
/** What is surer than this is not put behind single words. */
const MOST_OUTDONE = 0.82;

/** Picks from the records in unknown words those that are to be heeded. */
type Guess = (model: ClusterModel, unworded: readonly Observation[]) => Observation[];

/** A proposal with what the rules make of the single words in records that no phrase knows. */
export function withHints(known: Proposal): Proposal {
  const { anew, guessed } = proposeWith(known, [
    guessedLosses,
    guessedEnds,
    guessedFailedStarts,
    guessedTroubles,
  ]);
  return withGuessed(known, anew, guessed);
}

/**
 * The same where something convinces already: then such words count only as its reason. That requests are slow or a member is
 * missed shows in any software, while each has its own words for a full pool or a wrong key.
 */
export function withHintedReasons(known: Proposal): Proposal {
  const { anew, guessed } = proposeWith(known, [
    (model, unworded) =>
      guessedTroubles(
        model,
        unworded.filter((seen) => seen.tone !== 'bad' || !isNews(seen)),
      ),
  ]);
  const reasons = guessed.filter((guess) => effectOf(known, guess) !== undefined);
  return withGuessed(known, anew, reasons);
}

/** All that the rules propose once some guesses are heeded, and those of it that rest on them. */
function proposeWith(
  { model, input }: Proposal,
  kinds: readonly Guess[],
): { anew: Hypothesis[]; guessed: Hypothesis[] } {
  const calm = { ...model, input };
  const hinted = kinds.flatMap((guess) => guess(calm, input.unworded?.() ?? []));
  const telling = new Set(
    hinted.length === 0 ? [] : partEveryday(caseWith(input, hinted)).input.observations,
  );
  const guesses = hinted.filter((seen) => telling.has(seen));
  const places = placesOf(guesses);
  const anew = guesses.length === 0 ? [] : propose(caseWith(input, guesses)).hypotheses;
  const guessed = anew.filter(
    (one) => one.proofs.some((proof) => places.has(placeOf(proof))) && mayBeGuessed(input, one),
  );
  return { anew, guessed };
}

/** The strongest that is known of the time of a guess, where the guess may be its reason. */
function effectOf({ input, hypotheses }: Proposal, guess: Hypothesis): Hypothesis | undefined {
  const known = hypotheses.filter((other) => !other.background && overlap(other, guess, 0));
  if (known.some(({ pattern }) => pattern === guess.pattern)) return undefined;
  const most = Math.max(0, ...known.map(({ strength }) => strength));
  if (most > MOST_OUTDONE) return undefined;
  return known.find((effect) => effect.strength === most && isReasonOf(input.catalogue, guess, effect));
}

function withGuessed(known: Proposal, anew: readonly Hypothesis[], found: readonly Hypothesis[]): Proposal {
  const guessed = found.map((one) => {
    // An effect that shows without those words bears them out.
    const borneOut = effectOf(known, one)?.strength ?? 0;
    return {
      ...one,
      guessed: true,
      strength: Math.min(one.strength, Math.max(GUESSED + one.strength / 20, borneOut)),
      summary: `${one.summary} This is inferred from keywords in unrecognized messages; verify the quoted lines.`,
    };
  });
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

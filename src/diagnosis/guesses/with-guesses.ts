import { partEveryday } from '../background/old-trouble.ts';
import { caseWith, placeOf, placesOf } from '../case.ts';
import { type Proposal, propose } from '../proposal.ts';
import { guessedLosses } from './guessed-losses.ts';
import { guessedTroubles } from './guessed-troubles.ts';
import { loneComplaints } from './lone-complaints.ts';
import { mayBeGuessed } from './may-be-guessed.ts';
import { ownComplaints } from './own-complaints.ts';

/** A guess is never convincing: it is about so strong at most, the better ones a little more. */
const GUESSED = 0.54;

/** A proposal with what records in unknown words may mean, and then those that no rule made anything of. */
export function withGuesses(known: Proposal): Proposal {
  const hinted = withHints(known);
  const model = { ...known.model, input: known.input };
  const told = [...hinted.hypotheses, ...loneComplaints(model, hinted.hypotheses)];
  return { ...hinted, hypotheses: [...told, ...ownComplaints(model, told)] };
}

function withHints(known: Proposal): Proposal {
  const model = { ...known.model, input: known.input };
  const unworded = known.input.unworded?.() ?? [];
  const hinted = [...guessedLosses(model, unworded), ...guessedTroubles(model, unworded)];
  const telling = new Set(partEveryday(caseWith(known.input, hinted)).input.observations);
  const guesses = hinted.filter((seen) => telling.has(seen));
  if (guesses.length === 0) return known;
  const places = placesOf(guesses);
  const guessed = propose(caseWith(known.input, guesses))
    .hypotheses.filter(({ proofs }) => proofs.some((proof) => places.has(placeOf(proof))))
    .filter((hypothesis) => mayBeGuessed(known.input, hypothesis))
    .map((hypothesis) => ({
      ...hypothesis,
      guessed: true,
      strength: Math.min(hypothesis.strength, GUESSED + hypothesis.strength / 20),
      summary: `${hypothesis.summary} This is inferred from lines whose wording is not known here: read them.`,
    }));
  return { ...known, hypotheses: [...known.hypotheses, ...guessed] };
}

import { caseWith, placeOf, placesOf } from '../case.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { type Proposal, propose } from '../proposal.ts';
import { bringsAbout } from '../ranking/brings-about.ts';
import { guessedTroubles } from './guessed-troubles.ts';
import { INFERRED } from './with-guesses.ts';

/** A cause shows so long before its effect at the most, or is told a little after that began. */
const BEFORE_MS = 30_000;
const AFTER_MS = 3_000;

/**
 * A proposal with the troubles in unknown words that its convincing hypotheses bear out: the node that crashes, or is lost, has
 * just begun to tell of something that brings that about. The effect is mostly in common words, and the cause in the software's own.
 */
export function withGuessedCauses(known: Proposal, convincing: readonly Hypothesis[]): Proposal {
  const { input } = known;
  const troubles = guessedTroubles({ ...known.model, input }, input.unworded?.() ?? []);
  const isNear = ({ startMs }: Hypothesis, timeMs: number): boolean =>
    timeMs >= startMs - BEFORE_MS && timeMs <= startMs + AFTER_MS;
  if (!troubles.some(({ timeMs }) => convincing.some((effect) => isNear(effect, timeMs)))) return known;
  const places = placesOf(troubles);
  const explains = (cause: Hypothesis, effect: Hypothesis): boolean =>
    isNear(effect, cause.startMs) &&
    cause.culprits.some((node) => effect.culprits.includes(node)) &&
    bringsAbout(input.catalogue, cause.pattern, effect.pattern);
  const causes = propose(caseWith(input, troubles))
    .hypotheses.filter(({ proofs }) => proofs.every((proof) => places.has(placeOf(proof))))
    .filter((cause) => convincing.some((effect) => explains(cause, effect)))
    .filter((cause) => !convincing.some((other) => other.pattern === cause.pattern || explains(other, cause)))
    .map((cause) => ({ ...cause, summary: `${cause.summary} ${INFERRED}` }));
  return { ...known, hypotheses: [...known.hypotheses, ...causes] };
}

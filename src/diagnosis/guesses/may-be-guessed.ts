import type { Case } from '../case.ts';
import type { Hypothesis } from '../hypothesis.ts';

/**
 * Whether a conclusion is near enough to its lines to be drawn from guesses at them. That a majority was gone is not; nor that
 * the only client of its kind was cut off, by its own word alone: slow servers look the same to it.
 */
export function mayBeGuessed({ nodes }: Case, { pattern, culprits, proofs }: Hypothesis): boolean {
  const isLoneWitness = culprits.some(
    (culprit) =>
      proofs.every(({ node }) => node === culprit) &&
      !nodes.some((other) => other !== culprit && other.cluster === culprit.cluster),
  );
  return pattern !== 'quorum-loss' && !(pattern === 'network-partition' && isLoneWitness);
}

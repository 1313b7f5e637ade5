import { type Hypothesis, overlap } from '../hypothesis.ts';

const NEAR_MS = 10_000;

/** The same with a node that fails at every start on its damaged data told once: as the loop, with its reason. */
export function loopsWithDamage(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const isReason = (damage: Hypothesis, loop: Hypothesis): boolean =>
    damage.pattern === 'data-corruption' &&
    loop.pattern === 'crash-loop' &&
    damage.culprits.every((node) => loop.culprits.includes(node)) &&
    overlap(damage, loop, NEAR_MS);
  return hypotheses.flatMap((one) => {
    if (hypotheses.some((loop) => isReason(one, loop))) return [];
    const damage = hypotheses.find((other) => isReason(other, one));
    if (damage === undefined) return one;
    return {
      ...one,
      title: `${one.title}: its stored data is corrupt`,
      summary: `${one.summary} A restart will not help: back up its data directory, then rebuild it from a replica or a backup.`,
      proofs: [...damage.proofs.slice(0, 2).map((proof) => ({ ...proof, weight: 6 })), ...one.proofs],
    };
  });
}

import { placeOf } from '../diagnosis/case.ts';
import type { Proof } from '../diagnosis/hypothesis.ts';
import { shapeOf } from '../templates/shape.ts';

const MAX_PROOFS = 12;
/** Two lines of a kind may prove what one cannot: a gap, a value that came twice. */
const OF_A_KIND = 2;
/** What a line loses where it is one more of its kind, or where its node has just been heard of the same moment. */
const REPEATED = 2.5;
const SAME_BREATH = 1.5;
const BREATH_MS = 10;

/** The most telling lines, each once, the most telling first: by their weight, less what those before them have said. */
export function chooseProofs(proofs: readonly Proof[]): Proof[] {
  const chosen = new Map<string, { proof: Proof; shape: number; worth: number }>();
  for (const proof of proofs.toSorted((a, b) => b.weight - a.weight)) {
    if (chosen.has(placeOf(proof)) || proof.text.trim() === '') continue;
    const shape = shapeOf(proof.text);
    const own = [...chosen.values()].filter((other) => other.proof.node === proof.node);
    const alike = own.filter((other) => other.shape === shape);
    const isRepeated = alike.length >= OF_A_KIND || alike.some((other) => areTogether(proof, other.proof));
    const isSameBreath = own.some((other) => areTogether(proof, other.proof));
    const worth = proof.weight - (isRepeated ? REPEATED : 0) - (isSameBreath ? SAME_BREATH : 0);
    chosen.set(placeOf(proof), { proof, shape, worth });
    if (chosen.size >= MAX_PROOFS * 4) break;
  }
  return [...chosen.values()]
    .sort((a, b) => b.worth - a.worth)
    .slice(0, MAX_PROOFS)
    .map(({ proof }) => proof);
}

function areTogether({ timeMs: one }: Proof, { timeMs: other }: Proof): boolean {
  return one !== undefined && other !== undefined && Math.abs(one - other) <= BREATH_MS;
}

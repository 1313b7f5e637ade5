import { seededRandom } from '#common/random';

/** Gives a whole number below its argument. */
export type Random = (below: number) => number;

export function randomFrom(seed: number): Random {
  const random = seededRandom(seed);
  return (below) => Math.floor(random() * below);
}

/** Seeded random numbers, so that a search for failures can be repeated exactly. */

const MODULUS = 2 ** 31 - 1;

/**
 * Returns a generator of numbers strictly between 0 and 1 (Park and Miller's). Equal seeds, which are whole numbers
 * from 0 on, give equal sequences. A search takes its order from them, so changing this code changes what every
 * `--seed` does.
 */
export function seededRandom(seed: number): () => number {
  let state = ((seed * 7_919) % (MODULUS - 1)) + 1;
  return () => {
    state = (state * 48_271) % MODULUS;
    return state / MODULUS;
  };
}

const MODULUS = 2 ** 31 - 1;

/**
 * Returns a source of numbers strictly between 0 and 1, the same for each whole `seed` from 0 (Park and Miller's
 * generator). The order of a search follows from it, so a change would give every `--seed` another order.
 */
export function seededRandom(seed: number): () => number {
  let state = ((seed * 7_919) % (MODULUS - 1)) + 1;
  return () => {
    state = (state * 48_271) % MODULUS;
    return state / MODULUS;
  };
}

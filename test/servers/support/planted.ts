// Values that a test sends as secrets. They look like plain words, so that only their place gives them away.
import * as fc from 'fast-check';

export function plantedValues(seed: number, count: number): Promise<string[]> {
  const letters = fc.string({ unit: fc.constantFrom(...'bcdfghjklm'), minLength: 9, maxLength: 12 });
  return fc.sample(letters, { seed, numRuns: count, unbiased: true });
}

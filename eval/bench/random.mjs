import { seededRandom } from '#common/random';

/** Reproducible random values for generated inputs. */
export function createRandom(seed) {
  const fraction = seededRandom(seed);
  const below = (limit) => Math.floor(fraction() * limit);
  return {
    fraction,
    below,
    pick: (list) => list[below(list.length)],
    hex(digits) {
      let text = '';
      while (text.length < digits)
        text += below(16 ** 7)
          .toString(16)
          .padStart(7, '0');
      return text.slice(0, digits);
    },
  };
}

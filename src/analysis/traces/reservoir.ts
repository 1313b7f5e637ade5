/** Keeps a bounded sample of a stream of numbers, so that percentiles over many spans take constant memory. */

import { seededRandom } from '#common/random';

const MAX_VALUES = 5000;

/** A uniform sample of numbers (Vitter's algorithm R) with a fixed seed. */
export class Reservoir {
  readonly values: number[] = [];
  #count = 0;
  readonly #random = seededRandom(1);

  add(value: number): void {
    if (++this.#count <= MAX_VALUES) {
      this.values.push(value);
      return;
    }
    const at = Math.floor(this.#random() * this.#count);
    if (at < MAX_VALUES) this.values[at] = value;
  }
}

import { median } from '../common/statistics/quantile.ts';

/** A reservoir sample (Vitter's algorithm R) with a fixed seed. */
export class Sample {
  count = 0;
  readonly values: number[] = [];
  readonly #limit: number;
  #state = 0x2545f491;

  constructor(limit = 5000) {
    this.#limit = limit;
  }

  add(value: number): void {
    this.count += 1;
    if (this.values.length < this.#limit) {
      this.values.push(value);
      return;
    }
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    const at = Math.floor((this.#state / 2 ** 32) * this.count);
    if (at < this.#limit) this.values[at] = value;
  }
}

/** A robust standard deviation: 1.4826 times the median absolute deviation. */
export function robustDeviation(values: ArrayLike<number>, center = median(values)): number {
  return 1.4826 * median(Float64Array.from(values, (value) => Math.abs(value - center)));
}

const MAX_VALUES = 5000;

/** A uniform sample of numbers (Vitter's algorithm R) with a fixed seed. */
export class Reservoir {
  readonly values: number[] = [];
  #count = 0;
  #state = 0x2545f491;

  add(value: number): void {
    if (++this.#count <= MAX_VALUES) {
      this.values.push(value);
      return;
    }
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    const at = Math.floor((this.#state / 2 ** 32) * this.#count);
    if (at < MAX_VALUES) this.values[at] = value;
  }
}

/**
 * Adapts the size of requests to what a server can answer: halves it after a request was too large or too slow, and
 * grows it again after successes.
 */

import { HttpError, ResponseBrokeOff, ResponseTooLarge, ServerSilent } from './http.ts';

/** The size is doubled after this many successes in a row, up to the largest size. */
const GROW_AFTER = 4;
const TIMEOUT = /timed out|timeout/i;

/** Whether an error says, in any server's terms, that a request may have been too large or too slow. */
function isOverload(error: unknown): boolean {
  if (error instanceof HttpError)
    return [408, 413, 504].includes(error.status) || (error.status === 503 && TIMEOUT.test(error.body));
  if (error instanceof ServerSilent) return !error.isFinal;
  return error instanceof ResponseTooLarge || error instanceof ResponseBrokeOff;
}

/** The size of the next request: rows, or a length of time. Send such requests with `mayShrink`. */
export class SliceSize {
  readonly #largest: number;
  readonly #smallest: number;
  readonly #isLimit: (error: unknown) => boolean;
  #size: number;
  #successes = 0;

  /** @param isLimit recognizes the server's own errors for a row limit, a memory limit or a timeout */
  constructor(largest: number, smallest: number, isLimit: (error: unknown) => boolean = () => false) {
    this.#largest = largest;
    this.#size = largest;
    this.#smallest = smallest;
    this.#isLimit = isLimit;
  }

  /**
   * Runs `attempt`, and again with half the size while the server finds it too much.
   * @param most what is left to ask for
   * @throws the server's error if the smallest size fails too
   */
  async run<Result>(attempt: (size: number) => Promise<Result>, most: number = Infinity): Promise<Result> {
    for (;;) {
      const size = Math.min(this.#size, most);
      try {
        const result = await attempt(size);
        if (++this.#successes % GROW_AFTER === 0) this.#size = Math.min(this.#largest, 2 * this.#size);
        return result;
      } catch (error) {
        if (!this.shrink(error, size)) throw error;
      }
    }
  }

  get size(): number {
    return this.#size;
  }

  /** Halves the size if a request of `size` failed for being too much. False if asking for less cannot help. */
  shrink(error: unknown, size: number): boolean {
    if (size <= this.#smallest || !(isOverload(error) || this.#isLimit(error))) return false;
    this.#size = Math.max(this.#smallest, Math.floor(size / 2));
    this.#successes = 0;
    return true;
  }
}

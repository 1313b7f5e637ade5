import { setImmediate } from 'node:timers/promises';

/** Longest time between two yields to the event loop. */
const SLICE_MS = 40;

/** The limits of a check: deadline, memory and cancellation. */
export class Budget {
  readonly endMs: number;
  readonly maxBytes: number;
  readonly #signal: AbortSignal | undefined;
  #sliceEndMs = performance.now() + SLICE_MS;

  /** @param endMs the deadline, as a `performance.now()` value */
  constructor(endMs: number, maxBytes: number, signal?: AbortSignal) {
    this.endMs = endMs;
    this.maxBytes = maxBytes;
    this.#signal = signal;
  }

  get isSpent(): boolean {
    return performance.now() > this.endMs;
  }

  /** Whether the time slice is over and {@link pause} should be called. */
  get isDue(): boolean {
    return performance.now() > this.#sliceEndMs;
  }

  get sliceEndMs(): number {
    return Math.min(this.#sliceEndMs, this.endMs);
  }

  /** A budget that ends after `maxMs`, or with this one if that is sooner. */
  part(mostMs: number): Budget {
    return new Budget(Math.min(this.endMs, performance.now() + mostMs), this.maxBytes, this.#signal);
  }

  /** Yields to the event loop. Throws the abort reason if the call was canceled. */
  async pause(): Promise<void> {
    await setImmediate();
    this.#signal?.throwIfAborted();
    this.#sliceEndMs = performance.now() + SLICE_MS;
  }
}

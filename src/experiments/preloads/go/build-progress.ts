/**
 * Measures the time that a run spends building Go tests, and shows progress during a long build. Gates are calls,
 * compiled into Go's standard library, that log an operation and can delay it.
 */

import { counted } from '#common/plural';
import { nowMs } from '../../clock.ts';
import type { LogRecord } from './protocol.ts';

/** When to show progress. A build from Go's cache ends within `firstMs`, and so shows none. */
const TELL = { firstMs: 2_000, everyMs: 5_000 };

export class BuildProgress {
  readonly #say: (message: string) => void;
  #building = 0;
  #compiled = 0;
  #sinceMs = 0;
  #doneMs = 0;
  #told = 0;

  constructor(say: (message: string) => void) {
    this.#say = say;
  }

  get ms(): number {
    return this.#doneMs + (this.#building > 0 ? nowMs() - this.#sinceMs : 0);
  }

  hear({ type, timeMs }: LogRecord): void {
    if (type === 'compiled') this.#compiled++;
    else if (type === 'building' && this.#building++ === 0) this.#sinceMs = timeMs;
    else if (type === 'built' && --this.#building === 0) this.#doneMs += timeMs - this.#sinceMs;
  }

  tell(): void {
    if (this.#building === 0 || this.ms < TELL.firstMs + this.#told * TELL.everyMs) return;
    const state = `${counted(this.#compiled, 'package')} compiled in ${Math.round(this.ms / 1_000)} s`;
    this.#say(
      this.#told++ === 0
        ? `building the Go tests with gates, which Go's cache then keeps: ${state}`
        : `building: ${state}`,
    );
  }
}

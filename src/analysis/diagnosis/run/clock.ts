/**
 * Formats times for the answer: to the second, and in UTC. To save space, the date is left out on the main
 * day of the run.
 */

import { clock } from '#common/format-numbers';
import type { Period } from '#common/interval';
import { iso } from '#common/iso';

export class Clock {
  /** The date of the times that have none. */
  readonly day: string | undefined;

  /** @param input a period that ends on the main day */
  constructor(input: Period | undefined) {
    this.day = input && iso(input.endMs).slice(0, 10);
  }

  /** `14:02:10`, or `11-02 23:59:58`. */
  at(timeMs: number): string {
    return iso(timeMs).slice(0, 10) === this.day ? clock(timeMs) : this.#dated(timeMs);
  }

  /** `14:02:10.250` */
  exactly(timeMs: number): string {
    return this.at(timeMs) + iso(timeMs).slice(19, 23);
  }

  #dated(timeMs: number): string {
    const day = iso(timeMs).slice(0, 10);
    return `${day.slice(0, 4) === this.day?.slice(0, 4) ? day.slice(5) : day} ${clock(timeMs)}`;
  }

  /** `14:02:10-14:02:41`, or one time if both are in the same second. */
  span({ startMs, endMs }: Period): string {
    const [start, end] = [this.at(startMs), this.at(endMs)];
    if (start === end) return start;
    return isOneDay(startMs, endMs)
      ? `${start}-${clock(endMs)}`
      : `${this.#dated(startMs)} to ${this.#dated(endMs)}`;
  }

  /** For a sentence: `from 14:02:10 to 14:02:41`, or `at 14:02:10`. */
  during({ startMs, endMs }: Period): string {
    const [start, end] = [this.at(startMs), this.at(endMs)];
    if (!isOneDay(startMs, endMs)) return `from ${this.#dated(startMs)} to ${this.#dated(endMs)}`;
    return start === end ? `at ${start}` : `from ${start} to ${end}`;
  }
}

function isOneDay(startMs: number, endMs: number): boolean {
  return iso(startMs).slice(0, 10) === iso(endMs).slice(0, 10);
}

import { seededRandom } from '#common/random';

/** Seeded random event times, in seconds. */
export class Arrivals {
  /** A number between 0 and 1. */
  readonly next: () => number;

  constructor(seed: number) {
    this.next = seededRandom(seed >>> 0);
  }

  /** Independent times, in order. */
  random(count: number, from = 0, to = END): number[] {
    return Array.from({ length: count }, () => from + this.next() * (to - from)).sort((a, b) => a - b);
  }

  /** A clump of `size` events within `seconds` of each start. */
  clumps(starts: readonly number[], size: number, seconds: number): number[] {
    return starts.flatMap((start) => this.random(size, start, start + seconds));
  }

  /** The turns of a timer, each slightly late. */
  timer(period: number, from = 0, to = END): number[] {
    const length = Math.ceil((to - from) / period);
    return Array.from({ length }, (_, i) => from + period * (i + 0.02 * this.next()));
  }
}

const END = 1800;
const RUNS = 60;

/** The share of seeded runs in which something holds. */
export function shareOfRuns(holds: (arrivals: Arrivals) => boolean): number {
  return Array.from({ length: RUNS }, (_, seed) => new Arrivals(seed)).filter(holds).length / RUNS;
}

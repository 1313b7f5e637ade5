/** The strategy of `record --repeat`: runs the command a given number of times under the faults of its system. */

import { counted } from '#common/plural';
import type { Run, Steps, Strategy } from '../run.ts';

/** Enough runs for a verification. */
export const REPEATS = 6;
/** Runs are requested 12 at a time, which bounds the events in memory. */
const AT_ONCE = 12;

/** The width of the numbers in the names of the runs' folders. */
export function digitsFor(runs: number): number {
  return Math.max(2, String(runs).length);
}

export type RepeatedRun = Omit<Run, 'events'>;

export class Repeat implements Strategy {
  readonly wanted: number;
  readonly runs: RepeatedRun[] = [];
  readonly #onRun: (run: RepeatedRun) => void;

  constructor(wanted: number, onRun: (run: RepeatedRun) => void = () => {}) {
    this.wanted = wanted;
    this.#onRun = onRun;
  }

  get failed(): number {
    return this.runs.filter(({ failure }) => failure).length;
  }

  get passed(): number {
    return this.runs.length - this.failed;
  }

  get progress(): string {
    return `${this.runs.length} of ${counted(this.wanted, 'run')}: ${this.failed} failed, ${this.passed} passed`;
  }

  *steps(): Steps {
    const onEnded = ({ events: _events, ...run }: Run): void => {
      this.runs.push(run);
      this.#onRun(run);
    };
    for (let left = this.wanted; left > 0; left -= AT_ONCE)
      yield Array.from({ length: Math.min(left, AT_ONCE) }, (_, i) => ({
        faults: [],
        services: 'any',
        group: '',
        needsEvents: false,
        triesWholeHolds: true,
        isLast: i + 1 === left,
        onEnded,
      }));
  }
}

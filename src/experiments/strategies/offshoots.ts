/**
 * Plans holds at offshoots: steps of goroutines that are not among the points, because the plain run did not have them.
 * Goroutines take different branches in each run, and a delay leads them into further ones. An offshoot is therefore
 * held together with its lead, the delays that had begun when it was first seen.
 */

import { type Event, isSharedStep } from '../events/event.ts';
import { UNTIL_MS } from '../faults/actions.ts';
import type { PlannedFault } from '../faults/firing.ts';
import type { Run } from '../run.ts';
import type { Point } from './point.ts';

const QUIET_MS = 130;
/**
 * A delay of the lead lasts at least 10 ms. The original hold may have ended after 1 ms because all else was blocked,
 * but its repeat has a fixed length, which must allow for a slower run.
 */
const LEAST_MS = 10;
/** Steps that follow a delay of more than 400 ms are ignored, since they mostly handle a timeout. */
const MOST_LEAD_MS = 400;
/** With more than 24 offshoots waiting, up to four that were seen in the same run are held in one run. */
const ALONE_UP_TO = 24;
const PER_RUN = 4;

interface Offshoot {
  readonly hold: PlannedFault;
  /** The delays that had begun when its step came. */
  readonly lead: readonly PlannedFault[];
  readonly run: number;
}

export class Offshoots {
  readonly #known: Set<string>;
  readonly #waiting: Offshoot[] = [];

  constructor(points: readonly Point[]) {
    this.#known = new Set(points.map(({ event }) => keyOf(event)));
  }

  /** Collects the new offshoots of a run that has passed. */
  learn({ events, firings, number }: Run): void {
    const delays = firings.map(
      ({ fault: { quiet_ms: _quiet, until: _until, ...fault }, event, startMs, endMs = startMs }) => ({
        event,
        fault: { ...fault, ms: Math.max(LEAST_MS, Math.round(endMs - startMs)) },
      }),
    );
    for (const step of events) {
      if (!isSharedStep(step) || step.isUnsafe || this.#known.has(keyOf(step))) continue;
      const lead = delays.flatMap(({ event, fault }) => (event < step.number ? fault : []));
      if (lead.some(({ ms }) => ms > MOST_LEAD_MS)) return;
      this.#known.add(keyOf(step));
      const { meaning, site: at, nth = 1 } = step;
      const hold: PlannedFault = {
        action: 'hold',
        ms: UNTIL_MS,
        on: meaning.head,
        at,
        ...(nth > 1 && { nth }),
        quiet_ms: QUIET_MS + Math.max(0, ...lead.map(({ ms }) => ms)),
      };
      this.#waiting.push({ hold, lead, run: number });
    }
  }

  /** The faults of the next run. Undefined if no step is waiting. */
  next(): PlannedFault[] | undefined {
    const most = this.#waiting.length > ALONE_UP_TO ? PER_RUN : 1;
    const count = this.#waiting.slice(0, most).findLastIndex(({ run }) => run === this.#waiting[0]?.run) + 1;
    const some = this.#waiting.splice(0, count);
    return count === 0 ? undefined : [...(some.at(-1)?.lead ?? []), ...some.map(({ hold }) => hold)];
  }
}

function keyOf({ meaning, site }: Event): string {
  return `${meaning.head} ${site}`;
}

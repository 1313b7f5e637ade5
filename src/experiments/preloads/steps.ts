/** Describes the steps that move no data, such as arming a timer or reading the clock, and limits their number. */

import type { Event, EventFacts } from '../events/event.ts';
import { TIMING_KINDS } from '../events/kinds.ts';
import { wordsOf } from '../protocols/words.ts';
import type { ReportOf } from './protocol.ts';

/**
 * Only the first 100 steps with one name and source line in one process become events, because a loop may read the
 * clock a million times.
 */
const STEPS_OF_LINE = 100;
const MAX_WORDS_CHARS = 200;
const SLEEPS = ['setTimeout', 'time.sleep', 'call_later', 'after time.Sleep'];

export type Step = Pick<ReportOf<'step'>, 'kind' | 'name' | 'detail'>;

export const END_OF_STREAM: Step = { kind: 'connection', name: 'close connection' };

export function ofStep({ kind, name, detail }: Step): Pick<EventFacts, 'kind' | 'to' | 'words' | 'decode'> {
  const words = wordsOf(Buffer.from((detail ? `${name} ${detail}` : name).slice(0, MAX_WORDS_CHARS)));
  return {
    kind: TIMING_KINDS[kind],
    to: 'runtime',
    words,
    decode: () => ({ access: 'none', keys: [], head: name, form: name }),
  };
}

/** Whether an event arms a timer that fires once, or waits for such a timer. */
export function isSleep({ kind, meaning }: Event): boolean {
  return kind.timing === 'stall' && SLEEPS.includes(meaning.head);
}

export class StepLimit {
  readonly #counts = new Map<string, number>();
  #most = 0;

  /** @param isWanted false if no fault and no search needs the steps of this run */
  beginRun(isWanted: boolean): void {
    this.#counts.clear();
    this.#most = isWanted ? STEPS_OF_LINE : 0;
  }

  /** Raises the limit for a fault that fires at the nth step: `nth: 500` allows 600 steps. */
  reach(nth: number): void {
    this.#most = Math.max(this.#most, nth + STEPS_OF_LINE);
  }

  /** Counts a step. @returns whether it becomes an event */
  admits(process: string, { name, site, libraries }: ReportOf<'step'>): boolean {
    if (this.#most === 0) return false;
    const key = `${process} ${name} ${site} ${libraries?.[0]}`;
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return count <= this.#most;
  }
}

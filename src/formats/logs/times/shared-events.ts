/** Finds how far two logs' clocks are apart, from the ids that each mentions at one moment. */

import { maxBy, tally } from '#common/collections';
import type { SampledRecord } from '../parsers/probe/tail.ts';
import { roundToZoneOffset } from './zones.ts';

/** Two logs tell of one event within this time, and this many events, at different seconds, prove an offset. */
const SAME_EVENT_MS = 5_000;
const MIN_EVENTS = 3;
const READ_CHARS = 500;
const WORD = /[\w-]{1,64}/g;
/** No two runs of a program have this word by chance: it is long, and mixes letters and digits. */
const RANDOM_ID = /^(?=.{12})(?=.{0,63}\d[a-z])(?=.{0,63}[a-z]\d)/i;

export class SampledEvents {
  readonly #sample: () => readonly SampledRecord[];
  #index: { mentions: Map<string, number>; wordings: Set<string> } | undefined;

  /** @param sample called if the log is compared with another */
  constructor(sample: () => readonly SampledRecord[]) {
    this.#sample = sample;
  }

  /** A whole zone offset, or 0. Undefined unless most of the ids that both have agree on it. */
  minutesAheadOf(other: SampledEvents): number | undefined {
    const [own, others] = [this.#read(), other.#read()];
    // Two runs of one job count through the same steps, an hour apart if a timer starts them.
    const isAlike = 2 * own.wordings.intersection(others.wordings).size > own.wordings.size;
    const shared = [...own.mentions].flatMap(([id, timeMs]) => {
      const otherMs = others.mentions.get(id);
      if (otherMs === undefined || (isAlike && !RANDOM_ID.test(id))) return [];
      return {
        second: Math.floor(timeMs / 1_000),
        minutes: roundToZoneOffset(timeMs - otherMs, SAME_EVENT_MS),
      };
    });
    const [minutes, count = 0] = maxBy(tally(shared.map((each) => each.minutes)), ([, count]) => count) ?? [];
    const seconds = new Set(shared.flatMap((each) => (each.minutes === minutes ? each.second : [])));
    return seconds.size >= MIN_EVENTS && 2 * count > shared.length ? minutes : undefined;
  }

  /** The first mention of each id, and the messages without their ids. A bare number goes with the word before it. */
  #read(): { mentions: Map<string, number>; wordings: Set<string> } {
    if (this.#index) return this.#index;
    const index = { mentions: new Map<string, number>(), wordings: new Set<string>() };
    for (const { timeMs, event } of this.#sample()) {
      const words = event.raw.slice(0, READ_CHARS).match(WORD) ?? [];
      for (const [i, word] of words.entries()) {
        const id = /[a-z]/i.test(word) ? word : `${words[i - 1]} ${word}`;
        const isId = /\d/.test(word) && /^[a-z]{2}|^[\da-f-]{8,64}$/i.test(id);
        if (isId && !index.mentions.has(id)) index.mentions.set(id, timeMs);
      }
      index.wordings.add(
        event.message.slice(0, READ_CHARS).replace(WORD, (word) => (/\d/.test(word) ? '' : word)),
      );
    }
    this.#index = index;
    return index;
  }
}

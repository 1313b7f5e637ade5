import { groupBy } from '../../statistics/group-by.ts';
import type { Case, Observation } from '../case.ts';
import { troublesOf } from '../stated-fault.ts';

/** What says that something failed, and not how. */
export const VAGUE = ['retry', 'retries-exhausted', 'request-failed'];

/** Like records of one node without a calm between them. */
export interface Spell {
  first: Observation;
  records: Observation[];
  fromMs: number;
  toMs: number;
}

const CALM_MS = 20_000;
const RECORDS = 3;
/** Trouble that lasts does so for this long, and a log has a calm of this length before it. */
export const LASTING_MS = 8_000;
/** Members notice one trouble within so long. */
export const TOGETHER_MS = 10_000;
/** What comes in more spells is this system's everyday. */
const SPELLS = 4;

/** The spells of each node and topic that stand out: they follow a calm, and are few. `said` is in order of time. */
export function spellsOf(
  { startMs }: Pick<Case, 'startMs'>,
  said: readonly Observation[],
  topicOf: (seen: Observation) => string,
): Spell[] {
  return [...groupBy(said, (seen) => `${seen.observer.name}\0${topicOf(seen)}`).values()]
    .map((own) => troublesOf(own, CALM_MS))
    .flatMap((spells) => (spells.length > SPELLS ? [] : spells))
    .flatMap((records) => {
      const [first] = records;
      if (first === undefined || first.timeMs - startMs < LASTING_MS) return [];
      return { first, records, fromMs: first.timeMs, toMs: records.at(-1)?.timeMs ?? first.timeMs };
    });
}

/** Whether it is more than a moment's: several records over some seconds. */
export function isLasting({ records, fromMs, toMs }: Spell): boolean {
  return records.length >= RECORDS && toMs - fromMs >= LASTING_MS;
}

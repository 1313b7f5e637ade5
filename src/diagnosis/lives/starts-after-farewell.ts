import type { Node } from '../../nodes/node-directory.ts';
import { STARTS } from '../../signals/starts.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { byTime, type Case, type Observation, observationsOf } from '../case.ts';
import { GAP_MS } from './first-lines-again.ts';
import { isBareGoodbye } from './is-bare-goodbye.ts';
import { startWordsOf } from './start-words.ts';

/** A process writes its last records within so long of its goodbye. */
const LAST_WORDS_MS = 1_000;
const LAST_LINES = 10;

/**
 * The starts of a program that says little: its goodbye, a silence, and then a word of a start (`Shutting down`,
 * `shop 1.9 listening`). A log that begins amid a life has not taught that word. One that is known for certain is a start wherever
 * else it ends a silence, too; any other must never come but after a goodbye.
 */
export function startsAfterFarewell(input: Case, observer: Node): Observation[] {
  const unworded = { observations: input.unworded?.() ?? [] };
  const goodbyes = [
    ...observationsOf(input, ['process-stopping'], { observer }).filter(
      ({ subjects }) => subjects.length === 0,
    ),
    ...observationsOf(unworded, ['process-stopping'], { observer }).filter((seen) =>
      isBareGoodbye(input, seen),
    ),
  ];
  if (goodbyes.length === 0) return [];
  const words = startWordsOf(input, observer).filter(({ untimed }) => !untimed);
  const farewells = new Map<Observation, Observation>();
  for (const goodbye of goodbyes.sort(byTime)) {
    const next = words.find(({ file, position }) => file === goodbye.file && position > goodbye.position);
    if (next !== undefined && followsAtOnce(input, goodbye, next)) farewells.set(next, goodbye);
  }
  const isOfStart = (kind: readonly Observation[]): boolean =>
    kind.every((word) => farewells.has(word)) ||
    kind.some((word) => STARTS.includes(word.signal) && farewells.has(word));
  return [...groupBy(words, ({ templateId }) => templateId).values()]
    .filter(isOfStart)
    .flat()
    .map(
      (word): Observation =>
        farewells.has(word)
          ? { ...word, before: 'farewell', previous: word.previous ?? farewells.get(word) }
          : word,
    )
    .filter(({ timeMs, previous }) => timeMs - (previous?.timeMs ?? timeMs) >= GAP_MS);
}

/** Whether nothing but a few last words stands between two records. */
function followsAtOnce({ activity }: Case, goodbye: Observation, word: Observation): boolean {
  const [fromMs, toMs] = [goodbye.timeMs + LAST_WORDS_MS, word.timeMs - GAP_MS];
  return (
    word.position - goodbye.position <= LAST_LINES &&
    (toMs - fromMs < LAST_WORDS_MS || activity.get(word.observer)?.count(fromMs, toMs) === 0)
  );
}

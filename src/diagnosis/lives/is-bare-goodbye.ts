import { hintFinder } from '../../signals/hint-finder.ts';
import type { Case } from '../case.ts';

/** After the time and the ids of a record; more words say which part of the process ends. */
export const FEW_WORDS = 3;

/** Whether the message of a record, without its level and logger, is hardly more than a word of goodbye. */
export function isBareGoodbye({ catalogue }: Case, { text }: { text: string }): boolean {
  const words = lastWordsOf({ text: text.split(/[\]:] /).at(-1) ?? '' });
  const goodbyes = catalogue.hints.filter(({ signal }) => signal === 'process-stopping');
  return words.length <= FEW_WORDS && hintFinder(goodbyes)(words.join(' ')) !== undefined;
}

/** The words of a record after its last digit. */
export function lastWordsOf({ text }: { text: string }): string[] {
  return (
    text
      .split(/\d/)
      .at(-1)
      ?.match(/[a-z]{2,}/gi) ?? []
  );
}

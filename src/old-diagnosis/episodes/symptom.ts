import { stem } from '../../catalog/matching/vocabulary.ts';
import { memoize, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { nameOf } from '../../requests/request.ts';
import type { Change } from '../changes/change.ts';
import { recordBody } from '../changes/record-text.ts';

/** What the caller reported, as tests on changes and times. */
export interface Symptom {
  /** From 0 to 1: how many telling words a change and its nodes share with it. */
  fit(change: Change): number;
  /** From 0 to 1: the share of the words of a service or an operation that it has. */
  nameFit(name: string): number;
  /** Whether it has a word of a name. */
  names(name: string): boolean;
  /** Whether it names a time of day at about which a period began. */
  mentions(startMs: number): boolean;
}

/** The words that are ignored, because any report and any error has them. */
const GENERAL = new Set(
  'the and for are was were not but with from has have had all one two some many since after before again about than then that this our its out any can cannot only keep fail failure error exception warn problem service request'
    .split(' ')
    .map(stem),
);
const MAX_CHARS = 600;
const MAX_PLACES = 8;
/** This many words that no other line has are a full fit. */
const FULL_FIT_WORDS = 2;
const TIME_OF_DAY = /(?<![\d:])([01]?\d|2[0-3]):([0-5]\d)/g;
/** How far a reported time of day may be from an onset, because people notice late and round. */
const TIME_TOLERANCE_MINUTES = 10;
const DAY_MINUTES = 1_440;

/** The stems of the words in a text, with names split at their capitals, and HTTP error statuses. */
export function tellingWords(text: string): Set<string> {
  const words =
    text.slice(0, MAX_CHARS).match(/\p{Lu}?\p{Ll}{2,30}|\p{Lu}{3,30}(?!\p{Ll})|\b[45]\d\d\b|\p{Lo}{2}/gu) ??
    [];
  return new Set(
    words
      .flatMap((word) => (/^\w\w$/.test(word) ? [] : stem(word.toLowerCase())))
      .filter((word) => !GENERAL.has(word)),
  );
}

/** The text of a change: its innermost cause and its record. */
export function textOf({ sample }: Change): string {
  return `${sample.trace?.cause ?? ''} ${recordBody(sample)}`;
}

/** Where a change is, and the entry points at which it is felt. */
function placesOf({ nodes: [node = ''], requests, traffic }: Change): string[] {
  const felt = requests?.reaches.filter(({ suffered }) => suffered > 0) ?? [];
  const operations = [
    ...((requests ?? traffic)?.operations ?? []),
    ...felt.map(({ operation }) => operation),
  ];
  return [node, ...operations.slice(0, MAX_PLACES).map(nameOf)];
}

/** Reads a reported symptom. A word counts for less the more of `changes` have it. An empty text fits nothing. */
export function readSymptom(text: string, changes: readonly Change[]): Symptom {
  const wanted = [...tellingWords(text)];
  const shared = memoize((change: Change): string[] => {
    if (wanted.length === 0) return [];
    const own = tellingWords(`${placesOf(change).join(' ')} ${change.value?.field ?? ''} ${textOf(change)}`);
    return wanted.filter((word) => own.has(word));
  });
  const frequencies = tally(changes.flatMap(shared));
  const weightOf = (word: string): number =>
    1 - Math.log(frequencies.get(word) ?? 1) / Math.log(changes.length + 2);
  const minutes = [...text.matchAll(TIME_OF_DAY)].map(
    ([, hour, minute]) => 60 * Number(hour) + Number(minute),
  );
  return {
    fit(change: Change): number {
      const words = shared(change);
      // People name what they call. One word of a service or an entry point tells more than one of a message.
      const named =
        (change.requests ?? change.traffic) && !change.untested
          ? tellingWords(placesOf(change).join(' '))
          : undefined;
      return Math.min(
        1,
        sumBy(words, (word) => weightOf(word) * (named?.has(word) ? 2 : 1)) / FULL_FIT_WORDS,
      );
    },
    nameFit(name: string): number {
      const words = [...tellingWords(name)];
      return text.includes(name)
        ? 1
        : words.filter((word) => wanted.includes(word)).length / (words.length + 1);
    },
    names: (name) => wanted.some((word) => tellingWords(name).has(word)),
    mentions: (startMs) =>
      minutes.some((minute) => {
        const apart = Math.abs(((startMs / 60_000) % DAY_MINUTES) - minute);
        return Math.min(apart, DAY_MINUTES - apart) <= TIME_TOLERANCE_MINUTES;
      }),
  };
}

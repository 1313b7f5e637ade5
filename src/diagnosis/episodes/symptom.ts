import { stem } from '../../catalog/matching/vocabulary.ts';
import { memoize, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Change } from '../changes/change.ts';
import { recordBody } from '../changes/record-text.ts';

/** What the caller reported, as tests on changes and times. */
export interface Symptom {
  /** From 0 to 1: how many telling words a change and its nodes share with it. */
  fit(change: Change): number;
  /** Whether it names a time of day at about which a period began. */
  mentions(startMs: number): boolean;
}

/** Any report and any error has these. */
const GENERAL = new Set(
  'the and for are was were not but with from has have had all one two some many since after before again about than then that this our its out any can cannot only keep fail failure error exception warn problem service request'
    .split(' ')
    .map(stem),
);
const MAX_CHARS = 600;
/** This many words that no other line has are a full fit. */
const FULL_FIT_WORDS = 2;
const TIME_OF_DAY = /(?<![\d:])([01]?\d|2[0-3]):([0-5]\d)/g;
/** People notice late and round. */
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

/** A word counts for less the more of `changes` have it. An empty text fits nothing. */
export function readSymptom(text: string, changes: readonly Change[]): Symptom {
  const wanted = [...tellingWords(text)];
  const shared = memoize((change: Change): string[] => {
    if (wanted.length === 0) return [];
    const own = tellingWords(`${change.nodes[0]} ${change.value?.field ?? ''} ${textOf(change)}`);
    return wanted.filter((word) => own.has(word));
  });
  const frequencies = tally(changes.flatMap(shared));
  const weightOf = (word: string): number =>
    1 - Math.log(frequencies.get(word) ?? 1) / Math.log(changes.length + 2);
  const minutes = [...text.matchAll(TIME_OF_DAY)].map(
    ([, hour, minute]) => 60 * Number(hour) + Number(minute),
  );
  return {
    fit: (change) => Math.min(1, sumBy(shared(change), weightOf) / FULL_FIT_WORDS),
    mentions: (startMs) =>
      minutes.some((minute) => {
        const apart = Math.abs(((startMs / 60_000) % DAY_MINUTES) - minute);
        return Math.min(apart, DAY_MINUTES - apart) <= TIME_TOLERANCE_MINUTES;
      }),
  };
}

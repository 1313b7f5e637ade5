import { type Excerpt, excerptOf } from '../facts/excerpt.ts';
import type { FurtherLine } from '../facts/further-lines.ts';
import type { Kind } from '../facts/kind.ts';
import type { Row } from '../facts/pending-record.ts';
import { groupBy } from '../statistics/collections.ts';

/** A line, and what of it is to be read as words. */
export interface Words {
  spot: Excerpt | FurtherLine;
  words: string;
}

/** At most so many records of a kind are read. */
export const MAX_OF_A_KIND = 100;
/** Read as words, names of exceptions mislead. */
const CLASS = /^\s{0,8}[\w.:]{1,140}: /;

/** The words of the lines that were kept of a kind of record, first lines and later ones. `template`: what all of them say. */
export function keptWords(kind: Kind, template: string): Words[] {
  return [
    ...recordsOf(kind, template),
    ...kind.further.map((spot) => ({ spot, words: spot.text.replace(CLASS, '') })),
  ];
}

/** Records of a kind, evenly taken, with their own words where all were kept; else those after its pauses, with the words that all share. */
function recordsOf({ kept, count, openings }: Kind, template: string): Words[] {
  if (kept.length < count) return openings.map((spot) => ({ spot, words: template }));
  const stride = Math.ceil(count / MAX_OF_A_KIND);
  const taken = kept.filter((_, i) => i % stride === 0);
  const thrown = taken.map(({ event }) => thrownWords(event));
  const alike = groupBy(thrown, shapeOf);
  return taken.map(({ file, event }, i) => {
    const error = thrown[i] ?? '';
    const isRepeated = error !== '' && (alike.get(shapeOf(error))?.length ?? 0) >= REPEATED;
    return {
      spot: excerptOf(file, event),
      words: isRepeated ? `${wordsOf(event)} ${error}` : wordsOf(event),
    };
  });
}

/** An application throws at its users' mistakes too, in words of any kind: a single error says nothing. */
const REPEATED = 3;
const shapeOf = (words: string): string => words.replace(/\d+/g, '');

const REASONS = ['err', 'error', 'reason', 'cause'];

/** The message, and what the members of a structured record give as its reason; not the names of loggers and threads. */
function wordsOf({ message, fields }: Row): string {
  return [
    message,
    ...REASONS.map((name) => fields?.[name]).filter((value) => typeof value === 'string'),
  ].join(' ');
}

/** The message of an error that a structured record holds as an object; empty where it has none. */
function thrownWords({ fields }: Row): string {
  const error = fields?.err ?? fields?.error ?? fields?.exception;
  const hasMessage = typeof error === 'object' && error !== null && 'message' in error;
  return hasMessage && typeof error.message === 'string' ? error.message : '';
}

/**
 * Reduces English text to sentences of features, the form in which descriptions and the catalog's symptoms
 * are compared. A feature is a concept (a group of synonyms) or a word stem. Negations are tracked, so that
 * `no message was lost` does not match `lost`.
 */

import type { TextRange } from '#common/text-range';
import { stem, type Vocabulary } from './vocabulary.ts';

/** A meaningful word or multi-word term. */
export interface WordUnit {
  /** Its vocabulary concepts (`#lost`), or else its stem. A negated feature starts with `!`. */
  features: readonly string[];
}

/** A sentence or line, reduced to its features. */
export interface Sentence extends TextRange {
  units: readonly WordUnit[];
  features: ReadonlySet<string>;
  /** Whether it requests a software change (`Add a limit of retries`) instead of reporting an event. */
  isRequest: boolean;
}

/** Longer sentences are split. */
const MAX_SENTENCE_CHARS = 600;
/** The number of following words that a negation affects. */
const NEGATION_REACH = 3;
/** Words at which a negation ends. */
const CLAUSE_ENDS: ReadonlySet<string> = new Set(
  'but although though while because when and after since until once so then that if'.split(' '),
);
/** Words that negate a whole statement: in `no message was lost` they also negate `lost`. */
const SENTENCE_NEGATORS: ReadonlySet<string> = new Set(
  ['no', 'nothing', 'none', 'nobody', 'neither', 'nor'].map(stem),
);

/** Splits text into sentences and extracts their features, in linear time. */
export function readText(text: string, vocabulary: Vocabulary): Sentence[] {
  const sentences: Sentence[] = [];
  for (const { start, end } of splitSentences(text)) {
    const sentence = text.slice(start, end);
    const words = splitWords(sentence);
    const units = toUnits(words, vocabulary);
    if (units.length === 0) continue;
    const features = new Set<string>();
    for (const unit of units) for (const feature of unit.features) features.add(feature);
    const isRequest =
      vocabulary.opensRequest(opening(sentence)) || vocabulary.opensRequest(opening(stripPrefix(sentence)));
    sentences.push({ start, end, units, features, isRequest });
  }
  return sentences;
}

/** A sentence ends at a line break, or at `.`, `?`, `!` or `;` followed by whitespace. */
export function splitSentences(text: string): TextRange[] {
  const sentences: TextRange[] = [];
  let start = 0;
  const close = (end: number): void => {
    let from = start;
    while (from < end && isSpace(text.charCodeAt(from))) from++;
    if (end > from) sentences.push({ start: from, end });
    start = end;
  };
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    const ends =
      code === 10 ||
      ((code === 46 || code === 63 || code === 33 || code === 59) && isSpace(text.charCodeAt(i + 1)));
    if (ends || (i - start >= MAX_SENTENCE_CHARS && isSpace(code))) close(i + 1);
  }
  close(text.length);
  return sentences;
}

function isSpace(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13);
}

interface Word {
  stem: string;
  negates: boolean;
  endsClause: boolean;
}

const WORD = /[\p{L}\p{N}]+(?:['’][\p{L}]+)?|[,:()]/gu;

function splitWords(sentence: string): Word[] {
  const words: Word[] = [];
  // `CrashLoopBackOff` is four words.
  for (const [word] of sentence.replace(/(\p{Ll})(?=\p{Lu})/gu, '$1 ').matchAll(WORD)) {
    const lower = word.toLowerCase().replace('’', "'");
    if (/^[,:()]$/.test(lower)) {
      const last = words.at(-1);
      if (last !== undefined) last.endsClause = true;
      continue;
    }
    const negates = lower.endsWith("n't") || lower === 'cannot';
    const bare = lower.replace(/n?'\p{L}+$/u, '');
    words.push({ stem: stem(bare), negates, endsClause: CLAUSE_ENDS.has(lower) });
  }
  return words;
}

/** Prefixes of issue and commit titles, such as `[raft]` and `fix(pool):`. */
const TITLE_PREFIX = /^(?:\[[^\]]{0,40}\] ?|[\w-]{1,40}(?:\([^)]{0,40}\))?: ?){0,3}/;

/** The first two words of a sentence, lower-case. */
function opening(sentence: string): string[] {
  return (
    sentence
      .slice(0, 80)
      .toLowerCase()
      .match(/[a-z]+/g)
      ?.slice(0, 2) ?? []
  );
}

function stripPrefix(sentence: string): string {
  return sentence.slice(0, 200).replace(TITLE_PREFIX, '');
}

function toUnits(words: readonly Word[], vocabulary: Vocabulary): WordUnit[] {
  const stems = words.map((word) => word.stem);
  const units: WordUnit[] = [];
  let negated = 0;
  let certain = 0;
  for (let i = 0; i < words.length;) {
    const term = vocabulary.termAt(stems, i);
    const negator = term.length > 1 ? 0 : vocabulary.negatorAt(stems, i);
    if (negator > 0 || words[i]?.negates) {
      negated = NEGATION_REACH;
      // The next unit is certainly negated. After a word such as `no`, the next two are: `no message was
      // lost`.
      certain = SENTENCE_NEGATORS.has(stems[i] ?? '') ? 2 : 1;
      i += Math.max(1, negator);
    } else {
      if (term.known || !isNoise(stems[i] ?? '', vocabulary)) {
        units.push(toUnit(term, negated > 0, certain > 0, vocabulary.oppositeAt(stems, i, term.length)));
        if (negated > 0) negated -= 1;
        if (certain > 0) certain -= 1;
      }
      i += term.length;
    }
    if (words[i - 1]?.endsClause) {
      negated = 0;
      certain = 0;
    }
  }
  return units;
}

/** Filler words, and numbers that are not in the vocabulary. */
function isNoise(stemmed: string, vocabulary: Vocabulary): boolean {
  return vocabulary.isFiller(stemmed) || /^\d+$/.test(stemmed);
}

/** A word next to a negation is inverted. A more distant one is ambiguous and keeps both readings. */
function toUnit(
  { concepts }: { concepts: readonly string[] },
  negated: boolean,
  certain: boolean,
  opposites: readonly string[],
): WordUnit {
  if (!negated) return { features: concepts };
  const inverted = [...opposites, ...concepts.map((concept) => `!${concept}`)];
  return { features: certain ? inverted : [...inverted, ...concepts] };
}

/**
 * Decides whether words change what a line reports, as `failed` or a level does. Such a word is said to tell. It must
 * never become a slot, because the analyses judge all records of a form by the first.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 *
 * A signal is a phrase from the catalog of failure patterns, and an outcome is a result such as `failed=3`.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { summarizePhrases } from '#catalog/patterns/phrase-summary';
import { catalogMatcher } from '#catalog/signals/catalog-matcher';
import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { readOutcomes, WEIGHTS } from '#catalog/signals/outcomes';
import { once } from '#common/once';
import { maskSecrets } from '#common/safety/mask-secrets';
import { mayMaskNumbers } from '#common/safety/secrets/number-cues';
import { REDACTED } from '#common/safety/secrets/redaction';
import { isErrorName } from '#formats/logs/fields/attributes';
import { holdsLevel, isStatusName } from '#formats/logs/parsers/json/content';
import { roleOfKey } from '#formats/logs/parsers/json/keys';
import { isTraceKey } from '#formats/logs/stack-trace';
import { replaceWords } from './line-words.ts';

const LETTERS = /[a-z]+/g;

/** The words of the catalog's phrases and outcomes. */
const vocabulary = once(() => {
  const { signals, phraseSummary = summarizePhrases(signals.values()), words } = loadCatalog();
  const { failures, setbacks, failed, refused } = words.outcomes;
  const text = [phraseSummary.words, words.failures, failures, setbacks, failed, refused].flat().join(' ');
  return new Set(text.match(LETTERS));
});

interface Word {
  readonly text: string;
  /** Whether a value follows it. */
  readonly isKey: boolean;
}

/** False if a word tells nothing in any line. Far faster than `tellingWords`. */
export function mayTell(text: string, isKey: boolean): boolean {
  const parts = text.toLowerCase().match(LETTERS) ?? [];
  return (
    parts.some((part) => vocabulary().has(part)) || mayMaskNumbers(text, []) || alwaysTells({ text, isKey })
  );
}

/**
 * Of some words of a line that may tell something, the words that do. A catalog phrase has several words, so all are
 * returned if replacing them changes what the line reports.
 */
export function tellingWords<Some extends Word>(line: string, words: readonly Some[]): readonly Some[] {
  const others = words.flatMap((word) => (alwaysTells(word) ? [] : word.text));
  const areNeeded = others.length > 0 && reportOf(line) !== reportOf(replaceWords(line, others, 'x'));
  return areNeeded ? words : words.filter(alwaysTells);
}

/** Whether a word names a failure, or decides how its line is parsed. */
function alwaysTells({ text, isKey }: Word): boolean {
  if (isWordedAsFailure(text)) return true;
  if (!isKey) return holdsLevel(text);
  return roleOfKey(text) !== undefined || isErrorName(text) || isTraceKey(text) || isStatusName(text);
}

/** Equal for two lines that are worded alike, have the same signals and outcomes, and have as many secrets. */
function reportOf(line: string): string {
  const signals = catalogMatcher()
    .matchAnyDuration({ raw: line, message: line, rest: undefined })
    .map(({ signal }) => signal);
  const outcomes = readOutcomes(line).flatMap(({ weight }) => (weight > WEIGHTS.unclear ? weight : []));
  // A very short password is not masked, but a longer one in a later record is.
  const secrets = maskSecrets(line.replace(/\b\d{1,4}\b/g, '54321')).split(REDACTED).length;
  return `${isWordedAsFailure(line)} ${signals} ${outcomes} ${secrets}`;
}

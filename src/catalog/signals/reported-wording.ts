/**
 * Removes the failure words that report no failure from a log message, as in `failed=0` or `--log-level=error`, so
 * that the rest can be judged by its words. An *outcome* is a value that says how something went (see
 * `outcomes.ts`).
 */

import { once } from '#common/once';
import { loadCatalog } from '../patterns/load-catalog.ts';
import { Words } from './outcome-words.ts';
import { readOutcomes, WEIGHTS } from './outcomes.ts';

/** A single word as a value: `on_conflict=reject`, `--log-level=error`, `"policy": "abort"`. */
const WORD_VALUE =
  /(?<![\w.-])-{0,2}([A-Za-z][\w.-]{0,60})\\?["']?(=|: )(?:\\?["'][\w-]{1,40}\\?["']|[\w-]{1,40})/g;
/** `== Errors ==`, `Failed jobs:`. */
const HEADING = /^(?:[-=#*_~]{2,200} ?[a-z ]{1,40}[-=#*_~]{0,200}|[a-z]{1,20}(?: [a-z]{1,20}){0,2}:) ?$/i;
/** In a heading, these name a topic. `Build failed:` and `Error:` still report. */
const TOPIC = /\b(?:errors|failures|exceptions|(?:error|failure|failed) (?!to\b)[a-z]{1,20}(?:s|y|t|g)\b)/gi;
/** A list of failures with at most one word, which may say that the list is empty: `Failed tests: none`. */
const SHORT_LIST =
  /\b(?:errors|failures|exceptions|fail(?:ed|ing) (?:[a-z]{2,20} )?(?<! to )[a-z]{1,20}[^\Wsu]s)(?: found| [a-z]{2,20}ed)?: {1,16}[(<[]?([a-z/]{0,9})[)>\]]?(?=[,;|]|\.? ?$|\. )/gi;
/** The names of three or more columns. */
const COLUMNS =
  /^[| ]{0,8}(?:[a-z%][a-z_%/-]{0,20}(?: [a-z]{1,20})?(?: {0,40}[|\t] {0,40}| {2,40}|$)){3,30}$/i;
/** `?status=failed` */
const URL_QUERY = /[?&][\w.-]{1,40}=[^\s&"]{0,80}/g;
/** Counts of zero have been removed by the time this applies, so a remaining zero is a name: `worker 0 failed`. */
const ZERO_NAME = /(?<=[a-z] )0 (?=failed|crashed|timed out)/gi;

const anyFailureWord = once(
  () =>
    new RegExp(
      [...loadCatalog().words.failures, 'error|exception|fail|timed out|crashed|restarting'].join('|'),
      'i',
    ),
);

/** A message without its harmless outcomes, the values of its settings and parameters, and the topic of a heading. */
export function reportedWording(message: string): string {
  if (!anyFailureWord().test(message)) return message;
  if (COLUMNS.test(message)) return '';
  let text = HEADING.test(message) ? message.replace(TOPIC, '') : message;
  for (const { weight, start, end } of readOutcomes(text).reverse())
    if (weight === WEIGHTS.fine) text = text.slice(0, start) + text.slice(end);
  return text
    .replace(SHORT_LIST, (list, item: string) => (item === '' || new Words(item).is('nothing') ? '' : list))
    .replace(URL_QUERY, '')
    .replace(WORD_VALUE, (pair, key: string, separator: string) => (isSetting(key, separator) ? '' : pair))
    .replace(ZERO_NAME, '');
}

/**
 * Whether a key names a setting. A colon may also precede prose, so before a colon the key needs a word from the
 * list of settings.
 */
function isSetting(key: string, separator: string): boolean {
  const name = new Words(key);
  if (separator !== '=') return name.all.length > 1 && name.has('settings') && !name.endsWith('failures');
  return (
    !(['names', 'reports', 'failures', 'codes'] as const).some((list) => name.endsWith(list)) ||
    name.all[0] === 'on'
  );
}

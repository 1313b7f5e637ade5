/** Shortens a log text so that its sentence stays. */

import { maxBy } from '../../common/collections.ts';
import { MAX_QUOTE_CHARS, quoteLine } from '../../common/safety/quote-line.ts';
import { truncateText } from '../../common/shorten.ts';

/** Generic English failure words. They rate the severity of a record and match no failure pattern. */
export const FAILURE_WORDS =
  /\b(?:fail(?:s|ed|ing|ure)?|error|exception|fatal|panic|abort\w{0,3}|crash\w{0,3}|kill\w{0,3}|died|dead|lost|broken|corrupt\w{0,3}|invalid|illegal|bad|refus\w{2,3}|reject\w{0,3}|denied|forbidden|timed out|expired|exceed\w{0,3}|exhausted|missing|retrying|dropp\w{2,3}|cannot|can't|could not|couldn't|unable|not (?:found|enough|allowed|responding|connected)|no such|too (?:many|long|large|slow)|out of|un(?:reach|avail|us|recover|schedul)able|un(?:healthy|expected|defined|authorized))\b(?![=_]|: ?(?:0|false|null)\b)/i;

/** Text past this length is ignored. */
export const MAX_READ_CHARS = 4_000;
export const PACKAGE = /\b(?:[a-z][a-z\d_]{0,30}\.){2,12}(?=[A-Z])/g;
const EMPTY_FIELD =
  /,? "?\w{1,40}"?[:=] ?(?:""|''|None|null|<nil>|nil|undefined|\[\]|\{\})(?=[,\s})]|$)| \w{1,40}=(?= \w{1,40}=)/g;
const HEADERS =
  /,? "?[\w.]{0,20}headers"?[:=] ?\{[^{}]{0,2000}\}|,? [\w.]{0,20}headers\.[\w-]{1,40}=(?:"[^"]{0,300}"|\S{1,300})/gi;
/** A field whose value is an opaque id. An id is shown whole or not at all, so that a search for it finds it. */
const ID_FIELD = / [\w.]{1,40}=(?=[a-f-]{0,20}\d)[\da-f-]{16,64}(?![\w-])/gi;
const ID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{24,128}\b/gi;
const LONG_WORD = /[^\s,;=()[\]{}"]{61,}/g;
/** What goes first, in this order, until a text fits. */
const DROPS: readonly ((text: string) => string)[] = [
  (text) => text.replace(PACKAGE, '').replace(EMPTY_FIELD, '').replace(HEADERS, ''),
  (text) => text.replace(ID_FIELD, ''),
  shortenStatement,
  (text) => text.replace(ID, '…'),
  (text) => text.replace(LONG_WORD, shortenWord),
];
const HEAD_SHARE = 0.55;
/** The most room that the sentence takes from the ends of its text. */
const SENTENCE_SHARE = 0.8;
const MIN_SENTENCE_WORDS = 4;
/** An end shorter than this says nothing. */
const MIN_END_CHARS = 16;

/**
 * Sanitizes and masks a text and shortens it to `maxChars`. After the parts in `DROPS`, it loses what lies between
 * its sentence and its ends, because errors and their values are usually at the ends.
 */
export function shorten(text: string, maxChars: number = MAX_QUOTE_CHARS): string {
  let compact = quoteLine(text, MAX_READ_CHARS).replace(/[ \t]{2,}/g, ' ');
  for (const drop of DROPS) if (compact.length > maxChars) compact = drop(compact);
  if (compact.length <= maxChars) return compact;
  const [from, to] = statementIn(compact) ?? sentenceIn(compact) ?? [0, 0];
  const headChars = Math.floor(maxChars * HEAD_SHARE);
  const most = Math.floor(maxChars * SENTENCE_SHARE);
  if (to <= headChars || from >= compact.length - (maxChars - headChars) + MIN_END_CHARS)
    return ends(compact, maxChars, headChars);
  // A chain of wrapped errors is one long sentence that ends in its reason.
  const sentence = compact.slice(from, to);
  const needsEnd = sentence.includes(': ', headChars) || !FAILURE_WORDS.test(compact.slice(0, maxChars));
  if (from < MIN_END_CHARS && sentence.length > most && needsEnd) return ends(compact, maxChars, headChars);
  const room = maxChars - Math.min(most, sentence.length + 1);
  const before =
    from <= room ? compact.slice(0, from) : room < MIN_END_CHARS ? '…' : head(compact.slice(0, from), room);
  const left = maxChars - before.length;
  const rest = compact.slice(from);
  if (rest.length <= left) return before + rest;
  const after = left - sentence.length - 1;
  return before + (after < MIN_END_CHARS ? head(rest, left) : `${sentence}…${lastWords(rest, after)}`);
}

const URL_HOST = /^\w{2,10}:\/\/[^/]{1,100}/;
const PART_CHARS = 40;

/** A URL keeps its host and a path its end, in whole segments. Any other word keeps its start. */
function shortenWord(word: string): string {
  const [host = ''] = URL_HOST.exec(word) ?? [];
  const [path = ''] = word.slice(host.length).split('?', 1);
  const end = path.indexOf('/', path.length - PART_CHARS);
  if (host !== '' && path.length <= PART_CHARS)
    return `${host}${path}${host.length + path.length < word.length ? '?…' : ''}`;
  return end >= 0 ? `${host}…${path.slice(end)}` : host !== '' ? `${host}/…` : truncateText(word, PART_CHARS);
}

/** The start and the end of a text. A failure word between them is kept with what follows it. */
function ends(text: string, maxChars: number, headChars: number): string {
  if (maxChars - headChars < 2 * MIN_END_CHARS) return head(text, maxChars);
  const both = head(text, headChars) + lastWords(text, maxChars - headChars);
  const failure = text.search(FAILURE_WORDS);
  if (failure < 0 || FAILURE_WORDS.test(both)) return both;
  const third = Math.floor(maxChars / 3);
  return head(text, third) + head(text.slice(failure), third) + lastWords(text, third);
}

const PLAIN_WORD = /^["'(]?\p{L}[\p{L}'-]{0,30}[.,:;!?)"']{0,3}$/u;

/** The longest run of words, in which a single name or number may stand. One that states a failure counts double. */
function sentenceIn(text: string): [from: number, to: number] | undefined {
  const runs: { from: number; to: number; words: number }[] = [];
  let others = 2;
  for (const { 0: token, index } of text.matchAll(/[^ =]+/g)) {
    const run = runs.at(-1);
    if (!PLAIN_WORD.test(token) || text[index + token.length] === '=')
      others += token === '-' ? 0 : /^[\w"'/]/.test(token) ? 1 : 2;
    else {
      if (run && others < 2) Object.assign(run, { to: index + token.length, words: run.words + 1 });
      else runs.push({ from: index, to: index + token.length, words: 1 });
      // A sentence ends at its closing quote, or at a comma before the next field.
      others =
        /["!],?$/.test(token) ||
        (token.endsWith(',') &&
          /^ \w{1,30}[:=]/.test(text.slice(index + token.length, index + token.length + 33)))
          ? 2
          : 0;
    }
  }
  const best = maxBy(
    runs,
    ({ from, to, words }) => words * (FAILURE_WORDS.test(text.slice(from, to)) ? 2 : 1),
  );
  return best && best.words >= MIN_SENTENCE_WORDS ? [best.from, best.to] : undefined;
}

const STATEMENT = /\b(?:SELECT|UPDATE|DELETE FROM|INSERT INTO|select|update|delete from|insert into) /;
/** The clauses of a statement that are dropped: from the end of the first expression to the start of the second. */
const CLAUSES: readonly (readonly [RegExp, RegExp])[] = [
  [/\bselect /i, / from /i],
  [/ set /i, / where /i],
  [/\bfrom \S{1,100} /i, / where /i],
  [/\binsert into [^\s(]{1,100} ?/i, / (?:select|on conflict|on duplicate|returning) |$/i],
];
const MIN_CLAUSE_CHARS = 20;

/** Where an SQL statement lies in a text. It is taken to last until the end. */
function statementIn(text: string): [from: number, to: number] | undefined {
  const from = text.search(STATEMENT);
  const isSql =
    from >= 0 && / (?:FROM|WHERE|INTO) | from .{1,300} where |insert into /.test(text.slice(from));
  return isSql ? [from, text.length] : undefined;
}

/** Drops the columns, joins and values of an SQL statement, and keeps its table and its condition. */
function shortenStatement(text: string): string {
  const [from] = statementIn(text) ?? [];
  if (from === undefined) return text;
  let statement = text.slice(from);
  for (const [opening, closing] of CLAUSES) {
    const found = opening.exec(statement);
    const start = found ? found.index + found[0].length : statement.length;
    const length = statement.slice(start).search(closing);
    if (length >= MIN_CLAUSE_CHARS)
      statement = `${statement.slice(0, start)}…${statement.slice(start + length)}`;
  }
  return text.slice(0, from) + statement;
}

/** The start of a text and an ellipsis, cut at a word boundary if one is near. */
export function head(text: string, chars: number): string {
  if (text.length <= chars) return text;
  return truncateText(text, chars).replace(/(?: \|)? [^ ]{0,24}…$/, '…');
}

function lastWords(text: string, chars: number): string {
  return tail(text, chars).replace(/^[^ ]{0,24} /, '');
}

/** The end of a text, without splitting a surrogate pair. */
function tail(text: string, chars: number): string {
  return text.slice(-chars).replace(/^[\udc00-\udfff]/, '');
}

/** A stack frame without the archive that Java's loggers append. */
export function shortenFrame(frame: string, maxChars: number): string {
  const plain = frame.replace(/ ~?\[[^\]]{0,200}\]$/, '');
  return shorten(plain.length > maxChars ? plain.replace(PACKAGE, '') : plain, maxChars);
}

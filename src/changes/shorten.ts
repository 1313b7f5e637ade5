import { cutText, MAX_QUOTE_CHARS, quoteLine } from '../safety/quote-line.ts';
import type { RecordSample } from '../scan/variants.ts';
import { FAILURE_WORDS } from './gravity.ts';
import { bodyOf } from './record-text.ts';

/** Text beyond this is not looked at. */
const MAX_READ_CHARS = 4_000;
const PACKAGE = /\b(?:[a-z][a-z\d_]{0,30}\.){2,12}(?=[A-Z])/g;
const UUID = /\b([\da-f]{8})(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi;
const LONG_WORD = /[^\s,;=()[\]{}"]{61,}/g;
const MAX_LOGGER_CHARS = 40;
const HEAD_SHARE = 0.55;
/** The least share of a quotation that a message keeps beside a long cause. */
const MESSAGE_SHARE = 0.4;

/**
 * Cleans and masks a text and shortens it to `maxChars`. Package names, UUIDs and very long words go first, then the
 * middle: errors and their values mostly stand at the ends. A failure word in the middle is kept with what follows it.
 */
export function shorten(text: string, maxChars: number = MAX_QUOTE_CHARS): string {
  const safe = quoteLine(text, MAX_READ_CHARS).replace(/[ \t]{2,}/g, ' ');
  if (safe.length <= maxChars) return safe;
  const compact = safe
    .replace(PACKAGE, '')
    .replace(UUID, '$1…')
    .replace(LONG_WORD, (word) => cutText(word, 25) + tail(word, 30));
  if (compact.length <= maxChars) return compact;
  const headChars = Math.floor(maxChars * HEAD_SHARE);
  const ends = head(compact, headChars) + lastWords(compact, maxChars - headChars);
  const failure = compact.search(FAILURE_WORDS);
  if (failure < 0 || FAILURE_WORDS.test(ends)) return ends;
  const third = Math.floor(maxChars / 3);
  return head(compact, third) + head(compact.slice(failure), third) + lastWords(compact, third);
}

/** The beginning of a text and an ellipsis, cut between words where that loses little. */
function head(text: string, chars: number): string {
  return cutText(text, chars).replace(/ [^ ]{0,12}…$/, '…');
}

function lastWords(text: string, chars: number): string {
  return tail(text, chars).replace(/^[^ ]{0,12} /, '');
}

/** The last characters of a text, whole ones. */
function tail(text: string, chars: number): string {
  return text.slice(-chars).replace(/^[\udc00-\udfff]/, '');
}

/** A record as an answer quotes it: what it says and, of a stack trace, the deepest cause. */
export function quoteRecord(sample: RecordSample, maxChars: number = MAX_QUOTE_CHARS): string {
  const body = bodyOf(sample);
  const cause = sample.trace?.cause;
  if (cause === undefined || body.includes(cause)) return shorten(body, maxChars);
  if (cause.includes(body) || body.startsWith('Traceback (')) return shorten(cause, maxChars);
  const room = maxChars - ' | '.length;
  const shortCause = shorten(cause, room - Math.min(body.length, Math.floor(room * MESSAGE_SHARE)));
  return `${shorten(body, room - shortCause.length)} | ${shortCause}`;
}

/** The same behind the name of the logger or source file that wrote it, which often is all that names the subsystem. */
export function quoteWithLogger(sample: RecordSample): string {
  const logger = shorten((sample.component ?? '').replace(PACKAGE, ''), MAX_LOGGER_CHARS);
  const prefix = logger.length < 2 || sample.message.includes(logger) ? '' : `${logger}: `;
  return prefix + quoteRecord(sample, MAX_QUOTE_CHARS - prefix.length);
}

/**
 * Turns a log line into a short quote for an answer: *cleaned* of control characters, with its secrets *masked* as
 * `[REDACTED]`, and truncated.
 */

import { truncateText } from '../shorten.ts';
import { cleanText } from './clean-text.ts';
import { sanitizeLine } from './safe-output.ts';

/** The maximum length of a quoted line. */
export const MAX_QUOTE_CHARS = 300;

/**
 * A log line as an answer may show it: cleaned, masked, on one line and at most `maxChars` long. A truncated line ends
 * in `…`. Masking comes before truncation, so no partial secret is left at the end.
 */
export function quoteLine(line: string, maxChars: number = MAX_QUOTE_CHARS): string {
  // A secret's context is close to it, so only four times the limit is masked. The margin is for text that masking
  // shortens.
  const near = line.length > maxChars * 4 ? line.slice(0, maxChars * 4) : line;
  return truncateText(sanitizeLine(near).trimEnd(), maxChars);
}

/**
 * Like {@link quoteLine}, but returns a verbatim part of the line. If cleaning would change the line (color codes,
 * control characters), the clean segment with the most letters is quoted. A JSON record that is too long is quoted from
 * its message on, since answers show time and level separately.
 * @param words text that the quote must include; the quote starts later if necessary
 */
export function quoteEvidence(line: string, maxChars: number = MAX_QUOTE_CHARS, words = ''): string {
  const near = line.length > maxChars * 4 ? line.slice(0, maxChars * 4) : line;
  if (cleanText(near) === near && !near.includes('\n')) {
    const safe = sanitizeLine(near).trimEnd();
    return truncateText(
      safe.slice(startToInclude(safe, words, quoteStart(safe, maxChars), maxChars)),
      maxChars,
    );
  }
  let best = '';
  for (const part of near.split(/[\u0000-\u0008\n-\u001f\u007f-\u009f](?:\[[0-9;?]*[@-~])?/)) {
    const quoted = part.trim();
    if (countLetters(quoted) > countLetters(best) && cleanText(quoted) === quoted) best = quoted;
  }
  // A color code may separate a secret from its key, so the segment must also survive masking of the entire line.
  const isSafe = best !== '' && sanitizeLine(near).includes(sanitizeLine(best));
  return isSafe ? quoteEvidence(best, maxChars, words) : quoteLine(near, maxChars);
}

/** Counts only letters, and not a trailing name in brackets: a header may be longer than its message. */
function countLetters(text: string): number {
  return text.replace(/\[[^\s[\]]{1,60}\]$|\P{L}/gu, '').length;
}

/** A timestamp at the start of a line. */
const LEADING_TIME = /^\[?\d{4}[-/.]\d\d[-/.]\d\d[T ] ?\d\d?:\d\d:\d\d[\d.,:+Z-]{0,16}\]?\s{1,8}(?=[^\s+-])/;

/**
 * Where to start quoting a line that is too long: after its timestamp or, in JSON, at its message. JSON starts at an
 * earlier field if the rest still fits.
 */
function quoteStart(line: string, maxChars: number): number {
  if (line.length <= maxChars) return 0;
  if (!/^[{"]/.test(line)) return LEADING_TIME.exec(line)?.[0].length ?? 0;
  const message = Math.max(0, line.search(/"(?:@?message|msg|@m|event)"\s?:/));
  if (line.length - message >= maxChars) return message;
  const member = line.indexOf(',"', line.length - maxChars - 1);
  return member < 0 || member > message ? message : member + 1;
}

/** Characters kept after the wanted words, which often complete them: the name after `failed for user`. */
const TRAILING_CHARS = 40;

/**
 * Where a quote must start to include `words`; `start` if it already does. Prefers the start of a JSON field, else of a
 * word, because half a message may mean the opposite.
 */
function startToInclude(line: string, words: string, start: number, maxChars: number): number {
  const at = words === '' ? -1 : line.indexOf(words, start);
  const end = at + words.length;
  if (at < 0 || end < start + maxChars || line.length <= start + maxChars) return start;
  const from = Math.min(line.length, end + TRAILING_CHARS) - maxChars;
  const before = line.slice(from, at);
  const gap = before.includes(',"') ? before.indexOf(',"') : before.search(/[ ,]\S/);
  return gap < 0 ? at : from + gap + 1;
}

import { cleanText } from './clean-text.ts';
import { sanitizeLine } from './safe-output.ts';

/** Longest quotation of one line, characters. */
export const MAX_QUOTE_CHARS = 300;

/**
 * One line of a log as an answer may show it: cleaned, secrets masked, on one line, at most `maxChars` long.
 * A cut ends in `…`. Masking sees the whole line, so no half of a secret is left at the cut.
 */
export function quoteLine(line: string, maxChars: number = MAX_QUOTE_CHARS): string {
  // Secrets stand near; what is far beyond the cut need not be looked at.
  const near = line.length > maxChars * 4 ? line.slice(0, maxChars * 4) : line;
  return truncateText(sanitizeLine(near).trimEnd(), maxChars);
}

/**
 * The part of a line that proves a claim: like {@link quoteLine}, and verbatim. Where cleaning would change the line
 * (colour codes, control characters), the wordiest stretch that needs none is quoted. A JSON record too long to quote
 * whole is quoted from its message on: time and level, which come before it, are told apart from the text.
 * @param words what the quotation is for: where it would end before them, it begins later.
 */
export function quoteEvidence(line: string, maxChars: number = MAX_QUOTE_CHARS, words = ''): string {
  const near = line.length > maxChars * 4 ? line.slice(0, maxChars * 4) : line;
  if (cleanText(near) === near && !near.includes('\n')) {
    const safe = sanitizeLine(near).trimEnd();
    return truncateText(safe.slice(reaching(safe, words, telling(safe, maxChars), maxChars)), maxChars);
  }
  let best = '';
  for (const part of near.split(/[\u0000-\u0008\n-\u001f\u007f-\u009f](?:\[[0-9;?]*[@-~])?/)) {
    const quoted = part.trim();
    if (lettersOf(quoted) > lettersOf(best) && cleanText(quoted) === quoted) best = quoted;
  }
  // A colour code may separate a secret from its key, so the stretch must also survive masking of the whole line.
  const isSafe = best !== '' && sanitizeLine(near).includes(sanitizeLine(best));
  return isSafe ? quoteEvidence(best, maxChars, words) : quoteLine(near, maxChars);
}

/** A time, and a name in brackets at the end of a header, may be longer than the message beside them. */
function lettersOf(text: string): number {
  return text.replace(/\[[^\s[\]]{1,60}\]$|\P{L}/gu, '').length;
}

/** A date and a clock that open a line. */
const OPENING_TIME = /^\[?\d{4}[-/.]\d\d[-/.]\d\d[T ] ?\d\d?:\d\d:\d\d[\d.,:+Z-]{0,16}\]?\s{1,8}(?=[^\s+-])/;

/**
 * Where the telling part of a line begins that has no room: behind its time; in JSON at its message, or earlier where the
 * rest has room too.
 */
function telling(line: string, maxChars: number): number {
  if (line.length <= maxChars) return 0;
  if (!/^[{"]/.test(line)) return OPENING_TIME.exec(line)?.[0].length ?? 0;
  const message = Math.max(0, line.search(/"(?:@?message|msg|@m|event)"\s?:/));
  if (line.length - message >= maxChars) return message;
  const member = line.indexOf(',"', line.length - maxChars - 1);
  return member < 0 || member > message ? message : member + 1;
}

/** What follows some words often completes them: `failed for user` whom. */
const AFTER_WORDS = 40;

/**
 * Where a quotation must begin to hold some words; `start` where it holds them from there. It begins with a member of JSON
 * if it can, else with a word: half a message may say the opposite.
 */
function reaching(line: string, words: string, start: number, maxChars: number): number {
  const at = words === '' ? -1 : line.indexOf(words, start);
  const end = at + words.length;
  if (at < 0 || end < start + maxChars || line.length <= start + maxChars) return start;
  const from = Math.min(line.length, end + AFTER_WORDS) - maxChars;
  const before = line.slice(from, at);
  const gap = before.includes(',"') ? before.indexOf(',"') : before.search(/[ ,]\S/);
  return gap < 0 ? at : from + gap + 1;
}

/** Cuts text to `maxChars` at the most, whole characters, the cut marked with `…`. */
export function truncateText(text: string, maxChars: number): string {
  if (text.length <= maxChars) return text;
  const end = isHighSurrogate(text.charCodeAt(maxChars - 2)) ? maxChars - 2 : maxChars - 1;
  return `${text.slice(0, end)}…`;
}

function isHighSurrogate(code: number): boolean {
  return code >= 0xd800 && code <= 0xdbff;
}

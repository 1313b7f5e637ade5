/**
 * Recognizes text that a log line merely quotes, such as a user's question. Anyone may have chosen that text, so
 * failure words in it are no evidence.
 */

import type { Level } from '#formats/logs/event';

const QUOTED =
  /"(?:[^"\\]|\\.){0,2000}"|(?<![\w'])'[^']{1,500}'(?!\w)|`[^`]{1,500}`|\u201c[^\u201d]{1,500}\u201d/g;
/** What introduces the program's own report: `error=`, `"reason":`, `failed with`. */
const REPORTS =
  /(?:(?:err|error|exception|reason|cause|failure|warning|status|state|result|details?|stderr|message|msg)[\w.-]{0,12}"? ?[=:] ?\[?|(?:failed|failed with|because|due to|returned|answered):? )$/i;
/** After these, the rest of a message is somebody's words, even without quotation marks. */
const WORDS_FOLLOW =
  /\b(?:subject|title|question|comment|prompt|feedback|asked|asks|said|says|wrote|typed|searched for|(?:message|mail|post|reply) from [\w@.-]{1,60}): /i;
const INTRODUCTION_CHARS = 40;
const MAX_READ_CHARS = 4_000;

/**
 * Whether a level says that the program saw nothing wrong. A line without a level may be an error, so it is not
 * ordinary.
 */
export function isOrdinary(level: Level | undefined): boolean {
  return level === 'info' || level === 'debug' || level === 'trace';
}

/**
 * Whether the quoted text at `start` is somebody else's. It is the program's own if it opens the message or follows
 * a key such as `error=`.
 */
function isQuotation(text: string, start: number): boolean {
  return start > 0 && !REPORTS.test(text.slice(Math.max(0, start - INTRODUCTION_CHARS), start));
}

/** Whether the phrase in `[start, end)` of a record's first line stands in a quotation. */
export function isInQuotation(line: string, message: string, start: number, end: number): boolean {
  // In a structured line the message has quotation marks of its own.
  const inMessage = message.indexOf(line.slice(start, end));
  const [text, at] = inMessage >= 0 ? [message, inMessage] : [line, start];
  if (WORDS_FOLLOW.test(text.slice(0, Math.min(at, MAX_READ_CHARS))) && inMessage >= 0) return true;
  return text
    .slice(0, MAX_READ_CHARS)
    .matchAll(QUOTED)
    .some(({ 0: quote, index }) => index < at && at < index + quote.length && isQuotation(text, index));
}

/** A message without its quotations of several words. A single word in quotation marks is more often a state. */
export function withoutQuotations(message: string): string {
  const words = WORDS_FOLLOW.exec(message);
  return message
    .slice(0, words?.index)
    .replace(QUOTED, (quote, index) => (quote.includes(' ') && isQuotation(message, index) ? '""' : quote));
}

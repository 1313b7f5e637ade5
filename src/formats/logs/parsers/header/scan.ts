/**
 * Scans a header of any layout, token by token. A header is the start of a log line before its message. Each
 * `take` function adds the token at the start of `rest` to the header and returns the text after it, or
 * undefined if the token belongs to the message.
 */

import { skipSpaces } from '#common/chars';
import { levelNamed } from '../text/levels.ts';
import { takeAngleBrackets, takeBraces, takeParentheses, takeSquareBrackets } from './brackets.ts';
import { isTimed, type LineHeader, leadingId, startsWithUppercaseLevel, takeTime } from './header.ts';
import { takeLevel, takeLogger } from './words.ts';

/** The most fields and separators in a header. Whatever follows is the message. */
const MAX_TOKENS = 14;

/**
 * Reads time, level, process, thread, logger and source location, in any order, bare or between brackets or
 * separators. Returns the message.
 */
export function scanHeader(header: LineHeader, pos: number): string {
  let rest = header.line.slice(skipSpaces(header.line, pos));
  for (; header.tokens < MAX_TOKENS && !header.isComplete; header.tokens++) {
    const after = (header.hasPipes ? takePipeField(header, rest) : undefined) ?? takeToken(header, rest);
    if (after === undefined) break;
    rest = after.slice(skipSpaces(after, 0));
  }
  header.component ??= header.bracketed;
  return rest;
}

function takeToken(header: LineHeader, rest: string): string | undefined {
  switch (rest[0]) {
    case '[':
      return takeSquareBrackets(header, rest);
    case '<':
      return takeAngleBrackets(header, rest);
    case '{':
      return takeBraces(header, rest);
    case '(':
      return takeParentheses(header, rest);
    case ']':
      if (!header.isOpen) return undefined;
      header.isOpen = false;
      header.isComplete = header.level !== undefined && header.component !== undefined;
      return rest.slice(1);
    case '|':
      // Logback's reports on itself: `|-INFO in `.
      if (rest[1] === '-' && startsWithUppercaseLevel(rest.slice(2))) return rest.slice(2);
      header.hasPipes = true;
      return rest.slice(1);
    case ',':
      return rest.slice(1);
    case ':':
    case '-':
      return header.tokens === 0 && !isTimed(header) ? undefined : takeSeparator(header, rest);
  }
  if (/^#?\d/.test(rest)) return takeTime(header, rest) ?? takeProcess(header, rest) ?? takeId(header, rest);
  if (!/^[A-Za-z_/$.]/.test(rest)) return undefined;
  const takeName = leadingId(rest) === undefined ? takeLogger : takeId;
  return takeTime(header, rest) ?? takeLevel(header, rest) ?? takeName(header, rest);
}

/** An id is part of the message, unless more of the header follows it. */
function takeId(header: LineHeader, rest: string): string | undefined {
  const id = isTimed(header) ? leadingId(rest) : undefined;
  if (id === undefined) return undefined;
  const after = rest.slice(id.length).replace(/^:?[ \t]{0,16}(?:- )?/, '');
  const isColumn = header.isOpen || rest[id.length] === '\t';
  return isColumn || (header.level === undefined && startsWithUppercaseLevel(after)) ? after : undefined;
}

/** A short field between bars: `LEVEL | module:function:12 - `, `| CORE | INFO | (file) |`. */
function takePipeField(header: LineHeader, rest: string): string | undefined {
  const padded = /^[^|]{0,80}(?=\|)/.exec(rest)?.[0];
  if (padded === undefined) return undefined;
  const field = padded.trimEnd();
  const level = header.level === undefined ? levelNamed(field) : undefined;
  if (level !== undefined) header.level = level;
  else if (/^\d+$/.test(field)) header.pid ??= Number(field);
  else if (field.startsWith('(')) header.component = field.slice(1, -1);
  else if (field.includes(' ')) return undefined;
  else if (field !== '') header.component ??= field;
  return rest.slice(padded.length + 1);
}

/** A colon or dashes. After the level, `: ` ends the header, and so does ` - ` once there is a logger. */
function takeSeparator(header: LineHeader, rest: string): string | undefined {
  const separator = /^(?::|-+(?=[ \t]))/.exec(rest)?.[0];
  if (separator === undefined) return undefined;
  if (separator.length >= 3) header.hasDashes = true;
  const isLast =
    separator === '-' ? (header.component ?? header.bracketed) !== undefined : /^:[ \t]/.test(rest);
  header.isComplete = isLast && header.level !== undefined;
  return rest.slice(separator.length);
}

/** `#812`, nginx's `812#0:`, or a bare number that more of the header follows. */
function takeProcess(header: LineHeader, rest: string): string | undefined {
  const [token = '', hash, digits = '', thread] = /^(#)?(\d{1,20})(#\d{1,20}:)?/.exec(rest) ?? [];
  const after = rest.slice(token.length);
  if (thread !== undefined) header.isComplete = true;
  else if (hash === undefined) {
    if (header.isOpen && after[0] === ']') return after;
    // A process id has at most 32 bits, which is 10 digits.
    if (digits.length > 10 || !/^[ \t]/.test(after) || !continuesHeader(header, after.trimStart(), true))
      return undefined;
    header.hasNumber = true;
  }
  header.pid ??= Number(digits);
  return after;
}

/** Whether a text starts with a level, a bracket, dashes, or the number of a thread before one of these. */
function continuesHeader(header: LineHeader, text: string, mayBeThread: boolean): boolean {
  if (text[0] === '[' || (header.isOpen && /^\d+\]/.test(text))) return true;
  if (text[0] === '-') return text[1] === '-' || !isTimed(header);
  if (header.level !== undefined) return false;
  const thread = mayBeThread ? /^\d+[ \t]+/.exec(text)?.[0] : undefined;
  if (thread !== undefined) return continuesHeader(header, text.slice(thread.length), false);
  return /^(?:<|[VTDINWEFC][ \t])/.test(text) || startsWithUppercaseLevel(text);
}

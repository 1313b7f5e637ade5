import { codeAt } from '../times/code-at.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { readTimed, readUntimed } from './header/record.ts';
import { readJson } from './json-lines.ts';
import { readTimedLine } from './registry.ts';
import {
  COLON,
  digitsEnd,
  isDigit,
  isLower,
  isSpace,
  isUpper,
  MINUS,
  OPEN_BRACE,
  SLASH,
  skipSpaces,
} from './text/chars.ts';
import { lettersEnd, levelBetween, levelOfWord } from './text/levels.ts';

/** Position behind an uptime in brackets (`[0.123s]`, `[     0.001234s]`), or 0. */
export function uptimeEnd(text: string): number {
  const match = /^\[ {0,8}\d{1,9}\.\d{1,9}s\]/.exec(text.slice(0, 32));
  if (!match) return 0;
  return isSpace(codeAt(text, match[0].length)) ? skipSpaces(text, match[0].length) : match[0].length;
}

/** `WARNING: 2026/11/23 00:46:05 [core] message`, `warn [2026-11-23 00:46:05] message`: a level before the time. */
export function readLevelPrefix(text: string, context: FormatContext): ReadResult {
  const end = lettersEnd(text, 0);
  const isOpen = isLower(codeAt(text, 0)) && text.startsWith(' [', end);
  if (!(isOpen || text.startsWith(': ', end)) || !isDigit(codeAt(text, end + 2))) return undefined;
  const level = levelBetween(text, 0, end);
  if (level === undefined || !context.time.readAt(text, end + 2)) return undefined;
  const event = readTimed(text, context.time.end, isOpen, context);
  event.level = level;
  return event;
}

const PID_DIGITS = 8;
const YEAR_DIGITS = 4;

/** The number of a process in front of the date: `   812:20241123:004605.123 text`. */
export function readPidPrefix(text: string, start: number, context: FormatContext): ReadResult {
  const end = digitsEnd(text, start);
  if (end === start || end > start + PID_DIGITS || codeAt(text, end) !== COLON) return undefined;
  if (digitsEnd(text, end + 1) < end + 1 + YEAR_DIGITS || !context.time.readAt(text, end + 1))
    return undefined;
  const event = readTimed(text, context.time.end, false, context);
  event.pid = Number(text.slice(start, end));
  return event;
}

/** The same in parentheses: `(812) [Sat Nov 23 00:46:05 2024] text`. */
export function readParenthesizedPid(text: string, context: FormatContext): ReadResult {
  const end = digitsEnd(text, 1);
  if (
    end === 1 ||
    end > 1 + PID_DIGITS ||
    !text.startsWith(') [', end) ||
    !context.time.readAt(text, end + 3)
  )
    return undefined;
  const event = readTimed(text, context.time.end + 1, false, context);
  event.pid = Number(text.slice(1, end));
  return event;
}

const MAX_INDENT = 8;

/** An indented line continues the record before it, unless a whole date and time follow a few spaces, or a level and a time, as text or JSON. */
export function readIndented(text: string, context: FormatContext): ReadResult {
  const at = skipSpaces(text, 0);
  if (at > MAX_INDENT) return undefined;
  if (codeAt(text, at) === OPEN_BRACE) {
    const record = readJson(text.slice(at), context);
    return Array.isArray(record) || record?.timeMs === undefined || record.level === undefined
      ? undefined
      : record;
  }
  if (isUpper(codeAt(text, at + 1)) && levelBetween(text, at, lettersEnd(text, at)) !== undefined) {
    const record = readUntimed(text, at, context);
    return Array.isArray(record) || record?.timeMs === undefined ? undefined : record;
  }
  const separator = codeAt(text, at + 4);
  const line = separator === MINUS || separator === SLASH ? text.slice(at) : undefined;
  return line !== undefined && context.time.readAt(line, 0)
    ? readTimedLine(line, context)
    : readPidPrefix(text, at, context);
}

/**
 * A name in front of the time: a file's, as `grep` and collectors write it (`nova-api.log.1 2017-05-16 00:00:00.008 ...`),
 * or the prefix of Go's log package (`raft2024/01/31 10:11:12 INFO: ...`).
 */
export function readWordPrefix(text: string, context: FormatContext): ReadResult {
  const letters = lettersEnd(text, 0);
  if (isDigit(codeAt(text, letters)) && codeAt(text, letters + 4) === SLASH) {
    if (!context.time.readAt(text, letters)) return undefined;
    return readTimed(text, context.time.end, false, context, text.slice(0, letters));
  }
  const space = text.indexOf(' ');
  if (space < 3 || space > 120 || !isDigit(codeAt(text, space + 1))) return undefined;
  if (codeAt(text, space + 5) !== MINUS || !context.time.readAt(text, space + 1)) return undefined;
  return readTimed(text, context.time.end, false, context);
}

/** What stands before a whole date and time, where words follow. With nothing but a zone behind it, a time is a value. */
const BEFORE_TIME =
  /^([^="]{1,64}?)(?<![\d.])(?=\d{4}[-/]\d\d[-/]\d\d[ T-]\d\d:\d\d:\d\d\S{0,16} .{0,40}?[a-z]{3})/;
/** `Orders[812]: `, `[web-1 app] `, `<`: no sentence begins so. */
const NAME =
  /^(?:(?:\[[^\]]{1,60}\]|([^\s[(<{]{1,64}?)(?:\[(\d{1,8})\])?)(?::| -)? {1,8}|\S{1,40}::)?[[(<{|]? ?$/;
/** `Error seen at `: a sentence, whatever level is among its words. */
const SENTENCE = / [a-z]{2,20}:? {1,8}$/;
const UPPERCASE_WORD = /\b[A-Z]{3,8}\b/g;
const CLOSING_BRACKET = /[\])>}]/;

/** `MSG:[`, `AUDIT:`, `orders|`: a tag with no space between it and the time. */
const ATTACHED_TAG = /^(?:([A-Z]{3,8}):(\[)?|([A-Za-z][\w.-]{1,40})\|)(?=\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d)/;

export function readTagPrefix(text: string, context: FormatContext): ReadResult {
  const [tag, shouted, bracket, name] = ATTACHED_TAG.exec(text) ?? [];
  if (tag === undefined || !context.time.readAt(text, tag.length)) return undefined;
  const { end } = context.time;
  const closer = bracket ? ']' : name ? '|' : ' ';
  if (text[end] !== closer) return undefined;
  return readTimed(text, bracket ? end + 1 : end, false, context, shouted ?? name);
}

/** Reads a layout that somebody has made up: a name or a level, or both, before the time. */
export function readCustomPrefix(text: string, context: FormatContext): ReadResult {
  const before = BEFORE_TIME.exec(text)?.[1];
  if (before === undefined || SENTENCE.test(before)) return undefined;
  const [alone, name, pid] = NAME.exec(before) ?? [];
  const level = before
    .match(UPPERCASE_WORD)
    ?.map(levelOfWord)
    .find((one) => one !== undefined);
  if ((alone ?? level) === undefined || !context.time.readAt(text, before.length)) return undefined;
  const { end } = context.time;
  const isClosed = CLOSING_BRACKET.test(text[end] ?? '');
  const isOpen = !isClosed && before.lastIndexOf('[') > before.lastIndexOf(']');
  const event = readTimed(text, isClosed ? end + 1 : end, isOpen, context, name);
  event.level = level ?? event.level;
  if (pid !== undefined) event.pid = Number(pid);
  return event;
}

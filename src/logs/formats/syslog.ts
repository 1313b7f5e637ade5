import { type LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { isLetterOrDigit, readHostAndTag, readTag } from './envelopes/syslog-header.ts';
import { unwrap } from './envelopes/unwrap.ts';
import { type EventParts, type FormatContext, type ReadResult } from './format.ts';
import {
  COLON,
  closingBracket,
  digitsEnd,
  GREATER,
  isDigit,
  isLetter,
  numberBetween,
  OPEN_BRACKET,
  SPACE,
  skipSpaces,
  TAB,
  tokenEnd,
} from './text/chars.ts';
import { lettersEnd, levelBetween, levelOfSeverity } from './text/levels.ts';

/** Reads syslog lines that begin with a priority: RFC 5424, RFC 3164, and the kernel's own buffer. */
export function readSyslogPriority(text: string, context: FormatContext): ReadResult {
  const end = digitsEnd(text, 1);
  if (end === 1 || end > 4 || codeAt(text, end) !== GREATER) return undefined;
  const priority = numberBetween(text, 1, end);
  if (priority > 191) return undefined;
  const level = levelOfSeverity(priority & 7);
  let at = end + 1;
  if (isDigit(codeAt(text, at)) && codeAt(text, at + 1) === SPACE)
    return readRfc5424(text, at + 2, level, context);
  at = skipSpaces(text, at);
  if (context.time.readAt(text, at))
    return readHostAndTag(text, context.time.end, { timeMs: context.time.ms, level }, context);
  const message = text.slice(at);
  const inner = unwrap(message, 'syslog', { level }, context);
  return inner;
}

/** `TIMESTAMP HOST APP PROCID MSGID SD MSG` behind `<PRI>1 `. */
function readRfc5424(
  text: string,
  pos: number,
  level: EventParts['level'],
  context: FormatContext,
): LogEvent | undefined {
  let timeMs: number | undefined;
  let at = pos;
  if (context.time.readAt(text, pos)) {
    timeMs = context.time.ms;
    at = context.time.end;
  } else at = tokenEnd(text, pos);
  const parts: string[] = [];
  for (let i = 0; i < 4; i++) {
    const start = skipSpaces(text, at);
    at = tokenEnd(text, start);
    parts.push(text.slice(start, at));
  }
  const [host, app, procId] = parts.map((part) => (part === '-' || part === '' ? undefined : part));
  at = skipStructuredData(text, skipSpaces(text, at));
  const pid = procId !== undefined && /^\d{1,10}$/.test(procId) ? Number(procId) : undefined;
  const message = text.slice(skipSpaces(text, at)).replace(/^\uFEFF/, '');
  return unwrap(message, 'syslog', { timeMs, level, node: host, component: app, pid }, context);
}

/** Behind `-` or `[id name="value" ...]...`; a quoted value may hold a bracket. */
function skipStructuredData(text: string, pos: number): number {
  if (codeAt(text, pos) === 45 && (pos + 1 >= text.length || codeAt(text, pos + 1) === SPACE)) return pos + 1;
  let at = pos;
  let quoted = false;
  if (codeAt(text, at) !== OPEN_BRACKET || !isLetterOrDigit(codeAt(text, at + 1))) return pos;
  for (; at < text.length; at++) {
    const c = codeAt(text, at);
    if (c === 92) at++;
    else if (c === 34) quoted = !quoted;
    else if (c === 93 && !quoted && codeAt(text, at + 1) !== OPEN_BRACKET) return at + 1;
  }
  return pos;
}

/** Reads `Jan 31 10:11:12 host tag[pid]: message`; the time is already read and ends at `context.time.end`. */
export function readSyslog(text: string, context: FormatContext): ReadResult {
  if (codeAt(text, context.time.end) !== SPACE) return undefined;
  // No syslog puts a tab behind the host: these are columns of a program's own, the first a part of it.
  if (codeAt(text, tokenEnd(text, context.time.end + 1)) === TAB) return undefined;
  return readHostAndTag(text, context.time.end, { timeMs: context.time.ms }, context);
}

/** rsyslog's own layout and Heroku's: `2024-01-31T10:11:12+00:00 host tag[pid]: message`. */
export function readIsoSyslog(text: string, pos: number, context: FormatContext): ReadResult {
  if (codeAt(text, 4) !== 45) return undefined;
  const hostEnd = tokenEnd(text, pos + 1);
  if (codeAt(text, hostEnd) === TAB || levelBetween(text, pos + 1, lettersEnd(text, pos + 1)) !== undefined)
    return undefined;
  if (codeAt(text, hostEnd - 1) === COLON) return readHeroku(text, pos + 1, hostEnd, context);
  const tag = readTag(text, hostEnd + 1);
  if (tag === undefined || codeAt(text, hostEnd + 1) === SPACE) return undefined;
  const tagStart = hostEnd + 1;
  const spaced = text.indexOf(' ', tagStart) < tag.nameEnd && text.indexOf(' ', tagStart) >= 0;
  const isLevel = levelBetween(text, tagStart, lettersEnd(text, tagStart)) !== undefined;
  if (spaced || isLevel || !isHost(text, pos + 1, hostEnd)) return undefined;
  if (tag.pid === undefined && isSentence(text.slice(10, tag.nameEnd))) return undefined;
  return readHostAndTag(text, pos, { timeMs: context.time.ms }, context);
}

/** A time without the zone that every syslog writes, or a word with a capital and a plain one: `Requested flags: ...`. */
const SENTENCE = /^T[\d:.,]{5,20} |^\S{1,40} [A-Z][a-z]{1,30} [a-z]{1,30}$/;
const isSentence = (header: string): boolean => SENTENCE.test(header) && !header.endsWith(' kernel');

/** `app[web.1]: message`. */
function readHeroku(text: string, start: number, end: number, context: FormatContext): ReadResult {
  const open = text.indexOf('[', start);
  if (open < 0 || open >= end || closingBracket(text, open, 60) !== end - 2) return undefined;
  const inner = text.slice(open + 1, end - 2);
  const numeric = /^\d+$/.test(inner);
  const parts = { timeMs: context.time.ms, component: text.slice(start, open) };
  const who = numeric ? { pid: Number(inner) } : { node: /[.\d]/.test(inner) ? inner : undefined };
  return unwrap(text.slice(end + 1), 'syslog', { ...parts, ...who }, context);
}

function isHost(text: string, start: number, end: number): boolean {
  if (isDigit(codeAt(text, start)) && !isDigit(codeAt(text, end - 1))) return false;
  for (let at = start; at < end; at++) {
    const c = codeAt(text, at);
    if (!isLetter(c) && !isDigit(c) && c !== 45 && c !== 46 && c !== 95 && c !== COLON) return false;
  }
  return true;
}

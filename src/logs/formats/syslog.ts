import {
  BACKSLASH,
  CLOSE_BRACKET,
  COLON,
  closingBracket,
  codeAt,
  DOT,
  digitsEnd,
  GREATER,
  isDigit,
  isLetter,
  isLetterOrDigit,
  MINUS,
  numberBetween,
  OPEN_BRACKET,
  QUOTE,
  SLASH,
  SPACE,
  skipSpaces,
  TAB,
  tokenEnd,
  UNDERSCORE,
} from '../../common/chars.ts';
import type { LogEvent } from '../event.ts';
import { isPriorityAt, readHostAndTag, readTag } from './envelopes/syslog-header.ts';
import { isStepWordAt, unwrap } from './envelopes/unwrap.ts';
import type { EventParts, FormatContext, LogFormat, ReadResult } from './format.ts';
import { lettersEnd, levelBetween, levelOfSeverity } from './text/levels.ts';

function readSyslogPriority(text: string, context: FormatContext): ReadResult {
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
  return unwrap(text.slice(at), 'syslog', { level }, context);
}

/** Reads `TIMESTAMP HOST APP PROCID MSGID SD MSG` after `<PRI>1 `. */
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

/** The position after `-` or `[id name="value" ...]...`. A quoted value may contain a bracket. */
function skipStructuredData(text: string, pos: number): number {
  if (codeAt(text, pos) === MINUS && (pos + 1 >= text.length || codeAt(text, pos + 1) === SPACE))
    return pos + 1;
  let at = pos;
  let quoted = false;
  if (codeAt(text, at) !== OPEN_BRACKET || !isLetterOrDigit(codeAt(text, at + 1))) return pos;
  for (; at < text.length; at++) {
    const c = codeAt(text, at);
    if (c === BACKSLASH) at++;
    else if (c === QUOTE) quoted = !quoted;
    else if (c === CLOSE_BRACKET && !quoted && codeAt(text, at + 1) !== OPEN_BRACKET) return at + 1;
  }
  return pos;
}

function readSyslog(text: string, pos: number, context: FormatContext): ReadResult {
  // After a weekday, only BusyBox's priority shows that the line is syslog.
  const hasWeekday = !isDigit(codeAt(text, skipSpaces(text, text.indexOf(' '))));
  if ((hasWeekday && !isPriorityAt(text, pos + 1)) || isStepWordAt(text, pos + 1)) return undefined;
  if (levelBetween(text, pos + 1, lettersEnd(text, pos + 1)) !== undefined) return undefined;
  // Syslog never puts a tab after the host. These are a program's own columns.
  if (codeAt(text, tokenEnd(text, pos + 1)) === TAB) return undefined;
  return readHostAndTag(text, pos, { timeMs: context.time.ms }, context);
}

function readIsoSyslog(text: string, pos: number, context: FormatContext): ReadResult {
  if (codeAt(text, 4) !== MINUS || codeAt(text, pos + 2) === SLASH) return undefined;
  const hostEnd = tokenEnd(text, pos + 1);
  if (codeAt(text, hostEnd) === TAB || levelBetween(text, pos + 1, lettersEnd(text, pos + 1)) !== undefined)
    return undefined;
  if (codeAt(text, hostEnd - 1) === COLON) return readHeroku(text, pos + 1, hostEnd, context);
  const tag = readTag(text, hostEnd + 1);
  if (tag === undefined || codeAt(text, hostEnd + 1) === SPACE) return undefined;
  const tagStart = hostEnd + 1;
  const spaced = text.indexOf(' ', tagStart) < tag.nameEnd && text.indexOf(' ', tagStart) >= 0;
  const isLevel = levelBetween(text, tagStart, lettersEnd(text, tagStart)) !== undefined;
  if (spaced || isLevel || !isHost(text, pos + 1, hostEnd) || isStepWordAt(text, pos + 1)) return undefined;
  // Without a colon, `read item[3] twice` looks alike, unless it has rsyslog's numeric zone or a typical host name.
  const hasColon = codeAt(text, tag.end - 2) !== CLOSE_BRACKET || tag.end >= text.length;
  if (!hasColon && !/^[+-]| [A-Za-z]{0,63}[\d.-]/.test(text.slice(pos - '+00:00'.length, hostEnd)))
    return undefined;
  if (tag.pid === undefined && isSentence(text.slice(10, tag.nameEnd))) return undefined;
  return readHostAndTag(text, pos, { timeMs: context.time.ms }, context);
}

/**
 * Signs of a program's own line: a time without a zone, or a capitalized and a plain word (`Requested flags:
 * `).
 */
const SENTENCE = /^T[\d:.,]{5,20} |^\S{1,40} [A-Z][a-z]{1,30} [A-Z]?[a-z]{1,30}$/;
const isSentence = (header: string): boolean => SENTENCE.test(header) && !header.endsWith(' kernel');

/** Reads Heroku's `app[web.1]: message`. */
function readHeroku(text: string, start: number, end: number, context: FormatContext): ReadResult {
  const open = text.indexOf('[', start);
  if (open < 0 || open >= end || closingBracket(text, open, 60) !== end - 2) return undefined;
  const inner = text.slice(open + 1, end - 2);
  const numeric = /^\d+$/.test(inner);
  const parts = { timeMs: context.time.ms, component: text.slice(start, open) };
  // After another program's name, a plain word in brackets is a thread.
  const isDyno = /[.\d]/.test(inner) || parts.component === 'heroku';
  const source = numeric ? { pid: Number(inner) } : { node: isDyno ? inner : undefined };
  return unwrap(text.slice(end + 1), 'syslog', { ...parts, ...source }, context);
}

function isHost(text: string, start: number, end: number): boolean {
  if (isDigit(codeAt(text, start)) && !isDigit(codeAt(text, end - 1))) return false;
  for (let at = start; at < end; at++) {
    const c = codeAt(text, at);
    if (!isLetter(c) && !isDigit(c) && c !== MINUS && c !== DOT && c !== UNDERSCORE && c !== COLON)
      return false;
  }
  return true;
}

/** The traditional syslog file. */
export const syslogFormat: LogFormat = {
  name: 'syslog',
  after: 'named-time',
  lead: /^ [A-Za-z\d:-]/,
  parse: readSyslog,
  samples: [
    {
      text: 'Jan 15 10:30:45 db-1 sshd[812]: Connection closed',
      time: '2024-01-15T10:30:45.000Z',
      node: 'db-1',
      message: 'Connection closed',
    },
  ],
};

/** The file format of rsyslog, and Heroku's logs. */
export const isoSyslogFormat: LogFormat = {
  name: 'syslog-iso',
  after: 'iso-time',
  lead: /^ [A-Za-z\d]/,
  parse: readIsoSyslog,
  samples: [
    {
      text: '2024-01-15T10:30:45+00:00 db-1 sshd[812]: Connection closed',
      time: '2024-01-15T10:30:45.000Z',
      node: 'db-1',
      message: 'Connection closed',
    },
    {
      text: '2024-01-15T10:30:45+00:00 app[web.1]: listening',
      time: '2024-01-15T10:30:45.000Z',
      node: 'web.1',
      message: 'listening',
    },
  ],
};

/** Lines that start with a priority: RFC 5424, RFC 3164 and the kernel's raw buffer. */
export const prioritySyslogFormat: LogFormat = {
  name: 'syslog-priority',
  lead: /^<\d/,
  parse: readSyslogPriority,
  samples: [
    {
      text: '<11>1 2024-01-15T10:30:45.123Z db-1 api 812 - - boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'db-1',
      message: 'boom',
    },
    {
      text: '<11>Jan 15 10:30:45 db-1 api[812]: boom',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      node: 'db-1',
      message: 'boom',
    },
  ],
};

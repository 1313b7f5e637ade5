import {
  CLOSE_BRACKET,
  COLON,
  codeAt,
  digitsEnd,
  isDigit,
  isLower,
  isSpace,
  isUpper,
  MINUS,
  OPEN_BRACE,
  SLASH,
  SPACE,
  skipSpaces,
} from '../../common/chars.ts';
import type { LogEvent } from '../event.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { readTimed, readUntimed } from './header/record.ts';
import { readJson } from './json-lines.ts';
import { lettersEnd, levelBetween } from './text/levels.ts';

// Layouts that belong to no particular product. The header scanner finds their level, logger and message.

/** The position after an uptime in brackets (`[0.123s]`, `[     0.001234s]`), or 0. */
function uptimeEnd(text: string): number {
  const match = /^\[ {0,8}\d{1,9}\.\d{1,9}s\]/.exec(text.slice(0, 32));
  if (!match) return 0;
  return isSpace(codeAt(text, match[0].length)) ? skipSpaces(text, match[0].length) : match[0].length;
}

function readLevelPrefix(text: string, context: FormatContext): ReadResult {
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

function readPidPrefix(text: string, start: number, context: FormatContext): ReadResult {
  const end = digitsEnd(text, start);
  if (end === start || end > start + PID_DIGITS || codeAt(text, end) !== COLON) return undefined;
  if (digitsEnd(text, end + 1) < end + 1 + YEAR_DIGITS || !context.time.readAt(text, end + 1))
    return undefined;
  const event = readTimed(text, context.time.end, false, context);
  event.pid = Number(text.slice(start, end));
  return event;
}

const MAX_INDENT = 8;

/**
 * An indented line usually continues a record. It starts one if it has a full date, or a level and a time.
 */
function readIndented(text: string, context: FormatContext): ReadResult {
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
    return record?.timeMs === undefined ? undefined : record;
  }
  const separator = codeAt(text, at + 4);
  const line = separator === MINUS || separator === SLASH ? text.slice(at) : undefined;
  return line !== undefined && context.time.readAt(line, 0)
    ? context.readLine(line, context)
    : readPidPrefix(text, at, context);
}

function readWordPrefix(text: string, context: FormatContext): ReadResult {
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

/** A tag with no space before the time: `MSG:[`, `AUDIT:`, `orders|`. */
const ATTACHED_TAG = /^(?:([A-Z]{3,8}):(\[)?|([A-Za-z][\w.-]{1,40})\|)(?=\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d)/;

function readTagPrefix(text: string, context: FormatContext): ReadResult {
  const [tag, uppercase, bracket, name] = ATTACHED_TAG.exec(text) ?? [];
  if (tag === undefined || !context.time.readAt(text, tag.length)) return undefined;
  const { end } = context.time;
  const closer = bracket ? ']' : name ? '|' : ' ';
  if (text[end] !== closer) return undefined;
  return readTimed(text, bracket ? end + 1 : end, false, context, uppercase ?? name);
}

function readBracketedTime(text: string, pos: number, context: FormatContext): LogEvent {
  const isClosed = codeAt(text, pos) === CLOSE_BRACKET;
  return readTimed(text, isClosed ? pos + 1 : pos, !isClosed, context);
}

function readLevelFirst(text: string, context: FormatContext): ReadResult {
  const second = codeAt(text, 1);
  return readUntimed(text, isDigit(second) || second === SPACE ? uptimeEnd(text) : 0, context);
}

/** Takes every line that starts with a timestamp, so it must be the last such format in the registry. */
export const timeFirstFormat: LogFormat = {
  name: 'time-first',
  after: 'time',
  lead: /^/,
  parse: (text, pos, context) => readTimed(text, pos, false, context),
  samples: [
    {
      text: '2024-01-15 10:30:45,123 ERROR [main] com.example.App: boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};

/** The same for a timestamp in brackets. */
export const bracketedTimeFormat: LogFormat = {
  name: 'bracketed-time',
  after: 'bracketed-time',
  lead: /^/,
  parse: readBracketedTime,
  samples: [
    {
      text: '[2024-01-15T10:30:45Z ERROR main] boom',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      message: 'boom',
    },
  ],
};

/** A header that starts with an uppercase level or a bracket, with or without a time. */
export const levelFirstFormat: LogFormat = {
  name: 'level-first',
  lead: /^(?:[A-Z][A-Z]|\[(?!\{))/,
  parse: readLevelFirst,
  samples: [
    {
      text: 'ERROR [main] 2024-01-15 10:30:45,123 Daemon.java:12 - boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
    { text: '[0.123s][warning][gc] heap is full', level: 'warn', message: 'heap is full' },
  ],
};

/** A level directly before the time. */
export const levelPrefixFormat: LogFormat = {
  name: 'level-prefix',
  lead: /^(?:[a-z]|[A-Z][A-Z])/,
  parse: readLevelPrefix,
  samples: [
    {
      text: 'WARNING: 2024/01/15 10:30:45 slow',
      time: '2024-01-15T10:30:45.000Z',
      level: 'warn',
      message: 'slow',
    },
    {
      text: 'warn [2024-01-15 10:30:45] slow',
      time: '2024-01-15T10:30:45.000Z',
      level: 'warn',
      message: 'slow',
    },
  ],
};

export const pidPrefixFormat: LogFormat = {
  name: 'pid-prefix',
  lead: /^\d/,
  parse: (text, context) => readPidPrefix(text, 0, context),
  samples: [
    {
      text: '812:20240115:103045.123 agent started',
      time: '2024-01-15T10:30:45.123Z',
      message: 'agent started',
    },
  ],
};

export const indentedFormat: LogFormat = {
  name: 'indented',
  lead: /^ /,
  parse: readIndented,
  samples: [
    {
      text: '2024-01-15 10:30:44,000 INFO up\n  2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};

/** One word before the time: a file name from a collector, or the prefix of Go's log package. */
export const wordPrefixFormat: LogFormat = {
  name: 'word-prefix',
  lead: /^[a-z]/,
  parse: readWordPrefix,
  samples: [
    {
      text: 'nova-api.log.1 2024-01-15 10:30:45.123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
    {
      text: 'raft2024/01/15 10:30:45 INFO: became leader',
      time: '2024-01-15T10:30:45.000Z',
      level: 'info',
      message: 'became leader',
    },
  ],
};

export const tagPrefixFormat: LogFormat = {
  name: 'tag-prefix',
  lead: /^[A-Za-z]/,
  parse: readTagPrefix,
  samples: [
    {
      text: 'orders|2024-01-15 10:30:45.123|ERROR|boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};

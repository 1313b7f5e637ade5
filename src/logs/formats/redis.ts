import {
  ASTERISK,
  CLOSE_BRACKET,
  COLON,
  codeAt,
  DOT,
  digitsEnd,
  HASH,
  isUpper,
  MINUS,
  OPEN_BRACKET,
  SPACE,
} from '../../common/chars.ts';
import type { Level } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

/** Redis marks the level with one character: `.` debug, `-` verbose, `*` notice, `#` warning. */
const SIGNS: ReadonlyMap<number, Level> = new Map([
  [DOT, 'debug'],
  [MINUS, 'debug'],
  [ASTERISK, 'info'],
  [HASH, 'warn'],
]);

function readRedis(text: string, context: FormatContext): ReadResult {
  const bracketed = codeAt(text, 0) === OPEN_BRACKET;
  const start = bracketed ? 1 : 0;
  const pidEnd = digitsEnd(text, start);
  if (pidEnd === start) return undefined;
  const pid = Number(text.slice(start, pidEnd));
  if (bracketed)
    return codeAt(text, pidEnd) === CLOSE_BRACKET
      ? readAfterRole(text, pidEnd + 1, pid, undefined, context)
      : undefined;
  if (codeAt(text, pidEnd) !== COLON) return undefined;
  if (text.startsWith('signal-handler (', pidEnd + 1)) return readSignal(text, pidEnd + 1, pid, context);
  if (!isUpper(codeAt(text, pidEnd + 1)) || codeAt(text, pidEnd + 2) !== SPACE) return undefined;
  return readAfterRole(text, pidEnd + 2, pid, text.charAt(pidEnd + 1), context);
}

function readAfterRole(
  text: string,
  pos: number,
  pid: number,
  role: string | undefined,
  context: FormatContext,
): ReadResult {
  if (codeAt(text, pos) !== SPACE || !context.time.readAt(text, pos + 1)) return undefined;
  const end = context.time.end;
  const level = SIGNS.get(codeAt(text, end + 1));
  if (codeAt(text, end) !== SPACE || level === undefined || codeAt(text, end + 2) !== SPACE) return undefined;
  return createEvent('redis', text.slice(end + 3), { timeMs: context.time.ms, level, pid, component: role });
}

function readSignal(text: string, pos: number, pid: number, context: FormatContext): ReadResult {
  if (!context.time.readAt(text, pos + 16)) return undefined;
  const message = text.slice(context.time.end + 2);
  return createEvent('redis', message, { timeMs: context.time.ms, pid, component: 'signal-handler' });
}

/** Redis, Valkey, KeyDB and Sentinel, including the lines of the signal handler. */
export const redisFormat: LogFormat = {
  name: 'redis',
  lead: /^\[?\d/,
  parse: readRedis,
  samples: [
    {
      text: '812:M 15 Jan 2024 10:30:45.123 # Connection with replica lost.',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'Connection with replica lost.',
    },
    {
      text: '[812] 15 Jan 10:30:45.123 * DB saved',
      time: '2024-01-15T10:30:45.123Z',
      level: 'info',
      message: 'DB saved',
    },
    {
      text: '812:signal-handler (1705314645) Received SIGTERM',
      time: '2024-01-15T10:30:45.000Z',
      message: 'Received SIGTERM',
    },
  ],
};

import { BACKSLASH, CLOSE_BRACKET, codeAt, digitsEnd, QUOTE, SPACE, skipSpaces } from '../../common/chars.ts';
import type { Level } from '../event.ts';
import {
  createEvent,
  type EventParts,
  type FormatContext,
  type LogFormat,
  type ReadResult,
} from './format.ts';
import { levelOfLetter } from './text/levels.ts';
import { splitTrailingPairs, unquote } from './text/pairs.ts';

function readKlog(text: string, context: FormatContext): ReadResult {
  const level = levelOfLetter(codeAt(text, 0));
  const dateEnd = digitsEnd(text, 1);
  if (level === undefined || codeAt(text, dateEnd) !== SPACE) return undefined;
  const digits = dateEnd - 1;
  if ((digits !== 4 && digits !== 6 && digits !== 8) || !context.time.readAt(text, 1)) return undefined;
  return readSource(text, context.time.end, level, context);
}

function readSource(text: string, pos: number, level: Level, context: FormatContext): ReadResult {
  const timeMs = context.time.ms;
  let at = skipSpaces(text, pos);
  const pidEnd = digitsEnd(text, at);
  const pid = pidEnd > at && codeAt(text, pidEnd) === SPACE ? Number(text.slice(at, pidEnd)) : undefined;
  if (pid !== undefined) at = skipSpaces(text, pidEnd);
  const end = text.indexOf(' ', at);
  if (end < 0) return undefined;
  const bracket = codeAt(text, end - 1) === CLOSE_BRACKET;
  const source = text.slice(at, bracket ? end - 1 : end);
  if (!/:\d+$/.test(source)) return undefined;
  const component = source.replace(/^\d+@/, '');
  if (!bracket) return cockroachRecord(text, end, { timeMs, level, pid, component });
  return klogRecord(text.slice(end + 1), { timeMs, level, pid, component });
}

function klogRecord(body: string, parts: EventParts): ReadResult {
  if (codeAt(body, 0) !== QUOTE) return createEvent('klog', body, parts);
  let close = 1;
  for (; close < body.length && codeAt(body, close) !== QUOTE; close++)
    if (codeAt(body, close) === BACKSLASH) close++;
  const message = unquote(body.slice(0, close + 1));
  const { fields } = splitTrailingPairs(`x${body.slice(close + 1)}`);
  return createEvent('klog', message, { ...parts, fields });
}

/**
 * Reads `⋮ [n1,s2,...] 5818  message`, or `[n1] message` in older releases. The tag `n1` is the node. A line
 * without tags is from a fork of glog.
 */
function cockroachRecord(text: string, pos: number, parts: EventParts): ReadResult {
  const match = /^ *(?:⋮ *)?\[([^\]]{1,200})\] *(?:(\d+) +)?/.exec(text.slice(pos, pos + 260));
  const node = match?.[1] === undefined ? undefined : /(?:^|,)(n\d+)(?:,|$)/.exec(match[1])?.[1];
  const message = text.slice(pos + (match?.[0].length ?? 1)).trimStart();
  return createEvent(match ? 'cockroach' : 'klog', message, { ...parts, node });
}

const TORCH = /^(?:\[[a-z]{1,16}\d{1,6}\]: ?)?\[?(?=[IWEF]\d{3,4} \d\d:)/;

function readTorch(text: string, context: FormatContext): ReadResult {
  const at = TORCH.exec(text)?.[0].length;
  if (at === undefined) return undefined;
  const zero = codeAt(text, at + 4) === SPACE ? '0' : '';
  return readKlog(`${text[at]}${zero}${text.slice(at + 1)}`, context);
}

/** glog and klog, with or without a year, and CockroachDB's variant. */
export const klogFormat: LogFormat = {
  name: 'klog',
  lead: /^[A-Z]\d/,
  parse: readKlog,
  samples: [
    {
      text: 'E0115 10:30:45.123456  233081 sync.go:398] boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
    {
      text: 'W240115 10:30:45.123456 29 2@gossip/gossip.go:1491 ⋮ [n1] 5818  no peers',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      node: 'n1',
      message: 'no peers',
    },
  ],
};

/** glog as PyTorch writes it: in a bracket, optionally after the rank, and with a one-digit month. */
export const pytorchFormat: LogFormat = {
  name: 'pytorch',
  lead: /^\[[a-zIWEF]/,
  parse: readTorch,
  samples: [
    {
      text: '[rank3]:[E115 10:30:45.123456 watchdog.cpp:616] timeout',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'timeout',
    },
  ],
};

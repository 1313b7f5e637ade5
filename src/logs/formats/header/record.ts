import {
  CLOSE_PAREN,
  COLON,
  codeAt,
  firstQuoted,
  isLetter,
  OPEN_BRACKET,
  QUOTE,
  trimEnd,
} from '../../../common/chars.ts';
import type { LogEvent } from '../../event.ts';
import { readDotnetConsole } from '../dotnet.ts';
import { createEvent, type FormatContext } from '../format.ts';
import { raftMember } from '../json/record.ts';
import { levelInside, levelOfMessage } from '../text/levels.ts';
import { splitTrailingPairs } from '../text/pairs.ts';
import { scanHeader } from './scan.ts';
import { HeaderState } from './state.ts';

const scan = new HeaderState();
const WORDS_SEARCHED = 6;

/**
 * Parses the rest of a header, after a timestamp that has already been read.
 * @param open whether the timestamp is in a bracket that is still open (`[2024-01-01T00:00:00Z INFO main]`)
 * @param prefix a name before the timestamp, used as the component if the header has none
 */
export function readTimed(
  text: string,
  pos: number,
  open: boolean,
  context: FormatContext,
  prefix?: string,
): LogEvent {
  const dotnet = codeAt(text, pos + 5) === COLON ? readDotnetConsole(text.slice(pos + 1)) : undefined;
  if (dotnet !== undefined) {
    dotnet.timeMs = context.time.ms;
    return dotnet;
  }
  scan.reset(text, pos, context.time, context.time.ms, open);
  scanHeader(scan);
  if (prefix !== undefined) scan.component ??= prefix;
  return recordOfScan(text);
}

/**
 * Parses a header that starts with a level, a process or a name. Undefined unless it has a time or a leading
 * level.
 */
export function readUntimed(text: string, pos: number, context: FormatContext): LogEvent | undefined {
  scan.reset(text, pos, context.time, undefined, false);
  scanHeader(scan);
  if (!scan.levelFirst && !scan.timed) return undefined;
  if (context.depth > 0 && !scan.timed && scan.component === undefined && isLetter(codeAt(text, pos)))
    scan.pos = pos;
  return recordOfScan(text);
}

function recordOfScan(text: string): LogEvent {
  let message = trimEnd(scan.pos === 0 ? text : text.slice(scan.pos));
  let component = scan.component;
  let fields: LogEvent['fields'];
  if (codeAt(message, 0) === QUOTE && scan.level === undefined && /^"[A-Z]{3,8} /.test(message)) {
    const [, status, flags] = /" (\d{3}) ([A-Z,]{2,20}(?= ))?/.exec(message) ?? [];
    if (status !== undefined) fields = { status: Number(status), flags };
    message = firstQuoted(message);
  } else if (codeAt(message, message.length - 1) === CLOSE_PAREN) {
    const logger = trailingLogger(message);
    if (logger > 0) {
      component = message.slice(logger + 2, -1);
      message = message.slice(0, logger);
    }
  }
  const node = scan.node ?? (component === 'raft' ? raftMember(message) : undefined);
  const stream = codeAt(text, 0) === OPEN_BRACKET ? bunyanPrefix(message) : undefined;
  const event = createEvent('text', message, {
    timeMs: scan.timed ? scan.timeMs : undefined,
    level:
      scan.level ??
      levelOfMessage(message) ??
      (scan.timed ? levelInside(message, WORDS_SEARCHED) : undefined),
    node: node ?? stream?.[3],
    component: component ?? stream?.[1],
    pid: scan.pid,
    fields,
  });
  if (component !== undefined && mayHavePairs(component)) addPairs(event, message);
  return event;
}

/** Bunyan's printed form: `[time] ERROR: api/1234 on host1: message`. */
function bunyanPrefix(message: string): RegExpExecArray | null {
  return message.includes(' on ')
    ? /^([\w.-]{1,60})\/(\d{1,7}) on ([\w.-]{1,80}): /.exec(message.slice(0, 160))
    : null;
}

/** Rust's tracing (`my_crate::net`) writes pairs after its messages. */
function mayHavePairs(component: string): boolean {
  return component.includes('::');
}

function addPairs(event: LogEvent, message: string): void {
  const split = splitTrailingPairs(message);
  if (split.fields === undefined) return;
  event.message = split.message;
  event.fields = split.fields;
}

/** Position of ` (kafka.server.KafkaServer)` at the end of a message, or -1. */
function trailingLogger(message: string): number {
  const open = message.lastIndexOf(' (');
  if (open <= 0 || message.length - open > 120) return -1;
  return /^[a-z]\w*(?:\.\w+){2,}\)$/i.test(message.slice(open + 2)) ? open : -1;
}

/**
 * Builds a record from a text line in no specific format. The header, which is the start of the line with
 * fields such as the time, level and logger, is read by `scan.ts`.
 */
import type { LogEvent } from '../../event.ts';
import { createEvent, type FormatContext } from '../format.ts';
import { raftMember } from '../json/record.ts';
import { levelInside, levelOfMessage } from '../text/levels.ts';
import { splitTrailingPairs } from '../text/pairs.ts';
import { isId, isTimed, type LineHeader } from './header.ts';
import { scanHeader } from './scan.ts';

/** If a header has a time but no level, a level is looked for in this many leading words of the message. */
const WORDS_SEARCHED = 6;

/**
 * Parses the rest of a header from `pos` on, after the timestamp that was read last.
 * @param prefix a name before the timestamp, used as the component if the header has none
 */
export function readTimed(line: string, pos: number, { time }: FormatContext, prefix?: string): LogEvent {
  const isOpen = pos > 0 && line.lastIndexOf('[', pos - 1) > line.lastIndexOf(']', pos - 1);
  const header: LineHeader = { line, time, timeMs: time.ms, isOpen, tokens: 0, bracketsAfterLevel: 0 };
  const message = scanHeader(header, pos);
  header.component ??= prefix;
  return recordOfHeader(header, message);
}

/** Parses a header that starts with a level, a process or a name. Undefined unless it has a time or a leading level. */
export function readUntimed(line: string, pos: number, { time, depth }: FormatContext): LogEvent | undefined {
  const header: LineHeader = {
    line,
    time,
    timeMs: undefined,
    isOpen: false,
    tokens: 0,
    bracketsAfterLevel: 0,
  };
  const message = scanHeader(header, pos);
  if (!header.isLevelFirst && !isTimed(header)) return undefined;
  // Inside an envelope, a level alone stays in the message.
  const isOnlyLevel = !isTimed(header) && header.component === undefined && /[A-Za-z]/.test(line.charAt(pos));
  return recordOfHeader(header, depth > 0 && isOnlyLevel ? line.slice(pos) : message);
}

/** A quoted request, as Envoy logs it after the time, and its status and flags. */
const REQUEST = /^"([A-Z]{3,8} [^"]*)"/;
const RESPONSE = /" (\d{3}) ([A-Z,]{2,20}(?= ))?/;
/** Kafka's logger, which follows the message: `(kafka.server.KafkaServer)`. */
const TRAILING_LOGGER = /^ \(([a-z]\w{0,116}(?:\.\w{1,116}){2,60})\)$/i;
/** Bunyan's printed form: `[time] ERROR: api/1234 on host1: message`. */
const BUNYAN_PROCESS = /^([\w.-]{1,60})\/\d{1,7} on ([\w.-]{1,80}): /;

/** Builds the record, with the parts that some loggers put into the message. */
function recordOfHeader(header: LineHeader, text: string): LogEvent {
  let message = text.trimEnd();
  let component = isId(header.component ?? '') ? undefined : header.component;
  let fields: LogEvent['fields'];
  const request = header.level === undefined ? REQUEST.exec(message)?.[1] : undefined;
  if (request !== undefined) {
    const [, status, flags] = RESPONSE.exec(message) ?? [];
    if (status !== undefined) fields = { status: Number(status), flags };
    message = request;
  } else if (message.endsWith(')')) {
    const open = message.lastIndexOf(' (');
    const logger = TRAILING_LOGGER.exec(message.slice(open))?.[1];
    if (logger !== undefined) [message, component] = [message.slice(0, open), logger];
  }
  const [, program, host] = (header.line[0] === '[' && BUNYAN_PROCESS.exec(message)) || [];
  // Rust's tracing (`my_crate::net`) writes pairs after its messages.
  const split = component?.includes('::') ? splitTrailingPairs(message) : { message };
  return createEvent('text', split.message, {
    timeMs: header.timeMs,
    level:
      header.level ??
      levelOfMessage(message) ??
      (isTimed(header) ? levelInside(message, WORDS_SEARCHED) : undefined),
    node: header.node ?? (component === 'raft' ? raftMember(message) : undefined) ?? host,
    component: component ?? program,
    pid: header.pid,
    fields: split.fields ?? fields,
  });
}

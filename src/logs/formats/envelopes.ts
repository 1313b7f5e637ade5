import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import {
  digitsEnd,
  isDigit,
  isLetter,
  isLower,
  MINUS,
  OPEN_BRACKET,
  PIPE,
  SLASH,
  SPACE,
  skipSpaces,
} from './text.ts';
import { isOfReport, noEnvelope, unwrap } from './unwrap.ts';

const AT = 64;
const MOST_NAME = 128;
/** `shop_web.1.k3j2h1x9w8v7@worker-1`: a task of Docker Swarm with its id and its machine. */
const TASK = /^(.+\.\d{1,4})\.[a-z0-9]{10,25}@[\w.-]+$/;

/** Reads the prefix of `docker compose logs` and of `docker service logs`: `web-1  | text`. */
export function readCompose(text: string, context: FormatContext): ReadResult {
  let at = 0;
  for (; at < MOST_NAME; at++) {
    const c = codeAt(text, at);
    if (!isLetter(c) && !isDigit(c) && c !== 45 && c !== 95 && c !== 46 && c !== AT) break;
  }
  if (at < 2 || codeAt(text, at) !== SPACE) return undefined;
  if (text.startsWith(EXITED, at)) return readExit(text, at);
  const bar = skipSpaces(text, at);
  if (codeAt(text, bar) !== PIPE || (codeAt(text, bar + 1) !== SPACE && bar + 1 < text.length))
    return undefined;
  const name = text.slice(0, at);
  return unwrap(text.slice(bar + 2), 'compose', { node: TASK.exec(name)?.[1] ?? name }, context);
}

const EXITED = ' exited with code ';
/** Codes of a process that is done, or was told to stop (128 and SIGINT or SIGTERM). */
const IN_ORDER = /^(?:0|130|143)\b/;

/** What Compose says itself of a container, whose name has a number: `web-1 exited with code 137`. */
function readExit(text: string, nameEnd: number): ReadResult {
  const node = text.slice(0, nameEnd);
  if (!/[-_]\d{1,3}$/.test(node)) return undefined;
  const isInOrder = IN_ORDER.test(text.slice(nameEnd + EXITED.length));
  return createEvent(isInOrder ? 'compose' : 'crash', text, { node, level: isInOrder ? 'info' : 'fatal' });
}

/** Reads the prefix of `kubectl logs --prefix`: `[pod/name/container] text`. */
export function readKubectlPrefix(text: string, context: FormatContext): ReadResult {
  if (!text.startsWith('[pod/')) return undefined;
  const close = text.indexOf('] ');
  const slash = text.indexOf('/', 5);
  if (close < 0 || slash < 0 || slash > close) return undefined;
  const parts = { node: text.slice(5, slash), component: text.slice(slash + 1, close) };
  return unwrap(text.slice(close + 2), 'kubectl', parts, context);
}

/** Reads the kernel's ring buffer: `[12345.678901] text`; its clock counts from the start of the machine, so it gives no time. */
export function readDmesg(text: string): ReadResult {
  const match = /^\[ {0,8}\d{1,8}\.\d{6}\] /.exec(text.slice(0, 24));
  return match ? createEvent('dmesg', text.slice(match[0].length), { component: 'kernel' }) : undefined;
}

/** Reads stern's prefix: `pod-name-abc12 container text`, where a time or a JSON record follows. */
export function readStern(text: string, context: FormatContext): ReadResult {
  if (!isLower(codeAt(text, 0))) return undefined;
  const match = /^([a-z0-9][a-z0-9.-]{0,120}-[a-z0-9.-]{1,20}) ([a-z0-9][a-z0-9-]{0,62}) (?=[{[\d])/.exec(
    text.slice(0, 220),
  );
  if (!match) return undefined;
  const inner = text.slice(match[0].length);
  const event = unwrap(inner, 'stern', { node: match[1], component: match[2] }, context);
  return event.format === 'stern' ? noEnvelope(context) : event;
}

/** `2026-10-06T16:13:48.2501552Z`: shorter stamps are a program's own, unless another date follows (as behind `ts`). */
const STAMP_LENGTH = 28;

/**
 * Reads what `docker logs --timestamps` and `kubectl logs --timestamps` write in front of each line, those of a stack
 * trace too: `2026-10-06T16:13:48.250155298Z text`. A program that writes such times itself has a header behind them that
 * has no time of its own: its lines are left to the general grammar.
 * @param end position behind the timestamp.
 */
export function readStamped(text: string, end: number, context: FormatContext): ReadResult {
  const isStamp = end >= STAMP_LENGTH && codeAt(text, end - 1) === 90 && codeAt(text, 10) === 84;
  if (!isStamp && !beginsWithDate(text, end + 1)) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(text.slice(end + 1), 'stamped', { timeMs }, context);
  context.time.readAt(text, 0);
  const isPlain = context.isTimedByEnvelope === true && /^(?:stamped|text)$/.test(event.format);
  const isCollected = context.selfTimed?.has('stamped') || isOfReport(event.message, context);
  if (!isPlain || context.continues || (isStamp && isCollected)) return event;
  return noEnvelope(context);
}

/** Whether a year and a month stand at a position, in brackets or not. */
function beginsWithDate(text: string, pos: number): boolean {
  const at = codeAt(text, pos) === OPEN_BRACKET ? pos + 1 : pos;
  const separator = codeAt(text, at + 4);
  return (
    (separator === MINUS || separator === SLASH) &&
    codeAt(text, at + 7) === separator &&
    digitsEnd(text, at) === at + 4
  );
}

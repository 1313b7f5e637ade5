import {
  CLOSE_BRACKET,
  COLON,
  closingBracket,
  codeAt,
  digitsEnd,
  HASH,
  isDigit,
  isLetterOrDigit,
  MINUS,
  numberBetween,
  OPEN_BRACKET,
  OPEN_PAREN,
  SPACE,
  skipSpaces,
  tokenEnd,
} from '../../../common/chars.ts';
import type { LogEvent } from '../../event.ts';
import type { EventParts, FormatContext } from '../format.ts';
import { levelOfMnemonic, levelOfWord } from '../text/levels.ts';
import { unwrap } from './unwrap.ts';

const MAX_TAG = 64;

/** The tag of Docker's syslog driver, `docker/orders-1[912]: `. The container is the node, not its host. */
const CONTAINER = /^(?:docker|podman|container)\/(?:[^/]{1,120}\/)?([^/]{1,120})$/;

/**
 * Reads `HOST TAG[PID]: MESSAGE` into `parts`, keeping a node that is already set. Undefined if nothing
 * follows `pos`.
 */
export function readHostAndTag(
  text: string,
  pos: number,
  parts: EventParts,
  context: FormatContext,
): LogEvent | undefined {
  const hostStart = skipSpaces(text, pos);
  const hostEnd = tokenEnd(text, hostStart);
  if (hostEnd === hostStart) return undefined;
  const first = codeAt(text, hostStart);
  // `unbound[8:0] notice: ...` has a process but no host.
  const isProcess = codeAt(text, hostEnd - 1) === CLOSE_BRACKET && text.indexOf('[', hostStart) < hostEnd;
  const hostLess =
    isProcess ||
    isPriorityAt(text, hostStart) ||
    codeAt(text, hostEnd - 1) === COLON ||
    !(isLetterOrDigit(first) || first === COLON || first === HASH);
  if (!hostLess) parts.node ??= text.slice(hostStart, hostEnd);
  const tagStart = readPriority(text, hostLess ? hostStart : skipSpaces(text, hostEnd), parts);
  const tag = readTag(text, tagStart);
  if (tag === undefined) return unwrap(text.slice(tagStart), 'syslog', parts, context);
  parts.component = text.slice(tagStart, tag.nameEnd);
  const container = CONTAINER.exec(parts.component)?.[1];
  if (container !== undefined) parts.node = container;
  parts.pid = tag.pid;
  if (parts.component.startsWith('%')) parts.level ??= levelOfMnemonic(parts.component);
  return unwrap(text.slice(tag.end), 'syslog', parts, context);
}

const PRIORITY =
  /(?:kern|user|mail|daemon|auth|authpriv|syslog|lpr|news|uucp|cron|ftp|local[0-7])\.(emerg|alert|crit|err|warn|warning|notice|info|debug) /y;

/** Whether a priority such as `daemon.warn ` starts at `pos`, as BusyBox and OpenWrt write it. */
export function isPriorityAt(text: string, pos: number): boolean {
  PRIORITY.lastIndex = pos;
  return PRIORITY.test(text);
}

/** Reads such a priority into `parts`. Returns the position after it, or `pos` if there is none. */
function readPriority(text: string, pos: number, parts: EventParts): number {
  PRIORITY.lastIndex = pos;
  const severity = PRIORITY.exec(text)?.[1];
  if (severity === undefined) return pos;
  parts.level ??= levelOfWord(severity);
  return PRIORITY.lastIndex;
}

/**
 * `sshd[123]: `, `sshd[123] `, `kernel: `, `sshd(pam_unix)[123]: `, `syslogd 1.4.1: `, `launchd[1] (com.apple.x): `;
 * undefined when the message has no tag.
 */
export function readTag(
  text: string,
  pos: number,
): { nameEnd: number; pid: number | undefined; end: number } | undefined {
  let at = pos;
  for (; at < pos + MAX_TAG; at++) {
    const c = codeAt(text, at);
    if (c === COLON && (codeAt(text, at + 1) === SPACE || at + 1 >= text.length)) {
      return at === pos
        ? undefined
        : { nameEnd: at, pid: undefined, end: at + 1 + (at + 1 < text.length ? 1 : 0) };
    }
    if (c === OPEN_BRACKET) break;
    if (c === SPACE && !isDigit(codeAt(text, at + 1)) && !isDashed(text, pos, at))
      return readSpacedTag(text, pos);
    if (c < 0) return undefined;
  }
  if (at === pos || codeAt(text, at) !== OPEN_BRACKET) return undefined;
  const close = closingBracket(text, at, 40);
  if (close < 0) return undefined;
  let end = close + 1;
  if (codeAt(text, end) === SPACE && codeAt(text, end + 1) === OPEN_PAREN) {
    const paren = closingBracket(text, end + 1);
    if (paren > 0) end = paren + 1;
  }
  const digits = digitsEnd(text, at + 1);
  const pid = digits > at + 1 && digits - at < 11 ? numberBetween(text, at + 1, digits) : undefined;
  if (codeAt(text, end) === COLON) return { nameEnd: at, pid, end: skipOneSpace(text, end + 1) };
  // rsyslog adds no colon to a message that it received in the format of RFC 5424.
  const isProcess = pid !== undefined && digits === close && codeAt(text, close + 1) === SPACE;
  return isProcess ? { nameEnd: at, pid, end: close + 2 } : undefined;
}

/**
 * Names with spaces before a process: Pacemaker's `name    [pid] message`, macOS's `Microsoft Word[123]:
 * message`.
 */
function readSpacedTag(text: string, pos: number): ReturnType<typeof readTag> {
  const open = text.indexOf('[', pos);
  if (open < 0 || open - pos > 48) return undefined;
  const close = digitsEnd(text, open + 1);
  if (close === open + 1 || codeAt(text, close) !== CLOSE_BRACKET) return undefined;
  const column = codeAt(text, open - 1) === SPACE;
  if (!column && codeAt(text, close + 1) !== COLON) return undefined;
  const name = text.slice(pos, open);
  if (!/^[\w.-]+(?: [\w.-]+){0,3} *$/.test(name)) return undefined;
  const pid = numberBetween(text, open + 1, close);
  return { nameEnd: pos + name.trimEnd().length, pid, end: skipSpaces(text, column ? close + 1 : close + 2) };
}

const skipOneSpace = (text: string, pos: number): number => (codeAt(text, pos) === SPACE ? pos + 1 : pos);

/** `-- root[2421]: ...`: a tag of dashes before the name. */
function isDashed(text: string, start: number, at: number): boolean {
  return codeAt(text, start) === MINUS && codeAt(text, at - 1) === MINUS;
}
